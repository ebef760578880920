//! Turns a file, and the same with its overwritten edits, into a list of what *Put it back* does.

use crate::merge::match_rows::{Row, list_destinations, list_moved_rows, match_rows};
use crate::merge::text::find_differences;
use crate::merge::{FileMerger, decode};
use deck::columns::SlideColumn;
use markup::markdown::br_tags_to_newlines;
use serde::Serialize;
use similar::{Algorithm, DiffTag, capture_diff_slices};
use std::collections::BTreeSet;

/// The edits of one file that another program has overwritten.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Offer {
    /// Identifies it in requests, until the next save of another program.
    pub id: u32,
    /// The name of the file.
    pub file: String,
    /// What putting the edits back would change; at least one.
    pub changes: Vec<OfferedChange>,
}

/// What the author does with an [`Offer`].
#[derive(Clone, Copy)]
pub(crate) enum Answer {
    PutBack,
    LeaveOut,
}

/// A change to one slide, or to some lines of another file.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct OfferedChange {
    /// What happens.
    pub kind: ChangeKind,
    /// The first line of the slide's heading or text.
    pub slide: Option<String>,
    /// The row that the slide has now, from 0.
    pub row: Option<usize>,
    /// The cells or lines that change.
    pub texts: Vec<MarkedText>,
}

/// What happens to a slide.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum ChangeKind {
    /// Its text changes.
    Edit,
    /// It is inserted.
    Add,
    /// It gets another place.
    Move,
    /// It is deleted.
    Delete,
    /// It is hidden.
    Hide,
}

/// A text with the words of both versions.
#[derive(Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct MarkedText {
    /// The words, with line breaks instead of `<br>`.
    pub text: String,
    /// Those that only one version has, in order.
    pub marks: Vec<Mark>,
}

/// A part of a [`MarkedText`], in UTF-16 units as scripts count them.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Mark {
    /// Where it begins.
    pub start: usize,
    /// Where it ends.
    pub end: usize,
    /// Whether these words would be added, rather than removed.
    pub is_added: bool,
}

/// Lists the differences between the `current` and the `restored` version of a file.
pub(crate) fn describe_changes(
    merger: &FileMerger<'_>,
    current: &[u8],
    restored: &[u8],
) -> Vec<OfferedChange> {
    if let Some(mut restored) = merger.read_grid(restored) {
        let current = merger.read_grid(current);
        if let Some(current) = &current {
            restored.adopt_column_names(current);
        }
        return describe_rows(
            &current.map_or(Vec::new(), |grid| grid.rows),
            &restored.rows,
        );
    }

    let [current, restored] = [current, restored].map(|file| decode(file).unwrap_or_default());
    let [old_lines, new_lines] = [&current, &restored].map(|text| Vec::from_iter(text.lines()));
    let passages = capture_diff_slices(Algorithm::Myers, &old_lines, &new_lines).into_iter();
    let passages = passages.filter(|passage| passage.tag() != DiffTag::Equal);
    let changes = passages.map(|passage| {
        let old = old_lines[passage.old_range()].join("\n");
        let new = new_lines[passage.new_range()].join("\n");
        OfferedChange {
            kind: ChangeKind::Edit,
            slide: None,
            row: None,
            texts: vec![mark_words(&old, &new)],
        }
    });
    changes.collect()
}

fn describe_rows(current: &[Row], restored: &[Row]) -> Vec<OfferedChange> {
    let sources = match_rows(current, restored);
    let moved_rows = list_moved_rows(&sources);
    let hidden = SlideColumn::Hidden.name();
    let mut changes = Vec::new();
    let mut add = |kind, cells: &Row, row, texts| {
        let slide = Some(name_slide(cells));
        changes.push(OfferedChange {
            kind,
            slide,
            row,
            texts,
        });
    };

    for (index, (new, source)) in restored.iter().zip(sources.iter().copied()).enumerate() {
        let Some(old) = source.map(|row| &current[row]) else {
            add(ChangeKind::Add, new, None, mark_cells(&Row::new(), new));
            continue;
        };
        let texts = mark_cells(old, new);
        if !texts.is_empty() {
            add(ChangeKind::Edit, old, source, texts);
        }
        match (old.get(hidden), new.get(hidden)) {
            (Some(_), None) => add(ChangeKind::Add, old, source, Vec::new()),
            (old_flag, new_flag) if old_flag != new_flag => {
                add(ChangeKind::Hide, old, source, Vec::new());
            }
            _ => {}
        }
        if moved_rows.contains(&index) {
            add(ChangeKind::Move, old, source, Vec::new());
        }
    }
    for (row, destination) in list_destinations(&sources, current.len())
        .iter()
        .enumerate()
    {
        if destination.is_none() {
            add(ChangeKind::Delete, &current[row], Some(row), Vec::new());
        }
    }
    changes
}

fn name_slide(row: &Row) -> String {
    let columns = [
        SlideColumn::Headline,
        SlideColumn::Title,
        SlideColumn::Subtitle,
    ];
    let mut texts = columns.iter().filter_map(|column| row.get(column.name()));
    // A table of translations has none of these columns.
    let text = texts.next().or(row.values().next());
    let text = br_tags_to_newlines(text.map_or("", String::as_str));
    text.lines().next().unwrap_or_default().to_string()
}

/// Returns the cells that differ, headings first, and without `hidden`.
fn mark_cells(old: &Row, new: &Row) -> Vec<MarkedText> {
    let columns: BTreeSet<&str> = old.keys().chain(new.keys()).map(String::as_str).collect();
    let mut columns = Vec::from_iter(columns);
    columns.retain(|name| *name != SlideColumn::Hidden.name() && old.get(*name) != new.get(*name));
    columns.sort_by_key(|name| {
        SlideColumn::ALL
            .iter()
            .position(|column| column.name() == *name)
    });
    let cells = columns.into_iter().map(|column| {
        let [old, new] =
            [old, new].map(|row| br_tags_to_newlines(row.get(column).map_or("", String::as_str)));
        mark_words(&old, &new)
    });
    cells.collect()
}

fn mark_words(old: &str, new: &str) -> MarkedText {
    // With a space before it, the first word equals the same word elsewhere.
    let [old, new] = [old, new].map(|text| format!(" {text}"));
    let mut marked = MarkedText::default();
    let mut end = 0;
    for difference in find_differences(&old, &new) {
        marked.push(&old[end..difference.range.start], None);
        end = difference.range.end;
        marked.push(&old[difference.range], Some(false));
        marked.push(difference.text, Some(true));
    }
    marked.push(&old[end..], None);
    marked
        .text
        .truncate(marked.text.trim_end_matches(' ').len());
    marked
}

impl MarkedText {
    fn push(&mut self, words: &str, is_added: Option<bool>) {
        let unspaced = words.trim_start_matches(' ');
        if !self.text.is_empty() {
            self.text.push_str(&words[..words.len() - unspaced.len()]);
        }
        if let Some(is_added) = is_added.filter(|_| !unspaced.is_empty()) {
            let start = self.text.encode_utf16().count();
            let end = start + unspaced.trim_end_matches(' ').encode_utf16().count();
            self.marks.push(Mark {
                start,
                end,
                is_added,
            });
        }
        self.text.push_str(unspaced);
    }
}
