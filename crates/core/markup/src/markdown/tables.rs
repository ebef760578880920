//! Follows the lines of a table, so that it has the cells and the rows that its author sees.
//!
//! In Markdown, a bar ends a cell even within code, and any line right below a table is a row.

use crate::markdown::markers::BAR;
use crate::markdown::pasted::has_only_rule_signs;
use pulldown_cmark::{Event, Options, Parser};
use std::borrow::Cow;

/// What may stand before a row in a quotation or a list.
const PREFIX_SIGNS: [char; 2] = ['>', ' '];

/// Tracks, line by line, whether a text is inside a table.
#[derive(Default)]
pub(crate) struct TableTracker {
    /// The number of columns of the table that is open.
    n_columns: Option<usize>,
}

impl TableTracker {
    /// Advances past `line`. Returns the empty line that has to come before it, if it follows a
    /// table without being a row, and the line itself, with the same length in bytes.
    pub fn scan_line<'l>(&mut self, line: &'l str, next: &str) -> (String, Cow<'l, str>) {
        let (row, rule) = (strip_prefix(line), strip_prefix(next));
        if count_bars(row) == 0 {
            let is_below = self.n_columns.take().is_some() && !row.is_empty();
            let prefix = &line[..line.len() - line.trim_start_matches(PREFIX_SIGNS).len()];
            let gap = is_below.then(|| format!("{prefix}\n"));
            return (gap.unwrap_or_default(), line.into());
        }

        if self.n_columns.is_none() && rule.contains('|') && rule.contains('-') {
            self.n_columns = has_only_rule_signs(rule).then(|| count_cells(rule));
        }
        match self.n_columns {
            Some(n_columns) if count_cells(row) > n_columns => {
                (String::new(), protect_bars(line).into())
            }
            _ => (String::new(), line.into()),
        }
    }
}

fn strip_prefix(line: &str) -> &str {
    line.trim_start_matches(PREFIX_SIGNS).trim_end()
}

fn count_bars(row: &str) -> usize {
    row.matches('|').count() - row.matches("\\|").count()
}

fn count_cells(row: &str) -> usize {
    let row = row.strip_prefix('|').unwrap_or(row);
    count_bars(row.strip_suffix('|').unwrap_or(row)) + 1
}

/// Replaces the bars within code and formulas with a marker.
fn protect_bars(line: &str) -> String {
    let mut protected = line.to_string();
    let indentation = line.len() - line.trim_start().len();
    let events = Parser::new_ext(&line[indentation..], Options::ENABLE_MATH).into_offset_iter();
    for (event, range) in events {
        let range = indentation + range.start..indentation + range.end;
        // No formula ends before a digit, as in `|$5|$6|`.
        let is_price = line[range.end..].starts_with(char::is_numeric);
        if matches!(event, Event::Code(_)) || (matches!(event, Event::InlineMath(_)) && !is_price) {
            let parts = line[range.clone()].split("\\|");
            let parts = parts.map(|part| part.replace('|', &BAR.to_string()));
            protected.replace_range(range, &Vec::from_iter(parts).join("\\|"));
        }
    }
    protected
}
