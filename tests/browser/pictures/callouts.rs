//! Tests the callouts that the player draws.

use crate::fixtures::open_scene;
use crate::pictures::shapes::map_elements;
use serde_json::json;
use support::browser::engine::Browser;

const CALLOUTS: &str = "main > figure > .stage .callout";

/// The opening picture and each sentence have their own, and free play has none.
pub async fn callout_comes_and_goes_with_its_sentence(browser: &mut Browser) {
    browser.resize_window(1400, 860).await;
    let name = "it.getAttribute('aria-label')";
    for (beat, expected) in [
        (1, "primary 1: in order"),
        (2, "primary 1: double has to wait"),
        (0, "client 1: start here"),
    ] {
        let scene = if beat == 0 {
            "paxos/small"
        } else {
            "paxos/primary"
        };
        open_scene(browser, scene, beat).await;
        let names = map_elements(browser, CALLOUTS, name).await;
        assert_eq!(names, json!([expected]));
    }
    browser.click("[data-actor='client 1'] .initial").await;
    let is_gone = format!("!document.querySelector('{CALLOUTS}')");
    browser.wait_for(&is_gone).await;
}
