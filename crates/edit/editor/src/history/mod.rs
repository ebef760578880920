//! Remembers committed transactions: for undo and redo, and to notice when another program
//! overwrites them.
//!
//! Undo and redo do the same: they revert the newest entry of one stack, and push the changes that
//! this made onto the other. An author must be able to get back to any earlier version, even a
//! broken one. So they are validated only if others have changed the deck, and the result is a new
//! version.

pub mod edit_log;
mod evidence;
mod file_log;
mod packed;
mod versions;

use crate::error::EditError;
use crate::history::edit_log::{ClosedOffer, EditLog};
use crate::history::packed::PackedChanges;
use crate::merge::FileMerger;
use crate::merge::text::Versions;
use crate::offer::Answer;
use crate::outline::HistoryStatus;
use crate::transaction::{FileChange, SaveChanges, Transaction};
use crate::validate::validate_reverted_deck;
use generator::site::{Folder, Inputs};
use markup::image::has_image_extension;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::Arc;

/// The maximum number of edits that can be undone, and the memory that they may take.
const ENTRIES_MAX: usize = 500;
const BYTES_MAX: usize = 128 << 20;

/// The edits that can be undone and redone, each with the newest one last.
#[derive(Clone, Default)]
pub struct History {
    undo_stack: Vec<Arc<Entry>>,
    redo_stack: Vec<Arc<Entry>>,
    /// The group of the newest edit, while more edits can join it.
    open_group: Option<String>,
    /// The entry that has last met a conflict, and the [`hash_deck`] at that time.
    conflict: Option<(Arc<Entry>, u64)>,
    /// Unlike the stacks, this can outlast a restart.
    pub(crate) log: EditLog,
}

struct Entry {
    /// Tells the author where the edit was.
    label: String,
    changes: PackedChanges,
    /// The [`hash_deck`] after these changes.
    deck_hash: u64,
    /// The offer that the edit has answered. Undo opens it again.
    offer: Option<ClosedOffer>,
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

        self.log
            .record_edit(&changes, &deck.content, group.as_deref());

        let is_same_group = group.is_some() && group == self.open_group;
        if is_same_group
            && let Some(earlier) = self.undo_stack.last().map(|last| last.changes.unpack())
            && directly_follow(&changes, &earlier)
        {
            self.undo_stack.pop();
            merge_earlier_changes(&mut changes, earlier);
        }
        self.open_group = group;

        // The edits of a group may cancel each other out.
        changes.retain(|change| change.before != change.after);
        if changes.is_empty() {
            self.open_group = None;
            return;
        }

        self.push_entry(label, &changes, deck, None);
    }

    /// Ends an offer, with an edit that can be undone. Returns the name of the changed file.
    ///
    /// # Errors
    ///
    /// If the offer has changed since it was shown, if a choice is missing, or if `write` fails.
    pub(crate) fn answer_offer(
        &mut self,
        id: u32,
        answer: &Answer,
        deck: &mut Inputs,
        write: &mut SaveChanges<'_>,
    ) -> Result<String, EditError> {
        let mut transaction = Transaction::new(deck);
        let offer = self.log.apply_answer(id, answer, &mut transaction)?;
        let changes = transaction.commit(write)?;
        self.log
            .record_answer(&offer, false, &changes, &deck.content);

        let changed = changes.first().map_or(&offer.file, |change| &change.name);
        let label = deck.content.display_name(changed).to_string();
        self.open_group = None;
        self.push_entry(label.clone(), &changes, deck, Some(offer));
        Ok(label)
    }

    fn push_entry(
        &mut self,
        label: String,
        changes: &[FileChange],
        deck: &Inputs,
        offer: Option<ClosedOffer>,
    ) {
        let earlier = self.undo_stack.iter().rev().map(|entry| &entry.changes);
        let changes = PackedChanges::new(changes, &Vec::from_iter(earlier));
        self.undo_stack.push(Arc::new(Entry {
            label,
            changes,
            deck_hash: hash_deck(deck),
            offer,
        }));
        self.redo_stack.clear();

        // The last edit can be undone, however large it is.
        while let [_, _, ..] = self.undo_stack[..]
            && self.is_too_large()
        {
            self.undo_stack.remove(0);
        }
    }

    fn is_too_large(&self) -> bool {
        let sizes = self.undo_stack.iter().map(|entry| entry.changes.n_bytes);
        self.undo_stack.len() > ENTRIES_MAX || sizes.sum::<usize>() > BYTES_MAX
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
        self.revert_newest(Direction::Undo, deck, write)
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
        self.revert_newest(Direction::Redo, deck, write)
    }

    fn revert_newest(
        &mut self,
        direction: Direction,
        deck: &mut Inputs,
        write: &mut SaveChanges<'_>,
    ) -> Result<String, EditError> {
        let (verb, from, to) = match direction {
            Direction::Undo => ("undo", &mut self.undo_stack, &mut self.redo_stack),
            Direction::Redo => ("redo", &mut self.redo_stack, &mut self.undo_stack),
        };
        let deck_hash = hash_deck(deck);
        // An edit that cannot be reverted must not block all those below it.
        if let Some((refused, hash)) = self.conflict.take() {
            from.pop_if(|entry| hash == deck_hash && Arc::ptr_eq(entry, &refused));
        }
        let entry = from.last().cloned();
        let entry =
            entry.ok_or_else(|| EditError::from_message(format!("there is nothing to {verb}")))?;

        let mut reverted_files = Vec::new();
        let changes = entry.changes.unpack();
        for change in &changes {
            let Some(reverted) = revert_file(&changes, change, &deck.content) else {
                self.conflict = Some((entry.clone(), deck_hash));
                return Err(EditError::from_message(format!(
                    "this conflicts with a later change to `{}`; {verb} again to skip this step",
                    deck.content.display_name(&change.name)
                )));
            };
            reverted_files.push((&change.name, reverted));
        }

        let mut transaction = Transaction::new(deck);
        for (name, bytes) in reverted_files {
            transaction.overwrite_file(name, bytes);
        }
        if deck_hash != entry.deck_hash {
            validate_reverted_deck(&mut transaction)?;
        }
        let reverted = transaction.commit(write)?;
        let mut packed = PackedChanges::new(&reverted, &[&entry.changes]);
        // It keeps the chunks that the reverted entry has brought.
        packed.n_bytes = packed.n_bytes.max(entry.changes.n_bytes);
        from.pop();
        to.push(Arc::new(Entry {
            label: entry.label.clone(),
            changes: packed,
            deck_hash: hash_deck(deck),
            offer: entry.offer.clone(),
        }));
        let is_undo = matches!(direction, Direction::Undo);
        match &entry.offer {
            Some(offer) => self
                .log
                .record_answer(offer, is_undo, &reverted, &deck.content),
            None => self.log.record_edit(&reverted, &deck.content, None),
        }
        self.open_group = None;
        Ok(entry.label.clone())
    }
}

#[derive(Clone, Copy)]
enum Direction {
    Undo,
    Redo,
}

/// Returns whether `changes` begin with the files as `earlier` left them. If others have changed a
/// file in between, undoing both at once would undo that, too.
fn directly_follow(changes: &[FileChange], earlier: &[FileChange]) -> bool {
    earlier.iter().all(|old| {
        let same_file = changes.iter().find(|new| new.name == old.name);
        same_file.is_none_or(|new| new.before == old.after)
    })
}

/// Extends `changes` back to the files as they were before `earlier`.
fn merge_earlier_changes(changes: &mut Vec<FileChange>, earlier: Vec<FileChange>) {
    for old in earlier {
        match changes.iter_mut().find(|new| new.name == old.name) {
            Some(new) => new.before = old.before,
            None => changes.push(old),
        }
    }
}

/// Returns what a file is without one of some `changes`, which may be that it does not exist.
/// Returns `None` if others have changed the same place.
fn revert_file(
    changes: &[FileChange],
    change: &FileChange,
    content: &Folder,
) -> Option<Option<Vec<u8>>> {
    let current = content.files.get(&change.name);
    // A renamed file takes along what others have changed in it.
    let renamed = changes.iter().find(|other| {
        (change.before.is_none() || change.after.is_none())
            && (&other.before, &other.after) == (&change.after, &change.before)
    });
    if let Some(other) = renamed {
        let [old, new] = match change.before {
            Some(_) => [change, other],
            None => [other, change],
        };
        if !content.files.contains_key(&old.name)
            && let Some(moved) = content.files.get(&new.name)
        {
            return Some(change.before.as_ref().map(|_| moved.clone()));
        }
    }

    if current == change.after.as_ref() || current == change.before.as_ref() {
        return Some(change.before.clone());
    }
    let files = Versions {
        base: change.after.as_deref()?,
        wanted: change.before.as_deref()?,
        current: current?.as_slice(),
    };
    let merger = FileMerger::new(content, &change.name);
    merger.merge_files(files).map(Some)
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
    fn undo_keeps_changes_on_both_sides_in_the_same_line_and_in_the_next() {
        let mut fixture = Fixture::new();
        fixture.edit("middle", "left middle right");
        fixture.edit("middle", "mine");
        for (old, new) in [("top", "a"), ("left", "b"), ("right\n", "c\nd\n")] {
            fixture.edit_externally(old, new);
        }
        let theirs = fixture.text();
        assert_eq!(fixture.undo(), Ok("mine".into()));
        assert_eq!(fixture.text(), theirs.replace("mine", "middle"));
    }

    #[test]
    fn a_second_undo_skips_an_edit_that_conflicts() {
        let mut fixture = Fixture::new();
        fixture.edit("top", "first");
        fixture.edit("middle", "mine");
        fixture.edit_externally("mine", "theirs");
        assert!(fixture.undo().is_err());
        assert_eq!(fixture.undo(), Ok("first".into()));
        assert_eq!(fixture.text(), TEXT.replace("middle", "theirs"));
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
