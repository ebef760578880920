//! Reads an OpenDocument spreadsheet (`.ods`), the format of LibreOffice.
//!
//! All sheets are in `content.xml`. Unlike Excel's format, it stores the displayed text of each
//! cell, so we need not apply number formats. Cells have no addresses: positions follow from their
//! order, and a run of identical rows or cells is stored once, with a repeat count.

use crate::sheet::displayed_cell::{
    DisplayedCell, Link, Sheet, find_link_in_formula, lost_link_warning, merged_cell_warning,
    text_style_warning, uncalculated_formula_warning,
};
use crate::sheet::limits::Size;
use crate::sheet::package::{Package, ReadError, parse_xml};
use roxmltree::{Document, Node};
use std::ops::Range;

/// The cap on repeat counts. Programs pad a sheet with empty rows and cells up to its maximum size.
const REPEAT_MAX: u32 = 1_000;

/// Reads all sheets in order.
pub fn read_sheets(bytes: &[u8]) -> Result<Vec<Sheet>, ReadError> {
    let mut package = Package::open(bytes)?;
    let path = package
        .find_part("content.xml")
        .ok_or(ReadError::OtherFormat)?;
    let text = package.read_part(&path)?;
    let document = parse_xml(&path, &text)?;

    // A sheet is hidden by its style, not by an attribute of its own.
    let hidden_styles = find_style_names(&document, |node| {
        attribute_by_local_name(node, "display") == Some("false")
    });
    // `text-position` starts with the vertical offset, so anything but `0%` is a superscript or a
    // subscript.
    let styled_names = find_style_names(&document, |node| {
        let position = attribute_by_local_name(node, "text-position");
        let line = attribute_by_local_name(node, "text-line-through-style");
        position.is_some_and(|value| !value.starts_with("0%"))
            || line.is_some_and(|value| value != "none")
    });

    let body = document
        .descendants()
        .find(|node| has_tag_name(*node, "spreadsheet"))
        .ok_or(ReadError::OtherFormat)?;
    let tables = body.children().filter(|node| has_tag_name(*node, "table"));

    let mut size = Size::default();
    let sheets = tables.map(|table| {
        Ok(Sheet {
            is_hidden: attribute_by_local_name(table, "style-name")
                .is_some_and(|style| hidden_styles.contains(&style)),
            ..read_sheet(table, &styled_names, &mut size)?
        })
    });
    sheets.collect()
}

/// Returns the names of the styles that have a properties element for which `predicate` holds.
fn find_style_names<'a>(
    document: &'a Document<'_>,
    predicate: impl Fn(Node<'a, '_>) -> bool,
) -> Vec<&'a str> {
    let properties = document.descendants().filter(|node| predicate(*node));
    properties
        .filter_map(|node| attribute_by_local_name(node.parent()?, "name"))
        .collect()
}

/// Reads a `<table>`. `styled_names` are the styles with superscript, subscript or strikethrough.
fn read_sheet(
    table: Node<'_, '_>,
    styled_names: &[&str],
    size: &mut Size,
) -> Result<Sheet, ReadError> {
    let mut sheet = Sheet {
        name: attribute_by_local_name(table, "name")
            .unwrap_or_default()
            .to_string(),
        ..Sheet::default()
    };

    // Columns and rows may be nested in groups, so direct children are not enough.
    let mut column = 0_u32;
    for node in table
        .descendants()
        .filter(|node| has_tag_name(*node, "table-column"))
    {
        let next = column.saturating_add(count_attribute_or_one(node, "number-columns-repeated"));
        if is_row_or_column_hidden(node) {
            sheet.hidden_columns.push(column..next);
        }
        column = next;
    }

    let mut row = 0_u32;
    for node in table
        .descendants()
        .filter(|node| has_tag_name(*node, "table-row"))
    {
        let next = row.saturating_add(count_attribute_or_one(node, "number-rows-repeated"));
        if is_row_or_column_hidden(node) {
            sheet.hidden_rows.push(row..next);
        }

        // The cap limits only how many copies are stored. Later rows keep their true positions.
        let cells = read_row_cells(node, styled_names);
        for row in row..next.min(row.saturating_add(REPEAT_MAX)) {
            for (columns, cell) in &cells {
                for column in columns.clone() {
                    size.add_cell(&cell.text)?;
                    for link in &cell.links {
                        if let Link::Address(address) = link {
                            size.add_cell(address)?;
                        }
                    }
                    sheet.cells.insert((row, column), cell.clone());
                }
            }
        }
        row = next;
    }
    Ok(sheet)
}

/// Returns the cells of a row that have a text or a warning, each with the columns that it fills.
fn read_row_cells(row: Node<'_, '_>, styled_names: &[&str]) -> Vec<(Range<u32>, DisplayedCell)> {
    let mut cells = Vec::new();
    let mut column = 0_u32;
    for node in row.children().filter(Node::is_element) {
        let next = column.saturating_add(count_attribute_or_one(node, "number-columns-repeated"));

        // A `covered-table-cell` lies under a merged cell. It takes up a column, but its text is
        // not visible.
        let cell = Some(node)
            .filter(|node| has_tag_name(*node, "table-cell"))
            .and_then(|node| read_cell(node, styled_names));

        if let Some(cell) = cell {
            let repeated = column..next.min(column.saturating_add(REPEAT_MAX));
            cells.push((repeated, cell));
        }
        column = next;
    }
    cells
}

/// Reads a cell, or returns `None` if it has neither a text nor a warning.
fn read_cell(node: Node<'_, '_>, styled_names: &[&str]) -> Option<DisplayedCell> {
    // Only direct children count: the paragraphs of a comment are nested in an annotation.
    let paragraphs = node.children().filter(|child| has_tag_name(*child, "p"));
    let lines: Vec<String> = paragraphs.clone().map(text_content).collect();
    let text = lines.join("\n");
    let parts = paragraphs.flat_map(|paragraph| paragraph.descendants());
    let links = parts.clone().filter(|part| has_tag_name(*part, "a"));

    // A program that calculates a formula stores the type of its result, or an empty paragraph.
    let is_calculated = attribute_by_local_name(node, "formula").is_none()
        || attribute_by_local_name(node, "value-type").is_some()
        || lines == [""];
    let note = if !is_calculated {
        Some(uncalculated_formula_warning())
    } else if count_attribute_or_one(node, "number-rows-spanned") > 1 {
        Some(merged_cell_warning())
    } else if (!text.is_empty() && has_style(node, styled_names))
        || parts
            .clone()
            .any(|part| has_style(part, styled_names) && !text_content(part).trim().is_empty())
    {
        Some(text_style_warning())
    } else {
        links.clone().find_map(|link| {
            lost_link_warning(&text_content(link), attribute_by_local_name(link, "href")?)
        })
    };

    let number = attribute_by_local_name(node, "value").map(ToString::to_string);
    let links = links.filter_map(|link| Some(attribute_by_local_name(link, "href")?.to_string()));
    let in_formula = attribute_by_local_name(node, "formula").and_then(find_link_in_formula);
    (!text.is_empty() || note.is_some()).then_some(DisplayedCell {
        text,
        number,
        // A date has no number in this format.
        is_date: false,
        links: links.map(Link::Address).chain(in_formula).collect(),
        warning: note,
    })
}

fn has_style(node: Node<'_, '_>, style_names: &[&str]) -> bool {
    attribute_by_local_name(node, "style-name").is_some_and(|name| style_names.contains(&name))
}

/// Returns the text of a paragraph or a link. ODF collapses whitespace, so it stores extra spaces
/// (`<s c="3"/>`), tabs and line breaks as elements.
fn text_content(node: Node<'_, '_>) -> String {
    node.descendants()
        .map(|part| match part.tag_name().name() {
            "s" => " ".repeat(count_attribute_or_one(part, "c").min(REPEAT_MAX) as usize),
            "tab" => "\t".to_string(),
            "line-break" => "\n".to_string(),
            _ if part.is_text() => part.text().unwrap_or_default().to_string(),
            _ => String::new(),
        })
        .collect()
}

/// Returns whether an element has this name, ignoring its namespace.
fn has_tag_name(node: Node<'_, '_>, name: &str) -> bool {
    node.tag_name().name() == name
}

fn attribute_by_local_name<'a>(node: Node<'a, '_>, name: &str) -> Option<&'a str> {
    let mut attributes = node.attributes();
    attributes.find(|it| it.name() == name).map(|it| it.value())
}

/// Reads a repeat count or a span, which defaults to 1.
fn count_attribute_or_one(node: Node<'_, '_>, name: &str) -> u32 {
    attribute_by_local_name(node, name)
        .and_then(|count| count.parse().ok())
        .unwrap_or(1)
}

/// Returns whether a row or a column is hidden, filtered out, or in a collapsed group.
fn is_row_or_column_hidden(node: Node<'_, '_>) -> bool {
    matches!(
        attribute_by_local_name(node, "visibility"),
        Some("collapse" | "filter")
    ) || node.ancestors().any(|group| {
        group.tag_name().name().ends_with("-group")
            && attribute_by_local_name(group, "display") == Some("false")
    })
}
