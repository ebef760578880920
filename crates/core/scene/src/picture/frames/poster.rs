//! Turns the scene of a cover into the moment that the cover shows: the most telling one of the run
//! in which everybody who can act at the start does so. `web/player/cover.js` plays the same run.

use crate::Picture;
use crate::appearance::fill::Fill;
use crate::appearance::flight::Flight;
use crate::cast::Actor;
use crate::picture::frames::key_frames::{KeyFrame, list_flying};
use crate::picture::frames::overlay::OverlayFinder;
use crate::play::Play;
use simulation::timeline::{Click, ClickAction, Timeline, Until, play_run};
use simulation::world::World;
use std::collections::BTreeSet;

/// How much of the run is looked at, in milliseconds.
const RUN_MS: u32 = 15_000;
/// The most events that are looked at. Later ones would be as busy.
const EVENTS_MAX: usize = 200;
/// The most labels of messages that can be taken in at a glance.
const LABELS_MAX: usize = 2;
/// How many messages an actor with a colour is worth in the score of a moment.
const FILLED_ACTOR_WEIGHT: usize = 2;
/// How much a colour on messages counts in that score, if one on actors counts 1.
const MESSAGE_COLOUR_WEIGHT: usize = 2;

/// The picture of a cover.
#[derive(Debug)]
pub struct Poster {
    /// Its time in the run, in milliseconds.
    pub time_ms: u32,
    /// What is visible then.
    pub frame: KeyFrame,
}

/// Returns the poster of a scene, if its run has a moment with a few messages.
pub(crate) fn find_poster(picture: &Picture, play: &Play) -> Option<Poster> {
    let run = play_cover_run(play)?;
    let events = &run.events[..run.events.len().min(EVENTS_MAX)];

    let mut world = play.opening().world().clone();
    let mut best = None;
    let mut best_score = 0;
    for moment in events.chunk_by(|one, next| one.time_ms == next.time_ms) {
        for event in moment {
            world.apply(play.rules(), event.step).ok()?;
        }

        let poster = build_poster(picture, play, &world, moment[0].time_ms);
        let score = score(&poster.frame);
        if score > best_score {
            best = Some(poster);
            best_score = score;
        }
    }
    best
}

/// Plays the run in which everybody who can act at the start does so.
fn play_cover_run(play: &Play) -> Option<Timeline> {
    let config = play.run_config(0);
    let start = Timeline::start(config).ok()?;

    let mut clicks = Vec::new();
    for id in play.cluster().actors() {
        if let Ok(Some(_)) = start.activity_on_click(config, id) {
            clicks.push(Click {
                time_ms: 0,
                action: ClickAction::Act(id),
            });
        }
    }
    play_run(config, &clicks, Until::Time(RUN_MS)).ok()
}

fn build_poster(picture: &Picture, play: &Play, world: &World, time_ms: u32) -> Poster {
    let snapshot = picture.snapshot(play, world, time_ms);
    let flights = list_flying(picture, play, world);

    // A cover explains nothing yet.
    let mut overlay = OverlayFinder::new(picture, play).find(&snapshot, world, time_ms);
    for outline in &mut overlay.outlines {
        outline.label.clear();
    }

    let frame = KeyFrame::without_sentence(snapshot, flights, overlay);
    Poster { time_ms, frame }
}

/// Returns how much a moment tells. Colours tell the most: on actors, and on a few messages.
/// Messages that cross tell less.
fn score(frame: &KeyFrame) -> usize {
    let picture = &frame.picture;
    let is_visible = |actor: &Actor| !picture.hides_role(actor.role);
    let flights: Vec<&Flight> = frame
        .flights
        .iter()
        .filter(|flight| is_visible(&flight.from) && is_visible(&flight.to))
        .collect();

    let n_labels = count_distinct(flights.iter().map(|flight| &flight.label));
    if !(1..=LABELS_MAX).contains(&n_labels) {
        return 0;
    }

    let actor_fills: Vec<Fill> = picture
        .cast()
        .actors()
        .filter(is_visible)
        .filter_map(|actor| picture.palette().fill_of_actor(picture, actor))
        .collect();
    let n_actor_colours = count_distinct(&actor_fills);
    let n_message_colours = count_distinct(flights.iter().filter_map(|flight| flight.fill));

    let amount = flights.len() + FILLED_ACTOR_WEIGHT * actor_fills.len();
    let variety = (1 + n_actor_colours) * (1 + MESSAGE_COLOUR_WEIGHT * n_message_colours);
    (amount * variety).div_ceil(1 + count_crossings(&flights))
}

fn count_distinct<T: Ord>(items: impl IntoIterator<Item = T>) -> usize {
    BTreeSet::from_iter(items).len()
}

fn count_crossings(flights: &[&Flight]) -> usize {
    let mut n_crossings = 0;
    for one in flights {
        n_crossings += flights.iter().filter(|other| crosses(one, other)).count();
    }
    n_crossings
}

/// Returns whether a route between two lanes starts before another and ends after it, whichever
/// way their messages travel. So each crossing is found for only one order of the two.
fn crosses(one: &Flight, other: &Flight) -> bool {
    let start = one.from.min(one.to);
    let end = one.from.max(one.to);
    let other_start = other.from.min(other.to);
    let other_end = other.from.max(other.to);

    let has_same_lanes = start.role == other_start.role && end.role == other_end.role;
    start.role != end.role && has_same_lanes && start < other_start && end > other_end
}
