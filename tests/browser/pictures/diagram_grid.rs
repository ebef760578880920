//! Tests the diagram `grid` in scenes about logs, mostly with the simulator of Raft.

use crate::fixtures::{find_scene, open_scene};
use crate::pictures::shapes::{go_to_beat, map_elements};
use serde_json::{Value, json};
use support::browser::decks::slide_url;
use support::browser::engine::Browser;

/// The cells of each row in the arrangement that is displayed: their kinds, colours and texts.
const ROWS: &str = "[...document.querySelectorAll('.grid-row')]
    .filter((row) => row.getBoundingClientRect().width)
    .map((row) => [...row.querySelectorAll('.entry:not(.vacant)')].map((cell) =>
        [cell.classList[1], cell.dataset.fill, cell.textContent.trim()]
            .filter(Boolean).join(' ')))";

/// Plays with frames of 50 ms until another server leads, so that the load of the machine does not
/// matter. Returns how long that takes a reader, and the time in the run.
const PLAY_UNTIL_ELECTED: &str = "(() => {
    document.querySelector('[data-do=play]').click();
    const leader = '[data-mark=crown]:not([data-actor=\"server 1\"])';
    const time = window.fakeClock.advance(60000, () => document.querySelector(leader), 50);
    return [time, Number(document.querySelector('.stage').dataset.time)];
})()";

/// Opens the simulator at a time, after its story and these clicks.
async fn open_simulator(browser: &Browser, clicks: &str, time_ms: u32) {
    let (folder, slide) = find_scene(browser, "raft/simulator");
    let page = slide_url(&folder, slide);
    browser.open("about:blank").await;
    let url = format!("{page}#run=0/5380l0.{clicks}/{time_ms}");
    browser.open(&url).await;
    let is_there = format!("document.querySelector('.stage')?.dataset.time === '{time_ms}'");
    browser.wait_for(&is_there).await;
}

async fn first_two_rows(browser: &Browser) -> Value {
    browser.eval(&format!("{ROWS}.slice(0, 2)")).await
}

/// Entries spread and become solid, a long log shows its end, and a crashed leader is replaced
/// without a long wait.
pub async fn grid_follows_the_run(browser: &mut Browser) {
    open_simulator(browser, "5380a0", 5400).await;
    let expected = json!([["provisional yellow 1"], []]);
    assert_eq!(first_two_rows(browser).await, expected);

    open_simulator(browser, "5380a0", 10500).await;
    let expected = json!([["final yellow 1"], ["final yellow 1"]]);
    assert_eq!(first_two_rows(browser).await, expected);
    let name = "document.querySelectorAll('.wide .grid-row')[1].getAttribute('aria-label')";
    let expected = "S2, log 1; commit index 1; match index 1; next index 2";
    assert_eq!(browser.eval(name).await, json!(expected));

    open_simulator(browser, &["5380a0"; 12].join("."), 5400).await;
    let last = "[...document.querySelectorAll('.wide .index')]
        .findLast((index) => index.getBoundingClientRect().width).textContent";
    assert_eq!(browser.eval(last).await, json!("#12"));
    let first_cell = first_two_rows(browser).await[0][0].to_string();
    assert!(first_cell.contains("earlier +"), "{first_cell}");

    // The leader crashes, or is cut off. In both runs, the votes split before one wins. The
    // sentences about that take their time, but the timeouts between them pass quickly.
    for (click, time_ms) in [("5380k0", 5380), ("6500i0", 6500)] {
        open_simulator(browser, click, time_ms).await;
        browser.stop_clock().await;
        let times = browser.eval(PLAY_UNTIL_ELECTED).await;
        let [real_ms, run_ms] = [0, 1].map(|it| times[it].as_u64().expect("it is a time"));
        assert!(
            real_ms <= 25_000,
            "{click}: a new leader after {real_ms} ms"
        );
        assert!(
            (25_000..25_600).contains(&run_ms),
            "{click}: at {run_ms} ms"
        );
    }
}

/// An overwritten entry stands in its cell, and only during its step.
pub async fn overwritten_entry_stands_before_its_successor(browser: &mut Browser) {
    browser.set_viewport(1366, 650).await;
    open_scene(browser, "raft/behind", 6).await;
    let (old, label) = (
        "main > figure > .stage .overwritten",
        "it.parentNode.textContent",
    );
    assert_eq!(map_elements(browser, old, label).await, json!(["z→x"]));

    go_to_beat(browser, 1).await;
    assert_eq!(map_elements(browser, old, label).await, json!([]));
}

/// The legend of a crowded picture ends above the sentence.
pub async fn legend_is_whole_on_a_phone(browser: &mut Browser) {
    browser.set_viewport(390, 664).await;
    open_scene(browser, "replicated-log/stable", 1).await;
    let is_whole = "[...document.querySelectorAll('main > figure > .stage .legend text')]
        .filter((text) => text.getBoundingClientRect().width)
        .map((text) => text.getBoundingClientRect().bottom
            <= text.ownerSVGElement.getBoundingClientRect().bottom + 1)";
    assert_eq!(browser.eval(is_whole).await, json!([true, true]));
}

/// An isolated follower has one word, and an isolated leader has two.
pub async fn isolated_leader_keeps_its_word(browser: &mut Browser) {
    open_simulator(browser, "6500i0.6500i1", 6600).await;
    let words = "[...it.querySelectorAll('.tag')]
        .filter((tag) => tag.getBoundingClientRect().width).map((tag) => tag.textContent)";
    let words = map_elements(browser, "main > figure > .stage .figure.isolated", words).await;
    assert_eq!(words, json!([["isolated", "leader"], ["isolated"]]));
}
