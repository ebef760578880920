//! Decides what a click on an actor does, and whether the story does the same.
//!
//! A click does the obvious thing: it handles a waiting message, or takes an ordinary action,
//! before it lets a timer expire. `web/player/simulation/offers.js` follows the same rule.

use crate::recording::{Recording, simulate};
use protocol::evaluate::{ActionChoice, EvalResult, Message};
use protocol::value::{ActorId, Value};
use scene::play::Play;
use simulation::settle::{Drive, is_immediate_trigger};
use simulation::timeline::{Click, ClickAction, Event, Until, activity_on_click, is_timed_action};
use simulation::world::{Activity, Step, World};

/// What a reader can let an actor do.
#[derive(Clone, Debug)]
pub(crate) struct Choices {
    pub all: Vec<Activity>,
    /// The one that a click performs. Without one, a click has to open a menu.
    pub obvious: Option<Activity>,
}

/// A click that a reader can make.
#[derive(Clone, Debug)]
pub(crate) struct Offer {
    /// The time from which the actor can act. That is later than the click if it has to wait for a
    /// message that is on its way.
    pub ready_ms: u32,
    pub choices: Choices,
}

/// Lists what a reader can let an actor do in a world.
pub(crate) fn list_choices(play: &Play, world: &World, actor: ActorId) -> EvalResult<Choices> {
    let rules = &play.rules().role(actor).rules;
    let next = activity_on_click(play.run_config(0), world, actor)?;
    let mut all = world.activities_offered_to_reader(play.rules(), actor, next)?;
    let is_timer = |activity: &Activity| is_timer(play, actor, *activity);

    // A coordinator that has all votes decides, although its timeout may come first in the text.
    let mut in_menu = Vec::new();
    if play.drive() == Drive::Step && !play.controls().is_guided && !all.is_empty() {
        let enabled = world
            .rule_evaluator(play.rules(), actor)
            .enabled_actions()?;
        let is_ordinary =
            |choice: &&ActionChoice| is_immediate_trigger(&rules[choice.rule].trigger);
        if let Some(ordinary) = enabled.iter().find(is_ordinary)
            && all.iter().any(is_timer)
        {
            all.retain(|activity| !is_timer(activity));
            let same_rule = enabled.iter().filter(|choice| choice.rule == ordinary.rule);
            all.splice(0..0, same_rule.map(|choice| Activity::Action(*choice)));
        }
        in_menu.extend(enabled.into_iter().map(Activity::Action));
    }

    let obvious = match all[..] {
        [Activity::Handle, ..] => Some(Activity::Handle),
        [Activity::Action(choice)] if rules[choice.rule].register_chosen_at_start().is_none() => {
            Some(Activity::Action(choice))
        }
        _ => None,
    };
    in_menu.retain(|activity| !all.contains(activity));
    all.extend(in_menu);
    Ok(Choices { all, obvious })
}

pub(crate) fn is_timer(play: &Play, actor: ActorId, activity: Activity) -> bool {
    let rules = &play.rules().role(actor).rules;
    matches!(activity, Activity::Action(choice) if is_timed_action(&rules[choice.rule]))
}

/// Returns what a click on an actor can do at a time of a run, if anything.
pub(crate) fn find_offer(
    play: &Play,
    recording: &Recording,
    time_ms: u32,
    actor: ActorId,
) -> EvalResult<Option<Offer>> {
    // A story without a protocol has no rules for anything but itself.
    if play.is_scripted() {
        return Ok(None);
    }

    let flying = &recording.world_at(time_ms).flying;
    let coming = flying
        .iter()
        .filter(|envelope| envelope.to == actor && !envelope.is_held);
    let mut times: Vec<u32> = coming
        .map(|envelope| recording.timeline.flights[&envelope.id].1)
        .collect();
    times.push(time_ms);
    times.sort_unstable();

    for ready_ms in times {
        let choices = list_choices(play, recording.world_at(ready_ms), actor)?;
        if !choices.all.is_empty() {
            return Ok(Some(Offer { ready_ms, choices }));
        }
    }
    Ok(None)
}

/// Returns the click for an activity. It names the action unless a bare click means the same, so
/// that the bare clicks in saved links keep their meaning.
pub(crate) fn click_for(
    play: &Play,
    world: &World,
    actor: ActorId,
    activity: Activity,
) -> EvalResult<ClickAction> {
    let bare = activity_on_click(play.run_config(0), world, actor)?;
    Ok(match activity {
        Activity::Action(choice) if bare != Some(activity) => ClickAction::Do(actor, choice),
        _ => ClickAction::Act(actor),
    })
}

/// Returns the number of beats after the first `n_told` that together do exactly what `clicks` do
/// by themselves. It is 0 if the story does anything else, such as losing a message, because the
/// reader has not asked for that.
pub(crate) fn count_matching_beats(
    play: &Play,
    story: &Recording,
    n_told: usize,
    clicks: &[Click],
) -> EvalResult<usize> {
    let ends_ms = &play.story().schedule.beat_ends_ms;
    // A click must not have to wait for a sentence in which nothing happens.
    if n_told >= ends_ms.len() || play.story().events_of_beat(n_told).is_empty() {
        return Ok(0);
    }

    // Where the time of a click matters, it must not wait for a sentence about others either.
    let actor = clicks.last().and_then(|click| match click.action {
        ClickAction::Act(actor) | ClickAction::Do(actor, _) => Some(actor),
        _ => None,
    });
    let mut next_events = play.story().events_of_beat(n_told).iter();
    let acts_next =
        next_events.any(|event| matches!(event.step, Step::Do(doer, _) if Some(doer) == actor));
    if play.drive().is_automatic() && n_told > 0 && !acts_next {
        return Ok(0);
    }

    let alone = simulate(play, 0, clicks, Until::Rest)?;
    if alone.cycle_start_ms.is_some() || !alone.ignored_clicks.is_empty() {
        return Ok(0);
    }
    let n_shared = n_told
        .checked_sub(1)
        .map_or(0, |last| story.n_events_at(ends_ms[last]));
    let effects = list_effects(&alone.events[n_shared..]);

    let does_the_same = |end_ms: &u32| {
        let events = &story.events()[n_shared..story.n_events_at(*end_ms)];
        list_effects(events) == effects && has_same_values(story.world_at(*end_ms), &alone.world)
    };
    let last = ends_ms[n_told..].iter().position(does_the_same);
    Ok(last.map_or(0, |last| last + 1))
}

/// Whether all actors hold the same values in two worlds.
pub(crate) fn has_same_values(one: &World, other: &World) -> bool {
    let mut pairs = one.actors.iter().zip(&other.actors);
    pairs.all(|(one, other)| one.registers == other.registers)
}

/// What an event does, regardless of its time.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Effect<'e> {
    actor: ActorId,
    rule: Option<usize>,
    message: Option<&'e Message>,
    argument: Option<&'e Value>,
}

/// Lists what some events do. Neither their order counts, nor a message that only starts waiting.
fn list_effects(events: &[Event]) -> Vec<Effect<'_>> {
    let mut effects = Vec::new();
    for Event { step, outcome, .. } in events {
        if outcome.rule.is_some() || outcome.lost || !matches!(step, Step::Deliver(_)) {
            effects.push(Effect {
                actor: outcome.actor,
                rule: outcome.rule,
                message: outcome.envelope.as_ref().map(|envelope| &envelope.message),
                argument: outcome.argument.as_ref(),
            });
        }
    }
    effects.sort();
    effects
}
