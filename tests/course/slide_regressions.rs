//! Regression tests for the shipped slides: their texts must stay true whatever readers click. Each
//! test replays clicks that once contradicted a slide.

use crate::course::lessons::{read_clean_content, shared_content};
use crate::pages::markup::bank_deck;
use protocol::claim::ClaimKind;
use protocol::format;
use scene::Scene;
use scene::picture::describe;
use scene::play::Play;
use scene::play::{link, verdict};
use scene::run::Run;
use simulation::claims;
use simulation::fault::Fault;
use simulation::timeline::{self, Click, ClickAction, Timeline, Until};
use simulation::world::World;
use support::deck::{build_or_panic, make_inputs};
use support::reference_runs::{self, parse_deck_scenes};

/// Returns the run of the scene on a slide.
fn find_run_of_slide<'s>(scenes: impl IntoIterator<Item = &'s Scene>, slide: u32) -> &'s Run {
    let shows = |scene: &&Scene| scene.parsed.slides.iter().any(|shown| shown.value == slide);
    scenes
        .into_iter()
        .find(shows)
        .and_then(|scene| scene.run.as_ref())
        .expect("the slide plays")
}

/// Plays the run of a link to its end.
fn play_link(play: &Play, encoded_run: &str) -> Timeline {
    let (seed, clicks) = link::decode_run(encoded_run).expect("it is a link");
    assert!(
        clicks
            .iter()
            .all(|click| link::is_click_allowed_for_reader(play, click)),
        "{encoded_run}"
    );
    timeline::play_run(play.run_config(seed), &clicks, Until::Rest).expect("it plays")
}

/// Returns the value of a register in each actor of a role that is up.
fn register_values(play: &Play, world: &World, role: &str, register: &str) -> Vec<String> {
    let role = play.program().find_role(role).expect("it has the role");
    let mut registers = play.program().roles[role].registers.iter();
    let register = registers
        .position(|it| it.name == register)
        .expect("it has the register");
    let actors = play
        .cluster()
        .actors_of_role(role)
        .map(|actor| &world.actors[usize::from(actor.0)]);
    let values = actors
        .filter(|actor| actor.alive)
        .map(|actor| &actor.registers[register]);
    values
        .map(|value| format::format_machine_readable(play.program(), play.cluster(), value))
        .collect()
}

/// Plays `initial_clicks`, and crashes the current leader at each of `crash_times_ms`. A leader is
/// a server with `leader_state` in a register. With several crashes, each leader restarts after ten
/// seconds, so that a majority remains.
fn play_with_leader_crashes(
    play: &Play,
    initial_clicks: &[Click],
    leader_state: &str,
    crash_times_ms: &[u32],
) -> Timeline {
    let stage = play.run_config(0);
    let role = play.program().find_role("server").expect("servers lead");
    let mut clicks = initial_clicks.to_vec();
    for at in crash_times_ms {
        let now = timeline::play_run(stage, &clicks, Until::Time(*at))
            .expect("it plays")
            .world;
        let leader = play.cluster().actors_of_role(role).find(|server| {
            let registers = &now.actors[usize::from(server.0)].registers;
            let holds = registers
                .iter()
                .map(|it| format::format_machine_readable(play.program(), play.cluster(), it));
            now.actors[usize::from(server.0)].alive
                && holds.into_iter().any(|it| it == leader_state)
        });
        let Some(leader) = leader else { continue };
        clicks.push(Click {
            time_ms: *at,
            action: ClickAction::ActorFault(Fault::Kill, leader),
        });
        if crash_times_ms.len() > 1 {
            clicks.push(Click {
                time_ms: at + 10_000,
                action: ClickAction::ActorFault(Fault::Restart, leader),
            });
        }
    }
    assert!(
        clicks.len() > initial_clicks.len(),
        "nobody led at {crash_times_ms:?}"
    );
    timeline::play_run(stage, &clicks, Until::Rest).expect("it plays")
}

#[test]
fn whenever_a_leader_of_raft_crashes_there_is_another_one() {
    let scenes = &shared_content("raft").scenes;
    let asks = link::decode_run("0/0a0").expect("it is a link").1;
    for (slide, first, from) in [(12, asks.as_slice(), 1_200), (2, &[][..], 7_000)] {
        let play = &find_run_of_slide(scenes, slide).play;
        for at in (0..21).map(|nth| from + 200 * nth) {
            let end = play_with_leader_crashes(play, first, "leader", &[at]);
            let states = register_values(play, &end.world, "server", "state");
            assert!(
                states.contains(&"leader".to_string()),
                "{slide}: {at} ms: {states:?}"
            );
        }
        let end =
            play_with_leader_crashes(play, first, "leader", &[20_000, 40_000, 60_000, 80_000]);
        let states = register_values(play, &end.world, "server", "state");
        assert!(
            states.contains(&"leader".to_string()),
            "{slide}: {states:?}"
        );
    }
}

#[test]
fn raft_commits_what_it_had_committed_after_all_have_crashed() {
    let scenes = &shared_content("raft").scenes;
    let play = &find_run_of_slide(scenes, 12).play;
    let end = play_link(
        play,
        "0/0a0.500a0.6000k1.6000k2.6000k3.7000r1.7000r2.7000r3",
    );
    for log in register_values(play, &end.world, "server", "log") {
        assert!(log.contains('x') && log.contains('y'), "{log}");
    }
    let committed = register_values(play, &end.world, "server", "commit_index");
    assert!(committed.iter().all(|count| count == "3"), "{committed:?}");
}

#[test]
fn protocols_make_progress_once_a_majority_has_restarted() {
    let paxos = reference_runs::large_scenes();
    let play = &find_run_of_slide(paxos.values(), 23).play;
    let end = play_link(play, "0/0k5.0k6.100a0.18000r5.18000r6");
    assert_eq!(
        register_values(play, &end.world, "learner", "request"),
        ["add_10", "add_10", "add_10"]
    );
    let commit = &shared_content("two-phase-commit").scenes;
    let play = &find_run_of_slide(commit, 12).play;
    let end = play_link(play, "0/100k4.100k5.60000r4");
    let decisions = register_values(play, &end.world, "participant", "decision");
    assert!(
        decisions.iter().all(|decision| decision != "none"),
        "{decisions:?}"
    );
    let log = &shared_content("replicated-log").scenes;
    let play = &find_run_of_slide(log, 12).play;
    let end = play_with_leader_crashes(play, &[], "leading", &[5_000, 25_000, 45_000, 65_000]);
    let states = register_values(play, &end.world, "server", "state");
    assert!(states.contains(&"leading".to_string()), "{states:?}");
}

#[test]
fn a_run_that_only_a_limit_ends_says_so() {
    let scenes = parse_deck_scenes(
        b"[scene.few]\nprotocol = \"paxos\"\ndrive = \"auto\"\nfaults = [\"kill\", \"restart\"]\n\
          cast = { client = 2, proposer = 3, acceptor = 3, learner = 3 }\nlimits = { tries = 3 }\n",
    );
    let play = scenes["few"].play().expect("it plays");
    let said = |link| describe::describe_reached_limit(play, 0, &play_link(play, link));
    let expected = "The run stops here, because this slide limits tries to 3.";
    assert_eq!(
        said("0/0k5.0k6.100a0.18000r5.18000r6").as_deref(),
        Some(expected)
    );
    assert_eq!(said("0/0a0"), None);
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn acceptors_that_have_not_voted_break_no_claim_about_votes() {
    let mut deck = bank_deck();
    deck.content.files.insert(
        "scenes.toml".to_string(),
        reference_runs::LARGE_SCENES.replace(" @ 0ms", "").into(),
    );
    deck.content.files.remove("deck.toml");
    let table = "state,title,subtitle\n22,A,\n23,B,\n";
    deck.content.files.insert("slides.tsv".into(), table.into());
    let scenes = read_clean_content("a deck with many actors", &deck).scenes;
    let variants = find_run_of_slide(&scenes, 23).switch_variants.iter();
    let lacks = |it: &&Play| it.variant_label() == Some("keep-vote");
    let struck = variants
        .map(|it| &it.play)
        .find(lacks)
        .expect("readers may strike it out");
    let verdict = struck
        .story()
        .verdict
        .as_ref()
        .expect("a search has found a run");
    assert!(
        !verdict.text.starts_with("✕ At serial "),
        "{}",
        verdict.text
    );
}

#[test]
fn a_raft_leader_with_a_full_log_does_not_answer_reads_at_once() {
    let raft = include_str!("../../lessons/raft/protocols/raft.protocol");
    let (rules, _) = raft.split_once("\ngoal ").expect("it has goals");
    let protocol = format!(
        "{rules}\ninvariant replies_follow_commits\n    \
         all c in clients: c.told = [] or some s in servers: s.commit_index > 0\n\
         search every order of 1 client, 2 servers, terms 1, entries 0, extras 1, duplicates\n"
    );
    let mut deck = make_inputs(b"title\tsubtitle\nA\tB\n", "");
    let file = "protocols/raft.protocol".to_string();
    deck.content.files.insert(file, protocol.into());
    build_or_panic(&deck);
}

#[test]
fn nobody_is_called_blocked_while_the_decision_is_on_its_way() {
    let scenes = &shared_content("two-phase-commit").scenes;
    for (slide, link) in [(4, "0/0a0.1k0"), (4, "0/0k0.0k1.0k2")] {
        let play = &find_run_of_slide(scenes, slide).play;
        let mut world = play.opening().world().clone();
        let mut said = Vec::new();
        for event in &play_link(play, link).events {
            world
                .apply(play.rules(), event.step)
                .expect("it was played before");
            said.extend(play.displayed_judge_claims().map(|(claim, yes, no)| {
                if claims::condition_holds_in_world(play.rules(), &claim.condition, &world)
                    == Ok(true)
                {
                    yes
                } else {
                    no
                }
            }));
        }
        assert!(
            !said.is_empty() && !said.iter().any(|it| it.contains("wait")),
            "{said:?}"
        );
    }
}

/// Returns what a named scene plays.
fn find_play<'s>(scenes: &'s [Scene], name: &str) -> &'s Play {
    let scene = scenes.iter().find(|it| it.parsed.name == name);
    scene.and_then(|it| it.play()).expect("the scene plays")
}

/// Returns the sentence of the first goal that holds after the run of a link.
fn goal_sentence_after(play: &Play, encoded_run: &str) -> String {
    let world = play_link(play, encoded_run).world;
    let goal = play.program().claims.iter().find(|it| {
        it.kind == ClaimKind::Goal
            && claims::condition_holds_in_world(play.rules(), &it.condition, &world) == Ok(true)
    });
    verdict::interpolate_claim_sentence(play.rules(), goal.expect("a goal holds"), &world)
}

/// Returns the texts that the judges show after the run of a link.
fn judge_texts_after<'p>(play: &'p Play, encoded_run: &str) -> Vec<&'p str> {
    let world = play_link(play, encoded_run).world;
    play.displayed_judge_claims()
        .map(|(claim, yes, no)| {
            let holds = claims::condition_holds_in_world(play.rules(), &claim.condition, &world);
            if holds == Ok(true) { yes } else { no }
        })
        .collect()
}

#[test]
fn a_sale_is_not_blocked_while_the_winning_vote_is_on_its_way() {
    let scenes = &shared_content("one-seat").scenes;
    let play = find_play(scenes, "once");
    let is_won = |link: &str| {
        verdict::find_first_violation_or_goal(play, &play_link(play, link).events)
            .is_some_and(|it| it.is_goal)
    };
    assert!(!is_won("0/1k4.1000m0-2-0.3000m0-3-0"));
    assert!(is_won("0/1k4.1000m0-2-0.3000m1-3-0"));
}

#[test]
fn the_endings_of_commit_protocols_do_not_guess_what_happened_earlier() {
    let scenes = &shared_content("two-phase-commit").scenes;

    // Bank 2 takes over from a coordinator that is still up.
    let play = find_play(scenes, "three-phases");
    let said = goal_sentence_after(play, "0/1a0.2287a0.2962a1.2962a0");
    assert!(!said.contains("crashed"), "{said}");

    // Coordinator 1 only learns what coordinator 2 has decided.
    let play = find_play(scenes, "takeover");
    let said = goal_sentence_after(play, "0/1k1.2231k0.6553r1.8941k3.9173r0");
    assert!(said.contains("knows that the decision"), "{said}");

    // Everybody commits, and then crashes.
    let play = find_play(scenes, "window");
    let shown = judge_texts_after(play, "0/1a2.1a0.9275k2.10253k0.10784k1");
    assert_eq!(shown, ["no running bank knows the outcome"]);
}

#[test]
fn a_value_that_is_applied_without_votes_is_not_called_elected() {
    let scenes = &shared_content("paxos-without").scenes;
    let play = find_play(scenes, "votes");
    let said = goal_sentence_after(play, "0/1a0.1658a0");
    assert!(!said.contains("elected"), "{said}");
}

#[test]
fn a_raft_leader_is_not_credited_with_the_commit_of_its_predecessor() {
    let scenes = &shared_content("raft").scenes;
    let said = goal_sentence_after(find_play(scenes, "raft"), "0/0a0.6000k1");
    assert!(!said.contains("has committed"), "{said}");
}

#[test]
fn the_ending_counts_the_mug_of_every_retry() {
    let scenes = &shared_content("primary-backup").scenes;
    let said = goal_sentence_after(find_play(scenes, "again"), "0/1a0.1a0.1a0");
    assert!(said.contains("3 will be packed"), "{said}");
}

#[test]
fn a_snapshot_that_misses_one_coin_and_counts_another_twice_has_only_the_right_total() {
    let scenes = &shared_content("snapshot").scenes;
    let play = find_play(scenes, "twice");
    let shown = judge_texts_after(play, "0/1d0-2.2d0-0.3d1-0.3000d1-2.3000d2-2");
    assert_eq!(shown, ["the total is right"]);
}
