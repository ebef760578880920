//! Chooses the few moments of a run at which a click on an actor takes effect.
//!
//! Readers can click at any millisecond, but most of those clicks end alike. A click takes effect
//! at the next moment that we have kept, so we keep the last moment before each change of the
//! outcome. The click then ends as it would have in the simulator, unless it falls within
//! [`GRID_MS`] of such a change. In between, we keep a few more, so that messages never jump far.
//!
//! The replayer hurries only while nothing happens, and plays any event at the usual pace. So we
//! also keep a moment shortly before each event for which a click would otherwise wait long:
//!
//! ```text
//! tried      0  100  200  300  400  500  600  700  800  …  2400  2500  2600  rest
//! outcome    a   a    a    a    a    a    a    a    b   …   b     b     b     b
//! event                                                              •
//! kept                               ↑         ↑        ↑   ↑                 ↑
//! ```

use crate::clicks::{click_for, has_same_values, list_choices};
use crate::obstacle::Obstacle;
use crate::races::Race;
use crate::recording::{Recording, simulate};
use protocol::value::ActorId;
use scene::play::Play;
use simulation::timeline::{ClickAction, Until};
use simulation::world::World;

/// The distance between the moments that are tried, in milliseconds.
const GRID_MS: u32 = 100;
/// The longest gap between moments, right after an actor has become ready. Later gaps may be as
/// long as the actor has been ready, because the exact time of a click matters less.
const GAP_MS: u32 = 500;
/// How long before an event its moment comes, at least. Closer to it, the picture would stand still
/// while the sentence about the click is read.
const LEAD_MS: u32 = 100;
/// An event gets no moment of its own if that would come sooner than this after the one before.
const WAIT_MS: u32 = 400;
/// The most moments that are tried while an actor stays ready. Longer times get a wider grid.
const TRIES_MAX: u32 = 100;

/// A click that has been tried.
struct Attempt {
    /// The last moment before the click.
    time_ms: u32,
    action: ClickAction,
    /// The world in which its run comes to rest.
    outcome: World,
}

/// Returns the clicks on an actor that get a run, from `start_ms` on, each with its time.
pub(crate) fn choose_clicks(
    play: &Play,
    recording: &Recording,
    start_ms: u32,
    actor: ActorId,
) -> Result<Vec<(u32, ClickAction)>, Obstacle> {
    let mut clicks = Vec::new();
    for (from_ms, to_ms) in list_ready_periods(play, recording, start_ms, actor)? {
        let attempts = try_clicks(play, recording, actor, from_ms, to_ms)?;
        // A reader who has clicked while the message was on its way should not wait any longer.
        let follows_arrival = from_ms > start_ms;
        clicks.extend(keep_moments(recording, &attempts, from_ms, follows_arrival));
    }
    Ok(clicks)
}

/// Returns the clicks on an actor that get a run during a race with the story, each with its time.
pub(crate) fn choose_racing_clicks(
    play: &Play,
    story: &Recording,
    race: &Race,
    actor: ActorId,
) -> Result<Vec<(u32, ClickAction)>, Obstacle> {
    let to_ms = last_moment_before(race.until_ms).max(race.from_ms);
    let attempts = try_clicks(play, story, actor, race.from_ms, to_ms)?;
    Ok(keep_moments(story, &attempts, race.from_ms, false))
}

/// Thins out the attempts of a period that begins at `from_ms`.
fn keep_moments(
    recording: &Recording,
    attempts: &[Attempt],
    from_ms: u32,
    keeps_first: bool,
) -> Vec<(u32, ClickAction)> {
    let mut clicks = Vec::new();
    let (mut needed_ms, mut kept_ms) = (from_ms, from_ms);
    for (index, attempt) in attempts.iter().enumerate() {
        let next = attempts.get(index + 1);
        let gap_ms_max = GAP_MS.max(needed_ms - from_ms);
        let is_needed = (index == 0 && keeps_first)
            || next.is_none_or(|next| {
                next.time_ms - needed_ms > gap_ms_max
                    || !has_same_values(&attempt.outcome, &next.outcome)
            });
        // Saved links name the needed moments, so those before events must not shift them.
        if is_needed {
            needed_ms = attempt.time_ms;
        }

        let count_events = |it: &Attempt| recording.n_events_at(it.time_ms + LEAD_MS - 1);
        let precedes_event = next.is_some_and(|next| count_events(next) > count_events(attempt));
        if is_needed || (precedes_event && attempt.time_ms >= kept_ms + WAIT_MS) {
            clicks.push((attempt.time_ms + 1, attempt.action));
            kept_ms = attempt.time_ms;
        }
    }
    clicks
}

/// A click comes a millisecond after its moment, and must still precede the event.
fn last_moment_before(event_ms: u32) -> u32 {
    event_ms.saturating_sub(2)
}

/// Lists the first and the last millisecond of each period in which an actor can act. A period
/// that lasts until the run rests ends with its last event.
fn list_ready_periods(
    play: &Play,
    recording: &Recording,
    start_ms: u32,
    actor: ActorId,
) -> Result<Vec<(u32, u32)>, Obstacle> {
    let mut times = vec![start_ms];
    times.extend(recording.event_times_from(start_ms + 1));

    let mut periods = Vec::new();
    let mut since_ms = None;
    for time_ms in times {
        let choices = list_choices(play, recording.world_at(time_ms), actor)?;
        if !choices.all.is_empty() {
            since_ms.get_or_insert(time_ms);
        } else if let Some(since_ms) = since_ms.take() {
            periods.push((since_ms, since_ms.max(last_moment_before(time_ms))));
        }
    }
    periods.extend(since_ms.map(|since_ms| (since_ms, since_ms.max(recording.end_ms()))));
    Ok(periods)
}

fn try_clicks(
    play: &Play,
    recording: &Recording,
    actor: ActorId,
    from_ms: u32,
    to_ms: u32,
) -> Result<Vec<Attempt>, Obstacle> {
    let grid_ms = GRID_MS.max((to_ms - from_ms) / TRIES_MAX);
    let times = (from_ms..to_ms).step_by(grid_ms as usize).chain([to_ms]);

    let mut attempts = Vec::new();
    for time_ms in times {
        let world = recording.world_at(time_ms);
        let activity = list_choices(play, world, actor)?.obvious;
        let action = click_for(play, world, actor, activity.ok_or(Obstacle::Menu)?)?;

        let clicks = recording.clicks_with(time_ms + 1, &[action]);
        let timeline = simulate(play, recording.seed, &clicks, Until::Rest)?;
        if timeline.ignored_clicks.is_empty() {
            attempts.push(Attempt {
                time_ms,
                action,
                outcome: timeline.world,
            });
        }
    }
    Ok(attempts)
}
