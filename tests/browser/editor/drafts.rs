//! Nothing that an author types is lost, whatever happens to the page, the files or the server.

use crate::editor::decks::{
    PROTOCOL, PROTOCOL_FILE, assert_saved, close_editor, make_table, open_editor, read_saved,
    watch_playing_deck, watch_text_deck,
};
use std::fs;
use support::browser::editor::{CODE, Editor, NOTES, TEXT, TITLE, control};
use support::browser::engine::Browser;
use support::watch_process::WatchProcess;

/// The problems below the slide.
const PROBLEMS: &str = "main .problems";
const HAS_EDIT_BUTTON: &str = "!!document.querySelector('button.edit')";
/// LibreOffice has this file while the table is open.
pub const LOCK_FILE: &str = ".~lock.slides.tsv#";

/// What cannot be saved outlives a reload, the back button and a closed tab, until it is discarded.
pub async fn drafts_outlive_their_page(browser: &mut Browser) {
    let watched = watch_playing_deck();
    browser.open(&watched.page_url("free.html")).await;
    browser.click("button.edit").await;
    let editor = Editor::attach(browser).await;
    editor.focus_end(TEXT).await;
    editor.type_text(" Typed words.").await;
    editor.reload().await;
    assert_saved(editor, &watched, "slides.tsv", "Click. Typed words.").await;
    let before = watched.read_files();

    editor.focus_end(TEXT).await;
    editor.press("Ctrl+k").await;
    editor.type_text("nowhere/else\tA link\n").await;
    editor.click_control("Protocol").await;
    editor.focus_end(CODE).await;
    editor.type_text("half a thought").await;
    let assert_drafts = async || {
        Editor::attach(&editor).await;
        editor.click_control("Protocol").await;
        editor.wait_for_text(TEXT, "A link").await;
        editor.wait_for_text(PROBLEMS, "nowhere").await;
        editor
            .wait_for_text(".protocol .problems", "draft is kept")
            .await;
        editor.focus_end(CODE).await;
        editor.wait_for_text(CODE, "half a thought").await;
        assert!(watched.read_files() == before);
    };
    editor.reload().await;
    assert_drafts().await;

    editor.eval("history.back()").await;
    editor.wait_for(HAS_EDIT_BUTTON).await;
    editor.press("e").await;
    assert_drafts().await;

    let client = &editor.client;
    let tab = client.new_window(true).await.expect("a tab opens").handle;
    client.close_window().await.expect("a tab closes");
    client.switch_to_window(tab).await.expect("it is open");
    editor.open(&watched.page_url("free.html")).await;
    // The browser takes a moment to end a page.
    let is_gone = "navigator.locks.query().then(({ held }) => \
        !held.some(({ name }) => name.startsWith('synod-drafts')))";
    editor.wait_for(is_gone).await;
    editor.wait_for(HAS_EDIT_BUTTON).await;
    editor.press("e").await;
    assert_drafts().await;

    for _ in 0..2 {
        editor.click_control("Discard the draft").await;
    }
    editor.reload().await;
    editor.wait_until_saved().await;
    assert_eq!(editor.read_text(TEXT).await, "Click. Typed words.");
    assert_eq!(watched.read_file(PROTOCOL_FILE), PROTOCOL);
    close_editor(editor, &watched).await;
}

/// Another program adds rows, errors and its own version of a text, or has the table open.
pub async fn changes_from_elsewhere_lose_no_text(browser: &mut Browser) {
    let watched = watch_text_deck(&[("Reads", "Ask"), ("Writes", "Tell")]);
    let change_table = |old: &str, new: &str| {
        let table = watched.read_file("slides.tsv");
        assert!(table.contains(old), "{table}");
        watched.save_file("slides.tsv", &table.replacen(old, new, 1));
    };
    let editor = open_editor(browser, &watched, 3).await;

    editor.focus_end(TEXT).await;
    change_table("\t\tReads", "\t\tNew\t<svg>Wrong</svg>\t\n\t\tReads");
    editor.wait_for_text(".checks", "problem").await;
    editor.type_text(" two").await;
    assert_saved(editor, &watched, "slides.tsv", "Writes\tTell two\t").await;
    editor.wait_for_selection(4).await;
    editor.click_on(".checks").await;
    editor.wait_for_text("dialog .problem", "svg").await;
    editor.click_control("Slide 2: New").await;
    editor.wait_for_selection(2).await;
    change_table("\t\tNew\t<svg>Wrong</svg>\t\n", "");
    editor.wait_for_text(".checks", "All checks pass").await;

    // While the table is locked, a text stays a draft, and the other program can change it, too.
    editor.select_slide(3).await;
    for (choice, mine, theirs) in [
        ("Keep mine", "Mine", "Theirs"),
        ("Use the other", "No", "Yes"),
    ] {
        let old = editor.read_text(TITLE).await;
        watched.save_file(LOCK_FILE, "");
        editor.replace_text(TITLE, mine).await;
        editor.wait_for_text(PROBLEMS, "LibreOffice").await;
        change_table(&old, theirs);
        fs::remove_file(watched.content_path(LOCK_FILE)).expect("it is there");
        editor
            .wait_for_text(&format!("{PROBLEMS} pre"), theirs)
            .await;
        editor.reload().await;
        editor
            .wait_for_text(&format!("{PROBLEMS} pre"), theirs)
            .await;
        assert_eq!(editor.read_text(TITLE).await, mine);
        assert!(watched.read_file("slides.tsv").contains(theirs));

        editor.click_control(choice).await;
        let kept = if choice == "Keep mine" { mine } else { theirs };
        let expected = make_table(&[("Reads", "Ask"), (kept, "Tell two")]);
        assert_eq!(read_saved(editor, &watched, "slides.tsv").await, expected);
        assert_eq!(editor.read_text(TITLE).await, kept);
    }

    watched.save_file(LOCK_FILE, "");
    editor.replace_text(TEXT, "Orphan").await;
    editor.wait_for_text(PROBLEMS, "LibreOffice").await;
    change_table("\t\tYes\tTell two\t\n", "");
    fs::remove_file(watched.content_path(LOCK_FILE)).expect("it is there");
    editor.wait_for_slide_text("h1", "Reads").await;
    editor.click_on(".checks").await;
    editor.click_control("Put it on a new slide").await;
    let expected = make_table(&[("Reads", "Ask"), ("New slide", "Orphan")]);
    assert_eq!(read_saved(editor, &watched, "slides.tsv").await, expected);
    close_editor(editor, &watched).await;
}

/// A text editor saves a copy of the table from before the typing.
pub async fn overwritten_text_is_offered_back(browser: &mut Browser) {
    let mut watched = watch_text_deck(&[("Reads", "Ask"), ("Writes", "Tell")]);
    let editor = open_editor(browser, &watched, 2).await;
    editor.focus_end(TEXT).await;
    editor.type_text(" two servers").await;
    assert_saved(editor, &watched, "slides.tsv", "Ask two servers").await;

    let theirs = make_table(&[("Reads", "Ask"), ("Writes", "Tell all")]);
    watched.save_file("slides.tsv", &theirs);
    editor.wait_for_text(PROBLEMS, "“Reads” (slide 2)").await;
    editor.wait_for_text(".problem ins", "two servers").await;
    editor.reload().await;
    editor.click_control("Put it back").await;
    let both = theirs.replace("Ask", "Ask two servers");
    assert_eq!(read_saved(editor, &watched, "slides.tsv").await, both);
    editor.wait_for_text(".checks", "All checks pass").await;

    // The offer outlasts the server, and the slide shows it, too.
    editor.replace_text(TEXT, "Query two servers").await;
    assert_saved(editor, &watched, "slides.tsv", "Query two servers").await;
    watched.stop();
    watched.save_file("slides.tsv", &both.replace("Ask", "Call"));
    watched.restart();
    browser.open(&watched.page_url("2.html")).await;
    browser.click("#synod-overwritten button").await;
    let editor = Editor::attach(browser).await;
    editor
        .wait_for_text(".problem legend", "Choose a version")
        .await;
    editor.click_on(".problem label:last-of-type input").await;
    editor.click_control("Put it back").await;
    assert_saved(editor, &watched, "slides.tsv", "Call two servers").await;
    editor.wait_for_text(".checks", "All checks pass").await;
    close_editor(editor, &watched).await;
    // Browsers log the requests that have failed.
    browser.take_errors().await;
}

/// The conflict first appears for a part of what is typed.
pub async fn choosing_a_version_keeps_the_other_words(browser: &mut Browser) {
    let mut watched = watch_text_deck(&[("Reads", "Ask it now"), ("Writes", "Tell")]);
    let editor = open_editor(browser, &watched, 2).await;
    editor.wait_until_settled().await;
    watched.stop();
    editor.replace_text(TEXT, "Query it now").await;
    editor.wait_for_text(PROBLEMS, "Synod is not running").await;
    editor.type_text(" or never").await;
    watched.save_file(
        "slides.tsv",
        &make_table(&[("Reads", "Call it now"), ("Writes", "Tell")]),
    );
    watched.restart();
    editor.click_control("Use the other").await;
    assert_saved(editor, &watched, "slides.tsv", "Call it now or never").await;
    close_editor(editor, &watched).await;
    browser.take_errors().await;
}

/// The pages are those of the last good build, in which the slides had other numbers.
pub async fn slides_keep_their_pages_while_the_deck_has_errors(browser: &mut Browser) {
    let watched = watch_text_deck(&[("Reads", "Ask"), ("Writes", "Tell")]);
    let editor = open_editor(browser, &watched, 2).await;
    let broken =
        "title\tsubtitle\tscene\nCover\t\t\nNew\tx\tunknown\nReads\tAsk\t\nWrites\tTell\t\n";
    watched.save_file(
        "scenes.toml",
        "[scene.known]\noptional = true\ncast = { node = 1 }\n",
    );
    watched.save_file("slides.tsv", broken);
    editor.wait_for_text(".checks", "problem").await;
    editor.select_slide(4).await;
    editor.wait_for_slide_text("h1", "Writes").await;
    editor.select_slide(3).await;
    editor.wait_for_slide_text("h1", "Reads").await;
    close_editor(editor, &watched).await;
}

/// Another program changes other words of the text with the cursor, and its title and row.
pub async fn typing_goes_on_among_changes_from_elsewhere(browser: &mut Browser) {
    let mut watched = watch_text_deck(&[("Reads", "Ask the servers"), ("Writes", "Tell")]);
    let editor = open_editor(browser, &watched, 2).await;
    editor.focus_end(TEXT).await;
    editor.type_text(" one ").await;
    editor.wait_until_saved().await;

    let mut slides = [
        ("New", "x"),
        ("Lookups", "Now ask the servers one"),
        ("Writes", "Tell"),
    ];
    watched.save_file("slides.tsv", &make_table(&slides));
    editor.wait_for_text(TEXT, "Now ask").await;
    editor.type_text("two").await;
    assert_saved(
        editor,
        &watched,
        "slides.tsv",
        "Now ask the servers one two",
    )
    .await;

    // A new server knows no slide, and the typing is from before the other change.
    watched.stop();
    editor.type_text(" three").await;
    slides[1] = ("Queries", "Then ask the servers one two");
    watched.save_file("slides.tsv", &make_table(&slides[1..]));
    watched.restart();
    editor.wait_for_text(TEXT, "Then ask").await;
    editor.type_text(" four").await;
    slides[1].1 = "Then ask the servers one two three four";
    let saved = read_saved(editor, &watched, "slides.tsv").await;
    assert_eq!(saved, make_table(&slides[1..]));
    close_editor(editor, &watched).await;
    // Browsers log the requests that have failed.
    browser.take_errors().await;
}

/// Another program removes the row of the slide with the cursor.
pub async fn typing_ends_with_its_slide(browser: &mut Browser) {
    let watched = watch_text_deck(&[("Reads", "Ask"), ("Writes", "Tell")]);
    let editor = open_editor(browser, &watched, 2).await;
    editor.focus_end(TEXT).await;

    let theirs = make_table(&[("Writes", "Tell")]);
    watched.save_file("slides.tsv", &theirs);
    editor.wait_for_text(TEXT, "Tell").await;
    editor.type_text("zz").await;
    assert_eq!(read_saved(editor, &watched, "slides.tsv").await, theirs);
    close_editor(editor, &watched).await;
}

/// Another program inserts a sentence above the one with the cursor.
pub async fn typing_follows_its_sentence(browser: &mut Browser) {
    let watched = watch_playing_deck();
    let editor = open_editor(browser, &watched, 3).await;
    editor.click_control("Story").await;
    editor.focus_end("[aria-label='Sentence 2']").await;
    editor.type_text(" one").await;
    let scenes = read_saved(editor, &watched, "scenes.toml").await;

    let scenes = scenes.replace("story = [\n", "story = [\n  { say = \"First.\" },\n");
    watched.save_file("scenes.toml", &scenes);
    editor.wait_for_text(".beats", "First.").await;
    editor.wait_for_focus("[aria-label='Sentence 3']").await;
    editor.type_text(" two").await;
    let saved = read_saved(editor, &watched, "scenes.toml").await;
    assert_eq!(saved, scenes.replace("Look. one", "Look. one two"));
    close_editor(editor, &watched).await;
}

/// What is typed while the server is away reaches its slide, whether the page stays open or not.
pub async fn stopped_server_loses_nothing(browser: &mut Browser) {
    let mut watched = watch_text_deck(&[("Reads", "Ask"), ("Writes", "Tell")]);
    let editor = open_editor(browser, &watched, 2).await;
    editor.focus_end(TEXT).await;
    editor.type_text(" two").await;
    watched.stop();
    editor.type_text(" servers").await;
    editor.wait_for_text(PROBLEMS, "Synod is not running").await;
    for text in ["Away\tOne", "Gone\tTwo", "Offline\tStill here"] {
        editor.press("Ctrl+m").await;
        editor.type_text(text).await;
    }

    watched.restart();
    let mut slides = [
        ("Reads", "Ask two servers"),
        ("Away", "One"),
        ("Gone", "Two"),
        ("Offline", "Still here"),
        ("Writes", "Tell"),
    ];
    let saved = read_saved(editor, &watched, "slides.tsv").await;
    assert_eq!(saved, make_table(&slides));
    editor.type_text("!").await;
    editor.wait_for_slide_text(".caption", "Still here!").await;

    editor.select_slide(6).await;
    editor.focus_end(NOTES).await;
    watched.stop();
    editor.type_text("Last words").await;
    editor.wait_for_text(".saved", "Offline").await;
    close_editor(editor, &watched).await;
    watched.restart();
    let editor = open_editor(browser, &watched, 1).await;
    slides[3].1 = "Still here!";
    let expected = make_table(&slides).replace("Tell\t", "Tell\tLast words");
    assert_eq!(read_saved(editor, &watched, "slides.tsv").await, expected);
    close_editor(editor, &watched).await;

    let mut errors = browser.take_errors().await;
    errors.retain(|error| !error.contains("Failed to load resource"));
    assert!(errors.is_empty(), "{errors:#?}");
}

pub async fn missing_code_editor_is_reported(browser: &mut Browser) {
    let mut watched = watch_playing_deck();
    let editor = open_editor(browser, &watched, 2).await;
    editor.wait_until_settled().await;
    watched.stop();
    editor.click_control("Protocol").await;
    editor.wait_for_text(".toasts", "could not be loaded").await;
    close_editor(editor, &watched).await;
    // Browsers log the requests that have failed.
    browser.take_errors().await;
}

pub async fn every_delete_counts_on_a_slow_server(browser: &mut Browser) {
    let watched = watch_text_deck(&["A", "B", "C", "D", "E"].map(|it| (it, "Text")));
    let editor = open_editor(browser, &watched, 2).await;
    editor.select_slide(2).await;
    editor.hold_requests().await;
    editor.press("Delete Delete Down Delete").await;
    editor.release_requests().await;
    let saved = read_saved(editor, &watched, "slides.tsv").await;
    assert_eq!(saved, make_table(&[("C", "Text"), ("E", "Text")]));
    close_editor(editor, &watched).await;
}

/// Each key acts on the slides as the keys before it will leave them.
pub async fn moves_and_copies_wait_their_turn(browser: &mut Browser) {
    let watched = watch_text_deck(&["A", "B", "C", "D"].map(|it| (it, "Text")));
    let editor = open_editor(browser, &watched, 2).await;
    editor.select_slide(2).await;
    editor.hold_requests().await;
    editor
        .press("Ctrl+Down Ctrl+Down Ctrl+Down Ctrl+Down Ctrl+Up")
        .await;
    editor.press("Ctrl+d Enter 2 Ctrl+m E").await;
    editor.release_requests().await;
    let saved = read_saved(editor, &watched, "slides.tsv").await;
    let mut slides = ["B", "C", "A", "A2", "E", "D"].map(|it| (it, "Text"));
    slides[4].1 = "";
    assert_eq!(saved, make_table(&slides));
    close_editor(editor, &watched).await;
}

/// A copy with an animation gets what is typed at once, and each click changes its story.
pub async fn changes_of_a_story_wait_their_turn(browser: &mut Browser) {
    let watched = watch_playing_deck();
    let editor = open_editor(browser, &watched, 3).await;
    editor.select_slide(3).await;
    editor.hold_requests().await;
    editor.press("Ctrl+d Enter 2").await;
    editor.release_requests().await;
    let saved = read_saved(editor, &watched, "slides.tsv").await;
    let titles = saved.lines().filter_map(|line| line.split('\t').nth(2));
    assert!(
        titles.skip(3).eq(["A story", "A story2", "Last"]),
        "{saved}"
    );

    editor.click_control("Story").await;
    editor.hold_requests().await;
    for _ in 0..3 {
        let add = control("New sentence after this one");
        editor.click_at_once(&add).await;
    }
    editor.release_requests().await;
    let saved = read_saved(editor, &watched, "scenes.toml").await;
    assert_eq!(saved.matches('…').count(), 3, "{saved}");
    close_editor(editor, &watched).await;
}

pub async fn new_sentence_gets_every_letter(browser: &mut Browser) {
    let watched = watch_text_deck(&[("A", "Text")]);
    let editor = open_editor(browser, &watched, 2).await;
    for name in ["Story", "Add an animation", "A story"] {
        editor.click_control(name).await;
    }
    editor
        .wait_for_text(".hint:has(+ .beats)", "[scene.story]")
        .await;

    editor.hold_requests().await;
    editor.click_at_once(&control("New sentence")).await;
    editor.type_text("Nobody has ").await;
    editor.release_requests().await;
    editor.wait_until_saved().await;
    editor.type_text("an alert.").await;

    let saved = read_saved(editor, &watched, "scenes.toml").await;
    assert!(saved.contains("\"Nobody has an alert.\""), "{saved}");
    assert_eq!(saved.matches("say =").count(), 4, "{saved}");
    close_editor(editor, &watched).await;
}

pub async fn refused_deletion_keeps_the_selection(browser: &mut Browser) {
    let watched = watch_text_deck(&[("A", "Text"), ("B", "Text")]);
    let editor = open_editor(browser, &watched, 2).await;
    watched.save_file(LOCK_FILE, "");
    editor.select_slide(2).await;
    editor.press("Delete").await;
    editor.wait_for_text(PROBLEMS, "slides.tsv").await;
    editor.wait_for_selection(2).await;
    close_editor(editor, &watched).await;
}

pub async fn diagram_from_a_file_stays_visible(browser: &mut Browser) {
    let watched = WatchProcess::from_files(&[
        ("deck.toml", "title = \"A deck\"\n"),
        ("slides.tsv", &make_table(&[("A", "![A request](a.mmd)")])),
        ("a.mmd", "sequenceDiagram\nA->>B: hello\n"),
    ]);
    let editor = open_editor(browser, &watched, 2).await;
    editor.click_on_slide(".mermaid").await;
    editor.wait_for_text(".overlay.shown svg", "hello").await;
    close_editor(editor, &watched).await;
}
