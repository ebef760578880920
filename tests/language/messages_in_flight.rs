//! Tests claims about messages in flight (`under way`).

use crate::checker::paxos::{parse_protocol, search_exhaustively};
use checker::finding::Violation;
use checker::spec::Faults;
use protocol::program::ClaimId;
use simulation::moves::Move;
use support::reference_runs::TOKENS;

#[test]
fn a_token_is_counted_while_it_is_under_way() {
    let none = Faults::default();
    let report = search_exhaustively(&parse_protocol(TOKENS), &[3], none, true);
    assert!(
        report.complete && report.counterexample.is_none(),
        "{:?}",
        report.counterexample
    );
    assert_eq!(report.goals.len(), 1);
    let twice = TOKENS.replace("turn = turn - 1", "turn = turn");
    let broken = search_exhaustively(&parse_protocol(&twice), &[3], none, true).counterexample;
    let broken = broken.map(|it| (it.violation, it.moves.len()));
    assert_eq!(
        broken,
        Some((Violation::Claim(ClaimId(0)), 1)),
        "the old token stays"
    );
}

/// A message can be lost only if the search allows losses, and losing it counts as a step.
#[test]
fn a_lost_token_is_seen() {
    let lost = "goal lost\n    count(token under way) + sum(a in nodes: a.turn) = 0\n";
    let text = format!("{TOKENS}{lost}");
    for (faults, steps) in [
        (Faults::default(), None),
        (
            Faults {
                losses: true,
                ..Faults::default()
            },
            Some(2),
        ),
        (
            Faults {
                crashes: true,
                restarts: true,
                ..Faults::default()
            },
            Some(3),
        ),
    ] {
        for reduced in [false, true] {
            let program = parse_protocol(&text);
            let report = search_exhaustively(&program, &[3], faults, reduced);
            assert!(
                report.complete && report.counterexample.is_none(),
                "{:?}",
                report.counterexample
            );
            let moves = report
                .goals
                .get(&program.find_claim("lost").expect("it is claimed"));
            assert_eq!(moves.map(Vec::len), steps, "{faults:?}: {moves:?}");
            let has_loss = |moves: &Vec<Move>| matches!(moves[1], Move::Lose { .. });
            assert_eq!(moves.is_some_and(has_loss), faults.losses);
        }
    }
}
