//! Turns the first line of a table into the positions of the requested columns.

use crate::cells::{self, WrittenCell};
use diagnostic::reader::Reader;
use diagnostic::{Diagnostic, Place, Source, short, suggest};

/// A requested column.
#[derive(Clone, Copy, Debug)]
pub struct Column {
    /// The name before the colon.
    pub name: &'static str,
    /// The type after it: `int`, `float` or `string`.
    pub kind: &'static str,
    /// Whether a table may leave it out.
    pub optional: bool,
}

/// Maps the requested columns to the columns of a header.
pub struct Header {
    /// What stands between two cells, here and in every row.
    pub separator: char,
    /// The names and types in small letters. Empty for a column without a name.
    pub names: Vec<String>,
    /// The position of each requested column.
    pub positions: Vec<Option<usize>>,
    /// Whether all required columns are present.
    pub readable: bool,
}

impl Header {
    /// The requested column at each position, if there is one.
    pub fn layout(&self, columns: &[Column]) -> Vec<Option<Column>> {
        let mut layout = vec![None; self.names.len()];
        for (column, at) in columns.iter().zip(&self.positions) {
            if let Some(at) = at {
                layout[*at] = Some(*column);
            }
        }
        layout
    }
}

/// A header with all required columns, for messages.
pub fn line(columns: &[Column]) -> String {
    let names: Vec<String> = columns
        .iter()
        .filter(|column| !column.optional)
        .map(|column| format!("{}:{}", column.name, column.kind))
        .collect();
    names.join("⇥")
}

/// The separators besides a tab.
const OTHERS: [char; 3] = [',', ';', '|'];
/// How many rows may stand above the header, such as a title.
const ABOVE_MAX: usize = 9;

/// What separates the cells of a table, and where its first row begins. It is a tab, unless that
/// row has none and names several columns between other signs. Some programs say it in a
/// line of its own: `sep=;`. Some people write a title above the table, which is left out.
pub fn separator(file: &str, columns: &[Column]) -> (char, usize) {
    let told = file.split('\n').next().unwrap_or_default();
    for sign in OTHERS {
        if told.trim_end() == format!("sep={sign}") {
            return (sign, told.len() + 1);
        }
    }

    let mut rows = file
        .lines()
        .filter(|line| !line.trim().is_empty())
        .take(1 + ABOVE_MAX);
    let mut header = rows.next().unwrap_or_default();
    let mut start = 0;

    // A first row that names nothing is a title if a later one names several columns.
    if n_names_max(header, columns) == 0
        && let Some(below) = rows.find(|line| n_names_max(line, columns) > 1)
    {
        header = below;
        start = below.as_ptr() as usize - file.as_ptr() as usize;
    }

    if header.contains('\t') {
        return ('\t', start);
    }
    let several = OTHERS
        .into_iter()
        .filter(|sign| n_names(header, *sign, columns) > 1);
    let most = several.max_by_key(|sign| n_names(header, *sign, columns));
    (most.unwrap_or('\t'), start)
}

/// How many cells of a line are names of columns, if this sign separates them.
fn n_names(line: &str, separator: char, columns: &[Column]) -> usize {
    let cells = line.split(separator);
    cells.filter(|cell| is_name(cell, columns)).count()
}

/// The same with the separator that gives the most.
fn n_names_max(line: &str, columns: &[Column]) -> usize {
    let signs = OTHERS.into_iter().chain(['\t']);
    signs
        .map(|sign| n_names(line, sign, columns))
        .max()
        .unwrap_or_default()
}

/// Where the header of a spreadsheet begins, which may have a title above it, too.
pub fn start_in_sheet(source: &Source, columns: &[Column]) -> usize {
    let mut start = 0;
    for above in 0..=ABOVE_MAX {
        let row = cells::row_of_sheet(source, start);
        let Some(last) = row.last() else { break };
        let names = row
            .iter()
            .filter(|cell| is_name(cell.text(&source.text), columns))
            .count();

        // A title may contain the name of a column by chance.
        let names_min = if above == 0 { 1 } else { 2 };
        if names >= names_min {
            return start;
        }
        start = last.range.end + 1;
    }
    0
}

/// Whether a cell names one of the columns, with or without its type, and maybe in quotes.
fn is_name(cell: &str, columns: &[Column]) -> bool {
    let cell = cell.trim().trim_matches('"').to_lowercase();
    let name = cell.split(':').next().unwrap_or_default().trim();
    columns.iter().any(|column| column.name == name)
}

/// What a separator is called in messages.
pub fn called(separator: char) -> &'static str {
    match separator {
        ',' => "comma",
        ';' => "semicolon",
        '|' => "vertical line",
        _ => "tab",
    }
}

/// How to write a separator inside a cell.
pub fn inside(separator: char) -> String {
    match separator {
        '\t' => "a tab always starts a new cell; inside a cell, use a space".to_string(),
        sign => format!(
            "put quotes around a text with a {}: `\"one{sign} two\"`",
            called(sign)
        ),
    }
}

/// Reads the cells of a header; `None` if this row is not a header, or not separated by tabs.
pub fn read(
    reader: &Reader,
    cells: &[WrittenCell],
    separator: char,
    columns: &[Column],
) -> Option<Header> {
    if !is_separated(reader, cells, columns) {
        return None;
    }

    // Some programs begin each cell with a capital letter.
    let names: Vec<String> = cells
        .iter()
        .map(|cell| cell.text(&reader.source.text).trim().to_lowercase())
        .collect();
    if !names
        .iter()
        .any(|name| columns.iter().any(|column| name.starts_with(column.name)))
    {
        tell_no_header(reader, cells, columns);
        return None;
    }

    let mut header = Header {
        separator,
        names,
        positions: vec![None; columns.len()],
        readable: true,
    };
    for (at, text) in header.names.iter().enumerate() {
        if text.is_empty() {
            continue;
        }

        let place = reader.place(cells[at].range.clone());
        let (name, kind) = match text.split_once(':') {
            Some((name, kind)) => (name.trim(), Some(kind.trim())),
            None => (text.trim(), None),
        };
        let Some(nth) = columns.iter().position(|column| column.name == name) else {
            let remedy = suggest::remedy(name, columns.iter().map(|column| column.name));
            let warning = Diagnostic::warning(place, format!("unknown column `{}`", short(name)));
            reader.report(warning.label("not read").help(remedy));
            continue;
        };

        check_kind(reader, &columns[nth], kind, &place);
        let Some(first) = header.positions[nth] else {
            header.positions[nth] = Some(at);
            continue;
        };
        let message = format!("column `{name}` appears twice in the header");
        let mistake = Diagnostic::mistake(place, message)
            .also(reader.place(cells[first].range.clone()), "first here");
        reader.report(mistake.help("keep one of them"));
    }

    for (nth, column) in columns.iter().enumerate() {
        if header.positions[nth].is_none() && !column.optional {
            tell_missing(reader, cells, &header, columns, nth);
            header.readable = false;
        }
    }
    Some(header)
}

/// Reports a first row that is no header.
fn tell_no_header(reader: &Reader, cells: &[WrittenCell], columns: &[Column]) {
    // The cells of a spreadsheet are not next to each other, so one has to do.
    let is_sheet = !reader.source.cells.is_empty();
    let last = if is_sheet { 0 } else { cells.len() - 1 };
    let place = reader.place(cells[0].range.start..cells[last].range.end);
    let help = format!("start the table with its header: {}", line(columns));
    reader.mistake(&place, "this row names no columns", help);
}

/// Reports that the `nth` column is missing, at the place where it belongs.
fn tell_missing(
    reader: &Reader,
    cells: &[WrittenCell],
    header: &Header,
    columns: &[Column],
    nth: usize,
) {
    let mut others = columns.iter().zip(&header.positions).skip(nth);
    let next = others.find_map(|(other, at)| at.filter(|_| !other.optional));
    let (at, side) = match next {
        Some(next) => (
            cells[next].range.start,
            format!("before `{}`", header.names[next]),
        ),
        None => (cells[cells.len() - 1].range.end, "at the end".to_string()),
    };

    let Column { name, kind, .. } = columns[nth];
    let message = format!("column `{name}` is missing");
    let help = format!(
        "add `{name}:{kind}` {side}, or wherever the rows have it: cells are in the order of the \
         header"
    );
    reader.mistake(&reader.place(at..at), message, help);
}

/// Reports a wrong type of a column.
fn check_kind(reader: &Reader, column: &Column, kind: Option<&str>, place: &Place) {
    let Column {
        name, kind: wanted, ..
    } = column;
    let Some(kind) = kind.filter(|kind| kind != wanted) else {
        return;
    };
    let message = format!("column `{name}` is `{wanted}`, not `{}`", short(kind));
    reader.mistake(place, message, format!("write `{name}:{wanted}`"));
}

/// Whether the columns have a separator. Reports the first cell that contains several columns with
/// spaces between them.
fn is_separated(reader: &Reader, cells: &[WrittenCell], columns: &[Column]) -> bool {
    let several = cells.iter().find(|cell| {
        let words = || cell.text(&reader.source.text).split([' ', ',', ';']);
        let typed = words().filter(|word| word.contains(':')).count();
        let named = words().filter(|word| is_name(word, columns)).count();
        typed > 1 || cells.len() == 1 && named > 1
    });
    let Some(cell) = several else {
        return true;
    };

    let place = reader.place(cell.range.clone());
    if place.cell().is_some() {
        let help = "split them in the spreadsheet; in Excel: Data, Text to Columns";
        reader.mistake(&place, "several columns are in one cell", help);
        return false;
    }

    let help = "separate cells with tabs, here and in every row; some editors insert spaces \
                instead";
    reader.mistake(&place, "there are no tabs between these columns", help);
    false
}
