//! Tests that for any cast and screen, no texts in a picture overlap, and none leaves the page.

use serde_json::json;
use support::browser::decks::{
    HEADER, build_test_deck, build_with_protocols, file_url, page_file_name, slide_url,
};
use support::browser::engine::Browser;
use support::suite::quick_or_full;

/// Lists texts that overlap, texts that leave their picture, and panels that are too small for
/// their texts.
const LAYOUT_PROBLEMS: &str = "(() => {
  const seen = (node) => node.checkVisibility({ visibilityProperty: true }) && node.getClientRects().length > 0;
  const texts = [...document.querySelectorAll('svg.stage text')].filter(seen);
  const area = (text) => {
    const { left, top, width, height } = text.getBoundingClientRect();
    const { stroke, strokeWidth } = getComputedStyle(text);
    // Only Firefox counts the outline of a text.
    const counts = navigator.userAgent.includes('Firefox') && stroke !== 'none';
    const outline = counts ? parseFloat(strokeWidth) / 2 * text.getScreenCTM().a : 0;
    return new DOMRect(left + outline, top + outline, width - 2 * outline, height - 2 * outline);
  };
  const boxes = texts.map((text) => [text.textContent.trim(), area(text)]);
  const { top, bottom, left, right } = document.querySelector('svg.stage').getBoundingClientRect();
  // Beside the picture, there may still be room for a message.
  const stage = { top, bottom, left: Math.min(left, 0), right: Math.max(right, innerWidth) };
  const bad = [];
  boxes.forEach(([words, a], nth) => {
    // A callout may reach into the gap above the sentence.
    const below = texts[nth].closest('.callout') && document.querySelector('[role=status]');
    const floor = Math.max(stage.bottom, below?.getBoundingClientRect().top ?? 0);
    if (a.left < stage.left - 1 || a.right > stage.right + 1 || a.top < stage.top - 1 || a.bottom > floor + 1)
      bad.push(`${words} leaves the picture`);
    for (const [others, b] of boxes.slice(nth + 1)) {
      const across = Math.min(a.right, b.right) - Math.max(a.left, b.left);
      const down = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
      // The boxes of two lines of text overlap by their leading, rounded up; letters meet only past
      // that.
      if (across > 1 && down > 2 + 0.25 * Math.min(a.height, b.height)) bad.push(`${words} meets ${others}`);
    }
  });
  for (const panel of document.querySelectorAll('.panel, .area, .chip, .bubble rect:not(.tail)')) {
    const box = panel.getBoundingClientRect();
    // A label begins at the very edge of an area, and Firefox adds 2 pixels around its letters.
    const slack = panel.matches('.area') ? 3 : 1;
    for (const text of panel.parentNode.querySelectorAll(':scope > text')) {
      if (!seen(text)) continue;
      const inside = text.getBoundingClientRect();
      if (inside.left < box.left - slack || inside.right > box.right + slack) bad.push(`${text.textContent.trim()} leaves its panel`);
    }
  }
  if (document.documentElement.scrollWidth > innerWidth) bad.push('the page is too wide');
  return bad; })()";

/// Casts of 2 to 36 actors in up to four roles.
const CASTS: [&str; 9] = [
    "client = 1, server = 1",
    "client = 2, server = 1, replica = 3",
    "proposer = 3, acceptor = 3, learner = 3",
    "client = 2, proposer = 3, acceptor = 3, learner = 3",
    "client = 2, proposer = 3, acceptor = 5, learner = 3",
    "client = 2, proposer = 3, acceptor = 7, learner = 3",
    "client = 9, proposer = 9, acceptor = 9, learner = 9",
    "acceptor = 7",
    "client = 1, proposer = 1, acceptor = 1, learner = 1",
];

/// Checks every cast, with and without registers, bubbles and crashes, in a wide and in a tall
/// window.
pub async fn no_texts_overlap_in_any_cast(browser: &mut Browser) {
    let (folder, last) = build_casts_deck(browser.engine.name);
    for state in 0..last {
        browser
            .open(&file_url(&folder, &page_file_name(state)))
            .await;
        browser.wait_for_slide(state).await;
        for (width, height) in [(1280, 860), (700, 950)] {
            browser.resize_window(width, height).await;
            let offences = browser.eval(LAYOUT_PROBLEMS).await;
            assert_eq!(offences, json!([]), "picture {state} at {width}×{height}");
        }
    }
}

/// Phones in both orientations, a tablet, projectors, and zoomed windows. The quick suite uses the
/// first two.
const SCREENS: [(u32, u32); 8] = [
    (390, 844),
    (1280, 720),
    (320, 568),
    (360, 640),
    (640, 360),
    (768, 1024),
    (844, 390),
    (1920, 1080),
];

/// Six nodes that may all talk to each other.
const GOSSIP: &str = "\
role node
    news = no or yes  \"knows it\"
    action push(n in others) by hand
        when news = no
        news = yes
        send tell() to n as \"psst!\"
    on tell() from n
        news = yes
";

/// A question of three lines, two answers, and a story that ends at the last node.
const QUESTION_SCENE: &str = "\
[scene.push]
slides = [0]
protocol = \"gossip\"
cast = { node = 6 }
story = [{ say = \"Node 1 tells node 6.\", do = \"node 1: push node 6\", until = \"rest\" }]
guess = [
  { say = \"Yes, somebody tells it\", when = \"node(6).news = yes\" },
  { say = \"No, it was away\", when = \"node(6).news = no\" },
]
";

/// Lists actors that are cut off at the edges of a phone, or covered by the text.
const HIDDEN_ACTORS: &str = "[...document.querySelectorAll('[data-actor]')].filter((one) => {
    const { left, right, top, bottom } = one.querySelector('.area').getBoundingClientRect();
    const text = document.querySelector('.under').getBoundingClientRect();
    return left < 0 || right > innerWidth || top < 0 || bottom > text.top + 1;
}).map((one) => one.dataset.actor)";

/// On a phone, six actors are seen together, before and after a sentence about the last one.
async fn assert_six_actors_fit_a_phone(browser: &Browser) {
    let question = "Dana is ill while the news goes round. Will she ever know?";
    let slides = format!("{HEADER}0\t{question}\tNobody keeps a list of it.\t1\t1\t1\t1\n");
    let folder = build_with_protocols(
        "gossip-layout",
        &slides,
        QUESTION_SCENE,
        &[("gossip", GOSSIP)],
        &[],
    );
    browser.open(&file_url(&folder, "index.html")).await;
    browser.wait_for_slide(0).await;
    browser.set_viewport(390, 844).await;
    assert_eq!(browser.eval(HIDDEN_ACTORS).await, json!([]));
    browser.press_keys("\u{E014}").await;
    browser
        .wait_for("document.querySelector('main').dataset.beat === '1'")
        .await;
    assert_eq!(browser.eval(HIDDEN_ACTORS).await, json!([]));
}

/// Checks every cast on phones in both orientations, on a tablet, on projectors and in zoomed
/// windows.
pub async fn pictures_fit_small_screens(browser: &mut Browser) {
    let (folder, last) = build_casts_deck("screens");
    let screens = quick_or_full(&SCREENS[..2], &SCREENS);
    assert_six_actors_fit_a_phone(browser).await;
    let mut failures = Vec::new();
    for state in 0..last {
        browser
            .open(&file_url(&folder, &page_file_name(state)))
            .await;
        browser.wait_for_slide(state).await;
        for (width, height) in screens {
            browser.set_viewport(*width, *height).await;
            let offences = browser.eval(LAYOUT_PROBLEMS).await;
            if offences != json!([]) {
                failures.push(format!("picture {state} at {width}×{height}: {offences}"));
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

/// Checks that the open slide and its controls fit every screen.
pub async fn assert_slide_fits_small_screens(browser: &Browser, name: &str) {
    for (width, height) in quick_or_full(&SCREENS[..2], &SCREENS) {
        browser.set_viewport(*width, *height).await;
        let at = format!("{name} at {width}×{height}");
        assert_eq!(browser.eval(LAYOUT_PROBLEMS).await, json!([]), "{at}");
        assert_eq!(browser.eval(SMALL_TOUCH_TARGETS).await, json!([]), "{at}");
        let opened = "((all) => { all.forEach((one) => (one.open = true)); \
                      const fits = document.documentElement.scrollWidth <= innerWidth; \
                      all.forEach((one) => (one.open = false)); return fits; })\
                      (document.querySelectorAll('details:not([open])'))";
        assert_eq!(
            browser.eval(opened).await,
            true,
            "{at} with all panels open"
        );
        if *width >= 1280 {
            let below = "document.querySelector('nav').getBoundingClientRect().bottom";
            let fits = browser.eval(&format!("{below} <= innerHeight + 1")).await;
            assert_eq!(fits, true, "{at} is cut");
        }
    }
}

/// Lists controls that are too small for a finger.
/// The smallest phones have narrower buttons on purpose; see `playing.css`.
const SMALL_TOUCH_TARGETS: &str = "[...document.querySelectorAll('nav a, button, .tools a')]
  .filter((control) => control.getClientRects().length)
  .filter((control) => { const box = control.getBoundingClientRect(); return box.width < (innerWidth > 352 ? 44 : 40) || box.height < 44; })
  .map((control) => control.textContent)";

/// Builds a deck with five variants of each cast. Returns its folder and the number of slides.
fn build_casts_deck(name: &str) -> (std::path::PathBuf, u32) {
    let mut slides = HEADER.to_string();
    let mut scenes = String::new();
    let mut state = 0;
    for cast in CASTS {
        let roles: Vec<&str> = cast
            .split(", ")
            .filter_map(|role| role.split(' ').next())
            .collect();
        let first = roles[0];
        let last = roles[roles.len() - 1];
        let all = roles.iter().map(|role| {
            format!("{role} = [\"request none\", \"prepared 10/20\", \"highest -12\"]")
        });
        let registers = format!("registers = {{ {} }}\n", all.collect::<Vec<_>>().join(", "));
        for extra in [
            String::new(),
            registers.clone(),
            format!(
                "{registers}says = {{ {first} = \"which request?\" }}\ndead = [\"{last} 1\"]\n"
            ),
            format!("{registers}says = {{ {first} = \"which?\" }}\npicture = \"cards\"\n"),
            format!(
                "cluster = {{ title = \"the service\", roles = [\"{last}\"] }}\ndead = [\"{first}\"]\n"
            ),
        ] {
            slides.push_str(&format!("{state}\tPicture\tA caption.\t1\t1\t1\t0\n"));
            scenes.push_str(&format!(
                "[scene.s{state}]\nslides = [{state}]\ncast = {{ {cast} }}\n{extra}"
            ));
            state += 1;
        }
    }
    (
        build_test_deck(&format!("casts-{name}"), &slides, &scenes),
        state,
    )
}

/// A zoom of 200 % halves the window, and doubles its pixels.
pub async fn zooming_enlarges_the_text_of_a_picture(browser: &mut Browser) {
    let size = "((it) => parseFloat(getComputedStyle(it).fontSize) * it.getScreenCTM().a * \
        devicePixelRatio)(document.querySelector('main > figure > .stage .figure > .value text'))";
    for slide in [1, 14, 23] {
        browser
            .open(&slide_url(browser.bank_deck_dir(), slide))
            .await;
        browser.wait_for_slide(slide).await;
        for (width, height) in [(1280, 720), (1920, 1080)] {
            let mut sizes = Vec::new();
            for zoom in [1, 2] {
                let (width, height) = (width / zoom, height / zoom);
                let metrics = json!({
                    "width": width, "height": height, "deviceScaleFactor": zoom, "mobile": false,
                });
                browser
                    .send_cdp_command("Emulation.setDeviceMetricsOverride", metrics)
                    .await;
                browser.wait_for(&format!("innerWidth === {width}")).await;
                sizes.push(browser.eval(size).await.as_f64().expect("it is a number"));
            }
            assert!(
                sizes[1] > 1.05 * sizes[0],
                "slide {slide} at {width}: {sizes:?}"
            );
        }
    }
}
