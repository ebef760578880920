//! Turns the versions of one file into the edits that another program has overwritten.
//!
//! A text editor that saves an older copy removes all that was edited in the meantime. To find out
//! what that is, we look for the version from which the saved one has come, and offer the edits
//! that are not among its ancestors:
//!
//! | version | by | rows |
//! |---|---|---|
//! | 1 | | Reads: ask. Writes: tell |
//! | 2 | the editor | Reads: ask two. Writes: tell |
//! | 3 | another program | Reads: ask. Writes: tell all |
//!
//! Version 1 has one row of version 3, and version 2 has none. So 3 has come from 1, and the offer
//! is "Reads: ask two. Writes: tell all". If the save has changed the edited row, too, its words
//! decide ([`super::evidence`]). In doubt we take the older version, so that the author is asked.
//!
//! An offer follows from the versions and their parents, so it is the same after a restart.

use crate::history::evidence::{Proof, keeps_edit};
use crate::history::versions::{Source, Version, VersionList};
use crate::merge::grid::Grid;
use crate::merge::match_rows::{list_destinations, match_rows};
use crate::merge::text::{Merged, Versions};
use crate::merge::{Document, FileMerger};
use crate::offer::{Offer, describe_offer};
use serde::Serialize;
use table::sheet::is_spreadsheet;

/// The versions of a file since the editor has first changed it. A missing file counts as empty.
#[derive(Clone, Serialize)]
#[serde(transparent)]
pub struct FileLog {
    pub(super) versions: VersionList,
    /// The group of the last edit, such as the words that were typed without a pause.
    #[serde(skip)]
    last_group: Option<String>,
    /// What the author is shown. It is computed after a save by another program, not after a key.
    #[serde(skip)]
    pub(super) offer: Option<Offer>,
}

/// A file, and the same with some overwritten edits.
pub struct Restoration {
    pub current: Document,
    pub restored: Merged<Document>,
    /// The numbers of those edits.
    pub numbers: Vec<u32>,
}

impl FileLog {
    /// Starts a log without an offer.
    pub fn new(versions: VersionList) -> FileLog {
        FileLog {
            versions,
            last_group: None,
            offer: None,
        }
    }

    /// Adds a version from the editor. It replaces the last one, if that is of the same `group`.
    pub fn record_edit(
        &mut self,
        number: u32,
        source: Source,
        document: &Document,
        group: Option<&str>,
    ) {
        let index = self.versions.as_slice().len() - 1;
        let continues = group.is_some() && group == self.last_group.as_deref();
        if continues && index > 0 && self.versions.last().source == Source::Editor {
            self.versions.remove(index);
        }
        let is_added = self.versions.push(number, source, document);
        self.last_group = group.filter(|_| is_added).map(String::from);
    }

    /// Adds a version from another program, and offers the edits that it lacks.
    pub fn record_outside_save(&mut self, number: u32, merger: &FileMerger<'_>, bytes: &[u8]) {
        // Many programs remove or empty a file just before they write it. So that version is not
        // logged, and the next save is compared with the one before.
        if let Some(saved) = merger.read(bytes).filter(|_| !bytes.is_empty())
            && self.versions.push(number, Source::Other, &saved)
            && let Some(origin) = self.find_origin(merger, &saved)
        {
            self.versions.set_last_parent(origin.number);
        }
        self.update_offer(merger, bytes);
    }

    /// Returns the version from which the last one, which says `saved`, has come.
    fn find_origin(&self, merger: &FileMerger<'_>, saved: &Document) -> Option<&Version> {
        let all = self.versions.as_slice();
        let closest = self.versions.list_closest_to_last().into_iter();
        let closest = Vec::from_iter(
            closest.filter_map(|index| Some((&all[index], all[index].read(merger.is_table())?))),
        );
        let choose = |proof_of_edit: Proof| {
            let origin = closest.iter().reduce(|older, newer| {
                let documents = Versions {
                    base: &older.1,
                    wanted: &newer.1,
                    current: saved,
                };
                let proof = match newer.0.source {
                    Source::Editor => proof_of_edit,
                    Source::Other => Proof::SomeWords,
                };
                if keeps_edit(documents, proof) {
                    newer
                } else {
                    older
                }
            });
            origin.map(|(version, _)| *version)
        };

        // A copy that lacks a later edit is old in any case, so similar words may be chance.
        let origin = choose(Proof::SomeWords)?;
        let is_latest = origin.number == all[all.len() - 2].number;
        if is_latest {
            Some(origin)
        } else {
            choose(Proof::AllWords)
        }
    }

    /// Describes what the file, which now has these `bytes`, lacks of the overwritten edits.
    pub fn update_offer(&mut self, merger: &FileMerger<'_>, bytes: &[u8]) {
        self.offer = None;
        while let Some(restoration) = self.restore(merger, bytes) {
            self.offer = describe_offer(merger.name(), &restoration.current, &restoration.restored);
            if self.offer.is_some() || restoration.numbers.is_empty() {
                break;
            }
            // The file has these edits after all. If they stayed on offer, they would reappear as
            // soon as the author changes their words on purpose.
            self.versions.set_included(&restoration.numbers, true);
        }
    }

    /// Applies the overwritten edits to a file. Returns `None` if there are none, or if the file
    /// cannot be read.
    pub fn restore(&self, merger: &FileMerger<'_>, bytes: &[u8]) -> Option<Restoration> {
        let read = |version: &Version| version.read(merger.is_table());
        if bytes.is_empty() {
            // A workbook cannot be made again from its texts.
            let last =
                read(self.versions.last()).filter(|_| !is_spreadsheet(merger.name(), bytes))?;
            return Some(Restoration {
                current: last.cleared(),
                restored: Merged::without_conflict(last),
                numbers: Vec::new(),
            });
        }

        // Edits that follow each other are replayed as one, so that their detours leave no trace.
        let all_series = self.versions.list_overwritten_series();
        let base = read(&all_series.first()?[0])?;
        let (mut wanted, mut numbers) = (base.clone(), Vec::new());
        for series in all_series {
            let merged = merger.merge(Versions {
                base: &read(&series[0])?,
                wanted: &read(series.last()?)?,
                current: &wanted,
            });
            // The author has typed two versions of the same words. The second gets the next offer.
            if merged.own != merged.other {
                break;
            }
            wanted = merged.own;
            numbers.extend(series[1..].iter().map(|version| version.number));
        }

        let current = merger.read(bytes)?;
        let restored = merger.merge(Versions {
            base: &base,
            wanted: &wanted,
            current: &current,
        });
        Some(Restoration {
            current,
            restored,
            numbers,
        })
    }

    /// Returns the file before and after the edit with this number, if that has changed it.
    pub fn read_edit(&self, number: u32, is_table: bool) -> Option<(Document, Document)> {
        let mut edits = self.versions.as_slice().array_windows();
        let [before, after] = edits.find(|[_, after]| after.number == number)?;
        Some((before.read(is_table)?, after.read(is_table)?))
    }

    /// Returns whether an edit of this table has removed a row that the `current` one has again.
    pub fn has_deleted_returned_row(&self, number: u32, current: &Grid) -> bool {
        let Some((Document::Table(before), Document::Table(after))) = self.read_edit(number, true)
        else {
            return false;
        };
        let [after, current] = [&after, current].map(|grid| {
            list_destinations(&match_rows(&before.rows, &grid.rows), before.rows.len())
        });
        let mut fates = after.iter().zip(&current);
        fates.any(|(after, current)| after.is_none() && current.is_some())
    }
}
