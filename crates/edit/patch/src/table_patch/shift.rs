//! Renumbers the rows of an Excel sheet, and updates the references to them.
//!
//! Rows and cells store their own addresses, and so does everything attached to them: merged cells,
//! links, comments, tables, conditional formats, names and charts.

use super::formula::{self, CellRange, ROWS_MAX, Reference};
use super::xml::{self, Edits, apply_edits, children_named, edit_to_replace_attribute};
use quick_xml::escape::partial_escape;
use roxmltree::{Document, Node};
use std::ops::Range;
use table::sheet::excel::row_elements;

/// A change to the order of a sheet's rows. Row numbers are 1-based, as in the file.
#[derive(Clone, Copy, Debug)]
pub enum RowShift {
    /// Moves a row, shifting the rows in between.
    Move { from: u32, to: u32 },
    /// Removes a row.
    Remove(u32),
    /// Inserts a row.
    Insert(u32),
    /// Adds a last row. Unlike `Insert`, it extends the ranges that end directly above it.
    Append(u32),
}

/// The elements whose text is a formula: in conditional formats, validations, names and charts.
const FORMULA_ELEMENTS: [&str; 5] = ["formula", "formula1", "formula2", "f", "definedName"];

impl RowShift {
    /// Returns the new number of a row, or `None` if it is removed.
    fn new_row_number(self, row: u32) -> Option<u32> {
        match self {
            RowShift::Remove(removed) if row == removed => None,
            RowShift::Move { from, to } if row == from => Some(to),
            RowShift::Move { from, to } if from < row && row <= to => Some(row - 1),
            RowShift::Move { from, to } if to <= row && row < from => Some(row + 1),
            RowShift::Remove(removed) if row > removed => Some(row - 1),
            RowShift::Insert(new) | RowShift::Append(new) if row >= new => Some(row + 1),
            _ => Some(row),
        }
    }

    /// Returns the new bounds of a range of rows. A move does not affect a range of several rows.
    fn new_row_bounds(self, first: u32, last: u32) -> Option<(u32, u32)> {
        // A range within one row belongs to that row, and moves or disappears with it.
        if first == last {
            let row = self.new_row_number(first)?;
            return Some((row, row));
        }
        Some(match self {
            RowShift::Move { .. } => (first, last),
            RowShift::Remove(removed) => (
                first - u32::from(removed < first),
                last - u32::from(removed <= last),
            ),
            RowShift::Insert(new) => (
                first + u32::from(new <= first),
                last + u32::from(new <= last),
            ),
            RowShift::Append(new) => (
                first + u32::from(new <= first),
                last + u32::from(new <= last + 1),
            ),
        })
    }

    /// Returns the new position of a cell range, or `None` if all of it is removed.
    fn map_cell_range(self, mut area: CellRange) -> Option<CellRange> {
        let (top, bottom) = area.rows().into_inner();
        // A range of whole columns has either no row numbers or runs to the last row. Both stay so.
        if let (Some(first), Some(last)) = (&mut area.first.row, &mut area.last.row) {
            let (top, end) = self.new_row_bounds(top, bottom)?;
            first.number = top.min(ROWS_MAX);
            last.number = if bottom == ROWS_MAX { bottom } else { end };
        }
        Some(area)
    }

    /// Maps a range in the formula of a rule that applies to several cells, the first of which
    /// moves by `row_offset`. A row without `$` is relative to that cell, so it keeps its distance.
    fn map_range_in_multi_cell_formula(
        self,
        area: CellRange,
        row_offset: i64,
    ) -> Option<CellRange> {
        let rows = [area.first.row, area.last.row];
        if rows.iter().flatten().all(|row| row.is_absolute) {
            return self.map_cell_range(area);
        }

        let mut area = area.shift_relative_coordinates(row_offset, 0);
        let rows = [&mut area.first.row, &mut area.last.row];
        for row in rows.into_iter().flatten().filter(|row| row.is_absolute) {
            row.number = self
                .new_row_number(row.number)
                .unwrap_or(row.number)
                .min(ROWS_MAX);
        }
        Some(area)
    }

    /// Maps a space-separated list of ranges, such as `A1:D9 F3`. Returns `None` if all are
    /// removed.
    fn map_reference_list(self, text: &str) -> Option<String> {
        let references: Vec<String> = text
            .split(' ')
            .filter_map(|reference| self.map_reference(reference))
            .collect();
        (!references.is_empty()).then(|| references.join(" "))
    }

    fn map_reference(self, text: &str) -> Option<String> {
        let Some(old) = CellRange::parse(text) else {
            return Some(text.to_string());
        };
        let new = self.map_cell_range(old)?;
        // An unchanged reference keeps its spelling, so that the part is not rewritten needlessly.
        Some(if new == old {
            text.to_string()
        } else {
            new.to_string()
        })
    }
}

/// Splits `B2` or `$B$2` into the text before the row number, and that number.
fn split_cell_address(reference: &str) -> Option<(&str, u32)> {
    let column = reference.trim_end_matches(|letter: char| letter.is_ascii_digit());
    Some((column, reference[column.len()..].parse().ok()?))
}

/// Returns the `<c>` elements of a row with their 0-based columns. A cell without an address
/// follows the previous one.
pub fn cell_elements<'a, 'i>(row: Node<'a, 'i>) -> Vec<(u32, Node<'a, 'i>)> {
    let mut cells = Vec::new();
    let mut next = 0;
    for cell in children_named(row, "c") {
        let area = cell.attribute("r").and_then(CellRange::parse);
        let column = area.map_or(next, |area| area.columns().start() - 1);
        cells.push((column, cell));
        next = column + 1;
    }
    cells
}

/// Applies `shift` to the XML of a sheet. An inserted row is empty.
///
/// # Errors
///
/// If a merged cell spans some of the rows that a move reorders.
pub fn shift_sheet_rows(
    sheet_xml: &str,
    sheet_name: &str,
    shift: RowShift,
) -> Result<String, String> {
    let document = Document::parse(sheet_xml).map_err(|error| error.to_string())?;
    let rows = row_elements(&document);
    let (Some((_, first)), Some((_, last))) = (rows.first(), rows.last()) else {
        return Ok(sheet_xml.to_string());
    };
    let data = first.range().start..last.range().end;
    if moves_merged_rows(&document, shift) {
        return Err(
            "a cell is merged across rows: unmerge it in your spreadsheet first".to_string(),
        );
    }

    // Renumber each row and its cells, which repeat the row number in their addresses.
    let mut moved = Vec::new();
    for (number, row) in &rows {
        if let Some(to) = shift.new_row_number(*number) {
            let mut edits: Edits = edit_to_replace_attribute(*row, "r", &to.to_string())
                .into_iter()
                .collect();
            for cell in children_named(*row, "c") {
                let column = cell
                    .attribute("r")
                    .and_then(split_cell_address)
                    .map(|address| address.0);
                edits.extend(column.and_then(|letters| {
                    edit_to_replace_attribute(cell, "r", &format!("{letters}{to}"))
                }));
            }
            moved.push((to, apply_edits(sheet_xml, row.range(), edits)));
        }
    }
    if let RowShift::Insert(new) | RowShift::Append(new) = shift {
        let tag = qualified_tag_name(sheet_xml, *first);
        moved.push((new, format!("<{tag} r=\"{new}\"></{tag}>")));
    }
    // Excel requires rows in ascending order.
    moved.sort_by_key(|row| row.0);

    let mut edits = edits_to_shift_references(&document, sheet_name, shift);
    // The rows are replaced as a whole, and edits must not overlap.
    edits.retain(|(range, _)| !data.contains(&range.start));
    edits.push((data, moved.into_iter().map(|row| row.1).collect()));
    Ok(apply_edits(sheet_xml, 0..sheet_xml.len(), edits))
}

/// Returns whether a move reorders rows that are part of a vertically merged cell.
fn moves_merged_rows(document: &Document<'_>, shift: RowShift) -> bool {
    let RowShift::Move { from, to } = shift else {
        return false;
    };

    let mut merged = document.descendants().filter_map(|node| {
        let is_merged = node.tag_name().name() == "mergeCell";
        let (first, last) = node
            .attribute("ref")
            .filter(|_| is_merged)?
            .split_once(':')?;
        Some(split_cell_address(first)?.1..=split_cell_address(last)?.1)
    });
    merged.any(|rows| {
        rows.start() < rows.end() && *rows.start() <= from.max(to) && *rows.end() >= from.min(to)
    })
}

/// Returns the tag name of an element as `xml` spells it, including its namespace prefix.
pub fn qualified_tag_name<'t>(xml: &'t str, node: Node<'_, '_>) -> &'t str {
    let tag = &xml[node.range().start + 1..];
    tag.split([' ', '>', '/', '\t', '\r', '\n'])
        .next()
        .unwrap_or_default()
}

/// Applies `shift` to a part that belongs to the sheet, such as its comments or a table.
pub fn shift_related_part(part_xml: &str, sheet_name: &str, shift: RowShift) -> String {
    let Ok(document) = Document::parse(part_xml) else {
        return part_xml.to_string();
    };
    apply_edits(
        part_xml,
        0..part_xml.len(),
        edits_to_shift_references(&document, sheet_name, shift),
    )
}

/// Applies `shift` to a part that refers to the sheet by name: a chart, or the workbook with its
/// named ranges and print areas.
pub fn shift_external_references(part_xml: &str, sheet_name: &str, shift: RowShift) -> String {
    let Ok(document) = Document::parse(part_xml) else {
        return part_xml.to_string();
    };
    let edits = document.descendants().filter_map(|node| {
        rewrite_formula_ranges(node, |name, area| {
            if name.is_some_and(|name| name.to_lowercase() == sheet_name.to_lowercase()) {
                shift.map_range_in_multi_cell_formula(area, 0)
            } else {
                Some(area)
            }
        })
    });
    apply_edits(part_xml, 0..part_xml.len(), edits.collect())
}

/// Returns the edits that update all references in the sheet or a related part. Elements that only
/// refer to a removed row are removed too.
fn edits_to_shift_references(document: &Document<'_>, sheet_name: &str, shift: RowShift) -> Edits {
    let mut edits = Edits::new();
    let mut removed = Vec::new();
    for node in document.descendants() {
        edits.extend(edit_to_shift_rule_formula(node, sheet_name, shift));

        let Some((range, old)) = find_ref_or_sqref(node) else {
            continue;
        };
        let is_table = node
            .ancestors()
            .any(|ancestor| ancestor.tag_name().name() == "table");
        let new = match (node.tag_name().name(), shift) {
            // The saved cursor position does not matter.
            ("selection", _) => continue,
            // A merged cell or a link must not grow into the new row.
            ("mergeCell" | "hyperlink", RowShift::Append(new)) => {
                RowShift::Insert(new).map_reference_list(old)
            }
            // Excel repairs a table that has no row below its header.
            ("table" | "autoFilter", RowShift::Remove(row))
                if is_table && is_only_data_row(old, row) =>
            {
                continue;
            }
            _ => shift.map_reference_list(old),
        };
        match new {
            Some(new) if new != old => edits.push((range, new)),
            Some(_) => {}
            None => removed.push(node),
        }
    }

    // Edits must not overlap, so drop those inside an element that is removed.
    let removals = xml::edits_to_remove_elements(&removed);
    edits.retain(|(range, _)| {
        !removals
            .iter()
            .any(|(removed, _)| removed.contains(&range.start))
    });
    edits.extend(removals);
    edits
}

/// Returns the range and the text of the references that an element applies to: `ref` for one,
/// `sqref` for a list.
fn find_ref_or_sqref<'a>(node: Node<'a, '_>) -> Option<(Range<usize>, &'a str)> {
    if let Some(attribute_node) = node.attribute_node("ref").or(node.attribute_node("sqref")) {
        return Some((attribute_node.range_value(), attribute_node.value()));
    }
    // Newer kinds of rules store them in a child element instead.
    let text = children_named(node, "sqref").next()?.first_child()?;
    Some((text.range(), text.text()?))
}

/// Returns whether `row` is the only data row of the table that covers `table_range`.
fn is_only_data_row(table_range: &str, row: u32) -> bool {
    let rows = CellRange::parse(table_range).map(|area| area.rows());
    rows.is_some_and(|rows| *rows.end() == row && rows.end() - rows.start() <= 1)
}

/// Returns the edit that updates the formula of a conditional format or a validation, if `node` is
/// one.
fn edit_to_shift_rule_formula(
    node: Node<'_, '_>,
    sheet_name: &str,
    shift: RowShift,
) -> Option<(Range<usize>, String)> {
    let rows = |cells: &str| {
        let areas = cells.split(' ').filter_map(CellRange::parse);
        let rows = areas.map(|area| area.rows().into_inner());
        rows.reduce(|one, other| (one.0.min(other.0), one.1.max(other.1)))
    };

    rewrite_formula_ranges(node, |name, area| {
        // The cells that the rule applies to are named by an enclosing element.
        let cells = node
            .ancestors()
            .find_map(find_ref_or_sqref)
            .map_or("", |it| it.1);
        let moved = shift.map_reference_list(cells).unwrap_or_default();
        let Some(((top, bottom), (new_top, _))) = rows(cells).zip(rows(&moved)) else {
            return Some(area);
        };

        if name.is_some_and(|name| name.to_lowercase() != sheet_name.to_lowercase()) {
            Some(area)
        // A rule for a single row has no pattern to keep, so its references follow their cells.
        } else if top == bottom {
            shift.map_cell_range(area)
        } else {
            shift.map_range_in_multi_cell_formula(area, i64::from(new_top) - i64::from(top))
        }
    })
}

/// Returns the edit that replaces each range in an element's formula with the result of
/// `map_range`, which also gets the range's sheet. A removed range becomes `#REF!`.
fn rewrite_formula_ranges(
    node: Node<'_, '_>,
    map_range: impl Fn(Option<&str>, CellRange) -> Option<CellRange>,
) -> Option<(Range<usize>, String)> {
    let is_formula = FORMULA_ELEMENTS.contains(&node.tag_name().name());
    let content = node
        .first_child()
        .filter(|child| is_formula && child.is_text())?;
    let text = content.text()?;

    let mut edits = Edits::new();
    for reference in formula::find_references(text) {
        if let Reference::Cells { sheet, area, span } = reference {
            match map_range(sheet.as_deref(), area) {
                Some(new) if new == area => {}
                Some(new) => edits.push((span, new.to_string())),
                None => edits.push((span, "#REF!".to_string())),
            }
        }
    }
    // The range of a text node is unreliable if it has entities, so find the closing tag instead.
    let element = &node.document().input_text()[node.range()];
    let end = node.range().start + element.rfind("</")?;
    let range = content.range().start..end;
    (!edits.is_empty()).then(|| {
        (
            range,
            partial_escape(apply_edits(text, 0..text.len(), edits)).into(),
        )
    })
}

/// Applies `shift` to a VML drawing, which holds the pop-up boxes of comments. Its `<Row>` elements
/// are 0-based.
pub fn shift_comment_boxes(vml: &str, shift: RowShift) -> String {
    let Ok(document) = Document::parse(vml) else {
        return vml.to_string();
    };

    let mut edits = Edits::new();
    let mut removed = Vec::new();
    for node in document.descendants() {
        let is_row = node.tag_name().name() == "Row";
        let row = node.first_child().filter(|_| is_row);
        let Some((row, number)) = row.and_then(|row| Some((row, row.text()?.parse::<u32>().ok()?)))
        else {
            continue;
        };
        match shift.new_row_number(number + 1) {
            Some(moved) => edits.push((row.range(), (moved - 1).to_string())),
            // Remove the whole shape, which is the parent of the `<ClientData>` around this row.
            None => removed.extend(node.ancestors().nth(2)),
        }
    }
    edits.extend(xml::edits_to_remove_elements(&removed));
    apply_edits(vml, 0..vml.len(), edits)
}
