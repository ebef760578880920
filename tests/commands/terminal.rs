//! Output to the terminal contains our own colours, but no escape sequences from untrusted text.

use diagnostic::{Diagnostics, report};
use std::fs;
use support::command::{create_temp_deck, run_synod, stdout_and_stderr, synod_command};
use support::deck::{HEADER, make_inputs};

/// Clears the screen, renames the window, moves the cursor back, and reverses the direction of
/// text.
const ESCAPE_SEQUENCES: &str = "\u{1b}[2J\u{1b}]0;owned\u{7}\u{8}\u{9b}5n\u{202e}";

/// Checks that, apart from colours, the text contains nothing that a terminal would act on.
fn assert_no_control_sequences(text: &str) {
    let mut plain = String::new();
    let mut rest = text;
    while let Some((before, after)) = rest.split_once("\u{1b}[") {
        let end = after.find(|letter: char| !letter.is_ascii_digit() && letter != ';');
        let end = end.expect("a colour ends");
        assert_eq!(&after[end..=end], "m", "only colours are escapes: {text:?}");
        plain += before;
        rest = &after[end + 1..];
    }
    plain += rest;
    let is_obeyed = |letter: char| letter.is_control() && letter != '\n' || letter == '\u{202e}';
    assert!(!plain.contains(is_obeyed), "{plain:?}");
}

#[test]
fn diagnostics_escape_control_characters() {
    let toml = "\\u001b[2J\\u009b5n\\u202e";
    let table = format!(
        "{HEADER}0{ESCAPE_SEQUENCES}\t{ESCAPE_SEQUENCES}\t<b>{ESCAPE_SEQUENCES}\t{ESCAPE_SEQUENCES}\t{ESCAPE_SEQUENCES}\t1\t0\n"
    );
    let scenes = format!(
        "[scene.\"{toml}\"]\nslides = [7]\nprotocol = \"{toml}\"\ncast = {{ \"{toml}\" = 1 }}\n\
         demo = [\"{toml} 1\"]\n\"{toml}\" = 1\n"
    );
    let mut deck = make_inputs(table.as_bytes(), &scenes);
    deck.content.name = format!("content{ESCAPE_SEQUENCES}");
    let settings = format!("titel = \"{toml}\"\ntheme = \"{toml}\"\nlanguage = \"{toml}\"\n");
    for (path, text) in [
        ("deck.toml".to_string(), settings),
        (
            format!("protocols/{ESCAPE_SEQUENCES}.protocol"),
            format!("role {ESCAPE_SEQUENCES}\n    say \"{ESCAPE_SEQUENCES}\"\n"),
        ),
    ] {
        deck.content.files.insert(path, text.into_bytes());
    }
    for (path, text) in [
        (format!("{ESCAPE_SEQUENCES}.html"), String::new()),
        (
            "page.html".to_string(),
            format!("{{{{ slide.{ESCAPE_SEQUENCES} }}}}"),
        ),
        (
            "bundles/reader.js".to_string(),
            format!("let {ESCAPE_SEQUENCES} = '<!--';"),
        ),
    ] {
        deck.templates.files.insert(path, text.into_bytes());
    }
    let mut found = Diagnostics::new();
    synod::site::build(
        &deck,
        &mut |_| std::ops::ControlFlow::Continue(()),
        &mut found,
    );
    assert!(found.len() > 12, "{found:?}");
    assert_no_control_sequences(&report::render(&found));
}

#[test]
fn carets_stay_aligned_after_escaped_characters() {
    let table =
        format!("{HEADER}0\tA\u{9b}\u{1b}\tone \u{202e}\u{9b} <svg>two</svg>\t1\t0\t1\t0\n");
    let (_, messages) = support::deck::try_build(&make_inputs(table.as_bytes(), ""));
    let lines: Vec<&str> = messages.lines().collect();
    let at = lines
        .iter()
        .position(|line| line.contains("`<svg>`"))
        .expect("it is told");
    let (text, carets) = (lines[at + 3], lines[at + 4]);
    let column = |line: &str, what: char| line.chars().position(|letter| letter == what);
    assert_eq!(column(text, '<'), column(carets, '^'), "{messages}");
    assert!(carets.ends_with("^^^^^"), "{messages}");
}

#[cfg(unix)]
#[test]
fn printed_file_names_escape_control_characters() {
    let folder = create_temp_deck();
    let evil = format!("evil{ESCAPE_SEQUENCES}");
    for arguments in [
        &["build", "-v", "--out", &evil][..],
        &["build", "-v", "--out", &evil],
        &["zip", &format!("{evil}.zip")],
        &["check", "--content", &evil],
        &["new", &evil],
    ] {
        let mut told = synod_command(folder.path(), arguments);
        let output = told
            .env("CLICOLOR_FORCE", "1")
            .output()
            .expect("synod starts");
        let (out, err) = stdout_and_stderr(&output);
        assert!(
            out.contains("evil") || err.contains("evil"),
            "{arguments:?}: {out}{err}"
        );
        assert_no_control_sequences(&out);
        assert_no_control_sequences(&err);
    }
    fs::write(
        folder
            .path()
            .join(&evil)
            .join(format!("foreign{ESCAPE_SEQUENCES}")),
        "",
    )
    .expect("written");
    let output = run_synod(folder.path(), &["build", "--out", &evil]);
    assert_no_control_sequences(&stdout_and_stderr(&output).0);
}
