//! Tests that the player draws a chart as the build does, and follows a reader's own run.

use crate::pictures::diagram_bars::built_diagram_script;
use crate::player::runs::click_actor;
use serde_json::json;
use support::browser::decks::{build_with_protocols, file_url};
use support::browser::engine::Browser;

const PROTOCOL: &str = r#"
role till
    total = 0  "total"

    action ring_up by hand
        when total = 0
        total = total + 1 if number(self) = 1 else total - 5000
        send receipt() to others

    on receipt()
        total = total + 1
"#;

const SCENES: &str = r#"
[scene.a]
slides = [1]
protocol = "p"
cast = { till = 2 }
budget = { states = 100, orders = 10 }
chart = { sum = "sum(t in tills: t.total) + 10 * count(receipt under way)", target = "2" }
story = [{ say = "One sells.", do = "till 1: ring_up", until = "rest" }]
"#;

/// The chart for a square window.
const CHART: &str = "document.querySelector('main .beside > [data-diagram]')";

pub async fn chart_follows_the_run(browser: &mut Browser) {
    let slides = "title\tsubtitle\nChart\tHow much?\n";
    let deck = build_with_protocols("chart", slides, SCENES, &[("p", PROTOCOL)], &[]);
    // Only the slide has the word for the axis, which stands in for the curve until it begins.
    let serialize = "((chart) => [chart.getAttribute('aria-label'), \
        [...chart.querySelectorAll('text:not(.chart-time)')] \
        .map(it => it.textContent).join('').replace(/\\s/g, ''), \
        chart.querySelector('.chart-area').getAttribute('d')].join())";

    let slide = file_url(&deck, "index.html");
    browser.set_viewport(1000, 900).await;
    browser.open(&format!("{slide}#beat=1")).await;
    let built = built_diagram_script(SCENES, ("p", PROTOCOL));
    let built = browser.eval(&format!("{serialize}({built})")).await;
    let is_same = format!("{serialize}({CHART}) === {built}");
    browser.wait_for(&is_same).await;

    // A number far beyond those of the story still fits.
    browser.open("about:blank").await;
    browser.open(&slide).await;
    let is_ready = "!!document.querySelector('[data-actor].ready')";
    browser.wait_for(is_ready).await;
    click_actor(browser, "till 2").await;
    let described = format!("{CHART}.getAttribute('aria-label') === 'sum: 0, −4990, −4999 / 2'");
    browser.wait_for(&described).await;
    let fits = format!(
        "((all, curve) => curve.height > all.height / 2 && curve.bottom <= all.bottom && \
         curve.right <= all.right + 1)(...['[data-obstacle]', '.chart-area'].map((part) => \
         {CHART}.querySelector(part).getBoundingClientRect()))"
    );
    assert_eq!(browser.eval(&fits).await, json!(true));
}
