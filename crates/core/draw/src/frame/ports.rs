//! Moves the ends of arrows apart where they would meet at a card.
//!
//! The straight wires on one side of a card all end in one point. That suits idle wires and the
//! copies of a broadcast, but arrowheads would merge there. So they line up along that side, in the
//! order of their other ends, and lean towards these:
//!
//! ```text
//! +----+                  +----+
//! | P1 | <--------------- | A1 |
//! |    | <--.             +----+
//! +----+     '----.       +----+
//!                  '----- | A2 |
//! ```
//!
//! `web/player/draw/messages.js` has a simpler rule for the reader's own runs.

use crate::frame::placer::Placer;
use crate::geometry::polyline::Polyline;
use crate::geometry::{ORIGIN, Point, Rect, Side};
use crate::layout::route::PORT_RANGE;
use crate::number::{Percent, count_to_i32};
use scene::appearance::flight::{Flight, FlightStatus, Weight};
use scene::cast::Actor;

/// The distance between two ends at which slanted arrowheads are still apart, in percent of the
/// font size.
const PITCH_PERCENT: Percent = Percent(130);

impl Placer<'_> {
    /// Returns the route between two actors, with ends that keep clear of the other arrows.
    pub(super) fn route_with_ports(&self, from: Actor, to: Actor) -> Polyline {
        let route = self.layout.route(from, to);
        let &[start, end] = &route[..] else {
            return route;
        };

        let shifts = [self.port_shift(from, to), self.port_shift(to, from)];
        // A level arrow stays level, if its other end is free to follow.
        if let [Some(shift), None] | [None, Some(shift)] = shifts
            && (start.x == end.x || start.y == end.y)
            && self.can_follow(from, start + shift)
            && self.can_follow(to, end + shift)
        {
            return vec![start + shift, end + shift];
        }
        let [at_start, at_end] = shifts.map(|shift| shift.unwrap_or(ORIGIN));
        vec![start + at_start, end + at_end]
    }

    /// Returns how far the wire to `other` moves along the card of `own`, if it has to make way.
    fn port_shift(&self, own: Actor, other: Actor) -> Option<Point> {
        let port = self.layout.route(own, other)[0];
        let card = self.layout.actor_rect_without_bubble(own);
        let along = if (card.left()..=card.right()).contains(&port.x) {
            Side::Right
        } else {
            Side::Below
        };
        let position = |place: Point| {
            if along == Side::Right {
                place.x
            } else {
                place.y
            }
        };

        // The wires that end on this side, in the order of their far ends.
        let mut wires = Vec::new();
        let mut has_head = false;
        for flight in self.moment.flights {
            let Flight { from, to, .. } = *flight;
            let far = if from == own { to } else { from };
            if (from == own) != (to == own)
                && let [start, end] = self.layout.route(own, far)[..]
                && start == port.moved(along, position(start) - position(port))
            {
                wires.push((position(end), position(start), far));
                has_head |= to == own && has_arrowhead(flight);
            }
        }
        wires.sort_unstable();
        wires.dedup();

        let pitch = self.percent_of_font(PITCH_PERCENT);
        let is_crowded = wires
            .array_windows()
            .any(|[one, next]| next.1 - one.1 < pitch);
        let rank = wires.iter().position(|(.., far)| *far == other)?;
        if !has_head || !is_crowded || !is_on_border(card, port) {
            return None;
        }

        let n_gaps = count_to_i32(wires.len()) - 1;
        let middle = position(card.centre());
        let room = PORT_RANGE.of(card.size().towards(along));
        let range = room.min(n_gaps * pitch);
        let leans = wires.iter().map(|(far, near, _)| (far - near).signum());
        let leeway = (room - range) / 2;
        let lean = (range * leans.sum::<i32>() / n_gaps / 2).clamp(-leeway, leeway);
        let place = middle + lean - range / 2 + range * count_to_i32(rank) / n_gaps;
        Some(ORIGIN.moved(along, place - position(port)))
    }

    /// Returns whether a wire can end at this point of an actor's border. At a bare shape, it has
    /// to aim at the middle.
    fn can_follow(&self, actor: Actor, place: Point) -> bool {
        let card = self.layout.card(actor);
        let is_bare = card.is_shape && card.slots.is_empty() && !card.has_border;
        !is_bare && is_on_border(self.layout.actor_rect_without_bubble(actor), place)
    }
}

/// Returns whether a point is beside the middle part of one of a card's sides.
fn is_on_border(card: Rect, place: Point) -> bool {
    let inner = Rect::from_centre(card.centre(), card.size().scaled(PORT_RANGE));
    let nearest = inner.grown(1).nearest_to(place);
    nearest.x == place.x || nearest.y == place.y
}

fn has_arrowhead(flight: &Flight) -> bool {
    flight.weight != Weight::Aside && flight.status != FlightStatus::Lost
}
