//! The exercises of the lesson about gossip, solved by the textbook's rules.

use super::variants_of;

#[test]
fn push_informs_the_called_and_pull_informs_the_caller() {
    for variant in variants_of("gossip", "who-hears") {
        let style = variant.get("phone 1", "style");
        let lists = variant.all("phone", "list");
        let knows: Vec<bool> = lists.iter().map(|list| list.is("milk")).collect();
        let mut expected = vec![false; knows.len()];
        for (caller, offset) in variant.all("phone", "offset").iter().enumerate() {
            let offset = usize::try_from(offset.number()).expect("offsets are positive");
            let peer = (caller + offset) % knows.len();
            expected[peer] |= !style.is("pull") && knows[caller] && !knows[peer];
            expected[caller] |= !style.is("push") && knows[peer] && !knows[caller];
        }
        assert_eq!(variant.can, expected, "{variant:?}");
    }
}

#[test]
fn only_a_higher_heartbeat_counter_restarts_the_timeout() {
    let (merged_at, now, timeout) = (20, 24, 10);
    for variant in variants_of("gossip", "who-has-failed") {
        let has_failed = |member: i32| {
            let get = |register: &str| variant.get(&format!("member {member}"), register).number();
            let last_increase = if get("theirs") > get("counter") {
                merged_at
            } else {
                get("rose")
            };
            now - last_increase > timeout
        };
        let expected: Vec<bool> = (1..=4).map(has_failed).collect();
        assert_eq!(variant.can, expected, "{variant:?}");
    }
}
