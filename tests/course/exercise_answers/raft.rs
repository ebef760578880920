//! The exercises of the lessons about Raft and replicated logs, solved by the rules of the papers.

use super::{Data, Variant, variants_of};
use std::collections::HashSet;

/// Returns the terms in the log of each server.
fn read_logs(variant: &Variant) -> Vec<Vec<i32>> {
    let logs = variant.all("server", "log");
    logs.iter().map(Data::numbers).collect()
}

/// Returns whether a majority would vote for a candidate with this log (section 5.4.1).
fn can_win(candidate: &[i32], logs: &[Vec<i32>]) -> bool {
    let rank = |log: &[i32]| (log.last().copied(), log.len());
    let voters = logs.iter().filter(|log| rank(log) <= rank(candidate));
    2 * voters.count() > logs.len()
}

#[test]
fn a_server_can_win_if_its_log_is_as_up_to_date_as_a_majority() {
    for variant in variants_of("raft", "who-can-win") {
        let logs = read_logs(&variant);
        let expected: Vec<bool> = logs.iter().map(|log| can_win(log, &logs)).collect();
        assert_eq!(variant.can, expected, "{variant:?}");
    }
}

#[test]
fn an_entry_is_at_risk_if_a_server_without_it_can_win() {
    for variant in variants_of("raft", "at-risk") {
        let logs = read_logs(&variant);
        let is_at_risk = |(index, term): (usize, &i32)| {
            logs.iter()
                .any(|log| log.get(index) != Some(term) && can_win(log, &logs))
        };
        let expected: Vec<bool> = logs[0].iter().enumerate().map(is_at_risk).collect();
        assert_eq!(variant.can, expected, "{variant:?}");
    }
}

/// One more term than the exercise shows, for a leader that only copies old entries.
const TERMS_MAX: i32 = 4;
/// The length of the longest log in the exercise.
const ENTRIES_MAX: usize = 3;

/// Returns all logs that a leader can produce from these, by appending and replicating entries.
fn play_term(start: Vec<Vec<Vec<i32>>>, leader: usize, term: i32) -> HashSet<Vec<Vec<i32>>> {
    let mut seen = HashSet::new();
    let mut pending = start;
    while let Some(logs) = pending.pop() {
        if !seen.insert(logs.clone()) {
            continue;
        }
        if logs[leader].len() < ENTRIES_MAX {
            let mut next = logs.clone();
            next[leader].push(term);
            pending.push(next);
        }
        for (follower, log) in logs.iter().enumerate() {
            for length in 1..=logs[leader].len() {
                let prefix = &logs[leader][..length];
                if !log.starts_with(prefix) {
                    let mut next = logs.clone();
                    next[follower] = prefix.to_vec();
                    pending.push(next);
                }
            }
        }
    }
    seen
}

#[test]
fn logs_can_occur_if_a_sequence_of_elected_leaders_produces_them() {
    let mut reachable: HashSet<Vec<Vec<i32>>> = HashSet::from([vec![Vec::new(); 3]]);
    for term in 1..=TERMS_MAX {
        let before = reachable.clone();
        for leader in 0..3 {
            let start = before.iter().filter(|logs| can_win(&logs[leader], logs));
            reachable.extend(play_term(start.cloned().collect(), leader, term));
        }
    }
    for variant in variants_of("raft", "can-occur") {
        let expected = reachable.contains(&read_logs(&variant));
        assert_eq!(variant.can, [expected], "{variant:?}");
    }
}

/// Returns the ballot and the command that each server has accepted for a slot, counted from 0.
fn read_slot(variant: &Variant, slot: usize) -> Vec<Option<(i32, String)>> {
    let read = |votes: &Data| match votes.items().get(slot) {
        Some(Data::List(fields)) => Some((fields[0].number(), fields[1].text())),
        _ => None,
    };
    variant.all("server", "votes").iter().map(read).collect()
}

#[test]
fn a_slot_can_be_executed_if_it_and_all_earlier_slots_are_chosen() {
    for variant in variants_of("replicated-log", "executable") {
        let is_chosen = |slot: usize| {
            let accepted = read_slot(&variant, slot);
            accepted.iter().any(|proposal| {
                let copies = accepted.iter().filter(|other| *other == proposal);
                proposal.is_some() && 2 * copies.count() > accepted.len()
            })
        };
        let expected: Vec<bool> = (0..4).map(|slot| (0..=slot).all(is_chosen)).collect();
        assert_eq!(variant.can, expected, "{variant:?}");
    }
}

#[test]
fn a_new_leader_proposes_the_highest_reported_value_or_a_no_op() {
    for variant in variants_of("replicated-log", "must-propose") {
        let propose = |slot: usize| {
            let reported = read_slot(&variant, slot).into_iter().take(3).flatten();
            reported
                .max()
                .map_or_else(|| "o".to_string(), |(_, command)| command)
        };
        let expected: Vec<String> = (0..3).map(propose).collect();
        assert_eq!(variant.values, expected, "{variant:?}");
    }
}
