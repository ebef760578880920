//! Turns the route between two actors into the wire that a message follows in a frame.

use crate::draw::frame::occupied::Occupied;
use crate::draw::frame::placer::Placer;
use crate::draw::frame::wall;
use crate::draw::geometry::connection::{cut_corners, shift_left};
use crate::draw::geometry::polyline::{self, Polyline};
use crate::draw::geometry::{Rect, Size, point};
use crate::draw::layout::Layout;
use crate::scene::cast::Actor;
use crate::scene::picture::flight::Flight;

/// How far an arrow keeps to the left of its wire if another leads back, in percent of the font
/// size. Between two actors alone, both labels then have room on their arrows.
const REPLY_OFFSET: i32 = 40;
const REPLY_OFFSET_ALONE: i32 = 90;

/// Returns the corners of the route from one actor to another. If the author has left it out, it is
/// straight.
pub fn route(layout: &Layout, from: Actor, to: Actor) -> Polyline {
    let ends = (from.min(to), from.max(to));
    let Some(route) = (layout.connections.iter()).find(|it| (it.from, it.to) == ends) else {
        let [a, b] = [from, to].map(|it| layout.actor_rect_without_bubble(it));
        return vec![a.nearest_to(b.centre()), b.nearest_to(a.centre())];
    };
    let mut corners = route.corners.clone();
    if from > to {
        corners.reverse();
    }
    corners
}

impl Placer<'_> {
    /// Returns the wire of each message.
    pub(super) fn place_wires(&mut self) -> Vec<Polyline> {
        let wires: Vec<Polyline> = (self.moment.flights.iter().map(|it| self.wire(it))).collect();
        let texts = self.occupied.list_bare_texts();
        for piece in wires
            .iter()
            .flat_map(|it| polyline::interrupt(it.clone(), &texts))
        {
            self.occupied.add_line(piece, false);
        }
        wires
    }

    fn wire(&self, flight: &Flight) -> Polyline {
        let Flight { from, to, .. } = *flight;
        if from == to {
            let shape = self.layout.actor_rect_without_bubble(from);
            return smooth(route_loop(shape, self.letter, &self.occupied));
        }
        let mut corners = route(self.layout, from, to);
        if self
            .moment
            .flights
            .iter()
            .any(|other| (other.to, other.from) == (from, to))
        {
            let is_alone = corners.len() == 2 && self.moment.flights.len() == 2;
            let offset = if is_alone {
                REPLY_OFFSET_ALONE
            } else {
                REPLY_OFFSET
            };
            corners = shift_left(&corners, offset * self.letter / 100);
        }
        let line = smooth(corners);
        match &self.moment.overlay.partition {
            Some(sides) if !flight.status.is_at_receiver() => {
                wall::cut_at_wall(line, flight, sides, self.layout)
            }
            _ => line,
        }
    }
}

/// Returns corners that are close enough to the curve of a route to be joined by straight lines.
fn smooth(mut corners: Polyline) -> Polyline {
    while (3..15).contains(&corners.len()) {
        corners = cut_corners(&corners);
    }
    corners
}

/// Routes a message from an actor to itself, on the side that has the most room.
fn route_loop(shape: Rect, letter: i32, occupied: &Occupied) -> Polyline {
    let outwards = if shape.x < 0 { -1 } else { 1 };
    let sides = [(outwards, 0), (-outwards, 0), (0, -1), (0, 1)].map(|(x, y)| {
        let edge =
            (shape.centre()).plus(point(x * (shape.width / 2 + 3), y * (shape.height / 2 + 3)));
        let far = edge.plus(point(x * 2 * letter, y * 2 * letter));
        let across = point(y * letter * 2 / 3, -x * letter * 2 / 3);
        let ends = [edge.minus(across), far.minus(across)];
        [ends, [far.plus(across), edge.plus(across)]].concat()
    });
    let cost = |corners: &Polyline| {
        let label = Size {
            width: 4 * letter,
            height: letter,
        };
        let label = Rect::from_centre(corners[1].part_way(corners[2], 1, 2), label);
        [polyline::bounds(corners), label].map(|it| !occupied.is_free(it, 0))
    };
    sides.into_iter().min_by_key(cost).unwrap_or_default()
}
