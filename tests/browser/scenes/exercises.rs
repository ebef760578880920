//! Tests how readers answer exercises.

use crate::player::runs::click_actor;
use fantoccini::key::Key;
use serde_json::json;
use support::browser::decks::{HEADER, build_with_protocols, file_url};
use support::browser::engine::Browser;

const VOTE: &str = include_str!("../../kept/exercises/content/protocols/vote.protocol");
const CLOCK: &str = include_str!("../../kept/exercises/content/protocols/clock.protocol");
const STATUS: &str = "document.querySelector('[role=status]').textContent";

async fn open_exercise(browser: &Browser, name: &str, scene: &str) {
    let slides = format!("{HEADER}0\tTask\tGiven.\t1\t0\t1\t1\n1\tEnd\tDone.\t1\t1\t0\t0\n");
    let scenes = format!("[scene.task]\nslides = [0]\n{scene}");
    let protocols = [("vote", VOTE), ("clock", CLOCK)];
    let folder = build_with_protocols(name, &slides, &scenes, &protocols, &[]);
    browser.open(&file_url(&folder, "index.html")).await;
    browser.wait_for_slide(0).await;
}

/// Asserts the marks of the options or blanks, before and after a reload.
async fn assert_marks(browser: &Browser, expected: &str) {
    let marks = format!(
        "[...document.querySelectorAll('.overlay [data-mark]')].map((it) => it.dataset.mark)\
        .join() === '{expected}' && {STATUS}.includes('Not quite.')"
    );
    browser.wait_for(&marks).await;
    browser.client.refresh().await.expect("the page reloads");
    browser.wait_for(&marks).await;
}

async fn wait_for_status(browser: &Browser, text: &str) {
    browser
        .wait_for(&format!("{STATUS}.includes('{text}')"))
        .await;
}

/// A wrong pick gets its reason, a right option its run, and → does not skip the answer.
pub async fn exercise_is_answered_in_the_picture(browser: &mut Browser) {
    let scene = "protocol = \"vote\"\ncast = { server = 3 }\nexercise = { ask = \"Who?\", \
        for = \"s in servers\", can = \"s.state = leader\", why = \"{s} is behind.\", \
        given = \"server(1).entries = 1 and server(2).entries > 1 and server(3).entries > 1 or \
        server(3).entries = 1 and server(1).entries > 1 and server(2).entries > 1\", \
        tricky = \"server(1).entries = 1\" }";
    open_exercise(browser, "exercise-options", scene).await;
    click_actor(browser, "server 1").await;
    browser.click(".actions .main:not([hidden])").await;
    wait_for_status(browser, "Not quite. server 1: No. Server 1 is behind.").await;
    assert_marks(browser, "wrong,missed,missed").await;

    browser.click(".overlay .sign:nth-child(2)").await;
    browser.click(".actions button:nth-of-type(3)").await;
    wait_for_status(browser, "Server 2 has a majority.").await;

    browser.click(".actions .main:not([hidden])").await;
    wait_for_status(browser, "Given.").await;
    assert_eq!(browser.eval("location.hash").await, json!("#variant=2"));
    browser.press_keys(&Key::Right).await;
    wait_for_status(browser, "is behind.").await;

    // Checking with nothing picked is an answer, too.
    browser.click(".actions .main:not([hidden])").await;
    wait_for_status(browser, "Given.").await;
    browser.click(".actions .main:not([hidden])").await;
    wait_for_status(browser, "Not quite.").await;
    browser.press_keys(&Key::Right).await;
    browser.wait_for_slide(1).await;
}

/// Each event has a field, and Enter leads from one to the next.
pub async fn values_are_typed_on_time_lines(browser: &mut Browser) {
    let scene = "protocol = \"clock\"\ncast = { process = 3 }\npicture = \"lines\"\n\
        exercise = { ask = \"Clocks?\", for = \"p in processes\", value = \"p.clock\", steps = 3, \
        messages = \"delivered\", variants = 3 }";
    open_exercise(browser, "exercise-values", scene).await;
    let solutions = "[...document.querySelector('.exercise > template').content\
        .querySelectorAll('[data-solution]')].map((it) => it.dataset.solution)";
    let solutions = browser.eval(solutions).await;
    browser.click(".overlay input").await;
    let is_taken = |key: &str| {
        format!(
            "!document.activeElement.dispatchEvent(new KeyboardEvent('keydown', \
        {{ key: '{key}', bubbles: true, cancelable: true }}))"
        )
    };
    // A clicker sends the first of these keys. There is no slide before this one.
    assert_eq!(browser.eval(&is_taken("PageUp")).await, true);
    assert_eq!(browser.eval(&is_taken("ArrowLeft")).await, false);
    for solution in solutions.as_array().expect("it is a list") {
        browser
            .press_keys(solution.as_str().expect("it is text"))
            .await;
        browser.press_keys(&Key::Enter).await;
    }
    wait_for_status(browser, "Correct!").await;

    browser.go_to_fragment("#variant=1").await;
    browser.click(".overlay input").await;
    browser.press_keys("-9.5 µs/answer").await;
    browser.click(".actions .main:not([hidden])").await;
    let n_missed = solutions.as_array().map_or(0, Vec::len) - 1;
    assert_marks(browser, &format!("wrong{}", ",missed".repeat(n_missed))).await;
    assert_eq!(browser.text_content(".blank s").await, "-9.5 µs/answer");
}
