//! Finds the comparison for which an actor refuses a message during a sentence.
//! `web/player/panels/rule_view.js` finds it in other runs.

use crate::Picture;
use crate::cast::Actor;
use crate::picture::frames::beats::{PlayedEvent, is_awaited};
use crate::picture::frames::resting::is_named_in;
use crate::play::Play;
use crate::pseudocode::group::list_operands;
use crate::pseudocode::relation::ValueRelation;
use crate::pseudocode::trace::{Comparison, Trace};
use crate::pseudocode::values::abbreviate;
use protocol::value::Value;
use simulation::timeline::Event;
use simulation::world::EnvelopeId;
use story::Beat;

/// The sign with which a rule begins its sentence about a refusal.
const REFUSAL_SIGN: char = '✕';

/// Why an actor has refused a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RefusalReason {
    /// The actor.
    pub actor: Actor,
    /// The names of its registers that have decided.
    pub registers: Vec<String>,
    /// The comparison in two halves: `serial 1` and `< promised 2`.
    pub halves: [String; 2],
    /// What it has sent in reply, and last the message that it has refused.
    pub messages: Vec<EnvelopeId>,
}

impl RefusalReason {
    /// Returns the comparison as the second line of a label. A value from the first needs no name.
    pub fn below_label(&self, label: &str) -> String {
        let [left, right] = &self.halves;
        match left.rsplit_once(' ') {
            Some((_, value)) if label.split([' ', ':', ',']).any(|word| word == value) => {
                format!("{value} {right}")
            }
            _ => format!("{left} {right}"),
        }
    }
}

/// Returns whether an event may turn out to need a reason.
pub(super) fn may_need_reason(picture: &Picture, play: &Play, beat: &Beat, event: &Event) -> bool {
    let outcome = &event.outcome;
    if outcome.envelope.is_none() {
        return false;
    }
    if outcome.sentence.starts_with(REFUSAL_SIGN) {
        return true;
    }

    if outcome.sent.is_empty() {
        is_pointed_out(play, beat, event)
    } else {
        !picture.options().refusals.is_empty()
    }
}

/// Returns the reason for the last refusal that a beat is about, or for a message without any
/// effect that it points out.
pub(super) fn find_reason(
    picture: &Picture,
    play: &Play,
    beat: &Beat,
    events: &[PlayedEvent<'_>],
    subject: Option<&PlayedEvent<'_>>,
) -> Option<RefusalReason> {
    let arrivals = events.iter().filter(|played| played.arrival().is_some());
    for played in arrivals.rev() {
        let Some(trace) = &played.trace else {
            continue;
        };

        let needs_reason = if is_refusal(picture, played, trace) {
            is_about_refusal(play, beat, events, subject, played)
        } else {
            played.is_same_as(subject)
                && has_no_effect(played)
                && is_pointed_out(play, beat, played.event)
        };
        if needs_reason && let Some(reason) = explain(play, played.event, trace) {
            return Some(reason);
        }
    }
    None
}

fn is_refusal(picture: &Picture, played: &PlayedEvent<'_>, trace: &Trace) -> bool {
    let refusals = &picture.options().refusals;
    if played
        .sent
        .iter()
        .any(|reply| refusals.contains(&reply.message.name))
    {
        return true;
    }

    // An actor that merely learns of a refusal uses the sign, too.
    let has_sign = played.event.outcome.sentence.starts_with(REFUSAL_SIGN);
    has_sign && (!played.sent.is_empty() || trace.tried.len() > 1)
}

/// Returns whether a beat is about a refusal among its events: about the event itself, about its
/// reply, or about its actor, if that does nothing afterwards.
fn is_about_refusal(
    play: &Play,
    beat: &Beat,
    events: &[PlayedEvent<'_>],
    subject: Option<&PlayedEvent<'_>>,
    refusal: &PlayedEvent<'_>,
) -> bool {
    if refusal.is_same_as(subject) || is_awaited(play, beat, refusal.event) {
        return true;
    }

    let subject_message = subject.and_then(PlayedEvent::arrival);
    for reply in &refusal.sent {
        let is_subject = subject_message.is_some_and(|message| message.id == reply.id);
        if is_subject || is_named_in(&beat.text, play, reply) {
            return true;
        }
    }

    let actor = refusal.event.outcome.actor;
    let last_of_actor = events
        .iter()
        .rfind(|played| played.event.outcome.actor == actor);
    beat.look.contains(&actor) && refusal.is_same_as(last_of_actor)
}

fn has_no_effect(played: &PlayedEvent<'_>) -> bool {
    played.sent.is_empty() && played.event.outcome.resets.is_empty() && played.changed.is_empty()
}

/// Returns whether the `look` of a beat names the actor of an event, or its `until` the event.
fn is_pointed_out(play: &Play, beat: &Beat, event: &Event) -> bool {
    beat.look.contains(&event.outcome.actor) || is_awaited(play, beat, event)
}

/// Puts the comparison that has decided an event into words, if there is one.
fn explain(play: &Play, event: &Event, trace: &Trace) -> Option<RefusalReason> {
    let outcome = &event.outcome;
    let condition = trace.deciding_condition()?;
    let (row, comparison) = trace.deciding_comparison(condition)?;

    let operands = list_operands(
        play,
        play.cluster().role_of(outcome.actor),
        condition.offset,
    );
    let names = operands.get(row)?;
    let is_repeated = row > 0 && operands[row - 1] == *names;
    let sign = sharpen_relation(comparison, is_repeated).sign();

    let [left_name, right_name] = names.clone().unwrap_or_default();
    let left = describe_operand(play, &left_name, &comparison.left);
    let right = describe_operand(play, &right_name, &comparison.right);

    let mut messages = outcome.sent.to_vec();
    if let Some(refused) = &outcome.envelope {
        messages.push(refused.id);
    }

    let registers = &play.rules().role(outcome.actor).registers;
    Some(RefusalReason {
        actor: play.roster().actor(outcome.actor),
        registers: comparison
            .registers
            .iter()
            .map(|id| registers[*id].name.clone())
            .collect(),
        messages,
        halves: [left, format!("{sign} {right}")],
    })
}

/// Replaces a vague relation between two numbers with `<`, `=` or `>`. `is_repeated` says whether
/// the row before has compared the same operands.
fn sharpen_relation(comparison: &Comparison, is_repeated: bool) -> ValueRelation {
    let is_vague = match comparison.relation {
        ValueRelation::LessOrEqual | ValueRelation::GreaterOrEqual => true,
        // After `a > b or a = b`, it says more that a is less than that they differ.
        ValueRelation::Unequal => is_repeated,
        _ => false,
    };
    match (&comparison.left, &comparison.right) {
        (Value::Number(left), Value::Number(right)) if is_vague => left.cmp(right).into(),
        _ => comparison.relation,
    }
}

/// Returns a value after its name, which may be empty: `promised 2`.
fn describe_operand(play: &Play, name: &str, value: &Value) -> String {
    let text = format!("{name} {}", abbreviate(play, value));
    text.trim().to_string()
}
