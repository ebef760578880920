//! Numbers the messages of a sentence, so that a picture at rest shows their order.
//!
//! Only a story without a protocol needs this, because it shows all that a sentence lists. After
//! `shop > bank: pay` and `bank > shop: done`, the labels are "1) pay" and "2) done". The copies of
//! one message, alone, get no numbers.

use crate::appearance::flight::{Flight, Weight};
use crate::picture::frames::beats::PlayedEvent;

/// Puts a number before each label, if there are several. The copies of a broadcast share theirs.
pub(super) fn number_flights(flights: &mut [Flight], events: &[PlayedEvent<'_>]) {
    // A message that an earlier sentence has held back counts from its arrival.
    flights.sort_by_key(|flight| first_event_of(flight, events));
    let current = flights
        .iter_mut()
        .filter(|flight| flight.weight == Weight::Main);

    let mut waves: Vec<Vec<&mut Flight>> = Vec::new();
    for flight in current {
        match waves.last_mut() {
            Some(wave) if belongs_to_wave(flight, wave, events) => wave.push(flight),
            _ => waves.push(vec![flight]),
        }
    }
    if waves.len() < 2 {
        return;
    }

    for (index, wave) in waves.into_iter().enumerate() {
        for flight in wave {
            // With a full stop, the number would run into a label such as "4 min".
            flight.label = format!("{})\u{a0}{}", index + 1, flight.label);
        }
    }
}

/// Returns whether one message starts where the other ends, or both take the same way.
fn are_in_sequence(one: &Flight, other: &Flight) -> bool {
    one.to == other.from || other.to == one.from || one.has_same_way(other)
}

/// Returns whether a message is one more copy of some others. If all tell all, one step sends
/// them, and they only look like a chain.
fn belongs_to_wave(flight: &Flight, wave: &[&mut Flight], events: &[PlayedEvent<'_>]) -> bool {
    let step_of = |flight: &Flight| {
        let played = &events[first_event_of(flight, events)?];
        let rule = played.event.outcome.rule?;
        (!played.sent.is_empty()).then_some((flight.from.role, rule))
    };
    let step = step_of(flight);
    wave.iter().all(|other| {
        let is_same_step = step.is_some() && step == step_of(other);
        other.label == flight.label && (is_same_step || !are_in_sequence(other, flight))
    })
}

/// Returns the index of the event that sends a message, or else of the first that concerns it.
fn first_event_of(flight: &Flight, events: &[PlayedEvent<'_>]) -> Option<usize> {
    let id = flight.origin?.id;
    events.iter().position(|played| {
        let mut envelopes = played.sent.iter().chain(&played.event.outcome.envelope);
        envelopes.any(|envelope| envelope.id == id)
    })
}
