//! Tests that decks with copies of the templates from before the box of text stay readable and
//! playable. `old_templates/6ac9ca58` has those of their files that have changed since.

use crate::pictures::shapes::go_to_beat;
use serde_json::json;
use std::fs;
use std::path::PathBuf;
use support::browser::decks::{build_with_protocols, file_url, repository_root};
use support::browser::engine::Browser;

pub const PROTOCOL: &str = include_str!("../shapes.protocol");
pub const SCENES: &str = include_str!("copied_templates.toml");

/// Lists what is wrong: each part must be there, and uncovered where it begins.
const FIND_FAULTS: &str = "((selectors) => selectors.flatMap((selector) => {
    const part = document.querySelector(selector);
    const { left, top, width, height } = part.getBoundingClientRect();
    const found = document.elementFromPoint(left + width / 2, top + Math.min(height / 2, 12));
    if (!part.contains(found)) return [`${selector} is hidden`];
    if (selector !== '[role=status]') return [];
    const isLegible = width > 250 && parseFloat(getComputedStyle(part).fontSize) >= 15;
    return isLegible ? [] : ['the text is too small'];
}).concat(document.documentElement.scrollWidth > innerWidth ? ['the page is too wide'] : []))";

/// Builds a deck with these old files. Each sheet ends with a rule of the author's own.
fn build_with_copies(name: &str, files: &[String]) -> PathBuf {
    let templates = repository_root().join(format!("target/browser-tests/{name}/templates"));
    fs::create_dir_all(templates.join("style")).expect("target can be written");
    for file in files {
        let mut text = fs::read_to_string(old_templates().join(file)).expect("it is there");
        if file.ends_with(".css") {
            text += ".under { color: rgb(1, 2, 3) }";
        }
        fs::write(templates.join(file), text).expect("target can be written");
    }

    let long = "This caption goes on for a long time. ".repeat(18);
    let slides = format!(
        "title\tsubtitle\tscene\tquestion\nA\tB\t\t\nShort\tA caption.\tasks\tWho has milk?\n\
         Long\t{long}\ttells\t\n"
    );
    build_with_protocols(name, &slides, SCENES, &[("drinks", PROTOCOL)], &[])
}

fn old_templates() -> PathBuf {
    repository_root().join("tests/old_templates/6ac9ca58")
}

async fn assert_visible(browser: &Browser, selectors: &[&str], place: &str) {
    browser.wait_for_animation_frame().await;
    let script = format!("{FIND_FAULTS}({})", json!(selectors));
    assert_eq!(browser.eval(&script).await, json!([]), "{place}");
}

async fn assert_readable_and_playable(browser: &Browser, name: &str, files: &[String]) {
    let folder = build_with_copies(name, files);
    let parts = ["[role=status]", "[data-actor]", "[rel=next]"];
    for (width, height) in [(1366, 650), (390, 664)] {
        browser.set_viewport(width, height).await;
        browser.open(&file_url(&folder, "asks.html")).await;
        assert_visible(browser, &parts, &format!("short at {width}")).await;
        let colour = "getComputedStyle(document.querySelector('[role=status]')).color";
        assert_eq!(browser.eval(colour).await, json!("rgb(1, 2, 3)"));
        // The page remembers a guess, and a second click would take it back.
        browser.click(".guess [aria-pressed=false]").await;
        browser.click("[rel=next]").await;
        browser
            .wait_for("!!document.querySelector('.guess [data-mark=right]')")
            .await;
        assert_visible(browser, &parts[..1], &format!("answered at {width}")).await;

        browser.open(&file_url(&folder, "tells.html")).await;
        assert_visible(browser, &parts, &format!("long at {width}")).await;
        go_to_beat(browser, 1).await;
        assert_visible(browser, &parts, &format!("sentence at {width}")).await;
        // On a phone, the panel is below the slide.
        if width > height {
            browser.click("[data-do=explore]").await;
            assert_visible(browser, &parts, "beside the panel").await;
            browser.click("[data-do=closePanel]").await;
        }
    }
}

pub async fn deck_with_an_earlier_slide_css_plays(browser: &mut Browser) {
    assert_readable_and_playable(browser, "copied-slide", &["style/slide.css".into()]).await;
}

pub async fn deck_with_all_earlier_templates_plays(browser: &mut Browser) {
    let mut files = vec!["page.html".to_string()];
    for sheet in fs::read_dir(old_templates().join("style")).expect("it is there") {
        let name = sheet.expect("it is there").file_name();
        files.push(format!("style/{}", name.to_string_lossy()));
    }
    assert_readable_and_playable(browser, "copied-all", &files).await;
}
