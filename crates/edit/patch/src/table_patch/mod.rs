//! Applies a change to a table file, as its author would have typed it.
//!
//! Only the changed cell or row is rewritten; everything else keeps its bytes. A text can be
//! encoded in several ways, and none works for every table. So the writers try them in order of
//! preference, parse the result, and keep the first one that has exactly the expected content.

mod delimited;
mod dependents;
mod excel_table;
mod formula;
mod shift;
mod workbook;
mod xml;

use diagnostic::Source;
use table::anki;
use table::cells;
use table::change::Change;
use table::schema::Schema;
use table::sheet;
use table::tsv::{self, Table};

/// Applies `change` to a table file and returns its new bytes. The change names columns as
/// `schema` does, and the header keeps the names that it has.
///
/// A line break becomes `<br>` in a table that has one line per row, and a tab becomes a space.
///
/// # Errors
///
/// If the change cannot be made. The message tells the author what to do instead.
pub fn apply_change(
    path: &str,
    bytes: &[u8],
    schema: &dyn Schema,
    change: &Change,
) -> Result<Vec<u8>, String> {
    if path.ends_with(".ods") {
        return Err(format!(
            "Synod cannot write `{path}`: make this change in LibreOffice, or save the table there \
             as an Excel workbook (.xlsx) and remove this file"
        ));
    }

    let Some(table) = parse_table_file(path, bytes, schema) else {
        return Err(format!("fix the errors in the header of `{path}` first"));
    };
    let before = TableContent::from_table(&table);

    for change in line_break_variants_of_change(change, &table) {
        let after = before
            .with_change(&change)
            .ok_or_else(|| missing_row_or_column_message(path))?;
        check_rows_and_column_names(&before, &after)?;
        if after == before {
            return Ok(bytes.to_vec());
        }

        if after.columns != before.columns {
            check_header_exists(path, &table)?;
        }

        let task = WriteTask {
            path,
            bytes,
            schema,
            table: &table,
            before: &before,
            after: &after,
            change: &change,
        };
        let new_bytes = if is_workbook(path) {
            workbook::write_change(&task)?
        } else {
            delimited::write_change(&task)
        };
        if let Some(new_bytes) = new_bytes {
            return Ok(new_bytes);
        }
    }

    Err(format!(
        "this change cannot be saved to `{path}`: edit the file directly"
    ))
}

/// A change, with everything that a writer needs to apply and verify it.
struct WriteTask<'a> {
    path: &'a str,
    bytes: &'a [u8],
    schema: &'a dyn Schema,
    table: &'a Table,
    before: &'a TableContent,
    after: &'a TableContent,
    change: &'a Change,
}

impl WriteTask<'_> {
    /// Returns whether `candidate` parses to exactly the expected content.
    fn has_expected_content(&self, candidate: &[u8]) -> bool {
        let table = parse_table_file(self.path, candidate, self.schema);
        table.is_some_and(|table| TableContent::from_table(&table) == *self.after)
    }

    /// Returns the type of a column, which is `string` if it is unknown.
    fn column_type(&self, column: &str) -> &'static str {
        let known = self
            .schema
            .columns()
            .iter()
            .find(|known| known.name == column);
        known.map_or("string", |known| known.kind)
    }

    /// Returns the position and new text of each header cell that changes.
    fn changed_header_cells(&self) -> Vec<(usize, String)> {
        let source = &self.table.source;
        let cells = self.table.raw_cells_of_row_at(self.table.header_start);
        let has_types = self.table.columns.iter().any(|name| name.contains(':'));

        let mut changed = Vec::new();
        for (index, name) in self.after.columns.iter().enumerate() {
            let old = self.before.columns.get(index).map_or("", String::as_str);
            if old == name {
                continue;
            }
            let old_text = cells.get(index).map_or("", |cell| cell.text(&source.text));
            // A renamed column keeps its type. A new one only gets a type if others have one.
            let kind = match old_text.split_once(':') {
                Some((_, kind)) => format!(":{kind}"),
                None if old.is_empty() && has_types => format!(":{}", self.column_type(name)),
                None => String::new(),
            };
            let header = self.schema.header_for_new_column(name);
            changed.push((index, format!("{header}{kind}")));
        }
        changed
    }

    /// Returns the position and new text of each cell that the change writes, sorted by position.
    fn changed_row_cells(&self) -> Vec<(usize, String)> {
        let named: Vec<(String, String)> = match self.change {
            Change::SetCell { column, text, .. } => vec![(column.clone(), text.clone())],
            Change::InsertRow { cells, .. } => cells.clone(),
            Change::MoveRow { .. }
            | Change::RemoveRow { .. }
            | Change::UnhideRow { .. }
            | Change::RenameColumn { .. } => Vec::new(),
        };

        let mut cells = Vec::new();
        for (column, text) in named {
            cells.extend(self.after.column_index(&column).map(|index| (index, text)));
        }
        cells.sort();
        cells
    }
}

/// The content of a table, independent of how the file encodes it.
#[derive(Clone, Debug, PartialEq, Eq)]
struct TableContent {
    /// The names of its columns, without their types.
    columns: Vec<String>,
    /// The cells of each row, without trailing empty ones.
    rows: Vec<Vec<String>>,
    /// For each row, whether a spreadsheet hides it.
    hidden: Vec<bool>,
}

impl TableContent {
    fn from_table(table: &Table) -> TableContent {
        let source_text = &table.source.text;
        let names = table
            .columns
            .iter()
            .map(|name| name.split(':').next().unwrap_or_default().trim());

        let mut rows = Vec::new();
        for row in &table.rows {
            let cells = table.raw_cells_of_row_at(row.start);
            let mut texts: Vec<String> = cells
                .iter()
                .map(|cell| cell.text(source_text).to_string())
                .collect();
            // Markdown pads its cells with spaces.
            if table.separator == '|' {
                texts = texts.iter().map(|text| text.trim().to_string()).collect();
            }
            rows.push(trim_trailing_empty(texts));
        }
        TableContent {
            columns: trim_trailing_empty(names.map(ToString::to_string).collect()),
            rows,
            hidden: table.rows.iter().map(|row| row.is_hidden).collect(),
        }
    }

    /// Returns the content after `change`, or `None` if its row or column does not exist.
    fn with_change(&self, change: &Change) -> Option<TableContent> {
        let mut after = self.clone();

        match change {
            Change::SetCell { row, column, text } => after.set_cell(*row, column, text)?,
            Change::MoveRow { row, to } => {
                self.rows.get(*row.max(to))?;
                let moved = after.rows.remove(*row);
                after.rows.insert(*to, moved);
                let is_hidden = after.hidden.remove(*row);
                after.hidden.insert(*to, is_hidden);
            }
            Change::RemoveRow { row } => {
                self.rows.get(*row)?;
                after.rows.remove(*row);
                after.hidden.remove(*row);
            }
            Change::UnhideRow { row } => *after.hidden.get_mut(*row)? = false,
            Change::InsertRow {
                index: new_row,
                cells,
            } => {
                self.rows.get(..*new_row)?;
                after.rows.insert(*new_row, Vec::new());
                after.hidden.insert(*new_row, false);
                for (column, text) in cells {
                    after.set_cell(*new_row, column, text)?;
                }
            }
            Change::RenameColumn { column, name } => {
                let index = self.column_index(column)?;
                after.columns[index] = name.trim().to_lowercase();
            }
        }

        Some(after)
    }

    fn column_index(&self, column: &str) -> Option<usize> {
        let name = column.trim().to_lowercase();
        self.columns.iter().position(|column| *column == name)
    }

    /// Sets a cell, adding its column if needed. Returns `None` if the row does not exist.
    fn set_cell(&mut self, row: usize, column: &str, text: &str) -> Option<()> {
        // Rows may have cells to the right of the last named column. A new column goes after those.
        let n_cells = self.rows.iter().map(Vec::len).max().unwrap_or_default();
        let index = match self.column_index(column) {
            Some(index) => index,
            None if text.is_empty() => return Some(()),
            None => {
                let index = self.columns.len().max(n_cells);
                self.columns.resize(index, String::new());
                self.columns.push(column.trim().to_lowercase());
                index
            }
        };

        let cells = self.rows.get_mut(row)?;
        if cells.len() <= index {
            cells.resize(index + 1, String::new());
        }
        cells[index] = text.to_string();
        *cells = trim_trailing_empty(std::mem::take(cells));
        Some(())
    }
}

fn trim_trailing_empty(mut texts: Vec<String>) -> Vec<String> {
    while texts.last().is_some_and(String::is_empty) {
        texts.pop();
    }
    texts
}

/// Parses a table file of any format, ignoring diagnostics. Returns `None` if it has no header.
fn parse_table_file(path: &str, bytes: &[u8], schema: &dyn Schema) -> Option<Table> {
    let mut diagnostics = Vec::new();
    let source = if is_workbook(path) {
        sheet::read_spreadsheet(path, bytes, COMPARISON_LANGUAGE, &mut diagnostics)?
    } else {
        Source::from_bytes(path, bytes, &mut diagnostics)
    };

    let table = tsv::parse(&source, schema, &mut diagnostics);
    (!table.columns.is_empty()).then_some(table)
}

/// The language for formatting a workbook's numbers. Any will do, because the text is only compared
/// with itself.
const COMPARISON_LANGUAGE: &str = "en";

fn is_workbook(path: &str) -> bool {
    sheet::EXTENSIONS
        .iter()
        .any(|extension| path.ends_with(extension))
}

fn missing_row_or_column_message(path: &str) -> String {
    format!("`{path}` no longer has this row or column: reload the page and try again")
}

/// Rejects a file from Anki whose columns are only implied by its settings.
fn check_header_exists(path: &str, table: &Table) -> Result<(), String> {
    if !anki::is_setting(&table.source.text[table.header_start..]) {
        return Ok(());
    }
    let names: Vec<&str> = table
        .found
        .iter()
        .map(|column| column.header.as_str())
        .collect();
    let separator = match table.separator {
        '\t' => "tabs".to_string(),
        other => format!("`{other}`"),
    };
    Err(format!(
        "this change needs a new column, but `{path}` has no header: above its first card, add a \
         line with the names `{}`, separated by {separator}",
        names.join("`, `")
    ))
}

/// Rejects a change that leaves no rows, a blank row, or two columns with the same name.
fn check_rows_and_column_names(before: &TableContent, after: &TableContent) -> Result<(), String> {
    if after.rows.is_empty() && !before.rows.is_empty() {
        return Err(
            "a table needs at least one row: edit this one instead of deleting it".to_string(),
        );
    }

    let is_blank = |row: &Vec<String>| row.iter().all(|text| text.trim().is_empty());
    if after.rows.iter().any(is_blank) {
        return Err("a row cannot be empty: add some text, or remove the row".to_string());
    }

    if after.columns == before.columns {
        return Ok(());
    }
    let duplicate = after
        .columns
        .iter()
        .enumerate()
        .find(|(index, name)| !name.is_empty() && after.columns[..*index].contains(name));
    match duplicate {
        Some((_, name)) => Err(format!(
            "there is already a column `{name}`: choose another name"
        )),
        None => Ok(()),
    }
}

/// Returns the variants of a change to try, best first: with its line breaks and tabs, or with
/// `<br>` and spaces instead.
fn line_break_variants_of_change(change: &Change, table: &Table) -> Vec<Change> {
    let is_text = table.source.cells.is_empty();
    // Normalize as the parser does, or the text could never be read back unchanged.
    let exact = map_cell_texts(change, |text| {
        let text = text.replace("\r\n", "\n").replace('\r', "\n");
        let text = cells::normalize_no_break_spaces(&text).into_owned();
        if table.separator == '|' {
            text.trim().to_string()
        } else {
            text
        }
    });

    // A text with both line breaks and `<br>` needs them to stay distinct, as in a Markdown table.
    let is_mixed =
        written_cell_texts(&exact).any(|text| text.contains('\n') && text.contains("<br"));
    let is_one_line = !written_cell_texts(&exact).any(|text| text.contains(['\n', '\t']));
    if !is_text || is_mixed || is_one_line {
        return vec![exact];
    }

    let single_line = map_cell_texts(&exact, |text| text.replace('\n', "<br>").replace('\t', " "));
    if delimited::is_hand_typed(table) {
        vec![single_line, exact]
    } else {
        vec![exact, single_line]
    }
}

/// Returns the cell texts that a change writes.
fn written_cell_texts(change: &Change) -> impl Iterator<Item = &String> {
    let (cell, cells) = match change {
        Change::SetCell { text, .. } => (Some(text), &[][..]),
        Change::InsertRow { cells, .. } => (None, &cells[..]),
        Change::MoveRow { .. }
        | Change::RemoveRow { .. }
        | Change::UnhideRow { .. }
        | Change::RenameColumn { .. } => (None, &[][..]),
    };
    cell.into_iter().chain(cells.iter().map(|(_, text)| text))
}

/// Returns a copy of `change` with `transform` applied to its cell texts.
fn map_cell_texts(change: &Change, transform: impl Fn(&str) -> String) -> Change {
    let mut change = change.clone();
    match &mut change {
        Change::SetCell { text, .. } => *text = transform(text),
        Change::InsertRow { cells, .. } => {
            for (_, text) in cells {
                *text = transform(text);
            }
        }
        Change::MoveRow { .. }
        | Change::RemoveRow { .. }
        | Change::UnhideRow { .. }
        | Change::RenameColumn { .. } => {}
    }
    change
}

/// Helpers shared by the tests of all formats.
#[cfg(test)]
mod tests {
    use super::{Change, TableContent, apply_change, parse_table_file};
    use table::schema::Column;

    pub const COLUMNS: [Column; 4] = [
        column("title", "string", false),
        column("subtitle", "string", false),
        column("hidden", "int", true),
        column("notes", "string", true),
    ];

    const fn column(name: &'static str, kind: &'static str, optional: bool) -> Column {
        Column {
            name,
            kind,
            optional,
        }
    }

    pub fn set_cell_change(row: usize, column: &str, text: &str) -> Change {
        Change::SetCell {
            row,
            column: column.to_string(),
            text: text.to_string(),
        }
    }

    pub fn insert_row_change(index: usize, cells: &[(&str, &str)]) -> Change {
        let cells = cells
            .iter()
            .map(|(column, text)| (column.to_string(), text.to_string()));
        Change::InsertRow {
            index,
            cells: cells.collect(),
        }
    }

    pub fn rename_column_change(column: &str, name: &str) -> Change {
        Change::RenameColumn {
            column: column.to_string(),
            name: name.to_string(),
        }
    }

    /// Parses the content of a table file.
    pub fn parse_content(path: &str, bytes: &[u8]) -> TableContent {
        TableContent::from_table(&parse_table_file(path, bytes, &COLUMNS).expect("it is a table"))
    }

    /// Returns a pseudo-random number below `bound`, from a linear congruential generator.
    pub fn random_below(seed: &mut u64, bound: usize) -> usize {
        *seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        (*seed >> 33) as usize % bound
    }

    pub fn random_text(seed: &mut u64, letters: &[&str]) -> String {
        (0..random_below(seed, 5))
            .map(|_| letters[random_below(seed, letters.len())])
            .collect()
    }

    /// Makes a few random changes and undoes them in reverse order. After each undo, calls
    /// `assert_same` with the result and the version before that change.
    pub fn change_and_undo(
        seed: &mut u64,
        path: &str,
        file: Vec<u8>,
        letters: &[&str],
        assert_same: impl Fn(&[u8], &[u8]),
    ) {
        let mut current = file;
        let mut undo = Vec::new();
        for _ in 0..4 {
            let content = parse_content(path, &current);
            let change = random_change(seed, &content, letters);
            match apply_change(path, &current, &COLUMNS, &change) {
                Ok(after) => undo.push((
                    inverse_change(&change, &content),
                    std::mem::replace(&mut current, after),
                )),
                Err(error) => {
                    let is_expected = ["a table needs at least one row", "a row cannot be empty"];
                    let is_expected = is_expected.iter().any(|start| error.starts_with(start));
                    assert!(is_expected, "{error} {change:?} {content:?}");
                }
            }
        }

        while let Some((change, before)) = undo.pop() {
            let undone = apply_change(path, &current, &COLUMNS, &change).expect("it was like that");
            assert_same(&undone, &before);
            current = undone;
        }
    }

    fn random_change(seed: &mut u64, content: &TableContent, letters: &[&str]) -> Change {
        let n_rows = content.rows.len();
        let column = content.columns[random_below(seed, content.columns.len())].clone();
        if random_below(seed, 5) == 0 {
            let cells = vec![(column, random_text(seed, letters))];
            return Change::InsertRow {
                index: random_below(seed, n_rows + 1),
                cells,
            };
        }

        let row = random_below(seed, n_rows.max(1));
        match random_below(seed, 4) {
            0 => Change::MoveRow {
                row,
                to: random_below(seed, n_rows.max(1)),
            },
            1 => Change::RemoveRow { row },
            _ => Change::SetCell {
                row,
                column,
                text: random_text(seed, letters),
            },
        }
    }

    /// Returns the change that undoes `change`, which was applied to `before`.
    fn inverse_change(change: &Change, before: &TableContent) -> Change {
        match change.clone() {
            Change::SetCell { row, column, .. } => {
                let index = before.column_index(&column).expect("it is there");
                let text = before.rows[row].get(index).cloned().unwrap_or_default();
                Change::SetCell { row, column, text }
            }
            Change::MoveRow { row, to } => Change::MoveRow { row: to, to: row },
            Change::RemoveRow { row } => {
                let cells = before.columns.iter().cloned().zip(before.rows[row].clone());
                Change::InsertRow {
                    index: row,
                    cells: cells.collect(),
                }
            }
            Change::InsertRow { index: new_row, .. } => Change::RemoveRow { row: new_row },
            Change::UnhideRow { .. } => unreachable!("no row is hidden"),
            Change::RenameColumn { column, name } => Change::RenameColumn {
                column: name,
                name: column,
            },
        }
    }
}
