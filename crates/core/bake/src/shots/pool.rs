//! Stores each of many equal values only once.

use std::collections::BTreeMap;

/// Different values, numbered in the order in which they were first added.
pub(super) struct Pool<T> {
    indices: BTreeMap<T, usize>,
}

impl<T: Ord> Pool<T> {
    pub fn new() -> Pool<T> {
        Pool {
            indices: BTreeMap::new(),
        }
    }

    /// Adds a value unless it is known, and returns its index.
    pub fn add(&mut self, value: T) -> usize {
        let next = self.indices.len();
        *self.indices.entry(value).or_insert(next)
    }

    /// Returns the values in the order of their indices.
    pub fn into_list(self) -> Vec<T> {
        let mut entries = Vec::from_iter(self.indices);
        entries.sort_by_key(|(_, index)| *index);
        entries.into_iter().map(|(value, _)| value).collect()
    }
}
