//! Tests callouts in still pictures, and their errors. `browser/pictures/callouts.rs` tests the
//! player's.

use crate::course::lessons::shared_content;
use crate::pictures::colours::make_deck;
use crate::pictures::emphasis::COMMITTEE;
use scene::picture::frames::key_frames::build_key_frames;
use std::path::Path;
use support::command::{run_synod, stdout_and_stderr};
use support::deck::{build_or_panic, page_html, try_build};

/// Returns a scene with more keys, whose sentence has these callouts.
fn committee(keys: &str, callouts: &str) -> String {
    format!(
        "[scene.a]\nprotocol = \"p\"\ncast = {{ chair = 1, member = 3 }}\n\
         drive = \"auto\"\n{keys}\n\
         story = [{{ say = \"Two agree.\", do = \"chair 1\", until = \"rest\", \
         callouts = {{ {callouts} }} }}]\n"
    )
}

/// Returns the pictures of the handout.
pub fn printed_pictures(scenes: &str) -> Vec<String> {
    let site = build_or_panic(&make_deck(COMMITTEE, scenes, ""));
    let html = page_html(&site, "print.html");
    let pictures = html.split("<svg").filter_map(|it| it.split_once("</svg>"));
    let stages = pictures.filter(|(svg, _)| svg.contains("class=\"stage\""));
    stages.map(|(svg, _)| svg.to_string()).collect()
}

#[test]
fn each_callout_is_printed_at_its_moment() {
    let keys = "callouts = { \"chair 1\" = \"will ask\" }";
    let pictures = printed_pictures(&committee(keys, "\"chair 1: votes\" = \"✕ not all\""));
    let [first, last] = &pictures[..] else {
        panic!("{} pictures", pictures.len());
    };
    assert!(first.contains("will ask") && !first.contains("not all"));
    assert!(!last.contains("will ask") && last.contains("✕ not all"));
    assert!(last.contains("callout bad") && !first.contains("callout bad"));
}

#[test]
fn a_callout_on_a_list_points_at_the_entry_that_has_changed() {
    let entry_of = |lesson: &str, scene: &str, beat: usize| {
        let mut scenes = shared_content(lesson).scenes.iter();
        let scene = scenes
            .find(|it| it.parsed.name == scene)
            .expect("it exists");
        let frames = build_key_frames(&scene.picture, scene.play().expect("it plays"));
        frames[beat - 1].overlay.callouts[0].entry
    };
    // Bread is sorted before the eggs, which were there first.
    assert_eq!(entry_of("crdts", "commutative", 3), Some(1));
}

#[test]
fn a_callout_has_only_the_words_of_its_author() {
    let lesson = ["picture", "marker", "--content", "lessons/snapshot"];
    let (svg, _) = stdout_and_stderr(&run_synod(Path::new(env!("SYNOD_ROOT")), &lesson));
    assert!(svg.contains(">✓ stays 3<") && !svg.contains("recorded: stays"));
}

#[test]
fn a_register_can_be_named_by_its_label() {
    let protocol = COMMITTEE.replace("\"votes\"", "\"in favour\"");
    let scene = committee("", "\"chair 1: in favour\" = \"two\"");
    let by_name = scene.replace("in favour", "votes");
    let [by_label, by_name] = [scene, by_name].map(|it| {
        let site = build_or_panic(&make_deck(&protocol, &it, ""));
        page_html(&site, "print.html").to_string()
    });
    assert!(by_label.contains(">two</text>") && by_label == by_name);
}

#[test]
fn a_static_scene_has_its_callouts_as_text() {
    let scene = "[scene.a]\ncast = { member = 2 }\ncallouts = { member = \"<b>both</b>\" }\n";
    let site = build_or_panic(&make_deck(COMMITTEE, scene, ""));
    let html = page_html(&site, "index.html");
    assert!(html.contains("&lt;b&gt;both") && !html.contains("<b>both"));
}

#[test]
fn a_name_from_the_picture_is_answered_with_the_one_to_write() {
    let deck = "[role.node]\nnames = [\"Ada\", \"Bernd\"]\n[role.replica]\nname = \"remote copy\"";
    for (target, remedy) in [
        ("R3", "refer to R3 as `replica 3`"),
        ("R1", "write `reader 1` or `replica 1`"),
        ("R", "refer to R as `reader 1`"),
        ("Ada", "refer to Ada as `node 1`"),
        ("\"remote copy\"", "refer to remote copy as `replica`"),
        ("B", "refer to B as `node 2`"),
        ("Oslo", "refer to Oslo as `replica 2`"),
    ] {
        let scene = format!(
            "[scene.a]\ncast = {{ reader = 1, replica = 3, node = 2 }}\n\
             names = {{ \"replica 2\" = \"Oslo\" }}\ncallouts = {{ {target} = \"a\" }}\n"
        );
        let (_, messages) = try_build(&make_deck(COMMITTEE, &scene, deck));
        assert!(messages.contains(remedy), "{messages}");
    }
}

#[test]
fn wrong_callouts_say_what_to_do() {
    let long = format!("member = \"{}\"", "x".repeat(33));
    let four = "chair = \"a\", \"member 1\" = \"b\", \"member 2\" = \"c\", \"member 3\" = \"d\"";
    for (keys, callouts, message, remedy) in [
        ("", "\"membr 1\" = \"a\"", "`membr 1`", "`member 1`"),
        ("", "\"member 1: rond\" = \"a\"", "`rond`", "`round`"),
        ("", "\"member 1: round[0]\" = \"a\"", "entry", "from 1"),
        ("", "member = \" \"", "is empty", "remove"),
        ("", &long, "33 characters", "shorten"),
        ("", four, "3 callouts", "remove one"),
        (
            "hide = [\"member\"]",
            "member = \"a\"",
            "is hidden",
            "`hide`",
        ),
        (
            "show = [\"votes\"]",
            "\"member 1: round\" = \"a\"",
            "does not show",
            "write `member 1`",
        ),
    ] {
        let (site, messages) = try_build(&make_deck(COMMITTEE, &committee(keys, callouts), ""));
        assert!(site.is_none(), "{callouts} builds");
        let is_helpful = messages.contains(message) && messages.contains(remedy);
        assert!(is_helpful, "{messages}");
    }
}
