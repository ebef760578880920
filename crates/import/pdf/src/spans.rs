//! Computes with sets of intervals on a line, and finds those that lie inside an outline.

use hayro_svg::hayro_interpret::FillRule;
use hayro_svg::hayro_interpret::kurbo::{
    Affine, BezPath, Line, PathEl, Point, Rect, Shape, flatten,
};
use std::ops::Range;

/// How far the edges of an outline may be from its curves, in points.
const CURVE_TOLERANCE: f64 = 0.05;
/// A huge path is less exact, as a share of its size, or it would have countless edges.
const RELATIVE_TOLERANCE: f64 = 1e-6;

/// Intervals that do not overlap, in ascending order.
#[derive(Clone, Default)]
pub struct Spans(pub Vec<Range<f64>>);

impl Spans {
    /// Adds an interval that begins no earlier than the others.
    pub fn push(&mut self, span: Range<f64>) {
        match self.0.last_mut() {
            Some(last) if span.start <= last.end => last.end = last.end.max(span.end),
            _ if span.start < span.end => self.0.push(span),
            _ => {}
        }
    }

    /// Returns what is in either set.
    pub fn unite(&self, other: &Spans) -> Spans {
        let mut all = [self.0.as_slice(), &other.0].concat();
        all.sort_by(|one, next| one.start.total_cmp(&next.start));
        let mut united = Spans::default();
        for span in all {
            united.push(span);
        }
        united
    }

    /// Returns what is in both sets.
    pub fn intersect(&self, other: &Spans) -> Spans {
        self.complement().unite(&other.complement()).complement()
    }

    /// Returns what is not in the other set.
    pub fn subtract(&self, other: &Spans) -> Spans {
        self.complement().unite(other).complement()
    }

    fn complement(&self) -> Spans {
        let mut gaps = Spans::default();
        let mut start = f64::NEG_INFINITY;
        for span in &self.0 {
            gaps.push(start..span.start);
            start = span.end;
        }
        gaps.push(start..f64::INFINITY);
        gaps
    }
}

/// An area of a page, as a polygon.
pub struct Outline {
    edges: Vec<Line>,
    fill_rule: FillRule,
    /// Its bounding box.
    pub bounds: Rect,
}

impl Outline {
    /// Returns the area that filling a path would paint.
    pub fn new(path: &BezPath, fill_rule: FillRule) -> Outline {
        let mut edges = Vec::new();
        let (mut start, mut last) = (Point::ZERO, Point::ZERO);
        let closed = path.iter().chain([PathEl::ClosePath]);
        flatten(closed, find_tolerance(path), |element| {
            // A subpath that is left open is filled as if it were closed.
            let next = match element {
                PathEl::LineTo(point) => point,
                _ => start,
            };
            edges.push(Line::new(last, next));
            last = next;
            if let PathEl::MoveTo(point) = element {
                (start, last) = (point, point);
            }
        });
        Outline {
            edges,
            fill_rule,
            bounds: path.control_box(),
        }
    }

    /// Returns the area of a rectangle after a transform.
    pub fn from_rect(rect: Rect, transform: Affine) -> Outline {
        Outline::new(
            &(transform * rect.to_path(CURVE_TOLERANCE)),
            FillRule::NonZero,
        )
    }

    /// Returns the parts of the horizontal line at `y` that are inside the transformed outline.
    pub fn cross(&self, transform: Affine, y: f64) -> Spans {
        let mut crossings = Vec::new();
        for edge in &self.edges {
            let Line { p0: from, p1: to } = transform * *edge;
            if (from.y <= y) != (to.y <= y) {
                let x = from.x + (to.x - from.x) * (y - from.y) / (to.y - from.y);
                crossings.push((x, if from.y < to.y { 1 } else { -1 }));
            }
        }
        crossings.sort_by(|(one, _), (next, _)| one.total_cmp(next));

        let mut spans = Spans::default();
        let mut winding = 0;
        for (&(start, direction), &(end, _)) in crossings.iter().zip(crossings.iter().skip(1)) {
            winding += direction;
            let is_inside = match self.fill_rule {
                FillRule::NonZero => winding != 0,
                FillRule::EvenOdd => winding % 2 != 0,
            };
            if is_inside {
                spans.push(start..end);
            }
        }
        spans
    }
}

/// Returns how far an approximation of a path may be from it.
pub fn find_tolerance(path: &BezPath) -> f64 {
    CURVE_TOLERANCE.max(RELATIVE_TOLERANCE * path.control_box().size().max_side())
}
