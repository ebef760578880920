//! Turns the messages of a story into trajectories for an animated picture: the position of each
//! token over time, and of its label. A message that takes long pauses halfway.

use crate::draw::frame::slots::SlotFinder;
use crate::draw::frame::{wall, wires};
use crate::draw::geometry::connection::{cut_corners, measure_message_pill};
use crate::draw::geometry::polyline::{self, Polyline, point_at};
use crate::draw::geometry::{Point, Rect};
use crate::draw::layout::Layout;
use crate::moment::key_frames::{KeyFrame, envelope_to_flight};
use crate::moment::sequence_diagram;
use crate::scene::Picture;
use crate::scene::picture::flight::{Flight, FlightStatus};
use crate::scene::play::Play;
use crate::simulation::timeline::TRAVEL_MS;
use crate::simulation::world::Envelope;
use std::ops::Range;

/// The number of straight steps that approximate each half of a wire.
const STEPS_PER_HALF: u32 = 4;

/// A position at a time in milliseconds. Between two of them, things move linearly.
pub type Waypoint = (u32, Point);

/// The movement of a message.
#[derive(Debug)]
pub struct Trajectory {
    pub flight: Flight,
    /// When it is sent, and when it arrives or is lost (`u32::MAX` if neither happens).
    pub time: Range<u32>,
    pub wire: Polyline,
    /// The positions of its token.
    pub waypoints: Vec<Waypoint>,
    /// The positions of its label, unless another one is in the way.
    pub label: Option<Vec<Waypoint>>,
}

/// Computes the trajectories of all messages, in the order of sending.
pub fn plan_trajectories(
    (picture, play): (&Picture, &Play),
    frames: &[KeyFrame],
    layout: &Layout,
    slots: &SlotFinder<'_>,
) -> Vec<Trajectory> {
    let mut planned = Vec::new();
    // The room that each label passes, and when.
    let mut taken: Vec<(Rect, Range<u32>)> = Vec::new();
    let ends_ms = &play.story.schedule.beat_ends_ms;
    for (flight, time, is_lost) in list_trips(picture, play) {
        let mut wire = cut_corners(&wires::route(layout, flight.from, flight.to));
        let frame = frames.get(ends_ms.partition_point(|it| *it < time.end));
        if let Some(sides) = frame
            .and_then(|it| it.overlay.partition.as_ref())
            .filter(|_| is_lost)
        {
            wire = wall::cut_at_wall(wire, &flight, sides, layout);
        }
        let stops = list_stops(&time);
        let along = |place: &dyn Fn(i32) -> Point| -> Vec<Waypoint> {
            stops.iter().map(|it| (it.0, place(it.1))).collect()
        };

        let n_lines = layout.message_lines_max;
        let size = measure_message_pill(&flight.label, layout.font, n_lines);
        let label = slots.find_label(&wire, size).and_then(|slot| {
            let place = |percent: i32| point_at(&wire, percent.clamp(slot.start, slot.end));
            let waypoints = along(&|it| place(it).plus(slot.area.centre()));
            let mut room = polyline::bounds(&Vec::from_iter(waypoints.iter().map(|it| it.1)));
            (room.width, room.height) = (room.width + size.width, room.height + size.height);
            let is_free = |(other, until): &(Rect, Range<u32>)| {
                until.end <= time.start || !other.overlaps(room, 0)
            };
            taken.iter().all(is_free).then(|| {
                taken.push((room, time.clone()));
                waypoints
            })
        });
        planned.push(Trajectory {
            waypoints: along(&|it| point_at(&wire, it)),
            flight,
            time,
            wire,
            label,
        });
    }
    planned
}

/// Lists times, each with the percentage of its wire that a message has covered by then.
fn list_stops(time: &Range<u32>) -> Vec<(u32, i32)> {
    let half_ms = TRAVEL_MS.min(time.end - time.start) / 2;
    let steps = (0..=STEPS_PER_HALF).map(|step| {
        let percent = i32::try_from(50 * step / STEPS_PER_HALF).unwrap_or(0);
        (half_ms * step / STEPS_PER_HALF, percent)
    });
    let there = steps
        .clone()
        .map(|(ms, percent)| (time.start + ms, percent));
    there
        .chain(
            steps
                .rev()
                .map(|(ms, percent)| (time.end - ms, 100 - percent)),
        )
        .collect()
}

/// Replays the story, and lists the messages that the picture shows: each with its time, and
/// whether it is lost.
fn list_trips(picture: &Picture, play: &Play) -> Vec<(Flight, Range<u32>, bool)> {
    let ends = sequence_diagram::message_arrivals_and_losses(play);
    let trip = |envelope: &Envelope| {
        let (sent_ms, _) = play.story.run.flights.get(&envelope.id)?;
        let (end_ms, is_lost) = ends.get(&envelope.id).copied().unwrap_or((u32::MAX, false));
        let flight = envelope_to_flight(picture, play, envelope, FlightStatus::InFlight)?;
        Some((flight, *sent_ms..end_ms, is_lost))
    };
    let mut world = play.opening.clone();
    let mut trips: Vec<_> = world.flying.iter().filter_map(trip).collect();
    for event in play.story.events() {
        let _ = world.apply(play.rules(), event.step);
        let sent = (world.flying.iter()).filter(|it| event.outcome.sent.contains(&it.id));
        trips.extend(sent.filter_map(trip));
    }
    trips
}
