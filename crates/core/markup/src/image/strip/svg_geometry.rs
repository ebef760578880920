//! Turns the lengths, transforms and viewports of an SVG into places on its canvas.
//!
//! `None` means that we cannot be sure what a browser does, as with `calc()` or an invalid number.

use super::svg_styles::plain_attribute;
use kurbo::{Affine, Rect, Size, Vec2};
use roxmltree::Node;
use svgtypes::{Align, AspectRatio, Length, LengthListParser, LengthUnit, NumberListParser};

/// The font size of browsers, in pixels.
pub(in crate::image) const DEFAULT_FONT_SIZE: f64 = 16.0;
/// Longer lengths count as unknown. Browsers cut them off, and their sums could overflow.
pub(super) const LENGTH_MAX: f64 = 1e7;

/// The coordinates in which an element is placed.
#[derive(Clone, Copy)]
pub(super) struct Coordinates {
    /// What the image shows, in the coordinates of its root.
    canvas: Rect,
    to_root: Affine,
    /// What percentages refer to.
    pub viewport: Size,
}

impl Coordinates {
    /// Returns the coordinates within the root of an SVG.
    pub fn within_root(root: Node<'_, '_>) -> Option<Coordinates> {
        if plain_attribute(root, "transform").is_some() {
            return None;
        }
        // A percentage leaves the size to the page, and so counts as zero here.
        let size = read_size(root, Size::ZERO, Size::ZERO)?;
        let has_size = size.min_side() > 0.0;
        let (canvas, viewport) = match read_view_box(root)? {
            // If the two have different shapes, the image also shows what is beside its `viewBox`.
            Some(view_box) if has_size => {
                let to_view_box = fit_view_box(root, view_box, size)?.inverse();
                let shown = to_view_box.transform_rect_bbox(size.to_rect());
                (shown.union(view_box), view_box.size())
            }
            Some(view_box) => (view_box, view_box.size()),
            None if has_size => (size.to_rect(), size),
            None => return None,
        };
        Some(Coordinates {
            canvas,
            to_root: Affine::IDENTITY,
            viewport,
        })
    }

    /// Returns the coordinates within an element that is placed in these.
    pub fn within(mut self, element: Node<'_, '_>) -> Option<Coordinates> {
        let transform = plain_attribute(element, "transform");
        let name = element.tag_name().name();
        if let Some(text) = transform {
            // Browsers differ on what that does to a viewport.
            if name == "svg" || !has_strict_numbers(text) {
                return None;
            }
            let svgtypes::Transform { a, b, c, d, e, f } = text.parse().ok()?;
            self.to_root *= Affine::new([a, b, c, d, e, f]);
        }

        if name == "svg" || name == "use" {
            self.to_root *= Affine::translate(read_offset(element, self.viewport)?);
        }
        if name == "svg" {
            self.viewport = read_size(element, self.viewport, self.viewport)?;
            if let Some(view_box) = read_view_box(element)? {
                self.to_root *= fit_view_box(element, view_box, self.viewport)?;
                self.viewport = view_box.size();
            }
        }
        let coefficients = self.to_root.as_coeffs();
        (coefficients.iter().all(|number| number.abs() < LENGTH_MAX)).then_some(self)
    }

    /// Returns the area of an `image`. Without a size, it is as large as its file says.
    pub fn find_image_area(&self, image: Node<'_, '_>) -> Option<Rect> {
        let origin = read_offset(image, self.viewport)?.to_point();
        let size = read_size(image, self.viewport, Size::new(LENGTH_MAX, LENGTH_MAX))?;
        Some(Rect::from_origin_size(origin, size))
    }

    /// Whether no part of an area is on the canvas.
    pub fn is_off_canvas(&self, area: Rect) -> bool {
        let (bounds, canvas) = (self.to_root.transform_rect_bbox(area), self.canvas);
        bounds.x0 >= canvas.x1
            || bounds.x1 <= canvas.x0
            || bounds.y0 >= canvas.y1
            || bounds.y1 <= canvas.y0
    }
}

/// Parses a length into pixels. A percentage refers to `whole`, and an `em` to `font_size`.
pub(in crate::image) fn parse_length(
    text: &str,
    whole: Option<f64>,
    font_size: Option<f64>,
) -> Option<f64> {
    let length = text.trim_ascii().parse().ok()?;
    to_pixels(length, whole, font_size).filter(|_| has_strict_numbers(text))
}

/// Like [`parse_length`], for an attribute with a list of lengths. A missing one has none.
pub(super) fn read_lengths(
    element: Node<'_, '_>,
    name: &str,
    whole: f64,
    font_size: Option<f64>,
) -> Option<Vec<f64>> {
    let text = plain_attribute(element, name).unwrap_or_default();
    let lengths = LengthListParser::from(text.trim_ascii());
    let lengths = lengths.map(|length| to_pixels(length.ok()?, Some(whole), font_size));
    has_strict_numbers(text).then(|| lengths.collect())?
}

fn to_pixels(length: Length, whole: Option<f64>, font_size: Option<f64>) -> Option<f64> {
    let pixels_per_unit = match length.unit {
        LengthUnit::None | LengthUnit::Px => 1.0,
        LengthUnit::Pt => 96.0 / 72.0,
        LengthUnit::Pc => 16.0,
        LengthUnit::Mm => 96.0 / 25.4,
        LengthUnit::Cm => 96.0 / 2.54,
        LengthUnit::In => 96.0,
        LengthUnit::Percent => whole? / 100.0,
        LengthUnit::Em => font_size?,
        LengthUnit::Ex => return None,
    };
    let pixels = length.number * pixels_per_unit;
    (pixels.abs() < LENGTH_MAX).then_some(pixels)
}

/// Our parser accepts `1.` and a comma after the last number. Browsers may ignore such a value.
fn has_strict_numbers(text: &str) -> bool {
    let mut after_dots = text.split('.').skip(1);
    let mut after_commas = text.split(',').skip(1).map(str::trim_ascii);
    after_dots.all(|rest| rest.starts_with(|next: char| next.is_ascii_digit()))
        && after_commas.all(|rest| !rest.is_empty() && !rest.starts_with(')'))
}

fn read_length(element: Node<'_, '_>, name: &str, whole: f64, default: f64) -> Option<f64> {
    match plain_attribute(element, name) {
        None | Some("auto") => Some(default),
        Some(text) => parse_length(text, Some(whole), None),
    }
}

fn read_offset(element: Node<'_, '_>, viewport: Size) -> Option<Vec2> {
    let x = read_length(element, "x", viewport.width, 0.0)?;
    let y = read_length(element, "y", viewport.height, 0.0)?;
    Some(Vec2::new(x, y))
}

fn read_size(element: Node<'_, '_>, viewport: Size, default: Size) -> Option<Size> {
    let width = read_length(element, "width", viewport.width, default.width)?;
    let height = read_length(element, "height", viewport.height, default.height)?;
    (width >= 0.0 && height >= 0.0).then_some(Size::new(width, height))
}

/// Returns `Some(None)` if the element has no `viewBox`.
fn read_view_box(element: Node<'_, '_>) -> Option<Option<Rect>> {
    let Some(text) = plain_attribute(element, "viewBox") else {
        return Some(None);
    };
    let numbers: Result<Vec<f64>, _> = NumberListParser::from(text.trim_ascii()).collect();
    let [x, y, width, height] = numbers.ok()?.try_into().ok()?;
    let is_valid = width > 0.0 && height > 0.0 && has_strict_numbers(text);
    is_valid.then_some(Some(Rect::new(x, y, x + width, y + height)))
}

/// Returns the transform from the `viewBox` of an element to its viewport of this size.
fn fit_view_box(element: Node<'_, '_>, view_box: Rect, size: Size) -> Option<Affine> {
    let ratio = match plain_attribute(element, "preserveAspectRatio") {
        Some(text) => text.parse().ok()?,
        None => AspectRatio::default(),
    };
    let to_origin = Affine::translate(-view_box.origin().to_vec2());
    let scale_x = size.width / view_box.width();
    let scale_y = size.height / view_box.height();

    // These are the shares of the spare room that lie to the left of the drawing, and above it.
    let (left, above) = match ratio.align {
        _ if ratio.defer => return None,
        Align::None => return Some(to_origin.then_scale_non_uniform(scale_x, scale_y)),
        Align::XMinYMin => (0.0, 0.0),
        Align::XMidYMin => (0.5, 0.0),
        Align::XMaxYMin => (1.0, 0.0),
        Align::XMinYMid => (0.0, 0.5),
        Align::XMidYMid => (0.5, 0.5),
        Align::XMaxYMid => (1.0, 0.5),
        Align::XMinYMax => (0.0, 1.0),
        Align::XMidYMax => (0.5, 1.0),
        Align::XMaxYMax => (1.0, 1.0),
    };
    let scale = if ratio.slice {
        scale_x.max(scale_y)
    } else {
        scale_x.min(scale_y)
    };
    let spare = size - view_box.size() * scale;
    let offset = Vec2::new(left * spare.width, above * spare.height);
    Some(to_origin.then_scale(scale).then_translate(offset))
}
