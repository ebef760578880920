//! Opens the scenes in `fixtures/`, which are for tests that measure a picture.
//!
//! Each scene is cut down from a slide that once showed a fault. It does not follow that slide, so
//! a lesson can be rewritten without breaking a test. Some stories go on after the sentence under
//! test, because later sentences decide how much room the picture has.

use crate::pictures::shapes::open_at_beat;
use std::fs;
use std::path::PathBuf;
use support::browser::decks::{fixture_output_dir, repository_root};
use support::browser::engine::Browser;

/// Returns the output folder and the slide number of a scene such as `raft/behind`.
pub fn find_scene(browser: &Browser, scene: &str) -> (PathBuf, u32) {
    let (deck, name) = scene.split_once('/').expect("it names its deck");
    let table = repository_root().join(format!("tests/browser/fixtures/{deck}/slides.tsv"));
    let table = fs::read_to_string(table).expect("there is such a deck");
    let mut rows = (0..).zip(table.lines());
    let row = rows.find(|(_, row)| row.split('\t').next() == Some(name));
    let folder = fixture_output_dir(deck, browser.needs_error_listener());
    (folder, row.expect("there is such a scene").0)
}

pub async fn open_scene(browser: &Browser, scene: &str, beat: u64) {
    let (folder, slide) = find_scene(browser, scene);
    open_at_beat(browser, &folder, slide, beat).await;
}
