//! Buffers the successors that threads find for a batch of states, until they are stored.
//!
//! Most of them have been visited already. Reading what another core has just written is slow, so
//! with several threads, each one first drops the successors that were visited before the batch.
//! Only then do the threads store the rest.

use crate::visited::StateSet;

/// How many lookups are prefetched at a time.
const PREFETCH_COUNT: usize = 16;

/// The position of a step in the deterministic order of a search: the index of its source state in
/// the batch, and its index among the edges of that state.
pub type StepOrder = (u32, u32);
/// A position after all others.
const LAST_ORDER: StepOrder = (u32::MAX, u32::MAX);

/// The successors that one thread has found for one shard of the visited states, in order.
#[derive(Default)]
pub struct SuccessorBatch {
    rows: Vec<u64>,
    steps: Vec<SuccessorInfo>,
}

/// The data that accompanies the row of a successor.
#[derive(Clone, Copy)]
pub struct SuccessorInfo {
    /// The hash of the successor.
    pub hash: u64,
    /// The position of the step that leads to it.
    pub order: StepOrder,
    /// A bit mask of the groups of claims to check if the successor is new.
    pub affected_groups: u64,
}

impl SuccessorBatch {
    /// Adds a successor.
    #[inline]
    pub fn push(&mut self, step: SuccessorInfo, row: &[u64]) {
        self.rows.extend_from_slice(row);
        self.steps.push(step);
    }

    /// Removes the successors that have been visited already.
    pub fn remove_visited(&mut self, visited: &StateSet) {
        let width = visited.width();
        let mut n_kept = 0;
        for index in 0..self.steps.len() {
            if index % PREFETCH_COUNT == 0 {
                self.prefetch_visited_lookups(index, visited);
            }

            let step = self.steps[index];
            let row = index * width..(index + 1) * width;
            if !visited.contains(step.hash, &self.rows[row.clone()]) {
                self.steps[n_kept] = step;
                self.rows.copy_within(row, n_kept * width);
                n_kept += 1;
            }
        }

        self.steps.truncate(n_kept);
        self.rows.truncate(n_kept * width);
    }

    /// Prefetches the lookups for the successors from `start` on.
    #[inline]
    fn prefetch_visited_lookups(&self, start: usize, visited: &StateSet) {
        visited.prefetch(
            self.steps[start..]
                .iter()
                .take(PREFETCH_COUNT)
                .map(|step| step.hash),
        );
    }

    /// Removes everything, but keeps the memory.
    pub fn clear(&mut self) {
        self.rows.clear();
        self.steps.clear();
    }
}

/// Merges the threads' successors into `visited` in the order of their steps, so that indices do
/// not depend on the threads. Calls `on_new` with each new state's data, index and row.
pub fn merge_into_visited(
    batches: &[&SuccessorBatch],
    visited: &mut StateSet,
    on_new: &mut impl FnMut(&SuccessorInfo, usize, &[u64]),
) {
    let width = visited.width();
    // Each batch is sorted already, so this is a k-way merge with one cursor per thread.
    let mut stored = vec![0; batches.len()];
    let next = |thread: usize, stored: &[usize]| {
        let step = batches[thread].steps.get(stored[thread])?;
        Some((step.order, thread))
    };

    while let Some((_, thread)) = (0..batches.len())
        .filter_map(|source| next(source, &stored))
        .min()
    {
        // This thread goes on until another one has an earlier step.
        let others = (0..batches.len()).filter(|other| *other != thread);
        let other = others.filter_map(|source| next(source, &stored)).min();
        let end = other.map_or(LAST_ORDER, |(order, _)| order);

        let batches = batches[thread];
        let first = stored[thread];
        let rows = batches.rows[first * width..].chunks_exact(width);
        let steps = (first..).zip(&batches.steps[first..]).zip(rows);
        for ((index, step), row) in steps.take_while(|((_, step), _)| step.order < end) {
            if index % PREFETCH_COUNT == 0 {
                batches.prefetch_visited_lookups(index, visited);
            }

            if let (number, true) = visited.insert_hashed(step.hash, row) {
                on_new(step, number, row);
            }

            stored[thread] = index + 1;
        }
    }
}
