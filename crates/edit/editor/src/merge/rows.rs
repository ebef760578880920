//! Turns three versions of a table into the changes of cells and rows that merge them.

use crate::merge::grid::Grid;
use crate::merge::match_rows::{
    Row, list_destinations, list_moved_rows, match_rows, pair_similar_rows,
};
use crate::merge::text::{Merged, Versions, merge_text, merge_whole};
use deck::columns::SlideColumn;
use std::collections::BTreeSet;
use table::change::Change;

/// The title of a slide that has just been added. `web/editor/deck.js` has the same.
pub(crate) const NEW_TITLE: &str = "New slide";

/// Merges the versions of a table.
pub fn merge_grids(grids: Versions<&Grid>) -> Merged<Grid> {
    plan_changes(grids).map(|changes| {
        let mut grid = grids.current.clone();
        changes.iter().for_each(|change| grid.apply(change));
        grid
    })
}

/// Merges the versions of a cell. A number, a flag or the name of a scene is one unit.
pub fn merge_cell(column: &str, cells: Versions<&str>) -> Merged<String> {
    let mut columns = SlideColumn::ALL.iter();
    if columns.any(|known| known.name() == column && known.text_format().is_none()) {
        merge_whole(cells.map(String::from).as_ref())
    } else {
        merge_text(cells)
    }
}

/// Returns the changes to the current table. A row that the wanted table has removed, and the
/// current one has changed, is only hidden, so that its new words stay.
pub fn plan_changes(grids: Versions<&Grid>) -> Merged<Vec<Change>> {
    // All three get the names of the current table.
    let (mut base, mut wanted) = (grids.base.clone(), grids.wanted.clone());
    let mut renames = base.find_renamed_columns(&wanted);
    for (old, new) in &renames {
        wanted.rename_column(new, old);
    }
    for (old, new) in base.find_renamed_columns(grids.current) {
        base.rename_column(&old, &new);
        wanted.rename_column(&old, &new);
    }
    renames.retain(|(old, _)| grids.current.columns.contains(old));

    let (base, wanted, current) = (&base.rows, &wanted.rows, &grids.current.rows);
    let (wanted_sources, current_sources) = (match_rows(base, wanted), match_rows(base, current));
    let mut plan = Plan {
        wanted,
        current,
        changes: Merged::default(),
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
    for (column, name) in renames {
        plan.push(Change::RenameColumn { column, name });
    }
    plan.changes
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
    changes: Merged<Vec<Change>>,
    /// The rows of the current table, after the changes so far.
    slots: Vec<Slot>,
    /// The indices of the wanted rows that have to be inserted.
    missing_rows: BTreeSet<usize>,
}

impl Plan<'_> {
    fn push(&mut self, change: Change) {
        self.changes.own.push(change.clone());
        self.changes.other.push(change);
    }

    /// Merges a row of the base, which may have an `index` in the wanted table, and a `position` in
    /// the current one.
    fn merge_old_row(&mut self, base: &Row, index: Option<usize>, position: Option<usize>) {
        match (index, position) {
            (Some(index), Some(position)) => self.merge_cells(base, index, position),
            (Some(index), None) if self.wanted[index] != *base => {
                self.changes.has_conflict = true;
                self.missing_rows.insert(index);
            }
            (None, Some(position)) if self.current[position] == *base => {
                self.slots[position] = Slot::Removed;
            }
            (None, Some(row)) => {
                self.changes.has_conflict = true;
                let (column, text) = (SlideColumn::Hidden.name().to_string(), "1".to_string());
                self.push(Change::SetCell { row, column, text });
            }
            _ => {}
        }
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
                let texts = Versions {
                    base,
                    wanted,
                    current,
                };
                cells.push((column, merge_cell(column, texts)));
            }
        }

        // Cells are cleared last, so that the row is never empty in between.
        cells.sort_by_key(|(_, merged)| merged.own.is_empty());
        for (column, merged) in cells {
            if column == SlideColumn::Hidden.name() {
                self.push(Change::UnhideRow { row });
            }
            let change = merged.map(|text| Change::SetCell {
                row,
                column: column.clone(),
                text,
            });
            self.changes.own.push(change.own);
            self.changes.other.push(change.other);
            self.changes.has_conflict |= change.has_conflict;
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
                self.push(Change::MoveRow { row, to });
            } else if self.missing_rows.contains(&index) {
                let cells = self.wanted[index].clone().into_iter().collect();
                let index = self.insert_slot(index);
                self.push(Change::InsertRow { index, cells });
            }
        }

        for row in (0..self.slots.len()).rev() {
            if self.slots[row] == Slot::Removed {
                self.push(Change::RemoveRow { row });
            }
        }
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
