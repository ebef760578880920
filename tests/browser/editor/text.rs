//! An author types on slides, and adds, moves and deletes them.

use crate::editor::decks::{
    COVER, PROTOCOL, PROTOCOL_FILE, SCENES, assert_saved, close_editor, make_table, open_editor,
    read_saved, watch_playing_deck, watch_text_deck,
};
use serde_json::json;
use support::browser::editor::{Editor, NOTES, SLIDE, TEXT, TITLE, query, query_slide, thumbnail};
use support::browser::engine::Browser;
use support::watch_process::WatchProcess;

/// A script for whether the cursor is on the visible part of the slide.
const IS_CURSOR_VISIBLE: &str = "((line, paper) => line.height > 0 && \
    line.top >= paper.top && line.bottom <= paper.bottom && paper.bottom <= innerHeight)(\
    getSelection().focusNode.parentElement.getBoundingClientRect(), \
    document.querySelector('.paper').getBoundingClientRect())";

/// Somebody who types without looking gets what other programs give. No letter is a shortcut.
pub async fn slides_are_typed_without_looking(browser: &mut Browser) {
    let watched = watch_text_deck(&[]);
    browser.open(&watched.page_url("index.html")).await;
    browser.find_element("button.edit").await;
    browser.press_keys("e").await;
    let editor = Editor::attach(browser).await;

    editor
        .replace_text(TITLE, "Caches\tWhy they go stale")
        .await;
    let settings = "title = \"Caches\"\ndescription = \"Why they go stale\"\n";
    assert_eq!(read_saved(editor, &watched, "deck.toml").await, settings);
    editor
        .wait_for_slide_text(".lead", "Why they go stale")
        .await;
    assert_eq!(watched.read_file("slides.tsv"), COVER);

    editor.click_control("+ New slide").await;
    editor.type_text("Copies\tA copy is:\n- fast\nso ").await;
    editor.press("Ctrl+b o f t e n Ctrl+b").await;
    editor.type_text(" stale\nspare\nsimple").await;
    editor.wait_for_slide_count(".caption li", 4).await;
    editor.wait_for(IS_CURSOR_VISIBLE).await;
    let is_large = format!(
        "((title, text) => text.top >= title.bottom && text.height > 5 * title.height)\
         (...[{}, {}].map((it) => it.getBoundingClientRect()))",
        query(".overlay.title"),
        query(".overlay.text")
    );
    editor.wait_for(&is_large).await;

    // The title is still being saved when the notes get the cursor.
    editor.press("Ctrl+m").await;
    editor.type_text("One").await;
    editor.press("Shift+Enter T w o").await;
    editor.click_at_once(&query(NOTES)).await;
    editor.type_text("Say so, and see").await;
    let list = "A copy is:<br><br>- fast<br>- so **often** stale<br>- spare<br>- simple";
    let expected = make_table(&[("Copies", list)]) + "\t\tOne<br>Two\t\tSay so, and see\n";
    assert_eq!(read_saved(editor, &watched, "slides.tsv").await, expected);
    editor.wait_for_slide_count("h1 br", 1).await;

    editor.focus_end(TEXT).await;
    editor.press("Ctrl+k").await;
    editor.type_text("example.org\tMore\n").await;
    editor.press("Ctrl+s").await;
    editor.wait_for_text(".toasts", "saved").await;
    assert_saved(
        editor,
        &watched,
        "slides.tsv",
        "[More](https://example.org)",
    )
    .await;
    editor.press("Ctrl+z").await;
    assert_eq!(read_saved(editor, &watched, "slides.tsv").await, expected);
    editor.wait_for_focus(TEXT).await;
    assert_eq!(editor.read_text(TEXT).await, "");
    close_editor(editor, &watched).await;
}

/// A click on any kind of text puts the cursor there, and typing leaves the rest as it is written.
pub async fn every_kind_of_text_is_edited_in_place(browser: &mut Browser) {
    let points: Vec<String> = (1..=22).map(|it| format!("- Point {it}")).collect();
    let points = format!("'{}", points.join("<br>"));
    let cases = [
        ("p", "Ask __two__.<br><br>Take one", "!", "!"),
        ("li", "Ask:<br>- one<br>- two", "\nthree", "<br>- three"),
        ("pre", "```<br>a = 1<br>```<br><br>Code", "!", "!"),
        ("td", "|n|<br>|-|<br>|3|<br><br>Sizes", "!", "!"),
        (
            "p",
            "Both<br><br>::left::<br>a<br>::right::<br><br>b",
            "!",
            "!",
        ),
        ("li:last-child", &points, "!", "!"),
    ];
    let mut texts = cases.map(|(_, text, ..)| text.to_string());
    let watched = watch_text_deck(&cases.map(|(_, text, ..)| ("A", text)));
    let editor = open_editor(browser, &watched, 2).await;

    for (index, (tag, _, typed, written)) in cases.into_iter().enumerate() {
        editor.select_slide(index + 2).await;
        editor.click_on_slide(&format!(".caption {tag}")).await;
        editor.wait_for_focus(TEXT).await;
        editor.press("Ctrl+End").await;
        editor.type_text(typed).await;
        editor.wait_for(IS_CURSOR_VISIBLE).await;
        // A block that has changed gets an empty line above it.
        texts[index] = texts[index].replace("Ask:<br>", "Ask:<br><br>") + written;
        let expected = make_table(&texts.each_ref().map(|text| ("A", text.as_str())));
        assert_eq!(read_saved(editor, &watched, "slides.tsv").await, expected);
    }
    editor.select_slide(3).await;
    editor.wait_for_slide_count(".caption li", 3).await;
    close_editor(editor, &watched).await;
}

/// The buttons of the toolbar act on the text that has the cursor, and leave it there.
pub async fn buttons_format_the_text(browser: &mut Browser) {
    let watched = watch_text_deck(&[("A", "One")]);
    let editor = open_editor(browser, &watched, 2).await;
    editor.focus_end(TEXT).await;
    editor.type_text(" ").await;
    for (button, typed, written) in [
        ("Italic", "two\n", "One *two*"),
        ("• List", "one\n\n", "<br>- one"),
        ("Formula", "x^2\n\n", "$x^2$"),
        ("Table", "a\tb", "| a | b |"),
    ] {
        editor.click_control(button).await;
        editor.type_text(typed).await;
        assert_saved(editor, &watched, "slides.tsv", written).await;
    }
    let parts = ".caption :is(ul, math, table)";
    editor.wait_for_slide_count(parts, 3).await;
    close_editor(editor, &watched).await;
}

/// E works on a Russian keyboard, and the Enter that confirms a Japanese word does nothing else.
pub async fn other_keyboards_and_input_methods_work(browser: &mut Browser) {
    let watched = watch_text_deck(&[("A", "Ask")]);
    browser.open(&watched.page_url("2.html")).await;
    browser.find_element("button.edit").await;
    let press = async |key: &str, code: &str, key_code: u32, modifiers: u32| {
        let event = json!({
            "type": "rawKeyDown", "key": key, "code": code, "windowsVirtualKeyCode": key_code,
            "modifiers": modifiers,
        });
        browser
            .send_cdp_command("Input.dispatchKeyEvent", event)
            .await;
    };
    press("у", "KeyE", 69, 0).await;
    let editor = Editor::attach(browser).await;
    editor.wait_for_selection(2).await;

    for field in [TITLE, TEXT] {
        editor.focus_end(field).await;
        let reading = json!({ "text": "ごうい", "selectionStart": 3, "selectionEnd": 3 });
        editor
            .send_cdp_command("Input.imeSetComposition", reading)
            .await;
        // The slide is loaded anew in the middle of the word.
        editor.wait_for_slide_text("main", "ごうい").await;
        editor
            .send_cdp_command("Input.insertText", json!({ "text": "合意" }))
            .await;
        // Safari ends the composition first, and marks its Enter only by this code.
        press("Enter", "Enter", 229, 0).await;
        editor.type_text("!").await;
        editor.wait_for_slide_text("main", "合意!").await;
    }
    let expected = make_table(&[("A合意!", "Ask合意!")]);
    assert_eq!(read_saved(editor, &watched, "slides.tsv").await, expected);

    // The 2 stands for Ctrl.
    press("я", "KeyZ", 90, 2).await;
    assert_ne!(read_saved(editor, &watched, "slides.tsv").await, expected);
    close_editor(editor, &watched).await;
}

/// Slides are dragged, copied, hidden and deleted in the strip. Undo brings back every byte.
pub async fn slides_are_arranged_and_restored(browser: &mut Browser) {
    let watched = watch_playing_deck();
    let before = watched.read_files();
    let editor = open_editor(browser, &watched, 3).await;
    let names = "[...document.querySelectorAll('.thumbnail')].map((it) => it.ariaLabel).join()";
    let wait_for_names = async |expected: &str| {
        editor.wait_for(&format!("{names} === '{expected}'")).await;
        editor.wait_until_saved().await;
    };

    editor.select_slide(3).await;
    editor.press("Delete").await;
    editor
        .wait_for_text(".toasts", "“A story” and its animation")
        .await;
    let scenes = read_saved(editor, &watched, "scenes.toml").await;
    assert_eq!(
        scenes,
        SCENES[..SCENES.find("\n# This").expect("it has one")]
    );
    editor.wait_for_slide_text("h1", "Last").await;
    editor.wait_for_text(".checks", "All checks pass").await;
    editor.press("Ctrl+z").await;
    wait_for_names("1: A deck,2: Play,3: A story,4: Last").await;
    editor.wait_for_selection(3).await;
    assert!(watched.read_files() == before);

    // Drivers cannot drag. The picture is where people take hold of a slide.
    let drag = format!(
        "((from, to) => [[from, 'dragstart'], [to, 'dragover'], [to, 'drop'], [from, 'dragend']]\
         .map(([element, type]) => element.dispatchEvent(new DragEvent(type, {{ bubbles: true, \
         cancelable: true, clientY: to.getBoundingClientRect().top + 1 }}))))\
         ({}.closest('[draggable=true]'), {})",
        query(&format!("{} .picture", thumbnail(4))),
        query(&thumbnail(2))
    );
    editor.eval(&drag).await;
    wait_for_names("1: A deck,2: Last,3: Play,4: A story").await;
    editor.select_slide(2).await;
    editor.press("Ctrl+Down Ctrl+Up").await;
    let are_own = "[...document.querySelectorAll('.thumbnail')].slice(1, 3).every((it) =>
        it.querySelector('iframe.ready:last-child')?.contentDocument.querySelector('main')
            ?.textContent.includes(it.querySelector('.name').textContent))";
    editor.wait_for(are_own).await;
    editor.press("Ctrl+Down Ctrl+d").await;
    wait_for_names("1: A deck,2: Play,3: Last,4: Last,5: A story").await;

    editor.click_on(".strip li:nth-child(4) .more").await;
    editor.click_control("Hide").await;
    editor.wait_for_text(".sheet-note", "hidden").await;
    editor.replace_text(TITLE, "Later").await;
    wait_for_names("1: A deck,2: Play,3: Last,–: Later (hidden),4: A story").await;
    let after = watched.read_files();

    // The history belongs to the server.
    editor.select_slide(1).await;
    editor.reload().await;
    editor.press(&["Ctrl+z"; 9].join(" ")).await;
    wait_for_names("1: A deck,2: Play,3: A story,4: Last").await;
    assert!(watched.read_files() == before);
    editor.press(&["Ctrl+y Ctrl+Shift+z"; 5].join(" ")).await;
    editor.wait_until_saved().await;
    assert!(watched.read_files() == after);
    close_editor(editor, &watched).await;
}

/// A sentence of a story and a word in the picture change where they are clicked.
pub async fn words_of_an_animation_are_edited_in_place(browser: &mut Browser) {
    let watched = watch_playing_deck();
    let editor = open_editor(browser, &watched, 3).await;
    for beat in 1..=2 {
        editor.click_on_slide("a[rel=next]").await;
        let main = query_slide("main");
        editor
            .wait_for(&format!("{main}?.dataset.beat === '{beat}'"))
            .await;
    }
    editor.focus_end(TEXT).await;
    editor.type_text(" Again.").await;
    let expected = SCENES.replace("Look.\", until", "Look. Again.\", until");
    assert_eq!(read_saved(editor, &watched, "scenes.toml").await, expected);
    editor.wait_for_slide_text("[role=status]", "Again.").await;

    editor.select_slide(2).await;
    editor.click_on_slide(".roles .client").await;
    editor.wait_for_focus("dialog input").await;
    editor.type_text("buyer\n").await;
    editor.wait_for_slide_text(".roles", "Buyer").await;
    assert_saved(editor, &watched, "deck.toml", "name = \"buyer\"").await;

    // The slide has shortcuts for readers: the overview, the talk, the next slide.
    editor.click_actor("client 1").await;
    editor.wait_for_focus("iframe").await;
    editor.type_text("ops ").await;
    editor
        .wait_for_slide_text("[role=status]", "gets apple")
        .await;
    let page = editor.eval(&format!("{SLIDE}.location.pathname")).await;
    assert_eq!(page, "/.preview/free.html");
    assert_eq!(
        editor.client.windows().await.map(|it| it.len()).ok(),
        Some(1)
    );
    close_editor(editor, &watched).await;
}

/// The caption scrolls in its box, and the field on top of it ends where the box does.
pub async fn field_of_a_long_caption_covers_no_control(browser: &mut Browser) {
    let caption = "The client asks, and then it waits for the server. ".repeat(60);
    let slides = format!("{COVER}\ttold\tA story\t{caption}\t\n");
    let watched = WatchProcess::from_files(&[
        ("deck.toml", "title = \"A deck\"\n"),
        ("slides.tsv", &slides),
        ("scenes.toml", SCENES),
        (PROTOCOL_FILE, PROTOCOL),
    ]);
    let editor = open_editor(browser, &watched, 2).await;
    editor.wait_for_slide_count(".lasting", 1).await;
    let (field, controls) = (query(".overlay.text"), query_slide(".controls"));
    let ends_above_controls = format!(
        "Math.abs({field}.offsetTop + {field}.offsetHeight - \
        {controls}.getBoundingClientRect().top) < 2"
    );
    editor.wait_for(&ends_above_controls).await;
    close_editor(editor, &watched).await;
}

/// Shift selects a range. Moving or deleting it is one step of Undo.
pub async fn several_slides_are_moved_and_deleted(browser: &mut Browser) {
    let slides = ["A", "B", "C", "D"].map(|it| (it, "Text"));
    let watched = watch_text_deck(&slides);
    let editor = open_editor(browser, &watched, 2).await;
    let titles = async || {
        let table = read_saved(editor, &watched, "slides.tsv").await;
        let rows = table.lines().skip(2);
        rows.filter_map(|it| it.split('\t').nth(2))
            .collect::<String>()
    };
    editor.select_slide(2).await;
    for (keys, expected) in [
        ("Shift+Down Ctrl+Down", "CABD"),
        ("Delete", "CD"),
        ("Ctrl+z", "CABD"),
        ("Ctrl+z", "ABCD"),
    ] {
        editor.press(keys).await;
        assert_eq!(titles().await, expected, "{keys}");
    }
    assert_eq!(watched.read_file("slides.tsv"), make_table(&slides));
    close_editor(editor, &watched).await;
}
