//! Tests the frames of a story in a browser: nothing covers anything, however the reader got there.
//! `tests/pictures/frames.rs` checks all of them, with the widths that Rust has for letters.

use crate::fixtures::find_scene;
use crate::pictures::peer_layout::FIND_OVERLAPS;
use crate::pictures::shapes::go_to_beat;
use support::browser::decks::{self, HEADER, slide_url};
use support::browser::engine::Browser;

/// A projector, an upright tablet and a phone.
pub const SCREENS: [(u32, u32); 3] = [(1280, 720), (820, 1180), (390, 844)];

/// Every node sends to all nodes, including itself.
const GOSSIP: &str = "role teller outside\n    told = no or yes\n    \
    action tell by hand\n        when told = no\n        told = yes\n        \
    send tale() to nodes\n\n\
    role node\n    heard = {}  \"heard\"\n    \
    on tale()\n        send news() to nodes\n    \
    on news() from n\n        add n to heard\n";

/// Checks the opening of the slide and the end of each sentence. Returns their number, and what is
/// wrong with them.
pub async fn check_frames(browser: &Browser) -> (u64, Vec<String>) {
    let last = browser
        .eval("document.querySelectorAll('#told li').length")
        .await;
    let last = last.as_u64().expect("it is a number");
    let mut faults = Vec::new();
    for beat in 0..=last {
        go_to_beat(browser, beat).await;
        let finish = "document.getAnimations().forEach((it) => it.cancel())";
        let seen = browser.eval(&format!("({finish}, {FIND_OVERLAPS})")).await;
        let found = seen[0].as_array().expect("it is a list").iter();
        faults.extend(found.map(|it| format!("sentence {beat}: {it}")));
        if seen[1] != 0 {
            faults.push(format!("sentence {beat}: a label covers another"));
        }
    }
    let is_too_wide = "document.documentElement.scrollWidth > innerWidth";
    assert_eq!(browser.eval(is_too_wide).await, false);
    (last + 1, faults)
}

/// This includes the message that a node sends to itself.
pub async fn messages_of_everybody_to_everybody_rest_apart(browser: &mut Browser) {
    let scenes = "[scene.s]\nslides = [0]\nprotocol = \"gossip\"\n\
        cast = { teller = 1, node = 3 }\ndrive = \"auto\"\nstory = [\n    \
        { say = \"Everybody tells everybody.\", do = \"teller 1\", \
        until = \"node gets tale\" },\n    \
        { say = \"And hears it.\", until = \"rest\" },\n]\n";
    let slides = format!("{HEADER}0\tGossip\t\t0\t1\t1\t1\n");
    let gossip = decks::build_with_protocols("gossip", &slides, scenes, &[("gossip", GOSSIP)], &[]);
    browser.open(&slide_url(&gossip, 0)).await;
    for (width, height) in SCREENS {
        browser.set_viewport(width, height).await;
        let (count, faults) = check_frames(browser).await;
        assert!(
            count > 0 && faults.is_empty(),
            "{width}×{height}: {faults:#?}"
        );
    }
}

/// Does the same in an upright window, in any browser.
pub async fn messages_rest_apart_in_an_upright_window(browser: &mut Browser) {
    let (folder, slide) = find_scene(browser, "quorums/one-copy");
    browser.open(&slide_url(&folder, slide)).await;
    browser.resize_window(700, 950).await;
    browser.wait_for("innerHeight > innerWidth").await;
    let (count, faults) = check_frames(browser).await;
    assert!(count > 1 && faults.is_empty(), "{faults:#?}");
}

/// The texts, receivers and places of all messages.
const MESSAGE_POSITIONS: &str = "[...document.querySelectorAll('[data-message]')].map((one) => \
    [one.textContent, one.dataset.to, one.getAttribute('transform')].join(' ')).sort().join()";

/// Messages rest at the same places after a link, after going on or back, and after the window has
/// had another size.
pub async fn resting_positions_do_not_depend_on_navigation(browser: &mut Browser) {
    let (folder, slide) = find_scene(browser, "quorums/one-copy");
    let is_at = |beat: u32| format!("document.querySelector('main').dataset.beat === '{beat}'");
    let url = slide_url(&folder, slide);
    browser.open(&format!("{url}#beat=1")).await;
    browser.wait_for_slide(slide).await;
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
    browser.wait_until_settled().await;
    assert_eq!(
        browser.eval(MESSAGE_POSITIONS).await,
        places,
        "after going on"
    );
}
