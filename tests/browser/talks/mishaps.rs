//! A talk goes on after Back, a link to an email address, a failed request or a reload, and its
//! audience sees nothing early.

use crate::pages::slow_loading::serve;
use crate::studio::host::Website;
use crate::talks::windows::open_presenter;
use fantoccini::key::Key;
use fantoccini::wd::WindowHandle;
use serde_json::json;
use std::path::PathBuf;
use support::browser::decks::{build_test_deck, file_url};
use support::browser::engine::Browser;
use support::watch_process::WatchProcess;

const SLIDES: &str = "title\theadline\tquestion\tsubtitle\n\
    Slide 1\t\t\tA talk\n\
    Slide 2\t\t\tWrite to [Ada](mailto:ada@example.org).\n\
    Slide 3\t\t\tText.\n\
    Slide 4\t\t\tText.\n\
    Slide 5\t\t\tWho gets it?<br>. . .<br>Only one.\n\
    Slide 6\tIt waits\tWhat does the client do?\tText.\n";

/// The document of the slide that a window shows.
const SLIDE: &str = "(document.querySelector('iframe.ready')?.contentDocument ?? document)";
const HAS_NOTICE: &str = "!!document.querySelector('.unloaded')";

/// The ways in which a host fails: it hangs up, or sends an error page.
const FAILURES: [fn(&mut Website, bool); 2] = [
    |website, fails| website.is_offline = fails,
    |website, fails| website.is_overloaded = fails,
];

/// The back/forward cache restores a page with all its variables.
pub async fn keys_work_after_back(browser: &mut Browser) {
    let host = serve(&build_deck(browser, "back"));
    browser.open(&host.url("/index.html")).await;
    wait_for_slide(browser, 1).await;
    browser.press_keys(&Key::Right).await;
    wait_for_slide(browser, 2).await;
    browser.eval("window.isCached = true").await;
    click_in_frame(browser, "a[rel=next]").await;
    browser.wait_for("!window.isCached").await;
    wait_for_slide(browser, 3).await;

    browser.eval("history.back()").await;
    wait_for_slide(browser, 2).await;
    if browser.engine.name != "webkit" {
        assert_eq!(browser.eval("window.isCached").await, true);
    }
    browser.press_keys(&Key::Right).await;
    wait_for_slide(browser, 3).await;
}

pub async fn keys_work_after_an_email_link(browser: &mut Browser) {
    let host = serve(&build_deck(browser, "email"));
    for page in ["/index.html", "/present.html"] {
        browser.open(&host.url(page)).await;
        wait_for_slide(browser, 1).await;
        browser.press_keys(&Key::Right).await;
        wait_for_slide(browser, 2).await;

        // No mail program may open.
        let listen = "navigation.addEventListener('navigate', (event) => {
            window.mail = event.destination.url;
            event.preventDefault();
        }, { once: true })";
        browser.eval(listen).await;
        click_in_frame(browser, "a[href^=mailto]").await;
        browser
            .wait_for("window.mail === 'mailto:ada@example.org'")
            .await;
        browser.press_keys(&Key::Right).await;
        wait_for_slide(browser, 3).await;
    }
}

pub async fn failed_request_keeps_the_slide(browser: &mut Browser) {
    let host = serve(&build_deck(browser, "failed"));
    for fail in FAILURES {
        for page in ["/index.html", "/present.html"] {
            browser.open(&host.url(page)).await;
            wait_for_slide(browser, 1).await;
            // A jump is not loaded ahead, and no frame has to have worked before it.
            fail(&mut host.website(), true);
            browser.press_keys(&Key::End).await;
            browser.wait_for(HAS_NOTICE).await;
            wait_for_slide(browser, 1).await;

            fail(&mut host.website(), false);
            browser.press_keys(&Key::End).await;
            wait_for_slide(browser, 6).await;
            assert_eq!(browser.eval(HAS_NOTICE).await, false);

            // The failure has left no entry in the history.
            browser.eval("history.back()").await;
            wait_for_slide(browser, 1).await;
        }
    }
    forget_failed_requests(browser).await;
}

pub async fn both_windows_outlast_a_failed_request(browser: &mut Browser) {
    let host = serve(&build_deck(browser, "both"));
    browser.open(&host.url("/present.html")).await;
    wait_for_slide(browser, 1).await;
    let audience = browser.client.window().await.expect("there is a window");
    let windows = [audience, open_presenter(browser).await];

    for (fail, first) in FAILURES.into_iter().zip([1, 3]) {
        for window in &windows {
            switch_to(browser, window).await;
            wait_for_slide(browser, first).await;
            let is_ahead = "document.querySelector('[data-ahead]').contentDocument.querySelector('[data-held]')";
            browser.wait_for(&format!("!!{is_ahead}")).await;
        }
        fail(&mut host.website(), true);
        browser.press_keys(&Key::Right).await;
        wait_for_slide(browser, first + 1).await;
        browser.press_keys(&Key::Right).await;
        let is_back = format!("document.querySelector('#place').textContent[0] == {first} + 1");
        browser
            .wait_for(&format!("{HAS_NOTICE} && {is_back}"))
            .await;

        for (window, is_told) in windows.iter().zip([false, true]) {
            switch_to(browser, window).await;
            wait_for_slide(browser, first + 1).await;
            assert_eq!(browser.eval(HAS_NOTICE).await, is_told);
        }
        fail(&mut host.website(), false);
        browser.press_keys(&Key::Right).await;
        wait_for_slide(browser, first + 2).await;
        assert_eq!(browser.eval(HAS_NOTICE).await, false);
    }
    forget_failed_requests(browser).await;
}

pub async fn old_keys_do_not_move_an_audience_that_comes_back(browser: &mut Browser) {
    let host = serve(&build_deck(browser, "away"));
    browser.open(&host.url("/present.html")).await;
    wait_for_slide(browser, 1).await;
    let audience = browser.client.window().await.expect("there is a window");
    let presenter = open_presenter(browser).await;
    wait_for_slide(browser, 1).await;

    switch_to(browser, &audience).await;
    let address = browser.client.current_url().await.expect("it has one");
    browser.open(&host.url("/print.html")).await;
    switch_to(browser, &presenter).await;
    browser.press_keys(&Key::Right).await;
    browser.press_keys(&Key::Right).await;
    browser
        .eval("setTimeout(() => (window.isLate = true), 6000)")
        .await;
    browser.wait_for("!!window.isLate").await;

    switch_to(browser, &audience).await;
    browser.open(address.as_str()).await;
    wait_for_slide(browser, 1).await;
    switch_to(browser, &presenter).await;
    browser
        .wait_for("document.querySelector('.desk .gone').hidden")
        .await;
    // Requests are handled in order, so any older key would come before this one.
    browser.press_keys("b").await;
    switch_to(browser, &audience).await;
    browser
        .wait_for("!!document.documentElement.dataset.curtain")
        .await;
    wait_for_slide(browser, 1).await;
}

pub async fn keys_work_on_a_host_that_forbids_frames(browser: &mut Browser) {
    let host = serve(&build_deck(browser, "forbidden"));
    for headers in [
        "X-Frame-Options: DENY\r\n",
        "Content-Security-Policy: frame-src 'none'; connect-src 'none'\r\n",
    ] {
        host.website().headers = headers;
        browser.open(&host.url("/index.html")).await;
        browser.eval("sessionStorage.clear()").await;
        for slide in 1..=3 {
            wait_for_slide(browser, slide).await;
            browser.press_keys(&Key::Right).await;
        }
        wait_for_slide(browser, 4).await;
    }
    forget_failed_requests(browser).await;
}

pub async fn black_screen_survives_a_reload(browser: &mut Browser) {
    let deck = build_deck(browser, "black");
    let is_black = "document.documentElement.dataset.curtain === 'black'";
    for page in ["index.html", "present.html"] {
        browser.open(&file_url(&deck, page)).await;
        browser.wait_until_settled().await;
        assert_eq!(browser.eval(is_black).await, false);
        browser.press_keys("b").await;
        browser.wait_for(is_black).await;
        browser.client.refresh().await.expect("it reloads");
        browser.wait_for(is_black).await;
    }
}

pub async fn overview_shows_an_audience_no_answers(browser: &mut Browser) {
    let host = serve(&build_deck(browser, "overview"));
    for (page, has_answers) in [("/index.html", true), ("/present.html", false)] {
        browser.open(&host.url(page)).await;
        wait_for_slide(browser, 1).await;
        browser.press_keys("o").await;
        browser
            .wait_for(&format!("{SLIDE}.body.matches('.overview')"))
            .await;
        let text = browser.eval(&format!("{SLIDE}.body.innerText")).await;
        let text = text.as_str().expect("it is a text");
        assert!(text.contains("What does the client do?"), "{text}");
        for answer in ["It waits", "Only one"] {
            assert_eq!(text.contains(answer), has_answers, "{text}");
        }
    }
}

pub async fn text_after_a_pause_is_hidden_before_the_script_runs(browser: &mut Browser) {
    let host = serve(&build_deck(browser, "pause"));
    host.website().rewrite = Some(|_, html| {
        let end = html.rfind("<script>").unwrap_or_default();
        html[..end].to_string()
    });
    browser.open(&host.url("/5.html")).await;
    let shows = |text| format!("document.body.innerText.includes('{text}')");
    assert_eq!(browser.eval(&shows("Who gets it?")).await, true);
    assert_eq!(browser.eval(&shows("Only one")).await, false);
}

pub async fn warnings_stay_off_the_projector(browser: &mut Browser) {
    let slides = format!("{SLIDES}Long\t\t\t{}\n", "Too much text. ".repeat(400));
    let watched = WatchProcess::from_files(&[
        ("deck.toml", "title = \"A deck\"\n"),
        ("slides.tsv", &slides),
    ]);
    let edit = json!({ "do": "set_setting", "key": "title", "before": "A deck", "text": "Mine" });
    watched.send_request(&edit);
    watched.save_file("deck.toml", "title = \"A deck\"\n");

    let count = |state| {
        format!(
            "document.querySelectorAll(':is(#synod-warnings, #synod-overwritten){state}').length === 2"
        )
    };
    browser.open(&watched.page_url("present.html")).await;
    browser.wait_for(&count("[hidden]")).await;
    switch_to(browser, &open_presenter(browser).await).await;
    browser.wait_for(&count(":not([hidden])")).await;
}

/// A French keyboard needs Shift for the full stop and for digits.
pub async fn shift_alone_is_no_key(browser: &mut Browser) {
    let host = serve(&build_deck(browser, "shift"));
    let shift = "document.body.dispatchEvent(
        new KeyboardEvent('keydown', { key: 'Shift', shiftKey: true, bubbles: true }))";
    let curtain = "document.documentElement.dataset.curtain";
    for page in ["/index.html", "/present.html"] {
        browser.open(&host.url(page)).await;
        wait_for_slide(browser, 1).await;
        browser.press_keys(".").await;
        browser.wait_for(&format!("!!{curtain}")).await;
        browser.eval(shift).await;
        assert_eq!(browser.eval(curtain).await, "black", "{page}");
        browser.press_keys(".").await;
        browser.wait_for(&format!("!{curtain}")).await;
    }
}

pub async fn presenter_view_says_that_cookies_are_blocked(browser: &mut Browser) {
    let host = serve(&build_deck(browser, "cookies"));
    browser.open(&host.url("/present.html#presenter")).await;
    let block = "void (Storage.prototype.setItem = () => { throw new Error('blocked'); },
        document.querySelector('.gone').hidden = true)";
    browser.eval(block).await;
    let notice = "document.querySelector('.gone').innerText";
    browser
        .wait_for(&format!("{notice}.includes('blocks cookies')"))
        .await;
}

pub async fn both_windows_stay_on_a_slide_that_moves(browser: &mut Browser) {
    let watched = WatchProcess::from_files(&[
        ("deck.toml", "title = \"A deck\"\n"),
        ("slides.tsv", SLIDES),
    ]);
    browser.open(&watched.page_url("present.html#5.html")).await;
    wait_for_slide(browser, 5).await;
    let audience = browser.client.window().await.expect("there is a window");
    let presenter = open_presenter(browser).await;
    browser.press_keys(&Key::Right).await;
    let is_revealed = format!("{SLIDE}.querySelector('main').dataset.beat === '1'");
    browser.wait_for(&is_revealed).await;

    watched.save_file(
        "slides.tsv",
        &SLIDES.replace("Slide 3", "New\t\t\tText.\nSlide 3"),
    );
    for window in [audience, presenter] {
        switch_to(browser, &window).await;
        wait_for_slide(browser, 6).await;
        browser.wait_for(&is_revealed).await;
    }
}

/// Each key takes a step, although most of the listing is out of view.
pub async fn highlighted_lines_come_into_view(browser: &mut Browser) {
    let code = "a line\n".repeat(70);
    let slides = format!("title\tsubtitle\nA\tB\nCode\t\"```text {{2|68|3}}\n{code}```\"\n");
    let host = serve(&build_test_deck("mishap-highlights", &slides, ""));
    browser.open(&host.url("/present.html#2.html")).await;
    wait_for_slide(browser, 2).await;
    for (key, step) in [
        (Key::Right, 1),
        (Key::Right, 2),
        (Key::Left, 1),
        (Key::Left, 0),
    ] {
        browser.press_keys(&key).await;
        let is_seen = format!(
            "((slide, {{ top, bottom }} = slide.querySelector('.marked').getBoundingClientRect()) =>
             slide.querySelector('main').dataset.beat === '{step}' &&
             top >= 0 && bottom <= slide.defaultView.innerHeight)({SLIDE})"
        );
        browser.wait_for(&is_seen).await;
    }
}

pub async fn slide_reached_by_key_offers_its_link(browser: &mut Browser) {
    let host = serve(browser.bank_deck_dir());
    browser.open(&host.url("/4.html")).await;
    browser.wait_until_settled().await;
    browser.press_keys(">").await;
    browser.find_element(".above.ready").await;
    let share = format!("{SLIDE}.querySelector('[data-do=link]').click()");
    browser.eval(&share).await;
    let link = format!("{SLIDE}.querySelector('dialog textarea').value");
    let page = host.url("/5.html");
    browser
        .wait_for(&format!(
            "{link}.startsWith('{page}') && {link} === location.href"
        ))
        .await;
}

fn build_deck(browser: &Browser, name: &str) -> PathBuf {
    build_test_deck(
        &format!("mishap-{name}-{}", browser.engine.name),
        SLIDES,
        "",
    )
}

/// Waits until the window shows this slide, and takes keys.
async fn wait_for_slide(browser: &Browser, number: u32) {
    let is_there = format!(
        "{SLIDE}.querySelector('main').dataset.slide === '{number}' &&
         'ready' in {SLIDE}.documentElement.dataset && !document.documentElement.dataset.busy"
    );
    browser.wait_for(&is_there).await;
}

async fn switch_to(browser: &Browser, window: &WindowHandle) {
    let switched = browser.client.switch_to_window(window.clone()).await;
    switched.expect("the window is there");
}

async fn click_in_frame(browser: &Browser, selector: &str) {
    let frame = browser.find_element("iframe.ready").await;
    frame.enter_frame().await.expect("the frame is there");
    browser.click(selector).await;
    let left = browser.client.clone().enter_parent_frame().await;
    left.expect("the window is there");
}

/// Browsers log the requests that have failed or were forbidden. No script may have failed.
async fn forget_failed_requests(browser: &mut Browser) {
    let mut errors = browser.take_errors().await;
    // An error page in the preview of the next slide takes no part in transitions.
    errors.retain(|it| !it.contains("Transition was aborted"));
    let is_of_script = |it: &String| it.contains("Uncaught") || it.contains("JavaScript error");
    assert!(!errors.iter().any(is_of_script), "{errors:#?}");
}
