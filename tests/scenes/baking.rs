//! Which scenes are baked, and what their films say. `tests/course/baked_runs.rs` compares the runs
//! with those of the simulator.

use serde_json::Value;
use std::collections::BTreeSet;
use support::deck::{build_or_panic, make_inputs, page_html};
use synod::site::{Inputs, Site};

const PROTOCOL: &str = r#"
role client outside
    asked = no or yes
    served = no or yes  "served"
    action ask by hand
        when asked = no
        asked = yes
        send request() to servers
        say "{self} asks."
    on reply()
        served = yes
        say "{self} is served."

role server
    heard = 0  "heard"
    on request() from client
        heard = heard + 1
        send reply() to client
        say "{self} has heard {heard}."
"#;

const SCENE: &str = "protocol = \"count\"\ncast = { client = 1, server = 3 }\ndrive = \"auto\"\n";

fn make_deck(scene: &str, protocol: &str) -> Inputs {
    let table = b"state\ttitle\tscene\n0\tA deck\t\n1\tA slide\tone\n";
    let mut inputs = make_inputs(table, &format!("[scene.one]\n{scene}"));
    let files = &mut inputs.content.files;
    files.insert("deck.toml".into(), b"bake = true\n".into());
    files.insert("protocols/count.protocol".into(), protocol.into());
    inputs
}

fn text_between<'a>(html: &'a str, start: &str, end: &str) -> Option<&'a str> {
    Some(html.split_once(start)?.1.split_once(end)?.0)
}

/// The name of the only slide with a scene.
const PAGE: &str = "1.html";

fn read_film(site: &Site) -> Option<Value> {
    let html = page_html(site, PAGE);
    let json = text_between(&html, "id=\"film\">", "</script>")?;
    Some(serde_json::from_str(json).expect("it is JSON"))
}

/// Returns what the slide says during each run of the reader's, without repeats.
fn list_narrations(site: &Site) -> Vec<Vec<String>> {
    let html = page_html(site, PAGE);
    let list = text_between(&html, "<template id=\"sentences\"><p>", "</p></template>");
    let sentences = Vec::from_iter(list.expect("it is baked").split("</p><p>"));
    let film = read_film(site).expect("it is baked");
    let number = |value: &Value| value.as_u64().expect("it is an index") as usize;

    let mut narrations = Vec::new();
    for run in film["runs"].as_array().expect("it has runs") {
        let mut said = Vec::new();
        for shot in run["shots"].as_array().expect("it has shots") {
            let line = &film["lines"][number(&shot[4])];
            let sentence = line.get("sentence").map(|index| sentences[number(index)]);
            let note = line["note"].as_str().map(|note| format!(" ({note})"));
            said.extend(sentence.map(|text| text.to_string() + &note.unwrap_or_default()));
        }
        said.dedup();
        narrations.extend((!said.is_empty()).then_some(said));
    }
    narrations
}

#[test]
fn only_a_deck_with_the_key_is_baked_and_gets_a_single_file() {
    let mut inputs = make_deck(SCENE, PROTOCOL);
    let baked = build_or_panic(&inputs);
    assert!(read_film(&baked).is_some());
    assert!(!page_html(&baked, PAGE).contains("id=\"scene\""));
    let single = page_html(&baked, "deck.html");
    assert!(single.contains("id=\\\"scene\\\"") && !single.contains("id=\\\"film\\\""));
    assert_eq!(baked.files, build_or_panic(&inputs).files);

    inputs.content.files.insert("deck.toml".into(), Vec::new());
    let simulated = build_or_panic(&inputs);
    assert!(read_film(&simulated).is_none() && !simulated.files.contains_key("deck.html"));
    assert_eq!(simulated.simulated_scenes, []);
    assert_eq!(simulated.n_slides_to_bake, None);
}

#[test]
fn a_baked_page_names_its_seeds_and_explains_its_data() {
    let site = build_or_panic(&make_deck(&format!("{SCENE}seeds = [7, 42]"), PROTOCOL));
    let film = read_film(&site).expect("it is baked");
    assert_eq!(film["seeds"], serde_json::json!([7, 42]));
    assert!(page_html(&site, PAGE).contains("<!-- The JSON below has the baked runs"));
}

#[test]
fn a_story_without_a_protocol_is_baked() {
    let scene = "cast = { shop = 1, bank = 1 }\n\
        story = [{ say = \"The shop asks.\", do = \"shop > bank: pay\" }]";
    let film = read_film(&build_or_panic(&make_deck(scene, PROTOCOL))).expect("it is baked");
    let runs = film["runs"].as_array().expect("it has runs");
    assert_eq!(runs.last().expect("the story")["steps"][0]["beat"], 1);
}

#[test]
fn a_reply_is_told_once_and_every_run_has_an_ending() {
    let narrations = list_narrations(&build_or_panic(&make_deck(SCENE, PROTOCOL)));
    assert!(!narrations.is_empty());
    for said in narrations {
        let (ending, before) = said.split_last().expect("it says something");
        assert_eq!(before[0], "Client asks.");
        let replies = before.iter().filter(|sentence| sentence.contains("served"));
        assert_eq!(replies.count(), 1, "{said:?}");
        assert_eq!(ending, "Client is served. (Nothing more happens.)");
    }
}

#[test]
fn a_second_click_can_come_while_messages_fly_or_at_rest() {
    let scene = SCENE.replace("client = 1, server = 3", "client = 2, server = 1");
    let film = read_film(&build_or_panic(&make_deck(&scene, PROTOCOL))).expect("it is baked");
    let runs = film["runs"].as_array().expect("it has runs");
    let first = runs
        .iter()
        .find(|run| run["link"] == "0/1a0")
        .expect("client 1 is clicked");
    let end_ms = first["steps"]
        .as_array()
        .and_then(|steps| steps.last()?["end"].as_u64());

    let exits = first["exits"].as_array().expect("it has exits");
    let are_at_rest = exits.iter().map(|exit| exit["at"].as_u64() >= end_ms);
    assert_eq!(
        BTreeSet::from_iter(are_at_rest),
        BTreeSet::from([false, true])
    );
}

#[test]
fn a_second_click_has_a_moment_shortly_before_each_event() {
    let scene = SCENE.replace("client = 1", "client = 2") + "delays = [600, 3000]\nseeds = [24]";
    let film = read_film(&build_or_panic(&make_deck(&scene, PROTOCOL))).expect("it is baked");
    let mut runs = film["runs"].as_array().expect("it has runs").iter();
    let first = runs
        .find(|run| run["link"] == "0/1a0")
        .expect("it is there");
    let exits = first["exits"].as_array().expect("it has exits").iter();
    let moments = Vec::from_iter(exits.filter_map(|exit| exit["at"].as_u64()));

    for shot in &first["shots"].as_array().expect("it has shots")[1..] {
        let event_ms = shot[0].as_u64().expect("it is a time");
        let is_near = |moment: &u64| (event_ms.saturating_sub(500)..event_ms).contains(moment);
        assert!(moments.iter().any(is_near), "{event_ms}: {moments:?}");
    }
}

#[test]
fn a_scene_that_keeps_the_simulator_is_listed_with_its_reason() {
    let endless = PROTOCOL
        .replace(
            "served = yes\n",
            "served = yes\n        send request() to servers\n",
        )
        .replace("heard = heard + 1", "heard = 1");
    let many_rounds = PROTOCOL.replace(
        "    on reply()\n        served = yes\n",
        "    rounds = 0\n    on reply()\n        rounds = rounds + 1\n        \
         if rounds < 40\n            send request() to servers\n",
    );
    for (scene, protocol, reason) in [
        (
            SCENE.replace("client = 1, server = 3", "client = 2, server = 1"),
            many_rounds.as_str(),
            "its runs have over 2500 events together",
        ),
        (
            format!("{SCENE}faults = [\"kill\"]"),
            PROTOCOL,
            "readers can cause faults",
        ),
        (
            SCENE.replace("client = 1", "client = 4"),
            PROTOCOL,
            "readers can cause more than 200 runs",
        ),
        (
            SCENE.replace("server = 3", "server = 1"),
            endless.as_str(),
            "a run never ends, or has over 300 events",
        ),
    ] {
        let site = build_or_panic(&make_deck(&scene, protocol));
        let listed = site.simulated_scenes.iter();
        let listed = listed.map(|scene| (scene.name.as_str(), scene.reason.to_string()));
        assert_eq!(Vec::from_iter(listed), [("one", reason.to_string())]);
        assert!(page_html(&site, PAGE).contains("id=\"scene\""));
        assert!(!site.files.contains_key("deck.html"), "no slide needs it");
    }
}

#[test]
fn only_a_deck_with_its_own_player_keeps_the_simulator() {
    let page = format!("{{# Mine. #}}{}", include_str!("../../templates/page.html"));
    for (name, text, is_baked) in [
        ("bundles/player.js", "// My own player.", false),
        ("bundles/reader.js", "// My own reader.", true),
        ("page.html", &page, true),
    ] {
        let mut inputs = make_deck(SCENE, PROTOCOL);
        inputs.templates.files.insert(name.into(), text.into());
        let site = build_or_panic(&inputs);
        assert_eq!(read_film(&site).is_some(), is_baked, "{name}");
        let mut reasons = site.simulated_scenes.iter();
        let names_player = reasons.any(|scene| scene.reason.to_string().contains("`player.js`"));
        assert_eq!(names_player, !is_baked, "{name}");
    }
}

#[test]
fn a_guided_story_with_a_crash_is_baked_and_offers_no_click_before_the_crash() {
    let story = r#"guided = true
story = [
  { say = "One asks.", do = "client 1", until = "rest" },
  { say = "A server crashes.", do = "kill server 1" },
  { say = "The other asks.", do = "client 2", until = "rest" },
]"#;
    let scene = SCENE.replace("client = 1", "client = 2") + story;
    let site = build_or_panic(&make_deck(&scene, PROTOCOL));
    // Any run but the opening and the story would begin with a click that leaves the story.
    let film = read_film(&site).expect("it is baked");
    assert_eq!(film["runs"].as_array().map(Vec::len), Some(2));
}

#[test]
fn the_play_sign_starts_nothing_new_once_the_client_is_served() {
    let protocol = format!(
        "{PROTOCOL}\nrole rival\n    tries = 0  \"tries\"\n    action start\n        \
         when tries = 0\n        tries = 1\n"
    );
    let scene = "protocol = \"count\"\ncast = { client = 1, server = 1, rival = 1 }\n";
    let film = read_film(&build_or_panic(&make_deck(scene, &protocol))).expect("it is baked");
    let views = film["views"].as_array().expect("it has views").iter();
    let only_rival = serde_json::json!([2]);
    let mut signs = views.map(|view| &view["signs"]);
    assert!(signs.clone().any(|it| it["ready"] == only_rival));
    assert!(signs.all(|it| it["ready"] != only_rival || it["optional"] == only_rival));
}

/// A phone's smaller shapes have the same text, because the figures are drawn only once.
#[test]
fn spoken_names_are_those_in_the_picture_in_every_layout() {
    let mut inputs = make_deck(&SCENE.replace("server = 3", "server = 5"), PROTOCOL);
    let settings = "bake = true\n[role.server]\nnames = ['Ada', 'Ben', 'Cem', 'Dov', 'Eva']\n";
    let files = &mut inputs.content.files;
    files.insert("deck.toml".into(), settings.into());
    let film = read_film(&build_or_panic(&inputs)).expect("it is baked");
    let film = film.to_string();
    assert!(film.contains("\"Ada, heard 0 (server)\"") && !film.contains("\"A, "));
}
