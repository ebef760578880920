//! Tests the hint that explains the symbols of a picture, and the tooltip of a truncated list.

use serde_json::json;
use support::browser::decks::{HEADER, build_with_protocols, file_url};
use support::browser::engine::Browser;

/// A server with three long entries in its log, of which its card shows one.
const LOG: &str = "role client outside
    next = deposit or withdraw or transfer or stop
    action order by hand
        when next != stop
        send write(next) to servers
        next = withdraw if next = deposit else transfer if next = withdraw else stop
role server
    log = []  \"log\"
    on write(command) from c
        append command to log
";

/// The hint is there until the reader goes on. All entries of a list can
/// be seen by pointing at it, and with a keyboard.
pub async fn hint_opens_the_slide_and_long_lists_have_a_tooltip(browser: &mut Browser) {
    let slides =
        format!("{HEADER}0\tA log\tPress →.\t1\t1\t1\t1\n1\tAgain\tPress →.\t1\t1\t1\t1\n");
    let scenes = "[scene.log]\nslides = [0, 1]\nprotocol = \"log\"\ndrive = \"auto\"\n\
        cast = { client = 1, server = 1 }\ndemo = [\"client 1\", \"client 1\", \"client 1\"]\n";
    let folder = build_with_protocols("signs", &slides, scenes, &[("log", LOG)], &[]);
    let hint = "document.querySelector('.hint').getClientRects().length > 0";
    browser.open(&file_url(&folder, "index.html")).await;
    browser.wait_for_slide(0).await;
    browser.wait_for(hint).await;
    browser.press_keys("n").await;
    browser.wait_for(&format!("!({hint})")).await;
    browser.open("about:blank").await;
    browser.open(&file_url(&folder, "index.html#beat=9")).await;
    browser.wait_for_slide(0).await;
    assert_eq!(browser.eval(hint).await, json!(false));

    let server = "document.querySelector('[data-actor=\"server 1\"]')";
    let card = format!("{server}.querySelector('.cells').textContent.replace(/\\s/g, '')");
    browser.wait_for(&format!("{card} === 'transfer+2…'")).await;
    let whole = "document.querySelector('.whole:not([hidden])')?.textContent";
    let list = "log deposit, withdraw, transfer";
    let point = |at: &str| {
        format!(
            "({server}.querySelector('{at}').dispatchEvent(new PointerEvent('pointerover', \
             {{ bubbles: true, pointerType: 'mouse' }})), {whole} ?? '')"
        )
    };
    assert_eq!(browser.eval(&point(".cells rect")).await, json!(list));
    assert_eq!(browser.eval(&point(".badge")).await, json!(""));
    // WebKit sends no focus events to a window in the background, so the test dispatches one.
    let focus = format!(
        "({server}.focus({{ focusVisible: true }}), document.hasFocus() || \
         ({server}.matches = () => true, \
         {server}.dispatchEvent(new FocusEvent('focusin', {{ bubbles: true }}))), {whole} ?? '')"
    );
    browser.press_keys("\u{e004}").await;
    assert_eq!(browser.eval(&focus).await, json!(list));
}
