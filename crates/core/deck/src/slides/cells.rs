//! Turns the cells of the table of slides into texts, numbers and flags.

use crate::columns::SlideColumn;
use crate::whole_number::parse_whole_number;
use diagnostic::{Diagnostic, Diagnostics, Span, truncate_for_message};
use table::tsv::{Cell, Row, Table};

/// The two columns that can hold the number of a slide. Only `state` also sorts the slides.
pub(crate) const NUMBER_COLUMNS: [SlideColumn; 2] = [SlideColumn::State, SlideColumn::Page];

/// The cells of one row. A [`Row`] only has offsets, so this keeps it with the table that has the
/// text.
#[derive(Clone, Copy)]
pub(crate) struct RowCells<'t> {
    table: &'t Table,
    row: &'t Row,
}

impl<'t> RowCells<'t> {
    /// Returns the rows of a table of slides, in the order of its file.
    pub fn all(table: &'t Table) -> impl Iterator<Item = RowCells<'t>> {
        table.rows.iter().map(move |row| RowCells { table, row })
    }

    /// Returns the cell in a column, if the table has that column.
    pub fn get(self, column: SlideColumn) -> Option<Cell<'t>> {
        self.table.cell(self.row, column as usize)
    }

    /// Returns the cell in a column, unless it is empty.
    pub fn non_empty(self, column: SlideColumn) -> Option<Cell<'t>> {
        self.get(column).filter(|cell| !cell.text.trim().is_empty())
    }

    /// Whether a cell has a text for readers that is left out, because a spreadsheet hides its
    /// column. Hiding other columns, such as the notes, has no effect.
    pub fn is_text_hidden(self, column: SlideColumn) -> bool {
        let Some(cell) = self.non_empty(column) else {
            return false;
        };
        column.is_public_text() && cell.span.cell().is_some_and(|place| place.is_column_hidden)
    }

    /// Whether a spreadsheet hides the whole row.
    pub fn is_hidden_in_spreadsheet(self) -> bool {
        self.row.is_hidden
    }

    /// Returns the span that stands for the whole row in messages: its number, or else its title.
    pub fn span(self) -> Span {
        let number = NUMBER_COLUMNS.iter().find_map(|column| self.get(*column));
        let cell = number.or_else(|| self.get(SlideColumn::Title));
        cell.expect("every row has a title").span
    }

    /// Finds the first cell with several words, even if its column is ignored.
    pub fn find_several_words(self) -> Option<Span> {
        let source = &self.table.source;
        let cells = self.table.raw_cells_of_row_at(self.row.start);
        let cell = cells
            .iter()
            .find(|cell| cell.text(&source.text).trim().contains(' '))?;
        Some(source.span(cell.range.clone()))
    }

    /// Parses a cell as yes or no. Returns `None` if it is empty or the table lacks the column.
    pub fn flag(self, column: SlideColumn, diagnostics: &mut Diagnostics) -> Option<bool> {
        let cell = self.non_empty(column)?;
        let answer = parse_yes_or_no(cell.text);
        if answer.is_none() {
            let message = format!(
                "{} is not a valid value for `{}`",
                quote_cell_text(cell.text),
                column.name()
            );
            diagnostics.push(
                Diagnostic::error(cell.span.clone(), message).help("write 0 for no or 1 for yes"),
            );
        }
        Some(answer == Some(true))
    }
}

/// Parses the ways in which people and spreadsheets write yes and no.
pub(crate) fn parse_yes_or_no(text: &str) -> Option<bool> {
    let word = text.trim().to_lowercase();
    let number = parse_whole_number(text);
    let is_yes = number == Some(1) || YES.contains(&word.as_str());
    let is_no = number == Some(0) || NO.contains(&word.as_str());
    (is_yes || is_no).then_some(is_yes)
}

/// Quotes the text of a cell for a message.
pub(crate) fn quote_cell_text(text: &str) -> String {
    if text.is_empty() {
        "an empty cell".to_string()
    } else {
        format!("`{}`", truncate_for_message(text))
    }
}

/// The words for yes and for no that people and spreadsheets write, in the languages that Synod
/// supports.
const YES: [&str; 14] = [
    "x",
    "y",
    "✓",
    "✔",
    "✅",
    "yes",
    "ja",
    "oui",
    "sí",
    "si",
    "true",
    "wahr",
    "vrai",
    "verdadero",
];
const NO: [&str; 8] = ["n", "no", "nein", "non", "false", "falsch", "faux", "falso"];

#[cfg(test)]
mod tests {
    use super::parse_whole_number;

    #[test]
    fn whole_numbers_are_read_however_a_program_writes_them() {
        for (text, expected) in [
            ("16", Some(16)),
            (" 007 ", Some(7)),
            ("1.0", Some(1)),
            ("16,00", Some(16)),
            ("1.6E+01", Some(16)),
            ("1E+00", Some(1)),
            ("1.000", None),
            ("1.000.000", None),
            ("1.5", None),
            ("-1", None),
            ("+1.0", Some(1)),
            ("1e99", None),
            ("inf", None),
            (".", None),
        ] {
            assert_eq!(parse_whole_number(text), expected, "{text}");
        }
    }
}
