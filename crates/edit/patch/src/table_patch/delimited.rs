//! Applies a change to a text table, whose cells are separated by tabs, commas, semicolons or `|`.

use super::{Change, WriteTask};
use diagnostic::{Segment, Source};
use std::ops::Range;
use table::apostrophe;
use table::cells::RawCell;
use table::tsv::Table;

/// Which new cells are quoted, in order of preference.
#[derive(Clone, Copy)]
enum QuoteStyle {
    /// Those that need it, and those whose old cell or column is quoted.
    MatchExisting,
    /// Those that contain a quote, a separator or a line break.
    Csv,
    /// All of them.
    Always,
    /// None of them.
    Never,
}

/// Which cells to rewrite besides the changed ones, so that the table parses as expected.
#[derive(Clone, Copy, PartialEq)]
enum ExtraCells {
    Nothing,
    /// The rest of the row. Quotes that somebody typed there make the parser take all quotes in the
    /// row literally, including new ones.
    Row,
    /// Empty cells under a new column. Most tables do not need them.
    Column,
}

/// Returns the changed table, or `None` if no encoding reads back as expected.
pub fn write_change(task: &WriteTask<'_>) -> Option<Vec<u8>> {
    // How a row is parsed depends on all of its quotes, so each attempt is read back. Those that
    // rewrite the fewest cells come first.
    for extra_cells in [ExtraCells::Nothing, ExtraCells::Row, ExtraCells::Column] {
        for quotes in [
            QuoteStyle::MatchExisting,
            QuoteStyle::Csv,
            QuoteStyle::Always,
            QuoteStyle::Never,
        ] {
            let writer = Writer {
                task,
                quotes,
                extra_cells,
            };
            let new_bytes = writer.changed_file_bytes()?;
            if task.has_expected_content(&new_bytes) {
                return Some(new_bytes);
            }
        }
    }
    None
}

/// Returns whether a table looks typed by hand: it is tab-separated and has no quoted cells.
pub fn is_hand_typed(table: &Table) -> bool {
    let mut rows = table.rows.iter();
    table.separator == '\t'
        && rows.all(|row| {
            let cells = table.raw_cells_of_row_at(row.start);
            !cells.iter().any(|cell| is_quoted(table, cell))
        })
}

/// Returns whether a cell is enclosed in quotes that are not part of its text.
fn is_quoted(table: &Table, cell: &RawCell) -> bool {
    let file = &table.source.text;
    file[cell.range.clone()].trim_start().starts_with('"')
        && cell.text(file).len() < cell.range.len()
}

/// One attempt to write a change, with a fixed choice of encoding.
struct Writer<'t> {
    task: &'t WriteTask<'t>,
    quotes: QuoteStyle,
    extra_cells: ExtraCells,
}

impl Writer<'_> {
    fn changed_file_bytes(&self) -> Option<Vec<u8>> {
        match self.task.change {
            Change::MoveRow { row, to } => self.move_row(*row, *to),
            Change::RemoveRow { row } => Source::apply_edits(
                self.task.bytes,
                &[(self.row_range_with_line_ending(*row), "")],
            ),
            Change::SetCell { row, .. } => {
                self.apply_edits_and_update_columns(self.edits_for_changed_cell(*row), Some(*row))
            }
            Change::InsertRow { index: new_row, .. } => {
                self.apply_edits_and_update_columns(vec![self.edit_to_insert_row(*new_row)], None)
            }
            Change::UnhideRow { .. } | Change::RenameColumn { .. } => {
                self.apply_edits_and_update_columns(Vec::new(), None)
            }
        }
    }

    /// Returns the range of a row, without its line ending.
    fn row_range(&self, row: usize) -> Range<usize> {
        let start = self.task.table.rows[row].start;
        start..row_end_offset(&self.task.table.raw_cells_of_row_at(start))
    }

    /// Returns the range of a row with its line ending. If it is the last line and has none, the
    /// line ending before it is included instead.
    fn row_range_with_line_ending(&self, row: usize) -> Range<usize> {
        let range = self.row_range(row);
        if range.end < self.task.table.source.text.len() {
            range.start..range.end + 1
        } else {
            range.start.saturating_sub(1)..range.end
        }
    }

    /// Returns the file with `row` moved to index `to`. Blank lines stay among the other rows.
    fn move_row(&self, row: usize, to: usize) -> Option<Vec<u8>> {
        let moved = self.row_range(row);
        let other = self.row_range(to);

        // The moved row's line ending switches sides, because the last row may not have one.
        let segments = if row < to {
            let line_end = moved.end..moved.end + 1;
            [
                Segment::Original(0..moved.start),
                Segment::Original(line_end.end..other.end),
                Segment::Original(line_end),
                Segment::Original(moved),
                Segment::OriginalFrom(other.end),
            ]
        } else {
            let line_end = moved.start - 1..moved.start;
            [
                Segment::Original(0..other.start),
                Segment::Original(moved.clone()),
                Segment::Original(line_end.clone()),
                Segment::Original(other.start..line_end.start),
                Segment::OriginalFrom(moved.end),
            ]
        };
        Source::assemble(self.task.bytes, &segments)
    }

    /// Returns the edits that write the changed cell into `row`.
    fn edits_for_changed_cell(&self, row: usize) -> Vec<(Range<usize>, String)> {
        let WriteTask { table, .. } = self.task;
        let start = table.rows[row].start;
        let mut cells = self.task.changed_row_cells();

        if self.extra_cells == ExtraCells::Row {
            for (column_index, cell) in table.raw_cells_of_row_at(start).iter().enumerate() {
                if cells.iter().all(|changed| changed.0 != column_index) {
                    cells.push((column_index, cell.text(&table.source.text).to_string()));
                }
            }
            cells.sort();
        }
        self.edits_to_write_cells(start, &cells)
    }

    /// Applies `edits`, plus those that a new or renamed column needs in the header and in rows
    /// other than `edited_row`.
    fn apply_edits_and_update_columns(
        &self,
        mut edits: Vec<(Range<usize>, String)>,
        edited_row: Option<usize>,
    ) -> Option<Vec<u8>> {
        let WriteTask {
            table,
            before,
            after,
            ..
        } = self.task;
        edits.extend(
            self.edits_to_write_cells(table.header_start, &self.task.changed_header_cells()),
        );

        if self.extra_cells == ExtraCells::Column && after.columns.len() > before.columns.len() {
            let last = after.columns.len() - 1;
            for (index, other) in table.rows.iter().enumerate() {
                if Some(index) != edited_row && table.raw_cells_of_row_at(other.start).len() <= last
                {
                    edits.extend(self.edits_to_write_cells(other.start, &[(last, String::new())]));
                }
            }
        }

        edits.sort_by_key(|(range, _)| range.start);
        let edits: Vec<(Range<usize>, &str)> = edits
            .iter()
            .map(|(range, text)| (range.clone(), text.as_str()))
            .collect();
        Source::apply_edits(self.task.bytes, &edits)
    }

    /// Returns the edits that write `texts`, sorted by column, into the row or header at offset
    /// `row_start`.
    fn edits_to_write_cells(
        &self,
        row_start: usize,
        texts: &[(usize, String)],
    ) -> Vec<(Range<usize>, String)> {
        let WriteTask { table, .. } = self.task;
        let cells = table.raw_cells_of_row_at(row_start);

        let mut edits = Vec::new();
        let mut added = String::new();
        let mut n_cells = cells.len();
        for (column_index, text) in texts {
            let encoded = self.encode_cell(Some(row_start), *column_index, text);
            if let Some(cell) = cells.get(*column_index) {
                // A Markdown row ends with `|`, which leaves an empty last cell. Filling that cell
                // needs a new closing `|`.
                let file = &table.source.text;
                let is_after_last_pipe = table.separator == '|'
                    && column_index + 1 == cells.len()
                    && cells[0].is_blank(file)
                    && cell.is_blank(file);
                let closing_pipe = if is_after_last_pipe { "|" } else { "" };
                edits.push((cell.range.clone(), encoded + closing_pipe));
            } else {
                // The row ends before this column, so pad it with empty cells.
                for _ in n_cells..=*column_index {
                    added.push(table.separator);
                }
                added.push_str(&encoded);
                n_cells = column_index + 1;
            }
        }

        if !added.is_empty() {
            edits.push((row_end_offset(&cells)..row_end_offset(&cells), added));
        }
        edits
    }

    /// Returns the edit that inserts the new row at `row_index`.
    fn edit_to_insert_row(&self, row_index: usize) -> (Range<usize>, String) {
        let WriteTask { table, after, .. } = self.task;
        let texts = self.task.changed_row_cells();

        let n_cells = table.columns.len().max(after.columns.len());
        let mut cells = Vec::new();
        for column_index in 0..n_cells {
            let text = texts
                .iter()
                .find(|cell| cell.0 == column_index)
                .map_or("", |cell| &cell.1);
            // An unnamed column stays entirely empty, as do those outside the pipes of a Markdown
            // row.
            let is_named = after
                .columns
                .get(column_index)
                .is_some_and(|name| !name.is_empty());
            let encoded = if is_named {
                self.encode_cell(None, column_index, text)
            } else {
                String::new()
            };
            cells.push(encoded);
        }
        let row = cells.join(&table.separator.to_string());

        if let Some(next) = table.rows.get(row_index) {
            return (next.start..next.start, row + "\n");
        }
        // At the end, the line break goes first, because the last row may not have one.
        let last = match row_index.checked_sub(1) {
            Some(last) => self.row_range(last).end,
            None => row_end_offset(&table.raw_cells_of_row_at(table.header_start)),
        };
        (last..last, format!("\n{row}"))
    }

    /// Quotes and escapes `text` for a cell of the row at offset `row_start`, or of a new row.
    fn encode_cell(&self, row_start: Option<usize>, column_index: usize, text: &str) -> String {
        let has_quotes = match self.quotes {
            QuoteStyle::MatchExisting => {
                self.needs_quotes(text) || self.is_quoted_by_convention(row_start, column_index)
            }
            QuoteStyle::Csv => text.contains([self.task.table.separator, '\n', '"']),
            QuoteStyle::Always => true,
            QuoteStyle::Never => false,
        };

        if has_quotes {
            format!(
                "\"{}\"",
                apostrophe::escape_formula(text).replace('"', "\"\"")
            )
        } else if self.task.table.separator == '|' {
            // The leading space already keeps it from being a formula.
            format!(" {text} ")
        } else {
            apostrophe::escape_formula(text).into_owned()
        }
    }

    /// Returns whether other programs would misread `text` without quotes.
    ///
    /// In tab-separated tables, people type quotes as part of the text. A leading quote only does
    /// harm there if it is never closed, so that the cell swallows later rows, or if a formula
    /// follows it.
    fn needs_quotes(&self, text: &str) -> bool {
        let separator = self.task.table.separator;
        let is_misread = |rest: &str| {
            // `rest` lacks the leading quote, so an even count leaves that one unclosed.
            let is_open = rest.matches('"').count().is_multiple_of(2);
            separator != '\t' || is_open || apostrophe::escape_formula(rest) != rest
        };
        text.contains([separator, '\n']) || text.strip_prefix('"').is_some_and(is_misread)
    }

    /// Returns whether a cell is quoted although it need not be. If it is empty or needs its
    /// quotes, the first other cell in its column decides.
    fn is_quoted_by_convention(&self, row_start: Option<usize>, column_index: usize) -> bool {
        let WriteTask { table, .. } = self.task;
        let others = table.rows.iter().map(|row| row.start);

        for row_start in row_start.into_iter().chain(others) {
            let cells = table.raw_cells_of_row_at(row_start);
            let Some(cell) = cells.get(column_index) else {
                continue;
            };
            let text = cell.text(&table.source.text);
            if !text.is_empty() && !self.needs_quotes(text) {
                return is_quoted(table, cell);
            }
        }
        false
    }
}

/// Returns the offset at which a row ends.
fn row_end_offset(cells: &[RawCell]) -> usize {
    cells.last().map_or(0, |cell| cell.range.end)
}

#[cfg(test)]
mod tests {
    use crate::table_patch::tests::{
        COLUMNS, change_and_undo, insert_row_change, parse_content, random_below, random_text,
        rename_column_change, set_cell_change,
    };
    use crate::table_patch::{Change, apply_change};

    #[track_caller]
    fn assert_change(file: &str, change: &Change, expected: &str) {
        let changed = apply_change("slides.csv", file.as_bytes(), &COLUMNS, change);
        let changed = changed.map(|bytes| String::from_utf8(bytes).expect("it is text"));
        assert_eq!(changed.as_deref(), Ok(expected), "{file:?} {change:?}");
    }

    #[test]
    fn new_cells_follow_the_quoting_of_the_table() {
        let two = "title\tsubtitle\n\na\tb\n  \nc\td";
        for (file, text, expected) in [
            (two, "x \"y\"", "title\tsubtitle\n\na\tx \"y\"\n  \nc\td"),
            (two, "\"x\" y", "title\tsubtitle\n\na\t\"x\" y\n  \nc\td"),
            (two, "x\ny\tz", "title\tsubtitle\n\na\tx<br>y z\n  \nc\td"),
            (two, "\"x", "title\tsubtitle\n\na\t\"\"\"x\"\n  \nc\td"),
            (
                two,
                "\"=1\"+1",
                "title\tsubtitle\n\na\t\"\"\"=1\"\"+1\"\n  \nc\td",
            ),
            // A spreadsheet wrote this one.
            (
                "title\tsubtitle\na\t\"b\nc\"",
                "x\ny",
                "title\tsubtitle\na\t\"x\ny\"",
            ),
            ("title\tsubtitle\na\t\"b\nc\"", "x", "title\tsubtitle\na\tx"),
            ("title,subtitle\na,b", "x, y", "title,subtitle\na,\"x, y\""),
            (
                "title,subtitle\na,b",
                "\"x\" y",
                "title,subtitle\na,\"\"\"x\"\" y\"",
            ),
            ("title,subtitle\na,\"b\"", "x", "title,subtitle\na,\"x\""),
            ("title,subtitle\na,\"b, c\"", "x", "title,subtitle\na,x"),
            ("title;subtitle\na", "x", "title;subtitle\na;x"),
            ("title,subtitle\na,b", "=2*3", "title,subtitle\na,'=2*3"),
            ("title,subtitle\na,b", "'=' is", "title,subtitle\na,''=' is"),
            (
                "title,subtitle\na,b",
                "- a, b",
                "title,subtitle\na,\"'- a, b\"",
            ),
            (
                "| title | subtitle |\n|---|---|\n| a | b |",
                "x",
                "| title | subtitle |\n|---|---|\n| a | x |",
            ),
            // Somebody typed quotes here, so no other cell of this row can be quoted.
            (
                "title\tsubtitle\n\"a\" b\t\"c\nd\"\te\n",
                "x\ny",
                "title\tsubtitle\n\"a\" b\tx<br>y\nd\"\te\n",
            ),
        ] {
            assert_change(file, &set_cell_change(0, "subtitle", text), expected);
        }
    }

    #[test]
    fn a_column_that_the_table_lacks_is_added() {
        for (file, column, text, expected) in [
            (
                "title\tsubtitle\na\nb\tc\n",
                "notes",
                "x",
                "title\tsubtitle\tnotes\na\t\tx\nb\tc\n",
            ),
            (
                "title:string,subtitle\na,b",
                "hidden",
                "1",
                "title:string,subtitle,hidden:int\na,b,1",
            ),
            ("title,subtitle\na,b", "notes", "", "title,subtitle\na,b"),
            (
                "| title | subtitle |\n|---|---|\n| a | b |",
                "notes",
                "x",
                "| title | subtitle | notes |\n|---|---|\n| a | b | x |",
            ),
            // Without its last cell, this row would seem to have spaces instead of tabs.
            (
                "title\tsubtitle\na\tb\nc\td    e\n",
                "notes",
                "x",
                "title\tsubtitle\tnotes\na\tb\tx\nc\td    e\t\n",
            ),
        ] {
            assert_change(file, &set_cell_change(0, column, text), expected);
        }
    }

    #[test]
    fn rows_move_with_their_bytes() {
        let file = "title,subtitle\r\n\"a\",\"1\n2\"\r\n\r\nb,\r\nc";
        for (change, expected) in [
            (
                Change::MoveRow { row: 0, to: 2 },
                "title,subtitle\r\n\r\nb,\r\nc\r\n\"a\",\"1\n2\"",
            ),
            (
                Change::MoveRow { row: 2, to: 0 },
                "title,subtitle\r\nc\r\n\"a\",\"1\n2\"\r\n\r\nb,",
            ),
            (Change::MoveRow { row: 1, to: 1 }, file),
            (
                Change::RemoveRow { row: 0 },
                "title,subtitle\r\n\r\nb,\r\nc",
            ),
            (
                Change::RemoveRow { row: 2 },
                "title,subtitle\r\n\"a\",\"1\n2\"\r\n\r\nb,",
            ),
            (
                insert_row_change(1, &[("subtitle", "x"), ("notes", "y"), ("hidden", "")]),
                "title,subtitle,notes\r\n\"a\",\"1\n2\"\r\n\r\n\"\",x,y\r\nb,\r\nc",
            ),
            (
                insert_row_change(3, &[("title", "x")]),
                "title,subtitle\r\n\"a\",\"1\n2\"\r\n\r\nb,\r\nc\r\n\"x\",",
            ),
        ] {
            assert_change(file, &change, expected);
        }
    }

    #[test]
    fn a_column_gets_another_name_and_keeps_its_type() {
        let file = "Hidden : int\ttitle\tsubtitle\n1\ta\tb";
        let expected = "shown: int\ttitle\tsubtitle\n1\ta\tb";
        assert_change(file, &rename_column_change("hidden", "shown"), expected);
    }

    #[test]
    fn what_cannot_be_changed_says_what_to_do() {
        let file = "title\tsubtitle\thidden\na\tb\t1";
        for (change, expected) in [
            (set_cell_change(1, "title", "x"), "reload the page"),
            (Change::MoveRow { row: 0, to: 1 }, "reload the page"),
            (insert_row_change(2, &[("title", "x")]), "reload the page"),
            (insert_row_change(0, &[]), "a row cannot be empty"),
            (
                rename_column_change("hidden", "title"),
                "already a column `title`",
            ),
            (
                rename_column_change("title", "name"),
                "edit the file directly",
            ),
        ] {
            let error = apply_change("slides.tsv", file.as_bytes(), &COLUMNS, &change)
                .expect_err("it is wrong");
            assert!(error.contains(expected), "{error}");
        }

        let error = apply_change(
            "slides.tsv",
            b"",
            &COLUMNS,
            &set_cell_change(0, "title", "x"),
        )
        .expect_err("it is empty");
        assert!(error.contains("header"), "{error}");
    }

    #[test]
    fn undone_changes_lead_back_to_the_same_table() {
        let seed = &mut 1;
        for round in 0..300 {
            let (separator, line_end) = [("\t", "\r\n"), (",", "\n"), (";", "\n")][round % 3];
            // Typed quotes may be encoded differently after an undo, so only the content is
            // compared.
            let has_quotes = round % 2 == 0;
            let mut letters = vec!["a", "b c", "é", ",", ";"];
            letters.extend(["'", "=", "-"].into_iter().filter(|_| has_quotes));
            letters.extend(has_quotes.then_some("\""));
            letters.extend((separator != "\t").then_some("\n"));

            let mut file = ["title", "subtitle", "hidden", "notes"].join(separator);
            file += &format!("{line_end}a{}", separator.repeat(3));
            for _ in 0..random_below(seed, 4) {
                let cells = [0; 4].map(|_| {
                    let text = random_text(seed, &letters);
                    let is_quoted = separator != "\t"
                        && (text.contains(separator) || text.contains(['\n', '"']));
                    // A quote that stays open could join this row with a later one.
                    let is_open = text.starts_with('"') && text.matches('"').count() % 2 == 1;
                    if is_quoted || is_open {
                        format!("\"{}\"", text.replace('"', "\"\""))
                    } else {
                        text
                    }
                });
                if cells.iter().any(|cell| !cell.is_empty()) {
                    file += &format!("{line_end}{}", cells.join(separator));
                }
            }
            file += ["", line_end][random_below(seed, 2)];

            change_and_undo(
                seed,
                "a.csv",
                file.into_bytes(),
                &letters,
                |undone, before| {
                    let [undone, before] = [undone, before].map(String::from_utf8_lossy);
                    if has_quotes {
                        // A tab in a text may have become a space.
                        let [undone, before] = [undone, before].map(|table| {
                            format!("{:?}", parse_content("a.csv", table.as_bytes()))
                                .replace("\\t", " ")
                        });
                        assert_eq!(undone, before);
                    } else {
                        assert_eq!(undone, before);
                    }
                },
            );
        }
    }
}
