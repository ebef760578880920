//! Tests registers whose initial value is one of several (`any of`), in searches and in scenes.

use crate::checker::paxos::{LOSSES, parse_protocol, search_exhaustively};
use protocol::format;
use protocol::value::ActorId;
use scene::play::Play;
use scene::play::link;
use simulation::moves::Move;
use simulation::timeline::{Until, play_run};
use std::collections::BTreeSet;
use support::reference_runs::{self, INITIAL_VALUES};
use verify::authoring::transcript;

#[test]
fn a_search_tries_every_initial_value() {
    let [plain, reduced] = [false, true].map(|reduced| {
        search_exhaustively(&parse_protocol(INITIAL_VALUES), &[1, 2], LOSSES, reduced)
    });
    assert!(
        plain.complete && plain.counterexample.is_none(),
        "{:?}",
        plain.counterexample
    );
    assert!(
        reduced.states < plain.states,
        "participants are interchangeable"
    );
    for report in [&plain, &reduced] {
        assert_eq!(report.goals.len(), 1, "participant 2 begins with 2");
        let outcomes: Vec<&str> = report.outcomes.keys().map(String::as_str).collect();
        assert_eq!(
            outcomes,
            [
                "abort",
                "abort and open",
                "commit",
                "commit and open",
                "open"
            ]
        );
    }
}

/// With two actors and two initial values, the states are those of the four combinations together.
#[test]
fn the_states_of_all_initial_values_add_up() {
    let text = |initial_value: &str| {
        format!(
            "role node\n    own = {initial_value}\n    heard = none\n\n    action tell by hand\n        \
             when heard = none\n        heard = own\n        send told(own) to others\n\n    \
             on told(n) from p\n        heard = n\n\nnever changes node.own\n"
        )
    };
    let states = |initial_value| {
        let report =
            search_exhaustively(&parse_protocol(&text(initial_value)), &[2], LOSSES, false);
        assert!(
            report.complete && report.counterexample.is_none(),
            "{:?}",
            report.counterexample
        );
        report.states
    };
    let (ones, twos) = (states("1"), states("2"));
    let mixed = [states("number(self)"), states("3 - number(self)")];
    assert_eq!(
        states("any of 1 to 2"),
        ones + twos + mixed.iter().sum::<u64>()
    );
}

fn parse_test_scene(extra_toml: &str) -> Play {
    let scene = format!(
        "[scene.a]\nprotocol = \"beginnings\"\ncast = {{ coordinator = 1, participant = 3 }}\n\
         drive = \"auto\"\n{extra_toml}"
    );
    let mut scenes = reference_runs::parse_scenes(
        "en",
        &[("beginnings", INITIAL_VALUES.into())],
        scene.as_bytes(),
    );
    scenes
        .remove("a")
        .and_then(|it| Some(it.run?.play))
        .expect("it plays")
}

/// Plays the run that a link describes, and returns each participant's final value of a register.
fn final_register_values(play: &Play, register_index: usize, run: &str) -> String {
    let (seed, clicks) = link::decode_run(run).expect("it is a run");
    let run =
        self::play_run(play.run_config(seed), &clicks, Until::Rest).expect("it can be played");
    let values = (1..=3u8).map(ActorId).map(|actor| {
        let registers = &run.world.actors[usize::from(actor.0)].registers;
        format::format_value(play.program(), play.cluster(), &registers[register_index])
    });
    values.collect::<Vec<_>>().join(" ")
}

/// Seed 0 starts with the values that the picture shows.
#[test]
fn the_seed_picks_initial_values_and_readers_change_them() {
    let play = parse_test_scene("seeds = [1, 2, 3, 4, 5, 6, 7, 8, 9]\n");
    let votes = |seed: u32| final_register_values(&play, 0, &format!("{seed}/"));
    assert_eq!(votes(0), "yes yes yes");
    let all: BTreeSet<String> = (1..9).map(votes).collect();
    assert!(all.len() > 3, "{all:?}");
    // Rule 3 chooses the vote, and rule 4 the number. In a link, `d3-3-1` makes actor 3 run rule 3
    // with option 1.
    for (register, clicks, expected) in [
        (0, "0/1d3-3-1", "yes yes no"),
        (0, "4/1d1-3.1d2-3-1.1d3-3", "yes no yes"),
        (0, "4/1d1-3-1.1d1-3.1d2-3.1d3-3", "yes yes yes"),
        (1, "0/1d1-4-2.1d2-4-1", "3 2 1"),
        // Once a participant has voted, it is too late.
        (0, "0/2a0.9000d1-3-1", "yes yes yes"),
    ] {
        assert_eq!(
            final_register_values(&play, register, clicks),
            expected,
            "{clicks}"
        );
    }
}

#[test]
fn scenes_and_stories_set_initial_values() {
    let start = "start = [\"participant 1: vote yes\", \"participant 2: vote no\"]\n";
    let play = parse_test_scene(&format!("seeds = [1, 2, 3, 4]\n{start}"));
    for seed in 0..4 {
        assert!(final_register_values(&play, 0, &format!("{seed}/")).starts_with("yes no"));
        assert!(final_register_values(&play, 0, &format!("{seed}/1d1-3-1")).starts_with("yes no"));
    }
    let with_story = parse_test_scene(
        "story = [\n{ say = \"One votes no.\", do = \"participant 2: vote no\" },\n\
         { say = \"They abort.\", do = \"coordinator 1\", \
         until = \"all p in participants: p.decision = abort\" }]\n",
    );
    let read = transcript::format_transcript(&with_story.clone().into());
    assert!(read.contains("- Participant 2: vote no."), "{read}");
    let draft = transcript::draft_story_toml(&parse_test_scene(
        "demo = [\"participant 2: vote no\", \"coordinator 1\"]\n",
    ));
    assert!(draft.contains("do = \"participant 2: vote no\""), "{draft}");
    let demo =
        "demo = [\"participant 3: luck 2\", \"participant 2: vote no\", \"coordinator 1\"]\n";
    let play = parse_test_scene(demo);
    let text = &play.story().beats[0].text;
    assert_eq!(
        text, "Participant 3: luck 2. Participant 2: vote no.",
        "they are one beat"
    );
}

/// A run found by a search includes the moves that choose the initial values.
#[test]
fn a_goal_that_needs_certain_initial_values_is_found() {
    let report = search_exhaustively(&parse_protocol(INITIAL_VALUES), &[1, 2], LOSSES, true);
    let moves = report.goals.values().next().expect("all commit");
    let chosen = moves
        .iter()
        .filter(|one| matches!(one, Move::Act(_, _, Some(_))));
    assert_eq!(
        chosen.count(),
        4,
        "two values for each participant: {moves:?}"
    );
}
