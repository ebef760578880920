//! Reads an OpenDocument spreadsheet (`.ods`), the format of LibreOffice.
//!
//! All sheets are in `content.xml`. Unlike Excel's format, it stores the displayed text of each
//! cell, so we need not apply number formats. Cells have no addresses: positions follow from their
//! order, and a run of identical rows or cells is stored once, with a repeat count.

use crate::sheet::displayed_cell::{DisplayedCell, Run, Sheet, uncalculated_formula_error};
use crate::sheet::limits::Size;
use crate::sheet::links::Link;
use crate::sheet::number_format::NEGATIVE_SIGNS;
use crate::sheet::open_document_styles::Styles;
use crate::sheet::package::{Package, ReadError, parse_xml};
use crate::sheet::pictures;
use roxmltree::Node;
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

    let named = package.find_part("styles.xml");
    let named = named.map(|path| package.read_part(&path)).transpose()?;
    let named = named
        .as_ref()
        .map(|text| parse_xml("styles.xml", text))
        .transpose()?;
    let styles = Styles::new(named.iter().chain([&document]));

    let body = document
        .descendants()
        .find(|node| has_tag_name(*node, "spreadsheet"))
        .ok_or(ReadError::OtherFormat)?;
    let tables = body.children().filter(|node| has_tag_name(*node, "table"));

    let mut size = Size::default();
    tables
        .map(|table| read_sheet(table, &styles, &mut size))
        .collect()
}

/// Reads a `<table>`.
fn read_sheet(
    table: Node<'_, '_>,
    styles: &Styles<'_, '_>,
    size: &mut Size,
) -> Result<Sheet, ReadError> {
    let mut sheet = Sheet {
        name: attribute_by_local_name(table, "name")
            .unwrap_or_default()
            .to_string(),
        // A sheet is hidden by its style, not by an attribute of its own.
        is_hidden: styles.property(attribute_by_local_name(table, "style-name"), "display")
            == Some("false"),
        pictures: pictures::find_on_open_document_page(table, styles),
        ..Sheet::default()
    };

    // Columns and rows may be nested in groups, so direct children are not enough.
    let mut column = 0_u32;
    let mut column_styles = Vec::new();
    for node in table
        .descendants()
        .filter(|node| has_tag_name(*node, "table-column"))
    {
        let next = column.saturating_add(count_attribute_or_one(node, "number-columns-repeated"));
        if is_row_or_column_hidden(node) {
            sheet.hidden_columns.push(column..next);
        }
        column_styles.push((
            next,
            attribute_by_local_name(node, "default-cell-style-name"),
        ));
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
        let cells = read_row_cells(node, row, &column_styles, styles, &mut sheet);
        for row in row..next.min(row.saturating_add(REPEAT_MAX)) {
            for (columns, cell) in &cells {
                for column in columns.clone() {
                    size.add_cell(&cell.text)?;
                    for address in cell.runs.iter().filter_map(|run| run.address.as_ref()) {
                        size.add_cell(address)?;
                    }
                    sheet.cells.insert((row, column), cell.clone());
                }
            }
        }
        row = next;
    }
    Ok(sheet)
}

/// Returns the cells of a row that have a text or an error, each with the columns that it fills.
/// Adds its pictures to `sheet`. `column_styles` has the end and the style of each column group.
fn read_row_cells(
    row: Node<'_, '_>,
    row_index: u32,
    column_styles: &[(u32, Option<&str>)],
    styles: &Styles<'_, '_>,
    sheet: &mut Sheet,
) -> Vec<(Range<u32>, DisplayedCell)> {
    let mut cells = Vec::new();
    let mut column = 0_u32;
    for node in row.children().filter(Node::is_element) {
        let next = column.saturating_add(count_attribute_or_one(node, "number-columns-repeated"));

        sheet.pictures.extend(pictures::find_in_open_document_cell(
            node, row_index, column,
        ));
        let group = column_styles.get(column_styles.partition_point(|(end, _)| *end <= column));
        let style = attribute_by_local_name(node, "style-name").or(group.and_then(|it| it.1));

        // A `covered-table-cell` lies under a merged cell. It takes up a column, but its text is
        // not visible.
        let cell = Some(node)
            .filter(|node| has_tag_name(*node, "table-cell"))
            .and_then(|node| read_cell(node, style, styles));

        if let Some(cell) = cell {
            let repeated = column..next.min(column.saturating_add(REPEAT_MAX));
            cells.push((repeated, cell));
        }
        column = next;
    }
    cells
}

/// Reads a cell, or returns `None` if it has neither a text nor an error.
fn read_cell(
    node: Node<'_, '_>,
    style: Option<&str>,
    styles: &Styles<'_, '_>,
) -> Option<DisplayedCell> {
    let own = Run {
        style: styles.apply(style, Default::default()),
        ..Run::default()
    };
    // Only direct children count: the paragraphs of a comment are nested in an annotation.
    let paragraphs: Vec<_> = node
        .children()
        .filter(|it| has_tag_name(*it, "p"))
        .collect();
    let mut runs = Vec::new();
    for (index, paragraph) in paragraphs.iter().enumerate() {
        if index > 0 {
            runs.push(Run {
                text: "\n".to_string(),
                ..Run::default()
            });
        }
        runs.extend(
            paragraph
                .descendants()
                .filter_map(|it| read_run(it, &own, styles)),
        );
    }
    let mut text: String = runs.iter().map(|run| run.text.as_str()).collect();

    let number = attribute_by_local_name(node, "value");
    let kind = attribute_by_local_name(node, "value-type");
    let is_value = kind.is_some_and(|kind| kind != "string");
    if is_value {
        let is_negative = number.is_some_and(|it| it.starts_with('-'));
        let needs_sign = is_negative && lacks_sign(&text) && !styles.marks_negative_numbers(style);
        text = format!("{}{}", if needs_sign { "-" } else { "" }, text.trim());
        runs = vec![Run {
            text: text.clone(),
            ..own
        }];
    }

    // A program that calculates a formula stores its result in a paragraph, even an empty one.
    let formula = attribute_by_local_name(node, "formula");
    let is_calculated = formula.is_none()
        || !paragraphs.is_empty() && (kind.is_some() || text.is_empty())
        || kind == Some("string");
    let mut cell = DisplayedCell {
        text,
        is_value,
        number: number.map(ToString::to_string),
        link: formula.and_then(Link::find_in_formula),
        n_merged_rows: count_attribute_or_one(node, "number-rows-spanned").saturating_sub(1),
        error: (!is_calculated).then(uncalculated_formula_error),
        ..DisplayedCell::default()
    };
    cell.set_runs(runs);
    (!cell.text.is_empty() || cell.error.is_some()).then_some(cell)
}

/// Whether a text shows a number other than zero, and no sign before its exponent.
fn lacks_sign(text: &str) -> bool {
    let text = text.split("E-").next().unwrap_or_default();
    text.contains(|it| ('1'..='9').contains(&it))
        && !text.contains(|it| NEGATIVE_SIGNS.contains(it))
}

/// Reads a node of a paragraph, if it is text. ODF collapses whitespace, so it stores extra spaces
/// (`<s c="3"/>`), tabs and line breaks as elements.
fn read_run(node: Node<'_, '_>, of_cell: &Run, styles: &Styles<'_, '_>) -> Option<Run> {
    let text = match node.tag_name().name() {
        "s" => " ".repeat(count_attribute_or_one(node, "c").min(REPEAT_MAX) as usize),
        "tab" => "\t".to_string(),
        "line-break" => "\n".to_string(),
        _ => node.text().filter(|_| node.is_text())?.to_string(),
    };
    let mut run = Run {
        text,
        ..of_cell.clone()
    };
    let parents = node
        .ancestors()
        .take_while(|it| !has_tag_name(*it, "table-cell"));
    for parent in parents.collect::<Vec<_>>().into_iter().rev() {
        run.style = styles.apply(attribute_by_local_name(parent, "style-name"), run.style);
        run.address = attribute_by_local_name(parent, "href")
            .map(String::from)
            .or(run.address);
    }
    Some(run)
}

/// Returns whether an element has this name, ignoring its namespace.
fn has_tag_name(node: Node<'_, '_>, name: &str) -> bool {
    node.tag_name().name() == name
}

/// Returns the attribute with this name, ignoring its namespace.
pub(super) fn attribute_by_local_name<'a>(node: Node<'a, '_>, name: &str) -> Option<&'a str> {
    let mut attributes = node.attributes();
    attributes.find(|it| it.name() == name).map(|it| it.value())
}

/// Reads a repeat count or a span, which defaults to 1.
pub(super) fn count_attribute_or_one(node: Node<'_, '_>, name: &str) -> u32 {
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
