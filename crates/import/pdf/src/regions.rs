//! Stores each distinct outline of a document once. A map or a logo may be on every page, and the
//! marks of all pages are in memory together.

use crate::OUTPUT_BYTES_MAX;
use crate::mark::Region;
use hayro_svg::hayro_interpret::FillRule;
use hayro_svg::hayro_interpret::kurbo::{BezPath, PathEl};
use std::collections::BTreeMap;
use std::rc::Rc;

/// A point takes more than eight bytes of SVG, so a document with more is too large in any case.
pub const POINTS_MAX: usize = OUTPUT_BYTES_MAX / 8;
/// Looking up a shorter path would cost more than it saves.
const SHARED_POINTS_MIN: usize = 16;

/// The regions of a document.
#[derive(Default)]
pub struct SharedRegions {
    /// The latest region for each number of points and bounding box.
    by_shape: BTreeMap<(usize, [u64; 4]), Rc<Region>>,
    /// The number of points in the long paths that are stored.
    n_points: usize,
}

impl SharedRegions {
    /// Returns the region inside a path, or `None` if the document has too many points.
    pub fn find_or_add(&mut self, path: &BezPath, fill_rule: FillRule) -> Option<Rc<Region>> {
        let path = close_subpaths(path);
        let n_points = path.elements().len();
        if n_points < SHARED_POINTS_MIN {
            return Some(Rc::new(Region { path, fill_rule }));
        }

        let bounds = path.control_box();
        let corners = [bounds.x0, bounds.y0, bounds.x1, bounds.y1];
        let key = (n_points, corners.map(f64::to_bits));
        if let Some(known) = self.by_shape.get(&key)
            && known.path == path
            && known.fill_rule == fill_rule
        {
            return Some(known.clone());
        }

        self.n_points += n_points;
        let region = Rc::new(Region { path, fill_rule });
        self.by_shape.insert(key, region.clone());
        (self.n_points <= POINTS_MAX).then_some(region)
    }
}

/// A PDF fills an open subpath as if it were closed, but a winding number needs the last edge.
fn close_subpaths(path: &BezPath) -> BezPath {
    let subpaths = path
        .elements()
        .chunk_by(|_, next| !matches!(next, PathEl::MoveTo(_)));
    let closed = subpaths.flat_map(|subpath| subpath.iter().copied().chain([PathEl::ClosePath]));
    let mut elements: Vec<PathEl> = closed.collect();
    elements.shrink_to_fit();
    BezPath::from_vec(elements)
}

#[cfg(test)]
mod tests {
    use super::{BezPath, FillRule, Rc, SharedRegions};

    #[test]
    fn an_outline_that_is_drawn_again_is_stored_once() {
        let zigzag = |height: f64| {
            let mut path = BezPath::new();
            path.move_to((0.0, 9.0));
            (0..99).for_each(|x| path.line_to((f64::from(x), f64::from(x % 2) * height)));
            path
        };
        let mut regions = SharedRegions::default();
        let [first, again, other] = [1.0, 1.0, 2.0].map(|height| {
            let region = regions.find_or_add(&zigzag(height), FillRule::NonZero);
            region.expect("it is small")
        });
        assert!(Rc::ptr_eq(&first, &again) && !Rc::ptr_eq(&first, &other));
    }
}
