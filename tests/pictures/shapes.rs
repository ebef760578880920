//! Tests the layout of shapes with random casts, and that cards remain for those who need them.

use crate::pictures::colours::make_deck;
use diagnostic::{has_errors, report};
use draw::geometry::{Rect, point};
use draw::layout::viewport::{BESIDE_PANEL, PRINT_FRAME, TALL, WIDE};
use draw::storyboard::Storyboard;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed, TestRunner};
use std::ops::ControlFlow;
use std::time::{Duration, Instant};
use support::deck::{build_or_panic, page_html};
use support::suite::quick_or_full;

const ROLES: [&str; 5] = ["client", "coordinator", "x", "replica", "learner"];
const LABELS: [&str; 6] = ["n", "vote", "highest promise so far", "log", "w", "balance"];
const VALUES: [&str; 6] = [
    "1",
    "none",
    "milk",
    "1000000",
    "withdraw 100 from savings",
    "a, b",
];

/// A role: the number of its actors, the indices of its values, and whether its first actor speaks.
type Role = (u8, Vec<usize>, bool);

/// Writes a still picture. Each message is a pair of numbers that select its ends.
fn write_scene(roles: &[Role], messages: &[(usize, usize)], has_box: bool) -> String {
    let named = || ROLES.iter().zip(roles);
    let cast: Vec<String> = named()
        .map(|(name, it)| format!("{name} = {}", it.0))
        .collect();
    let mut scene = format!("[scene.a]\ncast = {{ {} }}\n", cast.join(", "));
    let mut actors = Vec::new();
    for (name, (count, values, speaks)) in named() {
        actors.extend((1..=*count).map(|number| format!("{name} {number}")));
        for (label, value) in LABELS.iter().zip(values) {
            scene += &format!("registers.{name}.\"{label}\" = \"{}\"\n", VALUES[*value]);
        }
        if *speaks {
            scene += &format!("says.\"{name} 1\" = \"which one wins?\"\n");
        }
    }
    let messages = messages.iter().map(|(from, to)| {
        let label = VALUES[from % VALUES.len()];
        let [from, to] = [from, to].map(|index| &actors[index % actors.len()]);
        format!("\"{from} > {to}: {label}\"")
    });
    scene += &format!("messages = [{}]\n", messages.collect::<Vec<_>>().join(", "));
    if has_box {
        scene += "cluster = { title = \"a box\" }\n";
    }
    scene
}

fn check_layout(scene: &str) -> Result<(), TestCaseError> {
    let (inputs, mut diagnostics) = (make_deck("", scene, ""), Vec::new());
    let content = generator::site::load_content(
        &inputs,
        &mut |_| ControlFlow::Continue(()),
        &mut diagnostics,
    );
    prop_assert!(
        !has_errors(&diagnostics),
        "{}",
        report::render(&diagnostics)
    );

    for viewport in [WIDE, BESIDE_PANEL, TALL, PRINT_FRAME] {
        let started = Instant::now();
        let arrangement = Storyboard::alone(&content.scenes[0], &content.looks).layout(viewport);
        prop_assert!(started.elapsed() < Duration::from_secs(10), "{scene}");

        prop_assert!(arrangement.has_shapes(), "it is the default");
        let headers = arrangement.shapes().headers();
        let all: Vec<Rect> = arrangement.actor_rects().chain(headers).collect();
        // Halving an odd size may cost a unit on each side.
        let mut frame = Rect::from_centre(point(0, 0), arrangement.size());
        (frame.width, frame.height) = (frame.width + 2, frame.height + 2);
        for (index, rect) in all.iter().enumerate() {
            prop_assert!(frame.contains(*rect), "{rect:?} leaves {frame:?}\n{scene}");
            let other = all[..index].iter().find(|other| rect.overlaps(**other, -1));
            prop_assert!(
                other.is_none(),
                "{rect:?} covers {other:?} in {frame:?}\n{scene}"
            );
        }
    }
    build_or_panic(&inputs);
    Ok(())
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn shapes_of_any_cast_stay_apart_and_inside_the_picture() {
    let role = (
        1..=9u8,
        vec(0..VALUES.len(), 0..=6),
        prop::bool::weighted(0.2),
    );
    let messages = vec((0..45usize, 0..45usize), 0..4);
    let scenes = (
        vec(role, 1..=ROLES.len()),
        messages,
        prop::bool::weighted(0.2),
    );
    let mut runner = TestRunner::new(Config {
        cases: quick_or_full(60, 1_000),
        rng_seed: RngSeed::Fixed(1),
        failure_persistence: None,
        ..Config::default()
    });
    let result = runner.run(&scenes, |(roles, messages, has_box)| {
        check_layout(&write_scene(&roles, &messages, has_box))
    });
    if let Err(error) = result {
        panic!("{error}");
    }
}

const LAMP: &str = "role lamp\n    light = dark or red \"light\"\n    turns = 0 \"turns\"\n    \
                    action turn by hand\n        light = red\n";
const LAMPS: &str = "[scene.a]\nprotocol = \"p\"\ncast = { lamp = 2 }\nshow = [\"light\"]\n\
                     story = [{ say = \"On.\", do = \"lamp 1\" }]\n";

#[test]
fn shapes_have_the_attributes_that_themes_and_scripts_rely_on() {
    let page = page_html(&build_or_panic(&make_deck(LAMP, LAMPS, "")), "index.html");
    for attributes in [
        "data-actor=\"lamp 2\" data-alive=\"true\" data-role=\"lamp\"",
        "data-register=\"light\" data-value=\"dark\"",
    ] {
        assert!(page.contains(attributes), "{attributes}");
    }
}

#[test]
fn a_single_file_has_the_script_of_a_diagram_once() {
    let chart = "chart = { lit = \"count(l in lamps: l.light = red)\" }\n";
    let scenes =
        ["a", "b", "c"].map(|name| LAMPS.replace("scene.a", &format!("scene.{name}")) + chart);
    let mut inputs = make_deck(LAMP, &scenes.concat(), "");
    inputs.extras.single = true;
    let site = build_or_panic(&inputs);
    let count = |page| page_html(&site, page).matches("startDiagram").count();
    // The player names it, too.
    assert_eq!(["b.html", "deck.html"].map(count), [2, 2]);
}

#[test]
fn time_lines_can_be_read_without_css() {
    let scene = format!("{LAMPS}picture = \"lines\"\n");
    let page = page_html(&build_or_panic(&make_deck(LAMP, &scene, "")), "index.html");
    let tag = |class: &str| {
        let (_, rest) = page
            .split_once(&format!("class=\"{class}\""))
            .expect("it is drawn");
        rest.split('>').next().unwrap_or_default()
    };
    assert!(tag("history wide").contains("fill=\"#1c1f24\" stroke=\"none\""));
    assert!(tag("time").contains("stroke=\"#"));
}

#[test]
fn a_still_picture_stays_with_cards_and_may_change_to_them() {
    let scenes = "[scene.a]\ncast = { lamp = 2 }\nregisters = { lamp = { light = \"red\" } }\n\
                  [scene.b]\nafter = \"a\"\npicture = \"cards\"\n[scene.c]\nafter = \"b\"\n";
    let site = build_or_panic(&make_deck("", scenes, ""));
    let has_cards = |page| page_html(&site, page).contains("class=\"panel\"");
    assert_eq!(
        ["index.html", "b.html", "c.html"].map(has_cards),
        [false, true, true]
    );
}
