//! Tests simulated runs: search results can be replayed on a slide, branches remain comparable,
//! messages never appear or disappear without an event, and the deck's scenes open and end as its
//! slides say.

use crate::checker::paxos::{BOUNDS, parse_protocol};
use simulation::fault::Fault;
use std::collections::BTreeMap;
use support::reference_runs::{bank_scenes, large_scenes};

use checker::breadth_first;
use checker::finding::{Counterexample, Finding, Violation};
use checker::spec::{Faults, SearchBounds, SearchSpec};
use protocol::cluster::Cluster;
use protocol::evaluate::ActionChoice;
use protocol::format;
use protocol::program::{ClaimId, Program, RoleId};
use protocol::value::{ActorId, Value};
use scene::Scene;
use scene::play::Play;
use simulation::claims;
use simulation::moves;
use simulation::settle::Drive;
use simulation::story_timing::{self, UnscheduledBeat};
use simulation::timeline::{Click, ClickAction, RunConfig, Timeline, Until, hash_world, play_run};
use simulation::timing::Timing;
use simulation::world::{Rules, Step, World};
use std::ops::ControlFlow;

const PAXOS: &str = include_str!("../kept/bank/content/protocols/paxos.protocol");

fn find_play<'a>(scenes: &'a BTreeMap<String, Scene>, name: &str) -> &'a Play {
    scenes[name].play().expect("it plays")
}

fn find_actor(rules: Rules<'_>, role: &str, number: i32) -> ActorId {
    let role = rules.program.find_role(role).expect("there is such a role");
    rules
        .cluster
        .find_actor(role, number)
        .expect("there is such an actor")
}

fn register_value<'w>(rules: Rules<'_>, world: &'w World, actor: ActorId, name: &str) -> &'w Value {
    let role = &rules.program.roles[rules.cluster.role_of(actor)];
    let index = role
        .registers
        .iter()
        .position(|register| register.name == name);
    &world.actors[usize::from(actor.0)].registers[index.expect("there is such a register")]
}

/// Plays the moves that a search found as a scripted story, as a slide does.
fn play_as_story(spec: &SearchSpec<'_>, moves: &[moves::Move]) -> Timeline {
    let SearchSpec {
        rules,
        start,
        drive,
        ..
    } = spec;
    let steps =
        moves::replay_moves(*rules, &mut start.clone(), moves, *drive).expect("it happened");
    let beat = UnscheduledBeat {
        steps: &steps,
        reading_ms: 0,
        real_timing: None,
    };
    let told = story_timing::schedule_story(*rules, start, [beat]).expect("it can be told");
    let timing = Timing::from_seed(7);
    let stage = RunConfig {
        rules: *rules,
        drive: *drive,
        opening: start,
        timing: &timing,
        has_timers: true,
        story: Some(&told),
        randomizes_initial_values: false,
    };
    let timeline = play_run(stage, &[], Until::Rest).expect("it can be played");
    assert_eq!(
        timeline.ignored_clicks,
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
fn holds_after_replay(spec: &SearchSpec<'_>, moves: &[moves::Move], claim: ClaimId) -> bool {
    let SearchSpec {
        rules,
        start,
        drive,
        ..
    } = spec;
    let serialized = moves::encode_moves(*rules, start, *drive, moves).expect("it can be written");
    let parsed = moves::decode_moves(*rules, start, *drive, &serialized).expect("it can be read");
    let rules = *rules;
    let timeline = play_as_story(spec, &parsed);
    claims::condition_holds_in_world(
        rules,
        &rules.program.claims[claim].condition,
        &timeline.world,
    )
    .expect("no fault")
}

fn search_spec<'a>(rules: Rules<'a>, drive: Drive, crashes: bool) -> SearchSpec<'a> {
    let start = World::initial(rules).expect("it has first values");
    let faults = Faults {
        crashes,
        restarts: crashes,
        duplicates: false,
        losses: true,
        isolates: false,
    };
    SearchSpec {
        rules,
        start,
        drive,
        faults,
        within: SearchBounds::default(),
        possibles: false,
        reduced: true,
    }
}

#[test]
#[ignore = "slow: tests/run full"]
fn what_a_search_reaches_can_be_shown_as_clicks() {
    let program = parse_protocol(PAXOS);
    let cluster = Cluster::new(&[2, 2, 3, 1], vec![1, 0]);
    let rules = Rules {
        program: &program,
        cluster: &cluster,
    };
    for drive in [Drive::Step, Drive::Auto] {
        let question = search_spec(rules, drive, true);
        let report =
            breadth_first::search(&question, BOUNDS, &mut |_, _| ControlFlow::Continue(()));
        assert!(
            report.goals.len() >= 3,
            "{drive:?}: {:?}",
            report.goals.keys()
        );
        for (goal, moves) in &report.goals {
            assert!(
                holds_after_replay(&question, moves, *goal),
                "{drive:?} {}",
                program.claims[*goal].name
            );
        }
    }
}

#[test]
fn what_breaks_without_a_line_can_be_shown_as_clicks() {
    let program = parse_protocol(PAXOS);
    for label in ["adopt", "quorum", "majority"] {
        let labels = [program.find_label(label).expect("there is such a line")];
        let broken = protocol::ablation::without_labelled_lines(&program, &labels);
        let cluster = Cluster::new(&[2, 2, 3, 1], vec![1, 0]);
        let rules = Rules {
            program: &broken,
            cluster: &cluster,
        };
        let question = search_spec(rules, Drive::Step, false);
        let report =
            breadth_first::search(&question, BOUNDS, &mut |_, _| ControlFlow::Continue(()));
        let Some(Counterexample {
            violation: Violation::Claim(claim),
            moves,
            ..
        }) = report.counterexample
        else {
            panic!("{label}: {:?}", report.counterexample)
        };
        assert!(!holds_after_replay(&question, &moves, claim), "{label}");
    }
}

/// If a crash cancels an actor's timer, the timer starts again after the restart.
#[test]
fn a_wait_that_a_crash_ends_begins_anew() {
    let program = parse_protocol(
        "role server\n    done = no or yes  durable\n\n    action tick after 1 to 2\n        \
         when done = no\n        done = yes\n\ngoal ticked\n    some a in servers: a.done = yes\n",
    );
    let cluster = Cluster::new(&[1], Vec::new());
    let rules = Rules {
        program: &program,
        cluster: &cluster,
    };
    let question = search_spec(rules, Drive::Auto, true);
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
        let timeline = play_as_story(&question, &moves);
        let steps: Vec<Step> = timeline.events.iter().map(|event| event.step).collect();
        assert_eq!(
            steps,
            [
                Step::ActorFault(Fault::Kill, server),
                Step::ActorFault(Fault::Restart, server),
                Step::Do(server, ActionChoice::without_parameter(0))
            ]
        );
    }
}

/// Returns clicks on both clients at time 0.
fn both_client_clicks() -> Vec<Click> {
    [0, 1]
        .map(|client| Click {
            time_ms: 0,
            action: ClickAction::Act(ActorId(client)),
        })
        .to_vec()
}

/// Returns the departure and arrival time of each message, keyed by sender, receiver and index on
/// that channel.
fn flight_times(timeline: &Timeline) -> BTreeMap<(ActorId, ActorId, u32), (u32, u32)> {
    let mut all = BTreeMap::new();
    for event in &timeline.events {
        let envelope = event.outcome.envelope.iter();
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
    let scenes = large_scenes();
    let scene = find_play(&scenes, "automatic");
    let rules = scene.rules();
    let base = both_client_clicks();
    for timing in 0..scene.timings().len() {
        let stage = scene.run_config(timing);
        let before = flight_times(&play_run(stage, &base, Until::Rest).expect("it plays"));
        for (role, number) in [("learner", 3), ("acceptor", 3), ("proposer", 3)] {
            let killed = find_actor(rules, role, number);
            let mut clicks = base.clone();
            clicks.push(Click {
                time_ms: 1_500,
                action: ClickAction::ActorFault(Fault::Kill, killed),
            });
            let after = flight_times(&play_run(stage, &clicks, Until::Rest).expect("it plays"));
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
    let scenes = large_scenes();
    let scene = find_play(&scenes, "automatic");
    let learner = find_actor(scene.rules(), "learner", 1);
    let clicks: Vec<Click> = [
        (0, ClickAction::Act(ActorId(0))),
        (300, ClickAction::Act(ActorId(1))),
        (900, ClickAction::ActorFault(Fault::Kill, ActorId(5))),
        (1_000, ClickAction::ActorFault(Fault::Kill, learner)),
        (2_500, ClickAction::ActorFault(Fault::Restart, ActorId(5))),
    ]
    .map(|(at, act)| Click {
        time_ms: at,
        action: act,
    })
    .to_vec();
    for time in (0..20_000).step_by(50) {
        let timeline = play_run(scene.run_config(1), &clicks, Until::Time(time)).expect("it plays");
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
fn a_link_determines_the_state_of_all_actors() {
    let scenes = large_scenes();
    let scene = find_play(&scenes, "automatic");
    let act = |at, act| Click {
        time_ms: at,
        action: act,
    };
    let clicks = [
        act(0, ClickAction::Act(ActorId(0))),
        act(400, ClickAction::Act(ActorId(1))),
        act(2_000, ClickAction::ActorFault(Fault::Kill, ActorId(4))),
        act(2_600, ClickAction::ActorFault(Fault::Restart, ActorId(4))),
    ];
    let run = play_run(scene.run_config(1), &clicks, Until::Time(5_000)).expect("it plays");
    let actors = scene.cluster().actors().map(|actor| {
        let role = &scene.program().roles[scene.cluster().role_of(actor)];
        let state = &run.world.actors[usize::from(actor.0)];
        let mut words = vec![
            format::actor_display_name(scene.program(), scene.cluster(), actor),
            state.alive.to_string(),
        ];
        for (register, value) in role.registers.iter().zip(&state.registers) {
            let raw = format::format_machine_readable(scene.program(), scene.cluster(), value);
            words.extend(register.shown.is_some().then_some(raw));
        }
        words.join(" ")
    });
    let picture = actors.collect::<Vec<_>>().join("|");
    let expected = include_str!("../golden/linked.txt");
    assert_eq!(picture, expected.trim());
}

#[test]
fn a_run_played_further_begins_the_same() {
    let scenes = large_scenes();
    let scene = find_play(&scenes, "automatic");
    let whole =
        play_run(scene.run_config(0), &both_client_clicks(), Until::Rest).expect("it plays");
    for time in (0..whole.now_ms).step_by(333) {
        let part = play_run(
            scene.run_config(0),
            &both_client_clicks(),
            Until::Time(time),
        )
        .expect("it plays");
        assert_eq!(part.events[..], whole.events[..part.events.len()]);
        assert!(
            whole
                .events
                .get(part.events.len())
                .is_none_or(|event| event.time_ms > time)
        );
    }
}

#[test]
fn each_slide_of_the_walkthrough_starts_where_the_last_one_ended() {
    let scenes = bank_scenes();
    let names = [
        "request", "prepare", "promise", "accept", "vote", "elected", "learn",
    ];
    for pair in names.windows(2) {
        let end = &find_play(&scenes, pair[0]).story().run.world;
        let start = &find_play(&scenes, pair[1]).opening().world();
        assert_eq!(hash_world(end, false), hash_world(start, false), "{pair:?}");
    }
}

/// Returns clicks on both clients, in either order and up to a second apart.
fn races() -> impl Iterator<Item = Vec<Click>> {
    let gaps = (0..=1_000).step_by(250);
    gaps.flat_map(|gap_ms| {
        [0, 1].map(|first| {
            let mut clicks = both_client_clicks();
            clicks.rotate_left(first);
            clicks[1].time_ms = gap_ms;
            clicks
        })
    })
}

/// Returns the different values that the three actors of a role hold in a register.
fn distinct_values(play: &Play, world: &World, role: &str, register: &str) -> Vec<Value> {
    let actors = (1..=3).map(|number| find_actor(play.rules(), role, number));
    let mut values: Vec<Value> = actors
        .map(|actor| register_value(play.rules(), world, actor, register).clone())
        .collect();
    values.dedup();
    values
}

#[test]
fn on_slide_5_every_other_try_desynchronises_the_replicas() {
    let scenes = bank_scenes();
    let play = find_play(&scenes, "broadcast");
    for clicks in races() {
        for seed in 0..play.timings().len() {
            let run = play_run(play.run_config(seed), &clicks, Until::Rest).expect("it plays");
            let balances = distinct_values(play, &run.world, "replica", "balance");
            assert_eq!(balances.len() > 1, seed % 2 == 0, "seed {seed}: {clicks:?}");
        }
    }
}

#[test]
fn slide_23_has_a_winner_within_20_seconds_despite_any_one_crash() {
    let scenes = bank_scenes();
    let play = find_play(&scenes, "automatic");
    // The actors from 2 to 7 are the proposers and the acceptors.
    for (mut clicks, victim) in (2..=7).flat_map(|id| races().map(move |race| (race, id))) {
        clicks.push(Click {
            time_ms: 2_500,
            action: ClickAction::ActorFault(Fault::Kill, ActorId(victim)),
        });
        for seed in 0..play.timings().len() {
            let run = play_run(play.run_config(seed), &clicks, Until::Time(20_000));
            let learnt = distinct_values(play, &run.expect("it plays").world, "learner", "request");
            assert!(
                learnt.len() == 1 && learnt[0] != Value::None,
                "seed {seed}: {clicks:?}"
            );
        }
    }
}

#[test]
fn slide_6_is_in_sync_in_every_world() {
    let scenes = bank_scenes();
    let scene = find_play(&scenes, "primary");
    let program = scene.program();
    assert!(
        program.claims.iter().any(|claim| claim.name == "in_sync"),
        "it is an invariant"
    );
    let question = search_spec(scene.rules(), scene.drive(), false);
    let report = breadth_first::search(&question, BOUNDS, &mut |_, _| ControlFlow::Continue(()));
    assert_eq!((report.counterexample, report.complete), (None, true));
}

/// Searches from a world in which two of three acceptors have crashed. With `votes_first`, one of
/// them has voted before its crash.
fn search_after_acceptor_crashes(program: &Program, votes_first: bool) -> Finding {
    let cluster = Cluster::new(&[1, 2, 3, 1], vec![1, 0]);
    let rules = Rules {
        program,
        cluster: &cluster,
    };
    let timing = Timing::from_seed(1);
    let opening = World::initial(rules).expect("it has first values");
    let stage = RunConfig {
        rules,
        drive: Drive::Auto,
        opening: &opening,
        timing: &timing,
        has_timers: true,
        story: None,
        randomizes_initial_values: false,
    };
    let mut timeline = Timeline::start(stage).expect("it opens");
    if votes_first {
        timeline
            .apply_click(stage, ClickAction::Act(ActorId(0)))
            .expect("it plays");
        // As soon as one acceptor has voted, it and another one crash.
        let mut time = 0;
        let voted = |timeline: &Timeline| {
            let acceptors = cluster.actors_of_role(RoleId(2));
            let mut voters = acceptors.filter(|acceptor| {
                *register_value(rules, &timeline.world, *acceptor, "voted_for") != Value::None
            });
            voters.next()
        };
        while voted(&timeline).is_none() {
            time += 10;
            timeline
                .advance(stage, Until::Time(time))
                .expect("it plays");
        }
        let voter = voted(&timeline).expect("the loop ended");
        let other = cluster
            .actors_of_role(RoleId(2))
            .find(|acceptor| *acceptor != voter)
            .expect("there are three");
        for acceptor in [voter, other] {
            timeline
                .apply_click(stage, ClickAction::ActorFault(Fault::Kill, acceptor))
                .expect("it plays");
        }
    } else {
        for acceptor in cluster.actors_of_role(RoleId(2)).take(2) {
            timeline
                .apply_click(stage, ClickAction::ActorFault(Fault::Kill, acceptor))
                .expect("it plays");
        }
    }
    let start = timeline.world;
    let spec = SearchSpec {
        rules,
        start,
        drive: Drive::Auto,
        faults: Faults {
            crashes: true,
            ..Faults::default()
        },
        within: SearchBounds::default(),
        possibles: false,
        reduced: true,
    };
    breadth_first::search(&spec, BOUNDS, &mut |_, _| ControlFlow::Continue(()))
}

#[test]
fn nothing_is_elected_once_two_acceptors_are_dead_that_have_not_voted() {
    let program = parse_protocol(PAXOS);
    let report = search_after_acceptor_crashes(&program, false);
    assert!(report.complete);
    assert_eq!(report.outcomes.keys().collect::<Vec<_>>(), ["none"]);
}

/// The vote of a crashed acceptor still counts: together with the vote of the remaining one, it
/// makes a majority.
#[test]
fn a_vote_cast_before_a_crash_still_counts() {
    let report = search_after_acceptor_crashes(&parse_protocol(PAXOS), true);
    assert!(report.complete);
    assert!(
        report.outcomes.contains_key("add 10"),
        "{:?}",
        report.outcomes
    );
}
