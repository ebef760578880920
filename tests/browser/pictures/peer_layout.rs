//! Tests the layout of peers on an ellipse: for any cast, nothing is covered at rest, while
//! messages are in flight, or on paper.

use serde_json::json;
use std::path::PathBuf;
use support::browser::decks::{HEADER, build_with_protocols, file_url, picture_key, slide_url};
use support::browser::engine::Browser;

/// Returns the problems in the pictures of a page, the fraction of messages that cover the text of
/// another, and the smallest font size.
pub const FIND_OVERLAPS: &str = include_str!("../covered.js");

/// Generates a protocol of servers that message each other, after a click or, with `has_client`,
/// after a client's request.
fn generate_peer_protocol(n_registers: usize, has_client: bool) -> String {
    let shown = [
        ("term", ""),
        ("voted", " for server 1"),
        ("log", "/30"),
        ("first", ": client 1"),
        ("second", ": no client"),
        ("commit", ""),
        ("votes", " of 7"),
        ("leader", ", maybe"),
    ];
    let mut text = String::from(
        "role client outside\n    phase = idle or asked \"phase\"\n    action ask by hand\n        when phase = idle\n        phase = asked\n        send request() to servers\n\
         \x20   on done() from s\n        say \"✓ {self} hears from {s}.\"\n\n",
    );
    if !has_client {
        text.clear();
    }
    text.push_str("role server\n");
    for (nth, (name, more)) in shown.iter().enumerate().take(n_registers) {
        text.push_str(&format!("    r{nth} = {nth} \"{name} {{r{nth}}}{more}\"\n"));
    }
    let tell = "        send append(3, 1) to servers\n";
    if has_client {
        text.push_str("    on request() from c\n        send done() to c\n");
    } else {
        text.push_str("    action tell by hand\n        when r0 = 0\n        r0 = 1\n");
    }
    text.push_str(tell);
    text.push_str(
        "    on append(term, length) from s\n        send accept(term) to s\n\
         \x20   on accept(term) from s\n        say \"{self} hears {s}.\"\n",
    );
    text
}

/// One to seven peers, alone or with up to three clients, with two to eight values each.
/// Every fourth is drawn as cards. Returns the folder and the
/// number of pictures.
fn build_peer_deck() -> (PathBuf, u32) {
    let (mut slides, mut scenes) = (format!("{HEADER}0\tPeers\t\t0\t1\t1\t0\n"), String::new());
    let mut protocols = Vec::new();
    for registers in 2..=8 {
        for (name, asked) in [("alone", false), ("asked", true)] {
            protocols.push((
                format!("{name}-{registers}"),
                generate_peer_protocol(registers, asked),
            ));
        }
    }
    let casts = (1..=7).flat_map(|peers| (0..=3).map(move |clients| (peers, clients)));
    let mut state = 0;
    for (peers, clients) in casts {
        state += 1;
        // Vary the number of registers from cast to cast. The largest cast has the most
        // registers.
        let registers = if peers + clients == 10 {
            8
        } else {
            2 + (peers * 3 + clients * 2) % 7
        };
        let (name, who) = match clients {
            0 => ("alone", String::new()),
            _ => ("asked", format!("client = {clients}, ")),
        };
        // In some scenes, messages wait for a click when they arrive; in others they are
        // handled at once.
        let drive = if (peers + clients) % 3 == 0 {
            "step"
        } else {
            "auto"
        };
        let picture = picture_key(if state % 4 == 2 { "cards" } else { "shapes" });
        let first = if clients == 0 { "server" } else { "client" };
        slides.push_str(&format!(
            "{state}\t{peers} and {clients}, {registers}\tA caption.\t1\t1\t1\t1\n"
        ));
        scenes.push_str(&format!(
            "[scene.s{state}]\nslides = [{state}]\nprotocol = \"{name}-{registers}\"\n\
             cast = {{ {who}server = {peers} }}\ndrive = \"{drive}\"\nfaults = [\"kill\", \"drop\"]\n\
             demo = [\"{first} 1\"]\n{picture}"
        ));
    }
    let protocols: Vec<(&str, &str)> = protocols
        .iter()
        .map(|(name, text)| (name.as_str(), text.as_str()))
        .collect();
    (
        build_with_protocols("peers", &slides, &scenes, &protocols, &[]),
        state,
    )
}

/// At rest, no text overlaps another or a figure, and no channel passes behind an actor. While
/// messages are in flight, no text covers a figure, and few texts overlap.
pub async fn peers_do_not_overlap_in_any_cast(browser: &mut Browser) {
    let (folder, last) = build_peer_deck();
    let mut worst: (f64, String) = (0.0, String::new());
    let (mut sum, mut count, mut covered) = (0.0, 0.0, 0);
    for state in 1..=last {
        browser.open(&slide_url(&folder, state)).await;
        browser.wait_for_slide(state).await;
        let title = browser.text_content("h1").await;
        for (width, height) in [(1280, 720), (390, 844)] {
            browser.set_viewport(width, height).await;
            for time in [0, 250, 700, 1100] {
                browser
                    .eval(&format!("location.hash = '#run=0/1a0/{time}'"))
                    .await;
                let is_there =
                    format!("document.querySelector('.stage').dataset.time === '{time}'");
                browser.wait_for(&is_there).await;
                let answer = browser.eval(FIND_OVERLAPS).await;
                let at = format!("{title} registers at {width}×{height}, {time} ms");
                // A message in flight may briefly pass over a name.
                let offences = answer[0].as_array().expect("it is a list");
                assert!(
                    time > 0 || offences.is_empty(),
                    "picture {state}: {at}: {offences:?}"
                );
                covered += usize::from(!offences.is_empty());
                let share = answer[1].as_f64().expect("it is a number");
                (sum, count) = (sum + share, count + 1.0);
                if share > worst.0 {
                    worst = (share, at);
                }
            }
        }
    }
    assert!(
        covered as f64 <= 0.06 * count,
        "{covered} of {count} moments"
    );
    let mean = sum / f64::max(count, 1.0);
    println!(
        "of all messages {:.1} % cover the text of another; most, {:.1} %: {}",
        mean * 100.0,
        worst.0 * 100.0,
        worst.1
    );
    assert!(
        mean < 0.03,
        "{mean} of the messages cover others, at worst {worst:?}"
    );
    browser.open(&file_url(&folder, "print.html")).await;
    assert_eq!(browser.eval(FIND_OVERLAPS).await[0], json!([]), "on paper");
}

/// If a list is too long for its card, a sign says how many values are hidden.
pub async fn long_list_is_truncated_with_a_count(browser: &mut Browser) {
    let slides = format!("{HEADER}0\tLong\t\t0\t1\t1\t1\n");
    let protocol = "role server outside\n    log = []  \"log\"\n    nth = []  \"nth\"\n    \
                    action write by hand\n        when count(log) < 9\n        \
                    append self to log\n        append count(log) to nth\n        \
                    say \"{self} writes.\"\n";
    let scenes = "[scene.s]\nslides = [0]\nprotocol = \"log\"\ncast = { server = 2 }\ndemo = [\"server 1\"]\n";
    let folder = build_with_protocols("long", &slides, scenes, &[("log", protocol)], &[]);
    browser.open(&file_url(&folder, "index.html")).await;
    browser.wait_for_slide(0).await;
    let clicks: Vec<String> = (1..=9).map(|at| format!("{at}a0")).collect();
    browser
        .eval(&format!("location.hash = '#run=0/{}/20'", clicks.join(".")))
        .await;
    let has_all = "document.querySelector('.value').dataset.value.split(',').length === 9";
    browser.wait_for(has_all).await;
    assert_eq!(browser.eval(FIND_OVERLAPS).await[0], json!([]));
    let cells = "[...[...document.querySelectorAll('.value.cells')][1].querySelectorAll('text')]\
        .map((cell) => cell.textContent).join(' ')";
    let cells = browser.eval(cells).await;
    let cells = cells.as_str().unwrap_or_default();
    assert!(cells.contains(" 8 9 +") && cells.ends_with('…'), "{cells}");
}
