//! Tests that scenarios notice the errors of a page.

use std::fs;
use std::time::Instant;
use support::browser::decks::inject_error_listener;
use support::browser::engine::{Browser, TIMEOUT};
use tempfile::TempDir;

/// Checks that `take_errors` sees both a logged error and an exception. Otherwise all other
/// scenarios could pass for the wrong reason.
pub async fn page_errors_are_detected(browser: &mut Browser) {
    let folder = TempDir::new().expect("a folder can be made");
    let page = folder.path().join("wrong.html");
    let wrong = "<!doctype html><html lang=en><title>x</title>\n<style></style>\
        <script>console.error('heard-one'); nothing_of_this_name();</script>";
    let heard = if browser.needs_error_listener() {
        inject_error_listener(wrong)
    } else {
        wrong.to_string()
    };
    fs::write(&page, heard).expect("it can be written");
    browser.open(&format!("file://{}", page.display())).await;
    // For a page opened from disk, WebKit only tells a listener that there was an error, without
    // details.
    let said = if browser.needs_error_listener() {
        "Script error"
    } else {
        "nothing_of_this_name"
    };
    let (start, mut heard) = (Instant::now(), String::new());
    while !(heard.contains("heard-one") && heard.contains(said)) {
        assert!(start.elapsed() < TIMEOUT, "{heard}");
        heard.push_str(&browser.take_errors().await.join("\n"));
    }
}
