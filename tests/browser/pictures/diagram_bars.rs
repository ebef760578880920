//! Tests the diagram `bars` in the player.

use crate::player::runs::{click_element, seek_to_end};
use draw::layout::viewport::BESIDE_PANEL;
use draw::storyboard::Storyboard;
use serde_json::json;
use support::browser::decks::{
    build_with_protocols, file_url, lesson_output_dir, number_on_page, page_file_name,
};
use support::browser::engine::Browser;
use support::reference_runs::parse_scenes;

/// A function that serializes a diagram: its description, and its shapes with their colours.
const SERIALIZE: &str = "((bars) => [bars.getAttribute('aria-label'), \
    ...[...bars.querySelectorAll('path, circle, text')].map((one) => \
    [one.parentNode.getAttribute('data-fill'), one.textContent.trim(), \
    ...['d', 'cx', 'cy', 'r', 'x', 'y'].map((name) => one.getAttribute(name))].join(' '))])";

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
/// Returns a script for the diagram at the end of the scene `a`, as the build draws it for a square
/// window. The layout of a wide one depends on the texts of the slide.
pub fn built_diagram_script(scenes: &str, (name, protocol): (&str, &str)) -> String {
    let scene = &parse_scenes("en", &[(name, protocol.into())], scenes.as_bytes())["a"];
    let looks = Default::default();
    let storyboard = Storyboard::alone(scene, &looks);
    let mut pictures = storyboard.draw_frames_for_screen(storyboard.key_frames(), BESIDE_PANEL);
    // Styles would violate the security policy of the page.
    let svg = pictures.pop().expect("it has a story");
    let svg = svg.replace(" style=", " data-style=");
    format!(
        "new DOMParser().parseFromString({}, 'text/html').querySelector('[data-diagram]')",
        json!(svg)
    )
}

pub async fn bars_follow_the_run(browser: &mut Browser) {
    let protocol = include_str!("../../../lessons/reads/protocols/single.protocol");
    let slides = "state:int\ttitle\tsubtitle\n1\tBars\tTwo ask.\n";
    let folder = build_with_protocols("bars", slides, SCENE, &[("single", protocol)], &[]);
    browser.set_viewport(1000, 900).await;
    browser.open(&file_url(&folder, "index.html")).await;
    browser.wait_for_slide(1).await;
    seek_to_end(browser).await;
    let live = "document.querySelector('main .beside > .bars')";
    let built = built_diagram_script(SCENE, ("single", protocol));
    let drawn = browser.eval(&format!("{SERIALIZE}({live})")).await;
    assert!(drawn.to_string().contains("balance? 100"), "{drawn}");
    assert_eq!(drawn, browser.eval(&format!("{SERIALIZE}({built})")).await);

    browser.set_viewport(1280, 720).await;
    let live = "document.querySelector('main .wide > .bars')";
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
