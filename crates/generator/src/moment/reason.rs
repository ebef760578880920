//! Finds the comparison for which an actor refuses a message during a sentence.
//! `web/player/rule_view.js` finds it in other runs.

use crate::moment::beats::{PlayedEvent, is_named};
use crate::moment::resting::is_named_in;
use crate::protocol::value::Value;
use crate::pseudocode::group::list_operands;
use crate::pseudocode::trace::{Comparison, Trace, abbreviate};
use crate::scene::Picture;
use crate::scene::cast::Actor;
use crate::scene::play::Play;
use crate::simulation::timeline::Event;
use crate::simulation::world::EnvelopeId;
use crate::story::Beat;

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
    outcome.envelope.is_some()
        && match outcome.sent.is_empty() {
            _ if outcome.sentence.starts_with('✕') => true,
            true => beat.look.contains(&outcome.actor) || is_named(play, beat, event),
            false => !picture.options.refusals.is_empty(),
        }
}

/// Returns the reason for the last refusal that a beat is about, or for a message without any
/// effect that it points out.
pub(super) fn find_reason(
    (picture, play): (&Picture, &Play),
    beat: &Beat,
    events: &[PlayedEvent<'_>],
    subject: Option<&PlayedEvent<'_>>,
) -> Option<RefusalReason> {
    events.iter().rev().find_map(|played| {
        let (outcome, trace) = (&played.event.outcome, played.trace.as_ref()?);
        played.arrival()?;
        let is = |it: Option<&PlayedEvent<'_>>| it.is_some_and(|it| std::ptr::eq(it, played));
        let is_looked_at = beat.look.contains(&outcome.actor);
        let mut sent = played.sent.iter();
        // One that merely learns of a refusal says ✕, too.
        let is_refusal = (sent.clone())
            .any(|it| picture.options.refusals.contains(&it.message.name))
            || outcome.sentence.starts_with('✕') && (sent.len() > 0 || trace.tried.len() > 1);

        let is_meant = if is_refusal {
            let answered = subject.and_then(PlayedEvent::arrival).map(|it| it.id);
            let last = (events.iter()).rfind(|it| it.event.outcome.actor == outcome.actor);
            is(subject)
                || is_named(play, beat, played.event)
                || sent.any(|it| Some(it.id) == answered || is_named_in(&beat.text, play, it))
                || is_looked_at && is(last)
        } else {
            let is_idle = sent.len() == 0 && outcome.resets.is_empty() && played.changed.is_empty();
            is(subject) && is_idle && (is_looked_at || is_named(play, beat, played.event))
        };
        is_meant.then(|| explain(picture, play, played.event, trace))?
    })
}

fn explain(picture: &Picture, play: &Play, event: &Event, trace: &Trace) -> Option<RefusalReason> {
    let condition = trace.deciding_condition()?;
    let marks = trace.marks.get(&condition.offset)?.iter().enumerate();
    let (nth, comparison) = marks.rev().find_map(|(nth, mark)| {
        let mark = mark
            .as_ref()
            .filter(|it| it.holds == Some(condition.holds))?;
        Some((nth, mark.comparison.as_ref()?))
    })?;
    let Comparison {
        values,
        sign,
        registers,
    } = comparison;

    let me = event.outcome.actor;
    let operands = list_operands(play, play.cluster.role_of(me), condition.offset);
    let names = operands.get(nth)?;
    // After `a > b or a = b`, it says more that a is less than that they differ.
    let is_repeated = nth > 0 && operands[nth - 1] == *names;
    let sign = match (values, *sign) {
        ([Value::Number(a), Value::Number(b)], "≤" | "≥" | "≠") if *sign != "≠" || is_repeated => {
            ["<", "=", ">"][usize::from(a >= b) + usize::from(a > b)]
        }
        _ => sign,
    };
    let [left, right] = [0, 1].map(|side| {
        let name = names.as_ref().map_or("", |it| &it[side]);
        let text = format!("{name} {}", abbreviate(play, &values[side]));
        text.trim().to_string()
    });
    let all = &play.rules().role(me).registers;
    Some(RefusalReason {
        actor: play.actor_id_to_cast_actor(&picture.cast, me)?,
        registers: registers.iter().map(|it| all[*it].name.clone()).collect(),
        messages: event
            .outcome
            .sent
            .iter()
            .copied()
            .chain(event.outcome.envelope.iter().map(|refused| refused.id))
            .collect(),
        halves: [left, format!("{sign} {right}")],
    })
}
