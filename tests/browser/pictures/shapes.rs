//! Tests how the player draws a run among shapes: colours, trails, walls and blame. Also tests the
//! cards that remain for scenes that ask for them.

use crate::pages::accessibility::load_and_run_axe;
use crate::pictures::peer_layout::FIND_OVERLAPS;
use crate::player::runs::actor_element_script;
use serde_json::{Value, json};
use std::path::{Path, PathBuf};
use std::sync::OnceLock;
use support::browser::decks::{
    HEADER, build_with_settings, file_url, lesson_output_dir, number_on_page, slide_url,
};
use support::browser::engine::Browser;

/// The slides of `shapes.toml`.
const SPREAD: u32 = 0;
const SPLIT: u32 = 1;
const DISAGREEMENTS: [u32; 3] = [2, 3, 4];
const CARDS: u32 = 5;

fn build_deck(name: &str) -> PathBuf {
    let rows = (0..=CARDS).map(|state| format!("{state}\tDrinks\tA caption.\t1\t1\t1\t1\n"));
    build_with_settings(
        name,
        "title = \"A deck\"\n[value]\nleader = \"crown\"\n",
        &format!("{HEADER}{}", rows.collect::<String>()),
        include_str!("../shapes.toml"),
        &[("drinks", include_str!("../shapes.protocol"))],
        &[],
    )
}

fn deck() -> &'static Path {
    static FOLDER: OnceLock<PathBuf> = OnceLock::new();
    FOLDER.get_or_init(|| build_deck("shapes"))
}

pub async fn open_at_beat(browser: &Browser, folder: &Path, state: u32, beat: u64) {
    browser.open("about:blank").await;
    browser.open(&slide_url(folder, state)).await;
    browser.wait_for_slide(state).await;
    go_to_beat(browser, beat).await;
}

pub async fn go_to_beat(browser: &Browser, beat: u64) {
    browser.go_to_fragment(&format!("#beat={beat}")).await;
    let is_there = format!("document.querySelector('main').dataset.beat === '{beat}'");
    browser.wait_for(&is_there).await;
}

async fn emulate(browser: &Browser, feature: &str, value: &str) {
    let features = json!({ "features": [{ "name": feature, "value": value }] });
    browser
        .send_cdp_command("Emulation.setEmulatedMedia", features)
        .await;
}

/// Returns the value of `expression` for each element, called `it`, that a selector matches.
pub async fn map_elements(browser: &Browser, selector: &str, expression: &str) -> Value {
    let script = format!("[...document.querySelectorAll('{selector}')].map((it) => {expression})");
    browser.eval(&script).await
}

async fn name_of(browser: &Browser, actor: &str) -> String {
    let script = format!("{}.getAttribute('aria-label')", actor_element_script(actor));
    let name = browser.eval(&script).await;
    name.as_str().expect("an actor has a name").to_string()
}

/// A function that describes how the actors in a picture look.
const LOOKS: &str = "((svg) => [...svg.querySelectorAll('.figure')].map((actor) => [
    actor.querySelector('.initial').textContent.trim(), actor.dataset.fill, actor.dataset.mark,
    actor.matches('.dead'), ...[...actor.querySelectorAll('.value')].map((value) => [
      value.dataset.register, value.dataset.value, value.dataset.fill,
      ...[...value.querySelectorAll('[data-fill]')].map((cell) => cell.dataset.fill),
    ]),
  ].join(' ')))";

/// After each sentence, the player shows the colours, marks and values that the build has drawn for
/// paper.
pub async fn colours_and_marks_equal_those_on_paper(browser: &mut Browser) {
    let bank = browser.player_deck_dir();
    let broken = lesson_output_dir("paxos-without", browser.needs_error_listener());
    let mut seen = String::new();
    for (folder, states) in [
        (deck(), [SPREAD, SPLIT, 2]),
        (bank, [5, 22, 23]),
        (
            &broken,
            [1, 19, 20].map(|page| number_on_page(&broken, page)),
        ),
    ] {
        browser.open(&file_url(folder, "print.html")).await;
        let mut on_paper = Vec::new();
        for state in states {
            let frames = format!(".run[aria-label*=\"slide {state},\"] svg.stage");
            on_paper.push(map_elements(browser, &frames, &format!("{LOOKS}(it)")).await);
        }
        for (state, frames) in states.into_iter().zip(on_paper) {
            let frames = frames.as_array().expect("it is a list");
            assert!(frames.len() > 1, "slide {state} has key frames");

            open_at_beat(browser, folder, state, 0).await;
            for (beat, printed) in (1..).zip(frames) {
                go_to_beat(browser, beat).await;
                let played = format!("{LOOKS}(document.querySelector('svg.stage'))");
                let played = browser.eval(&played).await;
                assert_eq!(&played, printed, "slide {state}, sentence {beat}");
                seen.push_str(&played.to_string());
            }
        }
    }
    for look in ["yellow", "blue", "crown", "true"] {
        assert!(seen.contains(look), "nobody was {look}");
    }
}

/// Records each place of the first message to node 2 until that has a colour: its colour, and its
/// distance from node 2. Also records whether the colour rises.
const WATCH_MESSAGE: &str = "(() => {
  const receiver = document.querySelector('[data-actor=\"node 2\"]');
  window.places = [];
  new MutationObserver((_, observer) => {
    if (receiver.dataset.fill) {
      window.rises = !!receiver.querySelector('.drains');
      return observer.disconnect();
    }
    const pill = document.querySelector('[data-message][data-to=\"node 2\"]');
    if (!pill) return;
    const [a, b] = [pill, receiver.querySelector('.shape')].map((it) => it.getBoundingClientRect());
    const far = Math.hypot(a.left + a.right - b.left - b.right, a.top + a.bottom - b.top - b.bottom);
    places.push([pill.dataset.fill, far]);
  }).observe(document.querySelector('svg.stage'), { attributeFilter: ['data-time'] });
  return true;
})()";

/// A message has the colour of its value, and passes its colour on to its receiver.
pub async fn value_travels_to_its_receiver_and_fills_it(browser: &mut Browser) {
    open_at_beat(browser, deck(), SPREAD, 2).await;
    assert_eq!(map_elements(browser, ".trail", "1").await, json!([]));
    let sender = format!("{}.dataset.fill", actor_element_script("node 1"));
    let fill = browser.eval(&sender).await;
    assert!(fill.is_string(), "{fill}");

    browser.eval(WATCH_MESSAGE).await;
    browser.click("[data-do=play]").await;
    browser.wait_for("'rises' in window").await;
    assert_eq!(browser.eval("rises").await, json!(true));
    let places = browser.eval("places").await;
    let places = places.as_array().expect("it is a list");
    assert!(places.iter().all(|place| place[0] == fill), "{places:?}");
    let (first, last) = (&places[0], &places[places.len() - 1]);
    assert!(last[1].as_f64() < first[1].as_f64(), "{places:?}");

    browser
        .wait_for("!document.querySelector('.drains, [data-course=moves], [data-state=moves]')")
        .await;
    let fills = map_elements(browser, "[data-actor]", "it.dataset.fill").await;
    assert_eq!(fills, json!([fill, fill, fill]));
}

/// With reduced motion, arrows show what has brought about the result, and nothing else does.
pub async fn still_picture_shows_the_messages_that_matter(browser: &mut Browser) {
    emulate(browser, "prefers-reduced-motion", "reduce").await;
    open_at_beat(browser, deck(), SPREAD, 4).await;
    let labels = map_elements(browser, "[data-message]", "it.textContent").await;
    assert_eq!(labels, json!(["milk"]), "one label, and no thanks");

    // The actor that each arrow points at, and whether it has the colour of its sender.
    let arrow = "{
      const head = it.querySelector('.head').getBoundingClientRect();
      const far = (actor) => ((box) => Math.hypot(
        Math.max(0, box.left - head.right, head.left - box.right),
        Math.max(0, box.top - head.bottom, head.top - box.bottom)))(
        actor.querySelector('.area').getBoundingClientRect());
      const actors = [...document.querySelectorAll('[data-actor]')];
      const [line, shape] = [it.querySelector('.behind'), actors[0].querySelector('.shape')];
      const isOwn = getComputedStyle(line).stroke === getComputedStyle(shape).stroke;
      return `${actors.sort((a, b) => far(a) - far(b))[0].dataset.actor} ${isOwn}`;
    }";
    let arrows = map_elements(browser, ".trail", arrow).await;
    let mut arrows: Vec<String> = serde_json::from_value(arrows).expect("they are texts");
    arrows.sort();
    assert_eq!(arrows, ["node 2 true", "node 3 true"]);

    open_at_beat(browser, deck(), CARDS, 1).await;
    let arrows = map_elements(browser, ".trail .behind", "it.getTotalLength() > 20").await;
    assert_eq!(arrows, json!([true, true]), "among cards");
}

/// Lists the pairs of nodes whose route crosses the wall, and the nodes that the wall crosses.
const WALL_CROSSINGS: &str = "(() => {
  const pointsOf = (path) => Array.from({ length: 301 }, (_, nth) => path
    .getPointAtLength(path.getTotalLength() * nth / 300).matrixTransform(path.getScreenCTM()));
  const wall = pointsOf(document.querySelector('.wall path'));
  const lines = [...document.querySelectorAll('[data-lines]')]
    .find((it) => getComputedStyle(it).display !== 'none');
  const routes = [...lines.querySelectorAll('[data-between]')].filter((route) =>
    pointsOf(route).some((a) => wall.some((b) => Math.hypot(a.x - b.x, a.y - b.y) < 4)));
  const actors = [...document.querySelectorAll('[data-actor]')].filter((actor) => {
    const { left, right, top, bottom } = actor.querySelector('.area').getBoundingClientRect();
    return wall.some(({ x, y }) => x > left + 2 && x < right - 2 && y > top + 2 && y < bottom - 2);
  });
  return [routes.map((it) => it.dataset.between.replace(/\\D/g, '')).sort().join(' '), actors.length];
})()";

/// A wall stands between the two sides of a partition and nowhere else. An isolated actor has a
/// dotted edge and a tag instead.
pub async fn partition_is_a_wall(browser: &mut Browser) {
    let signs = "[getComputedStyle(it.querySelector('.shape')).strokeDasharray !== 'none', \
        getComputedStyle(it.querySelector('.tag[data-for=isolated]')).display !== 'none']";
    let (neither, both) = ([false; 2], [true; 2]);
    for (width, height) in [(1280, 860), (700, 950)] {
        browser.resize_window(width, height).await;
        open_at_beat(browser, deck(), SPLIT, 1).await;
        assert_eq!(
            browser.eval(WALL_CROSSINGS).await,
            json!(["13 14 15 23 24 25", 0]),
            "{width}×{height}"
        );
    }
    let shown = map_elements(browser, "[data-actor]", signs).await;
    assert_eq!(shown, json!(vec![neither; 5]));
    assert!(name_of(browser, "node 2").await.contains("split off"));
    assert!(!name_of(browser, "node 3").await.contains("split off"));

    go_to_beat(browser, 3).await;
    assert_eq!(map_elements(browser, ".wall path", "1").await, json!([]));
    let shown = map_elements(browser, "[data-actor]", signs).await;
    assert_eq!(shown, json!([neither, neither, both, neither, neither]));
}

/// In a row, a column and a circle, the values that break a claim are marked, joined and named as
/// such, for as long as the picture shows them.
pub async fn values_that_break_a_claim_are_joined(browser: &mut Browser) {
    for state in DISAGREEMENTS {
        open_at_beat(browser, deck(), state, 2).await;
        for (width, height) in [(1280, 860), (700, 950)] {
            browser.resize_window(width, height).await;
            let at = format!("slide {state} at {width}×{height}");
            let blamed = map_elements(browser, ".blamed[data-value]", "it.dataset.value").await;
            assert_eq!(blamed, json!(["milk", "tea"]), "{at}");
            // Where no band can join them, each has a sign of its own.
            let has_band = "!!document.querySelector('.layer .blame .set-band')";
            let has_band = browser.eval(has_band).await == true;
            let signs = if has_band { "≠" } else { "≠≠" };
            assert_eq!(browser.text_content(".layer .blame").await, signs, "{at}");
            let rings = map_elements(browser, ".culprit", "1").await;
            assert_eq!(rings, json!([1, 1]), "{at}");
            assert_eq!(browser.eval(FIND_OVERLAPS).await[0], json!([]), "{at}");
        }
        let said = "/violates the claim/.test(it.getAttribute('aria-label')) === \
            !!it.querySelector('.blamed')";
        let agree = map_elements(browser, "[data-actor]", said).await;
        assert!(!agree.to_string().contains("false"), "{state}: {agree}");

        go_to_beat(browser, 0).await;
        let left = map_elements(browser, ".blamed, .culprit, .blame *", "1").await;
        assert_eq!(left, json!([]), "slide {state} at its beginning");
    }
}

/// It appears only after its own beat, and the picture does not move to make room for it.
pub async fn the_sentence_of_a_violation_stays_with_its_marks(browser: &mut Browser) {
    let cause = "getComputedStyle(document.querySelector('[role=status]'), '::before').content";
    let height = "document.querySelector('svg.stage').getBoundingClientRect().height";
    browser.resize_window(1280, 720).await;
    open_at_beat(browser, deck(), DISAGREEMENTS[0], 1).await;
    assert_eq!(browser.eval(cause).await, r#""✕" / """#);
    let before = browser.eval(height).await;

    go_to_beat(browser, 2).await;
    let shown = "document.querySelector('[role=status]').dataset.cause";
    assert_eq!(browser.eval(shown).await, "They disagree.");
    // Firefox does not resolve attributes in a computed style.
    let content = browser.eval(cause).await.to_string();
    assert!(
        content.contains("They") || content.contains("attr(data-cause)"),
        "{content}"
    );
    let has_moved = format!("Math.abs({height} - {before}) >= 1");
    assert_eq!(browser.eval(&has_moved).await, false);

    go_to_beat(browser, 0).await;
    assert_eq!(browser.eval(cause).await, "none");
}

/// The name of an actor has the labels of its values, whether they are in headers or beside them,
/// and still contains the visible text.
pub async fn actor_names_contain_the_visible_text(browser: &mut Browser) {
    for (state, beat) in [(SPREAD, 2), (SPLIT, 1), (2, 2), (CARDS, 1)] {
        open_at_beat(browser, deck(), state, beat).await;
        for (width, height) in [(1280, 860), (700, 950)] {
            browser.resize_window(width, height).await;
            let at = format!("slide {state} at {width}×{height}");
            assert_eq!(load_and_run_axe(browser).await, json!([]), "{at}");
        }
    }
    open_at_beat(browser, deck(), SPREAD, 2).await;
    let heard = name_of(browser, "node 1").await;
    assert!(
        heard.starts_with("N1, is leader, has milk (node)"),
        "{heard}"
    );
}

/// In a contrast theme, values keep their colours, and everything else has those of the theme.
pub async fn shapes_are_visible_with_forced_colours(browser: &mut Browser) {
    open_at_beat(browser, deck(), SPLIT, 2).await;
    let style = async |browser: &Browser, selector: &str, property: &str| {
        let value = format!("getComputedStyle(it).{property}");
        map_elements(browser, selector, &value).await[0].clone()
    };
    let are_colours_final = "!document.getAnimations().some((it) => it.transitionProperty)";
    browser.wait_for(are_colours_final).await;
    let colour = style(browser, "[data-fill] > .chip", "fill").await;
    emulate(browser, "forced-colors", "active").await;
    browser.wait_for_animation_frame().await;
    browser.wait_for(are_colours_final).await;
    assert_eq!(style(browser, "[data-fill] > .chip", "fill").await, colour);

    let ink = style(browser, "h1", "color").await;
    for selector in [".wall path", ".shape", ".leads > .boxed"] {
        let stroke = style(browser, selector, "stroke").await;
        // A mixed colour has another notation.
        let stroke = stroke
            .to_string()
            .replace("color(srgb 0 0 0)", "rgb(0, 0, 0)");
        assert_eq!(stroke, ink.to_string(), "{selector}");
    }
}
