//! What `synod watch` does for the editor besides edits: searches, exports and previews.

use crate::commands::watch::read_status;
use crate::editor::requests::sample_files;
use serde_json::json;
use std::fs;
use support::command::create_temp_deck;
use support::watch_process::WatchProcess;

/// Returns the name and the contents of an export.
fn export(watched: &WatchProcess, format: &str) -> (String, String) {
    let response = watched.post_with_token(".export", format);
    let (head, body) = response.split_once("\r\n\r\n").expect("it has a body");
    let name = (head.lines()).find_map(|line| line.strip_prefix("x-synod-name: "));
    let name = name.unwrap_or_else(|| panic!("{response}"));
    (name.replace("%2D", "-").replace("%2E", "."), body.into())
}

fn wait_for_search(watched: &WatchProcess, state: &str) {
    watched.wait_until(state, |it| read_status(it)["search"]["is"] == state);
}

/// Requests a page as a browser does for a window (`document`), a frame or a script (`empty`).
fn fetch_as(watched: &WatchProcess, path: &str, destination: &str) -> String {
    let headers = format!("Host: localhost\r\nSec-Fetch-Dest: {destination}\r\n");
    watched.send_http(&format!("GET /{path}"), &headers, "")
}

#[test]
fn a_long_search_blocks_neither_typing_nor_a_draft_and_can_be_stopped() {
    let protocol = support::deck::paxos_without_searches();
    let search =
        "\nsearch every order of 3 clients, 3 proposers, 5 acceptors, 1 learner, tries 3\n";
    let watched = WatchProcess::from_files(&[
        ("deck.toml", "title = \"Slow deck\"\n"),
        ("slides.tsv", "title\tsubtitle\nOne\ta\n"),
        ("protocols/paxos.protocol", &(protocol.clone() + search)),
    ]);
    let set_author = |before: &str, text: &str| {
        let request =
            json!({ "do": "set_setting", "key": "author", "before": before, "text": text });
        let response = watched.send_request(&request);
        assert_eq!(response["type"], "saved", "{response}");
    };
    watched.wait_until("progress", |it| {
        read_status(it)["search"]["states"].as_u64() > Some(0)
    });
    set_author("", "Ada");
    assert_eq!(export(&watched, "zip").0, "slow-deck-website-draft.zip");
    assert_eq!(read_status(&watched)["search"]["is"], "running");

    watched.send_request(&json!({ "do": "search", "is_on": false }));
    wait_for_search(&watched, "stopped");
    set_author("Ada", "Grace");
    // The response to a request comes after the build of the edit before it.
    watched.send_request(&json!({ "do": "outline" }));
    assert_eq!(read_status(&watched)["search"]["is"], "stopped");
    let (name, page) = export(&watched, "single");
    assert_eq!(name, "slow-deck-slides-draft.html");
    assert!(page.contains("Grace"));

    watched.send_request(&json!({ "do": "search", "is_on": true }));
    wait_for_search(&watched, "running");
    watched.save_file("protocols/paxos.protocol", &protocol);
    wait_for_search(&watched, "done");
    assert_eq!(export(&watched, "zip").0, "slow-deck-website.zip");
}

#[test]
fn exports_have_different_names_and_only_the_copy_has_the_notes() {
    let mut files = sample_files();
    files[0].1 = "title = \"Two words\"\n";
    let watched = WatchProcess::from_files(&files);
    wait_for_search(&watched, "done");
    watched.send_request(&json!({ "do": "outline" }));

    let [website, single, copy] = ["zip", "single", "copy"].map(|it| export(&watched, it));
    assert_eq!(website.0, "two-words-website.zip");
    assert_eq!(single.0, "two-words-slides.html");
    assert_eq!(copy.0, "two-words-editable.zip");
    // The names of the files in an archive are not compressed.
    assert!(website.1.contains("one.html") && !website.1.contains("slides.csv"));
    assert!(copy.1.contains("content/slides.csv") && !copy.1.contains("one.html"));
    assert!(single.1.contains("A caption") && !single.1.contains("Wait."));

    let unknown = watched.post_with_token(".export", "docx");
    assert!(unknown.starts_with("HTTP/1.1 422"), "{unknown}");
}

#[test]
fn a_deck_with_its_own_scripts_is_edited_without_them() {
    let folder = create_temp_deck();
    let templates = folder.path().join("templates");
    fs::create_dir_all(templates.join("bundles")).expect("it is new");
    fs::create_dir_all(templates.join("style")).expect("it is new");
    let page = include_str!("../../templates/page.html").replace("</main>", "Own markup</main>");
    let style = include_str!("../../templates/style/slide.css").to_string() + "h1 { --own: 1 }";
    for (name, text) in [
        ("bundles/first.js", "window.ownScript = 1;"),
        ("page.html", &page),
        ("style/slide.css", &style),
    ] {
        fs::write(templates.join(name), text).expect("it can be written");
    }
    let watched = WatchProcess::start(folder, &[]);
    let own_parts = |page: &str| ["ownScript", "Own markup", "--own"].map(|it| page.contains(it));
    let listed = json!(["bundles/first.js", "page.html"]);
    assert_eq!(read_status(&watched)["own_templates"], listed);

    let page = fetch_as(&watched, "1.html", "document");
    assert_eq!(own_parts(&page), [true; 3]);
    assert!(page.contains(" data-editable") && !page.contains("data-token="));
    for destination in ["empty", "iframe", "object", "script"] {
        let response = fetch_as(&watched, ".editor", destination);
        assert!(response.starts_with("HTTP/1.1 403"), "{response}");
    }
    let editor = fetch_as(&watched, ".editor", "document");
    assert!(editor.contains("data-token=") && editor.contains("opener-policy: same-origin"));

    let preview = fetch_as(&watched, ".preview/1.html", "iframe");
    assert_eq!(own_parts(&preview), [false, false, true]);
    for name in ["1.html", "present.html", "print.html", "overview.html"] {
        let preview = fetch_as(&watched, &format!(".preview/{name}"), "iframe");
        assert!(preview.starts_with("HTTP/1.1 200"), "{name}");
        assert!(!preview.contains("ownScript") && !preview.contains("data-token="));
    }
    assert_eq!(own_parts(&export(&watched, "single").1), [true; 3]);
}

#[test]
fn published_pages_have_nothing_of_the_editor() {
    let watched = WatchProcess::from_files(&sample_files());
    wait_for_search(&watched, "done");
    let served = ["one.html", ".editor", ".edit.js"].map(|it| fetch_as(&watched, it, "document"));
    let marks = [
        ".editor",
        ".edit.js",
        ".preview/",
        "data-token",
        "X-Synod-Token",
        "synod-live",
        "ProseMirror",
    ];
    for mark in marks {
        assert!(served.iter().any(|it| it.contains(mark)), "{mark}");
    }

    let mut pages = vec![export(&watched, "single")];
    for entry in fs::read_dir(watched.folder.path().join("dist")).expect("it is there") {
        let path = entry.expect("it can be read").path();
        if path.is_file() {
            let text = String::from_utf8_lossy(&fs::read(&path).expect("it is there")).into_owned();
            pages.push((path.display().to_string(), text));
        }
    }
    assert!(pages.len() > 5);
    for (name, page) in pages {
        assert_eq!(marks.iter().find(|it| page.contains(**it)), None, "{name}");
    }
}
