//! Replays a story sentence by sentence, and notes what each event has done.

use crate::protocol::program::RegisterId;
use crate::pseudocode::trace::{Trace, trace_event};
use crate::scene::play::Play;
use crate::simulation::settle::Drive;
use crate::simulation::timeline::Event;
use crate::simulation::world::{Envelope, Step, World};
use crate::story::{Beat, Until};

/// An event of a story, with its effects.
pub struct PlayedEvent<'p> {
    /// The event.
    pub event: &'p Event,
    /// What it has done in the rules for it, if that was asked for and there are any.
    pub trace: Option<Trace>,
    /// The registers of its actor that it has changed.
    pub changed: Vec<RegisterId>,
    /// The messages that it has sent.
    pub sent: Vec<Envelope>,
}

impl<'p> PlayedEvent<'p> {
    /// Returns the message that has reached its receiver in this event, or that this has handled.
    pub fn arrival(&self) -> Option<&'p Envelope> {
        let Event { step, outcome, .. } = self.event;
        let is_handled = matches!(step, Step::Deliver(_) | Step::Act(_)) && !outcome.lost;
        outcome.envelope.as_ref().filter(|_| is_handled)
    }

    fn has_visible_effect(&self, play: &Play) -> bool {
        let registers = &play.rules().role(self.event.outcome.actor).registers;
        !self.sent.is_empty() || (self.changed.iter()).any(|it| registers[*it].shown.is_some())
    }
}

/// Advances `world` from the start of a beat to its end. Tracing is slow, so `needs_trace` chooses
/// the events for that.
pub fn play_events<'p>(
    play: &'p Play,
    beat_index: usize,
    world: &mut World,
    needs_trace: impl Fn(&Event) -> bool,
) -> Vec<PlayedEvent<'p>> {
    let play_event = |event: &'p Event| {
        let trace = needs_trace(event).then(|| trace_event(play, world, event));
        let me = event.outcome.actor;
        let before = world.actors[me].registers.clone();
        // This cannot fail: the story has applied the same step to the same world.
        let _ = world.apply(play.rules(), event.step);
        let values = (0..).zip(before.iter().zip(&world.actors[me].registers));
        let changed = values.filter(|(_, (old, new))| old != new);
        let sent = (world.flying.iter()).filter(|it| event.outcome.sent.contains(&it.id));
        PlayedEvent {
            event,
            trace: trace.flatten(),
            changed: changed.map(|(index, _)| RegisterId(index)).collect(),
            sent: sent.cloned().collect(),
        }
    };
    let events = play.story.events_of_beat(beat_index);
    events.iter().map(play_event).collect()
}

/// Returns the event that a beat is about: the one that leads to the verdict, or whose actor
/// stands out. Then one counts that `until` or `do` names, and then one that can be seen. Of
/// equals, the last wins. `web/player/simulation/subject.js` chooses likewise for other stories.
pub fn find_subject<'e, 'p>(
    play: &Play,
    beat_index: usize,
    events: &'e [PlayedEvent<'p>],
) -> Option<&'e PlayedEvent<'p>> {
    let beat = &play.story.beats[beat_index];
    let verdict = play.story.verdict_in_beat(beat_index);
    let decisive = verdict.map(|it| &play.story.events()[it.event_index]);
    let ruled = (events.iter()).filter(|it| it.trace.is_some() || it.event.outcome.rule.is_some());
    let first_act = ruled
        .clone()
        .map(|it| it.event)
        .find(|it| is_click(play, it));
    ruled.max_by_key(|played| {
        let event = played.event;
        let is = |other: Option<&Event>| other.is_some_and(|it| std::ptr::eq(it, event));
        let is_named = is_named(play, beat, event) || !waits_for_something(beat) && is(first_act);
        let is_looked_at = beat.look.contains(&event.outcome.actor);
        let is_visible = played.has_visible_effect(play);
        (is(decisive), is_looked_at, is_named, is_visible)
    })
}

/// Whether the `do` of a beat can have named an event.
fn is_click(play: &Play, event: &Event) -> bool {
    matches!(event.step, Step::Act(_) | Step::Do(..))
        || matches!(
            (event.step, play.drive),
            (Step::Deliver(_), Drive::Network(_))
        )
}

fn waits_for_something(beat: &Beat) -> bool {
    let mut conditions = beat.until.iter();
    conditions.any(|it| matches!(it, Until::Gets(..) | Until::Does(..) | Until::Holds(..)))
}

/// Whether the `until` of a beat names an event.
pub(super) fn is_named(play: &Play, beat: &Beat, Event { outcome, .. }: &Event) -> bool {
    let rules = &play.rules().role(outcome.actor).rules;
    let action = outcome.rule.and_then(|it| rules[it].action_name());
    beat.until.iter().any(|until| match until {
        Until::Gets(actors, pattern, from) => {
            let mut envelope = outcome.envelope.iter();
            actors.contains(&outcome.actor)
                && envelope.any(|it| {
                    it.message.name == pattern.name && from.is_none_or(|from| from == it.from)
                })
        }
        Until::Does(actors, name, _) => actors.contains(&outcome.actor) && action == Some(name),
        _ => false,
    })
}
