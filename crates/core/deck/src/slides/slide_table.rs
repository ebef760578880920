//! Parses the table of slides, and joins the columns that make up a caption: its text, its points
//! and its image. An edited caption is split into those columns again.
//!
//! On a flash card, choices, `question details` and a column of images are its front. A pause
//! follows them.

use crate::columns::SlideColumn;
use crate::columns::advice::is_like_answer;
use crate::columns::assign::describe_uses;
use crate::columns::names::{Meaning, choice_label, meaning_of};
use crate::columns::uses::{ColumnUse, SlideSchema};
use crate::slides::hiding_columns::report_hiding_columns;
use crate::slides::unreadable_cells::report_unreadable_cells;
use diagnostic::{Diagnostic, Diagnostics, Source};
use markup::image::{find_image_file, has_image_extension};
use markup::markdown::br_tags_to_newlines;
use pulldown_cmark::{Event, Options, Parser, Tag};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use table::cells::RawCell;
use table::header::bare_name;
use table::schema::FoundColumn;
use table::tsv::{self, Table};

const PARAGRAPH_BREAK: &str = "\n\n";
/// What separates the front of a flash card from its back.
pub(super) const PAUSE: &str = "\n\n. . .\n\n";
/// The pasted bullets and dashes, and the start of a LaTeX command.
const MARKED_LINE_STARTS: &str = "•◦▪▫‣⁃●○■□➢·\u{f0b7}\u{f0a7}\u{f0d8}–—\\";
/// The warning about a part of the caption that a spreadsheet hides.
const HIDDEN_COLUMN: &str = "this column is hidden in the spreadsheet, so its text is not shown";

/// A table whose column `subtitle` has the whole caption of each row.
pub struct JoinedTable {
    /// The rows.
    pub table: Table,
    /// The use of each column of the header. Empty if that has an error.
    uses: Vec<ColumnUse>,
    /// The columns of the caption, in the order in which it shows them.
    parts: Vec<CaptionPart>,
    /// The indexes of the rows whose caption begins with the front of a flash card.
    rows_with_front: BTreeSet<usize>,
    /// The errors and warnings from parsing it.
    diagnostics: Diagnostics,
}

/// A column that is a part of the caption.
struct CaptionPart {
    position: usize,
    column_use: ColumnUse,
    /// Whether it appears with the question of a flash card.
    is_on_front: bool,
    /// What precedes a choice, such as `B: `, because the answer may be just that letter.
    label: Option<String>,
}

impl CaptionPart {
    /// Returns its use, with a list counted as any other text.
    fn plain_use(&self) -> ColumnUse {
        match self.column_use {
            ColumnUse::List => ColumnUse::Own(SlideColumn::Subtitle),
            other => other,
        }
    }
}

impl JoinedTable {
    /// Parses the table of the deck that has these files. The table keeps its errors and warnings
    /// for `report`, because it has several users, and only one of them should report them.
    pub fn parse(source: &Arc<Source>, files: &BTreeMap<String, Vec<u8>>) -> JoinedTable {
        let mut diagnostics = Diagnostics::new();
        let schema = SlideSchema::for_deck(files);
        let table = tsv::parse(source, &schema, &mut diagnostics);
        let uses = if table.found.is_empty() {
            Vec::new()
        } else {
            schema.assign_uses(&table.found).unwrap_or_default()
        };

        report_hiding_columns(&table, &schema, &uses, &mut diagnostics);
        report_unreadable_cells(&table, &uses, &mut diagnostics);

        let mut joined = JoinedTable {
            parts: list_caption_parts(&table, &uses),
            rows_with_front: BTreeSet::new(),
            diagnostics: Diagnostics::new(),
            table,
            uses,
        };
        if joined.has_caption_in_parts() {
            for row in 0..joined.table.rows.len() {
                joined.join_caption(row, files, &mut diagnostics);
            }
        }
        joined.diagnostics = diagnostics;
        joined
    }

    /// Adds the errors and warnings from parsing the table to `diagnostics`.
    pub(crate) fn report(&self, diagnostics: &mut Diagnostics) {
        for diagnostic in &self.diagnostics {
            // A hidden column gets no warning if there is a message about its header already.
            if diagnostic.message != HIDDEN_COLUMN || !is_range_reported(diagnostic, diagnostics) {
                diagnostics.push(diagnostic.clone());
            }
        }
    }

    /// Whether the rows are flash cards, whose captions appear after a pause.
    pub(crate) fn has_answers(&self) -> bool {
        self.uses.contains(&ColumnUse::Answer)
    }

    /// Whether the caption of a flash card has a front, and so its own pause before any answer.
    pub(crate) fn has_front(&self, row: usize) -> bool {
        self.rows_with_front.contains(&row)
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
        let mut parts: Vec<&CaptionPart> = self.parts.iter().collect();
        if let Some(row) = row.and_then(|row| self.table.rows.get(row)) {
            let cells = self.table.raw_cells_of_row_at(row.start);
            parts.retain(|CaptionPart { position, .. }| {
                let cell = cells
                    .get(*position)
                    .filter(|cell| !cell.is_blank(&self.table.source.text));
                cell.is_none_or(|cell| self.is_shown(*position, cell, files, &mut Vec::new()))
            });
        }

        let (front, back) = parts.split_at(parts.partition_point(|part| part.is_on_front));
        let mut cells = Vec::new();
        let mut rest = caption.to_string();
        if !front.is_empty() {
            let (question, answer) = match caption.split_once(PAUSE.trim_end()) {
                Some(sides) => sides,
                None if row.is_some_and(|row| self.has_front(row)) => (caption, ""),
                None => ("", caption),
            };
            // What fits no column of the front stays with the answer.
            let left_over = self.split_side(question, front, &mut cells);
            rest = [&left_over, answer.trim_start_matches('\n')].join(PARAGRAPH_BREAK);
            rest = rest.trim_matches('\n').to_string();
        }

        let left_over = self.split_side(&rest, back, &mut cells);
        if !back.iter().any(|part| part.column_use.is_text()) {
            cells.insert(0, (own_name.to_string(), left_over));
        }
        cells
    }

    /// Adds a cell for each of `parts`. Returns what is left over if none of them takes any text.
    fn split_side(
        &self,
        text: &str,
        parts: &[&CaptionPart],
        cells: &mut Vec<(String, String)>,
    ) -> String {
        let mut paragraphs: Vec<&str> = text.split(PARAGRAPH_BREAK).collect();
        let mut names = Vec::new();
        let mut uses = Vec::new();
        for part in parts {
            let name = bare_name(&self.table.columns[part.position]);
            if let Some(label) = &part.label {
                let index = paragraphs.iter().position(|words| words.starts_with(label));
                let choice = index.map_or("", |index| &paragraphs.remove(index)[label.len()..]);
                cells.push((name, choice.to_string()));
            } else {
                names.push(name);
                uses.push(part.column_use);
            }
        }

        let has_text = uses.iter().any(|column_use| column_use.is_text());
        if !has_text {
            uses.insert(0, ColumnUse::Own(SlideColumn::Subtitle));
        }
        let mut texts = split_into_parts(&paragraphs.join(PARAGRAPH_BREAK), &uses);
        let left_over = if has_text {
            String::new()
        } else {
            texts.remove(0)
        };
        cells.extend(names.into_iter().zip(texts));
        left_over
    }

    fn has_caption_in_parts(&self) -> bool {
        match &self.parts[..] {
            [] => false,
            [only] => !matches!(only.column_use, ColumnUse::Own(_) | ColumnUse::Answer),
            _ => true,
        }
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
        for part in &self.parts {
            if let Some(cell) = cells.get(part.position)
                && self.is_shown(part.position, cell, files, diagnostics)
            {
                shown.push((part, cell));
            }
        }

        let start = shown.iter().map(|(_, cell)| cell.range.start).min();
        let end = shown.iter().map(|(_, cell)| cell.range.end).max();
        let range = start.unwrap_or(row_start)..end.unwrap_or(row_start);

        let source_text = &self.table.source.text;
        let [front, back] = [true, false].map(|is_on_front| {
            let side = shown
                .iter()
                .filter(|(part, _)| part.is_on_front == is_on_front);
            join_parts(side.map(|(part, cell)| {
                let label = part.label.clone().unwrap_or_default();
                (part.column_use, label + cell.text(source_text))
            }))
        });
        let caption = if front.is_empty() {
            back
        } else {
            self.rows_with_front.insert(row);
            if back.is_empty() {
                front
            } else {
                front + PAUSE + &back
            }
        };
        self.table.rows[row].replace_cell(
            SlideColumn::Subtitle as usize,
            RawCell::with_text(range, caption),
        );
    }

    /// Whether a cell adds something to the caption. Reports one that should, but cannot.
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
        if text.is_empty() || is_image && !has_image_extension(text) && !text.contains("://") {
            return false;
        }

        if span.cell().is_some_and(|cell| cell.is_column_hidden) {
            let help = "unhide the column in the spreadsheet, or remove it";
            let warning =
                Diagnostic::warning(self.table.found[position].span.clone(), HIDDEN_COLUMN)
                    .help(help);
            if !is_range_reported(&warning, diagnostics) {
                diagnostics.push(warning);
            }
            return false;
        }

        if is_image && let Err((message, help)) = find_image_file(text, files) {
            diagnostics.push(Diagnostic::error(span, message).help(help));
            return false;
        }

        true
    }
}

fn is_range_reported(diagnostic: &Diagnostic, earlier: &[Diagnostic]) -> bool {
    earlier
        .iter()
        .any(|other| other.place.range == diagnostic.place.range)
}

fn list_caption_parts(table: &Table, uses: &[ColumnUse]) -> Vec<CaptionPart> {
    let has_answer = uses.contains(&ColumnUse::Answer);
    let mut parts = Vec::new();
    for (position, (column, &column_use)) in table.found.iter().zip(uses).enumerate() {
        if !column_use.is_in_caption() {
            continue;
        }
        let is_beside_answer = has_answer && column_use != ColumnUse::Answer;
        let choice = choice_label(&column.header).filter(|_| is_beside_answer);
        let belongs_to_question = choice.is_some()
            || meaning_of(&column.header) == Some(Meaning::QuestionDetails)
            || column_use == ColumnUse::Image && !is_image_of_answer(column);
        let label = choice.filter(|_| column_use.is_text());
        parts.push(CaptionPart {
            position,
            column_use,
            is_on_front: is_beside_answer && belongs_to_question,
            label: label.map(|letter| format!("{letter}: ")),
        });
    }

    parts.sort_by_key(|part| (!part.is_on_front, part.label.is_some(), part.plain_use()));
    parts
}

/// Whether the header of a column of images is like `Answer image` or `BackImage`.
fn is_image_of_answer(column: &FoundColumn) -> bool {
    const FIRST_WORD_CHARS_MAX: usize = 20;
    let mut splits = column
        .header
        .char_indices()
        .take(FIRST_WORD_CHARS_MAX)
        .map(|(offset, _)| column.header.split_at(offset));
    is_like_answer(column)
        || splits.any(|(first, second)| {
            let meanings = [first, second].map(meaning_of);
            meanings.contains(&Some(Meaning::Answer)) && meanings.contains(&Some(Meaning::Image))
        })
}

/// Returns the Markdown for these cells.
fn join_parts(parts: impl Iterator<Item = (ColumnUse, String)>) -> String {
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

        let text = br_tags_to_newlines(&text);
        caption += &match column_use {
            ColumnUse::Point => {
                let words = text
                    .trim()
                    .trim_start_matches("- ")
                    .trim_start_matches("• ");
                format!("- {}", words.replace('\n', "\n  "))
            }
            ColumnUse::List => list_markdown(&text),
            ColumnUse::Image => image_markdown(text.trim()),
            _ => text,
        };
    }
    caption
}

/// Makes a point of each line, and of the words between bullet signs. A cell that has blocks of its
/// own, or is a list already, stays as it is.
fn list_markdown(text: &str) -> String {
    let options = Options::ENABLE_TABLES | Options::ENABLE_MATH;
    let has_blocks = Parser::new_ext(text, options).any(|event| match event {
        Event::Start(tag) => !matches!(
            tag,
            Tag::Paragraph | Tag::Emphasis | Tag::Strong | Tag::Link { .. }
        ),
        other => matches!(other, Event::DisplayMath(_) | Event::Rule),
    });
    if has_blocks || text.lines().any(|line| line.starts_with("::")) {
        return text.to_string();
    }

    let text = text.trim();
    let lines: Vec<&str> = if text.contains(['\n', '`']) {
        text.lines().collect()
    } else {
        text.split(['•', '●', '▪']).collect()
    };
    let mut points = Vec::new();
    for line in lines
        .into_iter()
        .map(str::trim)
        .filter(|line| !line.is_empty())
    {
        if line.starts_with(|first| MARKED_LINE_STARTS.contains(first)) {
            return text.to_string();
        }
        let is_pause = line == PAUSE.trim();
        points.push(if is_pause {
            line.to_string()
        } else {
            format!("- {line}")
        });
    }
    points.join("\n")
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
            ColumnUse::List => (list_markdown(last) == *last).then(|| vec![*last]),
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
    if join_parts(uses.iter().copied().zip(cells.iter().cloned())) != caption {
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
