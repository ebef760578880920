//! Finds the texts from the editor that another program has overwritten, and puts them back.
//!
//! A text editor that saves an older copy of a file removes all that was typed in the meantime.
//! Whether its user meant that is unknown, so the texts are only offered.

use crate::edit::slides::NEW_TITLE;
use crate::edit::{Edit, EditOutcome};
use crate::error::EditError;
use crate::history::merge::FileMerger;
use crate::history::merge_text::{Versions, split_words};
use crate::parsed::ParsedDeck;
use crate::transaction::Transaction;
use generator::site::Folder;
use std::collections::{BTreeMap, BTreeSet};

/// A save by another program that has removed text from the editor.
pub struct Overwrite {
    /// Identifies it in requests.
    pub id: u32,
    /// The path of the file within the deck.
    pub name: String,
    /// The file before that save.
    pub before: Vec<u8>,
    /// The file after it. Empty if it was removed.
    pub after: Vec<u8>,
    /// The cells or lines that it has removed.
    pub texts: Vec<String>,
}

impl Overwrite {
    /// Returns whether the deck still lacks one of the texts.
    pub fn is_missing_from(&self, content: &Folder) -> bool {
        let merger = FileMerger::new(content, &self.name);
        let current = content.files.get(&self.name).map_or(&[][..], Vec::as_slice);
        let missing = Difference::new(&merger, &self.before, current);
        self.texts.iter().any(|text| missing.texts.contains(text))
    }
}

impl Edit for Overwrite {
    fn apply(
        &self,
        transaction: &mut Transaction<'_>,
        _: &ParsedDeck,
    ) -> Result<EditOutcome, EditError> {
        let content = &transaction.inputs().content;
        let label = content.display_name(&self.name).to_string();
        let merger = FileMerger::new(content, &self.name);
        let is_lost = |text: &str| self.texts.iter().any(|lost| lost == text);

        let restored = match content.files.get(&self.name) {
            None => Some(self.before.clone()),
            // If the same words have changed once more, they give way, and undo brings them back.
            Some(current) => [&self.after, current].into_iter().find_map(|base| {
                let files = Versions {
                    base: &base[..],
                    wanted: &self.before[..],
                    current: &current[..],
                };
                merger.merge(files, &is_lost)
            }),
        };
        let restored = restored.ok_or_else(|| {
            EditError::from_message(format!(
                "this text no longer fits into `{label}`; copy it, and paste it where it belongs"
            ))
        })?;
        transaction.overwrite_file(&self.name, Some(restored));
        Ok(EditOutcome::new(label))
    }
}

/// Lists the cells or lines that the editor has written, and from which a save has removed a word
/// that was typed there. `edits` and `save` are pairs of an earlier and a later version of a file.
pub fn find_lost_texts(
    merger: &FileMerger<'_>,
    edits: &[[&[u8]; 2]],
    [old, new]: [&[u8]; 2],
) -> Vec<String> {
    let mut removed = Difference::new(merger, old, new);
    if removed.words.is_empty() {
        return Vec::new();
    }
    let mut typed = Difference::default();
    for [before, after] in edits {
        let added = Difference::new(merger, after, before);
        typed.texts.extend(added.texts);
        typed.words.extend(added.words);
    }

    // This title is there to be replaced.
    typed.texts.retain(|text| text != NEW_TITLE);

    let is_lost = |word: &&str| typed.words.contains(*word) && removed.words.contains(*word);
    removed
        .texts
        .retain(|text| typed.texts.contains(text) && split_words(text).iter().any(is_lost));
    removed.texts
}

/// What one version of a file has more often than another.
#[derive(Default)]
struct Difference {
    /// Its cells or lines, in the order of the file.
    texts: Vec<String>,
    words: BTreeSet<String>,
}

impl Difference {
    fn new(merger: &FileMerger<'_>, one: &[u8], other: &[u8]) -> Difference {
        let (one, other) = (merger.list_texts(one), merger.list_texts(other));
        Difference {
            words: subtract(list_words(&one), list_words(&other))
                .into_iter()
                .map(String::from)
                .collect(),
            texts: subtract(one, other),
        }
    }
}

fn list_words(texts: &[String]) -> Vec<&str> {
    let words = texts.iter().flat_map(|text| split_words(text));
    words.filter(|word| !word.trim().is_empty()).collect()
}

/// Removes one of `items` for each equal one in `others`.
fn subtract<T: Ord>(mut items: Vec<T>, others: Vec<T>) -> Vec<T> {
    let mut counts: BTreeMap<T, usize> = BTreeMap::new();
    for other in others {
        *counts.entry(other).or_default() += 1;
    }
    items.retain(|item| match counts.get_mut(item) {
        Some(count) if *count > 0 => {
            *count -= 1;
            false
        }
        _ => true,
    });
    items
}
