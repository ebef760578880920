//! Tests the fallbacks for browsers of five years ago, and for forced colours. An old browser is
//! simulated by renaming newer features in the page, so that today's does not recognise them
//! either.

use fantoccini::key::Key;
use serde_json::json;
use std::fs;
use std::path::PathBuf;
use support::browser::decks::{HEADER, build_with_protocols, picture_key};
use support::browser::engine::Browser;

/// Features that older browsers lack, each with a meaningless replacement.
const NEWER_FEATURES: [(&str, &str); 5] = [
    (":has(", ":unknown("),
    ("light-dark(", "unknown-dark("),
    ("color-mix(", "unknown-mix("),
    ("popover", "unknownover"),
    ("dvh", "unknownvh"),
];

/// Builds a deck whose second slide plays a protocol, with this kind of `picture`.
fn build_demo_deck(name: &str, picture: &str) -> PathBuf {
    let slides = format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n1\tC\tD\t1\t1\t1\t1\n");
    let picture = picture_key(picture);
    let scenes = format!(
        "[scene.pays]\nslides = [1]\nprotocol = \"single\"\n{picture}\
        cast = {{ client = 1, server = 1 }}\ndemo = [\"client 1\"]\n"
    );
    let protocol = include_str!("../../kept/bank/content/protocols/single.protocol");
    build_with_protocols(name, &slides, &scenes, &[("single", protocol)], &[])
}

/// Opens a slide as an older browser would see it.
async fn open_in_an_older_browser(browser: &Browser, picture: &str, name: &str) {
    let folder = build_demo_deck(name, picture);
    let mut text = fs::read_to_string(folder.join("1.html")).expect("it was built");
    for (new, unknown) in NEWER_FEATURES {
        assert!(
            text.contains(new),
            "the page does without {new}, so nobody lacks it"
        );
        text = text.replace(new, unknown);
    }
    // The policy's hashes no longer match the edited scripts and styles.
    text = text.replace("Content-Security-Policy", "nothing");
    // In the output folder, the file would stop the next build.
    let page = folder.with_file_name("older.html");
    fs::write(&page, text).expect("target can be written");
    browser.open(&format!("file://{}", page.display())).await;
}

/// The colours of cards and of shapes are readable, and the menu opens and closes.
pub async fn colours_and_menu_work_in_an_older_browser(browser: &mut Browser) {
    let [surface, client, on_accent, ink, muted] = [
        ["rgb(255, 255, 255)", "rgb(29, 32, 38)"],
        ["rgb(31, 95, 191)", "rgb(130, 177, 255)"],
        ["rgb(255, 255, 255)", "rgb(20, 22, 26)"],
        ["rgb(28, 31, 36)", "rgb(236, 234, 228)"],
        ["rgb(77, 83, 94)", "rgb(166, 171, 180)"],
    ];
    let cards = [
        (".panel", "fill", surface),
        (".shape", "fill", client),
        (".initial", "fill", on_accent),
        ("[data-role=server] .value text", "fill", ink),
    ];
    let shapes = [
        (".shape", "fill", surface),
        (".shape", "stroke", client),
        (".initial", "fill", ink),
        (".label", "fill", muted),
    ];
    for (picture, parts) in [("cards", cards), ("shapes", shapes)] {
        open_in_an_older_browser(browser, picture, &format!("older-{picture}")).await;
        for (nth, theme) in ["light", "dark"].into_iter().enumerate() {
            let switch = format!("document.documentElement.dataset.theme = '{theme}'");
            browser.eval(&switch).await;
            // A shape takes a moment to change its colour.
            for (selector, property, colours) in parts {
                let style = format!("getComputedStyle(document.querySelector('{selector}'))");
                let has_colour = format!("{style}.{property} === '{}'", colours[nth]);
                browser.wait_for(&has_colour).await;
            }
        }
    }
    let is_open = "document.querySelector('#menu').getClientRects().length > 0";
    assert_eq!(browser.eval(is_open).await, json!(false));
    browser.click("[unknownovertarget]").await;
    assert_eq!(browser.eval(is_open).await, json!(true));
    browser
        .press_keys(&char::from(Key::Escape).to_string())
        .await;
    assert_eq!(
        browser.eval(is_open).await,
        json!(false),
        "Escape closes it"
    );
}

/// The picture makes room for the panel.
pub async fn panel_is_beside_the_picture_in_an_older_browser(browser: &mut Browser) {
    browser.set_viewport(1280, 720).await;
    open_in_an_older_browser(browser, "shapes", "older-panel").await;
    browser.find_element("html[data-ready]").await;
    browser.click("[data-do=explore]").await;
    let is_beside = "(([picture, panel]) => panel.width > 0 && picture.right <= panel.left)(
        ['main > figure > .stage', '#explore'].map((part) => document.querySelector(part).getBoundingClientRect()))";
    browser.wait_for(is_beside).await;
}

/// In a contrast theme of Windows, browsers leave out most backgrounds, but not the marks that show
/// how far a story is.
pub async fn beat_marks_are_visible_with_forced_colours(browser: &mut Browser) {
    let forced = json!({ "features": [{ "name": "forced-colors", "value": "active" }] });
    browser
        .send_cdp_command("Emulation.setEmulatedMedia", forced)
        .await;
    browser
        .open(&format!(
            "file://{}",
            build_demo_deck("contrast", "shapes")
                .join("1.html")
                .display()
        ))
        .await;
    browser
        .wait_for("document.querySelector('.scrubber.beats') !== null")
        .await;
    let colours = "new Set(getComputedStyle(document.querySelector('.scrubber')).backgroundImage
        .match(/rgba?[^)]*/g)).size";
    assert!(
        browser.eval(colours).await.as_u64() > Some(1),
        "the marks have different colours"
    );
}
