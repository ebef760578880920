//! Splits the text of a table into rows and cells, in the way in which spreadsheets write them.
//!
//! A cell ends at a separator (a tab, a comma, a semicolon or `|`) or at the end of a line. A
//! spreadsheet puts quotes around a cell that contains a separator, a line break or a quote, and
//! doubles the quotes inside. People type quotes, too, without doubling them. Such a cell is read
//! as it is.

use crate::apostrophe;
use diagnostic::Source;
use std::borrow::Cow;
use std::ops::Range;
use std::sync::Arc;

/// A space at which no line is broken.
pub const NO_BREAK_SPACE: char = '\u{a0}';
/// A text with at least this many of them, and fewer other spaces, comes from a program that has
/// replaced all spaces.
const REPLACED_MIN: usize = 3;

/// A cell as it is written in a file.
#[derive(Clone, Debug)]
pub struct WrittenCell {
    /// Its place in the file, including any quotes around it.
    pub range: Range<usize>,
    /// Its text, if the file has it in another form, such as between quotes.
    read: Option<String>,
}

impl WrittenCell {
    /// An empty cell.
    pub fn empty(at: usize) -> WrittenCell {
        WrittenCell {
            range: at..at,
            read: None,
        }
    }

    /// Its text, without quotes around it.
    pub fn text<'a>(&'a self, file: &'a str) -> &'a str {
        self.read.as_deref().unwrap_or(&file[self.range.clone()])
    }

    /// The number behind its text, if a spreadsheet has shown it in some format.
    pub fn as_number(self, file: &Arc<Source>) -> WrittenCell {
        let cell = file.place(self.range.clone());
        let number = cell.cell().and_then(|cell| cell.number.clone());
        WrittenCell {
            read: number.or(self.read),
            ..self
        }
    }

    /// A cell without quotes around it.
    fn plain(text: &str, start: usize) -> WrittenCell {
        let read = breakable(apostrophe::strip(text));
        WrittenCell {
            range: start..start + text.len(),
            read: (read.len() != text.len()).then(|| read.into_owned()),
        }
    }

    /// Whether it contains nothing but spaces.
    pub fn is_blank(&self, file: &str) -> bool {
        self.text(file).trim().is_empty()
    }
}

/// The cells of the row that starts at `start`. There is at least one.
pub fn row(file: &str, start: usize, separator: char) -> Vec<WrittenCell> {
    let line = file[start..].split('\n').next().unwrap_or_default();
    if line.contains('"')
        && let Some(cells) = quoted(file, start, separator)
    {
        return cells;
    }
    unquoted(file, start, separator)
}

/// The cells of the line that starts at `start`, if quotes mean nothing in it.
pub fn unquoted(file: &str, start: usize, separator: char) -> Vec<WrittenCell> {
    let line = file[start..].split('\n').next().unwrap_or_default();
    let mut next = start;
    let mut cells = Vec::new();
    for text in line.split(separator) {
        cells.push(WrittenCell::plain(text, next));
        next += text.len() + separator.len_utf8();
    }
    cells
}

/// The cells of the row of a spreadsheet that starts at `start`.
pub fn row_of_sheet(source: &Source, start: usize) -> Vec<WrittenCell> {
    let Source { text, cells, .. } = source;
    let first = cells.partition_point(|cell| cell.start < start);

    let mut row = Vec::new();
    for (nth, cell) in cells.iter().enumerate().skip(first) {
        if cell.row != cells[first].row {
            break;
        }
        // Each cell ends with a line break that does not belong to it.
        let end = cells.get(nth + 1).map_or(text.len(), |next| next.start) - 1;
        row.push(WrittenCell::plain(&text[cell.start..end], cell.start));
    }
    row
}

/// Splits the row with quotes that starts at `start`. `None` if its cells, written again, are not
/// what the file has, because somebody has typed the quotes.
fn quoted(file: &str, start: usize, separator: char) -> Option<Vec<WrittenCell>> {
    let mut reader = csv::ReaderBuilder::new()
        .delimiter(u8::try_from(separator).expect("separators are ASCII"))
        .flexible(true)
        .has_headers(false)
        .terminator(csv::Terminator::Any(b'\n'))
        .buffer_capacity(1 << 10)
        .from_reader(&file.as_bytes()[start..]);

    let mut record = csv::StringRecord::new();
    reader
        .read_record(&mut record)
        .expect("text in memory can be read");

    let mut next = start;
    let mut cells = Vec::with_capacity(record.len());
    for text in &record {
        // Written again, the text must give what the file has, up to the next separator.
        let rest = &file[next..];
        let is_quoted = rest.starts_with('"');
        let quoted = is_quoted.then(|| format!("\"{}\"", text.replace('"', "\"\"")));
        let written = quoted.as_deref().unwrap_or(text);
        let after = rest.strip_prefix(written)?;
        if !after.is_empty() && !after.starts_with([separator, '\n']) {
            return None;
        }

        let read = breakable(apostrophe::strip(text));
        cells.push(WrittenCell {
            range: next..next + written.len(),
            read: (read.len() != written.len()).then(|| read.into_owned()),
        });
        next += written.len() + 1;
    }
    Some(cells)
}

/// A text with ordinary spaces, if a program has replaced them all. Without any, a title would be
/// broken within words. Somebody who writes `10 km` with a no-break space wants it.
pub fn breakable(text: &str) -> Cow<'_, str> {
    let replaced = text.matches(NO_BREAK_SPACE).count();
    if replaced >= REPLACED_MIN && replaced > text.matches(' ').count() {
        Cow::Owned(text.replace(NO_BREAK_SPACE, " "))
    } else {
        Cow::Borrowed(text)
    }
}

#[cfg(test)]
mod tests {
    use super::row;

    #[test]
    fn quotes_of_a_spreadsheet_are_removed_and_those_of_people_stay() {
        for (file, expected) in [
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
            let cells = row(file, 0, '\t');
            let texts: Vec<&str> = cells.iter().map(|cell| cell.text(file)).collect();
            assert_eq!(texts, expected, "{file:?}");
        }
    }

    #[test]
    fn a_cell_of_a_spreadsheet_may_have_tabs_and_line_breaks() {
        let file = "a\t\"one\ttwo\nthree\tfour\nfive\tsix\"\nb\tc\n";
        let cells = row(file, 0, '\t');
        assert_eq!(cells.len(), 2);
        assert_eq!(cells[1].text(file), "one\ttwo\nthree\tfour\nfive\tsix");
    }

    #[test]
    fn cells_may_end_at_commas_and_semicolons() {
        for (file, separator, expected) in [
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
            let cells = row(file, 0, separator);
            let texts: Vec<&str> = cells.iter().map(|cell| cell.text(file)).collect();
            assert_eq!(texts, expected, "{file:?}");
        }
    }

    #[test]
    fn spaces_of_a_word_processor_are_ordinary_if_there_are_no_others() {
        for (file, expected) in [
            ("Who\u{a0}has\u{a0}the\u{a0}lock?", "Who has the lock?"),
            (
                "It is 10\u{a0}km to the next town",
                "It is 10\u{a0}km to the next town",
            ),
            ("10\u{a0}km", "10\u{a0}km"),
        ] {
            assert_eq!(row(file, 0, '\t')[0].text(file), expected);
        }
    }
}
