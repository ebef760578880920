//! Tests slides with what browsers offer to readers: contrast themes, translation, screen readers.

use serde_json::json;
use support::browser::decks::{build_with_protocols, file_url};
use support::browser::engine::Browser;

/// Opens a slide with this text, which is revealed point by point.
async fn open_points(browser: &Browser, name: &str, text: &str) {
    let slides = format!("title\tsubtitle\tonebyone\nBeds\t\"{text}\"\t1\nEnd\tThanks\t\n");
    let deck = build_with_protocols(name, &slides, "", &[], &[]);
    browser.open(&file_url(&deck, "index.html")).await;
    browser.wait_for_slide(1).await;
}

/// A browser puts a plate of the page's colour behind text, and removes shadows and backgrounds.
pub async fn contrast_theme_hides_nothing(browser: &mut Browser) {
    let features = json!({ "features": [
        { "name": "forced-colors", "value": "active" },
        { "name": "prefers-color-scheme", "value": "dark" },
    ] });
    browser
        .send_cdp_command("Emulation.setEmulatedMedia", features)
        .await;
    open_points(browser, "contrast-theme", "```go {1}\ndig()\nsow()\n```").await;

    let style = |element: &str| format!("getComputedStyle({element})");
    let marked = style("document.querySelector('.code-line.marked')");
    let outline = browser.eval(&format!("{marked}.outlineStyle")).await;
    assert_eq!(outline, "solid");

    let image = style("document.querySelector('.caption').appendChild(new Image())");
    let ground = browser.eval(&format!("{image}.backgroundColor")).await;
    assert_eq!(ground, "rgb(255, 255, 255)");

    let hidden_by_the_plate = "[...document.styleSheets].flatMap((sheet) => [...sheet.cssRules])
        .filter((rule) => /background: var\\(--ink\\).* color: var/.test(rule.style?.cssText))
        .filter((rule) => rule.style.forcedColorAdjust !== 'none').map((it) => it.selectorText)";
    assert_eq!(browser.eval(hidden_by_the_plate).await, json!([]));
    let forward = style("document.querySelector('nav a[rel=next]')");
    let adjustment = browser.eval(&format!("{forward}.forcedColorAdjust")).await;
    assert_eq!(adjustment, "none");
}

/// Chrome's translation wraps every text in `font` elements.
pub async fn points_are_announced_alone_on_a_translated_page(browser: &mut Browser) {
    open_points(browser, "translated-points", "- Dig\n- Sow").await;
    let is_atomic = "document.querySelector('[role=status]').ariaAtomic";
    assert_eq!(browser.eval(is_atomic).await, "false");

    let forward = "nav a[rel=next]";
    let translate = format!(
        "document.querySelector('{forward}').firstChild.replaceWith(
            Object.assign(document.createElement('font'), {{ textContent: 'Fortfahren ' }}))"
    );
    browser.eval(&translate).await;
    browser.click(forward).await;
    assert!(browser.text_content(forward).await.contains("Fortfahren"));
    browser.click(forward).await;
    assert!(browser.text_content(forward).await.contains("Next"));
}
