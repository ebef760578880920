//! Tests guesses: questions that readers answer before a story plays.

use crate::player::runs::open_slide;
use serde_json::json;
use support::browser::engine::Browser;

/// The headline, and the marks of the answers.
const HEADLINE_AND_MARKS: &str = "[[...document.querySelectorAll('h1 span')].filter((one) => \
    getComputedStyle(one).visibility === 'visible').map((one) => one.textContent).join(), \
    ...[...document.querySelectorAll('.guess button')].map((one) => one.dataset.mark)].join('|')";

/// A reader chooses an answer with the keyboard, and learns at the end of the story which one is
/// right. Going back hides it again.
pub async fn guess_is_marked_when_the_story_ends(browser: &mut Browser) {
    open_slide(browser, 5, "").await;
    let asked = json!("What if requests arrive in different orders?|||");
    assert_eq!(browser.eval(HEADLINE_AND_MARKS).await, asked);
    browser
        .eval("(document.querySelectorAll('.guess button')[1].focus(), true)")
        .await;
    browser.press_keys(" ").await;
    browser
        .wait_for("!!document.querySelector('.guess [aria-pressed=true]')")
        .await;
    assert_eq!(browser.eval(HEADLINE_AND_MARKS).await, asked);
    for _ in 0..4 {
        browser.press_keys("\u{E014}").await;
    }
    let ended = "Same requests, different order, different balances|right|wrong|";
    browser
        .play_until(&format!("{HEADLINE_AND_MARKS} === '{ended}'"))
        .await;
    browser.press_keys("\u{E012}").await;
    browser
        .wait_for(&format!("{HEADLINE_AND_MARKS} === {asked}"))
        .await;
    let score = "document.querySelector('.score').checkVisibility() && \
        document.querySelector('.score').textContent";
    open_slide(browser, 23, "").await;
    assert_eq!(browser.eval(score).await, json!(false));
    open_slide(browser, 23, "#beat=99").await;
    assert_eq!(browser.text_content("[rel=next]").await, "Summary →");
    browser.click("[rel=next]").await;
    let expected = "Your guesses in this lesson: 0 of 1 right.";
    assert_eq!(browser.eval(score).await, expected);

    browser.press_keys("\u{E00C}").await;
    assert_eq!(browser.eval(score).await, json!(false), "Escape closes it");
    browser.click("[rel=next]").await;
    browser.click("[data-do=closePanel]").await;
    assert_eq!(browser.eval(score).await, json!(false));
}

/// An answer that was chosen on a slide in a frame is not chosen on the next one, too.
pub async fn guess_stays_on_its_slide(browser: &mut Browser) {
    open_slide(browser, 3, "").await;
    let chosen = "document.querySelectorAll('.guess [aria-pressed=true]').length";

    for slide in [4, 5] {
        browser.press_keys(">").await;
        let is_shown = format!("document.querySelector('main').dataset.slide === '{slide}'");
        browser.wait_for(&is_shown).await;
        // The page below sends its state as soon as the slide is ready.
        browser.wait_until_settled().await;
        let frame = browser.find_element(".above.ready").await;
        frame.enter_frame().await.expect("the slide is in it");
        assert_eq!(browser.eval(chosen).await, json!(0), "slide {slide}");

        browser.click(".guess button").await;
        browser.wait_for(&format!("{chosen} === 1")).await;
        let left = browser.client.enter_parent_frame().await;
        left.expect("the page below is still there");
    }
}
