//! Places the messages of a frame. Each is an arrow, and has a label on its wire or right beside
//! it. Copies share one label, and those that are still on their way are tokens.

use crate::draw::connection::measure_message_pill;
use crate::draw::geometry::{Point, Rect, Size, point};
use crate::draw::messages::{draw_message_pill, draw_token, draw_trail, token_size, with_style};
use crate::draw::place::occupied::Kind;
use crate::draw::place::placer::{Layer, Placer};
use crate::draw::polyline::{self, Polyline, point_at};
use crate::scene::picture::flight::{Flight, FlightStatus, Weight};
use svg::node::element::Group;

/// The number of steps from one end of a wire to the other.
const STEPS: i32 = 20;
/// The gap between a label and the wire beside it, and that to other things.
const WIRE_GAP: i32 = 8;
const GAP: i32 = 3;
/// The sizes of labels in percent, with their costs. It costs 2 to be off by 1 % of a wire.
const SCALES: [(i32, i32); 3] = [(112, 0), (100, 120), (85, 700)];
/// What it costs to take one more line, to leave the wire, and to be a step further from it.
const WRAPS: i32 = 200;
const LEAVES: i32 = 160;
const STRAYS: i32 = 900;
/// What it costs to hide all of a wire, its arrowhead, another wire, and the edge of a panel.
const HIDES: i32 = 1800;
const HIDES_HEAD: i32 = 500;
const HIDES_OTHER: i32 = 700;
const STRADDLES: i32 = 260;

/// The place of a label.
#[derive(Clone, Copy)]
struct Label {
    /// The index of the message on whose wire it is.
    index: usize,
    /// How far along that wire, in percent.
    percent: i32,
    area: Rect,
    scale: i32,
    n_lines: usize,
}

impl Placer<'_> {
    pub(super) fn place_messages(&mut self, wires: &[Polyline]) {
        let flights = self.moment.flights;
        let mut marks: Vec<Option<(i32, Group)>> = vec![None; flights.len()];
        let groups = self.group_copies();
        for copies in &groups {
            let flight = &flights[copies[0]];
            let text = match flight.status {
                FlightStatus::Lost => format!("✕\u{a0}{}", flight.label),
                _ => flight.label.clone(),
            };
            let may_be_large = groups.len() <= 2 && !self.arrangement.is_tall;
            let Some(label) = self.find_label(&text, copies, wires, may_be_large) else {
                self.add_message_note(
                    &Vec::from_iter(copies.iter().map(|it| &flights[*it])),
                    &text,
                );
                continue;
            };
            self.occupied.add(label.area, Kind::Plate, &text);
            let pill =
                draw_message_pill(&text, label.area, label.scale, label.n_lines, self.letter);
            marks[label.index] = Some((label.percent, pill));
        }

        let texts = self.occupied.list_bare_texts();
        let (mut trails, mut pills) = (Group::new(), Group::new());
        for (index, (flight, mark)) in flights.iter().zip(marks).enumerate() {
            let needs_token = !flight.status.is_at_receiver();
            let mark = mark.or_else(|| needs_token.then(|| self.place_token(index, wires)));
            let percent = mark.as_ref().filter(|_| needs_token).map_or(100, |it| it.0);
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
        let kind = self.picture.traffic.kind(origin.name);
        mark.set("data-message", kind.map_or("", |it| &it.name))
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
        text: &str,
        copies: &[usize],
        wires: &[Polyline],
        may_be_large: bool,
    ) -> Option<Label> {
        let samples: Vec<Vec<Point>> = copies.iter().map(|it| sample(&wires[*it])).collect();
        let size_in = |n_lines| measure_message_pill(text, self.arrangement.font, n_lines);
        let mut best: Option<(i32, Label)> = None;
        let scales = SCALES.iter().skip(usize::from(!may_be_large));
        for (&(scale, scale_cost), n_lines) in scales.flat_map(|it| [(it, 1), (it, 2)]) {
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
                    let cost = cost + self.cost_of_covering(area, points, &wires[index]);
                    if cost < enough {
                        let label = Label {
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
        HIDES * (n_hidden - STEPS * 3 / 10).max(0) / STEPS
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

    /// Puts the token of a message on its wire, and returns the percentage at which it is.
    fn place_token(&mut self, index: usize, wires: &[Polyline]) -> (i32, Group) {
        let size = token_size(self.letter);
        let area = |percent| Rect::from_centre(point_at(&wires[index], percent), size);
        let preferred = self.preferred_percent(index);
        let cost = |percent: &i32| {
            let (area, off) = (area(*percent), (percent - preferred).abs());
            let n_lines = self.occupied.count_lines(area, false);
            (!self.occupied.is_free(area, 1), off + 15 * n_lines)
        };
        let percent = (10..=90).step_by(5).min_by_key(cost).unwrap_or(preferred);
        self.occupied.add(area(percent), Kind::Shape, "");
        let token = draw_token(self.picture, &self.moment.flights[index], self.letter);
        let place = area(percent).centre().to_svg_translate();
        (percent, token.set("transform", place))
    }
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
