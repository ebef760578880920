//! Tests the numbers that readers can change, such as the size of a cluster: the picture and the
//! search result follow.

use crate::pages::accessibility;
use serde_json::json;
use support::browser::decks::{lesson_output_dir, number_on_page, slide_url};
use support::browser::engine::Browser;

/// How many actors there are, the chosen numbers, and the result.
const NUMBERS_AND_RESULT: &str = "[document.querySelectorAll('[data-actor]').length, \
    ...[...document.querySelectorAll('.numbers :checked')].map((one) => one.value), \
    document.querySelector('.turned').checkVisibility() && \
    document.querySelector('.turned output').textContent[0]].join()";

/// On a slide with a question, the numbers are hidden until its story ends. Then they can be
/// changed by keyboard and mouse, and a counterexample can be played. A link restores the numbers,
/// and Reset returns to the author's.
pub async fn changing_a_number_updates_picture_and_result(browser: &mut Browser) {
    let folder = lesson_output_dir("quorums", browser.needs_error_listener());
    let number = number_on_page(&folder, 6);
    let page = slide_url(&folder, number);
    browser.open(&page).await;
    browser.wait_for_slide(number).await;
    let is_visible = "getComputedStyle(document.querySelector('.numbers')).visibility";
    assert_eq!(browser.eval(is_visible).await, json!("hidden"));

    browser.open("about:blank").await;
    browser.open(&format!("{page}#beat=6")).await;
    browser.wait_for_slide(number).await;
    browser
        .wait_for(&format!("{is_visible} === 'visible'"))
        .await;
    assert_eq!(
        browser.eval(NUMBERS_AND_RESULT).await,
        json!("6,5,4,2,false")
    );

    // ← selects the previous value.
    let focus = "(document.querySelector('.numbers :checked').focus(), true)";
    browser.eval(focus).await;
    browser.press_keys("\u{E012}").await;
    browser
        .wait_for(&format!("{NUMBERS_AND_RESULT} === '5,4,4,2,✓'"))
        .await;
    browser.click(".numbers [value='2']").await;
    browser
        .wait_for(&format!("{NUMBERS_AND_RESULT} === '5,4,2,2,✕'"))
        .await;
    assert_eq!(accessibility::load_and_run_axe(browser).await, json!([]));

    // On paper, the slide is as it is written.
    let printed = "(dispatchEvent(new Event('beforeprint')), \
        !!document.querySelector('.printed > .sheet > h1'))";
    assert_eq!(browser.eval(printed).await, json!(true));
    browser.eval("dispatchEvent(new Event('afterprint'))").await;

    browser.click(".turned button").await;
    browser
        .wait_for("document.querySelector('[data-do=scrubber]').max > 1")
        .await;
    let forward = "(document.querySelector('[data-do=forward]').click(), /^✕ /.test(document.querySelector('[role=status]').textContent))";
    browser.play_until(forward).await;
    browser.wait_for("/N4-2-2_/.test(location.hash)").await;
    let address = browser.eval("location.href").await;

    browser.click("[data-do=reset]").await;
    browser
        .wait_for(&format!("{NUMBERS_AND_RESULT} === '6,5,4,2,✓'"))
        .await;
    browser.open("about:blank").await;
    browser.open(address.as_str().unwrap_or_default()).await;
    browser.wait_for_slide(number).await;
    browser
        .wait_for(&format!("{NUMBERS_AND_RESULT} === '5,4,2,2,✕'"))
        .await;
}
