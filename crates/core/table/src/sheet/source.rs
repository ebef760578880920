//! Flattens a sheet into a [`Source`], in which a line feed follows the Markdown of each cell.

use crate::sheet::displayed_cell::{DisplayedCell, Sheet, picture_error};
use crate::sheet::limits::Size;
use crate::sheet::markdown::cell_to_markdown;
use crate::sheet::package::ReadError;
use diagnostic::{SheetCell, Source};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// Flattens a sheet. Skips empty rows, and empty columns on the left.
pub fn sheet_to_source(path: &str, sheet: Option<&Sheet>) -> Result<Source, ReadError> {
    first_rows_to_source(path, sheet, usize::MAX, &mut Size::default())
}

/// Flattens the first `n_rows` of a sheet, and adds them to `size`. The empty cells between the
/// others count, too.
pub fn first_rows_to_source(
    path: &str,
    sheet: Option<&Sheet>,
    n_rows: usize,
    size: &mut Size,
) -> Result<Source, ReadError> {
    let mut source = Source {
        path: path.to_string(),
        text: String::new(),
        cells: Vec::new(),
    };
    let Some(sheet) = sheet else {
        return Ok(source);
    };

    let columns = || sheet.cells.keys().map(|(_, column)| *column);
    let [left, right] = [columns().min(), columns().max()].map(Option::unwrap_or_default);
    let rows: BTreeSet<u32> = sheet.cells.keys().map(|(row, _)| *row).collect();
    let [hidden_rows, hidden_columns] =
        [&sheet.hidden_rows, &sheet.hidden_columns].map(|it| sort_ranges(it));

    let empty = DisplayedCell::default();
    // The cells of the row by column, each with its last row: a merged cell belongs to all of them.
    let mut cells: BTreeMap<u32, (u32, &DisplayedCell)> = BTreeMap::new();
    for row in rows.into_iter().take(n_rows) {
        cells.retain(|_, (last_row, _)| row <= *last_row);
        for ((_, column), cell) in sheet.cells.range((row, 0)..=(row, u32::MAX)) {
            cells.insert(*column, (row.saturating_add(cell.n_merged_rows), cell));
        }
        let pictures = sheet.pictures.iter().filter(|it| it.rows.contains(&row));
        let pictures = pictures.map(|it| *it.columns.start()..it.columns.end().saturating_add(1));
        let covered = sort_ranges(&pictures.collect::<Vec<_>>());

        let last_covered = covered.last().map(|it| right.min(it.end - 1));
        let last = cells.keys().next_back().copied().max(last_covered);
        for column in left..=last.unwrap_or_default() {
            let cell = cells.get(&column).map_or(&empty, |(_, cell)| cell);
            let markdown = cell_to_markdown(cell, sheet);
            let text = markdown.as_ref().unwrap_or(&cell.text);
            size.add_cell(text)?;
            let error = ranges_contain(&covered, column).then(picture_error);
            source.cells.push(SheetCell {
                start: source.text.len(),
                row,
                column,
                number: cell.number.clone(),
                note: (error.or(cell.error.clone())).or(markdown.as_ref().err().cloned()),
                is_row_hidden: ranges_contain(&hidden_rows, row),
                is_column_hidden: ranges_contain(&hidden_columns, column),
            });
            source.text.push_str(text);
            source.text.push('\n');
        }
    }
    Ok(source)
}

/// Returns the same rows or columns as ranges that are in order and do not overlap.
fn sort_ranges(ranges: &[Range<u32>]) -> Vec<Range<u32>> {
    let mut sorted = ranges.to_vec();
    sorted.sort_by_key(|range| range.start);
    sorted.dedup_by(|next, previous| {
        let overlaps = next.start <= previous.end;
        if overlaps {
            previous.end = previous.end.max(next.end);
        }
        overlaps
    });
    sorted
}

fn ranges_contain(sorted: &[Range<u32>], index: u32) -> bool {
    let n_started = sorted.partition_point(|range| range.start <= index);
    sorted[..n_started]
        .last()
        .is_some_and(|range| index < range.end)
}
