//! Tests reading slide tables from spreadsheet files. `tests/spreadsheets` holds the same table as
//! saved by several programs.

use std::fs;
use std::io::{Cursor, Write};
use std::path::Path;
use support::command::{run_synod, stdout_and_stderr};
use support::deck::{HEADER, build_or_panic, make_inputs, page_html, try_build};
use support::files::list_folder;
use synod::site::Inputs;
use tempfile::TempDir;
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

#[test]
fn a_table_means_the_same_whichever_program_saved_it() {
    let table = HEADER.replace('\n', "\tnotes:string\n")
        + "\tTwo, or three\tIt says \"no\", and stops.\t0.5\t0\t1\t0\t\"Smile.\nBreathe.\"\n\
           \tCafé 漢字\tAsk:<br>- one, or<br>- two\t1\t1\t1\t1\t\n\
           \tA \"long\" title\t\t1\t1\t0\t0\t\n";
    let build = |table: &[u8], ending: &str| {
        let mut deck = deck_with_table(&format!("slides.{ending}"), table);
        deck.extras.notes = true;
        build_or_panic(&deck).files
    };
    let expected = build(table.as_bytes(), "tsv");
    let folder = Path::new(env!("SYNOD_ROOT")).join("tests/spreadsheets");
    for path in list_folder(&folder).into_values() {
        let table = fs::read(&path).expect("it can be read");
        let ending = path
            .extension()
            .and_then(|ending| ending.to_str())
            .expect("it has one");
        assert!(build(&table, ending) == expected, "{}", path.display());
    }
}

/// Returns a deck whose only table is this file.
pub fn deck_with_table(file_name: &str, table: &[u8]) -> Inputs {
    let mut deck = make_inputs(b"", "");
    deck.content.files.remove("slides.tsv");
    deck.content
        .files
        .insert(file_name.to_string(), table.to_vec());
    deck
}

/// Builds a minimal XLSX file from the name and the XML rows of each sheet. A sheet whose name
/// begins with `hidden` is hidden.
pub fn build_xlsx(sheets: &[(&str, &str)]) -> Vec<u8> {
    build_xlsx_with_formats(&[], sheets)
}

/// Like `build_xlsx`, with number formats. A cell refers to one by its position, counted from 1. A
/// format such as `id 14` is a built-in one.
pub fn build_xlsx_with_formats(formats: &[&str], sheets: &[(&str, &str)]) -> Vec<u8> {
    const MAIN: &str = "http://schemas.openxmlformats.org/spreadsheetml/2006/main";
    const OFFICE: &str = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    const PACKAGE: &str = "http://schemas.openxmlformats.org/package/2006/relationships";
    let (mut list, mut links, mut files) = (String::new(), String::new(), Vec::new());
    for (nth, (name, rows)) in (1..).zip(sheets) {
        let state = if name.starts_with("hidden") {
            "hidden"
        } else {
            "visible"
        };
        list += &format!("<sheet name='{name}' sheetId='{nth}' state='{state}' r:id='r{nth}'/>");
        links += &format!(
            "<Relationship Id='r{nth}' Type='{OFFICE}/worksheet' Target='worksheets/{nth}.xml'/>"
        );
        let sheet = format!("<worksheet xmlns='{MAIN}'><sheetData>{rows}</sheetData></worksheet>");
        files.push((format!("xl/worksheets/{nth}.xml"), sheet));
    }
    let book =
        format!("<workbook xmlns='{MAIN}' xmlns:r='{OFFICE}'><sheets>{list}</sheets></workbook>");
    let links = format!("<Relationships xmlns='{PACKAGE}'>{links}</Relationships>");
    let start = format!(
        "<Relationships xmlns='{PACKAGE}'><Relationship Id='r1' Type='{OFFICE}/officeDocument' \
         Target='xl/workbook.xml'/></Relationships>"
    );
    let (mut codes, mut styles) = (String::new(), "<xf/>".to_string());
    // Ids below 164 are reserved for built-in formats.
    for (nth, code) in (200..).zip(formats) {
        if let Some(built_in) = code.strip_prefix("id ") {
            styles += &format!("<xf numFmtId='{built_in}'/>");
            continue;
        }
        codes += &format!("<numFmt numFmtId='{nth}' formatCode='{code}'/>");
        styles += &format!("<xf numFmtId='{nth}'/>");
    }
    let styles = format!(
        "<styleSheet xmlns='{MAIN}'><numFmts>{codes}</numFmts><cellXfs>{styles}</cellXfs>\
         </styleSheet>"
    );
    files.push(("xl/styles.xml".to_string(), styles));
    files.push(("_rels/.rels".to_string(), start));
    files.push(("xl/workbook.xml".to_string(), book));
    files.push(("xl/_rels/workbook.xml.rels".to_string(), links));
    zip_files(files)
}

/// Builds an OpenDocument spreadsheet from the XML of its sheets.
pub fn build_ods(sheets: &str) -> Vec<u8> {
    const NAMES: &str = "urn:oasis:names:tc:opendocument:xmlns";
    let content = format!(
        "<office:document-content xmlns:office='{NAMES}:office:1.0' xmlns:table='{NAMES}:table:1.0' \
         xmlns:text='{NAMES}:text:1.0' xmlns:xlink='http://www.w3.org/1999/xlink'><office:body>\
         <office:spreadsheet>{sheets}</office:spreadsheet></office:body></office:document-content>"
    );
    zip_files(vec![("content.xml".to_string(), content)])
}

pub fn zip_files(files: Vec<(String, String)>) -> Vec<u8> {
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, text) in files {
        archive
            .start_file(name, SimpleFileOptions::default())
            .expect("it can be packed");
        archive
            .write_all(text.as_bytes())
            .expect("it can be packed");
    }
    archive.finish().expect("it can be packed").into_inner()
}

/// Returns the XML of an XLSX row. A cell that begins with `=` is raw XML, any other is a string.
pub fn row_xml(number: usize, cells: &[&str]) -> String {
    let cell = |(column, text): (char, &&str)| match text.strip_prefix('=') {
        Some(value) => format!("<c r='{column}{number}'>{value}</c>"),
        None => format!("<c r='{column}{number}' t='inlineStr'><is><t>{text}</t></is></c>"),
    };
    let cells: String = ('A'..).zip(cells).map(cell).collect();
    format!("<row r='{number}'>{cells}</row>")
}

#[test]
fn mistakes_in_a_spreadsheet_name_its_cell() {
    let rows = row_xml(1, &["title", "subtitle", "opacity"])
        + &row_xml(5, &["One", "See [there](nowhere).", "=<v>2</v>"])
        + &row_xml(6, &["Two", "=<f>-x</f><v>3</v>", ""]);
    let (site, messages) = try_build(&deck_with_table(
        "slides.xlsx",
        &build_xlsx(&[("Sheet1", &rows)]),
    ));
    assert!(site.is_none());
    for expected in [
        " --> content/slides.xlsx, C5\n  |\n5 | 2\n  | ^\n",
        " --> content/slides.xlsx, B5\n  |\n5 | See [there](nowhere).\n",
    ] {
        assert!(messages.contains(expected), "{expected}: {messages}");
    }
}

#[test]
fn a_slide_shows_what_its_cell_shows() {
    let cells = [
        ("0.999", "0.0%", "99.9%"),
        ("5", "&quot;€&quot;#,##0.00", "€5.00"),
        ("7", "000", "007"),
        ("1234567", "#,##0", "1,234,567"),
        ("0.5", "# ?/?", "1/2"),
        ("1234567", "0.00E+00", "1.23E+06"),
        ("0.30000000000000004", "General", "0.3"),
        ("46082.75", "d mmmm yyyy, h:mm", "1 March 2026, 18:00"),
        ("1.5", "[h]:mm", "36:00"),
        ("0.00104745370370370", "id 47", "01:30.5"),
        ("1.005", "0.00", "1.01"),
        ("-2.675", "0.00", "-2.68"),
        ("1.0049", "0.00", "1.00"),
        ("0.285", "0%", "29%"),
        ("-12.5", "0.00;[Red]0.00", "-12.50"),
        ("-0.05", "+ 0%;- 0%", "- 5%"),
        ("-0.05", "0%;– 0%", "– 5%"),
        ("0", "0;-0;&quot;-&quot;", "-"),
        ("3", "0\\.", "3."),
        ("3", "\\*0\\*", "*3*"),
        ("3", "&quot;# &quot;0", "# 3"),
        ("46149", "[$-de-DE]d. mmmm yyyy", "7. Mai 2026"),
        ("46149", "id 14", "2026-05-07"),
        ("46149", "id 16", "7-May"),
    ];
    let mut rows = row_xml(1, &["title", "subtitle"]);
    for (nth, (value, ..)) in (1..).zip(&cells) {
        let number = format!("<c r='B{}' s='{nth}'><v>{value}</v></c></row>", nth + 1);
        rows += &row_xml(nth + 1, &["A"]).replace("</row>", &number);
    }
    let formats = cells.map(|(_, format, _)| format);
    let mut deck = deck_with_table(
        "slides.xlsx",
        &build_xlsx_with_formats(&formats, &[("A", &rows)]),
    );
    let (site, messages) = try_build(&deck);
    assert_eq!(messages, "");
    let site = site.expect("it is a deck");
    for (nth, (.., expected)) in cells.iter().enumerate() {
        let name = if nth == 0 {
            "index.html".to_string()
        } else {
            format!("{}.html", nth + 1)
        };
        let page = page_html(&site, &name);
        assert!(
            page.contains(&format!(">{expected}<")),
            "{expected}: {page}"
        );
    }

    let german = b"title = \"A\"\nlanguage = \"de\"\n".to_vec();
    deck.content.files.insert("deck.toml".to_string(), german);
    let (site, messages) = try_build(&deck);
    let site = site.expect("it is a deck");
    assert!(page_html(&site, "index.html").contains(">99,9%<"));
    assert!(page_html(&site, "4.html").contains(">1.234.567<"));
    assert!(page_html(&site, "8.html").contains(">1 März 2026, 18:00<"));
    assert_eq!(messages, "");
}

#[test]
fn east_asian_dates_and_times_are_not_shown_as_numbers() {
    for (format, value, expected) in [
        ("id 31", "46031", "2026-01-09"),
        ("id 57", "46031", "2026-01-09"),
        ("id 32", "0.75", "18:00"),
        ("id 55", "0.75", "18:00:00"),
    ] {
        let cell = format!("<c r='B2' s='1'><v>{value}</v></c></row>");
        let rows =
            row_xml(1, &["title", "subtitle"]) + &row_xml(2, &["A"]).replace("</row>", &cell);
        let book = build_xlsx_with_formats(&[format], &[("A", &rows)]);
        let site = build_or_panic(&deck_with_table("slides.xlsx", &book));
        assert!(page_html(&site, "index.html").contains(&format!(">{expected}<")));
    }
}

/// A numeric setting such as `opacity` may have any number format.
#[test]
fn a_setting_uses_the_value_of_its_cell_and_ignores_the_format() {
    let cell = |column, style, value| format!("<c r='{column}2' s='{style}'><v>{value}</v></c>");
    let numbers = cell('C', 1, "0.5") + &cell('D', 2, "1000") + "</row>";
    let rows = row_xml(1, &["title", "subtitle", "opacity", "state"])
        + &row_xml(2, &["A", "B"]).replace("</row>", &numbers);
    let book = build_xlsx_with_formats(&["0%", "#,##0"], &[("A", &rows)]);
    let plain = b"title\tsubtitle\topacity\tstate\nA\tB\t0.5\t1000\n";
    assert!(
        build_or_panic(&deck_with_table("slides.xlsx", &book)).files
            == build_or_panic(&make_inputs(plain, "")).files
    );
}

#[test]
fn an_empty_cell_at_the_end_of_a_row_does_not_get_the_number_before_it() {
    let header = row_xml(1, &["title", "subtitle", "nextenabled", "hidden"]);
    let slide = row_xml(2, &["A", "a"]).replace("</row>", "<c r='C2'><v>1</v></c></row>");
    let book = build_xlsx(&[("slides", &(header + &slide))]);
    let (site, messages) = try_build(&deck_with_table("slides.xlsx", &book));
    assert!(site.is_some(), "{messages}");
}

#[test]
fn what_a_spreadsheet_hides_is_not_published() {
    let header = row_xml(1, &["title", "subtitle"]);
    let exam = row_xml(3, &["Exam", "The answer is B."]);
    let shown = format!("{header}{}{exam}", row_xml(2, &["One", "Text"]));
    let shown = shown.replace("<row r='3'", "<row r='3' hidden='1'");
    let book = build_xlsx(&[("hidden", &(header + &exam)), ("Lecture", &shown)]);
    let (site, messages) = try_build(&deck_with_table("slides.xlsx", &book));
    let site = site.expect("it is a deck");
    assert!(page_html(&site, "index.html").contains("One"));
    assert!(
        site.files
            .values()
            .all(|file| !file.text().contains("answer is B"))
    );
    assert!(
        messages.contains("slides.xlsx, A3") && messages.contains("1 warning"),
        "{messages}"
    );
}

#[test]
fn a_row_is_hidden_however_the_file_says_so() {
    for start in ["<row hidden='true'", "<row r='3' ht='0' customHeight='1'"] {
        let exam = row_xml(3, &["Exam", "The answer is B."]).replace("<row r='3'", start);
        let rows = row_xml(1, &["title", "subtitle"]) + &row_xml(2, &["One", "Text"]) + &exam;
        let site = build_or_panic(&deck_with_table(
            "slides.xlsx",
            &build_xlsx(&[("A", &rows)]),
        ));
        assert!(
            !page_html(&site, "overview.html").contains("Exam"),
            "{start}"
        );
    }
}

/// The unreadable part might be the one that marks a row as hidden.
#[test]
fn a_spreadsheet_that_cannot_be_read_completely_is_a_mistake() {
    let rows = |cell: &str| row_xml(1, &["title", "subtitle"]) + &row_xml(2, &["One", cell]);
    let whole = build_xlsx(&[("A", &rows("Text"))]);
    let forbidden = "the invalid character U+FFFE after `Some text`";

    for (name, file, expected) in [
        (
            "slides.xlsx",
            build_xlsx(&[("A", &rows("Some text\u{fffe}"))]),
            forbidden,
        ),
        (
            "slides.xlsx",
            build_xlsx(&[("A", &rows("a&#11;<b>"))]),
            "not valid XML",
        ),
        (
            "slides.xlsx",
            build_xlsx(&[
                ("slides", &rows("=<v>7</v>").replace("'B2'", "'B2' t='s'")),
                ("B", &rows("Old")),
            ]),
            "the sheet `slides` is damaged",
        ),
        (
            "slides.xlsx",
            build_xlsx_with_formats(&["<"], &[("A", &rows("Text"))]),
            "`xl/styles.xml`",
        ),
        (
            "slides.xlsx",
            whole[..whole.len() / 2].to_vec(),
            "the file is truncated",
        ),
        (
            "slides.ods",
            build_ods("<text:p>Some text\u{fffe}</text:p>"),
            forbidden,
        ),
    ] {
        let (site, messages) = try_build(&deck_with_table(name, &file));
        assert!(site.is_none(), "{expected}");
        for expected in [expected, "cannot be read completely", "1 error"] {
            assert!(messages.contains(expected), "{expected}: {messages}");
        }
    }
}

#[test]
fn a_stray_quote_that_swallows_rows_is_an_error() {
    for table in [
        "title\tsubtitle\tnotes\nA\t\"Small\tClassified\nB\tWe sell 12\"\t\n",
        "title\tsubtitle\tnotes\nA\t\"Small\tClassified\n\nB\tWe sell 12\"\n",
        "title\tsubtitle\tnotes\nA\t\"Small\nB\tb\tClassified\nC\tWe sell 12\"\n",
        "title,subtitle,notes\nA,\"Small, we say,Classified\nB,We sell 12\",\n",
        "title\tsubtitle\nA\t\"Kinds:\na\tone\nb\ttwo\"\n",
    ] {
        let (site, messages) = try_build(&make_inputs(table.as_bytes(), ""));
        assert!(site.is_none(), "{table}");
        assert!(messages.contains("which look like rows"), "{messages}");
    }
}

#[test]
fn a_quoted_cell_with_tabs_and_line_breaks_is_one_cell() {
    for (table, n_slides) in [
        ("title\tsubtitle\nA\t\"if x:\n\treturn\"\n", 1),
        (
            "title\tsubtitle\nA\t\"Kinds:\n•\tone\no\ttwo\n1.\tthree\"\n",
            1,
        ),
        ("title\tsubtitle\nA\t\"a\tone\nb\ttwo\"\n", 1),
        ("title,subtitle,notes\nA,\"One, two\nThree, four\",\n", 1),
        ("title,subtitle\nA,\"Call\nf(a,b)\"\n", 1),
        // Somebody has typed a quotation that runs over two slides.
        (
            "state\ttitle\tsubtitle\n1\tA\t\"To be,\n2\tB\tor not\"\n",
            2,
        ),
        ("title\tsubtitle\tscene\nA\t\"To be,\t\nB\tor not\"\t\n", 2),
        ("title\tsubtitle\tnotes\nA\t\"To be,\t\nB\tor not\"\t\n", 2),
    ] {
        let (site, messages) = try_build(&make_inputs(table.as_bytes(), ""));
        let site = site.unwrap_or_else(|| panic!("{messages}"));
        assert_eq!(site.files.contains_key("2.html"), n_slides == 2, "{table}");
    }
}

#[test]
fn a_code_fence_around_a_table_is_no_slide() {
    let expected = build_or_panic(&make_inputs(b"title\tsubtitle\nOne\tText\n", "")).files;
    for table in [
        "```\ntitle\tsubtitle\nOne\tText\n```\n",
        "```csv,\ntitle,subtitle\nOne,Text\n```,",
        "~~~markdown\n| title | subtitle |\n|---|---|\n| One | Text |\n~~~\n",
    ] {
        let (site, messages) = try_build(&make_inputs(table.as_bytes(), ""));
        assert!(site.is_some_and(|site| site.files == expected), "{table}");
        assert!(
            messages.contains("code fence") && messages.contains("1 warning"),
            "{messages}"
        );
    }
}

/// A spreadsheet shows the apostrophes of a text file, and saves them into a workbook.
#[test]
fn an_apostrophe_before_a_formula_sign_is_not_on_the_slide() {
    let expected = build_or_panic(&make_inputs(b"title\tsubtitle\n=2*3\t- one\n", "")).files;
    let rows = row_xml(1, &["title", "subtitle"]) + &row_xml(2, &["'=2*3", "'- one"]);
    for (name, table) in [
        ("slides.csv", b"title,subtitle\n'=2*3,\"'- one\"\n".to_vec()),
        ("slides.xlsx", build_xlsx(&[("A", &rows)])),
    ] {
        assert!(
            build_or_panic(&deck_with_table(name, &table)).files == expected,
            "{name}"
        );
    }
}

/// Authors hide columns that they need only once, such as `scene`.
#[test]
fn texts_in_a_hidden_column_are_not_published() {
    let column = |name: &str, text: &str, hidden: &str| {
        let cell = "<table:table-cell><text:p>";
        format!(
            "<table:table table:name='A'><table:table-column/><table:table-column/>\
             <table:table-column {hidden}/><table:table-row>{cell}title</text:p></table:table-cell>\
             {cell}subtitle</text:p></table:table-cell>{cell}{name}</text:p></table:table-cell>\
             </table:table-row><table:table-row>{cell}One</text:p></table:table-cell>\
             {cell}Text</text:p></table:table-cell>{cell}{text}</text:p></table:table-cell>\
             </table:table-row></table:table>"
        )
    };
    let hidden = "table:visibility='collapse'";
    let (site, messages) = try_build(&deck_with_table(
        "slides.ods",
        &build_ods(&column("more", "Secret", hidden)),
    ));
    assert!(!page_html(&site.expect("it is a deck"), "index.html").contains("Secret"));
    assert!(messages.contains("slides.ods, C2"), "{messages}");
    let [shown, hidden] = ["", hidden].map(|hidden| column("state", "7", hidden));
    let [shown, hidden] =
        [shown, hidden].map(|book| deck_with_table("slides.ods", &build_ods(&book)));
    assert!(build_or_panic(&shown).files == build_or_panic(&hidden).files);
}

#[test]
fn what_a_spreadsheet_shows_and_a_slide_cannot_is_an_error() {
    let rows = row_xml(1, &["title", "subtitle", "more"])
        + &row_xml(2, &["A", "=<f>1+1</f>", "=<f>A1</f><v></v>"])
        + "<row r='3'><c r='A3' t='inlineStr'><is><t>B</t></is></c>\
           <c r='B3' t='e'><v>#N/A</v></c></row>";
    let (site, messages) = try_build(&deck_with_table(
        "slides.xlsx",
        &build_xlsx(&[("A", &rows)]),
    ));
    assert!(site.is_none());
    for expected in [
        "slides.xlsx, B2",
        "slides.xlsx, C2",
        "has not been calculated",
        "spreadsheet error `#N/A`",
    ] {
        assert!(messages.contains(expected), "{expected}: {messages}");
    }
}

#[test]
fn a_table_in_the_cells_of_a_spreadsheet_is_told_how_to_get_on_a_slide() {
    let rows = row_xml(1, &["title", "subtitle"]) + &row_xml(2, &["Etna", "Italy", "3403"]);
    let workbook = build_xlsx(&[("slides", &rows)]);
    let (_, messages) = try_build(&deck_with_table("slides.xlsx", &workbook));
    assert!(messages.contains("written in one cell"), "{messages}");
}

#[test]
fn a_spreadsheet_of_libreoffice_is_read_as_it_is_shown() {
    let cell = |text: &str| format!("<table:table-cell>{text}</table:table-cell>");
    let plain = |text: &str| cell(&format!("<text:p>{text}</text:p>"));
    let row = |cells: &str| format!("<table:table-row>{cells}</table:table-row>");
    let sheet =
        |name: &str, rows: &str| format!("<table:table table:name='{name}'>{rows}</table:table>");
    let header = row(&(plain("title") + &plain("subtitle")));
    let number = "<table:table-cell office:value-type='percentage' office:value='0.999'>\
                  <office:annotation><text:p>check</text:p></office:annotation>\
                  <text:p>99.9%</text:p></table:table-cell>";
    let link = "<text:p>See <text:a xlink:href='https://example.org/'>it</text:a>.</text:p>";
    let hidden =
        row(&(plain("Exam") + &plain("B"))).replace("-row>", "-row table:visibility='filter'>");
    let hidden = hidden.replace(
        "</table:table-row table:visibility='filter'>",
        "</table:table-row>",
    );
    let lecture =
        header + &row(&(plain("Up") + number)) + &row(&(plain("Link") + &cell(link))) + &hidden;
    let sources = row(&(plain("Title") + &plain("Author")));
    let book = build_ods(&(sheet("Lecture", &lecture) + &sheet("Sources", &sources)));
    let (site, messages) = try_build(&deck_with_table("slides.ods", &book));
    let site = site.unwrap_or_else(|| panic!("{messages}"));
    assert!(page_html(&site, "index.html").contains(">99.9%<"));
    assert!(page_html(&site, "2.html").contains("href=\"https://example.org/\""));
    assert!(!site.files.contains_key("3.html"));
    for expected in ["only the first sheet, `Lecture`, is read", "slides.ods, A4"] {
        assert!(messages.contains(expected), "{expected}: {messages}");
    }
}

#[test]
fn a_file_that_is_no_spreadsheet_says_what_it_is() {
    for (file, expected) in [
        (&b"title;subtitle\nA;B\n"[..], "text separated by commas"),
        (
            // The signature of an OLE container, in which Excel stores encrypted workbooks.
            b"\xD0\xCF\x11\xE0\xA1\xB1\x1A\xE1",
            "save it without a password",
        ),
    ] {
        for name in ["slides.xlsx", "slides.ods"] {
            let (site, messages) = try_build(&deck_with_table(name, file));
            assert!(site.is_none() && messages.contains(expected), "{messages}");
            assert!(messages.contains("1 error"), "{messages}");
        }
    }
}

#[test]
fn formula_errors_are_refused() {
    let table = format!("{HEADER}\tA\t#NAME?\t1\t1\t1\t0\n");
    let (site, messages) = try_build(&make_inputs(table.as_bytes(), ""));
    assert!(site.is_none(), "{messages}");
    for expected in ["spreadsheet error `#NAME?`", "slides.tsv:2:4"] {
        assert!(messages.contains(expected), "{expected}: {messages}");
    }
}

#[test]
fn a_lost_value_is_an_error_only_where_it_is_shown() {
    for (table, expected) in [
        ("title,bullet 1,bullet 2\nA,b,#REF!\n", "`#REF!`"),
        ("title,subtitle\nA,####\n", "too narrow"),
        ("title,subtitle\nA,One\nand two\n", "only one cell"),
        ("title,subtitle\nA,One\netcd,\n", ""),
        ("title,subtitle\nA,\\#REF!\n", ""),
        ("title,subtitle,sum\nA,b,#REF!\n", ""),
        ("title,subtitle,hidden\nA,b,0\nC,#REF!,1\n", ""),
    ] {
        let (site, messages) = try_build(&deck_with_table("slides.csv", table.as_bytes()));
        assert_eq!(site.is_some(), expected.is_empty(), "{table}: {messages}");
        assert!(messages.contains(expected), "{table}: {messages}");
    }
}

/// Excel needs a byte order mark to recognise UTF-8, and treats a cell as a formula if it begins
/// with `=`, `+`, `-` or `@`.
#[test]
fn tables_that_synod_writes_can_be_opened_in_excel() {
    let folder = TempDir::new().expect("a folder can be made");
    let (lessons, _) = stdout_and_stderr(&run_synod(folder.path(), &["new", "--list"]));
    let lessons = lessons.lines().take_while(|line| !line.is_empty());
    let lessons = lessons
        .filter_map(|line| line.split(' ').next())
        .map(|name| ["--lesson", name]);
    for (nth, lesson) in lessons.map(Vec::from).chain([Vec::new()]).enumerate() {
        let name = nth.to_string();
        let output = run_synod(
            folder.path(),
            &[&["new", name.as_str()], &lesson[..]].concat(),
        );
        assert!(
            output.status.success(),
            "{lesson:?}: {}",
            stdout_and_stderr(&output).1
        );
        let table = fs::read_to_string(folder.path().join(name).join("content/slides.tsv"));
        let table = table.expect("it is text");
        let cells = table
            .strip_prefix('\u{FEFF}')
            .expect("it has a mark")
            .split(['\t', '\n']);
        let formulas: Vec<&str> = cells
            .filter(|cell| cell.starts_with(['=', '+', '-', '@']))
            .collect();
        assert!(formulas.is_empty(), "{lesson:?}: {formulas:?}");
    }
}

/// Windows hides file extensions, so what looks like `slides.tsv` may be `slides.tsv.txt`.
#[test]
fn a_file_with_nearly_the_right_name_is_found() {
    for (actual_name, expected_name, expected) in [
        (
            "slides.tsv.txt",
            "slides.tsv",
            "rename `slides.tsv.txt` to `slides.tsv`",
        ),
        ("slides.xls", "slides.tsv", "save it as an Excel workbook"),
        (
            "slides.fods",
            "slides.tsv",
            "open `slides.fods` in your spreadsheet program",
        ),
        (
            "slides.txt",
            "slides.tsv",
            "rename `slides.txt` to `slides.tsv`",
        ),
        ("Slides (2).TXT", "slides.tsv", "rename `Slides (2).TXT` to"),
        (
            "slides.tab",
            "slides.tsv",
            "rename `slides.tab` to `slides.tsv`",
        ),
        ("slides", "slides.tsv", "rename `slides` to `slides.tsv`"),
        ("Book1.txt", "slides.tsv", "if `Book1.txt` is the table"),
        (
            "Lecture - slides.csv",
            "slides.tsv",
            "rename `Lecture - slides.csv` to `slides.csv`",
        ),
        (
            "slides.xlsx.csv",
            "slides.tsv",
            "rename `slides.xlsx.csv` to `slides.csv`",
        ),
        (
            "Deck.toml.txt",
            "deck.toml",
            "rename `Deck.toml.txt` to `deck.toml`",
        ),
        (
            "scenes.toml.txt",
            "scenes.toml",
            "rename `scenes.toml.txt` to `scenes.toml`",
        ),
    ] {
        let folder = TempDir::new().expect("a folder can be made");
        assert!(
            run_synod(folder.path(), &["new", "-q", "."])
                .status
                .success()
        );
        let content = folder.path().join("content");
        fs::rename(content.join(expected_name), content.join(actual_name)).expect("it is there");
        let (_, messages) = stdout_and_stderr(&run_synod(folder.path(), &["-q"]));
        assert!(messages.contains(expected), "{actual_name}: {messages}");
    }
}

#[test]
fn a_workbook_that_is_copied_over_a_table_of_text_is_told_to_be_renamed() {
    let folder = TempDir::new().expect("a folder can be made");
    let content = folder.path().join("content");
    fs::create_dir(&content).expect("it is new");
    fs::write(content.join("slides.tsv"), b"PK\x03\x04\x14\0\xff").expect("it can be written");
    let output = run_synod(folder.path(), &[]);
    let (_, messages) = stdout_and_stderr(&output);
    assert!(!output.status.success());
    for expected in ["content/slides.tsv", "ends in `.xlsx`", "1 error"] {
        assert!(messages.contains(expected), "{expected}: {messages}");
    }
}

#[test]
fn a_copy_of_the_table_that_is_not_read_is_a_warning() {
    let folder = TempDir::new().expect("a folder can be made");
    assert!(
        run_synod(folder.path(), &["new", "-q", "."])
            .status
            .success()
    );
    let content = folder.path().join("content");
    for name in [
        "slides.xlsx.csv",
        "slides (1).csv",
        "slides.tsv~",
        "~$slides.xlsx",
        "data.csv",
        "slides.txt",
        "ideas for slides.txt",
    ] {
        fs::write(content.join(name), "title,subtitle\nA,B\n").expect("it can be written");
    }
    let (_, messages) = stdout_and_stderr(&run_synod(folder.path(), &[]));
    for expected in [
        "content/slides.xlsx.csv",
        "content/slides (1).csv",
        "content/slides.txt",
        "3 warnings",
    ] {
        assert!(messages.contains(expected), "{expected}: {messages}");
    }
}

/// People write a title above a table, and word processors insert non-breaking spaces.
#[test]
fn what_people_add_to_a_table_makes_no_difference() {
    let expected = build_or_panic(&make_inputs(b"title\tsubtitle\nOne, two\tText\n", "")).files;
    for (name, table) in [
        (
            "slides.csv",
            &b"My lecture,\n,\ntitle,subtitle\n\"One, two\",Text\n"[..],
        ),
        (
            "slides.tsv",
            b"My lecture\n\ntitle\tsubtitle\nOne, two\tText\n",
        ),
        ("slides.csv", b"Week 7;\ntitle;subtitle\nOne, two;Text\n"),
        ("slides.csv", b"title|subtitle\nOne, two|Text\n"),
        (
            "slides.csv",
            b"| title | subtitle |\n|---|:--|\n| One, two | Text |\n",
        ),
    ] {
        assert!(
            build_or_panic(&deck_with_table(name, table)).files == expected,
            "{name}"
        );
    }
    let rows = row_xml(1, &["Week 7"])
        + &row_xml(3, &["title", "subtitle"])
        + &row_xml(4, &["One, two", "Text"]);
    let book = build_xlsx(&[("Sheet1", &rows)]);
    assert!(build_or_panic(&deck_with_table("slides.xlsx", &book)).files == expected);
    let mut deck = make_inputs(b"title\tsubtitle\nOne, two\tText\n", "");
    let settings = "title\u{a0}=\u{a0}\"A deck\"\n".as_bytes().to_vec();
    deck.content.files.insert("deck.toml".to_string(), settings);
    assert!(build_or_panic(&deck).files == expected);
}

#[test]
fn a_small_file_with_a_huge_table_is_refused() {
    let repeated = |n_rows: u32, text: &str| {
        let row = format!(
            "<table:table-row table:number-rows-repeated='1000'><table:table-cell \
             table:number-columns-repeated='1000'><text:p>{text}</text:p></table:table-cell>\
             </table:table-row>"
        );
        let rows = row.repeat(n_rows as usize / 1000);
        build_ods(&format!("<table:table table:name='A'>{rows}</table:table>"))
    };
    let parts = (0..=2_000).map(|it| (it.to_string(), String::new()));
    let blanks = vec![("content.xml".to_string(), " ".repeat(65 << 20))];
    for (file, limit) in [
        (repeated(2_000, "a"), "1000000 cells"),
        (repeated(1_000, &"a".repeat(9_000)), "16 MB of text"),
        (zip_files(parts.collect()), "2000 sheets"),
        (zip_files(blanks), "64 MB when unpacked"),
    ] {
        let (site, messages) = try_build(&deck_with_table("slides.ods", &file));
        assert!(site.is_none() && messages.contains(limit), "{messages}");
    }
}

#[test]
fn a_cell_in_the_far_corner_needs_no_room_for_those_between() {
    let corner = row_xml(1_048_576, &["x"]).replace("'A1", "'XFD1");
    let rows = row_xml(1, &["title", "subtitle"]) + &row_xml(2, &["One", "Text"]) + &corner;
    let (_, messages) = try_build(&deck_with_table(
        "slides.xlsx",
        &build_xlsx(&[("A", &rows)]),
    ));
    assert!(messages.contains("1048576"), "{messages}");
}
