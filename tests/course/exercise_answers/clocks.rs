//! The exercises of the lessons about clocks and snapshots, solved from the happened-before
//! relation instead of by running the algorithms.

use super::{Event, variants_of};
use std::collections::BTreeSet;

#[test]
fn a_lamport_timestamp_is_the_length_of_the_longest_chain() {
    for variant in variants_of("clocks", "stamp-lamport") {
        let events = &variant.events;
        let expected: Vec<String> = (0..events.len())
            .map(|event| longest_chain(events, event).to_string())
            .collect();
        assert_eq!(variant.values, expected, "{variant:?}");
    }
}

#[test]
fn a_vector_timestamp_counts_the_past_of_an_event_at_each_process() {
    for variant in variants_of("clocks", "stamp-vector") {
        let events = &variant.events;
        let mut expected = Vec::new();
        for event in 0..events.len() {
            let past = causal_past(events, event);
            let entries = ["process 1", "process 2", "process 3"].map(|process| {
                let own = past.iter().filter(|&&it| events[it].actor == process);
                own.count().to_string()
            });
            expected.push(entries.join(", "));
        }
        assert_eq!(variant.values, expected, "{variant:?}");
    }
}

#[test]
fn a_cut_is_consistent_if_it_is_closed_under_happened_before() {
    for variant in variants_of("snapshot", "is-consistent") {
        let events = &variant.events;
        let is_in_cut = |event: usize| {
            events[event..]
                .iter()
                .any(|later| later.actor == events[event].actor && is_action(later, "place"))
        };
        let is_closed = (0..events.len())
            .filter(|&event| is_in_cut(event))
            .all(|event| causal_past(events, event).into_iter().all(is_in_cut));
        assert_eq!(variant.can, [is_closed], "{variant:?}");
    }
}

#[test]
fn a_channel_holds_the_messages_that_cross_the_cut() {
    for variant in variants_of("snapshot", "in-channel") {
        let events = &variant.events;
        // An account records its state in the event in which it sends its marker.
        let is_before_cut = |event: usize| {
            events[event..].iter().any(|later| {
                let sends_marker = !later.sent.is_empty() && !is_action(later, "tell");
                later.actor == events[event].actor && sends_marker
            })
        };
        // The messages are called a, b and c in the order in which they are sent.
        let mut expected = Vec::new();
        for send in (0..events.len()).filter(|&event| is_action(&events[event], "tell")) {
            let receive = events
                .iter()
                .position(|event| event.received == Some(events[send].sent[0]))
                .expect("every message arrives");
            expected.push(is_before_cut(send) && !is_before_cut(receive));
        }
        assert_eq!(variant.can, expected, "{variant:?}");
    }
}

fn is_action(event: &Event, name: &str) -> bool {
    event.action.as_deref() == Some(name)
}

/// Returns the earlier events of the same actor, and the send of the message that it receives.
fn direct_causes(events: &[Event], event: usize) -> Vec<usize> {
    let effect = &events[event];
    let is_cause = |cause: &Event| {
        cause.actor == effect.actor || effect.received.is_some_and(|id| cause.sent.contains(&id))
    };
    (0..event).filter(|&it| is_cause(&events[it])).collect()
}

/// Returns the event and all that happened before it.
fn causal_past(events: &[Event], event: usize) -> BTreeSet<usize> {
    let mut past = BTreeSet::from([event]);
    for cause in direct_causes(events, event) {
        past.extend(causal_past(events, cause));
    }
    past
}

/// Returns the number of events in the longest chain that ends with this one.
fn longest_chain(events: &[Event], event: usize) -> usize {
    let causes = direct_causes(events, event).into_iter();
    let longest = causes.map(|cause| longest_chain(events, cause)).max();
    longest.unwrap_or(0) + 1
}
