//! Turns the route between two actors into the wire that a message follows in a frame.

use crate::draw::frame::occupied::Occupied;
use crate::draw::frame::placer::Placer;
use crate::draw::frame::wall;
use crate::draw::geometry::connection::{cut_corners, shift_left};
use crate::draw::geometry::polyline::{self, Polyline};
use crate::draw::geometry::{ORIGIN, Rect, Side, Size};
use crate::draw::layout::Layout;
use crate::scene::cast::Actor;
use crate::scene::picture::flight::Flight;

/// How far an arrow keeps to the left of its wire if another leads back, in percent of the font
/// size.
const REPLY_OFFSET_PERCENT: i32 = 40;
/// The same for two straight arrows alone, so that both labels have room on them.
const LONE_REPLY_OFFSET_PERCENT: i32 = 90;
/// The number of corners from which a line looks like a curve.
const SMOOTH_CORNERS_MIN: usize = 15;
/// The gap between an actor and the loop of a message to itself.
const LOOP_GAP: i32 = 3;
/// How far that loop reaches out, in multiples of the font size.
const LOOP_LENGTH_EM: i32 = 2;
/// The room that its label is assumed to need, in percent of the font size.
const LOOP_LABEL_PERCENT: Size = Size::new(400, 100);

/// Returns the corners of the route from one actor to another. If the author has left it out, it is
/// straight.
pub fn route(layout: &Layout, from: Actor, to: Actor) -> Polyline {
    let ends = (from.min(to), from.max(to));
    let mut connections = layout.connections.iter();
    let Some(route) = connections.find(|route| (route.from, route.to) == ends) else {
        let sender = layout.actor_rect_without_bubble(from);
        let receiver = layout.actor_rect_without_bubble(to);
        return vec![
            sender.nearest_to(receiver.centre()),
            receiver.nearest_to(sender.centre()),
        ];
    };

    let mut corners = route.corners.clone();
    if from > to {
        corners.reverse();
    }
    corners
}

impl Placer<'_> {
    /// Reserves and returns the wire of each message.
    pub(super) fn place_wires(&mut self) -> Vec<Polyline> {
        let flights = self.moment.flights;
        let wires: Vec<Polyline> = flights.iter().map(|flight| self.wire(flight)).collect();

        let texts = self.occupied.list_bare_texts();
        for wire in &wires {
            for piece in polyline::interrupt(wire.clone(), &texts) {
                self.occupied.add_line(piece);
            }
        }
        wires
    }

    fn wire(&self, flight: &Flight) -> Polyline {
        let Flight { from, to, .. } = *flight;
        if from == to {
            let shape = self.layout.actor_rect_without_bubble(from);
            return smooth(route_loop(shape, self.font_size, &self.occupied));
        }

        let mut corners = route(self.layout, from, to);
        let flights = self.moment.flights;
        let has_reply = flights
            .iter()
            .any(|other| other.from == to && other.to == from);
        if has_reply {
            let is_alone = corners.len() == 2 && flights.len() == 2;
            let offset = if is_alone {
                LONE_REPLY_OFFSET_PERCENT
            } else {
                REPLY_OFFSET_PERCENT
            };
            corners = shift_left(&corners, self.percent_of_font(offset));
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
    while corners.len() > 2 && corners.len() < SMOOTH_CORNERS_MIN {
        corners = cut_corners(&corners);
    }
    corners
}

/// Routes a message from an actor to itself, on the side that has the most room.
fn route_loop(shape: Rect, font_size: i32, occupied: &Occupied) -> Polyline {
    let outwards = if shape.x < 0 { Side::Left } else { Side::Right };
    let sides = [outwards, outwards.opposite(), Side::Above, Side::Below];
    let loops = sides.map(|side| loop_corners(shape, side, font_size));

    // Room for the loop matters more than room for its label.
    let best = loops.into_iter().min_by_key(|corners| {
        let tip = corners[1].part_way(corners[2], 1, 2);
        let label = Rect::from_centre(tip, LOOP_LABEL_PERCENT.scaled(font_size));
        let is_loop_blocked = !occupied.is_free(polyline::bounds(corners), 0);
        let is_label_blocked = !occupied.is_free(label, 0);
        (is_loop_blocked, is_label_blocked)
    });
    best.unwrap_or_default()
}

/// Returns the four corners of a loop on one side of a shape.
fn loop_corners(shape: Rect, side: Side, font_size: i32) -> Polyline {
    let length = LOOP_LENGTH_EM * font_size;
    let half_width = length / 3;

    let base = shape.project(side, shape.centre()).moved(side, LOOP_GAP);
    let tip = base.moved(side, length);
    let across = ORIGIN.moved(side, half_width).turned_left();
    vec![
        base.minus(across),
        tip.minus(across),
        tip.plus(across),
        base.plus(across),
    ]
}
