//! Measures and cuts lines with corners.

use crate::geometry::{ORIGIN, Point, Rect, point};
use crate::number::Percent;

/// The longest step in which a line is followed to find the ends of a gap, in units.
const CUT_STEP: i32 = 3;

/// The corners of a line, including both ends.
pub type Polyline = Vec<Point>;

/// Returns the point after this percentage of the length of a line.
pub(crate) fn point_at(line: &[Point], percent: i32) -> Point {
    let mut remaining = Percent(percent).of(length(line));
    for ends in line.windows(2) {
        let piece = ends[0].distance_to(ends[1]);
        if remaining <= piece && piece > 0 {
            return ends[0].part_way(ends[1], remaining, piece);
        }
        remaining -= piece;
    }
    line[line.len() - 1]
}

/// Formats a line as SVG path data.
pub(crate) fn path_data(line: &[Point]) -> String {
    let corners: Vec<String> = line
        .iter()
        .map(|Point { x, y }| format!("{x} {y}"))
        .collect();
    format!("M{}", corners.join(" "))
}

/// Formats a line as SVG path data, with corners of up to this radius.
pub(crate) fn rounded_path_data(line: &[Point], radius: i32) -> String {
    let format = |Point { x, y }| format!("{x} {y}");
    let mut path = format!("M{}", format(line[0]));
    let mut pen = line[0];
    for (index, &[before, corner, after]) in line.array_windows().enumerate() {
        // A segment with a corner at each end has only half its length for each.
        let room_before = corner.distance_to(before) / if index == 0 { 1 } else { 2 };
        let room_after = corner.distance_to(after) / if index + 3 == line.len() { 1 } else { 2 };
        let radius = radius.min(room_before).min(room_after);

        let start = corner.towards(before, radius);
        if start != pen {
            path += &format!("L{}", format(start));
        }
        pen = corner.towards(after, radius);
        path += &format!("Q{} {}", format(corner), format(pen));
    }
    if pen != line[line.len() - 1] {
        path += &format!("L{}", format(line[line.len() - 1]));
    }
    path
}

/// Returns the length of a line.
pub fn length(line: &[Point]) -> i32 {
    line.windows(2)
        .map(|ends| ends[0].distance_to(ends[1]))
        .sum()
}

/// Returns the start of a line, up to a percentage of its length.
pub(crate) fn truncate(line: &[Point], percent: i32) -> Polyline {
    let wanted_length = Percent(percent).of(length(line));
    let mut start = Vec::new();
    for (index, corner) in line.iter().enumerate() {
        if length(&line[..=index]) >= wanted_length {
            break;
        }
        start.push(*corner);
    }
    start.push(point_at(line, percent));
    start
}

/// Returns the pieces of a line that are outside of some areas.
pub(crate) fn interrupt(line: Polyline, areas: &[Rect]) -> Vec<Polyline> {
    let obstacles: Vec<&Rect> = areas.iter().filter(|area| crosses(&line, **area)).collect();
    if obstacles.is_empty() {
        return vec![line];
    }
    let is_blocked = |segment: &[Point]| obstacles.iter().any(|area| crosses(segment, **area));

    let mut pieces = vec![vec![line[0]]];
    for &[start, end] in line.array_windows() {
        // A blocked segment is divided into short steps, and loses only those that are blocked.
        let n_steps = if is_blocked(&[start, end]) {
            start.distance_to(end) / CUT_STEP + 1
        } else {
            1
        };
        for step in 0..n_steps {
            let from = start.part_way(end, step, n_steps);
            let to = start.part_way(end, step + 1, n_steps);
            match pieces.last_mut() {
                Some(piece) if !is_blocked(&[from, to]) => piece.push(to),
                _ => pieces.push(vec![to]),
            }
        }
    }

    pieces.retain(|piece| piece.len() > 1);
    pieces
}

/// Returns the bounding box of some points.
pub(crate) fn bounds(points: &[Point]) -> Rect {
    let mut top_left = points.first().copied().unwrap_or(ORIGIN);
    let mut bottom_right = top_left;
    for &Point { x, y } in points {
        top_left = point(top_left.x.min(x), top_left.y.min(y));
        bottom_right = point(bottom_right.x.max(x), bottom_right.y.max(y));
    }
    Rect::from_corners(top_left, bottom_right)
}

/// Returns whether a line passes through a rectangle.
pub fn crosses(line: &[Point], area: Rect) -> bool {
    line.windows(2)
        .any(|ends| segment_crosses(ends[0], ends[1], area))
}

/// The separating axis test: a segment misses a rectangle if their projections are apart on the x
/// axis, on the y axis, or at a right angle to the segment. Lengths are doubled to avoid rounding.
fn segment_crosses(start: Point, end: Point, area: Rect) -> bool {
    let segment = end - start;
    let centre = area.centre() - start;
    if (2 * centre.x - segment.x).abs() >= area.width + segment.x.abs()
        || (2 * centre.y - segment.y).abs() >= area.height + segment.y.abs()
    {
        return false;
    }

    let distance_across = (segment.x * centre.y - segment.y * centre.x).abs();
    let size_across = area.width * segment.y.abs() + area.height * segment.x.abs();
    2 * distance_across <= size_across
}

#[cfg(test)]
mod tests {
    use super::crosses;
    use crate::geometry::{Rect, Size, point};

    #[test]
    fn a_line_that_passes_a_corner_does_not_cross() {
        let square = Rect::from_centre(point(0, 0), Size::square(20));
        assert!(crosses(&[point(-30, 5), point(30, 5)], square));
        assert!(crosses(&[point(0, -18), point(18, 0)], square));
        assert!(!crosses(&[point(0, -22), point(22, 0)], square));
        assert!(!crosses(&[point(11, 0), point(40, 0)], square));
    }
}
