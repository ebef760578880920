//! Tests actions that offer a choice: several actions `by hand`, actions with a parameter, and
//! `any of`.

use crate::checker::paxos::{LOSSES, parse_protocol, search_exhaustively};
use checker::finding::Finding;
use protocol::program::ClaimId;
use protocol::value::ActorId;
use scene::play::Play;
use simulation::timeline::{ClickAction, Timeline, Until, play_run};
use simulation::timing::Timing;
use std::collections::BTreeSet;
use support::reference_runs::{self, CHOICES, RANKS};
use verify::authoring::transcript;

/// An action with a parameter is equivalent to one action for each value of the parameter.
#[test]
fn a_search_tries_every_value_of_a_parameter() {
    let rest =
        "        when n > 0 and not n in seen\n        add n to seen\n        send hi(n) to n\n";
    let role =
        "role node\n    seen = {}\n    heard = 0\n    on hi(n) from a\n        heard = heard + 1\n";
    let chosen = format!(
        "{role}    action greet(n in others) by hand\n{}",
        rest.replace("n > 0 and ", "")
    );
    let apart = |n: u32| {
        let rest = rest.replace("n > 0", &format!("self != node({n})"));
        let rest = rest.replace(" n in", &format!(" node({n}) in"));
        let rest = rest.replace("add n ", &format!("add node({n}) "));
        let rest = rest.replace("hi(n) to n", &format!("hi(node({n})) to node({n})"));
        format!("    action greet_{n} by hand\n{rest}")
    };
    let apart = format!("{role}{}", (1..=3).map(apart).collect::<String>());
    let [one, other] = [chosen, apart]
        .map(|text| search_exhaustively(&parse_protocol(&text), &[3], LOSSES, false));
    assert!(one.complete && one.states > 100);
    assert_eq!(
        (one.states, one.transitions),
        (other.states, other.transitions)
    );
}

/// `any of` inside an action is equivalent to a parameter.
#[test]
fn a_search_tries_any_of_several_values() {
    let text = |head: &str, whom: &str| {
        format!(
            "role node\n    seen = {{}}\n    heard = 0\n    on hi(n) from a\n        \
             heard = heard + n\n    action greet{head} by hand\n        when count(seen) < 2\n        \
             seen = seen + self\n        send hi(1) to {whom}\n        add next(self) to seen\n"
        )
    };
    let [one, other] = [text("", "any of others"), text("(n in others)", "n")]
        .map(|text| search_exhaustively(&parse_protocol(&text), &[3], LOSSES, false));
    assert!(one.complete && one.states > 20);
    assert_eq!(
        (one.states, one.transitions),
        (other.states, other.transitions)
    );
}

#[test]
fn a_remainder_has_the_sign_of_the_divisor_and_ties_go_by_number() {
    let text = "role node\n    n = 0\n    one = none\n    other = none\n    \
        action go\n        when n = 0\n        n = -7 mod 3\n        \
        one = first(a in others by number(a) mod 2)\n        \
        other = last(a in others by number(a) mod 2)\n\
        invariant sums\n    all a in nodes: a.n = 0 or a.n = 2 and a.n - 9 mod -4 = 5\n\
        invariant signs\n    7 mod -3 = -2 and -7 mod -3 = -1 and 6 mod 3 = 0 and -6 mod 4 = 2\n\
        invariant ties\n    all a in nodes: a.one = none or a = node(1) and a.one = node(2) and \
        a.other = node(3) or a = node(2) and a.one = node(4) and a.other = node(3) or a = node(3) \
        and a.one = node(2) and a.other = node(1) or a = node(4) and a.one = node(2) and \
        a.other = node(3)\n\
        invariant nobody\n    first(a in nodes - nodes by 1) = none and last(nodes) = node(4)\n";
    for reduced in [false, true] {
        let report = search_exhaustively(&parse_protocol(text), &[4], LOSSES, reduced);
        assert!(
            report.complete && report.counterexample.is_none(),
            "{:?}",
            report.counterexample
        );
        assert_eq!(
            report.states, 16,
            "actors whose numbers matter are not interchangeable"
        );
    }
}

#[test]
fn ordering_a_set_disables_symmetry_reduction() {
    let program = parse_protocol(RANKS);
    let [plain, reduced] =
        [false, true].map(|reduced| search_exhaustively(&program, &[2], LOSSES, reduced));
    assert!(
        plain.complete && plain.states == reduced.states,
        "{} states",
        plain.states
    );
    assert_eq!(plain.goals.len(), 1, "the goal is reached");
}

#[test]
fn choosing_an_actor_preserves_symmetry() {
    let program = parse_protocol(CHOICES);
    let [plain, reduced] =
        [false, true].map(|reduced| search_exhaustively(&program, &[2], LOSSES, reduced));
    let (all, fewer) = (plain.states, reduced.states);
    assert!(plain.complete && fewer < all * 3 / 5, "{fewer} of {all}");
    let found = |report: &Finding| {
        let goals = report
            .goals
            .iter()
            .map(|(goal, moves)| (*goal, moves.len()));
        let goals: BTreeSet<(ClaimId, usize)> = goals.collect();
        (goals, report.outcomes.keys().cloned().collect::<Vec<_>>())
    };
    assert_eq!(found(&plain), found(&reduced));
    assert_eq!(found(&plain).0.len(), 2, "both goals are reached");
}

fn parse_test_scene(extra_toml: &str) -> Play {
    let scene = format!("[scene.a]\nprotocol = \"choices\"\ncast = {{ node = 3 }}\n{extra_toml}");
    let mut scenes =
        reference_runs::parse_scenes("en", &[("choices", CHOICES.into())], scene.as_bytes());
    scenes
        .remove("a")
        .and_then(|it| Some(it.run?.play))
        .expect("it plays")
}

/// Returns the options that a reader has at node 1 after the clicks of a link.
fn options_after_clicks(play: &Play, clicks: &str) -> Vec<ClickAction> {
    let (_, clicks) = scene::play::link::decode_run(clicks).expect("it is a run");
    let run = play_to_rest(play, &clicks);
    run.click_options(play.run_config(0), ActorId(0))
        .expect("nothing fails")
}

fn play_to_rest(scene: &Play, clicks: &[simulation::timeline::Click]) -> Timeline {
    play_run(scene.run_config(0), clicks, Until::Rest).expect("it can be played")
}

#[test]
fn a_reader_chooses_among_all_actions_by_hand() {
    for drive in ["auto", "step"] {
        let play = parse_test_scene(&format!("drive = \"{drive}\"\n"));
        assert_eq!(options_after_clicks(&play, "0/").len(), 2, "yes or no");
        assert_eq!(
            options_after_clicks(&play, "0/0d0-0").len(),
            3,
            "three proposals"
        );
        assert_eq!(
            options_after_clicks(&play, "0/0d0-0.10d0-1-1").len(),
            3,
            "one more proposal, two to help"
        );
        assert_eq!(
            options_after_clicks(&play, "0/0d0-0-1"),
            [],
            "nothing to do after a no"
        );
    }
}

#[test]
fn an_automatic_action_picks_its_argument_at_random() {
    let busy = parse_test_scene(
        "drive = \"auto\"\nstart = [\"node 1: cast yes\", \"node 1: propose 3\"]\n",
    );
    let (_, clicks) = scene::play::link::decode_run("0/0d0-2.10d0-2").expect("it is a run");
    let mut shared = BTreeSet::new();
    for seed in 0..20 {
        let timing = Timing::from_seed(seed);
        let stage = simulation::timeline::RunConfig {
            timing: &timing,
            ..busy.run_config(0)
        };
        let run = play_run(stage, &clicks, Until::Rest).expect("it can be played");
        let mut said = run.events.iter().map(|event| &event.outcome.sentence);
        shared.extend(said.find(|said| said.contains(" shares with ")).cloned());
    }
    assert_eq!(shared.len(), 2, "{shared:?}");
}

#[test]
fn a_story_says_what_is_chosen() {
    let story = "[\n{ say = \"Yes.\", do = \"node 1: cast yes\" },\n\
        { say = \"Two.\", do = \"node 1: propose 2\", until = \"node 1: propose 2\" },\n\
        { say = \"Help.\", do = \"node 1: help node 3\", until = \"node 3 gets job\" },\n]\n";
    let with_story = parse_test_scene(&format!("story = {story}"));
    assert!(
        transcript::format_transcript(&with_story.clone().into())
            .contains("- Node 1 helps node 3."),
        "{}",
        transcript::format_transcript(&with_story.clone().into())
    );
    let demo = "[\"node 1: cast yes\", \"node 1: propose 2\", \"node 1: help node 3\"]";
    let draft = transcript::draft_story_toml(&parse_test_scene(&format!("demo = {demo}\n")));
    assert!(draft.contains("do = \"node 1: help node 3\""), "{draft}");
}

#[test]
fn a_click_that_cannot_be_chosen_lists_those_that_can() {
    for (click, expected) in [
        ("node 1: cast", "`node 1: cast yes`, `node 1: cast no`"),
        (
            "node 1: cast perhaps",
            "`node 1: cast yes`, `node 1: cast no`",
        ),
        ("node 1: rest now", "the action `rest` takes no parameter"),
        ("node 1: cats yes", "did you mean `cast`?"),
    ] {
        let deck = format!(
            "[scene.a]\nslides = [0]\nprotocol = \"choices\"\ncast = {{ node = 1 }}\n\
             story = [{{ say = \"A.\", do = \"{click}\" }}]\n"
        );
        let mut deck = support::deck::make_inputs(
            format!("{}0\tA\tB\t1\t0\t1\t0\n", support::deck::HEADER).as_bytes(),
            &deck,
        );
        let text = format!("{CHOICES}search every order of 1 node\n");
        deck.content
            .files
            .insert("protocols/choices.protocol".into(), text.into_bytes());
        let (_, messages) = support::deck::try_build(&deck);
        assert!(messages.contains(expected), "{click}: {messages}");
    }
}
