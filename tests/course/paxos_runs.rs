//! Plays the Paxos deck with the player's own modules, through the scripts in `player/paxos/`.

use std::process::Command;
use support::browser::decks::{repository_root, shipped_output_dir};

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "needs Node.js: tests/run")]
fn saved_links_lead_to_the_same_runs() {
    run_script("links.mjs");
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "needs Node.js: tests/run")]
fn endings_and_verdicts_agree_with_the_votes() {
    run_script("endings.mjs");
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "needs Node.js: tests/run")]
fn instructions_and_the_forward_button_lead_through_the_lesson() {
    run_script("path.mjs");
}

fn run_script(name: &str) {
    let output = Command::new("node")
        .arg(repository_root().join("tests/player/paxos").join(name))
        .env("SYNOD_DIST", shipped_output_dir(false))
        .output()
        .expect("there is no node; `tests/run` installs it");
    let report = [output.stdout, output.stderr].concat();
    let report = String::from_utf8_lossy(&report);
    assert!(output.status.success(), "{report}");
}
