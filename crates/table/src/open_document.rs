//! Reads an OpenDocument spreadsheet (`.ods`), the format of LibreOffice.
//!
//! All sheets are in `content.xml`. Unlike Excel's format, it stores the displayed text of each
//! cell, so we need not apply number formats. Cells have no addresses: positions follow from their
//! order, and a run of identical rows or cells is stored once, with a repeat count.

use crate::package::{Package, ReadError, parse};
use crate::shown::{Sheet, ShownCell, link_note, marks_note, merged_note, no_result};
use roxmltree::{Document, Node};

/// The cap on repeat counts. Programs pad a sheet with empty rows and cells up to its maximum size.
const EQUAL_MAX: u32 = 1_000;

/// Reads all sheets in order.
pub fn sheets(bytes: &[u8]) -> Result<Vec<Sheet>, ReadError> {
    let mut package = Package::open(bytes)?;
    let path = package.find("content.xml").ok_or(ReadError::OtherFormat)?;
    let text = package.text(&path)?;
    let document = parse(&path, &text)?;

    let hidden_styles = styles(&document, |node| {
        attribute(node, "display") == Some("false")
    });
    // `text-position` starts with the vertical offset, so anything but `0%` is a superscript or a
    // subscript.
    let styled_names = styles(&document, |node| {
        let position = attribute(node, "text-position");
        let line = attribute(node, "text-line-through-style");
        position.is_some_and(|value| !value.starts_with("0%"))
            || line.is_some_and(|value| value != "none")
    });

    let body = document
        .descendants()
        .find(|node| is(*node, "spreadsheet"))
        .ok_or(ReadError::OtherFormat)?;
    let tables = body.children().filter(|node| is(*node, "table"));

    let sheets = tables.map(|table| Sheet {
        is_hidden: attribute(table, "style-name")
            .is_some_and(|style| hidden_styles.contains(&style)),
        ..sheet(table, &styled_names)
    });
    Ok(sheets.collect())
}

/// Returns the names of the styles that have a properties element for which `predicate` holds.
fn styles<'a>(
    document: &'a Document<'_>,
    predicate: impl Fn(Node<'a, '_>) -> bool,
) -> Vec<&'a str> {
    let properties = document.descendants().filter(|node| predicate(*node));
    properties
        .filter_map(|node| attribute(node.parent()?, "name"))
        .collect()
}

/// Reads a `<table>`. `styled_names` are the styles with superscript, subscript or strikethrough.
fn sheet(table: Node<'_, '_>, styled_names: &[&str]) -> Sheet {
    let mut sheet = Sheet {
        name: attribute(table, "name").unwrap_or_default().to_string(),
        ..Sheet::default()
    };

    let mut column = 0_u32;
    for node in table.descendants().filter(|node| is(*node, "table-column")) {
        let next = column.saturating_add(times(node, "number-columns-repeated"));
        if is_hidden(node) {
            sheet.hidden_columns.push(column..next);
        }
        column = next;
    }

    let mut row = 0_u32;
    for node in table.descendants().filter(|node| is(*node, "table-row")) {
        let next = row.saturating_add(times(node, "number-rows-repeated"));
        if is_hidden(node) {
            sheet.hidden_rows.push(row..next);
        }

        let cells = cells(node, styled_names);
        for row in row..next.min(row.saturating_add(EQUAL_MAX)) {
            let positioned = cells
                .iter()
                .map(|(column, cell)| ((row, *column), cell.clone()));
            sheet.cells.extend(positioned);
        }
        row = next;
    }
    sheet
}

/// Returns the cells of a row that have a text or a warning, each with its column.
fn cells(row: Node<'_, '_>, styled_names: &[&str]) -> Vec<(u32, ShownCell)> {
    let mut cells = Vec::new();
    let mut column = 0_u32;
    for node in row.children().filter(Node::is_element) {
        let next = column.saturating_add(times(node, "number-columns-repeated"));

        // A `covered-table-cell` lies under a merged cell. It takes up a column, but its text is
        // not visible.
        let cell = Some(node)
            .filter(|node| is(*node, "table-cell"))
            .and_then(|node| cell(node, styled_names));

        if let Some(cell) = cell {
            let repeated = column..next.min(column.saturating_add(EQUAL_MAX));
            cells.extend(repeated.map(|column| (column, cell.clone())));
        }
        column = next;
    }
    cells
}

/// Reads a cell, or returns `None` if it has neither a text nor a warning.
fn cell(node: Node<'_, '_>, styled_names: &[&str]) -> Option<ShownCell> {
    // Only direct children count: the paragraphs of a comment are nested in an annotation.
    let paragraphs = node.children().filter(|child| is(*child, "p"));
    let text = paragraphs.map(written).collect::<Vec<_>>().join("\n");

    let is_calculated =
        attribute(node, "formula").is_none() || attribute(node, "value-type").is_some();
    let note = if !is_calculated {
        Some(no_result())
    } else if times(node, "number-rows-spanned") > 1 {
        Some(merged_note())
    } else if node.descendants().any(|part| is_marked(part, styled_names)) {
        Some(marks_note())
    } else {
        let mut links = node.descendants().filter(|node| is(*node, "a"));
        links.find_map(|link| link_note(&written(link), attribute(link, "href")?))
    };

    let number = attribute(node, "value").map(ToString::to_string);
    (!text.is_empty() || note.is_some()).then_some(ShownCell { text, number, note })
}

fn is_marked(node: Node<'_, '_>, style_names: &[&str]) -> bool {
    is(node, "span")
        && attribute(node, "style-name").is_some_and(|name| style_names.contains(&name))
}

/// Returns the text of a paragraph or a link. ODF collapses whitespace, so it stores extra spaces
/// (`<s c="3"/>`), tabs and line breaks as elements.
fn written(node: Node<'_, '_>) -> String {
    node.descendants()
        .map(|part| match part.tag_name().name() {
            "s" => " ".repeat(times(part, "c").min(EQUAL_MAX) as usize),
            "tab" => "\t".to_string(),
            "line-break" => "\n".to_string(),
            _ if part.is_text() => part.text().unwrap_or_default().to_string(),
            _ => String::new(),
        })
        .collect()
}

/// Returns whether an element has this name, ignoring its namespace.
fn is(node: Node<'_, '_>, name: &str) -> bool {
    node.tag_name().name() == name
}

fn attribute<'a>(node: Node<'a, '_>, name: &str) -> Option<&'a str> {
    let mut attributes = node.attributes();
    attributes.find(|it| it.name() == name).map(|it| it.value())
}

/// Reads a repeat count or a span, which defaults to 1.
fn times(node: Node<'_, '_>, name: &str) -> u32 {
    attribute(node, name)
        .and_then(|count| count.parse().ok())
        .unwrap_or(1)
}

/// Returns whether a row or a column is hidden, filtered out, or in a collapsed group.
fn is_hidden(node: Node<'_, '_>) -> bool {
    matches!(attribute(node, "visibility"), Some("collapse" | "filter"))
        || node.ancestors().any(|group| {
            group.tag_name().name().ends_with("-group")
                && attribute(group, "display") == Some("false")
        })
}
