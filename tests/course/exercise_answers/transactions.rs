//! Solves the exercises about schedules, locks and the check at commit.

use super::{Data, variants_of};

/// Whether the first transaction must precede the second, because of a conflict on some key.
fn must_precede(histories: &[Data], first: i32, second: i32) -> bool {
    histories.iter().any(|history| {
        let operations: Vec<Vec<Data>> = history.items().iter().map(Data::items).collect();
        operations.iter().enumerate().any(|(index, earlier)| {
            operations[index + 1..].iter().any(|later| {
                let is_conflict = earlier[1].is("write") || later[1].is("write");
                is_conflict && earlier[0].number() == first && later[0].number() == second
            })
        })
    })
}

#[test]
fn a_schedule_is_serializable_if_some_serial_order_agrees_with_every_conflict() {
    let orders = [
        [1, 2, 3],
        [1, 3, 2],
        [2, 1, 3],
        [2, 3, 1],
        [3, 1, 2],
        [3, 2, 1],
    ];
    for variant in variants_of("transactions", "find-order") {
        let histories = variant.all("key", "history");
        let expected = orders.iter().any(|&[first, second, third]| {
            [(second, first), (third, first), (third, second)]
                .iter()
                .all(|&(later, earlier)| !must_precede(&histories, later, earlier))
        });
        assert_eq!(variant.can, [expected], "{variant:?}");
    }
}

#[test]
fn a_transaction_finishes_unless_its_waits_lead_to_a_cycle() {
    for variant in variants_of("transactions", "who-finishes") {
        let wants = variant.all("transaction", "wants");
        let waits_for = |waiter: usize, holder: usize| {
            let wanted = wants[waiter].text();
            let (operation, key) = wanted.split_once('_').expect("it names a key");
            let held = &variant.all("transaction", &format!("on_{key}"))[holder];
            let is_conflict = held.is("exclusive") || (held.is("shared") && operation == "write");
            waiter != holder && is_conflict
        };
        let everyone = || 0..wants.len();
        let mut finished = vec![false; wants.len()];
        for _ in everyone() {
            finished = everyone()
                .map(|waiter| everyone().all(|it| finished[it] || !waits_for(waiter, it)))
                .collect();
        }
        assert_eq!(variant.can, finished, "{variant:?}");
    }
}

fn named_keys(word: &Data) -> &'static [char] {
    match word.text().as_str() {
        "only_x" => &['x'],
        "only_y" => &['y'],
        "both" => &['x', 'y'],
        _ => &[],
    }
}

#[test]
fn optimistic_validation_checks_reads_and_snapshot_isolation_checks_writes() {
    for variant in variants_of("transactions", "who-commits") {
        let is_optimistic = variant.get("database 1", "method").is("optimistic");
        let reads = variant.all("transaction", "reads");
        let writes = variant.all("transaction", "writes");
        let mut changed: Vec<char> = Vec::new();
        let mut expected = Vec::new();
        for (read, written) in reads.iter().zip(&writes) {
            let checked = named_keys(if is_optimistic { read } else { written });
            let commits = !checked.iter().any(|key| changed.contains(key));
            if commits {
                changed.extend_from_slice(named_keys(written));
            }
            expected.push(commits);
        }
        assert_eq!(variant.can, expected, "{variant:?}");
    }
}
