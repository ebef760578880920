//! Finds the pixels of each image that can be seen on a page.
//!
//! Lines are laid along the rows of an image, at least one through each. What is clipped or masked
//! is cut from a line, and so is whatever a later, opaque layer covers. A pixel is visible if the
//! rest of any line touches it. Working in the image's own coordinates makes its rotation and its
//! scale irrelevant.

use crate::layers::{Bitmap, Effect, Layer, Paint, read_drawing};
use crate::spans::Spans;
use hayro_svg::hayro_interpret::kurbo::{Affine, Point, Rect, Vec2};
use roxmltree::Document;
use std::collections::BTreeMap;
use std::ops::Range;
use std::rc::Rc;

/// The opacity below which nothing can be seen.
pub const OPACITY_MIN: f64 = 0.01;
/// The number of lines and of samples across a page, where the pixels of an image are coarser.
const SAMPLES_PER_PAGE: f64 = 1_500.0;
/// A narrower gap between two covers comes from rounding, as a share of the distance of samples.
const GAP_MIN: f64 = 0.05;
/// The maximum number of lines or samples in an image that is far larger than its page.
const SAMPLES_MAX: f64 = 20_000.0;

/// The visible columns in each row of an image. They may overlap.
pub type VisiblePixels = Vec<Vec<Range<usize>>>;

/// Returns the visible pixels of the images in an SVG that shows `area`, by the offsets of their
/// elements. An image that is not listed shows whole. Returns `None` if the page is too detailed.
pub fn find_visible_pixels(svg: &str, area: Rect) -> Option<BTreeMap<usize, VisiblePixels>> {
    let mut images = BTreeMap::new();
    if !svg.contains("<image ") {
        return Some(images);
    }

    let closed = format!("{svg}</svg>");
    let document = Document::parse(&closed).ok()?;
    let drawing = read_drawing(&document, area)?;
    let spacing = area.width().max(area.height()) / SAMPLES_PER_PAGE;
    for (index, layer) in drawing.layers.iter().enumerate() {
        if let Paint::Image(bitmap) = &layer.paint {
            let rows = images.entry(bitmap.offset);
            let rows = rows.or_insert_with(|| vec![Vec::new(); bitmap.height]);
            add_visible_pixels(layer, bitmap, &drawing.layers[index + 1..], spacing, rows);
        }
    }
    for offset in drawing.textures {
        images.remove(&offset);
    }
    Some(images)
}

/// Adds the pixels that one use of an image shows. `spacing` is that of samples, in points.
fn add_visible_pixels(
    layer: &Layer<'_>,
    bitmap: &Bitmap<'_>,
    above: &[Layer<'_>],
    spacing: f64,
    rows: &mut VisiblePixels,
) {
    let to_image = layer.transform.inverse();
    let covers: Vec<(&Layer<'_>, Rect, usize)> = above
        .iter()
        .filter(|cover| cover.bounds.overlaps(layer.bounds))
        .map(|cover| {
            let bounds = to_image.transform_rect_bbox(cover.bounds);
            (cover, bounds, count_shared_effects(cover, layer))
        })
        .collect();

    let [a, b, c, d, ..] = layer.transform.as_coeffs();
    let samples_per_pixel = |side: Vec2, n_pixels: usize| {
        let wanted = (side.length() / spacing).min(SAMPLES_MAX / n_pixels as f64);
        wanted.ceil().max(1.0)
    };
    let step = 1.0 / samples_per_pixel(Vec2::new(a, b), bitmap.width);
    let n_lines = samples_per_pixel(Vec2::new(c, d), bitmap.height);
    let mut whole = Spans::default();
    whole.push(0.0..bitmap.width as f64);

    for (row, columns) in rows.iter_mut().enumerate() {
        for index in 0..n_lines as usize {
            let y = row as f64 + (index as f64 + 0.5) / n_lines;
            let line = ScanLine { to_image, y, step };
            let mut spans = line.clip(&whole, layer, &layer.effects, Strength::Any);
            for (cover, bounds, n_shared) in &covers {
                if (bounds.y0..=bounds.y1).contains(&y) {
                    let effects = &cover.effects[*n_shared..];
                    let covered = line.select(&spans, cover, effects, Strength::Full, false);
                    spans = spans.subtract(&covered);
                }
            }

            let gap = GAP_MIN * step;
            let wide = spans
                .0
                .iter()
                .filter(|span| span.end - span.start > 2.0 * gap);
            columns.extend(
                wide.map(|span| {
                    (span.start + gap).floor() as usize..(span.end - gap).ceil() as usize
                }),
            );
            columns.dedup();
        }
    }
}

/// Within a translucent group, a box still covers an image.
fn count_shared_effects(one: &Layer<'_>, other: &Layer<'_>) -> usize {
    let pairs = one.effects.iter().zip(&other.effects);
    pairs
        .take_while(|(one, other)| Rc::ptr_eq(one, other))
        .count()
}

/// How strongly something has to paint.
#[derive(Clone, Copy)]
enum Strength {
    /// Enough to be seen.
    Any,
    /// Enough to hide what is below.
    Full,
}

impl Strength {
    fn is_reached_by(self, opacity: f64) -> bool {
        match self {
            Strength::Any => opacity >= OPACITY_MIN,
            Strength::Full => opacity > 1.0 - 2.0 * OPACITY_MIN,
        }
    }

    fn opposite(self) -> Strength {
        match self {
            Strength::Any => Strength::Full,
            Strength::Full => Strength::Any,
        }
    }
}

/// A horizontal line through an image.
struct ScanLine {
    /// From the coordinates of the page to those of the image.
    to_image: Affine,
    y: f64,
    /// The distance at which other images are sampled along it.
    step: f64,
}

impl ScanLine {
    /// Returns the parts of `spans` that the outlines of a layer and these effects let through.
    fn clip(
        &self,
        spans: &Spans,
        layer: &Layer<'_>,
        effects: &[Rc<Effect<'_>>],
        strength: Strength,
    ) -> Spans {
        let is_too_faint = |effect: &Rc<Effect<'_>>| match **effect {
            Effect::Opacity(opacity) => !strength.is_reached_by(opacity),
            _ => false,
        };
        if spans.0.is_empty() || effects.iter().any(is_too_faint) {
            return Spans::default();
        }

        let mut spans = spans.clone();
        for outline in &layer.outlines {
            spans = spans.intersect(&outline.cross(self.to_image, self.y));
        }
        for effect in effects {
            let Effect::Mask {
                layers,
                uses_brightness,
            } = &**effect
            else {
                continue;
            };
            let mut open = Spans::default();
            for part in layers {
                let overpainted =
                    self.select(&open, part, &part.effects, strength.opposite(), false);
                let lit = self.select(&spans, part, &part.effects, strength, *uses_brightness);
                open = open.subtract(&overpainted).unite(&lit);
            }
            spans = open;
        }
        spans
    }

    /// Returns the parts of `spans` on which a layer paints with some strength.
    fn select(
        &self,
        spans: &Spans,
        layer: &Layer<'_>,
        effects: &[Rc<Effect<'_>>],
        strength: Strength,
        uses_brightness: bool,
    ) -> Spans {
        let is_strong = |brightness: f64, opacity: f64| {
            strength.is_reached_by(if uses_brightness {
                brightness * opacity
            } else {
                opacity
            })
        };
        let spans = self.clip(spans, layer, effects, strength);
        let bitmap = match &layer.paint {
            Paint::Colour(brightness) if is_strong(*brightness, 1.0) => return spans,
            Paint::Colour(_) => return Spans::default(),
            Paint::Image(_) if spans.0.is_empty() => return spans,
            Paint::Image(bitmap) => bitmap,
        };
        let Some(pixels) = bitmap.pixels() else {
            return Spans::default();
        };

        let to_pixels = (self.to_image * layer.transform).inverse();
        let mut selected = Spans::default();
        for span in &spans.0 {
            let mut start = span.start;
            while start < span.end {
                let end = span.end.min(start + self.step);
                let Point { x, y } = to_pixels * Point::new(start.midpoint(end), self.y);
                let (x, y) = (
                    (x as u32).min(pixels.width() - 1),
                    (y as u32).min(pixels.height() - 1),
                );
                let [brightness, opacity] = pixels.get_pixel(x, y).0;
                let full = f64::from(u8::MAX);
                if is_strong(f64::from(brightness) / full, f64::from(opacity) / full) {
                    selected.push(start..end);
                }
                start = end;
            }
        }
        selected
    }
}
