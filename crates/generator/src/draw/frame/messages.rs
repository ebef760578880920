//! Places the messages of a frame. Each is an arrow, and has a label on its wire or right beside
//! it. Copies share one label, and those that are still on their way are tokens.

use crate::draw::frame::occupied::ItemKind;
use crate::draw::frame::placer::{Layer, Placer};
use crate::draw::geometry::polyline::{self, Polyline, point_at};
use crate::draw::geometry::{Point, Rect, Size, point};
use crate::draw::parts::messages::{Pill, draw_token, draw_trail, token_size, with_style};
use crate::scene::picture::flight::{Flight, FlightStatus, Weight};
use svg::node::element::Group;

/// The number of steps from one end of a wire to the other.
const STEPS: i32 = 20;
/// The gap between a label and the wire beside it, and that to other things.
const WIRE_GAP: i32 = 8;
const GAP: i32 = 3;
/// The sizes of labels in percent, with their costs. It costs 2 to be off by 1 % of a wire.
const SCALES: [(i32, i32); 2] = [(100, 0), (86, 500)];
/// What it costs to take one more line, to leave the wire, and to be a step further from it.
const WRAPS: i32 = 200;
const LEAVES: i32 = 420;
const STRAYS: i32 = 900;
/// What it costs to hide all of a wire, its arrowhead, another wire, and the edge of a panel.
const HIDES: i32 = 1800;
const HIDES_HEAD: i32 = 500;
const HIDES_OTHER: i32 = 600;
const STRADDLES: i32 = 260;

/// What it costs to hide the wire of a copy, and to stand next to an actor that takes no part.
const HIDES_COPY: i32 = 60;
const MISLEADS: i32 = 500;

/// The place of a label.
#[derive(Clone, Copy)]
struct LabelPlace {
    /// The index of the message on whose wire it is.
    index: usize,
    /// How far along that wire, in percent.
    percent: i32,
    area: Rect,
    scale: i32,
    n_lines: usize,
}

impl Placer<'_> {
    /// Returns whether a label has the reason for the refusal of the moment.
    pub(super) fn place_messages(&mut self, wires: &[Polyline]) -> bool {
        let flights = self.moment.flights;
        let mut marks: Vec<Option<(i32, Group)>> = vec![None; flights.len()];
        let mut groups = self.group_copies();

        let explained = self.place_explained_label(wires);
        let has_comparison = explained.is_some();
        if let Some((label, pill)) = explained {
            marks[label.index] = Some((label.percent, pill));
            groups.retain(|copies| !copies.contains(&label.index));
        }
        for copies in groups {
            if let Some((label, pill)) = self.place_label(&copies, None, wires) {
                marks[label.index] = Some((label.percent, pill));
            } else {
                let copies: Vec<&Flight> = copies.iter().map(|index| &flights[*index]).collect();
                self.add_message_note(&copies, &text_of(copies[0]));
            }
        }

        self.draw_messages(wires, marks);
        has_comparison
    }

    /// Places the label that has the reason for a refusal: that of the reply, or else that of the
    /// message which is refused.
    fn place_explained_label(&mut self, wires: &[Polyline]) -> Option<(LabelPlace, Group)> {
        // In a game, the player shows buttons instead of labels.
        if !self.picture.traffic.queued_labels.is_empty() {
            return None;
        }
        let (reason, flights) = (self.moment.overlay.reason.as_ref()?, self.moment.flights);
        let index = reason.messages.iter().find_map(|id| {
            flights.iter().position(|flight| {
                flight.weight != Weight::Aside
                    && flight.origin.is_some_and(|origin| origin.id == *id)
            })
        })?;
        self.place_label(
            &[index],
            Some(&reason.below_label(&flights[index].label)),
            wires,
        )
    }

    fn place_label(
        &mut self,
        copies: &[usize],
        reason: Option<&str>,
        wires: &[Polyline],
    ) -> Option<(LabelPlace, Group)> {
        let text = text_of(&self.moment.flights[copies[0]]);
        let mut pill = Pill {
            text: &text,
            n_lines: 1,
            reason,
            font: self.layout.font,
        };
        let label = self.find_label(pill, copies, wires)?;
        self.occupied.add(label.area, ItemKind::Plate, &text);
        pill.n_lines = label.n_lines;
        Some((label, pill.draw(label.area.centre(), label.scale)))
    }

    /// Draws the arrows. `marks` has each label, with the percentage of its wire at which it is.
    fn draw_messages(&mut self, wires: &[Polyline], marks: Vec<Option<(i32, Group)>>) {
        let flights = self.moment.flights;
        let texts = self.occupied.list_bare_texts();
        let (mut trails, mut pills) = (Group::new(), Group::new());
        for (index, (flight, mark)) in flights.iter().zip(marks).enumerate() {
            let needs_token = !flight.status.is_at_receiver();
            let mark = mark.or_else(|| needs_token.then(|| self.place_token(index, wires))?);
            let percent = mark
                .as_ref()
                .filter(|_| needs_token)
                .map_or(if needs_token { 50 } else { 100 }, |(percent, _)| *percent);
            let style = |group| with_style(group, self.picture, self.looks, flight);
            let trail = draw_trail(&wires[index], percent, flight, &texts, self.letter);
            let ends = [flight.from, flight.to].map(|it| self.picture.cast.actor_name(it));
            trails = trails.add(style(trail).set("data-between", ends.join(", ")));
            if let Some((_, mark)) = mark {
                pills = pills.add(self.identify(style(mark), flight));
            }
        }
        if !flights.is_empty() {
            self.add(Layer::Messages, trails);
            self.add(Layer::Messages, pills.set("stroke", "none"));
        }
    }

    /// Adds the attributes by which scripts find a message.
    fn identify(&self, mark: Group, flight: &Flight) -> Group {
        let mark = mark.set("data-state", flight.status.name());
        let Some(origin) = flight.origin else {
            return mark;
        };
        let kind = self.picture.traffic.kinds.get(&origin.name);
        mark.set("data-message", kind.map_or("", String::as_str))
            .set("data-from", self.picture.cast.actor_name(flight.from))
            .set("data-to", self.picture.cast.actor_name(flight.to))
            .set("data-nth", origin.nth)
    }

    /// Lists the indices of the messages that share each label: the copies of a broadcast, and
    /// equal messages to one actor. Those that readers have to pick among share none.
    fn group_copies(&self) -> Vec<Vec<usize>> {
        let flights = self.moment.flights;
        let mut groups: Vec<Vec<usize>> = Vec::new();
        for (index, flight) in flights.iter().enumerate() {
            let is_picked = flight.status == FlightStatus::Held
                || self.picture.options.is_exercise && flight.status == FlightStatus::InFlight;
            let is_copy = |other: &Flight| {
                let is_lost = |it: &Flight| it.status == FlightStatus::Lost;
                (is_lost(other), &other.label) == (is_lost(flight), &flight.label)
                    && (other.from == flight.from) != (other.to == flight.to)
            };
            let copies = groups.iter_mut().find(|it| is_copy(&flights[it[0]]));
            match copies.filter(|_| !is_picked) {
                _ if flight.weight == Weight::Aside || flight.label.is_empty() => {}
                Some(copies) => copies.push(index),
                None => groups.push(vec![index]),
            }
        }
        groups
    }

    /// Returns the percentage of its wire at which a message would rest if it were alone.
    fn preferred_percent(&self, index: usize) -> i32 {
        let flights = self.moment.flights;
        let own = &flights[index];
        let count = |others: &[Flight], is: &dyn Fn(bool, bool) -> bool| -> i32 {
            let is = |it: &Flight| is(it.from == own.from, it.to == own.to);
            others.iter().map(|it| i32::from(is(it))).sum()
        };
        // On one wire, an earlier message has come further.
        let [n_later, n_all] = [&flights[index..], flights].map(|it| count(it, &|a, b| a && b));
        match own.status {
            _ if n_all > 1 => 100 * n_later / (n_all + 1),
            FlightStatus::Lost if self.moment.overlay.partition.is_some() => 80,
            // It keeps away from an end that it shares with others.
            _ if own.from.role == own.to.role => 50,
            _ if count(flights, &|from, to| from && !to) > 0 => 65,
            _ if count(flights, &|from, to| to && !from) > 0 => 35,
            _ => 50,
        }
    }

    /// Finds the cheapest place for the label of some copies.
    fn find_label(
        &self,
        pill: Pill<'_>,
        copies: &[usize],
        wires: &[Polyline],
    ) -> Option<LabelPlace> {
        let samples: Vec<Vec<Point>> = copies.iter().map(|it| sample(&wires[*it])).collect();
        let size_in = |n_lines| Pill { n_lines, ..pill }.size();
        // A label with a reason also speaks for the message that is refused.
        let related: Vec<usize> = match pill.reason {
            Some(_) => (0..wires.len()).collect(),
            None => copies.to_vec(),
        };
        let mut best: Option<(i32, LabelPlace)> = None;
        for (&(scale, scale_cost), n_lines) in SCALES.iter().flat_map(|it| [(it, 1), (it, 2)]) {
            let is_wrapped = n_lines == 2;
            if is_wrapped && size_in(2) == size_in(1) {
                continue;
            }
            let size = size_in(n_lines).scaled(scale);
            for (&index, points) in copies.iter().zip(&samples) {
                let preferred = self.preferred_percent(index);
                // The label belongs to the copy that has come furthest.
                let has_arrived = self.moment.flights[index].status.is_at_receiver();
                let least =
                    scale_cost + WRAPS * i32::from(is_wrapped) - WRAPS * i32::from(has_arrived);
                for (step, shift, cost) in list_offsets(points, size) {
                    let percent = 100 * i32::try_from(step).unwrap_or(0) / STEPS;
                    let cost = least + cost + 2 * (percent - preferred).abs();
                    let area = Rect::from_centre(points[step].plus(shift), size);
                    let enough = best.map_or(i32::MAX, |it| it.0);
                    if cost >= enough || !self.occupied.is_free(area, GAP) {
                        continue;
                    }
                    let cost = cost + self.cost_of_covering(area, points, &wires[index])
                        - (HIDES_OTHER - HIDES_COPY) * count_crossing(&related, index, wires, area)
                        + MISLEADS
                            * i32::from(
                                shift != point(0, 0) && self.is_near_bystander(area, index),
                            );
                    if cost < enough {
                        let label = LabelPlace {
                            index,
                            percent,
                            area,
                            scale,
                            n_lines,
                        };
                        best = Some((cost, label));
                    }
                }
            }
        }
        best.map(|it| it.1)
    }

    /// Returns what it costs that a label hides a part of its own wire, or of other lines.
    fn cost_of_covering(&self, area: Rect, points: &[Point], wire: &[Point]) -> i32 {
        let covers = |it: &Point, gap| area.overlaps(Rect::from_centre(*it, Size::ZERO), gap);
        let n_hidden: i32 = points.iter().map(|it| i32::from(covers(it, GAP))).sum();
        let is_on_wire = polyline::crosses(wire, area);
        let n_others = self.occupied.count_lines(area, false) - i32::from(is_on_wire);
        HIDES * (n_hidden - STEPS * 6 / 10).max(0) / STEPS
            + HIDES_HEAD
                * i32::from(covers(
                    &wire[wire.len() - 1],
                    if is_on_wire { self.letter } else { WIRE_GAP },
                ))
            + HIDES_OTHER * n_others.max(0)
            + STRADDLES * i32::from(self.occupied.is_on_edge(area))
            + STRADDLES
                * i32::from((self.occupied.backgrounds.iter()).any(|it| it.overlaps(area, 0)))
    }

    fn is_near_bystander(&self, area: Rect, index: usize) -> bool {
        let Flight { from, to, .. } = self.moment.flights[index];
        let mut others = self
            .layout
            .actor_rects
            .iter()
            .filter(|(actor, _)| ![from, to].contains(actor));
        others.any(|(_, rect)| rect.overlaps(area, self.letter))
    }

    /// Puts the token of a message on its wire, and returns the percentage at which it is. If
    /// texts take all of that wire, the arrow has to do.
    fn place_token(&mut self, index: usize, wires: &[Polyline]) -> Option<(i32, Group)> {
        let size = token_size(self.letter);
        let area = |percent| Rect::from_centre(point_at(&wires[index], percent), size);
        let preferred = self.preferred_percent(index);
        let cost = |percent: &i32| {
            let (area, off) = (area(*percent), (percent - preferred).abs());
            let n_lines = self.occupied.count_lines(area, false);
            (!self.occupied.is_free(area, 1), off + 15 * n_lines)
        };
        let clear = (5..=95)
            .step_by(5)
            .filter(|percent| !self.occupied.covers_text(area(*percent)));
        let percent = clear.min_by_key(cost)?;
        self.occupied.add(area(percent), ItemKind::Shape, "");
        let direction =
            point_at(&wires[index], percent + 5).minus(point_at(&wires[index], percent - 5));
        let flight = &self.moment.flights[index];
        let token = draw_token(
            flight,
            (flight.weight == Weight::Aside).then_some(direction),
            self.letter,
        );
        let place = area(percent).centre().to_svg_translate();
        Some((percent, token.set("transform", place)))
    }
}

/// Counts the wires with these indices that pass through an area, apart from its `own`.
fn count_crossing(indices: &[usize], own: usize, wires: &[Polyline], area: Rect) -> i32 {
    let others = indices.iter().filter(|index| **index != own);
    others
        .map(|index| i32::from(polyline::crosses(&wires[*index], area)))
        .sum()
}

fn text_of(flight: &Flight) -> String {
    if flight.status == FlightStatus::Lost {
        return format!("✕\u{a0}{}", flight.label);
    }
    flight.label.clone()
}

fn sample(wire: &[Point]) -> Vec<Point> {
    let percents = (0..=STEPS).map(|it| 100 * it / STEPS);
    percents.map(|it| point_at(wire, it)).collect()
}

/// Lists the places for a label: the index of a point of its wire, the way from there, and the
/// cost. Beside the wire, it stands at a right angle to it, and above it rather than below.
fn list_offsets(points: &[Point], size: Size) -> impl Iterator<Item = (usize, Point, i32)> {
    (1..points.len() - 1).flat_map(move |step| {
        let along = points[step + 1].minus(points[step - 1]);
        let length = along.distance_to(point(0, 0)).max(1) * if along.x < 0 { -1 } else { 1 };
        let reach = (along.y.abs() * size.width + along.x.abs() * size.height) / (2 * length.abs());
        let beside = |side: i32, gap: i32| {
            let far = side * (reach + gap);
            point(along.y * far / length, -along.x * far / length)
        };
        [
            (step, point(0, 0), 0),
            (step, beside(1, WIRE_GAP), LEAVES),
            (step, beside(-1, WIRE_GAP), LEAVES + 10),
            (step, beside(1, size.height * 2 / 3), STRAYS),
            (step, beside(-1, size.height * 2 / 3), STRAYS),
        ]
    })
}
