//! Describes what a page paints: glyphs, shapes and images, with their colours and clipping paths.

use crate::text::PlacedGlyph;
use hayro_svg::hayro_interpret::FillRule;
use hayro_svg::hayro_interpret::kurbo::{BezPath, Point, Rect, Shape};
use std::rc::Rc;

/// The share by which the area of a rectangle may differ from that of its bounding box.
const AREA_TOLERANCE: f64 = 1e-6;

/// Something that a page paints.
pub struct Mark {
    pub kind: MarkKind,
    /// Its bounding box, before it is clipped.
    pub bounds: Rect,
    /// It paints only where all of these overlap: the clipping paths, and its own if it is filled.
    pub regions: Vec<Rc<Region>>,
    /// Its colour, if it has only one.
    pub colour: Option<[u8; 3]>,
    /// Its opacity, including that of the groups around it.
    pub opacity: f32,
    /// Whether a mask, a pattern or a blend mode may let the things below it show.
    pub is_blended: bool,
}

/// The kinds of things that a page paints.
pub enum MarkKind {
    Glyph(PlacedGlyph),
    /// A glyph that is only there to be found, such as the recognised text of a scan.
    UnpaintedGlyph(PlacedGlyph),
    Fill,
    /// A line of this width.
    Stroke(f64),
    Image,
}

impl Mark {
    /// Whether it is an image.
    pub fn is_image(&self) -> bool {
        matches!(self.kind, MarkKind::Image)
    }

    /// Whether it is a glyph, painted or not.
    pub fn is_glyph(&self) -> bool {
        self.glyph().is_some()
    }

    /// Returns its glyph, painted or not.
    pub fn glyph(&self) -> Option<&PlacedGlyph> {
        match &self.kind {
            MarkKind::Glyph(glyph) | MarkKind::UnpaintedGlyph(glyph) => Some(glyph),
            _ => None,
        }
    }
}

/// A path in the coordinates of the page, as an area.
pub struct Region {
    pub path: BezPath,
    pub fill_rule: FillRule,
}

impl Region {
    /// Whether filling the path would paint this point.
    pub fn contains(&self, point: Point) -> bool {
        match self.fill_rule {
            FillRule::NonZero => self.path.winding(point) != 0,
            FillRule::EvenOdd => self.path.winding(point) % 2 != 0,
        }
    }

    /// Whether the edge of its bounding box runs through `area`.
    pub fn cuts(&self, area: Rect) -> bool {
        let bounds = self.path.control_box();
        bounds.overlaps(area) && !bounds.contains_rect(area)
    }

    /// Whether it is an upright rectangle that contains `area`.
    pub fn is_box_around(&self, area: Rect) -> bool {
        let bounds = self.path.control_box();
        bounds.contains_rect(area)
            && (self.path.area().abs() / bounds.area() - 1.0).abs() < AREA_TOLERANCE
            && self.contains(area.center())
    }
}
