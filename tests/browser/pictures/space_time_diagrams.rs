//! Tests space-time diagrams (`picture = "lines"`), in which time runs along a line for each actor.

use crate::player::runs::{click_actor, seek_to_end};
use serde_json::json;
use std::fs;
use support::browser::decks::{
    HEADER, build_with_protocols, file_url, lesson_output_dir, number_on_page, page_file_name,
};
use support::browser::engine::Browser;

/// A function that serialises the shapes and texts of a document's diagram, once for each layout.
const SERIALIZE_DIAGRAMS: &str = "((of) => \
    [...of.querySelectorAll('main > figure > .stage .history')].map((group) => \
    [...group.querySelectorAll('path, circle, text')].map((one) => \
    one.tagName + ' ' + ['d', 'cx', 'cy', 'x', 'y'].map((name) => one.getAttribute(name) || '') \
    .join(' ') + ' ' + one.textContent.trim()).join('\\n')))";

/// At the end of its story, a page shows what Rust has drawn for readers without scripts.
pub async fn final_diagram_equals_the_static_one(browser: &mut Browser) {
    let folder = lesson_output_dir("clocks", browser.needs_error_listener());
    for state in 2..=11 {
        browser.open("about:blank").await;
        browser
            .open(&file_url(&folder, &page_file_name(state)))
            .await;
        browser.wait_for_slide(number_on_page(&folder, state)).await;
        seek_to_end(browser).await;
        let html = fs::read_to_string(folder.join(page_file_name(state))).expect("it was built");
        let read = format!(
            "new DOMParser().parseFromString({}, 'text/html')",
            json!(html)
        );
        let [drawn, written] = [
            browser
                .eval(&format!("{SERIALIZE_DIAGRAMS}(document)"))
                .await,
            browser.eval(&format!("{SERIALIZE_DIAGRAMS}({read})")).await,
        ];
        assert_eq!(drawn.as_array().map(Vec::len), Some(3), "slide {state}");
        assert_eq!(drawn, written, "slide {state}");
    }
}

/// The values at the events, in a wide window.
const VALUES: &str = "[...document.querySelectorAll('.history.wide g:has(circle) text')]\
    .map((text) => text.textContent).join(' ')";

/// Vector clocks, and whose messages somebody has read.
const CAUSAL: &str = "\
limit events = 4
role person, people
    clock[person] = 0  \"clock {clock}\"
    read = []  \"read\"
    action tell(n in others) by hand
        when clock[self] < events
        clock[self] = clock[self] + 1
        send message(clock, number(self)) to n as \"{clock}\"
    on message(theirs, who) from p
        when clock[self] < events
        for q in people
            clock[q] = max(clock[q], theirs[q])
        clock[self] = clock[self] + 1
        append who to read
";

/// Four messages between three people.
const CAUSAL_SCENE: &str = "\
[scene.causal]
slides = [0]
protocol = \"causal\"
picture = \"lines\"
cast = { person = 3 }
story = [
  { say = \"One.\", do = \"person 1: tell person 2\", until = \"person 2 gets message\" },
  { say = \"Two.\", do = [\"person 1: tell person 3\", \"person 2: tell person 3\"] },
  { say = \"Three.\", until = \"count(person(3).read) = 2\" },
  { say = \"Four.\", do = \"person 3: tell person 1\", until = \"count(person(1).read) = 1\" },
]
";

/// With two values at each event, all events are drawn, the font stays legible, and the page does
/// not scroll.
async fn assert_two_values_per_event_fit(browser: &Browser) {
    let slides = format!("{HEADER}0\tA\tB\t1\t1\t1\t1\n");
    let name = format!("causal-{}", browser.engine.name);
    let folder = build_with_protocols(&name, &slides, CAUSAL_SCENE, &[("causal", CAUSAL)], &[]);
    browser.open(&file_url(&folder, "index.html")).await;
    browser.wait_for_slide(0).await;
    browser.resize_window(1280, 720).await;
    seek_to_end(browser).await;
    browser
        .wait_for("document.querySelectorAll('.history.wide circle').length === 8")
        .await;

    let values = browser.eval(VALUES).await;
    let values = values.as_str().unwrap_or_default();
    assert!(values.ends_with("3, 2, 3 3"), "{values}");
    let letters = "((text) => parseFloat(getComputedStyle(text).fontSize) * \
                   text.getScreenCTM().a)(document.querySelector('.history.wide text'))";
    let letters = browser.eval(letters).await;
    assert!(letters.as_f64() >= Some(18.0), "{letters} pixels");
    let scrolls = "document.scrollingElement.scrollHeight > innerHeight";
    assert_eq!(browser.eval(scrolls).await, json!(false));
}

/// The lines grow with each sentence and each click, and an event keeps its place.
pub async fn diagram_grows_with_the_run(browser: &mut Browser) {
    let folder = lesson_output_dir("clocks", browser.needs_error_listener());
    browser.open(&file_url(&folder, "5.html")).await;
    browser.wait_for_slide(number_on_page(&folder, 5)).await;
    let holds = |values: &str| format!("{VALUES} === '{values}'");
    assert_eq!(
        browser.eval(VALUES).await,
        json!(""),
        "nothing has happened yet"
    );
    browser.press_keys("\u{E014}").await;
    let rests = " && !!document.querySelector('.stage.resting')";
    browser.play_until(&(holds("1 2") + rests)).await;
    let place = "document.querySelector('.history.wide circle').getAttribute('cx')";
    let first = browser.eval(place).await;
    browser.press_keys("\u{E014}").await;
    browser.play_until(&holds("1 2 3")).await;
    assert_eq!(browser.eval(place).await, first);
    // Going back takes events away again.
    browser.press_keys("\u{E012}").await;
    browser.wait_for(&holds("1 2")).await;
    browser.click("[data-do=reset]").await;
    browser.wait_for(&holds("")).await;
    click_actor(browser, "process 2").await;
    browser.play_until(&holds("1 2")).await;
    assert_two_values_per_event_fit(browser).await;
}
