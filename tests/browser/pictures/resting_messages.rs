//! Tests where messages in flight stand while a story is paused after a sentence. Each must be
//! visible, on its own channel, apart from the others and in the order of sending, however the
//! reader got there.

use crate::course::lessons::read_slide_numbers;
use serde_json::json;
use support::browser::decks::{
    self, HEADER, file_url, lesson_output_dir, list_lessons, number_on_page, page_file_name,
    shipped_slide_rows, slide_url,
};
use support::browser::engine::Browser;
use support::suite::quick_or_full;

const SCREENS: [(u32, u32); 3] = [(1280, 720), (820, 1180), (390, 844)];

/// The difficult slides, and the only ones that the quick suite checks: many messages rest there,
/// two share a channel, routes turn sharply, or a sentence repeats the previous one's messages to
/// other receivers, or actors stand close together on a phone.
const DIFFICULT_SLIDES: [(&str, u32); 8] = [
    ("gossip", 30),
    ("leader-election", 7),
    ("one-seat", 7),
    ("quorums", 1),
    ("raft", 4),
    ("snapshot", 3),
    ("two-phase-commit", 11),
    ("who-keeps-what", 14),
];

/// Every node sends to all nodes, including itself.
const GOSSIP: &str = "role teller outside\n    told = no or yes\n    \
    action tell by hand\n        when told = no\n        told = yes\n        \
    send tale() to nodes\n\n\
    role node\n    heard = {}  \"heard\"\n    \
    on tale()\n        send news() to nodes\n    \
    on news() from n\n        add n to heard\n";

/// Builds the decks, and returns the URLs of the slides to check.
fn slide_urls_to_check(browser: &Browser) -> Vec<String> {
    let scenes = "[scene.s]\nslides = [0]\nprotocol = \"gossip\"\n\
        cast = { teller = 1, node = 3 }\ndrive = \"auto\"\nstory = [\n    \
        { say = \"Everybody tells everybody.\", do = \"teller 1\", \
        until = \"node gets tale\" },\n    \
        { say = \"And hears it.\", until = \"rest\" },\n]\n";
    let slides = format!("{HEADER}0\tGossip\t\t0\t1\t1\t1\n");
    let gossip = decks::build_with_protocols("gossip", &slides, scenes, &[("gossip", GOSSIP)], &[]);
    let mut pages = vec![file_url(&gossip, &page_file_name(0))];
    for (name, source) in list_lessons() {
        let difficult = DIFFICULT_SLIDES.iter().find(|it| it.0 == name);
        if quick_or_full(difficult.is_none(), false) {
            continue;
        }
        let folder = lesson_output_dir(&name, browser.needs_error_listener());
        let difficult = difficult.map(|it| number_on_page(&folder, it.1));
        let numbers = quick_or_full(Vec::from_iter(difficult), read_slide_numbers(&source));
        pages.extend(numbers.into_iter().map(|it| slide_url(&folder, it)));
    }
    let own = shipped_slide_rows()
        .into_iter()
        .take(quick_or_full(0, usize::MAX));
    pages.extend(own.map(|row| file_url(browser.shipped_deck_dir(), &page_file_name(row.state))));
    pages
}

/// Checks the end of every sentence, on a projector, an upright tablet and a phone.
pub async fn messages_rest_apart_after_each_sentence(browser: &mut Browser) {
    let (mut count, mut found) = (0, Vec::new());
    for page in slide_urls_to_check(browser) {
        browser.open("about:blank").await;
        browser.open(&page).await;
        browser
            .wait_for("document.documentElement.hasAttribute('data-ready')")
            .await;
        for (width, height) in SCREENS {
            browser.set_viewport(width, height).await;
            let seen = browser.eval(include_str!("../resting.js").trim()).await;
            count += seen["count"].as_u64().expect("it is a number");
            let faults = seen["found"].as_array().expect("it is a list").iter();
            found.extend(faults.map(|fault| format!("{page} at {width}×{height}: {fault}")));
        }
    }
    assert!(count > 50, "only {count} messages");
    assert!(found.is_empty(), "{found:#?}");
}

/// Does the same in an upright window, in any browser.
pub async fn messages_rest_apart_in_an_upright_window(browser: &mut Browser) {
    let folder = lesson_output_dir("quorums", browser.needs_error_listener());
    browser.open(&slide_url(&folder, 1)).await;
    browser
        .wait_for("document.documentElement.hasAttribute('data-ready')")
        .await;
    browser.resize_window(700, 950).await;
    browser.wait_for("innerHeight > innerWidth").await;
    let look = format!(
        "{}.then(arguments[0])",
        include_str!("../resting.js").trim()
    );
    let seen = browser
        .client
        .execute_async(&look, Vec::new())
        .await
        .expect("it looks");
    assert!(
        seen["count"].as_u64() > Some(3) && seen["found"] == json!([]),
        "{seen:#}"
    );
}

/// The texts, receivers and places of all messages.
const MESSAGE_POSITIONS: &str = "[...document.querySelectorAll('[data-message]')].map((one) => \
    [one.textContent, one.dataset.to, one.getAttribute('transform')].join(' ')).sort().join()";

/// Messages rest at the same places after a link, after going on or back, and after the window has
/// had another size.
pub async fn resting_positions_do_not_depend_on_navigation(browser: &mut Browser) {
    let folder = lesson_output_dir("quorums", browser.needs_error_listener());
    let is_at = |beat: u32| format!("document.querySelector('main').dataset.beat === '{beat}'");
    browser.open(&file_url(&folder, "1.html#beat=1")).await;
    browser.wait_for_slide(1).await;
    let places = browser.eval(MESSAGE_POSITIONS).await;
    assert_eq!(
        places.as_str().map(|all| all.matches("replica").count()),
        Some(3),
        "{places}"
    );
    browser.press_keys("\u{E014}").await;
    browser.wait_for(&is_at(2)).await;
    browser.press_keys("\u{E012}").await;
    browser.wait_for(&is_at(1)).await;
    // They glide there, which takes longer on a busy machine.
    browser
        .wait_for(&format!("{MESSAGE_POSITIONS} === {places}"))
        .await;
    browser.resize_window(500, 800).await;
    assert_ne!(
        browser.eval(MESSAGE_POSITIONS).await,
        places,
        "in a narrow window"
    );
    browser.resize_window(1280, 860).await;
    assert_eq!(
        browser.eval(MESSAGE_POSITIONS).await,
        places,
        "in a window that was narrow"
    );
    browser.press_keys("\u{E012}").await;
    browser.wait_for(&is_at(0)).await;
    browser.press_keys("\u{E014}").await;
    browser
        .wait_for("document.querySelector('.stage').dataset.moving === '3'")
        .await;
    // A busy machine draws no frame for a while, so a time that stands still says nothing.
    browser
        .wait_for(&format!("{MESSAGE_POSITIONS} === {places}"))
        .await;
    browser.sleep_in_page(300).await;
    assert_eq!(
        browser.eval(MESSAGE_POSITIONS).await,
        places,
        "after going on"
    );
}
