//! Tells whether a program that has saved a file had seen an edit.
//!
//! It had if it keeps some of the edit's new words in their place, even if it has corrected others.
//! But two authors may also hit on the same word, and a wrong yes loses text, whereas a wrong no
//! only asks the author. So the kept words must be half of the new ones, or include a rare one. A
//! save that lacks the last of them may have been read while the author was still typing.

use crate::merge::Document;
use crate::merge::match_rows::{Row, list_destinations, match_rows};
use crate::merge::rows::NEW_TITLE;
use crate::merge::text::{Versions, list_bare_words};
use similar::{Algorithm, DiffTag, capture_diff_slices, diff_ratio};
use std::collections::BTreeSet;

/// A word is rare if it has this many letters, and stands nowhere in the file before the edit.
const RARE_LETTERS_MIN: usize = 5;
/// The share of their letters that a word and its correction have in common.
const RESPELLED_RATIO_MIN: f32 = 0.7;

/// How many of the new words of an edit a save has to keep.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Proof {
    /// Enough to show that it has corrected the others.
    SomeWords,
    /// All, apart from typing errors.
    AllWords,
}

/// What a save has done to a new word.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Fate {
    Kept,
    /// It is replaced by a word with almost the same letters.
    Respelled,
    Changed,
    /// It is part of a passage that has lost words.
    Removed,
}

/// Returns whether the current version keeps the edit from the base to the wanted one.
pub fn keeps_edit(documents: Versions<&Document>, proof: Proof) -> bool {
    let old_text = match documents.base {
        Document::Text(text) => text.clone(),
        Document::Table(grid) => {
            let cells = grid.rows.iter().flat_map(Row::values);
            cells.fold(NEW_TITLE.to_string(), |text, cell| text + "\n" + cell)
        }
    };
    let (mut n_new_letters, mut kept) = (0, Vec::new());
    for texts in list_edited_texts(documents, &old_text) {
        let words = list_new_words(texts);
        if matches!(words.last(), Some((_, Fate::Removed))) {
            return false;
        }
        for (word, fate) in words {
            n_new_letters += word.chars().count();
            let counts = fate == Fate::Kept || (fate, proof) == (Fate::Respelled, Proof::AllWords);
            kept.extend(counts.then_some(word));
        }
    }
    if kept.is_empty() {
        return false;
    }

    let n_kept_letters: usize = kept.iter().map(|word| word.chars().count()).sum();
    if proof == Proof::AllWords {
        return n_kept_letters == n_new_letters;
    }
    if 2 * n_kept_letters >= n_new_letters {
        return true;
    }
    let old_words = BTreeSet::from_iter(list_bare_words(&old_text));
    let is_rare =
        |word: &String| word.chars().count() >= RARE_LETTERS_MIN && !old_words.contains(word);
    kept.iter().any(is_rare)
}

/// Returns the versions of each cell that the edit has changed, or of the whole text. A new row may
/// be a copy of any other, so it is compared with all of the `old_text`.
fn list_edited_texts<'d>(
    documents: Versions<&'d Document>,
    old_text: &'d str,
) -> Vec<Versions<&'d str>> {
    let Some(grids) = documents.try_map(Document::as_grid) else {
        return Vec::from_iter(documents.try_map(Document::as_text));
    };
    let rows = grids.map(|grid| &grid.rows);
    let sources = match_rows(rows.base, rows.wanted);
    let destinations = list_destinations(&match_rows(rows.wanted, rows.current), sources.len());

    let mut edited = Vec::new();
    for (index, row) in rows.wanted.iter().enumerate() {
        let cells = Versions {
            base: sources[index].map(|source| &rows.base[source]),
            wanted: Some(row),
            current: destinations[index].map(|destination| &rows.current[destination]),
        };
        for column in row.keys() {
            let mut texts = cells.map(|row| {
                row.and_then(|row| row.get(column))
                    .map_or("", String::as_str)
            });
            if cells.base.is_none() {
                texts.base = old_text;
            }
            edited.extend((texts.base != texts.wanted).then_some(texts));
        }
    }
    edited
}

/// Returns the words that only the wanted text has, and their fate in the current one. A word
/// is in its place if one of its neighbours is the same, too.
fn list_new_words(texts: Versions<&str>) -> Vec<(String, Fate)> {
    // The two ends of a text count as neighbours.
    let end = || vec![String::new()];
    let words = texts.map(|text| [end(), list_bare_words(text), end()].concat());
    let old_words: BTreeSet<&String> = words.base.iter().collect();

    let mut fates = vec![Fate::Changed; words.wanted.len()];
    for passage in capture_diff_slices(Algorithm::Myers, &words.wanted, &words.current) {
        if passage.tag() == DiffTag::Equal && passage.old_range().len() > 1 {
            fates[passage.old_range()].fill(Fate::Kept);
        } else if passage.new_range().len() < passage.old_range().len() {
            fates[passage.old_range()].fill(Fate::Removed);
        } else {
            for (old, new) in passage.old_range().zip(passage.new_range()) {
                if is_respelled(&words.wanted[old], &words.current[new]) {
                    fates[old] = Fate::Respelled;
                }
            }
        }
    }
    let marked = words.wanted.iter().cloned().zip(fates);
    marked
        .filter(|(word, _)| !old_words.contains(word))
        .collect()
}

/// Returns whether two words have most of their letters in common. Numbers never do.
fn is_respelled(old: &str, new: &str) -> bool {
    let has_digits = old.chars().chain(new.chars()).any(char::is_numeric);
    let [old, new] = [old, new].map(|word| Vec::from_iter(word.chars()));
    let passages = capture_diff_slices(Algorithm::Myers, &old, &new);
    !has_digits && diff_ratio(&passages, old.len(), new.len()) >= RESPELLED_RATIO_MIN
}
