//! An author changes a protocol in the tab beside the picture.

use crate::editor::decks::{close_editor, open_editor, read_saved};
use support::browser::editor::CODE;
use support::browser::engine::Browser;
use support::watch_process::WatchProcess;

/// The comment has a character of two UTF-16 units, which shifts all offsets after it.
const PROTOCOL: &str = "# 🙂
role node
    votes = 0
    action vote by hand
        when votes = 0
        votes = 1
        say \"{self} votes.\"
";
const LINES: &str =
    "[...document.querySelectorAll('.cm-line')].map((it) => it.textContent).join('\\n')";

/// Words get their colours, an error is underlined, and Tab completes a word, but Enter does not.
pub async fn highlights_diagnostics_and_completions(browser: &mut Browser) {
    let watched = WatchProcess::from_files(&[
        ("deck.toml", "title = \"A deck\"\n"),
        ("slides.tsv", "scene\ttitle\tsubtitle\none\tA\tB\n"),
        (
            "scenes.toml",
            "[scene.one]\nprotocol = \"vote\"\ncast = { node = 1 }\n",
        ),
        ("protocols/vote.protocol", PROTOCOL),
    ]);
    let editor = open_editor(browser, &watched, 1).await;
    let wait_for_word = async |class: &str, word: &str| {
        let all = format!("[...document.querySelectorAll('.code .{class}')]");
        let is_there = format!("{all}.some((it) => it.textContent === '{word}')");
        editor.wait_for(&is_there).await;
    };
    editor.click_control("Protocol").await;
    wait_for_word("comment", "# 🙂").await;
    wait_for_word("type", "node").await;

    editor.focus_end(CODE).await;
    for (key, expected) in [("Enter", "invar\n"), ("Tab", "invariant")] {
        editor.type_text("invar").await;
        wait_for_word("cm-lintRange-error", "invar").await;
        wait_for_word("cm-completionLabel", "invariant").await;
        // CodeMirror ignores keys just after the list has opened, by this clock.
        let skip = "((now) => (Date.now = () => now() + 100, true))(Date.now)";
        editor.eval(skip).await;
        editor.press(key).await;
        assert_eq!(editor.eval(LINES).await, format!("{PROTOCOL}{expected}"));
        editor
            .press(&vec!["Backspace"; expected.len()].join(" "))
            .await;
    }
    let saved = read_saved(editor, &watched, "protocols/vote.protocol").await;
    assert_eq!(saved, PROTOCOL);
    close_editor(editor, &watched).await;
}
