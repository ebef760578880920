//! The set of states that a search has visited, as rows of words.
//!
//! Most successors of a state have been visited before, so a search spends much of its time looking
//! up rows in a table that fits in no CPU cache. Each slot of the table therefore has only four
//! bytes, and [`StateSet::prefetch`] loads what the next lookups need in advance, so that their
//! cache misses overlap.

use crate::hash::PortableHasher;
use std::hash::Hasher;
use std::hint::black_box;

/// Marks an empty slot of the table.
const EMPTY: u32 = u32::MAX;
/// The initial size of the table.
const INITIAL_SLOTS: usize = 16;

/// A set of rows of equal length, indexed in the order of insertion.
#[derive(Debug)]
pub struct StateSet {
    width: usize,
    words: Vec<u64>,
    len: usize,
    /// A hash table with linear probing, whose size is a power of two. The low bits of an entry, as
    /// many as a slot index needs, are the index of the row. The other bits come from its hash, so
    /// that few other rows have to be compared.
    table: Vec<u32>,
}

impl StateSet {
    /// Creates an empty set for rows of `width` words.
    pub fn new(width: usize) -> StateSet {
        StateSet {
            width,
            words: Vec::new(),
            len: 0,
            table: vec![EMPTY; INITIAL_SLOTS],
        }
    }

    /// The length of every row, in words.
    pub fn width(&self) -> usize {
        self.width
    }

    /// The number of rows.
    pub fn len(&self) -> usize {
        self.len
    }

    /// Returns the row with this index.
    #[inline]
    pub fn row(&self, index: usize) -> &[u64] {
        &self.words[index * self.width..(index + 1) * self.width]
    }

    /// Inserts a row. Returns its index, and whether it is new.
    #[inline]
    pub fn insert(&mut self, row: &[u64]) -> (usize, bool) {
        self.insert_hashed(hash_row(row), row)
    }

    /// Like [`StateSet::insert`], for a row whose [`hash_row`] is already known.
    #[inline]
    pub fn insert_hashed(&mut self, hash: u64, row: &[u64]) -> (usize, bool) {
        assert_eq!(row.len(), self.width);
        // At most three quarters full: probes stay short, and no row index has all its bits set, so
        // no entry can be mistaken for `EMPTY`.
        if self.len * 4 >= self.table.len() * 3 {
            self.grow_table();
        }

        let slot = match self.find_row_or_free_slot(hash, row) {
            Ok(index) => return (index, false),
            Err(slot) => slot,
        };

        let mask = self.row_index_mask();
        let index = self.len;
        self.table[slot as usize] = hash as u32 & !mask | index as u32;
        self.words.extend_from_slice(row);
        self.len += 1;
        (index, true)
    }

    /// Whether the set contains a row, given its [`hash_row`].
    #[inline]
    pub fn contains(&self, hash: u64, row: &[u64]) -> bool {
        self.find_row_or_free_slot(hash, row).is_ok()
    }

    /// Returns the index of a row or, if it is absent, the empty slot where it belongs.
    #[inline]
    fn find_row_or_free_slot(&self, hash: u64, row: &[u64]) -> Result<usize, u32> {
        let mask = self.row_index_mask();
        let mut slot = hash as u32 & mask;
        loop {
            let entry = self.table[slot as usize];
            if entry == EMPTY {
                return Err(slot);
            }

            let index = (entry & mask) as usize;
            // Compare the hash bits first, which usually saves loading a row that differs.
            if (entry ^ hash as u32) & !mask == 0 && rows_equal(self.row(index), row) {
                return Ok(index);
            }

            slot = (slot + 1) & mask;
        }
    }

    /// Loads the slots for these hashes into the CPU cache, and also their rows if those are likely
    /// to match.
    #[inline]
    pub fn prefetch(&self, hashes: impl Iterator<Item = u64>) {
        let mask = self.row_index_mask();
        // An `EMPTY` entry points past the last row, so positions are clamped to this.
        let last = self.words.len().saturating_sub(1);
        let mut read = 0;
        for hash in hashes {
            let entry = self.table[(hash as u32 & mask) as usize];
            let is_likely = (entry ^ hash as u32) & !mask == 0;
            // Multiplying instead of branching avoids a misprediction: an unlikely entry loads word
            // 0.
            let first = ((entry & mask) as usize * self.width * usize::from(is_likely)).min(last);
            read ^= self.words.get(first).copied().unwrap_or_default();
        }
        // Keeps the compiler from removing the loads.
        black_box(read);
    }

    /// Returns the mask for the bits of an entry that hold the index of a row.
    #[inline]
    fn row_index_mask(&self) -> u32 {
        (self.table.len() - 1) as u32
    }

    fn grow_table(&mut self) {
        let size = self.table.len() * 2;
        assert!(
            u32::try_from(size - 1).is_ok(),
            "a search stops before it has so many"
        );
        self.table.clear();
        self.table.resize(size, EMPTY);

        let mask = self.row_index_mask();
        for index in 0..self.len {
            // An entry lacks the low bits of its hash, so the row has to be hashed again.
            let hash = hash_row(self.row(index)) as u32;
            let mut slot = hash & mask;
            while self.table[slot as usize] != EMPTY {
                slot = (slot + 1) & mask;
            }
            self.table[slot as usize] = hash & !mask | index as u32;
        }
    }

    /// Pads every row with zeros to the new width. Rows keep their indices.
    pub fn widen_rows(&mut self, width: usize) {
        let old = std::mem::replace(self, StateSet::new(width));
        let mut row = vec![0; width];

        self.words.reserve(old.len() * width);
        for index in 0..old.len() {
            row[..old.width].copy_from_slice(old.row(index));
            self.insert(&row);
        }
    }

    /// The size of the rows themselves in bytes.
    pub fn row_bytes(&self) -> usize {
        self.words.len() * 8
    }

    /// The approximate total size in bytes.
    pub fn memory_bytes(&self) -> usize {
        // A word has eight bytes, and a slot four.
        self.words.capacity() * 8 + self.table.capacity() * 4
    }
}

/// Compares two rows of equal length. They are so short that calling `memcmp` would take longer.
#[inline]
fn rows_equal(a: &[u64], b: &[u64]) -> bool {
    a.iter().zip(b).all(|(a, b)| a == b)
}

/// Hashes a row without its trailing zeros, so that it keeps its hash when it is widened.
#[inline]
pub fn hash_row(row: &[u64]) -> u64 {
    let mut hasher = PortableHasher::default();
    let zeros = row.iter().rev().take_while(|word| **word == 0).count();
    for word in &row[..row.len() - zeros] {
        hasher.write_u64(*word);
    }
    hasher.finish()
}

#[cfg(test)]
mod tests {
    use super::{StateSet, hash_row};

    #[test]
    fn a_row_keeps_its_index_when_reinserted_or_widened() {
        let mut visited = StateSet::new(2);
        for index in 0..1000 {
            assert_eq!(visited.insert(&[index, index % 7]), (index as usize, true));
        }
        assert_eq!(visited.insert(&[500, 500 % 7]), (500, false));
        visited.widen_rows(3);
        assert_eq!(visited.len(), 1000);
        assert_eq!(visited.insert(&[500, 500 % 7, 0]), (500, false));
        assert_eq!(visited.insert(&[500, 500 % 7, 1]), (1000, true));
        assert_eq!(visited.row(999), [999, 999 % 7, 0]);
        assert_eq!(hash_row(&[500, 3]), hash_row(&[500, 3, 0, 0]));
        assert_ne!(hash_row(&[500, 3]), hash_row(&[500, 0, 3]));
    }
}
