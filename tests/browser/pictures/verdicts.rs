//! Tests where a verdict stands, in both players.

use crate::player::runs::open_slide_in;
use serde_json::json;
use support::browser::engine::Browser;

/// The verdict in the picture, the one for screen readers, and whether that can be seen, too.
const VERDICTS: &str = "((judged) => [
    document.querySelector('main > figure > .stage .verdict')?.textContent.replace(/\\s/g, ''),
    judged.checkVisibility({ visibilityProperty: true }) && judged.textContent,
    getComputedStyle(judged).clipPath === 'none',
  ])(document.querySelector('.judged'))";

pub async fn verdict_stands_at_its_evidence_and_only_there(browser: &mut Browser) {
    for folder in [browser.bank_deck_dir(), browser.player_deck_dir()] {
        for (width, height) in [(1366, 650), (390, 664)] {
            browser.set_viewport(width, height).await;
            browser.open("about:blank").await;
            open_slide_in(browser, folder, 5, "").await;
            let last = "document.querySelectorAll('#told li').length";
            let last = browser.eval(last).await;
            browser.go_to_fragment(&format!("#beat={last}")).await;
            browser
                .wait_for("!!document.querySelector('.has-verdict')")
                .await;

            let expected = json!(["≠thereplicasdisagree", "the replicas disagree", false]);
            assert_eq!(browser.eval(VERDICTS).await, expected, "at {width}");
        }
    }
}
