//! Reads and writes a table as plain rows of text, for tables that many people have filled in.
//!
//! Unlike in [`crate::tsv`], no row is an error, so that a bad one cannot stop the others.

use crate::apostrophe::escape_formula;
use crate::cells::{self, RawCell};
use crate::header::{self, Column};
use diagnostic::{Diagnostic, Diagnostics, Source};
use std::sync::Arc;

/// The most characters that a cell of a spreadsheet can hold.
const CELL_CHARS_MAX: usize = 32_000;

/// A table.
#[derive(Debug)]
pub struct Rows {
    /// The header, and then each row that is not blank. They may differ in length.
    pub cells: Vec<Vec<String>>,
    /// The separator between cells; a comma if the table is from a spreadsheet.
    pub separator: char,
}

impl Rows {
    /// Reads a table, and returns it with the positions of the columns with these names. If the
    /// header lacks one of them, adds an error to `diagnostics` and returns `None`.
    pub fn parse<const N: usize>(
        source: &Arc<Source>,
        names: [&'static str; N],
        diagnostics: &mut Diagnostics,
    ) -> Option<(Rows, [usize; N])> {
        let columns = names.map(|name| Column {
            name,
            kind: "string",
            optional: false,
        });
        let is_sheet = !source.cells.is_empty();
        let (separator, start) = match is_sheet {
            true => (',', header::find_header_in_sheet(source, &columns)),
            false => header::detect_separator_and_start(&source.text, &columns),
        };

        let (mut rows, mut offset) = (Vec::new(), start);
        while offset < source.text.len() {
            let row = match is_sheet {
                true => cells::split_sheet_row(source, offset),
                false => cells::split_row(&source.text, offset, separator),
            };
            // A row with too many cells ends before its line does.
            let end = row.last().map_or(offset, |it| it.range.end);
            let rest = source.text.get(end..).unwrap_or_default();
            offset = end + rest.find('\n').unwrap_or(rest.len()) + 1;
            if !row.iter().all(|it| it.is_blank(&source.text)) {
                let to_text = |cell: &RawCell| cell.text(&source.text).trim().to_string();
                rows.push(row.iter().map(to_text).collect::<Vec<_>>());
            }
        }

        let header = rows.first().map_or(&[][..], Vec::as_slice);
        let positions = names.map(|name| header.iter().position(|it| it.to_lowercase() == name));
        if positions.contains(&None) {
            let names = names.map(|it| format!("`{it}`")).join(" and ");
            let message = format!("this table needs the columns {names}");
            let span = source.span(start.min(source.text.len())..start.min(source.text.len()));
            let help = "write these names in its first row, or name your columns as in \
                        `--id \"ID number\" --link \"Online text\"`";
            diagnostics.push(Diagnostic::error(span, message).help(help));
            return None;
        }
        let cells = rows;
        Some((
            Rows { cells, separator },
            positions.map(Option::unwrap_or_default),
        ))
    }

    /// Writes the table so that a spreadsheet reads it as UTF-8, and no cell as a formula.
    pub fn to_bytes(&self) -> Vec<u8> {
        let mut writer = csv::WriterBuilder::new()
            .delimiter(u8::try_from(self.separator).expect("separators are ASCII"))
            .terminator(csv::Terminator::CRLF)
            .flexible(true)
            .from_writer("\u{FEFF}".as_bytes().to_vec());
        for row in &self.cells {
            let texts = row.iter().map(|cell| {
                let letters = cell
                    .chars()
                    .map(|it| if it.is_control() { ' ' } else { it });
                let text: String = letters.take(CELL_CHARS_MAX).collect();
                escape_formula(text.trim()).into_owned()
            });
            (writer.write_record(texts)).expect("writing to memory cannot fail");
        }
        writer.into_inner().expect("writing to memory cannot fail")
    }
}
