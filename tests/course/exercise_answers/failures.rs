//! The exercises of the lesson about failures, solved by the textbook's rules.

use super::{Data, variants_of};

#[test]
fn a_request_runs_at_least_once_per_reply_and_at_most_once_per_attempt() {
    for variant in variants_of("failures", "balances") {
        let requests = variant.get("customer 1", "requests").number();
        let replies = variant.get("customer 1", "replies").number();
        let balances: Vec<i32> = (replies..=requests).map(|n| 100 - 10 * n).collect();
        let options: Vec<i32> = variant.members.iter().map(Data::number).collect();
        let expected: Vec<bool> = options.iter().map(|it| balances.contains(it)).collect();
        assert!(balances.iter().all(|it| options.contains(it)));
        assert_eq!(variant.can, expected, "{variant:?}");
    }
}

#[test]
fn some_lost_message_always_leaves_one_general_alone() {
    for variant in variants_of("failures", "which-messenger") {
        // West receives the even messages, and East the odd ones.
        let last_for_west = 2 * variant.get("west 1", "needs").number();
        let last_for_east = 2 * variant.get("east 1", "needs").number() - 1;
        let captured = variant.members.iter().map(Data::number);
        let expected: Vec<bool> = captured
            .map(|lost| (last_for_west < lost) != (last_for_east < lost))
            .collect();
        assert!(expected.contains(&true), "{variant:?}");
        assert_eq!(variant.can, expected, "{variant:?}");
    }
}

#[test]
fn a_timeout_must_cover_the_period_and_the_variation_of_delays() {
    for variant in variants_of("failures", "false-alarms") {
        let period = variant.get("server 1", "period").number();
        let fastest = variant.get("monitor 1", "fastest").number();
        let slowest = variant.get("monitor 1", "slowest").number();
        let timeouts = variant.members.iter().map(Data::number);
        let expected: Vec<bool> = timeouts.map(|it| it < period + slowest - fastest).collect();
        assert_eq!(variant.can, expected, "{variant:?}");
    }
}
