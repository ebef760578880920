//! Tests the commands for scripts and coding assistants: `check --json` and `screenshot`.

use serde_json::{Value, json};
use std::fs;
use std::io::Cursor;
use std::path::Path;
use support::command::{create_temp_deck, run_synod, stdout_and_stderr};

/// Returns the exit code of `check --json`, and what it prints.
fn check(folder: &Path) -> (Option<i32>, Value) {
    let output = run_synod(folder, &["check", "--json"]);
    let report = serde_json::from_slice(&output.stdout).expect("it prints only JSON");
    (output.status.code(), report)
}

#[test]
fn a_fix_from_the_json_report_repairs_the_deck() {
    let folder = create_temp_deck();
    let file = folder.path().join("content/deck.toml");
    let line = "descripton = \"B\"";
    fs::write(&file, format!("title = \"A\"\r\n{line}\r\n")).expect("it can be written");

    let (code, report) = check(folder.path());
    assert_eq!(
        (code, &report["ok"]),
        (Some(1), &json!(false)),
        "{report:#}"
    );
    let error = &report["diagnostics"][0];
    assert_eq!(error["file"], "content/deck.toml");
    assert_eq!(
        error["start"],
        json!({ "line": 2, "column": 1 }),
        "{report:#}"
    );
    assert!(error["candidates"].to_string().contains("language"));

    let fix = &error["fix"];
    let [start, end] = ["start", "end"].map(|it| fix[it]["column"].as_u64().expect("a number"));
    let mut line: Vec<char> = line.chars().collect();
    let text = fix["text"].as_str().expect("it has a text");
    line.splice(start as usize - 1..end as usize - 1, text.chars());
    let line = String::from_iter(line);
    fs::write(&file, format!("title = \"A\"\n{line}\n")).expect("it can be written");

    let (code, report) = check(folder.path());
    assert_eq!(
        (code, &report["errors"]),
        (Some(0), &json!(0)),
        "{report:#}"
    );
    assert!(!folder.path().join("dist").exists());
}

#[test]
fn the_json_report_has_the_documented_fields_even_without_a_deck() {
    let folder = tempfile::tempdir().expect("a folder can be made");
    let (code, report) = check(folder.path());
    assert_eq!((code, &report["errors"]), (Some(3), &json!(1)));

    let rows = include_str!("../../docs/scripting.md").lines();
    let names = rows.filter_map(|row| row.strip_prefix("| ")?.split(" | ").next());
    let names = names.flat_map(|cell| cell.split('`').skip(1).step_by(2));
    let mut documented: Vec<&str> = names.filter(|it| !it.starts_with("synod")).collect();
    let objects = [&report, &report["diagnostics"][0]].map(Value::as_object);
    let mut printed: Vec<&String> = objects.iter().flatten().flat_map(|it| it.keys()).collect();
    documented.sort_unstable();
    printed.sort_unstable();
    assert_eq!(printed, documented);
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "needs a browser: tests/run")]
fn a_screenshot_shows_the_step_size_and_colours_that_were_asked_for() {
    let folder = tempfile::tempdir().expect("a folder can be made");
    assert!(run_synod(folder.path(), &["new", "deck"]).status.success());
    let deck = folder.path().join("deck");
    let take = |extra: &[&str]| {
        let output = run_synod(
            &deck,
            &[&["screenshot", "3", "--size", "390x700"], extra].concat(),
        );
        assert!(output.status.success(), "{:?}", stdout_and_stderr(&output));
        let file = fs::read(deck.join("slide-3.png")).expect("it has been written");
        let mut decoder = png::Decoder::new(Cursor::new(file));
        decoder.set_transformations(png::Transformations::EXPAND);
        let mut reader = decoder.read_info().expect("it is a PNG file");
        let mut pixels = vec![0; reader.output_buffer_size().expect("it is small")];
        let frame = reader.next_frame(&mut pixels).expect("it is complete");
        assert_eq!((frame.width, frame.height), (390, 700));
        pixels
    };

    let end = take(&[]);
    assert!(end != take(&["--sentence", "0"]));
    assert!(end[0] > 200 && take(&["--dark"])[0] < 50);
}

#[test]
fn a_screenshot_of_what_does_not_exist_is_refused() {
    let folder = create_temp_deck();
    fs::write(folder.path().join("photo.png"), "mine").expect("it can be written");
    for (arguments, expected) in [
        (&["9"][..], "the slides are numbered 0 to 1"),
        (&["1", "--sentence", "1"], "slide 1 has no sentence 1"),
        (&["1", "--size", "9x9"], "from 200 to 4096"),
        (&["1", "a.jpg"], "must end in `.png`"),
        (&["1", "photo.png"], "not a picture that Synod wrote"),
    ] {
        let output = run_synod(folder.path(), &[&["screenshot"], arguments].concat());
        let (_, error) = stdout_and_stderr(&output);
        assert!(
            !output.status.success() && error.contains(expected),
            "{error}"
        );
    }
}
