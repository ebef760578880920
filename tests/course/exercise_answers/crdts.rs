//! The exercises of the lesson about CRDTs, solved by the textbook's rules.

use super::{Data, variants_of};

#[test]
fn a_merged_counter_is_the_sum_of_the_maximum_of_each_entry() {
    for variant in variants_of("crdts", "merged-value") {
        let ada = variant.get("phone 1", "vector").numbers();
        let ben = variant.get("phone 2", "vector").numbers();
        let expected: i32 = ada.into_iter().zip(ben).map(|(a, b)| a.max(b)).sum();
        assert_eq!(variant.values, [expected.to_string()], "{variant:?}");
    }
}

#[test]
fn an_item_survives_a_merge_if_one_of_its_tags_has_no_tombstone() {
    for variant in variants_of("crdts", "surviving-items") {
        let union = |register: &str| -> Vec<Data> {
            let lists = variant.all("phone", register);
            lists.iter().flat_map(Data::items).collect()
        };
        let (added, tombstones) = (union("added"), union("tombstones"));
        let survives = |item: &Data| {
            let mut adds = added.iter().map(Data::items);
            adds.any(|add| add[1] == *item && !tombstones.contains(&add[0]))
        };
        let expected: Vec<bool> = variant.members.iter().map(survives).collect();
        assert_eq!(variant.can, expected, "{variant:?}");
    }
}

/// Returns the number of eggs after an operation.
fn apply(operation: &Data, eggs: i32) -> i32 {
    match operation.text().as_str() {
        "add_1" => eggs + 1,
        "add_2" => eggs + 2,
        "double" => eggs * 2,
        other => panic!("unknown operation {other}"),
    }
}

/// Returns the result of every interleaving of two logs.
fn replay_interleavings(ada: &[Data], ben: &[Data], eggs: i32) -> Vec<i32> {
    if ada.is_empty() && ben.is_empty() {
        return vec![eggs];
    }
    let mut results = Vec::new();
    if let Some((operation, rest)) = ada.split_first() {
        results.extend(replay_interleavings(rest, ben, apply(operation, eggs)));
    }
    if let Some((operation, rest)) = ben.split_first() {
        results.extend(replay_interleavings(ada, rest, apply(operation, eggs)));
    }
    results
}

#[test]
fn logs_can_be_replayed_in_any_interleaving_that_keeps_their_own_order() {
    for variant in variants_of("crdts", "replayed-value") {
        let ada = variant.get("phone 1", "log").items();
        let ben = variant.get("phone 2", "log").items();
        let results = replay_interleavings(&ada, &ben, 1);
        let members = variant.members.iter();
        let expected: Vec<bool> = members
            .map(|eggs| results.contains(&eggs.number()))
            .collect();
        assert_eq!(variant.can, expected, "{variant:?}");
    }
}
