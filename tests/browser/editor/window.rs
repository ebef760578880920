//! The editor as a whole: its layout, its use without a mouse, talks, exports and long searches.

use crate::editor::decks::{
    PROTOCOL, PROTOCOL_FILE, assert_saved, close_editor, open_editor, watch_playing_deck,
    watch_text_deck,
};
use crate::editor::drafts::LOCK_FILE;
use crate::pages::accessibility::load_and_run_axe;
use serde_json::json;
use std::fs;
use support::browser::editor::{CODE, Editor, NOTES, SLIDE, TEXT, TITLE, control, query};
use support::browser::engine::Browser;
use support::suite::quick_or_full;

const TABS: [&str; 4] = ["Slide", "Story", "Picture", "Protocol"];

/// A script for the places of the buttons in the toolbar.
const BUTTON_PLACES: &str = "[...document.querySelectorAll('.toolbar button')]\
    .map((it) => it.getBoundingClientRect()).map(({ x, y, width }) => [x, y, width])\
    .flat().map(Math.round).join()";

/// A script that lists what reaches beyond the window, scrolls sideways, or is too small to use.
const OVERFLOWS: &str = "[...document.querySelectorAll(`.toolbar button, .strip, .paper, .notes,
    .panel, [role=tab], [role=tabpanel] > div, .code, dialog, .problems`)].filter((it) => {
    const { left, top, right, bottom, width, height } = it.getBoundingClientRect();
    const isOutside = left < 0 || top < 0 || right > innerWidth + 1 || bottom > innerHeight + 1;
    const isTiny = it.matches('.paper') && width < 320 || it.matches('.code') && height < 96;
    const scrolls = !it.matches('.paper') && it.scrollWidth > it.clientWidth + 1;
    return it.checkVisibility() && (isOutside || isTiny || scrolls);
}).map((it) => it.outerHTML.slice(0, 80))";

/// On a laptop, in half of its screen and on a tablet, everything fits and no button moves.
pub async fn editor_fits_and_its_buttons_stay(browser: &mut Browser) {
    let watched = watch_playing_deck();
    let editor = open_editor(browser, &watched, 3).await;
    let sizes = [(1366, 768), (683, 768), (820, 1180)];
    let mut places = Vec::new();
    let mut check_all_sizes = async |state: &str| {
        for (index, (width, height)) in sizes.into_iter().enumerate() {
            editor.set_viewport(width, height).await;
            // The slide is scaled in the frame after the one that has the new size.
            editor.wait_for(&format!("!{OVERFLOWS}.length")).await;
            let now = editor.eval(BUTTON_PLACES).await;
            places.resize(places.len().max(index + 1), now.clone());
            assert_eq!(now, places[index], "{state}, {width} × {height}");
        }
    };

    for tab in TABS {
        editor.click_control(tab).await;
        let open = "[...document.querySelectorAll('[role=tabpanel] > :not([hidden]), \
            [role=tab][aria-selected=true]')].map((it) => it.matches('button') && it.textContent)";
        assert_eq!(editor.eval(open).await, json!([tab, false]));
        check_all_sizes(tab).await;
    }
    editor.focus_end(CODE).await;
    editor.type_text("nonsense").await;
    check_all_sizes("saving").await;
    editor.wait_for_text(".checks", "problem").await;
    check_all_sizes("a draft").await;
    editor.click_control("Discard the draft").await;

    editor.select_slide(1).await;
    editor
        .replace_text(TITLE, &"A long title. ".repeat(6))
        .await;
    editor.click_control("Add an animation").await;
    check_all_sizes("a long title and a dialog").await;
    close_editor(editor, &watched).await;
}

/// axe-core finds nothing in any tab, menu or dialog.
pub async fn editor_passes_axe(browser: &mut Browser) {
    let watched = watch_playing_deck();
    let editor = open_editor(browser, &watched, 3).await;
    let mut violations = Vec::new();
    let mut check = async |state: &str| {
        editor.wait_until_settled().await;
        let found = load_and_run_axe(&editor).await;
        if found != json!([]) {
            violations.push(format!("{state}: {found}"));
        }
    };

    for tab in TABS {
        editor.click_control(tab).await;
        let unfold = "document.querySelectorAll('.panel details').forEach((it) => it.open = true)";
        editor.eval(unfold).await;
        check(tab).await;
    }
    editor.focus_end(CODE).await;
    editor.type_text("nonsense ").await;
    editor.wait_for_text(".checks", "problem").await;
    editor.click_control("Language reference").await;
    if editor.engine.name == "chromium" {
        let dark = json!({ "features": [{ "name": "prefers-color-scheme", "value": "dark" }] });
        editor
            .send_cdp_command("Emulation.setEmulatedMedia", dark)
            .await;
    }
    check("a problem").await;

    editor.click_control("Story").await;
    let tools = ["Ask a question", "Make it a game"];
    for tool in &tools[..quick_or_full(1, 2)] {
        editor.click_control(tool).await;
        check(tool).await;
        editor.click_control("‹ Back").await;
    }
    // A game is made on a copy of the slide.
    editor.select_slide(quick_or_full(4, 5)).await;
    for button in ["Add an animation", "Export", "1 problem"] {
        editor.click_control(button).await;
        check(button).await;
        editor.press("Escape").await;
    }
    assert!(violations.is_empty(), "{violations:#?}");
    close_editor(editor, &watched).await;
}

/// Presses a key until a control has the focus.
async fn move_focus(editor: Editor<'_>, key: &str, name: &str) {
    editor.wait_until_settled().await;
    let has_focus = format!("document.activeElement === {}", control(name));
    for _ in 0..30 {
        if editor.eval(&has_focus).await == true {
            return;
        }
        editor.press(key).await;
    }
    panic!("{key} does not lead to {name}");
}

/// A slide with a text, notes, an animation and a story is made and moved without a mouse.
pub async fn keyboard_alone_makes_a_slide(browser: &mut Browser) {
    let watched = watch_text_deck(&[("Last", "End")]);
    let editor = open_editor(browser, &watched, 1).await;
    editor.press("Ctrl+m").await;
    editor.type_text("Keys\nNo mouse.").await;
    editor.press("F6").await;
    editor.wait_for_focus(NOTES).await;
    editor.type_text("Say it.").await;
    assert_saved(
        editor,
        &watched,
        "slides.tsv",
        "\tKeys\tNo mouse.\tSay it.\n",
    )
    .await;

    editor.press("F6").await;
    move_focus(editor, "Tab", "Add an animation").await;
    editor.press("Enter").await;
    move_focus(editor, "Tab", "Client and server").await;
    editor.press("Enter").await;
    editor.wait_for_text(CODE, "role client").await;
    move_focus(editor, "F6", "Protocol").await;
    move_focus(editor, "Tab", "Language reference").await;
    editor.press("Tab Tab").await;
    editor.wait_for_focus(CODE).await;
    editor.press("Escape Shift+Tab").await;
    move_focus(editor, "Shift+Tab", "Protocol").await;
    editor.press("Left Left").await;
    move_focus(editor, "Tab", "● Record a story").await;
    editor.press("Enter").await;

    editor.wait_until_settled().await;
    let is_on_actor = format!(
        "document.activeElement.tagName === 'IFRAME' && \
         !!{SLIDE}.activeElement.closest('[data-actor=\"client 1\"]')"
    );
    move_focus(editor, "F6", "Title").await;
    for count in 0.. {
        assert!(count < 20, "Tab does not lead to an actor");
        if editor.eval(&is_on_actor).await == true {
            break;
        }
        editor.press("Tab").await;
    }
    editor.press("Enter").await;
    // The slide only says so for a moment.
    editor.wait_for_text(".hint[role=status]", "asks").await;
    editor.type_text("It asks.\n").await;
    move_focus(editor, "F6", "Story").await;
    move_focus(editor, "Tab", "■ Done").await;
    editor.press("Enter").await;
    assert_saved(
        editor,
        &watched,
        "scenes.toml",
        "It asks.\", do = \"client 1",
    )
    .await;

    move_focus(editor, "F6", "2: Keys").await;
    editor.press("Ctrl+Down").await;
    editor.wait_for_selection(3).await;
    editor.press("Up Enter Tab").await;
    editor.wait_for_focus(TEXT).await;
    assert_eq!(editor.read_text(TEXT).await, "End");
    close_editor(editor, &watched).await;
}

/// A rehearsal shows the notes that were just typed, and it and the talk lead back to the editor.
pub async fn talk_leads_back_to_the_editor(browser: &mut Browser) {
    let watched = watch_playing_deck();
    let editor = open_editor(browser, &watched, 3).await;
    let talk = format!("{}?.contentDocument", query(".talk iframe"));
    let is_closed = format!("!{} && !document.fullscreenElement", query(".talk"));
    editor.focus_end(NOTES).await;
    editor.type_text(" Smile.").await;

    let notes = "querySelector('#notes')?.textContent.includes('Speak slowly. Smile.')";
    let title = "querySelector('iframe')?.contentDocument?.querySelector('h1')";
    let title = format!("{title}?.textContent.includes('A story')");
    for (item, is_shown, by_key) in [
        ("Rehearse with notes", notes, true),
        ("Rehearse with notes", notes, false),
        ("From this slide", &title, true),
    ] {
        editor.click_control("▶ Present").await;
        editor.click_control(item).await;
        editor.wait_for(&format!("!!{talk}?.{is_shown}")).await;
        if by_key {
            editor.press("Escape").await;
        } else {
            editor.click_control("Back to the editor").await;
        }
        editor.wait_for(&is_closed).await;
    }
    editor.replace_text(TITLE, "Back").await;
    assert_saved(editor, &watched, "slides.tsv", "told\tBack\t").await;
    close_editor(editor, &watched).await;
}

/// A search without an end shows its progress and can be stopped. Typing and exports go on.
pub async fn endless_search_blocks_nothing(browser: &mut Browser) {
    let watched = watch_playing_deck();
    let editor = open_editor(browser, &watched, 4).await;
    // A real download would leave a file behind.
    let catch = "HTMLAnchorElement.prototype.click = function () { window.named = this.download; }";
    editor.eval(&format!("({catch}, true)")).await;
    let export = async |item: &str, name: &str| {
        editor.click_control("Export").await;
        editor.click_control(item).await;
        editor
            .wait_for(&format!("/^{name}$/.test(window.named)"))
            .await;
    };
    editor.wait_for_text(".checks", "All checks pass").await;
    export("Website", "a-deck-website.zip").await;
    export(
        "Editable copy",
        r"a-deck-editable-\d{4}-\d\d-\d\d-\d{4}.zip",
    )
    .await;

    let search = "\nsearch 100000000 runs of 9 clients, 9 servers\n";
    watched.save_file(PROTOCOL_FILE, &format!("{PROTOCOL}{search}"));
    editor.wait_for_text(".checks", "Checking").await;
    editor.replace_text(TEXT, "Meanwhile").await;
    editor.wait_for_slide_text(".caption", "Meanwhile").await;
    export("Single file", "a-deck-slides-draft.html").await;
    editor.click_on(".checks").await;
    editor.wait_for_text("dialog .search", "has searched").await;
    editor.click_control("Stop").await;
    editor.wait_for_text(".checks", "Not fully checked").await;
    editor.click_control("Check again").await;
    editor.wait_for_text(".checks", "Checking").await;
    close_editor(editor, &watched).await;
}

/// The deck's own script runs on its pages, where it cannot get at the editor, and not inside it.
pub async fn own_scripts_stay_out_of_the_editor(browser: &mut Browser) {
    let watched = watch_text_deck(&[("A", "Text")]);
    let folder = watched.folder.path().join("templates/bundles");
    fs::create_dir_all(&folder).expect("it is new");
    let script =
        include_str!("../../../web/bundles/first.js").to_string() + "\nwindow.isOwn = true;";
    fs::write(folder.join("first.js"), script).expect("it can be written");
    browser.open(&watched.page_url("2.html")).await;
    browser.wait_for("window.isOwn === true").await;
    let token = "document.querySelector('[data-token]')";
    assert_eq!(browser.eval(token).await, json!(null));
    let status = "fetch('.editor').then(({ status }) => status)";
    assert_eq!(browser.eval(status).await, 403);

    browser.click("button.edit").await;
    let editor = Editor::attach(browser).await;
    editor
        .wait_for_text(".own-templates", "bundles/first.js")
        .await;
    editor.replace_text(TEXT, "Safe").await;
    editor.wait_for_slide_text(".caption", "Safe").await;
    let has_run = "[window, ...Array.from(frames)].some((it) => it.isOwn)";
    assert_eq!(editor.eval(has_run).await, false);

    // The script could have written a draft that the editor finds in the browser's storage.
    editor.wait_until_saved().await;
    watched.save_file(LOCK_FILE, "");
    editor.replace_text(TEXT, "Planted").await;
    editor.wait_for_text("main .problems", "LibreOffice").await;
    editor.reload().await;
    fs::remove_file(watched.content_path(LOCK_FILE)).expect("it is there");
    editor
        .wait_for_text("main .problems", "has not been saved yet")
        .await;
    assert!(!watched.read_file("slides.tsv").contains("Planted"));
    editor.click_control("Save it").await;
    editor.wait_for_slide_text(".caption", "Planted").await;
    close_editor(editor, &watched).await;

    let mut errors = browser.take_errors().await;
    errors.retain(|error| !error.contains("status of 403"));
    assert!(errors.is_empty(), "{errors:#?}");
}
