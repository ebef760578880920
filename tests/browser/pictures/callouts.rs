//! Tests the callouts that the player draws.

use crate::pictures::shapes::{go_to_beat, map_elements, open_at_beat};
use serde_json::json;
use support::browser::engine::Browser;

const CALLOUTS: &str = "main > .stage .callout";

/// Counts the callouts that have found no room, and lists the texts that a plate covers.
const FAULTS: &str = "(() => {
  const { callouts } = JSON.parse(document.querySelector('#scene').textContent);
  const wanted = callouts?.[document.querySelector('main').dataset.beat ?? 0] ?? [];
  const plates = [...document.querySelectorAll('main > .stage .callout rect.backing')]
    .map((it) => it.getBoundingClientRect());
  const sentence = document.createRange();
  sentence.selectNodeContents(document.querySelector('[role=status]'));
  const things = [sentence, ...document.querySelectorAll('main > .stage :is(text, .shape)')]
    .filter((it) => it === sentence || !it.closest('.callout, .offstage, .else'));
  const covered = things.filter((it) => {
    const { left, right, top, bottom, height } = it.getBoundingClientRect();
    return plates.some((plate) => plate.left < right && left < plate.right &&
      plate.top < bottom - height / 8 && top + height / 8 < plate.bottom);
  });
  return [wanted.length - plates.length, covered.map((it) => it.textContent ?? `${it}`)];
})()";

/// The opening picture and each sentence have their own, and free play has none.
pub async fn callout_comes_and_goes_with_its_sentence(browser: &mut Browser) {
    browser.resize_window(1400, 860).await;
    let name = "it.getAttribute('aria-label')";
    for (beat, expected) in [
        (1, "primary 1: add 10, then double"),
        (2, "primary 1: double has to wait"),
        (0, "client 1: start here"),
    ] {
        let slide = if beat == 0 { 21 } else { 6 };
        open_at_beat(browser, browser.shipped_deck_dir(), slide, beat).await;
        let names = map_elements(browser, CALLOUTS, name).await;
        assert_eq!(names, json!([expected]));
    }
    browser.click("[data-actor='client 1'] .initial").await;
    let is_gone = format!("!document.querySelector('{CALLOUTS}')");
    browser.wait_for(&is_gone).await;
}

/// On a projector, none is left out, and none covers a text or a shape.
pub async fn callouts_of_the_paxos_deck_have_room(browser: &mut Browser) {
    browser.resize_window(1400, 860).await;
    for (slide, n_beats) in [(4, 2), (6, 4), (18, 2), (23, 12)] {
        open_at_beat(browser, browser.shipped_deck_dir(), slide, 0).await;
        for beat in 0..=n_beats {
            go_to_beat(browser, beat).await;
            let faults = browser.eval(FAULTS).await;
            assert_eq!(faults, json!([0, []]), "slide {slide}, sentence {beat}");
        }
    }
}
