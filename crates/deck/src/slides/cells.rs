//! Turns the cells of the table of slides into texts, numbers and flags.

use crate::columns::SlideColumn;
use diagnostic::{Diagnostic, Diagnostics, truncate_for_message};
use table::tsv::{Cell, Row, Table};

/// The maximum state number of a slide.
pub const STATE_MAX: u32 = 9_999_999;

/// Returns the cell of a row in a column, if the table has that column.
pub fn cell_in_column<'t>(table: &'t Table, row: &'t Row, column: SlideColumn) -> Option<Cell<'t>> {
    table.cell(row, column as usize)
}

/// Returns the cell of a row in a column, unless it is empty.
pub fn non_empty_cell<'t>(table: &'t Table, row: &'t Row, column: SlideColumn) -> Option<Cell<'t>> {
    cell_in_column(table, row, column).filter(|cell| !cell.text.trim().is_empty())
}

/// Parses a whole number as people, spreadsheets and scripts write it: `16`, `16.0`, `16,00`,
/// `1.6E+01`.
pub fn parse_whole_number(text: &str) -> Option<u32> {
    let text = text.trim().replace(',', ".");
    if text.bytes().all(|byte| byte.is_ascii_digit()) {
        return text.parse().ok();
    }

    // Rust's parser would also accept `inf`, `NaN` and negative numbers.
    let is_number = text
        .bytes()
        .all(|byte| byte.is_ascii_digit() || b".eE+".contains(&byte));
    // `1.000` may be one thousand.
    let (_, decimals) = text.split_once('.').unwrap_or_default();
    let is_ambiguous = decimals.len() == 3;
    if !is_number || is_ambiguous {
        return None;
    }

    let number: f64 = text.parse().ok()?;
    (number.fract() == 0.0 && number <= f64::from(STATE_MAX)).then_some(number as u32)
}

/// Quotes the text of a cell for a message.
pub fn quote_cell_text(text: &str) -> String {
    if text.is_empty() {
        "an empty cell".to_string()
    } else {
        format!("`{}`", truncate_for_message(text))
    }
}

/// The words for yes and for no that people and spreadsheets write, in the languages that Synod
/// supports.
const YES: [&str; 10] = [
    "x",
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
const NO: [&str; 7] = ["no", "nein", "non", "false", "falsch", "faux", "falso"];

/// Parses a cell as yes or no. Returns `None` if it is empty or the table lacks the column.
pub fn parse_flag(
    table: &Table,
    row: &Row,
    column: SlideColumn,
    diagnostics: &mut Diagnostics,
) -> Option<bool> {
    let cell = non_empty_cell(table, row, column)?;
    let text = cell.text.trim().to_lowercase();
    let number = parse_whole_number(cell.text);

    let is_yes = number == Some(1) || YES.contains(&text.as_str());
    let is_no = number == Some(0) || NO.contains(&text.as_str());
    if !is_yes && !is_no {
        let message = format!(
            "{} is not a valid value for `{}`",
            quote_cell_text(cell.text),
            column.name()
        );
        diagnostics.push(
            Diagnostic::error(cell.span.clone(), message).help("write 0 for no or 1 for yes"),
        );
    }
    Some(is_yes)
}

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
