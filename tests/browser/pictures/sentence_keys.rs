//! Tests how the player follows `arrows`, `ask` and `preview`.

use crate::pictures::shapes::{map_elements, open_at_beat};
use fantoccini::key::Key;
use serde_json::{Value, json};
use std::path::PathBuf;
use support::browser::decks::{build_with_protocols, slide_url};
use support::browser::engine::Browser;

/// A client pays into two servers, at most twice.
pub const PAYMENT: &str = r#"role client
    told = 0  "told"
    action pay by hand
        when told < 2
        send deposit() to servers
    on done(total) from server
        told = total

role server
    total = 0  "total"
    on deposit() from client
        total = total + 1
        send done(total) to client
"#;

const SCENES: &str = r#"[scene.a]
protocol = "p"
cast = { client = 1, server = 2 }
drive = "auto"
budget = { states = 200, orders = 5 }
callouts = { "server 1" = "has it" }
story = [
  { say = "It pays.", do = "client 1", arrows = "client > server 2" },
  { say = "Both count.", until = "server gets deposit", arrows = "deposit", preview = true },
  { say = "They reply.", until = "rest", arrows = ["client > server 1", "server 2 > client"] },
]
"#;

fn build_deck(browser: &Browser, test: &str, scenes: &str) -> PathBuf {
    let name = format!("{test}-{}", browser.engine.name);
    let slides = "title\tsubtitle\tscene\nA\tBoth have the payment.\ta\n";
    build_with_protocols(&name, slides, scenes, &[("p", PAYMENT)], &[])
}

/// Lists the values of the client and the servers, the routes with arrows, and the callouts.
async fn read_picture(browser: &Browser) -> Value {
    let values = map_elements(
        browser,
        "main > figure > .stage [data-value]",
        "it.dataset.value",
    )
    .await;
    let route = "`${it.dataset.between} ${it.dataset.course}`";
    let mut arrows = map_elements(browser, "main > figure > .stage .trail", route).await;
    (arrows.as_array_mut().expect("it is a list")).sort_by_key(Value::to_string);
    let callouts = map_elements(browser, "main > figure > .stage .callout", "it.textContent").await;
    json!([values, arrows, callouts])
}

pub async fn only_the_listed_messages_stay(browser: &mut Browser) {
    let deck = build_deck(browser, "arrows", SCENES);
    open_at_beat(browser, &deck, 1, 1).await;
    let sent = json!([["0", "0", "0"], ["client 1, server 2 moves"], []]);
    assert_eq!(read_picture(browser).await, sent);

    open_at_beat(browser, &deck, 1, 3).await;
    let arrows = ["client 1, server 1 arrived", "server 2, client 1 arrived"];
    let replied = json!([["1", "1", "1"], arrows, []]);
    assert_eq!(read_picture(browser).await, replied);
}

pub async fn slide_opens_on_its_preview(browser: &mut Browser) {
    let deck = build_deck(browser, "preview", SCENES);
    browser.open(&slide_url(&deck, 1)).await;
    browser.wait_for_slide(1).await;
    let has_callout = "!!document.querySelector('main > figure > .stage .callout')";
    browser.wait_for(has_callout).await;
    let arrows = ["client 1, server 1 arrived", "client 1, server 2 arrived"];
    let preview = json!([["0", "1", "1"], arrows, ["has it"]]);
    assert_eq!(read_picture(browser).await, preview);
    let caption = browser.text_content("[role=status]").await;
    assert_eq!(caption.trim(), "Both have the payment.");

    // The story begins at its beginning, and leads back to the preview.
    let is_at = |beat| format!("document.querySelector('main').dataset.beat === '{beat}'");
    browser
        .press_keys(&char::from(Key::Right).to_string())
        .await;
    browser.wait_for(&is_at(1)).await;
    assert_eq!(read_picture(browser).await[0], json!(["0", "0", "0"]));
    let sign = map_elements(browser, "[data-earlier]", "it.dataset.earlier").await;
    assert_eq!(sign, json!(["From the start"]));
    browser.press_keys(&char::from(Key::Left).to_string()).await;
    browser.wait_for(has_callout).await;
    assert_eq!(read_picture(browser).await, preview);

    // A click is a second payment, because the first one is in the picture.
    browser.click("[data-actor='client 1'] .initial").await;
    let total = "document.querySelector('[data-actor=\"server 1\"] [data-value]').dataset.value";
    browser.wait_for(&format!("{total} === '2'")).await;
}

/// Play and a hasty Next stop at the question, and the answers are only seen there and at the end.
pub async fn question_comes_when_the_story_reaches_it(browser: &mut Browser) {
    let scenes = SCENES.replace("preview", "ask")
        + "guess = [{ say = \"One\", when = \"client(1).told = 1\" }, \
           { say = \"Two\", when = \"client(1).told = 2\" }]";
    let slides = "title\tquestion\theadline\tsubtitle\tscene\tmore\n\
        Paying\tHow many?\tJust one\t[Why?](#more)\ta\tBecause.\n";
    let name = format!("ask-{}", browser.engine.name);
    let deck = build_with_protocols(&name, slides, &scenes, &[("p", PAYMENT)], &[]);
    let seen = "[...document.querySelectorAll('h1 > span, .guess')]
        .filter((it) => it.checkVisibility({ visibilityProperty: true }))
        .map((it) => it.matches('.guess') ? 'answers' : it.textContent).join()";
    open_at_beat(browser, &deck, 1, 0).await;
    assert_eq!(browser.eval(seen).await, "Paying");
    assert_eq!(read_picture(browser).await[0], json!(["0", "0", "0"]));

    // A reader who has not guessed gets no marked answer.
    for (expected, told) in [("How many?,answers", "0"), ("Just one", "1")] {
        browser.click("[data-do=play]").await;
        browser.wait_for(&format!("{seen} === '{expected}'")).await;
        browser
            .wait_for("!!document.querySelector('.stage.resting')")
            .await;
        assert_eq!(read_picture(browser).await[0], json!([told, "1", "1"]));
    }

    // The second press comes while the step still plays.
    open_at_beat(browser, &deck, 1, 0).await;
    for expected in ["How many?,answers", "Just one"] {
        let press = "document.querySelector('nav a[rel=next]').click()";
        browser.eval(&format!("({press}, {press}, 1)")).await;
        browser.wait_for(&format!("{seen} === '{expected}'")).await;
    }

    // A run of the reader's own has not reached the situation of the question.
    browser.go_to_fragment("#run=0/1a0/100").await;
    assert_eq!(browser.eval(seen).await, "Paying");

    open_at_beat(browser, &deck, 1, 0).await;
    browser.click("[role=status] a").await;
    browser
        .wait_for("!!document.querySelector('#more').offsetHeight")
        .await;
}

/// Two replies end side by side.
pub async fn resting_arrows_end_apart(browser: &mut Browser) {
    browser.resize_window(1400, 860).await;
    let scenes = SCENES.replace(r#"["client > server 1", "server 2 > client"]"#, r#""done""#);
    let deck = build_deck(browser, "apart", &scenes);
    open_at_beat(browser, &deck, 1, 3).await;
    let heights = "[0, it.getTotalLength()].map((at) => Math.round(it.getPointAtLength(at).y))";
    let heights = map_elements(browser, "main > figure > .stage .trail .behind", heights).await;
    let [first, second] = [0, 1].map(|it| heights[it][1].as_i64().expect("it is a number"));
    assert!((16..60).contains(&first.abs_diff(second)), "{heights}");
    let is_in_order = (heights[0][0].as_i64() < heights[1][0].as_i64()) == (first < second);
    assert!(is_in_order, "they cross: {heights}");
}
