//! Turns the scene of a cover into the moment that the cover shows: the most telling one of the run
//! in which everybody who can act at the start does so. `web/player/cover.js` plays the same run.

use crate::moment::key_frames::{KeyFrame, envelope_to_flight, take_snapshot};
use crate::moment::overlay::OverlayFinder;
use crate::scene::picture::flight::{Flight, FlightStatus};
use crate::scene::picture::palette::Fill;
use crate::scene::play::Play;
use crate::scene::{Picture, Scene};
use crate::simulation::timeline::{Click, ClickAction, Timeline, Until, play_run};
use crate::simulation::world::World;
use std::collections::BTreeSet;

/// How much of the run is looked at, in milliseconds.
const RUN_MS: u32 = 15_000;
/// The most events that are looked at. Later ones would be as busy.
const EVENTS_MAX: usize = 200;
/// The most labels of messages that can be taken in at a glance.
const LABELS_MAX: usize = 2;

/// The picture of a cover.
#[derive(Debug)]
pub struct Poster {
    /// Its time in the run, in milliseconds.
    pub time_ms: u32,
    /// What is visible then.
    pub frame: KeyFrame,
}

/// Returns the poster of a scene, if its run has a moment with a few messages.
pub fn find_poster(scene: &Scene) -> Option<Poster> {
    let play = scene.play().filter(|_| scene.parsed.exercise.is_none())?;
    let config = play.run_config(0);
    let start = Timeline::start(config).ok()?;
    let can_act = |id: &_| matches!(start.activity_on_click(config, *id), Ok(Some(_)));
    let clicks = play.cluster.actors().filter(can_act).map(|id| Click {
        time_ms: 0,
        action: ClickAction::Act(id),
    });
    let run = play_run(config, &clicks.collect::<Vec<_>>(), Until::Time(RUN_MS)).ok()?;

    let mut world = play.opening.clone();
    let mut best: Option<(usize, Poster)> = None;
    let events = &run.events[..run.events.len().min(EVENTS_MAX)];
    for moment in events.chunk_by(|a, b| a.time_ms == b.time_ms) {
        for event in moment {
            world.apply(play.rules(), event.step).ok()?;
        }
        let poster = build_poster(&scene.picture, play, &world, moment[0].time_ms);
        let score = score(&poster.frame);
        if score > best.as_ref().map_or(0, |(highest, _)| *highest) {
            best = Some((score, poster));
        }
    }
    best.map(|(_, poster)| poster)
}

fn build_poster(picture: &Picture, play: &Play, world: &World, time_ms: u32) -> Poster {
    let snapshot = take_snapshot(picture, play, world, time_ms);
    let flights = (world.flying.iter())
        .filter_map(|it| envelope_to_flight(picture, play, it, FlightStatus::InFlight));
    let mut overlay = OverlayFinder::new(picture, play).find(&snapshot, world, time_ms);
    // A cover explains nothing yet.
    overlay.outlines.iter_mut().for_each(|it| it.label.clear());
    let frame = KeyFrame::without_sentence(snapshot, flights.collect(), overlay);
    Poster { time_ms, frame }
}

/// Returns how much a moment tells. Colours tell the most: on actors, and on a few messages.
/// Messages that cross tell less.
fn score(
    KeyFrame {
        picture, flights, ..
    }: &KeyFrame,
) -> usize {
    let hidden = &picture.options.hidden_roles;
    let is_visible =
        |it: &&Flight| !hidden.contains(&it.from.role) && !hidden.contains(&it.to.role);
    let flights: Vec<&Flight> = flights.iter().filter(is_visible).collect();
    let n_labels = BTreeSet::from_iter(flights.iter().map(|it| &it.label)).len();
    if !(1..=LABELS_MAX).contains(&n_labels) {
        return 0;
    }

    let actors = picture
        .cast
        .actors()
        .filter(|it| !hidden.contains(&it.role));
    let held: Vec<Fill> = actors
        .filter_map(|it| picture.palette.fill_of_actor(picture, it))
        .collect();
    let sent: Vec<Fill> = flights.iter().filter_map(|it| it.fill).collect();
    let [n_held, n_sent] = [&held, &sent].map(|it| BTreeSet::from_iter(it).len());
    let richness = (flights.len() + 2 * held.len()) * (1 + n_held) * (1 + 2 * n_sent);
    let pairs = flights
        .iter()
        .flat_map(|a| flights.iter().map(move |b| (a, b)));
    richness.div_ceil(1 + pairs.filter(|(a, b)| do_cross(a, b)).count())
}

/// Returns whether the routes of two messages between the same lanes cross.
fn do_cross(one: &Flight, other: &Flight) -> bool {
    let [(a, b), (c, d)] = [one, other].map(|it| (it.from.min(it.to), it.from.max(it.to)));
    a.role != b.role && (a.role, b.role) == (c.role, d.role) && a < c && b > d
}
