//! How pages handle texts that look like markup, runs that cannot continue or never end, more
//! messages than can be shown, and links with forbidden clicks.

use crate::player::faults::choose_menu_item;
use crate::player::runs::{
    PICTURE_STATE, SEEK_TO_END, actor_element_script, click_actor, click_menu_item, open_slide,
    seek_to_end, select_tab,
};
use generator::page::embed;
use generator::page::player::wire::json::to_non_empty_fields;
use generator::page::player::wire::scene::{SceneMode, WireScene};
use serde_json::json;
use std::fs;
use std::path::{Path, PathBuf};
use support::browser::decks::{self, HEADER, file_url, isolate_single_file, repository_root};
use support::browser::engine::Browser;
use support::reference_runs::{self, ENDLESS_SCENES, LIMITS};
use support::suite::quick_or_full;

const STATUS: &str = "[role=status]";

/// Text that could end a script or a comment early, or that a browser could interpret as markup.
const MARKUP: &str = "<!-- <script> </script> ]]> \u{2028} <b>3 < 4";

/// Builds a deck of two slides, the second of which plays a protocol.
fn build_protocol_deck(name: &str, protocol: &str, scene: &str) -> PathBuf {
    let slides = format!("{HEADER}0\tA\t\t1\t1\t1\t0\n1\tB\t\t1\t1\t1\t1\n");
    let scenes = format!("[scene.play]\nslides = [1]\nprotocol = \"play\"\n{scene}");
    decks::build_with_protocols(name, &slides, &scenes, &[("play", protocol)], &[])
}

/// Opens the second slide of a deck from `build_protocol_deck`, with a URL fragment.
async fn open_second_slide(browser: &Browser, folder: &Path, fragment: &str) {
    browser.open("about:blank").await;
    browser
        .open(&format!("{}{fragment}", file_url(folder, "1.html")))
        .await;
    browser.wait_for_slide(1).await;
    select_tab(browser, "steps").await;
}

/// Text in titles, captions, notes and sentences is never interpreted as markup, on any page.
pub async fn texts_are_never_parsed_as_markup(browser: &mut Browser) {
    let name = format!("markup-{}", browser.engine.name);
    // Without its backslash, a title would be refused as a comment that is never closed.
    let slides = format!(
        "{}0\t\\{MARKUP}\t`{MARKUP}`\t1\t1\t1\t0\t{MARKUP}\n1\t\\{MARKUP}\t`{MARKUP}`\t1\t1\t1\t1\t{MARKUP}\n",
        HEADER.replace('\n', "\tnotes:string\n")
    );
    let refresh = "<meta http-equiv=refresh content='0;url=about:blank'>";
    let protocol = format!(
        "role client outside\n    sent = no or yes  \"{MARKUP}\"\n    action ask by hand\n        when sent = no\n\
         \x20       sent = yes\n        say \"{MARKUP} {refresh}\"\n\
         judge j \"{MARKUP}\" else \"{MARKUP}\"\n    all c in clients: c.sent = yes\n"
    );
    let scenes = "[scene.\"<!--\"]\nslides = [1]\nprotocol = \"play\"\ncast = { client = 1 }\n\
                  demo = [\"client 1\"]\n";
    let folder =
        decks::build_with_protocols(&name, &slides, scenes, &[("play", &protocol)], &["--notes"]);
    open_second_slide(browser, &folder, "").await;
    click_actor(browser, "client 1").await;
    seek_to_end(browser).await;
    let says = browser.text_content(STATUS).await;
    assert!(
        says.contains("<!-- <script> </script> ]]>") && says.contains("<b>3 < 4"),
        "{says}"
    );
    browser.click(".controls [data-do=rule]").await;
    browser.click("#rule [data-do=code]").await;
    let told = browser.text_content(".lit").await;
    assert!(
        told.contains("<b>3 < 4") && told.contains(refresh),
        "{told}"
    );
    let strange = "document.querySelectorAll(':is(.lit, #rule) :is(meta, script)').length";
    assert_eq!(browser.eval(strange).await, json!(0));
    browser.wait_until_settled().await;
    browser.wait_for_slide(1).await;
    for page in ["present.html#1.html", "deck.html#1.html"] {
        browser.open("about:blank").await;
        let page = match page.strip_prefix("deck.html") {
            Some(fragment) => format!(
                "file://{}{fragment}",
                isolate_single_file(&folder).display()
            ),
            None => file_url(&folder, page),
        };
        browser.open(&page).await;
        browser
            .wait_for("!!document.documentElement.dataset.window")
            .await;
        browser
            .find_element("#slide")
            .await
            .enter_frame()
            .await
            .expect("the slide is in the frame");
        browser.wait_for_slide(1).await;
    }
}

/// Whether the page has begun to open another slide.
const IS_TURNING: &str = "/leaving|slide/.test(document.documentElement.dataset.busy)";

/// A key pressed on a figure only affects the figure, even if the figure is no longer a button
/// afterwards. After a click on a tab, → still tells the story.
pub async fn key_on_an_actor_affects_only_that_actor(browser: &mut Browser) {
    for state in [5, 22, 1, 14, 21].into_iter().take(quick_or_full(2, 5)) {
        for key in [" ", "\u{E007}"] {
            open_slide(browser, state, "").await;
            browser
                .eval(&format!(
                    "({}.focus(), true)",
                    actor_element_script("client 1")
                ))
                .await;
            browser.press_keys(key).await;
            browser
                .wait_for("document.querySelector('.stage').dataset.time > 0")
                .await;
            // It can do nothing more, but still has the focus.
            browser.press_keys(key).await;
            browser.press_keys(key).await;
            let focus = "document.activeElement.dataset.actor";
            assert_eq!(
                browser.eval(focus).await,
                json!("client 1"),
                "slide {state}"
            );
            assert_eq!(browser.eval(IS_TURNING).await, false, "slide {state}");
            browser.wait_for_slide(state).await;
        }
    }
    open_slide(browser, 14, "").await;
    select_tab(browser, "code").await;
    browser.click("[role=tab][data-do=lanes]").await;
    browser.press_keys("\u{E014}").await;
    browser
        .wait_for("document.querySelector('main').dataset.beat === '1'")
        .await;
    let tab = "document.documentElement.dataset.tab";
    assert_eq!(browser.eval(tab).await, json!("lanes"));
}

/// A deck whose page plays a protocol that searches would reject. It is built from a version of the
/// protocol in which no actor can do anything, and the intended scene is put into the page
/// afterwards.
fn build_endless_deck(browser: &Browser) -> PathBuf {
    let idle = LIMITS.replace("when asked < 9", "when asked > 9").replace(
        "on restart\n        turns = yes",
        "on restart\n        turns = no",
    );
    let name = format!("limits-{}", browser.engine.name);
    // Synod does not overwrite pages that have been changed, which is what the end of this function
    // does.
    let left = repository_root().join("target/browser-tests").join(&name);
    if left.exists() {
        fs::remove_dir_all(&left).expect("target can be written");
    }
    let (_, scene) = ENDLESS_SCENES
        .split_once("[scene.endless]\nprotocol = \"limits\"")
        .expect("it is the first");
    let (scene, _) = scene.split_once("[scene").expect("another follows");
    let folder = build_protocol_deck(&name, &idle, scene);
    let file = folder.join("1.html");
    let page = fs::read_to_string(&file).expect("it was built");
    let (before, rest) = page.split_once("id=\"scene\">").expect("it plays");
    let (built, after) = rest.split_once("</script>").expect("its scene ends");
    let built: serde_json::Value = serde_json::from_str(built).expect("it is JSON");
    let endless = &reference_runs::endless_scenes()["endless"];
    let scene = WireScene::new(endless, SceneMode::Playing).expect("it plays");
    let mut scene = to_non_empty_fields(&scene);
    scene.insert("pictures".into(), built["pictures"].clone());
    let page = format!(
        "{before}id=\"scene\">{}</script>{after}",
        embed::to_script_safe_json(&scene)
    );
    fs::write(&file, page).expect("target can be written");
    folder
}

/// The values of all actors if the first client and the first two workers show these, and no other
/// actor has done anything.
fn expected_register_values(asked: &str, log: &str, share: &str) -> Vec<String> {
    let clients = [asked, "–", "–", "–", "–"];
    let workers = [log, share, log, share, "–", "–"];
    [&clients[..], &workers[..]]
        .concat()
        .into_iter()
        .map(String::from)
        .collect()
}

/// A value that cannot be computed is shown as a dash, a run that cannot continue stops, and an
/// endless run is cut. The page explains this and keeps working.
pub async fn failing_or_endless_run_stops_with_a_message(browser: &mut Browser) {
    let folder = build_endless_deck(browser);
    let shown = "[...document.querySelectorAll('[data-register]')]\
        .map((value) => value.textContent.trim())";
    browser.open(&file_url(&folder, "overview.html")).await;
    let drawn = "document.querySelector('.stage').textContent.includes('–') || \
                 document.querySelector('.stage').textContent";
    assert_eq!(browser.eval(drawn).await, json!(true));
    open_second_slide(browser, &folder, "").await;
    let drawn = browser.eval(shown).await;
    assert_eq!(
        drawn,
        json!(expected_register_values("–", "–", "–")),
        "as it was drawn"
    );
    assert_eq!(browser.text_content(".judged").await, "—");
    click_actor(browser, "client 1").await;
    choose_menu_item(browser, "greet").await;
    seek_to_end(browser).await;
    assert_eq!(
        browser.eval(shown).await,
        json!(expected_register_values("9", "1 of 1", "–"))
    );
    click_menu_item(browser, "undo").await;
    assert_eq!(browser.eval(shown).await, drawn, "as the page draws it");
    let turns = "Stopped here: worker 1 acted 100 times in the same instant and would never stop.";
    let divides = "Stopped here: worker 1 cannot continue: division by zero.";
    let runs = [
        ("1d0-4", turns),
        ("1d0-1", divides),
        (
            "1d0-7",
            "Stopped here: worker 1 cannot continue: there is nobody to send it to.",
        ),
        ("1d0-8", "From here on, the same steps would only repeat."),
        (
            "1r7",
            "Stopped here: worker 3 acted 100 times in the same instant and would never stop.",
        ),
        // These two take longer than all the others together.
        (
            "1d0-5",
            "A slide simulates at most 600 s, so the run stops here.",
        ),
        (
            "1d0-6",
            "A slide simulates at most 5000 events, so the run stops here.",
        ),
    ];
    for &(run, end) in &runs[..runs.len() - quick_or_full(2, 0)] {
        open_second_slide(browser, &folder, &format!("#run=0/{run}/999999")).await;
        let says = format!("document.querySelector('{STATUS}').textContent.includes(\"{end}\")");
        browser.wait_for(&says).await;
        let steps = "[...document.querySelectorAll('.story li')].at(-1).textContent";
        assert_eq!(browser.eval(steps).await, json!(end), "{run}");
        // After a run that returned to an earlier state, actors can still be clicked.
        let n_clicks = if run == "1d0-8" { 6 } else { 0 };
        let clicks = browser
            .eval("document.querySelectorAll('[data-click]').length")
            .await;
        assert_eq!(clicks, json!(n_clicks), "{run}");
        click_menu_item(browser, "back").await;
        browser.wait_for(&format!("!({says})")).await;
        click_menu_item(browser, "undo").await;
        browser
            .wait_for(&format!(
                "{}.dataset.click === 'menu'",
                actor_element_script("client 1")
            ))
            .await;
    }
}

/// Nine clients, and nine replicas that keep sending everything to each other for ever.
const STORM: &str = "\
role client outside
    sent = no or yes
    action ask by hand
        when sent = no
        sent = yes
        send request(number(self)) to replicas
        say \"{self} asks.\"
role replica
    heard = 0  \"heard\"
    on request(v) from c
        heard = heard + 1
        send gossip(v) to replicas
        say \"{self} tells everybody of {v}.\"
    on gossip(v) from r
        heard = heard + 1
        send gossip(v) to replicas
        say \"{self} tells everybody of {v} again.\"
";

/// Goes to the end, and counts how often the page could do something else in the meantime.
const COUNT_EVENT_LOOP_TURNS: &str = "new Promise((done) => { let turns = 0; const status = \
    document.querySelector('[role=status]'); const turn = () => { turns += 1; \
    if (status.textContent.endsWith('at most 5000 events, so the run stops here.')) done(turns); \
    else setTimeout(turn); }; setTimeout(turn); TO_END; })";

/// Goes to the step before the ending, where many messages are in transit.
const SEEK_LATE: &str = "((time) => { time.value = time.max - 1; time.dispatchEvent(new Event('input')); \
    })(document.querySelector('[data-do=scrubber]'))";

async fn start_storm(browser: &mut Browser, folder: &std::path::Path) {
    open_second_slide(browser, folder, "").await;
    for number in 1..=9 {
        click_actor(browser, &format!("client {number}")).await;
    }
}

/// A page stays responsive with huge numbers of messages, because it simulates, draws and describes
/// only a part at a time.
pub async fn page_stays_responsive_in_a_message_storm(browser: &mut Browser) {
    let folder = build_protocol_deck(
        "storm",
        STORM,
        "cast = { client = 9, replica = 9 }\ndrive = \"auto\"\n",
    );
    start_storm(browser, &folder).await;
    let moving = "Number(document.querySelector('.stage').dataset.moving)";
    let to_end = COUNT_EVENT_LOOP_TURNS.replace("TO_END", SEEK_TO_END);
    browser.eval(&to_end).await;
    browser.eval(SEEK_LATE).await;
    browser.wait_for(&format!("{moving} > 300")).await;
    let seen = format!(
        "[document.querySelectorAll('[data-message]').length, \
         document.querySelector('{STATUS}').textContent]"
    );
    let seen = browser.eval(&seen).await;
    assert_eq!(seen[0], json!(150), "more than anybody can see");
    let says = seen[1].as_str().unwrap_or_default();
    assert!(
        says.ends_with(" messages are in transit; the picture shows 150."),
        "{says}"
    );
    // A seek makes the page simulate the rest of the run, which a slow test would not see.
    browser.open("about:blank").await;
    start_storm(browser, &folder).await;
    let turns = browser.eval(&to_end).await;
    assert!(turns.as_u64() > Some(3), "the page was awake {turns} times");
    let steps = browser
        .eval("document.querySelectorAll('.story li').length")
        .await;
    assert!(steps.as_u64() <= Some(400), "{steps} steps");
    assert!(
        browser
            .text_content(".story li")
            .await
            .contains("earlier steps are not shown.")
    );
    click_menu_item(browser, "back").await;
    click_actor(browser, "client 1").await;
    click_menu_item(browser, "undo").await;
    browser
        .send_cdp_command("HeapProfiler.collectGarbage", json!({}))
        .await;
    let heap = browser
        .send_cdp_command("Runtime.getHeapUsage", json!({}))
        .await;
    assert!(heap["usedSize"].as_f64() < Some(150e6), "{heap}");
}

/// A link only does what a reader could do on that slide, and the page says if the link contains
/// more. `tests/player/compare.mjs` tries each kind of click without a browser.
pub async fn links_cannot_contain_forbidden_clicks(browser: &mut Browser) {
    let refused = "This link includes actions that this slide does not allow. They were skipped.";
    open_slide(browser, 5, "").await;
    let opening = browser.eval(PICTURE_STATE).await;
    for (run, expected) in [("0d0-0", ""), ("0k0.0k1.0k2.0r2.0d2-0", refused)] {
        browser.go_to_fragment(&format!("#run=0/{run}/5")).await;
        assert_eq!(browser.text_content(".notice").await, expected);
    }
    assert_eq!(browser.eval(PICTURE_STATE).await, opening);
}
