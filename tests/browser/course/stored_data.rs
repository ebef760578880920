//! Tests that a course opens what earlier versions have stored in a reader's browser. Each file in
//! `tests/kept/` says what its data means.

use super::hosts::{number_in_raft, serve};
use super::kept_work::read_hand_in_link;
use crate::studio::host::Host;
use serde_json::{Value, json};
use std::fs;
use support::browser::decks::lesson_output_dir;
use support::browser::engine::Browser;

async fn restore(browser: &Browser, host: &Host, kept: &str) {
    let kept: Value = serde_json::from_str(kept).expect("it is JSON");
    browser.open(&host.url("/")).await;
    let script = format!("(Object.assign(localStorage, {}), 1)", kept["localStorage"]);
    browser.eval(&script).await;
}

async fn wait_for_homework(browser: &Browser, moves: &str) {
    let is_open = format!(
        "document.querySelector('.homework input').value === 's1234' && \
        document.querySelector('.homework output').textContent === '{moves}'"
    );
    browser.wait_for(&is_open).await;
}

async fn assert_text(browser: &Browser, selector: &str, expected: &str) {
    let text = browser.text_content(selector).await;
    assert!(text.contains(expected), "{selector}: {text}");
}

async fn clear_progress(browser: &Browser, button: &str) {
    browser.eval("(confirm = () => true, 1)").await;
    browser.click(button).await;
}

pub async fn stored_data_of_the_first_format_opens_and_is_cleared(browser: &mut Browser) {
    let kept = include_str!("../../kept/first-reader-storage.json");
    let host = serve(browser, "", &["raft"]);
    restore(browser, &host, kept).await;
    // This site does not have that deck.
    let remove = "delete localStorage['synod-progress /paxos/']";
    browser.eval(remove).await;

    browser.open(&host.url("/index.html")).await;
    let resume = browser.text_content(".resume").await;
    for expected in ["Raft, one", "To try again (2)", "Bank 2 votes no"] {
        assert!(resume.contains(expected), "{resume}");
    }
    let finished = browser.text_content("[data-folder^=one-seat]").await;
    assert!(finished.contains("Finished"), "{finished}");

    browser.click(".resume .continue").await;
    browser.wait_for_slide(number_in_raft(19)).await;
    wait_for_homework(browser, "4 moves").await;

    browser.open(&host.url("/")).await;
    clear_progress(browser, ".resume button").await;
    let left = browser.eval("Object.keys(localStorage)").await;
    assert_eq!(left, json!(["synod-signs"]));

    // The address of the homework, which has the ID and the moves, is still in the history.
    browser.eval("(history.back(), 1)").await;
    let is_empty = "document.querySelector('.homework input')?.value === ''";
    browser.wait_for(is_empty).await;
}

pub async fn stored_data_of_the_second_format_opens_and_is_cleared(browser: &mut Browser) {
    let kept = include_str!("../../kept/second-reader-storage.json");
    let host = serve(browser, "", &["raft"]);
    // The front page of this site does not list Paxos, so only its cover shows its progress.
    let cover_path = "/paxos/index.html";
    let paxos = lesson_output_dir("paxos", browser.needs_error_listener());
    let cover = fs::read_to_string(paxos.join("index.html")).expect("it was built");
    host.website()
        .files
        .insert(cover_path.to_string(), cover.into());
    restore(browser, &host, kept).await;

    browser.open(&host.url(cover_path)).await;
    assert_text(browser, r#".continue[href="11.html"]"#, "Continue").await;
    let guess = r#".progress li a[href="5.html"]"#;
    assert_text(browser, guess, "requests arrive in different orders").await;
    clear_progress(browser, ".progress button").await;
    assert_eq!(browser.text_content(".progress").await, "");

    browser.open(&host.url("/index.html")).await;
    assert_text(browser, "[data-folder^=one-seat]", "Finished").await;
    assert_text(browser, ".resume", "Raft, one").await;
    let exercise = r#".resume li a[href="two-phase-commit/15.html"]"#;
    assert_text(browser, exercise, "Run the termination protocol").await;

    browser.click(".resume .continue").await;
    browser.wait_for_slide(number_in_raft(19)).await;
    wait_for_homework(browser, "4 moves").await;
    for selector in [
        r#"[data-actor="server 1"][aria-label*="log 1)"]"#,
        r#"[data-actor="server 2"][aria-label*="log 1)"]"#,
        r#"[data-actor="server 2"][aria-label*="is leader, term 1"]"#,
        r#"[data-message=request_vote][data-to="server 3"][data-click=deliver]"#,
    ] {
        let is_shown = format!("!!document.querySelector('{selector}')");
        browser.wait_for(&is_shown).await;
    }

    browser.open(&host.url("/raft/20.html")).await;
    wait_for_homework(browser, "✓ 11 moves").await;

    browser.open(&host.url("/")).await;
    clear_progress(browser, ".resume button").await;
    let left = browser.eval("Object.keys(localStorage)").await;
    assert_eq!(left, json!([]));
}

pub async fn stored_data_of_the_third_format_opens_and_is_cleared(browser: &mut Browser) {
    let kept = include_str!("../../kept/third-reader-storage.json");
    let host = serve(browser, "", &["raft"]);
    restore(browser, &host, kept).await;

    browser.open(&host.url("/raft/19.html")).await;
    browser.wait_until_settled().await;
    assert_text(browser, ".homework output", "1 move").await;
    let link = read_hand_in_link(browser).await;
    assert!(link.ends_with("/a9b2db17f2/155f9e03"), "{link}");
    browser.click(".homework .saved").await;
    let runs = "[...document.querySelectorAll('.saved-runs li')].map((run) => run.textContent)";
    let expected = [
        "✓ Solution: 9 moves",
        "Latest run: 1 move",
        "Earlier run: 2 moves",
        "Earlier run: 6 moves",
    ];
    assert_eq!(browser.eval(runs).await, json!(expected));

    browser.open(&host.url("/raft/index.html")).await;
    let exercise = r#".progress li a[href="11.html#variant=3"]"#;
    assert_text(browser, exercise, "Who can win the election?").await;
    clear_progress(browser, ".progress button").await;
    let n_keys = "Object.keys(localStorage).filter((key) => key.endsWith(' example')).length";
    assert_eq!(browser.eval(n_keys).await, 3);

    browser.open(&host.url("/")).await;
    clear_progress(browser, ".resume button").await;
    assert_eq!(browser.eval("Object.keys(localStorage)").await, json!([]));
}

/// The student ID belongs to the course, so a cover leaves it and all homework to the front page.
pub async fn cover_of_a_lesson_clears_only_its_progress(browser: &mut Browser) {
    let kept = include_str!("../../kept/second-reader-storage.json");
    let host = serve(browser, "", &["raft"]);
    restore(browser, &host, kept).await;

    browser.open(&host.url("/raft/index.html")).await;
    let accept = "(confirm = (text) => text.includes('student ID are kept'), 1)";
    browser.eval(accept).await;
    browser.click(".progress button").await;
    assert_eq!(browser.text_content(".progress").await, "");
    browser.open(&host.url("/raft/20.html")).await;
    wait_for_homework(browser, "✓ 11 moves").await;

    let forget = "Object.keys(localStorage).filter((it) => it.startsWith('synod-progress'))\
        .map((it) => delete localStorage[it])";
    browser.eval(forget).await;
    browser.open(&host.url("/")).await;
    clear_progress(browser, ".resume button").await;
    assert_eq!(browser.eval("Object.keys(localStorage)").await, json!([]));
}
