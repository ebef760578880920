//! Tests that runs and homework stay with their address, however a deck is served.

use super::reading::{build_homework, enter_frame, leave_frame};
use crate::player::runs::click_element;
use crate::studio::host::Host;
use fantoccini::key::Key;
use std::fs;
use std::path::{Path, PathBuf};
use support::browser::decks::build_with_settings;
use support::browser::engine::Browser;

const FIRST_ACTOR: &str = "document.querySelector('[data-actor][data-click]')";

/// Serves pages of a built deck, each at a path.
fn serve(folder: &Path, pages_by_path: &[(&str, &str)]) -> Host {
    let read = |page| fs::read(folder.join(page)).expect("it was built");
    Host::start(
        pages_by_path
            .iter()
            .map(|(path, page)| (path.to_string(), read(page)))
            .collect(),
    )
}

fn build_lamp(name: &str) -> PathBuf {
    let protocol =
        "role lamp\n    light = 0 \"light\"\n    action raise by hand\n        light = 7\n";
    let slides = "title\tsubtitle\tscene\nA\tB\tone\nC\tD\t\n";
    let scene = "[scene.one]\nprotocol = 'lamp'\ncast = { lamp = 1 }\n";
    build_with_settings(name, "", slides, scene, &[("lamp", protocol)], &[])
}

async fn begin_homework(browser: &Browser) {
    browser.wait_until_settled().await;
    browser.click(".homework input").await;
    browser
        .press_keys(&format!("s1{}", char::from(Key::Enter)))
        .await;
    browser.find_element(".homework.begun").await;
}

pub async fn address_follows_a_run_after_a_double_slash(browser: &mut Browser) {
    let host = serve(
        &build_lamp("double-slash"),
        &[("//a/index.html", "index.html")],
    );
    browser.open(&host.url("//a/index.html")).await;
    click_element(browser, FIRST_ACTOR).await;
    browser.wait_for("location.hash !== ''").await;
    browser.press_keys("r").await;
    browser.wait_for("location.hash === ''").await;
}

pub async fn homework_in_one_file_starts_in_a_sandbox(browser: &mut Browser) {
    let host = serve(&build_homework("sandboxed"), &[("/deck.html", "deck.html")]);
    host.website().headers = "Content-Security-Policy: sandbox allow-scripts\r\n";
    browser.open(&host.url("/deck.html")).await;
    browser.wait_until_settled().await;
    enter_frame(browser).await;
    begin_homework(browser).await;
    leave_frame(browser).await;
}

pub async fn homework_above_another_slide_stays_cleared(browser: &mut Browser) {
    let pages = [("/index.html", "index.html"), ("/1.html", "1.html")];
    let host = serve(&build_homework("cleared"), &pages);
    browser.open(&host.url("/index.html")).await;
    browser.press_keys(&char::from(Key::End).to_string()).await;
    browser.find_element(".above.ready").await;
    enter_frame(browser).await;
    begin_homework(browser).await;
    click_element(browser, FIRST_ACTOR).await;
    browser.wait_until_settled().await;
    leave_frame(browser).await;
    browser
        .wait_for("location.hash.includes('homework=')")
        .await;

    browser.eval("(localStorage.clear(), 1)").await;
    browser
        .client
        .refresh()
        .await
        .expect("a page can be reloaded");
    browser.wait_until_settled().await;
    assert_eq!(
        browser
            .eval("document.querySelector('.homework input').value")
            .await,
        ""
    );
}

pub async fn kept_run_stays_with_its_file(browser: &mut Browser) {
    const IS_LIT: &str = "/7/.test(document.querySelector('svg.stage [data-actor]').textContent)";
    let host = serve(
        &build_lamp("two-files"),
        &[("/a.html", "deck.html"), ("/b.html", "deck.html")],
    );
    browser.open(&host.url("/a.html")).await;
    browser.wait_until_settled().await;
    enter_frame(browser).await;
    click_element(browser, FIRST_ACTOR).await;
    browser.wait_for(IS_LIT).await;
    leave_frame(browser).await;
    browser.press_keys(&char::from(Key::End).to_string()).await;
    browser.wait_for("location.hash === '#2.html'").await;

    browser.open(&host.url("/b.html")).await;
    browser.wait_until_settled().await;
    enter_frame(browser).await;
    browser.wait_until_settled().await;
    assert_eq!(browser.eval(IS_LIT).await, false);
    leave_frame(browser).await;
}
