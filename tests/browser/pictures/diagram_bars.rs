//! Tests the diagram `bars` in the player.

use crate::player::runs::{click_element, seek_to_end};
use serde_json::json;
use std::fs;
use support::browser::decks::{
    build_with_protocols, file_url, lesson_output_dir, number_on_page, page_file_name,
};
use support::browser::engine::Browser;

/// A function that serializes a diagram: its description, and its shapes with their colours.
const SERIALIZE: &str = "((bars) => [bars.getAttribute('aria-label'), \
    ...[...bars.querySelectorAll('path, circle, text')].map((one) => \
    [one.parentNode.getAttribute('data-fill'), one.textContent.trim(), \
    ...['d', 'cx', 'cy', 'r', 'x', 'y'].map((name) => one.getAttribute(name))].join(' '))])";

/// A story of one sentence is printed with the layout of the slide.
const SCENE: &str = r#"
[scene.a]
slides = [1]
protocol = "single"
cast = { client = 2, server = 1 }
fill = { client = "shows", server = "balance" }
bars.while = ["payment = sent", "asks = yes"]
bars.label = ["pay 60", "balance?"]
bars.result = ["", "{shows}"]
bars.effect = ["server gets pay", "server gets look"]
story = [{ say = "They overlap.", until = "rest", do = [
  "client 1: pay", "client 2: look", "server 1 gets look", "server 1 gets pay",
] }]
"#;

/// At the end of a story, the player shows what the build has printed. In a game, a click on a bar
/// is a move of its actor.
pub async fn bars_follow_the_run(browser: &mut Browser) {
    let protocol = include_str!("../../../lessons/reads/protocols/single.protocol");
    let slides = "state:int\ttitle\tsubtitle\n1\tBars\tTwo ask.\n";
    let folder = build_with_protocols("bars", slides, SCENE, &[("single", protocol)], &[]);
    browser.open(&file_url(&folder, "index.html")).await;
    browser.wait_for_slide(1).await;
    seek_to_end(browser).await;
    let live = "document.querySelector('main .wide > .bars')";
    let html = fs::read_to_string(folder.join("print.html")).expect("it was built");
    // The style sheet of the other page would violate the security policy of this one.
    let last = &html[html.rfind("<g aria-label=\"Time.").expect("it is printed")..];
    let html = format!("<svg>{}", last.split("</svg>").next().unwrap_or(last));
    let printed = format!(
        "new DOMParser().parseFromString({}, 'text/html').querySelector('.bars')",
        json!(html)
    );
    let drawn = browser.eval(&format!("{SERIALIZE}({live})")).await;
    assert!(drawn.to_string().contains("balance? 100"), "{drawn}");
    let printed = browser.eval(&format!("{SERIALIZE}({printed})")).await;
    assert_eq!(drawn, printed);

    let folder = lesson_output_dir("reads", browser.needs_error_listener());
    browser.open(&file_url(&folder, &page_file_name(6))).await;
    browser.wait_for_slide(number_on_page(&folder, 6)).await;
    for lane in [2, 0, 1] {
        let bar = format!("{live}.querySelector('.clickable[data-lane=\"{lane}\"]')");
        browser.wait_for(&format!("!!{bar}")).await;
        click_element(browser, &bar).await;
    }
    let expected = "Time. Ada: pays 60, 1–5, #2. Ben: sees 40, 2–4, #3. \
                    Cem: sees 100, 3–5, #1. 100, 1–3. 40, 3–5.";
    let label = format!("{live}.getAttribute('aria-label') === {}", json!(expected));
    browser.wait_for(&label).await;
}
