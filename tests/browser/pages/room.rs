//! Tests how a picture and its texts share the small windows of a phone and a laptop.

use crate::player::runs::{click_actor, seek_to_end, select_tab};
use fantoccini::key::Key;
use serde_json::json;
use std::path::{Path, PathBuf};
use support::browser::decks::{
    HEADER, build_with_protocols, build_with_settings, build_with_table, file_url,
    lesson_output_dir, slide_url,
};
use support::browser::engine::Browser;

const SINGLE: &str = include_str!("../../kept/bank/content/protocols/single.protocol");

const HAS_MARGIN: &str =
    "innerHeight - document.querySelector('nav').getBoundingClientRect().bottom > 9";

/// A title of 80 characters is whole, and leaves the rest of the cover in view.
pub async fn long_title_fits_the_cover(browser: &mut Browser) {
    let settings = "title = \"CS 452: Distributed Systems, Lecture 7: Consensus and \
        Replicated State Machines\"\ndescription = \"How servers agree.\"\n";
    let slides = format!("{HEADER}0\t\t\t1\t0\t1\t0\n1\tC\tD\t1\t1\t1\t1\n");
    let scenes = "[scene.pay]\nslides = [0]\nprotocol = \"single\"\n\
        cast = { client = 1, server = 1 }\ndemo = [\"client 1\"]\n";
    let protocols = [("single", SINGLE)];
    let deck = build_with_settings("long-title", settings, &slides, scenes, &protocols, &[]);
    let are_in_order = "((boxes) => boxes[0].top >= 0 && boxes.at(-1).bottom <= innerHeight + 1
        && boxes.slice(1).every((box, nth) => boxes[nth].bottom < box.top + 1))(
        ['h1', '.lead', '.ways', '.controls']
            .map((part) => document.querySelector(part).getBoundingClientRect()))";
    for (width, height) in [(1280, 720), (1366, 650), (844, 390), (390, 664)] {
        browser.set_viewport(width, height).await;
        browser.open(&file_url(&deck, "index.html")).await;
        browser.wait_for(are_in_order).await;
    }
}

/// An ending covers no actor, and the answers stay in view above a picture that scrolls.
pub async fn phone_shows_actors_at_an_ending_and_all_answers(browser: &mut Browser) {
    hide_scroll_bars(browser, true).await;
    browser.set_viewport(390, 664).await;
    let paxos = lesson_output_dir("paxos", browser.needs_error_listener());
    open(browser, &paxos, 23).await;
    for actor in ["client 1", "acceptor 1", "acceptor 2"] {
        click_actor(browser, actor).await;
    }
    seek_to_end(browser).await;
    let is_uncovered = "(([first, last, text]) => first.top > -1 && last.bottom < text?.top + 2)(
        ['[data-actor]', '[data-role=learner] .boxed', '.ended']
            .map((part) => document.querySelector(part)?.getBoundingClientRect()))";
    browser.wait_for(is_uncovered).await;
    browser
        .wait_for(&are_in_view("[role=status], .offers button"))
        .await;
    browser.wait_for(HAS_MARGIN).await;

    browser.set_viewport(390, 560).await;
    open(browser, browser.bank_deck_dir(), 5).await;
    browser.wait_for(&are_in_view(".guess button")).await;
    hide_scroll_bars(browser, false).await;
}

/// A caption that is too long makes the page longer. The sentence and its buttons are in view, and
/// a clicker reaches the end of the caption and goes on from there.
pub async fn long_caption_scrolls_with_the_page(browser: &mut Browser) {
    let caption = "Every replica applies the same requests in the same order. ".repeat(45);
    let slides = format!("title\tsubtitle\tscene\nLong\t{caption}\tpay\nEnd\tThat is all.\t\n");
    let scenes = "[scene.pay]\nprotocol = \"single\"\ncast = { client = 1, server = 1 }\n\
        buttons = [{ say = \"Pay\", do = [\"client 1\"] }]\n\
        story = [{ say = \"The client pays.\", do = \"client 1\", until = \"rest\" }]\n";
    let name = format!("text-box-{}", browser.needs_error_listener());
    let deck = build_with_protocols(&name, &slides, scenes, &[("single", SINGLE)], &[]);
    let size = "getComputedStyle(document.querySelector('[role=status]')).fontSize";
    let are_in_order =
        "((boxes) => boxes.slice(1).every((box, nth) => boxes[nth].bottom < box.top + 1))(
        ['h1', '.said', '.buttons button', '.lasting']
            .map((it) => document.querySelector(it).getBoundingClientRect()))";

    for (width, height) in [(390, 664), (844, 390), (1366, 650)] {
        browser.set_viewport(width, height).await;
        browser.open("about:blank").await;
        browser.open(&file_url(&deck, "index.html")).await;
        browser.wait_for_slide(1).await;
        browser.wait_for(&are_in_view(".buttons button")).await;
        browser.wait_for(are_in_order).await;
        browser.find_element("[data-goes-on]").await;
        let before = browser.eval(size).await;

        browser.click(".buttons button").await;
        browser.find_element(".under.running").await;
        browser.wait_for(&are_in_view("[role=status]")).await;
        assert_eq!(browser.eval(size).await, before, "at {width}");
    }

    browser.open("about:blank").await;
    browser.open(&file_url(&deck, "index.html")).await;
    browser.wait_for_slide(1).await;
    let page_down = char::from(Key::PageDown).to_string();
    browser.press_keys(&page_down).await;
    browser.wait_for("scrollY > 0").await;
    assert_eq!(
        browser.eval("!document.querySelector('.running')").await,
        true
    );

    // Engines scroll smoothly, so a key may come before the last one has had its effect.
    let has_moved_on = "!!document.querySelector('.running, .plain')";
    for _ in 0..200 {
        if browser.eval(has_moved_on).await == true {
            return browser
                .wait_for(&are_in_view("[role=status], [data-actor] .shape"))
                .await;
        }
        browser.press_keys(&page_down).await;
        browser.wait_for_animation_frame().await;
    }
    panic!("a clicker is stuck in the caption");
}

/// The picture is higher than the window, so it would follow its steps.
pub async fn neither_a_tap_nor_a_step_scrolls_against_the_reader(browser: &mut Browser) {
    browser.set_viewport(390, 480).await;
    open(browser, browser.bank_deck_dir(), 23).await;
    click_actor(browser, "client 1").await;
    browser.find_element(".under.running").await;
    browser.wait_for_animation_frame().await;
    assert_eq!(browser.eval("scrollY").await, 0);

    let mut positions = Vec::new();
    for has_scrolled in [false, true] {
        browser.open("about:blank").await;
        open(browser, browser.bank_deck_dir(), 23).await;
        if has_scrolled {
            let scroll = "new Promise((done) => {
                dispatchEvent(new Event('wheel'));
                addEventListener('scroll', () => done(true));
                scrollTo(0, 5);
            })";
            browser.eval(scroll).await;
        }
        browser.eval("location.hash = '#beat=5'").await;
        browser.find_element(".under.running").await;
        if !has_scrolled {
            browser.wait_for("scrollY > 5").await;
        }
        browser.wait_until_settled().await;
        positions.push(browser.eval("Math.round(scrollY)").await);
    }
    assert_eq!(positions[1], 5);
}

/// The answers, the verdict, the learners and the hint are in view, and nothing lies above them.
pub async fn phone_shows_all_of_a_paxos_slide(browser: &mut Browser) {
    let deck = &lesson_output_dir("paxos", browser.needs_error_listener());
    hide_scroll_bars(browser, true).await;
    for (width, height) in [(390, 664), (844, 390)] {
        // This waits for a frame, which never comes while the clock stands still.
        browser.open("about:blank").await;
        browser.set_viewport(width, height).await;
        for state in [4, 5] {
            open(browser, browser.bank_deck_dir(), state).await;
            browser.wait_for(&are_in_view(".guess button")).await;
        }
        // On its side, a phone is too low for the large cluster, which then follows its steps.
        if width > height {
            continue;
        }
        seek_to_end(browser).await;
        browser.wait_for(&are_in_view(".judged")).await;

        open(browser, deck, 23).await;
        browser.stop_clock().await;
        browser
            .wait_for(&are_in_view(".stage [data-actor] .boxed, .hint"))
            .await;
        for client in ["client 1", "client 2"] {
            click_actor(browser, client).await;
        }
        for _ in 0..6 {
            browser.advance_clock(2500).await;
            let parts = "main > figure > .stage [data-role=learner] .boxed, [role=status]";
            browser.wait_for(&are_in_view(parts)).await;
        }
    }
    hide_scroll_bars(browser, false).await;
}

/// A phone's scroll bar takes no room.
async fn hide_scroll_bars(browser: &Browser, is_hidden: bool) {
    let command = "Emulation.setScrollbarsHidden";
    browser
        .send_cdp_command(command, json!({ "hidden": is_hidden }))
        .await;
}

/// Whether there are such elements, and readers see the top and the bottom of each.
fn are_in_view(selector: &str) -> String {
    format!(
        "((all) => all.length > 0 && all.every((it) => {{
            const {{ x, width, top, bottom }} = it.getBoundingClientRect();
            const owner = it.closest('svg, .under, .lasting');
            return [top + 2, bottom - 2].every((y) => owner.contains(document.elementFromPoint(x + width / 2, y)));
        }}))([...document.querySelectorAll('{selector}')].filter((it) => it.getClientRects().length))"
    )
}

/// Returns a deck whose captions all stay during a run. The last is too long for a phone.
fn build_with_long_captions(name: &str) -> PathBuf {
    let sentence = "Every replica applies the same requests in the same order. ";
    let mut table = HEADER.to_string();
    for state in 0..=23 {
        let caption = sentence.repeat(if state == 23 { 15 } else { 3 + state / 5 });
        table += &format!("{state}\tPaxos\t{caption}\t1\t1\t1\t1\n");
    }
    build_with_table(name, &table)
}

/// On a phone, the page scrolls to the end of a caption, and says so. The sentence is in view.
pub async fn phone_scrolls_the_page_and_no_box(browser: &mut Browser) {
    let deck = build_with_long_captions("page-scrolls");
    let is_read = "!document.querySelector('[data-goes-on]')
        && document.querySelector('.lasting').getBoundingClientRect().bottom
            < document.querySelector('.controls').getBoundingClientRect().top + 1";
    for (width, height) in [(390, 664), (320, 568), (750, 340)] {
        browser.open("about:blank").await;
        browser.set_viewport(width, height).await;
        browser
            .open(&format!("{}#beat=5", slide_url(&deck, 23)))
            .await;
        browser.find_element("[data-goes-on] .running").await;
        browser.wait_for(&are_in_view("[role=status]")).await;
        browser.eval("(scrollTo(0, 9999), true)").await;
        browser.wait_for(is_read).await;
    }
}

/// Three answers leave little room beside the picture.
pub async fn phone_on_its_side_shows_a_question_with_its_answers(browser: &mut Browser) {
    browser.set_viewport(750, 340).await;
    let slide = slide_url(browser.bank_deck_dir(), 13);
    browser.open(&format!("{slide}#beat=3")).await;
    browser.find_element(".running .guess:not(.waiting)").await;
    browser
        .wait_for(&are_in_view("[role=status], .guess button"))
        .await;
}

/// A caption that stays keeps its place and size. The sentence stands above it, and is no smaller.
pub async fn long_caption_stays_below_the_panel(browser: &mut Browser) {
    let deck = build_with_long_captions("main-text");
    let is_first = "document.querySelector('main > figure').getBoundingClientRect().bottom
        <= document.querySelector('.lasting').getBoundingClientRect().top";
    let caption = "(({ x, y, height }) => [x, y + scrollY, height].map(Math.round))(
        document.querySelector('.lasting p').getBoundingClientRect())";
    let leads =
        "(([sentence, caption]) => sentence >= caption)(['.running [role=status]', '.lasting']
        .map((it) => parseFloat(getComputedStyle(document.querySelector(it)).fontSize)))";

    for (width, height, states) in [
        (390, 664, &[1, 14][..]),
        (820, 1180, &[1, 14, 23]),
        (1366, 650, &[1, 14, 23]),
    ] {
        browser.set_viewport(width, height).await;
        for &state in states {
            open(browser, &deck, state).await;
            let before = browser.eval(caption).await;
            click_actor(browser, "client 1").await;
            browser.find_element(".under.running").await;
            assert_eq!(browser.eval(caption).await, before, "{state} at {width}");
            assert_eq!(browser.eval(is_first).await, true, "{state} at {width}");
            assert_eq!(browser.eval(leads).await, true, "{state} at {width}");
        }
    }

    browser
        .wait_for(&are_in_view(".lasting p, [role=status]"))
        .await;
}

/// The deck ends with a few things to remember, as large as the text of a slide.
pub async fn summary_that_begins_with_a_list_fills_the_slide(browser: &mut Browser) {
    browser.set_viewport(1366, 650).await;
    let slide = slide_url(browser.bank_deck_dir(), 23);
    browser.open(&format!("{slide}#beat=99")).await;
    browser.wait_for_slide(23).await;
    browser.click("[rel=next]").await;
    let is_an_ending = "((list, size) => list.children.length === 4 && list.offsetWidth > 900
        && list.getBoundingClientRect().bottom < 580 && size(list) >= 24
        && !document.querySelector('.reading').open)(
        document.querySelector('.remember ol'), (it) => parseFloat(getComputedStyle(it).fontSize))";
    browser.wait_for(is_an_ending).await;
}

/// A run does not shrink a caption of 30 words, and one of 120 makes way for the panel.
pub async fn captions_and_pictures_stay_legible_on_a_laptop(browser: &mut Browser) {
    let sentence = "Every replica applies the same requests in the same order. ";
    let mut table = HEADER.to_string();
    for state in 0..=23 {
        let caption = sentence.repeat(if state == 23 { 12 } else { 3 });
        table += &format!("{state}\tPaxos\t{caption}\t1\t1\t1\t1\n");
    }
    let deck = build_with_table("room", &table);
    browser.set_viewport(1366, 650).await;

    open(browser, &deck, 1).await;
    let size = "getComputedStyle(document.querySelector('.lasting .caption')).fontSize";
    let before = browser.eval(size).await;
    click_actor(browser, "client 1").await;
    browser.find_element(".under.running").await;
    assert_eq!(browser.eval(size).await, before);
    browser.wait_for(HAS_MARGIN).await;

    open(browser, &deck, 23).await;
    select_tab(browser, "explore").await;
    browser.find_element("#steps:not([hidden])").await;
    let is_legible = "((stage) => stage.getBoundingClientRect().height + 1 >= parseFloat(
        getComputedStyle(stage).getPropertyValue('--least')))(document.querySelector('.stage'))";
    for (width, height) in [
        (1366, 650),
        (1280, 720),
        (1280, 560),
        (1024, 640),
        (800, 600),
    ] {
        browser.set_viewport(width, height).await;
        browser.wait_for(is_legible).await;
    }
    browser.find_element("#tab-steps + #tab-values").await;
}

/// A laptop has longer lines than a projector, so a sentence may need fewer of them there.
pub async fn captions_of_the_paxos_lesson_are_whole_on_a_laptop(browser: &mut Browser) {
    let deck = lesson_output_dir("paxos", browser.needs_error_listener());
    browser.set_viewport(1366, 650).await;
    for state in [5, 17, 22, 23] {
        open(browser, &deck, state).await;
        browser.press_keys(&Key::Right).await;
        browser.find_element(".under.running").await;
        let is_whole = "document.scrollingElement.scrollHeight <= innerHeight + 1";
        browser.wait_for(is_whole).await;
    }
}

/// Only screen readers get the sentences of the protocol.
pub async fn without_stories_a_click_leaves_the_caption_alone(browser: &mut Browser) {
    let settings = "title = \"A\"\nstories = false\n";
    let slides = "state\ttitle\tsubtitle\n0\tCover\t\n1\tA bank\tThe client pays.\n";
    let scenes = "[scene.pay]\nslides = [1]\nprotocol = \"single\"\ndrive = \"step\"\n\
        cast = { client = 1, server = 1 }\n";
    let protocols = [("single", SINGLE)];
    let deck = build_with_settings("no-stories", settings, slides, scenes, &protocols, &[]);

    open(browser, &deck, 1).await;
    click_actor(browser, "client 1").await;
    browser
        .find_element(".running [role=status] > .unseen")
        .await;
    browser.wait_for(&are_in_view(".lasting p")).await;
}

async fn open(browser: &Browser, deck: &Path, state: u32) {
    browser.open(&slide_url(deck, state)).await;
    browser.wait_for_slide(state).await;
}
