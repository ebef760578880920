//! Turns the SVG of a page into a flat list of what it paints, in the coordinates of the page.
//!
//! The marks of a scan would not do: an image may also be in a mask or in a pattern, and only the
//! SVG tells which of its elements holds the pixels.

use crate::data_url::decode_data_url;
use crate::scan::PAGE_STEPS_MAX;
use crate::spans::{Outline, find_tolerance};
use hayro_svg::hayro_interpret::FillRule;
use hayro_svg::hayro_interpret::kurbo::{
    self, Affine, BezPath, Cap, Circle, Join, Rect, Shape, Stroke, StrokeOpts,
};
use image::GrayAlphaImage;
use roxmltree::{Document, Node};
use std::cell::OnceCell;
use std::collections::BTreeMap;
use std::rc::Rc;

/// Stands for an opacity or a brightness that varies: it neither hides nor covers anything.
const PARTLY: f64 = 0.5;
/// A pattern with more tiles in one shape is a texture, of which everything shows.
const TILES_MAX: f64 = 64.0;
/// The maximum number of elements that are read. One in a pattern counts for each tile.
const ELEMENTS_MAX: usize = 10 * PAGE_STEPS_MAX;
/// The maximum depth of elements, which also ends a cycle of references.
const DEPTH_MAX: usize = 200;
/// A thinner line covers nothing that could be recognised, in points.
const COVERING_STROKE_MIN: f64 = 2.0;
/// The accuracy with which a shape becomes a path.
const PATH_TOLERANCE: f64 = 0.05;
/// How far the extended end of a gradient is taken to reach, in lengths of the gradient.
const EXTENSION: f64 = 1_000.0;
const XLINK: &str = "http://www.w3.org/1999/xlink";

/// Something that is painted.
#[derive(Clone)]
pub struct Layer<'s> {
    /// It paints only where all of these overlap.
    pub outlines: Vec<Rc<Outline>>,
    /// The box around that area.
    pub bounds: Rect,
    /// The effects of the groups around it, the outermost first, and then its own.
    pub effects: Vec<Rc<Effect<'s>>>,
    /// From its own coordinates to those of the page.
    pub transform: Affine,
    pub paint: Paint<'s>,
}

/// What a layer is filled with.
#[derive(Clone)]
pub enum Paint<'s> {
    /// A colour with this brightness, from 0 to 1.
    Colour(f64),
    Image(Rc<Bitmap<'s>>),
}

/// A reason why the things below a layer may show.
pub enum Effect<'s> {
    Opacity(f64),
    Mask {
        layers: Vec<Layer<'s>>,
        /// Whether their brightness counts, besides their opacity.
        uses_brightness: bool,
    },
}

/// An `<image>` element.
pub struct Bitmap<'s> {
    /// Where it begins in the SVG.
    pub offset: usize,
    pub width: usize,
    pub height: usize,
    url: &'s str,
    pixels: OnceCell<Option<GrayAlphaImage>>,
}

impl Bitmap<'_> {
    /// Returns the brightness and the opacity of its pixels, which are decoded on first use.
    pub fn pixels(&self) -> Option<&GrayAlphaImage> {
        let decode = || Some(decode_data_url(self.url)?.into_luma_alpha8());
        self.pixels.get_or_init(decode).as_ref()
    }
}

/// What a page paints.
pub struct Drawing<'s> {
    /// From the bottom to the top.
    pub layers: Vec<Layer<'s>>,
    /// The offsets of the images that are in textures.
    pub textures: Vec<usize>,
}

/// Lists what an SVG paints in `area`. Returns `None` if that is too much.
pub fn read_drawing<'s>(svg: &'s Document<'s>, area: Rect) -> Option<Drawing<'s>> {
    let with_id = |node: Node<'s, 's>| Some((node.attribute("id")?, node));
    let mut reader = Reader {
        definitions: svg.descendants().filter_map(with_id).collect(),
        ..Reader::default()
    };
    let page = Layer {
        outlines: vec![Rc::new(Outline::from_rect(area, Affine::IDENTITY))],
        bounds: area,
        effects: Vec::new(),
        transform: Affine::IDENTITY,
        paint: Paint::Colour(PARTLY),
    };
    reader.read_children(svg.root_element(), &page)?;
    Some(Drawing {
        layers: reader.layers,
        textures: reader.textures,
    })
}

impl<'s> Layer<'s> {
    fn clip(&mut self, outline: Outline) {
        self.bounds = self.bounds.intersect(outline.bounds);
        self.outlines.push(Rc::new(outline));
    }

    fn fade(&mut self, opacity: f64) {
        if opacity < 1.0 {
            self.effects.push(Rc::new(Effect::Opacity(opacity)));
        }
    }
}

/// Walks the elements. Each gets a layer with what it inherits. Returns `None` for too many.
#[derive(Default)]
struct Reader<'s> {
    definitions: BTreeMap<&'s str, Node<'s, 's>>,
    bitmaps: BTreeMap<usize, Rc<Bitmap<'s>>>,
    layers: Vec<Layer<'s>>,
    textures: Vec<usize>,
    n_elements: usize,
    depth: usize,
}

impl<'s> Reader<'s> {
    fn read_children(&mut self, parent: Node<'s, 's>, inherited: &Layer<'s>) -> Option<()> {
        self.depth += 1;
        for child in parent.children().filter(Node::is_element) {
            self.read_element(child, inherited.clone())?;
        }
        self.depth -= 1;
        Some(())
    }

    fn read_element(&mut self, element: Node<'s, 's>, mut layer: Layer<'s>) -> Option<()> {
        self.n_elements += 1;
        if self.n_elements > ELEMENTS_MAX || self.depth > DEPTH_MAX {
            return None;
        }

        layer.transform *= read_transform(element, "transform");
        let mut clipped = element;
        while let Some(clip) = self.follow(clipped, "clip-path") {
            if let Some(shape) = clip.first_element_child() {
                layer.clip(read_outline(shape, "clip-rule", layer.transform));
            }
            clipped = clip;
        }

        match element.tag_name().name() {
            "g" => self.read_group(element, layer)?,
            "image" => self.read_image(element, layer),
            "path" | "rect" => self.read_shape(element, &layer)?,
            "use" => self.read_use(element, layer)?,
            _ => {}
        }
        Some(())
    }

    fn read_group(&mut self, group: Node<'s, 's>, mut layer: Layer<'s>) -> Option<()> {
        layer.fade(read_number(group, "opacity").unwrap_or(1.0));
        // The only style of a group that matters is a blend mode.
        if group
            .attribute("style")
            .is_some_and(|style| style.contains("blend"))
        {
            layer.fade(PARTLY);
        }
        let Some(mask) = self.follow(group, "mask") else {
            return self.read_children(group, &layer);
        };

        let start = self.layers.len();
        let unfaded = Layer {
            effects: Vec::new(),
            ..layer.clone()
        };
        self.read_children(mask, &unfaded)?;
        let mask_layers = self.layers.split_off(start);

        // A filter may turn any brightness into any other.
        let mut masked = layer.clone();
        if mask.descendants().any(|node| node.has_attribute("filter")) {
            masked.fade(PARTLY);
        } else {
            masked.effects.push(Rc::new(Effect::Mask {
                layers: mask_layers.clone(),
                uses_brightness: !mask.has_attribute("mask-type"),
            }));
        }
        self.read_children(group, &masked)?;

        // An image in a mask shows as the shape of what is masked, but it covers nothing.
        let content = self.layers[start..].iter().map(|painted| painted.bounds);
        let bounds = content.reduce(|all, next| all.union(next));
        for mut image in mask_layers {
            if let Paint::Image(_) = image.paint {
                image.effects.clone_from(&layer.effects);
                image.fade(PARTLY);
                image.clip(Outline::from_rect(
                    bounds.unwrap_or_default(),
                    Affine::IDENTITY,
                ));
                self.layers.push(image);
            }
        }
        Some(())
    }

    fn read_image(&mut self, image: Node<'s, 's>, mut layer: Layer<'s>) {
        let frame = read_rect(image);
        let offset = image.range().start;
        let bitmap = self.bitmaps.entry(offset).or_insert_with(|| {
            Rc::new(Bitmap {
                offset,
                width: frame.width() as usize,
                height: frame.height() as usize,
                url: image.attribute((XLINK, "href")).unwrap_or_default(),
                pixels: OnceCell::new(),
            })
        });
        layer.paint = Paint::Image(Rc::clone(bitmap));
        layer.clip(Outline::from_rect(frame, layer.transform));
        self.layers.push(layer);
    }

    /// Reads a glyph, or a gradient that has been drawn as an image.
    fn read_use(&mut self, element: Node<'s, 's>, mut layer: Layer<'s>) -> Option<()> {
        let id = element.attribute((XLINK, "href")).unwrap_or_default();
        let target = self.definitions.get(id.trim_start_matches('#')).copied();
        if let Some(image) = target.filter(|target| target.has_tag_name("image")) {
            return self.read_element(image, layer);
        }

        // Letters leave too much of an image visible to count as a cover.
        layer.fade(PARTLY);
        if let Some(glyph) = target.filter(|target| target.has_tag_name("path")) {
            let frame = read_path(glyph).control_box();
            layer.clip(Outline::from_rect(frame, layer.transform));
        }
        self.read_paint(element, "fill", layer.clone())?;
        self.read_paint(element, "stroke", layer)
    }

    fn read_shape(&mut self, shape: Node<'s, 's>, layer: &Layer<'s>) -> Option<()> {
        if shape.attribute("fill") != Some("none") {
            let mut fill = layer.clone();
            fill.clip(read_outline(shape, "fill-rule", layer.transform));
            self.read_paint(shape, "fill", fill)?;
        }
        if !shape.has_attribute("stroke") {
            return Some(());
        }

        let mut line = layer.clone();
        let width = read_number(shape, "stroke-width").unwrap_or(1.0);
        let scale = layer.transform.determinant().abs().sqrt();
        let path = read_path(shape);
        if width * scale < COVERING_STROKE_MIN || shape.has_attribute("stroke-dasharray") {
            let frame = path.control_box().inflate(width, width);
            line.clip(Outline::from_rect(frame, layer.transform));
            line.fade(PARTLY);
        } else {
            let (style, options) = (read_stroke(shape, width), StrokeOpts::default());
            let tolerance = find_tolerance(&(layer.transform * &path)) / scale;
            let area = kurbo::stroke(path, &style, &options, tolerance);
            line.clip(Outline::new(&(layer.transform * area), FillRule::NonZero));
        }
        self.read_paint(shape, "stroke", line)
    }

    /// Adds a layer with the paint in an attribute, which is `fill` or `stroke`.
    fn read_paint(&mut self, shape: Node<'s, 's>, name: &str, mut layer: Layer<'s>) -> Option<()> {
        // A glyph that is a drawing of its own has no `fill`.
        let paint = match shape.attribute(name) {
            None if name == "fill" => "",
            None | Some("none") => return Some(()),
            Some(paint) => paint,
        };
        layer.fade(read_number(shape, &format!("{name}-opacity")).unwrap_or(1.0));
        layer.paint = Paint::Colour(match paint {
            "#000000" => 0.0,
            "#ffffff" => 1.0,
            _ => PARTLY,
        });

        match self.follow(shape, name) {
            Some(pattern) if pattern.has_tag_name("pattern") => {
                return self.read_pattern(pattern, layer);
            }
            Some(gradient) if gradient.children().any(is_clear) => {
                let transform = layer.transform * read_transform(gradient, "gradientTransform");
                match find_opaque_area(gradient) {
                    Some(area) => layer.clip(Outline::new(&(transform * area), FillRule::EvenOdd)),
                    None => layer.fade(PARTLY),
                }
            }
            None if paint.is_empty() => layer.fade(PARTLY),
            _ => {}
        }
        self.layers.push(layer);
        Some(())
    }

    /// Reads each tile of a pattern that is in a layer.
    fn read_pattern(&mut self, pattern: Node<'s, 's>, mut layer: Layer<'s>) -> Option<()> {
        let tile = read_rect(pattern);
        let transform = layer.transform * read_transform(pattern, "patternTransform");
        let to_tiles = (transform * Affine::scale_non_uniform(tile.x1, tile.y1)).inverse();
        let tiles = to_tiles.transform_rect_bbox(layer.bounds).expand();

        let n_tiles = (tiles.width() + 1.0) * (tiles.height() + 1.0);
        if !n_tiles.is_finite() || n_tiles > TILES_MAX {
            let images = pattern
                .descendants()
                .filter(|node| node.has_tag_name("image"));
            self.textures
                .extend(images.map(|image| image.range().start));
            layer.fade(PARTLY);
            self.layers.push(layer);
            return Some(());
        }

        for row in tiles.y0 as i64..tiles.y1 as i64 {
            for column in tiles.x0 as i64..tiles.x1 as i64 {
                let corner = (column as f64 * tile.x1, row as f64 * tile.y1);
                let mut inside = layer.clone();
                inside.transform = transform * Affine::translate(corner);
                inside.clip(Outline::from_rect(tile, inside.transform));
                self.read_children(pattern, &inside)?;
            }
        }
        Some(())
    }

    /// Returns the element that an attribute names as `url(#id)`.
    fn follow(&self, element: Node<'_, '_>, name: &str) -> Option<Node<'s, 's>> {
        let id = element.attribute(name)?.strip_prefix("url(#")?;
        self.definitions.get(id.trim_end_matches(')')).copied()
    }
}

fn read_number(element: Node<'_, '_>, name: &str) -> Option<f64> {
    element.attribute(name)?.parse().ok()
}

fn read_rect(element: Node<'_, '_>) -> Rect {
    let [x, y, width, height] =
        ["x", "y", "width", "height"].map(|name| read_number(element, name).unwrap_or(0.0));
    Rect::new(x, y, x + width, y + height)
}

fn read_path(shape: Node<'_, '_>) -> BezPath {
    match shape.attribute("d") {
        Some(data) => BezPath::from_svg(data).unwrap_or_default(),
        None => read_rect(shape).to_path(PATH_TOLERANCE),
    }
}

/// Returns the area inside a shape. `rule` is the attribute with its fill rule.
fn read_outline(shape: Node<'_, '_>, rule: &str, transform: Affine) -> Outline {
    let fill_rule = match shape.attribute(rule) {
        Some("evenodd") => FillRule::EvenOdd,
        _ => FillRule::NonZero,
    };
    Outline::new(&(transform * read_path(shape)), fill_rule)
}

fn read_stroke(shape: Node<'_, '_>, width: f64) -> Stroke {
    let cap = match shape.attribute("stroke-linecap") {
        Some("round") => Cap::Round,
        Some("square") => Cap::Square,
        _ => Cap::Butt,
    };
    let join = match shape.attribute("stroke-linejoin") {
        Some("round") => Join::Round,
        Some("bevel") => Join::Bevel,
        _ => Join::Miter,
    };
    let stroke = Stroke::new(width).with_caps(cap).with_join(join);
    let limit = read_number(shape, "stroke-miterlimit").unwrap_or(stroke.miter_limit);
    stroke.with_miter_limit(limit)
}

fn is_clear(stop: Node<'_, '_>) -> bool {
    read_number(stop, "stop-opacity").is_some_and(|alpha| alpha < 1.0)
}

/// Returns the band or the ring that a gradient covers, in its own coordinates. Beyond an end that
/// the PDF does not extend, it is clear.
fn find_opaque_area(gradient: Node<'_, '_>) -> Option<BezPath> {
    let stops = Vec::from_iter(gradient.children().filter(Node::is_element));
    let find_end = |outermost: Node<'_, '_>, opaque, extension| match is_clear(outermost) {
        true => read_number(opaque, "offset"),
        false => Some(extension),
    };
    let opaque = Vec::from_iter(stops.iter().copied().filter(|stop| !is_clear(*stop)));
    let start = find_end(*stops.first()?, *opaque.first()?, -EXTENSION)?;
    let end = find_end(*stops.last()?, *opaque.last()?, EXTENSION)?;

    let interpolate = |from, to, offset: f64| {
        let from = read_number(gradient, from)?;
        Some(from + (read_number(gradient, to)? - from) * offset)
    };
    if gradient.has_tag_name("linearGradient") {
        let [left, right] = [start, end].map(|offset| interpolate("x1", "x2", offset));
        return Some(Rect::new(left?, -EXTENSION, right?, EXTENSION).to_path(PATH_TOLERANCE));
    }

    let [first, last] = [start, end].map(|offset| {
        let [x, y, radius] = [("fx", "cx"), ("fy", "cy"), ("fr", "r")]
            .map(|(from, to)| interpolate(from, to, offset));
        Some(Circle::new((x?, y?), radius?))
    });
    let (first, last) = (first?, last?);
    // Circles that do not lie within each other paint a cone.
    let is_ring = (last.radius - first.radius).abs() > last.center.distance(first.center);
    let circles = [first, last].into_iter().filter(|it| it.radius > 0.0);
    let outlines = circles.flat_map(|it| it.path_elements(it.radius / EXTENSION));
    is_ring.then(|| outlines.collect())
}

fn read_transform(element: Node<'_, '_>, name: &str) -> Affine {
    let text = element.attribute(name).unwrap_or_default();
    let numbers: Vec<f64> = text
        .split(['(', ' ', ',', ')'])
        .filter_map(|number| number.parse().ok())
        .collect();
    match numbers[..] {
        [a, b, c, d, e, f] => Affine::new([a, b, c, d, e, f]),
        [x, y] if text.starts_with("scale") => Affine::scale_non_uniform(x, y),
        [x, y] => Affine::translate((x, y)),
        _ => Affine::IDENTITY,
    }
}
