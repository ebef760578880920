//! Tests simulated runs: search results can be replayed on a slide, branches remain comparable,
//! messages never appear or disappear without an event, and the deck's scenes open and end as its
//! slides say.

use crate::foretold::{large, scenes};
use crate::protocols::{BOUNDS, read};
use std::collections::BTreeMap;
use synod::simulation::fault::Fault;

use std::ops::ControlFlow;
use synod::checker::breadth;
use synod::checker::finding::{Counterexample, Finding, Violation};
use synod::checker::question::{Faults, Question, Within};
use synod::protocol::cluster::Cluster;
use synod::protocol::evaluate::Choice;
use synod::protocol::program::{ClaimId, Program, RoleId};
use synod::protocol::show;
use synod::protocol::value::{ActorId, Value};
use synod::scene::Scene;
use synod::scene::play::Play;
use synod::simulation::claims;
use synod::simulation::moves;
use synod::simulation::settle::Drive;
use synod::simulation::timeline::{Act, Click, Stage, Timeline, Until, play};
use synod::simulation::timing::Timing;
use synod::simulation::told::{self, Untold};
use synod::simulation::world::{Rules, Step, World};

const PAXOS: &str = include_str!("../content/protocols/paxos.protocol");

fn playing<'a>(scenes: &'a BTreeMap<String, Scene>, name: &str) -> &'a Play {
    scenes[name].play.as_ref().expect("it plays")
}

fn actor(rules: Rules<'_>, role: &str, number: i32) -> ActorId {
    let role = rules.program.role(role).expect("there is such a role");
    rules
        .cluster
        .actor(role, number)
        .expect("there is such an actor")
}

fn register<'w>(rules: Rules<'_>, world: &'w World, actor: ActorId, name: &str) -> &'w Value {
    let role = &rules.program.roles[rules.cluster.role(actor)];
    let index = role
        .registers
        .iter()
        .position(|register| register.name == name);
    &world.actors[usize::from(actor.0)].registers[index.expect("there is such a register")]
}

/// Plays the moves that a search found as a scripted story, as a slide does.
fn told(spec: &Question<'_>, moves: &[moves::Move]) -> Timeline {
    let Question {
        rules,
        start,
        drive,
        ..
    } = spec;
    let steps = moves::replay(*rules, &mut start.clone(), moves, *drive).expect("it happened");
    let beat = Untold {
        steps: &steps,
        reading_ms: 0,
        pace: None,
    };
    let told = told::tell(*rules, start, [beat]).expect("it can be told");
    let timing = Timing::drawn(7);
    let stage = Stage {
        rules: *rules,
        drive: *drive,
        opening: start,
        timing: &timing,
        has_waits: true,
        told: Some(&told),
        is_varied: false,
    };
    let timeline = play(stage, &[], Until::Rest).expect("it can be played");
    assert_eq!(
        timeline.idle,
        Vec::<usize>::new(),
        "every click of it does something"
    );
    let happened = timeline.events.iter().map(|event| event.step);
    // A different click may have the same effect, so we only compare the numbers.
    assert_eq!(happened.count(), steps.len());
    timeline
}

/// Returns whether a claim holds after the moves have been serialised, parsed and played as a
/// story.
fn shown(spec: &Question<'_>, moves: &[moves::Move], claim: ClaimId) -> bool {
    let Question {
        rules,
        start,
        drive,
        ..
    } = spec;
    let serialized = moves::written(*rules, start, *drive, moves).expect("it can be written");
    let parsed = moves::read(*rules, start, *drive, &serialized).expect("it can be read");
    let rules = *rules;
    let timeline = told(spec, &parsed);
    claims::holds_in(
        rules,
        &rules.program.claims[claim].condition,
        &timeline.world,
    )
    .expect("no fault")
}

fn question<'a>(rules: Rules<'a>, drive: Drive, crashes: bool) -> Question<'a> {
    let start = World::first(rules).expect("it has first values");
    let faults = Faults {
        crashes,
        restarts: crashes,
        duplicates: false,
        losses: true,
        isolates: false,
    };
    Question {
        rules,
        start,
        drive,
        faults,
        within: Within::default(),
        possibles: false,
        reduced: true,
    }
}

#[test]
#[ignore = "slow: tests/run full"]
fn what_a_search_reaches_can_be_shown_as_clicks() {
    let program = read(PAXOS);
    let cluster = Cluster::new(&[2, 2, 3, 1], vec![1]);
    let rules = Rules {
        program: &program,
        cluster: &cluster,
    };
    for drive in [Drive::Step, Drive::Auto] {
        let question = question(rules, drive, true);
        let report = breadth::search(&question, BOUNDS, &mut |_, _| ControlFlow::Continue(()));
        assert!(
            report.goals.len() >= 3,
            "{drive:?}: {:?}",
            report.goals.keys()
        );
        for (goal, moves) in &report.goals {
            assert!(
                shown(&question, moves, *goal),
                "{drive:?} {}",
                program.claims[*goal].name
            );
        }
    }
}

#[test]
fn what_breaks_without_a_line_can_be_shown_as_clicks() {
    let program = read(PAXOS);
    for label in ["adopt", "quorum", "majority"] {
        let labels = [program.label(label).expect("there is such a line")];
        let broken = synod::protocol::ablation::without(&program, &labels);
        let cluster = Cluster::new(&[2, 2, 3, 1], vec![1]);
        let rules = Rules {
            program: &broken,
            cluster: &cluster,
        };
        let question = question(rules, Drive::Step, false);
        let report = breadth::search(&question, BOUNDS, &mut |_, _| ControlFlow::Continue(()));
        let Some(Counterexample {
            violation: Violation::Claim(claim),
            moves,
            ..
        }) = report.broken
        else {
            panic!("{label}: {:?}", report.broken)
        };
        assert!(!shown(&question, &moves, claim), "{label}");
    }
}

/// If a crash cancels an actor's timer, the timer starts again after the restart.
#[test]
fn a_wait_that_a_crash_ends_begins_anew() {
    let program = read(
        "role server\n    done = no or yes  durable\n\n    action tick after 1 to 2\n        \
         when done = no\n        done = yes\n\ngoal ticked\n    some a in servers: a.done = yes\n",
    );
    let cluster = Cluster::new(&[1], Vec::new());
    let rules = Rules {
        program: &program,
        cluster: &cluster,
    };
    let question = question(rules, Drive::Auto, true);
    let server = ActorId(0);
    let ticks = moves::Move::Act(server, vec![0], None);
    for moves in [
        vec![moves::Move::CrashAndRestart(server), ticks.clone()],
        vec![
            moves::Move::Crash(server),
            moves::Move::Restart(server),
            ticks,
        ],
    ] {
        let timeline = told(&question, &moves);
        let steps: Vec<Step> = timeline.events.iter().map(|event| event.step).collect();
        assert_eq!(
            steps,
            [
                Step::Actor(Fault::Kill, server),
                Step::Actor(Fault::Restart, server),
                Step::Do(server, Choice::only(0))
            ]
        );
    }
}

/// Returns clicks on both clients at time 0.
fn both_ask() -> Vec<Click> {
    [0, 1]
        .map(|client| Click {
            at: 0,
            act: Act::Act(ActorId(client)),
        })
        .to_vec()
}

/// Returns the departure and arrival time of each message, keyed by sender, receiver and index on
/// that channel.
fn flights(timeline: &Timeline) -> BTreeMap<(ActorId, ActorId, u32), (u32, u32)> {
    let mut all = BTreeMap::new();
    for event in &timeline.events {
        let envelope = event.happened.envelope.iter();
        for envelope in envelope.chain(&timeline.world.flying) {
            let times = timeline.flights[&envelope.id];
            all.insert((envelope.from, envelope.to, envelope.nth), times);
        }
    }
    all
}

/// After one additional crash, messages that it does not affect keep their times.
#[test]
fn branches_are_comparable() {
    let scenes = large();
    let scene = playing(&scenes, "automatic");
    let rules = scene.rules();
    let base = both_ask();
    for timing in 0..scene.timings.len() {
        let stage = scene.stage(timing);
        let before = flights(&play(stage, &base, Until::Rest).expect("it plays"));
        for (role, number) in [("learner", 3), ("acceptor", 3), ("proposer", 3)] {
            let killed = actor(rules, role, number);
            let mut clicks = base.clone();
            clicks.push(Click {
                at: 1_500,
                act: Act::Actor(Fault::Kill, killed),
            });
            let after = flights(&play(stage, &clicks, Until::Rest).expect("it plays"));
            let mut same = 0;
            for (message, times) in &before {
                let Some(others) = after.get(message) else {
                    continue;
                };
                if times.0 == others.0 {
                    assert_eq!(times, others, "{role}: {message:?} left at the same time");
                    same += 1;
                }
                let touched = message.0 == killed || message.1 == killed;
                assert!(
                    role != "learner" || touched || times == others,
                    "nobody waits for a learner: {message:?}"
                );
            }
            // About a third of the messages were sent before the crash. Any others that stayed the
            // same are not affected by it.
            assert!(
                same * 5 > before.len() * 2,
                "{role}: {same} of {}",
                before.len()
            );
        }
    }
}

#[test]
fn a_message_is_sent_and_then_arrives_or_gets_lost_or_is_under_way() {
    let scenes = large();
    let scene = playing(&scenes, "automatic");
    let learner = actor(scene.rules(), "learner", 1);
    let clicks: Vec<Click> = [
        (0, Act::Act(ActorId(0))),
        (300, Act::Act(ActorId(1))),
        (900, Act::Actor(Fault::Kill, ActorId(5))),
        (1_000, Act::Actor(Fault::Kill, learner)),
        (2_500, Act::Actor(Fault::Restart, ActorId(5))),
    ]
    .map(|(at, act)| Click { at, act })
    .to_vec();
    for time in (0..20_000).step_by(50) {
        let timeline = play(scene.stage(1), &clicks, Until::Time(time)).expect("it plays");
        let counts = timeline.world.counts;
        let flying = u32::try_from(timeline.world.flying.len()).expect("few");
        assert_eq!(
            counts.sent,
            counts.arrived + counts.lost + flying,
            "at {time} ms"
        );
    }
}

/// The browser tests expect the same for the link `#run=1/0a0.400a1.2000k4.2600r4/5000` on slide
/// 23.
#[test]
fn a_link_is_a_moment() {
    let scenes = large();
    let scene = playing(&scenes, "automatic");
    let act = |at, act| Click { at, act };
    let clicks = [
        act(0, Act::Act(ActorId(0))),
        act(400, Act::Act(ActorId(1))),
        act(2_000, Act::Actor(Fault::Kill, ActorId(4))),
        act(2_600, Act::Actor(Fault::Restart, ActorId(4))),
    ];
    let run = play(scene.stage(1), &clicks, Until::Time(5_000)).expect("it plays");
    let actors = scene.cluster.actors().map(|actor| {
        let role = &scene.program.roles[scene.cluster.role(actor)];
        let state = &run.world.actors[usize::from(actor.0)];
        let mut words = vec![
            show::actor(&scene.program, &scene.cluster, actor),
            state.alive.to_string(),
        ];
        for (register, value) in role.registers.iter().zip(&state.registers) {
            let raw = show::raw(&scene.program, &scene.cluster, value);
            words.extend(register.shown.is_some().then_some(raw));
        }
        words.join(" ")
    });
    let picture = actors.collect::<Vec<_>>().join("|");
    let expected = include_str!("golden/linked.txt");
    assert_eq!(picture, expected.trim());
}

#[test]
fn a_run_played_further_begins_the_same() {
    let scenes = large();
    let scene = playing(&scenes, "automatic");
    let whole = play(scene.stage(0), &both_ask(), Until::Rest).expect("it plays");
    for time in (0..whole.now).step_by(333) {
        let part = play(scene.stage(0), &both_ask(), Until::Time(time)).expect("it plays");
        assert_eq!(part.events[..], whole.events[..part.events.len()]);
        assert!(
            whole
                .events
                .get(part.events.len())
                .is_none_or(|event| event.at > time)
        );
    }
}

/// Slides 15 to 21 each tell what happens with or without a rule.
#[test]
fn without_a_rule_the_balances_differ() {
    let scenes = scenes();
    let ends = [
        ("prepare", false),
        ("promise", false),
        ("accept", true),
        ("vote", false),
        ("elected", false),
        ("learn", true),
        ("small", true),
    ];
    for (name, agree) in ends {
        let scene = playing(&scenes, name);
        let rules = scene.rules();
        let claim = rules.program.claim("agreement").expect("it is claimed");
        let agreement = &rules.program.claims[claim].condition;
        let end = &scene.story.run.world;
        let holds = claims::holds_in(rules, agreement, end).expect("no fault");
        assert_eq!(holds, agree, "{name}");
        let learnt = actor(rules, "learner", 2);
        assert_ne!(*register(rules, end, learnt, "request"), Value::None);
    }
}

#[test]
fn slide_5_has_a_seed_that_desynchronises_and_one_that_does_not() {
    let scenes = scenes();
    let scene = playing(&scenes, "broadcast");
    let rules = scene.rules();
    let out_of_sync = rules.program.claim("out_of_sync").expect("it is claimed");
    let out_of_sync = &rules.program.claims[out_of_sync].condition;
    let ends: Vec<bool> = (0..scene.timings.len())
        .map(|timing| {
            play(scene.stage(timing), &both_ask(), Until::Rest)
                .expect("it plays")
                .world
        })
        .map(|world| claims::holds_in(rules, out_of_sync, &world).expect("no fault"))
        .collect();
    assert!(ends[0], "the first run shows the point: {ends:?}");
    assert!(
        ends.contains(&false),
        "another shows that it need not be: {ends:?}"
    );
}

#[test]
fn slide_6_is_in_sync_in_every_world() {
    let scenes = scenes();
    let scene = playing(&scenes, "primary");
    let program = &scene.program;
    assert!(
        program.claims.iter().any(|claim| claim.name == "in_sync"),
        "it is an invariant"
    );
    let question = question(scene.rules(), scene.drive, false);
    let report = breadth::search(&question, BOUNDS, &mut |_, _| ControlFlow::Continue(()));
    assert_eq!((report.broken, report.complete), (None, true));
}

/// Searches from a world in which two of three acceptors have crashed. With `votes_first`, one of
/// them has voted before its crash.
fn without_acceptors(program: &Program, votes_first: bool) -> Finding {
    let cluster = Cluster::new(&[1, 2, 3, 1], vec![1]);
    let rules = Rules {
        program,
        cluster: &cluster,
    };
    let timing = Timing::drawn(1);
    let opening = World::first(rules).expect("it has first values");
    let stage = Stage {
        rules,
        drive: Drive::Auto,
        opening: &opening,
        timing: &timing,
        has_waits: true,
        told: None,
        is_varied: false,
    };
    let mut timeline = Timeline::open(stage).expect("it opens");
    if votes_first {
        timeline
            .click(stage, Act::Act(ActorId(0)))
            .expect("it plays");
        // As soon as one acceptor has voted, it and another one crash.
        let mut time = 0;
        let voted = |timeline: &Timeline| {
            let acceptors = cluster.of(RoleId(2));
            let mut voters = acceptors.filter(|acceptor| {
                *register(rules, &timeline.world, *acceptor, "request") != Value::None
            });
            voters.next()
        };
        while voted(&timeline).is_none() {
            time += 10;
            timeline.run(stage, Until::Time(time)).expect("it plays");
        }
        let voter = voted(&timeline).expect("the loop ended");
        let other = cluster
            .of(RoleId(2))
            .find(|acceptor| *acceptor != voter)
            .expect("there are three");
        for acceptor in [voter, other] {
            timeline
                .click(stage, Act::Actor(Fault::Kill, acceptor))
                .expect("it plays");
        }
    } else {
        for acceptor in cluster.of(RoleId(2)).take(2) {
            timeline
                .click(stage, Act::Actor(Fault::Kill, acceptor))
                .expect("it plays");
        }
    }
    let start = timeline.world;
    let spec = Question {
        rules,
        start,
        drive: Drive::Auto,
        faults: Faults {
            crashes: true,
            ..Faults::default()
        },
        within: Within::default(),
        possibles: false,
        reduced: true,
    };
    breadth::search(&spec, BOUNDS, &mut |_, _| ControlFlow::Continue(()))
}

#[test]
fn nothing_is_elected_once_two_acceptors_are_dead_that_have_not_voted() {
    let program = read(PAXOS);
    let report = without_acceptors(&program, false);
    assert!(report.complete);
    assert_eq!(report.outcomes.keys().collect::<Vec<_>>(), ["none"]);
}

/// The vote of a crashed acceptor still counts: together with the vote of the remaining one, it
/// makes a majority.
#[test]
fn a_vote_cast_before_a_crash_still_counts() {
    let report = without_acceptors(&read(PAXOS), true);
    assert!(report.complete);
    assert!(
        report.outcomes.contains_key("add 10"),
        "{:?}",
        report.outcomes
    );
}
