//! Gives each row of the table a unique number, and puts the rows in the order of the slides.

use crate::columns::{CellType, SlideColumn};
use crate::slides::cells::{NUMBER_COLUMNS, RowCells, quote_cell_text};
use crate::whole_number::{STATE_MAX, parse_whole_number};
use diagnostic::{Diagnostic, Diagnostics, is_diagnostic_limit_reached};
use std::collections::BTreeSet;
use table::toml_reader::Spanned;
use table::tsv::{Cell, Table};

/// A row of the table with its slide number.
pub(crate) struct NumberedRow<'t> {
    /// Its cells.
    pub cells: RowCells<'t>,
    /// Its index in the table.
    pub index: usize,
    /// Its unique number.
    pub state: u32,
    /// The number in its cell. That of a copied row differs from `state`.
    pub written: Option<Spanned<u32>>,
    /// The name of its page, unless that is named after its state.
    pub page_name: Option<String>,
}

impl NumberedRow<'_> {
    /// Whether the state is written in the table, as opposed to assigned.
    pub fn has_explicit_state(&self) -> bool {
        self.written
            .as_ref()
            .is_some_and(|number| number.value == self.state)
    }
}

/// Numbers the rows, and returns them in the order of the slides: by `state` if every row has one
/// of its own, otherwise as written. Any other row gets a number that no row has. In a numbered
/// table, that is above `last_state`, because links may still refer to deleted rows.
pub(crate) fn number_and_sort_rows<'t>(
    table: &'t Table,
    last_state: Option<u32>,
    diagnostics: &mut Diagnostics,
) -> Vec<NumberedRow<'t>> {
    let [has_states, has_pages] =
        NUMBER_COLUMNS.map(|column| table.header_span(column.name()).is_some());
    if has_states && has_pages {
        report_both_number_columns(table, diagnostics);
    }
    let column = if has_states {
        SlideColumn::State
    } else {
        SlideColumn::Page
    };

    let parse = |cells: RowCells<'_>| parse_slide_number(&cells.non_empty(column)?, diagnostics);
    let numbers: Vec<Option<Spanned<u32>>> = RowCells::all(table).map(parse).collect();
    let rows = assign_states(table, numbers, last_state);

    // A first row without text is the cover.
    let is_slide = |numbered: &NumberedRow<'_>| numbered.index == 0 || has_content(numbered.cells);
    let (mut rows, skipped): (Vec<_>, Vec<_>) = rows.into_iter().partition(is_slide);
    diagnostics.extend(
        skipped
            .iter()
            .find_map(|numbered| skipped_text_warning(numbered.cells)),
    );

    if has_states && rows.iter().all(NumberedRow::has_explicit_state) {
        diagnostics.extend(unsorted_rows_warning(&rows));
        rows.sort_by_key(|row| row.state);
    }
    rows
}

/// Gives each row the number in its cell, or a new one if that is missing or taken.
fn assign_states(
    table: &Table,
    numbers: Vec<Option<Spanned<u32>>>,
    last_state: Option<u32>,
) -> Vec<NumberedRow<'_>> {
    let highest = numbers.iter().flatten().map(|number| number.value).max();
    let last_state = last_state.unwrap_or(0).min(STATE_MAX);
    let mut last_used = highest.map_or(0, |highest| highest.max(last_state));

    let mut taken = BTreeSet::new();
    let mut rows = Vec::with_capacity(numbers.len());
    for (index, (cells, written)) in RowCells::all(table).zip(numbers).enumerate() {
        let state = if let Some(number) = &written
            && taken.insert(number.value)
        {
            number.value
        } else {
            last_used += 1;
            last_used
        };
        rows.push(NumberedRow {
            cells,
            index,
            state,
            written,
            page_name: None,
        });
    }
    rows
}

/// Whether a row is a slide. People fill more rows than they need with a running number, which is
/// in none of our columns, or with tick boxes.
fn has_content(cells: RowCells<'_>) -> bool {
    SlideColumn::ALL
        .iter()
        .any(|column| match column.spec().cell_type {
            CellType::Flag => cells.flag(*column, &mut Vec::new()) == Some(true),
            _ => cells.non_empty(*column).is_some(),
        })
}

/// Returns a warning if a row that is no slide has several words in a column that is ignored.
fn skipped_text_warning(cells: RowCells<'_>) -> Option<Diagnostic> {
    let span = cells.find_several_words()?;
    let message = "rows like this one get no slide, because their only text is in ignored columns";
    let help = "give them a title, or name this column under `[columns]` in deck.toml";
    Some(Diagnostic::warning(span, message).help(help))
}

/// Returns a warning if sorting changes the order, because moving a row then has no effect.
fn unsorted_rows_warning(rows: &[NumberedRow<'_>]) -> Option<Diagnostic> {
    let pair = rows.windows(2).find(|pair| pair[0].state > pair[1].state)?;
    let upper = pair[0].state;
    let lower = pair[1].state;

    let message = format!(
        "state {lower} is below state {upper} in the table, but its slide comes first, because \
         slides are sorted by `state`"
    );
    let help = "to show the slides in the order of the rows, rename the column `state` to `page`; \
                if the numbers give the order that you want, sort the table by them";
    Some(Diagnostic::warning(pair[1].written.clone()?.span, message).help(help))
}

fn parse_slide_number(cell: &Cell<'_>, diagnostics: &mut Diagnostics) -> Option<Spanned<u32>> {
    let span = cell.span.clone();
    if let Some(value) = parse_whole_number(cell.text).filter(|state| *state <= STATE_MAX) {
        return Some(Spanned { value, span });
    }
    if !is_diagnostic_limit_reached(diagnostics) {
        let message = format!("{} is not a valid slide number", quote_cell_text(cell.text));
        let help = format!("write a whole number from 0 to {STATE_MAX}, or leave the cell empty");
        diagnostics.push(Diagnostic::error(span, message).help(help));
    }
    None
}

/// Reports that a table has both columns for numbers.
fn report_both_number_columns(table: &Table, diagnostics: &mut Diagnostics) {
    let [state, page] = NUMBER_COLUMNS.map(|column| table.header_span(column.name()));
    if let (Some(state), Some(page)) = (state, page) {
        let message = "a table cannot have both a `page` column and a `state` column";
        let help = "keep `page` to show the slides in row order, or `state` to sort them by number";
        diagnostics.push(
            Diagnostic::error(page, message)
                .with_related_span(state, "the other column is here")
                .help(help),
        );
    }
}
