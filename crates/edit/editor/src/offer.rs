//! Turns a file, and the same with its overwritten edits, into a list of what *Put it back* does,
//! and of the places where the author has to choose between two versions.

use crate::merge::Document;
use crate::merge::match_rows::{Row, list_destinations, list_moved_rows, match_rows};
use crate::merge::text::{Merged, find_differences};
use deck::columns::SlideColumn;
use markup::markdown::br_tags_to_newlines;
use serde::Serialize;
use similar::{Algorithm, DiffTag, capture_diff_slices};
use std::collections::BTreeSet;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};

/// The edits of one file that another program has overwritten.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Offer {
    /// Identifies it in requests. It changes with what is offered.
    pub id: u32,
    /// The name of the file.
    pub file: String,
    /// What putting the edits back would change in any case.
    pub changes: Vec<OfferedChange>,
    /// The places where both have changed the same words.
    pub choices: Vec<Choice>,
}

/// Two versions of a cell, or of some lines of another file.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Choice {
    /// The first line of the slide's heading or text.
    pub slide: Option<String>,
    /// The version with the editor's words, which are marked.
    pub own: MarkedText,
    /// The version with those of the other program.
    pub other: MarkedText,
}

/// What the author does with an [`Offer`].
pub(crate) enum Answer {
    /// Has, for each choice, whether the author takes the editor's version.
    PutBack {
        keeps_own: Vec<bool>,
    },
    LeaveOut,
}

/// A change to one slide, or to some lines of another file.
#[derive(Clone, Debug, Hash, Serialize)]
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
#[derive(Clone, Copy, Debug, Hash, Serialize)]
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
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct MarkedText {
    /// The words, with line breaks instead of `<br>`.
    pub text: String,
    /// Those that only one version has, in order.
    pub marks: Vec<Mark>,
}

/// A part of a [`MarkedText`], in UTF-16 units as scripts count them.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Mark {
    /// Where it begins.
    pub start: usize,
    /// Where it ends.
    pub end: usize,
    /// Whether these words would be added, rather than removed.
    pub is_added: bool,
}

/// Compares the `current` and the `restored` version of a file. Returns `None` if they are the
/// same.
pub(crate) fn describe_offer(
    file: &str,
    current: &Document,
    restored: &Merged<Document>,
) -> Option<Offer> {
    let changes = match (current, &restored.other) {
        (Document::Table(current), Document::Table(restored)) => {
            let mut current = current.clone();
            for (old, new) in current.find_renamed_columns(restored) {
                current.rename_column(&old, &new);
            }
            describe_rows(&current.rows, &restored.rows)
        }
        (current, restored) => describe_lines(current.as_text()?, restored.as_text()?),
    };
    let mut choices = Vec::new();
    resolve_choices(restored, &mut |slide, own, other| {
        let [own, other] = [own, other].map(br_tags_to_newlines);
        choices.push(Choice {
            slide,
            own: mark_own_words(&own, &other),
            other: mark_own_words(&other, &own),
        });
        false
    });

    let hash = BuildHasherDefault::<DefaultHasher>::default().hash_one((file, &changes, &choices));
    (!changes.is_empty() || !choices.is_empty()).then(|| Offer {
        id: hash as u32,
        file: file.to_string(),
        changes,
        choices,
    })
}

/// Returns the restored file with the author's answers to the choices of its [`Offer`].
pub(crate) fn apply_choices(restored: &Merged<Document>, keeps_own: &[bool]) -> Document {
    let mut answers = keeps_own.iter();
    resolve_choices(restored, &mut |_, _, _| answers.next() == Some(&true))
}

/// Gets the name of a slide, the editor's version and the other one. Returns whether to take the
/// first.
type KeepsOwn<'a> = dyn FnMut(Option<String>, &str, &str) -> bool + 'a;

/// Makes one result from the two of a merge, by asking about each cell or passage that differs.
fn resolve_choices(restored: &Merged<Document>, keeps_own: &mut KeepsOwn<'_>) -> Document {
    if let (Document::Table(own), Document::Table(other)) = (&restored.own, &restored.other) {
        let mut grid = other.clone();
        for (row, (own, other)) in own.rows.iter().zip(&other.rows).enumerate() {
            let columns: BTreeSet<&String> = own.keys().chain(other.keys()).collect();
            for column in columns {
                let [own_text, other_text] =
                    [own, other].map(|row| row.get(column).map_or("", String::as_str));
                if own_text != other_text
                    && keeps_own(Some(name_slide(other)), own_text, other_text)
                {
                    grid.set_cell(row, column.clone(), own_text.to_string());
                }
            }
        }
        return Document::Table(grid);
    }

    let [own, other] = [&restored.own, &restored.other]
        .map(|text| Vec::from_iter(text.as_text().unwrap_or_default().split_inclusive('\n')));
    let mut text = String::new();
    for passage in capture_diff_slices(Algorithm::Myers, &own, &other) {
        let (own, other) = (
            own[passage.old_range()].concat(),
            other[passage.new_range()].concat(),
        );
        let is_own = own != other && keeps_own(None, own.trim_end(), other.trim_end());
        text += if is_own { &own } else { &other };
    }
    Document::Text(text)
}

fn describe_lines(current: &str, restored: &str) -> Vec<OfferedChange> {
    let [old_lines, new_lines] = [current, restored].map(|text| Vec::from_iter(text.lines()));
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
    mark_differences(old, new, true)
}

/// Returns `text`, and marks the words that the `other` one lacks.
fn mark_own_words(text: &str, other: &str) -> MarkedText {
    mark_differences(other, text, false)
}

fn mark_differences(old: &str, new: &str, shows_removed: bool) -> MarkedText {
    // With a space before it, the first word equals the same word elsewhere.
    let [old, new] = [old, new].map(|text| format!(" {text}"));
    let mut marked = MarkedText::default();
    let mut end = 0;
    for difference in find_differences(&old, &new) {
        marked.push(&old[end..difference.range.start], None);
        end = difference.range.end;
        if shows_removed {
            marked.push(&old[difference.range], Some(false));
        }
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
