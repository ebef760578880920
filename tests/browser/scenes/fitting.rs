//! Tests that the band below a picture has room for what scenes put there.

use support::browser::decks::{file_url, lesson_output_dir, number_on_page, page_file_name};
use support::browser::engine::Browser;

const TEXT_FITS: &str = "(({ scrollHeight, clientHeight }) => scrollHeight <= clientHeight + 3)\
    (document.querySelector('.said'))";
const PICTURE_HEIGHT: &str =
    "Math.round(document.querySelector('main > .stage').getBoundingClientRect().height)";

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
    for (lesson, page, least) in [("one-seat", 3, 380), ("raft", 19, 360), ("raft", 11, 380)] {
        open_page(browser, lesson, page, "").await;
        let fits = format!("{TEXT_FITS} && {PICTURE_HEIGHT} >= {least}");
        assert_eq!(browser.eval(&fits).await, true, "{lesson} {page}");
    }
}
