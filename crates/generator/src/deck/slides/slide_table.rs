//! Parses the table of slides, and joins the columns that make up a caption: its text, its points
//! and its image. An edited caption is split into those columns again.

use crate::deck::columns::SlideColumn;
use crate::deck::columns::uses::{ColumnUse, SlideSchema, describe_uses};
use crate::deck::image::{find_image_file, has_image_extension};
use crate::deck::markdown::br_tags_to_newlines;
use crate::diagnostic::{Diagnostic, Diagnostics, Source};
use crate::table::cells::RawCell;
use crate::table::header::bare_name;
use crate::table::tsv::{self, Table};
use std::collections::BTreeMap;
use std::sync::Arc;

const PARAGRAPH_BREAK: &str = "\n\n";

/// A table whose column `subtitle` has the whole caption of each row.
pub struct JoinedTable {
    /// The rows.
    pub table: Table,
    /// The use of each column of the header. Empty if that has an error.
    uses: Vec<ColumnUse>,
}

impl JoinedTable {
    /// Parses the table of the deck that has these files.
    pub fn parse(
        source: &Arc<Source>,
        files: &BTreeMap<String, Vec<u8>>,
        diagnostics: &mut Diagnostics,
    ) -> JoinedTable {
        let schema = SlideSchema::for_deck(files);
        let table = tsv::parse(source, &schema, diagnostics);
        let uses = if table.found.is_empty() {
            Vec::new()
        } else {
            schema.assign_uses(&table.found).unwrap_or_default()
        };

        let mut joined = JoinedTable { table, uses };
        if joined.has_caption_in_parts() {
            for row in 0..joined.table.rows.len() {
                joined.join_caption(row, files, diagnostics);
            }
        }
        joined
    }

    /// Whether the rows are flash cards, whose captions appear after a pause.
    pub fn has_answers(&self) -> bool {
        self.uses.contains(&ColumnUse::Answer)
    }

    /// Says how the columns are read, unless they have our own names.
    pub fn describe_columns(&self) -> Option<String> {
        if self.uses.is_empty() {
            return None;
        }
        describe_uses(&self.table.found, &self.uses)
    }

    /// Returns the cells, by the names of their columns, that give a row this caption. A new row
    /// has no index yet.
    pub fn split_caption(
        &self,
        row: Option<usize>,
        caption: &str,
        files: &BTreeMap<String, Vec<u8>>,
    ) -> Vec<(String, String)> {
        let own_name = SlideColumn::Subtitle.name();
        if !self.has_caption_in_parts() {
            return vec![(own_name.to_string(), caption.to_string())];
        }

        // A cell that the slide does not show, such as an idea for an image, must not be replaced.
        let mut positions = self.caption_positions();
        if let Some(row) = row.and_then(|row| self.table.rows.get(row)) {
            let cells = self.table.raw_cells_of_row_at(row.start);
            positions.retain(|position| {
                let cell = cells
                    .get(*position)
                    .filter(|cell| !cell.is_blank(&self.table.source.text));
                cell.is_none_or(|cell| self.is_shown(*position, cell, files, &mut Vec::new()))
            });
        }

        let mut names = Vec::new();
        let mut uses = Vec::new();
        for position in positions {
            names.push(bare_name(&self.table.columns[position]));
            uses.push(self.uses[position]);
        }
        if !uses.iter().any(|column_use| column_use.is_text()) {
            names.insert(0, own_name.to_string());
            uses.insert(0, ColumnUse::Own(SlideColumn::Subtitle));
        }
        names
            .into_iter()
            .zip(split_into_parts(caption, &uses))
            .collect()
    }

    fn has_caption_in_parts(&self) -> bool {
        match self.caption_positions()[..] {
            [] => false,
            [only] => !self.uses[only].is_text(),
            _ => true,
        }
    }

    /// Returns the positions of the caption's columns, in the order in which it shows them.
    fn caption_positions(&self) -> Vec<usize> {
        let mut positions: Vec<usize> = (0..self.uses.len()).collect();
        positions.retain(|position| self.uses[*position].is_in_caption());
        positions.sort_by_key(|position| self.uses[*position]);
        positions
    }

    fn join_caption(
        &mut self,
        row: usize,
        files: &BTreeMap<String, Vec<u8>>,
        diagnostics: &mut Diagnostics,
    ) {
        let row_start = self.table.rows[row].start;
        let cells = self.table.raw_cells_of_row_at(row_start);
        let mut shown = Vec::new();
        for position in self.caption_positions() {
            if let Some(cell) = cells.get(position)
                && self.is_shown(position, cell, files, diagnostics)
            {
                shown.push((self.uses[position], cell));
            }
        }

        let start = shown.iter().map(|(_, cell)| cell.range.start).min();
        let end = shown.iter().map(|(_, cell)| cell.range.end).max();
        let range = start.unwrap_or(row_start)..end.unwrap_or(row_start);

        let source_text = &self.table.source.text;
        let caption = join_parts(
            shown
                .iter()
                .map(|(column_use, cell)| (*column_use, cell.text(source_text))),
        );
        self.table.rows[row].replace_cell(
            SlideColumn::Subtitle as usize,
            RawCell::with_text(range, caption),
        );
    }

    /// Whether a cell adds something to the caption. Warns if its author may wrongly expect that.
    fn is_shown(
        &self,
        position: usize,
        cell: &RawCell,
        files: &BTreeMap<String, Vec<u8>>,
        diagnostics: &mut Diagnostics,
    ) -> bool {
        let text = cell.text(&self.table.source.text).trim();
        let span = self.table.source.span(cell.range.clone());
        let is_image = self.uses[position] == ColumnUse::Image;
        if text.is_empty() || is_image && !has_image_extension(text) {
            return false;
        }

        if span.cell().is_some_and(|cell| cell.is_column_hidden) {
            let message = "this column is hidden in the spreadsheet, so its text is not shown";
            let help = "unhide the column in the spreadsheet, or remove it";
            let warning =
                Diagnostic::warning(self.table.found[position].span.clone(), message).help(help);
            if !diagnostics
                .iter()
                .any(|earlier| earlier.place.range == warning.place.range)
            {
                diagnostics.push(warning);
            }
            return false;
        }

        // A table often travels without its images.
        if is_image && let Err((message, help)) = find_image_file(text, files) {
            diagnostics.push(
                Diagnostic::warning(span, message)
                    .label("left out")
                    .help(help),
            );
            return false;
        }

        // The parser has only reported what is lost in the columns that it knows.
        let note = span.cell().and_then(|cell| cell.note.as_ref());
        if let Some(note) = note
            && self.table.layout[position].is_none()
        {
            diagnostics
                .push(Diagnostic::warning(span.clone(), &note.message).help(note.help.as_str()));
        }
        true
    }
}

/// Returns the Markdown for these cells.
fn join_parts<'a>(parts: impl Iterator<Item = (ColumnUse, &'a str)>) -> String {
    let mut caption = String::new();
    let mut follows_point = false;
    for (column_use, text) in parts.filter(|(_, text)| !text.trim().is_empty()) {
        let is_point = column_use == ColumnUse::Point;
        if !caption.is_empty() {
            caption += if is_point && follows_point {
                "\n"
            } else {
                PARAGRAPH_BREAK
            };
        }
        follows_point = is_point;

        let text = br_tags_to_newlines(text);
        caption += &match column_use {
            ColumnUse::Point => {
                let words = text
                    .trim()
                    .trim_start_matches("- ")
                    .trim_start_matches("• ");
                format!("- {}", words.replace('\n', "\n  "))
            }
            ColumnUse::Image => image_markdown(text.trim()),
            _ => text,
        };
    }
    caption
}

/// The table has no description of an image, so the words of its file name have to do.
fn image_markdown(path: &str) -> String {
    let path = path.replace('\\', "/");
    let file = path.rsplit('/').next().unwrap_or_default();
    let stem = file.rsplit_once('.').map_or(file, |(stem, _)| stem);
    let description = stem.replace(|letter: char| !letter.is_alphanumeric(), " ");
    format!("![{}](<{path}>)", description.trim())
}

/// Returns the path in a paragraph that is exactly as [`image_markdown`] writes it.
fn parse_image_markdown(paragraph: &str) -> Option<&str> {
    let path = paragraph.strip_suffix(">)")?.rsplit("](<").next()?;
    (image_markdown(path) == paragraph).then_some(path)
}

/// Returns a cell for each of `uses`, of which the first is a text. Whatever does not fit the other
/// columns goes there, so that [`join_parts`] gives the same caption again.
fn split_into_parts(caption: &str, uses: &[ColumnUse]) -> Vec<String> {
    let mut cells = vec![String::new(); uses.len()];
    let mut paragraphs: Vec<&str> = caption.split(PARAGRAPH_BREAK).collect();
    let first_point = uses
        .iter()
        .position(|column_use| *column_use == ColumnUse::Point);
    let n_points = uses
        .iter()
        .filter(|column_use| **column_use == ColumnUse::Point)
        .count();

    // From the end, each column takes the last paragraph if that has its form.
    for index in (1..uses.len()).rev() {
        let Some(last) = paragraphs.last() else { break };
        let parts: Option<Vec<&str>> = match uses[index] {
            ColumnUse::Image => parse_image_markdown(last).map(|path| vec![path]),
            ColumnUse::Point if first_point == Some(index) && last.lines().count() <= n_points => {
                last.lines().map(|line| line.strip_prefix("- ")).collect()
            }
            column_use => (column_use.is_text() && paragraphs.len() > 1).then(|| vec![*last]),
        };
        if let Some(parts) = parts {
            for (cell, part) in cells[index..].iter_mut().zip(parts) {
                *cell = part.to_string();
            }
            paragraphs.pop();
        }
    }
    cells[0] = paragraphs.join(PARAGRAPH_BREAK);

    // If splitting would change the caption, all of it goes into the text column.
    if join_parts(uses.iter().copied().zip(cells.iter().map(String::as_str))) != caption {
        cells.fill(String::new());
        cells[0] = caption.to_string();
    }
    cells
}

#[cfg(test)]
mod tests {
    use super::ColumnUse::{Answer, Image, Point};
    use super::split_into_parts;

    #[test]
    fn an_edited_caption_returns_to_its_columns_as_far_as_it_fits() {
        for (caption, expected) in [
            ("A\n\n- b\n- c\n\n![d](<d.png>)", ["A", "b", "c", "d.png"]),
            ("- b", ["", "b", "", ""]),
            (
                "- a\n- b\n- c\n\n![d](<d.png>)",
                ["- a\n- b\n- c", "", "", "d.png"],
            ),
            ("- a\n\nB", ["- a\n\nB", "", "", ""]),
            ("- a\n- ", ["- a\n- ", "", "", ""]),
        ] {
            assert_eq!(
                split_into_parts(caption, &[Answer, Point, Point, Image]),
                expected
            );
        }
    }
}
