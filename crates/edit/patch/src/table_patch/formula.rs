//! Extracts the cell references and names from an Excel formula in A1 notation.
//!
//! This is a tokenizer, not a parser: callers only need to know what a formula may read, and where
//! its references are in the text.

use diagnostic::SheetCell;
use std::fmt;
use std::ops::{Range, RangeInclusive};

/// The number of rows in an Excel sheet.
pub const ROWS_MAX: u32 = 1 << 20;
/// The number of columns in an Excel sheet.
pub const COLUMNS_MAX: u32 = 1 << 14;
/// The functions that can read cells which their formula does not name.
const INDIRECT_FUNCTIONS: [&str; 2] = ["INDIRECT", "OFFSET"];

/// An input of a formula.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reference {
    /// Cells in `sheet`, or else in the formula's own sheet. `span` is the range of `area` in the
    /// formula.
    Cells {
        sheet: Option<String>,
        area: CellRange,
        span: Range<usize>,
    },
    /// A defined name or a table, in lower case. `is_own_row` is set for `Table[@Column]` and its
    /// stored form, `Table[[#This Row],[Column]]`.
    Name { name: String, is_own_row: bool },
    /// Cells that are only known when the formula is calculated.
    Unknown,
}

/// A rectangle of cells: `B2`, `$A$1:$D$9`, `A:A` or `1:3`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CellRange {
    pub first: Corner,
    pub last: Corner,
}

/// One end of an area. Whole rows have no column, and whole columns no row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Corner {
    pub column: Option<Coordinate>,
    pub row: Option<Coordinate>,
}

/// A 1-based row or column number in a reference.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Coordinate {
    pub number: u32,
    /// Whether it has a `$`, and so stays the same when the formula is copied.
    pub is_absolute: bool,
}

impl CellRange {
    /// Parses a reference in A1 notation, without a sheet name.
    pub fn parse(text: &str) -> Option<CellRange> {
        let (first, last) = text.split_once(':').unwrap_or((text, text));
        let (first, last) = (Corner::parse(first)?, Corner::parse(last)?);
        // Without a colon, `A` would be a name and `1` a number.
        let is_cell = |corner: Corner| corner.column.is_some() && corner.row.is_some();
        (text.contains(':') || is_cell(first)).then_some(CellRange { first, last })
    }

    pub fn rows(&self) -> RangeInclusive<u32> {
        coordinate_range(self.first.row, self.last.row, ROWS_MAX)
    }

    pub fn columns(&self) -> RangeInclusive<u32> {
        coordinate_range(self.first.column, self.last.column, COLUMNS_MAX)
    }

    /// Returns the range that this one becomes when its formula is copied by this offset.
    pub fn shift_relative_coordinates(mut self, row_offset: i64, column_offset: i64) -> CellRange {
        for corner in [&mut self.first, &mut self.last] {
            corner.row = corner
                .row
                .map(|row| row.shift_unless_absolute(row_offset, ROWS_MAX));
            corner.column = corner
                .column
                .map(|column| column.shift_unless_absolute(column_offset, COLUMNS_MAX));
        }
        self
    }
}

/// Returns the rows or columns between two corners, in either order. A missing end extends to the
/// edge of the sheet.
fn coordinate_range(
    first: Option<Coordinate>,
    last: Option<Coordinate>,
    max: u32,
) -> RangeInclusive<u32> {
    let first = first.map_or(1, |index| index.number);
    let last = last.map_or(max, |index| index.number);
    first.min(last)..=first.max(last)
}

impl fmt::Display for CellRange {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let CellRange { first, last } = self;
        // A whole column or row needs both ends even if they are equal: `A:A`.
        if first == last && first.column.is_some() && first.row.is_some() {
            write!(out, "{first}")
        } else {
            write!(out, "{first}:{last}")
        }
    }
}

impl Corner {
    fn parse(text: &str) -> Option<Corner> {
        // Parse from the right, because a `$` directly before the digits belongs to the row.
        let rest = text.trim_end_matches(|ch: char| ch.is_ascii_digit());
        let digits = &text[rest.len()..];
        let (rest, row) = if digits.is_empty() {
            (rest, None)
        } else {
            let index = Coordinate::new(digits.parse().ok()?, rest.ends_with('$'), ROWS_MAX)?;
            (rest.strip_suffix('$').unwrap_or(rest), Some(index))
        };
        if rest.is_empty() {
            return row.map(|_| Corner { column: None, row });
        }

        let letters = rest.strip_prefix('$').unwrap_or(rest);
        // Columns count in base 26 with A = 1. Base 36 maps A to 10, and ignores case.
        let number = letters.chars().try_fold(0_u32, |number, ch| {
            let digit = ch.to_digit(36)?.checked_sub(10)?;
            number.checked_mul(26)?.checked_add(digit + 1)
        })?;
        let column = Some(Coordinate::new(number, rest.starts_with('$'), COLUMNS_MAX)?);
        Some(Corner { column, row })
    }
}

impl fmt::Display for Corner {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let dollar = |index: Coordinate| if index.is_absolute { "$" } else { "" };
        if let Some(index) = self.column {
            // The letters of a column are its address in row 1, without the row.
            let name = cell_address(1, index.number);
            write!(out, "{}{}", dollar(index), name.trim_end_matches('1'))?;
        }
        match self.row {
            Some(index) => write!(out, "{}{}", dollar(index), index.number),
            None => Ok(()),
        }
    }
}

impl Coordinate {
    fn new(number: u32, is_absolute: bool, max: u32) -> Option<Coordinate> {
        (1..=max).contains(&number).then_some(Coordinate {
            number,
            is_absolute,
        })
    }

    /// Moves a relative coordinate by `distance`. As in Excel, it wraps around at the edges of the
    /// sheet.
    pub fn shift_unless_absolute(self, distance: i64, max: u32) -> Coordinate {
        let distance = if self.is_absolute { 0 } else { distance };
        // The remainder needs a 0-based number.
        let number = (i64::from(self.number) - 1 + distance).rem_euclid(i64::from(max)) + 1;
        Coordinate {
            number: u32::try_from(number).expect("it is at most `max`"),
            ..self
        }
    }
}

/// Returns the address of a cell, such as `B7`. Row and column are 1-based.
pub fn cell_address(row: u32, column: u32) -> String {
    let cell = SheetCell {
        row: row.saturating_sub(1),
        column: column.saturating_sub(1),
        ..SheetCell::default()
    };
    cell.address()
}

/// Returns the references in a formula, in order.
pub fn find_references(formula: &str) -> Vec<Reference> {
    let mut references = Vec::new();
    let mut sheet = None;
    let mut offset = 0;

    while offset < formula.len() {
        let span = offset..offset + first_token_length(&formula[offset..]);
        let (token, after) = (&formula[span.clone()], &formula[span.end..]);
        offset = span.end;

        // A token before `!` is the sheet of the next reference, except in an error such as
        // `#REF!`.
        if after.starts_with('!') && !formula[..span.start].ends_with('#') {
            let quoted = token
                .strip_prefix('\'')
                .and_then(|rest| rest.strip_suffix('\''));
            sheet = Some(quoted.unwrap_or(token).replace("''", "'"));
            offset += 1;
        // Any other token uses up the sheet, so that it cannot stick to a later reference.
        } else if let (sheet, true) = (sheet.take(), token.starts_with(is_word_char)) {
            references.extend(parse_reference(token, after, sheet, span));
        }
    }
    references
}

/// Classifies a word of a formula. `after` is the text that follows it.
fn parse_reference(
    word: &str,
    after: &str,
    sheet: Option<String>,
    span: Range<usize>,
) -> Option<Reference> {
    let is_indirect = INDIRECT_FUNCTIONS
        .iter()
        .any(|name| name.eq_ignore_ascii_case(word));
    // A function call. In `A1:INDEX(…)`, the function computes one end of a range.
    if after.starts_with('(') {
        return (is_indirect || word.contains(':')).then_some(Reference::Unknown);
    }
    // A 3D reference, which spans several sheets: `One:Three!A1`.
    if sheet.as_ref().is_some_and(|sheet| sheet.contains(':')) {
        return Some(Reference::Unknown);
    }
    // Before `[`, the word is the name of a table, even if it looks like a cell.
    if let Some(area) = CellRange::parse(word).filter(|_| !after.starts_with('[')) {
        return Some(Reference::Cells { sheet, area, span });
    }
    // A range with an end that is not a cell, such as a defined name.
    if word.contains(':') {
        return Some(Reference::Unknown);
    }

    // A name cannot begin with a digit, so such a word is a number.
    let part = &after[..first_token_length(after)];
    (!word.starts_with(|ch: char| ch.is_ascii_digit())).then(|| Reference::Name {
        name: word.to_lowercase(),
        is_own_row: part.starts_with("[[#This Row]") || part.starts_with("[@"),
    })
}

fn is_word_char(ch: char) -> bool {
    ch.is_alphanumeric() || "$:_.\\".contains(ch)
}

/// Returns the length of the first token: a quoted string, a bracketed group, a word, or a single
/// character.
fn first_token_length(text: &str) -> usize {
    let Some(first) = text.chars().next() else {
        return 0;
    };
    let mut depth = 0;
    let mut chars = text.char_indices();
    let end = match first {
        // A doubled quote is an escape, so the string ends after an even number of quotes.
        '"' | '\'' => chars.find(|(_, ch)| {
            let is_over = depth > 0 && depth % 2 == 0 && *ch != first;
            depth += i32::from(*ch == first);
            is_over
        }),
        // Brackets nest in references to tables: `Table[[#This Row],[Column]]`.
        '[' => chars.find(|(offset, ch)| {
            let is_over = *offset > 0 && depth == 0;
            depth += i32::from(*ch == '[') - i32::from(*ch == ']');
            is_over
        }),
        _ if is_word_char(first) => chars.find(|(_, ch)| !is_word_char(*ch)),
        _ => chars.nth(1),
    };
    end.map_or(text.len(), |(offset, _)| offset)
}

#[cfg(test)]
mod tests {
    use super::{Reference, find_references};

    #[test]
    fn a_formula_names_its_cells() {
        for (formula, expected) in [
            ("\"B9 \"\"C1\"\"\"&B2", "B2"),
            ("SUM($A$1:$AB9,C:C,$2:$3)*1.5E3", "$A$1:$AB9 C:C $2:$3"),
            ("LOG10(slides!A1)+'Ann''s é'!$B$2", "slides!A1 Ann's é!$B$2"),
            ("Course&Table1[[#This Row],[A1]]", "course table1@"),
            ("INDIRECT(\"B\"&ROW())", "?"),
            ("SUM(One:Three!A1,A1:INDEX(B:B,2))", "? ? B:B"),
            ("IFERROR(#REF!,B2)+\"", "ref B2"),
        ] {
            let found = find_references(formula).into_iter().map(|it| match it {
                Reference::Cells { sheet, area, span } => {
                    assert_eq!(formula[span], area.to_string());
                    format!("{}{area}", sheet.map_or(String::new(), |it| it + "!"))
                }
                Reference::Name { name, is_own_row } => name + ["", "@"][usize::from(is_own_row)],
                Reference::Unknown => "?".to_string(),
            });
            assert_eq!(found.collect::<Vec<_>>().join(" "), expected);
        }
    }
}
