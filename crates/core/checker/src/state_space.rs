//! The states that a breadth-first search has visited, level by level, and the predecessor of each.

use crate::model::Model;
use crate::spec::SearchSpec;
use crate::transitions::CacheMiss;
use crate::visited::{StateSet, hash_row};
use protocol::evaluate::RuntimeError;
use simulation::moves::Move;
use simulation::world::World;
use std::collections::BTreeMap;

/// The number of shards of the visited set. Each shard fits a CPU cache, and one thread at a time
/// fills it.
pub const SHARDS: usize = 64;

/// Identifies a visited state: its index in its shard, times the number of shards, plus the shard.
pub type StateId = u32;

/// The explored part of the state space.
pub struct StateSpace<'a> {
    /// The transitions between states.
    pub model: Model<'a>,
    /// The states, in shards that different threads may write.
    pub shards: Vec<Shard>,
    /// The initial states, each with the permutation that sorts its actors and the moves that
    /// choose its initial values.
    pub initial_states: BTreeMap<StateId, (usize, Vec<Move>)>,
    /// For each level, the index at which it starts in each shard.
    pub level_starts: Vec<Vec<usize>>,
}

/// A shard of the visited set.
pub struct Shard {
    /// The states.
    pub rows: StateSet,
    /// For each state, the one from which it was first reached; for an initial state, itself.
    pub parents: Vec<StateId>,
}

impl<'a> StateSpace<'a> {
    /// Creates an empty state space.
    ///
    /// # Errors
    ///
    /// Fails if the initial state cannot be interned.
    pub fn new(spec: &'a SearchSpec<'a>) -> Result<StateSpace<'a>, RuntimeError> {
        let model = Model::new(spec)?;
        let new_shard = || Shard {
            rows: StateSet::new(model.layout.width),
            parents: Vec::new(),
        };

        Ok(StateSpace {
            shards: (0..SHARDS).map(|_| new_shard()).collect(),
            initial_states: BTreeMap::new(),
            level_starts: Vec::new(),
            model,
        })
    }

    /// Returns the current length of each shard.
    pub fn shard_lengths(&self) -> Vec<usize> {
        self.shards.iter().map(|shard| shard.rows.len()).collect()
    }

    /// The number of levels. The states of a level are equally far from the start.
    pub fn n_levels(&self) -> usize {
        self.level_starts.len()
    }

    /// Returns the states at a distance from the start, always in the same order.
    pub fn states_at_depth(&self, depth: usize) -> Vec<StateId> {
        // The last level is still open, so it ends wherever the shards do.
        let ends = self
            .level_starts
            .get(depth + 1)
            .cloned()
            .unwrap_or_else(|| self.shard_lengths());

        let mut states = Vec::new();
        for (shard, (from, end)) in self.level_starts[depth].iter().zip(ends).enumerate() {
            states.extend((*from..end).map(|index| to_state_id(shard, index)));
        }
        states
    }

    /// Computes a missing cache entry, and widens every row if necessary.
    pub fn resolve_miss(&mut self, miss: CacheMiss) -> Result<(), RuntimeError> {
        if self.model.resolve_miss(miss)? {
            self.widen_rows();
        }
        Ok(())
    }

    /// Adds the initial state that these moves lead to. Returns `None` if it is already there.
    pub fn add_initial_state(
        &mut self,
        world: &World,
        moves: Vec<Move>,
    ) -> Result<Option<StateId>, RuntimeError> {
        let width = self.model.layout.width;
        let (row, permutation) = self.model.canonical_row(world)?;
        if self.model.layout.width > width {
            self.widen_rows();
        }

        let hash = hash_row(&row);
        let shard = shard_for_hash(hash);
        let (index, is_new) = self.shards[shard].rows.insert_hashed(hash, &row);
        let state = to_state_id(shard, index);

        if is_new {
            self.shards[shard].parents.push(state);
            self.initial_states.insert(state, (permutation, moves));
        }
        Ok(is_new.then_some(state))
    }

    fn widen_rows(&mut self) {
        for shard in &mut self.shards {
            shard.rows.widen_rows(self.model.layout.width);
        }
    }

    /// The row of a visited state.
    pub fn row(&self, state: StateId) -> &[u64] {
        state_row(&self.shards, state)
    }

    /// Returns the state from which `state` was first reached; for an initial state, itself.
    pub fn parent(&self, state: StateId) -> StateId {
        self.shards[state as usize % SHARDS].parents[state as usize / SHARDS]
    }

    /// The number of visited states.
    pub fn n_states(&self) -> u64 {
        self.shards
            .iter()
            .map(|shard| shard.rows.len() as u64)
            .sum()
    }

    /// The approximate size in bytes.
    pub fn memory_bytes(&self) -> usize {
        // A `StateId` has four bytes.
        let shard = |shard: &Shard| shard.rows.memory_bytes() + shard.parents.capacity() * 4;
        self.model.memory_bytes() + self.shards.iter().map(shard).sum::<usize>()
    }
}

pub fn to_state_id(shard: usize, index: usize) -> StateId {
    u32::try_from(index * SHARDS + shard).expect("a search stops before it has so many")
}

/// Returns the shard for a hash. It uses high bits, because the table inside a shard uses the low
/// 32.
#[inline]
pub fn shard_for_hash(hash: u64) -> usize {
    (hash >> 40) as usize % SHARDS
}

/// Returns the row of a state. Borrows only the shards, unlike [`StateSpace::row`].
#[inline]
pub fn state_row(shards: &[Shard], state: StateId) -> &[u64] {
    shards[state as usize % SHARDS]
        .rows
        .row(state as usize / SHARDS)
}
