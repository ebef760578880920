//! Tests that a rebuild, which reuses the parts of unchanged scenes, equals a fresh build.

use crate::course::lessons::deck_folders;
use crate::pages::markup::read_deck;
use generator::site::SceneCache;
use proptest::prelude::RngExt;
use proptest::test_runner::{RngAlgorithm, TestRng};
use std::ops::ControlFlow;
use std::sync::Arc;
use support::deck::build_or_panic;
use synod::site::{self, Inputs};
use verify::SearchMode;

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn a_rebuild_equals_a_fresh_build_after_random_edits() {
    compare_after_edits("one-seat", 4);
}

#[test]
#[ignore = "slow: tests/run full"]
fn a_rebuild_of_every_deck_equals_a_fresh_build_after_random_edits() {
    for name in deck_folders().keys() {
        compare_after_edits(name, 12);
    }
}

fn compare_after_edits(name: &str, n_edits: usize) {
    let mut deck = read_deck(&deck_folders()[name]);
    deck.searches = SearchMode::CachedOnly;
    let mut random = TestRng::deterministic_rng(RngAlgorithm::ChaCha);
    let mut cache = SceneCache::default();
    let mut rebuild = |deck: &Inputs| {
        let on_progress = &mut |_: site::Progress<'_>| ControlFlow::Continue(());
        let deck = Arc::new(deck.clone());
        generator::site::rebuild(&deck, &mut cache, on_progress, &mut Vec::new())
    };
    rebuild(&deck).expect("it has no errors");

    let mut n_compared = 0;
    while n_compared < n_edits {
        let mut edited = deck.clone();
        let edit = edit_one_line(&mut edited, &mut random);
        // Many edits cause an error, which an author would undo.
        let Some(rebuilt) = rebuild(&edited) else {
            continue;
        };
        let fresh = build_or_panic(&edited);
        assert!(
            rebuilt.files.keys().eq(fresh.files.keys()),
            "{name}: {edit}"
        );
        for (page, contents) in &fresh.files {
            assert!(rebuilt.files[page] == *contents, "{name}/{page}: {edit}");
        }
        deck = edited;
        n_compared += 1;
    }
}

/// Deletes, moves or lengthens a row or a line of a scene, and says what it has done.
fn edit_one_line(deck: &mut Inputs, random: &mut TestRng) -> String {
    let file = ["slides.tsv", "scenes.toml"][random.random_range(0..2)];
    let bytes = deck.content.files.get_mut(file).expect("it is there");
    let text = String::from_utf8_lossy(bytes).into_owned();
    let mut lines = Vec::from_iter(text.lines().filter(|line| !line.is_empty()));

    let index = random.random_range(1..lines.len());
    let line = lines.remove(index);
    let longer = line.replacen(". ", &". And more".repeat(random.random_range(1..20)), 1);
    let verb = ["delete", "move", "lengthen"][random.random_range(0..3)];
    match verb {
        "move" => lines.insert(random.random_range(1..=lines.len()), line),
        "lengthen" => lines.insert(index, &longer),
        _ => {}
    }
    *bytes = (lines.join("\n") + "\n").into();
    format!("{verb} `{line}` in {file}")
}
