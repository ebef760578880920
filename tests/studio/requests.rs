//! Tests the studio without a browser, by sending it the requests that its page would send.

use diagnostic::Diagnostics;
use editor::studio::Studio;
use flate2::Compression;
use flate2::write::GzEncoder;
use generator::archive::{self, Files};
use generator::page::csp::PageResources;
use serde_json::{Value, json};
use std::fs;
use std::io::Write;
use std::ops::ControlFlow;
use std::path::Path;
use support::studio_build::read_built_studio;
use synod::site::{self, Folder, Inputs};

/// Sends a request as the page does. Returns the response and its files.
fn send_request(studio: &mut Studio, request: &Value, files: Files) -> (Value, Files) {
    let request = serde_json::from_value(request.clone()).expect("it is a request");
    let (response, files) = studio.handle_request(request, files, &mut |_| {});
    (json!(response), files)
}

/// Sends a request as the editor does. Returns the response and the changed files.
fn send_editor_request(studio: &mut Studio, request: &Value) -> (Value, Files) {
    let request = json!({ "type": "edit", "body": request.to_string() });
    let (response, files) = send_request(studio, &request, Files::new());
    let body = response["body"]
        .as_str()
        .expect("the editor gets a response");
    (serde_json::from_str(body).expect("it is JSON"), files)
}

/// Runs the search job in a second studio, and hands its outcome back.
fn run_search_job(studio: &mut Studio) {
    let (job, files) = send_request(studio, &json!({ "type": "getSearchJob" }), Files::new());
    let mut worker = Studio::default();
    send_request(
        &mut worker,
        &json!({ "type": "updateFiles", "removed": [] }),
        files,
    );
    let run = json!({ "type": "runSearchJob", "job": job["job"] });
    let (response, _) = send_request(&mut worker, &run, Files::new());
    let finish = json!({ "type": "finishSearchJob", "outcome": response["outcome"] });
    send_request(studio, &finish, Files::new());
}

/// Returns a studio with a new lesson, and the lesson's files.
fn studio_with_new_lesson() -> (Studio, Files) {
    let mut studio = Studio::default();
    let (_, files) = send_request(&mut studio, &json!({ "type": "newDeck" }), Files::new());
    send_request(
        &mut studio,
        &json!({ "type": "updateFiles", "removed": [] }),
        files.clone(),
    );
    (studio, files)
}

/// Returns the editor's request that changes the title of a new lesson.
fn set_title(text: &str) -> Value {
    json!({ "do": "set_setting", "key": "title", "before": "One at a time", "text": text })
}

/// Returns the files that come back when an editable copy is opened.
fn pack_and_unpack(studio: &mut Studio) -> Files {
    let (_, packed) = send_request(studio, &json!({ "type": "pack" }), Files::new());
    send_request(studio, &json!({ "type": "unpack" }), packed).1
}

#[test]
fn a_lesson_is_made_without_a_disk() {
    let (mut studio, mut files) = studio_with_new_lesson();
    let (built, status) = build_lesson(&mut studio);
    assert_eq!(status["errors"], "");
    assert!(status["pages"]["index.html"].is_string(), "{status}");
    assert!(built["job"].is_number(), "{built}");

    // The same requests as those of `synod watch`.
    let (saved, changed) = send_editor_request(&mut studio, &set_title("Mine"));
    assert!(saved["saved"].is_string(), "{saved}");
    assert_eq!(changed.keys().collect::<Vec<_>>(), ["content/deck.toml"]);
    files.extend(changed);

    // The searches run in a second worker, and this one caches their results.
    run_search_job(&mut studio);
    let export = json!({ "type": "export", "format": "zip" });
    let (_, made) = send_request(&mut studio, &export, Files::new());
    let (built, results) = send_request(&mut studio, &json!({ "type": "build" }), Files::new());
    assert_eq!(built["job"], Value::Null);
    assert_eq!(results.keys().collect::<Vec<_>>(), ["content/.checks"]);
    let page = json!({ "type": "getPage", "path": "", "query": "" });
    let (page, _) = send_request(&mut studio, &page, Files::new());
    assert!(
        page["page"]
            .as_str()
            .is_some_and(|page| page.contains("Mine"))
    );

    // The export equals the output of `synod zip` for the same files.
    let content = files.into_iter();
    let content = content.map(|(name, bytes)| (name.replacen("content/", "", 1), bytes));
    let deck = Inputs {
        content: Folder {
            name: "content".to_string(),
            files: content.collect(),
        },
        ..Inputs::default()
    };
    let site = site::build(
        &deck,
        &mut |_| ControlFlow::Continue(()),
        &mut Diagnostics::new(),
    );
    let site = site.expect("it has no mistakes");
    let folder = archive::folder_name_for_title(&site.title);
    let expected =
        archive::pack_with_guide(&folder, &site.title, site.all_bytes()).expect("it is small");
    assert!(made == [(format!("{folder}-website.zip"), expected)].into());
}

#[test]
fn a_saved_copy_can_be_opened_again_however_it_was_packed() {
    let (mut studio, files) = studio_with_new_lesson();
    assert_eq!(pack_and_unpack(&mut studio), files);

    // Somebody has packed only the folder of the deck.
    let inner = files.iter();
    let inner = inner.map(|(name, bytes)| (name.replacen("content/", "", 1), bytes.clone()));
    let inner = archive::pack("my lesson", &inner.collect()).expect("it is small");
    let inner = [("x.zip".to_string(), inner)].into();
    let (_, unpacked) = send_request(&mut studio, &json!({ "type": "unpack" }), inner);
    assert_eq!(unpacked, files);

    let other = [("x.zip".to_string(), b"no archive".to_vec())].into();
    let (response, _) = send_request(&mut studio, &json!({ "type": "unpack" }), other);
    assert!(response["message"].is_string(), "{response}");
}

#[test]
fn the_files_that_are_left_out_of_an_archive_are_named() {
    let (mut studio, files) = studio_with_new_lesson();
    let mut all = files.clone();
    let others = [
        "README.md",
        "content/figures/source.drawio",
        ".git/HEAD",
        ".git/config",
        "__MACOSX/content/._deck.toml",
        "content/.DS_Store",
        "dist/index.html",
    ];
    all.extend(others.map(|name| (name.to_string(), b"x".to_vec())));
    let packed = archive::pack("lesson", &all).expect("it is small");
    let packed = [("x.zip".to_string(), packed)].into();
    let (response, unpacked) = send_request(&mut studio, &json!({ "type": "unpack" }), packed);
    assert_eq!(unpacked, files);
    let omitted = json!([".git/", "README.md", "content/figures/source.drawio"]);
    assert_eq!(response["omitted"], omitted);
}

/// The last good slides are still served, with the error.
#[test]
fn a_broken_claim_is_told_with_its_run() {
    let (mut studio, files) = studio_with_new_lesson();
    let name = "content/protocols/lock.protocol";
    let claim =
        "\ninvariant kept\n    all s in servers: s.holder = none\n    say \"{s} lends it.\"\n";
    let changed = [(name.to_string(), [&files[name], claim.as_bytes()].concat())].into();
    let take = json!({ "type": "updateFiles", "removed": [] });
    send_request(&mut studio, &take, changed);

    build_lesson(&mut studio);
    run_search_job(&mut studio);
    let (built, status) = build_lesson(&mut studio);
    let errors = status["errors"].as_str().unwrap_or_default();
    assert!(
        errors.contains("lock.protocol") && errors.contains("lends it."),
        "{errors}"
    );
    assert_eq!(built["job"], Value::Null);

    let export = json!({ "type": "export", "format": "zip" });
    let (response, exported) = send_request(&mut studio, &export, Files::new());
    let names: Vec<&String> = exported.keys().collect();
    assert_eq!(names, ["one-at-a-time-website-draft.zip"], "{response}");

    // It can become a slide.
    let keep = json!({ "do": "add_counterexample", "page": "lock.html", "scene": status["scene"] });
    let (_, changed) = send_editor_request(&mut studio, &keep);
    let scenes = String::from_utf8_lossy(&changed["content/scenes.toml"]);
    assert!(scenes.contains("[scene.kept]"), "{scenes}");
}

#[test]
fn what_somebody_has_played_becomes_a_story() {
    let (mut studio, _) = studio_with_new_lesson();
    let request = json!({
        "do": "record_story", "page": "lock.html", "run": "#run=0/1a1/9000", "sentences": [],
    });
    let (told, files) = send_editor_request(&mut studio, &request);
    assert!(told["saved"].is_string(), "{told}");

    let scenes = String::from_utf8_lossy(&files["content/scenes.toml"]);
    assert!(
        scenes.contains("{ say = \"Client 2 asks for the lock.\", do = \"client 2: ask\", "),
        "{scenes}"
    );
}

/// Adds text files to the lesson.
fn add_files(studio: &mut Studio, files: &[(&str, &str)]) -> Files {
    let files = files.iter();
    let files: Files = files
        .map(|(name, text)| (name.to_string(), text.as_bytes().to_vec()))
        .collect();
    let request = json!({ "type": "updateFiles", "removed": [] });
    send_request(studio, &request, files.clone());
    files
}

/// Builds the lesson. Returns the response, and the status for its pages.
fn build_lesson(studio: &mut Studio) -> (Value, Value) {
    let (built, _) = send_request(studio, &json!({ "type": "build" }), Files::new());
    let status = built["status"].clone();
    (built, status)
}

/// Returns the name and HTML of every page of a lesson without errors, also as the editor shows it.
fn served_pages(studio: &mut Studio) -> Vec<(String, String)> {
    let (_, status) = build_lesson(studio);
    assert_eq!(status["errors"], "");
    let names = status["pages"].as_object().expect("there are pages").keys();
    let names = names.flat_map(|name| [name.clone(), format!(".preview/{name}")]);
    let pages = names.map(|name| {
        let request = json!({ "type": "getPage", "path": name, "query": "" });
        let (response, _) = send_request(studio, &request, Files::new());
        let page = response["page"].as_str().expect("it is served");
        (name, page.to_string())
    });
    pages.collect()
}

#[test]
fn scripts_and_templates_of_a_lesson_are_saved_and_exported_but_never_served() {
    let (mut studio, mut files) = studio_with_new_lesson();
    let plain = served_pages(&mut studio);
    let head = "<head><script>stranger('head')</script></head>";
    let own = [
        ("templates/bundles/first.js", "stranger('first')"),
        ("templates/bundles/present.js", "stranger('present')"),
        ("templates/partials/head.html", head),
        ("templates/print.html", "<body onload='stranger()'></body>"),
        ("templates/notes.txt", "No template"),
    ];
    files.extend(add_files(&mut studio, &own));
    assert!(served_pages(&mut studio) == plain);

    let (_, status) = build_lesson(&mut studio);
    let names = own.map(|(name, _)| name.trim_start_matches("templates/"));
    assert_eq!(status["own_templates"], json!(names[..4]));

    assert_eq!(pack_and_unpack(&mut studio), files);

    let export = json!({ "type": "export", "format": "single" });
    let (_, exported) = send_request(&mut studio, &export, Files::new());
    let page = exported.into_values().next().expect("it is exported");
    assert!(String::from_utf8_lossy(&page).contains("stranger('head')"));
    assert!(served_pages(&mut studio) == plain);

    let remove = json!({ "type": "updateFiles", "removed": own.map(|(name, _)| name) });
    send_request(&mut studio, &remove, Files::new());
    assert_eq!(build_lesson(&mut studio).1["own_templates"], json!([]));
}

/// Markup that would break out of any text, attribute, style or script.
const MARKUP: &str = "'\"></style></script></title><img src=stranger onerror=stranger()>";

/// The bank deck has nearly every kind of slide.
#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn styles_words_and_drawings_are_used_but_add_no_markup() {
    let root = Path::new(env!("SYNOD_ROOT"));
    let read = |name: &str| fs::read_to_string(root.join(name)).expect("it is in the project");
    let mut studio = Studio::default();
    for folder in ["content", "content/protocols"] {
        for entry in fs::read_dir(root.join("tests/kept/bank").join(folder)).expect("it is there") {
            let entry = entry.expect("it can be read");
            if let Ok(text) = fs::read_to_string(entry.path()) {
                let name = format!("{folder}/{}", entry.file_name().display());
                add_files(&mut studio, &[(&name, &text)]);
            }
        }
    }

    let marked = format!(" = \"Mine{}", MARKUP.replace('"', "\\\""));
    let words = read("templates/words/en.toml").replace(" = \"", &marked);
    let theme = read("templates/theme/calm.css")
        + "a { color: light-dark(<, <)/style><img src=stranger> }\n"
        + &format!(".mine {{ --mine: 1 }} /* {MARKUP} */");
    let drawing = "<svg xmlns='http://www.w3.org/2000/svg' width='9' height='9' \
                   onload='stranger()'><script>stranger()</script></svg>";
    let settings = format!("logo = \"logo.svg\"\n{}", read("content/deck.toml"));
    let own = [
        ("templates/words/en.toml", &*words),
        ("templates/theme/calm.css", &theme),
        ("content/logo.svg", drawing),
        ("content/deck.toml", &settings),
    ];
    add_files(&mut studio, &own);

    let pages = served_pages(&mut studio);
    let is_used = |page: &str| page.contains("Mine") && page.contains(".mine");
    assert!(pages.iter().filter(|(_, page)| is_used(page)).count() > 20);
    for (name, page) in pages {
        let code = PageResources::from_html(&page);
        let place = page.find("</title><img").unwrap_or(0);
        let before = &page[page.floor_char_boundary(place.saturating_sub(200))..place];
        assert!(code.handlers.is_empty(), "{name}: {before}");
        assert_eq!(code.external_urls, [""; 0], "{name}");
        assert!(!page.contains("<script>stranger"), "{name}");
    }

    // Opened as a document, a drawing would run its script.
    for path in ["logo.svg", "content/logo.svg", "../content/logo.svg"] {
        let request = json!({ "type": "getPage", "path": path, "query": "" });
        let (response, _) = send_request(&mut studio, &request, Files::new());
        assert_eq!(response["page"], Value::Null);
    }
}

/// The name of a translation is part of the names of its pages, which they contain.
#[test]
fn the_name_of_a_translation_adds_no_markup() {
    let (mut studio, _) = studio_with_new_lesson();
    let name = "content/translations/de\"><img\tsrc=stranger>.tsv";
    let table = "text\ttranslation\nOne at a time\tDer Reihe nach\n";
    add_files(&mut studio, &[(name, table)]);
    let pages = served_pages(&mut studio);
    assert!(pages.iter().any(|(name, _)| name.contains("stranger")));
    for (name, page) in pages {
        assert!(!page.contains("\"><img\tsrc"), "{name}");
    }
}

/// A Mac stores `ü` as two characters, and adds hidden files to an archive.
#[test]
fn an_archive_from_a_mac_is_read_as_the_command_reads_it() {
    let (_, mut files) = studio_with_new_lesson();
    let drawing = "<svg xmlns='http://www.w3.org/2000/svg' width='9' height='9'/>";
    files.insert("content/bru\u{308}cke.svg".to_string(), drawing.into());
    let settings = files.get_mut("content/deck.toml").expect("it has settings");
    settings.splice(0..0, "logo = \"br\u{fc}cke.svg\"\n".bytes());
    for name in [
        "._deck.toml",
        "content/protocols/._lock.protocol",
        "templates/.DS_Store",
        "templates/theme/._calm.css",
    ] {
        files.insert(name.to_string(), vec![0, 5, 22, 7, 0xff]);
    }
    let packed = archive::pack("lesson", &files).expect("it is small");

    let mut studio = Studio::default();
    let packed = [("x.zip".to_string(), packed)].into();
    let (_, files) = send_request(&mut studio, &json!({ "type": "unpack" }), packed);
    send_request(
        &mut studio,
        &json!({ "type": "updateFiles", "removed": [] }),
        files,
    );
    let (_, status) = build_lesson(&mut studio);
    assert_eq!(status["errors"], "");
    assert_eq!(status["warnings"], "");
    assert_eq!(status["own_templates"], json!([]));

    let remove = json!({ "type": "updateFiles", "removed": ["content/bru\u{308}cke.svg"] });
    send_request(&mut studio, &remove, Files::new());
    assert_ne!(build_lesson(&mut studio).1["errors"], "");
}

#[test]
fn a_table_that_excel_has_saved_as_text_gets_a_hint() {
    let (mut studio, files) = studio_with_new_lesson();
    let renamed = [(
        "content/slides.txt".to_string(),
        files["content/slides.tsv"].clone(),
    )];
    let request = json!({ "type": "updateFiles", "removed": ["content/slides.tsv"] });
    send_request(&mut studio, &request, renamed.into());
    let (_, status) = build_lesson(&mut studio);
    let mistakes = status["errors"].as_str().unwrap_or_default();
    assert!(mistakes.contains("slides.txt"), "{mistakes}");
}

/// The page downloads the lessons separately from the program.
#[test]
fn a_lesson_starts_from_one_that_has_been_loaded() {
    let mut studio = Studio::default();
    let lessons = [
        ("content/deck.toml", "title = \"One\"\n"),
        ("lessons/two/deck.toml", "title = \"Two\"\n"),
        ("lessons/two/protocols/a.protocol", "role a\n"),
    ];
    let lessons = lessons.map(|(name, text)| (name.to_string(), text.into()));
    let (known, _) = send_request(
        &mut studio,
        &json!({ "type": "loadLessons" }),
        lessons.into(),
    );
    let expected = json!([{ "name": "paxos", "title": "One" }, { "name": "two", "title": "Two" }]);
    assert_eq!(known["lessons"], expected);

    let new = json!({ "type": "newDeck", "lesson": "two" });
    let (_, files) = send_request(&mut studio, &new, Files::new());
    let names: Vec<&String> = files.keys().collect();
    assert_eq!(names, ["content/deck.toml", "content/protocols/a.protocol"]);

    let draw = json!({ "type": "drawLesson", "lesson": "two" });
    let (response, _) = send_request(&mut studio, &draw, Files::new());
    assert_eq!(response, json!({ "type": "drawLesson", "svg": null }));
}

/// Measures what a new visitor downloads before the first slide can be edited. Web servers compress
/// it with gzip, which does not shrink the program any further.
#[test]
#[ignore = "slow: tests/run full, which builds the page"]
fn the_page_is_quickly_loaded() {
    let (version, built) = read_built_studio();
    let versioned = [
        "main.js",
        "loader.js",
        "synod.wasm.xz",
        "worker.js",
        "edit.js",
        // Nothing waits for this one, but it shares the network with the others.
        "lessons.tar.xz",
    ];
    let mut files = vec!["index.html".to_string(), "service.js".to_string()];
    files.extend(versioned.map(|name| format!("{version}/{name}")));
    let sizes = files.iter().map(|name| {
        let mut packed = GzEncoder::new(Vec::new(), Compression::best());
        packed.write_all(&built[name]).expect("it is in memory");
        packed.finish().expect("it is in memory").len()
    });
    let sizes: Vec<usize> = sizes.collect();
    let size: usize = sizes.iter().sum();
    assert!(size <= 4_200_000, "{size} bytes: {files:?} {sizes:?}");
}

/// The editor keeps the text as a draft, and sends it again later.
#[test]
fn an_edit_that_cannot_be_stored_is_reverted_and_keeps_the_history() {
    let (mut studio, files) = studio_with_new_lesson();
    let (undo, redo) = (json!({ "do": "undo" }), json!({ "do": "redo" }));
    let revert = json!({ "type": "revertEdit" });

    let (_, stored) = send_editor_request(&mut studio, &set_title("Stored"));
    send_editor_request(&mut studio, &undo);
    for request in [&set_title("Refused"), &redo] {
        let (_, changed) = send_editor_request(&mut studio, request);
        assert!(!changed.is_empty(), "{request}");
        send_request(&mut studio, &revert, Files::new());
    }

    assert_eq!(pack_and_unpack(&mut studio), files);
    assert_eq!(send_editor_request(&mut studio, &redo).1, stored);
}

#[test]
fn an_empty_lesson_has_only_a_cover_and_no_problems() {
    let mut studio = Studio::default();
    let new = json!({ "type": "newDeck", "lesson": "empty" });
    let (_, files) = send_request(&mut studio, &new, Files::new());
    let update = json!({ "type": "updateFiles", "removed": [] });
    send_request(&mut studio, &update, files);

    assert_eq!(build_lesson(&mut studio).1["problems"], json!([]));
    let (response, _) = send_editor_request(&mut studio, &json!({ "do": "outline" }));
    let slides = response["outline"]["slides"].as_array();
    assert_eq!(slides.map(Vec::len), Some(1), "{response}");
}

#[test]
fn exports_have_different_names_and_are_drafts_until_the_searches_have_ended() {
    let (mut studio, _) = studio_with_new_lesson();
    let export_all = |studio: &mut Studio| {
        let requests = [
            json!({ "type": "export", "format": "zip" }),
            json!({ "type": "export", "format": "single" }),
            json!({ "type": "pack" }),
        ];
        requests.map(|request| {
            let (_, files) = send_request(studio, &request, Files::new());
            let name = files.into_keys().next().expect("it is exported");
            name.replace("one-at-a-time", "")
        })
    };

    assert_eq!(build_lesson(&mut studio).1["search"]["is"], "running");
    let drafts = ["-website-draft.zip", "-slides-draft.html", "-editable.zip"];
    assert_eq!(export_all(&mut studio), drafts);
    run_search_job(&mut studio);
    let checked = ["-website.zip", "-slides.html", "-editable.zip"];
    assert_eq!(export_all(&mut studio), checked);
}

#[test]
fn only_the_talk_in_the_editor_has_the_notes() {
    let (mut studio, _) = studio_with_new_lesson();
    build_lesson(&mut studio);
    let note = "Say who you are.";
    let request = json!({ "type": "getPage", "path": ".preview/present.html", "query": "" });
    let (response, _) = send_request(&mut studio, &request, Files::new());
    assert!(
        response["page"]
            .as_str()
            .is_some_and(|it| it.contains(note))
    );

    let export = json!({ "type": "export", "format": "single" });
    let (_, exported) = send_request(&mut studio, &export, Files::new());
    let page = exported.into_values().next().expect("it is exported");
    assert!(!String::from_utf8_lossy(&page).contains(note));
}

#[test]
fn copies_from_earlier_studios_open_whole() {
    assert_copy_opens_whole(include_bytes!("../kept/first-studio-copy.zip"));
    assert_copy_opens_whole(include_bytes!("../kept/second-studio-copy.zip"));
}

fn assert_copy_opens_whole(copy: &[u8]) {
    let all = archive::unpack(copy).expect("it is an archive");
    let mut studio = Studio::default();
    let packed = [("x.zip".to_string(), copy.to_vec())].into();
    let (response, files) = send_request(&mut studio, &json!({ "type": "unpack" }), packed);
    assert_eq!(response["omitted"], json!([]));
    assert!(files.values().eq(all.values()));

    let update = json!({ "type": "updateFiles", "removed": [] });
    send_request(&mut studio, &update, files.clone());
    assert_eq!(pack_and_unpack(&mut studio), files);
    // The results of its searches may no longer count.
    if build_lesson(&mut studio).0["job"].is_number() {
        run_search_job(&mut studio);
    }
    assert_eq!(build_lesson(&mut studio).1["errors"], "");
}
