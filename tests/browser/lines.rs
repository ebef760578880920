//! Tests space-time diagrams (`picture = "lines"`), in which time runs along a line for each actor.

use crate::deck::{HEADER, address, built_with, lesson, page};
use crate::engine::Browser;
use crate::player::{click, to_end};
use serde_json::json;
use std::fs;

/// A function that serialises the shapes and texts of a document's diagram, once for each layout.
const DRAWN: &str = "((of) => [...of.querySelectorAll('main .history')].map((group) => \
    [...group.querySelectorAll('path, circle, text')].map((one) => \
    one.tagName + ' ' + ['d', 'cx', 'cy', 'x', 'y'].map((name) => one.getAttribute(name) || '') \
    .join(' ') + ' ' + one.textContent.trim()).join('\\n')))";

/// At the end of its story, a page shows what Rust has drawn for readers without scripts.
pub async fn as_without_scripts(browser: &mut Browser) {
    let folder = lesson("clocks", browser.needs_listener());
    for state in 2..=11 {
        browser.open("about:blank").await;
        browser.open(&address(&folder, &page(state))).await;
        browser.wait_for_slide(state).await;
        to_end(browser).await;
        let html = fs::read_to_string(folder.join(page(state))).expect("it was built");
        let read = format!(
            "new DOMParser().parseFromString({}, 'text/html')",
            json!(html)
        );
        let [drawn, written] = [
            browser.ask(&format!("{DRAWN}(document)")).await,
            browser.ask(&format!("{DRAWN}({read})")).await,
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
const TOLD: &str = "\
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
async fn two_values(browser: &Browser) {
    let slides = format!("{HEADER}0\tA\tB\t1\t1\t1\t1\n");
    let name = format!("causal-{}", browser.engine.name);
    let folder = built_with(&name, &slides, TOLD, &[("causal", CAUSAL)], &[]);
    browser.open(&address(&folder, "index.html")).await;
    browser.wait_for_slide(0).await;
    browser.resize(1280, 720).await;
    to_end(browser).await;
    browser
        .wait_for("document.querySelectorAll('.history.wide circle').length === 8")
        .await;

    let values = browser.ask(VALUES).await;
    let values = values.as_str().unwrap_or_default();
    assert!(values.ends_with("3, 2, 3 3"), "{values}");
    let letters = "((text) => parseFloat(getComputedStyle(text).fontSize) * \
                   text.getScreenCTM().a)(document.querySelector('.history.wide text'))";
    let letters = browser.ask(letters).await;
    assert!(letters.as_f64() >= Some(18.0), "{letters} pixels");
    let scrolls = "document.scrollingElement.scrollHeight > innerHeight";
    assert_eq!(browser.ask(scrolls).await, json!(false));
}

/// The lines grow with each sentence and each click, and an event keeps its place.
pub async fn grow(browser: &mut Browser) {
    let folder = lesson("clocks", browser.needs_listener());
    browser.open(&address(&folder, "5.html")).await;
    browser.wait_for_slide(5).await;
    let holds = |values: &str| format!("{VALUES} === '{values}'");
    assert_eq!(
        browser.ask(VALUES).await,
        json!(""),
        "nothing has happened yet"
    );
    browser.press("\u{E014}").await;
    browser.wait_for(&holds("1 2")).await;
    let place = "document.querySelector('.history.wide circle').getAttribute('cx')";
    let first = browser.ask(place).await;
    browser.press("\u{E014}").await;
    browser.wait_for(&holds("1 2 3")).await;
    assert_eq!(browser.ask(place).await, first);
    // Going back takes events away again.
    browser.press("\u{E012}").await;
    browser.wait_for(&holds("1 2")).await;
    browser.click("[data-do=reset]").await;
    browser.wait_for(&holds("")).await;
    click(browser, "process 2").await;
    browser.wait_for(&holds("1 2")).await;
    two_values(browser).await;
}
