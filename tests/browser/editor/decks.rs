//! The watched decks that the tests of the editor share.

use support::browser::decks::file_url;
use support::browser::editor::Editor;
use support::browser::engine::Browser;
use support::watch_process::WatchProcess;

/// The header of the table, and a cover.
pub const COVER: &str = "page\tscene\ttitle\tsubtitle\tnotes\n1\t\t\t\t\n";

pub const PROTOCOL_FILE: &str = "protocols/ask.protocol";
/// A client asks for the value of a server, which can change it.
pub const PROTOCOL: &str = r#"role client
    answer = none  "has"
    asked = 0

    action ask by hand
        when asked = 0
        asked = 1
        send request() to servers
        say "{self} asks."

    on reply(v)
        answer = v
        say "{self} gets {v}."

role server
    value = apple or pear  "value"

    on request() from c
        send reply(value) to c
        say "{self} answers {c}."

    action change by hand
        when value = apple
        value = pear
        say "{self} changes its value."
"#;
pub const SCENES: &str = r#"[scene.free]
protocol = "ask"
cast = { client = 1, server = 1 }
drive = "auto"

# This one has a story.
[scene.told]
protocol = "ask"
cast = { client = 1, server = 1 }
drive = "auto"
story = [
  { say = "Look.", do = "client 1", until = "server 1 gets request" },
  { say = "Look.", until = "client 1 gets reply" },
]
"#;

/// Returns a table with a cover, and then a slide for each title and text.
pub fn make_table(slides: &[(&str, &str)]) -> String {
    let rows = slides.iter();
    let rows = rows.map(|(title, text)| format!("\t\t{title}\t{text}\t\n"));
    COVER.to_string() + &rows.collect::<String>()
}

/// Watches a deck with a cover, and then a slide for each title and text.
pub fn watch_text_deck(slides: &[(&str, &str)]) -> WatchProcess {
    WatchProcess::from_files(&[
        ("deck.toml", "title = \"A deck\"\n"),
        ("slides.tsv", &make_table(slides)),
    ])
}

/// Watches a deck with a cover, a slide that plays freely, one with a story, and one with a text.
pub fn watch_playing_deck() -> WatchProcess {
    let rows = "\tfree\tPlay\tClick.\t\n\ttold\tA story\tWatch.\tSpeak slowly.\n\t\tLast\tEnd\t\n";
    WatchProcess::from_files(&[
        ("deck.toml", "title = \"A deck\"\n"),
        ("slides.tsv", &format!("{COVER}{rows}")),
        ("scenes.toml", SCENES),
        (PROTOCOL_FILE, PROTOCOL),
    ])
}

/// Opens the editor at the slide with this position, from 1.
pub async fn open_editor<'a>(
    browser: &'a Browser,
    watched: &WatchProcess,
    slide: usize,
) -> Editor<'a> {
    let address = watched.page_url(&format!(".editor#{slide}"));
    browser.open(&address).await;
    Editor::attach(browser).await
}

/// Leaves the editor before its server ends, because it would report that.
pub async fn close_editor(editor: Editor<'_>, watched: &WatchProcess) {
    editor.assert_no_exceptions().await;
    let written = watched.folder.path().join("dist");
    editor.open(&file_url(&written, "overview.html")).await;
}

/// Waits until everything is saved, and returns a file of the deck.
pub async fn read_saved(editor: Editor<'_>, watched: &WatchProcess, name: &str) -> String {
    editor.wait_until_saved().await;
    watched.read_file(name)
}

/// Waits until everything is saved, and checks that a file contains a text.
pub async fn assert_saved(editor: Editor<'_>, watched: &WatchProcess, name: &str, text: &str) {
    let saved = read_saved(editor, watched, name).await;
    assert!(saved.contains(text), "{name} lacks {text:?}:\n{saved}");
}
