//! Tests that going back, reloading and opening links lose none of a student's work.

use super::hosts::serve;
use crate::player::runs::click_actor;
use crate::studio::host::Host;
use fantoccini::key::Key;
use serde_json::json;
use support::browser::engine::Browser;

/// The page of the slide that is shown, which may be in a frame above another.
const PAGE: &str = "(document.querySelector('.above.ready')?.contentDocument ?? document)";

/// All but the last move of a solution of `raft/19.html`, for the ID `example`.
const ALMOST_SOLVED: &str = "#run=0/1000a2.2000m2-0-0.3000d2-0.4000d2-19.5000d2-19-1.6000d2-0.\
    7000a0.8000m0-1-0/8000";

const RESTORE: &str = ".actions button:nth-of-type(1)";
const ANOTHER: &str = ".actions button:nth-of-type(4)";

async fn open_anew(browser: &Browser, url: &str) {
    browser.open("about:blank").await;
    browser.open(url).await;
    browser.wait_until_settled().await;
}

async fn reload(browser: &Browser) {
    browser.wait_until_settled().await;
    browser.client.refresh().await.expect("the page reloads");
    browser.wait_until_settled().await;
}

async fn go_back_in_history(browser: &Browser) {
    browser.eval("(history.back(), 1)").await;
}

/// Waits for the number of moves that are shown, and for what the page says is saved.
async fn wait_for_moves(browser: &Browser, shown: &str, saved: &str) {
    let text = |selector| format!("{PAGE}.querySelector('.homework {selector}').textContent");
    let (output, button) = (text("output"), text(".saved"));
    let condition = format!("{output} === '{shown}' && {button} === '{saved}'");
    browser.wait_for(&condition).await;
}

pub(super) async fn read_hand_in_link(browser: &Browser) -> String {
    browser.click("[data-do=handIn]").await;
    let link = browser.text_content("dialog textarea").await;
    browser.click("dialog > [data-do=close]").await;
    link
}

async fn make_moves(browser: &Browser, servers: &[u32]) {
    for server in servers {
        click_actor(browser, &format!("server {server}")).await;
        browser.wait_until_settled().await;
    }
}

async fn begin_homework(browser: &Browser) -> Host {
    let host = serve(browser, "", &["raft"]);
    open_anew(browser, &host.url("/raft/19.html")).await;
    browser.click(".homework input").await;
    browser.press_keys("example").await;
    browser.press_keys(&Key::Enter).await;
    browser.find_element(".homework.begun").await;
    host
}

/// Presses ← through two moves, and on to the slide before.
async fn back_out_of_two_moves(browser: &Browser) {
    for _ in 0..3 {
        browser.press_keys(&Key::Left).await;
        browser.wait_until_settled().await;
    }
    browser.find_element(".above.ready").await;
}

pub async fn only_a_different_move_changes_saved_moves(browser: &mut Browser) {
    let host = begin_homework(browser).await;
    let slide = host.url("/raft/19.html");
    make_moves(browser, &[3]).await;
    let early_link = read_hand_in_link(browser).await;
    make_moves(browser, &[1]).await;

    back_out_of_two_moves(browser).await;
    go_back_in_history(browser).await;
    wait_for_moves(browser, "2 moves", "Saved: 2 moves").await;

    for link in [early_link, format!("{slide}#run=0/1000a1/1000")] {
        open_anew(browser, &link).await;
        wait_for_moves(browser, "1 move", "Saved: 2 moves").await;
        open_anew(browser, &slide).await;
        wait_for_moves(browser, "2 moves", "Saved: 2 moves").await;
    }

    browser.press_keys("r").await;
    browser.press_keys(&Key::Right).await;
    wait_for_moves(browser, "1 move", "Saved: 2 moves").await;

    // A different move can be undone, even after a reload.
    browser.press_keys("r").await;
    make_moves(browser, &[2]).await;
    reload(browser).await;
    wait_for_moves(browser, "1 move", "Saved: 1 move").await;
    browser.click(".homework .saved").await;
    browser.click(".saved-runs li:last-child button").await;
    open_anew(browser, &slide).await;
    wait_for_moves(browser, "2 moves", "Saved: 2 moves").await;
}

pub async fn solution_is_handed_in_after_an_experiment(browser: &mut Browser) {
    let host = begin_homework(browser).await;
    browser.go_to_fragment(ALMOST_SOLVED).await;
    make_moves(browser, &[1]).await;
    browser.click("dialog.menu button").await;
    wait_for_moves(browser, "✓ 9 moves", "✓ Solution saved").await;
    let solution = read_hand_in_link(browser).await;

    browser.click("[data-do=reset]").await;
    make_moves(browser, &[2]).await;
    reload(browser).await;
    wait_for_moves(browser, "1 move", "✓ Solution saved").await;
    open_anew(browser, &host.url("/raft/19.html")).await;
    wait_for_moves(browser, "1 move", "✓ Solution saved").await;
    assert_eq!(read_hand_in_link(browser).await, solution);
    assert_eq!(browser.eval("location.href").await, json!(solution));
}

pub async fn work_on_another_device_is_found_again(browser: &mut Browser) {
    let host = begin_homework(browser).await;
    let slide = host.url("/raft/19.html");
    make_moves(browser, &[3]).await;
    let link = read_hand_in_link(browser).await;
    browser.eval("(localStorage.clear(), 1)").await;

    // Somebody who only looks at a link does not become its student.
    open_anew(browser, &link).await;
    wait_for_moves(browser, "1 move", "Saved: 1 move").await;
    open_anew(browser, &slide).await;
    browser.find_element(".homework:not(.begun)").await;
    let width = "document.querySelector('.homework .saved').offsetWidth";
    assert_eq!(browser.eval(width).await, 0);

    open_anew(browser, &link).await;
    make_moves(browser, &[1]).await;
    open_anew(browser, &slide).await;
    wait_for_moves(browser, "2 moves", "Saved: 2 moves").await;

    for (id, moves) in [("other", "0 moves"), ("Exämple@uni.example", "2 moves")] {
        browser.click(".homework input").await;
        browser.eval("(document.activeElement.select(), 1)").await;
        browser.press_keys(id).await;
        browser.press_keys(&Key::Enter).await;
        wait_for_moves(browser, moves, &format!("Saved: {moves}")).await;
    }
}

pub async fn address_keeps_the_moves_if_storage_is_blocked(browser: &mut Browser) {
    let block = "Object.defineProperty(window, 'localStorage', { get() { throw new Error(); } })";
    let add = "Page.addScriptToEvaluateOnNewDocument";
    let script = browser
        .send_cdp_command(add, json!({ "source": block }))
        .await;

    let _host = begin_homework(browser).await;
    make_moves(browser, &[3]).await;
    let notice = browser.text_content(".notice").await;
    assert!(notice.contains("cannot save"), "{notice}");
    make_moves(browser, &[1]).await;

    back_out_of_two_moves(browser).await;
    go_back_in_history(browser).await;
    wait_for_moves(browser, "2 moves", "Not saved").await;
    browser.click("[data-do=reset]").await;
    reload(browser).await;
    wait_for_moves(browser, "2 moves", "Not saved").await;

    let remove = "Page.removeScriptToEvaluateOnNewDocument";
    browser.send_cdp_command(remove, script).await;
}

/// Waits for what the blanks have, one after another.
async fn wait_for_typed(browser: &Browser, expected: &str) {
    let fields = format!("[...{PAGE}.querySelectorAll('.blank input')]");
    let condition = format!(
        "{fields}.length > 0 && {fields}.map((field) => field.value).join('') === '{expected}'"
    );
    browser.wait_for(&condition).await;
}

async fn type_in_first_blank(browser: &Browser, text: &str) {
    browser.click(".blank input").await;
    browser.press_keys(&Key::End).await;
    browser.press_keys(text).await;
}

pub async fn typed_answers_stay(browser: &mut Browser) {
    let host = serve(browser, "", &["clocks"]);
    let slide = host.url("/clocks/16.html");
    open_anew(browser, &slide).await;
    type_in_first_blank(browser, "1").await;
    let early_link = browser.eval("location.href").await;
    reload(browser).await;
    wait_for_typed(browser, "1").await;

    type_in_first_blank(browser, " 2").await;
    open_anew(browser, early_link.as_str().expect("it is text")).await;
    wait_for_typed(browser, "1").await;
    open_anew(browser, &slide).await;
    wait_for_typed(browser, "1 2").await;

    // Reset can be undone after a new answer has been begun, and so can going on to another one.
    browser.press_keys("r").await;
    reload(browser).await;
    type_in_first_blank(browser, "9").await;
    wait_for_typed(browser, "9").await;
    browser.click(RESTORE).await;
    wait_for_typed(browser, "1 2").await;
    browser.click(ANOTHER).await;
    wait_for_typed(browser, "").await;
    browser.click(RESTORE).await;
    wait_for_typed(browser, "1 2").await;
}

pub async fn link_does_not_get_the_answer_that_is_being_typed(browser: &mut Browser) {
    let host = serve(browser, "", &["clocks"]);
    open_anew(browser, &host.url("/clocks/16.html#variant=2")).await;
    type_in_first_blank(browser, "13").await;
    browser.eval("location.hash = '#variant=1/typed-16'").await;
    wait_for_typed(browser, "16").await;
}

pub async fn last_answer_steps_back_through_all_answers(browser: &mut Browser) {
    let host = serve(browser, "", &["clocks"]);
    open_anew(browser, &host.url("/clocks/16.html")).await;
    // On the way to 78, the reader types past the earlier 7.
    for text in ["1", "7", "78"] {
        type_in_first_blank(browser, text).await;
        browser.click(".count").await;
        browser.press_keys("r").await;
        wait_for_typed(browser, "").await;
    }
    browser.click(ANOTHER).await;
    type_in_first_blank(browser, "2").await;
    browser.click(ANOTHER).await;

    for (variant, text) in [("2", "2"), ("1", "78"), ("1", "7"), ("1", "1"), ("2", "2")] {
        browser.click(RESTORE).await;
        wait_for_typed(browser, text).await;
        assert!(browser.text_content(".count").await.starts_with(variant));
    }
}

pub async fn to_try_again_opens_the_missed_variant(browser: &mut Browser) {
    let host = serve(browser, "", &["raft"]);
    open_anew(browser, &host.url("/raft/11.html#variant=3")).await;
    browser.click(".actions .main").await;
    browser.find_element("[role=status] .wrong").await;

    browser.open(&host.url("/")).await;
    browser.click(".resume li a").await;
    browser.find_element("main[data-answered=false]").await;
    assert!(browser.text_content(".count").await.starts_with("3 /"));
}
