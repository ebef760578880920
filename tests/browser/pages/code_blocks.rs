//! Tests that long lines of code stay within their box, on a phone and on paper.

use serde_json::json;
use std::path::PathBuf;
use support::browser::decks::{build_with_protocols, file_url};
use support::browser::engine::Browser;

/// Builds a deck with code on a slide without a picture, on one with a picture, and in panels.
fn build_deck(name: &str, line: &str) -> PathBuf {
    let code = format!("```python {{2}}<br>if a:<br>        {line}<br>```");
    let slides = format!(
        "title\tsubtitle\tscene\tmore\nA\tB\t\t\nPlain\t{code}\t\t{code}\n\
         Pictured\t{code}\ttells\t{code}\n"
    );
    let protocols = [("drinks", include_str!("../shapes.protocol"))];
    build_with_protocols(
        name,
        &slides,
        include_str!("code_blocks.toml"),
        &protocols,
        &[],
    )
}

pub async fn code_never_widens_a_page(browser: &mut Browser) {
    let folder = build_deck("wide-code", &"x".repeat(120));
    let fits = "document.documentElement.scrollWidth <= 390
        && [...document.querySelectorAll('pre')].every((it) => it.scrollWidth <= it.clientWidth)";
    browser.set_viewport(390, 664).await;
    for page in ["read.html", "2.html", "tells.html"] {
        browser.open(&file_url(&folder, page)).await;
        assert_eq!(browser.eval(fits).await, json!(true), "{page}");
        if page != "read.html" {
            browser.click("[data-do=explore]").await;
            assert_eq!(browser.eval(fits).await, json!(true), "panel of {page}");
            browser.click("[data-do=closePanel]").await;
        }
    }
}

pub async fn code_on_paper_is_small_and_keeps_its_indent(browser: &mut Browser) {
    let folder = build_deck("printed-code", &"word ".repeat(20));
    browser.set_viewport(700, 900).await;
    browser.open(&file_url(&folder, "print.html")).await;
    let checks = "[...document.querySelectorAll('.sheet .caption pre')].map((block) => {
        const sizeOf = (it) => parseFloat(getComputedStyle(it).fontSize);
        const range = new Range();
        range.selectNodeContents(block.querySelector('.code-line .hanging'));
        const rows = [...range.getClientRects()];
        const isIndented = rows.at(-1).top > rows[0].top && rows.at(-1).left > rows[0].left + 60;
        return [sizeOf(block) <= sizeOf(block.closest('.caption')), isIndented];
    })";
    let expected = json!([[true, true], [true, true]]);
    assert_eq!(browser.eval(checks).await, expected);
}
