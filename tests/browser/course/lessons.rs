//! Opens, plays and inspects every deck in `lessons/`.

use crate::pages::accessibility;
use crate::pictures::peer_layout::FIND_OVERLAPS;
use crate::player::runs::{PICTURE_STATE, seek_to_end};
use serde_json::json;
use std::fs;
use std::path::{Path, PathBuf};
use support::browser::decks::{
    file_url, lesson_output_dir, lesson_site_dir, list_lessons, number_on_page, slide_url,
};
use support::browser::engine::Browser;
use support::suite::quick_or_full;

/// The maximum number of events in a demo.
const EVENTS_MAX: usize = 120;

/// Returns the numbers that a lesson's slides show. They have no gaps, unlike those of its pages.
pub fn read_slide_numbers(lesson_dir: &Path) -> Vec<u32> {
    let table = fs::read_to_string(lesson_dir.join("slides.tsv")).expect("it is there");
    let state = |line: &str| line.split('\t').next().and_then(|cell| cell.parse().ok());
    let rows = table.lines().skip(1);
    let first = rows.clone().next().and_then(state).expect("it is a number");
    (first..).take(rows.count()).collect()
}

/// The lessons to play: one in the quick suite; in the full one, all in Chromium, and three in the
/// other engines.
fn lessons_to_play(browser: &Browser) -> impl Iterator<Item = (String, PathBuf)> + use<> {
    let all = if browser.engine.name == "chromium" {
        usize::MAX
    } else {
        3
    };
    list_lessons().into_iter().take(quick_or_full(1, all))
}

/// Opens a slide, and returns whether it has a demo that the Play button starts.
async fn open_and_check_for_demo(browser: &Browser, folder: &Path, state: u32) -> bool {
    browser.open("about:blank").await;
    browser.open(&slide_url(folder, state)).await;
    browser.wait_for_slide(state).await;
    let plays = "!!document.querySelector('[data-do=play]') \
                 && !document.querySelector('[data-network]')";
    browser.eval(plays).await == json!(true)
}

/// Steps through the demo event by event, inside the page, with several events per frame.
/// `EVENTS_MAX` in this script is replaced with its value.
const STEP_THROUGH_DEMO: &str = "(() => {
  const find = (selector) => document.querySelector(selector);
  let [before, count] = ['', 0];
  const step = () => {
    if (window.playedOn) return;
    find('[data-do=forward]').click();
    const told = find('[role=status]').textContent;
    const now = find('.stage').dataset.time + told;
    if (find('[role=status]').dataset.end) window.playedOn = 'stopped';
    else if (now === before) window.playedOn = 'over';
    else if (++count > EVENTS_MAX) window.playedOn = 'endless';
    else { before = now; if (count % 12) step(); else setTimeout(step); }
  };
  step();
  return true;
})()";

/// Plays the demo event by event until it ends or stops. Returns whether it stopped at a violated
/// claim or at a goal.
async fn step_through_demo(browser: &Browser, context: &str) -> bool {
    browser.click("[data-do=play]").await;
    browser
        .wait_for("document.querySelector('[data-do=scrubber]').max > 0")
        .await;
    browser.click("[data-do=play]").await;
    browser.eval("((time) => { time.value = 0; time.dispatchEvent(new Event('input')); })(document.querySelector('[data-do=scrubber]'))").await;
    browser
        .eval(&STEP_THROUGH_DEMO.replace("EVENTS_MAX", &EVENTS_MAX.to_string()))
        .await;
    browser.wait_for("!!window.playedOn").await;
    let played = browser.eval("window.playedOn").await;
    assert_ne!(played, json!("endless"), "{context}: the demo has no end");
    played == json!("stopped")
}

/// Returns whether a line of `scenes.toml` makes its run stop at a claim: a `find`, or a story that
/// violates one. Dares and guesses name claims too, but their demos do not stop there.
fn line_expects_a_stop(lesson_dir: &Path, line: &str) -> bool {
    if ["dare = ", "always = ", "breaks = ", "when = "]
        .iter()
        .any(|key| line.contains(key))
    {
        return false;
    }
    let protocols = fs::read_dir(lesson_dir.join("protocols")).expect("it is there");
    let paths = protocols.map(|entry| entry.expect("it can be listed").path());
    let texts: Vec<String> = paths
        .map(|path| fs::read_to_string(path).expect("text"))
        .collect();
    let is_broken = |name: &str| {
        let declares = |line: &str| {
            let words: Vec<&str> = line.split_whitespace().take(2).collect();
            words == ["invariant", name] || words == ["eventually", name]
        };
        texts.iter().any(|text| text.lines().any(declares))
    };
    line.starts_with("find = ") || line.split('"').any(is_broken)
}

/// Plays and resets every slide that plays. Slides that ask for a violated claim or a goal must
/// stop there.
pub async fn every_lesson_slide_plays_and_resets(browser: &mut Browser) {
    for (name, source) in lessons_to_play(browser) {
        let folder = lesson_output_dir(&name, browser.needs_error_listener());
        let scenes = fs::read_to_string(source.join("scenes.toml")).expect("it is there");
        let asked = scenes
            .lines()
            .filter(|line| line_expects_a_stop(&source, line))
            .count();
        let mut stopped = 0;
        for state in read_slide_numbers(&source) {
            let at = format!("{name}, slide {state}");
            if !open_and_check_for_demo(browser, &folder, state).await {
                continue;
            }
            let opening = browser.eval(PICTURE_STATE).await;
            stopped += usize::from(step_through_demo(browser, &at).await);
            let told = browser
                .eval("document.querySelector('.stage').dataset.time > 0")
                .await;
            assert_eq!(told, json!(true), "{at}: something happens");
            if browser
                .eval("!document.querySelector('[data-do=reset]').disabled")
                .await
                == json!(true)
            {
                browser.click("[data-do=reset]").await;
                assert_eq!(browser.eval(PICTURE_STATE).await, opening, "{at}");
            }
        }
        // A story may also end with a broken claim that it does not name.
        assert!(
            stopped >= asked,
            "{name}: {stopped} slides stop, and {asked} ask for an end"
        );
    }
}

/// The pages that the quick suite checks for covered texts. Each has something that is hard to fit.
const CROWDED_PAGES: [(&str, u32, &str); 9] = [
    ("broadcast", 13, "a wider word with as many letters"),
    ("byzantine", 9, "the title of a box around a circle"),
    ("mutual-exclusion", 11, "entries that move on in a table"),
    ("quorums", 19, "tags in small type"),
    ("raft", 5, "a lost entry in a table"),
    ("raft", 22, "a reason between two actors"),
    ("raft", 29, "a wall above a table, on a phone"),
    ("reads", 11, "a wall with no room at its ends"),
    (
        "who-keeps-what",
        22,
        "a message that passes the pins of a ring",
    ),
];

/// No texts in a picture overlap, at rest or at the end of the demo. On a phone, the last lost
/// message may cover its receiver.
pub async fn no_text_is_covered_in_any_lesson(browser: &mut Browser) {
    let mut offences = Vec::new();
    for (name, source) in list_lessons() {
        let crowded: Vec<_> = CROWDED_PAGES.iter().filter(|it| it.0 == name).collect();
        if quick_or_full(crowded.is_empty(), false) {
            continue;
        }
        let folder = lesson_output_dir(&name, browser.needs_error_listener());
        let crowded = crowded.iter().map(|it| number_on_page(&folder, it.1));
        for state in quick_or_full(crowded.collect(), read_slide_numbers(&source)) {
            let plays = open_and_check_for_demo(browser, &folder, state).await;
            for is_end in [false, true] {
                if is_end && !(plays && play_to_rest(browser).await) {
                    continue;
                }
                for (width, height) in [(1280, 720), (1024, 640), (390, 844)] {
                    browser.set_viewport(width, height).await;
                    let at = format!("{name}, slide {state} at {width}×{height}");
                    let is_narrow = "document.documentElement.scrollWidth <= innerWidth";
                    assert_eq!(browser.eval(is_narrow).await, json!(true), "{at}");
                    let is_small =
                        |words: &String| is_end && width < 600 && words.starts_with("✕ ");
                    let found = list_covered_texts(browser)
                        .await
                        .into_iter()
                        .filter(|it| !is_small(it));
                    offences.extend(found.map(|words| format!("{at}: {words}")));
                }
            }
        }
    }
    assert_eq!(offences, Vec::<String>::new());
}

/// Goes to the end of the demo. Returns whether nothing moves there. A protocol with endless
/// heartbeats has messages in flight when its run begins to repeat.
async fn play_to_rest(browser: &Browser) -> bool {
    browser.click("[data-do=play]").await;
    browser
        .wait_for("document.querySelector('[data-do=scrubber]').max > 0")
        .await;
    seek_to_end(browser).await;
    browser
        .eval("document.querySelector('.stage').dataset.moving === '0'")
        .await
        == json!(true)
}

/// Lists texts that overlap others or a figure.
async fn list_covered_texts(browser: &Browser) -> Vec<String> {
    let answer = browser.eval(FIND_OVERLAPS).await;
    let offences = answer[0].as_array().expect("it is a list").iter();
    offences
        .map(ToString::to_string)
        .map(|words| words.trim_matches('"').to_string())
        .collect()
}

/// axe-core finds no violations on any slide or on the front page, in light and in dark mode.
pub async fn every_lesson_passes_axe(browser: &mut Browser) {
    let mut pages = vec![file_url(&lesson_site_dir(), "index.html")];
    for (name, source) in list_lessons() {
        let folder = lesson_output_dir(&name, browser.needs_error_listener());
        pages.extend(
            read_slide_numbers(&source)
                .into_iter()
                .map(|state| slide_url(&folder, state)),
        );
    }
    for address in pages {
        browser.open(&address).await;
        accessibility::load_axe(browser).await;
        for theme in ["light", "dark"] {
            let found = accessibility::run_axe_in_theme(browser, theme).await;
            assert_eq!(found, json!([]), "{address}, {theme}");
        }
    }
}

/// The front page shows a picture of each lesson, and a click opens the lesson.
pub async fn front_page_links_to_every_lesson(browser: &mut Browser) {
    let folder = lesson_site_dir();
    for (nth, (name, _)) in list_lessons()
        .into_iter()
        .enumerate()
        .take(quick_or_full(3, usize::MAX))
    {
        browser.open(&file_url(&folder, "index.html")).await;
        let pictures = "document.querySelectorAll('li svg.moving').length";
        assert_eq!(browser.eval(pictures).await, json!(list_lessons().len()));
        browser
            .click(&format!("ol > li:nth-child({}) h2 a", nth + 1))
            .await;
        browser
            .wait_for(&format!("location.pathname.endsWith('/{name}/index.html')"))
            .await;
        browser
            .wait_for("document.documentElement.hasAttribute('data-ready')")
            .await;
        browser.press_keys("o").await;
        browser
            .wait_for("location.pathname.endsWith('/overview.html')")
            .await;
        browser.click("a[href='../index.html']").await;
        browser
            .wait_for("!!document.querySelector('body.front')")
            .await;
    }
}

/// A click on a picture of the front page plays its story there, and another one ends it. Nothing
/// else moves, and with reduced motion nothing glides.
pub async fn front_page_pictures_play_on_click(browser: &mut Browser) {
    // Transitions do not count: colours may still be fading in on a busy machine.
    let moving = "document.getAnimations().filter((it) => it.animationName)\
                  .map((it) => it.effect.target.closest('ol > li'))\
                  .filter((it, nth, all) => all.indexOf(it) === nth).length";
    let front = file_url(&lesson_site_dir(), "index.html");
    browser.open(&front).await;
    assert_eq!(browser.eval(moving).await, json!(0));
    let picture = "li:nth-child(2) figure input";
    browser.click(picture).await;
    assert_eq!(browser.eval(moving).await, json!(1));
    assert_eq!(
        browser.eval("location.href").await,
        json!(front),
        "the page is still there"
    );
    let wish = json!({ "features": [{ "name": "prefers-reduced-motion", "value": "reduce" }] });
    browser
        .send_cdp_command("Emulation.setEmulatedMedia", wish)
        .await;
    let glides = "document.getAnimations().some((it) => \
                  !/^step/.test(getComputedStyle(it.effect.target).animationTimingFunction))";
    assert_eq!(browser.eval(glides).await, json!(false));
    browser.click(picture).await;
    assert_eq!(browser.eval(moving).await, json!(0));
}

/// The last slide of a lesson leads to the next lesson.
pub async fn last_slide_leads_to_the_next_lesson(browser: &mut Browser) {
    let (folder, all) = (lesson_site_dir(), list_lessons());
    let last = *read_slide_numbers(&all[0].1)
        .last()
        .expect("a lesson has slides");
    browser
        .open(&slide_url(&folder.join(&all[0].0), last))
        .await;
    browser.wait_for_slide(last).await;
    let is_next = format!("location.pathname.endsWith('/{}/index.html')", all[1].0);
    // Its story is told first.
    for _ in 0..12 {
        if browser.eval(&is_next).await == json!(true) {
            return;
        }
        browser.press_keys("n").await;
    }
    browser.wait_for(&is_next).await;
}
