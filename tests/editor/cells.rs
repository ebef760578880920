//! Edits the cells of slides as the editor does while somebody types, and undoes that.

use crate::editor::requests::{first_problem, make_workspace, respond, sample_files};
use editor::Workspace;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// Returns the texts of all files.
pub fn read_all(workspace: &Workspace) -> BTreeMap<String, String> {
    let files = workspace.inputs().content.files.iter();
    files
        .map(|(name, bytes)| (name.clone(), String::from_utf8_lossy(bytes).into_owned()))
        .collect()
}

/// Returns the entry of the outline for the slide at this index.
pub fn read_slide(workspace: &mut Workspace, index: usize) -> Value {
    respond(workspace, &json!({ "do": "outline" }))["outline"]["slides"][index].take()
}

/// Sends a request that has to succeed.
#[track_caller]
pub fn save(workspace: &mut Workspace, request: &Value) -> Value {
    let response = respond(workspace, request);
    assert!(response["error"].is_null(), "{request}: {response}");
    response
}

/// Sends a request that has to fail, and to change nothing.
#[track_caller]
pub fn refuse(workspace: &mut Workspace, request: &Value) -> Value {
    let before = read_all(workspace);
    let response = respond(workspace, request);
    assert_eq!(response["type"], "error", "{request}: {response}");
    assert_eq!(read_all(workspace), before, "{request}");
    response
}

pub fn set_cell_request(slide: &Value, column: &str, text: &str) -> Value {
    let before = slide["cells"][column].as_str().unwrap_or_default();
    json!({
        "do": "set_cell", "slide": slide["id"], "column": column, "before": before, "text": text,
    })
}

fn workspace_with_table(table: &str) -> Workspace {
    make_workspace(&[("deck.toml", "title = \"A\"\n"), ("slides.tsv", table)])
}

/// Replaces a text in the table, as another program does.
fn change_table(workspace: &mut Workspace, old: &str, new: &str) {
    let table = read_all(workspace)["slides.tsv"].replacen(old, new, 1);
    workspace.update_inputs(|deck| {
        deck.content.files.insert("slides.tsv".into(), table.into());
    });
}

#[test]
fn a_cell_changes_alone_even_on_a_hidden_slide() {
    let table = "title\tsubtitle\thidden\nOne\t\"a\"\t\nTwo\tb\t1\nThree\tc\t\n";
    let mut workspace = workspace_with_table(table);
    let slide = read_slide(&mut workspace, 1);
    assert_eq!(json!([slide["hidden"], slide["page"]]), json!([true, null]));

    let response = save(&mut workspace, &set_cell_request(&slide, "subtitle", "New"));
    assert_eq!(response["outline"]["slides"][1]["cells"]["subtitle"], "New");
    assert_eq!(response["outline"]["slides"][1]["id"], slide["id"]);
    assert_eq!(
        read_all(&workspace)["slides.tsv"],
        table.replace("\tb\t", "\tNew\t")
    );
}

#[test]
fn an_error_in_another_row_stops_no_typing_but_a_new_error_does() {
    let table = "title\tsubtitle\nOne\ta\nTwo\tb\n";
    let mut workspace = workspace_with_table(table);
    let slide = read_slide(&mut workspace, 0);
    change_table(&mut workspace, "\tb", "\t<div>b</div>");

    save(&mut workspace, &set_cell_request(&slide, "title", "First"));
    let broken = set_cell_request(&slide, "subtitle", "[a](nowhere.pdf)");
    let response = refuse(&mut workspace, &broken);
    assert!(first_problem(&response).contains("nowhere"), "{response}");

    let other = read_slide(&mut workspace, 1);
    save(&mut workspace, &set_cell_request(&other, "subtitle", "b"));
    assert_eq!(
        read_all(&workspace)["slides.tsv"],
        table.replace("One", "First")
    );
}

#[test]
fn a_cell_follows_its_slide_and_replaces_nobody_elses_text() {
    let mut workspace = workspace_with_table("title\tsubtitle\nOne\ta\nTwo\tb\n");
    let slide = read_slide(&mut workspace, 1);
    change_table(&mut workspace, "One", "New\t\nOne");
    let request = set_cell_request(&slide, "subtitle", "Mine");
    // The editor repeats a request whose response it has missed.
    for _ in 0..2 {
        save(&mut workspace, &request);
        let expected = "title\tsubtitle\nNew\t\nOne\ta\nTwo\tMine\n";
        assert_eq!(read_all(&workspace)["slides.tsv"], expected);
    }

    change_table(&mut workspace, "Mine", "Theirs");
    let conflict = json!({
        "kind": "conflict", "current": "Theirs", "merged": "Mine", "merged_with_other": "Theirs", "needs_choice": true,
    });
    assert_eq!(refuse(&mut workspace, &request)["error"], conflict);

    change_table(&mut workspace, "Two\tTheirs\n", "");
    let response = refuse(&mut workspace, &request);
    assert!(first_problem(&response).contains("no longer in the deck"));
}

#[test]
fn in_another_language_a_cell_goes_to_the_translation() {
    let mut workspace = make_workspace(&sample_files());
    let mut expected = read_all(&workspace);
    let outline = respond(
        &mut workspace,
        &json!({ "do": "outline", "language": "de" }),
    );
    let slide = &outline["outline"]["slides"][1];
    assert_eq!(slide["cells"]["subtitle"], "Eine Zeile");
    let in_german = |column, text| {
        let mut request = set_cell_request(slide, column, text);
        request["language"] = "de".into();
        request
    };

    let response = save(&mut workspace, &in_german("subtitle", "Ein Satz"));
    let cells = &response["outline"]["slides"][1]["cells"];
    assert_eq!(cells["subtitle"], "Ein Satz");
    let translation = expected["translations/de.tsv"].replace("Eine Zeile", "Ein Satz");
    expected.insert("translations/de.tsv".into(), translation);
    assert_eq!(read_all(&workspace), expected);

    let response = refuse(&mut workspace, &in_german("more", "Mehr"));
    assert!(first_problem(&response).contains("no original"));
}

#[test]
fn edits_of_one_group_are_undone_together_unless_another_came_between() {
    let mut workspace = workspace_with_table("title\tsubtitle\nOne\ta\n");
    let mut versions = vec![read_all(&workspace)];
    let steps = [
        (Some("x"), vec!["ab", "abc"]),
        (Some("y"), vec!["abcd"]),
        (Some("x"), vec!["abcde", "abcdef"]),
        (None, vec!["1"]),
        (None, vec!["12"]),
    ];
    for (group, texts) in steps {
        for text in texts {
            let mut request = set_cell_request(&read_slide(&mut workspace, 0), "subtitle", text);
            request["group"] = json!(group);
            save(&mut workspace, &request);
        }
        versions.push(read_all(&workspace));
    }

    let undos = (0..5).rev().map(|version| ("undo", version));
    for (way, version) in undos.chain((1..=5).map(|version| ("redo", version))) {
        let outline = save(&mut workspace, &json!({ "do": way }))["outline"].take();
        assert_eq!(read_all(&workspace), versions[version], "{way}");
        let text = ["a", "abc", "abcd", "abcdef", "1", "12"][version];
        assert_eq!(outline["slides"][0]["cells"]["subtitle"], text);
        let offered = ["undo", "redo"].map(|way| outline["history"][way].is_string());
        assert_eq!(offered, [version > 0, version < 5]);
    }
}

#[test]
fn a_group_spans_files_and_keeps_what_others_have_changed_meanwhile() {
    let table =
        "title\tsubtitle\nOne\ta\nTwo\tA text that lies between the two changes\nThree\tc\n";
    let mut workspace = workspace_with_table(table);
    let mut expected = read_all(&workspace);
    let author = json!({
        "do": "set_setting", "key": "author", "before": "", "text": "Ada", "group": "x",
    });
    save(&mut workspace, &author);
    let mut request = set_cell_request(&read_slide(&mut workspace, 0), "subtitle", "Mine");
    request["group"] = "x".into();
    save(&mut workspace, &request);
    change_table(&mut workspace, "Three", "Theirs");

    save(&mut workspace, &json!({ "do": "undo" }));
    let table = expected["slides.tsv"].replace("Three", "Theirs");
    expected.insert("slides.tsv".into(), table);
    assert_eq!(read_all(&workspace), expected);
}

#[test]
fn after_a_restart_an_old_identifier_means_its_own_slide_or_none() {
    let table = "title\tsubtitle\nOne\ta\nNew slide\t\n";
    let slide = read_slide(&mut workspace_with_table(table), 1);
    let request = set_cell_request(&slide, "subtitle", "Mine");

    let restart = |table: &str| {
        let mut workspace = workspace_with_table(table);
        read_slide(&mut workspace, 0);
        workspace
    };
    save(&mut restart(table), &request);
    let another_alike = table.replace("a\n", "a\nNew slide\t\n");
    refuse(&mut restart(&another_alike), &request);
}

#[test]
fn a_key_replaces_nobody_elses_value() {
    let mut workspace = workspace_with_table("title\nOne\n");
    let request = |before: &str| {
        let before = json!(before).to_string();
        json!({ "do": "set_keys", "keys": [[["title"], "Mine"]], "before": before })
    };
    let conflict = json!({ "kind": "conflict", "current": "\"A\"", "merged": null, "merged_with_other": null, "needs_choice": true });
    assert_eq!(refuse(&mut workspace, &request("Old"))["error"], conflict);

    save(&mut workspace, &request("A"));
    assert_eq!(read_all(&workspace)["deck.toml"], "title = \"Mine\"\n");
}

#[test]
fn an_outline_keeps_its_header_and_its_columns() {
    let table = "No.\tTitle\tBullet 1\tBullet 2\tImage\n1\tA\ta\tb\ta sunny day\n2\tB\tc\t\t\n";
    let mut workspace = workspace_with_table(table);
    let slide = read_slide(&mut workspace, 0);
    assert_eq!(slide["cells"]["subtitle"], "- a\n- b");
    save(
        &mut workspace,
        &set_cell_request(&slide, "subtitle", "- a\n- new"),
    );
    assert_eq!(
        read_all(&workspace)["slides.tsv"],
        table.replace("\tb\t", "\tnew\t")
    );

    // A paragraph needs a column of its own, which must not change how the others are read.
    let slide = read_slide(&mut workspace, 0);
    save(
        &mut workspace,
        &set_cell_request(&slide, "subtitle", "Text\n\n- a"),
    );
    assert_eq!(
        read_slide(&mut workspace, 0)["cells"]["subtitle"],
        "Text\n\n- a"
    );
    assert_eq!(read_slide(&mut workspace, 1)["cells"]["subtitle"], "- c");
}

#[test]
fn an_edited_card_returns_to_its_columns() {
    for (table, caption) in [
        (
            "Front\tQuestion details\tBack\nQ\told a\told b\n",
            "new a\n\n. . .\n\nnew b",
        ),
        ("#separator:tab\nQ\told\nR\tS\n", "new"),
    ] {
        let mut workspace = workspace_with_table(table);
        let slide = read_slide(&mut workspace, 0);
        save(
            &mut workspace,
            &set_cell_request(&slide, "subtitle", caption),
        );
        assert_eq!(
            read_all(&workspace)["slides.tsv"],
            table.replace("old", "new")
        );
    }
}

#[test]
fn a_file_from_anki_needs_a_header_for_a_new_column() {
    let mut workspace = workspace_with_table("#separator:tab\nQ\tA\n");
    let request = set_cell_request(&read_slide(&mut workspace, 0), "notes", "N");
    let response = refuse(&mut workspace, &request).to_string();
    assert!(response.contains("`card front`, `card back`"), "{response}");

    let mut workspace = workspace_with_table("#separator:tab\ncard front\tcard back\nQ\tA\n");
    let request = set_cell_request(&read_slide(&mut workspace, 0), "notes", "N");
    save(&mut workspace, &request);
    assert!(read_all(&workspace)["slides.tsv"].ends_with("back\tnotes\nQ\tA\tN\n"));
}

fn change_slide(workspace: &mut Workspace, row: usize, name: &str, action: &Value) -> String {
    let request = json!({ "do": "change_slide", "row": row, "name": name, "action": action });
    save(workspace, &request);
    read_all(workspace)["slides.tsv"].clone()
}

#[test]
fn a_link_by_number_follows_its_slide() {
    let table = "title\tsubtitle\nA\t[b](2.html#beat=1), [c](3), `[x](2)`\nB\tb\nC\tc\nD\td\n";
    let mut workspace = make_workspace(&[("slides.tsv", table)]);
    let moved = change_slide(&mut workspace, 1, "B", &json!({ "move": 2 }));
    assert!(
        moved.contains("[b](3.html#beat=1), [c](2), `[x](2)`"),
        "{moved}"
    );

    let removed = change_slide(&mut workspace, 1, "C", &json!("remove"));
    assert!(removed.contains("[b](2.html#beat=1), c, "), "{removed}");
    for _ in 0..2 {
        save(&mut workspace, &json!({ "do": "undo" }));
    }
    assert_eq!(read_all(&workspace)["slides.tsv"], table);
}

#[test]
fn a_cover_that_is_moved_keeps_its_text() {
    let mut workspace = make_workspace(&[
        ("deck.toml", "title = 'Bread'\ndescription = 'A first loaf'"),
        ("slides.tsv", "page\ttitle\tsubtitle\n0\t\t\n1\tB\tb\n"),
    ]);
    let moved = change_slide(&mut workspace, 1, "B", &json!({ "move": 0 }));
    assert!(
        moved.ends_with("1\tB\tb\n0\tBread\tA first loaf\n"),
        "{moved}"
    );
}
