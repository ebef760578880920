//! One rule for every window, from a laptop zoomed to 400 % to a large screen, upright or not, and
//! for every size of text: the sentence and what it speaks about are visible together.
//!
//! The deck has a slide of each kind, with as much as a slide can hold.

use serde_json::{Value, json};
use std::fs;
use std::path::PathBuf;
use support::browser::decks::{
    HEADER, build_with_settings, file_url, page_file_name, repository_root,
};
use support::browser::engine::Browser;
use support::suite::quick_or_full;

/// Lists what is covered, cut off, out of reach or too small on a page.
const INSPECT_LAYOUT: &str = include_str!("../look.js");
/// Lists what is wrong with the sentence and with the actors that it speaks about.
const INSPECT_SENTENCE: &str = include_str!("../together.js");

/// The windows, in CSS pixels. The quick suite looks at the first ones.
const WINDOWS: [(u32, u32); 22] = [
    // A tablet held upright, a small phone, half a laptop's screen, and a laptop zoomed to 400 %.
    (768, 1024),
    (320, 568),
    (720, 800),
    (320, 256),
    // Phones in both orientations.
    (667, 375),
    (360, 640),
    (375, 667),
    (390, 664),
    (390, 844),
    (844, 390),
    // Other tablets, and laptops zoomed to 150, 200 and 300 %.
    (820, 1180),
    (1180, 820),
    (853, 480),
    (640, 360),
    (427, 267),
    // Projectors, laptops, and large screens.
    (1024, 768),
    (1024, 640),
    (1280, 720),
    (1366, 640),
    (1920, 1080),
    (2560, 1080),
    (3840, 2160),
];

/// A protocol in which clients ask servers.
const ASK: &str = "\
role client
    state = idle or done  \"state\"
    action ask by hand
        when state = idle
        send ask() to servers
        say \"{self} asks.\"
    on answer() from s
        state = done
        say \"{self} has an answer.\"
role server
    asked = 0  \"asked\"
    on ask() from c
        asked = asked + 1
        send answer() to c
        say \"{self} answers.\"
";

/// A protocol with four roles.
const ELEVEN: &str = "\
role client
    asked = no or yes  \"asked\"
    action ask by hand
        when asked = no
        asked = yes
        send request(number(self)) to proposers
role proposer
    request = none  \"request\"
    serial = 0  \"serial\"
    prepared = 0  \"prepared\"
    on request(v) from c
        when request = none
        request = v
        send prepare(number(self)) to acceptors
    on promise(n) from a
        prepared = prepared + 1
role acceptor
    highest = 0  \"highest\"
    on prepare(n) from p
        highest = n
        send promise(n) to p
        send voted(n) to learners
role learner
    votes = 0  \"votes\"
    on voted(n) from a
        votes = votes + 1
";

const SCENES: &str = "\
[scene.ask]
slides = [1]
protocol = \"ask\"
cast = { client = 2, server = 3 }
drive = \"auto\"
story = [
  { say = \"The client asks all servers.\", do = \"client 1\", until = \"server gets ask\" },
  { say = \"Each one answers.\", until = \"rest\" },
]
[scene.eleven]
slides = [2]
protocol = \"eleven\"
cast = { client = 2, proposer = 3, acceptor = 3, learner = 3 }
drive = \"auto\"
budget = { states = 1, orders = 1 }
story = [
  { say = \"The client asks all three proposers at once.\", do = \"client 1\", until = \"proposer gets request\" },
  { say = \"Each of them asks every acceptor for a promise, and the learners hear of every vote that an acceptor has cast.\", until = \"rest\" },
]
[scene.two]
slides = [3]
protocol = \"ask\"
cast = { client = 1, server = 1 }
drive = \"auto\"
story = [{ say = \"The client asks, and the server answers.\", do = \"client 1\", until = \"rest\" }]
";

/// A slide: its headline, its text, and the number of sentences in its story.
type Slide = (&'static str, &'static str, usize);

/// One slide of each kind. The first one is the cover.
const SLIDES: [Slide; 12] = [
    ("", "", 0),
    ("Ask three servers", "Press **→**.", 2),
    (
        "Eleven actors want to agree on one request",
        "Two <span class='client'>clients</span> want different things, three proposers compete \
         for the votes of three acceptors, and learners wait for whatever has been elected.",
        2,
    ),
    ("Two actors", "A short story.", 1),
    (
        "One leader",
        "Any two **majorities** share a server, so no vote is forgotten.",
        0,
    ),
    (
        "Three ways",
        "- A **coordinator** decides.<br>- A **token** goes around.<br>- They vote.",
        0,
    ),
    ("Nine points", "POINTS", 0),
    ("Fifteen rows", "ROWS", 0),
    (
        "A protocol",
        "```protocol<br>role server<br>    on ask() from c<br>        send a() to c<br>```",
        0,
    ),
    (
        "A formula",
        "The load is<br><br>$$\\frac{R + W}{N} \\cdot \\lambda$$",
        0,
    ),
    ("Questions?", "", 0),
    ("The end", "That is all.", 0),
];

/// Builds the deck with a theme in which text has this size.
fn build_screens_deck(text_size: &str) -> PathBuf {
    let name = format!("screens-{text_size}");
    let themes = repository_root()
        .join("target/browser-tests")
        .join(&name)
        .join("templates/theme");
    fs::create_dir_all(&themes).expect("target can be written");
    let theme = fs::read_to_string(repository_root().join("templates/theme/calm.css"))
        .expect("it is there");
    let theme = theme.replace("--text-size: 1;", &format!("--text-size: {text_size};"));
    fs::write(themes.join("calm.css"), theme).expect("target can be written");
    let points =
        "- This point of the lecture takes just a little more than one whole line of text.";
    let rows = (1..=15)
        .map(|nth| format!("<br>| Number {nth} | {nth} |"))
        .collect::<String>();
    let mut slides = HEADER.replace('\n', "\theadline:string\n");
    for (nth, (headline, text, _)) in SLIDES.iter().enumerate() {
        let text = text
            .replace("POINTS", &[points; 9].join("<br>"))
            .replace("ROWS", &format!("| Protocol | Rounds |<br>|---|--:|{rows}"));
        let section = if nth == 0 { "" } else { "Screens" };
        slides.push_str(&format!(
            "{nth}\t{section}\t{text}\t1\t1\t1\t1\t{headline}\n"
        ));
    }
    let settings =
        "title = \"Every kind of slide\"\ndescription = \"As much as a slide can hold.\"\n";
    build_with_settings(
        &name,
        settings,
        &slides,
        SCENES,
        &[("ask", ASK), ("eleven", ELEVEN)],
        &[],
    )
}

/// Returns the smallest letters that a slide may have. The cards of eleven actors leave less than
/// 12 pixels on a phone that is held sideways, or is narrower than their layout.
fn min_font_px(slide: usize, width: u32, height: u32) -> f64 {
    const ELEVEN_ACTORS: usize = 2;
    if slide == ELEVEN_ACTORS && width < 390 {
        9.75
    } else if width > height && height < 400 {
        10.75
    } else {
        11.95
    }
}

/// The problems of the open page.
async fn find_layout_problems(browser: &Browser, min_font_px: f64) -> Vec<String> {
    let requirements = json!({ "fills": {}, "scrolls": "y", "letters": min_font_px });
    let mut problems = Vec::new();
    for script in [
        format!("({INSPECT_LAYOUT})({requirements})"),
        INSPECT_SENTENCE.to_string(),
    ] {
        let found = browser.eval(&script).await;
        let found = found
            .as_array()
            .unwrap_or_else(|| panic!("no answer but {found}"));
        problems.extend(found.iter().filter_map(Value::as_str).map(str::to_string));
    }
    problems
}

/// Goes through all windows with slides of each kind, at rest and during their stories.
pub async fn sentence_and_picture_are_visible_in_every_window(browser: &mut Browser) {
    let mut found = Vec::new();
    for text_size in quick_or_full(&["1"][..], &["1", "0.8", "1.3"]) {
        let folder = build_screens_deck(text_size);
        for (nth, (_, _, beats)) in quick_or_full(&SLIDES[..3], &SLIDES).iter().enumerate() {
            let state = u32::try_from(nth).expect("there are few");
            browser
                .open(&file_url(&folder, &page_file_name(state)))
                .await;
            browser.wait_for_slide(state).await;
            for (width, height) in quick_or_full(&WINDOWS[..5], &WINDOWS) {
                browser.set_viewport(*width, *height).await;
                for beat in 0..=*beats {
                    if *beats > 0 {
                        browser
                            .eval(&format!("(location.hash = 'beat={beat}', true)"))
                            .await;
                        let there =
                            format!("document.querySelector('main').dataset.beat === '{beat}'");
                        browser.wait_for(&there).await;
                    }
                    let at =
                        format!("slide {nth} at {width}×{height}, text {text_size}, beat {beat}");
                    let faults =
                        find_layout_problems(browser, min_font_px(nth, *width, *height)).await;
                    found.extend(faults.into_iter().map(|fault| format!("{at}: {fault}")));
                }
            }
        }
    }
    assert!(
        found.is_empty(),
        "{} faults:\n{}",
        found.len(),
        found.join("\n")
    );
}
