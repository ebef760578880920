//! Turns the route between two actors into the wire that a message follows in a frame.

use crate::frame::occupied::Occupied;
use crate::frame::placer::Placer;
use crate::frame::wall;
use crate::geometry::connection::{shift_left, smooth};
use crate::geometry::polyline::{self, Polyline};
use crate::geometry::{ORIGIN, Point, Rect, RelativeSize, Side};
use crate::layout::Layout;
use crate::number::{Percent, count_to_i32};
use crate::parts::messages::ARROWHEAD_LENGTH_PERCENT;
use scene::appearance::flight::{Flight, Weight};
use scene::cast::Actor;
use std::cmp::max_by_key;
use std::collections::BTreeSet;

/// How far an arrow keeps to the left of its wire if another leads back, in percent of the font
/// size.
const REPLY_OFFSET_PERCENT: Percent = Percent(40);
/// The same for two straight arrows alone, so that both labels have room on them.
const LONE_REPLY_OFFSET_PERCENT: Percent = Percent(90);
/// How far inside an actor an arrow aims, to avoid its round corners, in the same unit.
const CORNER_PERCENT: Percent = Percent(20);
/// How far beyond its end it has to get there, in multiples of the font size.
const AIM_LENGTH_EM: i32 = 3;
/// How much of a wire must be left, in percent, for it to still lead to its receiver.
const SHORTENED_PERCENT_MIN: i32 = 50;
/// The gap between an actor and the end of an arrow.
const ACTOR_GAP: i32 = 3;
/// How far the loop of a message to its own sender reaches out, in multiples of the font size.
const LOOP_LENGTH_EM: i32 = 2;
/// The room that its label is assumed to need, in percent of the font size.
const LOOP_LABEL_PERCENT: RelativeSize = RelativeSize::new(Percent(400), Percent(100));

/// One of the parallel arrows between two actors. The first lies on their route.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Lane {
    /// That of the message with this index, which has arrived or is lost.
    Ended(usize),
    /// Shared by those that follow each other.
    OnTheirWay,
    /// Shared by those that have no labels.
    Aside,
}

impl Placer<'_> {
    /// Reserves and returns the wire of each message.
    pub(super) fn place_wires(&mut self) -> Vec<Polyline> {
        let texts = self.occupied.list_bare_texts();
        let wires: Vec<Polyline> = (0..self.moment.flights.len())
            .map(|index| end_before_texts(self.wire(index), &texts, self.font_size))
            .collect();

        for (index, wire) in wires.iter().enumerate() {
            // Messages that share a wire are no reason for a label to keep off it.
            if wires[..index].contains(wire) {
                continue;
            }
            for piece in polyline::interrupt(wire.clone(), &texts) {
                self.occupied.add_line(piece);
            }
        }
        wires
    }

    fn wire(&self, index: usize) -> Polyline {
        let flight = &self.moment.flights[index];
        let Flight { from, to, .. } = *flight;
        if from == to {
            return smooth(route_loop(
                self.layout,
                from,
                self.font_size,
                &self.occupied,
            ));
        }

        let route = self.route_with_ports(from, to);
        let flights = self.moment.flights;
        let has_reply = flights
            .iter()
            .any(|other| other.from == to && other.to == from);
        let is_alone = route.len() == 2 && flights.len() == 2;
        let half_gap = self.percent_of_font(if is_alone {
            LONE_REPLY_OFFSET_PERCENT
        } else {
            REPLY_OFFSET_PERCENT
        });
        let offset = half_gap * (i32::from(has_reply) + 2 * self.lane(index));
        let mut corners = shift_for_reply(self.layout, &route, [from, to], offset);
        if !has_reply && route.len() > 2 {
            // Either side is free, and an arc has more room on its outside.
            let backwards: Polyline = route.iter().rev().copied().collect();
            let mut right = shift_for_reply(self.layout, &backwards, [to, from], offset);
            right.reverse();
            corners = max_by_key(corners, right, |corners| polyline::length(corners));
        }

        let line = smooth(corners);
        match &self.moment.overlay.partition {
            Some(sides) if !flight.status.is_at_receiver() => {
                wall::cut_at_wall(line, flight, sides, self.layout)
            }
            _ => line,
        }
    }

    /// Returns how many arrows run between a message and its route. On the solid arrow of another,
    /// one that is on its way would seem to have arrived, too.
    fn lane(&self, index: usize) -> i32 {
        let flights = self.moment.flights;
        // In a game, all messages wait in line.
        if !self.picture.traffic().queued_labels.is_empty() {
            return 0;
        }

        let rank = |index: usize| match &flights[index] {
            flight if flight.weight == Weight::Aside => Lane::Aside,
            flight if flight.status.is_on_its_way() => Lane::OnTheirWay,
            // Without a protocol, those that have ended share one label.
            _ if self.picture.is_scripted() => Lane::Ended(0),
            _ => Lane::Ended(index),
        };
        let on_route =
            (0..flights.len()).filter(|&other| flights[other].has_same_way(&flights[index]));
        let lanes: BTreeSet<Lane> = on_route.map(rank).collect();
        count_to_i32(lanes.range(..rank(index)).count())
    }
}

/// Shortens a wire whose arrowhead would be hidden by a text. On a phone, the name of a role stands
/// right above its first actor.
fn end_before_texts(wire: Polyline, texts: &[Rect], font_size: i32) -> Polyline {
    let head_percent =
        100 * ARROWHEAD_LENGTH_PERCENT.of(font_size) / polyline::length(&wire).max(1);
    let is_free = |percent: i32| {
        let point = Rect::from_point(polyline::point_at(&wire, percent.max(0)));
        texts.iter().all(|text| !text.overlaps(point, 0))
    };
    let end = (SHORTENED_PERCENT_MIN..=100)
        .rev()
        .find(|end| is_free(end - head_percent / 3) && is_free(end - head_percent));
    match end {
        Some(end) if end < 100 => polyline::truncate(&wire, end - head_percent / 3),
        _ => wire,
    }
}

/// Moves a route to its left by up to `offset`, to make way for the arrow that leads back. It moves
/// less if it would miss one of its two actors, or touch a third.
pub fn shift_for_reply(
    layout: &Layout,
    corners: &[Point],
    ends: [Actor; 2],
    offset: i32,
) -> Polyline {
    (1..=offset)
        .rev()
        .find_map(|offset| {
            let mut shifted = shift_left(corners, offset);
            let last = shifted.len() - 1;
            shifted[0] = attach(layout, ends[0], shifted[1], shifted[0])?;
            shifted[last] = attach(layout, ends[1], shifted[last - 1], shifted[last])?;
            (!crosses_third(layout, &shifted, ends)).then_some(shifted)
        })
        .unwrap_or_else(|| corners.to_vec())
}

/// Returns where a line from `before` through `end` has to stop for an actor, unless it misses.
fn attach(layout: &Layout, actor: Actor, before: Point, end: Point) -> Option<Point> {
    // Hidden actors are points, and diagrams have places of their own for the ends of wires.
    let card = layout.card(actor);
    if card.radius <= 1 || layout.diagram_area().is_some() {
        return Some(end);
    }

    let body = layout.actor_rect_without_bubble(actor);
    let target = body.grown(-layout.font().percent_of_value_size(CORNER_PERCENT));
    let length = before.distance_to(end);
    let inside = (length..length + AIM_LENGTH_EM * layout.font().value_size)
        .map(|distance| before.towards(end, distance))
        .find(|point| target.contains(Rect::from_point(*point)))?;

    // A round shape does not fill its bounding box, so an arrow may end in that.
    let border = body.grown(ACTOR_GAP);
    if !card.has_border && border.contains(Rect::from_point(end)) {
        return Some(end);
    }
    Some(border.exit(inside, before)).filter(|end| *end != before)
}

/// Returns whether the curve of some corners touches an actor besides those at its ends.
fn crosses_third(layout: &Layout, corners: &[Point], ends: [Actor; 2]) -> bool {
    let curve = smooth(corners.to_vec());
    let mut others = layout.actors().filter(|actor| !ends.contains(actor));
    others.any(|actor| polyline::crosses(&curve, layout.actor_rect_without_bubble(actor)))
}

/// Routes a message from an actor to itself, on the side that has the most room.
fn route_loop(layout: &Layout, actor: Actor, font_size: i32, occupied: &Occupied) -> Polyline {
    let shape = layout.actor_rect_without_bubble(actor);
    let outwards = if shape.x < 0 { Side::Left } else { Side::Right };
    let sides = [outwards, outwards.opposite(), Side::Above, Side::Below];
    let loops = sides.map(|side| loop_corners(shape, side, font_size));

    // Room for the loop matters more than room for its label.
    let best = loops.into_iter().min_by_key(|corners| {
        let tip = corners[1].part_way(corners[2], 1, 2);
        let label = Rect::from_centre(tip, LOOP_LABEL_PERCENT.at(font_size));
        let is_loop_blocked = !occupied.is_free(polyline::bounds(corners), 0);
        let is_label_blocked = !occupied.is_free(label, 0);
        let is_misleading = crosses_third(layout, corners, [actor; 2]);
        (is_misleading, is_loop_blocked, is_label_blocked)
    });
    best.unwrap_or_default()
}

/// Returns the four corners of a loop on one side of a shape.
fn loop_corners(shape: Rect, side: Side, font_size: i32) -> Polyline {
    let length = LOOP_LENGTH_EM * font_size;
    let half_width = length / 3;

    let base = shape.project(side, shape.centre()).moved(side, ACTOR_GAP);
    let tip = base.moved(side, length);
    let across = ORIGIN.moved(side, half_width).turned_left();
    vec![base - across, tip - across, tip + across, base + across]
}

#[cfg(test)]
mod tests {
    use super::end_before_texts;
    use crate::geometry::{Rect, Size, point};

    #[test]
    fn an_arrow_ends_before_a_text_that_would_hide_its_head() {
        let end_with_text_at = |y| {
            let text = Rect::from_centre(point(0, y), Size::new(80, 20));
            let wire = end_before_texts(vec![point(0, 0), point(0, 200)], &[text], 20);
            wire[wire.len() - 1].y
        };
        assert!((170..=180).contains(&end_with_text_at(190)));
        assert_eq!(end_with_text_at(100), 200);
    }
}
