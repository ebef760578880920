//! Turns the messages of a run into trajectories for an animated picture: the position of each over
//! time. A message travels to a resting position about halfway, waits there, and moves on in time
//! to arrive.

use crate::draw::arrangement::Arrangement;
use crate::draw::connection;
use crate::draw::geometry::{Point, Rect, Size, point};
use crate::draw::message_placement::{
    self, MessageToPlace, Placement, PlacementArea, Polyline, point_at_fraction, polyline_length,
};
use crate::draw::wall::cut_at_wall;
use crate::frame::key_frames::envelope_to_flight;
use crate::frame::overlay::Partition;
use crate::frame::sequence_diagram::{self, MessageOutcomes};
use crate::scene::Scene;
use crate::scene::cast::Actor;
use crate::scene::picture::flight::{Flight, FlightStatus};
use crate::scene::play::Play;
use crate::simulation::timeline::TRAVEL_MS;
use crate::simulation::world::Envelope;
use std::cmp::Reverse;
use std::ops::Range;

/// The number of straight steps that approximate each half of a line with corners.
const STEPS_PER_BENT_HALF: u32 = 4;

/// The size of a message as it leaves or enters a shape, in percent.
const SIZE_AT_SHAPE: i32 = 35;

/// The movement of a message in flight, or the position of one that has just been lost.
#[derive(Debug)]
pub struct Trajectory {
    /// The message. Its label is the first letter if there is no room for more.
    pub flight: Flight,
    pub is_lost: bool,
    /// When it is visible, in milliseconds.
    pub time: Range<u32>,
    /// Its positions over time. It moves linearly between them.
    pub waypoints: Vec<Waypoint>,
    /// The size of its pill.
    pub size: Size,
    /// Its line, from the sender to the receiver.
    pub line: Polyline,
}

/// The state of a message at one time.
#[derive(Clone, Copy, Debug)]
pub struct Waypoint {
    pub time_ms: u32,
    pub position: Point,
    /// Its size in percent. It grows out of a shape, and shrinks into another.
    pub size_percent: i32,
    /// The length of the part of its line that lies ahead.
    pub distance_left: i32,
}

impl Trajectory {
    /// Returns the rectangle that the message covers at `time_ms`.
    pub fn rect_at(&self, time_ms: u32) -> Rect {
        Rect::from_centre(self.waypoint_at(time_ms).position, self.size)
    }

    /// Interpolates the state of the message at `time_ms`.
    pub fn waypoint_at(&self, time_ms: u32) -> Waypoint {
        let after = self.waypoints.partition_point(|it| it.time_ms <= time_ms);
        // Before the first waypoint and after the last, both ends are the same one.
        let from = self.waypoints[after.max(1) - 1];
        let to = self.waypoints[after.min(self.waypoints.len() - 1)];
        if time_ms <= from.time_ms || to.time_ms <= from.time_ms {
            return from;
        }

        let fraction = f64::from(time_ms - from.time_ms) / f64::from(to.time_ms - from.time_ms);
        let lerp = |from: i32, to: i32| from + (f64::from(to - from) * fraction).round() as i32;
        Waypoint {
            time_ms,
            position: point(
                lerp(from.position.x, to.position.x),
                lerp(from.position.y, to.position.y),
            ),
            size_percent: lerp(from.size_percent, to.size_percent),
            distance_left: lerp(from.distance_left, to.distance_left),
        }
    }
}

/// The trajectories of all messages of a run.
#[derive(Debug)]
pub struct Trajectories {
    /// The trajectories, in the order of sending.
    pub messages: Vec<Trajectory>,
    /// The scale at which the messages are drawn.
    pub scale_percent: i32,
}

/// Computes the trajectories of all messages. Lost ones stay visible for `lost_visible_ms`.
/// `partitions` says when there are walls.
pub fn plan_message_trajectories(
    scene: &Scene,
    play: &Play,
    space: &PlacementArea<'_>,
    partitions: &[(Range<u32>, &Partition)],
    lost_visible_ms: u32,
) -> Trajectories {
    let mut trips = Vec::new();
    for trip in self::collect_message_trips(scene, play) {
        // A lost message stays for a while where it was lost.
        let lost = trip.is_lost.then(|| MessageTrip {
            flight: Flight {
                label: format!("✕\u{a0}{}", trip.flight.label),
                ..trip.flight
            },
            time: trip.time.end..trip.time.end + lost_visible_ms,
            ..trip
        });
        trips.push(MessageTrip {
            is_lost: false,
            ..trip
        });
        trips.extend(lost);
    }

    let mut messages = Vec::new();

    for trip in &trips {
        let arrangement = space.arrangement;
        let size = connection::measure_message_pill(
            &trip.flight.label,
            arrangement.font,
            arrangement.message_lines_max,
        );
        let Flight { from, to, .. } = trip.flight;
        let mut line = space.course(from, to, size.width);
        if let Some(partition) = trip.find_wall(partitions) {
            line = cut_at_wall(&line, partition, space);
        }

        // A lost message rests at the receiver's end of its line, and any other in the middle.
        let (preferred_fraction, time) = if trip.is_lost {
            (1.0, trip.time.clone())
        } else {
            (0.5, mid_flight_pause_interval(&trip.time))
        };

        messages.push(MessageToPlace {
            ends: (from, to),
            line,
            size,
            preferred_fraction,
            time,
        });
    }

    let (placements, scale) = message_placement::place_messages(&messages, space);
    let lines = messages.into_iter().map(|message| message.line);

    let mut planned = Vec::new();
    for ((trip, line), placement) in trips.into_iter().zip(lines).zip(placements) {
        let stops = if trip.is_lost {
            vec![waypoint_towards_rest(
                &line,
                &placement,
                (0.0, 100),
                1.0,
                trip.time.start,
            )]
        } else {
            let has_shapes = space.arrangement.shapes.is_some();
            waypoints_via_resting_position(&line, &placement, &trip, has_shapes)
        };

        planned.push(Trajectory {
            flight: Flight {
                label: placement.abbreviate_if_needed(&trip.flight.label),
                ..trip.flight
            },
            is_lost: trip.is_lost,
            time: trip.time,
            waypoints: stops,
            size: placement.rect.size(),
            line,
        });
    }

    Trajectories {
        messages: planned,
        scale_percent: scale,
    }
}

/// Returns the last of `moments` at which the most messages are in flight and readable. All times
/// are in milliseconds.
pub fn time_with_most_readable_messages(
    trajectories: &[Trajectory],
    arrangement: &Arrangement,
    moments: impl Iterator<Item = u32>,
) -> u32 {
    let moments =
        moments.max_by_key(|time_ms| readability_score(trajectories, arrangement, *time_ms));
    moments.unwrap_or(0)
}

/// Ranks a moment: more readable messages win, then fewer covered ones, then the later time.
fn readability_score(
    trajectories: &[Trajectory],
    arrangement: &Arrangement,
    time_ms: u32,
) -> (usize, Reverse<usize>, u32) {
    let flying = trajectories
        .iter()
        .filter(|trajectory| trajectory.time.contains(&time_ms) && !trajectory.is_lost);
    let pills: Vec<Rect> = flying
        .map(|trajectory| trajectory.rect_at(time_ms))
        .collect();

    let mut covered = 0;

    for (index, pill) in pills.iter().enumerate() {
        let others = pills
            .iter()
            .enumerate()
            .filter(|(other, _)| *other != index)
            .map(|(_, other)| other);
        let mut all = arrangement.actor_rects.values().chain(others);
        covered += usize::from(all.any(|other| pill.overlaps(*other, 0)));
    }

    (pills.len() - covered, Reverse(covered), time_ms)
}

/// Returns the interval in which a message rests, given that in which it is in flight.
fn mid_flight_pause_interval(flight_time: &Range<u32>) -> Range<u32> {
    // A flight that is shorter than `TRAVEL_MS` has no pause.
    let half = TRAVEL_MS.min(flight_time.end - flight_time.start) / 2;
    flight_time.start + half..flight_time.end - half
}

/// Returns the waypoints of a message from its sender to its resting position, and from there to
/// its receiver.
fn waypoints_via_resting_position(
    line: &Polyline,
    placement: &Placement,
    trip: &MessageTrip,
    has_shapes: bool,
) -> Vec<Waypoint> {
    let time = &trip.time;
    let rests = mid_flight_pause_interval(time);
    let approach_ms = rests.start - time.start;
    let departure_ms = time.end - rests.end;
    let steps = if line.len() > 2 {
        STEPS_PER_BENT_HALF
    } else {
        // Among shapes, it has its full size after the first step.
        1 + u32::from(has_shapes)
    };
    // Among cards, the message travels only on the stretch of its line where it covers none. One
    // that is going to be lost never reaches its receiver.
    let end = |is_at_shape: bool, at_shape: f64, free: f64| match is_at_shape {
        true => (at_shape, SIZE_AT_SHAPE),
        false => (free, 100),
    };
    let from = end(has_shapes, 0.0, placement.free_range.0);
    let to = end(has_shapes && trip.arrives, 1.0, placement.free_range.1);

    let mut stops = Vec::new();
    for index in 0..=steps {
        let share = f64::from(index) / f64::from(steps);
        let time_ms = time.start + approach_ms * index / steps;
        stops.push(waypoint_towards_rest(line, placement, from, share, time_ms));
    }

    // The second half is computed as an approach from the receiver's end, played backwards.
    for index in (0..=steps).rev() {
        let share = f64::from(index) / f64::from(steps);
        let time_ms = time.end - departure_ms * index / steps;
        stops.push(waypoint_towards_rest(line, placement, to, share, time_ms));
    }

    stops
}

/// Returns the state of a message that has covered `progress` (0 to 1) of the way from `start` to
/// its resting position, which may be beside the line. `start` is a fraction of the line, and the
/// size of the message there.
fn waypoint_towards_rest(
    line: &Polyline,
    placement: &Placement,
    (start_fraction, start_size): (f64, i32),
    progress: f64,
    time_ms: u32,
) -> Waypoint {
    let middle = point_at_fraction(line, placement.fraction);
    let right = f64::from(placement.rect.x - middle.x) * progress;
    let down = f64::from(placement.rect.y - middle.y) * progress;
    let fraction = start_fraction + (placement.fraction - start_fraction) * progress;
    let Point { x, y } = point_at_fraction(line, fraction);
    let growth = f64::from(100 - start_size) * (2.0 * progress).min(1.0);
    Waypoint {
        time_ms,
        position: point(x + right.round() as i32, y + down.round() as i32),
        size_percent: start_size + growth.round() as i32,
        distance_left: ((1.0 - fraction) * polyline_length(line)).round() as i32,
    }
}

/// A message of a run, before it is placed.
struct MessageTrip {
    flight: Flight,
    /// When it is sent, and when it arrives or is lost (`u32::MAX` if neither happens), in
    /// milliseconds.
    time: Range<u32>,
    /// Whether it reaches its receiver.
    arrives: bool,
    is_lost: bool,
}

impl MessageTrip {
    /// Returns the partition that stands between its ends when it is lost.
    fn find_wall<'p>(&self, partitions: &[(Range<u32>, &'p Partition)]) -> Option<&'p Partition> {
        let lost_ms = if self.is_lost {
            self.time.start
        } else {
            self.time.end
        };
        let (_, partition) = partitions
            .iter()
            .find(|(time, _)| time.contains(&lost_ms))?;
        let Flight { from, to, .. } = &self.flight;
        let has_end = |side: &Vec<Actor>| side.contains(from) || side.contains(to);
        (!self.arrives && partition.iter().all(has_end)).then_some(partition)
    }
}

/// Returns the trip of a message, or `None` if it was never sent or the picture lacks one of its
/// ends.
fn trip_of_envelope(
    scene: &Scene,
    play: &Play,
    outcomes: &MessageOutcomes,
    envelope: &Envelope,
) -> Option<MessageTrip> {
    let (sent_ms, _) = play.story.run.flights.get(&envelope.id)?;
    let end = outcomes.get(&envelope.id).copied();
    let (arrives, is_lost) = end.unwrap_or((u32::MAX, false));
    Some(MessageTrip {
        flight: envelope_to_flight(scene, play, envelope, FlightStatus::InFlight)?,
        time: *sent_ms..arrives,
        arrives: !is_lost,
        is_lost,
    })
}

/// Replays the story and collects all messages that the picture shows.
fn collect_message_trips(scene: &Scene, play: &Play) -> Vec<MessageTrip> {
    let ends = sequence_diagram::message_arrivals_and_losses(play);
    let trip = |envelope: &Envelope| trip_of_envelope(scene, play, &ends, envelope);
    let mut world = play.opening.clone();
    let mut trips: Vec<MessageTrip> = world.flying.iter().filter_map(trip).collect();

    for event in play.story.events() {
        let _ = world.apply(play.rules(), event.step);
        let sent = world
            .flying
            .iter()
            .filter(|envelope| event.outcome.sent.contains(&envelope.id));
        trips.extend(sent.filter_map(trip));
    }

    trips
}
