//! Lists everything that a page paints, in order, without drawing it.
//!
//! The library interprets the page, and calls a [`Device`] for each operation. Ours records marks,
//! and counts steps and pixels, so that a page that is too expensive is refused before it is drawn.

use crate::mark::{Mark, MarkKind, Region};
use crate::regions::SharedRegions;
use crate::streams::{IMAGE_PIXELS_MAX, is_oversized_inline_image, read_pixel_count};
use crate::strings::{decode_text_string, to_searchable_text};
use crate::text::PlacedGlyph;
use crate::{Error, Limit};
use hayro_svg::hayro_interpret::font::{Glyph, GlyphRun};
use hayro_svg::hayro_interpret::hayro_cmap::BfString;
use hayro_svg::hayro_interpret::kurbo::{Affine, BezPath, Point, Rect, Shape};
use hayro_svg::hayro_interpret::pattern::Pattern;
use hayro_svg::hayro_interpret::{
    BlendMode, CacheKey, ClipPath, Context, Device, DrawMode, DrawProps, FillRule, Image,
    ImageDrawProps, InterpreterCache, InterpreterSettings, Paint, RasterImage, SoftMask,
    TransformExt, interpret_page,
};
use hayro_svg::hayro_syntax::object::{Dict, Stream, String as PdfString};
use hayro_svg::hayro_syntax::page::Page;
use std::collections::BTreeSet;
use std::mem::take;
use std::panic::resume_unwind;
use std::rc::Rc;

/// The maximum number of pixels in all images of a page. Each use of an image is decoded again.
pub const PAGE_PIXELS_MAX: u64 = 250_000_000;
/// The maximum number of marks, clipping paths and groups on a page.
pub const PAGE_STEPS_MAX: usize = 400_000;
/// The maximum number of pairs of a glyph or an image, and a shape that may cover it.
const PAIRS_MAX: u64 = 1_000_000_000;
/// So many open clipping paths and groups cost one more step. Each mark has a list of the clipping
/// paths around it, though rarely of more than five.
const NESTING_PER_STEP: usize = 32;
/// The size of a glyph in its own coordinates.
const UNITS_PER_EM: f64 = 1000.0;
/// The width that we assume for a glyph if its font gives none, in those coordinates.
const DEFAULT_GLYPH_WIDTH: f64 = 0.6 * UNITS_PER_EM;
/// The height that we assume for a glyph without an outline, likewise.
const DEFAULT_GLYPH_HEIGHT: f64 = 0.7 * UNITS_PER_EM;
/// The accuracy with which a shape becomes a path. It makes no difference for a rectangle.
const PATH_TOLERANCE: f64 = 0.1;

/// Everything about a page that is known before it is drawn.
#[derive(Default)]
pub struct PageScan {
    /// The whole page.
    pub area: Rect,
    /// What it paints, from the bottom to the top.
    pub marks: Vec<Mark>,
    /// The number of marks, clipping paths and groups, also those in patterns, masks and fonts.
    pub n_steps: usize,
    /// The number of pixels in its images, likewise.
    n_pixels: u64,
    /// Its number in the PDF.
    number: usize,
    /// The clipping paths that are in effect.
    clips: Vec<Rc<Region>>,
    /// The groups that are open.
    groups: Vec<TransparencyGroup>,
    /// For each open marked content, the text that it stands for. Its first glyph takes that.
    actual_texts: Vec<Option<String>>,
    /// The patterns, masks and glyphs that have been searched for images.
    visited: BTreeSet<u128>,
    /// The regions of all pages so far.
    regions: SharedRegions,
}

/// A group of marks that are blended into the page together.
struct TransparencyGroup {
    opacity: f32,
    /// Whether a mask or a blend mode may let the things below it show.
    is_blended: bool,
}

/// Scans the page with this number. Unwinds with an [`Error`] if it exceeds a limit.
pub fn scan_page<'a>(
    page: &'a Page<'a>,
    number: usize,
    cache: &InterpreterCache<'a>,
    regions: &mut SharedRegions,
) -> PageScan {
    let (width, height) = page.render_dimensions();
    let area = Rect::new(0.0, 0.0, width.into(), height.into());
    let transform = page.initial_transform(true).to_kurbo();
    let settings = InterpreterSettings::default();
    let mut context = Context::new(transform, area, cache, page.xref(), settings);
    let mut scan = PageScan {
        area,
        number,
        regions: take(regions),
        ..PageScan::default()
    };
    interpret_page(page, &mut context, &mut scan);
    *regions = take(&mut scan.regions);

    // The search for hidden marks compares each glyph and image with everything that may cover it.
    let n_glyphs = scan.marks.iter().filter(|mark| mark.is_glyph()).count() as u64;
    let n_images = scan.marks.iter().filter(|mark| mark.is_image()).count() as u64;
    let n_covers = scan.marks.len() as u64 - n_glyphs;
    if (n_glyphs + n_images) * n_covers > PAIRS_MAX {
        refuse(Error::TooDetailed(number));
    }
    scan
}

/// Ends the conversion. Nothing but unwinding can stop the library in the middle of a page.
fn refuse(error: Error) -> ! {
    resume_unwind(Box::new(error))
}

impl PageScan {
    fn count_step(&mut self) {
        let nesting = self.clips.len() + self.groups.len();
        self.n_steps += 1 + nesting / NESTING_PER_STEP;
        if self.n_steps > PAGE_STEPS_MAX {
            refuse(Error::TooDetailed(self.number));
        }
    }

    fn close_region(&mut self, path: &BezPath, fill_rule: FillRule) -> Rc<Region> {
        let region = self.regions.find_or_add(path, fill_rule);
        region.unwrap_or_else(|| refuse(Error::TooLarge(Limit::Points)))
    }

    fn count_pixels(&mut self, n_pixels: u64) {
        if n_pixels > IMAGE_PIXELS_MAX || self.n_pixels + n_pixels > PAGE_PIXELS_MAX {
            refuse(Error::ImageTooLarge(self.number));
        }
        self.n_pixels += n_pixels;
    }

    fn count_mask_pixels(&mut self, image: &RasterImage<'_>) {
        for key in ["SMask", "Mask"] {
            if let Some(mask) = image.stream().dict().get::<Stream<'_>>(key) {
                self.count_pixels(read_pixel_count(&mask));
            }
        }
    }

    /// Whether something below an image may show through it.
    fn has_holes(&self, image: &RasterImage<'_>, bounds: Rect) -> bool {
        let entries = image.stream().dict();
        let has_mask = ["SMask", "Mask", "SMaskInData"]
            .iter()
            .any(|key| entries.contains_key(key));
        if !has_mask {
            return false;
        }

        // Screenshots often have a mask that hides nothing. Only decoding tells, so we do that if
        // there is text below the image.
        let is_text_below = |mark: &Mark| mark.is_glyph() && bounds.contains_rect(mark.bounds);
        !self.marks.iter().any(is_text_below) || has_translucent_pixels(image)
    }

    fn add_mark(&mut self, kind: MarkKind, bounds: Rect, is_blended: bool) -> &mut Mark {
        self.count_step();
        self.marks.push(Mark {
            kind,
            bounds,
            regions: self.clips.clone(),
            colour: None,
            opacity: self.groups.iter().map(|group| group.opacity).product(),
            is_blended: is_blended || self.groups.iter().any(|group| group.is_blended),
        });
        self.marks.last_mut().expect("it has just been added")
    }

    /// Adds a mark with the colour and the opacity of its paint.
    fn add_painted_mark(
        &mut self,
        kind: MarkKind,
        bounds: Rect,
        props: &DrawProps<'_>,
    ) -> &mut Mark {
        let is_blended = self.visit_blending(props.soft_mask.as_ref(), props.blend_mode);
        self.visit_paint(&props.paint);

        let mark = self.add_mark(kind, bounds, is_blended);
        match &props.paint {
            Paint::Color(colour) => {
                let [red, green, blue, alpha] = colour.to_rgba().to_rgba8();
                mark.colour = Some([red, green, blue]);
                mark.opacity *= f32::from(alpha) / f32::from(u8::MAX);
            }
            Paint::Pattern(pattern) => match &**pattern {
                Pattern::Shading(gradient) => mark.opacity *= gradient.opacity,
                Pattern::Tiling(_) => mark.is_blended = true,
            },
        }
        mark
    }

    /// Searches a pattern for images.
    fn visit_paint(&mut self, paint: &Paint<'_>) {
        if let Paint::Pattern(pattern) = paint
            && let Pattern::Tiling(tile) = &**pattern
        {
            self.visit(pattern.cache_key(), |scan| {
                tile.interpret(scan, Affine::IDENTITY);
            });
        }
    }

    /// Searches a mask for images. Returns whether things below may show.
    fn visit_blending(&mut self, mask: Option<&SoftMask<'_>>, mode: BlendMode) -> bool {
        if let Some(mask) = mask {
            self.visit(mask.cache_key(), |scan| mask.interpret(scan));
        }
        mask.is_some() || mode != BlendMode::Normal
    }

    /// Searches a drawing for images, once. Its marks are not on the page itself.
    fn visit(&mut self, key: u128, draw: impl FnOnce(&mut PageScan)) {
        if self.visited.insert(key) {
            let marks = take(&mut self.marks);
            draw(self);
            self.marks = marks;
        }
    }

    fn text_of_glyph(&mut self, glyph: &Glyph<'_>) -> String {
        let actual_text = self.actual_texts.iter_mut().flatten().next();
        let text = match (actual_text, glyph.as_unicode()) {
            (Some(text), _) => take(text),
            (None, Some(BfString::Char(letter))) => letter.to_string(),
            (None, Some(BfString::String(text))) => text,
            (None, None) => String::new(),
        };
        to_searchable_text(&text)
    }

    /// Adds the mark of a glyph. `placement` is its transform within its run.
    fn add_glyph<'a>(
        &mut self,
        glyph: &Glyph<'a>,
        placement: Affine,
        props: &DrawProps<'a>,
        mode: &DrawMode,
    ) {
        let text = self.text_of_glyph(glyph);

        // A glyph of a Type 3 font is a drawing of its own, which may contain images.
        if let Glyph::Type3(drawing) = glyph {
            self.visit(drawing.cache_key(), |scan| {
                drawing.interpret(scan, props.transform, placement, &props.paint);
            });
        }

        let metrics = GlyphMetrics::measure(glyph);
        let has_actual_text = self.actual_texts.iter().any(Option::is_some);
        let is_missing = !metrics.has_ink && text.contains(char::is_alphanumeric);
        let is_unknown = metrics.has_ink && text.is_empty() && !has_actual_text;

        let transform = props.transform * placement;
        let origin = transform * Point::ORIGIN;
        let forward = transform * Point::new(UNITS_PER_EM, 0.0) - origin;
        let top = transform * Point::new(0.0, UNITS_PER_EM);
        let placed = PlacedGlyph {
            text,
            origin,
            advance: forward * metrics.width / UNITS_PER_EM,
            direction: forward.normalize(),
            size: top.distance(origin),
            is_missing,
            is_unknown,
        };

        let kind = match mode {
            DrawMode::Invisible => MarkKind::UnpaintedGlyph(placed),
            _ => MarkKind::Glyph(placed),
        };
        self.add_painted_mark(kind, transform.transform_rect_bbox(metrics.bounds), props);
    }
}

impl<'a> Device<'a> for PageScan {
    fn draw_glyph_run(&mut self, run: &GlyphRun<'_, 'a>, props: DrawProps<'a>, mode: &DrawMode) {
        for glyph in run.glyphs() {
            self.add_glyph(glyph, glyph.transform(), &props, mode);
        }
    }

    fn draw_image(&mut self, image: Image<'a, '_>, props: ImageDrawProps<'a>) {
        let n_pixels = u64::from(image.width()) * u64::from(image.height());
        self.count_pixels(n_pixels);
        let is_oversized = match &image {
            Image::Raster(raster) => is_oversized_inline_image(raster.stream(), n_pixels),
            Image::Stencil(stencil) => is_oversized_inline_image(stencil.stream(), n_pixels),
        };
        if is_oversized {
            refuse(Error::TooLarge(Limit::Unpacked));
        }

        let frame = Rect::new(0.0, 0.0, image.width().into(), image.height().into());
        let bounds = props.transform.transform_rect_bbox(frame);

        let mut kind = MarkKind::Image;
        let mut has_holes = true;
        match &image {
            Image::Raster(raster) => {
                self.count_mask_pixels(raster);
                has_holes = self.has_holes(raster, bounds);
            }
            // The library draws a stencil for a pattern as a shape with a mask.
            Image::Stencil(stencil) => stencil.with_stencil(
                |_, paint| {
                    if let Paint::Pattern(_) = paint {
                        self.visit_paint(paint);
                        kind = MarkKind::Fill;
                    }
                },
                None,
            ),
        }

        let is_blended = self.visit_blending(props.soft_mask.as_ref(), props.blend_mode);
        let mark = self.add_mark(kind, bounds, is_blended || has_holes);
        mark.regions.push(Rc::new(Region {
            path: props.transform * frame.to_path(PATH_TOLERANCE),
            fill_rule: FillRule::NonZero,
        }));
    }

    fn draw_path(&mut self, path: &BezPath, props: DrawProps<'a>, mode: &DrawMode) {
        let path = props.transform * path;
        let bounds = path.control_box();
        match mode {
            DrawMode::Fill(rule) | DrawMode::FillAndStroke(rule, _) => {
                let region = self.close_region(&path, *rule);
                let mark = self.add_painted_mark(MarkKind::Fill, bounds, &props);
                mark.regions.push(region);
            }
            DrawMode::Stroke(line) => {
                let scale = props.transform.determinant().abs().sqrt();
                let width = f64::from(line.line_width) * scale;
                let bounds = bounds.inflate(width / 2.0, width / 2.0);
                self.add_painted_mark(MarkKind::Stroke(width), bounds, &props);
            }
            DrawMode::Invisible => {
                self.add_mark(MarkKind::Stroke(0.0), bounds, true);
            }
        }
    }

    fn push_clip_path(&mut self, clip: &ClipPath) {
        self.count_step();
        let region = self.close_region(&clip.path, clip.fill);
        self.clips.push(region);
    }

    fn pop_clip(&mut self) {
        self.clips.pop();
    }

    fn push_transparency_group(
        &mut self,
        opacity: f32,
        mask: Option<SoftMask<'a>>,
        mode: BlendMode,
        _isolated: bool,
        _knockout: bool,
    ) {
        self.count_step();
        let is_blended = self.visit_blending(mask.as_ref(), mode);
        self.groups.push(TransparencyGroup {
            opacity,
            is_blended,
        });
    }

    fn pop_transparency_group(&mut self) {
        self.groups.pop();
    }

    fn begin_marked_content(&mut self, _: &[u8], properties: Option<&Dict<'_>>) {
        let text = properties.and_then(|entries| entries.get::<PdfString<'_>>("ActualText"));
        self.actual_texts
            .push(text.map(|text| decode_text_string(text.as_bytes())));
    }

    fn end_marked_content(&mut self) {
        self.actual_texts.pop();
    }
}

/// The extent of a glyph in its own coordinates, estimated where its font does not tell.
struct GlyphMetrics {
    /// The distance to the next glyph.
    width: f64,
    bounds: Rect,
    /// Whether it draws anything.
    has_ink: bool,
}

impl GlyphMetrics {
    fn measure(glyph: &Glyph<'_>) -> GlyphMetrics {
        let default_bounds = |width| Rect::new(0.0, 0.0, width, DEFAULT_GLYPH_HEIGHT);
        match glyph {
            Glyph::Outline(glyph) => {
                let ink = glyph.outline().control_box();
                let has_ink = ink.area() > 0.0;
                let width = glyph.advance_width().map_or(DEFAULT_GLYPH_WIDTH, f64::from);
                GlyphMetrics {
                    width,
                    bounds: if has_ink { ink } else { default_bounds(width) },
                    has_ink,
                }
            }
            Glyph::Type3(_) => GlyphMetrics {
                width: DEFAULT_GLYPH_WIDTH,
                bounds: default_bounds(DEFAULT_GLYPH_WIDTH),
                has_ink: true,
            },
        }
    }
}

/// Decodes an image to tell whether any pixel is not opaque. If decoding fails, we assume so.
fn has_translucent_pixels(image: &RasterImage<'_>) -> bool {
    let mut is_translucent = true;
    image.with_rgba(
        |_, mask| {
            is_translucent =
                mask.is_some_and(|mask| mask.data.iter().any(|alpha| *alpha < u8::MAX));
        },
        None,
    );
    is_translucent
}
