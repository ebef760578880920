//! Tests that the styles, links, merges and pictures of a sheet reach the slide, or are errors.

use crate::tables::spreadsheets::{build_ods, build_xlsx, deck_with_table, row_xml, zip_files};
use patch::table_patch::apply_change;
use std::io::{Cursor, read_to_string};
use support::deck::{build_or_panic, page_html, try_build};
use synod::site::Inputs;
use table::change::Change;
use table::schema::Column;
use zip::ZipArchive;

const OFFICE: &str = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";

/// Returns the first page, or else the messages.
fn page_or_messages(deck: &Inputs) -> String {
    let (site, messages) = try_build(deck);
    let Some(site) = site else { return messages };
    assert_eq!(messages, "");
    page_html(&site, "index.html")
}

/// Replaces `old` in all parts of an archive, and adds more parts.
fn patch_archive(file: Vec<u8>, old: &str, new: &str, more: &[(&str, &str)]) -> Vec<u8> {
    let mut archive = ZipArchive::new(Cursor::new(file)).expect("it is an archive");
    let parts = (0..archive.len()).map(|index| {
        let part = archive.by_index(index).expect("it is there");
        let name = part.name().expect("it has one").to_string();
        let xml = read_to_string(part).expect("it is text");
        (name, xml.replace(old, new))
    });
    let more = more.iter().map(|it| (it.0.to_string(), it.1.to_string()));
    zip_files(parts.chain(more).collect())
}

/// Builds a workbook with these cells after the first title, and this XML after its rows.
fn workbook(cells: &str, after_rows: &str, parts: &[(&str, &str)]) -> Vec<u8> {
    let rows = row_xml(1, &["title", "subtitle", "more"])
        + &row_xml(2, &["One"]).replace("</row>", &format!("{cells}</row>"))
        + &row_xml(3, &["Two"]);
    let end = "</sheetData>";
    let file = build_xlsx(&[("slides", &rows)]);
    patch_archive(file, end, &format!("{end}{after_rows}"), parts)
}

fn excel_deck(cells: &str, after_rows: &str) -> Inputs {
    deck_with_table("slides.xlsx", &workbook(cells, after_rows, &[]))
}

/// Builds an OpenDocument deck with this cell after the title, and these shapes on the page.
fn open_document_deck(cell: &str, shapes: &str) -> Inputs {
    let plain = |text| format!("<table:table-cell><text:p>{text}</text:p></table:table-cell>");
    let row =
        |cells: String| format!("<table:table-row style-name='size'>{cells}</table:table-row>");
    let table = format!(
        "<table:table table:name='slides'><shapes>{shapes}</shapes>\
         <table:table-column style-name='size' number-columns-repeated='9'/>{}{}</table:table>",
        row(plain("title") + &plain("subtitle")),
        row(plain("One") + cell)
    );
    let styles = "<automatic-styles><style name='up'><text text-position='super 58%'/></style>\
        <style name='down'><text text-position='-33% 58%'/></style>\
        <style name='struck'><text text-line-through-style='solid'/></style>\
        <style name='heir' parent-style-name='struck'/>\
        <style name='size'><size row-height='1cm' column-width='1in'/></style>\
        </automatic-styles><office:body>";
    let file = patch_archive(build_ods(&table), "<office:body>", styles, &[]);
    deck_with_table("slides.ods", &file)
}

fn rich_cell(before: &str, font: &str, words: &str) -> String {
    format!(
        "<c r='B2' t='inlineStr'><is><r><t>{before}</t></r><r><rPr>{font}</rPr><t>{words}</t></r>\
         <rPh sb='0' eb='1'><t>じゅう</t></rPh></is></c>"
    )
}

/// Builds a deck whose first text has a hyperlink, as part of the range `cells`.
fn linked_deck(text: &str, cells: &str) -> Inputs {
    let links = format!(
        "<Relationships><Relationship Id='h' Type='{OFFICE}/hyperlink' Target='https://a.org/' \
         TargetMode='External'/></Relationships>"
    );
    let text = text.replace('<', "&lt;");
    let file = workbook(
        &format!("<c r='B2' t='inlineStr'><is><t>{text}</t></is></c>"),
        &format!("<hyperlinks><hyperlink xmlns:r='{OFFICE}' ref='{cells}' r:id='h'/></hyperlinks>"),
        &[("xl/worksheets/_rels/1.xml.rels", &links)],
    );
    deck_with_table("slides.xlsx", &file)
}

#[test]
fn a_hyperlink_leaves_the_markup_of_its_cell_alone() {
    // The guillemets are around what gets the link.
    for marked in [
        "«Why?»\n. . .\n«So.»",
        "«Why?»<br>\\pause<br>- «So.»",
        "::left 60%::\n«A»\n::right::\n[B](https://b.org/)",
        "> [!NOTE]\n> - «A»\n> . . .\n> «B»",
        "«Costs»\n\nA | B\n--- | ---\n1 | 2",
        "«Run»\n```\nmake\n```\n$$\nx\n$$\n«Done»",
        "«**A<br>B** `<br>`»\nSee https://b.org/",
        "«→»",
    ] {
        let linked = linked_deck(&marked.replace(['«', '»'], ""), "B2:B9");
        let typed = marked.replace('«', "[").replace('»', "](https://a.org/)");
        let [linked, typed] = [linked, linked_deck(&typed, "D9")].map(|it| build_or_panic(&it));
        assert!(linked.files == typed.files, "{marked}");
    }
    let shown = page_or_messages(&linked_deck("A | B\n--- | ---\n1 | 2", "B2"));
    assert!(shown.contains("hyperlink is only on a table"), "{shown}");
}

#[test]
fn the_zero_that_a_script_stores_for_a_formula_is_refused() {
    for (flag, cell, expected) in [
        ("1", "<f>1+2</f><v>0</v>", "has not been calculated"),
        ("1", "<f>1+2</f><v>3</v>", ">3<"),
        ("1", "<v>0</v>", ">0<"),
        ("0", "<f>1-1</f><v>0</v>", ">0<"),
        // This is how the editor leaves a workbook.
        ("true", "<f>1-1</f><v>0</v>", ">0<"),
    ] {
        let file = workbook(&format!("<c r='B2'>{cell}</c>"), "", &[]);
        let settings = format!("</sheets><calcPr fullCalcOnLoad='{flag}'/>");
        let file = patch_archive(file, "</sheets>", &settings, &[]);
        let shown = page_or_messages(&deck_with_table("slides.xlsx", &file));
        assert!(shown.contains(expected), "{flag} {cell}: {shown}");
    }
}

#[test]
fn text_under_a_merged_cell_is_not_published() {
    let cells = "<c r='B2' t='inlineStr'><is><t>Kept</t></is></c>\
                 <c r='C2' t='inlineStr'><is><t>Classified</t></is></c>";
    for (merged, is_covered, is_repeated) in [
        ("B2:C2", true, false),
        ("C1:C2", true, false),
        ("B2:C9", true, true),
        ("B2:B9", false, true),
    ] {
        let merges = format!("<mergeCells><mergeCell ref='{merged}'/></mergeCells>");
        let site = build_or_panic(&excel_deck(cells, &merges));
        let page = page_html(&site, "index.html");
        assert!(page.contains("Kept"), "{merged}");
        assert_eq!(!page.contains("Classified"), is_covered, "{merged}");
        assert_eq!(page_html(&site, "2.html").contains(">Kept<"), is_repeated);
        assert!(!site.files.contains_key("3.html"), "{merged}");
    }
}

#[test]
fn the_styles_of_words_in_a_workbook_are_kept() {
    let raised = "<vertAlign val='superscript'/>";
    for (before, font, words, expected) in [
        ("10", raised, "6", ">10<sup>6</sup><"),
        ("CO", "<vertAlign val='subscript'/>", "2", "CO<sub>2</sub>"),
        ("1", "<strike val='true'/>", "4", "1<del>4</del>"),
        ("- a", "<strike/>", "b_x000D_\n- c", "<li><del>c</del></li>"),
        ("10", "<strike val='0'/>", "3", ">103<"),
        ("10", "<vertAlign val='baseline'/>", "3", ">103<"),
        ("`x", raised, "2`", "is in code"),
    ] {
        let shown = page_or_messages(&excel_deck(&rich_cell(before, font, words), ""));
        assert!(shown.contains(expected), "{expected}: {shown}");
    }
}

#[test]
fn the_styles_and_signs_of_an_open_document_are_kept() {
    let negative = "value-type='float' value='-5'";
    for (attributes, text, expected) in [
        ("", "10<span style-name='up'>6</span>", "10<sup>6</sup>"),
        ("", "CO<span style-name='down'>2</span>", "CO<sub>2</sub>"),
        ("style-name='heir'", "Old", "<del>Old</del>"),
        (negative, "5.00", ">-5.00<"),
        (negative, "(5)", ">(5)<"),
        (negative, "- 5", ">- 5<"),
        ("formula='of:=1+1'", "2", "has not been calculated"),
    ] {
        let cell = format!("<table:table-cell {attributes}><p>{text}</p></table:table-cell>");
        let shown = page_or_messages(&open_document_deck(&cell, ""));
        assert!(shown.contains(expected), "{expected}: {shown}");
    }
}

#[test]
fn the_link_of_a_formula_is_kept_or_refused() {
    let link = "href=\"https://a.org/One\"";
    for (formula, result, expected) in [
        (r#"hyperlink("https://a.org/One","Paper")"#, "Paper", link),
        (r#"HYPERLINK("https://a.org/"&amp;$A2,"P")"#, "P", link),
        (
            r#"HYPERLINK("https://a.org/One")"#,
            "https://a.org/One",
            link,
        ),
        (r#"IF(0,HYPERLINK("https://a.org/"),"")"#, "", "<h1"),
        (
            r#"HYPERLINK(LOWER(A2),"P")"#,
            "P",
            "hyperlink is calculated",
        ),
    ] {
        let of_excel = format!("<c r='B2' t='str'><f>{formula}</f><v>{result}</v></c>");
        let of_libreoffice = format!(
            "<table:table-cell formula='of:={formula}' value-type='string'><p>{result}</p>\
             </table:table-cell>"
        );
        for deck in [
            excel_deck(&of_excel, ""),
            open_document_deck(&of_libreoffice, ""),
        ] {
            let shown = page_or_messages(&deck);
            assert!(shown.contains(expected), "{formula}: {shown}");
        }
    }
}

#[test]
fn a_picture_is_an_error_only_over_a_cell_that_is_shown() {
    let links = format!(
        "<Relationships><Relationship Id='d' Type='{OFFICE}/drawing' Target='../d.xml'/>\
         </Relationships>"
    );
    let mut decks = Vec::new();
    for (column, row, is_over) in [(1, 1, true), (3, 1, false), (1, 5, false)] {
        let drawing = format!(
            "<wsDr><oneCellAnchor><from><col>{column}</col><row>{row}</row></from><pic/>\
             </oneCellAnchor></wsDr>"
        );
        let parts = [
            ("xl/worksheets/_rels/1.xml.rels", &*links),
            ("xl/d.xml", &drawing),
        ];
        decks.push((
            deck_with_table("slides.xlsx", &workbook("", "", &parts)),
            is_over,
        ));
        let frame = format!(
            "<frame x='{column}.1in' y='{row}.1cm' width='9mm' height='5mm'><image/></frame>"
        );
        decks.push((open_document_deck("", &frame), is_over));
    }
    let anchored = "<table:table-cell><frame><image/></frame></table:table-cell>";
    decks.push((open_document_deck(anchored, ""), true));
    decks.push((
        excel_deck("<c r='B2' t='e' vm='1'><v>#VALUE!</v></c>", ""),
        true,
    ));

    for (deck, is_over) in decks {
        let shown = page_or_messages(&deck);
        let is_refused = shown.contains("a picture lies over") && shown.contains(", B2");
        assert_eq!(is_refused, is_over, "{shown}");
    }
}

#[test]
fn an_edit_keeps_styles_and_links() {
    let columns = ["title", "subtitle"].map(|name| Column {
        name,
        kind: "string",
        optional: false,
    });
    let links = format!(
        "<Relationships><Relationship Id='h' Type='{OFFICE}/hyperlink' Target='https://a.org/' \
         TargetMode='External'/></Relationships>"
    );
    let file = workbook(
        &rich_cell("10", "<vertAlign val='superscript'/>", "6"),
        &format!("<hyperlinks><hyperlink xmlns:r='{OFFICE}' ref='B2' r:id='h'/></hyperlinks>"),
        &[("xl/worksheets/_rels/1.xml.rels", &links)],
    );
    for (column, text, expected) in [
        ("title", "New", ">10<sup>6</sup></a>"),
        (
            "subtitle",
            "[2<sup>6</sup>](https://a.org/)",
            ">2<sup>6</sup></a>",
        ),
        ("subtitle", "No link", ">No link</p>"),
    ] {
        let (column, text) = (column.to_string(), text.to_string());
        let change = Change::SetCell {
            row: 0,
            column,
            text,
        };
        let changed = apply_change("a.xlsx", &file, &columns, &change).expect("it can be saved");
        let shown = page_or_messages(&deck_with_table("slides.xlsx", &changed));
        assert!(shown.contains(expected), "{expected}: {shown}");
    }
}
