//! Tests that the band below a picture has room for what scenes put there.

use support::browser::decks::{file_url, lesson_output_dir, number_on_page, page_file_name};
use support::browser::engine::Browser;

const TEXT_FITS: &str = "(({ scrollHeight, clientHeight }) => scrollHeight <= clientHeight + 3)\
    (document.querySelector('.said'))";
const PICTURE_HEIGHT: &str =
    "Math.round(document.querySelector('main > figure > .stage').getBoundingClientRect().height)";

async fn open_page(browser: &Browser, lesson: &str, page: u32, fragment: &str) {
    let folder = lesson_output_dir(lesson, browser.needs_error_listener());
    let url = file_url(&folder, &page_file_name(page));
    browser.open(&format!("{url}{fragment}")).await;
    browser.wait_for_slide(number_on_page(&folder, page)).await;
}

/// The cause of a violation, rows of answers, and the buttons after a game all have their room.
pub async fn band_has_room_on_a_phone(browser: &mut Browser) {
    browser.set_viewport(390, 664).await;
    open_page(browser, "paxos-without", 11, "#beat=7").await;
    browser
        .wait_for("!!document.querySelector('[role=status][data-cause]')")
        .await;
    browser.wait_for(TEXT_FITS).await;

    open_page(browser, "byzantine", 3, "").await;
    let before = browser.eval(PICTURE_HEIGHT).await;
    browser.eval("location.hash = '#beat=1'").await;
    browser
        .wait_for("!!document.querySelector('.guess.waiting')")
        .await;
    assert_eq!(browser.eval(PICTURE_HEIGHT).await, before);

    open_page(browser, "paxos-without", 21, "").await;
    browser.click("[data-do=show]").await;
    browser.wait_for("!!document.querySelector('.out')").await;
    browser.wait_for(TEXT_FITS).await;
}

/// On a laptop, their controls take no row of their own from the picture.
pub async fn games_and_exercises_leave_the_picture_its_room(browser: &mut Browser) {
    browser.set_viewport(1366, 650).await;
    // The homework has a fourth line of text beside its controls.
    for (lesson, page, least) in [("one-seat", 3, 380), ("raft", 19, 360), ("raft", 11, 360)] {
        open_page(browser, lesson, page, "").await;
        let fits = format!("{TEXT_FITS} && {PICTURE_HEIGHT} >= {least}");
        assert_eq!(browser.eval(&fits).await, true, "{lesson} {page}");
    }
}

/// Whether the goal and the buttons of the band lie between the rule and the controls.
const BUTTONS_ARE_FREE: &str = "(([rule, controls]) =>
    [...document.querySelectorAll('.outcome :is(.goal, output, button)')]
        .map((part) => part.getBoundingClientRect())
        .filter((box) => box.height)
        .every((box) => box.bottom <= controls.top + 1
            && (box.top >= rule.bottom - 1 || box.right <= rule.left))
    )(['#rule', '.controls'].map((part) => document.querySelector(part).getBoundingClientRect()))";

/// The band grows for the form of homework, and the rule makes way.
pub async fn open_rule_leaves_hand_in_in_view(browser: &mut Browser) {
    for (width, height) in [(1280, 800), (1366, 650)] {
        browser.set_viewport(width, height).await;
        browser.open("about:blank").await;
        open_page(browser, "paxos-without", 22, "").await;
        let open = "document.querySelector('[data-do=rule][aria-expanded=false]')?.click()";
        browser.eval(open).await;
        browser.find_element("main.ruled").await;
        browser.wait_for(BUTTONS_ARE_FREE).await;
    }
}

/// Neither a game nor homework can be scrolled sideways on a phone.
pub async fn games_are_no_wider_than_a_phone(browser: &mut Browser) {
    browser.set_viewport(390, 720).await;
    for page in [21, 22] {
        open_page(browser, "paxos-without", page, "").await;
        let excess = "document.documentElement.scrollWidth - document.documentElement.clientWidth";
        assert_eq!(browser.eval(excess).await, 0, "page {page}");
    }
}

/// A tally takes the place of a tab.
pub async fn tallies_stand_on_the_upper_edges_of_their_cards(browser: &mut Browser) {
    let are_within = "((tallies, cards) => tallies.length > 0 && tallies.every((tally) =>
        cards.some((card) => card.left - 6 <= tally.left && tally.right <= card.right + 6
            && tally.top < card.top && card.top < tally.bottom))
        )(...['main .tally rect', 'main .boxed'].map((parts) =>
            [...document.querySelectorAll(parts)].map((part) => part.getBoundingClientRect())))";
    for (width, height) in [(1280, 800), (390, 720)] {
        browser.set_viewport(width, height).await;
        browser.open("about:blank").await;
        open_page(browser, "paxos-without", 22, "").await;
        browser.wait_for(are_within).await;
    }
}

/// Inside a row, a checkbox would cover a value.
pub async fn checkboxes_stand_beside_their_rows(browser: &mut Browser) {
    browser.set_viewport(1366, 650).await;
    open_page(browser, "raft", 11, "").await;
    let is_beside = "(([sign, row]) => sign?.left > row.right)(['.overlay .sign', '[data-row]']
        .map((it) => document.querySelector(it)?.getBoundingClientRect()))";
    browser.wait_for(is_beside).await;
}
