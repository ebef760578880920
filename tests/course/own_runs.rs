//! Plays the course with the player's own modules, through the scripts in `player/`.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::LazyLock;
use support::browser::decks::{repository_root, simulated_output_dir};
use support::command::run_synod;

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "needs Node.js: tests/run")]
fn saved_links_lead_to_the_same_runs() {
    run_script("paxos/links.mjs", simulated_output_dir(false));
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "needs Node.js: tests/run")]
fn endings_and_verdicts_agree_with_the_votes() {
    run_script("paxos/endings.mjs", simulated_output_dir(false));
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "needs Node.js: tests/run")]
fn every_adoption_is_a_step() {
    run_script("paxos/adoption.mjs", simulated_output_dir(false));
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "needs Node.js: tests/run")]
fn instructions_and_the_forward_button_lead_through_the_lesson() {
    run_script("paxos/path.mjs", simulated_output_dir(false));
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "needs Node.js: tests/run")]
fn saved_links_into_every_lesson_replay_the_same_events() {
    run_script("course/links.mjs", &COURSE);
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "needs Node.js: tests/run")]
fn no_run_falls_silent_leads_in_circles_or_stops_without_a_word() {
    run_script("course/runs.mjs", &COURSE);
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "needs Node.js: tests/run")]
fn endings_agree_with_what_was_committed_aborted_or_elected() {
    for script in ["course/commit.mjs", "course/log.mjs", "course/raft.mjs"] {
        run_script(script, &COURSE);
    }
}

/// The folder of the whole course, which is built once.
static COURSE: LazyLock<PathBuf> = LazyLock::new(|| {
    let out = "target/browser-tests/own-runs";
    let built = run_synod(repository_root(), &["site", "-q", "--out", out]);
    assert!(built.status.success(), "{built:?}");
    repository_root().join(out)
});

fn run_script(name: &str, pages: &Path) {
    let output = Command::new("node")
        .arg(repository_root().join("tests/player").join(name))
        .env("SYNOD_DIST", pages)
        .env("SYNOD_PAXOS", simulated_output_dir(false))
        .output()
        .expect("there is no node; `tests/run` installs it");
    let report = [output.stdout, output.stderr].concat();
    let report = String::from_utf8_lossy(&report);
    assert!(output.status.success(), "{report}");
}
