//! Turns the versions of one file into the edits that another program has overwritten.
//!
//! A text editor that saves an older copy removes all that was edited in the meantime. To find out
//! what that is, we look for the version from which the saved one has come, and replay all later
//! edits on the saved one:
//!
//! | version | by | rows |
//! |---|---|---|
//! | 1 | | Reads: ask. Writes: tell |
//! | 2 | the editor | Reads: ask two. Writes: tell |
//! | 3 | another program | Reads: ask. Writes: tell all |
//!
//! Version 1 lacks one row of version 3, and version 2 lacks two. So 3 has come from 1, and the
//! offer is "Reads: ask two. Writes: tell all". In doubt we take the older version, because
//! replaying an edit that the save already has changes nothing.

use crate::merge::text::Versions;
use crate::merge::{FileMerger, decode};
use std::collections::BTreeSet;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};
use std::sync::{Arc, OnceLock};

/// How many versions of a file are kept. Edits before those cannot be offered.
const VERSIONS_MAX: usize = 1_000;

/// The versions of a file since the editor has first changed it. A missing file counts as empty.
#[derive(Clone)]
pub struct FileLog {
    /// From the oldest to the current one.
    versions: Vec<Arc<Version>>,
    /// The versions before this index have edits that the author has chosen to leave out.
    n_settled: usize,
    /// The group of the last edit, such as the letters of one word.
    last_group: Option<String>,
    loss: Option<Arc<Loss>>,
}

struct Version {
    bytes: Vec<u8>,
    is_from_editor: bool,
    /// The hashes of its rows or lines, once a save by another program has needed them.
    row_hashes: OnceLock<BTreeSet<u64>>,
}

/// The last save of another program, which lacks some edits.
pub(super) struct Loss {
    id: u32,
    saved: Vec<u8>,
    /// The same with those edits.
    saved_with_edits: Vec<u8>,
    /// The current version with those edits.
    restored: Vec<u8>,
}

impl FileLog {
    /// Starts a log with the version before the first edit.
    pub fn new(bytes: &[u8]) -> FileLog {
        FileLog {
            versions: vec![Version::new(bytes, false)],
            n_settled: 0,
            last_group: None,
            loss: None,
        }
    }

    /// Returns the identifier of the offer, if there is one, and the file as it would be with it.
    pub fn offer(&self) -> Option<(u32, &[u8])> {
        self.loss.as_ref().map(|loss| (loss.id, &loss.restored[..]))
    }

    /// Ends the offer, which the author has accepted, and returns it for [`FileLog::reopen`].
    pub(super) fn put_back(&mut self) -> Option<Arc<Loss>> {
        self.loss.take()
    }

    /// Offers the same edits again, unless there is a newer offer.
    pub(super) fn reopen(&mut self, loss: &Arc<Loss>) {
        self.loss.get_or_insert_with(|| loss.clone());
    }

    /// Ends the offer. The next saves of the same program do not bring it up again.
    pub fn leave_out(&mut self) {
        self.loss = None;
        let last_save = self
            .versions
            .iter()
            .rposition(|version| !version.is_from_editor);
        self.n_settled = last_save.unwrap_or(0);
    }

    /// Adds a version from the editor. It replaces the last one, if that is of the same `group`.
    pub fn record_edit(&mut self, merger: &FileMerger<'_>, bytes: &[u8], group: Option<&str>) {
        let continues = group.is_some() && group == self.last_group.as_deref();
        self.last_group = group.map(String::from);
        self.versions
            .pop_if(|last| continues && last.is_from_editor);
        self.push(bytes, true);

        if let Some(loss) = self.loss.take() {
            let restored = replay(merger, &loss.saved, &loss.saved_with_edits, bytes);
            let has_all = restored == bytes || bytes == loss.restored;
            self.loss = (!has_all).then(|| {
                Arc::new(Loss {
                    id: loss.id,
                    saved: loss.saved.clone(),
                    saved_with_edits: loss.saved_with_edits.clone(),
                    restored,
                })
            });
        }
    }

    /// Adds a version from another program. If that lacks edits, their offer gets this `id`.
    pub fn record_outside_save(&mut self, merger: &FileMerger<'_>, bytes: &[u8], id: u32) {
        // An open offer counts as an edit, so that it is replayed like the others.
        if let Some(loss) = self.loss.take()
            && !loss.saved.is_empty()
        {
            self.push(&loss.restored, true);
        }

        let saved = Version::new(bytes, false);
        let restored = if bytes.is_empty() {
            // Many programs remove or empty a file just before they write it. So this version is
            // not logged, and the next save is compared with the one before.
            self.versions[self.versions.len() - 1].bytes.clone()
        } else {
            let restored = self.replay_edits_after(self.find_origin(merger, &saved), merger, bytes);
            self.push_version(saved);
            restored
        };
        self.loss = (restored != bytes).then(|| {
            Arc::new(Loss {
                id,
                saved: bytes.to_vec(),
                saved_with_edits: restored.clone(),
                restored,
            })
        });
    }

    /// Returns the index of the version that lacks the fewest rows of `saved`.
    fn find_origin(&self, merger: &FileMerger<'_>, saved: &Version) -> usize {
        let rows = saved.row_hashes(merger);
        let origin = (0..self.versions.len()).min_by_key(|index| {
            let n_lacking = rows
                .difference(self.versions[*index].row_hashes(merger))
                .count();
            (n_lacking, *index < self.n_settled)
        });
        origin.unwrap_or(0)
    }

    /// Edits that follow each other are replayed as one, so that their detours leave no trace.
    fn replay_edits_after(&self, origin: usize, merger: &FileMerger<'_>, saved: &[u8]) -> Vec<u8> {
        let mut restored = saved.to_vec();
        for series in self.versions[origin..].chunk_by(|_, next| next.is_from_editor) {
            if let [before, .., after] = series {
                restored = replay(merger, &before.bytes, &after.bytes, &restored);
            }
        }
        restored
    }

    fn push(&mut self, bytes: &[u8], is_from_editor: bool) {
        self.push_version(Version::new(bytes, is_from_editor));
    }

    fn push_version(&mut self, version: Arc<Version>) {
        if self.versions.len() == VERSIONS_MAX {
            self.versions.remove(0);
            self.n_settled = self.n_settled.saturating_sub(1);
        }
        self.versions.push(version);
    }
}

impl Version {
    fn new(bytes: &[u8], is_from_editor: bool) -> Arc<Version> {
        Arc::new(Version {
            bytes: bytes.to_vec(),
            is_from_editor,
            row_hashes: OnceLock::new(),
        })
    }

    fn row_hashes(&self, merger: &FileMerger<'_>) -> &BTreeSet<u64> {
        let hasher = BuildHasherDefault::<DefaultHasher>::default();
        self.row_hashes
            .get_or_init(|| match merger.read_grid(&self.bytes) {
                Some(grid) => grid.rows.iter().map(|row| hasher.hash_one(row)).collect(),
                None => {
                    let text = decode(&self.bytes).unwrap_or_default();
                    text.lines().map(|line| hasher.hash_one(line)).collect()
                }
            })
    }
}

/// Applies the edit from `before` to `after` to `current`. If that is impossible, as when the file
/// has been removed, the edited version is offered as a whole.
fn replay(merger: &FileMerger<'_>, before: &[u8], after: &[u8], current: &[u8]) -> Vec<u8> {
    let merged = merger.merge(Versions {
        base: before,
        wanted: after,
        current,
    });
    merged.map_or_else(|| after.to_vec(), |merged| merged.value)
}
