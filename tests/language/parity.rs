//! Checks that the JavaScript player and the Rust simulation produce the same runs, event by event.
//! Here the player runs in Node; the browser tests repeat the comparison in browsers.

use serde_json::Value;
use std::collections::BTreeSet;
use std::io::Write;
use std::process::{Command, Stdio};
use support::reference_runs::{all_reference_runs, built_in_words, reference_runs_in_language};
use support::suite::quick_or_full;

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "needs Node.js: tests/run")]
fn the_page_plays_what_rust_plays() {
    let (lines, runs) = all_reference_runs();
    let faults: BTreeSet<String> = lines
        .lines()
        .filter_map(|line| {
            let line: Value = serde_json::from_str(line).expect("it is JSON");
            line["fault"].as_str().map(str::to_string)
        })
        .collect();
    assert!(
        faults.len() > quick_or_full(2, 5),
        "too few kinds of faults: {faults:?}"
    );
    let summary = compare_with_player("en", &lines);
    assert!(summary.starts_with(&format!("{runs} runs, ")), "{summary}");
    // Make sure that enough different verdicts have been compared: violated claims and step
    // invariants, and reached goals.
    let verdicts = summary.trim().rsplit_once(", ").expect("it counts").1;
    let verdicts: u32 = verdicts
        .trim_end_matches(" verdicts")
        .parse()
        .expect("it counts");
    assert!(verdicts > quick_or_full(1, 15), "{summary}");
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "needs Node.js: tests/run")]
fn pages_in_other_languages_say_what_rust_says() {
    for language in ["de", "es", "fr"] {
        let (lines, runs) = reference_runs_in_language(language);
        let summary = compare_with_player(language, &lines);
        assert!(
            runs > quick_or_full(10, 100) && summary.starts_with(&format!("{runs} runs, ")),
            "{language}: {summary}"
        );
    }
}

/// Replays reference runs in Node with the interface texts of a language, and returns the report of
/// `tests/player/compare.mjs`.
fn compare_with_player(language: &str, reference_lines: &str) -> String {
    let words = serde_json::to_string(&built_in_words(language).to_json()).expect("words are JSON");
    let mut node = Command::new("node")
        .arg(concat!(env!("SYNOD_ROOT"), "/tests/player/contract.mjs"))
        .arg(words)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .expect("there is no node; `tests/run` installs it");
    let mut input = node.stdin.take().expect("it is piped");
    let reference_lines = reference_lines.to_string();
    // Writing from another thread avoids a deadlock if both pipes fill up.
    let writing = std::thread::spawn(move || input.write_all(reference_lines.as_bytes()));
    let output = node.wait_with_output().expect("it ends");
    let _ = writing.join().expect("writing does not panic");
    String::from_utf8_lossy(&output.stdout).into_owned()
}
