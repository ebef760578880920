//! Reports the cells that a spreadsheet has lost or that cannot be shown, if a slide uses them.

use crate::columns::SlideColumn;
use crate::columns::uses::ColumnUse;
use crate::slides::cells::{RowCells, parse_yes_or_no};
use diagnostic::Diagnostics;
use table::tsv::Table;

/// Reports those in the columns that are read, unless the row or the text is hidden.
pub(super) fn report_unreadable_cells(
    table: &Table,
    uses: &[ColumnUse],
    diagnostics: &mut Diagnostics,
) {
    for cell in &table.unreadable_cells {
        let place = cell.error.place.cell();
        let is_column_hidden = place.is_some_and(|it| it.is_column_hidden);
        let is_read = match uses.get(cell.position) {
            None | Some(ColumnUse::Number | ColumnUse::Unknown) => false,
            Some(ColumnUse::Own(column)) if !column.is_public_text() => true,
            Some(_) => !is_column_hidden,
        };
        let index = table
            .rows
            .binary_search_by_key(&cell.row_start, |it| it.start);
        let row = index.ok().and_then(|it| RowCells::all(table).nth(it));
        let flag = row.and_then(|row| parse_yes_or_no(row.get(SlideColumn::Hidden)?.text));
        if is_read && flag != Some(true) && !place.is_some_and(|it| it.is_row_hidden) {
            diagnostics.push(cell.error.clone());
        }
    }
}
