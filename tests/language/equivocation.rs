//! Tests Byzantine actions that send a different value to each receiver.

use crate::checker::paxos::{LOSSES, parse_protocol, search_exhaustively};
use checker::finding::Violation;
use diagnostic::{Diagnostics, Source, report};
use protocol::value::ActorId;
use scene::play::Play;
use scene::play::link;
use simulation::timeline::{ClickAction, Until, play_run};
use std::collections::BTreeSet;
use support::reference_runs::{self, GENERALS};
use verify::authoring::transcript;

#[test]
fn three_generals_cannot_agree_if_one_is_a_traitor_but_four_can() {
    let program = parse_protocol(GENERALS);
    let broken = search_exhaustively(&program, &[1, 2], LOSSES, true)
        .counterexample
        .map(|it| it.violation);
    assert!(matches!(broken, Some(Violation::Claim(_))), "{broken:?}");
    let report = search_exhaustively(&program, &[1, 3], LOSSES, true);
    assert!(
        report.complete && report.counterexample.is_none(),
        "{:?}",
        report.counterexample
    );
    assert_eq!(report.goals.len(), 1, "they can attack");
    assert!(report.states < 100_000, "{} states", report.states);
}

/// `any of` in a broadcast is equivalent to one action for each combination of values.
#[test]
fn a_search_tries_every_lie() {
    let rest = "\n    on hi(n) from a\n        heard = 10 * heard + n\n";
    let role = "role node\n    told = no or yes\n    heard = 0\n";
    let lie = format!(
        "{role}    action lie by hand when told = no\n        told = yes\n        \
         send hi(any of 1 to 2) to others\n{rest}"
    );
    let apart = |a: u32, b: u32| {
        format!(
            "    action lie_{a}{b} by hand when told = no\n        told = yes\n        \
             send hi({a}) to next(self)\n        send hi({b}) to previous(self)\n"
        )
    };
    let apart = [apart(1, 1), apart(1, 2), apart(2, 1), apart(2, 2)].concat();
    let apart = format!("{role}{apart}{rest}");
    let states = |text: &str| {
        let report = search_exhaustively(&parse_protocol(text), &[3], LOSSES, false);
        assert!(report.complete);
        (report.states, report.transitions)
    };
    assert_eq!(states(&lie), states(&apart));
}

fn parse_test_scene(extra_toml: &str) -> Play {
    let scene = format!(
        "[scene.a]\nprotocol = \"generals\"\ncast = {{ commander = 1, lieutenant = 3 }}\n{extra_toml}"
    );
    let mut scenes =
        reference_runs::parse_scenes("en", &[("generals", GENERALS.into())], scene.as_bytes());
    scenes
        .remove("a")
        .and_then(|it| Some(it.run?.play))
        .expect("it plays")
}

#[test]
fn readers_and_stories_choose_who_is_told_what() {
    let start = "start = [\"commander 1: loyal no\", \"commander 1: plan attack\"]\n";
    let play_of = parse_test_scene(start);
    let (_, clicks) = link::decode_run("0/").expect("it is a run");
    let run = play_run(play_of.run_config(0), &clicks, Until::Rest).expect("it can be played");
    let offers = run
        .click_options(play_of.run_config(0), ActorId(0))
        .expect("nothing fails");
    assert_eq!(
        offers.len(),
        8,
        "two orders for three lieutenants: {offers:?}"
    );
    assert!(
        offers
            .iter()
            .all(|offer| matches!(offer, ClickAction::Do(..)))
    );
    let lie = "lieutenant 1: attack, lieutenant 2: retreat, lieutenant 3: attack";
    let with_story = parse_test_scene(&format!(
        "{start}story = [{{ say = \"He lies.\", do = \"commander 1: deceive {lie}\", \
         until = \"lieutenant gets order\" }}]\n"
    ));
    let heard: BTreeSet<&str> = [
        "Lieutenant 1 hears: attack.",
        "Lieutenant 2 hears: retreat.",
    ]
    .into();
    let read = transcript::format_transcript(&with_story.clone().into());
    assert!(heard.iter().all(|heard| read.contains(heard)), "{read}");
    let draft = transcript::draft_story_toml(&with_story);
    assert!(
        draft.contains(&format!("commander 1: deceive {lie}")),
        "{draft}"
    );
}

#[test]
fn an_unsupported_use_of_any_of_gets_a_hint() {
    for (rule, expected_hint) in [
        (
            "on hi(n) from a\n        send hi(any of 0 to 1) to others",
            "send this message from an `action`",
        ),
        (
            "action go by hand when x = 0\n        for a in others\n            x = any of 0 to 1",
            "give an action a parameter",
        ),
        (
            "action go by hand when x = 0\n        x = any of 0 to 1\n        \
             send hi(0) to any of others",
            "move the other choice to a separate action",
        ),
        (
            "action go by hand when x = 0\n        remove self from seen\n        \
             send hi(0) to any of seen",
            "make the choice before changing the register",
        ),
        (
            "action go when x = 0\n        x = any of 1 to 2",
            "add `by hand` to let the reader choose",
        ),
        (
            "action go by hand when x = 0\n        send hi(any of 0 to 1) to others\n        \
             send hi(any of 0 to 1) to others",
            "an action can choose only one value for each receiver",
        ),
        (
            "action go by hand when x = 0\n        send hi(any of 0 to 1) to seen",
            "send this to `others`",
        ),
        (
            "action go when x = 0\n        send hi(any of 0 to 1) to others",
            "add `by hand` to let the reader choose",
        ),
        (
            "action go(n in others) by hand when x = 0\n        send hi(any of 0 to 1) to others",
            "an action can choose only one value for each receiver",
        ),
    ] {
        let text = format!(
            "role node\n    x = 0\n    seen = {{}}\n    {rule}\n    action other by hand\n        \
             when x = 0\n        x = 1\n        add self to seen\n        send hi(0) to self\n"
        );
        let more = if rule.starts_with("on") {
            ""
        } else {
            "    on hi(n) from a\n        x = n\n"
        };
        let mut found = Diagnostics::new();
        let source =
            Source::from_bytes("a.protocol", format!("{text}{more}").as_bytes(), &mut found);
        let found = protocol::compile(&source).expect_err("it has a mistake");
        let messages = report::render(&found);
        assert!(messages.contains(expected_hint), "{rule}: {messages}");
    }
}
