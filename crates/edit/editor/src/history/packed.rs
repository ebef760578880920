//! Turns the changes of an edit into a form that shares unchanged bytes with earlier edits.
//!
//! A workbook may have a photo of many megabytes, and typing changes only a few of its other bytes.
//! So files are cut into chunks, and equal chunks are kept once. The cuts depend on the contents,
//! not on offsets, so they fall into the same places again soon after an insertion.

use crate::transaction::FileChange;
use std::collections::BTreeSet;
use std::sync::Arc;

/// A chunk ends with the first line feed after this many bytes. Compressed data has enough of them.
const CHUNK_BYTES_MIN: usize = 4_096;

type Chunk = Arc<[u8]>;

/// The changes of one edit.
pub struct PackedChanges {
    files: Vec<PackedChange>,
    /// The memory that they take beyond what they share.
    pub n_bytes: usize,
}

struct PackedChange {
    name: String,
    before: Option<Vec<Chunk>>,
    after: Option<Vec<Chunk>>,
}

impl PackedChanges {
    /// Packs `changes`, given the `earlier` ones with the newest first.
    pub fn new(changes: &[FileChange], earlier: &[&PackedChanges]) -> PackedChanges {
        let mut pool = ChunkPool::default();
        let mut files = Vec::new();
        for change in changes {
            let mut earlier = earlier.iter().flat_map(|changes| &changes.files);
            if let Some(last) = earlier.find(|last| last.name == change.name) {
                let versions = last.before.iter().chain(&last.after);
                pool.chunks.extend(versions.flatten().cloned());
            }
            files.push(PackedChange {
                name: change.name.clone(),
                before: change.before.as_deref().map(|file| pool.cut(file)),
                after: change.after.as_deref().map(|file| pool.cut(file)),
            });
        }
        let n_bytes = pool.n_added_bytes;
        PackedChanges { files, n_bytes }
    }

    /// Returns the changes with their whole files.
    pub fn unpack(&self) -> Vec<FileChange> {
        let changes = self.files.iter().map(|change| FileChange {
            name: change.name.clone(),
            before: change.before.as_deref().map(<[Chunk]>::concat),
            after: change.after.as_deref().map(<[Chunk]>::concat),
        });
        changes.collect()
    }
}

#[derive(Default)]
struct ChunkPool {
    chunks: BTreeSet<Chunk>,
    n_added_bytes: usize,
}

impl ChunkPool {
    fn cut(&mut self, mut file: &[u8]) -> Vec<Chunk> {
        let mut chunks = Vec::new();
        while !file.is_empty() {
            let tail = file.get(CHUNK_BYTES_MIN..).unwrap_or_default();
            let line_feed = tail.iter().position(|byte| *byte == b'\n');
            let length = line_feed.map_or(file.len(), |offset| CHUNK_BYTES_MIN + offset + 1);
            let (bytes, rest) = file.split_at(length);
            if !self.chunks.contains(bytes) {
                self.n_added_bytes += length;
                self.chunks.insert(bytes.into());
            }
            chunks.extend(self.chunks.get(bytes).cloned());
            file = rest;
        }
        self.n_added_bytes += size_of_val(&chunks[..]);
        chunks
    }
}

#[cfg(test)]
mod tests {
    use super::{CHUNK_BYTES_MIN, FileChange, PackedChanges};
    use simulation::rng::SeededRng;

    #[test]
    fn a_photo_between_two_changes_is_shared() {
        let mut chance = SeededRng::new([1, 2, 3, 4]);
        let photo = Vec::from_iter((0..500_000).map(|_| chance.next_below(256) as u8));
        let version = |text: &str| Some([text.as_bytes(), &photo, text.as_bytes()].concat());
        let change = |before, after| {
            vec![FileChange {
                name: "slides.xlsx".into(),
                before: version(before),
                after: version(after),
            }]
        };

        let first = PackedChanges::new(&change("a", "a b"), &[]);
        let changes = change("a b", "a b and more");
        let second = PackedChanges::new(&changes, &[&first]);
        assert_eq!(second.unpack(), changes);
        assert!(second.n_bytes < 5 * CHUNK_BYTES_MIN, "{}", second.n_bytes);
    }
}
