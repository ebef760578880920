//! Turns the messages of a story into trajectories for an animated picture: the position of each
//! token over time, and of its label. A message that takes long pauses halfway.
//!
//! Labels are placed greedily, in the order of sending. Each reserves the area that it sweeps until
//! its message ends, and a label that would enter a reserved area is left out.

use crate::animation::keyframes::Waypoint;
use crate::frame::slots::SlotFinder;
use crate::frame::wall;
use crate::geometry::connection::cut_corners;
use crate::geometry::polyline::{self, Polyline, point_at};
use crate::geometry::{Point, Rect};
use crate::layout::Layout;
use crate::layout::message::measure_message_pill;
use scene::Picture;
use scene::appearance::flight::{Flight, FlightStatus};
use scene::picture::frames::key_frames::{KeyFrame, envelope_to_flight};
use scene::picture::sequence_diagram::message_arrivals_and_losses;
use scene::play::Play;
use simulation::timeline::TRAVEL_MS;
use simulation::world::Envelope;
use std::ops::Range;

/// The number of straight steps that approximate each half of a wire.
const STEPS_PER_HALF: u32 = 4;

/// The end time of a message that neither arrives nor is lost.
const NEVER_MS: u32 = u32::MAX;

/// The movement of a message.
#[derive(Debug)]
pub(super) struct Trajectory {
    pub flight: Flight,
    /// From when it is sent until it arrives or is lost, or else until [`NEVER_MS`].
    pub interval: Range<u32>,
    pub wire: Polyline,
    pub token_waypoints: Vec<Waypoint>,
    /// `None` if its label has no room.
    pub label_waypoints: Option<Vec<Waypoint>>,
}

/// Computes the trajectories of all messages, in the order of sending.
pub(super) fn plan_trajectories(
    picture: &Picture,
    play: &Play,
    frames: &[KeyFrame],
    layout: &Layout,
    slots: &SlotFinder<'_>,
) -> Vec<Trajectory> {
    let mut trajectories = Vec::new();
    let mut reservations = Vec::new();
    for trip in list_trips(picture, play) {
        let wire = route_trip(&trip, play, frames, layout);
        let token_waypoints = list_waypoints(&trip, |percent| point_at(&wire, percent));
        let label_waypoints = plan_label(&trip, &wire, layout, slots, &mut reservations);
        trajectories.push(Trajectory {
            flight: trip.flight,
            interval: trip.interval,
            wire,
            token_waypoints,
            label_waypoints,
        });
    }
    trajectories
}

/// A message of the story, before it has a place in the picture.
struct MessageTrip {
    flight: Flight,
    interval: Range<u32>,
    is_lost: bool,
    /// How far along its wire it gets. A message that is dropped must not seem to arrive.
    reach_percent: i32,
}

/// The area that a moving label sweeps.
struct LabelReservation {
    area: Rect,
    until_ms: u32,
}

/// Replays the story, and lists the messages that the picture shows.
fn list_trips(picture: &Picture, play: &Play) -> Vec<MessageTrip> {
    let ends = message_arrivals_and_losses(play);
    let mut trips = Vec::new();
    for envelope in list_envelopes(play) {
        let Some(&(sent_ms, _)) = play.story().run.flights.get(&envelope.id) else {
            continue;
        };
        let end = ends.get(&envelope.id);
        let end_ms = end.map_or(NEVER_MS, |end| end.time_ms);
        let is_lost = end.is_some_and(|end| end.is_lost);
        let is_dropped = end.is_some_and(|end| end.is_dropped);
        if let Some(flight) = envelope_to_flight(picture, play, &envelope, FlightStatus::InFlight) {
            trips.push(MessageTrip {
                flight,
                interval: sent_ms..end_ms,
                is_lost,
                reach_percent: if is_dropped { 50 } else { 100 },
            });
        }
    }
    trips
}

/// Lists the messages that are in flight when the story opens, and then those that it sends.
fn list_envelopes(play: &Play) -> Vec<Envelope> {
    let mut world = play.opening().world().clone();
    let mut envelopes = world.flying.clone();
    for event in play.story().events() {
        let _ = world.apply(play.rules(), event.step);
        for envelope in &world.flying {
            if event.outcome.sent.contains(&envelope.id) {
                envelopes.push(envelope.clone());
            }
        }
    }
    envelopes
}

/// Returns the wire of a message. If it is lost during a partition, the wire ends at the wall.
fn route_trip(trip: &MessageTrip, play: &Play, frames: &[KeyFrame], layout: &Layout) -> Polyline {
    let wire = cut_corners(&layout.route(trip.flight.from, trip.flight.to));

    let beat_ends_ms = &play.story().schedule.beat_ends_ms;
    let last_beat = beat_ends_ms.partition_point(|end_ms| *end_ms < trip.interval.end);
    if trip.is_lost
        && let Some(frame) = frames.get(last_beat)
        && let Some(sides) = &frame.overlay.partition
    {
        return wall::cut_at_wall(wire, &trip.flight, sides, layout);
    }
    wire
}

/// Returns the waypoints of a message's label and reserves their area, if there is room.
fn plan_label(
    trip: &MessageTrip,
    wire: &[Point],
    layout: &Layout,
    slots: &SlotFinder<'_>,
    reservations: &mut Vec<LabelReservation>,
) -> Option<Vec<Waypoint>> {
    let size = measure_message_pill(
        &trip.flight.label,
        layout.font(),
        layout.message_lines_max(),
    );
    let slot = slots.find_label(wire, size)?;

    // The label follows its token only along the part of the wire where it has room.
    let waypoints = list_waypoints(trip, |percent| {
        let on_wire = point_at(wire, percent.clamp(slot.start, slot.end));
        on_wire + slot.area.centre()
    });

    let centres: Vec<Point> = waypoints.iter().map(|waypoint| waypoint.position).collect();
    let mut area = polyline::bounds(&centres);
    area.width += size.width;
    area.height += size.height;

    let is_blocked = reservations
        .iter()
        .any(|other| other.until_ms > trip.interval.start && other.area.overlaps(area, 0));
    if is_blocked {
        return None;
    }
    reservations.push(LabelReservation {
        area,
        until_ms: trip.interval.end,
    });
    Some(waypoints)
}

/// Lists the waypoints of a message, which covers half of its wire at the start of its trip and
/// the other half at the end. `position_at` maps a percentage of the wire to a position.
fn list_waypoints(trip: &MessageTrip, position_at: impl Fn(i32) -> Point) -> Vec<Waypoint> {
    let interval = &trip.interval;
    let half_ms = TRAVEL_MS.min(interval.end - interval.start) / 2;
    let duration_ms = |n_steps: u32| half_ms * n_steps / STEPS_PER_HALF;
    let percent = |n_steps: u32| i32::try_from(100 * n_steps / (2 * STEPS_PER_HALF)).unwrap_or(0);

    let first_half = (0..=STEPS_PER_HALF).map(|n_steps_done| Waypoint {
        time_ms: interval.start + duration_ms(n_steps_done),
        position: position_at(percent(n_steps_done)),
    });
    let second_half = (0..=STEPS_PER_HALF).rev().map(|n_steps_left| Waypoint {
        time_ms: interval.end - duration_ms(n_steps_left),
        position: position_at(trip.reach_percent.min(100 - percent(n_steps_left))),
    });
    first_half.chain(second_half).collect()
}
