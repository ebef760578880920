//! Logs the recent edits of a deck, offers those that another program has overwritten, and carries
//! out the author's answer.
//!
//! Whether the user of that program meant to remove them is unknown, so nothing is put back by
//! itself. An answer is never refused for the errors that it causes: those can be repaired or
//! undone, but a refused text could only be copied by hand.
//!
//! A host can store the log as JSON: `{ "format": 1, "files": { "slides.tsv": [VERSION, …] } }`.
//! `versions.rs` has the form of a version. Every later Synod must read this format.

use crate::error::EditError;
use crate::history::file_log::{FileLog, Restoration};
use crate::history::versions::{Source, Version, VersionList};
use crate::merge::text::Versions;
use crate::merge::{Document, FileMerger};
use crate::offer::{Answer, Offer, apply_choices, describe_offer};
use crate::transaction::{FileChange, Transaction};
use generator::site::read::deck_files::{FileKind, classify_file};
use generator::site::{Folder, is_slide_table};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The folder within a deck in which a host stores the log.
pub const FOLDER: &str = ".synod-edits";
/// The number of the stored format.
const FORMAT: u32 = 1;

/// The recent versions of each file that has been edited, with the open offers.
#[derive(Clone, Default)]
pub struct EditLog {
    /// By the path of the file within the deck.
    files: BTreeMap<String, FileLog>,
    /// Grows with each change, and numbers the versions.
    revision: u32,
}

#[derive(Serialize, Deserialize)]
struct Stored<Files> {
    format: u32,
    files: Files,
}

/// An offer that has been answered, which undo can open again.
#[derive(Clone)]
pub(super) struct ClosedOffer {
    pub file: String,
    /// The numbers of its edits.
    numbers: Vec<u32>,
    /// Whether all of them have been put back. They then stay protected as they are. Otherwise they
    /// are declined, and whatever has been put back of them is a new edit.
    is_accepted: bool,
}

impl EditLog {
    /// Reads what [`EditLog::to_json`] has written.
    ///
    /// # Errors
    ///
    /// The reason, if the text is damaged or in a later format.
    pub fn from_json(json: &[u8]) -> Result<EditLog, &'static str> {
        let damaged = "it is damaged";
        let stored: Stored<serde_json::Value> = serde_json::from_slice(json).or(Err(damaged))?;
        if stored.format > FORMAT {
            return Err("a newer Synod has written it");
        }
        let files: BTreeMap<String, Vec<Version>> =
            serde_json::from_value(stored.files).or(Err(damaged))?;

        let mut log = EditLog::default();
        for (name, versions) in files {
            let is_table = FileMerger::new(&Folder::default(), &name).is_table();
            let versions = VersionList::from_stored(versions, is_table);
            let versions = versions.filter(|_| is_logged(&name)).ok_or(damaged)?;
            log.revision = log.revision.max(versions.last().number);
            log.files.insert(name, FileLog::new(versions));
        }
        Ok(log)
    }

    /// Returns the log in the stored format.
    pub fn to_json(&self) -> Vec<u8> {
        let stored = Stored {
            format: FORMAT,
            files: &self.files,
        };
        serde_json::to_vec(&stored).expect("texts and numbers are JSON")
    }

    /// Returns a number that changes whenever the log has to be stored again.
    pub fn revision(&self) -> u32 {
        self.revision
    }

    /// Returns the open offers, one for each file.
    pub fn list_offers(&self, content: &Folder) -> Vec<Offer> {
        let offers = self.files.values().filter_map(|log| log.offer.clone());
        let offers = offers.map(|offer| Offer {
            file: content.display_name(&offer.file).to_string(),
            ..offer
        });
        offers.collect()
    }

    /// Adds the files that an edit has changed.
    pub(super) fn record_edit(
        &mut self,
        changes: &[FileChange],
        content: &Folder,
        group: Option<&str>,
    ) {
        self.record_changes(changes, Source::Editor, content, group);
    }

    fn record_changes(
        &mut self,
        changes: &[FileChange],
        source: Source,
        content: &Folder,
        group: Option<&str>,
    ) {
        self.advance();
        for change in changes.iter().filter(|change| is_logged(&change.name)) {
            let merger = FileMerger::new(content, &change.name);
            let read = |bytes: &Option<Vec<u8>>| merger.read(bytes.as_deref().unwrap_or_default());
            let Some(after) = read(&change.after) else {
                continue;
            };
            let log = self.files.entry(change.name.clone()).or_insert_with(|| {
                let before = read(&change.before).unwrap_or_else(|| after.cleared());
                FileLog::new(VersionList::new(&before))
            });
            log.record_edit(self.revision, source, &after, group);
        }
    }

    /// Looks for edits that are lost when another program turns `old` into `new`. If there are no
    /// old files, the host has just started, and any file may have changed.
    pub(crate) fn record_outside_change(&mut self, old: &Folder, new: &Folder) {
        // An author who has changed the format of the table does not miss the old file.
        if new.files.keys().any(|name| is_slide_table(name)) {
            let is_replaced = |name: &str| is_slide_table(name) && !new.files.contains_key(name);
            self.files.retain(|name, _| !is_replaced(name));
        }
        let names = Vec::from_iter(self.files.keys().cloned());
        for name in names {
            let saved = read_file(new, &name);
            if old.files.is_empty() || saved != read_file(old, &name) {
                let number = self.advance();
                let merger = FileMerger::new(new, &name);
                self.file_mut(&name)
                    .record_outside_save(number, &merger, saved);
            }
        }
    }

    /// Patches the files as an `answer` to the offer `id` asks. Returns what is to be closed once
    /// they are saved.
    pub(super) fn apply_answer(
        &mut self,
        id: u32,
        answer: &Answer,
        transaction: &mut Transaction<'_>,
    ) -> Result<ClosedOffer, EditError> {
        let mut logs = self.files.iter();
        let offered = logs.find(|(_, log)| log.offer.as_ref().is_some_and(|offer| offer.id == id));
        let (name, _) = offered
            .ok_or_else(|| EditError::from_message("the file has just changed; try again"))?;
        let name = name.clone();

        let content = &transaction.inputs().content;
        let restoration =
            self.files[&name].restore(&FileMerger::new(content, &name), read_file(content, &name));
        let restoration = restoration
            .ok_or_else(|| EditError::from_message(format!("fix the errors in `{name}` first")))?;
        if let Answer::PutBack { keeps_own } = answer {
            let file = self.write_restoration(&name, &restoration, keeps_own, content)?;
            transaction.overwrite_file(&name, Some(file).filter(|file| !file.is_empty()));
        }
        let is_accepted =
            matches!(answer, Answer::PutBack { keeps_own } if !keeps_own.contains(&false));
        // Whatever the answer, a slide that stays needs its scene, even if it is hidden.
        let offer = ClosedOffer {
            file: name,
            numbers: restoration.numbers,
            is_accepted,
        };
        self.restore_scenes_of_returned_slides(&offer, transaction);
        Ok(offer)
    }

    fn write_restoration(
        &mut self,
        name: &str,
        Restoration {
            current, restored, ..
        }: &Restoration,
        keeps_own: &[bool],
        content: &Folder,
    ) -> Result<Vec<u8>, EditError> {
        let (merger, bytes) = (FileMerger::new(content, name), read_file(content, name));
        let log = self.file_mut(name);
        // What has been typed since the offer was made can lead to other choices.
        if let Some(offer) = describe_offer(name, current, restored)
            && !offer.choices.is_empty()
        {
            let was_shown = log
                .offer
                .as_ref()
                .is_some_and(|shown| shown.choices == offer.choices);
            if !was_shown || keeps_own.len() != offer.choices.len() {
                log.offer = Some(offer);
                let message = "the same words have two versions; choose one, and try again";
                return Err(EditError::from_message(message));
            }
        }
        let document = apply_choices(restored, keeps_own);
        merger
            .write(bytes, &document)
            .map_err(EditError::from_message)
    }

    /// Deleting a slide also removes its scene. Brings back what the other files had for the slides
    /// that an older copy of the table has again.
    fn restore_scenes_of_returned_slides(
        &self,
        offer: &ClosedOffer,
        transaction: &mut Transaction<'_>,
    ) {
        let table = &offer.file;
        let content = &transaction.inputs().content;
        let current = FileMerger::new(content, table).read(read_file(content, table));
        let Some(Document::Table(current)) = current else {
            return;
        };

        let table_log = &self.files[table];
        for &number in offer.numbers.iter().rev() {
            for (name, log) in self.files.iter().filter(|(name, _)| *name != table) {
                let content = &transaction.inputs().content;
                let (merger, bytes) = (FileMerger::new(content, name), read_file(content, name));
                if let Some((before, after)) = log.read_edit(number, merger.is_table())
                    && table_log.has_deleted_returned_row(number, &current)
                    && let Some(document) = merger.read(bytes)
                {
                    let reverted = merger.merge(Versions {
                        base: &after,
                        wanted: &before,
                        current: &document,
                    });
                    if let Ok(file) = merger.write(bytes, &reverted.other) {
                        transaction.overwrite_file(name, Some(file));
                    }
                }
            }
        }
    }

    /// Records the `changes` of an answer, and closes its offer. For an undo, opens it again.
    pub(super) fn record_answer(
        &mut self,
        offer: &ClosedOffer,
        is_undo: bool,
        changes: &[FileChange],
        content: &Folder,
    ) {
        let source = if offer.is_accepted {
            Source::Other
        } else {
            Source::Editor
        };
        self.record_changes(changes, source, content, None);

        let number = self.advance();
        let Some(log) = self.files.get_mut(&offer.file) else {
            return;
        };
        if offer.is_accepted {
            log.versions.set_included(&offer.numbers, !is_undo);
        } else {
            let source = if is_undo {
                Source::Editor
            } else {
                Source::Other
            };
            log.versions.set_source(&offer.numbers, source);
        }

        let (merger, bytes) = (
            FileMerger::new(content, &offer.file),
            read_file(content, &offer.file),
        );
        // From now on, it is on purpose that the file is empty or missing.
        if !is_undo
            && bytes.is_empty()
            && let Some(last) = log.versions.last().read(merger.is_table())
        {
            log.versions.push(number, Source::Other, &last.cleared());
        }
        log.update_offer(&merger, bytes);
    }

    fn advance(&mut self) -> u32 {
        self.revision = self.revision.saturating_add(1);
        self.revision
    }

    fn file_mut(&mut self, name: &str) -> &mut FileLog {
        self.files.get_mut(name).expect("the name is from the log")
    }
}

/// Returns whether a file has texts that the editor changes.
fn is_logged(name: &str) -> bool {
    use FileKind::{Main, Protocol, Translation};
    matches!(classify_file(name), Some(Main | Protocol | Translation))
}

fn read_file<'c>(content: &'c Folder, name: &str) -> &'c [u8] {
    content.files.get(name).map_or(&[], Vec::as_slice)
}
