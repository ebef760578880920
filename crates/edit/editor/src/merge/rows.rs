//! Turns three versions of a table into the changes of cells and rows that merge them.

use crate::merge::match_rows::{
    Row, list_destinations, list_moved_rows, match_rows, pair_similar_rows,
};
use crate::merge::text::{Merged, Overlap, Versions, merge_cell};
use deck::columns::SlideColumn;
use diagnostic::Source;
use std::collections::BTreeSet;
use table::change::Change;
use table::schema::Schema;
use table::{sheet, tsv};

/// The title of a slide that has just been added. `web/editor/deck.js` has the same.
pub(crate) const NEW_TITLE: &str = "New slide";

/// The texts of a table, however its file encodes them.
pub struct Grid {
    columns: Vec<String>,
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

    /// Gives renamed columns the names that they have in `other`. Returns the pairs of the name
    /// that each has now, and the one that it had.
    pub fn adopt_column_names(&mut self, other: &Grid) -> Vec<(String, String)> {
        let mut renames = Vec::new();
        for (name, own_name) in other.columns.iter().zip(self.columns.clone()) {
            if self.columns.contains(name) || other.columns.contains(&own_name) {
                continue;
            }
            for row in &mut self.rows {
                let text = row.remove(&own_name);
                row.extend(text.map(|text| (name.clone(), text)));
            }
            renames.push((name.clone(), own_name));
        }
        for (name, own_name) in &renames {
            let columns = self.columns.iter_mut();
            columns
                .filter(|column| *column == own_name)
                .for_each(|column| column.clone_from(name));
        }
        renames
    }
}

/// Returns the changes to the current table. They remove no word that either side has written: a
/// row that the wanted table has removed, and the current one has changed, is only hidden.
pub fn plan_changes(mut grids: Versions<Grid>) -> Merged<Vec<Change>> {
    let mut renames = grids.wanted.adopt_column_names(&grids.base);
    grids.base.adopt_column_names(&grids.current);
    grids.wanted.adopt_column_names(&grids.current);
    renames.retain(|(column, _)| grids.current.columns.contains(column));

    let (base, wanted, current) = (&grids.base.rows, &grids.wanted.rows, &grids.current.rows);
    let (wanted_sources, current_sources) = (match_rows(base, wanted), match_rows(base, current));
    let mut plan = Plan {
        wanted,
        current,
        changes: Vec::new(),
        overlap: Overlap::None,
        slots: vec![Slot::Other; current.len()],
        missing_rows: BTreeSet::new(),
    };

    let wanted_indices = list_destinations(&wanted_sources, base.len());
    let positions = list_destinations(&current_sources, base.len());
    for (row, (index, position)) in base.iter().zip(wanted_indices.into_iter().zip(positions)) {
        plan.merge_old_row(row, index, position);
    }
    plan.merge_added_rows(
        &list_added_rows(&wanted_sources),
        list_added_rows(&current_sources),
    );
    plan.arrange_rows(&list_moved_rows(&wanted_sources));

    let renames = renames.into_iter();
    let renames = renames.map(|(column, name)| Change::RenameColumn { column, name });
    Merged {
        value: plan.changes.into_iter().chain(renames).collect(),
        overlap: plan.overlap,
    }
}

fn list_added_rows(sources: &[Option<usize>]) -> Vec<usize> {
    let indices = 0..sources.len();
    indices.filter(|index| sources[*index].is_none()).collect()
}

/// What a row of the current table corresponds to.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Slot {
    /// The row of the wanted table with this index.
    Wanted(usize),
    /// A row that the wanted table has removed.
    Removed,
    /// A row that stays as it is.
    Other,
}

struct Plan<'a> {
    wanted: &'a [Row],
    current: &'a [Row],
    changes: Vec<Change>,
    overlap: Overlap,
    /// The rows of the current table, after the changes so far.
    slots: Vec<Slot>,
    /// The indices of the wanted rows that have to be inserted.
    missing_rows: BTreeSet<usize>,
}

impl Plan<'_> {
    /// Merges a row of the base, which may have an `index` in the wanted table, and a `position` in
    /// the current one.
    fn merge_old_row(&mut self, base: &Row, index: Option<usize>, position: Option<usize>) {
        match (index, position) {
            (Some(index), Some(position)) => self.merge_cells(base, index, position),
            (Some(index), None) if self.wanted[index] != *base => {
                self.overlap = self.overlap.max(Overlap::SamePlace);
                self.missing_rows.insert(index);
            }
            (None, Some(position)) if self.current[position] == *base => {
                self.slots[position] = Slot::Removed;
            }
            // A row that only stands in the same place is another slide.
            (None, Some(row)) if self.is_similar(base, row) => {
                self.overlap = self.overlap.max(Overlap::SamePlace);
                let (column, text) = (SlideColumn::Hidden.name().to_string(), "1".to_string());
                self.changes.push(Change::SetCell { row, column, text });
            }
            _ => {}
        }
    }

    fn is_similar(&self, base: &Row, position: usize) -> bool {
        let [base, current] = [base, &self.current[position]].map(std::slice::from_ref);
        !pair_similar_rows(base, &[0], current, &[0]).is_empty()
    }

    /// A row that both sides have added is added once, even if one has gone on editing it.
    fn merge_added_rows(&mut self, indices: &[usize], mut positions: Vec<usize>) {
        let blank = Row::from([(SlideColumn::Title.name().to_string(), NEW_TITLE.to_string())]);
        self.missing_rows.extend(indices);
        for (index, position) in pair_similar_rows(self.wanted, indices, self.current, &positions) {
            self.merge_cells(&blank, index, position);
            self.missing_rows.remove(&index);
        }

        // The other side may have filled a blank slide, of which nothing is then left to compare.
        positions.retain(|position| self.slots[*position] == Slot::Other);
        for index in indices.iter().filter(|index| self.wanted[**index] == blank) {
            if self.missing_rows.contains(index) && positions.pop().is_some() {
                self.missing_rows.remove(index);
            }
        }
    }

    fn merge_cells(&mut self, base: &Row, index: usize, row: usize) {
        self.slots[row] = Slot::Wanted(index);
        let (wanted, current) = (&self.wanted[index], &self.current[row]);
        let columns: BTreeSet<&String> = base.keys().chain(wanted.keys()).collect();
        let mut cells = Vec::new();
        for column in columns {
            let [base, wanted, current] =
                [base, wanted, current].map(|row| row.get(column).map_or("", String::as_str));
            if wanted != base && wanted != current {
                let merged = merge_cell(Versions {
                    base,
                    wanted,
                    current,
                });
                self.overlap = self.overlap.max(merged.overlap);
                cells.push((column.clone(), merged.value));
            }
        }

        // Cells are cleared last, so that the row is never empty in between.
        cells.sort_by_key(|(_, text)| text.is_empty());
        for (column, text) in cells {
            if column == SlideColumn::Hidden.name() {
                self.changes.push(Change::UnhideRow { row });
            }
            self.changes.push(Change::SetCell { row, column, text });
        }
    }

    /// Puts each missing or moved row after the row that it follows in the wanted table. Then
    /// removes rows, because a table cannot be empty in between.
    fn arrange_rows(&mut self, moved_rows: &[usize]) {
        let moved_rows = if self.has_wanted_order() {
            &[]
        } else {
            moved_rows
        };
        let mut indices = self.missing_rows.clone();
        indices.extend(moved_rows);
        for index in indices {
            if let Some(row) = self.find_position(index) {
                self.slots.remove(row);
                let to = self.insert_slot(index);
                self.changes.push(Change::MoveRow { row, to });
            } else if self.missing_rows.contains(&index) {
                let cells = self.wanted[index].clone().into_iter().collect();
                let index = self.insert_slot(index);
                self.changes.push(Change::InsertRow { index, cells });
            }
        }

        let rows = (0..self.slots.len()).rev();
        let removed = rows.filter(|row| self.slots[*row] == Slot::Removed);
        self.changes
            .extend(removed.map(|row| Change::RemoveRow { row }));
    }

    fn has_wanted_order(&self) -> bool {
        let indices = self.slots.iter().filter_map(|slot| match slot {
            Slot::Wanted(index) => Some(index),
            Slot::Removed | Slot::Other => None,
        });
        indices.is_sorted()
    }

    fn find_position(&self, index: usize) -> Option<usize> {
        let wanted = Slot::Wanted(index);
        self.slots.iter().position(|slot| *slot == wanted)
    }

    fn insert_slot(&mut self, index: usize) -> usize {
        let previous = (0..index).rev().find_map(|index| self.find_position(index));
        let position = previous.map_or(0, |position| position + 1);
        self.slots.insert(position, Slot::Wanted(index));
        position
    }
}
