//! The exercises of the lessons about primary-backup, two-phase commit and Byzantine faults, solved
//! by the textbook's rules.

use super::variants_of;

fn apply_update(x: i32, update: &str) -> i32 {
    match update {
        "add_1" => x + 1,
        "add_2" => x + 2,
        "set_to_1" => 1,
        "set_to_3" => 3,
        _ => panic!("unknown update: {update}"),
    }
}

#[test]
fn without_a_duplicate_table_a_retry_can_run_before_or_after_a_later_update() {
    for variant in variants_of("primary-backup", "final-values") {
        let ada = variant.get("customer 1", "update").text();
        let ben = variant.get("customer 2", "update").text();
        let mut orders = vec![vec![&ada, &ben]];
        if variant.get("server 1", "table").is("no") {
            orders.push(vec![&ada, &ada, &ben]);
            orders.push(vec![&ada, &ben, &ada]);
        }
        let results: Vec<i32> = orders
            .iter()
            .map(|order| order.iter().fold(0, |x, update| apply_update(x, update)))
            .collect();
        let options: Vec<i32> = variant.members.iter().map(|x| x.number()).collect();
        assert!(results.iter().all(|x| options.contains(x)), "{variant:?}");
        let expected: Vec<bool> = options.iter().map(|x| results.contains(x)).collect();
        assert_eq!(variant.can, expected, "{variant:?}");
    }
}

#[test]
fn a_primary_can_reply_unless_its_backup_knows_a_later_view() {
    // The primary and the backup of views 1 to 3, as indices of servers.
    const VIEWS: [(usize, usize); 3] = [(0, 1), (1, 2), (2, 3)];
    for variant in variants_of("primary-backup", "who-can-confirm") {
        let views = variant.all("server", "view");
        let mut expected = vec![false; views.len()];
        for (view, (primary, backup)) in (1..).zip(VIEWS) {
            expected[primary] = views[primary].number() == view && views[backup].number() <= view;
        }
        assert_eq!(variant.can, expected, "{variant:?}");
    }
}

#[test]
fn a_participant_waits_only_if_everyone_it_can_reach_is_uncertain() {
    for variant in variants_of("two-phase-commit", "terminate") {
        let sides = variant.all("participant", "side");
        let logs = variant.all("participant", "log");
        let mut expected = Vec::new();
        for side in &sides {
            let reachable: Vec<String> = (0..logs.len())
                .filter(|&peer| sides[peer] == *side)
                .map(|peer| logs[peer].text())
                .collect();
            expected.push(if reachable.iter().all(|log| log == "yes") {
                "wait"
            } else if reachable.iter().any(|log| log == "commit") {
                "commit"
            } else {
                "abort"
            });
        }
        assert_eq!(variant.values, expected, "{variant:?}");
    }
}

#[test]
fn logs_are_possible_if_every_decision_has_a_cause() {
    for variant in variants_of("two-phase-commit", "possible-logs") {
        let coordinator = variant.get("coordinator 1", "decision");
        let votes = variant.all("participant", "vote");
        let decisions = variant.all("participant", "decision");
        let is_unanimous = votes.iter().all(|vote| vote.is("yes"));
        let may_commit = coordinator.is("commit");
        let may_abort = coordinator.is("abort") || votes.iter().any(|vote| vote.is("no"));
        let expected = (is_unanimous || !may_commit)
            && (may_commit || !decisions.iter().any(|it| it.is("commit")))
            && (may_abort || !decisions.iter().any(|it| it.is("abort")));
        assert_eq!(variant.can, [expected], "{variant:?}");
    }
}

#[test]
fn a_loyal_lieutenant_takes_the_majority_with_noon_as_the_default() {
    for variant in variants_of("byzantine", "run-oral") {
        let sides = variant.all("lieutenant", "side");
        let orders = variant.all("lieutenant", "order");
        let lies = variant.all("lieutenant", "lie");
        let mut expected = Vec::new();
        for receiver in (0..sides.len()).filter(|&it| sides[it].is("loyal")) {
            let (mut dawn, mut noon) = (0, 0);
            for (side, order) in sides.iter().zip(&orders) {
                let value = if side.is("loyal") {
                    order
                } else {
                    &lies[receiver]
                };
                if value.is("dawn") {
                    dawn += 1;
                } else {
                    noon += 1;
                }
            }
            expected.push(if dawn > noon { "dawn" } else { "noon" });
        }
        assert_eq!(variant.values, expected, "{variant:?}");
    }
}

#[test]
fn a_general_is_a_suspect_if_its_lies_alone_explain_every_report() {
    for variant in variants_of("byzantine", "suspects") {
        let reports = variant.all("general", "says");
        let can_forge = variant.get("order 1", "kind").is("oral");
        let conflicts: Vec<usize> = (1..reports.len())
            .filter(|&it| reports[it] != reports[0])
            .collect();
        // A traitorous commander can give each lieutenant any order.
        let expected: Vec<bool> = (0..reports.len())
            .map(|it| it == 0 || conflicts.is_empty() || (can_forge && conflicts == [it]))
            .collect();
        assert_eq!(variant.can, expected, "{variant:?}");
    }
}
