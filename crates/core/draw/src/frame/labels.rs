//! Finds the place for the label of a message.
//!
//! The search tries every form of the label at evenly spaced points of each copy's wire, both on
//! the wire and beside it. Each flaw of a place has a cost, and the cheapest free place wins; among
//! equals, the first. Labels are placed greedily: none moves to make room for a later one.

use crate::frame::placer::Placer;
use crate::geometry::polyline::{self, Polyline, point_at};
use crate::geometry::{ORIGIN, Point, Rect, Size, point};
use crate::number::{Percent, count_to_i32};
use crate::parts::messages::Pill;
use scene::appearance::flight::{Flight, FlightStatus};

/// The number of steps from one end of a wire to the other.
pub(super) const WIRE_STEPS: i32 = 20;
/// The number of those steps that a label may hide at no cost.
const FREELY_HIDDEN_STEPS: i32 = 12;
/// The gap between a label and other things.
pub(super) const LABEL_GAP: i32 = 3;
/// The gap between a label and the wire beside it.
const WIRE_GAP: i32 = 8;
/// The size of a label that is shrunk to fit.
const SHRUNK_PERCENT: Percent = Percent(86);

// The places at which messages rest, in percent of their wires.
const NEAR_SENDER_PERCENT: i32 = 35;
pub(super) const MIDDLE_PERCENT: i32 = 50;
const NEAR_RECEIVER_PERCENT: i32 = 65;
const NEAR_WALL_PERCENT: i32 = 80;
const PAST_BYSTANDERS_PERCENT: i32 = 80;

/// What each flaw of a label costs. Only the ratios matter.
mod cost {
    /// For each percent of the wire between the label and its preferred place.
    pub(crate) const DISPLACED: i32 = 2;
    /// The same for a lost message, if it would seem to be meant for an actor that it passes.
    pub(crate) const DISPLACED_TO_BYSTANDER: i32 = 30;
    pub(crate) const SHRUNK: i32 = 500;
    pub(crate) const WRAPPED: i32 = 200;
    /// A bonus, because a label belongs to the copy that has come furthest.
    pub(crate) const ARRIVED: i32 = -200;

    pub(crate) const ABOVE_WIRE: i32 = 420;
    pub(crate) const BELOW_WIRE: i32 = 430;
    pub(crate) const FAR_FROM_WIRE: i32 = 900;
    /// For standing off the wire, next to an actor that takes no part.
    pub(crate) const NEAR_BYSTANDER: i32 = 500;
    /// For standing off the wire, about as near to the arrow of another message.
    pub(crate) const NEAR_OTHER_ARROW: i32 = 700;
    /// For standing off the wire, with the arrow of another message in between.
    pub(crate) const BEHIND_OTHER_ARROW: i32 = 3000;
    /// For standing off the wire, on an idle one.
    pub(crate) const ON_IDLE_WIRE: i32 = 400;
    /// For hanging on the wire by one end, like a flag.
    pub(crate) const OFF_CENTRE: i32 = 300;
    pub(crate) const BEYOND_OTHER_LABEL: i32 = 2500;

    /// For the length of a whole wire; a part costs its share.
    pub(crate) const HIDES_OWN_WIRE: i32 = 1800;
    /// Without its bend, the two ends of a short arc do not look like one arrow.
    pub(crate) const HIDES_SHORT_ARC: i32 = 480;
    /// For covering or crowding the point at which an arc leaves its sender.
    pub(crate) const HIDES_START_OF_ARC: i32 = 300;
    pub(crate) const HIDES_ARROWHEAD: i32 = 500;
    pub(crate) const HIDES_OTHER_LINE: i32 = 900;
    /// Where the wires between peers cross, a label would look like one more of them.
    pub(crate) const HIDES_CROSSING: i32 = 150;
    /// For reaching in between two cards of a lane.
    pub(crate) const BETWEEN_CARDS: i32 = 150;
    pub(crate) const HIDES_PANEL_EDGE: i32 = 260;
    pub(crate) const HIDES_BACKGROUND: i32 = 260;
}

/// The place of a label.
pub(super) struct LabelPlace {
    /// The index of the message on whose wire it is.
    pub index: usize,
    /// How far along that wire it is.
    pub percent: i32,
    pub area: Rect,
    pub form: PillForm,
}

/// One way to write a label.
#[derive(Clone, Copy)]
pub(super) struct PillForm {
    pub scale_percent: Percent,
    pub n_lines: usize,
    size: Size,
    cost: i32,
}

/// The wire of one of the copies that share a label.
struct SampledWire<'a> {
    /// The index of its message.
    index: usize,
    corners: &'a [Point],
    /// Evenly spaced points on it, including both ends.
    samples: Vec<Point>,
    /// The wires of its copies. Where one runs along with it, they are one line.
    copies: Vec<&'a Polyline>,
    /// The wires of the messages that it refuses, for which a label with a reason speaks, too.
    refused: Vec<&'a Polyline>,
}

/// A position on or beside a wire, which may be occupied.
struct WirePosition {
    percent: i32,
    area: Rect,
    is_beside_wire: bool,
    cost: i32,
}

impl Placer<'_> {
    /// Finds the cheapest place for the label of some copies.
    pub(super) fn find_label(
        &self,
        pill: Pill<'_>,
        copies: &[usize],
        wires: &[Polyline],
    ) -> Option<LabelPlace> {
        let flights = self.moment.flights;
        let Flight { from, to, .. } = flights[copies[0]];
        let is_answered = |index: &usize| flights[*index].from == to && flights[*index].to == from;
        let mut refused = Vec::from_iter((0..wires.len()).filter(is_answered));
        refused.retain(|_| pill.reason.is_some());
        let sample = |index: &usize| sample_wire(*index, copies, &refused, wires);
        let sampled_wires: Vec<SampledWire<'_>> = copies.iter().map(sample).collect();

        let mut best = None;
        let mut best_cost = i32::MAX;
        for form in list_pill_forms(pill) {
            for wire in &sampled_wires {
                let preferred = self.preferred_percent(wire.index);
                let cost_per_percent = if self.is_lost_on_long_arc(wire.index) {
                    cost::DISPLACED_TO_BYSTANDER
                } else {
                    cost::DISPLACED
                };
                let mut base_cost = form.cost;
                if self.moment.flights[wire.index].status.is_at_receiver() {
                    base_cost += cost::ARRIVED;
                }

                for position in self.list_positions(&wire.samples, form.size) {
                    // The costs that are quick to compute rule out most positions.
                    let displacement = (position.percent - preferred).abs();
                    let mut total = base_cost + position.cost + cost_per_percent * displacement;
                    if total >= best_cost || !self.occupied.is_free(position.area, LABEL_GAP) {
                        continue;
                    }

                    total += self.cost_of_hiding_lines(&position, wire);
                    total += self.cost_of_surroundings(&position, wire.index);
                    total += self.cost_of_ambiguity(&position, wire.corners, copies, wires);
                    if total < best_cost {
                        best_cost = total;
                        best = Some(LabelPlace {
                            index: wire.index,
                            percent: position.percent,
                            area: position.area,
                            form,
                        });
                    }
                }
            }
        }
        best.map(|place| self.move_towards_arc(place, wires))
    }

    /// Lists the positions for a label along a wire, apart from its two ends. Arrows may be
    /// crowded, so a label may also hang on one that is not level.
    fn list_positions(&self, samples: &[Point], size: Size) -> impl Iterator<Item = WirePosition> {
        let steps = 1..samples.len() - 1;
        let along = samples[samples.len() - 1] - samples[0];
        let may_hang = 3 * along.y.abs() > along.x.abs();
        let flag_steps = if may_hang { steps.clone() } else { 0..0 };
        steps
            .flat_map(move |step| positions_at_step(samples, step, size))
            .chain(flag_steps.flat_map(move |step| flags_at_step(samples, step, size)))
    }

    /// Closes the gap above or below a label that stands at a tangent, from which its arc bends
    /// away.
    fn move_towards_arc(&self, mut place: LabelPlace, wires: &[Polyline]) -> LabelPlace {
        if !self.is_on_arc(place.index) {
            return place;
        }
        let wire = &wires[place.index];
        let distance = point_at(wire, place.percent).y - place.area.y;
        for _ in 0..distance.abs() {
            let nearer = place.area.shifted(point(0, distance.signum()));
            let is_at_line = self.occupied.count_lines(nearer.grown(WIRE_GAP)) > 0;
            if is_at_line || !self.occupied.is_free(nearer, LABEL_GAP) {
                break;
            }
            place.area = nearer;
        }
        place
    }

    /// Returns the percentage of its wire at which a message rests if nothing is in its way.
    pub(super) fn preferred_percent(&self, index: usize) -> i32 {
        let flights = self.moment.flights;
        let Flight {
            from, to, status, ..
        } = flights[index];

        // Messages on one wire are evenly spaced, and an earlier one has come further.
        let shares_wire = |other: &&Flight| other.from == from && other.to == to;
        let n_on_wire = count_to_i32(flights.iter().filter(shares_wire).count());
        if n_on_wire > 1 {
            let rank = count_to_i32(flights[index..].iter().filter(shares_wire).count());
            return 100 * rank / (n_on_wire + 1);
        }

        if status == FlightStatus::Lost && self.moment.overlay.partition.is_some() {
            return NEAR_WALL_PERCENT;
        }
        if self.is_lost_on_long_arc(index) || self.is_cross(index) {
            return PAST_BYSTANDERS_PERCENT;
        }
        // Copies share the middle of a trunk, so one label there speaks for all.
        if from.role == to.role || self.layout.route(from, to).len() > 2 {
            return MIDDLE_PERCENT;
        }

        // It keeps away from an end that it shares with others.
        let shares_sender = |other: &Flight| other.from == from && other.to != to;
        let shares_receiver = |other: &Flight| other.to == to && other.from != from;
        if flights.iter().any(shares_sender) {
            NEAR_RECEIVER_PERCENT
        } else if flights.iter().any(shares_receiver) || self.is_in_upright_pair(index) {
            NEAR_SENDER_PERCENT
        } else {
            MIDDLE_PERCENT
        }
    }

    /// Returns whether a listed message and its reply run up and down. Their labels may not fit
    /// side by side, so each keeps to the end of its sender.
    fn is_in_upright_pair(&self, index: usize) -> bool {
        let flights = self.moment.flights;
        let Flight { from, to, .. } = flights[index];
        let is_reply = |other: &Flight| other.from == to && other.to == from;
        if !self.picture.is_scripted() || !flights.iter().any(is_reply) {
            return false;
        }
        let corners = self.layout.route(from, to);
        let along = corners[corners.len() - 1] - corners[0];
        along.y.abs() > along.x.abs()
    }

    pub(super) fn is_on_arc(&self, index: usize) -> bool {
        let Flight { from, to, .. } = self.moment.flights[index];
        from.role == to.role && self.layout.route(from, to).len() > 2
    }

    /// Returns whether a message is lost on an arc that passes other actors, and not at a wall.
    fn is_lost_on_long_arc(&self, index: usize) -> bool {
        let flight = &self.moment.flights[index];
        flight.status == FlightStatus::Lost
            && self.moment.overlay.partition.is_none()
            && flight.from.number.abs_diff(flight.to.number) > 1
            && self.is_on_arc(index)
    }

    /// Returns what it costs that a label hides a part of its own wire, or of other lines.
    fn cost_of_hiding_lines(&self, position: &WirePosition, wire: &SampledWire<'_>) -> i32 {
        let area = position.area;
        let hides = |place: &Point, gap| area.overlaps(Rect::from_point(*place), gap);
        let hidden = wire.samples.iter().filter(|place| hides(place, LABEL_GAP));
        let n_excess = (count_to_i32(hidden.count()) - FREELY_HIDDEN_STEPS).max(0);
        let mut total = cost::HIDES_OWN_WIRE * n_excess / WIRE_STEPS;

        let is_on_wire = polyline::crosses(wire.corners, area);
        let tip = &wire.corners[wire.corners.len() - 1];
        let tip_gap = if is_on_wire { self.font_size } else { WIRE_GAP };
        if hides(tip, tip_gap) {
            total += cost::HIDES_ARROWHEAD;
        }

        let is_short = wire.corners[0].distance_to(*tip) < area.width;
        let is_lost = self.moment.flights[wire.index].status == FlightStatus::Lost;
        if is_on_wire && is_short && !is_lost && self.is_on_arc(wire.index) {
            total += cost::HIDES_SHORT_ARC;
        }

        if hides(&wire.corners[0], WIRE_GAP) && self.is_on_arc(wire.index) {
            total += cost::HIDES_START_OF_ARC;
        }

        let spot = Rect::from_point(point_at(wire.corners, position.percent)).grown(LABEL_GAP);
        let along = wire.copies.iter().filter(|it| polyline::crosses(it, spot));
        let own = along.chain(&wire.refused);
        // Its outline would cut into a line that it only touches.
        let outline = area.grown(LABEL_GAP);
        let own = own.map(|it| &it[..]).chain([wire.corners]);
        let n_own = count_to_i32(own.filter(|it| polyline::crosses(it, outline)).count());
        let n_others = self.occupied.count_lines(outline) - n_own;
        total + cost::HIDES_OTHER_LINE * n_others.max(0)
    }

    fn cost_of_surroundings(&self, position: &WirePosition, index: usize) -> i32 {
        let area = position.area;
        let mut total = 0;
        if self.occupied.is_on_edge(area) {
            total += cost::HIDES_PANEL_EDGE;
        }
        if self.occupied.backgrounds_under(area).next().is_some() {
            total += cost::HIDES_BACKGROUND;
        }
        let Flight { from, to, .. } = self.moment.flights[index];
        let is_in_circle =
            from.role == to.role && self.layout.shapes().note_side(from.role).is_none();
        let surroundings = area.grown(self.font_size / 2);
        if is_in_circle && self.occupied.count_faint_lines(surroundings) > 1 {
            total += cost::HIDES_CROSSING;
        }
        let is_in_lane = |role| {
            let actors = self.picture.cast().actors_of_role(role);
            let lane = actors
                .map(|actor| self.layout.actor_rect(actor))
                .reduce(Rect::union);
            lane.is_some_and(|lane| lane.overlaps(area, 0))
        };
        if from.role != to.role && self.picture.cast().roles().any(is_in_lane) {
            total += cost::BETWEEN_CARDS;
        }
        if position.is_beside_wire && self.is_near_bystander(area, index) {
            total += cost::NEAR_BYSTANDER;
        }
        total
    }

    /// Returns what it costs that a label could be taken for that of another arrow.
    fn cost_of_ambiguity(
        &self,
        position: &WirePosition,
        own: &[Point],
        copies: &[usize],
        wires: &[Polyline],
    ) -> i32 {
        let area = position.area;
        let mut total = 0;
        if position.is_beside_wire && self.occupied.count_faint_lines(area) > 0 {
            total += cost::ON_IDLE_WIRE;
        }

        let is_own = |wire: &Polyline| copies.iter().any(|index| wires[*index] == *wire);
        let own_gap = gap_to_wire(area, own);
        for other in wires.iter().filter(|wire| !is_own(wire)) {
            if position.is_beside_wire && polyline::crosses(other, area.grown(own_gap - 2)) {
                total += cost::BEHIND_OTHER_ARROW;
            }
            if position.is_beside_wire && polyline::crosses(other, area.grown(WIRE_GAP)) {
                total += cost::NEAR_OTHER_ARROW;
            }
            if area.overlaps(Rect::from_point(other[other.len() - 1]), WIRE_GAP) {
                total += cost::HIDES_ARROWHEAD;
            }
        }
        total
    }

    fn is_near_bystander(&self, area: Rect, index: usize) -> bool {
        let Flight { from, to, .. } = self.moment.flights[index];
        self.layout
            .actors()
            .filter(|actor| ![from, to].contains(actor))
            .any(|actor| self.layout.actor_rect(actor).overlaps(area, self.font_size))
    }
}

/// Returns how much a label would have to grow to touch a wire, but at most its own width.
fn gap_to_wire(label: Rect, wire: &[Point]) -> i32 {
    let mut gaps = (0..label.width).step_by(2);
    gaps.find(|gap| polyline::crosses(wire, label.grown(*gap)))
        .unwrap_or(label.width)
}

fn sample_wire<'a>(
    index: usize,
    copies: &[usize],
    refused: &[usize],
    wires: &'a [Polyline],
) -> SampledWire<'a> {
    let corners = &wires[index];
    let samples = (0..=WIRE_STEPS).map(|step| point_at(corners, 100 * step / WIRE_STEPS));
    let others = copies.iter().filter(|other| **other != index);
    SampledWire {
        index,
        corners,
        samples: samples.collect(),
        copies: others.map(|other| &wires[*other]).collect(),
        refused: refused.iter().map(|other| &wires[*other]).collect(),
    }
}

/// Lists the ways to write a label, the best first.
fn list_pill_forms(pill: Pill<'_>) -> Vec<PillForm> {
    let one_line = Pill { n_lines: 1, ..pill }.size();
    let two_lines = Pill { n_lines: 2, ..pill }.size();

    let mut forms = Vec::new();
    for (scale_percent, scale_cost) in [(Percent::FULL, 0), (SHRUNK_PERCENT, cost::SHRUNK)] {
        forms.push(PillForm {
            scale_percent,
            n_lines: 1,
            size: one_line.scaled(scale_percent),
            cost: scale_cost,
        });
        if two_lines != one_line {
            forms.push(PillForm {
                scale_percent,
                n_lines: 2,
                size: two_lines.scaled(scale_percent),
                cost: scale_cost + cost::WRAPPED,
            });
        }
    }
    forms
}

/// Returns the positions to the left and right of one sample in which a label still covers it, and
/// as a last resort those beyond a label that is there already.
fn flags_at_step(samples: &[Point], step: usize, size: Size) -> [WirePosition; 6] {
    let reach = (size.width - size.height * 2 / 3).max(0) / 2;
    let beyond = size.width + size.height / 2;
    [reach, -reach, reach / 2, -reach / 2, beyond, -beyond].map(|shift| {
        let is_beside_wire = shift.abs() == beyond;
        WirePosition {
            percent: 100 * count_to_i32(step) / WIRE_STEPS,
            area: Rect::from_centre(samples[step] + point(shift, 0), size),
            is_beside_wire,
            cost: if is_beside_wire {
                cost::BEYOND_OTHER_LABEL
            } else {
                cost::OFF_CENTRE
            },
        }
    })
}

/// Returns the position on one sample of a wire, and those at a right angle to the wire there.
fn positions_at_step(samples: &[Point], step: usize, size: Size) -> [WirePosition; 6] {
    let along = samples[step + 1] - samples[step - 1];
    let length = along.distance_to(ORIGIN).max(1);
    let rightwards = if along.x < 0 { -along } else { along };
    let up = rightwards.turned_left();

    // With its centre at this distance from the wire, the label just touches it.
    let touching = (along.y.abs() * size.width + along.x.abs() * size.height) / (2 * length);
    let near = touching + WIRE_GAP;
    let far = touching + size.height * 2 / 3;

    let distances = [
        (0, 0),
        // On a trunk at the lower edge of the picture, it has to rise a little.
        (touching * 2 / 5, cost::OFF_CENTRE),
        (near, cost::ABOVE_WIRE),
        (-near, cost::BELOW_WIRE),
        (far, cost::FAR_FROM_WIRE),
        (-far, cost::FAR_FROM_WIRE),
    ];
    let percent = 100 * count_to_i32(step) / WIRE_STEPS;
    distances.map(|(distance, cost)| {
        let offset = point(up.x * distance / length, up.y * distance / length);
        WirePosition {
            percent,
            area: Rect::from_centre(samples[step] + offset, size),
            is_beside_wire: distance.abs() > touching,
            cost,
        }
    })
}
