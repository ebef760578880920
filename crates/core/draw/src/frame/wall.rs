//! Turns a partition into a wall between its two sides, like `web/player/draw/wall.js`.
//!
//! The wall is as far from the nearest actor or wire of one side as from that of the other. So it
//! winds between the two groups wherever they stand, and crosses no actor and no link that works.
//!
//! It is traced by marching squares. The difference between the two distances, called the balance,
//! is sampled on a grid. Where its sign changes along the edge of a cell, linear interpolation
//! finds the point at which it is zero, and these points of each cell form a piece of the wall.

use crate::frame::occupied::ItemKind;
use crate::frame::placer::{Layer, NoteTone, Placer};
use crate::geometry::polyline::{self, Polyline, point_at};
use crate::geometry::{ORIGIN, Point, Rect, Size, point};
use crate::layout::Layout;
use crate::layout::bounds::content_bounds;
use crate::number::Percent;
use markup::measure;
use scene::appearance::flight::Flight;
use scene::cast::Actor;
use scene::picture::frames::overlay::Partition;
use std::fmt::Write;
use svg::node::element::{Path, Text};

/// The distance between the lines of the grid.
const CELL_SIZE: i32 = 12;
/// The length up to which a line is taken for a piece of the wall, and not for a wire.
const PIECE_LENGTH_MAX: i32 = 2 * CELL_SIZE;
/// Balances are measured in this many parts of a unit.
const SUBUNITS: i32 = 16;
/// Half the width of the wall, which has to stay inside the picture.
const HALF_WIDTH: i32 = 5;
/// How far the wall reaches beyond the actors and their routes, in percent of the font size.
const OVERHANG_PERCENT: Percent = Percent(150);
/// The gap between the wall and what interrupts it.
const ITEM_GAP: i32 = 3;
/// The gap between its label and other things.
const LABEL_GAP: i32 = 2;
/// The number of parts into which a wire is divided, to keep the wall away from it.
const WIRE_SAMPLES: i32 = 16;
/// The number of steps in which a message's line is followed to find the wall.
const CUT_STEPS: i32 = 50;

/// A point of the grid.
#[derive(Clone, Copy)]
struct WallSample {
    place: Point,
    balance: i32,
}

/// Returns the part of a message's line before it meets the wall, if that stands between its ends.
pub(crate) fn cut_at_wall(
    line: Polyline,
    flight: &Flight,
    partition: &Partition,
    layout: &Layout,
) -> Polyline {
    let has_an_end = |side: &Vec<Actor>| side.contains(&flight.from) || side.contains(&flight.to);
    if !partition.iter().all(has_an_end) {
        return line;
    }

    let sides = Sides::new(partition, layout);
    let is_on_first_side = |percent| sides.balance_at(point_at(&line, percent)) < 0;
    let starts_on_first_side = is_on_first_side(0);
    for step in 1..CUT_STEPS {
        let percent = 100 * step / CUT_STEPS;
        if is_on_first_side(percent) != starts_on_first_side {
            return polyline::truncate(&line, percent);
        }
    }
    line
}

impl Placer<'_> {
    /// Draws the wall, if there is one, and returns its points. It leaves a gap for whatever is in
    /// its way, such as texts, and actors that can reach both sides.
    pub(super) fn place_wall(&mut self) -> Vec<Point> {
        let Some(partition) = &self.moment.overlay.partition else {
            return Vec::new();
        };
        let grid = self.sample_grid(partition);
        let open_routes = self.list_open_routes(partition);

        let mut path = String::new();
        let mut points = Vec::new();
        for [above, below] in grid.array_windows() {
            for right in 1..above.len() {
                let left = right - 1;
                let piece = find_crossings([above[left], above[right], below[right], below[left]]);
                if piece.is_empty() || self.is_wall_blocked(&piece) {
                    continue;
                }
                let nearby = polyline::bounds(&piece).grown(self.font_size);
                if open_routes
                    .iter()
                    .any(|route| polyline::crosses(route, nearby))
                {
                    continue;
                }
                append_piece(&mut path, &piece);
                points.push(piece[0]);
                self.occupied.add_line(piece);
            }
        }

        self.add(Layer::Wall, Path::new().set("d", path));
        points
    }

    /// Writes the label of a wall at the first of its points that is free. The ends come first.
    pub(super) fn label_wall(&mut self, points: &[Point]) {
        if self.moment.overlay.partition.is_none() {
            return;
        }
        let text = self.picture.words().text("partition");
        let size = Size {
            width: measure::bold_text_width(text, self.font_size) + self.font_size / 2,
            height: self.font_size,
        };

        let ends = points.last().into_iter().chain(points.first());
        let free_area = ends
            .chain(points)
            .map(|centre| self.occupied.fit_inside(*centre, size))
            .find(|area| self.occupied.is_free(*area, LABEL_GAP) && !self.hides_wire(*area));
        let Some(area) = free_area else {
            return self.add_note(&[], &format!("— {text}"), NoteTone::Bad);
        };

        self.occupied.add(area, ItemKind::Plate, text);
        let label = Text::new(text).set("dy", ".35em");
        self.add(Layer::Wall, label.set("x", area.x).set("y", area.y));
    }

    /// Lists the routes of the messages from or to an actor that can reach both sides.
    fn list_open_routes(&self, partition: &Partition) -> Vec<Polyline> {
        let divided = partition.concat();
        let flights = self.moment.flights.iter();
        flights
            .filter(|flight| !divided.contains(&flight.from) || !divided.contains(&flight.to))
            .map(|flight| self.layout.route(flight.from, flight.to))
            .collect()
    }

    /// Returns the rows of the grid, from the top down.
    fn sample_grid(&self, partition: &Partition) -> Vec<Vec<WallSample>> {
        let area = self.area_to_divide(partition);
        let bounds = content_bounds(self.layout).grown(-HALF_WIDTH);
        let left = area.left().max(bounds.left());
        let right = area.right().min(bounds.right());
        let top = area.top().max(bounds.top());
        let bottom = area.bottom().min(bounds.bottom());

        let sides = Sides::new(partition, self.layout);
        let mut rows = Vec::new();
        for y in grid_lines(top, bottom) {
            let row = grid_lines(left, right).map(|x| WallSample {
                place: point(x, y),
                balance: sides.balance_at(point(x, y)),
            });
            rows.push(row.collect());
        }
        rows
    }

    /// Returns the area through which the wall runs. It has to cross every route between the sides,
    /// and also separates the actors' rows in a diagram.
    fn area_to_divide(&self, partition: &Partition) -> Rect {
        let actors = partition.concat();
        let mut area = self.bounds_of(&actors).expect("each side has an actor");

        let side_of = |actor| partition.iter().position(|side| side.contains(actor));
        for route in self.layout.connections() {
            if let Some(from) = side_of(&route.from)
                && let Some(to) = side_of(&route.to)
                && from != to
            {
                area = area.union(polyline::bounds(&route.corners));
            }
        }
        area.grown(self.percent_of_font(OVERHANG_PERCENT))
    }

    /// Returns whether a piece of the wall would cross an item with words: a text or an actor.
    fn is_wall_blocked(&self, piece: &[Point]) -> bool {
        let items = self.occupied.items.iter();
        let mut with_words = items.filter(|item| !item.text.is_empty());
        with_words.any(|item| polyline::crosses(piece, item.area.grown(ITEM_GAP)))
    }

    fn hides_wire(&self, area: Rect) -> bool {
        let mut lines = self.occupied.lines.iter();
        lines.any(|line| polyline::length(&line.points) > PIECE_LENGTH_MAX && line.crosses(area))
    }
}

/// Divides a range evenly into cells, and returns their edges.
fn grid_lines(from: i32, to: i32) -> impl Iterator<Item = i32> {
    let n_cells = ((to - from) / CELL_SIZE).max(1);
    (0..=n_cells).map(move |index| from + (to - from) * index / n_cells)
}

/// The areas on each side of a partition: its actors, and points on the wires among them.
struct Sides([Vec<Rect>; 2]);

impl Sides {
    fn new(partition: &Partition, layout: &Layout) -> Sides {
        let [mut first, mut second] = partition.each_ref().map(|side| {
            let wires = layout.connections().iter();
            let own = wires.filter(|wire| side.contains(&wire.from) && side.contains(&wire.to));
            let points = own.flat_map(|wire| {
                (1..WIRE_SAMPLES).map(|step| point_at(&wire.corners, 100 * step / WIRE_SAMPLES))
            });
            points.map(Rect::from_point).collect::<Vec<_>>()
        });

        // If wires of both sides cross, no wall can pass between them.
        let gap = layout.font().value_size;
        if first
            .iter()
            .any(|one| second.iter().any(|other| one.gap_to(*other) < gap))
        {
            (first, second) = Default::default();
        }
        for (areas, actors) in [&mut first, &mut second].into_iter().zip(partition) {
            areas.extend(actors.iter().map(|actor| layout.whole_rect(*actor)));
        }
        Sides([first, second])
    }

    /// Returns a number that is negative on the first side, zero on the wall, and else positive.
    fn balance_at(&self, place: Point) -> i32 {
        let [first, second] = &self.0;
        distance_to_nearest(place, first) - distance_to_nearest(place, second)
    }
}

/// Returns the distance from a point to the nearest of these areas, in [`SUBUNITS`].
fn distance_to_nearest(place: Point, areas: &[Rect]) -> i32 {
    let mut nearest = i32::MAX;
    for area in areas {
        let Point { x, y } = area.nearest_to(place) - place;
        nearest = nearest.min(point(SUBUNITS * x, SUBUNITS * y).distance_to(ORIGIN));
    }
    nearest
}

/// Returns where the wall enters and leaves a cell: on the edges whose ends are on different sides.
fn find_crossings(corners: [WallSample; 4]) -> Polyline {
    let mut crossings = Vec::new();
    for (index, start) in corners.iter().enumerate() {
        let end = corners[(index + 1) % corners.len()];
        if (start.balance < 0) == (end.balance < 0) {
            continue;
        }

        // The two cells that share an edge walk along it in opposite directions. This formula is
        // symmetric, so they still round alike.
        let difference = start.balance - end.balance;
        let x = (end.place.x * start.balance - start.place.x * end.balance) / difference;
        let y = (end.place.y * start.balance - start.place.y * end.balance) / difference;
        crossings.push(point(x, y));
    }
    crossings
}

/// Appends a piece to SVG path data. If it starts where the last one ended, it continues that.
fn append_piece(path: &mut String, piece: &[Point]) {
    let Point { x, y } = piece[0];
    if !path.ends_with(&format!("L{x} {y}")) {
        let _ = write!(path, "M{x} {y}");
    }
    for Point { x, y } in &piece[1..] {
        let _ = write!(path, "L{x} {y}");
    }
}
