//! Turns the route between two actors into the curve that a message follows.
//!
//! A route is a few corners, and its curve is their quadratic B-spline.

use crate::geometry::Point;
use std::fmt::Write;

/// The number of corners from which a line looks like a curve.
const SMOOTH_CORNERS_MIN: usize = 15;

/// Returns about twice as many corners, which have the same curve and are closer to it.
///
/// This is one round of Chaikin's algorithm: each segment is replaced by its middle half. The first
/// and the last one keep their outer halves instead, so that the ends stay in place.
pub(crate) fn cut_corners(corners: &[Point]) -> Vec<Point> {
    let last = corners.len() - 1;
    let mut cut = vec![corners[0]];
    for (index, &[start, end]) in corners.array_windows().enumerate() {
        let is_first = index == 0;
        let is_last = index + 1 == last;
        if !is_first && !is_last {
            cut.extend([start.part_way(end, 1, 4), start.part_way(end, 3, 4)]);
        } else if is_first != is_last {
            cut.push(start.part_way(end, 1, 2));
        }
    }
    cut.push(corners[last]);
    cut
}

/// Adds a point before and after each corner, so that the curve of a route is straight elsewhere.
pub(crate) fn round_corners(corners: &[Point], reach: i32) -> Vec<Point> {
    let mut rounded = vec![corners[0]];
    for bend in corners.windows(3) {
        let corner = bend[1];
        let room = corner.distance_to(bend[0]).min(corner.distance_to(bend[2])) / 2;
        let near = |other: Point| corner.towards(other, reach.min(room));
        rounded.extend([near(bend[0]), corner, near(bend[2])]);
    }
    rounded.push(corners[corners.len() - 1]);
    rounded
}

/// Returns corners that are close enough to the curve of a route to be joined by straight lines.
pub fn smooth(mut corners: Vec<Point>) -> Vec<Point> {
    while corners.len() > 2 && corners.len() < SMOOTH_CORNERS_MIN {
        corners = cut_corners(&corners);
    }
    corners
}

/// Moves a route to the left of its direction.
pub(crate) fn shift_left(corners: &[Point], distance: i32) -> Vec<Point> {
    let mut shifted = Vec::with_capacity(corners.len());
    for (index, &corner) in corners.iter().enumerate() {
        let previous = corners[index.saturating_sub(1)];
        let next = corners[(index + 1).min(corners.len() - 1)];
        let left = (next - previous).turned_left();
        shifted.push(corner.towards(corner + left, distance));
    }
    shifted
}

/// Formats the curve of some corners as SVG path data.
pub(crate) fn curve_path_data(corners: &[Point]) -> String {
    let first = corners[0];
    let last = corners[corners.len() - 1];

    let mut path = format!("M{} {}", first.x, first.y);
    for (index, &[_, control, next]) in corners.array_windows().enumerate() {
        if index == 0 {
            let _ = write!(path, "L{} {}", first.x, first.y);
        }
        let is_last = index + 3 == corners.len();
        let end = if is_last {
            next
        } else {
            control.part_way(next, 1, 2)
        };
        let _ = write!(path, "Q{} {} {} {}", control.x, control.y, end.x, end.y);
    }
    let _ = write!(path, "L{} {}", last.x, last.y);
    path
}

#[cfg(test)]
mod tests {
    use super::shift_left;
    use crate::geometry::point;

    #[test]
    fn a_request_and_its_reply_keep_apart() {
        let [a, b] = [point(0, 0), point(300, 0)];
        assert!(shift_left(&[a, b], 5).iter().all(|corner| corner.y < 0));
        assert!(shift_left(&[b, a], 5).iter().all(|corner| corner.y > 0));
    }
}
