//! The rule beside the picture, the reason in it, and the figure of an algorithm.

use crate::fixtures::open_scene;
use crate::pages::accessibility;
use crate::pictures::shapes::open_at_beat;
use crate::player::runs::select_tab;
use serde_json::{Value, json};
use std::path::{Path, PathBuf};
use support::browser::decks::{build_with_protocols, file_url, lesson_output_dir};
use support::browser::engine::Browser;

const STORE: &str = include_str!("../../kept/rules/content/protocols/store.protocol");
const SCENES: &str = include_str!("../../kept/rules/content/scenes.toml");
const SLIDES: &str = include_str!("../../kept/rules/content/slides.tsv");

/// A script that turns a card into the texts and marks of its heading and its rows.
const READ_CARD: &str = "(card) => [...card.querySelectorAll('.traced :is(h2, [data-is=ran] p, \
    [data-is=failed] p)')].map((row) => `${row.dataset.is ?? ''} ${[...row.childNodes]\
    .filter((it) => it.role !== 'switch').map((it) => it.textContent).join('')}`.replace(/\\s+/g, ' ').trim())";

fn build(name: &str) -> PathBuf {
    build_with_protocols(name, SLIDES, SCENES, &[("store", STORE)], &[])
}

async fn open_page(browser: &Browser, folder: &Path, page: &str) {
    browser.open("about:blank").await;
    browser.open(&file_url(folder, page)).await;
    browser
        .wait_for("!!document.documentElement.dataset.tab")
        .await;
}

async fn wait_for_card(browser: &Browser, rows: &Value) {
    let card = format!("JSON.stringify(({READ_CARD})(document.querySelector('#rule .rule')))");
    let expected = json!(rows.to_string());
    browser.wait_for(&format!("{card} === {expected}")).await;
}

/// The player marks the rule of each sentence as Rust does, forwards and backwards.
pub async fn view_follows_the_story_as_on_paper(browser: &mut Browser) {
    let folder = build("rules-story");
    browser.open(&file_url(&folder, "print.html")).await;
    let printed = format!("[...document.querySelectorAll('figure .rule')].map({READ_CARD})");
    let printed = browser.eval(&printed).await;
    let printed = printed.as_array().expect("it is a list");
    assert_eq!(printed.len(), 5, "{printed:?}");
    let refusal = printed[3].to_string();
    assert!(
        refusal.contains("no when version > held✕ 1 > 2"),
        "{refusal}"
    );

    for (nth, rows) in printed.iter().enumerate() {
        open_page(browser, &folder, &format!("story.html#beat={}", nth + 1)).await;
        wait_for_card(browser, rows).await;
    }
    assert_eq!(accessibility::load_and_run_axe(browser).await, json!([]));
    for rows in printed.iter().rev().skip(1) {
        browser.click("nav a[rel=prev]").await;
        wait_for_card(browser, rows).await;
    }
}

pub async fn refusal_has_its_reason_in_the_picture(browser: &mut Browser) {
    let folder = build("rules-reason");
    let reason = "[...document.querySelectorAll('.stage :is(.reason, .why) text')]\
        .map((it) => it.textContent).join(' ').replace(/\\s+/g, ' ')";
    for (beat, expected) in [(3, ""), (4, "1 < held 2")] {
        open_page(browser, &folder, &format!("story.html#beat={beat}")).await;
        browser
            .wait_for(&format!("{reason} === '{expected}'"))
            .await;
    }
}

pub async fn message_that_restarts_a_timer_is_no_refusal(browser: &mut Browser) {
    let scenes = "[scene.a]\nprotocol = \"p\"\ncast = { server = 1, monitor = 1 }\n\
        drive = \"auto\"\nbudget = { states = 200, orders = 5 }\n\
        story = [{ say = \"It lives.\", do = \"server 1\", until = \"monitor gets ping\" }]\n";
    for (reset, has_reason) in [("", true), ("        reset give_up\n", false)] {
        let protocol = format!(
            "role server\n    sent = no or yes\n    action beat by hand\n        \
             when sent = no\n        sent = yes\n        send ping() to monitors\n\
             role monitor\n    doubts = 0  \"doubts\"\n    \
             on ping()\n        if doubts > 0\n            doubts = 0\n{reset}    \
             action give_up after 9000\n        when doubts = 0\n        doubts = 1\n"
        );
        let name = format!("rules-timer-{has_reason}-{}", browser.engine.name);
        let slides = "title\tsubtitle\tscene\nA\tA slide.\ta\n";
        let folder = build_with_protocols(&name, slides, scenes, &[("p", &protocol)], &[]);
        open_at_beat(browser, &folder, 1, 1).await;
        let is_drawn = "!!document.querySelector('.stage :is(.reason, .why) text')";
        assert_eq!(browser.eval(is_drawn).await, has_reason, "{protocol}");
    }
}

pub async fn line_is_struck_out_in_the_view(browser: &mut Browser) {
    open_page(browser, &build("rules-struck"), "story.html#beat=4").await;
    browser.click("#rule .traced [role=switch]").await;
    let struck = "document.querySelector('#rule .traced .struck')?.textContent.includes('held')";
    browser.wait_for(&format!("!!{struck}")).await;
    assert_eq!(browser.text_content(".lacking").await, "Without newer");

    browser.click("#rule [data-do=code]").await;
    browser
        .wait_for("document.querySelector('#code .struck').getClientRects().length > 0")
        .await;
}

pub async fn figure_has_a_step_for_each_role(browser: &mut Browser) {
    open_page(browser, &build("rules-figure"), "figure.html").await;
    let shown = "[...document.querySelectorAll('.algorithm h2')]\
        .filter((it) => it.getClientRects().length).map((it) => it.textContent).join()";
    browser
        .wait_for(&format!("{shown} === 'writer 1 / 2'"))
        .await;
    // The editor would put the caption of a text slide over the figure.
    assert_eq!(
        browser.eval("!!document.querySelector('.plain')").await,
        json!(false)
    );
    assert_eq!(accessibility::load_and_run_axe(browser).await, json!([]));
    browser.click("nav a[rel=next]").await;
    browser
        .wait_for(&format!("{shown} === 'replica 2 / 2'"))
        .await;
}

/// The links and their last sentences are from a version in which registers had other names.
pub async fn saved_links_lead_to_the_same_runs(browser: &mut Browser) {
    let last_sentences = "[...document.querySelectorAll('.story li')]\
        .map((it) => it.textContent.trim()).slice(-4).join(' | ')";
    for row in include_str!("../saved-links.tsv").lines() {
        let [deck, link, expected] = row.split('\t').collect::<Vec<_>>()[..] else {
            panic!("{row} does not have three cells");
        };
        let folder = match deck {
            "bank" => browser.player_deck_dir().to_path_buf(),
            _ => lesson_output_dir(deck, browser.needs_error_listener()),
        };
        open_page(browser, &folder, link).await;
        select_tab(browser, "steps").await;
        let is_same = format!("{last_sentences} === {}", json!(expected));
        browser.wait_for(&is_same).await;
    }
}

/// In this scene, the acceptors have no panel that would include their values.
pub async fn lanes_beside_the_rule_are_whole(browser: &mut Browser) {
    browser.set_viewport(1280, 720).await;
    open_scene(browser, "paxos/large", 6).await;
    browser.press_keys("c").await;
    // The ring of the next click may still pulse.
    let is_cropped = "!!document.querySelector('.cropped') && \
        document.getAnimations().every((it) => it.animationName === 'pulse')";
    browser.wait_for(is_cropped).await;
    let are_in_view = "(() => {
        const { left, width } = document.querySelector('svg.stage').getBoundingClientRect();
        const part = document.querySelector('main').style.getPropertyValue('--crop-right');
        return ['[data-actor=\"acceptor 2\"] .value', '.stage :is(.reason, .why) text'].map((it) =>
            document.querySelector(it).getBoundingClientRect().right < left + part * width);
    })()";
    assert_eq!(browser.eval(are_in_view).await, json!([true, true]));
}

/// The picture stays higher than the text, and the buttons at the end of a run are in view.
pub async fn long_caption_leaves_room_beside_panels_and_in_frames(browser: &mut Browser) {
    let caption = "The client asks, and then it waits for the server. ".repeat(14);
    let slides = format!("state\ttitle\tsubtitle\tscene\n0\tCover\t\t\n1\tA\t{caption}\ta\n");
    let scenes = "[scene.a]\nprotocol = \"single\"\ncast = { client = 4, server = 1 }\n\
        drive = \"auto\"\nbudget = { states = 200, orders = 5 }\n";
    let protocol = include_str!("../../kept/bank/content/protocols/single.protocol");
    let folder = build_with_protocols(
        "caption-and-panels",
        &slides,
        scenes,
        &[("single", protocol)],
        &[],
    );
    let fits = "(() => {
        const boxOf = (it) => document.querySelector(it).getBoundingClientRect();
        const button = boxOf('[data-offer=explain]');
        return button.height > 0 && button.bottom <= boxOf('.controls').top &&
            boxOf('.stage').top >= 0 && boxOf('.stage').bottom <= boxOf('.under').top;
    })()";
    let height_of = |it| format!("document.querySelector('{it}').getBoundingClientRect().height");
    let [picture, text] = ["svg.stage", ".under"].map(height_of);

    browser.set_viewport(720, 540).await;
    open_page(browser, &folder, "1.html#embed#run=0/1a0/60000").await;
    browser.wait_for(fits).await;
    assert_eq!(browser.eval(&format!("{picture} > {text}")).await, true);

    browser.set_viewport(1366, 650).await;
    open_page(browser, &folder, "1.html#run=0/1a0/60000").await;
    select_tab(browser, "steps").await;
    browser.wait_for(fits).await;
    browser.press_keys("c").await;
    browser.find_element("main.ruled").await;
    browser.wait_for(fits).await;
    assert_eq!(browser.eval(&format!("{text} < 130")).await, true);
}
