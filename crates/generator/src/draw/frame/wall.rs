//! Turns a partition into a wall between its two sides, like `web/player/draw/wall.js`.
//!
//! The wall is as far from the nearest actor on one side as from that on the other. So it winds
//! between the two groups wherever they stand, and crosses no actor.

use crate::draw::frame::occupied::ItemKind;
use crate::draw::frame::placer::{Layer, Placer};
use crate::draw::geometry::polyline::{self, Polyline, point_at};
use crate::draw::geometry::{Point, Rect, Size, point};
use crate::draw::layout::Layout;
use crate::draw::layout::bounds::content_bounds;
use crate::measure;
use crate::moment::overlay::Partition;
use crate::scene::picture::flight::Flight;
use std::fmt::Write;
use svg::node::element::{Path, Text};

/// The distance between the points at which the side is looked up.
const GRID: i32 = 12;
/// Half the width of the wall, which has to stay inside the picture.
const HALF_WIDTH: i32 = 5;

/// Returns the distance from a point to the nearest of these rectangles, in 16ths of a unit.
fn distance_to_nearest(rects: impl Iterator<Item = Rect>, from: Point) -> i32 {
    let nearest = |rect: Rect| {
        let Point { x, y } = rect.nearest_to(from).minus(from);
        point(16 * x, 16 * y).distance_to(point(0, 0))
    };
    rects.map(nearest).min().unwrap_or(i32::MAX)
}

/// Returns a number that is negative on one side of the wall, and grows with the distance from it.
fn side_of(place: Point, partition: &Partition, layout: &Layout) -> i32 {
    let [one, other] = partition
        .each_ref()
        .map(|side| distance_to_nearest(side.iter().map(|it| layout.whole_rect(*it)), place));
    one - other
}

/// Returns the part of a message's line before it meets the wall, if that stands between its ends.
pub fn cut_at_wall(
    line: Polyline,
    Flight { from, to, .. }: &Flight,
    partition: &Partition,
    layout: &Layout,
) -> Polyline {
    let is_between = (partition.iter()).all(|side| side.contains(from) || side.contains(to));
    let side = |percent| side_of(point_at(&line, percent), partition, layout) < 0;
    let mut percents = (2..100).step_by(2).filter(|_| is_between);
    match percents.find(|it| side(*it) != side(0)) {
        Some(percent) => polyline::truncate(&line, percent),
        None => line,
    }
}

impl Placer<'_> {
    /// Draws the wall, if there is one, and returns its points. It leaves a gap for whatever is in
    /// its way, such as texts, and actors that can reach both sides.
    pub(super) fn place_wall(&mut self) -> Vec<Point> {
        let Some(partition) = &self.moment.overlay.partition else {
            return Vec::new();
        };
        let [xs, ys] = self.list_grid_lines(partition);
        let sample = |at: Point| (at, side_of(at, partition, self.layout));
        let row = |y: &i32| xs.iter().map(|x| sample(point(*x, *y))).collect::<Vec<_>>();
        let grid: Vec<_> = ys.iter().map(row).collect();

        let (mut path, mut points) = (String::new(), Vec::<Point>::new());
        for rows in grid.windows(2) {
            for (above, below) in rows[0].windows(2).zip(rows[1].windows(2)) {
                let piece = find_crossings([above[0], above[1], below[1], below[0]]);
                let mut texts = self.occupied.items.iter().filter(|it| !it.text.is_empty());
                if piece.is_empty() || texts.any(|it| polyline::crosses(&piece, it.area.grown(3))) {
                    continue;
                }
                for (index, Point { x, y }) in piece.iter().enumerate() {
                    if index > 0 || !path.ends_with(&format!("L{x} {y}")) {
                        let _ = write!(path, "{}{x} {y}", if index == 0 { 'M' } else { 'L' });
                    }
                }
                points.push(piece[0]);
                self.occupied.add_line(piece, false);
            }
        }
        self.add(Layer::Wall, Path::new().set("d", path));
        points
    }

    /// Returns the values of x and of y at which the side is looked up. The wall has to cross every
    /// route between the sides, and runs between the rows of a grid, too.
    fn list_grid_lines(&self, partition: &Partition) -> [Vec<i32>; 2] {
        let layout = self.layout;
        let side = |actor| partition.iter().position(|side| side.contains(actor));
        let routes = (layout.connections.iter()).filter(|it| {
            side(&it.from)
                .zip(side(&it.to))
                .is_some_and(|(a, b)| a != b)
        });
        let rows = partition.iter().flatten().map(|it| layout.whole_rect(*it));
        let parts = rows.chain(routes.map(|it| polyline::bounds(&it.corners)));
        let area = parts.reduce(Rect::union).expect("each side has an actor");
        let area = area.grown(self.letter * 3 / 2);
        let frame = content_bounds(layout).grown(-HALF_WIDTH);
        let ends = [
            (
                area.left().max(frame.left()),
                area.right().min(frame.right()),
            ),
            (
                area.top().max(frame.top()),
                area.bottom().min(frame.bottom()),
            ),
        ];
        ends.map(|(from, to)| {
            let steps = ((to - from) / GRID).max(1);
            (0..=steps)
                .map(|it| from + (to - from) * it / steps)
                .collect()
        })
    }

    /// Writes the label of a wall at the first of its points that is free. The ends come first.
    pub(super) fn label_wall(&mut self, points: &[Point]) {
        if self.moment.overlay.partition.is_none() {
            return;
        }
        let text = self.picture.words.text("partition");
        let size = Size {
            width: measure::bold_text_width(text, self.letter) + self.letter / 2,
            height: self.letter,
        };
        let mut room = self.occupied.bounds;
        (room.width, room.height) = (room.width - size.width - 2, room.height - size.height - 2);
        let ends = points.last().into_iter().chain(points.first());
        let mut places =
            (ends.chain(points)).map(|it| Rect::from_centre(room.nearest_to(*it), size));
        // The pieces of the wall itself are short.
        let wires =
            || (self.occupied.lines.iter()).filter(|it| polyline::length(&it.points) > 2 * GRID);
        let is_free =
            |area: &Rect| self.occupied.is_free(*area, 2) && !wires().any(|it| it.crosses(*area));
        let Some(area) = places.find(is_free) else {
            return self.add_note(&[], &format!("— {text}"), "callout bad");
        };
        self.occupied.add(area, ItemKind::Plate, text);
        let label = Text::new(text).set("dy", ".35em");
        self.add(Layer::Wall, label.set("x", area.x).set("y", area.y));
    }
}

/// Returns where the wall enters and leaves a cell: on the edges whose ends are on different sides.
fn find_crossings(corners: [(Point, i32); 4]) -> Vec<Point> {
    let edges = (0..4).map(|index| (corners[index], corners[(index + 1) % 4]));
    edges
        .filter(|((_, a), (_, b))| (*a < 0) != (*b < 0))
        .map(|((from, a), (to, b))| {
            // The two cells that share an edge walk along it in opposite directions, and must
            // still round alike.
            let between = |from: i32, to: i32| (to * a - from * b) / (a - b);
            point(between(from.x, to.x), between(from.y, to.y))
        })
        .collect()
}
