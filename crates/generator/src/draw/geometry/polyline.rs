//! Measures and cuts lines with corners.

use crate::draw::geometry::{Point, Rect, point};

/// The corners of a line, including both ends.
pub type Polyline = Vec<Point>;

/// Returns the point after this percentage of the length of a line.
pub fn point_at(line: &[Point], percent: i32) -> Point {
    let mut remaining = length(line) * percent / 100;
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
pub fn path_data(line: &[Point]) -> String {
    let corners: Vec<String> = line.iter().map(|it| format!("{} {}", it.x, it.y)).collect();
    format!("M{}", corners.join(" "))
}

/// Returns the length of a line.
pub fn length(line: &[Point]) -> i32 {
    line.windows(2).map(|it| it[0].distance_to(it[1])).sum()
}

/// Returns the start of a line, up to a percentage of its length.
pub fn truncate(line: &[Point], percent: i32) -> Polyline {
    let wanted = length(line) * percent / 100;
    let before = (0..line.len()).take_while(|it| length(&line[..=*it]) < wanted);
    let before = before.map(|it| line[it]);
    before.chain([point_at(line, percent)]).collect()
}

/// Returns the pieces of a line that are outside of some areas.
pub fn interrupt(line: Polyline, areas: &[Rect]) -> Vec<Polyline> {
    let crossed: Vec<&Rect> = areas.iter().filter(|it| crosses(&line, **it)).collect();
    if crossed.is_empty() {
        return vec![line];
    }
    let n_steps = |ends: &[Point]| ends[0].distance_to(ends[1]) / 3 + 1;
    let mut pieces = vec![vec![line[0]]];
    for ends in line.windows(2) {
        let count = if crossed.iter().any(|it| crosses(ends, **it)) {
            n_steps(ends)
        } else {
            1
        };
        for step in 0..count {
            let piece = [step, step + 1].map(|it| ends[0].part_way(ends[1], it, count));
            match pieces.last_mut() {
                Some(last) if !crossed.iter().any(|it| crosses(&piece, **it)) => {
                    last.push(piece[1]);
                }
                _ => pieces.push(vec![piece[1]]),
            }
        }
    }
    pieces.retain(|it| it.len() > 1);
    pieces
}

/// Returns the bounding box of some points.
pub fn bounds(points: &[Point]) -> Rect {
    let corner = |choose: fn(i32, i32) -> i32| {
        let choose = |a: Point, b: Point| point(choose(a.x, b.x), choose(a.y, b.y));
        points.iter().copied().reduce(choose).unwrap_or(point(0, 0))
    };
    Rect::from_corners(corner(i32::min), corner(i32::max))
}

/// Returns whether a line passes through a rectangle.
pub fn crosses(line: &[Point], area: Rect) -> bool {
    line.windows(2).any(|ends| {
        let (step, middle) = (ends[1].minus(ends[0]), area.centre().minus(ends[0]));
        // They are apart if they are on one of the axes, or at a right angle to the line.
        (2 * middle.x - step.x).abs() < area.width + step.x.abs()
            && (2 * middle.y - step.y).abs() < area.height + step.y.abs()
            && 2 * (step.x * middle.y - step.y * middle.x).abs()
                <= area.width * step.y.abs() + area.height * step.x.abs()
    })
}

#[cfg(test)]
mod tests {
    use super::crosses;
    use crate::draw::geometry::{Rect, Size, point};

    #[test]
    fn a_line_that_passes_a_corner_does_not_cross() {
        let square = Rect::from_centre(point(0, 0), Size::square(20));
        assert!(crosses(&[point(-30, 5), point(30, 5)], square));
        assert!(crosses(&[point(0, -18), point(18, 0)], square));
        assert!(!crosses(&[point(0, -22), point(22, 0)], square));
        assert!(!crosses(&[point(11, 0), point(40, 0)], square));
    }
}
