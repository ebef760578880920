//! Turns the messages of a run into trajectories for an animated picture: the position of each over
//! time. A message travels to a resting position about halfway, waits there, and moves on in time
//! to arrive.

use crate::draw::area::{Area, Point, Size, point};
use crate::draw::arrangement::Arrangement;
use crate::draw::connection;
use crate::draw::rest::{self, Line, Message, Place, Space, along};
use crate::scene::Scene;
use crate::scene::cast::Actor;
use crate::scene::history::{self, Ends};
use crate::scene::play::Play;
use crate::scene::shown::message;
use crate::simulation::timeline::TRAVEL_MS;
use crate::simulation::world::Envelope;
use std::cmp::Reverse;
use std::ops::Range;

/// The number of straight steps that approximate each half of a line with corners.
const BENT_STEPS: u32 = 8;

/// The movement of a message in flight, or the position of one that has just been lost.
#[derive(Debug)]
pub struct Course {
    pub from: Actor,
    /// Its text, or the first letter if there is no room for more.
    pub label: String,
    pub is_lost: bool,
    /// When it is visible, in milliseconds.
    pub time: Range<u32>,
    /// Its positions over time. It moves linearly between them.
    pub stops: Vec<Stop>,
    /// The size of its pill.
    pub size: Size,
    /// Its line, if the picture shows that only for this message.
    pub line: Option<Line>,
}

/// A time in milliseconds, and the position of a message at that time.
pub type Stop = (u32, Point);

impl Course {
    /// Returns the rectangle that the message covers at `time_ms`.
    pub fn at(&self, time_ms: u32) -> Area {
        Area::around(place_at(&self.stops, time_ms), self.size)
    }
}

/// The trajectories of all messages of a run.
#[derive(Debug)]
pub struct Flights {
    /// The trajectories, in the order of sending.
    pub courses: Vec<Course>,
    /// The scale at which the messages are drawn.
    pub scale: i32,
}

/// Computes the trajectories of all messages. Lost ones stay visible for `lost_ms`.
pub fn flights(scene: &Scene, play: &Play, space: &Space<'_>, lost_ms: u32) -> Flights {
    let mut trips = Vec::new();
    for trip in self::trips(scene, play) {
        // A lost message stays for a while where it was lost.
        let lost = trip.is_lost.then(|| Trip {
            label: format!("✕\u{a0}{}", trip.label),
            time: trip.time.end..trip.time.end + lost_ms,
            ..trip
        });
        trips.push(Trip {
            is_lost: false,
            ..trip
        });
        trips.extend(lost);
    }

    let mut messages = Vec::new();
    let mut are_shown = Vec::new();

    for trip in &trips {
        let arrangement = space.arrangement;
        let size = connection::pill(&trip.label, arrangement.letters, arrangement.lines);
        let (line, is_shown) = space.line(trip.from, trip.to, size.width);

        let (preferred_fraction, time) = if trip.is_lost {
            (1.0, trip.time.clone())
        } else {
            (0.5, rests(&trip.time))
        };

        are_shown.push(is_shown);
        messages.push(Message {
            ends: (trip.from, trip.to),
            line,
            size,
            wish: preferred_fraction,
            time,
        });
    }

    let (placements, scale) = rest::places(&messages, space);
    let lines = messages.into_iter().map(|message| message.line);

    let mut planned = Vec::new();
    for (((trip, line), is_shown), placement) in
        trips.into_iter().zip(lines).zip(are_shown).zip(placements)
    {
        let stops = if trip.is_lost {
            vec![(trip.time.start, placement.area.centre())]
        } else {
            stops(&line, &placement, &trip.time)
        };

        planned.push(Course {
            from: trip.from,
            label: placement.label(&trip.label),
            is_lost: trip.is_lost,
            time: trip.time,
            stops,
            size: placement.area.size(),
            line: (!is_shown).then_some(line),
        });
    }

    Flights {
        courses: planned,
        scale,
    }
}

/// Returns the last of `moments` at which the most messages are in flight and readable. All times
/// are in milliseconds.
pub fn busiest(
    trajectories: &[Course],
    arrangement: &Arrangement,
    moments: impl Iterator<Item = u32>,
) -> u32 {
    let moments = moments.max_by_key(|time_ms| readable(trajectories, arrangement, *time_ms));
    moments.unwrap_or(0)
}

/// Ranks a moment: more readable messages win, then fewer covered ones, then the later time.
fn readable(
    trajectories: &[Course],
    arrangement: &Arrangement,
    time_ms: u32,
) -> (usize, Reverse<usize>, u32) {
    let flying = trajectories
        .iter()
        .filter(|trajectory| trajectory.time.contains(&time_ms) && !trajectory.is_lost);
    let pills: Vec<Area> = flying.map(|trajectory| trajectory.at(time_ms)).collect();

    let mut covered = 0;

    for (index, pill) in pills.iter().enumerate() {
        let others = pills
            .iter()
            .enumerate()
            .filter(|(other, _)| *other != index)
            .map(|(_, other)| other);
        let mut all = arrangement.at.values().chain(others);
        covered += usize::from(all.any(|other| pill.meets(*other, 0)));
    }

    (pills.len() - covered, Reverse(covered), time_ms)
}

/// Returns the interval in which a message rests, given that in which it is in flight.
fn rests(flight_time: &Range<u32>) -> Range<u32> {
    let half = TRAVEL_MS.min(flight_time.end - flight_time.start) / 2;
    flight_time.start + half..flight_time.end - half
}

/// Returns the waypoints of a message from its sender to its resting position, and from there to
/// its receiver.
fn stops(line: &Line, placement: &Place, time: &Range<u32>) -> Vec<Stop> {
    let rests = rests(time);
    let approach_ms = rests.start - time.start;
    let departure_ms = time.end - rests.end;
    let steps = if line.len() > 2 { BENT_STEPS } else { 1 };
    let (from, to) = placement.open;

    let mut stops = Vec::new();
    for index in 0..=steps {
        let share = f64::from(index) / f64::from(steps);
        stops.push((
            time.start + approach_ms * index / steps,
            between(line, placement, from, share),
        ));
    }

    for index in (0..=steps).rev() {
        let share = f64::from(index) / f64::from(steps);
        stops.push((
            time.end - departure_ms * index / steps,
            between(line, placement, to, share),
        ));
    }

    stops
}

/// Returns the position of a message that has covered `progress` (0 to 1) of the way from the
/// fraction `end` of its line to its resting position, which may be beside the line.
fn between(line: &Line, placement: &Place, end: f64, progress: f64) -> Point {
    let middle = along(line, placement.part);
    let right = f64::from(placement.area.x - middle.x) * progress;
    let down = f64::from(placement.area.y - middle.y) * progress;
    let Point { x, y } = along(line, end + (placement.part - end) * progress);
    point(x + right.round() as i32, y + down.round() as i32)
}

/// Interpolates the position of a message at `time_ms`.
fn place_at(waypoints: &[Stop], time_ms: u32) -> Point {
    let after = waypoints.partition_point(|(time, _)| *time <= time_ms);
    let (since, from) = waypoints[after.max(1) - 1];
    let (until, to) = waypoints[after.min(waypoints.len() - 1)];
    if time_ms <= since || until <= since {
        return from;
    }

    let fraction = f64::from(time_ms - since) / f64::from(until - since);
    let lerp = |from: i32, to: i32| from + (f64::from(to - from) * fraction).round() as i32;
    point(lerp(from.x, to.x), lerp(from.y, to.y))
}

/// A message of a run, before it is placed.
struct Trip {
    from: Actor,
    to: Actor,
    label: String,
    /// When it is sent, and when it arrives or is lost (`u32::MAX` if neither happens), in
    /// milliseconds.
    time: Range<u32>,
    is_lost: bool,
}

/// Returns the trip of a message, or `None` if it was never sent or the picture lacks one of its
/// ends.
fn trip(scene: &Scene, play: &Play, ends: &Ends, envelope: &Envelope) -> Option<Trip> {
    let (sent_ms, _) = play.story.run.flights.get(&envelope.id)?;
    let end = ends.get(&envelope.id).copied();
    let (arrives, is_lost) = end.unwrap_or((u32::MAX, false));
    Some(Trip {
        from: play.actor(&scene.cast, envelope.from)?,
        to: play.actor(&scene.cast, envelope.to)?,
        label: message(&play.program, &play.cluster, envelope),
        time: *sent_ms..arrives,
        is_lost,
    })
}

/// Replays the story and collects all messages that the picture shows.
fn trips(scene: &Scene, play: &Play) -> Vec<Trip> {
    let ends = history::ends(play);
    let trip = |envelope: &Envelope| trip(scene, play, &ends, envelope);
    let mut world = play.opening.clone();
    let mut trips: Vec<Trip> = world.flying.iter().filter_map(trip).collect();

    for event in play.story.events() {
        let _ = world.apply(play.rules(), event.step);
        let sent = world
            .flying
            .iter()
            .filter(|envelope| event.happened.sent.contains(&envelope.id));
        trips.extend(sent.filter_map(trip));
    }

    trips
}
