//! The set of states that a search has visited, as rows of words.
//!
//! Most successors of a state have been visited before, so a search spends much of its time looking
//! up rows in a table that fits in no CPU cache. Each slot of the table therefore has only four
//! bytes, and [`StateSet::prefetch`] loads what the next lookups need in advance, so that their
//! cache misses overlap.

use crate::hash::SameHasher;
use std::hash::Hasher;
use std::hint::black_box;

/// Marks an empty slot of the table.
const EMPTY: u32 = u32::MAX;
/// The initial size of the table.
const SMALLEST: usize = 16;

/// A set of rows of equal length, indexed in the order of insertion.
#[derive(Debug)]
pub struct Visited {
    width: usize,
    words: Vec<u64>,
    len: usize,
    /// A hash table with linear probing, whose size is a power of two. The low bits of an entry, as
    /// many as a slot index needs, are the index of the row. The other bits come from its hash, so
    /// that few other rows have to be compared.
    table: Vec<u32>,
}

impl Visited {
    /// Creates an empty set for rows of `width` words.
    pub fn new(width: usize) -> Visited {
        Visited {
            width,
            words: Vec::new(),
            len: 0,
            table: vec![EMPTY; SMALLEST],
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
        self.insert_hashed(hash(row), row)
    }

    /// Like [`StateSet::insert`], for a row whose [`hash_row`] is already known.
    #[inline]
    pub fn insert_hashed(&mut self, hash: u64, row: &[u64]) -> (usize, bool) {
        debug_assert_eq!(row.len(), self.width);
        // At most three quarters full: probes stay short, and no row index has all its bits set, so
        // no entry can be mistaken for `EMPTY`.
        if self.len * 4 >= self.table.len() * 3 {
            self.enlarge();
        }

        let slot = match self.find(hash, row) {
            Ok(index) => return (index, false),
            Err(slot) => slot,
        };

        let mask = self.mask();
        let index = self.len;
        self.table[slot as usize] = hash as u32 & !mask | index as u32;
        self.words.extend_from_slice(row);
        self.len += 1;
        (index, true)
    }

    /// Whether the set contains a row, given its [`hash_row`].
    #[inline]
    pub fn has(&self, hash: u64, row: &[u64]) -> bool {
        self.find(hash, row).is_ok()
    }

    /// Returns the index of a row or, if it is absent, the empty slot where it belongs.
    #[inline]
    fn find(&self, hash: u64, row: &[u64]) -> Result<usize, u32> {
        let mask = self.mask();
        let mut slot = hash as u32 & mask;
        loop {
            let entry = self.table[slot as usize];
            if entry == EMPTY {
                return Err(slot);
            }

            let index = (entry & mask) as usize;
            if (entry ^ hash as u32) & !mask == 0 && is_same(self.row(index), row) {
                return Ok(index);
            }

            slot = (slot + 1) & mask;
        }
    }

    /// Loads the slots for these hashes into the CPU cache, and also their rows if those are likely
    /// to match.
    #[inline]
    pub fn fetch(&self, hashes: impl Iterator<Item = u64>) {
        let mask = self.mask();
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
    fn mask(&self) -> u32 {
        (self.table.len() - 1) as u32
    }

    fn enlarge(&mut self) {
        let size = self.table.len() * 2;
        assert!(
            u32::try_from(size - 1).is_ok(),
            "a search stops before it has so many"
        );
        self.table.clear();
        self.table.resize(size, EMPTY);

        let mask = self.mask();
        for index in 0..self.len {
            let hash = hash(self.row(index)) as u32;
            let mut slot = hash & mask;
            while self.table[slot as usize] != EMPTY {
                slot = (slot + 1) & mask;
            }
            self.table[slot as usize] = hash & !mask | index as u32;
        }
    }

    /// Pads every row with zeros to the new width. Rows keep their indices.
    pub fn widen(&mut self, width: usize) {
        let old = std::mem::replace(self, Visited::new(width));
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
    pub fn bytes(&self) -> usize {
        self.words.capacity() * 8 + self.table.capacity() * 4
    }
}

/// Compares two rows of equal length. They are so short that calling `memcmp` would take longer.
#[inline]
fn is_same(a: &[u64], b: &[u64]) -> bool {
    a.iter().zip(b).all(|(a, b)| a == b)
}

/// Hashes a row without its trailing zeros, so that it keeps its hash when it is widened.
#[inline]
pub fn hash(row: &[u64]) -> u64 {
    let mut hasher = SameHasher::default();
    let zeros = row.iter().rev().take_while(|word| **word == 0).count();
    for word in &row[..row.len() - zeros] {
        hasher.write_u64(*word);
    }
    hasher.finish()
}

#[cfg(test)]
mod tests {
    use super::{Visited, hash};

    #[test]
    fn a_row_has_one_number_however_often_it_comes_and_however_wide() {
        let mut visited = Visited::new(2);
        for index in 0..1000 {
            assert_eq!(visited.insert(&[index, index % 7]), (index as usize, true));
        }
        assert_eq!(visited.insert(&[500, 500 % 7]), (500, false));
        visited.widen(3);
        assert_eq!(visited.len(), 1000);
        assert_eq!(visited.insert(&[500, 500 % 7, 0]), (500, false));
        assert_eq!(visited.insert(&[500, 500 % 7, 1]), (1000, true));
        assert_eq!(visited.row(999), [999, 999 % 7, 0]);
        assert_eq!(hash(&[500, 3]), hash(&[500, 3, 0, 0]));
        assert_ne!(hash(&[500, 3]), hash(&[500, 0, 3]));
    }
}
