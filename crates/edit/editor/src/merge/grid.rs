//! Turns a table of any format into its texts, by row and column.

use crate::merge::match_rows::Row;
use deck::columns::SlideColumn;
use diagnostic::Source;
use std::collections::BTreeSet;
use table::change::Change;
use table::schema::Schema;
use table::{sheet, tsv};

/// The texts of a table, however its file encodes them.
#[derive(Clone, PartialEq, Eq)]
pub struct Grid {
    /// The names in its header.
    pub columns: Vec<String>,
    /// Its rows, in the order of the file.
    pub rows: Vec<Row>,
}

impl Grid {
    /// Reads a table of any format. Returns `None` if it has no header.
    pub fn read(name: &str, bytes: &[u8], schema: &dyn Schema) -> Option<Grid> {
        let ignored = &mut Vec::new();
        let source = if sheet::is_spreadsheet(name, bytes) {
            sheet::read_spreadsheet(name, bytes, words::DEFAULT_LANGUAGE, ignored)?
        } else {
            Source::from_bytes(name, bytes, ignored)
        };
        let table = tsv::parse(&source, schema, ignored);
        let names = table.columns.iter().flat_map(|name| name.split(':').next());
        let columns: Vec<String> = names.map(|name| name.trim().to_string()).collect();

        let mut rows = Vec::new();
        for row in &table.rows {
            let mut cells = Row::new();
            for (index, cell) in table.raw_cells_of_row_at(row.start).iter().enumerate() {
                let text = cell.text(&table.source.text);
                // Markdown pads its cells with spaces.
                let is_padded = table.separator == '|';
                let text = if is_padded { text.trim() } else { text };
                let name = columns.get(index).filter(|name| !name.is_empty()).cloned();
                let name = name.unwrap_or_else(|| format!("column {}", index + 1));
                cells.extend((!text.is_empty()).then(|| (name, text.to_string())));
            }
            // A row that a spreadsheet has hidden must not come back as a visible slide.
            if row.is_hidden {
                cells.insert(SlideColumn::Hidden.name().to_string(), "1".to_string());
            }
            rows.push(cells);
        }
        (!columns.is_empty()).then_some(Grid { columns, rows })
    }

    /// Makes a change that has been planned for this table.
    pub fn apply(&mut self, change: &Change) {
        match change.clone() {
            Change::SetCell { row, column, text } => self.set_cell(row, column, text),
            Change::MoveRow { row, to } => {
                let moved = self.rows.remove(row);
                self.rows.insert(to, moved);
            }
            Change::RemoveRow { row } => drop(self.rows.remove(row)),
            // The cell `hidden` stands for that, and has a change of its own.
            Change::UnhideRow { .. } => {}
            Change::InsertRow { index, cells } => {
                self.rows.insert(index, Row::new());
                for (column, text) in cells {
                    self.set_cell(index, column, text);
                }
            }
            Change::RenameColumn { column, name } => self.rename_column(&column, &name),
        }
    }

    /// Sets or clears a cell, and adds its column if needed.
    pub fn set_cell(&mut self, row: usize, column: String, text: String) {
        if text.is_empty() {
            self.rows[row].remove(&column);
            return;
        }
        if !self.columns.contains(&column) {
            self.columns.push(column.clone());
        }
        self.rows[row].insert(column, text);
    }

    /// Gives a column another name, if the table has that column.
    pub fn rename_column(&mut self, column: &str, name: &str) {
        for own_name in self.columns.iter_mut().filter(|own| *own == column) {
            *own_name = name.to_string();
        }
        for row in &mut self.rows {
            let text = row.remove(column);
            row.extend(text.map(|text| (name.to_string(), text)));
        }
    }

    /// Returns the old and the new names of the columns that a `later` version has renamed: they
    /// stand in the same place, and have most of their texts. Any other has been replaced.
    pub fn find_renamed_columns(&self, later: &Grid) -> Vec<(String, String)> {
        // Under another name, notes and ignored texts would be published.
        let is_published = |name: &str| {
            let mut columns = SlideColumn::ALL.iter();
            columns.any(|column| column.name() == name && *column != SlideColumn::Notes)
        };
        let has_same_texts = |old: &str, new: &str| {
            let (old, new) = (self.list_texts(old), later.list_texts(new));
            2 * old.intersection(&new).count() > old.len()
        };

        let pairs = self.columns.iter().zip(&later.columns);
        let renamed = pairs.filter(|(old, new)| {
            let is_new_name = !later.columns.contains(old) && !self.columns.contains(new);
            is_new_name && is_published(old) && is_published(new) && has_same_texts(old, new)
        });
        let renamed = renamed.map(|(old, new)| (old.clone(), new.clone()));
        renamed.collect()
    }

    fn list_texts(&self, column: &str) -> BTreeSet<&String> {
        self.rows.iter().filter_map(|row| row.get(column)).collect()
    }
}
