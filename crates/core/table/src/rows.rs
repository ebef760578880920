//! Reads and writes a table as plain rows of text, for tables that many people have filled in.
//!
//! Unlike in [`crate::tsv`], no row is an error, so that a bad one cannot stop the others.

use crate::apostrophe::escape_for_any_separator;
use crate::cells::{self, RawCell};
use crate::header::{TITLE_ROWS_MAX, declared_separator};
use crate::sheet;
use diagnostic::{Diagnostic, Diagnostics, Source, truncate_for_message};

/// The most characters that a cell of a spreadsheet can hold.
const CELL_CHARS_MAX: usize = 32_000;
/// The maximum number of columns that an error lists.
const LISTED_COLUMNS_MAX: usize = 20;

/// A table.
#[derive(Debug)]
pub struct Rows {
    /// The header, and then each row that is not blank. They may differ in length.
    pub cells: Vec<Vec<String>>,
    /// The separator between cells; a comma if the table is from a spreadsheet.
    pub separator: char,
}

impl Rows {
    /// Reads a spreadsheet or a text file, and returns its table with the positions of the columns
    /// of IDs and of links. If no header has both names, adds an error to `diagnostics`.
    pub fn read(
        path: &str,
        bytes: &[u8],
        names: [&str; 2],
        diagnostics: &mut Diagnostics,
    ) -> Option<(Rows, [usize; 2])> {
        let start = Source::new(path, "").span(0..0);
        let mut table = if sheet::is_spreadsheet(path, bytes) {
            let [_, link_name] = names;
            let is_link_header = |cell: &str| find_column(&[cell.into()], link_name).is_some();
            let sheets = sheet::read_stored_values(path, bytes, &is_link_header, diagnostics)?;
            let sheets = sheets.into_iter().rev();
            let best = sheets.max_by_key(|rows| find_header(rows, &names).1);
            Rows {
                cells: best.unwrap_or_default(),
                separator: ',',
            }
        } else {
            let n_earlier = diagnostics.len();
            let source = Source::decode(path, bytes, diagnostics);
            if diagnostics.len() > n_earlier {
                return None;
            }
            Rows::parse(&source.text, &names)
        };

        table.cells.drain(..find_header(&table.cells, &names).0);
        let header = table.cells.first().cloned().unwrap_or_default();
        let positions = names.map(|name| find_column(&header, name));
        if positions.contains(&None) {
            let message = format!(
                "this table needs the columns {}",
                list_names(names, " and ")
            );
            let found = header.iter().map(String::as_str).take(LISTED_COLUMNS_MAX);
            let help = format!(
                "name yours with `--id` and `--link`; its header has {}",
                list_names(found, ", ")
            );
            diagnostics.push(Diagnostic::error(start, message).help(help));
            return None;
        }
        Some((table, positions.map(Option::unwrap_or_default)))
    }

    /// Splits a text at the separator that gives the best header.
    fn parse(text: &str, names: &[&str]) -> Rows {
        let (declared, text) = match declared_separator(text) {
            Some((separator, start)) => (Some(separator), text.get(start..).unwrap_or_default()),
            None => (None, text),
        };
        let rank = |separator: &char| {
            let rows: Vec<_> = (split_rows(text, *separator).take(TITLE_ROWS_MAX + 1)).collect();
            find_header(&rows, names).1
        };
        let best = ['|', ',', ';', '\t'].into_iter().max_by_key(rank);
        let separator = declared.or(best).unwrap_or(',');
        Rows {
            cells: split_rows(text, separator).collect(),
            separator,
        }
    }

    /// Writes the table so that a spreadsheet reads it as UTF-8, and no cell as a formula.
    pub fn to_bytes(&self) -> Vec<u8> {
        let mut writer = csv::WriterBuilder::new()
            .delimiter(u8::try_from(self.separator).expect("separators are ASCII"))
            .terminator(csv::Terminator::CRLF)
            .flexible(true)
            .from_writer("\u{FEFF}".as_bytes().to_vec());
        for row in &self.cells {
            let texts = row.iter().enumerate().map(|(column, cell)| {
                let letters = cell
                    .chars()
                    .map(|it| if it.is_control() { ' ' } else { it });
                let text: String = letters.take(CELL_CHARS_MAX).collect();
                // With another separator, the first cell runs on into the text of the next.
                if column > 0 && is_number(text.trim()) {
                    return text.trim().to_string();
                }
                escape_for_any_separator(text.trim())
            });
            (writer.write_record(texts)).expect("writing to memory cannot fail");
        }
        writer.into_inner().expect("writing to memory cannot fail")
    }
}

/// Returns the rows of a text that are not blank.
fn split_rows(text: &str, separator: char) -> impl Iterator<Item = Vec<String>> {
    let mut offset = 0;
    let rows = std::iter::from_fn(move || {
        let row = (offset < text.len()).then(|| cells::split_row(text, offset, separator))?;
        // A row with too many cells ends before its line does.
        let end = row.last().map_or(offset, |it| it.range.end);
        let rest = text.get(end..).unwrap_or_default();
        offset = end + rest.find('\n').unwrap_or(rest.len()) + 1;
        let to_text = |cell: &RawCell| cell.text(text).trim().to_string();
        Some(row.iter().map(to_text).collect::<Vec<_>>())
    });
    rows.filter(|row| row.iter().any(|cell| !cell.is_empty()))
}

/// Returns the index of the header, which may follow a title, and its rank: how many of `names` it
/// has, and how many cells.
fn find_header(rows: &[Vec<String>], names: &[&str]) -> (usize, (usize, usize)) {
    let ranked = rows.iter().take(TITLE_ROWS_MAX + 1).map(|row| {
        let found = names.iter().filter_map(|name| find_column(row, name));
        (found.count(), row.len())
    });
    // Only names tell a header from the rows below it, and a title has one cell.
    let best = (ranked.enumerate().rev()).max_by_key(|(_, (found, size))| (*found, *size > 1));
    best.unwrap_or_default()
}

/// Finds a column by its name, or by the part before a colon: Canvas writes `7001: Your link`.
fn find_column(header: &[String], name: &str) -> Option<usize> {
    let name = normalize_name(name);
    let find = |part: fn(&str) -> &str| {
        let mut cells = header.iter();
        cells.position(|cell| normalized_chars(part(cell)).eq(name.chars()))
    };
    find(|it| it).or_else(|| find(|it| it.split(':').next().unwrap_or_default()))
}

/// Removes what makes no difference to somebody who types the name of a column.
pub fn normalize_name(name: &str) -> String {
    normalized_chars(name).collect()
}

/// Yields the characters of [`normalize_name`], so that comparing a huge cell can stop early.
fn normalized_chars(name: &str) -> impl Iterator<Item = char> {
    let is_invisible = |it: char| it.is_whitespace() || "\u{ad}\u{200b}\u{feff}".contains(it);
    let letters = name.chars().filter(move |it| !is_invisible(*it));
    letters.flat_map(char::to_lowercase).map(|it| match it {
        '‘' | '’' => '\'',
        '“' | '”' | '„' => '"',
        '‑' | '–' | '—' => '-',
        _ => it,
    })
}

fn list_names<'a>(names: impl IntoIterator<Item = &'a str>, separator: &str) -> String {
    let names = names.into_iter().filter(|it| !it.is_empty());
    let names: Vec<String> = (names.map(|it| format!("`{}`", truncate_for_message(it)))).collect();
    match names.is_empty() {
        true => "no names".to_string(),
        false => names.join(separator),
    }
}

/// Whether a text is a number in any country, such as `-2`, `+0,5` or `-10 %`.
fn is_number(text: &str) -> bool {
    let text = text.strip_suffix('%').unwrap_or(text).trim_end();
    text.contains(|it: char| it.is_ascii_digit()) && text.replace(',', ".").parse::<f64>().is_ok()
}
