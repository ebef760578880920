//! Parses a table with a header of typed columns into rows of cells with spans.
//!
//! The header names columns as `name:type` or `name`, in any order. Cells are separated by tabs,
//! commas, semicolons or `|`, or come from a spreadsheet. Empty rows are skipped.

use crate::ambiguous_quotes;
use crate::anki;
use crate::cells::{self, COLUMNS_MAX, RawCell};
use crate::header::{self, Header};
use crate::merge_leftovers;
use crate::schema::{Column, FoundColumn, Schema};
use crate::unreadable_cells::{self, UnreadableCell};
use diagnostic::reader::{self, Reader};
use diagnostic::{Diagnostic, Diagnostics, Source, Span, format_count_with_noun};
use std::ops::Range;
use std::sync::Arc;

const EXTRA_SHEET_CELL_HELP: &str = "name this column in the first row, or clear the cell; a table \
                                     on a slide is written in one cell, as the lines `A | B`, \
                                     `--- | ---` and `1 | 2`";

/// The maximum size of a table or a TOML file, in bytes.
pub const BYTES_MAX: usize = 16 << 20;
/// The maximum number of rows in a table.
pub const ROWS_MAX: usize = 100_000;
/// The maximum number of bytes in a cell.
pub const CELL_BYTES_MAX: usize = 65_536;

/// The number of rows that a schema sees when it decides what the columns mean.
pub(crate) const SAMPLE_ROWS_MAX: usize = 30;

/// The rows of a table, each with one cell per requested column.
#[derive(Debug)]
pub struct Table {
    /// The text that the cells point into.
    pub source: Arc<Source>,
    /// The names under which the columns are read, in lower case and with their types, if any.
    pub columns: Vec<String>,
    /// The columns as they are in the file.
    pub found: Vec<FoundColumn>,
    /// The rows, in file order.
    pub rows: Vec<Row>,
    /// The cell separator. Meaningless for a spreadsheet.
    pub separator: char,
    /// The offset of the header in the source.
    pub header_start: usize,
    /// The requested column at each position of the header.
    pub layout: Vec<Option<Column>>,
    /// The cells that must not be shown. The caller reports those that it would show.
    pub unreadable_cells: Vec<UnreadableCell>,
}

/// One row of a table.
#[derive(Debug)]
pub struct Row {
    /// One cell per requested column, in that order; `None` if an optional column is missing.
    cells: Vec<Option<RawCell>>,
    /// Its offset in the source.
    pub start: usize,
    /// Whether a spreadsheet hides it.
    pub is_hidden: bool,
}

impl Row {
    /// Replaces its cell in the requested column at `column_index`.
    pub fn replace_cell(&mut self, column_index: usize, cell: RawCell) {
        self.cells[column_index] = Some(cell);
    }
}

/// The text of a cell, with its span.
#[derive(Clone, Debug)]
pub struct Cell<'a> {
    /// The text, without quotes around it.
    pub text: &'a str,
    /// The span of the whole cell, including any quotes.
    pub span: Span,
}

impl Cell<'_> {
    /// Maps a range of [`Cell::text`] to a span in the source.
    pub fn subspan(&self, range: Range<usize>) -> Span {
        let Span {
            source,
            range: cell_range,
        } = &self.span;
        // Equal lengths mean that nothing is quoted or escaped, so the offsets carry over.
        let shifted = cell_range.start + range.start..cell_range.start + range.end;
        if self.text.len() == cell_range.len() && source.text.get(shifted.clone()).is_some() {
            return source.span(shifted);
        }

        // The source has quotes or escape sequences that the text lacks, so offsets differ. Align
        // the two by looking a short way ahead for each character. One that is not found, because
        // it is written as an escape sequence, is assumed to be at the cursor.
        let source_text = &source.text[..cell_range.end];
        let mut cursor = cell_range.start;
        let mut span = cell_range.end..cell_range.end;
        for (offset, ch) in self.text[..range.end].char_indices() {
            let mut nearby = source_text[cursor..].char_indices().take(LOOKAHEAD_MAX);
            cursor += nearby
                .find(|(_, other)| *other == ch)
                .map_or(0, |(skipped, _)| skipped);

            if offset == range.start {
                span.start = cursor;
            }
            cursor = source_text.ceil_char_boundary(cursor + ch.len_utf8());
            span.end = cursor;
        }

        source.span(span.start.min(span.end)..span.end)
    }
}

/// Returns the line of a TSV file from which [`parse`] reads these cells.
pub fn format_row<'a>(cells: impl IntoIterator<Item = &'a str>) -> String {
    let format_cell = |text| match crate::apostrophe::escape_formula(text) {
        text if text.contains(['\t', '\n', '"']) => format!("\"{}\"", text.replace('"', "\"\"")),
        text => text.into_owned(),
    };
    let cells: Vec<String> = cells.into_iter().map(format_cell).collect();
    cells.join("\t") + "\n"
}

/// How far [`Cell::subspan`] looks ahead in the source for the next character of the text.
const LOOKAHEAD_MAX: usize = 8;

impl Table {
    /// Returns the span of a column's header cell, if the table has that column.
    pub fn header_span(&self, column: &str) -> Option<Span> {
        let is_named = |name: &String| name.split(':').next().map(str::trim) == Some(column);
        let index = self.columns.iter().position(is_named)?;
        let cells = self.raw_cells_of_row_at(self.header_start);
        Some(self.source.span(cells.get(index)?.range.clone()))
    }

    /// Splits the row at offset `start` into cells, including those of columns that were not
    /// requested.
    pub fn raw_cells_of_row_at(&self, start: usize) -> Vec<RawCell> {
        if !self.source.cells.is_empty() {
            return cells::split_sheet_row(&self.source, start);
        }

        let source_text = &self.source.text;
        let cells = cells::split_row(source_text, start, self.separator);
        // Quotes that span lines may be a quotation across several slides rather than one cell. If
        // so, only the first line is this row.
        let is_several_rows = self
            .row_text_if_lines_look_like_rows(&cells)
            .is_some_and(|row| {
                cells.len() != self.layout.len()
                    || ambiguous_quotes::is_several_rows(row, &self.layout)
            });
        if is_several_rows && start != self.header_start {
            cells::split_ignoring_quotes(source_text, start, self.separator)
        } else {
            cells
        }
    }

    /// Returns the columns of a header row, with the first cells below it.
    fn sample_columns(&self, header: &[RawCell]) -> Vec<FoundColumn> {
        let source_text = &self.source.text;
        let mut columns: Vec<FoundColumn> = (header.iter())
            .map(|cell| FoundColumn {
                header: cell.text(source_text).trim().to_string(),
                span: self.source.span(cell.range.clone()),
                samples: Vec::new(),
            })
            .collect();

        let mut offset = next_row_start(header);
        for _ in 0..SAMPLE_ROWS_MAX {
            if offset >= source_text.len() {
                break;
            }
            let cells = self.raw_cells_of_row_at(offset);
            offset = next_row_start(&cells);
            if is_markdown_delimiter_row(source_text, &cells) {
                continue;
            }
            for (column, cell) in columns.iter_mut().zip(&cells) {
                if !cell.is_blank(source_text) {
                    column
                        .samples
                        .push(cell.text(source_text).trim().to_string());
                }
            }
        }
        columns
    }

    /// Returns the source text of a multi-line row if each of its lines could also be a whole row.
    fn row_text_if_lines_look_like_rows(&self, cells: &[RawCell]) -> Option<&str> {
        let row = &self.source.text[cells[0].range.start..cells[cells.len() - 1].range.end];
        let has_tabs = self.separator == '\t' && self.source.cells.is_empty();
        (has_tabs && ambiguous_quotes::is_ambiguous_row(row, self.layout.len())).then_some(row)
    }

    /// Returns the cell of `row` in the requested column at `column_index`, or `None` if the table
    /// lacks that column.
    pub fn cell<'a>(&'a self, row: &'a Row, column_index: usize) -> Option<Cell<'a>> {
        let cell = row.cells[column_index].as_ref()?;
        let text = cell.text(&self.source.text);
        Some(Cell {
            text,
            span: self.source.span(cell.range.clone()),
        })
    }
}

/// Parses a table. Rows that do not match the header are reported and skipped.
pub fn parse(source: &Arc<Source>, schema: &dyn Schema, diagnostics: &mut Diagnostics) -> Table {
    reader::with_reader(source, diagnostics, |reader| parse_table(reader, schema))
}

/// Returns the columns of a table, without checking them or reading all its rows.
pub(crate) fn find_columns(source: &Arc<Source>, schema: &dyn Schema) -> Vec<FoundColumn> {
    if source.text.is_empty() {
        return Vec::new();
    }
    let table = locate_table(source, schema);
    table.sample_columns(&table.raw_cells_of_row_at(table.header_start))
}

/// The next row begins after the line ending, which is normalized to one byte.
fn next_row_start(row: &[RawCell]) -> usize {
    row[row.len() - 1].range.end + 1
}

/// Returns a table that has no header and no rows yet, but knows where to find them.
fn locate_table(source: &Arc<Source>, schema: &dyn Schema) -> Table {
    let (separator, header_start) = if source.cells.is_empty() {
        header::detect_separator_and_start(&source.text, schema)
    } else {
        ('\t', header::find_header_in_sheet(source, schema))
    };
    Table {
        source: source.clone(),
        columns: Vec::new(),
        found: Vec::new(),
        rows: Vec::new(),
        separator,
        header_start,
        layout: Vec::new(),
        unreadable_cells: Vec::new(),
    }
}

/// Parses the header and the rows, and reports errors to `reader`.
fn parse_table(reader: &Reader, schema: &dyn Schema) -> Table {
    let source_text = &reader.source.text;
    let is_sheet = !reader.source.cells.is_empty();
    let columns = schema.columns();
    let mut table = locate_table(&reader.source, schema);
    let (separator, mut offset) = (table.separator, table.header_start);

    let mut n_rows = 0;
    let mut space_separated = Vec::new();
    let mut unnamed = Vec::new();
    let mut header: Option<Header> = None;
    if merge_leftovers::report_conflict(reader) {
        return table;
    }

    while offset < source_text.len() {
        let cells = table.raw_cells_of_row_at(offset);
        if report_if_too_large(reader, &cells) {
            return table;
        }
        offset = next_row_start(&cells);

        // This comes before blank rows are skipped: a formula without a result looks blank, but
        // is an error.
        if header.is_some() {
            let found = unreadable_cells::find_in_row(reader, &cells);
            table.unreadable_cells.extend(found);
        }
        if should_skip_row(reader, separator, &cells) {
            continue;
        }

        // The first row with content is the header. Without one, no other row can be read.
        let Some(header) = &header else {
            header = parse_header(reader, &mut table, cells, schema);
            if header.is_none() {
                return table;
            }
            continue;
        };
        if n_rows == 0 && anki::is_setting(&source_text[cells[0].range.start..]) {
            continue;
        }

        n_rows += 1;
        if report_if_last_row(reader, n_rows, &cells) {
            break;
        }
        if merge_leftovers::report_start_of_other_table(reader, header, columns, &cells) {
            continue;
        }

        report_if_cell_looks_like_rows(reader, &table, &cells);
        unnamed.extend(find_cell_in_unnamed_column(&reader.source, header, &cells));
        if !is_sheet && is_space_separated(source_text, header, &cells) {
            space_separated.push(cells[0].range.clone());
        } else {
            report_if_row_continues_a_cell(reader, &table, &cells);
            table
                .rows
                .extend(parse_row(reader, header, columns, &cells));
        }
    }
    report_space_separated_rows(reader, &space_separated);
    report_unnamed_column(reader, separator, &unnamed);

    if n_rows == 0 {
        report_empty_table(reader, header.as_ref(), columns);
    }
    table
}

/// Parses the header, and gives the table its columns.
fn parse_header(
    reader: &Reader,
    table: &mut Table,
    mut cells: Vec<RawCell>,
    schema: &dyn Schema,
) -> Option<Header> {
    let source_text = &reader.source.text;
    let row = cells[0].range.start..cells[cells.len() - 1].range.end;
    if reader.source.cells.is_empty() && anki::is_setting(&source_text[row.clone()]) {
        cells = anki::implied_header(source_text, &row, table.separator, ROWS_MAX);
    } else {
        report_rows_above_header(reader, table, &cells);
    }

    let found = table.sample_columns(&cells);
    let header = header::parse(reader, &cells, found, table.separator, schema)?;
    table.columns.clone_from(&header.names);
    table.found.clone_from(&header.found);
    table.layout = header.columns_by_position(schema.columns());
    table.header_start = row.start;
    Some(header)
}

/// Reports if more than a title is above the header: a slide may have been mistaken for it.
fn report_rows_above_header(reader: &Reader, table: &Table, header: &[RawCell]) {
    let source_text = &reader.source.text;
    let count_filled = |row: &[RawCell]| {
        row.iter()
            .filter(|cell| !cell.is_blank(source_text))
            .count()
    };

    let mut offset = 0;
    let mut first_skipped = None;
    while offset < table.header_start {
        let cells = table.raw_cells_of_row_at(offset);
        let n_filled = count_filled(&cells);
        let is_row = n_filled > 1 && !anki::is_setting(&source_text[offset..]);
        offset = next_row_start(&cells);
        if !is_row {
            continue;
        }

        // One short row may be a title with a date.
        let span = reader.span(cells[0].range.clone());
        if first_skipped.is_none() && n_filled < count_filled(header) {
            first_skipped = Some(span);
            continue;
        }
        let message = "the rows above the header would be left out";
        let help = "if they are slides, name the columns in the first row, as `title` and \
                    `subtitle`, or `question` and `answer`; otherwise, delete these rows";
        let error = Diagnostic::error(first_skipped.unwrap_or(span), message)
            .with_related_span(reader.span(header[0].range.clone()), "read as the header");
        reader.report(error.help(help));
        return;
    }
}

/// Reports a row that is too wide, or that ends beyond the maximum size of a table.
fn report_if_too_large(reader: &Reader, cells: &[RawCell]) -> bool {
    let (message, help) = if cells.len() > COLUMNS_MAX {
        (
            format!("this row has more than {COLUMNS_MAX} cells"),
            "remove the unused columns",
        )
    } else if cells[cells.len() - 1].range.end > BYTES_MAX {
        (
            format!("the table is larger than {} MB", BYTES_MAX >> 20),
            "split it into several decks",
        )
    } else {
        return false;
    };
    let start = cells[0].range.start;
    reader.error(&reader.span(start..start), message, help);
    true
}

/// Reports that the row with this number and all later ones are not read.
fn report_if_last_row(reader: &Reader, number: usize, cells: &[RawCell]) -> bool {
    let (message, help) = if number > ROWS_MAX {
        (
            format!("more than {ROWS_MAX} rows"),
            "split the table into several decks",
        )
    } else if reader.has_too_many_diagnostics() {
        let message = "too many errors; the rest of the file was not read";
        (message.to_string(), "fix the errors above first")
    } else {
        return false;
    };
    let start = cells[0].range.start;
    reader.error(&reader.span(start..start), message, help);
    true
}

/// Returns whether a row has no content: it is blank, a Markdown delimiter row, or a code fence.
/// Warns about a fence, which gets copied along with a table from a chat or a Markdown file.
fn should_skip_row(reader: &Reader, separator: char, cells: &[RawCell]) -> bool {
    let source_text = &reader.source.text;
    let mut filled = cells.iter().filter(|cell| !cell.is_blank(source_text));
    let Some(first) = filled.next() else {
        return true;
    };

    if is_code_fence(first.text(source_text))
        && filled.next().is_none()
        && cells[0].range == first.range
    {
        let message = "this code fence is not a table row, so it is ignored";
        let span = reader.span(first.range.clone());
        reader.warning(&span, message, "remove the code fences around the table");
        return true;
    }
    separator == '|' && is_markdown_delimiter_row(source_text, cells)
}

/// Returns whether `text` is a Markdown code fence: three or more backticks or tildes, and an
/// optional language.
fn is_code_fence(text: &str) -> bool {
    let text = text.trim();
    let language = text.trim_start_matches(['`', '~']);
    text.len() - language.len() >= 3 && language.bytes().all(|byte| byte.is_ascii_lowercase())
}

/// Reports a quoted cell whose lines could also be rows. It would show their other cells, which may
/// be notes.
fn report_if_cell_looks_like_rows(reader: &Reader, table: &Table, cells: &[RawCell]) {
    let source_text = &reader.source.text;
    let has_lines = |cell: &&RawCell| source_text[cell.range.clone()].contains('\n');
    if table.source.cells.is_empty()
        && let Some(cell) = cells.iter().find(has_lines)
        && ambiguous_quotes::may_swallow_rows(
            source_text,
            cells,
            table.separator,
            table.layout.len(),
        )
    {
        let message = "this quotation mark makes one cell of the lines below, which look like rows";
        let help = format!(
            "if they are rows, remove the mark, or use curly quotes, “ and ”; if this is one \
             cell, replace each {} in it with a space, or its line breaks with `<br>`",
            header::separator_name(table.separator)
        );
        let quote = reader.span(cell.range.start..cell.range.start + 1);
        reader.error(&quote, message, help);
    }
}

/// Returns whether a row is the `|---|:-:|` line below the header of a Markdown table.
fn is_markdown_delimiter_row(source_text: &str, cells: &[RawCell]) -> bool {
    let mut texts = cells.iter().map(|cell| cell.text(source_text).trim());
    texts.all(|text| text.trim_matches(['-', ':']).is_empty())
}

/// Reports a table without rows.
fn report_empty_table(reader: &Reader, header: Option<&Header>, columns: &[Column]) {
    let start = reader.span(0..0);
    if header.is_none() {
        let help = format!(
            "start it with a header: {}",
            header::example_header(columns)
        );
        reader.error(&start, "the table is empty", help);
    } else if header.is_some_and(|header| header.has_required_columns) {
        reader.error(
            &start,
            "the table has a header but no rows",
            "add one row per slide",
        );
    }
}

/// Guesses whether a row of a tab-separated table uses spaces instead: it is a single cell of
/// several words, or it has too few cells and a run of three spaces.
fn is_space_separated(source_text: &str, header: &Header, cells: &[RawCell]) -> bool {
    let words = || cells[0].text(source_text).split_whitespace();
    let is_single_cell = cells.len() == 1 && header.names.len() > 1 && words().nth(1).is_some();

    // Two spaces also occur in ordinary text, as after a full stop.
    let mut texts = cells.iter().map(|cell| cell.text(source_text).trim());
    let has_gaps = cells.len() < header.names.len() && texts.any(|text| text.contains("   "));
    header.separator == '\t' && (is_single_cell || has_gaps)
}

/// The remedy for a cell of several lines that has no quotes around it.
const LINE_BREAK_HELP: &str = "if it belongs to the row above, put that whole cell in double \
                               quotes, or replace its line breaks with `<br>`";

/// Reports a line without separators that begins like the rest of the cell above it.
fn report_if_row_continues_a_cell(reader: &Reader, table: &Table, cells: &[RawCell]) {
    let [only] = cells else { return };
    let is_text_file = table.source.cells.is_empty();
    let text = only.text(&table.source.text).trim_start();
    let is_mid_text = text.starts_with(|first: char| first.is_lowercase() || "-•".contains(first));
    if is_text_file && is_mid_text && table.columns.len() > 1 && !table.rows.is_empty() {
        let message = "this line has only one cell, so it may be a row or the rest of a cell";
        let separator = header::separator_name(table.separator);
        let help = format!("{LINE_BREAK_HELP}; if it is a row, end it with one {separator}");
        reader.error(&reader.span(only.range.clone()), message, help);
    }
}

/// Reports all space-separated rows as one error.
fn report_space_separated_rows(reader: &Reader, rows: &[Range<usize>]) {
    let Some(first) = rows.first() else { return };
    let label = match rows.len() - 1 {
        0 => String::new(),
        more => format!("and {more} more in this file"),
    };

    let tabs_help = "separate cells with tabs; some editors insert spaces instead";
    let (message, help) = if reader.source.text[first.start..]
        .lines()
        .take(1)
        .any(has_gap)
    {
        (
            "this row uses spaces instead of tabs",
            tabs_help.to_string(),
        )
    } else {
        (
            "this line has no tabs",
            format!("{LINE_BREAK_HELP}; otherwise, {tabs_help}"),
        )
    };
    let error = Diagnostic::error(reader.span(first.clone()), message).label(label);
    reader.report(error.help(help));
}

fn has_gap(line: &str) -> bool {
    line.trim().contains("  ")
}

/// A cell that is not blank, in a column without a name.
struct UnnamedCell {
    range: Range<usize>,
    /// Whether a stray separator may have pushed it there. That cannot happen in a spreadsheet, nor
    /// before the first named column, where scripts write the numbers of the rows.
    may_be_displaced: bool,
}

/// Returns the last such cell of a row.
fn find_cell_in_unnamed_column(
    source: &Source,
    header: &Header,
    cells: &[RawCell],
) -> Option<UnnamedCell> {
    let mut named = cells.iter().zip(&header.names);
    let index = named.rposition(|(cell, name)| name.is_empty() && !cell.is_blank(&source.text))?;
    let follows_named = header.names[..index].iter().any(|name| !name.is_empty());
    Some(UnnamedCell {
        range: cells[index].range.clone(),
        may_be_displaced: source.cells.is_empty() && follows_named,
    })
}

/// Reports only one of the cells, because the fix is the same for all.
fn report_unnamed_column(reader: &Reader, separator: char, cells: &[UnnamedCell]) {
    let message = "this column has no name";
    let help = "name it in the first row, like `notes:string`, or remove it";
    if let Some(cell) = cells.iter().find(|cell| cell.may_be_displaced) {
        let separator = header::separator_name(separator);
        let help = format!(
            "if this row has one {separator} too many, delete that; otherwise, \
                            name the column in the first row, like `notes`, or remove it"
        );
        let error = Diagnostic::error(reader.span(cell.range.clone()), message);
        reader.report(error.label("no slide would show this").help(help));
    } else if let Some(cell) = cells.first() {
        let warning = Diagnostic::warning(reader.span(cell.range.clone()), message);
        reader.report(warning.label("ignored").help(help));
    }
}

/// Maps the cells of a row to the requested columns. Returns `None` if the row does not match the
/// header.
fn parse_row(
    reader: &Reader,
    header: &Header,
    columns: &[Column],
    cells: &[RawCell],
) -> Option<Row> {
    // The header error is already reported. The rows may well have a cell for the missing column,
    // so checking them would only add noise.
    if !header.has_required_columns {
        return None;
    }

    let source_text = &reader.source.text;
    let end = cells[cells.len() - 1].range.end;

    // Some programs omit empty cells at the end of a row. That is fine unless one is a required
    // number.
    let mut required = columns
        .iter()
        .zip(&header.positions)
        .filter(|(column, _)| !column.optional && column.kind != "string");
    if required.any(|(_, position)| position.is_none_or(|position| position >= cells.len())) {
        let first = header.names[cells.len()]
            .split(':')
            .next()
            .unwrap_or_default();
        let help = format!(
            "put one {} between cells, even empty ones; for a line break inside a cell, write \
             `<br>`",
            header::separator_name(header.separator)
        );
        let error = Diagnostic::error(
            reader.span(end..end),
            wrong_cell_count_message(header, cells),
        )
        .label(format!("the row ends before `{first}`"));
        return reader.report(error.help(help)).into_none();
    }

    let mut extra = cells.iter().skip(header.names.len());
    if let Some(extra) = extra.find(|cell| !cell.is_blank(source_text)) {
        let span = reader.span(extra.range.start..end);
        let help = match span.cell() {
            Some(_) => EXTRA_SHEET_CELL_HELP.to_string(),
            None if header::is_column_name(cells[cells.len() - 1].text(source_text), columns) => {
                "the header of another table seems to follow without a line break; delete it".into()
            }
            None => {
                let row = &source_text[cells[0].range.start..end];
                header::separator_in_cell_help(header.separator, row)
            }
        };
        let error = Diagnostic::error(span, wrong_cell_count_message(header, cells))
            .label("the header has no column for this");
        return reader.report(error.help(help)).into_none();
    }

    if !check_cell_lengths(reader, cells) {
        return None;
    }

    let mut row = Vec::with_capacity(columns.len());
    for (column, position) in columns.iter().zip(&header.positions) {
        // A required column is only missing if the schema has accepted that.
        let position = position.or((!column.optional).then_some(cells.len()));
        row.push(position.map(|position| match cells.get(position).cloned() {
            // An omitted cell gets the offset where the last cell ends. Looking up a stored number
            // there would find that of the last cell.
            None => RawCell::empty(end),
            Some(cell) if column.kind == "string" => cell,
            Some(cell) => cell.with_unformatted_number(&reader.source),
        }));
    }

    let first = reader.span(cells[0].range.clone());
    Some(Row {
        cells: row,
        start: cells[0].range.start,
        is_hidden: first.cell().is_some_and(|cell| cell.is_row_hidden),
    })
}

fn wrong_cell_count_message(header: &Header, cells: &[RawCell]) -> String {
    let expected = format_count_with_noun(header.names.len(), "cell");
    format!("expected {expected}, found {}", cells.len())
}

/// Reports cells over [`CELL_BYTES_MAX`], and returns whether there are none.
fn check_cell_lengths(reader: &Reader, cells: &[RawCell]) -> bool {
    let mut are_short = true;
    for cell in cells {
        let bytes = cell.range.len();
        if bytes > CELL_BYTES_MAX {
            let start = reader.span(cell.range.start..cell.range.start);
            let message = format!("this cell has {bytes} bytes; the maximum is {CELL_BYTES_MAX}");
            reader.error(&start, message, "shorten it, or split the slide");
            are_short = false;
        }
    }
    are_short
}

#[cfg(test)]
mod tests {
    use super::Cell;
    use diagnostic::Source;

    #[test]
    fn a_part_of_a_cell_is_found_in_the_file() {
        for (raw, text, expected) in [
            ("é <b>", "é <b>", "<b>"),
            (
                "\"say \"\"é\"\",\n<b> \"\"now\"\"\"",
                "say \"é\",\n<b> \"now\"",
                "<b>",
            ),
            ("\"\"\"<b>\"\"\"", "\"<b>\"", "<b>"),
            // The strings of a TOML file are cells, too.
            (r#"\"é<b>"#, "\"é<b>", "<b>"),
            (r"\u00e9\n<b>\t", "é\n<b>\t", "<b>"),
            ("\"\"\nA\\\\\n   <b>\"\"", "A\\\n   <b>", "<b>"),
        ] {
            let source = Source::from_bytes("a", raw.as_bytes(), &mut Vec::new());
            let cell = Cell {
                text,
                span: source.span(0..raw.len()),
            };
            let start = text.find("<b>").expect("it is there");
            let span = cell.subspan(start..start + 3);
            assert_eq!(&source.text[span.range], expected, "{raw}");
        }
    }
}
