//! Lines that a reader strikes out: the page plays without them, says so, and shows what goes
//! wrong.

use crate::pages::accessibility;
use crate::player::runs::{open_large_slide, seek_to_end, select_tab};
use serde_json::{Value, json};
use support::browser::engine::Browser;

/// The script expression for a switch in the listing.
fn switch_element_script(label: &str) -> String {
    format!(
        "[...document.querySelectorAll('.listing [role=switch]')].find((one) => one.textContent === '{label}')"
    )
}

async fn toggle_switch(browser: &Browser, label: &str) {
    browser
        .eval(&format!("({}.click(), true)", switch_element_script(label)))
        .await;
}

/// The labels of the lines that are struck out in the listing.
const STRUCK_LABELS: &str = "[...new Set([...document.querySelectorAll('.struck')].map((line) => line.dataset.line))].join()";
const WITHOUT_BANNER: &str = "document.querySelector('.lacking')?.textContent || ''";
const STATUS: &str = "document.querySelector('[role=status]').textContent";

/// A line can be struck out and restored, and a click shows what goes wrong without it. A link
/// keeps it struck out, and Reset restores it.
pub async fn line_can_be_struck_out_and_restored(browser: &mut Browser) {
    open_large_slide(browser, 23, "").await;
    select_tab(browser, "code").await;
    assert_eq!(browser.eval(STRUCK_LABELS).await, json!(""));
    browser
        .eval(&format!(
            "({}.focus(), true)",
            switch_element_script("adopt")
        ))
        .await;
    browser.press_keys(" ").await;
    browser
        .wait_for(&format!(
            "{}.ariaChecked === 'false'",
            switch_element_script("adopt")
        ))
        .await;
    assert_eq!(browser.eval(STRUCK_LABELS).await, json!("adopt"));
    assert_eq!(browser.eval(WITHOUT_BANNER).await, json!("Without adopt"));
    let told = browser.eval(STATUS).await;
    assert!(
        told.as_str()
            .is_some_and(|told| told.starts_with("Without adopt. ")),
        "{told}"
    );
    assert_eq!(accessibility::load_and_run_axe(browser).await, json!([]));

    browser.click(".listing .found button").await;
    browser
        .wait_for("document.querySelector('[data-do=scrubber]').max > 0")
        .await;
    browser.click("[data-do=play]").await;
    let forward = "(document.querySelector('[data-do=forward]').click(), /^✕ /.test(document.querySelector('[role=status]').textContent))";
    browser.play_until(forward).await;
    browser
        .wait_for("/[.0-9]+\\/\\d+\\/adopt_/.test(location.hash)")
        .await;
    browser.wait_until_settled().await;
    let address = browser.eval("location.hash").await;
    let moment = browser.eval(STATUS).await;

    // With two lines struck out, the search result for one of them is no longer shown.
    toggle_switch(browser, "fence").await;
    assert_eq!(browser.eval(STRUCK_LABELS).await, json!("adopt,fence"));
    assert_eq!(
        browser.eval("!document.querySelector('.found')").await,
        Value::Bool(true)
    );
    browser.click("[data-do=reset]").await;
    assert_eq!(browser.eval(STRUCK_LABELS).await, json!(""));
    assert_eq!(browser.eval(WITHOUT_BANNER).await, json!(""));
    seek_to_end(browser).await;

    open_large_slide(browser, 23, address.as_str().unwrap_or_default()).await;
    select_tab(browser, "code").await;
    browser
        .wait_for(&format!("{STRUCK_LABELS} === 'adopt'"))
        .await;
    assert_eq!(browser.eval(STATUS).await, moment);
    toggle_switch(browser, "adopt").await;
    assert_eq!(browser.eval(STRUCK_LABELS).await, json!(""));
    // A run that a search found without a line does not exist in the complete protocol.
    browser.wait_for("location.hash === ''").await;
}
