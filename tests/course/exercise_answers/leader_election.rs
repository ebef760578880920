//! The exercises of the lesson about leader election, solved by the textbook's rules.

use super::{Data, variants_of};

/// Returns how far an ID travels in a ring: up to the next higher one, or all the way round.
fn count_hops(ids: &[i32], start: usize) -> usize {
    let is_higher = |hops: &usize| ids[(start + hops) % ids.len()] > ids[start];
    (1..ids.len()).find(is_higher).unwrap_or(ids.len())
}

#[test]
fn each_id_in_a_ring_travels_until_it_meets_a_higher_one() {
    for variant in variants_of("leader-election", "count-ring") {
        let ids = variant.all("member", "id");
        let ids: Vec<i32> = ids.iter().map(Data::number).collect();
        let expected: usize = (0..ids.len()).map(|start| count_hops(&ids, start)).sum();
        assert_eq!(variant.values, [expected.to_string()], "{variant:?}");
    }
}

#[test]
fn every_live_server_from_the_initiator_upwards_holds_a_bully_election() {
    for variant in variants_of("leader-election", "count-bully") {
        let statuses = variant.all("server", "status");
        let initiator = statuses.iter().position(|status| status.is("starts"));
        let initiator = initiator.expect("one server starts");
        let holders: Vec<usize> = (initiator..statuses.len())
            .filter(|server| !statuses[*server].is("down"))
            .collect();

        let n_elections: usize = holders.iter().map(|it| statuses.len() - 1 - it).sum();
        let n_oks = holders.len() * (holders.len() - 1) / 2;
        // Servers are counted from 0, so the winner's index is the number of lower servers.
        let n_coordinators = *holders.last().expect("the initiator is up");
        let expected = n_elections + n_oks + n_coordinators;
        assert_eq!(variant.values, [expected.to_string()], "{variant:?}");
    }
}

#[test]
fn a_candidate_needs_a_majority_that_it_can_reach_and_whose_logs_are_no_longer() {
    for variant in variants_of("leader-election", "which-side") {
        let sides = variant.all("server", "side");
        let logs = variant.all("server", "log");
        let lengths: Vec<usize> = logs.iter().map(|log| log.items().len()).collect();
        let can_win = |candidate: usize| {
            let voters = (0..sides.len()).filter(|voter| {
                sides[*voter] == sides[candidate] && lengths[*voter] <= lengths[candidate]
            });
            2 * voters.count() > sides.len()
        };
        let expected: Vec<bool> = (0..sides.len()).map(can_win).collect();
        assert_eq!(variant.can, expected, "{variant:?}");
    }
}
