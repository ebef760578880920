//! Edits decks through the requests of the editor, in `synod watch` and in memory.

use diagnostic::{Diagnostics, report};
use editor::Workspace;
use serde_json::{Value, json};
use simulation::rng::SeededRng;
use std::collections::BTreeSet;
use std::fs;
use std::ops::ControlFlow;
use std::path::Path;
use support::command::create_temp_deck;
use support::deck::make_inputs;
use support::suite::quick_or_full;
use support::watch_process::WatchProcess;
use synod::site::{self, Inputs};

/// Returns the response of a workspace whose files are only in memory.
pub fn respond(workspace: &mut Workspace, request: &Value) -> Value {
    let (response, _) = workspace.handle_request(request.to_string().as_bytes(), &mut |_| Ok(()));
    json!(response)
}

/// Returns the message of the first problem in a rejection.
#[track_caller]
pub fn first_problem(response: &Value) -> &str {
    let message = response["error"]["problems"][0]["message"].as_str();
    message.unwrap_or_else(|| panic!("not rejected: {response}"))
}

/// A deck with every kind of text, in files as people save them.
pub fn sample_files() -> Vec<(&'static str, &'static str)> {
    vec![
        (
            "deck.toml",
            "title = 'It\"s a deck' # a comment\r\ndescription = \"About it\"\r\n",
        ),
        (
            "slides.csv",
            "\u{feff}title;subtitle;scene;notes\r\n\"One; two\";\"Say \"\"no\"\"\";;\r\n\
             A scene;A caption;one;Wait.\r\n",
        ),
        (
            "scenes.toml",
            "# The first\n[scene.one]\nprotocol = \"ask\" # this one\n\
             cast = { client = 2, server = 1 }\n\
             story = [\n  { say = 'Client 1 *asks*.', do = \"client 1\" }, # why\n]\n",
        ),
        (
            "protocols/ask.protocol",
            "role client\n    action ask by hand\n        send ask() to servers\n        \
             say \"{self} asks.\"\n\nrole server\n    state = idle or busy \"state\"\n    \
             on ask()\n        state = busy\n\n\
             search every order of 1 client, 1 server, clicks 2\n",
        ),
        (
            "translations/de.tsv",
            "text\ttranslation\nA caption\tEine Zeile\nA scene\t\n",
        ),
    ]
}

#[test]
fn a_text_is_changed_where_it_is_written_and_nothing_else() {
    let watched = WatchProcess::from_files(&sample_files());
    for (page, label, text, file, old, new) in [
        (
            "index.html",
            "title",
            "1; \"2\"",
            "slides.csv",
            "\"One; two\"",
            "\"1; \"\"2\"\"\"",
        ),
        (
            "one.html",
            "text",
            "Other",
            "slides.csv",
            "A caption",
            "Other",
        ),
        (
            "one.html",
            "notes",
            "a\nb",
            "slides.csv",
            "Wait.",
            "\"a\r\nb\"",
        ),
        (
            "one.html",
            "sentence 1",
            "It's",
            "scenes.toml",
            "'Client 1 *asks*.'",
            "\"It's\"",
        ),
        (
            "one.html",
            "title of the deck",
            "Deck",
            "deck.toml",
            "'It\"s a deck'",
            "'Deck'",
        ),
        (
            "one.html",
            "value",
            "free",
            "protocols/ask.protocol",
            "idle",
            "free",
        ),
        (
            "one.html",
            "protocol",
            "{self} \"asks\"",
            "protocols/ask.protocol",
            "{self} asks.",
            "{self} ”asks”",
        ),
        (
            "de/one.html",
            "title: A scene",
            "Ein Bild",
            "translations/de.tsv",
            "scene\t",
            "scene\tEin Bild",
        ),
        (
            "one.html",
            "name of a client",
            "buyer",
            "deck.toml",
            "it\"\r\n",
            "it\"\r\n\r\n[role.client]\r\nname = \"buyer\"\r\n",
        ),
        (
            "one.html",
            "name of client 2",
            "Eve",
            "deck.toml",
            "name = \"buyer\"\r\n",
            "name = \"buyer\"\r\nnames = [\"buyer 1\", \"Eve\"]\r\n",
        ),
    ] {
        let mut expected = watched.read_files();
        let before = String::from_utf8(expected[file].clone()).expect("it is text");
        let after = before.replacen(old, new, 1);
        assert_ne!(before, after, "{file} has no {old}");
        expected.insert(file.to_string(), after.into_bytes());

        let response = watched.set_text_by_label(page, label, text);
        assert!(response["saved"].is_string(), "{label}: {response}");
        let now = watched.read_files();
        assert_eq!(
            String::from_utf8_lossy(&now[file]),
            String::from_utf8_lossy(&expected[file]),
            "{label}"
        );
        assert!(now == expected, "{label}: other files have changed");
    }
}

#[test]
fn random_texts_on_disk_are_undone_one_at_a_time() {
    let watched = WatchProcess::from_files(&sample_files());
    let mut chance = SeededRng::new([1; 4]);
    let mut pick = |n: usize| chance.next_below(n as u32) as usize;
    let words = [
        "a", "\"", "'", "\\", ";", "\n", "é", "**b**", "- ", "[x]", "{self}", "$",
    ];
    let pages = ["index.html", "one.html", "de/one.html", "de/index.html"];

    let mut versions = vec![watched.read_files()];
    for _ in 0..quick_or_full(10, 400) {
        let page = pages[pick(pages.len())];
        let texts = watched.list_fields(page);
        let text: String = (0..1 + pick(5)).map(|_| words[pick(words.len())]).collect();
        let response = watched.set_text(page, &texts[pick(texts.len())], &text);
        if response["saved"].is_string() && watched.read_files() != versions[versions.len() - 1] {
            versions.push(watched.read_files());
        }
        assert!(
            watched.read_files() == versions[versions.len() - 1],
            "{response}"
        );
    }
    assert!(versions.len() > 5, "nearly nothing could be changed");

    while versions.len() > 1 {
        versions.pop();
        let response = watched.send_request(&json!({ "do": "undo" }));
        assert!(response["undone"].is_string(), "{response}");
        assert!(
            watched.read_files() == versions[versions.len() - 1],
            "{response}"
        );
    }
}

#[test]
fn nobody_else_can_change_a_deck() {
    let watched = WatchProcess::start(create_temp_deck(), &[]);
    let host = format!("Host: localhost:{}\r\n", watched.port);
    let token = watched
        .fetch_token("1.html", &host)
        .expect("it can be edited");
    let before = watched.read_files();

    let undo =
        json!({ "do": "change_slide", "row": 0, "name": "A", "action": "remove" }).to_string();
    let right = format!("{host}X-Synod-Token: {token}\r\n");
    for (headers, status) in [
        (host.clone(), "403"),
        (format!("{host}X-Synod-Token: \r\n"), "403"),
        (
            format!("{host}X-Synod-Token: {}\r\n", "0".repeat(32)),
            "403",
        ),
        (right.replace("localhost", "example.org"), "421"),
    ] {
        let response = watched.send_http("POST /.edit", &headers, &undo);
        assert!(
            response.starts_with(&format!("HTTP/1.1 {status}")),
            "{response}"
        );
    }
    // Another website cannot send the header, because the server does not allow it.
    let request = watched.send_http(
        "OPTIONS /.edit",
        &format!("{host}Origin: http://example.org\r\n"),
        "",
    );
    assert!(
        !request.to_lowercase().contains("access-control"),
        "{request}"
    );
    let export = watched.send_http("POST /.export", &host, "copy");
    assert!(export.starts_with("HTTP/1.1 403"), "{export}");
    assert!(watched.read_files() == before);

    // Pages in frames and those for an audience cannot be edited.
    let frame = format!("{host}Sec-Fetch-Dest: iframe\r\n");
    assert_eq!(watched.fetch_token("1.html", &frame), None);
    assert_eq!(watched.fetch_token("present.html", &host), None);
}

#[test]
fn no_text_gets_lost() {
    let watched = WatchProcess::from_files(&sample_files());
    let texts = watched.list_fields("one.html");
    let caption = texts
        .iter()
        .find(|item| item["label"] == "text")
        .expect("it has one");

    // Somebody else has changed the same text.
    let table = fs::read_to_string(watched.content_path("slides.csv")).expect("it is there");
    watched.save_file("slides.csv", &table.replace("A caption", "Theirs"));
    let response = watched.set_text("one.html", caption, "Mine");
    assert_eq!(
        response["error"],
        json!({ "kind": "conflict", "current": "Theirs", "merged": "Mine", "merged_with_other": "Theirs", "needs_choice": true })
    );

    // Another row above it makes no difference.
    let longer = table.replacen("A scene", "New;;;\r\nA scene", 1);
    watched.save_file("slides.csv", &longer);
    let response = watched.set_text("one.html", caption, "Mine");
    assert!(response["saved"].is_string(), "{response}");
    let now = fs::read_to_string(watched.content_path("slides.csv")).expect("it is there");
    assert_eq!(now, longer.replace("A caption", "Mine"));

    // A text with an error is not written.
    let response = watched.set_text_by_label("one.html", "text", "A [link](nowhere.pdf)");
    assert!(
        response["error"]["problems"][0]["file"].is_string(),
        "{response}"
    );

    // A spreadsheet program has the table open.
    watched.save_file(".~lock.slides.csv#", "");
    let response = watched.set_text_by_label("one.html", "text", "Again");
    let why = first_problem(&response);
    assert!(why.contains("LibreOffice"), "{response}");
    fs::remove_file(watched.content_path(".~lock.slides.csv#")).expect("it is there");
    assert_eq!(
        fs::read_to_string(watched.content_path("slides.csv")).ok(),
        Some(now)
    );
}

#[cfg(unix)]
#[test]
fn nothing_is_written_through_a_link_that_leads_elsewhere() {
    use std::os::unix::fs::symlink;
    let watched = WatchProcess::from_files(&sample_files());
    let (own, shared) = (
        watched.content_path("slides.csv"),
        watched.folder.path().join("shared.csv"),
    );
    fs::rename(&own, &shared).expect("it can be moved");
    symlink(&shared, &own).expect("it can be linked");
    let before = fs::read(&shared).expect("it is there");

    let response = watched.set_text_by_label("one.html", "text", "Elsewhere");
    let why = first_problem(&response);
    assert!(why.contains("outside this deck"), "{response}");
    assert_eq!(fs::read(&shared).ok(), Some(before));
    assert!(Path::new(&own).is_symlink());
}

#[test]
fn slides_are_moved_copied_hidden_removed_and_added() {
    let watched = WatchProcess::from_files(&sample_files());
    let names = || {
        let response = watched.send_request(&json!({ "do": "slides" }));
        let slides = response["slides"]
            .as_array()
            .expect("it lists them")
            .clone();
        let name = |slide: &Value| format!("{} {}", slide["name"], slide["hidden"]);
        slides.iter().map(name).collect::<Vec<String>>().join(", ")
    };
    let (one, two) = ("\"One; two\"", "\"A scene\"");
    for (row, name, act, expected) in [
        (
            1,
            "A scene",
            json!({ "move": 0 }),
            format!("{two} false, {one} false"),
        ),
        (
            0,
            "A scene",
            json!("copy"),
            format!("{two} false, {two} false, {one} false"),
        ),
        (
            0,
            "A scene",
            json!({ "hide": true }),
            format!("{two} true, {two} false, {one} false"),
        ),
        (
            2,
            "One; two",
            json!("remove"),
            format!("{two} true, {two} false"),
        ),
        (
            1,
            "A scene",
            json!("add"),
            format!("{two} true, {two} false, \"New slide\" false"),
        ),
        (
            2,
            "New slide",
            json!({ "take": { "lesson": "clocks", "row": 1 } }),
            String::new(),
        ),
    ] {
        let request = json!({ "do": "change_slide", "row": row, "name": name, "action": act });
        let response = watched.send_request(&request);
        assert!(response["saved"].is_string(), "{act}: {response}");
        let now = names();
        assert!(expected.is_empty() || now == expected, "{act}: {now}");
    }
    // The copy has a scene of its own, and the slide of a lesson has brought its protocol.
    let files = watched.read_files();
    let scenes = String::from_utf8_lossy(&files["scenes.toml"]).into_owned();
    assert!(scenes.contains("[scene.one-2]"), "{scenes}");
    assert!(
        files
            .keys()
            .filter(|name| name.ends_with(".protocol"))
            .count()
            > 1
    );
}

#[test]
fn a_run_becomes_the_story_of_its_slide() {
    let watched = WatchProcess::from_files(&sample_files());
    let page = watched.send_http("GET /.preview/one.html?record", "Host: localhost\r\n", "");
    let scene = page.split("id=\"scene\">").nth(1).expect("it has a scene");
    let scene = scene.split("</script>").next().unwrap_or_default();
    assert!(
        scene.contains("\"program\"") && !scene.contains("\"told\""),
        "{scene}"
    );

    // The author has clicked client 2, then client 1, and has stopped twice.
    let sentences = json!([
        { "time_ms": 3000, "say": "Eve asks." }, { "time_ms": 9000, "say": "\"Me, too!\"" },
    ]);
    for (sentences, expected) in [
        (
            sentences,
            [
                "say = \"Eve asks.\", do = \"client 2",
                "say = '\"Me, too!\"', do = \"client 1",
            ],
        ),
        // Without sentences, the protocol narrates the run.
        (json!([]), ["client 2 asks.", "client 1 asks."]),
    ] {
        let run = "#run=0/1a1.4000a0/9000";
        let request =
            json!({ "do": "record_story", "page": "one.html", "run": run, "sentences": sentences });
        let response = watched.send_request(&request);
        assert!(response["saved"].is_string(), "{response}");
        let scenes = fs::read_to_string(watched.content_path("scenes.toml")).expect("it is there");
        for part in expected {
            assert!(
                scenes.to_lowercase().contains(&part.to_lowercase()),
                "{scenes}"
            );
        }
        assert!(scenes.contains("protocol = \"ask\" # this one"), "{scenes}");
    }
}

#[test]
fn an_image_is_stored_under_a_plain_name() {
    let watched = WatchProcess::from_files(&sample_files());
    let before = watched.read_files();
    let image = "PHN2ZyB4bWxucz0iaHR0cDovL3d3dy53My5vcmcvMjAwMC9zdmciIHZpZXdCb3g9IjAgMCA5IDkiLz4=";
    let dropped = json!({ "do": "add_image", "name": "My photo (1).SVG", "data": image });
    let response = watched.send_request(&dropped);
    assert_eq!(response["saved"], "my-photo-1.svg", "{response}");

    let mut files = watched.read_files();
    let stored = files.remove("my-photo-1.svg").expect("it is there");
    assert!(stored.starts_with(b"<svg") && files == before);
    let shown = watched.send_request(&json!({ "do": "image", "file": "my-photo-1.svg" }));
    assert_eq!(shown["url"], format!("data:image/svg+xml;base64,{image}"));
    let no_image = watched.send_request(&json!({ "do": "image", "file": "deck.toml" }));
    assert_eq!(
        no_image,
        json!({ "type": "image", "url": null, "diagram": null })
    );
    watched.send_request(&json!({ "do": "undo" }));
    assert!(watched.read_files() == before, "the image goes, too");

    for name in ["slides.tsv", "a.sh", "png", "a./../b"] {
        let dropped = json!({ "do": "add_image", "name": name, "data": image });
        let response = watched.send_request(&dropped);
        assert!(
            first_problem(&response).contains("this file type"),
            "{response}"
        );
    }
    assert!(watched.read_files() == before);
}

#[test]
fn a_slide_brings_its_protocol_into_a_deck_that_has_none() {
    let watched = WatchProcess::start(create_temp_deck(), &[]);
    let act = json!({ "take": { "lesson": "clocks", "row": 1 } });
    let request = json!({ "do": "change_slide", "row": 0, "name": "A", "action": act });
    let response = watched.send_request(&request);
    assert!(response["saved"].is_string(), "{response}");
    assert_eq!(
        fs::read_dir(watched.content_path("protocols"))
            .expect("it is there")
            .count(),
        1
    );
}

#[test]
fn a_request_waits_for_a_file_that_another_program_is_writing() {
    use std::time::{Duration, Instant};

    let watched = WatchProcess::from_files(&sample_files());
    let host = format!("Host: 127.0.0.1:{}\r\n", watched.port);
    let token = watched
        .fetch_token("index.html", &host)
        .expect("it can be edited");
    let headers = format!("{host}X-Synod-Token: {token}\r\n");
    let request = json!({ "do": "texts", "page": "one.html" }).to_string();
    let path = watched.content_path("slides.csv");
    let slides = fs::read(&path).expect("it is there");

    // If a busy machine pauses in the middle of the save, the empty file rightly counts.
    loop {
        let started = Instant::now();
        fs::write(&path, "").expect("it can be written");
        let (response, duration) = std::thread::scope(|scope| {
            let writer = scope.spawn(|| {
                std::thread::sleep(Duration::from_millis(60));
                fs::write(&path, &slides).expect("it can be written");
                started.elapsed()
            });
            let response = watched.send_http("POST /.edit", &headers, &request);
            (response, writer.join().expect("it ends"))
        });
        if duration < Duration::from_millis(200) {
            return assert!(response.contains("\"type\":\"texts\""), "{response}");
        }
        watched.list_fields("one.html");
    }
}

#[test]
fn the_sentences_of_a_story_can_be_reordered_if_they_stay_true() {
    let watched = WatchProcess::from_files(&sample_files());
    let story = json!([
        { "say": "Client 1 *asks*.", "does": ["client 1"], "until": [] },
        { "say": "So does client 2.", "does": ["client 2"], "until": ["rest"] },
    ]);
    let request = json!({
        "do": "set_story", "page": "one.html", "before": sample_story(), "story": story,
    });
    let response = watched.send_request(&request);
    assert!(response["saved"].is_string(), "{response}");
    // The story is no longer the one from which this request started.
    assert_eq!(watched.send_request(&request)["error"]["kind"], "conflict");
    let scenes = fs::read_to_string(watched.content_path("scenes.toml")).expect("it is there");
    assert!(
        scenes.contains("{ say = 'Client 1 *asks*.', do = \"client 1\" }"),
        "{scenes}"
    );

    let listed = watched.send_request(&json!({ "do": "story", "page": "one.html" }));
    assert_eq!(listed["story"][1]["happens"][0], "Client 2 asks.");

    let wrong = json!([{ "say": "Wrong.", "does": [], "until": ["client 1 gets ask"] }]);
    let response = watched.send_request(
        &json!({ "do": "set_story", "page": "one.html", "before": story, "story": wrong }),
    );
    assert!(
        response["error"]["problems"][0]["file"].is_string(),
        "{response}"
    );
    assert_eq!(
        fs::read_to_string(watched.content_path("scenes.toml")).ok(),
        Some(scenes)
    );
}

#[test]
fn selected_values_become_a_claim() {
    let watched = WatchProcess::from_files(&sample_files());
    let readings = |run: &str, meaning: &str, values: &[(&str, &str)]| {
        let request = json!({
            "do": "conditions", "page": "one.html", "run": run, "purpose": meaning,
            "values": values,
        });
        let response = watched.send_request(&request);
        let readings = response["conditions"].as_array();
        readings.unwrap_or_else(|| panic!("{response}")).clone()
    };

    // There is only one server, so there is only one way to say it.
    let server = [("server 1", "state")];
    assert_eq!(
        readings("", "goal", &server)[0]["description"],
        "server 1 has state idle"
    );
    let busy = readings("#run=0/1a1/9000", "goal", &server);
    let expected = json!([{
        "description": "server 1 has state busy",
        "say": "server 1 has state busy",
        "expression": "server(1).state = busy",
        "negation": "server(1).state != busy",
    }]);
    assert_eq!(json!(busy[..1]), expected);
    assert_eq!(readings("", "never", &[("nobody 1", "state")]).len(), 0);

    let meant =
        json!({ "do": "add_claim", "page": "one.html", "condition": busy[0], "purpose": "goal" });
    let response = watched.send_request(&meant);
    assert!(response["saved"].is_string(), "{response}");
    let protocol = fs::read_to_string(watched.content_path("protocols/ask.protocol"));
    let claim = "\n\ngoal once_server_1_state_busy\n    server(1).state = busy\n    \
                 say \"Server 1 has state busy.\"\n";
    assert!(protocol.expect("it is there").ends_with(claim));
}

/// A run that breaks a claim becomes the story of a new slide.
#[test]
fn a_counterexample_becomes_a_slide() {
    let protocol = "role client  outside
    left = 1

    action ask by hand
        when left > 0
        left = left - 1
        send request() to servers

role server
    got = 0  \"got\"

    on request() from c
        got = got + 1

invariant quiet
    all s in servers: s.got = 0

search every order of 1 client, 1 server
";
    let scene = "[scene.one]\nprotocol = \"ask\"\ncast = { client = 2, server = 1 }\n";
    let mut deck = make_inputs(b"scene\ttitle\tsubtitle\none\tFirst\t\n\tLast\t\n", scene);
    let file = ("protocols/ask.protocol".to_string(), protocol.into());
    deck.content.files.extend([file]);

    let mut mistakes = Diagnostics::new();
    site::build(&deck, &mut |_| ControlFlow::Continue(()), &mut mistakes);
    let found = mistakes.iter().find_map(|mistake| mistake.scene.clone());
    let found = found.unwrap_or_else(|| panic!("{}", report::render(&mistakes)));
    let mut workspace = Workspace::new(&[]);
    workspace.set_inputs(deck);
    let request = json!({ "do": "add_counterexample", "page": "index.html", "scene": found });
    let response = respond(&mut workspace, &request);
    assert!(response["saved"].is_string(), "{response}");

    let files = &workspace.inputs().content.files;
    let text = |name: &str| String::from_utf8_lossy(&files[name]).into_owned();
    assert_eq!(
        text("slides.tsv"),
        "scene\ttitle\tsubtitle\none\tFirst\t\nquiet\tHow “quiet” breaks\t\n\tLast\t\n"
    );
    let expected = format!(
        "{scene}
[scene.quiet]
protocol = \"ask\"
cast = {{ client = 1, server = 1 }}
story = [
  {{ say = \"Client acts: ask.\", do = \"client 1\" }},
  {{ say = \"Server gets request() from client.\", until = \"quiet\" }},
]
"
    );
    assert_eq!(text("scenes.toml"), expected);
}

/// A workspace with the deck of [`sample_files`].
fn sample_workspace() -> Workspace {
    make_workspace(&sample_files())
}

/// Returns a workspace with these files in memory.
pub fn make_workspace(files: &[(&str, &str)]) -> Workspace {
    let mut deck = Inputs::default();
    deck.content.files = (files.iter())
        .map(|&(name, text)| (name.into(), text.into()))
        .collect();
    let mut workspace = Workspace::new(&[]);
    workspace.set_inputs(deck);
    workspace
}

/// Returns an edit of any kind. It may well be impossible, or break the deck.
fn random_edit(workspace: &mut Workspace, chance: &mut SeededRng) -> Value {
    let mut pick = |n: usize| chance.next_below(n as u32) as usize;
    let mut request = match pick(6) {
        0 => add_drawing_request(3 * pick(3)),
        kind @ (4 | 5) => {
            let slides =
                respond(workspace, &json!({ "do": "outline" }))["outline"]["slides"].take();
            let slide = &slides[pick(slides.as_array().map_or(0, Vec::len))];
            let column = ["title", "subtitle", "notes", "more"][pick(4)];
            let before = slide["cells"][column].as_str().unwrap_or_default();
            let from = ["starter", "protocol", "still", "nowhere"][pick(4)];
            json!({
                "do": if kind == 4 { "set_cell" } else { "set_animation" }, "slide": slide["id"],
                "column": column, "before": before, "text": format!("{before};\"a"),
                "from": from, "starter": "ring", "name": "ask",
            })
        }
        1 => {
            let slides = respond(workspace, &json!({ "do": "slides" }))["slides"].clone();
            let count = slides.as_array().map_or(0, Vec::len);
            let slide = &slides[pick(count)];
            let (to, hide) = (
                json!({ "move": pick(count) }),
                json!({ "hide": pick(2) == 0 }),
            );
            let action = [json!("copy"), json!("add"), json!("remove"), to, hide][pick(5)].clone();
            json!({
                "do": "change_slide", "row": slide["row"], "name": slide["name"], "action": action,
            })
        }
        2 => {
            let page = ["index.html", "one.html", "de/index.html"][pick(3)];
            let texts = respond(workspace, &json!({ "do": "texts", "page": page }));
            let texts = texts["texts"].as_array().expect("the deck has no errors");
            let field = &texts[pick(texts.len())];
            let words = ["a", "\"", "'", ";", "\n", "é", "**b**", "[x](y.html)", "$"];
            let text: String = (0..1 + pick(3)).map(|_| words[pick(words.len())]).collect();
            return json!({
                "do": "set_text", "page": page,
                "location": field["location"], "before": field["source"], "text": text,
            });
        }
        _ => {
            let mut requests = sample_edit_requests();
            requests.swap_remove(pick(requests.len()))
        }
    };
    request["page"] = "one.html".into();
    request
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn undoing_any_edits_restores_every_byte_and_redoing_restores_the_edits() {
    let mut saved_kinds = BTreeSet::new();
    for seed in 1..=quick_or_full(12, 200) as u32 {
        let mut chance = SeededRng::new([seed, 0x9e37_79b9, seed.wrapping_mul(0x85eb_ca6b), 7]);
        let mut workspace = sample_workspace();
        let files = |workspace: &Workspace| workspace.inputs().content.files.clone();

        // `versions[current]` is the deck; those after it can be redone.
        let (mut versions, mut current) = (vec![files(&workspace)], 0);
        for _ in 0..25 {
            let request = match chance.next_below(8) {
                0 => json!({ "do": "undo" }),
                1 => json!({ "do": "redo" }),
                _ => random_edit(&mut workspace, &mut chance),
            };
            let response = respond(&mut workspace, &request);
            match response["type"].as_str() {
                Some("undo") => current -= 1,
                Some("redo") => current += 1,
                Some("saved") if files(&workspace) != versions[current] => {
                    current += 1;
                    versions.truncate(current);
                    versions.push(files(&workspace));
                    saved_kinds.insert(request["do"].to_string());
                }
                _ => {}
            }
            let is_expected = files(&workspace) == versions[current];
            assert!(is_expected, "seed {seed}: {request}: {response}");
        }

        let undos = (0..current).rev().map(|version| ("undo", version));
        let redos = (1..versions.len()).map(|version| ("redo", version));
        for (name, version) in undos.chain(redos) {
            let response = respond(&mut workspace, &json!({ "do": name }));
            let is_expected = files(&workspace) == versions[version];
            assert!(is_expected, "seed {seed}: {name} to {version}: {response}");
        }
        let response = respond(&mut workspace, &json!({ "do": "redo" }));
        assert_eq!(first_problem(&response), "there is nothing to redo");
    }
    assert!(saved_kinds.len() >= 8, "only {saved_kinds:?} were saved");
}

#[test]
fn a_problem_names_its_file_its_line_and_its_slide() {
    let mut workspace = sample_workspace();
    let texts = respond(
        &mut workspace,
        &json!({ "do": "texts", "page": "one.html" }),
    );
    let caption = &texts["texts"][3];
    let (file, code) = sample_files()[3];
    let story = json!([{ "say": "A.", "does": ["clint 1"], "until": [] }]);
    for (request, file, line, word) in [
        (
            json!({
                "do": "set_text", "page": "one.html", "location": caption["location"],
                "before": caption["source"], "text": "A [link](nowhere.pdf)",
            }),
            "slides.csv",
            3,
            None,
        ),
        (
            json!({
                "do": "set_story", "page": "one.html", "before": sample_story(), "story": story,
            }),
            "scenes.toml",
            6,
            None,
        ),
        (
            json!({
                "do": "save_file", "file": file, "before": code,
                "text": code.replace("to servers", "to servrs"),
            }),
            file,
            3,
            Some("servers"),
        ),
    ] {
        let response = respond(&mut workspace, &request);
        let problem = &response["error"]["problems"][0];
        assert_eq!(problem["file"], file, "{response}");
        assert_eq!(problem["line"], line, "{response}");
        let slide = json!({ "page": "one.html", "name": "A scene" });
        assert_eq!(problem["slide"], slide, "{response}");
        assert!(problem["remedy"].is_string(), "{response}");
        if let Some(word) = word {
            assert_eq!(problem["replacement"]["candidates"], json!([word]));
        }
    }
}

#[test]
fn a_moment_becomes_a_question_an_opening_or_a_shortest_path() {
    let watched = WatchProcess::from_files(&sample_files());
    let scenes = || fs::read_to_string(watched.content_path("scenes.toml")).expect("it is there");
    let ask = |answer: &str, run: &str, when: &str| {
        watched.send_request(&json!({
            "do": "set_question", "page": "one.html", "run": run, "question": "What does it do?",
            "answers": ["It sleeps", answer], "right": 1, "when": when,
        }))
    };

    // Synod finds out which value the answer names.
    let request = json!({
        "do": "conditions", "page": "one.html", "run": "#beat=1", "purpose": "answer",
        "values": [], "answer": "It is busy",
    });
    let readings = watched.send_request(&request);
    let when = readings["conditions"][0]["expression"].as_str();
    assert_eq!(when, Some("server(1).state = busy"), "{readings}");

    let response = ask("It is busy", "#beat=1", "server(1).state = busy");
    assert!(response["saved"].is_string(), "{response}");
    let guess = "guess = [\n  { say = \"It sleeps\" },\n  \
                 { say = \"It is busy\", when = \"server(1).state = busy\" },\n]\n";
    assert!(scenes().contains(guess), "{}", scenes());
    let table = fs::read_to_string(watched.content_path("slides.csv")).expect("it is there");
    assert!(table.contains("What does it do?"), "{table}");

    // A question about an idea, and a run that somebody has played.
    let response = ask("It waits", "#run=0/0a1/9000", "");
    assert!(response["saved"].is_string(), "{response}");
    let expected = "{ say = \"It waits\", right = true }";
    assert!(
        scenes().contains(expected) && scenes().contains("client 2"),
        "{}",
        scenes()
    );

    // An answer that is not right is not written.
    let before = scenes();
    let response = ask("It is idle", "#beat=1", "server(1).state = idle");
    assert!(
        response["error"]["problems"][0]["file"].is_string(),
        "{response}"
    );
    assert_eq!(scenes(), before);

    // After this opening, the server is busy before the story says so.
    let mut moment = json!({ "do": "set_start", "page": "one.html", "run": "#run=0/0a0/9000" });
    let problem = watched.send_request(&moment)["error"]["problems"][0].take();
    assert_eq!(problem["can_accept"], true, "{problem}");
    moment["accept"] = json!([problem["setting"][1]]);
    let response = watched.send_request(&moment);
    assert!(response["saved"].is_string(), "{response}");
    assert!(scenes().contains("start = [\"client 1\"]"), "{}", scenes());
    watched.send_request(&json!({ "do": "undo" }));

    // An invariant that a run breaks is rejected.
    let reading = &readings["conditions"][0];
    let never =
        json!({ "do": "add_claim", "page": "one.html", "condition": reading, "purpose": "never" });
    let response = watched.send_request(&never);
    assert!(
        response["error"]["problems"][0]["file"].is_string(),
        "{response}"
    );

    let way = watched
        .send_request(&json!({ "do": "shortest_path", "page": "one.html", "condition": reading }));
    let moves = way["steps"].as_array().expect("there is one").iter();
    let moves: Vec<&Value> = moves.filter(|it| it["is_move"] == true).collect();
    assert_eq!(moves.len(), 1, "{way}");

    // Readers see this run on a new slide, because this one has a story and a question.
    let before = scenes();
    let shown = json!({
        "do": "add_claim", "page": "one.html", "condition": reading, "purpose": "goal",
        "show_run": true,
    });
    let response = watched.send_request(&shown);
    let place = response["saved"].as_str().unwrap_or_default();
    assert!(place.contains("a new slide"), "{response}");
    let now = scenes();
    let added = now.strip_prefix(&before).unwrap_or_else(|| panic!("{now}"));
    let find = "server = 1 }\nfind = \"once_server_1_state_busy\"\n";
    assert!(added.ends_with(find), "{now}");
    let texts = watched.list_fields("one-2.html");
    assert_eq!(texts[0]["source"], "Server 1 has state busy");
}

#[test]
fn a_claim_about_any_actors_names_them() {
    let protocol = "role lamp\n    light = out or lit \"light\"\n    power = 0 \"power\"\n    \
                    action press by hand\n        when light = out\n        light = lit\n        \
                    power = 5\n\nsearch every order of 2 lamps\n";
    let watched = WatchProcess::from_files(&[
        ("deck.toml", "title = \"Lamps\"\n"),
        (
            "slides.tsv",
            "title\tsubtitle\tscene\nLamps\tPress one\tlamps\n",
        ),
        (
            "scenes.toml",
            "[scene.lamps]\nprotocol = \"lamps\"\ncast = { lamp = 3 }\n",
        ),
        ("protocols/lamps.protocol", protocol),
    ]);
    let values = ["lamp 1", "lamp 2"].map(|lamp| [(lamp, "light"), (lamp, "power")]);
    let request = json!({
        "do": "conditions", "page": "index.html", "run": "#run=0/0a0/900", "purpose": "goal",
        "values": values.concat(),
    });
    let reading = &watched.send_request(&request)["conditions"][0];
    let words = "a lamp has light lit and power 5, and another lamp has light out and power 0";
    assert_eq!(reading["description"], words);

    let meant =
        json!({ "do": "add_claim", "page": "index.html", "condition": reading, "purpose": "goal" });
    let response = watched.send_request(&meant);
    assert!(response["saved"].is_string(), "{response}");
    let protocol = fs::read_to_string(watched.content_path("protocols/lamps.protocol"));
    let say = "say \"{a} has light lit and power 5, and {b} has light out and power 0.\"\n";
    assert!(protocol.expect("it is there").ends_with(say));
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn no_request_changes_line_endings_or_a_byte_order_mark() {
    let windows = |(name, text): (&'static str, &str)| {
        let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n");
        (name, format!("\u{feff}{}", text.replace('\n', "\r\n")))
    };
    let saved: Vec<(&str, String)> = sample_files().into_iter().map(windows).collect();
    let saved: Vec<(&str, &str)> = saved.iter().map(|(name, text)| (*name, &**text)).collect();
    let watched = WatchProcess::from_files(&saved);
    let before = watched.read_files();

    for mut request in sample_edit_requests() {
        request["page"] = "one.html".into();
        let response = watched.send_request(&request);
        assert!(response["saved"].is_string(), "{request}: {response}");
        let now = watched.read_files();
        assert!(now != before, "{request}");
        for name in before.keys() {
            let text = String::from_utf8_lossy(&now[name]);
            let is_kept = text.starts_with('\u{feff}') && !text.replace("\r\n", "").contains('\n');
            assert!(is_kept, "{request}: {text:?}");
        }
        watched.send_request(&json!({ "do": "undo" }));
    }
}

/// Requests that change the deck of [`sample_files`], without their page.
fn sample_edit_requests() -> Vec<Value> {
    let run = "#run=0/0a1/9000";
    let scene = "[scene.kept]\nprotocol = \"ask\"\ncast = { client = 1, server = 1 }\n";
    let reading = json!({
        "description": "it is busy", "say": "it is busy",
        "expression": "server(1).state = busy", "negation": "server(1).state != busy",
    });
    let story = json!([{ "say": "One.", "does": ["client 2"], "until": [] }]);
    let slide = |act| json!({ "do": "change_slide", "row": 1, "name": "A scene", "action": act });
    let (file, code) = ("protocols/ask.protocol", sample_files()[3].1);
    vec![
        json!({ "do": "add_counterexample", "scene": scene }),
        json!({ "do": "record_story", "run": run }),
        json!({ "do": "set_start", "run": run }),
        json!({ "do": "set_story", "before": sample_story(), "story": story }),
        json!({ "do": "add_claim", "condition": reading, "purpose": "goal", "show_run": true }),
        json!({ "do": "set_keys", "keys": [[["scene", "one", "faults"], ["kill"]]] }),
        json!({ "do": "set_keys", "keys": [[["role", "client", "shape"], "disc"]] }),
        json!({ "do": "set_setting", "key": "author", "before": "", "text": "Ada" }),
        json!({ "do": "rename_role", "file": file, "role": "client", "name": "buyer" }),
        json!({ "do": "save_file", "file": file, "before": code, "text": format!("# A\n{code}") }),
        json!({
            "do": "set_question", "run": run, "question": "Why?", "answers": ["A", "B"], "right": 1,
            "when": "",
        }),
        slide(json!("copy")),
        slide(json!("add")),
        slide(json!("remove")),
        slide(json!({ "move": 0 })),
        slide(json!({ "hide": true })),
        slide(json!({ "take": { "lesson": "clocks", "row": 1 } })),
    ]
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn no_edit_drops_the_settings_of_a_picture() {
    let keys = "picture = \"cards\"\nshow = [\"state\"]\nfill = { server = \"none\" }\n";
    let scenes = format!("{}{keys}", sample_files()[2].1);
    let mut files = sample_files();
    files[2].1 = &scenes;
    let watched = WatchProcess::from_files(&files);

    for mut request in sample_edit_requests() {
        request["page"] = "one.html".into();
        let response = watched.send_request(&request);
        assert!(response["saved"].is_string(), "{request}: {response}");
        let now = String::from_utf8_lossy(&watched.read_files()["scenes.toml"]).into_owned();
        // A copy of the scene looks like it. The counterexample brings a scene of its own.
        let is_copy = |scene: &&str| scene.contains("\"ask") && !scene.starts_with("kept]");
        for scene in now.split("[scene.").filter(is_copy) {
            assert!(
                keys.lines().all(|key| scene.contains(key)),
                "{request}: {now}"
            );
        }
        watched.send_request(&json!({ "do": "undo" }));
    }
}

/// Returns the beats of the story in the sample files.
fn sample_story() -> Value {
    json!([{ "say": "Client 1 *asks*.", "does": ["client 1"], "until": [] }])
}

/// A request that adds a drawing of about this many bytes to the deck.
fn add_drawing_request(size: usize) -> Value {
    // The opening tag, spaces and the closing tag each have a multiple of three bytes.
    let start = "PHN2ZyB4bWxucz0iaHR0cDovL3d3dy53My5vcmcvMjAwMC9zdmciIHZpZXdCb3g9IjAgMCA5IDkiICA+";
    let data = format!("{start}{}PC9zdmc+", "ICAg".repeat(size / 3));
    json!({ "do": "add_image", "name": "a.svg", "data": data })
}

#[test]
fn a_list_is_edited_as_lines_and_stays_a_list() {
    let watched = WatchProcess::from_files(&[
        ("deck.toml", "title = \"A\"\n"),
        (
            "slides.tsv",
            "title\tsubtitle\nA<br>B\tAsk:<br>- one<br>- two\n",
        ),
    ]);
    let texts = watched.list_fields("index.html");
    assert_eq!(texts[0]["source"], "A<br>B");
    assert_eq!(texts[3]["source"], "Ask:\n- one\n- two");

    watched.send_request(&add_drawing_request(0));
    let text = "Ask:\n- one\n- two\n- three\n\n![a](a.svg)";
    watched.set_text_by_label("index.html", "text", text);
    assert_eq!(
        fs::read_to_string(watched.content_path("slides.tsv")).expect("it is there"),
        "title\tsubtitle\nA<br>B\tAsk:<br>- one<br>- two<br>- three<br><br>![a](a.svg)\n"
    );
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn an_image_that_a_build_could_not_read_is_refused() {
    let watched = WatchProcess::from_files(&sample_files());
    let before = watched.read_files();
    let response = watched.send_request(&add_drawing_request(17 << 20));
    let why = first_problem(&response);
    assert!(why.contains("larger than 16 MB"), "{why}");
    assert!(watched.read_files() == before);
}
