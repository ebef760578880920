//! An author writes a protocol, records its story, asks about it, and makes claims and a game.

use crate::editor::decks::{
    PROTOCOL, PROTOCOL_FILE, SCENES, assert_saved, close_editor, open_editor, read_saved,
    watch_playing_deck, watch_text_deck,
};
use serde_json::json;
use support::browser::editor::{CODE, Editor, SLIDE, control, query, query_slide};
use support::browser::engine::Browser;
use support::watch_process::WatchProcess;

/// The sentence below the title of a slide that plays.
const STATUS: &str = "[role=status]";

/// Puts the cursor at the end of the first line of a protocol that contains `part`.
async fn go_to_line(editor: Editor<'_>, text: &str, part: &str) {
    let index = text.lines().position(|line| line.contains(part));
    editor.focus_end(CODE).await;
    // Down would also stop in the middle of a line that is wrapped.
    let steps = " End Right".repeat(index.expect("it has such a line"));
    editor.press(&format!("Ctrl+Home{steps} End")).await;
    editor.wait_for_text(".cm-activeLine", part).await;
}

/// Clicks an actor, and skips to the end of what follows.
async fn play_to_end(editor: Editor<'_>, actor: &str, last_words: &str) {
    editor.click_actor(actor).await;
    editor
        .wait_for(&format!("!!{}", query_slide(".stage.begun")))
        .await;
    let seek = format!(
        "((time) => (time.value = time.max, time.dispatchEvent(new Event('input'))))({})",
        query_slide("[data-do=scrubber]")
    );
    editor.eval(&seek).await;
    editor.wait_for_slide_text(STATUS, last_words).await;
}

/// A deck without any protocol gets one, whose text is then replaced, renamed and struck out.
pub async fn empty_deck_gets_a_protocol_of_its_own(browser: &mut Browser) {
    let watched = watch_text_deck(&[("Caches", "Text")]);
    let file = "protocols/caches.protocol";
    let editor = open_editor(browser, &watched, 2).await;
    editor.click_control("Add an animation").await;
    editor.type_text("Caches").await;
    editor.click_control("Client and server").await;
    editor.wait_for_text(CODE, "role client").await;
    editor.wait_for_slide_count("[data-actor]", 3).await;
    let width = format!("{}.clientWidth / innerWidth", query(CODE));
    assert!(editor.eval(&width).await.as_f64() > Some(0.38));
    editor.click_control("Language reference").await;
    editor.wait_for_text(".reference", "invariant").await;
    editor.click_control("Language reference").await;

    // A list of suggestions is open, and Enter still begins a line.
    let text = "role cache\n    price = 1 \"price\"\n    action raise by hand\n        \
        when price < 2\n        price = 2\n        say \"{self} wants {price}.\"\n        ";
    editor
        .replace_text(CODE, "role cache\nprice = 1 \"price\"\n")
        .await;
    editor
        .type_text("action raise by hand\nwhen price < 2\npr")
        .await;
    editor.wait_for_text(".cm-completionLabel", "price").await;
    editor
        .type_text("ice = 2\nsay \"{self} wants {price}.\"")
        .await;
    editor.wait_until_saved().await;
    editor.press("Enter").await;
    assert_eq!(read_saved(editor, &watched, file).await, text);
    editor.wait_for_slide_count("[data-actor^=cache]", 2).await;
    editor.wait_for_slide_count("[data-actor]", 2).await;

    go_to_line(editor, text, "when price").await;
    editor.click_control("Leave this line out").await;
    assert_saved(
        editor,
        &watched,
        "scenes.toml",
        "without = [\"when-price\"]",
    )
    .await;
    assert_saved(editor, &watched, file, "when price < 2  @when-price\n").await;
    editor.click_control("Story").await;
    editor.click_control("● Record a story").await;
    for sentence in ["Once.\n", "Only without the line, twice.\n"] {
        play_to_end(editor, "cache 1", "wants 2").await;
        editor.type_text(sentence).await;
    }
    editor.click_control("■ Done").await;
    editor.wait_for_slide_count("#told li", 2).await;
    let scenes = read_saved(editor, &watched, "scenes.toml").await;
    assert_eq!(scenes.matches("do = \"cache 1").count(), 2, "{scenes}");

    editor.click_control("Protocol").await;
    go_to_line(editor, text, "role cache").await;
    editor.type_text("r").await;
    editor
        .click_control("Rename “cache” to “cacher” everywhere")
        .await;
    editor.wait_for_slide_count("[data-actor^=cacher]", 2).await;
    assert_saved(editor, &watched, "scenes.toml", "do = \"cacher 1").await;
    close_editor(editor, &watched).await;
}

/// A change that breaks the story of another slide stays a draft, names that slide, and offers to
/// record its story again.
pub async fn broken_story_is_named_and_recorded_again(browser: &mut Browser) {
    let watched = watch_playing_deck();
    let editor = open_editor(browser, &watched, 2).await;
    editor.click_control("Protocol").await;
    go_to_line(editor, PROTOCOL, "on request").await;
    editor.type_text("\nwhen value = pear").await;
    editor
        .wait_for_text(".protocol .problem", "Slide 3: A story")
        .await;
    editor
        .wait_for_text(".protocol .problem", "draft is kept")
        .await;
    assert_eq!(editor.read_text(".saved").await, "Draft kept");
    assert!(
        !editor
            .read_text(".protocol .problems")
            .await
            .contains("synod ")
    );
    assert_eq!(watched.read_file(PROTOCOL_FILE), PROTOCOL);

    editor
        .click_control("Remove the story, and record it again")
        .await;
    editor.wait_for_text(".panel details", "Look.").await;
    editor.wait_for_selection(3).await;
    assert_saved(
        editor,
        &watched,
        PROTOCOL_FILE,
        "from c\n        when value = pear\n",
    )
    .await;
    play_to_end(editor, "client 1", "ignores the message").await;
    editor.type_text("No answer comes.\nHalf a sent").await;

    editor.reload().await;
    editor.click_control("● Go on recording").await;
    editor.click_on("textarea.recording").await;
    editor.press("Ctrl+End e n c e .").await;
    editor.click_control("■ Done").await;
    editor
        .wait_for_slide_text("#told", "Half a sentence.")
        .await;
    let sentence = "{ say = \"No answer comes.\", do = \"client 1";
    assert_saved(editor, &watched, "scenes.toml", sentence).await;
    close_editor(editor, &watched).await;
}

/// Typing stops a run, and the end of the sentence lets it go on, whatever happens in between.
pub async fn recording_plays_on_after_a_reload(browser: &mut Browser) {
    let watched = watch_playing_deck();
    let editor = open_editor(browser, &watched, 2).await;
    editor.click_control("Story").await;
    editor.click_control("● Record a story").await;
    editor.wait_until_settled().await;
    // One script does both, because on a busy machine the run could be over in between.
    let click_and_stop = format!(
        "({}.dispatchEvent(new MouseEvent('click', {{ bubbles: true }})), \
         document.querySelector('textarea.recording').focus(), 1)",
        query_slide("[data-actor=\"client 1\"]")
    );
    editor.eval(&click_and_stop).await;
    editor.type_text("It as").await;

    editor.reload().await;
    editor.click_control("● Go on recording").await;
    editor.wait_until_settled().await;
    editor.click_on("textarea.recording").await;
    editor.type_text("ks.\n").await;
    editor.wait_for_slide_text(STATUS, "gets apple").await;
    close_editor(editor, &watched).await;
}

/// Undo takes back what the author sees. Going back into a sentence and clicking ends it there.
pub async fn recording_is_undone_rewound_and_saved_in_order(browser: &mut Browser) {
    let watched = watch_playing_deck();
    let editor = open_editor(browser, &watched, 2).await;
    editor.click_control("Protocol").await;
    go_to_line(editor, PROTOCOL, "role server").await;
    editor.type_text("  # mine").await;
    editor.click_control("Story").await;
    editor.click_control("● Record a story").await;
    editor.wait_until_settled().await;

    play_to_end(editor, "server 1", "changes its value").await;
    for (keys, value) in [("Ctrl+z", "apple"), ("Ctrl+y", "pear"), ("Ctrl+z", "apple")] {
        editor.press(keys).await;
        let shown = "[data-actor='server 1'] .value[data-register]";
        editor.wait_for_slide_text(shown, value).await;
    }
    editor.wait_for_text(".toasts", "the last click").await;
    assert_saved(editor, &watched, PROTOCOL_FILE, "# mine").await;

    play_to_end(editor, "client 1", "gets apple").await;
    editor.type_text("It asks.\n").await;
    let step_back = format!("({}.click(), 1)", query_slide("[data-do=back]"));
    editor.eval(&step_back).await;
    editor.wait_for_slide_text(STATUS, "answers").await;
    editor.click_actor("server 1").await;
    editor.wait_for_text(".beats", "now ends where").await;
    editor.press("Ctrl+z").await;
    let is_whole = "!document.querySelector('.beats').textContent.includes('now ends where')";
    editor.wait_for(is_whole).await;
    editor.wait_for_slide_text(STATUS, "gets apple").await;
    editor.eval(&step_back).await;
    editor.wait_for_slide_text(STATUS, "answers").await;
    editor.click_actor("server 1").await;
    editor.wait_for_text(".beats", "now ends where").await;
    editor.wait_for_slide_text(STATUS, "gets apple").await;
    editor.type_text("It is stale.\n").await;
    editor.click_control("■ Done").await;
    editor.wait_for_slide_count("#told li", 2).await;
    let scenes = read_saved(editor, &watched, "scenes.toml").await;
    let parts = [
        "It asks.",
        "do = \"client 1",
        "It is stale.",
        "do = \"server 1",
    ];
    assert!(parts.map(|it| scenes.find(it)).is_sorted(), "{scenes}");

    for expected in ["the story of this slide", "the protocol “ask”"] {
        editor.click_on("[title^=Undo]").await;
        editor.wait_for_text(".toasts", expected).await;
    }
    editor.wait_for_text(CODE, "role server").await;
    assert_eq!(read_saved(editor, &watched, PROTOCOL_FILE).await, PROTOCOL);
    close_editor(editor, &watched).await;
}

pub async fn accepted_story_notices_other_values(browser: &mut Browser) {
    let watched = watch_playing_deck();
    let editor = open_editor(browser, &watched, 3).await;
    editor.click_control("Story").await;
    editor.click_control("Accept the story").await;
    editor
        .wait_for(&format!("!!{}", query(".beats .checked")))
        .await;
    assert_saved(editor, &watched, "scenes.toml", "answer = apple").await;

    editor.click_control("Protocol").await;
    go_to_line(editor, PROTOCOL, "on request").await;
    editor.type_text("\nvalue = pear").await;
    editor
        .wait_for_text(".protocol .problem", "becomes pear instead of apple")
        .await;
    assert_eq!(watched.read_file(PROTOCOL_FILE), PROTOCOL);

    editor.click_control("Accept the story’s new values").await;
    editor
        .wait_for(&format!("!{}", query(".protocol .problem")))
        .await;
    assert_saved(editor, &watched, "scenes.toml", "answer = pear").await;
    let rule = "from c\n        value = pear\n";
    assert_saved(editor, &watched, PROTOCOL_FILE, rule).await;
    close_editor(editor, &watched).await;
}

/// Two stories object to a draft, so it is still a draft after one of them has been accepted.
pub async fn accepting_does_not_cover_later_typing(browser: &mut Browser) {
    let scene = |name| {
        format!(
            "[scene.{name}]\nprotocol = 'ask'\ncast = {{ client = 1, server = 1 }}\ndrive = 'auto'\n\
             story = [{{ say = 'Look.', do = 'client 1', changes = 'client 1: answer = apple' }}]\n"
        )
    };
    let watched = WatchProcess::from_files(&[
        ("deck.toml", "title = 'A deck'\n"),
        (
            "slides.tsv",
            "scene\ttitle\tsubtitle\none\tA\tB\ntwo\tC\tD\n",
        ),
        ("scenes.toml", &(scene("one") + &scene("two"))),
        (PROTOCOL_FILE, PROTOCOL),
    ]);
    let editor = open_editor(browser, &watched, 1).await;
    let has_objections = |count| {
        let problems = "[...document.querySelectorAll('.protocol .problem')]";
        format!("{problems}.filter((it) => it.textContent.includes('pear')).length === {count}")
    };
    editor.click_control("Protocol").await;
    go_to_line(editor, PROTOCOL, "on request").await;
    editor.type_text("\nvalue = pear").await;
    editor.wait_for(&has_objections(2)).await;
    editor.click_control("Accept the story’s new values").await;
    editor.wait_for(&has_objections(1)).await;

    editor.focus_end(CODE).await;
    editor.type_text("# more").await;
    editor.wait_for(&has_objections(2)).await;
    close_editor(editor, &watched).await;
}

/// The recording begins while the change of the protocol is still on its way to the server.
pub async fn recording_waits_for_the_latest_protocol(browser: &mut Browser) {
    let watched = watch_playing_deck();
    let editor = open_editor(browser, &watched, 2).await;
    editor.click_control("Protocol").await;
    go_to_line(editor, PROTOCOL, "{self} gets").await;
    editor.hold_requests().await;
    editor.press("Left Left").await;
    editor.type_text(" at last").await;
    editor.click_at_once(&control("Story")).await;
    editor.click_at_once(&control("● Record")).await;
    editor
        .wait_for("!document.querySelector('.frames .loading')")
        .await;
    editor.release_requests().await;

    editor
        .wait_for(&format!("!!{SLIDE}?.URL.includes('?record')"))
        .await;
    play_to_end(editor, "client 1", "at last").await;
    close_editor(editor, &watched).await;
}

/// A question survives a missed click and a reload, and can be changed and removed afterwards.
pub async fn question_is_asked_changed_and_removed(browser: &mut Browser) {
    let watched = watch_playing_deck();
    let editor = open_editor(browser, &watched, 3).await;
    editor.click_control("Story").await;
    editor.click_control("Ask a question").await;
    editor.wait_for_focus("input[aria-label=Question]").await;
    editor.type_text("What does it get?").await;
    editor.click_control("Answer 1").await;
    editor.type_text("An apple").await;
    editor.click_on(".toolbar h1").await;
    editor.type_text(" e s").await;
    editor.reload().await;

    editor.click_control("Ask a question").await;
    editor.click_control("Answer 2").await;
    editor.type_text("A pear").await;
    editor.wait_for_text(".panel fieldset", "apple").await;
    editor.click_control("Ask this").await;
    editor
        .wait_for_slide_text("main", "What does it get?")
        .await;
    let guess = "{ say = \"An apple\", when = \"client(1).answer = apple\" }";
    assert_saved(editor, &watched, "scenes.toml", guess).await;

    editor
        .focus_end(".panel [role=textbox][aria-label='answer 2']")
        .await;
    editor.type_text("l").await;
    assert_saved(editor, &watched, "scenes.toml", "{ say = \"A pearl\" }").await;
    editor.click_control("Change the answers").await;
    let texts = "[...document.querySelectorAll('.panel section input[type=text]')]\
        .filter((it) => it.checkVisibility()).map((it) => it.value)";
    let expected = json!(["What does it get?", "An apple", "A pearl", "", ""]);
    assert_eq!(editor.eval(texts).await, expected);
    editor.click_control("‹ Back to the story").await;

    editor.click_control("Remove the question").await;
    assert_eq!(read_saved(editor, &watched, "scenes.toml").await, SCENES);
    assert!(
        !watched
            .read_file("slides.tsv")
            .contains("What does it get?")
    );
    editor.wait_for_slide_count(".asks", 0).await;
    close_editor(editor, &watched).await;
}

/// Pointing at a value makes a game, or shows a run. A story that is there stays.
pub async fn values_become_a_game_or_a_run(browser: &mut Browser) {
    let watched = watch_playing_deck();
    let editor = open_editor(browser, &watched, 2).await;
    let value = "[data-actor='client 1'] .value[data-register]";
    editor.click_control("Story").await;
    editor.click_control("Make it a game").await;
    editor.wait_for_text(".panel", "Play to the goal").await;
    editor.click_actor("server 1").await;
    let price = "[data-actor='server 1'] .value[data-register]";
    editor.wait_for_slide_text(price, "pear").await;
    editor.click_on_slide(price).await;
    editor.click_control("…and no message is under way").await;
    editor.wait_for_text(".offers .card", "under way").await;
    editor.click_on(".offers .card").await;
    editor.click_control("Make this the game").await;
    editor.wait_for_slide_text(".dare", "possible in").await;
    assert_saved(editor, &watched, "scenes.toml", "drive = \"network\"").await;
    assert_saved(editor, &watched, PROTOCOL_FILE, "under way) = 0").await;
    editor.wait_for_text(".checks", "All checks pass").await;
    editor.click_control("Make it homework").await;
    editor.wait_for_text(".panel", "synod grade free ").await;
    editor.wait_for_slide_count(".homework input", 1).await;
    editor.click_control("Remove the game").await;
    assert_eq!(read_saved(editor, &watched, "scenes.toml").await, SCENES);

    editor.select_slide(3).await;
    editor.click_control("Sentence 2").await;
    editor.wait_for_slide_text(value, "apple").await;
    editor.click_control("This must never happen").await;
    editor.click_on_slide(value).await;
    editor.click_on(".offers .card").await;
    editor.wait_for_text(".offers", "But it does happen").await;
    editor.click_control("Show readers this run").await;
    editor.wait_for_text(".toasts", "on a new slide").await;
    editor.wait_for_selection(4).await;
    let scenes = read_saved(editor, &watched, "scenes.toml").await;
    let added = scenes.strip_prefix(SCENES);
    assert!(added.is_some_and(|it| it.contains("find = ")), "{scenes}");
    close_editor(editor, &watched).await;
}

/// A run that breaks a claim becomes a slide, also if a random search has found it.
pub async fn counterexample_becomes_a_slide(browser: &mut Browser) {
    let watched = watch_playing_deck();
    let editor = open_editor(browser, &watched, 2).await;
    let claim = "\ninvariant fresh\n    all c in clients: c.answer != pear\n\n\
        search 2000 runs of 1 client, 1 server\n";
    watched.save_file(PROTOCOL_FILE, &format!("{PROTOCOL}{claim}"));
    editor.wait_for_text(".checks", "problem").await;
    editor.click_on(".checks").await;
    editor.click_control("Show it on a new slide").await;
    editor.wait_for_selection(3).await;
    assert_saved(editor, &watched, "scenes.toml", "[scene.fresh]").await;
    assert!(watched.read_file("scenes.toml").starts_with(SCENES));
    editor.wait_for_slide_text("h1", "How “fresh” breaks").await;
    close_editor(editor, &watched).await;
}

/// What actors hold may be a list or a table, and each is edited as it is written.
pub async fn values_are_edited_in_the_form_that_they_have(browser: &mut Browser) {
    let scenes = "[scene.s]\ncast = { shop = 1, bank = 1 }\n\
        registers = { shop = ['cart 3'], bank = { paid = 0, tries = '1' } } # both\n";
    let watched = WatchProcess::from_files(&[
        ("deck.toml", "title = \"A\"\n"),
        ("slides.tsv", "title\tsubtitle\tscene\nA\tB\t\nC\tD\ts\n"),
        ("scenes.toml", scenes),
    ]);
    let editor = open_editor(browser, &watched, 2).await;
    editor.click_control("Picture").await;
    for (field, text) in [
        ("textarea", "cart 4"),
        (".entry .entry label + label input", "all"),
    ] {
        editor
            .click_on(&format!("[data-key=registers] {field}"))
            .await;
        editor.press("Ctrl+a").await;
        editor.type_text(text).await;
        assert_saved(editor, &watched, "scenes.toml", text).await;
    }
    let expected = scenes
        .replace("cart 3", "cart 4")
        .replace("= 0", "= \"all\"");
    assert_eq!(watched.read_file("scenes.toml"), expected);
    close_editor(editor, &watched).await;
}

/// A slide keeps showing a bug once the protocol has been repaired.
pub async fn counterexample_survives_the_repair(browser: &mut Browser) {
    let protocol = "role worker\n    is_done = 0\n    action pay by hand\n        \
        when is_done = 0\n        is_done = 1\n        send charge() to dbs\n\
        role db\n    charges = 0 \"charges\"\n    on charge()\n        charges = 1 + charges\n\
        invariant once\n    db(1).charges <= 1\n";
    let watched = WatchProcess::from_files(&[
        ("deck.toml", "title = \"A\"\n"),
        ("slides.tsv", "title\tsubtitle\tscene\nA\tB\t\nC\tD\ts\n"),
        (
            "scenes.toml",
            "[scene.s]\nprotocol = 'p'\ncast = { worker = 1, db = 1 }\n",
        ),
        ("protocols/p.protocol", protocol),
    ]);
    let editor = open_editor(browser, &watched, 2).await;
    let search = "search every order of 2 workers, 1 db\n";
    watched.save_file("protocols/p.protocol", &format!("{protocol}{search}"));
    editor.wait_for_text(".checks", "problem").await;
    editor.click_on(".checks").await;
    editor.click_control("Show it on a new slide").await;
    editor.wait_for_slide_text("h1", "How “once” breaks").await;

    editor.click_control("Protocol").await;
    editor.wait_for_text(CODE, "1 + charges").await;
    go_to_line(editor, protocol, "1 + charges").await;
    editor.press(&["Backspace"; 10].join(" ")).await;
    editor
        .wait_for_text(".problem", "The story does not fit")
        .await;
    editor
        .click_control("Keep both: this slide plays the protocol as it was")
        .await;
    assert_saved(editor, &watched, "protocols/p.protocol", "charges = 1\n").await;
    assert!(
        watched
            .read_file("protocols/p-before.protocol")
            .starts_with(protocol)
    );
    assert!(watched.read_file("scenes.toml").contains("\"p-before\""));

    let check = support::command::run_synod(watched.folder.path(), &["check"]);
    assert!(check.status.success(), "{check:?}");
    close_editor(editor, &watched).await;
}

/// The controls of the tab *Picture* set and remove their keys, and the slide follows.
pub async fn picture_follows_its_settings(browser: &mut Browser) {
    let watched = watch_playing_deck();
    let editor = open_editor(browser, &watched, 2).await;
    editor.click_control("Picture").await;
    for (count, has_faults) in [(3, true), (1, false)] {
        editor.click_on("[data-key=cast] input").await;
        editor.press(&format!("Ctrl+a {count}")).await;
        editor
            .wait_for_slide_count("[data-actor^=client]", count)
            .await;
        editor.click_control("crash an actor").await;
        let scenes = read_saved(editor, &watched, "scenes.toml").await;
        assert_eq!(
            scenes.contains("faults = [\"kill\"]"),
            has_faults,
            "{scenes}"
        );
    }
    assert_eq!(watched.read_file("scenes.toml"), SCENES);

    editor.click_control("Name and look of “server”").await;
    editor.click_on("details[open] input").await;
    editor.press("Ctrl+a").await;
    editor.type_text("origin\n").await;
    editor
        .wait_for_slide_count("[data-actor='origin 1']", 1)
        .await;
    let scenes = read_saved(editor, &watched, "scenes.toml").await;
    assert_eq!(scenes, SCENES.replace("server", "origin"));

    editor.click_control("Slide").await;
    editor.click_control("Remove it").await;
    editor
        .wait_for(&format!("{SLIDE}?.querySelector('.stage') === null"))
        .await;
    assert!(!watched.read_file("scenes.toml").contains("scene.free"));
    close_editor(editor, &watched).await;
}

/// The form offers conditions in the words of the picture, and tells students what it assumes.
pub async fn exercise_is_made_without_code_and_printed(browser: &mut Browser) {
    let watched = watch_playing_deck();
    let editor = open_editor(browser, &watched, 3).await;
    editor.click_control("Insert").await;
    editor.click_control("An exercise").await;
    editor.click_on(".panel input[placeholder*=next]").await;
    editor.type_text("Who can get the pear?").await;
    for label in ["client", "has is pear"] {
        let option = format!(
            "[...document.querySelectorAll('.panel option')].find((it) => it.text === '{label}')"
        );
        let choose = "it.selected = true, it.parentNode.dispatchEvent(new Event('change'))";
        editor
            .eval(&format!("((it) => ({choose}))({option})"))
            .await;
    }
    editor.replace_text(".panel input[type=number]", "2").await;
    editor.click_control("Make the exercise").await;
    assert_saved(editor, &watched, "scenes.toml", "one.answer = pear").await;
    let question = "Who can get the pear? Assume no further ask or change.";
    editor.wait_for_slide_text(".ask", question).await;

    editor.click_on_slide(".exercise > .ask").await;
    editor.wait_for_focus("[data-key=exercise] input").await;

    // A real download would leave a file behind.
    let catch = "HTMLAnchorElement.prototype.click = function () { window.named = this.download; }";
    editor.eval(&format!("({catch}, true)")).await;
    editor.click_control("Export").await;
    editor.click_control("Exam sheets").await;
    editor.replace_text("dialog input", "2").await;
    editor.click_control("Download").await;
    editor
        .wait_for(r"/^a-deck-exam-\d+\.zip$/.test(window.named)")
        .await;
    close_editor(editor, &watched).await;
}

/// The copy of a slide with a story must not stay behind, and the form must not get lost.
pub async fn refused_exercise_changes_nothing(browser: &mut Browser) {
    let watched = watch_playing_deck();
    let editor = open_editor(browser, &watched, 3).await;
    let read =
        || ["slides.tsv", "scenes.toml"].map(|it| watched.read_files()[it].trim_ascii().to_vec());
    let before = read();
    editor.click_control("Insert").await;
    editor.click_control("An exercise").await;
    editor.click_on(".panel input[placeholder*=next]").await;
    editor.type_text("Who?").await;
    let condition = ".panel input[data-own-undo][value]:not([placeholder], [type])";
    editor.click_on(condition).await;
    editor.type_text("nonsense").await;
    editor.click_control("Make the exercise").await;

    // Only a form that was opened again has the draft in its attributes.
    editor.find_element(".panel input[value=nonsense]").await;
    editor.wait_for_text(".problems", "nonsense").await;
    assert!(read() == before);
    editor.click_control("Cancel").await;
    close_editor(editor, &watched).await;
}

/// Leaving out a line says at once what breaks, and one more click shows it.
pub async fn line_is_left_out_and_its_run_shown(browser: &mut Browser) {
    let protocol = "role lamp\n    light = 0  \"light\"\n    action raise by hand\n        \
        when light < 3\n        when light < 1\n        light = light + 1\n\n\
        invariant dim\n    all l in lamps: l.light < 2\n    say \"A lamp is too bright.\"\n";
    let scene = "[scene.one]\nprotocol = 'ask'\ncast = { lamp = 1 }\n";
    let watched = WatchProcess::from_files(&[
        ("deck.toml", "title = 'A deck'\n"),
        (
            "slides.tsv",
            "scene\ttitle\tsubtitle\n\tA\tB\none\tWithout `x`\tD\n",
        ),
        ("scenes.toml", scene),
        (PROTOCOL_FILE, protocol),
    ]);
    let editor = open_editor(browser, &watched, 2).await;
    editor.click_control("Protocol").await;
    go_to_line(editor, protocol, "light < 3").await;
    editor.click_control("Leave this line out").await;
    editor
        .wait_for_text(".left-out", "Nothing breaks, in 2 states.")
        .await;
    editor.click_control("Put it back").await;
    assert_saved(editor, &watched, "slides.tsv", "With every line").await;

    go_to_line(editor, protocol, "light < 1").await;
    editor.click_control("Leave this line out").await;
    let verdict = "Without this line, a lamp is too bright.";
    editor.wait_for_text(".left-out", verdict).await;
    assert_saved(editor, &watched, "slides.tsv", "Without `when light < 1`").await;
    editor.click_control("Show this run?").await;
    assert_saved(editor, &watched, "scenes.toml", "find = \"dim\"").await;
    editor
        .wait_for_slide_text("#told", "changes light from 1 to 2")
        .await;
    editor.wait_for_slide_text("#rule .struck", "light").await;
    close_editor(editor, &watched).await;
}

pub async fn protocol_is_renamed_and_deleted(browser: &mut Browser) {
    let watched = watch_playing_deck();
    let editor = open_editor(browser, &watched, 2).await;
    let menu = "[title='Rename or delete the protocol']";
    editor.click_control("Protocol").await;
    editor.click_on(menu).await;
    editor.click_control("Rename…").await;
    editor.type_text("Fruit shop\n").await;
    assert_saved(editor, &watched, "scenes.toml", "\"fruit-shop\"").await;
    assert_eq!(watched.read_file("protocols/fruit-shop.protocol"), PROTOCOL);

    editor.click_on(menu).await;
    editor.click_control("Delete").await;
    editor.wait_for_text(".toasts", "on 2 slides").await;
    assert!(
        !read_saved(editor, &watched, "scenes.toml")
            .await
            .contains("[scene.")
    );
    assert!(watched.read_file("slides.tsv").contains("Speak slowly."));
    close_editor(editor, &watched).await;
}

pub async fn label_with_a_value_is_changed_by_a_click(browser: &mut Browser) {
    let protocol = "role lamp\n    light = 0  \"holds v{light}\"\n    action raise by hand\n        \
        light = 1\n";
    let watched = WatchProcess::from_files(&[
        ("deck.toml", "title = 'A deck'\n"),
        ("slides.tsv", "scene\ttitle\tsubtitle\n\tA\tB\none\tC\tD\n"),
        (
            "scenes.toml",
            "[scene.one]\nprotocol = 'ask'\ncast = { lamp = 2 }\n",
        ),
        (PROTOCOL_FILE, protocol),
    ]);
    let editor = open_editor(browser, &watched, 2).await;
    editor.wait_for_slide_count("[data-actor]", 2).await;
    editor.wait_until_settled().await;
    let label = format!(
        "[...{SLIDE}.querySelectorAll('.stage text')]\
         .find((it) => it.textContent === 'holds' && it.getBoundingClientRect().width > 0)"
    );
    editor.click_at_once(&label).await;
    editor.wait_for_focus("dialog input").await;
    editor.type_text("has v{light}\n").await;
    assert_saved(editor, &watched, PROTOCOL_FILE, "\"has v{light}\"").await;
    close_editor(editor, &watched).await;
}

/// The callouts of the second sentence.
const CALLOUTS: &str = ".beats li:nth-child(2) .key";

/// Adds a callout to the second sentence.
async fn add_callout(editor: Editor<'_>, target: &str, text: &str) {
    editor.click_on(&format!("{CALLOUTS} .link")).await;
    editor.type_text(target).await;
    editor.press("Tab").await;
    editor.type_text(text).await;
}

pub async fn callout_is_edited_at_its_sentence(browser: &mut Browser) {
    let watched = watch_playing_deck();
    let editor = open_editor(browser, &watched, 3).await;
    editor.click_control("Story").await;
    add_callout(editor, "client 1", "has").await;
    // The slide shows a callout only at the end of its sentence.
    editor
        .wait_for_slide_text("main > figure > .stage .callout", "has")
        .await;
    editor.type_text(" it").await;
    editor
        .wait_for_slide_text("main > figure > .stage .callout", "has it")
        .await;
    let expected = SCENES.replace(
        "reply\" }",
        "reply\", callouts = { \"client 1\" = \"has it\" } }",
    );
    assert_eq!(read_saved(editor, &watched, "scenes.toml").await, expected);

    editor.click_on(&format!("{CALLOUTS} .entry button")).await;
    editor
        .wait_for_slide_count("main > figure > .stage .callout", 0)
        .await;
    assert_eq!(read_saved(editor, &watched, "scenes.toml").await, SCENES);
    close_editor(editor, &watched).await;
}

/// Choosing a second preview takes the first one back.
pub async fn arrows_and_preview_are_chosen_at_their_sentence(browser: &mut Browser) {
    let watched = watch_playing_deck();
    let editor = open_editor(browser, &watched, 3).await;
    editor.click_control("Story").await;
    for (nth, key) in [(1, "ask"), (2, "preview")] {
        let sentence = format!(".beats li:nth-child({nth})");
        editor.click_on(&format!("{sentence} > small")).await;
        editor
            .wait_for(&format!("!!document.querySelector('{sentence}.current')"))
            .await;
        let toggle = format!("{sentence} [data-key='story.{key}'] input");
        editor.click_on(&toggle).await;
        assert_saved(editor, &watched, "scenes.toml", &format!("{key} = true")).await;
    }
    editor.click_on(&format!("{CALLOUTS} textarea")).await;
    editor.type_text("reply").await;
    let keys = "reply\", preview = true, arrows = [\"reply\"] }";
    assert_saved(editor, &watched, "scenes.toml", keys).await;
    let saved = read_saved(editor, &watched, "scenes.toml").await;
    assert_eq!(saved, SCENES.replace("reply\" }", keys));
    close_editor(editor, &watched).await;
}

/// The edit before it stays.
pub async fn undo_puts_back_a_refused_setting(browser: &mut Browser) {
    let watched = watch_playing_deck();
    let editor = open_editor(browser, &watched, 3).await;
    editor.click_control("Story").await;
    add_callout(editor, "client 1", "a").await;
    let saved = "callouts = { \"client 1\" = \"a\" }";
    assert_saved(editor, &watched, "scenes.toml", saved).await;

    add_callout(editor, "nobody", "b").await;
    editor
        .wait_for_text(".problem", "Remove this callout")
        .await;
    editor.click_control("Story").await;
    editor.press("Ctrl+z").await;
    let rows = format!("document.querySelectorAll('{CALLOUTS} .entry').length === 1");
    editor.wait_for(&rows).await;
    assert_saved(editor, &watched, "scenes.toml", saved).await;

    // The button does the same as the keys.
    add_callout(editor, "nobody", "b").await;
    editor
        .wait_for_text(".problem", "Remove this callout")
        .await;
    editor.click_control("Story").await;
    editor.click_on("[title^=Undo]").await;
    editor.wait_for(&rows).await;
    assert_saved(editor, &watched, "scenes.toml", saved).await;
    close_editor(editor, &watched).await;
}

pub async fn callout_without_a_target_is_kept(browser: &mut Browser) {
    let watched = watch_playing_deck();
    let editor = open_editor(browser, &watched, 3).await;
    editor.click_control("Story").await;
    add_callout(editor, "", "too late").await;
    editor.wait_for_text(".problem", "points at nothing").await;
    editor.reload().await;
    editor.click_control("Story").await;
    let fields = format!("[...document.querySelectorAll('{CALLOUTS} .entry input')]");
    let is_kept = format!("{fields}.map((it) => it.value).join() === ',too late'");
    editor.wait_for(&is_kept).await;
    editor.click_control("Remove this callout").await;
    close_editor(editor, &watched).await;
}

pub async fn wrong_callout_is_corrected_or_removed_alone(browser: &mut Browser) {
    let watched = watch_playing_deck();
    let editor = open_editor(browser, &watched, 3).await;
    editor.click_control("Story").await;
    add_callout(editor, "clent 1", "S").await;
    editor
        .wait_for_text(".problem", "Remove this callout")
        .await;
    assert!(!editor.read_text(".problem").await.contains("the story"));
    editor.click_control("Write “client 1”").await;
    assert_saved(editor, &watched, "scenes.toml", "{ \"client 1\" = \"S\" }").await;

    add_callout(editor, "S", "b").await;
    editor.click_control("Write “server 1”").await;
    let both = "callouts = { \"client 1\" = \"S\", \"server 1\" = \"b\" }";
    assert_saved(editor, &watched, "scenes.toml", both).await;

    add_callout(editor, "nobody", "c").await;
    editor.click_control("Remove this callout").await;
    assert_saved(editor, &watched, "scenes.toml", both).await;
    let rows = format!("document.querySelectorAll('{CALLOUTS} .entry').length === 2");
    editor.wait_for(&rows).await;
    close_editor(editor, &watched).await;
}

/// The stories of a deck are turned off and on again, and the tab that edits them says so.
pub async fn stories_can_be_turned_off(browser: &mut Browser) {
    let watched = watch_playing_deck();
    let editor = open_editor(browser, &watched, 3).await;
    editor.wait_for_slide_count("#told li", 2).await;
    editor.click_control("Slide").await;
    editor.click_control("The whole lesson").await;
    editor.click_control("Tell stories").await;
    assert_saved(editor, &watched, "deck.toml", "stories = false").await;
    editor.wait_for_slide_count("#told li", 0).await;
    editor.click_control("Story").await;
    editor.wait_for_text("body", "Stories are off").await;

    editor.click_control("Undo").await;
    editor.wait_for_slide_count("#told li", 2).await;
    assert_eq!(read_saved(editor, &watched, "scenes.toml").await, SCENES);
    close_editor(editor, &watched).await;
}
