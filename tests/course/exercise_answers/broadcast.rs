//! The exercises of the lesson about broadcast, solved from the definitions of the orders.

use super::{Data, variants_of};
use std::collections::BTreeSet;

#[test]
fn a_message_is_deliverable_if_it_is_the_only_undelivered_one_in_its_past() {
    for variant in variants_of("broadcast", "deliverable") {
        let delivered = variant.get("receiver 1", "delivered").numbers();
        let n_undelivered = |stamp: &Data| -> i32 {
            let counts = stamp.numbers().into_iter().zip(&delivered);
            counts.map(|(past, done)| (past - done).max(0)).sum()
        };
        let stamps = variant.all("process", "stamp");
        let expected: Vec<bool> = stamps.iter().map(|it| n_undelivered(it) == 1).collect();
        assert_eq!(variant.can, expected, "{variant:?}");
    }
}

#[test]
fn a_run_satisfies_an_order_if_no_process_reverses_one_of_its_pairs() {
    for variant in variants_of("broadcast", "which-orders") {
        let histories: Vec<Vec<String>> = variant
            .all("process", "delivered")
            .iter()
            .map(|it| it.items().iter().map(Data::text).collect())
            .collect();
        let is_respected = |(earlier, later): (&str, &str)| {
            histories
                .iter()
                .all(|it| position(it, earlier) < position(it, later))
        };

        // A sender delivers its own message at once, so all that it delivered earlier is a cause.
        let mut causes = BTreeSet::new();
        for (sender, message) in [(0, "a"), (0, "b"), (1, "x")] {
            let history = &histories[sender];
            for cause in &history[..position(history, message)] {
                causes.insert((cause.as_str(), message));
            }
        }

        let expected = [
            is_respected(("a", "b")),
            causes.into_iter().all(is_respected),
            histories.iter().all(|it| *it == histories[0]),
        ];
        assert_eq!(variant.can, expected, "{variant:?}");
    }
}

fn position(history: &[String], message: &str) -> usize {
    let found = history.iter().position(|it| it == message);
    found.expect("everybody delivers every message")
}
