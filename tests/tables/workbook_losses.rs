//! What a slide cannot keep of a workbook gets a warning, and nothing else does.

use crate::tables::spreadsheets::{build_ods, build_xlsx, deck_with_table, row_xml, zip_files};
use std::io::{Cursor, read_to_string};
use support::deck::{page_html, try_build};
use zip::ZipArchive;

/// Returns the page and the messages for a table with a header and one slide.
fn build(file: &str, bytes: &[u8]) -> (String, String) {
    let (site, messages) = try_build(&deck_with_table(file, bytes));
    let site = site.unwrap_or_else(|| panic!("{messages}"));
    (page_html(&site, "index.html"), messages)
}

/// The same for a workbook with these cells after the title, and this XML after its rows.
fn build_with_cells(cells: &str, after_rows: &str) -> (String, String) {
    let rows = row_xml(1, &["title", "subtitle", "more"])
        + &row_xml(2, &["One"]).replace("</row>", &format!("{cells}</row>"));
    let workbook = Cursor::new(build_xlsx(&[("slides", &rows)]));
    let mut archive = ZipArchive::new(workbook).expect("it is an archive");
    let end = "</sheetData>";
    let parts = (0..archive.len()).map(|index| {
        let part = archive.by_index(index).expect("it is there");
        let name = part.name().expect("it has one").to_string();
        let xml = read_to_string(part).expect("it is text");
        (name, xml.replace(end, &format!("{end}{after_rows}")))
    });
    build("slides.xlsx", &zip_files(parts.collect()))
}

#[test]
fn text_under_a_merged_cell_is_not_published() {
    let cells = "<c r='B2' t='inlineStr'><is><t>Kept</t></is></c>\
                 <c r='C2' t='inlineStr'><is><t>Classified</t></is></c>";
    for (merged, is_covered) in [
        ("B2:C2", true),
        ("C1:C2", true),
        ("B2:C9", true),
        ("B2:B9", false),
    ] {
        let merges = format!("<mergeCells><mergeCell ref='{merged}'/></mergeCells>");
        let (page, _) = build_with_cells(cells, &merges);
        assert!(page.contains("Kept"), "{merged}");
        assert_eq!(!page.contains("Classified"), is_covered, "{merged}");
    }
}

#[test]
fn a_style_of_some_words_is_reported_if_it_is_there() {
    let reading = "<rPh sb='0' eb='1'><t>じゅう</t></rPh>";
    for (font, words, after, is_lost) in [
        ("<vertAlign val='superscript'/>", "3", reading, true),
        ("<strike/>", "a_x000D_\nb", "", true),
        ("<strike val='true'/>", "3", "", true),
        ("<strike val='0'/>", "3", "", false),
        ("<vertAlign val='baseline'/>", "3", "", false),
        ("<strike/>", " ", "", false),
    ] {
        let runs = format!("<r><t>10</t></r><r><rPr>{font}</rPr><t>{words}</t></r>{after}");
        let (_, messages) = build_with_cells(&format!("<c t='inlineStr'><is>{runs}</is></c>"), "");
        assert_eq!(
            messages.contains("superscript"),
            is_lost,
            "{runs}: {messages}"
        );
    }
}

#[test]
fn a_formula_is_reported_if_its_link_or_its_result_is_missing() {
    for (formula, result, expected) in [
        (
            r#"HYPERLINK("https://example.org/a","Paper")"#,
            "Paper",
            "hyperlink",
        ),
        (
            r#"hyperlink("https://example.org/a","Paper")"#,
            "Paper",
            "hyperlink",
        ),
        (r#"HYPERLINK(A2,"Paper")"#, "Paper", "hyperlink"),
        (
            r#"HYPERLINK("https://example.org/a")"#,
            "https://example.org/a",
            "",
        ),
        (r#"IF(0,HYPERLINK("https://example.org/a"),"")"#, "", ""),
    ] {
        let cell = format!("<c r='B2' t='str'><f>{formula}</f><v>{result}</v></c>");
        let (_, of_excel) = build_with_cells(&cell, "");

        let plain = |text| format!("<table:table-cell><text:p>{text}</text:p></table:table-cell>");
        let typed = if result.is_empty() {
            ""
        } else {
            "office:value-type='string'"
        };
        let table = format!(
            "<table:table table:name='slides'><table:table-row>{}{}</table:table-row>\
             <table:table-row>{}<table:table-cell table:formula='of:={formula}' {typed}>\
             <text:p>{result}</text:p></table:table-cell></table:table-row></table:table>",
            plain("title"),
            plain("subtitle"),
            plain("One")
        );
        let (_, of_libreoffice) = build("slides.ods", &build_ods(&table));

        for messages in [of_excel, of_libreoffice] {
            assert_eq!(
                messages.is_empty(),
                expected.is_empty(),
                "{formula}: {messages}"
            );
            assert!(messages.contains(expected), "{formula}: {messages}");
        }
    }
}
