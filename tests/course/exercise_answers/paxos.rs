//! The exercises of the lesson about the rules of Paxos, solved by the rules of the paper.

use super::{Variant, variants_of};
use std::collections::BTreeSet;

/// The values that the proposers with serials 1, 2 and 3 want.
const OWN_VALUES: [&str; 3] = ["x", "y", "z"];

/// The state of an acceptor. A serial of 0 means that there is no promise, or no vote.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Acceptor {
    promised: i32,
    voted: i32,
    value: String,
}

#[test]
fn a_proposer_adopts_the_highest_vote_among_its_promises() {
    for variant in variants_of("paxos-without", "must-propose") {
        let mut quorum = read_acceptors(&variant);
        quorum.retain(|acceptor| acceptor.promised == 3);
        assert!(quorum.len() >= 3, "{variant:?}");
        assert_eq!(variant.values, [pick_value(&quorum, "z")], "{variant:?}");
    }
}

#[test]
fn a_value_can_still_win_if_some_majority_leads_to_it() {
    for variant in variants_of("paxos-without", "still-possible") {
        let possible = proposable_values(&read_acceptors(&variant), 5, "z");
        let members = variant.members.iter();
        let expected: Vec<bool> = members.map(|v| possible.contains(&v.text())).collect();
        assert_eq!(variant.can, expected, "{variant:?}");
    }
}

#[test]
fn a_state_can_occur_if_three_rounds_of_paxos_lead_to_it() {
    let fresh = Acceptor {
        promised: 0,
        voted: 0,
        value: "none".to_string(),
    };

    // An acceptor handles serials in increasing order, so any run can be sorted by serial.
    let mut states = BTreeSet::from([vec![fresh; 3]]);
    for (serial, own) in (1..).zip(OWN_VALUES) {
        let after = states.iter().flat_map(|it| play_round(it, serial, own));
        states = after.collect();
    }

    for variant in variants_of("paxos-without", "can-occur") {
        let expected = states.contains(&read_acceptors(&variant));
        assert_eq!(variant.can, [expected], "{variant:?}");
    }
}

fn read_acceptors(variant: &Variant) -> Vec<Acceptor> {
    let promised = variant.all("acceptor", "promised");
    let voted = variant.all("acceptor", "voted");
    let values = variant.all("acceptor", "value");
    (0..promised.len())
        .map(|nth| Acceptor {
            promised: promised[nth].number(),
            voted: voted[nth].number(),
            value: values[nth].text(),
        })
        .collect()
}

/// Returns the value of the highest vote in a quorum, or `own` if there is no vote (rule P2c).
fn pick_value(quorum: &[Acceptor], own: &str) -> String {
    let voters = quorum.iter().filter(|acceptor| acceptor.voted > 0);
    let highest = voters.max_by_key(|acceptor| acceptor.voted);
    highest.map_or_else(|| own.to_string(), |acceptor| acceptor.value.clone())
}

/// Returns the values that a proposer may pick, over all majorities among the `promisers`.
fn proposable_values(promisers: &[Acceptor], n_acceptors: usize, own: &str) -> BTreeSet<String> {
    subsets(promisers.len())
        .iter()
        .filter(|subset| 2 * subset.len() > n_acceptors)
        .map(|subset| pick_value(&select(promisers, subset), own))
        .collect()
}

/// Returns every state that one serial can lead to: any acceptors promise, and then any vote.
fn play_round(before: &[Acceptor], serial: i32, own: &str) -> Vec<Vec<Acceptor>> {
    let mut states = Vec::new();
    for promisers in subsets(before.len()) {
        let mut prepared = before.to_vec();
        for &nth in &promisers {
            prepared[nth].promised = serial;
        }

        for value in proposable_values(&select(before, &promisers), before.len(), own) {
            for voters in subsets(before.len()) {
                let mut state = prepared.clone();
                for nth in voters {
                    state[nth] = Acceptor {
                        promised: serial,
                        voted: serial,
                        value: value.clone(),
                    };
                }
                states.push(state);
            }
        }
        states.push(prepared);
    }
    states
}

/// Returns all subsets of `0..size`.
fn subsets(size: usize) -> Vec<Vec<usize>> {
    (0..1_usize << size)
        .map(|mask| (0..size).filter(|nth| (mask >> nth) & 1 == 1).collect())
        .collect()
}

fn select(acceptors: &[Acceptor], indices: &[usize]) -> Vec<Acceptor> {
    indices.iter().map(|&nth| acceptors[nth].clone()).collect()
}
