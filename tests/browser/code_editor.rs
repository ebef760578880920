//! An author changes a protocol in the editor beside the picture.

use crate::deck::file_url;
use crate::engine::Browser;
use crate::player;
use crate::watch_process::WatchProcess;

/// The shadow root of the editor.
const EDITOR: &str = "document.querySelector('#code .listing + div')?.shadowRoot";
/// The comment has a character of two UTF-16 units, which shifts all offsets after it.
const PROTOCOL: &str = "# 🙂
role node
    votes = 0
    action vote by hand
        when votes = 0
        votes = 1
        say \"{self} votes.\"
";

async fn wait_for_text(browser: &Browser, selector: &str, text: &str) {
    let found = format!("{EDITOR}?.querySelector('{selector}')?.textContent === '{text}'");
    browser.wait_for(&found).await;
}

/// Words get their colours, an error is underlined, and a word is completed.
pub async fn highlights_diagnostics_and_completions(browser: &mut Browser) {
    let watched = WatchProcess::from_files(&[
        ("deck.toml", "title = \"A deck\"\n"),
        ("slides.tsv", "scene\ttitle\tsubtitle\none\tA\tB\n"),
        (
            "scenes.toml",
            "[scene.one]\nprotocol = \"vote\"\ncast = { node = 1 }\n",
        ),
        ("protocols/vote.protocol", PROTOCOL),
    ]);
    browser.open(&watched.page_url("index.html")).await;
    browser
        .wait_for("!!document.querySelector('[data-do=code]')")
        .await;
    player::select_tab(browser, "code").await;
    browser.click("button.edit").await;
    let offer = format!("{EDITOR}?.querySelector('button')");
    browser.wait_for(&format!("!!{offer}")).await;
    browser.eval(&format!("({offer}.click(), true)")).await;

    wait_for_text(browser, ".comment", "# 🙂").await;
    wait_for_text(browser, ".type", "node").await;

    let content = format!("{EDITOR}.querySelector('.cm-content')");
    browser.eval(&format!("({content}.focus(), true)")).await;
    // Return, and the arrow up: a new first line.
    browser.press_keys("\u{e007}\u{e013}invar").await;
    wait_for_text(browser, ".cm-lintRange-error", "invar").await;
    wait_for_text(browser, ".cm-completionLabel", "invariant").await;
    // Not with Return, which the editor ignores just after the list has opened.
    let label = format!("{EDITOR}.querySelector('.cm-completionLabel')");
    let event = "new MouseEvent('mousedown', { bubbles: true, cancelable: true })";
    browser
        .eval(&format!("{label}.dispatchEvent({event})"))
        .await;
    wait_for_text(browser, ".keyword", "invariant").await;

    // Without unsaved changes, the browser leaves the page without asking. These keys are
    // Backspace and Delete.
    browser
        .press_keys(&"\u{e003}".repeat("invariant".len()))
        .await;
    browser.press_keys("\u{e017}").await;
    wait_for_text(browser, ".cm-line", "# 🙂").await;
    browser
        .open(&file_url(browser.shipped_deck_dir(), "index.html"))
        .await;
}
