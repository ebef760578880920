//! Tests that readers can step through a Mermaid diagram, and through a story without a protocol.

use fantoccini::key::Key;
use support::browser::decks::{build_with_settings, slide_url};
use support::browser::engine::Browser;

async fn open_second_slide(browser: &Browser, name: &str, caption: &str, scenes: &str) {
    let slides = format!("state\ttitle\tsubtitle\n0\tA\tB\n1\tC\t{caption}\n");
    let folder = build_with_settings(name, "", &slides, scenes, &[], &[]);
    browser.open(&slide_url(&folder, 1)).await;
    browser.wait_for_slide(1).await;
    browser.wait_until_settled().await;
}

pub async fn long_diagram_scrolls_to_each_new_message(browser: &mut Browser) {
    let caption = format!(
        "\"```mermaid\nsequenceDiagram\n{}```\"",
        "A->>B: hello\n".repeat(30)
    );
    open_second_slide(browser, "long-mermaid", &caption, "").await;
    browser
        .wait_for("document.querySelector('.mermaid').scrollTop === 0")
        .await;
    browser
        .press_keys(&char::from(Key::Right).to_string().repeat(28))
        .await;
    browser
        .wait_for("document.querySelector('.mermaid.scrolled')?.scrollTop > 0")
        .await;
}

pub async fn text_beside_a_diagram_keeps_its_size(browser: &mut Browser) {
    let caption = "\"- Order\n::right::\n```mermaid\nsequenceDiagram\nA->>B: hello\n```\"";
    open_second_slide(browser, "beside-mermaid", caption, "").await;
    let size = "parseFloat(getComputedStyle(document.querySelector('.columns li')).fontSize)";
    browser.wait_for(&format!("{size} >= 24")).await;
}

pub async fn story_without_a_protocol_plays(browser: &mut Browser) {
    let scenes = "[scene.ab]\nslides = [1]\ncast = { a = 1, b = 1 }\n\
                  story = [{ say = 'Look.', do = ['a > b: X', 'b: got = Xylophone'] }]";
    open_second_slide(browser, "no-protocol", "D", scenes).await;
    // There is no rule for C to show.
    browser
        .press_keys(&format!("c{}", char::from(Key::Right)))
        .await;
    browser.wait_for("[...document.querySelectorAll('[data-actor]')].some((it) => it.textContent.includes('Xylophone'))").await;
}
