//! Plays the demo of the open slide.

use crate::player::runs::{PICTURE_STATE, seek_to_end};
use serde_json::Value;
use std::fs;
use std::path::Path;
use support::browser::engine::Browser;

/// The maximum number of events in a demo.
const EVENTS_MAX: usize = 120;

/// Steps through the demo event by event, inside the page, with several events per frame.
/// `EVENTS_MAX` in this script is replaced with its value.
const STEP_THROUGH_DEMO: &str = "(() => {
  const find = (selector) => document.querySelector(selector);
  let [before, count] = ['', 0];
  const step = () => {
    if (window.playedOn) return;
    find('[data-do=forward]').click();
    const told = find('[role=status]').textContent;
    const now = find('.stage').dataset.time + told;
    if (find('[role=status]').dataset.end) window.playedOn = 'stopped';
    else if (now === before) window.playedOn = 'over';
    else if (++count > EVENTS_MAX) window.playedOn = 'endless';
    else { before = now; if (count % 12) step(); else setTimeout(step); }
  };
  step();
  return true;
})()";

/// Starts the demo and goes to its end. Returns whether the slide has one that *Play* starts.
pub async fn play_to_end(browser: &Browser) -> bool {
    // Games and covers hide that button.
    let plays = "!!document.querySelector('[data-do=play]') \
                 && !document.querySelector('[data-network], body.cover')";
    if browser.eval(plays).await == false {
        return false;
    }
    browser.click("[data-do=play]").await;
    browser
        .wait_for("document.querySelector('[data-do=scrubber]').max > 0")
        .await;
    seek_to_end(browser).await;
    true
}

/// Plays the demo again event by event, and checks that a reset leads back to the `opening`. Returns
/// whether it stopped at a violated claim or at a goal.
pub async fn step_through_and_reset(browser: &Browser, opening: &Value, at: &str) -> bool {
    let rewind = "((time) => { time.value = 0; time.dispatchEvent(new Event('input')); })\
        (document.querySelector('[data-do=scrubber]'))";
    browser.eval(rewind).await;
    browser
        .eval(&STEP_THROUGH_DEMO.replace("EVENTS_MAX", &EVENTS_MAX.to_string()))
        .await;
    browser.wait_for("!!window.playedOn").await;
    let played = browser.eval("window.playedOn").await;
    assert_ne!(played, "endless", "{at}: the demo has no end");
    let has_moved = "document.querySelector('.stage').dataset.time > 0";
    assert_eq!(browser.eval(has_moved).await, true, "{at}: nothing happens");

    if browser
        .eval("document.querySelector('[data-do=reset]').disabled")
        .await
        == false
    {
        browser.click("[data-do=reset]").await;
        assert_eq!(&browser.eval(PICTURE_STATE).await, opening, "{at}");
    }
    played == "stopped"
}

/// Counts the scenes of a lesson that ask for a violated claim or a goal.
pub fn count_expected_stops(lesson_dir: &Path) -> usize {
    let scenes = fs::read_to_string(lesson_dir.join("scenes.toml")).expect("it is there");
    let lines = scenes.lines();
    lines
        .filter(|line| line_expects_a_stop(lesson_dir, line))
        .count()
}

/// Returns whether a line of `scenes.toml` makes its run stop at a claim: a `find`, or a story that
/// violates one. Dares and guesses name claims too, but their demos do not stop there.
fn line_expects_a_stop(lesson_dir: &Path, line: &str) -> bool {
    if ["dare = ", "always = ", "breaks = ", "when = "]
        .iter()
        .any(|key| line.contains(key))
    {
        return false;
    }
    let protocols = fs::read_dir(lesson_dir.join("protocols")).expect("it is there");
    let paths = protocols.map(|entry| entry.expect("it can be listed").path());
    let texts: Vec<String> = paths
        .map(|path| fs::read_to_string(path).expect("text"))
        .collect();
    let is_broken = |name: &str| {
        let declares = |line: &str| {
            let words: Vec<&str> = line.split_whitespace().take(2).collect();
            words == ["invariant", name] || words == ["eventually", name]
        };
        texts.iter().any(|text| text.lines().any(declares))
    };
    line.starts_with("find = ") || line.split('"').any(is_broken)
}
