//! Leaves lines of a protocol out, and renames and deletes protocols, through the requests of the
//! editor.

use crate::editor::cells::{read_all, read_slide, refuse, save};
use crate::editor::requests::{first_problem, make_workspace, respond};
use editor::Workspace;
use serde_json::{Value, json};

const FILE: &str = "protocols/store.protocol";
const STORE: &str = include_str!("../kept/rules/content/protocols/store.protocol");
const SCENES: &str = include_str!("../kept/rules/content/scenes.toml");
const SLIDES: &str = include_str!("../kept/rules/content/slides.tsv");

fn open_deck(protocol: &str) -> Workspace {
    make_workspace(&[
        ("deck.toml", "title = \"A\"\n"),
        ("slides.tsv", SLIDES),
        ("scenes.toml", SCENES),
        (FILE, protocol),
    ])
}

fn leave_out_request(page: &Value, part: &str) -> Value {
    let index = STORE.lines().position(|line| line.contains(part));
    json!({ "do": "leave_out", "page": page, "line": index.expect("it has such a line") + 1 })
}

fn search(workspace: &mut Workspace, index: usize) -> Value {
    let slide = read_slide(workspace, index);
    let request = json!({ "do": "violation", "slide": slide["id"], "page": slide["page"] });
    let before = read_all(workspace);
    let outcome = respond(workspace, &request)["outcome"].take();
    assert_eq!(read_all(workspace), before);
    outcome
}

#[test]
fn a_slide_keeps_its_story_and_its_copy_breaks() {
    let mut workspace = open_deck(STORE);
    let before = read_all(&workspace);
    save(
        &mut workspace,
        &leave_out_request(&json!("story.html"), "@newer"),
    );
    let files = read_all(&workspace);
    assert!(files["scenes.toml"].starts_with(SCENES));
    assert!(files["slides.tsv"].contains("Without `when version > held`"));

    assert_eq!(search(&mut workspace, 1)["is"], "unbroken");
    let outcome = search(&mut workspace, 2);
    assert_eq!(outcome["is"], "broken", "{outcome}");
    expect_test::expect!["replica 1 had held 2 and now has held 1."]
        .assert_eq(outcome["what"].as_str().unwrap_or_default());

    save(&mut workspace, &json!({ "do": "undo" }));
    assert_eq!(read_all(&workspace), before);
}

#[test]
fn a_line_without_a_label_gets_one() {
    let mut workspace = open_deck(STORE);
    save(
        &mut workspace,
        &leave_out_request(&json!("story.html"), "send stale"),
    );
    assert!(read_all(&workspace)[FILE].contains("to writer  @send-stale\n"));
    let outcome = search(&mut workspace, 2);
    assert_eq!(outcome["is_complete"], true, "{outcome}");
}

#[test]
fn a_protocol_without_claims_cannot_break() {
    let mut workspace = open_deck(&STORE.replace("never decreases replica.held\n", ""));
    assert_eq!(search(&mut workspace, 1)["is"], "no_claims");
}

#[test]
fn only_lines_that_do_something_can_be_left_out() {
    let mut workspace = open_deck(STORE);
    for (part, expected) in [
        ("limit writes", "a line of a rule"),
        ("latest = 0", "only its word `durable`"),
        ("refuses version", "only says what happens"),
    ] {
        let response = refuse(
            &mut workspace,
            &leave_out_request(&json!("story.html"), part),
        );
        assert!(first_problem(&response).contains(expected), "{response}");
    }
    refuse(
        &mut workspace,
        &json!({ "do": "leave_out", "page": "story.html", "line": 999 }),
    );
}

#[test]
fn a_renamed_protocol_keeps_its_scenes_and_pages() {
    let mut workspace = open_deck(STORE);
    let rename = |name| json!({ "do": "rename_protocol", "protocol": "store", "name": name });
    refuse(&mut workspace, &rename(" "));
    save(&mut workspace, &rename("Two copies"));
    let files = read_all(&workspace);
    assert_eq!(files["protocols/two-copies.protocol"], STORE);
    assert!(!files.contains_key(FILE));
    assert_eq!(
        files["scenes.toml"],
        SCENES.replace("\"store\"", "\"two-copies\"")
    );
    assert_eq!(files["slides.tsv"], SLIDES);
}

#[test]
fn a_deleted_protocol_leaves_the_texts_of_its_slides() {
    let mut workspace = open_deck(STORE);
    let before = read_all(&workspace);
    save(
        &mut workspace,
        &json!({ "do": "delete_protocol", "protocol": "store" }),
    );
    let files = read_all(&workspace);
    assert!(!files.contains_key(FILE));
    assert!(!files["scenes.toml"].contains("[scene."));
    assert!(files["slides.tsv"].contains("Two writes overtake each other."));

    save(&mut workspace, &json!({ "do": "undo" }));
    assert_eq!(read_all(&workspace), before);
}
