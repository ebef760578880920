//! Tests `on crash of` rules, which run when another actor has crashed.

use crate::checker::paxos::{BOUNDS, parse_protocol};
use checker::breadth_first;
use checker::finding::{Finding, Violation};
use checker::spec::{Faults, ResourceLimits, SearchBounds, SearchSpec};
use protocol::ablation::without_labelled_lines;
use protocol::cluster::Cluster;
use protocol::program::{ClaimId, Program};
use protocol::value::ActorId;
use simulation::fault::Fault;
use simulation::settle::Drive;
use simulation::world::{Rules, Step, World};
use std::ops::ControlFlow;

/// A protocol from a textbook that needs a perfect failure detector.
pub const HIERARCHY: &str = include_str!("../protocols/hierarchy.protocol");

/// Searches all interleavings of three actors that may crash.
fn search_with_crashes(program: &Program) -> Finding {
    let cluster = Cluster::new(&[3], Vec::new());
    let rules = Rules {
        program,
        cluster: &cluster,
    };
    let restarts = !program.is_crash_stop();
    let question = SearchSpec {
        rules,
        start: World::initial(rules).expect("it has first values"),
        drive: Drive::Step,
        faults: Faults {
            crashes: true,
            restarts,
            losses: true,
            ..Faults::default()
        },
        within: SearchBounds::default(),
        possibles: false,
        reduced: true,
    };
    // With restarts, crash notifications can pile up without bound.
    let bounds = ResourceLimits {
        states_max: 100_000,
        ..BOUNDS
    };
    breadth_first::search(&question, bounds, &mut |_, _| ControlFlow::Continue(()))
}

#[test]
fn processes_agree_if_they_are_told_of_crashes() {
    let program = parse_protocol(HIERARCHY);
    let report = search_with_crashes(&program);
    assert!(report.complete && report.states > 1_000, "{report:?}");
    assert_eq!(
        report.goals.len(),
        1,
        "the last process decides if the others have crashed"
    );
    for label in ["adopt", "in-turn"] {
        let id = program.find_label(label).expect("there is such a line");
        let broken = search_with_crashes(&without_labelled_lines(&program, &[id]))
            .counterexample
            .map(|it| it.violation);
        assert_eq!(broken, Some(Violation::Claim(ClaimId(0))), "{label}");
    }
}

/// This is the crash-stop model of textbooks. An `on restart` rule opts out of it.
#[test]
fn crashed_actors_stay_down_if_crashes_are_detected() {
    let text = "role node\n    down = {}\n    on crash of p\n        add p to down\n\
                goal back\n    some a, b in nodes: a in b.down and alive(a)\n";
    let back = text.replace("goal back", "    on restart\n        down = {}\ngoal back");
    for (text, goals) in [(text, 0), (&back, 1)] {
        assert_eq!(
            search_with_crashes(&parse_protocol(text)).goals.len(),
            goals,
            "{text}"
        );
    }
}

/// Every other actor is notified once. Each notification has its own channel, so a message that is
/// stuck in an ordered channel cannot hold it up.
#[test]
fn news_of_a_crash_waits_for_no_other_message() {
    let text = "channels keep order\nrole node\n    got = []\n    action go\n        when got = []\n        \
                got = [self]\n        send hi() to self\n    on hi() from p\n        append p to got\n    \
                on crash of p\n        append p to got\n";
    let program = parse_protocol(text);
    let cluster = Cluster::new(&[3], Vec::new());
    let rules = Rules {
        program: &program,
        cluster: &cluster,
    };
    let mut world = World::initial(rules).expect("it has first values");
    let mut apply = |step| {
        world
            .apply(rules, step)
            .expect("nothing fails")
            .expect("it happens")
    };
    apply(Step::Act(ActorId(2)));
    for actor in [0, 1] {
        let notifications = apply(Step::ActorFault(Fault::Kill, ActorId(actor))).sent;
        assert_eq!(notifications.len(), 2);
    }
    let channels: Vec<_> = world
        .flying
        .iter()
        .map(|flying| flying.channel(rules))
        .collect();
    let to_last: Vec<_> = channels
        .iter()
        .filter(|(_, to, _)| *to == ActorId(2))
        .collect();
    assert_eq!(to_last.len(), 3);
    assert!(to_last[0] != to_last[1] && to_last[1] != to_last[2] && to_last[0] != to_last[2]);
}
