//! Applies a change to a text table, whose cells are separated by tabs, commas, semicolons or `|`.

use super::{Change, Task};
use crate::apostrophe;
use crate::cells::WrittenCell;
use crate::tsv::Table;
use diagnostic::{Part, Source};
use std::ops::Range;

/// Which new cells are quoted, in order of preference.
#[derive(Clone, Copy)]
enum Quotes {
    /// Those that need it, and those whose old cell or column is quoted.
    Usual,
    /// Those that contain a quote, a separator or a line break.
    Needed,
    /// All of them.
    Always,
    /// None of them.
    Never,
}

/// Which cells to rewrite besides the changed ones, so that the table parses as expected.
#[derive(Clone, Copy, PartialEq)]
enum More {
    Nothing,
    /// The rest of the row. Quotes that somebody typed there make the parser take all quotes in the
    /// row literally, including new ones.
    Row,
    /// Empty cells under a new column. Most tables do not need them.
    Column,
}

/// Returns the changed table, or `None` if no encoding reads back as expected.
pub fn written(task: &Task<'_>) -> Option<Vec<u8>> {
    for extra_cells in [More::Nothing, More::Row, More::Column] {
        for quotes in [Quotes::Usual, Quotes::Needed, Quotes::Always, Quotes::Never] {
            let writer = Writer {
                task,
                quotes,
                more: extra_cells,
            };
            let new_bytes = writer.written()?;
            if task.is_done(&new_bytes) {
                return Some(new_bytes);
            }
        }
    }
    None
}

/// Returns whether a table looks typed by hand: it is tab-separated and has no quoted cells.
pub fn is_typed(table: &Table) -> bool {
    let mut rows = table.rows.iter();
    table.separator == '\t'
        && rows.all(|row| {
            let cells = table.written(row.start);
            !cells.iter().any(|cell| is_quoted(table, cell))
        })
}

/// Returns whether a cell is enclosed in quotes that are not part of its text.
fn is_quoted(table: &Table, cell: &WrittenCell) -> bool {
    let file = &table.source.text;
    file[cell.range.clone()].starts_with('"') && cell.text(file).len() < cell.range.len()
}

/// One attempt to write a change, with a fixed choice of encoding.
struct Writer<'t> {
    task: &'t Task<'t>,
    quotes: Quotes,
    more: More,
}

impl Writer<'_> {
    fn written(&self) -> Option<Vec<u8>> {
        match self.task.change {
            Change::Move { row, to } => self.moved(*row, *to),
            Change::Remove { row } => Source::replaced(self.task.bytes, &[(self.line(*row), "")]),
            Change::Cell { row, .. } => self.edited(self.changed(*row), Some(*row)),
            Change::Insert { at: new_row, .. } => self.edited(vec![self.inserted(*new_row)], None),
            Change::Unhide { .. } | Change::Rename { .. } => self.edited(Vec::new(), None),
        }
    }

    /// Returns the range of a row, without its line ending.
    fn range(&self, row: usize) -> Range<usize> {
        let start = self.task.table.rows[row].start;
        start..end(&self.task.table.written(start))
    }

    /// Returns the range of a row with its line ending. If it is the last line and has none, the
    /// line ending before it is included instead.
    fn line(&self, row: usize) -> Range<usize> {
        let range = self.range(row);
        if range.end < self.task.table.source.text.len() {
            range.start..range.end + 1
        } else {
            range.start.saturating_sub(1)..range.end
        }
    }

    /// Returns the file with `row` moved to index `to`. Blank lines stay among the other rows.
    fn moved(&self, row: usize, to: usize) -> Option<Vec<u8>> {
        let moved = self.range(row);
        let other = self.range(to);

        // The moved row's line ending switches sides, because the last row may not have one.
        let segments = if row < to {
            let line_end = moved.end..moved.end + 1;
            [
                Part::Old(0..moved.start),
                Part::Old(line_end.end..other.end),
                Part::Old(line_end),
                Part::Old(moved),
                Part::Rest(other.end),
            ]
        } else {
            let line_end = moved.start - 1..moved.start;
            [
                Part::Old(0..other.start),
                Part::Old(moved.clone()),
                Part::Old(line_end.clone()),
                Part::Old(other.start..line_end.start),
                Part::Rest(moved.end),
            ]
        };
        Source::composed(self.task.bytes, &segments)
    }

    /// Returns the edits that write the changed cell into `row`.
    fn changed(&self, row: usize) -> Vec<(Range<usize>, String)> {
        let Task { table, .. } = self.task;
        let start = table.rows[row].start;
        let mut cells = self.task.cells();

        if self.more == More::Row {
            for (column_index, cell) in table.written(start).iter().enumerate() {
                if cells.iter().all(|changed| changed.0 != column_index) {
                    cells.push((column_index, cell.text(&table.source.text).to_string()));
                }
            }
            cells.sort();
        }
        self.edits(start, &cells)
    }

    /// Applies `edits`, plus those that a new or renamed column needs in the header and in rows
    /// other than `edited_row`.
    fn edited(
        &self,
        mut edits: Vec<(Range<usize>, String)>,
        edited_row: Option<usize>,
    ) -> Option<Vec<u8>> {
        let Task {
            table,
            before,
            after,
            ..
        } = self.task;
        edits.extend(self.edits(table.start, &self.task.header()));

        if self.more == More::Column && after.columns.len() > before.columns.len() {
            let last = after.columns.len() - 1;
            for (index, other) in table.rows.iter().enumerate() {
                if Some(index) != edited_row && table.written(other.start).len() <= last {
                    edits.extend(self.edits(other.start, &[(last, String::new())]));
                }
            }
        }

        edits.sort_by_key(|(range, _)| range.start);
        let edits: Vec<(Range<usize>, &str)> = edits
            .iter()
            .map(|(range, text)| (range.clone(), text.as_str()))
            .collect();
        Source::replaced(self.task.bytes, &edits)
    }

    /// Returns the edits that write `texts`, sorted by column, into the row or header at offset
    /// `row_start`.
    fn edits(&self, row_start: usize, texts: &[(usize, String)]) -> Vec<(Range<usize>, String)> {
        let Task { table, .. } = self.task;
        let cells = table.written(row_start);

        let mut edits = Vec::new();
        let mut added = String::new();
        let mut n_cells = cells.len();
        for (column_index, text) in texts {
            let encoded = self.cell(Some(row_start), *column_index, text);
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
                for _ in n_cells..=*column_index {
                    added.push(table.separator);
                }
                added.push_str(&encoded);
                n_cells = column_index + 1;
            }
        }

        if !added.is_empty() {
            edits.push((end(&cells)..end(&cells), added));
        }
        edits
    }

    /// Returns the edit that inserts the new row at `row_index`.
    fn inserted(&self, row_index: usize) -> (Range<usize>, String) {
        let Task { table, after, .. } = self.task;
        let texts = self.task.cells();

        let n_cells = table.columns.len().max(after.columns.len());
        let mut cells = Vec::new();
        for column_index in 0..n_cells {
            let text = texts
                .iter()
                .find(|cell| cell.0 == column_index)
                .map_or("", |cell| &cell.1);
            let is_named = after
                .columns
                .get(column_index)
                .is_some_and(|name| !name.is_empty());
            let encoded = if is_named {
                self.cell(None, column_index, text)
            } else {
                String::new()
            };
            cells.push(encoded);
        }
        let row = cells.join(&table.separator.to_string());

        if let Some(next) = table.rows.get(row_index) {
            return (next.start..next.start, row + "\n");
        }
        let last = match row_index.checked_sub(1) {
            Some(last) => self.range(last).end,
            None => end(&table.written(table.start)),
        };
        (last..last, format!("\n{row}"))
    }

    /// Quotes and escapes `text` for a cell of the row at offset `row_start`, or of a new row.
    fn cell(&self, row_start: Option<usize>, column_index: usize, text: &str) -> String {
        let has_quotes = match self.quotes {
            Quotes::Usual => {
                self.needs_quotes(text) || self.is_usually_quoted(row_start, column_index)
            }
            Quotes::Needed => text.contains([self.task.table.separator, '\n', '"']),
            Quotes::Always => true,
            Quotes::Never => false,
        };

        if has_quotes {
            format!("\"{}\"", apostrophe::protect(text).replace('"', "\"\""))
        } else if self.task.table.separator == '|' {
            // The leading space already keeps it from being a formula.
            format!(" {text} ")
        } else {
            apostrophe::protect(text).into_owned()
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
            let is_open = rest.matches('"').count().is_multiple_of(2);
            separator != '\t' || is_open || apostrophe::protect(rest) != rest
        };
        text.contains([separator, '\n']) || text.strip_prefix('"').is_some_and(is_misread)
    }

    /// Returns whether a cell is quoted although it need not be. If it is empty or needs its
    /// quotes, the first other cell in its column decides.
    fn is_usually_quoted(&self, start: Option<usize>, column_index: usize) -> bool {
        let Task { table, .. } = self.task;
        let others = table.rows.iter().map(|row| row.start);

        for start in start.into_iter().chain(others) {
            let cells = table.written(start);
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
fn end(cells: &[WrittenCell]) -> usize {
    cells.last().map_or(0, |cell| cell.range.end)
}

#[cfg(test)]
mod tests {
    use crate::change::tests::{
        COLUMNS, cell, change_and_undo, content, insert, next, random_text, rename,
    };
    use crate::change::{Change, changed};

    #[track_caller]
    fn check(file: &str, change: &Change, expected: &str) {
        let changed = changed("slides.csv", file.as_bytes(), &COLUMNS, change);
        let changed = changed.map(|bytes| String::from_utf8(bytes).expect("it is text"));
        assert_eq!(changed.as_deref(), Ok(expected), "{file:?} {change:?}");
    }

    #[test]
    fn a_text_is_written_as_the_table_has_its_others() {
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
            check(file, &cell(0, "subtitle", text), expected);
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
            check(file, &cell(0, column, text), expected);
        }
    }

    #[test]
    fn rows_move_with_their_bytes() {
        let file = "title,subtitle\r\n\"a\",\"1\n2\"\r\n\r\nb,\r\nc";
        for (change, expected) in [
            (
                Change::Move { row: 0, to: 2 },
                "title,subtitle\r\n\r\nb,\r\nc\r\n\"a\",\"1\n2\"",
            ),
            (
                Change::Move { row: 2, to: 0 },
                "title,subtitle\r\nc\r\n\"a\",\"1\n2\"\r\n\r\nb,",
            ),
            (Change::Move { row: 1, to: 1 }, file),
            (Change::Remove { row: 0 }, "title,subtitle\r\n\r\nb,\r\nc"),
            (
                Change::Remove { row: 2 },
                "title,subtitle\r\n\"a\",\"1\n2\"\r\n\r\nb,",
            ),
            (
                insert(1, &[("subtitle", "x"), ("notes", "y"), ("hidden", "")]),
                "title,subtitle,notes\r\n\"a\",\"1\n2\"\r\n\r\n\"\",x,y\r\nb,\r\nc",
            ),
            (
                insert(3, &[("title", "x")]),
                "title,subtitle\r\n\"a\",\"1\n2\"\r\n\r\nb,\r\nc\r\n\"x\",",
            ),
        ] {
            check(file, &change, expected);
        }
    }

    #[test]
    fn a_column_gets_another_name_and_keeps_its_type() {
        let file = "Hidden : int\ttitle\tsubtitle\n1\ta\tb";
        let expected = "shown: int\ttitle\tsubtitle\n1\ta\tb";
        check(file, &rename("hidden", "shown"), expected);
    }

    #[test]
    fn what_cannot_be_changed_says_what_to_do() {
        let file = "title\tsubtitle\thidden\na\tb\t1";
        for (change, expected) in [
            (cell(1, "title", "x"), "reload the page"),
            (Change::Move { row: 0, to: 1 }, "reload the page"),
            (insert(2, &[("title", "x")]), "reload the page"),
            (insert(0, &[]), "a row without any text"),
            (rename("hidden", "title"), "already a column `title`"),
            (rename("title", "name"), "make it in the table itself"),
        ] {
            let error =
                changed("slides.tsv", file.as_bytes(), &COLUMNS, &change).expect_err("it is wrong");
            assert!(error.contains(expected), "{error}");
        }

        let error =
            changed("slides.tsv", b"", &COLUMNS, &cell(0, "title", "x")).expect_err("it is empty");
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
            for _ in 0..next(seed, 4) {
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
            file += ["", line_end][next(seed, 2)];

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
                            format!("{:?}", content("a.csv", table.as_bytes())).replace("\\t", " ")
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
