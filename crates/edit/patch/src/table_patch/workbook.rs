//! Applies a change to an Excel workbook.
//!
//! Only the parts of the archive that mention the changed cells are rewritten; all others are
//! copied as they are. New text is written as an inline string, so the table of shared strings
//! never changes.

use super::dependents::{self, Formula, SheetRange};
use super::formula::{COLUMNS_MAX, ROWS_MAX, cell_address};
use super::shift::{self, RowShift};
use super::xml::{
    Edits, apply_edits, children_named, edit_to_remove_attribute, edit_to_replace_attribute,
    edits_to_remove_elements, escape_cell_text,
};
use super::{Change, WriteTask, excel_table};
use diagnostic::{SheetCell, format_thousands};
use roxmltree::{Document, Node};
use std::collections::{BTreeMap, BTreeSet};
use std::io::{Cursor, Write};
use table::apostrophe;
use table::sheet::package::{Package, is_forbidden_in_xml};
use table::sheet::{self, excel};
use zip::ZipWriter;
use zip::result::ZipResult;

/// The part that lists formula cells in calculation order. Excel rebuilds it if it is missing, but
/// rejects one that names a cell without a formula.
const CALC_CHAIN: &str = "calcChain.xml";
/// The maximum length of a cell in Excel, in UTF-16 code units.
const CELL_LENGTH_MAX: usize = 32_767;
/// The elements that can directly precede `calcPr` in the workbook part. Excel insists on the
/// schema's order.
const BEFORE_CALC_PR: [&str; 4] = [
    "sheets",
    "functionGroups",
    "externalReferences",
    "definedNames",
];

/// The ways to store a cell, in order of preference.
#[derive(Clone, Copy, PartialEq)]
enum CellEncoding {
    /// As a number in a numeric column, and otherwise as text.
    ByColumnType,
    /// As text, in case the cell's format would display the number differently.
    Text,
    /// As text without the cell's format, which may add a prefix or a suffix.
    UnstyledText,
}

/// Returns the changed workbook, or `None` if no encoding reads back as expected.
///
/// # Errors
///
/// If only a spreadsheet program can make this change.
pub fn write_change(task: &WriteTask<'_>) -> Result<Option<Vec<u8>>, String> {
    for (_, text) in task.changed_row_cells() {
        validate_cell_text(&text)?;
    }

    // We cannot tell in advance how a cell's format will display the new value, so each encoding is
    // tried on a fresh copy and read back.
    for encoding in [
        CellEncoding::ByColumnType,
        CellEncoding::Text,
        CellEncoding::UnstyledText,
    ] {
        let Some(mut book) = WorkbookEditor::open(task.bytes) else {
            return Ok(None);
        };
        let changed = book.apply_change(task, encoding)?;
        let Some(new_bytes) = book
            .write_archive()
            .ok()
            .filter(|new_bytes| task.has_expected_content(new_bytes))
        else {
            continue;
        };

        // Other formulas may read the changed cells, and the file still holds their old results.
        let stale = Package::open(&new_bytes)
            .and_then(|mut package| dependents::find_stale_formulas(&mut package, changed));
        let Ok(stale) = stale else { return Ok(None) };
        if stale.is_empty() {
            return Ok(Some(new_bytes));
        }
        reject_stale_slide_formulas(task, &book.sheet_name, &stale)?;
        book.clear_cached_results(&stale);
        return Ok(book.write_archive().ok());
    }
    Ok(None)
}

/// Rejects a text that would make Excel repair the workbook.
fn validate_cell_text(text: &str) -> Result<(), String> {
    if let Some(ch) = text.chars().find(|ch| is_forbidden_in_xml(*ch)) {
        let code = u32::from(ch);
        return Err(format!(
            "a workbook cannot store the invisible character U+{code:04X}: remove it from the text"
        ));
    }

    let length = escape_leading_apostrophe(text).encode_utf16().count();
    if length > CELL_LENGTH_MAX {
        let [length, max] = [length, CELL_LENGTH_MAX].map(|it| format_thousands(it as u64));
        return Err(format!(
            "this text has {length} characters, but an Excel cell holds at most {max}: shorten it, \
             or split the slide"
        ));
    }
    Ok(())
}

/// Returns the text to store in a cell. A string cell is never taken for a formula, so an
/// apostrophe is only added if our parser would otherwise strip the text's own.
fn escape_leading_apostrophe(text: &str) -> std::borrow::Cow<'_, str> {
    if text.starts_with('\'') {
        apostrophe::escape_formula(text)
    } else {
        text.into()
    }
}

/// Fails if a stale formula is in a column that is read, because we cannot recalculate it.
fn reject_stale_slide_formulas(
    task: &WriteTask<'_>,
    sheet: &str,
    stale: &[Formula],
) -> Result<(), String> {
    let header = first_cell_of_row(task, task.table.header_start);
    for (column, read) in (header.column + 1..).zip(&task.table.layout) {
        if read.is_none() {
            continue;
        }
        let read = SheetRange::new(sheet, header.row + 1..=ROWS_MAX, column..=column);
        if let Some(formula) = stale
            .iter()
            .find(|candidate| candidate.results.overlaps(&read))
        {
            let name = cell_address(*formula.results.rows.start(), column);
            return Err(format!(
                "the formula in {name} depends on this cell, and only your spreadsheet can \
                 recalculate it: make this change there, or replace the formula with its result"
            ));
        }
    }
    Ok(())
}

/// A cell to write. `row` is 1-based and `column` is 0-based.
struct NewCell {
    row: u32,
    column: u32,
    text: String,
    is_number: bool,
}

/// A workbook with pending changes to some of its parts.
struct WorkbookEditor<'b> {
    package: Package<'b>,
    /// The name of the sheet with the slides, and the path of its part.
    sheet_name: String,
    sheet_path: String,
    /// The new XML of each changed part; `None` removes the part.
    changed_parts: BTreeMap<String, Option<String>>,
}

impl<'b> WorkbookEditor<'b> {
    fn open(bytes: &'b [u8]) -> Option<WorkbookEditor<'b>> {
        let sheets = excel::read_sheets(bytes, super::COMPARISON_LANGUAGE).ok()?;
        let name = sheet::choice::find_slides_sheet(&sheets)?.name.clone();
        let mut package = Package::open(bytes).ok()?;
        let index = sheets.iter().position(|sheet| sheet.name == name)?;
        let (_, path) = package
            .sheet_names_and_paths()
            .ok()?
            .into_iter()
            .nth(index)?;
        Some(WorkbookEditor {
            package,
            sheet_name: name,
            sheet_path: path,
            changed_parts: BTreeMap::new(),
        })
    }

    /// Returns the XML of a part, including pending changes.
    fn read_part(&mut self, path: &str) -> Option<String> {
        match self.changed_parts.get(path) {
            Some(text) => text.clone(),
            None => self.package.read_part(path).ok(),
        }
    }

    fn set_part(&mut self, path: &str, text: String) {
        self.changed_parts.insert(path.to_string(), Some(text));
    }

    /// Transforms a part, if it exists. An unchanged part keeps its compressed bytes.
    fn edit_part(&mut self, path: &str, transform: impl FnOnce(&str) -> String) {
        let Some(text) = self.read_part(path) else {
            return;
        };
        let new = transform(&text);
        if new != text {
            self.set_part(path, new);
        }
    }

    /// Parses a part and applies the edits that `make_edits` returns for it.
    fn edit_part_elements(&mut self, path: &str, make_edits: impl FnOnce(&Document<'_>) -> Edits) {
        self.edit_part(path, |text| {
            let make_edits = Document::parse(text).map(|document| make_edits(&document));
            apply_edits(text, 0..text.len(), make_edits.unwrap_or_default())
        });
    }

    /// Returns the paths of the parts that the sheet refers to with these relationship types.
    fn related_part_paths(&mut self, kinds: &[&str]) -> Vec<String> {
        let links = self
            .package
            .read_relationships(&self.sheet_path)
            .unwrap_or_default();
        let links = links
            .into_iter()
            .filter(|it| kinds.contains(&it.kind.as_str()));
        links.map(|link| link.path).collect()
    }

    /// Applies the change, and returns the cells whose values it may have changed.
    fn apply_change(
        &mut self,
        task: &WriteTask<'_>,
        encoding: CellEncoding,
    ) -> Result<Vec<SheetRange>, String> {
        // Cells count rows and columns from 0, but the XML and `SheetRange` count from 1.
        let header = first_cell_of_row(task, task.table.header_start);
        let rows: Vec<u32> = task
            .table
            .rows
            .iter()
            .map(|row| first_cell_of_row(task, row.start).row + 1)
            .collect();

        let (row, shift) = match task.change {
            Change::SetCell { row, .. } => (rows[*row], None),
            Change::UnhideRow { row } => {
                self.unhide_row(rows[*row]);
                return Ok(Vec::new());
            }
            Change::RenameColumn { .. } => (header.row + 1, None),
            Change::RemoveRow { row } => (rows[*row], Some(RowShift::Remove(rows[*row]))),
            Change::MoveRow { row, to } => {
                let (from, to) = (rows[*row], rows[*to]);
                (from, Some(RowShift::Move { from, to }))
            }
            Change::InsertRow { index: new_row, .. } => {
                let last = rows.last().copied().unwrap_or(header.row + 1);
                match rows.get(*new_row) {
                    Some(new) => (*new, Some(RowShift::Insert(*new))),
                    None => (last + 1, Some(RowShift::Append(last + 1))),
                }
            }
        };
        // Rows move before any cell is written, because `row` is a number in the new order. After a
        // move, any cell of the sheet may hold another value.
        let mut changed = Vec::new();
        if let Some(shift) = shift {
            self.shift_rows(shift)?;
            changed.push(SheetRange::new(
                &self.sheet_name,
                1..=ROWS_MAX,
                1..=COLUMNS_MAX,
            ));
        }

        let mut cells = Vec::new();
        for (index, text) in task.changed_header_cells() {
            let cell = new_cell(header.row + 1, header, index, text, false);
            self.update_tables_for_header_cell(task, index, &cell);
            cells.push(cell);
        }
        for (index, text) in task.changed_row_cells() {
            let is_number = encoding == CellEncoding::ByColumnType
                && task.column_type(&task.after.columns[index]) != "string"
                && text.parse::<f64>().is_ok_and(f64::is_finite);
            cells.push(new_cell(row, header, index, text, is_number));
        }
        self.write_cells(&cells, encoding)?;

        for NewCell { row, column, .. } in cells {
            changed.push(SheetRange::new(
                &self.sheet_name,
                row..=row,
                column + 1..=column + 1,
            ));
        }
        Ok(changed)
    }

    /// Unhides a row that is hidden, filtered out, or has a height of 0.
    fn unhide_row(&mut self, row_number: u32) {
        self.edit_part_elements(&self.sheet_path.clone(), |document| {
            let mut edits = Edits::new();
            for (_, row) in excel::row_elements(document)
                .iter()
                .filter(|it| it.0 == row_number)
            {
                edits.extend(edit_to_remove_attribute(*row, "hidden"));
                if row.attribute("ht").and_then(|it| it.parse().ok()) == Some(0.0) {
                    edits.extend(edit_to_remove_attribute(*row, "ht"));
                    edits.extend(edit_to_remove_attribute(*row, "customHeight"));
                }
            }
            edits
        });
    }

    /// Renumbers the rows of the sheet, and updates the references to them in all parts.
    fn shift_rows(&mut self, shift: RowShift) -> Result<(), String> {
        let sheet = self.read_part(&self.sheet_path.clone()).unwrap_or_default();
        if has_formulas(&sheet) || self.is_referenced_by_other_sheets() {
            return Err(
                "formulas refer to these rows, so only your spreadsheet can move them: do it \
                 there, or replace the formulas with their results"
                    .to_string(),
            );
        }
        let name = self.sheet_name.clone();
        self.set_part(
            &self.sheet_path.clone(),
            shift::shift_sheet_rows(&sheet, &name, shift)?,
        );

        // A comment is stored in two parts: its text, and its box in a legacy VML drawing.
        for path in self.related_part_paths(&["vmlDrawing"]) {
            self.edit_part(&path, |text| shift::shift_comment_boxes(text, shift));
        }
        for path in self.related_part_paths(&["comments", "threadedComment", "table"]) {
            self.edit_part(&path, |text| shift::shift_related_part(text, &name, shift));
        }

        // Charts and the workbook's defined names refer to the rows from outside the sheet.
        let charts = self
            .package
            .part_paths()
            .filter(|it| it.contains("charts/chart"));
        let mut others: Vec<String> = charts.collect();
        others.extend(self.package.workbook_path());
        for path in others {
            self.edit_part(&path, |text| {
                shift::shift_external_references(text, &name, shift)
            });
        }
        Ok(())
    }

    /// Returns whether another sheet seems to refer to this one, as `Name!A1` or `'Name'!A1`.
    fn is_referenced_by_other_sheets(&mut self) -> bool {
        let mut sheets = self.package.sheet_names_and_paths().unwrap_or_default();
        sheets.retain(|(_, path)| *path != self.sheet_path);
        sheets.iter().any(|(_, path)| {
            let text = self.package.read_part(path).unwrap_or_default();
            refers_to_sheet(&text, &self.sheet_name)
        })
    }

    /// Updates Excel's tables and filters after the header cell at `index` was renamed or added.
    fn update_tables_for_header_cell(
        &mut self,
        task: &WriteTask<'_>,
        index: usize,
        header_cell: &NewCell,
    ) {
        let cells = task.table.raw_cells_of_row_at(task.table.header_start);
        let mut paths = self.related_part_paths(&["table"]);
        // If the header already has a cell here, this is a rename. An Excel table keeps its own
        // copy of each column name, which must match the cell.
        if let Some(old) = cells
            .get(index)
            .map(|cell| cell.text(&task.table.source.text))
        {
            for path in paths {
                self.edit_part(&path, |text| {
                    excel_table::rename_column(text, old, &header_cell.text)
                });
            }
            return;
        }

        // A filter that belongs to no table is stored in the sheet itself.
        paths.push(self.sheet_path.clone());
        for path in paths {
            self.edit_part(&path, |text| {
                excel_table::add_column(
                    text,
                    header_cell.row,
                    header_cell.column + 1,
                    &header_cell.text,
                )
            });
        }
    }

    /// Removes the cached results of formulas, and asks Excel to recalculate when it opens the
    /// workbook. LibreOffice does that for every formula without a result.
    fn clear_cached_results(&mut self, stale: &[Formula]) {
        let paths: BTreeSet<&String> = stale.iter().map(|formula| &formula.path).collect();
        for path in paths {
            let formulas = stale.iter().filter(|formula| formula.path == *path);
            let positions: BTreeSet<(u32, u32)> = formulas
                .map(|it| (*it.results.rows.start(), *it.results.columns.start()))
                .collect();

            self.edit_part_elements(path, |document| {
                let mut edits = Edits::new();
                for (number, row) in excel::row_elements(document) {
                    let cells = shift::cell_elements(row).into_iter();
                    for (_, cell) in cells.filter(|it| positions.contains(&(number, it.0 + 1))) {
                        // `<v>` is the cached value, and `t` is its type.
                        edits.extend(
                            children_named(cell, "v").map(|it| (it.range(), String::new())),
                        );
                        edits.extend(edit_to_remove_attribute(cell, "t"));
                    }
                }
                edits
            });
        }

        if let Ok(path) = self.package.workbook_path() {
            self.edit_part_elements(&path, |book| {
                edit_to_recalculate_on_load(book).into_iter().collect()
            });
        }
    }

    /// Writes cells into existing rows.
    fn write_cells(&mut self, cells: &[NewCell], encoding: CellEncoding) -> Result<(), String> {
        let text = self.read_part(&self.sheet_path.clone()).unwrap_or_default();
        let Ok(document) = Document::parse(&text) else {
            return Ok(());
        };
        let sheet = SheetXml {
            text: &text,
            rows: excel::row_elements(&document),
        };

        let mut edits = Edits::new();
        let mut has_formula = false;
        // `spans` says which columns a row uses. It is only an optional hint, so drop it rather
        // than update it.
        let rows = sheet
            .rows
            .iter()
            .filter(|row| cells.iter().any(|cell| cell.row == row.0));
        let spans = rows.filter_map(|row| row.1.attribute_node("spans"));
        edits.extend(spans.map(|attribute_node| (attribute_node.range(), String::new())));

        for cell in cells {
            if let Some(formula) = sheet.existing_formula(cell) {
                // A shared or array formula is stored once, in the first cell of its range.
                if formula
                    .attribute("ref")
                    .is_some_and(|cells| cells.contains(':'))
                {
                    return Err(
                        "other cells depend on the formula in this one: change it in your \
                         spreadsheet"
                            .to_string(),
                    );
                }
                has_formula = true;
            }
            edits.extend(sheet.edit_to_write_cell(cell, encoding));
        }
        edits.extend(edits_to_remove_hyperlinks(&document, cells));

        self.set_part(
            &self.sheet_path.clone(),
            apply_edits(&text, 0..text.len(), edits),
        );
        if has_formula {
            self.remove_calc_chain();
        }
        Ok(())
    }

    /// Removes the calculation chain, along with its content type and its relationship.
    fn remove_calc_chain(&mut self) {
        self.changed_parts.insert(format!("xl/{CALC_CHAIN}"), None);
        for path in ["[Content_Types].xml", "xl/_rels/workbook.xml.rels"] {
            self.edit_part_elements(path, |document| {
                let elements = document.descendants().filter(|node| {
                    let mut attributes = node.attributes();
                    attributes.any(|attribute| attribute.value().ends_with(CALC_CHAIN))
                });
                edits_to_remove_elements(&elements.collect::<Vec<_>>())
            });
        }
    }

    /// Serializes the workbook. Unchanged parts are copied without recompressing them.
    fn write_archive(&mut self) -> ZipResult<Vec<u8>> {
        let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
        for index in 0..self.package.archive.len() {
            let file = self.package.archive.by_index_raw(index)?;
            let path = file.name()?.into_owned();
            match self.changed_parts.get(&path) {
                None => archive.raw_copy_file(file)?,
                Some(None) => {}
                Some(Some(text)) => {
                    archive.start_file(path, file.options())?;
                    archive.write_all(text.as_bytes())?;
                }
            }
        }
        Ok(archive.finish()?.into_inner())
    }
}

/// Returns the edits that remove the hyperlinks of these cells. Their new text has its links as
/// Markdown.
fn edits_to_remove_hyperlinks(sheet: &Document<'_>, cells: &[NewCell]) -> Edits {
    let lists = children_named(sheet.root_element(), "hyperlinks");
    let links = lists
        .flat_map(|list| children_named(list, "hyperlink"))
        .filter(|link| {
            let mut addresses = cells.iter().map(|it| cell_address(it.row, it.column + 1));
            // A link within the workbook has no relationship, and is not in the Markdown.
            link.attributes().any(|it| it.name() == "id")
                && addresses.any(|address| link.attribute("ref") == Some(&address))
        });
    edits_to_remove_elements(&links.collect::<Vec<_>>())
}

/// Returns whether any cell of a sheet has a formula.
fn has_formulas(sheet_xml: &str) -> bool {
    Document::parse(sheet_xml).is_ok_and(|document| {
        let rows = excel::row_elements(&document).into_iter();
        let mut cells = rows.flat_map(|(_, row)| children_named(row, "c"));
        cells.any(|cell| children_named(cell, "f").next().is_some())
    })
}

/// Returns the edit that makes Excel recalculate all formulas when it opens the workbook. Scripts
/// write this flag as `1`, which makes the reader doubt the stored results, so ours is `true`.
fn edit_to_recalculate_on_load(
    workbook: &Document<'_>,
) -> Option<(std::ops::Range<usize>, String)> {
    let (text, root) = (workbook.input_text(), workbook.root_element());
    if let Some(settings) = children_named(root, "calcPr").next() {
        if settings.attribute("fullCalcOnLoad") == Some("1") {
            return None;
        }
        // The attribute goes right after `<` and the tag name.
        let end = settings.range().start + 1 + shift::qualified_tag_name(text, settings).len();
        let added = (end..end, " fullCalcOnLoad=\"true\"".to_string());
        return edit_to_replace_attribute(settings, "fullCalcOnLoad", "true").or(Some(added));
    }

    let mut parts = root.children();
    let before = parts.rfind(|node| BEFORE_CALC_PR.contains(&node.tag_name().name()))?;
    let prefix = shift::qualified_tag_name(text, root).strip_suffix("workbook")?;
    let end = before.range().end;
    Some((
        end..end,
        format!("<{prefix}calcPr fullCalcOnLoad=\"true\"/>"),
    ))
}

/// Returns the first cell of the row at offset `start` in the source.
fn first_cell_of_row<'t>(task: &WriteTask<'t>, start: usize) -> &'t SheetCell {
    let cells = &task.table.source.cells;
    &cells[cells.partition_point(|cell| cell.start < start)]
}

fn new_cell(
    row: u32,
    header: &SheetCell,
    column_index: usize,
    text: String,
    is_number: bool,
) -> NewCell {
    NewCell {
        row,
        column: header.column + u32::try_from(column_index).expect("a sheet has fewer columns"),
        text,
        is_number,
    }
}

/// The XML of a sheet, with its `<row>` elements by number.
struct SheetXml<'a, 'i> {
    text: &'a str,
    rows: Vec<(u32, Node<'a, 'i>)>,
}

impl<'a, 'i> SheetXml<'a, 'i> {
    fn row_element(&self, number: u32) -> Option<Node<'a, 'i>> {
        self.rows
            .iter()
            .find(|row| row.0 == number)
            .map(|row| row.1)
    }

    /// Returns the `<c>` element at a 1-based row and a 0-based column.
    fn cell_element(&self, row: u32, column: u32) -> Option<Node<'a, 'i>> {
        shift::cell_elements(self.row_element(row)?)
            .into_iter()
            .find(|cell| cell.0 == column)
            .map(|cell| cell.1)
    }

    /// Returns the formula that `cell` would overwrite.
    fn existing_formula(&self, cell: &NewCell) -> Option<Node<'a, 'i>> {
        children_named(self.cell_element(cell.row, cell.column)?, "f").next()
    }

    /// Returns the edit that replaces the cell's element, or inserts one in column order.
    fn edit_to_write_cell(
        &self,
        cell: &NewCell,
        encoding: CellEncoding,
    ) -> Option<(std::ops::Range<usize>, String)> {
        let row = self.row_element(cell.row)?;
        let cell_xml = self.serialize_cell(cell, row, encoding);
        if let Some(old) = self.cell_element(cell.row, cell.column) {
            return Some((old.range(), cell_xml));
        }

        let cells = shift::cell_elements(row);
        let next = cells.iter().find(|other| other.0 > cell.column);
        let end = row.range().start + self.text[row.range()].rfind("</")?;
        let offset = next.map_or(end, |next| next.1.range().start);
        // A missing element already reads as an empty cell.
        (!cell.text.is_empty()).then_some((offset..offset, cell_xml))
    }

    /// Serializes a cell as a `<c>` element, in which `r` is the address, `s` the style index and
    /// `t` the type.
    fn serialize_cell(&self, cell: &NewCell, row: Node<'_, '_>, encoding: CellEncoding) -> String {
        // Some programs use a namespace prefix, as in `<x:row>`. New elements need the same one.
        let prefix = shift::qualified_tag_name(self.text, row)
            .strip_suffix("row")
            .unwrap_or_default();
        let address = cell_address(cell.row, cell.column + 1);
        let style = self
            .own_or_inherited_style(cell)
            .filter(|_| encoding != CellEncoding::UnstyledText);
        let style = style.map_or(String::new(), |style| format!(" s=\"{style}\""));

        let start = format!("<{prefix}c r=\"{address}\"{style}");
        let text = escape_cell_text(&escape_leading_apostrophe(&cell.text));
        if text.is_empty() {
            format!("{start}/>")
        } else if cell.is_number {
            format!("{start}><{prefix}v>{text}</{prefix}v></{prefix}c>")
        } else {
            format!(
                "{start} t=\"inlineStr\"><{prefix}is><{prefix}t xml:space=\"preserve\">{text}\
                 </{prefix}t></{prefix}is></{prefix}c>"
            )
        }
    }

    /// Returns the style index of a cell. A new cell copies it from another row of its column, or
    /// else from its left neighbour.
    fn own_or_inherited_style(&self, cell: &NewCell) -> Option<&'a str> {
        if let Some(own) = self.cell_element(cell.row, cell.column) {
            return own.attribute("s");
        }

        // The header is often styled differently, so it neither lends nor borrows a style this way.
        let header = self.rows.first()?.0;
        let mut rows = self
            .rows
            .iter()
            .filter(|row| row.0 != header && cell.row != header);
        let nearby = rows.find_map(|row| self.cell_element(row.0, cell.column));
        nearby
            .or_else(|| self.cell_element(cell.row, cell.column.checked_sub(1)?))?
            .attribute("s")
    }
}

/// Returns whether `xml` contains a reference to the sheet `name`.
fn refers_to_sheet(xml: &str, name: &str) -> bool {
    // LibreOffice escapes quotation marks in XML, and Excel does not.
    let xml = xml.replace("&apos;", "'").replace("&quot;", "\"");
    let name = quick_xml::escape::partial_escape(name);

    // A formula doubles the apostrophes in a quoted name.
    let quoted = name.replace('\'', "''");
    xml.contains(&format!("{name}!")) || xml.contains(&format!("{quoted}'!"))
}

#[cfg(test)]
mod tests {
    use crate::table_patch::tests::{
        COLUMNS, change_and_undo, insert_row_change, parse_content, random_below, random_text,
        rename_column_change, set_cell_change,
    };
    use crate::table_patch::{Change, apply_change};
    use std::io::{Cursor, Write};
    use table::sheet::package::Package;
    use zip::ZipWriter;
    use zip::write::SimpleFileOptions;

    const SAMPLE_WORKBOOKS: [&[u8]; 2] = [
        include_bytes!("../../../../../tests/spreadsheets/libreoffice.xlsx"),
        include_bytes!("../../../../../tests/spreadsheets/openpyxl.xlsx"),
    ];

    #[test]
    fn undone_changes_lead_back_to_the_same_cells() {
        let letters = [
            "a", "b c", "<&>\"'", "é", " ", "\n", "1", "=", "'", "_x0041", "_x000D_",
        ];
        let seed = &mut 1;
        for round in 0..20 {
            let mut file = SAMPLE_WORKBOOKS[round % 2].to_vec();
            for row in 0..random_below(seed, 3) {
                let text = format!("a{}", random_text(seed, &letters));
                let change = insert_row_change(row, &[("title", &text)]);
                file = apply_change("a.xlsx", &file, &COLUMNS, &change).expect("it fits");
            }

            change_and_undo(seed, "a.xlsx", file, &letters, |undone, before| {
                assert_eq!(
                    parse_content("a.xlsx", undone),
                    parse_content("a.xlsx", before)
                );
            });
        }
    }

    /// Builds a workbook from the XML of its rows and the XML that follows `<sheetData>`.
    fn build_workbook(rows: &str, below: &str) -> Vec<u8> {
        const MAIN: &str = "http://schemas.openxmlformats.org/spreadsheetml/2006/main";
        const OFFICE: &str = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
        const PACKAGE: &str = "http://schemas.openxmlformats.org/package/2006/relationships";

        let header = ["title", "subtitle", "hidden"].into_iter().zip('A'..);
        let header = header.map(|(name, column)| {
            format!("<c r='{column}1' t='inlineStr'><is><t>{name}</t></is></c>")
        });
        let header: String = header.collect();
        let links = |links: &[(&str, &str)]| {
            let links = links.iter().map(|(encoding, target)| {
                format!(
                    "<Relationship Id='{encoding}' Type='{OFFICE}/{encoding}' Target='{target}'/>"
                )
            });
            let links: String = links.collect();
            format!("<Relationships xmlns='{PACKAGE}'>{links}</Relationships>")
        };

        let files = [
            (
                "_rels/.rels",
                links(&[("officeDocument", "xl/workbook.xml")]),
            ),
            (
                "[Content_Types].xml",
                "<Types><Default/><Override PartName='/xl/calcChain.xml'/></Types>".to_string(),
            ),
            (
                "xl/workbook.xml",
                format!(
                    "<workbook xmlns='{MAIN}' xmlns:r='{OFFICE}'><sheets><sheet name='One' \
                     sheetId='1' r:id='worksheet'/></sheets></workbook>"
                ),
            ),
            (
                "xl/_rels/workbook.xml.rels",
                links(&[
                    ("worksheet", "worksheets/one.xml"),
                    ("calcChain", "calcChain.xml"),
                ]),
            ),
            ("xl/calcChain.xml", "<calcChain/>".to_string()),
            (
                "xl/worksheets/one.xml",
                format!(
                    "<worksheet xmlns='{MAIN}'><sheetData><row r='1'>{header}</row>{rows}\
                     </sheetData>{below}</worksheet>"
                ),
            ),
            (
                "xl/worksheets/_rels/one.xml.rels",
                links(&[
                    ("comments", "../comments1.xml"),
                    ("table", "/xl/tables/one.xml"),
                ]),
            ),
            (
                "xl/comments1.xml",
                "<comments><commentList><comment ref='A3'/></commentList></comments>".to_string(),
            ),
            (
                "xl/tables/one.xml",
                "<table ref='A1:C4'><tableColumn name='hidden'/></table>".to_string(),
            ),
        ];

        let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
        for (name, text) in files {
            let options = SimpleFileOptions::default();
            archive.start_file(name, options).expect("there is space");
            archive.write_all(text.as_bytes()).expect("there is space");
        }
        archive.finish().expect("there is space").into_inner()
    }

    fn row_xml(number: u32, title: &str) -> String {
        format!("<row r='{number}' ht='9'><c r='A{number}' s='0' t='str'><v>{title}</v></c></row>")
    }

    /// Returns the XML of a part after a change, or an empty string if the part is gone.
    fn part_after_change(file: &[u8], change: &Change, path: &str) -> String {
        let changed = apply_change("a.xlsx", file, &COLUMNS, change).expect("it can be changed");
        let mut package = Package::open(&changed).expect("it is an archive");
        package.read_part(path).unwrap_or_default()
    }

    #[test]
    fn a_new_text_has_the_format_of_its_cell() {
        let file = build_workbook(&(row_xml(2, "a") + &row_xml(3, "b")), "");
        for (change, expected) in [
            (
                set_cell_change(0, "title", "<x> "),
                "<c r=\"A2\" s=\"0\" t=\"inlineStr\"><is><t xml:space=\"preserve\">&lt;x&gt; </t></is></c>",
            ),
            (
                set_cell_change(1, "hidden", "1"),
                "</v></c><c r=\"C3\"><v>1</v></c></row>",
            ),
            (
                insert_row_change(1, &[("title", "x")]),
                "<row r=\"3\"><c r=\"A3\" s=\"0\" t=\"inlineStr\"><is><t xml:space=\"preserve\">x</t></is></c></row>",
            ),
            (
                set_cell_change(0, "notes", "x"),
                "<t xml:space=\"preserve\">notes</t></is></c></row>",
            ),
        ] {
            let sheet = part_after_change(&file, &change, "xl/worksheets/one.xml");
            assert!(sheet.contains(expected), "{change:?} {sheet}");
        }
    }

    #[test]
    fn what_belongs_to_a_row_moves_with_it() {
        let below = "<mergeCells><mergeCell ref='B3:C3'/></mergeCells><hyperlinks>\
            <hyperlink ref='A2'/><hyperlink ref='A3'/></hyperlinks><filter sqref='A1:C4 A3'/>";
        let file = build_workbook(
            &(row_xml(2, "a") + &row_xml(3, "b") + &row_xml(4, "c")),
            below,
        );

        for (change, sheet, notes, table) in [
            (
                Change::MoveRow { row: 1, to: 0 },
                row_xml(2, "b")
                    + &row_xml(3, "a")
                    + &row_xml(4, "c")
                    + "</sheetData>"
                    + &below
                        .replace("A2", "A0")
                        .replace('3', "2")
                        .replace("A0", "A3"),
                "'A2'",
                "A1:C4",
            ),
            (
                Change::RemoveRow { row: 1 },
                row_xml(2, "a")
                    + &row_xml(3, "c")
                    + "</sheetData><hyperlinks><hyperlink ref='A2'/>\
                    </hyperlinks><filter sqref='A1:C3'/>",
                "<commentList></commentList>",
                "A1:C3",
            ),
        ] {
            let expected = |path, text: &str| {
                let after = part_after_change(&file, &change, path);
                assert!(after.contains(text), "{change:?} {text} {after}");
            };
            expected("xl/worksheets/one.xml", &sheet);
            expected("xl/comments1.xml", notes);
            expected("xl/tables/one.xml", table);
        }

        let table = part_after_change(
            &file,
            &rename_column_change("hidden", "shown"),
            "xl/tables/one.xml",
        );
        assert!(table.contains("'shown'"), "{table}");
    }

    #[test]
    fn references_to_a_sheet_with_an_apostrophe_are_found() {
        for formula in ["'Ann''s'!A1", "&apos;Ann&apos;&apos;s&apos;!A1"] {
            assert!(super::refers_to_sheet(formula, "Ann's"), "{formula}");
            assert!(!super::refers_to_sheet(formula, "Bob's"), "{formula}");
        }
    }

    #[test]
    fn a_text_takes_the_place_of_a_formula() {
        let formula = |attributes| {
            let row = row_xml(2, "a").replace("<v>", &format!("<f{attributes}>1</f><v>"));
            build_workbook(&(row + &self::row_xml(3, "b")), "")
        };
        let change = set_cell_change(0, "title", "x");
        let file = formula("");
        assert_eq!(part_after_change(&file, &change, "xl/calcChain.xml"), "");
        assert_eq!(
            part_after_change(&file, &change, "[Content_Types].xml"),
            "<Types><Default/></Types>"
        );
        assert!(
            !part_after_change(&file, &change, "xl/_rels/workbook.xml.rels").contains("calcChain")
        );

        for (attributes, change) in [
            ("", Change::RemoveRow { row: 1 }),
            (" ref=\"A2:A3\"", change),
        ] {
            let error = apply_change("a.xlsx", &formula(attributes), &COLUMNS, &change);
            let error = error.expect_err("only a spreadsheet can do this");
            assert!(error.contains("your spreadsheet"), "{error}");
        }
    }
}
