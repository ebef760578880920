//! Finds and parses the header of a table, and detects the separator.

use crate::anki;
use crate::cells::{self, RawCell};
use crate::schema::{Column, FoundColumn, Schema};
use diagnostic::reader::Reader;
use diagnostic::{Diagnostic, Source, Span, suggest, truncate_for_message};
use std::collections::BTreeSet;

/// Maps the requested columns to the columns of a header.
pub struct Header {
    /// The cell separator of the whole table.
    pub separator: char,
    /// The names under which the columns are read: in lower case, including types, and empty for an
    /// unnamed column.
    pub names: Vec<String>,
    /// The columns as they are in the file.
    pub found: Vec<FoundColumn>,
    /// The position of each requested column.
    pub positions: Vec<Option<usize>>,
    /// Whether all required columns are present.
    pub has_required_columns: bool,
}

impl Header {
    /// Returns the requested column, if any, at each position of the header.
    pub fn columns_by_position(&self, columns: &[Column]) -> Vec<Option<Column>> {
        let mut layout = vec![None; self.names.len()];
        for (column, position) in columns.iter().zip(&self.positions) {
            if let Some(position) = position {
                layout[*position] = Some(*column);
            }
        }
        layout
    }
}

/// Formats a header with all required columns, for help texts.
pub fn example_header(columns: &[Column]) -> String {
    let names: Vec<String> = columns
        .iter()
        .filter(|column| !column.optional)
        .map(|column| format!("{}:{}", column.name, column.kind))
        .collect();
    names.join("⇥")
}

/// The separators besides a tab.
const OTHER_SEPARATORS: [char; 3] = [',', ';', '|'];
/// The maximum number of rows above the header, such as a title.
pub const TITLE_ROWS_MAX: usize = 9;

/// Reads a first line such as `sep=;`, which Excel understands. Returns the separator, and the
/// offset of the next line.
pub fn declared_separator(source_text: &str) -> Option<(char, usize)> {
    let first_line = source_text.split('\n').next().unwrap_or_default();
    let mut separators = OTHER_SEPARATORS.into_iter();
    let separator = separators.find(|it| first_line.trim_end() == format!("sep={it}"))?;
    Some((separator, first_line.len() + 1))
}

/// Returns the separator of a text table, and the offset at which to start parsing.
///
/// The separator is a tab, unless the header has none, but has another separator. A
/// [`declared_separator`] overrides this. A title above the header is skipped.
pub fn detect_separator_and_start(source_text: &str, schema: &dyn Schema) -> (char, usize) {
    if let Some(declared) = declared_separator(source_text) {
        return declared;
    }

    let lines = source_text.lines().filter(|line| !line.trim().is_empty());
    let settings: Vec<&str> = lines
        .clone()
        .take_while(|line| anki::is_setting(line))
        .collect();
    let lines: Vec<&str> = lines
        .skip(settings.len())
        .take(1 + TITLE_ROWS_MAX)
        .collect();
    let separators: Vec<char> = lines
        .iter()
        .map(|line| likely_separator(line, schema))
        .collect();
    let counts: Vec<NameCount> = (lines.iter().zip(&separators))
        .map(|(line, separator)| NameCount::in_cells(line.split(*separator), schema))
        .collect();

    let Some(first) = lines.first() else {
        return ('\t', 0);
    };

    let (separator, header) = match settings.last() {
        _ if first.starts_with(anki::COLUMNS_PREFIX) => (separators[0], first),
        Some(_) if counts[0].n_known > 1 => (separators[0], first),
        // The last setting stands for the header that Anki does not write.
        Some(last) => (
            anki::declared_separator(&settings).unwrap_or(separators[0]),
            last,
        ),
        None => {
            let index = choose_header_row(&counts);
            (separators[index], &lines[index])
        }
    };
    // `header` is a slice of the text, so the distance between their addresses is its offset.
    (
        separator,
        header.as_ptr() as usize - source_text.as_ptr() as usize,
    )
}

/// Returns the separator that splits off the most column names, or else the most cells.
fn likely_separator(line: &str, schema: &dyn Schema) -> char {
    if line.contains('\t') {
        return '\t';
    }
    let present = OTHER_SEPARATORS
        .into_iter()
        .filter(|separator| line.contains(*separator));
    let best = present.max_by_key(|separator| {
        let names = NameCount::in_cells(line.split(*separator), schema);
        (names.n_known, cells::split_row(line, 0, *separator).len())
    });
    best.unwrap_or('\t')
}

/// How much a row looks like a header.
struct NameCount {
    /// The number of requested columns that it calls by their own names.
    n_own: usize,
    /// The number of its cells that are such a name, or an alias.
    n_known: usize,
}

impl NameCount {
    fn in_cells<'a>(cells: impl Iterator<Item = &'a str>, schema: &dyn Schema) -> NameCount {
        let mut own_names = BTreeSet::new();
        let mut n_aliases = 0;
        for cell in cells.take(cells::COLUMNS_MAX) {
            if is_column_name(cell, schema.columns()) {
                own_names.insert(bare_name(cell));
            } else if schema.is_alias(cell) {
                n_aliases += 1;
            }
        }
        NameCount {
            n_own: own_names.len(),
            n_known: own_names.len() + n_aliases,
        }
    }
}

/// Returns the index of the header among the first rows. A later row than the first needs two
/// names, because a title or a slide may match one by chance.
fn choose_header_row(rows: &[NameCount]) -> usize {
    if rows.first().is_some_and(|first| first.n_own > 0) {
        return 0;
    }
    let with_own_names = rows.iter().position(|row| row.n_own > 1);
    let with_aliases = rows.iter().position(|row| row.n_known > 1);
    with_own_names.or(with_aliases).unwrap_or(0)
}

/// Counts the cells of `line` that are column names when it is split at `separator`.
fn count_column_names(line: &str, separator: char, columns: &[Column]) -> usize {
    let cells = line.split(separator);
    cells.filter(|cell| is_column_name(cell, columns)).count()
}

/// Returns the highest `count_column_names` over all separators.
pub fn count_column_names_with_best_separator(line: &str, columns: &[Column]) -> usize {
    let separators = OTHER_SEPARATORS.into_iter().chain(['\t']);
    separators
        .map(|candidate| count_column_names(line, candidate, columns))
        .max()
        .unwrap_or_default()
}

/// Returns the offset of a spreadsheet's header, skipping any title above it.
pub fn find_header_in_sheet(source: &Source, schema: &dyn Schema) -> usize {
    let mut starts = vec![0];
    let mut counts = Vec::new();
    for index in 0..=TITLE_ROWS_MAX {
        let row = cells::split_sheet_row(source, starts[index]);
        let Some(last) = row.last() else { break };
        starts.push(last.range.end + 1);
        let texts = row.iter().map(|cell| cell.text(&source.text));
        counts.push(NameCount::in_cells(texts, schema));
    }
    starts[choose_header_row(&counts)]
}

/// Returns whether a cell names one of `columns`, ignoring case, quotes and the type.
pub fn is_column_name(cell: &str, columns: &[Column]) -> bool {
    let name = bare_name(cell);
    columns.iter().any(|column| column.name == name)
}

/// Returns a header cell in lower case, without its quotes and its type.
pub fn bare_name(cell: &str) -> String {
    let name = cell.split(':').next().unwrap_or_default();
    let is_padding = |it: char| it.is_whitespace() || "\"\u{feff}".contains(it);
    name.trim_matches(is_padding).to_lowercase()
}

/// Returns the name of a separator, for messages.
pub fn separator_name(separator: char) -> &'static str {
    match separator {
        ',' => "comma",
        ';' => "semicolon",
        '|' => "vertical bar",
        _ => "tab",
    }
}

/// Returns a help text for a `row` in which a separator seems to have split a cell.
pub fn separator_in_cell_help(separator: char, row: &str) -> String {
    let mut cells = row.split(separator).map(str::trim_start);
    let quote = cells.find_map(|it| it.chars().next().filter(|it| "\"“„«‘'".contains(*it)));
    match separator {
        '\t' => "a tab always starts a new cell; inside a cell, use a space".to_string(),
        _ if quote == Some('"') => "a quoted cell must end with a quote, and each quote inside it \
                                    is doubled: `\"say \"\"no\"\", twice\"`"
            .to_string(),
        _ if quote.is_some() => "only straight double quotes keep a cell together; put these \
                                 around it: `\"…\"`"
            .to_string(),
        other => format!(
            "put quotes around text that contains a {}: `\"one{other} two\"`",
            separator_name(other)
        ),
    }
}

/// Parses a header row. Reports an error and returns `None` if the row names no columns or lacks
/// separators.
pub fn parse(
    reader: &Reader,
    cells: &[RawCell],
    found: Vec<FoundColumn>,
    separator: char,
    schema: &dyn Schema,
) -> Option<Header> {
    let columns = schema.columns();
    if !check_columns_are_separated(reader, cells, schema) {
        return None;
    }

    let renamed = schema.rename_columns(reader, &found)?;
    let is_renamed = renamed.iter().any(Option::is_some);
    // Some programs capitalize each cell automatically.
    let names: Vec<String> = (renamed.iter().zip(&found))
        .map(|(name, column)| name.clone().unwrap_or_else(|| column.header.to_lowercase()))
        .collect();
    let is_known = |name: &String| columns.iter().any(|column| name.starts_with(column.name));
    if !is_renamed && !names.iter().any(is_known) {
        report_missing_header(reader, cells, columns);
        return None;
    }

    let mut header = Header {
        separator,
        positions: find_positions(reader, cells, &names, &renamed, columns),
        names,
        found,
        has_required_columns: true,
    };
    for (column_index, column) in columns.iter().enumerate() {
        if header.positions[column_index].is_none() && !column.optional && !is_renamed {
            report_missing_column(reader, cells, &header, columns, column_index);
            header.has_required_columns = false;
        }
    }
    Some(header)
}

/// Returns the position of each requested column. Reports unknown and repeated names.
fn find_positions(
    reader: &Reader,
    cells: &[RawCell],
    names: &[String],
    renamed: &[Option<String>],
    columns: &[Column],
) -> Vec<Option<usize>> {
    let mut positions: Vec<Option<usize>> = vec![None; columns.len()];
    for (position, text) in names.iter().enumerate() {
        if text.is_empty() || renamed[position].is_some() && !is_column_name(text, columns) {
            continue;
        }

        let span = reader.span(cells[position].range.clone());
        let (name, kind) = match text.split_once(':') {
            Some((name, kind)) => (name.trim(), Some(kind.trim())),
            None => (text.trim(), None),
        };
        let Some(column_index) = columns.iter().position(|column| column.name == name) else {
            let help = suggest::unknown_name_help(name, columns.iter().map(|column| column.name));
            let warning = Diagnostic::warning(
                span,
                format!("unknown column `{}`", truncate_for_message(name)),
            );
            reader.report(warning.label("ignored").help(help));
            continue;
        };

        check_column_type(reader, &columns[column_index], kind, &span);
        let Some(first) = positions[column_index] else {
            positions[column_index] = Some(position);
            continue;
        };
        let message = format!("column `{name}` appears twice in the header");
        let error = Diagnostic::error(span, message).with_related_span(
            reader.span(cells[first].range.clone()),
            "first defined here",
        );
        reader.report(error.help("keep one of them"));
    }
    positions
}

/// Reports that the first row is not a header.
fn report_missing_header(reader: &Reader, cells: &[RawCell], columns: &[Column]) {
    // A snippet can only show one cell of a spreadsheet, so point at the first.
    let is_sheet = !reader.source.cells.is_empty();
    let last = if is_sheet { 0 } else { cells.len() - 1 };
    let span = reader.span(cells[0].range.start..cells[last].range.end);
    let required = columns.iter().filter(|column| !column.optional);
    let names: Vec<String> = required.map(|it| format!("`{}`", it.name)).collect();
    let help = format!(
        "the first row must name the columns, at least {}; rename yours, or insert such a row",
        names.join(" and ")
    );
    reader.error(&span, "this row is not a header", help);
}

/// Reports that `columns[column_index]` is missing. Points at an unknown column, if there is one,
/// or else at where it belongs: before the next required column, or at the end.
fn report_missing_column(
    reader: &Reader,
    cells: &[RawCell],
    header: &Header,
    columns: &[Column],
    column_index: usize,
) {
    let Column { name, kind, .. } = columns[column_index];
    let message = format!("column `{name}` is missing");
    let is_unknown =
        |it: &usize| !header.names[*it].is_empty() && !header.positions.contains(&Some(*it));
    if let Some(unknown) = (0..cells.len()).find(is_unknown) {
        let other = truncate_for_message(cells[unknown].text(&reader.source.text).trim());
        let help = format!("rename the right column, perhaps `{other}`, to `{name}`");
        reader.error(&reader.span(cells[unknown].range.clone()), message, help);
        return;
    }

    let mut others = columns.iter().zip(&header.positions).skip(column_index);
    let next = others.find_map(|(other, position)| position.filter(|_| !other.optional));
    let (position, side) = match next {
        Some(next) => (
            cells[next].range.start,
            format!("before `{}`", header.names[next]),
        ),
        None => (cells[cells.len() - 1].range.end, "at the end".to_string()),
    };

    let help = format!(
        "add `{name}:{kind}` {side}, or wherever the rows have that cell: the header must be in \
         the same order as the cells"
    );
    reader.error(&reader.span(position..position), message, help);
}

/// Reports an error if the header gives a column the wrong type.
fn check_column_type(reader: &Reader, column: &Column, kind: Option<&str>, span: &Span) {
    let Column {
        name,
        kind: expected,
        ..
    } = column;
    let Some(kind) = kind.filter(|kind| kind != expected) else {
        return;
    };
    let message = format!(
        "column `{name}` has type `{expected}`, not `{}`",
        truncate_for_message(kind)
    );
    reader.error(span, message, format!("write `{name}:{expected}`"));
}

/// Reports the first header cell that seems to hold several columns, and returns whether there is
/// none.
fn check_columns_are_separated(reader: &Reader, cells: &[RawCell], schema: &dyn Schema) -> bool {
    let columns = schema.columns();
    let merged = cells.iter().find(|cell| {
        let words = || cell.text(&reader.source.text).split([' ', ',', ';']);
        let names = || words().filter(|word| is_column_name(word, columns));
        let n_typed = names().filter(|word| word.contains(':')).count();
        let n_named = names().count();
        // Several untyped names only count if the whole row is one cell. Otherwise, the separators
        // evidently work.
        n_typed > 1 || cells.len() == 1 && n_named > 1
    });
    let Some(cell) = merged else {
        return true;
    };

    let span = reader.span(cell.range.clone());
    if span.cell().is_some() {
        let help = "split them in the spreadsheet (in Excel: Data > Text to Columns)";
        reader.error(&span, "this cell contains several column names", help);
        return false;
    }

    let help = "separate cells with tabs, here and in every row; some editors insert spaces \
                instead";
    reader.error(&span, "there are no tabs between these columns", help);
    false
}
