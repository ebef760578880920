//! Tests that `grade` blames no student for what a platform, a spreadsheet or a mail filter did.

use crate::scenes::homework::{first_link, make_deck};
use crate::tables::spreadsheets::{
    build_ods, build_xlsx, build_xlsx_with_formats, row_xml, zip_files,
};
use diagnostic::{Diagnostics, report};
use generator::archive;
use grade::{GradeRequest, grade_table};
use scene::Scene;
use std::ops::ControlFlow;
use synod::site;

/// Returns the graded table as it is written, and the messages.
fn grade_file(bytes: &[u8], columns: [&str; 2]) -> (String, String) {
    let mut found = Diagnostics::new();
    let on_progress = &mut |_: site::Progress<'_>| ControlFlow::Continue(());
    let content =
        generator::site::load_content(&make_deck(&[]), on_progress, &mut Diagnostics::new());
    let request = GradeRequest {
        scene: "two-logs",
        scenes_path: "scenes.toml",
        table_path: "links.csv",
        columns,
    };
    let plays: Vec<_> = content.scenes.iter().filter_map(Scene::play).collect();
    let grades = grade_table(&plays, request, bytes, &mut found);
    let table = grades.map(|it| it.table.to_bytes()).unwrap_or_default();
    let table = String::from_utf8(table).expect("it is UTF-8");
    (table, report::render(&found))
}

fn assert_reached(bytes: &[u8], columns: [&str; 2]) -> String {
    let (table, messages) = grade_file(bytes, columns);
    let table = table.replace([';', '\t'], ",");
    let input = String::from_utf8_lossy(bytes);
    assert!(table.contains(",reached,3,,,"), "{input}{table}{messages}");
    table
}

fn percent_encode(text: &str) -> String {
    let encode = |it: char| match it {
        'a'..='z' | 'A'..='Z' | '0'..='9' | '.' => it.to_string(),
        _ => format!("%{:02X}", u32::from(it)),
    };
    text.chars().map(encode).collect()
}

fn safe_links(url: &str) -> String {
    format!("https://a.example/?url={}&data=05%7C", percent_encode(url))
}

fn proofpoint_2(url: &str) -> String {
    let url = percent_encode(url).replace("%2F", "_").replace('%', "-");
    format!("https://b.example/v2/url?u={url}&d=Dw&e=")
}

fn proofpoint_3(url: &str) -> String {
    let url = url.replace(['%', '#'], "*");
    format!("https://c.example/v3/__{url}__;Iw!!x$")
}

fn as_html(url: &str) -> String {
    let url = url.replace('&', "&amp;").replace('=', "&#61;");
    format!("<a href='{}'>my run</a>", url.replace('/', "&#x2F;"))
}

#[test]
fn a_link_is_found_inside_any_two_wrappers() {
    let wrappers = [safe_links, proofpoint_2, proofpoint_3];
    let mut cells = Vec::new();
    for inner in wrappers {
        cells.extend(wrappers.map(|outer| outer(&inner(first_link()))));
        cells.push(as_html(&inner(first_link())));
    }
    let (start, end) = first_link().split_at(60);
    cells.extend([
        format!("{start}<wbr>{end}"),
        format!("{start}=\n{end}").replacen("homework=", "homework=3D", 1),
        first_link().replace('/', "\\/"),
        first_link().replace('-', "\u{2011}"),
        (0..8).fold(first_link().to_string(), |url, _| safe_links(&url)),
    ]);
    for cell in cells {
        let table = format!("id,link\ns1,\"{cell}\"\n");
        assert_reached(table.as_bytes(), ["id", "link"]);
    }
}

#[test]
fn a_column_may_have_any_name() {
    let link = first_link();
    for (header, columns) in [
        ("sis_id,7001: Paste it.", ["sis_id", "7001: Paste it."]),
        ("sis_id,7001: Paste it.", ["sis_id", "7001"]),
        (
            "\"Student ID:\",\"Your link, please\"",
            ["Student ID:", "your link, please"],
        ),
        (
            "Student’s\u{a0}ID,\"Link\n(all; of it)\"",
            ["student's id", "Link (all; of it)"],
        ),
        ("Week 3\n\n id , \"link\" ", ["id", "link"]),
    ] {
        assert_reached(format!("{header}\n#s1,{link}\n").as_bytes(), columns);
    }
    let (_, messages) = grade_file(b"Matrikel;Antwort 1\n1;2\n", ["id", "link"]);
    assert!(messages.contains("`Matrikel`, `Antwort 1`"), "{messages}");
}

#[test]
fn a_hyperlink_counts_whatever_its_cell_shows() {
    let link = first_link();
    let (page, fragment) = link.split_once('#').expect("it has a fragment");
    let header = row_xml(1, &["id", "link"]);
    let formula = format!("=<f>HYPERLINK(\"{page}\"&amp;\"#{fragment}\",\"Mine\")</f><v>0</v>");
    let rows = header.clone() + &row_xml(2, &["s1", &formula]);
    let book = build_xlsx(&[("About", &row_xml(1, &["Week 3"])), ("Answers", &rows)]);
    assert_reached(&book, ["id", "link"]);

    let formula = "=<f>HYPERLINK($C2,\"Mine\")</f><v>0</v>";
    let rows = row_xml(1, &["id", "link", "raw"]) + &row_xml(2, &["s1", formula, link]);
    assert_reached(&build_xlsx(&[("Answers", &rows)]), ["id", "link"]);

    // Excel stores the fragment apart from the page.
    const OFFICE: &str = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    let book = build_xlsx(&[("Answers", &(header + &row_xml(2, &["s1", "Mine"])))]);
    let hyperlinks = format!(
        "</sheetData><hyperlinks><hyperlink xmlns:r='{OFFICE}' ref='B2' r:id='h' \
         location='{fragment}'/></hyperlinks>"
    );
    let parts = archive::unpack(&book)
        .expect("it is an archive")
        .into_iter();
    let parts = parts.map(|(path, bytes)| {
        let text = String::from_utf8_lossy(&bytes).replace("</sheetData>", &hyperlinks);
        (path, text)
    });
    let targets = format!(
        "<Relationships><Relationship Id='h' Type='{OFFICE}/hyperlink' Target='{page}' \
         TargetMode='External'/></Relationships>"
    );
    let targets = ("xl/worksheets/_rels/1.xml.rels".to_string(), targets);
    let table = assert_reached(&zip_files(parts.chain([targets]).collect()), ["id", "link"]);
    assert!(table.contains(&format!("Mine {link}")), "{table}");

    let row = |cells: [&str; 2]| {
        let cells =
            cells.map(|it| format!("<table:table-cell><text:p>{it}</text:p></table:table-cell>"));
        format!("<table:table-row>{}</table:table-row>", cells.concat())
    };
    let anchor = format!("<text:a xlink:href='{link}'>Mine</text:a>");
    let linked_id = "<text:a xlink:href='https://example.org/profile'>s1</text:a>";
    let rows = row(["id", "link"]) + &row([linked_id, &anchor]);
    let book = build_ods(&format!("<table:table>{rows}</table:table>"));
    assert_reached(&book, ["id", "link"]);
}

#[test]
fn numbers_are_copied_as_they_are_stored() {
    let cells = ["-2.5", "202612345678", "46083"]
        .into_iter()
        .zip('C'..)
        .zip(1..);
    let cells = cells.map(|((number, column), style)| {
        format!("<c r='{column}2' s='{style}'><v>{number}</v></c>")
    });
    let row = row_xml(2, &["s1", first_link()]).replace("</row>", &cells.collect::<String>());
    let rows = row_xml(1, &["id", "link", "late", "number", "date"]) + &row + "</row>";
    let book = build_xlsx_with_formats(&["0", "0.00E+00", "yyyy-mm-dd"], &[("Answers", &rows)]);
    let table = assert_reached(&book, ["id", "link"]);
    assert!(
        table.contains("s1,-2.5,202612345678,2026-03-02,"),
        "{table}"
    );
}

#[test]
fn a_table_that_is_not_unicode_is_refused_with_a_remedy() {
    let start = b"name;id;link\r\x8Aimon O\x92Neil;s1;".as_slice();
    let (table, messages) = grade_file(&[start, first_link().as_bytes()].concat(), ["id", "link"]);
    assert_eq!(table, "");
    for expected in ["not UTF-8", "links.csv:2:1", "“CSV UTF-8”"] {
        assert!(messages.contains(expected), "{messages}");
    }
}

#[test]
fn an_empty_answer_is_not_damaged() {
    let table = format!(
        "id,link\ns1,{}\n,\ns2,\ns3,-\ns4,<p><br></p>\nid,link\ns5\n",
        first_link()
    );
    let (table, messages) = grade_file(table.as_bytes(), ["id", "link"]);
    assert_eq!(table.matches("not handed in").count(), 4, "{table}");
    assert_eq!((table.lines().count(), &*messages), (6, ""));
}

#[test]
fn a_failure_of_most_rows_gets_its_likely_cause() {
    let link = first_link();
    for (row, expected) in [
        (format!("1,{link},s1"), "add `--id \"Other\"`"),
        (format!("s1,Done,{link}"), "add `--link \"Other\"`"),
        (format!("s1,,{link}"), "add `--link \"Other\"`"),
        (format!("s1,{},", &link[..70]), "limit the length"),
        ("s1,Homework · Logs,".into(), "loses hyperlinks"),
        ("s1,a.html#run=0//0,".into(), "“Hand in”"),
    ] {
        let table = format!("id,link,Other\n{row}\n{row}\n");
        let (_, messages) = grade_file(table.as_bytes(), ["id", "link"]);
        assert!(messages.contains("2 of 2 rows are"), "{row}: {messages}");
        let words: Vec<&str> = messages.split_whitespace().collect();
        assert!(words.join(" ").contains(expected), "{row}: {messages}");
    }
}
