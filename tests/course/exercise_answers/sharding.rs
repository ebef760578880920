//! The exercises of the lessons about sharding and quorums, solved by the textbook's rules.

use super::{Variant, variants_of};

/// Returns the number that each actor of a role holds in a register.
fn numbers_of(variant: &Variant, role: &str, register: &str) -> Vec<i32> {
    let values = variant.all(role, register);
    values.iter().map(|value| value.number()).collect()
}

#[test]
fn a_key_is_stored_on_the_first_three_distinct_servers_that_are_up() {
    for variant in variants_of("who-keeps-what", "which-servers") {
        let key = variant.get("customer 1", "key").number();
        let down = variant.get("customer 1", "down").number();
        let mut by_distance = Vec::new();
        for (server, places) in (1..).zip(variant.all("server", "places")) {
            let places = places.numbers();
            let distances = places.iter().map(|place| (place - key).rem_euclid(12));
            if server != down {
                by_distance.push((distances.min(), server));
            }
        }
        by_distance.sort_unstable();
        let expected: Vec<bool> = (1..=5)
            .map(|server| by_distance[..3].iter().any(|entry| entry.1 == server))
            .collect();
        assert_eq!(variant.can, expected, "{variant:?}");
    }
}

#[test]
fn a_read_returns_the_versions_that_no_other_supersedes() {
    for variant in variants_of("who-keeps-what", "which-versions") {
        let entries = ["a", "b", "c"].map(|entry| numbers_of(&variant, "server", entry));
        let supersedes = |newer: usize, older: usize| {
            entries.iter().all(|entry| entry[newer] >= entry[older])
                && entries.iter().any(|entry| entry[newer] > entry[older])
        };
        let expected: Vec<bool> = (0..4)
            .map(|own| !(0..4).any(|other| supersedes(other, own)))
            .collect();
        assert_eq!(variant.can, expected, "{variant:?}");
    }
}

#[test]
fn a_read_can_return_any_stored_version_from_the_rth_lowest_upwards() {
    for variant in variants_of("quorums", "read-returns") {
        let quorum = variant.get("client 1", "quorum").number();
        let mut versions = numbers_of(&variant, "replica", "version");
        versions.sort_unstable();
        let possible = &versions[usize::try_from(quorum - 1).expect("R is at least 1")..];
        let members = variant.members.iter();
        let expected: Vec<bool> = members
            .map(|version| possible.contains(&version.number()))
            .collect();
        assert_eq!(variant.can, expected, "{variant:?}");
    }
}

#[test]
fn operations_need_a_live_quorum_and_stale_reads_need_disjoint_quorums() {
    for variant in variants_of("quorums", "quorum-sizes") {
        let reads = variant.get("client 1", "reads").number();
        let writes = variant.get("client 1", "writes").number();
        let statuses = variant.all("replica", "status");
        let up: i32 = statuses.iter().map(|one| i32::from(one.is("up"))).sum();
        let is_stale = up >= reads && reads + writes <= 5;
        let expected = [up >= reads, up >= writes, is_stale];
        assert_eq!(variant.can, expected, "{variant:?}");
    }
}
