//! Does what the captions of the Paxos deck tell readers to do.

use crate::deck::{HEADER, build_with_table, slide_url};
use crate::engine::Browser;
use crate::player::{click_actor, open_slide};
use serde_json::json;

/// The actors to click in one election, in order.
const ELECTION: [&str; 7] = [
    "client", "proposer", "acceptor", "proposer", "acceptor", "proposer", "learner",
];

pub async fn clicks_run_to_their_end_and_keep_the_caption(browser: &mut Browser) {
    for (state, clicks, register, held) in [
        (3, &["client 1"][..], "balance", "60 60 60"),
        (4, &["client 1"], "balance", "60 60 50"),
        (6, &["client 2"], "log", "  "),
        (6, &["client 2", "primary 1"], "log", "double double double"),
        (7, &["client 2", "primary 1"], "balance", "50 50 50"),
    ] {
        open(browser, state).await;
        let caption = json!(browser.text_content(".caption").await);
        click_each(browser, clicks, 5_000).await;
        assert_eq!(values(browser, register).await, held, "slide {state}");
        let is_visible = format!("document.body.innerText.includes({caption})");
        assert_eq!(browser.eval(&is_visible).await, true, "slide {state}");
    }
}

pub async fn reset_takes_the_next_seed(browser: &mut Browser) {
    for (state, verdicts) in [
        (5, ["the replicas disagree", ""]),
        (23, ["add 10 is elected", "double is elected"]),
    ] {
        open(browser, state).await;
        for expected in verdicts {
            click_each(browser, &["client 1"], 750).await;
            click_each(browser, &["client 2"], 20_000).await;
            assert_eq!(verdict(browser).await, expected);
            // A second reset must not skip a run.
            browser.click("[data-do=reset]").await;
            browser.click("[data-do=reset]").await;
        }
    }
}

pub async fn walkthrough_and_demos_wait_for_clicks(browser: &mut Browser) {
    let ready = "[...document.querySelectorAll('.ready')].map((it) => it.dataset.role).join()";
    for (step, state) in (14..=20).enumerate() {
        open(browser, state).await;
        assert_eq!(browser.eval(ready).await, ELECTION[step]);
        click_each(browser, &[&format!("{} 1", ELECTION[step])], 5_000).await;
        assert_eq!(
            browser.eval(ready).await,
            *ELECTION.get(step + 1).unwrap_or(&"")
        );
    }

    for (state, n_actors, majority) in [(21, 1, 1), (22, 3, 2)] {
        open(browser, state).await;
        for role in ELECTION {
            assert_eq!(
                colours_of_learners(browser).await,
                vec!["-"; n_actors].join(" ")
            );
            let n_clicks = if matches!(role, "client" | "proposer") {
                1
            } else {
                n_actors
            };
            for number in 1..=n_clicks {
                click_each(browser, &[&format!("{role} {number}")], 5_000).await;
            }
        }
        assert_eq!(
            colours_of_learners(browser).await,
            vec!["yellow"; n_actors].join(" ")
        );
        // With several proposers, an outline has the current count.
        if n_actors > 1 {
            let label = browser.text_content(".set-label").await;
            assert_eq!(label, format!("P1’s votes: {majority}/{majority}"));
            continue;
        }
        for count in ["promises", "votes"] {
            assert_eq!(
                values(browser, count)
                    .await
                    .matches(char::is_numeric)
                    .count(),
                majority
            );
        }
    }
}

pub async fn finale_needs_a_majority(browser: &mut Browser) {
    for (crashes, colours, expected) in [
        (
            &["acceptor 1", "proposer 3", "learner 2"][..],
            "blue - blue",
            "double is elected",
        ),
        (
            &["acceptor 1", "acceptor 2"],
            "- - -",
            "no majority: too few acceptors",
        ),
    ] {
        open(browser, 23).await;
        click_each(browser, &["client 2"], 1_000).await;
        click_each(browser, crashes, 1_000).await;
        browser.advance_clock(16_000).await;
        assert_eq!(colours_of_learners(browser).await, colours);
        assert_eq!(verdict(browser).await, expected);
    }
}

/// The slides that these links were made for had other values, actors, faults or sentences.
pub async fn old_links_get_a_notice(browser: &mut Browser) {
    for (state, fragment) in [
        (5, "#run=0/1a1/300_2.x4f"),
        (12, "#run=0/1a0/900_2.x4f"),
        (12, "#beat=2"),
        (16, "#run=0/1a3.900a5/2000_2.x4f"),
        (16, "#beat=6"),
        (22, "#run=0/1k4/1_2.x4f"),
    ] {
        open_slide(browser, state, fragment).await;
        let notice = browser.text_content(".notice").await;
        assert!(
            notice.contains("different version"),
            "{state}{fragment}: {notice}"
        );
    }
}

pub async fn long_caption_never_covers_the_picture(browser: &mut Browser) {
    let caption = "Every server keeps its promise, whatever happens next. ".repeat(21);
    let rows: String = (0..24)
        .map(|state| (state, if state == 0 { "" } else { "Paxos" }))
        .map(|(state, title)| format!("{state}\t{title}\t{caption}\t1\t1\t1\t1\n"))
        .collect();
    let folder = build_with_table("long-captions", &format!("{HEADER}{rows}"));
    let is_whole = "(([picture, ...below]) => picture.height > 250 && picture.top >= 0
        && below.every(({ top }) => picture.bottom <= top + 1))(['.stage', '.under', '.controls']
        .map((name) => document.querySelector(name).getBoundingClientRect()))";

    for (width, height) in [(1280, 720), (1024, 768), (390, 844)] {
        browser.set_viewport(width, height).await;
        for state in [6, 14, 23] {
            browser.open(&slide_url(&folder, state)).await;
            browser.wait_for_slide(state).await;
            assert_eq!(browser.eval(is_whole).await, true, "{state} at {width}");
            click_actor(browser, "client 1").await;
            assert_eq!(browser.eval(is_whole).await, true, "{state} at {width}");
        }
    }
}

/// On a tablet, the only free place for the label is above the next acceptor, so it is left out.
pub async fn label_of_an_overlap_is_never_above_a_neighbour(browser: &mut Browser) {
    let are_in_line = "[...document.querySelectorAll('.set-label')]
        .filter((it) => it.textContent === 'in both')
        .map((it) => [it, document.querySelector('.overlap')].map((it) => it.getBoundingClientRect()))
        .map(([a, b]) => (a.left < b.right && b.left < a.right) || (a.top < b.bottom && b.top < a.bottom))";
    for (width, height, expected) in [(1280, 720, json!([true])), (820, 1180, json!([]))] {
        browser.set_viewport(width, height).await;
        browser.open("about:blank").await;
        let slide = slide_url(browser.shipped_deck_dir(), 22);
        browser.open(&format!("{slide}#beat=4")).await;
        browser
            .wait_for("!!document.querySelector('.overlap')")
            .await;
        assert_eq!(browser.eval(are_in_line).await, expected, "at {width}");
    }
}

async fn open(browser: &Browser, state: u32) {
    open_slide(browser, state, "").await;
    browser.stop_clock().await;
}

async fn click_each(browser: &Browser, actors: &[&str], pause_ms: u32) {
    for actor in actors {
        click_actor(browser, actor).await;
        browser.advance_clock(pause_ms).await;
    }
}

/// A learner has the colour of the request that it has applied.
async fn colours_of_learners(browser: &Browser) -> String {
    let all = "[...document.querySelectorAll('[data-role=learner]')]";
    let colours = format!("{all}.map((it) => it.dataset.fill ?? '-').join(' ')");
    let joined = browser.eval(&colours).await;
    joined.as_str().expect("it is text").to_string()
}

/// Returns what all actors show for a register, separated by spaces.
async fn values(browser: &Browser, register: &str) -> String {
    let all = format!("[...document.querySelectorAll('[data-register={register}]')]");
    let joined = browser
        .eval(&format!("{all}.map((it) => it.dataset.value).join(' ')"))
        .await;
    joined.as_str().expect("it is text").to_string()
}

async fn verdict(browser: &Browser) -> serde_json::Value {
    let all = "[...document.querySelectorAll('.judged')].map((it) => it.textContent).join('')";
    browser.eval(all).await
}
