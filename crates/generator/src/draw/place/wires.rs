//! Turns the route between two actors into the wire that a message follows in a frame.

use crate::draw::arrangement::Arrangement;
use crate::draw::connection::{bow, cut_corners};
use crate::draw::geometry::{Point, Rect, Size, point};
use crate::draw::place::occupied::Occupied;
use crate::draw::place::placer::Placer;
use crate::draw::place::wall;
use crate::draw::polyline::{self, Polyline};
use crate::scene::cast::Actor;
use crate::scene::picture::flight::Flight;

/// How far a wire keeps to the left of its route if another leads back, at its ends and in its
/// middle, in percent of the font size.
const BOW_BETWEEN_PEERS: [i32; 2] = [28, 100];
const BOW_OF_ARC: [i32; 2] = [32, 80];
const BOW_BETWEEN_SINGLES: [i32; 2] = [60, 120];
const BOW_BETWEEN_LANES: [i32; 2] = [50, 50];
/// The distance between arrowheads at one actor, in the same unit.
const HEAD_PITCH: i32 = 100;

/// Returns the corners of the route from one actor to another. If the author has left it out, it is
/// straight.
pub fn route(arrangement: &Arrangement, from: Actor, to: Actor) -> Polyline {
    let ends = (from.min(to), from.max(to));
    let Some(route) = (arrangement.connections.iter()).find(|it| (it.from, it.to) == ends) else {
        let [a, b] = [from, to].map(|it| arrangement.shape_rect(it));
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
            let shape = self.arrangement.shape_rect(from);
            return smooth(route_loop(shape, self.letter, &self.occupied));
        }
        let mut corners = route(self.arrangement, from, to);
        let has_peer = |it: Actor| self.picture.cast.roles[it.role].1 > 1;
        let has_reply = (self.moment.flights.iter()).any(|it| (it.to, it.from) == (from, to));
        let percents = match from.role == to.role {
            false if has_peer(from) || has_peer(to) => {
                corners = self.spread_head(flight, corners);
                BOW_BETWEEN_LANES
            }
            false => BOW_BETWEEN_SINGLES,
            true if corners.len() > 2 => BOW_OF_ARC,
            true => BOW_BETWEEN_PEERS,
        };
        if has_reply {
            corners = bow(&corners, percents.map(|it| it * self.letter / 100));
        }
        let line = smooth(corners);
        match &self.moment.overlay.partition {
            Some(sides) if !flight.status.is_at_receiver() => {
                wall::cut_at_wall(line, flight, sides, self.arrangement)
            }
            _ => line,
        }
    }

    /// Moves the end of a route between lanes, so that the arrows from one side end side by side.
    fn spread_head(&self, flight: &Flight, corners: Polyline) -> Polyline {
        let is_tall = self.arrangement.is_tall;
        let swap = |it: Point| if is_tall { point(it.y, it.x) } else { it };
        let centre = |actor| swap(self.arrangement.shape_centre(actor));
        let side = |it: &Flight| (centre(it.from).x - centre(it.to).x).signum();
        let beside = (self.moment.flights.iter()).filter(|it| {
            it.to == flight.to && it.from.role != it.to.role && side(it) == side(flight)
        });
        let mut senders: Vec<i32> = beside.map(|it| centre(it.from).y).collect();
        senders.sort_unstable();
        senders.dedup();

        let (own, target) = (centre(flight.from).y, centre(flight.to).y);
        let [before, after] = [i32::lt, i32::gt].map(|is| {
            senders
                .iter()
                .map(|it| i32::from(is(it, &own)))
                .sum::<i32>()
        });
        let reach = self.arrangement.card(flight.to).radius * 8 / 5;
        let pitch = (HEAD_PITCH * self.letter / 100).min(reach / (before + after).max(1));
        let (start, end) = (swap(corners[0]), swap(corners[corners.len() - 1]));
        let shift = target + (before - after) * pitch / 2 - end.y;
        // It is only moved within its port. The route may also end beside a column of actors.
        if before + after == 0 || (end.y - target).abs() > reach || start.x == end.x {
            return corners;
        }
        let moved = corners.into_iter().map(swap).map(|it| {
            let part = ((it.x - start.x) * 140 / (end.x - start.x) - 20).clamp(0, 100);
            swap(point(it.x, it.y + shift * part / 100))
        });
        moved.collect()
    }
}

/// Returns corners that are close enough to the curve of a route to be joined by straight lines.
fn smooth(mut corners: Polyline) -> Polyline {
    while (3..14).contains(&corners.len()) {
        corners = cut_corners(&corners);
    }
    corners
}

/// Routes a message from an actor to itself, on the side that has the most room.
fn route_loop(shape: Rect, letter: i32, occupied: &Occupied) -> Polyline {
    let outwards = if shape.x < 0 { -1 } else { 1 };
    let sides = [(outwards, 0), (-outwards, 0), (0, -1), (0, 1)].map(|(x, y)| {
        let edge = (shape.centre()).plus(point(x * shape.width * 4 / 7, y * shape.height * 4 / 7));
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
