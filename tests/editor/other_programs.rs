//! No text is lost when another program saves the same files, or when the disk is full.

use crate::editor::cells::{read_all, read_slide, refuse, save};
use crate::editor::requests::{first_problem, make_workspace, respond, sample_files};
use crate::tables::spreadsheets::{build_xlsx, row_xml};
use editor::Workspace;
use serde_json::{Value, json};

/// Rows are separated by `/`, and cells by `,`.
pub const ROWS: &str = "title,subtitle/One,a/Two,b/Three,c/Four,d";
pub const TABLE_FILES: [&str; 3] = ["slides.tsv", "slides.csv", "slides.xlsx"];

/// Saves a file as another program does.
pub fn save_outside(workspace: &mut Workspace, name: &str, bytes: Vec<u8>) {
    let mut deck = workspace.inputs().clone();
    deck.content.files.insert(name.into(), bytes);
    workspace.set_inputs(deck);
}

pub fn save_rows(workspace: &mut Workspace, name: &str, rows: &str) {
    let text = rows.replace('/', "\n") + "\n";
    let bytes = match name {
        "slides.tsv" => text.replace(',', "\t").into_bytes(),
        "slides.csv" => text.replace('\n', "\r\n").into_bytes(),
        _ => {
            let rows = (1..).zip(text.lines());
            let rows = rows.map(|(number, row)| row_xml(number, &Vec::from_iter(row.split(','))));
            build_xlsx(&[("slides", &rows.collect::<String>())])
        }
    };
    save_outside(workspace, name, bytes);
}

pub fn open_table(name: &str) -> Workspace {
    let mut workspace = make_workspace(&[("deck.toml", "title = \"A\"\n")]);
    save_rows(&mut workspace, name, ROWS);
    workspace
}

pub fn read_outline(workspace: &mut Workspace) -> Value {
    respond(workspace, &json!({ "do": "outline" }))["outline"].take()
}

/// Returns the titles and texts of the slides, in the form of [`ROWS`] without its header.
pub fn read_rows(workspace: &mut Workspace) -> String {
    let outline = read_outline(workspace);
    let slides = outline["slides"].as_array().expect("it is a list").iter();
    let rows = slides.map(|slide| {
        let cells = ["title", "subtitle"].map(|name| slide["cells"][name].as_str());
        cells.map(Option::unwrap_or_default).join(",")
    });
    rows.collect::<Vec<_>>().join("/")
}

/// Types a text on the second slide, or applies an action to it.
pub fn edit_second_slide(workspace: &mut Workspace, edit: &Value) {
    let slide = read_slide(workspace, 1);
    let request = match edit["type"].as_str() {
        Some(text) => json!({
            "do": "set_cell", "slide": slide["id"], "column": "subtitle",
            "before": slide["cells"]["subtitle"], "text": text,
        }),
        None => json!({ "do": "change_slide", "row": 1, "name": "Two", "action": edit }),
    };
    save(workspace, &request);
}

#[test]
fn undo_and_redo_keep_unrelated_changes_in_every_format() {
    let cases = [
        (
            json!("remove"),
            "title,subtitle/One,a x/Three,c y/Four,d z",
            "One,a x/Two,b/Three,c y/Four,d z",
        ),
        (
            json!("remove"),
            "title,notes,subtitle/One,n,a/Three,n,c/Four,n,d",
            "One,a/Two,b/Three,c/Four,d",
        ),
        (
            json!({ "type": "mine" }),
            "title,subtitle/New,n/One,a/Second,mine/Three,c y/Four,d",
            "New,n/One,a/Second,b/Three,c y/Four,d",
        ),
        (
            json!({ "type": "b and mine" }),
            "title,subtitle/Two,So b and mine/Three,c/Four,d/One,a",
            "Two,So b/Three,c/Four,d/One,a",
        ),
        (
            json!({ "move": 3 }),
            "title,subtitle/One,a x/Three,c/Four,d/Two,b y",
            "One,a x/Two,b y/Three,c/Four,d",
        ),
        (
            json!("add"),
            "title,subtitle/One,a/Two,b x/New slide,/Three,c y/Four,d",
            "One,a/Two,b x/Three,c y/Four,d",
        ),
    ];
    for name in TABLE_FILES {
        for (edit, theirs, undone) in &cases {
            let mut workspace = open_table(name);
            edit_second_slide(&mut workspace, edit);
            save_rows(&mut workspace, name, theirs);
            let redone = read_rows(&mut workspace);
            assert_eq!(read_outline(&mut workspace)["overwritten"], json!([]));

            save(&mut workspace, &json!({ "do": "undo" }));
            assert_eq!(read_rows(&mut workspace), *undone, "{name}: {edit}");
            save(&mut workspace, &json!({ "do": "redo" }));
            assert_eq!(read_rows(&mut workspace), redone, "{name}: {edit}");
        }
    }
}

#[test]
fn redo_keeps_what_was_changed_after_the_undo() {
    for name in TABLE_FILES {
        let mut workspace = open_table(name);
        edit_second_slide(&mut workspace, &json!({ "type": "mine" }));
        save(&mut workspace, &json!({ "do": "undo" }));
        save_rows(
            &mut workspace,
            name,
            "title,subtitle/One,x/Second,b/Three,y",
        );
        save(&mut workspace, &json!({ "do": "redo" }));
        assert_eq!(read_rows(&mut workspace), "One,x/Second,mine/Three,y");
    }
}

#[test]
fn undo_does_not_remove_a_slide_that_another_program_has_filled() {
    for name in TABLE_FILES {
        let mut workspace = open_table(name);
        edit_second_slide(&mut workspace, &json!("add"));
        let theirs = ROWS.replace("Three", "New slide,theirs/Three");
        save_rows(&mut workspace, name, &theirs);
        let response = refuse(&mut workspace, &json!({ "do": "undo" }));
        assert!(first_problem(&response).contains("conflicts"), "{response}");
    }
}

#[test]
fn undoing_a_rename_keeps_later_changes_to_the_protocol() {
    let mut workspace = make_workspace(&sample_files());
    let mut expected = read_all(&workspace);
    let rename = json!({ "do": "rename_protocol", "protocol": "ask", "name": "tell" });
    save(&mut workspace, &rename);
    let theirs = format!("# Theirs\n{}", expected["protocols/ask.protocol"]);
    let bytes = theirs.clone().into_bytes();
    save_outside(&mut workspace, "protocols/tell.protocol", bytes);

    save(&mut workspace, &json!({ "do": "undo" }));
    expected.insert("protocols/ask.protocol".into(), theirs);
    assert_eq!(read_all(&workspace), expected);
}

#[test]
fn typing_is_merged_with_changes_to_other_words_of_its_cell() {
    let cases = [
        ("So b", "So b and mine", false),
        ("c", "c and mine", false),
        ("b too", "b and mine too", false),
    ];
    for (theirs, merged, needs_choice) in cases {
        let mut workspace = open_table("slides.tsv");
        let id = read_slide(&mut workspace, 1)["id"].take();
        let rows = ROWS.replace("Two,b", &format!("Two,{theirs}"));
        save_rows(&mut workspace, "slides.tsv", &rows);
        let request = json!({
            "do": "set_cell", "slide": id, "column": "subtitle", "before": "b", "text": "b and mine",
        });
        let error = refuse(&mut workspace, &request)["error"].take();
        assert_eq!(error["merged"], merged);
        assert_eq!(error["needs_choice"], needs_choice);
    }
}

#[test]
fn a_slide_keeps_its_identifier_when_it_is_retitled_below_a_new_row() {
    let rows = "title,subtitle/One,a/Reads,Ask the two nearest servers/Three,c";
    for theirs in ["Lookups,Ask the two nearest servers", "Lookups,Ask the two"] {
        let mut workspace = open_table("slides.tsv");
        save_rows(&mut workspace, "slides.tsv", rows);
        let id = read_slide(&mut workspace, 1)["id"].take();
        let rows = format!("title,subtitle/One,a/New,Ask nobody else/{theirs}/Three,c");
        save_rows(&mut workspace, "slides.tsv", &rows);
        assert_eq!(read_slide(&mut workspace, 2)["id"], id, "{theirs}");
    }
}

#[cfg(unix)]
#[test]
fn a_rename_on_a_full_disk_changes_nothing() {
    use support::watch_process::WatchProcess;
    let protocol = format!("# {}\n{}", "long ".repeat(1_000), sample_files()[3].1);
    let mut files = sample_files();
    files[3].1 = &protocol;
    let watched = WatchProcess::from_files_on_full_disk(&files);
    let before = watched.read_files();

    let rename = json!({ "do": "rename_protocol", "protocol": "ask", "name": "tell" });
    let response = watched.send_request(&rename);
    assert!(
        first_problem(&response).contains("cannot write"),
        "{response}"
    );
    assert!(watched.read_files() == before);
}
