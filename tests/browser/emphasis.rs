//! Tests what the player lets stand out in the Paxos deck: rows, outlines, refusals, and the moment
//! on the cover.

use crate::engine::Browser;
use crate::shapes::{map_elements, open_at_beat};
use serde_json::json;

/// The replica that gets a request is raised, with its old balance and the arrow of the request.
pub async fn sentence_leaves_its_cause_and_its_change(browser: &mut Browser) {
    open_at_beat(browser, browser.shipped_deck_dir(), 5, 2).await;
    let raised = "[...it.children].map((lift) => lift.matches('.on'))";
    let raised = map_elements(browser, ".lifts", raised).await;
    assert_eq!(raised[0], json!([false, false, true, false, false]));
    let receding = map_elements(browser, ".figure.recedes", "it.dataset.actor").await;
    assert_eq!(receding, json!(["client 1", "replica 2", "replica 3"]));
    assert_eq!(browser.text_content("main > .stage .replaced").await, "50");
    let arrived = map_elements(browser, ".trail[data-course=arrived]", "it.dataset.between").await;
    assert_eq!(arrived, json!(["client 2, replica 1"]));
}

/// Two majorities are drawn around their acceptors, and the one that is in both refuses in red.
pub async fn majorities_are_outlined_and_overlap(browser: &mut Browser) {
    open_at_beat(browser, browser.shipped_deck_dir(), 22, 4).await;
    assert_eq!(
        map_elements(browser, "main > .stage .set", "1").await,
        json!([1, 1])
    );
    let enclosed = "{
      const ring = it.getBoundingClientRect();
      return [...document.querySelectorAll('main > .stage [data-actor]')].filter((actor) => {
        const { left, right, top, bottom } = actor.querySelector('.shape').getBoundingClientRect();
        return left > ring.left && right < ring.right && top > ring.top && bottom < ring.bottom;
      }).map((actor) => actor.dataset.actor);
    }";
    let enclosed = map_elements(browser, "main > .stage .overlap", enclosed).await;
    assert_eq!(enclosed, json!([["acceptor 2"]]));

    open_at_beat(browser, browser.shipped_deck_dir(), 22, 6).await;
    let refusals = map_elements(browser, ".refusal[data-message]", "it.dataset.from").await;
    assert_eq!(refusals, json!(["acceptor 2"]));
}

/// The cover shows messages before anything is clicked, and a click starts the run from its
/// beginning.
pub async fn cover_shows_a_moment_and_plays(browser: &mut Browser) {
    open_at_beat(browser, browser.shipped_deck_dir(), 0, 0).await;
    browser
        .wait_for("!!document.querySelector('.poster [data-message]')")
        .await;
    browser.click(".controls .start").await;
    browser.wait_for("!document.querySelector('.poster')").await;
    browser
        .play_until("!!document.querySelector('[data-message=prepare]')")
        .await;
}
