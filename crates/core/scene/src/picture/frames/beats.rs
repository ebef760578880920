//! Replays a story sentence by sentence, and notes what each event has done.

use crate::play::Play;
use crate::pseudocode::trace::Trace;
use crate::pseudocode::tracer::{arrival_in, trace_event};
use protocol::program::RegisterId;
use simulation::settle::Drive;
use simulation::timeline::Event;
use simulation::world::{Envelope, Step, World};
use story::{Beat, Until};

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
    pub(crate) fn arrival(&self) -> Option<&'p Envelope> {
        arrival_in(self.event)
    }

    /// Returns whether `other` is this very event, not just an equal one.
    pub(super) fn is_same_as(&self, other: Option<&PlayedEvent<'_>>) -> bool {
        other.is_some_and(|other| std::ptr::eq(self.event, other.event))
    }

    /// Returns whether it does nothing, and says only what its actor has already said. A client
    /// that is served by the first of three replies is not served again by the other two.
    pub fn only_repeats(&self, earlier: &[PlayedEvent<'_>]) -> bool {
        let outcome = &self.event.outcome;
        let says_the_same = |other: &PlayedEvent<'_>| {
            let other = &other.event.outcome;
            other.actor == outcome.actor && other.sentence == outcome.sentence
        };
        let has_effect = !self.changed.is_empty() || !self.sent.is_empty();
        !has_effect && !outcome.sentence.is_empty() && earlier.iter().any(says_the_same)
    }

    /// Returns whether it sends a message, or changes a register that has a label.
    pub fn has_visible_effect(&self, play: &Play) -> bool {
        let registers = &play.rules().role(self.event.outcome.actor).registers;
        !self.sent.is_empty() || self.changed.iter().any(|id| registers[*id].shown.is_some())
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
    let events = play.story().events_of_beat(beat_index);
    replay_events(play, events, world, needs_trace)
}

/// Does the same for any events of the scene that begin in `world`.
pub fn replay_events<'p>(
    play: &Play,
    events: &'p [Event],
    world: &mut World,
    needs_trace: impl Fn(&Event) -> bool,
) -> Vec<PlayedEvent<'p>> {
    let mut played = Vec::new();
    for event in events {
        let trace = if needs_trace(event) {
            trace_event(play, world, event)
        } else {
            None
        };

        let actor = event.outcome.actor;
        let before = world.actors[actor].registers.clone();
        // This cannot fail: the run has applied the same step to the same world.
        let _ = world.apply(play.rules(), event.step);
        let after = &world.actors[actor].registers;

        let ids = (0..).map(RegisterId).take(before.len());
        let changed = ids.filter(|id| before[*id] != after[*id]).collect();
        let sent = world
            .flying
            .iter()
            .filter(|envelope| event.outcome.sent.contains(&envelope.id))
            .cloned()
            .collect();
        played.push(PlayedEvent {
            event,
            trace,
            changed,
            sent,
        });
    }
    played
}

/// Returns the event that a beat is about: that with the highest `SubjectRank`, and the last of
/// equals. `web/player/simulation/subject.js` chooses likewise for other stories.
pub fn find_subject<'e, 'p>(
    play: &Play,
    beat_index: usize,
    events: &'e [PlayedEvent<'p>],
) -> Option<&'e PlayedEvent<'p>> {
    let beat = &play.story().beats[beat_index];
    let verdict = play.story().verdict_in_beat(beat_index);
    let decisive = verdict.map(|verdict| &play.story().events()[verdict.event_index]);

    let with_rule = events
        .iter()
        .filter(|played| played.trace.is_some() || played.event.outcome.rule.is_some());
    let first_click = with_rule
        .clone()
        .find(|played| is_click(play, played.event));

    with_rule.max_by_key(|played| {
        let event = played.event;
        let is_named_by_do = !waits_for_something(beat) && played.is_same_as(first_click);
        SubjectRank {
            leads_to_verdict: decisive.is_some_and(|decisive| std::ptr::eq(decisive, event)),
            is_looked_at: beat.look.contains(&event.outcome.actor),
            is_named: is_named_by_do || is_awaited(play, beat, event),
            has_visible_effect: played.has_visible_effect(play),
        }
    })
}

/// Whether the `until` of a beat names an event.
pub(super) fn is_awaited(play: &Play, beat: &Beat, event: &Event) -> bool {
    let outcome = &event.outcome;
    let rules = &play.rules().role(outcome.actor).rules;
    let action = outcome.rule.and_then(|rule| rules[rule].action_name());

    beat.until.iter().any(|until| match until {
        Until::Gets(actors, pattern, from) => outcome.envelope.as_ref().is_some_and(|envelope| {
            actors.contains(&outcome.actor)
                && envelope.message.name == pattern.name
                && from.is_none_or(|from| from == envelope.from)
        }),
        Until::Does(actors, name, _) => actors.contains(&outcome.actor) && action == Some(name),
        _ => false,
    })
}

/// How much a beat is about an event. Each field outweighs all those below it.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct SubjectRank {
    leads_to_verdict: bool,
    /// The `look` of the beat names its actor.
    is_looked_at: bool,
    /// The `until` or the `do` of the beat names it.
    is_named: bool,
    has_visible_effect: bool,
}

/// Whether the `do` of a beat can have named an event.
fn is_click(play: &Play, event: &Event) -> bool {
    match event.step {
        Step::Act(_) | Step::Do(..) => true,
        Step::Deliver(_) => matches!(play.drive(), Drive::Network(_)),
        _ => false,
    }
}

fn waits_for_something(beat: &Beat) -> bool {
    beat.until
        .iter()
        .any(|until| matches!(until, Until::Gets(..) | Until::Does(..) | Until::Holds(..)))
}
