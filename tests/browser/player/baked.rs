//! Tests the replayer: its slides show what the simulator shows, and lead there for the rest.

use crate::player::runs::{
    PICTURE_STATE, actor_element_script, click_actor, click_menu_item, open_slide_in, seek_to_end,
    select_tab,
};
use crate::player::{free_play, motion, runs};
use crate::studio::host::Host;
use crate::{pictures, scenes, talks};
use generator::archive::Files;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::fs;
use std::time::{Duration, Instant};
use support::browser::decks::{build_with_settings, file_url, slide_url};
use support::browser::engine::{Browser, TIMEOUT};
use support::suite::quick_or_full;

const BAKED_SLIDES: [u32; 15] = [1, 2, 3, 4, 5, 6, 7, 14, 15, 16, 17, 18, 19, 20, 21];

/// What a slide says to the eye and to a screen reader.
const TEXTS: &str = "[document.querySelector('[role=status]').textContent, \
    ...[...document.querySelectorAll('main > figure > .stage [data-actor]')].map((actor) => actor.ariaLabel)]";

/// The rule, as far as it is visible.
const RULE: &str = "document.querySelector('#rule .rule').innerText";

/// Links to the ends of the reader's runs in the film.
const OWN_RUNS: &str = "JSON.parse(document.querySelector('#film').textContent).runs\
    .filter(({ steps }) => steps.length && !steps[0].beat)\
    .map(({ link, steps }) => `=${link}/${steps.at(-1).end}`)";

const STATUS: &str = "document.querySelector('[role=status]').textContent";

const IS_FULL_SCREEN: &str = "!!document.fullscreenElement";

/// Whether the picture shows the view of one actor, and no part of the others' values.
const HIDES_OTHERS: &str = "((parts) => parts.length > 0 && \
    parts.every((part) => getComputedStyle(part).visibility === 'hidden'))\
    ([...document.querySelectorAll('.known .hidden .value *')])";

async fn open_baked(browser: &Browser, state: u32, fragment: &str) {
    open_slide_in(browser, browser.bank_deck_dir(), state, fragment).await;
}

/// Waits until the window shows this slide from `deck.html`, and `condition` is true in its frame.
///
/// Each poll enters the frame anew, because WebKit's driver loses it whenever the window writes the
/// slide's run into its address.
pub async fn wait_in_simulator(browser: &Browser, state: u32, condition: &str) {
    let script = format!(
        "return document.readyState === 'complete' && !!document.querySelector('#scene') && \
        !!document.querySelector('main[data-slide=\"{state}\"]') && ({condition});"
    );
    let window = browser.client.window().await.expect("it is open");
    let start = Instant::now();
    loop {
        let selector = "[data-window] #slide, .above.ready[src^=deck]";
        let answer = match browser.find_element(selector).await.enter_frame().await {
            Ok(()) => browser.client.execute(&script, Vec::new()).await,
            Err(error) => Err(error),
        };
        let left = browser.client.switch_to_window(window.clone()).await;
        left.expect("it is open");

        if matches!(answer, Ok(Value::Bool(true))) {
            return;
        }
        assert!(
            start.elapsed() < TIMEOUT,
            "{state}, {condition}: {answer:?}"
        );
        tokio::time::sleep(Duration::from_millis(60)).await;
    }
}

/// At the end of each step, both players have the same values, texts and rule.
pub async fn baked_stories_equal_the_simulated_ones(browser: &mut Browser) {
    for state in BAKED_SLIDES
        .into_iter()
        .skip(quick_or_full(4, 0))
        .step_by(quick_or_full(5, 1))
    {
        let mut seen = Vec::new();
        for folder in [browser.bank_deck_dir(), browser.simulated_deck_dir()] {
            browser.open(&slide_url(folder, state)).await;
            browser.wait_for_slide(state).await;
            let opener = "document.querySelector('.controls [data-do=rule][aria-expanded=false]')";
            browser.eval(&format!("({opener}?.click(), true)")).await;

            let steps = format!(
                "((scrubber) => Array.from({{ length: +scrubber.max + 1 }}, (_, step) => {{
                    scrubber.value = step;
                    scrubber.dispatchEvent(new Event('input'));
                    return [{PICTURE_STATE}, {TEXTS}, {RULE}];
                }}))(document.querySelector('[data-do=scrubber]'))"
            );
            seen.push(browser.eval(&steps).await);
        }
        assert_eq!(seen[0], seen[1], "slide {state}");
    }
}

/// A sample of the reader's runs plays to the values and the ending that its link has in the
/// simulator. `tests/player/baked.mjs` compares all runs, but without a browser.
pub async fn baked_runs_end_as_in_the_simulator(browser: &mut Browser) {
    for state in [5, 6, 7] {
        open_baked(browser, state, "").await;
        let links: Vec<String> =
            serde_json::from_value(browser.eval(OWN_RUNS).await).expect("texts");
        // The last runs have the most clicks, and so have endings.
        let sample = links.iter().rev().step_by(7).take(quick_or_full(1, 4));
        for link in sample {
            let (run, end_ms) = link.rsplit_once('/').expect("it has a time");
            open_baked(browser, state, &format!("#play{run}/1")).await;
            let has_ended = format!("document.querySelector('.stage').dataset.time === '{end_ms}'");
            browser.play_until(&has_ended).await;
            let shown = format!("[{PICTURE_STATE}, {STATUS}]");
            let baked = browser.eval(&shown).await;

            let fragment = format!("#run{link}");
            open_slide_in(browser, browser.simulated_deck_dir(), state, &fragment).await;
            seek_to_end(browser).await;
            assert_eq!(browser.eval(&shown).await, baked, "{state}.html{fragment}");
        }
    }
}

/// On slide 5, a click shows at once, and the gap and the seed decide the outcome.
pub async fn click_branches_at_the_next_baked_moment(browser: &mut Browser) {
    open_baked(browser, 5, "").await;
    browser.stop_clock().await;
    let opening = browser.eval(PICTURE_STATE).await;
    let second = actor_element_script("client 2");

    let mut signs = BTreeSet::new();
    for _ in 0..5 {
        click_actor(browser, "client 1").await;
        browser.advance_clock(200).await;
        click_actor(browser, "client 2").await;
        // A key does not cut the wait short.
        browser.press_keys("q").await;
        assert_eq!(
            browser.eval(&format!("{second}.matches('.pressed')")).await,
            true
        );
        browser.advance_clock(400).await;
        assert_eq!(
            browser.eval(&format!("{second}.matches('.ready')")).await,
            false
        );

        browser
            .play_until("document.querySelector('.under').matches('.ended')")
            .await;
        signs.insert(browser.text_content("[role=status] [data-sign]").await);
        browser.click("[data-offer=retry]").await;
        assert_eq!(browser.eval(PICTURE_STATE).await, opening);
    }
    assert_eq!(Vec::from_iter(signs), ["✓", "✕"]);

    // Undo takes back one click, so that it can be made again.
    for client in ["client 1", "client 2"] {
        click_actor(browser, client).await;
        seek_to_end(browser).await;
    }
    assert!(browser.text_content("[role=status]").await.starts_with('✓'));
    browser.press_keys("z").await;
    assert_eq!(
        browser.eval(&format!("{second}.dataset.click")).await,
        "act"
    );
    browser.press_keys("z").await;
    assert_eq!(browser.eval(PICTURE_STATE).await, opening);
}

/// The menu and the keys for what is not baked open the same moment in the simulator.
pub async fn rest_is_one_click_away(browser: &mut Browser) {
    for (way, state) in [("menu", 5), ("k", 5), ("l", 6), ("values", 14)] {
        open_baked(browser, state, "").await;
        click_actor(browser, "client 1").await;
        seek_to_end(browser).await;
        let shown = browser.eval(PICTURE_STATE).await;
        let is_full = way.len() == 1;
        if is_full {
            browser.press_keys("f").await;
            browser.wait_for(IS_FULL_SCREEN).await;
        }

        match way {
            "menu" => {
                browser.click("[popovertarget=menu]").await;
                browser.click("#menu [data-do=simulate]").await;
            }
            "values" => {
                select_tab(browser, "values").await;
                browser.click("#values [data-do=simulate]").await;
            }
            key => browser.press_keys(key).await,
        }
        wait_in_simulator(browser, state, &format!("{PICTURE_STATE} === {shown}")).await;
        if way == "k" {
            wait_in_simulator(browser, state, HIDES_OTHERS).await;
        }
        assert_eq!(browser.eval(IS_FULL_SCREEN).await, is_full, "{way}");
        if is_full {
            browser.eval("document.exitFullscreen()").await;
        }
    }

    // Where the slide cannot stay, the address says whose view was asked for.
    let url = file_url(browser.bank_deck_dir(), "deck.html#5.html#view=1#beat=3");
    browser.open(&url).await;
    wait_in_simulator(browser, 5, HIDES_OTHERS).await;

    // The reader finds the tab and the guess as they have left them.
    open_baked(browser, 5, "").await;
    browser.click(".guess button").await;
    click_actor(browser, "client 1").await;
    browser.press_keys("l").await;
    let is_kept = "!document.querySelector('#lanes').hidden && \
        document.querySelector('.guess button').ariaPressed === 'true'";
    wait_in_simulator(browser, 5, is_kept).await;

    // The story has its diagram in the page.
    open_baked(browser, 6, "").await;
    click_menu_item(browser, "forward").await;
    browser.press_keys("l").await;
    let is_shown = "document.querySelector('svg.lanes').getBoundingClientRect().height > 0";
    assert_eq!(browser.eval(is_shown).await, true);
    browser.press_keys("l").await;
    assert_eq!(browser.eval(is_shown).await, false);
}

/// Links to runs that are not baked show the same events as ever, from disk and from a host.
pub async fn other_runs_are_forwarded(browser: &mut Browser) {
    let folder = browser.bank_deck_dir();
    let mut files = Files::new();
    for page in ["14.html", "17.html", "20.html", "deck.html"] {
        let bytes = fs::read(folder.join(page)).expect("it was built");
        files.insert(format!("/paxos/{page}"), bytes);
    }
    let host = Host::start(files);

    let last_sentences = "[...document.querySelectorAll('.story li')]\
        .map((step) => step.textContent.trim()).slice(-4).join(' | ')";
    let rows = include_str!("../saved-links.tsv").lines();
    for row in rows.filter_map(|row| row.strip_prefix("bank\t")) {
        let (link, expected) = row.split_once('\t').expect("it has sentences");
        let state: u32 = link[..2].parse().expect("it begins with its page");
        if !BAKED_SLIDES.contains(&state) {
            continue;
        }

        for url in [file_url(folder, link), host.url(&format!("/paxos/{link}"))] {
            browser.open("about:blank").await;
            browser.client.goto(&url).await.expect("it opens");
            let open_steps = "(document.querySelector('[data-do=steps]')?.click(), true)";
            wait_in_simulator(browser, state, open_steps).await;
            let has_same_end = format!("{last_sentences} === {}", json!(expected));
            wait_in_simulator(browser, state, &has_same_end).await;
        }
    }
}

/// A slide in somebody else's page stays there, and offers a link.
pub async fn embedded_slide_offers_the_simulator(browser: &mut Browser) {
    let fragment = "#run=0/1a0.77a1/900";
    browser
        .open(&file_url(
            browser.bank_deck_dir(),
            &format!("5.html#embed{fragment}"),
        ))
        .await;
    browser.wait_for_slide(5).await;
    let href: Value = browser
        .eval("document.querySelector('.under .simulate a').href")
        .await;
    assert_eq!(
        href,
        file_url(
            browser.bank_deck_dir(),
            &format!("deck.html#5.html{fragment}")
        )
    );

    // The offer is not about the reader's own run.
    click_actor(browser, "client 1").await;
    let is_gone = "!document.querySelector('.under .simulate')";
    browser.wait_for(is_gone).await;
}

const DESK: &str = "role client outside
    asked = no or yes  \"asked\"
    action ask by hand
        when asked = no
        asked = yes
        send request() to servers
role server
    served = 0  \"served\"
    on request() from client
        served = served + 1
";

pub async fn second_client_races_the_demo(browser: &mut Browser) {
    let slides =
        "state\ttitle\tsubtitle\tscene\n0\tCover\t\t\n1\tRace\tClick both clients.\trace\n";
    let scenes = "[scene.race]
        protocol = 'desk'
        cast = { client = 2, server = 1 }
        drive = 'auto'
        demo = ['client 1', 'client 2']";
    let values = "[...document.querySelectorAll('main > figure > .stage [data-register]')]
      .map((it) => it.dataset.value).join()";

    for bakes in [true, false] {
        let (name, settings) = (format!("race-{bakes}"), format!("bake = {bakes}"));
        let deck = build_with_settings(&name, &settings, slides, scenes, &[("desk", DESK)], &[]);
        open_slide_in(browser, &deck, 1, "").await;
        browser.stop_clock().await;
        let is_baked = browser.eval("!!document.querySelector('#film')").await;
        assert_eq!(is_baked, bakes);

        click_actor(browser, "client 1").await;
        browser.advance_clock(500).await;
        click_actor(browser, "client 2").await;
        browser
            .play_until(&format!("{values} !== 'yes,no,0'"))
            .await;
        assert_eq!(browser.eval(values).await, "yes,yes,0", "{name}");
    }
}

pub async fn click_before_its_ring_waits(browser: &mut Browser) {
    open_baked(browser, 6, "").await;
    browser.stop_clock().await;
    browser.click("[rel=next]").await;
    let primary = actor_element_script("primary 1");
    let has_ring = format!("{primary}.matches('.ready')");
    assert_eq!(browser.eval(&has_ring).await, false);

    click_actor(browser, "primary 1").await;
    let is_pressed = format!("{primary}.matches('.ready.pressed')");
    assert_eq!(browser.eval(&is_pressed).await, true);
    browser.play_until(&format!("!{is_pressed}")).await;
    let beat = "document.querySelector('main').dataset.beat";
    assert_ne!(browser.eval(beat).await, "1");
}

/// Turns scenarios of the simulator into scenarios of the replayer.
macro_rules! on_baked_slides {
    ($($name:ident: $scenario:path,)+) => {
        $(pub async fn $name(browser: &mut Browser) {
            browser.tests_replayer = true;
            $scenario(browser).await;
        })+
    };
}

on_baked_slides! {
    baked_slides_play_and_reset: runs::every_interactive_slide_plays_and_resets,
    baked_slides_survive_random_clicks: runs::random_clicks_break_nothing,
    baked_walkthrough_waits_for_clicks: free_play::walkthrough_and_demos_wait_for_clicks,
    baked_page_requests_no_timers: motion::idle_page_requests_no_timers,
    baked_slides_respect_reduced_motion: motion::reduced_motion_shows_arrows,
    baked_guess_is_marked: scenes::guesses::guess_is_marked_when_the_story_ends,
    baked_hasty_reader_is_asked: scenes::guesses::hasty_reader_is_asked,
    baked_empty_registers: free_play::empty_registers_show_null_and_minus_one,
    baked_cover_plays: pictures::emphasis::cover_shows_a_moment_and_plays,
    baked_windows_stay_in_sync: talks::windows::windows_stay_in_sync,
}
