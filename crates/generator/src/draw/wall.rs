//! Turns a partition into a wall between its two sides, like `web/player/draw/wall.js`.
//!
//! The wall is as far from the nearest actor on one side as from that on the other. So it winds
//! between the two groups wherever they stand, and crosses no actor.

use crate::draw::geometry::{Point, Rect, Size, point};
use crate::draw::message_placement::{
    PlacementArea, Polyline, point_at_fraction, truncate_polyline,
};
use crate::frame::overlay::Partition;
use crate::measure;
use std::fmt::Write;
use svg::node::element::{Group, Path, Text};

/// The distance between the points at which the side is looked up.
const GRID: i32 = 12;
/// Half the width of the wall, which has to stay inside the picture.
const HALF_WIDTH: i32 = 5;
/// The number of points on a line at which a message looks for the wall.
const PROBES: i32 = 40;

/// Returns the distance from a point to the nearest of these rectangles.
fn distance_to_nearest(rects: impl Iterator<Item = Rect>, from: Point) -> i32 {
    let nearest = |rect: Rect| {
        let x = from.x.clamp(rect.left(), rect.right());
        from.distance_to(point(x, from.y.clamp(rect.top(), rect.bottom())))
    };
    rects.map(nearest).min().unwrap_or(i32::MAX)
}

/// Returns a number that is negative on one side of the wall, and grows with the distance from it.
fn side_of(place: Point, partition: &Partition, space: &PlacementArea<'_>) -> i32 {
    let [one, other] = partition.each_ref().map(|side| {
        let rects = side
            .iter()
            .map(|actor| space.arrangement.actor_rects[actor]);
        distance_to_nearest(rects, place)
    });
    one - other
}

/// Returns the part of a line before it meets the wall.
pub(super) fn cut_at_wall(
    line: &[Point],
    partition: &Partition,
    space: &PlacementArea<'_>,
) -> Polyline {
    let fraction = |step: i32| f64::from(step) / f64::from(PROBES);
    let side = |step: i32| side_of(point_at_fraction(line, fraction(step)), partition, space) < 0;
    let crossing = (1..PROBES).find(|step| side(*step) != side(0));
    crossing.map_or(line.to_vec(), |step| {
        truncate_polyline(line, fraction(step))
    })
}

/// Draws the wall with its label. It leaves a gap for texts, and for actors that can reach both
/// sides.
pub(super) fn draw_wall(partition: &Partition, label: &str, space: &PlacementArea<'_>) -> Group {
    let arrangement = space.arrangement;
    let (inside, outside): (Vec<_>, Vec<_>) = (arrangement.actor_rects.iter())
        .partition(|(actor, _)| partition.iter().any(|side| side.contains(actor)));
    let obstacles = (outside.iter().map(|(_, rect)| **rect)).chain(space.names.iter().copied());

    // It has to cross every route between the sides.
    let routes = arrangement.connections.iter().filter(|line| {
        let side = |actor| partition.iter().position(|side| side.contains(actor));
        side(&line.from)
            .zip(side(&line.to))
            .is_some_and(|(a, b)| a != b)
    });
    let corners = routes
        .flat_map(|it| &it.corners)
        .map(|it| Rect::from_corners(*it, *it));
    let area = (inside.iter().map(|(_, rect)| **rect).chain(corners.clone()))
        .reduce(Rect::union)
        .expect("each side has an actor");
    let (overhang, frame) = (arrangement.font.label_font_size() * 3 / 2, space.bounds);
    let along = |from: i32, to: i32, (first, last): (i32, i32)| -> Vec<i32> {
        let from = (from - overhang).max(first + HALF_WIDTH);
        let length = (to + overhang).min(last - HALF_WIDTH) - from;
        let steps = (length / GRID).max(1);
        (0..=steps)
            .map(|step| from + length * step / steps)
            .collect()
    };
    let xs = along(area.left(), area.right(), (frame.left(), frame.right()));
    let ys = along(area.top(), area.bottom(), (frame.top(), frame.bottom()));
    let sample = |x: i32, y: i32| (point(x, y), side_of(point(x, y), partition, space));
    let row = |y: &i32| xs.iter().map(|x| sample(*x, *y)).collect::<Vec<_>>();
    let grid: Vec<_> = ys.iter().map(row).collect();

    let (mut path, mut points) = (String::new(), Vec::new());
    for rows in grid.windows(2) {
        for (above, below) in rows[0].windows(2).zip(rows[1].windows(2)) {
            let crossings = find_crossings([above[0], above[1], below[1], below[0]]);
            let is_free = |it: &Point| distance_to_nearest(obstacles.clone(), *it) > GRID;
            if crossings.first().is_some_and(is_free) {
                points.push(crossings[0]);
                for (index, Point { x, y }) in crossings.into_iter().enumerate() {
                    let _ = write!(path, "{}{x} {y}", if index == 0 { 'M' } else { 'L' });
                }
            }
        }
    }
    let wall = Group::new()
        .set("class", "wall")
        .add(Path::new().set("d", path));
    // The label prefers the end that fewer messages pass.
    let room = |end: Option<&Point>| end.map(|it| distance_to_nearest(corners.clone(), *it));
    if room(points.last()) > room(points.first()) {
        points.reverse();
    }
    let label = place_label(label, &points, space).map(|it| {
        Text::new(label)
            .set("x", it.x)
            .set("y", it.y)
            .set("dy", ".35em")
    });
    label.into_iter().fold(wall, Group::add)
}

/// Returns the first point of the wall where its label covers nothing. The ends come first.
fn place_label(label: &str, points: &[Point], space: &PlacementArea<'_>) -> Option<Point> {
    let (height, frame) = (space.arrangement.font.label_font_size(), space.bounds);
    let width = measure::bold_text_width(label, height);
    let candidates = points.first().into_iter().chain(points.last());
    let mut places = candidates.chain(points).map(|it| {
        let x = it.x.min(frame.right() - width / 2);
        let y = it.y.min(frame.bottom() - height / 2);
        point(
            x.max(frame.left() + width / 2),
            y.max(frame.top() + height / 2),
        )
    });
    let first = places.clone().next();
    let is_free = |it: &Point| {
        let rect = Rect::from_centre(*it, Size { width, height });
        !(space.actors.iter().chain(&space.names)).any(|other| rect.overlaps(*other, 0))
    };
    places.find(is_free).or(first)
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
