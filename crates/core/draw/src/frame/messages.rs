//! Places the messages of a frame. Each is an arrow, and has a label on its wire or right beside
//! it. Copies share one label, and those that are still on their way are tokens.
//!
//! A message is identified by its index, which is the same among the flights and among the wires.

use crate::frame::labels::{LABEL_GAP, MIDDLE_PERCENT};
use crate::frame::occupied::ItemKind;
use crate::frame::placer::{Layer, Placer};
use crate::geometry::polyline::{self, Polyline, point_at};
use crate::geometry::{Point, Rect};
use crate::parts::messages::{
    Pill, draw_token, draw_trail, draw_trail_behind, token_size, with_style,
};
use scene::appearance::flight::{Flight, FlightStatus, Weight};
use std::collections::BTreeMap;
use svg::node::element::Group;

/// The distance between the places that are tried for a token, in percent of its wire.
const TOKEN_STEP_PERCENT: i32 = 5;
/// The gap that a token keeps to other things if it can.
const TOKEN_GAP: i32 = 1;
/// A line under a token is as bad as being this far from the preferred place, in percent of a wire.
const TOKEN_ON_LINE_COST: i32 = 15;
/// How much of its arrow is solid at most while a message is on its way. Wherever its label has
/// found room, some dashes must show that it has not arrived.
const SOLID_PERCENT_MAX: i32 = 60;

/// The label or the token of a message.
struct WireMark {
    /// The index of the message.
    index: usize,
    /// How far along its wire it is.
    percent: i32,
    drawing: Group,
}

impl Placer<'_> {
    /// Draws all messages, and returns whether a label shows the reason for the moment's refusal.
    pub(super) fn place_messages(&mut self, wires: &[Polyline]) -> bool {
        let flights = self.moment.flights;
        let mut groups = self.group_copies();
        let mut labels = BTreeMap::new();

        let with_reason = self.place_label_with_reason(wires);
        let is_reason_shown = with_reason.is_some();
        let leading_refusal = with_reason
            .as_ref()
            .map(|label| label.index)
            .filter(|index| flights[*index].is_refusal);
        if let Some(label) = with_reason {
            groups.retain(|copies| !copies.contains(&label.index));
            labels.insert(label.index, label);
        }

        if self.picture.is_scripted() {
            for label in self.place_stacked_labels(&mut groups, wires) {
                labels.insert(label.index, label);
            }
        }
        for copies in &groups {
            if let Some(label) = self.place_label(copies, None, wires) {
                labels.insert(label.index, label);
            } else {
                let copies: Vec<&Flight> = copies.iter().map(|index| &flights[*index]).collect();
                self.add_message_note(&copies, &copies[0].resting_label());
            }
        }

        for copies in &groups {
            if let Some(label) = self.label_lost_twin(copies, &labels, wires) {
                labels.insert(label.index, label);
            }
        }

        self.draw_messages(wires, labels, leading_refusal);
        is_reason_shown
    }

    /// Gives the second of two lost copies a label like the first, if its wire has room for one.
    /// A bare cross would look like another kind of loss.
    fn label_lost_twin(
        &mut self,
        copies: &[usize],
        labels: &BTreeMap<usize, WireMark>,
        wires: &[Polyline],
    ) -> Option<WireMark> {
        let &[first, second] = copies else {
            return None;
        };
        let twin = if labels.contains_key(&first) {
            second
        } else {
            first
        };
        let flight = &self.moment.flights[twin];
        if flight.status != FlightStatus::Lost {
            return None;
        }

        let text = flight.resting_label();
        let place = self.find_label(self.pill(&text, None), &[twin], wires)?;
        let is_on_wire = polyline::crosses(&wires[twin], place.area);
        if !is_on_wire || self.occupied.count_lines(place.area) > 1 {
            return None;
        }
        self.place_label(&[twin], None, wires)
    }

    fn pill<'t>(&self, text: &'t str, reason: Option<&'t str>) -> Pill<'t> {
        Pill {
            text,
            n_lines: 1,
            reason,
            font: self.layout.font(),
        }
    }

    /// Lists the indices of the messages that share each label.
    fn group_copies(&self) -> Vec<Vec<usize>> {
        let flights = self.moment.flights;
        let mut groups: Vec<Vec<usize>> = Vec::new();
        for (index, flight) in flights.iter().enumerate() {
            if flight.weight == Weight::Aside || flight.label.is_empty() || self.is_cross(index) {
                continue;
            }

            // Messages that readers have to pick among need labels of their own.
            let is_choice = flight.status == FlightStatus::Held
                || (self.picture.is_exercise() && flight.status == FlightStatus::InFlight);
            // Different services may be on opposite sides, so they share no label.
            let roles = |flight: &Flight| (flight.from.role, flight.to.role);
            let group = groups.iter_mut().find(|copies| {
                let first = &flights[copies[0]];
                let is_by_role = self.picture.shows_system() || first.is_channel();
                are_copies(first, flight)
                    && self.is_on_shared_wire(copies[0]) == self.is_on_shared_wire(index)
                    && first.is_channel() == flight.is_channel()
                    && (!is_by_role || roles(first) == roles(flight))
            });
            match group {
                Some(copies) if !is_choice => copies.push(index),
                _ => groups.push(vec![index]),
            }
        }
        groups
    }

    /// Returns whether a message is on its way beside another. Unless the label of its copy is in
    /// such a place, too, it would be taken for a second one of that other kind.
    fn is_on_shared_wire(&self, index: usize) -> bool {
        let flights = self.moment.flights;
        let arrows = flights.iter().filter(|other| other.weight != Weight::Aside);
        let on_wire = arrows.filter(|other| other.has_same_way(&flights[index]));
        !flights[index].status.is_at_receiver() && on_wire.count() > 1
    }

    /// Returns whether a message is a lost copy on an arc, for which the label of another copy
    /// speaks. Nested arcs have no room for two labels, so it only ends in a cross.
    pub(super) fn is_cross(&self, index: usize) -> bool {
        let flights = self.moment.flights;
        let flight = &flights[index];
        let span = |flight: &Flight| flight.from.number.abs_diff(flight.to.number);
        let speaks_for_it = |other: &Flight| {
            (other.status != FlightStatus::Lost || span(other) > span(flight))
                && other.weight != Weight::Aside
                && other.from == flight.from
                && other.label == flight.label
        };
        flight.status == FlightStatus::Lost
            && self.is_on_arc(index)
            && flights.iter().any(speaks_for_it)
    }

    /// Places the label that has the reason for a refusal: that of the reply, or else that of the
    /// message which is refused.
    fn place_label_with_reason(&mut self, wires: &[Polyline]) -> Option<WireMark> {
        // In a game, the player shows buttons instead of labels.
        if !self.picture.traffic().queued_labels.is_empty() {
            return None;
        }

        let reason = self.moment.overlay.reason.as_ref()?;
        let flights = self.moment.flights;
        let index = reason.messages.iter().find_map(|id| {
            flights.iter().position(|flight| {
                flight.weight != Weight::Aside
                    && flight.origin.is_some_and(|origin| origin.id == *id)
            })
        })?;
        self.place_label(&[index], Some(&reason.text), wires)
    }

    /// Reserves and draws the label that some copies share, if it has room.
    fn place_label(
        &mut self,
        copies: &[usize],
        reason: Option<&str>,
        wires: &[Polyline],
    ) -> Option<WireMark> {
        let text = self.moment.flights[copies[0]].resting_label();
        self.place_pill(self.pill(&text, reason), copies, wires)
    }

    /// Gives the messages that take the same way one label, with a line for each, and removes them
    /// from `groups`. Few wires are long enough for several labels.
    fn place_stacked_labels(
        &mut self,
        groups: &mut Vec<Vec<usize>>,
        wires: &[Polyline],
    ) -> Vec<WireMark> {
        let flights = self.moment.flights;
        let mut stacks: BTreeMap<Vec<_>, Vec<Vec<usize>>> = BTreeMap::new();
        for copies in groups.iter() {
            // A message that is still on its way rests where its own label is.
            if matches!(
                flights[copies[0]].status,
                FlightStatus::Arrived | FlightStatus::Lost
            ) {
                let ways = copies
                    .iter()
                    .map(|&index| (flights[index].from, flights[index].to));
                stacks
                    .entry(ways.collect())
                    .or_default()
                    .push(copies.clone());
            }
        }

        let mut labels = Vec::new();
        for stack in stacks.values().filter(|stack| stack.len() > 1) {
            let lines = stack
                .iter()
                .map(|copies| flights[copies[0]].resting_label());
            let text = lines.collect::<Vec<_>>().join("\n");
            // The label only looks lost if all of its messages are.
            let arrived = stack
                .iter()
                .find(|copies| flights[copies[0]].status.is_at_receiver());
            let copies = arrived.unwrap_or(&stack[0]);
            if let Some(label) = self.place_pill(self.pill(&text, None), copies, wires) {
                labels.push(label);
                groups.retain(|copies| !stack.contains(copies));
            }
        }
        labels
    }

    fn place_pill(
        &mut self,
        mut pill: Pill<'_>,
        copies: &[usize],
        wires: &[Polyline],
    ) -> Option<WireMark> {
        let place = self.find_label(pill, copies, wires)?;
        self.occupied.add(place.area, ItemKind::Plate, pill.text);

        pill.n_lines = place.form.n_lines;
        Some(WireMark {
            index: place.index,
            percent: place.percent,
            drawing: pill.draw(place.area.centre(), place.form.scale_percent),
        })
    }

    /// Draws the arrows, and on top of them the labels and tokens. If one refusal has its reason
    /// written on it, no other is red.
    fn draw_messages(
        &mut self,
        wires: &[Polyline],
        mut labels: BTreeMap<usize, WireMark>,
        leading_refusal: Option<usize>,
    ) {
        let flights = self.moment.flights;
        if flights.is_empty() {
            return;
        }

        let texts = self.occupied.list_bare_texts();
        let rests = labels
            .values()
            .map(|it| (it.index, point_at(&wires[it.index], it.percent)));
        let rests = Vec::from_iter(rests);
        let mut trails = Group::new();
        let mut marks = Group::new();
        for (index, flight) in flights.iter().enumerate() {
            let mut mark = labels.remove(&index);
            // In a label that it shares with one that arrives, a lost message has its own cross.
            let arrives_instead =
                |other: &Flight| other.has_same_way(flight) && other.status.is_at_receiver();
            let is_unmarked_loss = flight.status == FlightStatus::Lost && mark.is_none();
            if self.picture.is_scripted() && is_unmarked_loss && flights.iter().any(arrives_instead)
            {
                continue;
            }

            // A message that has not arrived has come as far as its label or its token.
            let mut percent = 100;
            if !flight.status.is_at_receiver() {
                mark = mark.or_else(|| self.place_token(index, wires, &rests));
                percent = mark.as_ref().map_or(MIDDLE_PERCENT, |mark| mark.percent);
            }
            if flight.status.is_on_its_way() {
                percent = percent.min(SOLID_PERCENT_MAX);
            }

            let is_outshone =
                flight.is_refusal && leading_refusal.is_some_and(|lead| lead != index);
            let quiet = is_outshone.then(|| Flight {
                is_refusal: false,
                ..flight.clone()
            });
            let styled = quiet.as_ref().unwrap_or(flight);
            let style = |group| with_style(group, self.picture, self.drawing.looks(), styled);
            let has_arrow = |it: &Flight| it.status.is_on_its_way() && it.weight != Weight::Aside;
            let is_ahead = |other: &Flight| other.has_same_way(flight) && has_arrow(other);
            let trail = if has_arrow(flight) && flights[..index].iter().any(is_ahead) {
                draw_trail_behind(&wires[index], percent, flight, &texts)
            } else {
                draw_trail(&wires[index], percent, flight, &texts, self.font_size)
            };
            let ends = [flight.from, flight.to].map(|actor| self.picture.cast().actor_name(actor));
            trails = trails.add(style(trail).set("data-between", ends.join(", ")));
            if let Some(mark) = mark {
                marks = marks.add(self.identify(style(mark.drawing), flight));
            }
        }

        self.add(Layer::Messages, trails);
        self.add(Layer::Messages, marks.set("stroke", "none"));
    }

    /// Puts the token of a message on its wire. If texts take all of that, the arrow has to do.
    /// `rests` has the points at which the messages with labels are.
    fn place_token(
        &mut self,
        index: usize,
        wires: &[Polyline],
        rests: &[(usize, Point)],
    ) -> Option<WireMark> {
        let wire = &wires[index];
        let size = token_size(self.font_size);
        let area_at = |percent| Rect::from_centre(point_at(wire, percent), size);
        let percents = (1..100 / TOKEN_STEP_PERCENT).map(|step| step * TOKEN_STEP_PERCENT);

        // On a line that it shares with a copy, it stays behind that copy's label.
        let flights = self.moment.flights;
        let shared = rests.iter().find(|(other, rest)| {
            are_copies(&flights[*other], &flights[index])
                && polyline::crosses(wire, Rect::from_point(*rest).grown(LABEL_GAP))
        });
        let limit = shared.and_then(|(_, rest)| {
            let distance = |percent: &i32| point_at(wire, *percent).distance_to(*rest);
            percents.clone().min_by_key(distance)
        });
        let preferred = limit.unwrap_or_else(|| self.preferred_percent(index));

        let percents = percents.filter(|percent| *percent <= limit.unwrap_or(100));
        let candidates = percents.filter(|percent| !self.occupied.covers_text(area_at(*percent)));
        let percent = candidates.min_by_key(|&percent| {
            let area = area_at(percent);
            let is_blocked = !self.occupied.is_free(area, TOKEN_GAP);
            let line_cost = TOKEN_ON_LINE_COST * self.occupied.count_lines(area);
            (is_blocked, (percent - preferred).abs() + line_cost)
        })?;
        let area = area_at(percent);
        self.occupied.add(area, ItemKind::Shape, "");

        // On a wire without an arrowhead, the token shows the direction.
        let flight = &self.moment.flights[index];
        let ahead = point_at(wire, percent + TOKEN_STEP_PERCENT);
        let behind = point_at(wire, percent - TOKEN_STEP_PERCENT);
        let direction = (flight.weight == Weight::Aside).then_some(ahead - behind);
        let token = draw_token(flight, direction, self.font_size);
        Some(WireMark {
            index,
            percent,
            drawing: token.set("transform", area.centre().to_svg_translate()),
        })
    }

    /// Adds the attributes by which scripts find a message.
    fn identify(&self, mark: Group, flight: &Flight) -> Group {
        let mark = mark.set("data-state", flight.status.name());
        let Some(origin) = flight.origin else {
            return mark;
        };
        let kind = self.picture.traffic().kinds.get(&origin.name);
        mark.set("data-message", kind.map_or("", String::as_str))
            .set("data-from", self.picture.cast().actor_name(flight.from))
            .set("data-to", self.picture.cast().actor_name(flight.to))
            .set("data-nth", origin.nth)
    }
}

/// Returns whether two messages are copies of a broadcast, or equal messages to one actor.
fn are_copies(one: &Flight, other: &Flight) -> bool {
    let is_lost = |flight: &Flight| flight.status == FlightStatus::Lost;
    let share_one_end = (one.from == other.from) != (one.to == other.to);
    share_one_end && one.label == other.label && is_lost(one) == is_lost(other)
}
