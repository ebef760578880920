//! Does what the captions of the bank deck tell readers to do.

use crate::fixtures::{find_scene, open_scene};
use crate::player::faults::choose_menu_item;
use crate::player::runs::{
    actor_element_script, click_actor, click_element, open_slide, open_slide_in,
};
use fantoccini::key::Key;
use serde_json::json;
use support::browser::decks::{HEADER, build_with_table, lesson_output_dir, slide_url};
use support::browser::engine::Browser;

/// The actors to click in one election, in order.
const ELECTION: [&str; 7] = [
    "client", "proposer", "acceptor", "proposer", "acceptor", "proposer", "learner",
];

pub async fn clicks_run_to_their_end_and_say_so(browser: &mut Browser) {
    for (state, clicks, register, held, ending) in [
        (3, &["client 1"][..], "balance", "60 60 60", "own balance"),
        (4, &["client 1"], "balance", "60 60 50", "client is served"),
        (6, &["client 2"], "queue", "double", "of its queue"),
        (
            6,
            &["client 2", "primary 1"],
            "log",
            "double double double",
            "has the same log",
        ),
        (7, &["client 2"], "balance", "50 50 50", "Nobody is served"),
    ] {
        open(browser, state).await;
        let is_checked = "[...document.querySelectorAll('main > figure > .stage .check-mark > g')]
          .some((mark) => getComputedStyle(mark).opacity === '1')";
        assert_eq!(browser.eval(is_checked).await, false, "slide {state}");
        click_each(browser, clicks, 12_000).await;
        let is_served = state != 7 && register != "queue";
        assert_eq!(browser.eval(is_checked).await, is_served, "slide {state}");
        assert_eq!(values(browser, register).await, held, "slide {state}");
        let sentence = browser.text_content("[role=status]").await;
        assert!(sentence.contains(ending), "slide {state}: {sentence}");
    }
}

/// What the playback does is tested without a browser, in `tests/scripts/playback.test.mjs`.
pub async fn own_run_has_controls_and_outlasts_a_turn(browser: &mut Browser) {
    let next = "document.querySelector('[rel=next]').firstChild.data.trim()";
    let position = "document.querySelector('[data-do=scrubber]').value";
    open(browser, 5).await;
    browser.click(".guess [data-right]").await;
    click_each(browser, &["client 1", "client 2"], 500).await;
    assert_eq!(browser.eval(next).await, "Skip to the end");
    browser.click("[rel=next]").await;
    assert_eq!(browser.eval(next).await, "Next");
    let ending = browser.text_content("[role=status]").await;
    assert!(ending.contains("The replicas disagree"), "{ending}");
    browser.find_element("[data-mark=right]").await;

    browser.click("[data-offer=explain]").await;
    assert_eq!(browser.eval(position).await, "1");
    browser.click("[rel=prev]").await;
    browser.find_element("[role=status] .caption").await;
    for (way, state) in [("[rel=prev]", 4), ("[rel=next]", 5)] {
        browser.click(way).await;
        browser.wait_for_slide(state).await;
    }
    // Beside the open panel, this button needs a second line, and the band has to grow for it.
    let is_in_band = "document.querySelector('[data-offer=resume]').getBoundingClientRect().bottom
      <= document.querySelector('.under').getBoundingClientRect().bottom";
    browser.wait_for(is_in_band).await;
    browser.click("[data-offer=resume]").await;

    browser.click("[rel=next]").await;
    browser.wait_for_slide(6).await;
    browser.click("[rel=prev]").await;
    browser.wait_for_slide(5).await;
    assert_eq!(browser.text_content("[role=status]").await, ending);
    crate::player::runs::click_menu_item(browser, "story").await;
    browser
        .wait_for("document.querySelector('main').dataset.beat > 0")
        .await;
}

pub async fn reset_takes_the_next_seed(browser: &mut Browser) {
    for (state, verdicts) in [
        (5, ["the replicas disagree", ""]),
        (23, ["add 10 is elected", "double is elected"]),
    ] {
        open(browser, state).await;
        for expected in verdicts {
            click_each(browser, &["client 1"], 750).await;
            click_each(browser, &["client 2"], 25_000).await;
            assert_eq!(verdict(browser).await, expected);
            // A second reset must not skip a run.
            browser.click("[data-do=reset]").await;
            browser.click("[data-do=reset]").await;
        }
    }
}

pub async fn walkthrough_and_demos_wait_for_clicks(browser: &mut Browser) {
    let ready = "[...document.querySelectorAll('.ready')].map((it) => it.dataset.role).join()";
    for (step, state) in (14..=20).enumerate() {
        open(browser, state).await;
        assert_eq!(browser.eval(ready).await, ELECTION[step]);
        click_each(browser, &[&format!("{} 1", ELECTION[step])], 5_000).await;
        assert_eq!(browser.eval(ready).await, "");
        click_actor(browser, "proposer 1").await;
        let notice = browser.text_content(".notice").await;
        assert!(notice.contains("nothing to click"), "{notice}");
    }

    let n_applied =
        "document.querySelectorAll('[data-role=learner] > .value[data-fill=yellow]').length";
    for (state, n_actors, majority) in [(21, 1, 1), (22, 3, 2)] {
        open(browser, state).await;
        for role in ELECTION {
            assert_eq!(browser.eval(n_applied).await, 0);
            let n_clicks = if matches!(role, "client" | "proposer") {
                1
            } else {
                n_actors
            };
            for number in 1..=n_clicks {
                click_each(browser, &[&format!("{role} {number}")], 5_000).await;
            }
        }
        // With only one request, the values have its colour, and the shapes that of their role.
        assert_eq!(browser.eval(n_applied).await, n_actors);
        assert_eq!(
            colours_of_learners(browser).await,
            vec!["-"; n_actors].join(" ")
        );
        for count in ["promises", "votes"] {
            assert_eq!(
                values(browser, count)
                    .await
                    .matches(char::is_numeric)
                    .count(),
                majority
            );
        }
    }
}

pub async fn finale_needs_a_majority(browser: &mut Browser) {
    for (crashes, colours, expected) in [
        (
            &["acceptor 1", "proposer 3", "learner 2"][..],
            "pink - pink",
            "double is elected",
        ),
        (&["acceptor 1", "acceptor 2"], "- - -", "no majority is up"),
    ] {
        open(browser, 23).await;
        click_each(browser, &["client 2"], 1_000).await;
        click_each(browser, crashes, 1_000).await;
        browser.advance_clock(20_000).await;
        assert_eq!(colours_of_learners(browser).await, colours);
        assert_eq!(verdict(browser).await, expected);
    }
}

/// An endless pulse would keep the processor busy, and a lost message would contradict the ending.
pub async fn waiting_slide_is_calm(browser: &mut Browser) {
    open(browser, 23).await;
    let pulses = "getComputedStyle(document.querySelector('.suggested > .ring'))";
    let count = browser
        .eval(&format!("{pulses}.animationIterationCount"))
        .await;
    assert_eq!(count, "3");
    let ring = "getComputedStyle(document.querySelector('[data-click=kill] > .ring'))";
    let is_steady = format!("{ring}.stroke !== 'none' && {ring}.animationName === 'none'");
    assert_eq!(browser.eval(&is_steady).await, true);

    click_each(browser, &["client 2", "learner 1", "learner 3"], 100).await;
    browser.click("[rel=next]").await;
    browser.find_element(".under.ended").await;
    let n_lost = "document.querySelectorAll('.stage [data-state=lost]').length";
    assert_eq!(browser.eval(n_lost).await, 0);
}

pub async fn double_click_is_one_crash(browser: &mut Browser) {
    let acceptor = actor_element_script("acceptor 1");
    open(browser, 23).await;
    for detail in [1, 2] {
        let click = format!("new MouseEvent('click', {{ bubbles: true, detail: {detail} }})");
        browser
            .eval(&format!("{acceptor}.dispatchEvent({click})"))
            .await;
        let is_alive = browser.eval(&format!("{acceptor}.dataset.alive")).await;
        assert_eq!(is_alive, "false");
    }
}

pub async fn late_click_on_skip_keeps_the_result(browser: &mut Browser) {
    let has_ended = "document.querySelector('.under').matches('.ended:not(.told)')";
    for is_double_click in [true, false] {
        open(browser, 23).await;
        click_each(browser, &["client 1"], 500).await;
        if is_double_click {
            browser.click("[rel=next]").await;
        } else {
            browser.play_until(has_ended).await;
        }
        browser.click("[rel=next]").await;
        assert_eq!(browser.eval(has_ended).await, true);

        browser.advance_clock(1_000).await;
        browser.click("[rel=next]").await;
        assert_eq!(browser.eval(has_ended).await, false);
    }
}

pub async fn result_leads_at_the_end(browser: &mut Browser) {
    open(browser, 23).await;
    click_each(browser, &["client 1", "client 2", "learner 2"], 300).await;
    browser.click("[rel=next]").await;

    let leaders =
        "[...document.querySelectorAll('main > figure > .stage [data-actor]:not(.recedes)')]
      .map((it) => it.dataset.actor).join()";
    assert_eq!(browser.eval(leaders).await, "client 1,learner 1,learner 3");
}

/// A clicker has no key for closing a menu.
pub async fn clicker_closes_the_menu_of_a_stray_click(browser: &mut Browser) {
    let raft = lesson_output_dir("raft", browser.needs_error_listener());
    let state = "[!!document.querySelector('dialog[open]'), \
        document.querySelector('main').dataset.beat].join(' ')";
    open_slide_in(browser, &raft, 3, "#beat=1").await;
    for (key, beat) in [(Key::PageUp, 1), (Key::PageDown, 2)] {
        click_element(browser, "document.querySelector('[data-click=menu]')").await;
        browser.wait_for(&format!("{state} === 'true 1'")).await;
        browser.press_keys(&char::from(key).to_string()).await;
        browser
            .wait_for(&format!("{state} === 'false {beat}'"))
            .await;
    }
}

/// The slides that these links were made for had other values, actors, faults or sentences.
pub async fn old_links_get_a_notice(browser: &mut Browser) {
    for (state, fragment) in [
        (5, "#run=0/1a1/300_2.x4f"),
        (12, "#run=0/1a0/900_2.x4f"),
        (12, "#beat=9"),
        (16, "#run=0/1a3.900a5/2000_2.x4f"),
        (16, "#beat=6"),
        (22, "#run=0/1k4/1_2.x4f"),
    ] {
        open_slide(browser, state, fragment).await;
        let notice = browser.text_content(".notice").await;
        assert!(
            notice.contains("different version"),
            "{state}{fragment}: {notice}"
        );
    }
}

/// The second try ends differently, which must not bring back the question without its verdict.
pub async fn answered_question_does_not_return(browser: &mut Browser) {
    open(browser, 5).await;
    browser.click(".guess [data-right]").await;
    for (ending, answers) in [
        ("disagree", "[data-mark=right]"),
        ("they agree", ".guess.waiting"),
    ] {
        click_each(browser, &["client 1", "client 2"], 300).await;
        browser.click("[rel=next]").await;
        let sentence = browser.text_content("[role=status]").await;
        assert!(sentence.contains(ending), "{sentence}");
        browser.find_element(answers).await;
        browser.click("[data-offer=retry]").await;
        browser.find_element(".guess.waiting").await;
    }
}

/// A short caption may state facts of the story, such as who is down.
pub async fn caption_of_a_story_goes_in_the_readers_run(browser: &mut Browser) {
    open_scene(browser, "raft/forgets", 0).await;
    click_element(browser, "document.querySelector('.else')").await;
    choose_menu_item(browser, "crash").await;
    let shows = "((text) => text.includes('crashes') && !text.includes('only in memory'))(
        document.querySelector('.said').innerText)";
    browser.wait_for(shows).await;
}

/// Both players write the deck's name for `none`, and the number that a label treats as that.
pub async fn empty_registers_show_null_and_minus_one(browser: &mut Browser) {
    let muted =
        "[...document.querySelectorAll('main > figure > .stage [data-actor=\"acceptor 1\"] .nothing text')]
        .map((it) => it.textContent).join(' ')";
    open(browser, 16).await;
    assert_eq!(browser.eval(muted).await, "−1 null");
    click_each(browser, &["acceptor 1"], 9000).await;
    assert_eq!(browser.eval(muted).await, "null");
    browser.click("[data-do=reset]").await;
    assert_eq!(browser.eval(muted).await, "−1 null");
}

/// A paused run may have a refusal on its way that is not the one with the label.
pub async fn reason_for_a_refusal_stays_at_its_acceptor(browser: &mut Browser) {
    let distances = "[...document.querySelectorAll('main > figure > .stage .reason > text:last-child')].map((text) => {
        const card = document.querySelector('.decisive').closest('[data-actor]').querySelector('.boxed');
        const [a, b] = [text, card].map((it) => it.getBoundingClientRect());
        return Math.max(a.left - b.right, b.left - a.right, a.top - b.bottom, b.top - a.bottom);
    })";
    for (width, height) in [(1366, 650), (390, 664)] {
        // This waits for a frame, which never comes while the clock stands still.
        browser.open("about:blank").await;
        browser.set_viewport(width, height).await;
        open(browser, 23).await;
        click_each(browser, &["client 1", "client 2"], 500).await;
        browser.advance_clock(3000).await;
        let mut found = Vec::new();
        for _ in 0..25 {
            browser
                .eval("(document.querySelector('[data-do=forward]').click(), true)")
                .await;
            let now = browser.eval(distances).await;
            found.extend(
                now.as_array()
                    .into_iter()
                    .flatten()
                    .filter_map(|it| it.as_f64()),
            );
        }
        assert!(
            !found.is_empty() && found.iter().all(|it| *it < 45.0),
            "at {width}: {found:?}"
        );
    }
}

pub async fn long_caption_neither_covers_nor_moves_the_picture(browser: &mut Browser) {
    let caption = "Every server keeps its promise, whatever happens next. ".repeat(21);
    let rows: String = (0..24)
        .map(|state| (state, if state == 0 { "" } else { "Paxos" }))
        .map(|(state, title)| format!("{state}\t{title}\t{caption}\t1\t1\t1\t1\n"))
        .collect();
    let folder = build_with_table("long-captions", &format!("{HEADER}{rows}"));
    let place = "JSON.stringify(document.querySelector('.stage').getBoundingClientRect())";
    let is_whole = "(([picture, ...below]) => picture.top >= 0
        && below.every(({ top }) => picture.bottom <= top + 1))(['.stage', '.under', '.controls']
        .map((name) => document.querySelector(name).getBoundingClientRect()))";
    // The picture is laid out low, so its height does not say whether it can be read.
    let is_legible = "((sizes) => sizes.length > 0 && sizes.every((size) => size >= 12))(
        [...document.querySelectorAll('main > figure > .stage .figure text')]
        .filter((it) => it.getBoundingClientRect().width > 0)
        .map((it) => parseFloat(getComputedStyle(it).fontSize) * it.getScreenCTM().a))";

    for (width, height) in [(1280, 720), (1024, 768), (390, 844)] {
        browser.set_viewport(width, height).await;
        for state in [6, 14, 23] {
            browser.open(&slide_url(&folder, state)).await;
            browser.wait_for_slide(state).await;
            assert_eq!(browser.eval(is_whole).await, true, "{state} at {width}");
            assert_eq!(browser.eval(is_legible).await, true, "{state} at {width}");
            let opening = browser.eval(place).await;
            click_actor(browser, "client 1").await;
            assert_eq!(browser.eval(is_whole).await, true, "{state} at {width}");
            assert_eq!(browser.eval(place).await, opening, "{state} at {width}");
        }
    }
}

/// Beside the acceptor that two bands share, a name could be that of either.
pub async fn names_of_bands_keep_clear_of_their_overlap(browser: &mut Browser) {
    let are_clear = "[...document.querySelectorAll('main > figure > .stage .set-label')]
        .map((name) => [...document.querySelectorAll('main > figure > .stage .set-band')].filter((band) => {
          const { x, y, width, height } = name.getBBox();
          return band.isPointInFill(new DOMPoint(x + width / 2, y + height / 2));
        }).length)";
    for (width, height) in [(1280, 720), (820, 1180)] {
        browser.set_viewport(width, height).await;
        browser.open("about:blank").await;
        let (folder, slide) = find_scene(browser, "paxos/large");
        let slide = slide_url(&folder, slide);
        browser.open(&format!("{slide}#beat=4")).await;
        browser
            .wait_for("!!document.querySelector('.set-label')")
            .await;
        assert_eq!(browser.eval(are_clear).await, json!([1, 1]), "at {width}");
    }
}

async fn open(browser: &Browser, state: u32) {
    open_slide(browser, state, "").await;
    browser.stop_clock().await;
}

async fn click_each(browser: &Browser, actors: &[&str], pause_ms: u32) {
    for actor in actors {
        click_actor(browser, actor).await;
        browser.advance_clock(pause_ms).await;
    }
}

/// A learner has the colour of the request that it has applied.
async fn colours_of_learners(browser: &Browser) -> String {
    let all = "[...document.querySelectorAll('[data-role=learner]')]";
    let colours = format!("{all}.map((it) => it.dataset.fill ?? '-').join(' ')");
    let joined = browser.eval(&colours).await;
    joined.as_str().expect("it is text").to_string()
}

/// Returns what all actors show for a register, separated by spaces.
async fn values(browser: &Browser, register: &str) -> String {
    let all = format!("[...document.querySelectorAll('[data-register={register}]')]");
    let joined = browser
        .eval(&format!("{all}.map((it) => it.dataset.value).join(' ')"))
        .await;
    joined.as_str().expect("it is text").to_string()
}

async fn verdict(browser: &Browser) -> serde_json::Value {
    let all = "[...document.querySelectorAll('.judged')].map((it) => it.textContent).join('')";
    browser.eval(all).await
}
