//! Traces the band behind a set of actors. `web/player/draw/outlines.js` draws the same in the
//! reader's own runs.
//!
//! ```text
//! +-----------------+
//! | [ A1 ]   voters |    a run of members, and the strip with the name
//! +--------+        |
//!   [ A2 ] |        |    an outsider
//! +--------+        |
//! | [ A3 ]          |
//! +-----------------+
//! ```

use crate::geometry::polyline::{self, Polyline};
use crate::geometry::{Point, Rect, Side, point};
use svg::node::element::Path;

/// The least depth of a strip that joins several runs, in multiples of the band's padding.
const STRIP_PADDINGS_MIN: i32 = 2;

/// Returns the corners of a band around runs of adjacent cards. On one side, a strip joins the
/// runs, and holds the area of a `name`.
pub(crate) fn trace(runs: &[Rect], side: Side, padding: i32, name: Option<Rect>) -> Polyline {
    let runs = Vec::from_iter(runs.iter().map(|run| run.grown(padding)));
    let body = Rect::enclosing(&runs).expect("a band has a member");
    let edge = body.project(side, body.centre());
    let depth = STRIP_PADDINGS_MIN * padding * i32::from(runs.len() > 1);
    let least = body.union(Rect::from_point(edge.moved(side, depth)));
    let whole = name.map_or(least, |name| least.union(name));

    // A corner is given by an area for its place across the lane, and one for its place along it.
    let (forwards, backwards) = (side.along(), side.along().opposite());
    let corner = |(across, across_side): (Rect, Side), (along, along_side): (Rect, Side)| {
        along.project(along_side, across.project(across_side, point(0, 0)))
    };
    let (outer, inner, back) = ((whole, side), (body, side), (body, side.opposite()));

    let mut corners = vec![
        corner(outer, (whole, forwards)),
        corner(outer, (whole, backwards)),
    ];
    // Only the strip grows with a name that is longer than the cards, or it would take in others.
    corners.push(corner(inner, (whole, backwards)));
    for &run in &runs {
        let [start, end] = [(run, backwards), (run, forwards)];
        corners.extend([corner(inner, start), corner(back, start)]);
        corners.extend([corner(back, end), corner(inner, end)]);
    }
    corners.push(corner(inner, (whole, forwards)));
    keep_corners(corners)
}

/// Removes the points of a closed line at which it does not turn.
fn keep_corners(mut points: Polyline) -> Polyline {
    let is_straight = |points: &[Point], index: usize| {
        let [before, own, after] =
            [points.len() - 1, 0, 1].map(|it| points[(index + it) % points.len()]);
        // Halving odd sizes leaves steps of one unit.
        let are_close = |one: i32, other: i32| one.abs_diff(other) <= 1;
        are_close(before.x, own.x) && are_close(own.x, after.x)
            || are_close(before.y, own.y) && are_close(own.y, after.y)
    };
    while let Some(index) = (0..points.len()).find(|index| is_straight(&points, *index)) {
        points.remove(index);
    }
    points
}

/// Draws a band with round corners, which leaves out some `holes`.
pub(crate) fn draw(corners: &[Point], radius: i32, holes: &[Rect]) -> Path {
    let mut data = closed_path_data(corners, radius);
    for hole in holes {
        let (left, right, top, bottom) = (hole.left(), hole.right(), hole.top(), hole.bottom());
        let corners = [(left, top), (right, top), (right, bottom), (left, bottom)];
        data += &closed_path_data(&corners.map(|(x, y)| point(x, y)), radius);
    }
    Path::new().set("class", "set-band").set("d", data)
}

fn closed_path_data(corners: &[Point], radius: i32) -> String {
    // It begins in the middle of a side, so that all corners are round.
    let start = corners[0].part_way(corners[corners.len() - 1], 1, 2);
    polyline::rounded_path_data(&[&[start], corners, &[start]].concat(), radius) + "z"
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_band_leaves_out_the_card_that_it_skips() {
        let card = |y| Rect::from_corners(point(0, y - 40), point(100, y + 40));
        let name = Rect::from_corners(point(100, -110), point(180, -90));
        let corners = trace(&[card(-100), card(100)], Side::Right, 6, Some(name));
        let expected = [
            (180, 146),
            (180, -146),
            (-6, -146),
            (-6, -54),
            (106, -54),
            (106, 54),
            (-6, 54),
            (-6, 146),
        ];
        assert_eq!(corners, expected.map(|(x, y)| point(x, y)));
    }
}
