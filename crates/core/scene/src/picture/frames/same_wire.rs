//! Completes the wires of a picture at rest. Readers take an arrow for all that there is between
//! its two actors. A coin alone hides that a marker follows it. A duplicate alone, still on its
//! way, seems to have caused what the original has done.

use crate::appearance::flight::{FlightStatus, Weight};
use crate::labels::message_label;
use crate::picture::frames::resting::{BeatEnd, RestingMessage, is_named_in};
use simulation::fault::Fault;
use simulation::world::{Envelope, Step};

/// The most messages with labels on one wire. It has no room for more.
const LABELS_PER_WIRE_MAX: usize = 3;

/// Adds to the `chosen` messages those that share a wire with one, and would be missed there. The
/// result is in the order of sending.
pub(super) fn complete_wires<'e>(
    beat_end: BeatEnd<'e>,
    mut chosen: Vec<RestingMessage<'e>>,
) -> Vec<RestingMessage<'e>> {
    for message in beat_end.list_all_messages().into_iter().rev() {
        let envelope = message.envelope;
        if chosen.iter().any(|other| other.envelope.id == envelope.id) {
            continue;
        }

        let shown: Vec<_> = chosen
            .iter()
            .filter(|other| other.weight != Weight::Aside && is_same_wire(other.envelope, envelope))
            .collect();
        let can_join = (1..LABELS_PER_WIRE_MAX).contains(&shown.len());
        if can_join && is_missed(beat_end, &message, &shown) {
            chosen.push(message);
        }
    }
    chosen.sort_by_key(|message| message.envelope.id);
    chosen
}

/// Returns whether the messages that are `shown` on a wire would mislead without another one.
fn is_missed(
    beat_end: BeatEnd<'_>,
    message: &RestingMessage<'_>,
    shown: &[&RestingMessage<'_>],
) -> bool {
    let BeatEnd { play, beat, .. } = beat_end;
    let envelope = message.envelope;
    if !has_ended(message) && shown.iter().any(|other| !has_ended(other)) {
        return true;
    }

    let label = |envelope| message_label(play.program(), play.cluster(), envelope);
    let mut others = shown.iter();
    if let Some(twin) = others.find(|other| label(other.envelope) == label(envelope)) {
        // A second heartbeat says nothing new, unless it explains an effect that is in view.
        return is_duplicated(beat_end, envelope) || !has_ended(twin);
    }

    // To readers, "heartbeat" and "append x" are two kinds, even if the protocol has one.
    let has_its_kind = shown.iter().any(|other| {
        other.envelope.message.name == envelope.message.name
            && first_word(&label(other.envelope)) == first_word(&label(envelope))
    });
    if has_ended(message) {
        return has_its_kind;
    }

    // Another kind of message that merely follows belongs to a later sentence.
    let is_older = shown.iter().any(|other| other.envelope.id > envelope.id);
    has_its_kind || is_older || is_named_in(&beat.text, play, envelope)
}

/// Returns whether the story duplicates this message, or the one of which it is the copy.
fn is_duplicated(beat_end: BeatEnd<'_>, envelope: &Envelope) -> bool {
    beat_end.play.story().events().iter().any(|event| {
        matches!(event.step, Step::MessageFault(Fault::Duplicate, original)
            if original == envelope.id || event.outcome.sent.contains(&envelope.id))
    })
}

/// Returns the letters with which a label begins: none for "2: Friday".
fn first_word(label: &str) -> &str {
    let mut words = label.split(|character: char| !character.is_alphabetic());
    words.next().unwrap_or("")
}

fn has_ended(message: &RestingMessage<'_>) -> bool {
    matches!(message.status, FlightStatus::Arrived | FlightStatus::Lost)
}

fn is_same_wire(one: &Envelope, other: &Envelope) -> bool {
    one.from == other.from && one.to == other.to
}
