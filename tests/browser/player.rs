//! Tests the player: clicks, moving through time, and links to moments. Also has the helpers with
//! which other scenarios operate a slide.

use crate::deck::{HEADER, address, built_with, large, page};
use crate::engine::Browser;
use crate::foretold;
use crate::suite::sized;
use fantoccini::key::Key;
use serde_json::{Value, json};
use std::fs;
use std::path::Path;
use std::process::Command;
use std::sync::LazyLock;
use tempfile::TempDir;

/// The slides that play, and the first actor to click on each.
const PLAYING: [(u32, &str); 15] = [
    (1, "client 1"),
    (3, "client 1"),
    (4, "client 1"),
    (5, "client 2"),
    (6, "client 1"),
    (12, "acceptor 1"),
    (14, "client 1"),
    (15, "proposer 2"),
    (16, "proposer 2"),
    (17, "proposer 2"),
    (18, "proposer 1"),
    (19, "proposer 1"),
    (20, "proposer 1"),
    (21, "client 1"),
    (22, "client 1"),
];

/// The state of the whole picture, as text.
pub const PICTURE: &str = "[...document.querySelectorAll('[data-actor]')].map((actor) => \
    [actor.dataset.actor, actor.dataset.alive, ...[...actor.querySelectorAll('[data-value]')]\
    .map((value) => value.dataset.value)].join(' ')).join('|')";

pub async fn open(browser: &Browser, state: u32, fragment: &str) {
    open_in(browser, browser.deck(), state, fragment).await;
}

/// Opens slide 22 or 23 of the deck in which they play Paxos with many actors and have no story.
pub async fn open_large(browser: &Browser, state: u32, fragment: &str) {
    open_in(browser, large(browser.needs_listener()), state, fragment).await;
}

async fn open_in(browser: &Browser, folder: &Path, state: u32, fragment: &str) {
    // Changing only the fragment would not reload the page.
    browser.open("about:blank").await;
    browser
        .open(&format!("{}{fragment}", address(folder, &page(state))))
        .await;
    browser.wait_for_slide(state).await;
    show(browser, "steps").await;
}

/// Chooses a tab, if the slide has tabs.
pub async fn show(browser: &Browser, tab: &str) {
    browser
        .ask(&format!(
            "(document.querySelector('[data-do={tab}]')?.click(), true)"
        ))
        .await;
}

/// Clicks on an item of the menu, which contains most controls.
pub async fn from_menu(browser: &Browser, item: &str) {
    browser.click("[popovertarget=menu]").await;
    // An item exists before the menu has opened, but cannot be clicked yet.
    let item = format!("#menu:popover-open [data-do={item}]");
    browser.click(&item).await;

    // The menu stays open, and would cover whatever the test clicks on next.
    browser
        .ask("(document.getElementById('menu').hidePopover(), true)")
        .await;
}

/// Returns the JavaScript expression for the element of an actor.
pub fn figure(actor: &str) -> String {
    format!("document.querySelector('[data-actor=\"{actor}\"]')")
}

/// Dispatches a click to the element that a JavaScript expression returns, even if something is
/// moving above it.
pub async fn click_on(browser: &Browser, element: &str) {
    let clicked = format!("{element}.dispatchEvent(new MouseEvent('click', {{ bubbles: true }}))");
    browser.ask(&clicked).await;
}

pub async fn click(browser: &Browser, actor: &str) {
    click_on(browser, &figure(actor)).await;
}

/// Goes to the end of the run without waiting for it.
pub const TO_END: &str = "((time) => { time.value = time.max; time.dispatchEvent(new Event('input')); })\
    (document.querySelector('[data-do=scrubber]'))";

pub async fn to_end(browser: &Browser) {
    browser.ask(TO_END).await;
}

/// On every slide that plays, a click has an effect, and a reset immediately returns to the
/// opening.
pub async fn every_slide(browser: &mut Browser) {
    for (state, actor) in PLAYING {
        open(browser, state, "").await;
        let opening = browser.ask(PICTURE).await;
        let does = format!("{}.dataset.click", figure(actor));
        assert_eq!(browser.ask(&does).await, json!("act"), "{state}");
        let ring = format!(
            "getComputedStyle({}.querySelector('.ring')).display",
            figure(actor)
        );
        assert_eq!(
            browser.ask(&ring).await,
            json!("inline"),
            "slide {state}: who can be clicked"
        );
        let caption = browser.text("[role=status]").await;
        assert!(!caption.is_empty(), "slide {state}");
        click(browser, actor).await;
        browser
            .wait_for("document.querySelector('.stage').dataset.moving > 0")
            .await;
        let told = "document.querySelector('[role=status]').textContent";
        let is_told = format!(
            "!/^(Click .*)?$/.test({told}) && {told} !== {}",
            json!(caption)
        );
        browser.wait_for(&is_told).await;
        to_end(browser).await;
        browser
            .wait_for("document.querySelector('.stage').dataset.moving === '0'")
            .await;
        browser
            .wait_for("document.querySelector('.story').children.length > 0")
            .await;
        browser.click("[data-do=reset]").await;
        assert_eq!(browser.ask(PICTURE).await, opening, "slide {state}");
        assert_eq!(
            browser.text("[role=status]").await,
            caption,
            "slide {state}"
        );
        let time = "document.querySelector('.stage').dataset.time";
        assert_eq!(browser.ask(time).await, json!("0"), "slide {state}");
    }
}

/// Clicks that desynchronise servers, crashes that stop an election, and the texts about them.
pub async fn what_slides_show(browser: &mut Browser) {
    open(browser, 5, "").await;
    click(browser, "client 1").await;
    click(browser, "client 2").await;
    to_end(browser).await;
    assert_eq!(browser.text(".judged").await, "the copies disagree");
    open(browser, 6, "").await;
    for actor in ["client 2", "client 1", "primary 1", "primary 1"] {
        click(browser, actor).await;
        to_end(browser).await;
    }
    assert_eq!(browser.text(".judged").await, "no disagreement");
    let logs = "[...document.querySelectorAll('[data-role=replica] [data-register=log]')].map((log) => log.dataset.value)";
    let logs = browser.ask(logs).await;
    let orders = [["double,add_10"; 3], ["add_10,double"; 3]];
    assert!(orders.iter().any(|order| logs == json!(order)), "{logs}");
    open_large(browser, 23, "").await;
    for actor in ["acceptor 1", "acceptor 3", "client 1", "client 2"] {
        click(browser, actor).await;
    }
    to_end(browser).await;
    assert!(browser.text(".judged").await.contains("no majority"));
    let learnt = "[...document.querySelectorAll('[data-role=learner] [data-register=request]')].map((value) => value.dataset.value)";
    assert_eq!(browser.ask(learnt).await, json!(["none", "none", "none"]));
}

/// The list of endings links to a run for each, and marks those that the reader has seen.
pub async fn endings(browser: &mut Browser) {
    open_large(browser, 23, "").await;
    show(browser, "endings").await;
    for ending in ["add 10", "double", "none"] {
        browser
            .click(&format!("[data-ending=\"{ending}\"] a"))
            .await;
        // The link takes effect with a delay. Until then, we would go to the end of the previous
        // run.
        let seen = format!("document.querySelector('[data-ending=\"{ending}\"]').matches('.seen')");
        browser.wait_for(&format!("({TO_END}, {seen})")).await;
    }
    // An ending that the whole protocol does not have.
    open_large(browser, 23, "#run=1/0a0.300a1/90000/majority").await;
    show(browser, "endings").await;
    let seen = "document.querySelector('[data-ending=\"add 10 and double\"].seen')?.textContent";
    browser
        .wait_for(&format!(
            "({TO_END}, {seen} === 'learnt add 10 and double')"
        ))
        .await;
    open(browser, 21, "").await;
    let phase = "document.querySelector('[data-do=phase]').textContent";
    assert_eq!(browser.ask(phase).await, json!("idle"));
    // A reader who does what the story does next stays in the story.
    for actor in ["client 1", "proposer 1"] {
        browser
            .wait_for(&format!("{}.dataset.click === 'act'", figure(actor)))
            .await;
        click(browser, actor).await;
    }
    browser.wait_for(&format!("{phase} === 'preparing'")).await;
    browser
        .wait_for("document.querySelector('main').dataset.beat === '2'")
        .await;
}

/// A link leads to the same moment in every engine, which is the one that Rust computes.
pub async fn links(browser: &mut Browser) {
    let fragment = "#run=1/0a0.400a1.2000k4.2600r4/5000";
    open_large(browser, 23, fragment).await;
    let picture = browser.ask(PICTURE).await;
    assert_eq!(picture, json!(LINKED), "the moment that the link is");
    // The page rewrites the URL in the current format.
    browser
        .wait_for(&format!("location.hash.startsWith('{fragment}_')"))
        .await;
    from_menu(browser, "back").await;
    browser
        .wait_for(&format!("!location.hash.startsWith('{fragment}')"))
        .await;
    let earlier = browser.ask(PICTURE).await;
    let link = browser
        .ask("location.hash")
        .await
        .as_str()
        .unwrap_or_default()
        .to_string();
    open_large(browser, 23, &link).await;
    assert_eq!(browser.ask(PICTURE).await, earlier);
    for damaged in ["#run=9/0a0/5", "#run=0/0a99/5", "#run=0/0q1/5", "#run=0/x"] {
        open_large(browser, 23, damaged).await;
        browser
            .wait_for("document.querySelector('.notice').textContent.includes('damaged')")
            .await;
    }
}

/// Slide 23 after `#run=1/0a0.400a1.2000k4.2600r4/5000`. `tests/runs.rs` checks that Rust gives the
/// same.
const LINKED: &str = include_str!("../golden/linked.txt").trim_ascii();

/// The sentences about everything that has happened so far.
const STORY: &str = "document.querySelector('.story').textContent";

/// A click in the past starts a branch, readers can return to the earlier branch, and undo works.
pub async fn branches(browser: &mut Browser) {
    open_large(browser, 22, "").await;
    click(browser, "client 1").await;
    to_end(browser).await;
    click(browser, "proposer 1").await;
    to_end(browser).await;
    let first = browser.ask(STORY).await;
    // Go back past three arrivals and the click itself.
    for _ in 0..4 {
        from_menu(browser, "back").await;
    }
    click(browser, "proposer 3").await;
    to_end(browser).await;
    assert_ne!(browser.ask(STORY).await, first);
    browser.click(".branches button").await;
    assert_eq!(browser.ask(STORY).await, first);
    from_menu(browser, "undo").await;
    from_menu(browser, "undo").await;
    browser.wait_for("location.hash === ''").await;
}

/// A reader who has left a story can go back into it, and leave it earlier.
pub async fn leave_earlier(browser: &mut Browser) {
    open_large(browser, 22, "#beat=3").await;
    click(browser, "acceptor 2").await;
    to_end(browser).await;
    let early = "((time) => { time.value = 6000; time.dispatchEvent(new Event('input')); \
                 })(document.querySelector('[data-do=scrubber]'))";
    browser.ask(early).await;
    click(browser, "acceptor 1").await;
    to_end(browser).await;
    let second = browser.ask(PICTURE).await;
    assert_eq!(
        browser
            .ask("document.querySelector('.stage').dataset.moving")
            .await,
        json!("0")
    );
    let link = browser
        .ask("location.hash")
        .await
        .as_str()
        .unwrap_or_default()
        .to_string();
    open_large(browser, 22, &link).await;
    assert_eq!(browser.ask(PICTURE).await, second, "{link}");
}

/// Compares many runs with those of Rust, event by event, in a page opened from disk, because
/// engines may compute differently. `tests/contract.rs` compares thousands more in Node.
pub async fn foretold(browser: &mut Browser) {
    // Rust plays the runs once for all engines. There are only a few of each scene because some
    // engines would need minutes for more.
    static LINES: LazyLock<(String, u32)> = LazyLock::new(|| foretold::some_lines(sized(5, 25)));
    let (lines, runs) = &*LINES;
    let compare = bundle("tests/player/compare.mjs");
    let words = serde_json::to_string(&foretold::words("en").all()).expect("words are JSON");
    let folder = TempDir::new().expect("a folder can be made");
    let page = folder.path().join("foretold.html");
    let lines = lines.replace("</", "<\\/");
    let text = format!(
        "<!doctype html><html lang=en><meta charset=utf-8><title>…</title>\
         <script type=text/plain id=lines>{lines}</script><script>words = {words};{compare};\
         document.title = compare(\
         document.getElementById('lines').textContent.trim().split('\\n'));</script>"
    );
    fs::write(&page, text).expect("it can be written");
    browser.open(&format!("file://{}", page.display())).await;
    let said = browser.ask("document.title").await;
    let said = said.as_str().unwrap_or_default();
    assert!(said.starts_with(&format!("{runs} runs, ")), "{said}");
}

/// Bundles a module with all its imports into one script.
fn bundle(module: &str) -> String {
    let root = env!("SYNOD_ROOT");
    let output = Command::new(format!("{root}/web/node_modules/.bin/esbuild"))
        .args(["--bundle", &format!("{root}/{module}")])
        .output()
        .expect("there is no esbuild; `tests/run` installs it");
    String::from_utf8(output.stdout).expect("scripts are text")
}

/// Everything works without a mouse.
pub async fn keys(browser: &mut Browser) {
    open_large(browser, 23, "").await;
    browser
        .ask(&format!("({}.focus(), true)", figure("client 1")))
        .await;
    browser.press(&char::from(Key::Enter).to_string()).await;
    browser
        .wait_for("document.querySelector('.stage').dataset.moving > 0")
        .await;
    browser.ask("(document.activeElement.blur(), true)").await;
    for (key, panel) in [("l", "lanes"), ("e", "steps"), ("c", "code")] {
        browser.press(key).await;
        let seen = "[...document.querySelectorAll('[role=tabpanel]')]\
            .filter((panel) => panel.getClientRects().length).map((panel) => panel.id).join()";
        browser.wait_for(&format!("{seen} === '{panel}'")).await;
        // The tabs keep their size, however much a panel contains.
        let room = "(({ clientHeight, scrollHeight }) => clientHeight === scrollHeight)\
            (document.querySelector('[role=tablist]'))";
        assert_eq!(
            browser.ask(room).await,
            json!(true),
            "the tabs above {panel}"
        );
    }
    browser
        .wait_for("!!document.querySelector('#code .lit')")
        .await;
    for is_open in [false, true] {
        browser.press("x").await;
        let seen = "document.getElementById('code').getClientRects().length > 0";
        browser.wait_for(&format!("{seen} === {is_open}")).await;
    }
    browser.press("z").await;
    browser
        .wait_for("document.querySelector('.stage').dataset.time === '0'")
        .await;
}

/// A monkey test: hundreds of random clicks, also on tabs and switches. There must be no errors,
/// learners must agree and serials rise unless a line is struck out, and the URL must always match
/// the moment.
pub async fn small_monkey(browser: &mut Browser) {
    for state in [22, 23] {
        if sized(state == 23, true) {
            open(browser, state, "").await;
            wander(browser, state, 0).await;
        }
        open_large(browser, state, "").await;
        for part in 0..sized(1, 2) {
            wander(browser, state, part).await;
        }
    }
}

async fn wander(browser: &Browser, state: u32, seed: u32) {
    let found = browser
        .client
        .execute_async(MONKEY, vec![json!(sized(120, 250)), json!(seed)])
        .await;
    assert_eq!(
        found.expect("the monkey comes to an end"),
        Value::Null,
        "slide {state}"
    );
}

/// A longer monkey test, which checks that the page does not use more and more memory.
pub async fn monkey(browser: &mut Browser) {
    for state in [22, 23] {
        open_large(browser, state, "").await;
        let mut after_two = 0.0;
        for part in 0..8 {
            wander(browser, state, part).await;
            if part == 1 {
                after_two = heap(browser).await;
            }
        }
        let now = heap(browser).await;
        assert!(
            now < after_two + 1e6,
            "slide {state}: from {after_two} to {now} bytes"
        );
        browser.wait_for_slide(state).await;
    }
}

/// The memory that the page uses, in bytes. The run is reset first so that its length does not
/// matter.
async fn heap(browser: &Browser) -> f64 {
    browser.ask("(location.hash = '#run=0//0', true)").await;
    browser.pause(500).await;
    browser
        .tell_page("HeapProfiler.collectGarbage", json!({}))
        .await;
    let used = browser.tell_page("Runtime.getHeapUsage", json!({})).await;
    used["usedSize"].as_f64().expect("a number of bytes")
}

const MONKEY: &str = r#"
const [rounds, part, done] = arguments;
const all = (selector) => [...document.querySelectorAll(selector)];
let number = 12345 + part;
const below = (bound) => { number = (number * 1103515245 + 12345) % 2147483648; return Math.floor(number / 65536) % bound; };
const values = (selector) => all(selector).map((element) => element.dataset.value);
const picture = () => values('[data-value]').join() + all('[data-alive]').map((one) => one.dataset.alive);
const wait = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
(async () => {
  for (let round = 0; round < rounds; round++) {
    const targets = all('[data-actor][data-click]');
    const buttons = all('button[data-do]:not(:disabled), [role=switch]').filter((button) => !/link|presenter|fullscreen|help/.test(button.dataset.do));
    const isWhole = () => !document.querySelector('[role=switch][aria-checked=false]');
    const what = below(10);
    if (what < 6 && targets.length) targets[below(targets.length)].dispatchEvent(new MouseEvent('click', { bubbles: true }));
    else if (what < 8) {
      const time = document.querySelector('[data-do=scrubber]');
      time.value = below(Number(time.max) + 1);
      time.dispatchEvent(new Event('input'));
    } else buttons[below(buttons.length)].click();
    const learnt = new Set(values('[data-role=learner] [data-register=request]').filter((value) => value !== 'none'));
    if (learnt.size > 1 && isWhole()) return `learners disagree: ${location.hash}`;
    if (document.querySelectorAll('.branches button').length > 30) document.querySelector('[data-do=reset]:not(:disabled)')?.click() ?? all('[data-do=undo]').forEach((undo) => { for (let nth = 0; nth < 300; nth++) undo.click(); });
    if (round % 125 === 0) {
      const time = document.querySelector('[data-do=scrubber]');
      time.value = below(Number(time.max) + 1);
      time.dispatchEvent(new Event('input'));
      let highest = values('[data-role=acceptor] [data-register=highest]').map(Number);
      for (let nth = 0; nth < 20; nth++) {
        document.querySelector('[data-do=forward]').click();
        const next = values('[data-role=acceptor] [data-register=highest]').map(Number);
        if (next.some((value, at) => value < highest[at]) && isWhole()) return `a serial falls: ${location.hash}`;
        highest = next;
      }
      document.querySelector('[data-do=back]').click();
      await wait(500);
      const [here, hash] = [picture(), location.hash];
      location.hash = '#run=0//0';
      await wait(500);
      location.hash = hash;
      await wait(500);
      if (hash && picture() !== here) return `the link is another moment: ${hash}: ${here} is ${picture()}`;
    }
  }
  return null;
})().then(done, (error) => done(String(error.stack)));
"#;

/// If nothing happens before the first click, the Play button is disabled until then.
pub async fn no_demo(browser: &mut Browser) {
    let protocol = include_str!("../../content/protocols/single.protocol");
    let slides = format!("{HEADER}0\tA\tB\t1\t0\t1\t1\n");
    let scenes = "[scene.one]\nslides = [0]\nprotocol = \"single\"\n\
                  cast = { client = 1, server = 1 }\n";
    for (name, demo) in [("without-demo", ""), ("empty-demo", "demo = []\n")] {
        let scenes = format!("{scenes}{demo}");
        let folder = built_with(name, &slides, &scenes, &[("single", protocol)], &[]);
        browser.open(&address(&folder, "index.html")).await;
        browser.wait_for_slide(0).await;
        let play = "(({ textContent, disabled }) => [textContent, disabled])\
            (document.querySelector('[data-do=play]'))";
        assert_eq!(browser.ask(play).await, json!(["Play", true]));
        click(browser, "client 1").await;
        browser
            .wait_for("!document.querySelector('[data-do=play]').disabled")
            .await;
    }
}
