//! Tests that the player draws a ring as the build does, and follows a reader's own run.

use crate::player::runs::click_actor;
use support::browser::decks::{build_with_protocols, file_url};
use support::browser::engine::Browser;

const PROTOCOL: &str = r#"
role node
    places = [4 * number(self), 4 * number(self) - 3]  "places"
    name   = self  "name"

    action leave by hand
        when places != []
        places = []
"#;

const SCENES: &str = r#"
[scene.a]
slides = [1]
protocol = "p"
cast = { node = 3 }
faults = ["kill"]
ring = { size = 12, at = "places" }
fill = { node = "name" }
story = [{ say = "One crashes.", do = "kill node 1" }]
"#;

/// The description and the colours of the last wide ring on a page, and its visible parts.
const RING: &str = "((ring) => [ring.getAttribute('aria-label'), \
    ...[...ring.querySelectorAll('.ring-place')].map((one) => one.dataset.fill), \
    ...['edge', 'stem', 'pin'].map((part) => \
    ring.querySelectorAll(`.ring-${part}:not([display])`).length)].join())\
    ([...document.querySelectorAll(':not(.beside, .tall) > [data-diagram]')].at(-1))";

pub async fn ring_follows_the_run(browser: &mut Browser) {
    let slides = "title\tsubtitle\nRing\tWho owns what?\n";
    let deck = build_with_protocols("ring", slides, SCENES, &[("p", PROTOCOL)], &[]);
    browser.open(&file_url(&deck, "print.html")).await;
    let printed = browser.eval(RING).await;

    let slide = file_url(&deck, "index.html");
    browser.open(&format!("{slide}#beat=1")).await;
    browser.wait_for(&format!("{RING} === {printed}")).await;

    browser.open("about:blank").await;
    browser.open(&slide).await;
    let is_ready = "!!document.querySelector('[data-actor].ready')";
    browser.wait_for(is_ready).await;
    click_actor(browser, "node 2").await;
    let left = "node 1: 1–4; node 2: –; node 3: 5–12";
    (browser.wait_for(&format!("{RING}.startsWith('{left}')"))).await;
}
