//! Turns three versions of a table into the changes of cells and rows that merge them.

use crate::history::merge::ChangeFilter;
use crate::history::merge_text::{Versions, merge_edits};
use deck::columns::SlideColumn;
use diagnostic::Source;
use similar::{Algorithm, DiffTag, capture_diff_slices};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use table::change::Change;
use table::schema::Schema;
use table::{sheet, tsv};

/// The cells of a row that are not empty, by the names of their columns.
type Row = BTreeMap<String, String>;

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

    /// Lists the texts of all cells.
    pub fn into_texts(self) -> Vec<String> {
        self.rows.into_iter().flat_map(Row::into_values).collect()
    }

    /// Gives renamed columns the names that they have in `base`. Returns how to reverse that.
    fn adopt_column_names(&mut self, base: &Grid) -> Vec<Change> {
        let mut renames = Vec::new();
        for (old, new) in base.columns.iter().zip(&self.columns) {
            if self.columns.contains(old) || base.columns.contains(new) {
                continue;
            }
            for row in &mut self.rows {
                let text = row.remove(new);
                row.extend(text.map(|text| (old.clone(), text)));
            }
            let (column, name) = (old.clone(), new.clone());
            renames.push(Change::RenameColumn { column, name });
        }
        renames
    }
}

/// Returns the changes to the current table, or `None` if both sides have changed the same words,
/// or one has removed a row that the other has changed.
pub fn plan_changes(mut grids: Versions<Grid>, filter: ChangeFilter<'_>) -> Option<Vec<Change>> {
    let renames = grids.wanted.adopt_column_names(&grids.base);
    let (base, wanted, current) = (&grids.base.rows, &grids.wanted.rows, &grids.current.rows);
    let (wanted_sources, current_sources) = (match_rows(base, wanted), match_rows(base, current));
    let mut plan = Plan {
        changes: Vec::new(),
        slots: vec![Slot::Other; current.len()],
        filter,
    };

    for (index, row) in base.iter().enumerate() {
        let find = |sources: &[Option<usize>]| sources.iter().position(|from| *from == Some(index));
        match (find(&wanted_sources), find(&current_sources)) {
            (Some(wanted_index), Some(position)) => {
                plan.slots[position] = Slot::Wanted(wanted_index);
                let rows = Versions {
                    base: row,
                    wanted: &wanted[wanted_index],
                    current: &current[position],
                };
                plan.merge_cells(position, rows)?;
            }
            (Some(wanted_index), None) if wanted[wanted_index] != *row => return None,
            (None, Some(position)) if filter("") => {
                if current[position] != *row {
                    return None;
                }
                plan.slots[position] = Slot::Removed;
            }
            _ => {}
        }
    }

    // A row that both sides have added is added once.
    for index in (0..wanted.len()).filter(|index| wanted_sources[*index].is_none()) {
        let is_twin = |position: &usize| {
            current_sources[*position].is_none()
                && plan.slots[*position] == Slot::Other
                && current[*position] == wanted[index]
        };
        if let Some(position) = (0..current.len()).find(is_twin) {
            plan.slots[position] = Slot::Wanted(index);
        }
    }

    plan.arrange_rows(wanted, &wanted_sources);
    if filter("") {
        plan.changes.extend(renames);
    }
    Some(plan.changes)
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
    changes: Vec<Change>,
    /// The rows of the current table, after the changes so far.
    slots: Vec<Slot>,
    filter: ChangeFilter<'a>,
}

impl Plan<'_> {
    fn merge_cells(&mut self, row: usize, rows: Versions<&Row>) -> Option<()> {
        let columns: BTreeSet<&String> = rows.base.keys().chain(rows.wanted.keys()).collect();
        let mut cells = Vec::new();
        for column in columns {
            let texts = rows.map(|row| Some(row.get(column).map_or("", String::as_str)))?;
            if texts.wanted != texts.base && (self.filter)(texts.wanted) {
                cells.push((column.clone(), merge_cell(texts)?));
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
        Some(())
    }

    /// Puts each new or moved row after the row that it follows in `wanted`. Then removes rows,
    /// because a table cannot be empty in between.
    fn arrange_rows(&mut self, wanted: &[Row], sources: &[Option<usize>]) {
        let mut sorted = sources.to_vec();
        sorted.retain(Option::is_some);
        sorted.sort_unstable();
        let operations = capture_diff_slices(Algorithm::Myers, &sorted, sources);
        let differences = operations.iter().filter(|op| op.tag() != DiffTag::Equal);

        for index in differences.flat_map(|difference| difference.new_range()) {
            match (sources[index], self.find_position(index)) {
                (Some(_), Some(row)) if (self.filter)("") => {
                    self.slots.remove(row);
                    let to = self.insert_slot(index);
                    self.changes.push(Change::MoveRow { row, to });
                }
                (None, None) if wanted[index].values().any(|text| (self.filter)(text)) => {
                    let cells = wanted[index].clone().into_iter().collect();
                    let index = self.insert_slot(index);
                    self.changes.push(Change::InsertRow { index, cells });
                }
                _ => {}
            }
        }

        let rows = (0..self.slots.len()).rev();
        let removed = rows.filter(|row| self.slots[*row] == Slot::Removed);
        self.changes
            .extend(removed.map(|row| Change::RemoveRow { row }));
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

fn merge_cell(texts: Versions<&str>) -> Option<String> {
    // Without a final line break, text that is added to an empty cell would count as a new line.
    let lines = texts.map(|text| Some(format!("{text}\n")))?;
    let mut merged = lines.current.clone();
    for (range, text) in merge_edits(lines.as_deref(), &|_| true)?.into_iter().rev() {
        merged.replace_range(range, text);
    }
    merged.pop();
    Some(merged)
}

/// Returns, for each row of `other`, the index of the row of `base` from which it has come.
fn match_rows(base: &[Row], other: &[Row]) -> Vec<Option<usize>> {
    let mut sources = vec![None; other.len()];
    let (mut gone, mut added) = (Vec::new(), Vec::new());
    let mut replaced = Vec::new();
    for operation in capture_diff_slices(Algorithm::Myers, base, other) {
        let (tag, old, new) = operation.as_tag_tuple();
        if tag == DiffTag::Equal {
            old.zip(new).for_each(|(old, new)| sources[new] = Some(old));
            continue;
        }
        if old.len() == new.len() {
            replaced.extend(old.clone().zip(new.clone()));
        }
        gone.extend(old);
        added.extend(new);
    }

    // A row that was moved or edited is recognized by its other cells, or else by its place.
    let mut similar_rows = Vec::new();
    for old in gone {
        for new in added.iter().copied() {
            let shared =
                (base[old].iter()).filter(|(name, text)| other[new].get(*name) == Some(text));
            let length: usize = shared.map(|(_, text)| text.len()).sum();
            similar_rows.extend((length > 0).then_some((Reverse(length), old, new)));
        }
    }
    similar_rows.sort_unstable();
    let similar_rows = similar_rows.into_iter().map(|(_, old, new)| (old, new));

    let mut is_taken = vec![false; base.len()];
    for (old, new) in similar_rows.chain(replaced) {
        if !is_taken[old] && sources[new].is_none() {
            (is_taken[old], sources[new]) = (true, Some(old));
        }
    }
    sources
}
