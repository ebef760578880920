//! Tests what a student does in a course: read, search, come back, and hand in homework.

use crate::pages::accessibility::load_and_run_axe;
use crate::player::runs::click_element;
use fantoccini::key::Key;
use serde_json::json;
use std::fs;
use std::path::PathBuf;
use support::browser::decks::{
    build_with_settings, file_url, lesson_site_dir, number_on_page, repository_root,
};
use support::browser::engine::Browser;

pub(super) async fn enter_frame(browser: &Browser) {
    let frame = browser.find_element("iframe").await;
    frame.enter_frame().await.expect("the frame has a page");
}

pub(super) async fn leave_frame(browser: &Browser) {
    let left = browser.client.enter_parent_frame().await;
    left.expect("there is a page around it");
}

/// The page has no player until a sentence is clicked, and never more than one.
pub async fn sentence_plays_on_the_page_to_read(browser: &mut Browser) {
    const N_FRAMES: &str = "document.querySelectorAll('iframe').length";
    browser
        .open(&file_url(&lesson_site_dir(), "raft/read.html"))
        .await;
    assert_eq!(browser.eval(N_FRAMES).await, json!(0));
    for (slide, beat) in [(3, 4), (3, 2), (5, 1)] {
        let link = format!("document.querySelector('#s{slide} li[value=\"{beat}\"] .play')");
        browser
            .eval(&format!(
                "({link}.scrollIntoView({{ block: 'center' }}), {link}.click(), 1)"
            ))
            .await;
        browser
            .wait_for(&format!(
                "!!document.querySelector('#s{slide} iframe.ready')"
            ))
            .await;
        assert_eq!(browser.eval(N_FRAMES).await, json!(1));
        enter_frame(browser).await;
        browser
            .wait_for(&format!("location.hash === '#embed#beat={beat}'"))
            .await;
        let is_alone = "document.querySelector('svg.stage').clientHeight >= innerHeight - 17";
        assert_eq!(browser.eval(is_alone).await, json!(true));
        let fits = "((box, [width, height]) => box.width <= box.height * width / height + 1)(\
            document.querySelector('svg.stage').getBoundingClientRect(), getComputedStyle(\
            document.querySelector('svg.stage')).getPropertyValue('--ratio').split('/'))";
        assert_eq!(browser.eval(fits).await, json!(true));
        leave_frame(browser).await;
    }
}

pub async fn search_leads_to_the_sentence_or_to_more(browser: &mut Browser) {
    for (query, place, condition) in [
        (
            "server no longer knows voted",
            "raft/3.html#beat=3",
            "document.querySelector('main').dataset.beat === '3'",
        ),
        (
            "three things on disk",
            "raft/3.html#more",
            "!!document.querySelector('#more').offsetHeight",
        ),
    ] {
        browser
            .open(&file_url(&lesson_site_dir(), "search.html"))
            .await;
        // As if the first letter had been typed while the page was loading.
        let early = "[{ key: 'r', code: 'KeyR', at: Date.now() }]";
        let keep = format!("(sessionStorage['synod-pressed'] = JSON.stringify({early}), 1)");
        browser.eval(&keep).await;
        browser.click("#query").await;
        browser.press_keys(query).await;
        browser
            .wait_for(&format!(
                "!!document.querySelector('#results a[href=\"{place}\"]')"
            ))
            .await;
        browser
            .click(&format!("#results li:first-child a[href=\"{place}\"]"))
            .await;
        let number = number_on_page(&lesson_site_dir().join("raft"), 3);
        browser.wait_for_slide(number).await;
        browser.wait_for(condition).await;
        assert_eq!(browser.text_content(".notice").await, "");
    }
}

pub async fn search_offers_all_its_results(browser: &mut Browser) {
    let has_all = "document.querySelector('#all')?.hidden && parseInt(document.querySelector(\
        '[role=status]').textContent) === document.querySelectorAll('#results li').length";
    let url = file_url(&lesson_site_dir(), "search.html#q=leader");
    browser.open(&url).await;
    browser.click("#all:not([hidden])").await;
    browser.wait_for(has_all).await;
    browser.client.refresh().await.expect("the page reloads");
    browser.wait_for(has_all).await;
}

/// Firefox and WebKit keep the data of local files apart, so this is for Chromium only.
pub async fn front_page_says_where_to_continue_and_what_to_repeat(browser: &mut Browser) {
    const LINKS: &str = "[...document.querySelectorAll('.progress a, .resume a')]\
        .map((it) => it.getAttribute('href')).join()";
    let site = lesson_site_dir();
    let front = file_url(&site, "index.html");
    for (slide, beat, answer) in [(3, 3, ":not([data-right])"), (4, 2, "[data-right]")] {
        browser
            .open(&file_url(&site, &format!("raft/{slide}.html#beat={beat}")))
            .await;
        let number = number_on_page(&site.join("raft"), slide);
        browser.wait_for_slide(number).await;
        browser.click(&format!(".guess button{answer}")).await;
    }
    browser.open(&front).await;
    assert_eq!(
        browser.eval(LINKS).await,
        json!("raft/4.html,raft/3.html,raft/4.html,raft/3.html")
    );
    assert_eq!(load_and_run_axe(browser).await, json!([]));
    browser.open(&file_url(&site, "raft/index.html")).await;
    assert_eq!(browser.eval(LINKS).await, json!("4.html,3.html"));

    // Slides that a rebuild has removed, and data that is not ours, are ignored.
    let change = |json: &str| {
        format!("(Object.keys(localStorage).forEach((key) => localStorage[key] = '{json}'), 1)")
    };
    for json in [
        r#"{"at":"99.html","seen":[],"wrong":{"98.html":"?"}}"#,
        "[",
        "7",
    ] {
        browser.eval(&change(json)).await;
        browser.open(&front).await;
        assert_eq!(browser.eval(LINKS).await, json!(""));
    }
    browser
        .eval(&change(r#"{"at":"2.html","seen":["2.html"],"wrong":{}}"#))
        .await;
    browser.open(&front).await;
    browser.eval("(confirm = () => true, 1)").await;
    browser.click(".resume button").await;
    assert_eq!(browser.eval("localStorage.length").await, json!(0));
    assert_eq!(browser.eval(LINKS).await, json!(""));
}

pub async fn pages_of_a_course_are_accessible(browser: &mut Browser) {
    for page in ["raft/read.html", "search.html#q=quorum", "raft/21.html"] {
        browser.open(&file_url(&lesson_site_dir(), page)).await;
        assert_eq!(load_and_run_axe(browser).await, json!([]), "{page}");
    }
}

fn read_kept(path: &str) -> String {
    let kept = repository_root().join("tests/kept/homework");
    fs::read_to_string(kept.join(path)).expect("it is frozen")
}

pub(super) fn build_homework(name: &str) -> PathBuf {
    let files = [
        "deck.toml",
        "slides.tsv",
        "scenes.toml",
        "protocols/copies.protocol",
    ];
    let [settings, slides, scenes, protocol] = files.map(|it| read_kept(&format!("content/{it}")));
    let slides = slides.replace(
        "these logs.",
        "these logs in 2 moves: S1, **S**2, server #3.",
    );
    let protocols = [("copies", protocol.as_str())];
    build_with_settings(name, &settings, &slides, &scenes, &protocols, &[])
}

/// Neither another ID nor a copy of the deck gets a solution, and a single file has a link to it.
pub async fn homework_stays_with_its_student_and_its_course(browser: &mut Browser) {
    let has_moves = |count| format!("document.querySelector('output')?.textContent === '{count}'");
    let enter = char::from(Key::Enter);
    let links = read_kept("links.csv");
    let solved = links.lines().nth(1).and_then(|it| it.split_once('#'));
    let (_, solved) = solved.expect("it is a link");
    let folder = build_homework("homework-single");

    browser
        .open(&file_url(
            &folder,
            &format!("deck.html#index.html#{solved}"),
        ))
        .await;
    enter_frame(browser).await;
    browser.wait_for(&has_moves("✓ 3 moves")).await;
    browser.click("[data-do=handIn]").await;
    let link = browser
        .eval("document.querySelector('dialog textarea').value")
        .await;
    assert_eq!(
        link,
        json!(file_url(&folder, &format!("deck.html#index.html#{solved}")))
    );
    leave_frame(browser).await;

    browser
        .open(&file_url(&folder, &format!("index.html#{solved}")))
        .await;
    // Some of these get the same version as `s1`.
    for id in ["a", "b", "c", "d", "e", "f", "g", "s1"] {
        browser
            .eval("(document.querySelector('.homework input').select(), 1)")
            .await;
        browser.press_keys(&format!("{id}{enter}")).await;
        let count = if id == "s1" { "✓ 3 moves" } else { "0 moves" };
        browser.wait_for(&has_moves(count)).await;
    }

    let copy = build_homework("homework-copy");
    browser.open(&file_url(&copy, "index.html")).await;
    browser.click(".homework input").await;
    browser.press_keys(&format!("s1{enter}")).await;
    browser
        .wait_for("document.querySelector('.homework.begun input')?.value === 's1'")
        .await;
    browser.wait_for(&has_moves("0 moves")).await;
}

/// An ID picks the version of the task, so moves before it would be lost.
pub async fn list_of_messages_waits_for_the_id(browser: &mut Browser) {
    browser.set_viewport(390, 664).await;
    let url = file_url(&lesson_site_dir(), "paxos-without/23.html");
    browser.open(&url).await;
    browser.click(".queue-list button").await;
    let asks = "document.activeElement.matches('.homework input')
        && document.querySelector('.homework output').textContent === '0 moves'";
    browser.wait_for(asks).await;
}

/// The page writes the very link that `tests/scenes/homework.rs` grades, and opens it again.
pub async fn homework_is_renumbered_and_handed_in(browser: &mut Browser) {
    const CAPTION: &str = "document.querySelector('.instruction').textContent.trim()";
    const GOAL: &str = "[...document.querySelectorAll('main .goal tbody tr')]\
        .map((it) => it.textContent.trim()).join()";
    const IS_SENTENCE_CLEAR: &str = "(([text, goal]) => text.bottom <= goal.top || \
        text.right <= goal.left)(['[role=status]', 'main .goal']\
        .map((it) => document.querySelector(it).getBoundingClientRect()))";
    let folder = build_homework("homework");
    let actor = |number: u32| format!("document.querySelector('[data-actor=\"server {number}\"]')");
    browser.open(&file_url(&folder, "index.html")).await;
    browser.wait_for_slide(0).await;

    click_element(browser, &actor(2)).await;
    assert!(
        browser
            .text_content(".notice")
            .await
            .starts_with("Enter your student ID")
    );
    browser.press_keys("S4").await;
    assert_eq!(browser.eval(GOAL).await, json!("server 21 2,server 31"));
    browser
        .press_keys(&char::from(Key::Enter).to_string())
        .await;
    browser
        .wait_for("!!document.querySelector('.homework.begun')")
        .await;
    assert_eq!(
        browser.eval(CAPTION).await,
        json!(
            "Server 3 has an entry, and server 1 is down. Give servers 3 and 2 these logs in 2 \
             moves: S3, S2, server #1."
        )
    );
    assert_eq!(browser.eval(GOAL).await, json!("server 21 2,server 31"));
    let is_down = format!("{}.matches('.dead')", actor(1));
    assert_eq!(browser.eval(&is_down).await, json!(true));

    click_element(browser, &actor(2)).await;
    browser
        .wait_for("document.querySelector('output').textContent === '1 move'")
        .await;
    browser.click("[data-do=handIn]").await;
    let link = browser
        .eval("document.querySelector('dialog textarea').value")
        .await;
    let (_, fragment) = link
        .as_str()
        .and_then(|it| it.split_once('#'))
        .expect("it is a link");
    let links = read_kept("links.csv");
    assert!(
        links.contains(&format!(
            "s4,https://example.org/logs/index.html#{fragment}\n"
        )),
        "{link}"
    );

    // Students may copy the address instead, and leaving the slide loses no move.
    browser
        .wait_for(&format!("location.hash === '#{fragment}'"))
        .await;
    browser.open(&file_url(&folder, "1.html")).await;
    browser.open(&file_url(&folder, "index.html")).await;
    browser
        .wait_for("document.querySelector('output')?.textContent === '1 move'")
        .await;

    let (_, solved) = links
        .lines()
        .nth(1)
        .and_then(|it| it.split_once('#'))
        .expect("it is a link");
    browser.open("about:blank").await;
    browser
        .open(&file_url(&folder, &format!("index.html#{solved}")))
        .await;
    browser
        .wait_for("document.querySelector('output')?.textContent === '✓ 3 moves'")
        .await;
    let id = browser
        .eval("document.querySelector('.homework input').value")
        .await;
    assert_eq!(id, json!("s1"));
    for (key, count) in [(Key::Left, "2 moves"), (Key::Right, "✓ 3 moves")] {
        browser.press_keys(&char::from(key).to_string()).await;
        browser
            .wait_for(&format!(
                "document.querySelector('output').textContent === '{count}'"
            ))
            .await;
    }

    for (width, height) in [(500, 900), (1000, 760)] {
        browser.resize_window(width, height).await;
        browser.wait_for(IS_SENTENCE_CLEAR).await;
    }

    // Starting over does not lose a solution.
    browser.click("[data-do=reset]").await;
    browser
        .wait_for("document.querySelector('output').textContent === '0 moves'")
        .await;
    browser
        .eval("(localStorage[`synod-student ${new URL('.', location).pathname}`] = 's1', 1)")
        .await;
    browser.open(&file_url(&folder, "1.html")).await;
    browser.open(&file_url(&folder, "index.html")).await;
    browser
        .wait_for("document.querySelector('output')?.textContent === '✓ 3 moves'")
        .await;
}

pub async fn embedded_slide_pauses_off_screen(browser: &mut Browser) {
    const IS_PLAYING: &str = "document.querySelector('[data-do=play]').dataset.plays";
    let site = lesson_site_dir();
    let post = "<!doctype html><html lang=en><title>x</title>\
        <iframe width=700 height=540 src='raft/3.html#embed'></iframe><p style='height:300vh'>";
    fs::write(site.join("post.html"), post).expect("it can be written");
    browser.open(&file_url(&site, "post.html")).await;
    enter_frame(browser).await;
    let number = number_on_page(&site.join("raft"), 3);
    browser.wait_for_slide(number).await;
    browser.click("[data-do=play]").await;
    for (top, is_playing) in [(1500, false), (0, true)] {
        leave_frame(browser).await;
        browser.eval(&format!("(scrollTo(0, {top}), 1)")).await;
        enter_frame(browser).await;
        browser
            .wait_for(&format!("{IS_PLAYING} === '{is_playing}'"))
            .await;
    }
    leave_frame(browser).await;
}

pub async fn embedded_slide_returns_the_keys_at_its_end(browser: &mut Browser) {
    let site = lesson_site_dir();
    let talk = "<!doctype html><html lang=en><title>x</title>\
        <iframe width=700 height=540 src='raft/3.html#embed#beat=99'></iframe>\
        <script>onkeydown = () => (document.title = 'next')</script>";
    fs::write(site.join("talk.html"), talk).expect("it can be written");
    browser.open(&file_url(&site, "talk.html")).await;
    enter_frame(browser).await;
    browser.wait_until_settled().await;
    browser.click("h1").await;
    leave_frame(browser).await;
    let key = char::from(Key::PageDown).to_string();
    browser.press_keys(&key).await;
    browser
        .wait_for("document.activeElement === document.body")
        .await;
    browser.press_keys(&key).await;
    browser.wait_for("document.title === 'next'").await;
}
