//! When another program saves an older copy of a file, all edits that it lacks are offered back.

use crate::commands::watch::read_status;
use crate::editor::cells::{read_all, read_slide, refuse, save, set_cell_request};
use crate::editor::other_programs::{
    ROWS, TABLE_FILES, edit_second_slide, open_table, read_outline, read_rows, save_outside,
    save_rows,
};
use crate::editor::requests::{make_workspace, sample_files};
use editor::Workspace;
use editor::history::edit_log::EditLog;
use serde_json::{Value, json};
use support::watch_process::WatchProcess;

pub const TABLE: &str = "slides.tsv";

/// Returns a line for each change and each choice on offer, with added words in `[]` and removed ones
/// in `{}`.
pub fn read_offers(workspace: &mut Workspace) -> Vec<String> {
    let outline = read_outline(workspace);
    let changes = list(&outline["overwritten"]).flat_map(|offer| list(&offer["changes"]));
    let lines = changes.map(|change| {
        let names = [&change["kind"], &change["slide"]].map(Value::as_str);
        let mut parts: Vec<String> = names.into_iter().flatten().map(String::from).collect();
        parts.extend(list(&change["texts"]).map(bracket_marks));
        parts.join(": ")
    });
    let choices = list(&outline["overwritten"]).flat_map(|offer| list(&offer["choices"]));
    let choices = choices.map(|choice| {
        let [own, other] = [&choice["own"], &choice["other"]].map(bracket_marks);
        format!("{own} or {other}")
    });
    lines.chain(choices).collect()
}

pub fn list(value: &Value) -> std::slice::Iter<'_, Value> {
    value.as_array().expect("it is a list").iter()
}

fn bracket_marks(marked: &Value) -> String {
    let mut text = marked["text"].as_str().expect("it is a text").to_string();
    for mark in list(&marked["marks"]).rev() {
        let (open, close) = if mark["is_added"] == true {
            ('[', ']')
        } else {
            ('{', '}')
        };
        for (key, bracket) in [("end", close), ("start", open)] {
            text.insert(
                mark[key].as_u64().expect("it is a number") as usize,
                bracket,
            );
        }
    }
    text
}

/// Answers the first offer, and takes the editor's version where `keeps_own` says so.
pub fn answer(workspace: &mut Workspace, request: &str, mut keeps_own: impl FnMut() -> bool) {
    let offer = read_outline(workspace)["overwritten"][0].take();
    let keeps_own = Vec::from_iter(list(&offer["choices"]).map(|_| keeps_own()));
    let request = json!({ "do": request, "id": offer["id"], "keeps_own": keeps_own });
    save(workspace, &request);
}

fn put_back(workspace: &mut Workspace) {
    answer(workspace, "restore_overwritten", || true);
    assert_eq!(read_offers(workspace), [""; 0]);
}

fn leave_out(workspace: &mut Workspace) {
    answer(workspace, "discard_overwritten", || false);
    assert_eq!(read_offers(workspace), [""; 0]);
}

#[test]
fn similar_words_are_no_correction_in_a_copy_that_lacks_a_later_edit() {
    let mut workspace = open_table(TABLE);
    type_text(&mut workspace, "b Wait 5 minutes");
    let third = read_slide(&mut workspace, 2);
    save(
        &mut workspace,
        &set_cell_request(&third, "subtitle", "c and more"),
    );
    save_rows(
        &mut workspace,
        TABLE,
        &ROWS.replace("Two,b", "Two,b Wait 10 minutes"),
    );
    let offers = read_offers(&mut workspace).join("\n");
    assert!(
        offers.contains("and more") && offers.contains('5'),
        "{offers}"
    );
}

#[test]
fn a_copy_that_was_read_during_an_edit_is_no_correction() {
    let mut workspace = open_table(TABLE);
    type_text(&mut workspace, "b Gamma gets half. Delta drains.");
    let rows = ROWS.replace("Two,b", "Two,b Gamma has half.");
    save_rows(&mut workspace, TABLE, &rows);
    let offers = read_offers(&mut workspace).join("\n");
    assert!(offers.contains("Delta drains"), "{offers}");
}

/// Returns the workspace of a new `synod watch`, after the files have changed in the meantime.
pub fn restart(workspace: &Workspace, saved: &[(&str, &str)]) -> Workspace {
    let log = EditLog::from_json(&workspace.edit_log().to_json());
    let mut restarted = Workspace::default();
    restarted.set_edit_log(log.expect("it is whole"));
    let mut inputs = workspace.inputs().clone();
    let saved = saved.iter().map(|&(name, text)| (name.into(), text.into()));
    inputs.content.files.extend(saved);
    restarted.set_inputs(inputs);
    restarted
}

fn type_text(workspace: &mut Workspace, text: &str) {
    edit_second_slide(workspace, &json!({ "type": text }));
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn edits_are_put_back_beside_all_newer_words() {
    let typed = json!({ "type": "b and mine" });
    // The edit, the rows that replace "Two,b/Three,c", the offer, and the same rows afterwards.
    let cases = [
        (
            &typed,
            "Two,b/Three,x",
            "edit: Two: b [and mine]",
            "Two,b and mine/Three,x",
        ),
        (
            &typed,
            "Two,So b/Three,c",
            "edit: Two: So b [and mine]",
            "Two,So b and mine/Three,c",
        ),
        (
            &typed,
            "Two,b/Three,and mine",
            "edit: Two: b [and mine]",
            "Two,b and mine/Three,and mine",
        ),
        (
            &typed,
            "New,n/Two,b/Three,c",
            "edit: Two: b [and mine]",
            "New,n/Two,b and mine/Three,c",
        ),
        (
            &typed,
            "Three,x",
            "add: Two: [Two]: [b and mine]",
            "Two,b and mine/Three,x",
        ),
        (
            &json!({ "type": "mine" }),
            "Two,other/Three,c",
            "[mine] or [other]",
            "Two,mine/Three,c",
        ),
        (
            &json!({ "type": "" }),
            "Two,b/Three,x",
            "edit: Two: {b}",
            "Two,/Three,x",
        ),
        (
            &json!({ "move": 0 }),
            "Two,b y/Three,c",
            "move: Two",
            "Two,b y/One,a/Three,c",
        ),
        (&json!("remove"), "Two,b/Three,x", "delete: Two", "Three,x"),
        (
            &json!("remove"),
            "Two,b y/Three,c",
            "hide: Two",
            "Two,b y/Three,c",
        ),
        (
            &json!("add"),
            "Two,b/Three,x",
            "add: New slide: [New slide]",
            "Two,b/New slide,/Three,x",
        ),
    ];
    for name in TABLE_FILES {
        for (edit, theirs, offer, restored) in cases {
            let mut workspace = open_table(name);
            edit_second_slide(&mut workspace, edit);
            save_rows(&mut workspace, name, &ROWS.replace("Two,b/Three,c", theirs));
            let overwritten = read_rows(&mut workspace);
            assert_eq!(read_offers(&mut workspace), [offer], "{name}");

            put_back(&mut workspace);
            let rows = read_rows(&mut workspace);
            let rows = rows.strip_prefix("One,a/").unwrap_or(&rows);
            assert_eq!(rows, format!("{restored}/Four,d"), "{name}");
            save(&mut workspace, &json!({ "do": "undo" }));
            assert_eq!(read_rows(&mut workspace), overwritten);
            assert_eq!(read_offers(&mut workspace), [offer], "{name}");
            save(&mut workspace, &json!({ "do": "redo" }));
            assert_eq!(read_outline(&mut workspace)["overwritten"], json!([]));
        }
    }
}

#[test]
fn putting_back_keeps_what_has_been_typed_since() {
    let mut workspace = open_table(TABLE);
    type_text(&mut workspace, "b First sentence.");
    save_rows(&mut workspace, TABLE, &ROWS.replace("c/", "x/"));
    type_text(&mut workspace, "b Second thought here.");
    put_back(&mut workspace);
    let text = read_slide(&mut workspace, 1)["cells"]["subtitle"].take();
    assert_eq!(text, "b First sentence. Second thought here.");
}

#[test]
fn a_corrected_word_does_not_come_back() {
    let mut workspace = open_table(TABLE);
    type_text(&mut workspace, "teh server");
    type_text(&mut workspace, "the server");
    let theirs = ROWS.replace("b/Three,c", "teh server/Three,x");
    save_rows(&mut workspace, TABLE, &theirs);
    assert_eq!(
        read_offers(&mut workspace),
        ["edit: Two: {teh} [the] server"]
    );
}

#[test]
fn another_slide_in_the_place_of_a_deleted_one_stays() {
    let mut workspace = open_table(TABLE);
    edit_second_slide(&mut workspace, &json!("remove"));
    save_rows(&mut workspace, TABLE, &ROWS.replace("Two,b", "Other,x"));
    assert_eq!(read_outline(&mut workspace)["overwritten"], json!([]));
}

#[test]
fn a_program_that_has_seen_an_edit_may_continue_it() {
    for edit in [json!("add"), json!({ "type": "mine" })] {
        let mut workspace = open_table(TABLE);
        edit_second_slide(&mut workspace, &edit);
        let theirs = "title,subtitle/One,a/Two,mine and more/A title,x/Three,c/Four,d";
        save_rows(&mut workspace, TABLE, theirs);
        assert_eq!(read_outline(&mut workspace)["overwritten"], json!([]));
    }
}

#[test]
fn an_offer_lasts_until_it_is_answered_or_its_words_return() {
    let mut workspace = open_table(TABLE);
    type_text(&mut workspace, "mine");
    let saves = [("Two,b", 1), ("Two,mine", 0), ("Two,b", 1), ("Second,b", 1)];
    for (row, n_changes) in saves {
        save_rows(&mut workspace, TABLE, &ROWS.replace("Two,b", row));
        assert_eq!(read_offers(&mut workspace).len(), n_changes, "{row}");
    }
    leave_out(&mut workspace);
    save_rows(&mut workspace, TABLE, &ROWS.replace("Two,b", "2nd,b"));
    assert_eq!(read_outline(&mut workspace)["overwritten"], json!([]));
}

#[test]
fn a_file_that_is_emptied_before_it_is_written_loses_nothing() {
    let mut workspace = open_table(TABLE);
    type_text(&mut workspace, "b and mine");
    save_outside(&mut workspace, TABLE, Vec::new());
    assert_eq!(read_offers(&mut workspace).len(), 4);
    save_rows(&mut workspace, TABLE, &ROWS.replace("/Four,d", ""));
    assert_eq!(read_offers(&mut workspace), ["edit: Two: b [and mine]"]);
}

#[test]
fn an_overwritten_line_is_put_back_without_the_next_one() {
    let mut workspace = make_workspace(&sample_files());
    let old = read_all(&workspace)["deck.toml"].clone();
    let request =
        json!({ "do": "set_setting", "key": "description", "before": "About it", "text": "Mine" });
    save(&mut workspace, &request);
    let theirs = old.replace("a comment", "their remark");
    save_outside(&mut workspace, "deck.toml", theirs.clone().into_bytes());

    put_back(&mut workspace);
    let expected = theirs.replace("About it", "Mine");
    assert_eq!(read_all(&workspace)["deck.toml"], expected);
}

/// Deletes the last slide that has a scene, and with it the scene.
fn delete_slide_with_scene(workspace: &mut Workspace) {
    let before = read_all(workspace);
    let outline = read_outline(workspace);
    let slide = list(&outline["slides"]).rfind(|slide| slide["scene"].is_string());
    let slide = slide.expect("a slide has a scene");
    let (row, name) = (&slide["row"], &slide["name"]);
    let request = json!({ "do": "change_slide", "row": row, "name": name, "action": "remove" });
    save(workspace, &request);
    assert_ne!(read_all(workspace)["scenes.toml"], before["scenes.toml"]);
}

#[test]
fn a_deleted_slide_that_is_only_hidden_gets_its_scene_back() {
    let mut workspace = make_workspace(&sample_files());
    let before = read_all(&workspace);
    delete_slide_with_scene(&mut workspace);

    let theirs = before["slides.csv"].replace("A caption", "A new caption");
    save_outside(&mut workspace, "slides.csv", theirs.into_bytes());
    put_back(&mut workspace);
    let after = read_all(&workspace);
    assert!(after["slides.csv"].contains("hidden"), "{after:?}");
    assert_eq!(after["scenes.toml"], before["scenes.toml"]);
}

#[test]
fn a_deleted_slide_that_stays_gets_its_scene_back() {
    let mut workspace = make_workspace(&sample_files());
    let before = read_all(&workspace);
    delete_slide_with_scene(&mut workspace);

    let mut workspace = restart(&workspace, &[("slides.csv", &before["slides.csv"])]);
    leave_out(&mut workspace);
    assert_eq!(read_all(&workspace), before);
}

/// Types `typed` over `old` on the second slide, and saves a table that has `saved` there.
fn overwrite_cell(old: &str, typed: &str, saved: &str) -> Workspace {
    let rows = |text| ROWS.replace("Two,b", &format!("Two,{text}"));
    let mut workspace = open_table(TABLE);
    save_rows(&mut workspace, TABLE, &rows(old));
    type_text(&mut workspace, typed);
    save_rows(&mut workspace, TABLE, &rows(saved));
    workspace
}

#[test]
fn a_correction_gets_no_offer() {
    let old = "Each votes onse.";
    let typed = "Each votes onse. The others recieve that vote.";
    for (wrong, right) in [
        ("recieve", "receive"),
        ("onse", "once"),
        ("recieve that vote", "all count it again"),
    ] {
        let mut workspace = overwrite_cell(old, typed, &typed.replace(wrong, right));
        assert_eq!(read_offers(&mut workspace), [""; 0], "{right}");
    }
}

#[test]
fn a_common_word_is_no_sign_of_a_correction() {
    for old in ["Each votes.", "The node votes."] {
        let [typed, saved] = ["The others listen.", "The leader waits."];
        let [typed, saved] = [typed, saved].map(|sentence| format!("{old} {sentence}"));
        let mut workspace = overwrite_cell(old, &typed, &saved);
        put_back(&mut workspace);
        assert!(read_rows(&mut workspace).contains("The others listen. The leader waits."));
    }
}

#[test]
fn a_copy_with_the_first_of_two_sentences_lacks_the_second() {
    let mut workspace = open_table(TABLE);
    type_text(&mut workspace, "b Pelicans recieve votes.");
    type_text(
        &mut workspace,
        "b Pelicans recieve votes. Storks count them.",
    );
    let theirs = ROWS.replace("Two,b", "Two,b Pelicans receive votes.");
    save_rows(&mut workspace, TABLE, &theirs);
    let offer = "edit: Two: b Pelicans receive votes. [Storks count them.]";
    assert_eq!(read_offers(&mut workspace), [offer]);
}

#[test]
fn the_author_chooses_between_two_numbers() {
    for (keeps_own, expected) in [
        (true, "Now wait 2.5 s each time"),
        (false, "Now wait 1.8 s each time"),
    ] {
        let mut workspace =
            overwrite_cell("So wait 1.5 s", "So wait 2.5 s each time", "Now wait 1.8 s");
        // Another save of the same copy does not decide it, and neither does a bare request.
        save_rows(
            &mut workspace,
            TABLE,
            &ROWS.replace("b/Three,c", "Now wait 1.8 s/Three,x"),
        );
        let id = read_outline(&mut workspace)["overwritten"][0]["id"].take();
        refuse(
            &mut workspace,
            &json!({ "do": "restore_overwritten", "id": id }),
        );

        answer(&mut workspace, "restore_overwritten", || keeps_own);
        assert_eq!(read_slide(&mut workspace, 1)["cells"]["subtitle"], expected);
    }
}

#[test]
fn words_that_are_typed_after_the_offer_are_not_replaced_unseen() {
    let mut workspace = overwrite_cell("wait 1 s", "wait 2 s", "wait 1 s");
    type_text(&mut workspace, "wait 3 s");
    let id = read_outline(&mut workspace)["overwritten"][0]["id"].take();
    refuse(
        &mut workspace,
        &json!({ "do": "restore_overwritten", "id": id }),
    );
    assert_eq!(read_offers(&mut workspace), ["wait [2] s or wait [3] s"]);
}

#[test]
fn the_author_chooses_between_two_colours() {
    let settings = "colour = \"#8c1515\"\n";
    let mut workspace = make_workspace(&[("deck.toml", settings), (TABLE, "title\nOne\n")]);
    save(
        &mut workspace,
        &json!({ "do": "set_keys", "keys": [[["colour"], "#004488"]] }),
    );
    save_outside(
        &mut workspace,
        "deck.toml",
        settings.replace("8c1515", "117733").into(),
    );
    put_back(&mut workspace);
    assert_eq!(read_all(&workspace)["deck.toml"], "colour = \"#004488\"\n");
}

#[test]
fn an_edit_does_not_land_on_the_slide_that_has_replaced_its_own() {
    let mut workspace = open_table(TABLE);
    type_text(&mut workspace, "b and mine");
    save_rows(&mut workspace, TABLE, &ROWS.replace("Two,b", "Other,x"));
    put_back(&mut workspace);
    assert!(read_rows(&mut workspace).contains("Two,b and mine/Other,x/"));
}

#[test]
fn a_note_does_not_land_in_the_column_that_has_replaced_its_own() {
    for other_text in ["", "Hint"] {
        let mut workspace = open_table(TABLE);
        save_rows(&mut workspace, TABLE, "title,notes/One,/Two,Hint");
        let id = read_slide(&mut workspace, 1)["id"].take();
        let request = json!({
            "do": "set_cell", "slide": id, "column": "notes", "before": "Hint", "text": "Hint secret",
        });
        save(&mut workspace, &request);
        save_rows(
            &mut workspace,
            TABLE,
            &format!("title,more/One,/Two,{other_text}"),
        );
        put_back(&mut workspace);
        let cells = read_slide(&mut workspace, 1)["cells"].take();
        assert_eq!(cells["notes"], "Hint secret");
        assert_eq!(cells["more"].as_str().unwrap_or_default(), other_text);
    }
}

#[test]
fn declining_lasts_beyond_a_restart_but_can_be_undone() {
    let mut workspace = open_table(TABLE);
    let older_copy = read_all(&workspace)[TABLE].replace("Four", "Last");
    type_text(&mut workspace, "b and mine");
    save_rows(&mut workspace, TABLE, ROWS);
    leave_out(&mut workspace);
    let mut restarted = restart(&workspace, &[(TABLE, &older_copy)]);
    assert_eq!(read_offers(&mut restarted), [""; 0]);

    save(&mut workspace, &json!({ "do": "undo" }));
    assert_eq!(read_offers(&mut workspace), ["edit: Two: b [and mine]"]);
}

#[test]
fn a_copy_of_a_copy_still_lacks_the_edit() {
    let mut workspace = open_table(TABLE);
    type_text(&mut workspace, "mine");
    let older = ROWS.replace("Four", "Last");
    save_rows(&mut workspace, TABLE, &older);
    save_rows(&mut workspace, TABLE, &ROWS.replace("Two,b", "Two,mine"));
    save_rows(&mut workspace, TABLE, &older.replace("One", "First"));
    assert_eq!(read_offers(&mut workspace), ["edit: Two: {b} [mine]"]);
}

#[test]
fn two_overwritten_versions_of_a_word_are_offered_in_turn() {
    let mut workspace = overwrite_cell("b", "first", "b");
    type_text(&mut workspace, "second");
    save_rows(&mut workspace, TABLE, ROWS);
    answer(&mut workspace, "restore_overwritten", || true);
    assert_eq!(read_offers(&mut workspace), ["[second] or [first]"]);
}

#[test]
fn an_emptied_table_can_be_put_back() {
    let mut workspace = open_table(TABLE);
    type_text(&mut workspace, "mine");
    let before = read_all(&workspace);
    save_outside(&mut workspace, TABLE, Vec::new());
    put_back(&mut workspace);
    assert_eq!(read_all(&workspace), before);
}

#[test]
fn a_log_of_the_first_format_still_has_its_offer() {
    let log = EditLog::from_json(include_bytes!("../kept/first-edits.json"));
    let mut workspace = Workspace::default();
    workspace.set_edit_log(log.expect("it is whole"));
    save_rows(&mut workspace, TABLE, "title,subtitle/One,a/Two,b/Three,x");
    assert_eq!(read_offers(&mut workspace), ["edit: Two: b [and mine]"]);
}

const LOG_FILE: &str = ".synod-edits/slides.json";

#[test]
fn an_older_copy_that_is_saved_between_two_runs_is_reported() {
    let table = "title\tsubtitle\nOne\ta\n";
    let mut watched = WatchProcess::from_files(&[(TABLE, table)]);
    let text = table.replace("\ta", "\ta secret");
    watched
        .send_request(&json!({ "do": "save_file", "file": TABLE, "before": table, "text": text }));
    watched.stop();
    watched.save_file(TABLE, table);
    watched.restart();

    watched.wait_until("a warning", |it| {
        it.count_output_lines("has overwritten") == 1
    });
    assert!(!watched.output().contains("secret"));
    assert_eq!(read_status(&watched)["overwritten"], json!([TABLE]));
    assert_eq!(watched.read_file(".synod-edits/.gitignore"), "*\n");
    let mut published = std::collections::BTreeMap::new();
    support::files::read_files_recursively(&watched.folder.path().join("dist"), "", &mut published);
    assert!(
        !published
            .values()
            .any(|file| String::from_utf8_lossy(file).contains("a secret"))
    );
}

#[test]
fn a_log_that_cannot_be_read_is_kept_and_stops_nothing() {
    let outside = r#"{"format":1,"files":{"../a.toml":[{"number":0,"parent":0,"source":"editor","lines":[]}]}}"#;
    let cases = [
        (r#"{"format":2,"files":0}"#, "a newer Synod"),
        (r#"{"format":1,"fi"#, "damaged"),
        (
            &outside.replace("[]", "[[0,9]]").replace("../a", "deck"),
            "damaged",
        ),
        (outside, "damaged"),
    ];
    for (log, reason) in cases {
        let table = "title\nOne\n";
        let watched = WatchProcess::from_files(&[(TABLE, table), (LOG_FILE, log)]);
        watched.wait_until("a warning", |it| it.count_output_lines(reason) == 1);
        let request =
            json!({ "do": "save_file", "file": TABLE, "before": table, "text": "title\nTwo\n" });
        assert_eq!(watched.send_request(&request)["type"], "saved");
        assert_eq!(watched.read_file(LOG_FILE), log);
    }
}
