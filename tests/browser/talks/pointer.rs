//! The pointer and the pen, in the two windows of a talk and on one screen.

use crate::talks::windows::open_presenter;
use fantoccini::actions::{InputSource, MOUSE_BUTTON_LEFT, MouseActions, PointerAction};
use fantoccini::key::Key;
use fantoccini::wd::WindowHandle;
use serde_json::json;
use std::path::PathBuf;
use support::browser::decks::{build_test_deck, file_url};
use support::browser::engine::Browser;

/// The dot and the strokes.
const MARKS: &str = "[...document.querySelectorAll('main > svg[style] > path')]";

fn build_deck(name: &str) -> PathBuf {
    let text = "Enough words to fill more than a line of the slide, so that it wraps differently \
                in each window, before the **target** and after it";
    let rows = format!("1\tFirst\t{text}\n2\tSecond\t{text}\n");

    build_test_deck(name, &format!("state\ttitle\tsubtitle\n{rows}"), "")
}

async fn enter_slide(browser: &Browser, window: &WindowHandle) {
    let switched = browser.client.switch_to_window(window.clone()).await;
    switched.expect("the window is there");
    let frame = browser.find_element("#slide").await;
    frame.enter_frame().await.expect("it is a frame");
}

/// Drags the mouse a little, from the middle of the bold word.
async fn draw_on_target(browser: &Browser) {
    let element = browser.find_element(".caption strong").await;
    let (duration, button, y) = (None, MOUSE_BUTTON_LEFT, 0.0);
    let move_to = |x: f64| PointerAction::MoveToElement {
        element: element.clone(),
        duration,
        x,
        y,
    };
    let actions = MouseActions::new("mouse".to_string())
        .then(move_to(0.0))
        .then(PointerAction::Down { button })
        .then(move_to(10.0))
        .then(PointerAction::Up { button });
    let drawn = browser.client.perform_actions(actions).await;
    drawn.expect("the mouse can drag");
}

async fn wait_for_pen(browser: &Browser, is_in_use: bool) {
    let events = "document.querySelector('main > svg[style]')?.style.pointerEvents";
    let condition = format!("({events} === 'auto') === {is_in_use}");
    browser.wait_for(&condition).await;
}

/// Waits until there are so many strokes, and all of them are on the bold word.
async fn wait_for_strokes(browser: &Browser, count: usize) {
    let condition = format!(
        "((strokes, word) => strokes.length === {count} && strokes.every((stroke) => {{
            const {{ x, y, width, height }} = stroke.getBoundingClientRect();
            const [left, top] = [x + width / 2, y + height / 2];
            return word.left < left && left < word.right && word.top < top && top < word.bottom;
        }}))({MARKS}.filter((mark) => mark.getAttribute('d').includes('L')),
            document.querySelector('.caption strong').getBoundingClientRect())"
    );
    browser.wait_for(&condition).await;
}

/// A stroke of either window is on the same word in both, outlives a reload, and can be erased.
pub async fn marks_are_at_the_same_spot_in_both_windows(browser: &mut Browser) {
    let url = file_url(&build_deck("pen"), "present.html");
    browser.resize_window(800, 700).await;
    browser.open(&url).await;
    let has_started = "!!document.documentElement.dataset.window";
    browser.wait_for(has_started).await;
    let audience = browser.client.window().await.expect("there is a window");
    let presenter = open_presenter(browser).await;
    let click_in_desk = async |name: &str| {
        let switched = browser.client.switch_to_window(presenter.clone()).await;
        switched.expect("the window is there");
        browser.wait_for(has_started).await;
        browser.click(&format!(".desk [data-do={name}]")).await;
    };

    click_in_desk("pen").await;
    enter_slide(browser, &audience).await;
    wait_for_pen(browser, true).await;
    // Only Firefox ends every stroke with a click, which must not turn the slide.
    let click = "document.querySelector('main > svg[style]')
        .dispatchEvent(new MouseEvent('click', { bubbles: true }))";
    browser.eval(click).await;
    draw_on_target(browser).await;
    wait_for_strokes(browser, 1).await;
    enter_slide(browser, &presenter).await;
    wait_for_strokes(browser, 1).await;

    browser.client.refresh().await.expect("it reloads");
    enter_slide(browser, &presenter).await;
    wait_for_strokes(browser, 1).await;
    click_in_desk("erase").await;
    enter_slide(browser, &audience).await;
    wait_for_strokes(browser, 0).await;

    // The pen stays, and the drawing goes away with its slide.
    draw_on_target(browser).await;
    click_in_desk("next").await;
    enter_slide(browser, &audience).await;
    browser.wait_for_slide(2).await;
    wait_for_pen(browser, true).await;
    wait_for_strokes(browser, 0).await;

    browser
        .press_keys(&char::from(Key::Escape).to_string())
        .await;
    enter_slide(browser, &presenter).await;
    wait_for_pen(browser, false).await;
    browser.client.close_window().await.expect("it closes");
    let switched = browser.client.switch_to_window(audience).await;
    switched.expect("the window is there");
}

/// With the pen, a movement that would be a swipe is a stroke. Keys still turn the slides.
pub async fn finger_draws_and_does_not_swipe(browser: &mut Browser) {
    let url = file_url(&build_deck("finger"), "index.html");
    browser.open(&url).await;
    browser.wait_for_slide(1).await;
    browser.press_keys("i").await;
    for (kind, points) in [
        ("touchStart", json!([{ "x": 500, "y": 200 }])),
        ("touchMove", json!([{ "x": 400, "y": 200 }])),
        ("touchMove", json!([{ "x": 200, "y": 200 }])),
        ("touchEnd", json!([])),
    ] {
        let event = json!({ "type": kind, "touchPoints": points });
        browser
            .send_cdp_command("Input.dispatchTouchEvent", event)
            .await;
    }
    let width = format!("Math.round({MARKS}[0]?.getBoundingClientRect().width)");
    browser.wait_for(&format!("{width} === 300")).await;
    let frames = browser.eval("document.querySelectorAll('.above').length");
    assert_eq!(frames.await, 0);

    browser.press_keys("n").await;
    let frame = browser.find_element(".above.ready").await;
    frame.enter_frame().await.expect("it is a frame");
    wait_for_pen(browser, true).await;
    wait_for_strokes(browser, 0).await;
    let left = browser.client.clone().enter_parent_frame().await;
    left.expect("there is a page around it");
}
