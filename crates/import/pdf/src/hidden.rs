//! Finds what cannot be seen on a page.
//!
//! Glyphs are tested by point sampling, without rendering the page. A grid of points is laid over
//! each glyph, and the points that are clipped or covered by a later opaque shape are dropped. The
//! glyph is hidden if no point is left, or if the background has its colour at all remaining ones.

use crate::mark::{Mark, MarkKind};
use hayro_svg::hayro_interpret::kurbo::{Point, Rect};

/// The difference in a channel up to which two colours look the same.
const COLOUR_TOLERANCE: u8 = 3;
/// The opacity below which nothing can be seen.
const OPACITY_MIN: f32 = 0.02;
/// An image of a title or of another short text is at most this many times as high as its letters.
const TEXT_IMAGE_HEIGHT_MAX: f64 = 4.0;
/// How many marks before a glyph its shadow can be.
const BACKING_DISTANCE_MAX: usize = 2_000;
/// A page comes from a scanner if fewer than one in so many glyphs is painted. Some are allowed,
/// because it may have a stamp or a page number.
const SCANNED_GLYPH_RATIO: usize = 5;
/// The width from which a stroke counts as the background of a glyph, as a share of the font size.
const BACKGROUND_STROKE_MIN: f64 = 0.25;
/// How far outside a bounding box a point still counts as inside, in points.
const EDGE_TOLERANCE: f64 = 0.01;
/// Where a glyph is sampled, as shares of its width and height. They stay off the edges, because a
/// box that covers a text may miss the tip of a letter.
const SAMPLE_POSITIONS: [f64; 3] = [0.15, 0.5, 0.85];
/// The colour of an empty page.
const WHITE: [u8; 3] = [u8::MAX; 3];

/// Returns for each mark whether it is hidden: outside `area`, an image under a box, or a glyph
/// that is clipped, covered, transparent, or in the colour of its background.
pub fn find_hidden_marks(marks: &[Mark], area: Rect) -> Vec<bool> {
    let page = PaintedPage::new(marks);
    (0..marks.len())
        .map(|index| page.is_hidden(index, area))
        .collect()
}

/// The marks of a page, from the bottom to the top.
struct PaintedPage<'m> {
    marks: &'m [Mark],
    /// The shapes and images among them. Most marks are glyphs, which cover nothing.
    shapes: Vec<Layer<'m>>,
    /// Whether the page is an image from a scanner, with its recognised text as invisible glyphs.
    is_scanned: bool,
}

/// A mark with its position in the order of painting.
#[derive(Clone, Copy)]
struct Layer<'m> {
    index: usize,
    mark: &'m Mark,
}

impl<'m> PaintedPage<'m> {
    fn new(marks: &'m [Mark]) -> PaintedPage<'m> {
        let mut shapes = Vec::new();
        let mut n_painted_glyphs = 0;
        for (index, mark) in marks.iter().enumerate() {
            if !mark.is_glyph() {
                shapes.push(Layer { index, mark });
            } else if !is_transparent(mark) {
                n_painted_glyphs += 1;
            }
        }

        let n_glyphs = marks.len() - shapes.len();
        PaintedPage {
            marks,
            shapes,
            is_scanned: n_painted_glyphs * SCANNED_GLYPH_RATIO < n_glyphs,
        }
    }

    fn is_hidden(&self, index: usize, area: Rect) -> bool {
        let mark = &self.marks[index];
        if !mark.bounds.overlaps(area) {
            return true;
        }
        if let Some(glyph) = mark.glyph() {
            return self.is_glyph_hidden(index, glyph.size);
        }

        let above = &self.marks[index + 1..];
        mark.is_image() && above.iter().any(|other| is_box_over(other, mark.bounds))
    }

    fn is_glyph_hidden(&self, index: usize, font_size: f64) -> bool {
        let glyph = &self.marks[index];
        let mut nearby = self.shapes_overlapping(glyph.bounds);

        // A transparent glyph counts as visible if an image shows its text. That image does not
        // cover it, but other shapes still can.
        if is_transparent(glyph) {
            let shows_text = |shape: &Layer<'_>| self.is_image_of_text(shape.mark, font_size);
            let Some(image) = nearby.iter().position(shows_text) else {
                return true;
            };
            nearby.remove(image);
        }

        let n_below = nearby.partition_point(|shape| shape.index < index);
        let (below, above) = nearby.split_at(n_below);
        let mut points = sample_points(glyph.bounds);
        points.retain(|point| paints(glyph, *point) && !is_covered(*point, above));
        if points.is_empty() {
            return true;
        }

        // The colour of such a glyph does not tell what it looks like.
        if is_transparent(glyph) || glyph.is_blended {
            return false;
        }
        let blends_in = points
            .iter()
            .all(|point| matches_background(glyph, font_size, *point, below));
        blends_in && !has_backing(glyph, &self.marks[..index])
    }

    fn shapes_overlapping(&self, area: Rect) -> Vec<Layer<'m>> {
        self.shapes
            .iter()
            .filter(|shape| shape.mark.bounds.overlaps(area))
            .copied()
            .collect()
    }

    fn is_image_of_text(&self, mark: &Mark, font_size: f64) -> bool {
        mark.is_image()
            && (self.is_scanned || mark.bounds.height() < TEXT_IMAGE_HEIGHT_MAX * font_size)
    }
}

/// Whether a mark is an opaque box that covers all of `area`.
fn is_box_over(mark: &Mark, area: Rect) -> bool {
    mark.bounds.contains_rect(area)
        && is_opaque(mark)
        && mark.regions.iter().all(|region| region.is_box_around(area))
}

fn is_covered(point: Point, above: &[Layer<'_>]) -> bool {
    above
        .iter()
        .any(|shape| is_opaque(shape.mark) && paints(shape.mark, point))
}

/// Whether everything that shows at a point below a glyph has the colour of that glyph.
fn matches_background(glyph: &Mark, font_size: f64, point: Point, below: &[Layer<'_>]) -> bool {
    let stroke_min = BACKGROUND_STROKE_MIN * font_size;

    for Layer { mark, .. } in below.iter().rev() {
        let is_thin = matches!(mark.kind, MarkKind::Stroke(width) if width < stroke_min);
        let is_background = !is_thin && mark.opacity >= OPACITY_MIN && paints(mark, point);
        if !is_background {
            continue;
        }
        if !is_same_colour(glyph.colour, mark.colour) {
            return false;
        }
        if is_opaque(mark) {
            return true;
        }
    }
    is_same_colour(glyph.colour, Some(WHITE))
}

/// Whether a glyph stands out against another glyph: its shadow, or a disc behind a number.
fn has_backing(glyph: &Mark, below: &[Mark]) -> bool {
    below.iter().rev().take(BACKING_DISTANCE_MAX).any(|other| {
        other.is_glyph()
            && other.bounds.contains(glyph.bounds.center())
            && !is_same_colour(glyph.colour, other.colour)
    })
}

fn is_same_colour(one: Option<[u8; 3]>, other: Option<[u8; 3]>) -> bool {
    let (Some(one), Some(other)) = (one, other) else {
        return false;
    };
    (0..one.len()).all(|channel| one[channel].abs_diff(other[channel]) <= COLOUR_TOLERANCE)
}

fn is_transparent(mark: &Mark) -> bool {
    matches!(mark.kind, MarkKind::UnpaintedGlyph(_)) || mark.opacity < OPACITY_MIN
}

fn is_opaque(mark: &Mark) -> bool {
    matches!(mark.kind, MarkKind::Fill | MarkKind::Image)
        && !mark.is_blended
        && mark.opacity > 1.0 - OPACITY_MIN
}

fn paints(mark: &Mark, point: Point) -> bool {
    let bounds = mark.bounds.inflate(EDGE_TOLERANCE, EDGE_TOLERANCE);
    bounds.contains(point) && mark.regions.iter().all(|region| region.contains(point))
}

fn sample_points(area: Rect) -> Vec<Point> {
    let mut points = Vec::with_capacity(SAMPLE_POSITIONS.len().pow(2));
    for across in SAMPLE_POSITIONS {
        for down in SAMPLE_POSITIONS {
            let x = area.x0 + across * area.width();
            let y = area.y0 + down * area.height();
            points.push(Point::new(x, y));
        }
    }
    points
}
