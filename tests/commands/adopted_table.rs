//! Tests `synod new --table`, which puts an author's table into a lesson.

use crate::commands::named_table::{DRAWING, read, run, write};
use crate::tables::spreadsheets::{build_ods, build_xlsx};
use std::fs;
use std::path::Path;
use tempfile::TempDir;

/// Puts `table` into `lesson`, in the folder `mine`. Checks the exit code, and returns the messages.
fn adopt(folder: &Path, lesson: &str, table: &str, code: i32) -> String {
    run(
        folder,
        &["new", "mine", "--lesson", lesson, "--table", table],
        code,
    )
}

/// Returns a table with the numbers of the lesson about Paxos.
fn numbered_table() -> String {
    let rows = (0..24).map(|state| format!("{state},Row {state},Text\r\n"));
    format!("state,title,subtitle\r\n{}", rows.collect::<String>())
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn rows_of_an_adopted_table_can_be_inserted_deleted_and_renumbered() {
    let project = TempDir::new().expect("a folder can be made");
    let folder = project.path();
    let table = numbered_table().replace("Row 10,Text", "Row 10,![Us](art/us.svg)");
    write(folder, "talk.csv", &table);
    write(folder, "art/us.svg", DRAWING);
    write(folder, "art/private.svg", DRAWING);
    assert_eq!(adopt(folder, "paxos", "talk.csv", 0), "");

    assert_eq!(read(folder, "talk.csv"), table);
    assert_eq!(read(folder, "mine/content/art/us.svg"), DRAWING);
    for file in ["slides.tsv", "art/private.svg", ".table-path"] {
        assert!(!folder.join("mine/content").join(file).exists(), "{file}");
    }
    let copy = read(folder, "mine/content/slides.csv");
    assert!(copy.contains("\r\n1,Row 1,Text,single\r\n"), "{copy}");

    // A new row gets the number of the first picture, and only the row of that picture stays.
    let edited = "state,title,subtitle,scene\n0,Hello,a,\n1,New,b,\n2,Row 1,Text,single\n";
    write(folder, "mine/content/slides.csv", edited);
    assert_eq!(run(&folder.join("mine"), &["build", "-q"], 0), "");
    assert!(!read(folder, "mine/dist/1.html").contains("id=\"picture\""));
    assert!(read(folder, "mine/dist/2.html").contains("data-actor=\"server 1\""));
}

#[test]
fn a_lesson_whose_rows_name_their_scenes_gives_them_by_number() {
    let project = TempDir::new().expect("a folder can be made");
    let folder = project.path();
    let ours = include_str!("../../lessons/gossip/slides.tsv").lines();
    let rows: Vec<Vec<&str>> = ours.map(|row| row.split('\t').take(6).collect()).collect();
    let numbered = |row: &Vec<&str>| format!("{}\t{}\tMine", row[0], row[1]);
    let (mut table, mut expected) = (String::new(), String::new());
    for row in &rows[1..4] {
        table += &format!("{}\n", numbered(row));
        expected += &format!("{}\t{}\n", numbered(row), row[5]);
    }
    write(
        folder,
        "talk.tsv",
        &format!("page\ttitle\tsubtitle\n{table}"),
    );

    adopt(folder, "gossip", "talk.tsv", 0);
    let copy = read(folder, "mine/content/slides.tsv");
    assert_eq!(copy, format!("page\ttitle\tsubtitle\tscene\n{expected}"));
    assert!(!read(folder, "mine/content/deck.toml").contains("state-titles"));
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn a_workbook_stays_a_workbook() {
    let project = TempDir::new().expect("a folder can be made");
    let folder = project.path();
    let cell = |text| format!("<c t='inlineStr'><is><t>{text}</t></is></c>");
    let table = numbered_table();
    let rows = table
        .lines()
        .map(|row| row.split(',').map(cell).collect::<String>());
    let rows: String = rows.map(|cells| format!("<row>{cells}</row>")).collect();
    fs::write(folder.join("talk.xlsx"), build_xlsx(&[("slides", &rows)])).expect("it is written");

    adopt(folder, "paxos", "talk.xlsx", 0);
    assert!(folder.join("mine/content/slides.xlsx").is_file());
    assert!(!read(folder, "mine/content/scenes.toml").contains("\nslides"));
    assert_eq!(run(&folder.join("mine"), &["build", "-q"], 0), "");
    assert!(read(folder, "mine/dist/1.html").contains("data-actor=\"server 1\""));
}

#[test]
fn a_table_that_cannot_be_adopted_leaves_nothing_behind() {
    let project = TempDir::new().expect("a folder can be made");
    let folder = project.path();
    let table = numbered_table();
    write(folder, "long.csv", &format!("{table}24,More,Text\n"));
    write(
        folder,
        "image.csv",
        &table.replacen("Text", "![A](a.svg)", 1),
    );

    let cell = |text| format!("<table:table-cell><text:p>{text}</text:p></table:table-cell>");
    let rows = table
        .lines()
        .map(|row| row.split(',').map(cell).collect::<String>());
    let rows: String = rows
        .map(|cells| format!("<table:table-row>{cells}</table:table-row>"))
        .collect();
    let sheet = format!("<table:table table:name='slides'>{rows}</table:table>");
    fs::write(folder.join("talk.ods"), build_ods(&sheet)).expect("it is written");

    for (table, code, expected) in [
        ("long.csv", 1, "pictures may be on the wrong slides"),
        ("image.csv", 1, "--> image.csv:2:"),
        ("talk.ods", 2, "save the table as an Excel workbook"),
        ("lonk.csv", 3, "did you mean `long.csv`?"),
    ] {
        let messages = adopt(folder, "paxos", table, code);
        assert!(messages.contains(expected), "{messages}");
        assert!(!folder.join("mine").exists());
    }
}
