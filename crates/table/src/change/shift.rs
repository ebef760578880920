//! Gives the rows of a sheet of Excel other numbers, and all references to them.

use super::formula::{self, Area, ROWS_MAX, Reference};
use super::xml::{self, Edits, attribute, children, edited, escaped};
use crate::excel::rows;
use roxmltree::{Document, Node};
use std::ops::Range;

/// How the rows of a sheet move. They are counted from 1, as in its file.
#[derive(Clone, Copy, Debug)]
pub enum Shift {
    /// A row takes the place of another one.
    Move { from: u32, to: u32 },
    /// A row is removed.
    Remove(u32),
    /// There is a new row.
    Insert(u32),
    /// There is a new last row, which joins the ranges that end right above it.
    Append(u32),
}

/// The elements whose text is a formula: in conditional formats, validations, names and charts.
const FORMULAS: [&str; 5] = ["formula", "formula1", "formula2", "f", "definedName"];

impl Shift {
    /// Where a row is afterwards; `None` if it is removed.
    fn row(self, row: u32) -> Option<u32> {
        match self {
            Shift::Remove(removed) if row == removed => None,
            Shift::Move { from, to } if row == from => Some(to),
            Shift::Move { from, to } if from < row && row <= to => Some(row - 1),
            Shift::Move { from, to } if to <= row && row < from => Some(row + 1),
            Shift::Remove(removed) if row > removed => Some(row - 1),
            Shift::Insert(new) | Shift::Append(new) if row >= new => Some(row + 1),
            _ => Some(row),
        }
    }

    /// Where a range of rows is afterwards. If it has several, it stays in its place when a row
    /// moves.
    fn rows(self, first: u32, last: u32) -> Option<(u32, u32)> {
        if first == last {
            let row = self.row(first)?;
            return Some((row, row));
        }
        Some(match self {
            Shift::Move { .. } => (first, last),
            Shift::Remove(removed) => (
                first - u32::from(removed < first),
                last - u32::from(removed <= last),
            ),
            Shift::Insert(new) => (
                first + u32::from(new <= first),
                last + u32::from(new <= last),
            ),
            Shift::Append(new) => (
                first + u32::from(new <= first),
                last + u32::from(new <= last + 1),
            ),
        })
    }

    /// Where an area is afterwards; `None` if nothing is left of it.
    fn area(self, mut area: Area) -> Option<Area> {
        let (top, bottom) = area.rows().into_inner();
        // Whole columns have no rows, or all of them.
        if let (Some(first), Some(last)) = (&mut area.first.row, &mut area.last.row) {
            let (top, end) = self.rows(top, bottom)?;
            first.number = top.min(ROWS_MAX);
            last.number = if bottom == ROWS_MAX { bottom } else { end };
        }
        Some(area)
    }

    /// The same for an area in the formula for some cells, whose first row moves `down`. Without
    /// `$`, a row is relative to each of these cells, and so it keeps its distance.
    fn area_in_rule(self, area: Area, down: i64) -> Option<Area> {
        let rows = [area.first.row, area.last.row];
        if rows.iter().flatten().all(|row| row.is_absolute) {
            return self.area(area);
        }

        let mut area = area.copied(down, 0);
        let rows = [&mut area.first.row, &mut area.last.row];
        for row in rows.into_iter().flatten().filter(|row| row.is_absolute) {
            row.number = self.row(row.number).unwrap_or(row.number).min(ROWS_MAX);
        }
        Some(area)
    }

    /// References such as `B2` and `A1:D9 F3`; `None` if nothing is left of them.
    fn references(self, text: &str) -> Option<String> {
        let references: Vec<String> = text
            .split(' ')
            .filter_map(|one| self.reference(one))
            .collect();
        (!references.is_empty()).then(|| references.join(" "))
    }

    fn reference(self, text: &str) -> Option<String> {
        let Some(old) = Area::parse(text) else {
            return Some(text.to_string());
        };
        let new = self.area(old)?;
        Some(if new == old {
            text.to_string()
        } else {
            new.to_string()
        })
    }
}

/// The column and the row of `B2` or `$B$2`.
fn split(reference: &str) -> Option<(&str, u32)> {
    let column = reference.trim_end_matches(|letter: char| letter.is_ascii_digit());
    Some((column, reference[column.len()..].parse().ok()?))
}

/// The cells of a row, each with its column, from 0.
pub fn cells<'a, 'i>(row: Node<'a, 'i>) -> Vec<(u32, Node<'a, 'i>)> {
    let mut cells = Vec::new();
    let mut next = 0;
    for cell in children(row, "c") {
        let area = cell.attribute("r").and_then(Area::parse);
        let column = area.map_or(next, |area| area.columns().start() - 1);
        cells.push((column, cell));
        next = column + 1;
    }
    cells
}

/// A sheet whose rows have moved. A new one is empty.
///
/// # Errors
///
/// If a cell covers some of the rows that change places.
pub fn sheet(text: &str, sheet: &str, shift: Shift) -> Result<String, String> {
    let document = Document::parse(text).map_err(|error| error.to_string())?;
    let rows = rows(&document);
    let (Some((_, first)), Some((_, last))) = (rows.first(), rows.last()) else {
        return Ok(text.to_string());
    };
    let data = first.range().start..last.range().end;
    if is_covered(&document, shift) {
        return Err("a cell covers several rows: split it in your spreadsheet first".to_string());
    }

    let mut moved = Vec::new();
    for (number, row) in &rows {
        if let Some(to) = shift.row(*number) {
            let mut edits: Edits = attribute(*row, "r", &to.to_string()).into_iter().collect();
            for cell in children(*row, "c") {
                let column = cell.attribute("r").and_then(split).map(|place| place.0);
                edits.extend(column.and_then(|it| attribute(cell, "r", &format!("{it}{to}"))));
            }
            moved.push((to, edited(text, row.range(), edits)));
        }
    }
    if let Shift::Insert(new) | Shift::Append(new) = shift {
        let tag = name(text, *first);
        moved.push((new, format!("<{tag} r=\"{new}\"></{tag}>")));
    }
    moved.sort_by_key(|row| row.0);

    let mut edits = references(&document, sheet, shift);
    edits.retain(|(range, _)| !data.contains(&range.start));
    edits.push((data, moved.into_iter().map(|row| row.1).collect()));
    Ok(edited(text, 0..text.len(), edits))
}

/// Whether a cell covers several rows, and some of them change places.
fn is_covered(document: &Document<'_>, shift: Shift) -> bool {
    let Shift::Move { from, to } = shift else {
        return false;
    };

    let mut merged = document.descendants().filter_map(|node| {
        let is_merged = node.tag_name().name() == "mergeCell";
        let (first, last) = node
            .attribute("ref")
            .filter(|_| is_merged)?
            .split_once(':')?;
        Some(split(first)?.1..=split(last)?.1)
    });
    merged.any(|rows| {
        rows.start() < rows.end() && *rows.start() <= from.max(to) && *rows.end() >= from.min(to)
    })
}

/// The name of an element, with its prefix.
pub fn name<'t>(text: &'t str, node: Node<'_, '_>) -> &'t str {
    let tag = &text[node.range().start + 1..];
    tag.split([' ', '>', '/', '\t', '\r', '\n'])
        .next()
        .unwrap_or_default()
}

/// A file that belongs to a sheet whose rows have moved, such as its comments.
pub fn part(text: &str, sheet: &str, shift: Shift) -> String {
    let Ok(document) = Document::parse(text) else {
        return text.to_string();
    };
    edited(text, 0..text.len(), references(&document, sheet, shift))
}

/// Any other file of the workbook. Its named ranges, print areas and charts may refer to `sheet`.
pub fn other(text: &str, sheet: &str, shift: Shift) -> String {
    let Ok(document) = Document::parse(text) else {
        return text.to_string();
    };
    let edits = document.descendants().filter_map(|node| {
        formula(node, |name, area| {
            if name.is_some_and(|name| name.to_lowercase() == sheet.to_lowercase()) {
                shift.area_in_rule(area, 0)
            } else {
                Some(area)
            }
        })
    });
    edited(text, 0..text.len(), edits.collect())
}

/// Corrects all references of a file of `sheet`. What is about a row that is gone goes, too.
fn references(document: &Document<'_>, sheet: &str, shift: Shift) -> Edits {
    let mut edits = Edits::new();
    let mut gone = Vec::new();
    for node in document.descendants() {
        edits.extend(rule(node, sheet, shift));

        let Some((range, old)) = cells_of(node) else {
            continue;
        };
        let is_table = node.ancestors().any(|it| it.tag_name().name() == "table");
        let new = match (node.tag_name().name(), shift) {
            // Where somebody has clicked last does not matter.
            ("selection", _) => continue,
            ("mergeCell" | "hyperlink", Shift::Append(new)) => Shift::Insert(new).references(old),
            // Excel repairs a table that has no row below its header.
            ("table" | "autoFilter", Shift::Remove(row)) if is_table && is_only_row(old, row) => {
                continue;
            }
            _ => shift.references(old),
        };
        match new {
            Some(new) if new != old => edits.push((range, new)),
            Some(_) => {}
            None => gone.push(node),
        }
    }

    let removals = xml::without(&gone);
    edits.retain(|(range, _)| !removals.iter().any(|(gone, _)| gone.contains(&range.start)));
    edits.extend(removals);
    edits
}

/// The cells that an element is about, and where it says so.
fn cells_of<'a>(node: Node<'a, '_>) -> Option<(Range<usize>, &'a str)> {
    if let Some(it) = node.attribute_node("ref").or(node.attribute_node("sqref")) {
        return Some((it.range_value(), it.value()));
    }
    // Newer kinds of rules have an element instead.
    let text = children(node, "sqref").next()?.first_child()?;
    Some((text.range(), text.text()?))
}

/// Whether this is the only row below the header of a table.
fn is_only_row(table: &str, row: u32) -> bool {
    let rows = Area::parse(table).map(|area| area.rows());
    rows.is_some_and(|rows| *rows.end() == row && rows.end() - rows.start() <= 1)
}

/// Corrects the formula of a conditional format or a validation, if this element has one.
fn rule(node: Node<'_, '_>, sheet: &str, shift: Shift) -> Option<(Range<usize>, String)> {
    let rows = |cells: &str| {
        let areas = cells.split(' ').filter_map(Area::parse);
        let rows = areas.map(|area| area.rows().into_inner());
        rows.reduce(|one, other| (one.0.min(other.0), one.1.max(other.1)))
    };

    formula(node, |name, area| {
        let cells = node.ancestors().find_map(cells_of).map_or("", |it| it.1);
        let moved = shift.references(cells).unwrap_or_default();
        let Some(((top, bottom), (new_top, _))) = rows(cells).zip(rows(&moved)) else {
            return Some(area);
        };

        if name.is_some_and(|name| name.to_lowercase() != sheet.to_lowercase()) {
            Some(area)
        } else if top == bottom {
            shift.area(area)
        } else {
            shift.area_in_rule(area, i64::from(new_top) - i64::from(top))
        }
    })
}

/// Replaces the areas in the formula of an element, if it has one. `moved` also gets their sheets.
fn formula(
    node: Node<'_, '_>,
    moved: impl Fn(Option<&str>, Area) -> Option<Area>,
) -> Option<(Range<usize>, String)> {
    let is_formula = FORMULAS.contains(&node.tag_name().name());
    let content = node.first_child().filter(|it| is_formula && it.is_text())?;
    let text = content.text()?;

    let mut edits = Edits::new();
    for reference in formula::references(text) {
        if let Reference::Cells { sheet, area, span } = reference {
            match moved(sheet.as_deref(), area) {
                Some(new) if new == area => {}
                Some(new) => edits.push((span, new.to_string())),
                None => edits.push((span, "#REF!".to_string())),
            }
        }
    }
    // With entities in it, the range of a text is not reliable; that of its tags is.
    let element = &node.document().input_text()[node.range()];
    let end = node.range().start + element.rfind("</")?;
    let range = content.range().start..end;
    (!edits.is_empty()).then(|| (range, escaped(&edited(text, 0..text.len(), edits))))
}

/// The boxes of notes, which say in a file of their own which row they belong to, counted from 0.
pub fn boxes(text: &str, shift: Shift) -> String {
    let Ok(document) = Document::parse(text) else {
        return text.to_string();
    };

    let mut edits = Edits::new();
    let mut gone = Vec::new();
    for node in document.descendants() {
        let is_row = node.tag_name().name() == "Row";
        let row = node.first_child().filter(|_| is_row);
        let Some((row, number)) = row.and_then(|row| Some((row, row.text()?.parse::<u32>().ok()?)))
        else {
            continue;
        };
        match shift.row(number + 1) {
            Some(moved) => edits.push((row.range(), (moved - 1).to_string())),
            None => gone.extend(node.ancestors().nth(2)),
        }
    }
    edits.extend(xml::without(&gone));
    edited(text, 0..text.len(), edits)
}
