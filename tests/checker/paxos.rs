//! Model-checks the protocols of the shipped deck, and provides search helpers for other tests.

use checker::breadth_first;
use checker::compiled::{CompiledExpr, WordState, encode_value_as_word};
use checker::counterexample;
use checker::finding::{Finding, Violation};
use checker::random_walk;
use checker::spec::{Faults, ResourceLimits, SearchBounds, SearchSpec};
use diagnostic::{Diagnostics, Source, report};
use protocol::cluster::Cluster;
use protocol::program::{Claim, Program, RoleId};
use protocol::value::{ActorId, Value};
use simulation::claims;
use simulation::fault::Fault;
use simulation::moves::Move;
use simulation::rng::SeededRng;
use simulation::settle::Drive;
use simulation::world::{Rules, Step, World};
use std::ops::ControlFlow;
use std::path::Path;
use synod::site::{Inputs, Progress};
use verify::session::SearchEvent;

/// A search of Paxos. `cast` has the numbers of clients, proposers, acceptors and learners.
#[derive(Clone, Copy, Debug)]
pub struct PaxosSearch {
    pub cast: [u8; 4],
    pub tries: i32,
    pub crashes: bool,
    pub duplicates: bool,
    pub reduced: bool,
    /// The number of random walks; 0 means an exhaustive search.
    pub walks: u32,
}

pub const fn exhaustive_search(cast: [u8; 4], tries: i32) -> PaxosSearch {
    PaxosSearch {
        cast,
        tries,
        crashes: true,
        duplicates: false,
        reduced: true,
        walks: 0,
    }
}

pub const fn random_walk_search(cast: [u8; 4], tries: i32) -> PaxosSearch {
    PaxosSearch {
        cast,
        tries,
        crashes: true,
        duplicates: false,
        reduced: false,
        walks: 200_000,
    }
}

pub const BOUNDS: ResourceLimits = ResourceLimits {
    states_max: 100_000_000,
    bytes_max: 8 << 30,
    infinite_states_max: usize::MAX,
    threads: 2,
};

/// Messages may get lost, and nothing else goes wrong.
pub const LOSSES: Faults = Faults {
    crashes: false,
    restarts: false,
    duplicates: false,
    losses: true,
    isolates: false,
};

/// Searches all states of this cast, with the protocol's default limits.
pub fn search_exhaustively(
    program: &Program,
    cast: &[u8],
    faults: Faults,
    reduced: bool,
) -> Finding {
    let limits = program.limits.iter().map(|(_, number)| *number).collect();
    let cluster = Cluster::new(cast, limits);
    let rules = Rules {
        program,
        cluster: &cluster,
    };
    let start = World::initial(rules).expect("it has first values");
    let (drive, possibles) = (Drive::Step, false);
    let spec = SearchSpec {
        rules,
        start,
        drive,
        faults,
        within: SearchBounds::default(),
        possibles,
        reduced,
    };
    breadth_first::search(&spec, BOUNDS, &mut |_, _| ControlFlow::Continue(()))
}

impl PaxosSearch {
    /// Runs the search. The flag is false if it found a counterexample that does not replay.
    pub fn run(&self, program: &Program) -> (Finding, bool) {
        let cluster = Cluster::new(&self.cast, vec![self.tries, 0]);
        let rules = Rules {
            program,
            cluster: &cluster,
        };
        let spec = SearchSpec {
            rules,
            start: World::initial(rules).expect("it has first values"),
            drive: Drive::Step,
            faults: Faults {
                crashes: self.crashes,
                restarts: self.crashes,
                duplicates: self.duplicates,
                losses: true,
                isolates: false,
            },
            within: SearchBounds::default(),
            possibles: false,
            reduced: self.reduced,
        };
        let report = match self.walks {
            0 => breadth_first::search(&spec, BOUNDS, &mut |_, _| ControlFlow::Continue(())),
            walks => random_walk::search(&spec, 1, walks, BOUNDS, &mut |_, _| {
                ControlFlow::Continue(())
            }),
        };
        let replays = report.counterexample.as_ref().is_none_or(|it| {
            matches!(it.violation, Violation::Error(_))
                || counterexample::reproduces_violation(&spec, &it.violation, &it.moves)
        });
        (report, replays)
    }
}

pub fn parse_protocol(text: &str) -> Program {
    let mut diagnostics = Diagnostics::new();
    let source = Source::from_bytes("paxos.protocol", text.as_bytes(), &mut diagnostics);
    let program = protocol::compile(&source);
    program.unwrap_or_else(|diagnostics| panic!("{}", report::render(&diagnostics)))
}

fn shipped_protocol(name: &str) -> Program {
    let path = format!("{}/content/protocols/{name}.protocol", env!("SYNOD_ROOT"));
    parse_protocol(&std::fs::read_to_string(path).expect("the protocol is there"))
}

#[test]
#[ignore = "slow: tests/run full"]
fn one_serial_each_is_safe_in_every_order_with_crashes() {
    let (report, _) = exhaustive_search([2, 2, 3, 1], 1).run(&shipped_protocol("paxos"));
    assert_eq!(report.counterexample, None);
    assert!(report.complete);
    assert_eq!(
        report.goals.len(),
        4,
        "election, adoption, duel, different votes"
    );
    assert!(
        ["request 1", "request 2", "none"]
            .iter()
            .all(|outcome| report.outcomes.contains_key(*outcome))
    );
}

/// Reductions leave out states, but never violations or reachable goals.
#[test]
fn reductions_change_no_verdict() {
    let program = shipped_protocol("paxos");
    for (cast, tries) in [([1, 1, 3, 1], 2), ([1, 2, 2, 1], 1), ([2, 1, 3, 2], 1)] {
        let reduced = exhaustive_search(cast, tries);
        let plain = PaxosSearch {
            reduced: false,
            ..reduced
        };
        let (reduced, plain) = (reduced.run(&program).0, plain.run(&program).0);
        assert!(reduced.complete && plain.complete);
        assert!(
            reduced.states < plain.states,
            "{} and {}",
            reduced.states,
            plain.states
        );
        assert_eq!(
            reduced.goals.keys().collect::<Vec<_>>(),
            plain.goals.keys().collect::<Vec<_>>()
        );
        assert_eq!(
            reduced.outcomes.keys().collect::<Vec<_>>(),
            plain.outcomes.keys().collect::<Vec<_>>()
        );
    }
}

/// Returns the outcomes of random walks that start with `n_dead` of `n_acceptors` acceptors down.
fn outcomes_with_dead_acceptors(
    program: &Program,
    acceptors: u8,
    n_dead: usize,
    tries: i32,
) -> Vec<String> {
    let cluster = Cluster::new(&[2, 3, acceptors, 1], vec![tries, 0]);
    let rules = Rules {
        program,
        cluster: &cluster,
    };
    let mut start = World::initial(rules).expect("it has first values");
    for acceptor in cluster.actors_of_role(RoleId(2)).take(n_dead) {
        start
            .apply(rules, Step::ActorFault(Fault::Kill, acceptor))
            .expect("a crash asks for nothing");
    }
    let spec = SearchSpec {
        rules,
        start,
        drive: Drive::Step,
        faults: Faults {
            crashes: true,
            ..Faults::default()
        },
        within: SearchBounds::default(),
        possibles: false,
        reduced: false,
    };
    let report = random_walk::search(&spec, 1, 3_000, BOUNDS, &mut |_, _| {
        ControlFlow::Continue(())
    });
    assert_eq!(
        report.counterexample, None,
        "{acceptors} acceptors, {n_dead} of them dead"
    );
    report.outcomes.into_keys().collect()
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn a_majority_is_of_the_configured_acceptors_be_they_odd_or_even() {
    let program = shipped_protocol("paxos");
    for (acceptors, minority) in [(2, 0), (3, 1), (4, 1), (5, 2), (7, 3)] {
        let enough = outcomes_with_dead_acceptors(&program, acceptors, minority, 3);
        assert!(
            enough.contains(&"request 1".to_string()),
            "{acceptors}: {enough:?}"
        );
        assert_eq!(
            outcomes_with_dead_acceptors(&program, acceptors, minority + 1, 3),
            ["none"],
            "{acceptors}"
        );
    }
}

#[test]
#[ignore = "slow: tests/run full"]
fn serials_beyond_ten_compare_as_numbers() {
    let program = shipped_protocol("paxos");
    let search = PaxosSearch {
        walks: 3_000,
        ..random_walk_search([2, 3, 3, 1], 8)
    };
    let (report, _) = search.run(&program);
    assert_eq!(report.counterexample, None);
    let serial = |moves: &[Move]| {
        let carried = moves.iter().filter_map(|one| match one {
            Move::Receive { message, .. } => message.carries.first().cloned(),
            _ => None,
        });
        carried.max()
    };
    let cluster = Cluster::new(&[2, 3, 3, 1], vec![8, 0]);
    let rules = Rules {
        program: &program,
        cluster: &cluster,
    };
    // A goal that is only reached after a long duel.
    let text = include_str!("../../content/protocols/paxos.protocol");
    let late = format!(
        "{text}\ngoal late\n    some l in learners: l.request != none and some p in proposers: p.phase = elected and p.serial > 10\n"
    );
    let program = parse_protocol(&late);
    let (report, _) = PaxosSearch {
        walks: 20_000,
        ..search
    }
    .run(&program);
    let run = &report.goals[&program.find_claim("late").expect("it is claimed")];
    assert!(
        serial(run) > Some(Value::Number(10)),
        "{:?} in {rules:?}",
        serial(run)
    );
}

/// Claims compiled to integer operations give the same results as the original claims.
#[test]
fn compiled_claims_agree_with_the_interpreter() {
    for (name, cast, limits) in [
        ("paxos", vec![2, 2, 3, 2], vec![3, 0]),
        ("broadcast", vec![2, 3], vec![]),
        ("primary", vec![2, 1, 2], vec![]),
    ] {
        let program = shipped_protocol(name);
        let cluster = Cluster::new(&cast, limits);
        let rules = Rules {
            program: &program,
            cluster: &cluster,
        };
        let mut n_compared = 0;
        for seed in 0..40 {
            let mut rng = SeededRng::new([seed, 0, 0, 5]);
            let mut world = World::initial(rules).expect("it has first values");
            for _ in 0..120 {
                let actor = ActorId(rng.next_below(u32::from(cluster.actor_count())) as u8);
                let flying = u32::try_from(world.flying.len()).expect("few");
                let step = match rng.next_below(10) {
                    0 => Step::ActorFault(Fault::Kill, actor),
                    1 | 2 => Step::ActorFault(Fault::Restart, actor),
                    3..=6 if flying > 0 => {
                        Step::Deliver(world.flying[rng.next_below(flying) as usize].id)
                    }
                    _ => Step::Act(actor),
                };
                world
                    .apply(rules, step)
                    .expect("a searched protocol has no faults");
                let words: Vec<Vec<i64>> = world
                    .actors
                    .iter()
                    .map(|actor| actor.registers.iter().map(encode_value_as_word).collect())
                    .collect();
                let everyone: Vec<&[i64]> = words.iter().map(Vec::as_slice).collect();
                let living = world
                    .actors
                    .iter()
                    .enumerate()
                    .filter(|(_, actor)| actor.alive);
                let alive = living.fold(0, |alive, (index, _)| alive | 1 << index);
                let view = WordState {
                    cluster: &cluster,
                    registers: &everyone,
                    alive,
                };
                let is_truth = |it: &&Claim| it.forbidden_change().is_none();
                for claim in program.claims.iter().filter(is_truth) {
                    let compiled = CompiledExpr::compile(&claim.condition.body, &cluster);
                    let Some(compiled) =
                        compiled.and_then(|compiled| view.eval(&compiled, &mut [0; 8]))
                    else {
                        continue;
                    };
                    let holds = claims::condition_holds_in_world(rules, &claim.condition, &world)
                        .expect("no faults");
                    assert_eq!(compiled == 1, holds, "{name}: {}", claim.name);
                    n_compared += 1;
                }
            }
        }
        // Claims about logs are not compiled.
        assert!(
            n_compared > 1_000 || name != "paxos",
            "{name}: {n_compared}"
        );
    }
}

/// The committed search results are up to date, so a build of the deck does not need to search.
#[test]
fn the_deck_has_been_searched_as_it_is() {
    let root = Path::new(env!("SYNOD_ROOT")).join("content");
    let mut inputs = Inputs::default();
    inputs.content.name = "content".to_string();
    for folder in ["", "protocols/"] {
        for entry in std::fs::read_dir(root.join(folder)).expect("it is there") {
            let path = entry.expect("it can be listed").path();
            if path.is_file() {
                let name = path.file_name().expect("it has a name").to_string_lossy();
                let bytes = std::fs::read(&path).expect("it can be read");
                inputs
                    .content
                    .files
                    .insert(format!("{folder}{name}"), bytes);
            }
        }
    }
    inputs.checks = std::fs::read_to_string(root.join(".checks")).expect("it is committed");
    let mut found = Diagnostics::new();
    let mut hear = |done: Progress<'_>| {
        let searches = matches!(done, Progress::Searches(SearchEvent::Search { .. }));
        assert!(!searches, "run `synod verify`: {done:?} is not kept");
        ControlFlow::Continue(())
    };
    let content = generator::site::load_content(&inputs, &mut hear, &mut found);
    assert!(found.is_empty(), "{}", report::render(&found));
    assert!(content.verdicts.len() > 20 && content.verdicts.iter().all(|verdict| verdict.kept));
}
