//! Splits the rows of a table into cells.
//!
//! A cell ends at a separator (a tab, a comma, a semicolon or `|`) or at the end of a line.
//! Spreadsheets follow the CSV convention: they quote a cell that contains a separator, a line
//! break or a quote, and double the quotes inside. People type quotes too, without doubling them. A
//! row that is not valid CSV is therefore read literally. Spaces around a quoted cell, with which
//! editors line up columns, make no difference.

use crate::apostrophe;
use diagnostic::Source;
use std::borrow::Cow;
use std::ops::Range;
use std::sync::Arc;

/// The maximum number of cells in a row, as in Excel. A longer row is cut off after one more.
pub const COLUMNS_MAX: usize = 16_384;
/// U+00A0, which looks like a space but prevents a line break.
pub const NO_BREAK_SPACE: char = '\u{a0}';
/// A text with at least this many no-break spaces, and fewer ordinary ones, is assumed to come from
/// a program that replaced all spaces.
const NO_BREAK_SPACES_MIN: usize = 3;

/// A cell as a range of the source, before it is assigned to a column.
#[derive(Clone, Debug)]
pub struct RawCell {
    /// Its range in the source, including any quotes around it.
    pub range: Range<usize>,
    /// Its text, if that differs from the source, for example because quotes were removed.
    decoded: Option<String>,
}

impl RawCell {
    /// Creates an empty cell at `offset`.
    pub fn empty(offset: usize) -> RawCell {
        RawCell {
            range: offset..offset,
            decoded: None,
        }
    }

    /// Creates a cell with another text than the source has in its range.
    pub fn with_text(range: Range<usize>, text: String) -> RawCell {
        RawCell {
            range,
            decoded: Some(text),
        }
    }

    /// Returns its text, without the quotes around it.
    pub fn text<'a>(&'a self, source_text: &'a str) -> &'a str {
        self.decoded
            .as_deref()
            .unwrap_or(&source_text[self.range.clone()])
    }

    /// Replaces its text with the number that the spreadsheet stores, if any: `0.5` for `50%`.
    pub fn with_unformatted_number(self, source: &Arc<Source>) -> RawCell {
        let cell = source.span(self.range.clone());
        let number = cell.cell().and_then(|cell| cell.number.clone());
        RawCell {
            decoded: number.or(self.decoded),
            ..self
        }
    }

    /// Creates a cell from unquoted text at offset `start`.
    fn from_unquoted(text: &str, start: usize) -> RawCell {
        let decoded = normalize_no_break_spaces(apostrophe::unescape_formula(
            text.trim_start_matches('\u{feff}'),
        ));
        RawCell {
            range: start..start + text.len(),
            // These steps can only shorten the text, so the same length means that nothing changed.
            decoded: (decoded.len() != text.len()).then(|| decoded.into_owned()),
        }
    }

    /// Returns whether it contains only whitespace.
    pub fn is_blank(&self, source_text: &str) -> bool {
        self.text(source_text).trim().is_empty()
    }
}

/// Splits the row at offset `start`, which may span lines if it has quotes. Returns at least one
/// cell.
pub fn split_row(source_text: &str, start: usize, separator: char) -> Vec<RawCell> {
    let line = source_text[start..].split('\n').next().unwrap_or_default();
    // Without a quote, CSV and the literal reading agree, and no parser has to be set up.
    if line.contains('"')
        && let Some(cells) = split_row_if_valid_csv(source_text, start, separator)
            .or_else(|| split_row_with_padded_quotes(source_text, start, separator))
    {
        return cells;
    }
    split_ignoring_quotes(source_text, start, separator)
}

/// Removes what may stand before an opening quote, or after a closing one. A byte order mark is
/// left there when files are joined. In Markdown's tables, quotes after a space are text.
fn skip_padding(text: &str, separator: char) -> &str {
    let is_padding = |it| matches!(it, ' ' | '\t' | NO_BREAK_SPACE | '\u{feff}');
    text.trim_start_matches(|it| is_padding(it) && it != separator && separator != '|')
}

/// Splits a row that is valid CSV except for padding, which the CSV parser would take for text.
fn split_row_with_padded_quotes(
    source_text: &str,
    start: usize,
    separator: char,
) -> Option<Vec<RawCell>> {
    let (mut cells, mut offset) = (Vec::new(), start);
    loop {
        let rest = &source_text[offset..];
        let cell = match read_padded_cell(rest, separator) {
            Some((text, length)) => RawCell {
                range: offset..offset + length,
                decoded: Some(
                    normalize_no_break_spaces(apostrophe::unescape_formula(&text)).into(),
                ),
            },
            None if rest.starts_with('"') => return None,
            None => RawCell::from_unquoted(rest.split([separator, '\n']).next()?, offset),
        };
        let is_last = !source_text[cell.range.end..].starts_with(separator);
        offset = cell.range.end + 1;
        cells.push(cell);
        if is_last || cells.len() > COLUMNS_MAX {
            return Some(cells);
        }
    }
}

/// Reads the quoted cell with which `text` begins. Returns its text, and its length with padding.
fn read_padded_cell(text: &str, separator: char) -> Option<(String, usize)> {
    let inside = skip_padding(text, separator).strip_prefix('"')?;
    let mut end = inside.find('"')?;
    while let Some(rest) = inside[end..].strip_prefix("\"\"") {
        end += 2 + rest.find('"')?;
    }
    let after = skip_padding(&inside[end + 1..], separator);
    (after.is_empty() || after.starts_with([separator, '\n'])).then(|| {
        (
            inside[..end].replace("\"\"", "\""),
            text.len() - after.len(),
        )
    })
}

/// Splits the line at offset `start`, treating quotes as ordinary characters.
pub fn split_ignoring_quotes(source_text: &str, start: usize, separator: char) -> Vec<RawCell> {
    let line = source_text[start..].split('\n').next().unwrap_or_default();
    let mut offset = start;
    let mut cells = Vec::new();
    for text in line.split(separator).take(COLUMNS_MAX + 1) {
        cells.push(RawCell::from_unquoted(text, offset));
        offset += text.len() + separator.len_utf8();
    }
    cells
}

/// Returns the cells of the spreadsheet row at offset `start`.
pub fn split_sheet_row(source: &Source, start: usize) -> Vec<RawCell> {
    let Source { text, cells, .. } = source;
    let first = cells.partition_point(|cell| cell.start < start);

    let mut row = Vec::new();
    for (index, cell) in cells.iter().enumerate().skip(first) {
        if cell.row != cells[first].row {
            break;
        }
        // Each cell ends with a line break that does not belong to it.
        let end = cells.get(index + 1).map_or(text.len(), |next| next.start) - 1;
        row.push(RawCell::from_unquoted(&text[cell.start..end], cell.start));
    }
    row
}

/// Splits the row at offset `start` as CSV. Returns `None` if serializing the cells does not
/// reproduce the source, which means that somebody typed the quotes as part of the text.
fn split_row_if_valid_csv(
    source_text: &str,
    start: usize,
    separator: char,
) -> Option<Vec<RawCell>> {
    let mut reader = csv::ReaderBuilder::new()
        .delimiter(u8::try_from(separator).expect("separators are ASCII"))
        .flexible(true)
        .has_headers(false)
        .terminator(csv::Terminator::Any(b'\n'))
        // A reader is built for each row, so its buffer is kept small: 1 KiB. A longer row only
        // refills it.
        .buffer_capacity(1 << 10)
        .from_reader(&source_text.as_bytes()[start..]);

    let mut record = csv::StringRecord::new();
    reader
        .read_record(&mut record)
        .expect("text in memory can be read");

    let mut offset = start;
    let mut cells = Vec::with_capacity(record.len().min(COLUMNS_MAX));
    for text in record.iter().take(COLUMNS_MAX + 1) {
        // The CSV parser accepts stray quotes and gives no offsets for fields. Serializing each
        // field again both detects those quotes and yields its length.
        let rest = &source_text[offset..];
        let is_quoted = rest.starts_with('"');
        if !is_quoted && skip_padding(text, separator).starts_with('"') {
            return None;
        }
        let quoted = is_quoted.then(|| format!("\"{}\"", text.replace('"', "\"\"")));
        let serialized = quoted.as_deref().unwrap_or(text);
        let after = rest.strip_prefix(serialized)?;
        if !after.is_empty() && !after.starts_with([separator, '\n']) {
            return None;
        }

        let decoded = normalize_no_break_spaces(apostrophe::unescape_formula(text));
        cells.push(RawCell {
            range: offset..offset + serialized.len(),
            decoded: (decoded.len() != serialized.len()).then(|| decoded.into_owned()),
        });
        offset += serialized.len() + 1;
    }
    Some(cells)
}

/// Turns no-break spaces into ordinary ones if a program seems to have replaced them all; otherwise
/// a title would wrap in the middle of words. An occasional one, as in `10 km`, is deliberate and
/// stays.
pub fn normalize_no_break_spaces(text: &str) -> Cow<'_, str> {
    let n_no_break = text.matches(NO_BREAK_SPACE).count();
    if n_no_break >= NO_BREAK_SPACES_MIN && n_no_break > text.matches(' ').count() {
        Cow::Owned(text.replace(NO_BREAK_SPACE, " "))
    } else {
        Cow::Borrowed(text)
    }
}

#[cfg(test)]
mod tests {
    use super::split_row;

    #[test]
    fn quotes_of_a_spreadsheet_are_removed_and_those_of_people_stay() {
        for (source_text, expected) in [
            ("a\tb\n", vec!["a", "b"]),
            ("\t\n", vec!["", ""]),
            ("\"a, b\"\t\"\"\t\"\"\"\"\n", vec!["a, b", "", "\""]),
            ("\"say \"\"no\"\"\"\tb", vec!["say \"no\"", "b"]),
            ("\"\"\"no\"\" means no\"", vec!["\"no\" means no"]),
            (
                "\"one\ttwo\n\nthree\"\tb\nc",
                vec!["one\ttwo\n\nthree", "b"],
            ),
            (
                "\"Paxos\" means \"x\"\tb\n",
                vec!["\"Paxos\" means \"x\"", "b"],
            ),
            ("say \"no\"\t5\"\n", vec!["say \"no\"", "5\""]),
            ("\"a\tb\nc", vec!["\"a", "b"]),
            ("'=a\t\"'- b\"\t'c\n", vec!["=a", "- b", "'c"]),
        ] {
            let cells = split_row(source_text, 0, '\t');
            let texts: Vec<&str> = cells.iter().map(|cell| cell.text(source_text)).collect();
            assert_eq!(texts, expected, "{source_text:?}");
        }
    }

    #[test]
    fn padding_around_quotes_makes_no_difference() {
        for (source_text, separator, expected) in [
            ("a\t\"say \"\"b\"\"\"  \n", '\t', vec!["a", "say \"b\""]),
            ("\"one\ntwo\" \t \"c\"\nd", '\t', vec!["one\ntwo", "c"]),
            ("a , \"b, c\"\t,\u{a0}\"\" ", ',', vec!["a ", "b, c", ""]),
            ("\u{feff}\"a; b\";c", ';', vec!["a; b", "c"]),
            ("\"a, b\", \"No\" is no", ',', vec!["a, b", " \"No\" is no"]),
            ("| \"a\" |", '|', vec!["", " \"a\" ", ""]),
        ] {
            let cells = split_row(source_text, 0, separator);
            let texts: Vec<&str> = cells.iter().map(|cell| cell.text(source_text)).collect();
            assert_eq!(texts, expected, "{source_text:?}");
        }
    }

    #[test]
    fn a_cell_of_a_spreadsheet_may_have_tabs_and_line_breaks() {
        let source_text = "a\t\"one\ttwo\nthree\tfour\nfive\tsix\"\nb\tc\n";
        let cells = split_row(source_text, 0, '\t');
        assert_eq!(cells.len(), 2);
        assert_eq!(
            cells[1].text(source_text),
            "one\ttwo\nthree\tfour\nfive\tsix"
        );
    }

    #[test]
    fn cells_may_end_at_commas_and_semicolons() {
        for (source_text, separator, expected) in [
            ("a,b\tc;d\n", ',', vec!["a", "b\tc;d"]),
            (
                "\"a, b\",\"one, two\nthree, four\"\n",
                ',',
                vec!["a, b", "one, two\nthree, four"],
            ),
            ("0,5;\"a; b\";\n", ';', vec!["0,5", "a; b", ""]),
            (
                "say \"no\", or \"yes\"\n",
                ',',
                vec!["say \"no\"", " or \"yes\""],
            ),
        ] {
            let cells = split_row(source_text, 0, separator);
            let texts: Vec<&str> = cells.iter().map(|cell| cell.text(source_text)).collect();
            assert_eq!(texts, expected, "{source_text:?}");
        }
    }

    #[test]
    fn spaces_of_a_word_processor_are_ordinary_if_there_are_no_others() {
        for (source_text, expected) in [
            ("Who\u{a0}has\u{a0}the\u{a0}lock?", "Who has the lock?"),
            (
                "It is 10\u{a0}km to the next town",
                "It is 10\u{a0}km to the next town",
            ),
            ("10\u{a0}km", "10\u{a0}km"),
        ] {
            assert_eq!(
                split_row(source_text, 0, '\t')[0].text(source_text),
                expected
            );
        }
    }
}
