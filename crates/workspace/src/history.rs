//! Undo and redo of committed transactions.
//!
//! Both do the same: they revert the newest entry of one stack, and push the changes that this
//! made onto the other. An author must be able to get back to any earlier version, even a broken
//! one. So they are validated only if others have changed the deck, and the result is a new
//! version.

use crate::error::EditError;
use crate::outline::HistoryStatus;
use crate::transaction::{FileChange, SaveChanges, Transaction};
use crate::validate::validate_reverted_deck;
use deck::image::has_image_extension;
use generator::site::Inputs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::Arc;

/// The maximum number of edits that can be undone.
const ENTRIES_MAX: usize = 500;
/// The number of bytes on each side of a change by which it is recognized in a modified file.
const CONTEXT_BYTES: usize = 16;

/// The edits that can be undone and redone, each with the newest one last.
#[derive(Clone, Default)]
pub struct History {
    undo_stack: Vec<Arc<Entry>>,
    redo_stack: Vec<Arc<Entry>>,
    /// The group of the newest edit, while more edits can join it.
    open_group: Option<String>,
}

struct Entry {
    /// Tells the author where the edit was.
    label: String,
    changes: Vec<FileChange>,
    /// The [`hash_deck`] after these changes.
    deck_hash: u64,
}

impl History {
    /// Records a new edit, which has led to `deck`, and after which nothing can be redone. Ignores
    /// an edit without changes. Edits of one `group` that follow each other are undone together.
    pub fn record_edit(
        &mut self,
        label: String,
        mut changes: Vec<FileChange>,
        deck: &Inputs,
        group: Option<String>,
    ) {
        if changes.is_empty() {
            return;
        }

        let is_same_group = group.is_some() && group == self.open_group;
        if is_same_group
            && let Some(last) = self
                .undo_stack
                .pop_if(|last| directly_follow(&changes, last))
        {
            merge_earlier_changes(&mut changes, &last);
        }
        self.open_group = group;

        // The edits of a group may cancel each other out.
        changes.retain(|change| change.before != change.after);
        if changes.is_empty() {
            self.open_group = None;
            return;
        }

        if self.undo_stack.len() == ENTRIES_MAX {
            self.undo_stack.remove(0);
        }
        self.undo_stack.push(Arc::new(Entry {
            label,
            changes,
            deck_hash: hash_deck(deck),
        }));
        self.redo_stack.clear();
    }

    /// Returns the labels of the edits that can be undone and redone next.
    pub fn status(&self) -> HistoryStatus {
        let top_label = |stack: &[Arc<Entry>]| stack.last().map(|entry| entry.label.clone());
        HistoryStatus {
            undo: top_label(&self.undo_stack),
            redo: top_label(&self.redo_stack),
        }
    }

    /// Undoes the last edit, and returns its label. Later changes by others stay.
    ///
    /// # Errors
    ///
    /// If there is no edit, if others have changed the same part of a file or rely on the
    /// edit, or if `write` fails.
    pub fn undo(
        &mut self,
        deck: &mut Inputs,
        write: &mut SaveChanges<'_>,
    ) -> Result<String, EditError> {
        let entry = self.undo_stack.last();
        let entry = entry.ok_or_else(|| EditError::from_message("there is nothing to undo"))?;
        let inverse = revert_entry(entry, deck, write)?;
        self.open_group = None;
        self.redo_stack.push(Arc::new(inverse));
        let undone = self.undo_stack.pop().expect("it was just read");
        Ok(undone.label.clone())
    }

    /// Applies the last undone edit again, and returns its label.
    ///
    /// # Errors
    ///
    /// As for [`History::undo`].
    pub fn redo(
        &mut self,
        deck: &mut Inputs,
        write: &mut SaveChanges<'_>,
    ) -> Result<String, EditError> {
        let entry = self.redo_stack.last();
        let entry = entry.ok_or_else(|| EditError::from_message("there is nothing to redo"))?;
        let inverse = revert_entry(entry, deck, write)?;
        self.open_group = None;
        self.undo_stack.push(Arc::new(inverse));
        let redone = self.redo_stack.pop().expect("it was just read");
        Ok(redone.label.clone())
    }
}

/// Returns whether `changes` begin with the files as `earlier` left them. If others have changed a
/// file in between, undoing both at once would undo that, too.
fn directly_follow(changes: &[FileChange], earlier: &Entry) -> bool {
    earlier.changes.iter().all(|old| {
        let same_file = changes.iter().find(|new| new.name == old.name);
        same_file.is_none_or(|new| new.before == old.after)
    })
}

/// Extends `changes` back to the files as they were before `earlier`.
fn merge_earlier_changes(changes: &mut Vec<FileChange>, earlier: &Entry) {
    for old in &earlier.changes {
        match changes.iter_mut().find(|new| new.name == old.name) {
            Some(new) => new.before.clone_from(&old.before),
            None => changes.push(old.clone()),
        }
    }
}

/// Reverts all changes of an entry, or none. Returns the entry that would revert this in turn.
fn revert_entry(
    entry: &Entry,
    deck: &mut Inputs,
    write: &mut SaveChanges<'_>,
) -> Result<Entry, EditError> {
    let is_changed_by_others = hash_deck(deck) != entry.deck_hash;
    let mut transaction = Transaction::new(deck);
    for change in &entry.changes {
        let name = &change.name;
        let current = transaction.inputs().content.files.get(name);
        let reverted = if current == change.after.as_ref() {
            change.before.clone()
        } else {
            let merged = current.and_then(|current| revert_in_modified_file(change, current));
            Some(merged.ok_or_else(|| {
                EditError::from_message(format!("this conflicts with a later change to `{name}`"))
            })?)
        };
        transaction.overwrite_file(name, reverted);
    }
    if is_changed_by_others {
        validate_reverted_deck(&mut transaction)?;
    }
    Ok(Entry {
        label: entry.label.clone(),
        changes: transaction.commit(write)?,
        deck_hash: hash_deck(deck),
    })
}

/// Hashes the files of a deck. Images are large, and only their names can make it invalid.
fn hash_deck(deck: &Inputs) -> u64 {
    let mut hasher = DefaultHasher::new();
    for (name, bytes) in &deck.content.files {
        let contents = if has_image_extension(name) {
            None
        } else {
            Some(bytes)
        };
        (name, contents).hash(&mut hasher);
    }
    hasher.finish()
}

/// Reverts a change in a file that others have modified since. Returns `None` unless their
/// modifications leave the changed bytes at the same distance from the start or from the end.
fn revert_in_modified_file(change: &FileChange, current: &[u8]) -> Option<Vec<u8>> {
    let before = change.before.as_ref()?;
    let after = change.after.as_ref()?;

    let prefix = common_prefix_length(before.iter(), after.iter());
    // The suffix is sought only after the prefix, so that the two cannot overlap.
    let suffix = common_prefix_length(before[prefix..].iter().rev(), after[prefix..].iter().rev());
    // Taking some unchanged bytes along gives even a deletion something to be recognized by.
    let [prefix, suffix] = [prefix, suffix].map(|length| length.saturating_sub(CONTEXT_BYTES));
    let old = &before[prefix..before.len() - suffix];
    let new = &after[prefix..after.len() - suffix];

    // Searching for `new` anywhere else could hit a copy of it, such as a duplicated slide.
    let from_end = current.len().checked_sub(suffix + new.len());
    let mut offsets = [Some(prefix), from_end].into_iter().flatten();
    let is_match = |offset: &usize| {
        current
            .get(*offset..)
            .is_some_and(|rest| rest.starts_with(new))
    };
    let offset = offsets.find(is_match)?;
    Some([&current[..offset], old, &current[offset + new.len()..]].concat())
}

fn common_prefix_length<'a>(
    left: impl Iterator<Item = &'a u8>,
    right: impl Iterator<Item = &'a u8>,
) -> usize {
    left.zip(right).take_while(|(a, b)| a == b).count()
}

#[cfg(test)]
mod tests {
    use super::{ENTRIES_MAX, History, HistoryStatus};
    use crate::error::EditError;
    use crate::transaction::Transaction;
    use generator::site::Inputs;

    const TEXT: &str = "top\n--------------------\nmiddle\n--------------------\nbottom\n";

    /// A deck with one file, and its history.
    struct Fixture {
        deck: Inputs,
        history: History,
    }

    impl Fixture {
        fn new() -> Fixture {
            let mut deck = Inputs::default();
            deck.content.files.insert("a".into(), TEXT.into());
            let history = History::default();
            Fixture { deck, history }
        }

        fn text(&self) -> String {
            String::from_utf8_lossy(&self.deck.content.files["a"]).into_owned()
        }

        fn edit(&mut self, old: &str, new: &str) {
            let start = self.text().find(old).expect("the file has it");
            let mut transaction = Transaction::new(&mut self.deck);
            let edited = transaction.edit_text("a", &[(start..start + old.len(), new.into())]);
            let changes = edited.and_then(|()| transaction.commit(&mut |_| Ok(())));
            let changes = changes.expect("the file is text");
            self.history
                .record_edit(new.into(), changes, &self.deck, None);
        }

        fn edit_externally(&mut self, old: &str, new: &str) {
            let text = self.text().replace(old, new);
            self.deck.content.files.insert("a".into(), text.into());
        }

        fn undo(&mut self) -> Result<String, EditError> {
            self.history.undo(&mut self.deck, &mut |_| Ok(()))
        }

        fn redo(&mut self) -> Result<String, EditError> {
            self.history.redo(&mut self.deck, &mut |_| Ok(()))
        }
    }

    #[test]
    fn undo_and_redo_keep_what_others_have_changed_elsewhere() {
        let mut fixture = Fixture::new();
        fixture.edit("middle", "mine");
        fixture.edit_externally("top", "their top");
        assert_eq!(fixture.undo(), Ok("mine".into()));
        assert_eq!(fixture.text(), TEXT.replace("top", "their top"));

        fixture.edit_externally("bottom", "their bottom");
        let theirs = fixture.text();
        assert_eq!(fixture.redo(), Ok("mine".into()));
        assert_eq!(fixture.text(), theirs.replace("middle", "mine"));
    }

    #[test]
    fn undo_does_not_overwrite_what_others_have_changed_at_the_same_place() {
        let mut fixture = Fixture::new();
        fixture.edit("middle", "mine");
        fixture.edit_externally("mine", "theirs");
        assert!(fixture.undo().is_err());
        assert_eq!(fixture.text(), TEXT.replace("middle", "theirs"));
        assert_eq!(fixture.history.status().undo, Some("mine".into()));
    }

    #[test]
    fn a_new_edit_discards_what_could_be_redone_unless_it_changes_nothing() {
        let mut fixture = Fixture::new();
        fixture.edit("top", "first");
        fixture.undo().expect("there is an edit");
        fixture.edit("top", "top");
        assert_eq!(fixture.history.status().redo, Some("first".into()));

        fixture.edit("bottom", "second");
        let undo = Some("second".into());
        let redo = None;
        assert_eq!(fixture.history.status(), HistoryStatus { undo, redo });
        assert!(fixture.redo().is_err());
    }

    #[test]
    fn an_undo_that_cannot_be_written_can_be_tried_again() {
        let mut fixture = Fixture::new();
        fixture.edit("middle", "mine");
        let locked = &mut |_: &[_]| Err(EditError::from_message("locked"));
        assert!(fixture.history.undo(&mut fixture.deck, locked).is_err());
        assert_eq!(fixture.text(), TEXT.replace("middle", "mine"));
        assert_eq!(fixture.undo(), Ok("mine".into()));
        assert_eq!(fixture.text(), TEXT);
    }

    #[test]
    fn only_the_oldest_edits_are_forgotten() {
        let mut fixture = Fixture::new();
        for _ in 0..=ENTRIES_MAX {
            fixture.edit("top", "top!");
        }
        while fixture.undo().is_ok() {}
        assert_eq!(fixture.text(), TEXT.replace("top", "top!"));
    }
}
