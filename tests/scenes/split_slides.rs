//! Tests consecutive slides with the same scene.

use support::deck::{make_inputs, page_html, try_build};
use synod::site::{Inputs, Site};

const PROTOCOL: &str = r#"role client
    asked = no or yes
    action ask by hand
        when asked = no
        asked = yes
        send ask() to server
role server
    fruit = blank or apricot  "fruit"
    on ask()
        fruit = apricot
"#;
const SCENE: &str = r#"[scene.ask]
protocol = "ask"
cast = { client = 1, server = 1 }
drive = "auto"
story = [{ say = "It is stored.", do = "client 1", until = "rest", callouts = { server = "at last" } }]
"#;
const SCRIPTED: &str = r#"[scene.ask]
cast = { client = 1, server = 1 }
story = [{ say = "It is stored.", do = ["client > server: ask", "server: fruit = apricot"] }]
"#;
const SPLIT: &str = "title\tsubtitle\tscene\nA\tOne.\task\nA\tTwo.\task\n";
const WARNING: &str = "has the scene of the slide before it, and starts it again";

fn guided() -> String {
    format!("{SCENE}guided = true\n")
}

fn make_deck(table: &str, scenes: &str) -> Inputs {
    let mut inputs = make_inputs(table.as_bytes(), scenes);
    (inputs.content.files).insert("protocols/ask.protocol".into(), PROTOCOL.into());
    inputs
}

fn build(inputs: &Inputs) -> (Site, String) {
    let (site, messages) = try_build(inputs);
    (site.unwrap_or_else(|| panic!("{messages}")), messages)
}

fn slide_html(site: &Site, index: usize) -> String {
    page_html(site, &site.slides[index].page)
}

/// Whether a slide has the picture at the end of the story, and not the story itself.
fn shows_ending(site: &Site, index: usize) -> bool {
    let html = slide_html(site, index);
    !html.contains("It is stored.") && html.contains(">apricot<") && !html.contains(">blank<")
}

fn plays(site: &Site, index: usize) -> bool {
    slide_html(site, index).contains("It is stored.")
}

#[test]
fn a_copied_row_shows_how_a_story_that_readers_only_follow_has_ended() {
    let thirds = format!("{SPLIT}A\tThree.\task\n");
    for scenes in [guided().as_str(), SCRIPTED] {
        let (site, messages) = build(&make_deck(&thirds, scenes));
        assert_eq!(messages, "");
        assert!(plays(&site, 0) && shows_ending(&site, 1) && shows_ending(&site, 2));
    }
}

#[test]
fn the_second_half_keeps_the_callouts_and_drops_the_answered_question() {
    let table = "title\tquestion\tsubtitle\tscene\nA\tWhich fruit?\tOne.\task\nA\tWhich fruit?\tTwo.\task\n";
    let html = slide_html(&build(&make_deck(table, &guided())).0, 1);
    assert!(html.contains(">at last<") && !html.contains("Which fruit?"));
}

#[test]
fn the_second_half_goes_on_in_a_baked_deck_and_in_one_without_stories() {
    for setting in ["bake = true", "stories = false"] {
        let mut inputs = make_deck(SPLIT, &guided());
        (inputs.content.files).insert("deck.toml".into(), setting.into());
        assert!(shows_ending(&build(&inputs).0, 1), "{setting}");
    }
}

#[test]
fn the_second_half_does_not_wait_for_a_player_to_draw_its_timelines() {
    let (site, _) = build(&make_deck(SPLIT, &(guided() + "picture = 'lines'\n")));
    assert!(slide_html(&site, 1).contains("class=\"history drawn wide\""));
}

#[test]
fn a_scene_that_may_be_repeated_on_purpose_starts_again_with_a_warning() {
    let asks_anew = "title\tquestion\tsubtitle\tscene\nA\t\tOne.\task\nA\tWhy?\tTwo.\task\n";
    for inputs in [make_deck(SPLIT, SCENE), make_deck(asks_anew, &guided())] {
        let (site, messages) = build(&inputs);
        assert!(plays(&site, 1));
        assert!(messages.contains(WARNING), "{messages}");
    }
}

#[test]
fn the_column_rewind_decides_for_a_repeated_scene_only() {
    let table = |flag| {
        format!("title\tsubtitle\tscene\trewind\nA\tOne.\task\t{flag}\nA\tTwo.\task\t{flag}\n")
    };
    let (site, messages) = build(&make_deck(&table(0), SCENE));
    assert!(messages.is_empty() && plays(&site, 0) && shows_ending(&site, 1));

    let (site, messages) = build(&make_deck(&table(1), &guided()));
    assert!(messages.is_empty() && plays(&site, 1));
}

#[test]
fn a_story_plays_if_the_slide_before_has_not_told_it() {
    for (rows, index) in [
        ("\t\task\t\nA\tAfter the cover.\task\t\n", 1),
        ("A\tText.\t\t\nA\tHidden.\task\t1\nA\tTwo.\task\t\n", 1),
        ("A\tOne.\task\t\nA\tText.\t\t\nA\tTwo.\task\t\n", 2),
    ] {
        let table = format!("title\tsubtitle\tscene\thidden\n{rows}");
        let (site, messages) = build(&make_deck(&table, &guided()));
        assert!(
            !messages.contains(WARNING) && plays(&site, index),
            "{rows}{messages}"
        );
    }
}

#[test]
fn a_scene_plays_on_all_the_slides_that_it_lists() {
    let table = "state\ttitle\tsubtitle\n1\tA\tOne.\n2\tA\tTwo.\n";
    let (site, messages) = build(&make_deck(table, &(guided() + "slides = [1, 2]\n")));
    assert!(messages.is_empty() && plays(&site, 0) && plays(&site, 1));
}
