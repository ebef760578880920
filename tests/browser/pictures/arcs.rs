//! Tests the arrows between peers, and the marks around their cards.

use crate::fixtures::open_scene;
use support::browser::engine::Browser;

/// Waits for a condition, in which `boxes` lists the areas of the visible elements of a selector.
async fn expect_in_picture(browser: &Browser, condition: &str) {
    let boxes = "(selector) => [...document.querySelectorAll('main > figure > .stage ' + selector)]
        .filter((element) => getComputedStyle(element).visibility === 'visible')
        .map((element) => element.getBoundingClientRect()).filter((box) => box.width)";
    let script = format!("((boxes) => {condition})({boxes})");
    browser.wait_for(&script).await;
}

/// A label stands beside a short arc, and a lost message gets past the row in between.
pub async fn arc_labels_keep_their_arrows_readable(browser: &mut Browser) {
    browser.set_viewport(1366, 650).await;
    open_scene(browser, "replicated-log/unknown", 3).await;
    let is_past = "boxes('.layer .capsule')[0]?.bottom < boxes('.figure .shape')[2].top";
    expect_in_picture(browser, is_past).await;

    open_scene(browser, "raft/unchecked", 1).await;
    // The arc is round, so the corner of its bounding box is free.
    let is_beside = "((label, arc) => {
      if (!label || !arc) return false;
      const gaps = Array.from({ length: 51 }, (_, step) => {
        const { x, y } = arc.getPointAtLength(arc.getTotalLength() * step / 50)
          .matrixTransform(arc.getScreenCTM());
        return Math.max(label.left - x, x - label.right, label.top - y, y - label.bottom);
      });
      const gap = Math.min(...gaps);
      return gap > 0 && gap < 25 && label.left < arc.getBoundingClientRect().left;
    })(boxes('.layer .capsule')[0], document.querySelector('.layer .trail .behind'))";
    expect_in_picture(browser, is_beside).await;

    open_scene(browser, "raft/old-entry", 5).await;
    let is_near = "boxes('.layer .capsule')[0]?.top < boxes('.layer .trail')[0]?.bottom + 15";
    expect_in_picture(browser, is_near).await;

    // A lost copy needs no label of its own.
    open_scene(browser, "raft/forgets", 1).await;
    let is_cross = "boxes('.layer [data-state=lost]')[0]?.width < 60";
    expect_in_picture(browser, is_cross).await;
}

/// The name of a role keeps away from a tag, and the name of a set is below its cards.
pub async fn phone_labels_stay_with_what_they_name(browser: &mut Browser) {
    browser.set_viewport(390, 664).await;
    open_scene(browser, "quorums/write-back", 5).await;
    let is_apart = "boxes('.roles text')[1]?.bottom + 3 < boxes('.tag')[0]?.top";
    expect_in_picture(browser, is_apart).await;

    open_scene(browser, "quorums/formula", 2).await;
    let is_below = "boxes('.set-label text')[0]?.top > boxes('.boxed')[1]?.bottom - 2";
    expect_in_picture(browser, is_below).await;
}

/// No button covers "leader", and no band compares equal balances.
pub async fn phone_cards_keep_their_meaning(browser: &mut Browser) {
    browser.set_viewport(390, 664).await;
    open_scene(browser, "raft/behind", 6).await;
    let is_apart = "((button, tab) => button?.top > tab?.bottom - 2 || button?.right < tab?.left)
        (boxes('.else .panel')[0], boxes('.tag')[0])";
    expect_in_picture(browser, is_apart).await;
    expect_in_picture(browser, "boxes('.sign, .blame .set-band').length === 0").await;
}

/// No wire lies between opposite arrows, or under the label of an arc.
pub async fn unused_wires_make_way_for_arrows(browser: &mut Browser) {
    browser.set_viewport(1366, 650).await;
    for (scene, beat) in [("snapshot/reply", 1), ("raft/copies", 7)] {
        open_scene(browser, scene, beat).await;
        expect_in_picture(browser, "boxes('.stays').length === 0").await;
    }
}

/// A callout about a cell keeps out of other rows, and on a phone away from the cards.
pub async fn callouts_stay_with_their_cells(browser: &mut Browser) {
    browser.set_viewport(1366, 650).await;
    open_scene(browser, "replicated-log/remember", 2).await;
    let words = "boxes('.layer [role=img] text')[0]";
    let is_above = format!("{words}?.bottom < boxes('.figure .shape')[2].top");
    expect_in_picture(browser, &is_above).await;

    browser.set_viewport(390, 664).await;
    open_scene(browser, "replicated-log/filled", 5).await;
    let is_level = format!("{words}?.bottom > boxes('.layer .frame')[0]?.top");
    expect_in_picture(browser, &is_level).await;
}
