//! Offers the edits that another program has overwritten, and carries out the author's answer.
//!
//! Whether the user of that program meant to remove them is unknown, so nothing is put back by
//! itself. An answer is never refused for the errors that it causes: those can be repaired or
//! undone, but a refused text could only be copied by hand.

use crate::error::EditError;
use crate::history::file_log::FileLog;
use crate::history::{Entry, History, revert_file};
use crate::merge::FileMerger;
use crate::merge::match_rows::{list_destinations, match_rows};
use crate::offer::{Answer, Offer, describe_changes};
use crate::transaction::{FileChange, SaveChanges, Transaction};
use generator::site::{Folder, Inputs};
use markup::image::has_image_extension;
use std::sync::Arc;

impl History {
    /// Adds the files that an edit has changed to their logs.
    pub(super) fn log_edit(
        &mut self,
        changes: &[FileChange],
        content: &Folder,
        group: Option<&str>,
    ) {
        for FileChange {
            name,
            before,
            after,
        } in changes
        {
            if has_image_extension(name) {
                continue;
            }
            let [before, after] = [before, after].map(|bytes| bytes.as_deref().unwrap_or_default());
            let log = self.logs.entry(name.clone());
            let log = log.or_insert_with(|| FileLog::new(before));
            log.record_edit(&FileMerger::new(content, name), after, group);
        }
    }

    /// Looks for edits that are lost when another program turns `old` into `new`.
    pub(crate) fn record_outside_change(&mut self, old: &Folder, new: &Folder) {
        for (name, log) in &mut self.logs {
            let saved = read_file(new, name);
            if saved != read_file(old, name) {
                self.n_outside_saves += 1;
                log.record_outside_save(&FileMerger::new(new, name), saved, self.n_outside_saves);
            }
        }
    }

    /// Describes the overwritten edits that the deck still lacks.
    pub(crate) fn list_offers(&self, content: &Folder) -> Vec<Offer> {
        let offers = self.logs.iter().filter_map(|(name, log)| {
            let (id, restored) = log.offer()?;
            let merger = FileMerger::new(content, name);
            let changes = describe_changes(&merger, read_file(content, name), restored);
            let file = content.display_name(name).to_string();
            (!changes.is_empty()).then_some(Offer { id, file, changes })
        });
        offers.collect()
    }

    /// Ends an offer, with an edit that can be undone. Returns the name of the changed file.
    ///
    /// # Errors
    ///
    /// If another program has saved the file since the offer was made, or if `write` fails.
    pub(crate) fn answer_offer(
        &mut self,
        id: u32,
        answer: Answer,
        deck: &mut Inputs,
        write: &mut SaveChanges<'_>,
    ) -> Result<String, EditError> {
        let offered = self.logs.iter().find_map(|(name, log)| {
            let (_, restored) = log.offer().filter(|(offer_id, _)| *offer_id == id)?;
            Some((name.clone(), restored.to_vec()))
        });
        let (name, restored) = offered
            .ok_or_else(|| EditError::from_message("the file has just changed; try again"))?;

        let mut transaction = Transaction::new(deck);
        if let Answer::PutBack = answer {
            transaction.overwrite_file(&name, Some(restored).filter(|file| !file.is_empty()));
        }
        // Whatever the answer, a slide that stays needs its scene, even if it is hidden.
        for table in self.logs.keys() {
            let content = &transaction.inputs().content;
            for (name, bytes) in self.restore_scenes_of_returned_slides(table, content) {
                transaction.overwrite_file(&name, bytes);
            }
        }
        let changes = transaction.commit(write)?;

        let log = self.logs.get_mut(&name).expect("the offer is from it");
        let loss = match answer {
            Answer::PutBack => log.put_back(),
            Answer::LeaveOut => {
                log.leave_out();
                None
            }
        };
        let changed = changes.first().map_or(&name, |change| &change.name);
        let label = deck.content.display_name(changed).to_string();
        let has_changes = !changes.is_empty();
        self.record_edit(label.clone(), changes, deck, None);
        if has_changes && let Some(entry) = self.undo_stack.last_mut().and_then(Arc::get_mut) {
            entry.offer = loss.map(|loss| (name, loss));
        }
        Ok(label)
    }

    /// Deleting a slide also removes its scene. Returns the other files as the slides need them
    /// that an older copy of `table` has brought back.
    fn restore_scenes_of_returned_slides(
        &self,
        table: &str,
        content: &Folder,
    ) -> Vec<(String, Option<Vec<u8>>)> {
        let mut restored = Folder::default();
        let deletions = self.undo_stack.iter().rev();
        for entry in deletions.filter(|entry| has_deleted_returned_row(entry, table, content)) {
            for change in entry.changes.iter().filter(|change| change.name != table) {
                let current = content.files.get(&change.name).cloned().unwrap_or_default();
                restored.files.entry(change.name.clone()).or_insert(current);
                if let Some(Some(bytes)) = revert_file(entry, change, &restored) {
                    restored.files.insert(change.name.clone(), bytes);
                }
            }
        }
        let files = restored.files.into_iter();
        files.map(|(name, bytes)| (name, Some(bytes))).collect()
    }
}

/// Returns whether an edit of several files has removed a row from `table` that is there again.
fn has_deleted_returned_row(entry: &Entry, table: &str, content: &Folder) -> bool {
    let change = entry.changes.iter().find(|change| change.name == table);
    let Some(change) = change.filter(|_| entry.changes.len() > 1) else {
        return false;
    };
    let merger = FileMerger::new(content, table);
    let versions = [
        &change.before,
        &change.after,
        &content.files.get(table).cloned(),
    ];
    let [Some(before), Some(after), Some(current)] =
        versions.map(|bytes| Some(merger.read_grid(bytes.as_ref()?)?.rows))
    else {
        return false;
    };
    let [after, current] =
        [after, current].map(|rows| list_destinations(&match_rows(&before, &rows), before.len()));
    let mut fates = after.iter().zip(&current);
    fates.any(|(after, current)| after.is_none() && current.is_some())
}

fn read_file<'c>(content: &'c Folder, name: &str) -> &'c [u8] {
    content.files.get(name).map_or(&[], Vec::as_slice)
}
