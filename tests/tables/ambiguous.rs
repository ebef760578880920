//! Tests that doubt about which file or sheet holds a table is an error.

use crate::commands::named_table::{read, run, write};
use crate::editor::cells::{read_slide, refuse, save};
use crate::editor::requests::make_workspace;
use crate::tables::spreadsheets::{build_xlsx, deck_with_table, row_xml};
use serde_json::json;
use std::fs;
use support::deck::{page_html, try_build};
use support::watch_process::WatchProcess;
use tempfile::TempDir;

const OLD: &str = "title\tsubtitle\nOld\tText\n";
const NEW: &str = "title,subtitle\nNew,Text\n";
const DOUBT: &str = "cannot tell whether to read";

/// Each sheet has a name and headers. Its only row has its name in every cell.
fn build_book(sheets: &[(&str, &str)]) -> Vec<u8> {
    let rows = sheets.iter().map(|(name, headers)| {
        let headers: Vec<&str> = headers.split(',').collect();
        row_xml(1, &headers) + &row_xml(2, &vec![*name; headers.len()])
    });
    let rows: Vec<String> = rows.collect();
    let sheets = sheets.iter().zip(&rows);
    build_xlsx(&Vec::from_iter(
        sheets.map(|((name, _), rows)| (*name, rows.as_str())),
    ))
}

#[test]
fn two_tables_with_usual_names_are_an_error_wherever_they_are_found() {
    for (place, other, arguments) in [
        ("content/", "slides.csv", &["build"][..]),
        ("content/", "Slides.XLSX", &["check"]),
        ("talk/", "slides.csv", &["zip", "--content", "talk"]),
        ("talk/", "slides.csv", &["site", "a=talk"]),
        ("", "slides.csv", &["build"]),
        ("", "slides.ods", &["translate", "de"]),
    ] {
        let folder = TempDir::new().expect("a folder can be made");
        write(folder.path(), &format!("{place}slides.tsv"), OLD);
        write(folder.path(), &format!("{place}{other}"), NEW);
        let messages = run(folder.path(), arguments, 1);
        assert!(
            messages.contains(&format!("{DOUBT} `slides.tsv` or `{other}`")),
            "{messages}"
        );
        assert_eq!(messages.matches("error: ").count(), 1, "{messages}");
        assert!(!folder.path().join("dist").exists());
    }
}

#[test]
fn a_table_that_the_command_names_is_meant() {
    let folder = TempDir::new().expect("a folder can be made");
    write(folder.path(), "slides.tsv", OLD);
    write(folder.path(), "slides.csv", NEW);
    assert_eq!(run(folder.path(), &["build", "slides.csv"], 0), "");
    assert!(read(folder.path(), "dist/index.html").contains("<h1>New</h1>"));

    run(
        folder.path(),
        &["new", "mine", "--lesson", "paxos", "--table", "slides.csv"],
        0,
    );
    assert_eq!(read(folder.path(), "mine/content/slides.tsv"), "");
}

#[test]
fn two_tables_of_one_translation_are_an_error() {
    let folder = TempDir::new().expect("a folder can be made");
    let translation = "text\ttranslation\nOld\tAlt\n";
    write(folder.path(), "content/slides.tsv", OLD);
    for name in ["de.tsv", "de.csv"] {
        write(
            folder.path(),
            &format!("content/translations/{name}"),
            translation,
        );
    }
    for arguments in [&["build"][..], &["translate", "de"]] {
        let messages = run(folder.path(), arguments, 1);
        assert!(
            messages.contains("`translations/de.tsv` or `translations/de.csv`"),
            "{messages}"
        );
    }
    assert_eq!(
        read(folder.path(), "content/translations/de.tsv"),
        translation
    );
}

#[test]
fn watching_pauses_until_one_table_is_left() {
    for place in ["content/", ""] {
        let folder = TempDir::new().expect("a folder can be made");
        write(folder.path(), &format!("{place}slides.csv"), NEW);
        let watched = WatchProcess::start(folder, &[]);
        let folder = watched.folder.path();

        write(folder, &format!("{place}slides.tsv"), OLD);
        watched.wait_until("the error", |watched| watched.output().contains(DOUBT));
        assert!(read(folder, "dist/index.html").contains("<h1>New</h1>"));

        write(
            folder,
            &format!("{place}slides.csv"),
            &NEW.replace("New", "Newer"),
        );
        fs::remove_file(folder.join(place).join("slides.tsv")).expect("it is there");
        watched.wait_until("the build", |_| {
            read(folder, "dist/index.html").contains("Newer")
        });
    }
}

#[test]
fn the_editor_writes_to_neither_table() {
    let mut workspace = make_workspace(&[("slides.tsv", OLD)]);
    let slide = read_slide(&mut workspace, 0);
    let request = json!({
        "do": "set_cell", "slide": slide["id"], "column": "title", "before": "Old", "text": "Mine",
    });

    workspace
        .update_inputs(|deck| drop(deck.content.files.insert("slides.csv".into(), NEW.into())));
    refuse(&mut workspace, &request);
    workspace.update_inputs(|deck| drop(deck.content.files.remove("slides.csv")));
    save(&mut workspace, &request);
}

#[test]
fn a_second_sheet_that_could_be_the_slides_is_an_error() {
    for (first, second) in [
        ("title,subtitle", "title,subtitle"),
        ("title,subtitle", "Heading,Bullet points,Minutes"),
        ("title,subtitle", "Title,Content,Description"),
        ("Title,Text", "title,subtitle,URL"),
        ("Title,Text", "Title,Text,Link"),
        ("Text", "Text"),
        ("Title,Author", "Title,Text,Link"),
        ("Read me", "Question,Answer"),
    ] {
        let book = build_book(&[("Draft", first), ("Costs", "Item,Price"), ("Final", second)]);
        let (site, messages) = try_build(&deck_with_table("slides.xlsx", &book));
        let expected = format!("{DOUBT} the sheet `Draft` or `Final`");
        assert!(
            site.is_none() && messages.contains(&expected),
            "{first} | {second}: {messages}"
        );
    }
}

#[test]
fn other_sheets_may_stand_beside_the_slides() {
    let slides = "title,subtitle";
    for (other, message) in [
        (("Sources", "Title,Author,Year"), "only the first sheet"),
        (("Sources", "Title,Description,URL"), "only the first sheet"),
        (("Sources", "Source,Page,Notes"), "only the first sheet"),
        (("hidden draft", slides), ""),
    ] {
        let book = build_book(&[("Talk", slides), other]);
        let (site, messages) = try_build(&deck_with_table("slides.xlsx", &book));
        assert!(page_html(&site.expect(&messages), "index.html").contains("<h1>Talk</h1>"));
        assert!(messages.contains(message) && message.is_empty() == messages.is_empty());
    }

    let book = build_book(&[("Draft", slides), ("Slides", slides)]);
    let (site, messages) = try_build(&deck_with_table("slides.xlsx", &book));
    assert!(page_html(&site.expect(&messages), "index.html").contains("<h1>Slides</h1>"));
    assert_eq!(messages, "");
}

#[test]
fn the_columns_of_a_sheet_are_those_that_its_table_needs() {
    let mut deck = deck_with_table(
        "slides.xlsx",
        &build_book(&[("A", "Kopf,Satz"), ("B", "Kopf,Satz")]),
    );
    let settings = "[columns]\ntitle = 'Kopf'\nsubtitle = 'Satz'";
    deck.content
        .files
        .insert("deck.toml".into(), settings.into());
    assert!(try_build(&deck).1.contains(DOUBT));

    for (second, is_error) in [("Text,Translation", true), ("title,subtitle", false)] {
        let mut deck = deck_with_table("slides.tsv", OLD.as_bytes());
        let book = build_book(&[("A", "text,translation"), ("B", second)]);
        deck.content
            .files
            .insert("translations/de.xlsx".into(), book);
        let (site, messages) = try_build(&deck);
        assert_eq!(
            [site.is_none(), messages.contains(DOUBT)],
            [is_error; 2],
            "{messages}"
        );
    }
}

#[test]
fn no_deck_is_made_from_a_workbook_with_two_talks() {
    let folder = TempDir::new().expect("a folder can be made");
    let book = build_book(&[("Draft", "title,subtitle"), ("Final", "title,subtitle")]);
    fs::write(folder.path().join("talk.xlsx"), book).expect("it can be written");
    let arguments = ["new", "mine", "--lesson", "paxos", "--table", "talk.xlsx"];
    assert!(run(folder.path(), &arguments, 1).contains(DOUBT));
    assert!(!folder.path().join("mine").exists());
}
