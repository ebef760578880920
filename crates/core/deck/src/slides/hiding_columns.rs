//! Refuses a table in which an unknown column, such as `Skip`, seems to hide slides.

use crate::columns::SlideColumn;
use crate::columns::advice::quote_header;
use crate::columns::names::hiding_answer;
use crate::columns::uses::{ColumnUse, SlideSchema};
use crate::slides::cells::parse_yes_or_no;
use diagnostic::{Diagnostic, Diagnostics, Span};
use table::toml_reader::to_toml_string_literal;
use table::tsv::Table;

/// Reports each such column, in place of the warning that it is unknown.
pub(super) fn report_hiding_columns(
    table: &Table,
    schema: &SlideSchema,
    uses: &[ColumnUse],
    diagnostics: &mut Diagnostics,
) {
    for (position, (column, column_use)) in table.found.iter().zip(uses).enumerate() {
        if *column_use != ColumnUse::Unknown || schema.chosen_use(column).is_some() {
            continue;
        }
        let Some(hiding) = hiding_answer(&column.header) else {
            continue;
        };
        let Some(cell) = find_hiding_cell(table, position, hiding) else {
            continue;
        };

        let message = format!(
            "the column {} seems to hide a slide, but readers would see it",
            quote_header(column)
        );
        let help = format!(
            "if it should hide slides, rename it to `hidden`, with `yes` in the rows to leave \
             out; if not, write this in `deck.toml`:\n[columns]\nignored = {}",
            to_toml_string_literal(&column.header)
        );
        diagnostics.retain(|other| other.place.range != column.span.range);
        diagnostics.push(Diagnostic::error(cell, message).help(help));
    }
}

/// Returns the first cell of a shown row that has the hiding answer, if the column holds only yes
/// and no. Beside a yes, an empty cell means no.
fn find_hiding_cell(table: &Table, position: usize, hiding: bool) -> Option<Span> {
    let header = &table.found[position].header;
    let mut first = None;
    let mut is_filled = false;
    for row in &table.rows {
        let cells = table.raw_cells_of_row_at(row.start);
        let cell = cells.get(position);
        let text = cell.map_or("", |cell| cell.text(&table.source.text).trim());
        let answer = match text {
            "" => false,
            _ if text.eq_ignore_ascii_case(header) => true,
            _ => parse_yes_or_no(text)?,
        };
        is_filled |= !text.is_empty();

        let hidden = table.cell(row, SlideColumn::Hidden as usize);
        let is_hidden = hidden.is_some_and(|cell| parse_yes_or_no(cell.text) == Some(true));
        if answer == hiding && !is_hidden && !row.is_hidden {
            first.get_or_insert(cell.unwrap_or(&cells[0]).range.clone());
        }
    }
    Some(table.source.span(first.filter(|_| is_filled)?))
}
