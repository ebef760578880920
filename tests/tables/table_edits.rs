//! Tests edits that write to a slide table: texts never become formulas, and workbooks stay valid.

use crate::editor::requests::{first_problem, respond};
use crate::tables::spreadsheets::{build_xlsx, deck_with_table, row_xml, zip_files};
use editor::Workspace;
use serde_json::{Value, json};
use std::fs;
use std::io::{Cursor, Read};
use support::command::{run_synod, stdout_and_stderr};
use support::deck::{build_or_panic, page_html};
use synod::site::Inputs;
use tempfile::TempDir;
use zip::ZipArchive;

const SHEET: &str = "xl/worksheets/1.xml";
const BOOK: &str = "xl/workbook.xml";
const TABLE: &str = "xl/tables/1.xml";

/// Sends a request from the editor, applies its changes to the deck, and returns the response.
fn send_request(deck: &mut Inputs, request: &Value) -> Value {
    let mut workspace = Workspace::new(&[]);
    workspace.set_inputs(deck.clone());
    let response = respond(&mut workspace, request);
    deck.content = workspace.inputs().content.clone();
    response
}

/// Returns the editor's entry for the caption of a page.
fn find_caption(deck: &mut Inputs, page: &str) -> Value {
    let answer = send_request(deck, &json!({ "do": "texts", "page": page }));
    let texts = answer["texts"]
        .as_array()
        .unwrap_or_else(|| panic!("{answer}"));
    let called = |text: &Value| text["label"].as_str().unwrap_or_default().to_string();
    let caption = texts
        .iter()
        .find(|it| called(it).split(':').next() == Some("text"));
    caption.expect("every slide has a caption").clone()
}

fn write_caption(deck: &mut Inputs, page: &str, text: &str) -> Value {
    let old = find_caption(deck, page);
    let change = json!({
        "do": "set_text", "page": page, "location": old["location"], "before": old["source"], "text": text,
    });
    send_request(deck, &change)
}

#[track_caller]
fn change_slide(deck: &mut Inputs, row: usize, act: &Value) {
    let name = send_request(deck, &json!({ "do": "slides" }))["slides"][row]["name"].clone();
    let answer = send_request(
        deck,
        &json!({ "do": "change_slide", "row": row, "name": name, "action": act }),
    );
    assert!(answer["saved"].is_string(), "{answer}");
}

/// Returns a deck in a workbook with these rows below the header. Its sheet is called `My slides`.
fn xlsx_deck(rows: &str) -> Inputs {
    xlsx_deck_with_columns(&[], rows)
}

/// Like `xlsx_deck`, with columns after `title` and `subtitle`.
fn xlsx_deck_with_columns(extra_columns: &[&str], rows: &str) -> Inputs {
    let rows = row_xml(1, &[&["title", "subtitle"], extra_columns].concat()) + rows;
    deck_with_table("slides.xlsx", &build_xlsx(&[("My slides", &rows)]))
}

/// Returns the path and the XML of each file in the deck's workbook.
fn unzip_workbook(deck: &Inputs) -> Vec<(String, String)> {
    let bytes = Cursor::new(&deck.content.files["slides.xlsx"]);
    let mut archive = ZipArchive::new(bytes).expect("it is an archive");
    let n_parts = archive.len();
    let part = |nth| {
        let (mut file, mut text) = (archive.by_index(nth).expect("it is there"), String::new());
        file.read_to_string(&mut text).expect("it is text");
        (file.name().expect("it has one").to_string(), text)
    };
    (0..n_parts).map(part).collect()
}

#[track_caller]
fn assert_part_contains(deck: &Inputs, path: &str, expected: &str) {
    let (_, text) = unzip_workbook(deck)
        .into_iter()
        .find(|it| it.0 == path)
        .expect("it is there");
    assert!(text.contains(expected), "{expected}: {text}");
}

/// Inserts XML before the last closing tag of a file in the workbook, or creates that file.
fn append_xml(deck: &mut Inputs, path: &str, xml: &str) {
    let mut parts = unzip_workbook(deck);
    match parts.iter_mut().find(|part| part.0 == path) {
        Some((_, text)) => text.insert_str(text.rfind("</").expect("it has an end"), xml),
        None => parts.push((path.to_string(), xml.to_string())),
    }
    deck.content
        .files
        .insert("slides.xlsx".to_string(), zip_files(parts));
}

/// Declares a range in the first two columns as an Excel table.
fn add_excel_table(deck: &mut Inputs, range: &str) {
    let link = "<Relationships><Relationship Id='t' Type='x/table' Target='../tables/1.xml'/>\
                </Relationships>";
    append_xml(deck, "xl/worksheets/_rels/1.xml.rels", link);
    let table = format!(
        "<table displayName='Slides' ref='{range}'><autoFilter ref='{range}'/>\
         <tableColumns count='2'><tableColumn id='1' name='title'/>\
         <tableColumn id='2' name='subtitle'/></tableColumns></table>"
    );
    append_xml(deck, TABLE, &table);
}

#[test]
fn a_text_comes_back_as_it_was_typed() {
    for mut deck in [
        deck_with_table("slides.csv", b"title,subtitle\nOne,Text\n"),
        deck_with_table("slides.tsv", b"title\tsubtitle\nOne\tText\n"),
        deck_with_table("slides.csv", b"|title|subtitle|\n|One|Text|\n"),
        xlsx_deck(&row_xml(2, &["One", "Text"])),
    ] {
        for text in [
            "=2*3",
            "+1, \"a\"",
            "- one",
            "@all",
            "'=' is equal",
            "''-",
            "'Tis",
            "`_x0041_x000D_`",
        ] {
            let answer = write_caption(&mut deck, "index.html", text);
            assert_eq!(
                find_caption(&mut deck, "index.html")["source"]
                    .as_str()
                    .map(str::trim),
                Some(text),
                "{answer}"
            );

            let tables = deck.content.files.iter().filter(|it| it.0.ends_with("sv"));
            for table in tables.map(|(_, bytes)| String::from_utf8_lossy(bytes)) {
                let mut cells = table.split([',', '\t', '"']);
                assert!(
                    !cells.any(|it| it.starts_with(['=', '+', '-', '@'])),
                    "{table}"
                );
            }
        }
    }
}

#[test]
fn a_text_without_a_row_can_be_translated() {
    let mut deck = deck_with_table("slides.csv", b"title,subtitle\nOne,\"- a\n- b\tc\"\n");
    let table = b"text\ttranslation\nOne\tEins\n".to_vec();
    deck.content
        .files
        .insert("translations/de.tsv".to_string(), table);

    for text in ["Erster Versuch", "Zweiter Versuch"] {
        let answer = write_caption(&mut deck, "de/index.html", text);
        assert!(answer["saved"].is_string(), "{answer}");
        assert!(page_html(&build_or_panic(&deck).translations["de"], "index.html").contains(text));
    }
    assert_eq!(
        String::from_utf8_lossy(&deck.content.files["translations/de.tsv"]),
        "text\ttranslation\nOne\tEins\n'- a<br>- b c\tZweiter Versuch\n"
    );
}

#[test]
fn a_text_that_excel_cannot_hold_is_refused() {
    let mut deck = xlsx_deck(&row_xml(2, &["One", "Text"]));
    for (text, expected) in [
        ("a\u{fffe}".to_string(), "U+FFFE"),
        ("a\u{ffff}".to_string(), "U+FFFF"),
        ("a\u{b}b".to_string(), "U+000B"),
        // Excel allows 32,767 UTF-16 code units in a cell, and the emoji takes two.
        ("a".repeat(32_766) + "😀", "32,768 characters"),
    ] {
        let answer = write_caption(&mut deck, "index.html", &text);
        assert!(first_problem(&answer).contains(expected), "{answer}");
    }
    assert!(write_caption(&mut deck, "index.html", &"a".repeat(32_767))["saved"].is_string());
}

#[test]
fn a_row_that_excel_hides_can_be_shown_and_its_copy_is_hidden() {
    let exam = row_xml(3, &["Exam", "Text"]).replace("<row ", "<row hidden='1' ");
    let mut deck = xlsx_deck(&(row_xml(2, &["One", "Text"]) + &exam));
    change_slide(&mut deck, 1, &json!("copy"));
    change_slide(&mut deck, 1, &json!({ "hide": false }));

    let slides = send_request(&mut deck, &json!({ "do": "slides" }));
    let hidden = [0, 1, 2].map(|nth| slides["slides"][nth]["hidden"].clone());
    assert_eq!(hidden, [false, false, true]);
}

#[test]
fn a_table_of_excel_grows_with_the_slides_and_keeps_a_row() {
    let mut deck = xlsx_deck(&row_xml(2, &["One", "Text"]));
    add_excel_table(&mut deck, "A1:B2");
    change_slide(&mut deck, 0, &json!("add"));
    assert_part_contains(&deck, TABLE, "ref='A1:B3'><autoFilter ref='A1:B3'");

    change_slide(&mut deck, 1, &json!({ "hide": true }));
    assert_part_contains(
        &deck,
        TABLE,
        "ref='A1:C3'><autoFilter ref='A1:C3'/><tableColumns count='3'",
    );
    assert_part_contains(
        &deck,
        TABLE,
        "<tableColumn id=\"3\" name=\"hidden\"/></tableColumns>",
    );

    let mut deck = xlsx_deck(&(row_xml(2, &["One", "Text"]) + &row_xml(3, &["Outside", "Text"])));
    add_excel_table(&mut deck, "A1:B2");
    change_slide(&mut deck, 0, &json!("remove"));
    assert_part_contains(&deck, TABLE, "ref='A1:B2'><autoFilter ref='A1:B2'");
}

#[test]
fn names_print_areas_and_rules_follow_their_rows() {
    let rows: String = (2..6)
        .map(|number| row_xml(number, &["A", "Text"]))
        .collect();
    let mut before = xlsx_deck(&rows);
    let names = "<definedNames><definedName name='_xlnm.Print_Area'>'My slides'!$A$1:$B$5</definedName>\
        <definedName name='Pair'>'My slides'!$A$4&amp;Other!$A$4</definedName></definedNames>";
    append_xml(&mut before, BOOK, names);
    let rule = "<conditionalFormatting sqref='A3:B5'><cfRule><formula>$A3&lt;&gt;$A$4&amp;\"A4\"\
                </formula></cfRule></conditionalFormatting>";
    append_xml(&mut before, SHEET, rule);

    for (row, act, area, name, cells, formula) in [
        (
            0,
            json!("remove"),
            "$B$4<",
            "!$A$3&",
            "A2:B4",
            ">$A2&lt;&gt;$A$3&",
        ),
        (
            2,
            json!("remove"),
            "$B$4<",
            "!#REF!&",
            "A3:B4",
            ">$A3&lt;&gt;#REF!&",
        ),
        (
            0,
            json!("add"),
            "$B$6<",
            "!$A$5&",
            "A4:B6",
            ">$A4&lt;&gt;$A$5&",
        ),
        (
            3,
            json!("add"),
            "$B$6<",
            "!$A$4&",
            "A3:B6",
            ">$A3&lt;&gt;$A$4&",
        ),
    ] {
        let mut deck = before.clone();
        change_slide(&mut deck, row, &act);
        assert_part_contains(&deck, BOOK, area);
        assert_part_contains(&deck, BOOK, &format!("{name}amp;Other!$A$4<"));
        assert_part_contains(&deck, SHEET, &format!("sqref='{cells}'"));
        assert_part_contains(&deck, SHEET, formula);
    }
}

#[test]
fn no_slide_keeps_the_old_result_of_a_formula() {
    for (formula, is_dependent) in [
        ("B2", true),
        ("D2", true),
        ("COUNTA('My slides'!B:B)", true),
        ("First", true),
        ("COUNTA(Slides[subtitle])", true),
        ("INDIRECT(\"B2\")", true),
        ("A2&amp;\"B2\"&amp;Other!B2", false),
        ("Slides[[#This Row],[title]]", false),
    ] {
        let first = row_xml(2, &["One", "Text", "", "=<f>LEN(B2)</f><v>4</v>"]);
        let second = row_xml(3, &["Two", &format!("=<f>{formula}</f><v>4</v>")]);
        let mut deck = xlsx_deck_with_columns(&["notes", "length"], &(first + &second));
        add_excel_table(&mut deck, "A1:B3");
        let name =
            "<definedNames><definedName name='First'>'My slides'!$B$2</definedName></definedNames>";
        append_xml(&mut deck, BOOK, name);

        let answer = write_caption(&mut deck, "index.html", "Another text");
        assert!(page_html(&build_or_panic(&deck), "2.html").contains(">4<"));
        if is_dependent {
            assert!(first_problem(&answer).contains("formula in B3"), "{answer}");
            continue;
        }
        assert_part_contains(&deck, SHEET, "<f>LEN(B2)</f></c>");
        assert_part_contains(
            &deck,
            BOOK,
            "</definedNames><calcPr fullCalcOnLoad=\"true\"/>",
        );
    }
}

#[test]
fn a_formula_that_hides_a_slide_keeps_its_result() {
    let exam = row_xml(3, &["Exam", "Text", "=<f>IF(B2=\"Text\",1,0)</f><v>1</v>"]);
    let mut deck = xlsx_deck_with_columns(&["hidden"], &(row_xml(2, &["One", "Text"]) + &exam));
    let answer = write_caption(&mut deck, "index.html", "Another text");
    assert!(first_problem(&answer).contains("formula in C3"), "{answer}");
}

#[test]
fn a_formula_that_is_filled_down_depends_on_its_own_row() {
    let first = row_xml(
        2,
        &[
            "One",
            "Text",
            "=<f t='shared' si='0' ref='C2:C3'>LEN(B2)</f><v>4</v>",
        ],
    );
    let second = row_xml(3, &["Two", "Text", "=<f t='shared' si='0'/><v>4</v>"]);
    let mut deck = xlsx_deck_with_columns(&["length"], &(first + &second));
    write_caption(&mut deck, "2.html", "Another text");
    assert_part_contains(&deck, SHEET, "LEN(B2)</f><v>4</v>");
    assert_part_contains(&deck, SHEET, "<f t='shared' si='0'/></c>");
}

#[test]
fn a_read_only_table_is_not_replaced() {
    let folder = TempDir::new().expect("a folder can be made");
    assert!(
        run_synod(folder.path(), &["new", "-q", "."])
            .status
            .success()
    );
    let table = folder.path().join("content/translations/de.tsv");
    fs::create_dir(table.parent().expect("it has one")).expect("it is new");
    let before = "text\ttranslation\nOne\tEins\n";
    fs::write(&table, before).expect("it can be written");
    let mut permissions = fs::metadata(&table).expect("it is there").permissions();
    permissions.set_readonly(true);
    fs::set_permissions(&table, permissions).expect("it is ours");

    let (_, messages) = stdout_and_stderr(&run_synod(folder.path(), &["translate", "de"]));
    assert!(messages.contains("de.tsv` is read-only"), "{messages}");
    assert_eq!(fs::read_to_string(&table).expect("it is there"), before);
}
