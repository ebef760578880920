//! The states that a breadth-first search has visited, level by level, and the predecessor of each.

use crate::model::Model;
use crate::question::Question;
use crate::transitions::Miss;
use crate::visited::{Visited, hash};
use protocol::evaluate::RuntimeError;
use simulation::moves::Move;
use simulation::world::World;
use std::collections::BTreeMap;

/// The number of shards of the visited set. Each shard fits a CPU cache, and one thread at a time
/// fills it.
pub const PARTS: usize = 64;

/// Identifies a visited state: its index in its shard, times the number of shards, plus the shard.
pub type StateId = u32;

/// The explored part of the state space.
pub struct Explored<'a> {
    /// The transitions between states.
    pub model: Model<'a>,
    /// The states, in shards that different threads may write.
    pub parts: Vec<VisitedPart>,
    /// The initial states, each with the permutation that sorts its actors and the moves that
    /// choose its initial values.
    pub first: BTreeMap<StateId, (usize, Vec<Move>)>,
    /// For each level, the index at which it starts in each shard.
    pub levels: Vec<Vec<usize>>,
}

/// A shard of the visited set.
pub struct VisitedPart {
    /// The states.
    pub rows: Visited,
    /// For each state, the one from which it was first reached; for an initial state, itself.
    pub parents: Vec<StateId>,
}

impl<'a> Explored<'a> {
    /// Creates an empty state space.
    ///
    /// # Errors
    ///
    /// Fails if the initial state cannot be interned.
    pub fn new(spec: &'a Question<'a>) -> Result<Explored<'a>, RuntimeError> {
        let model = Model::new(spec)?;
        let new_shard = || VisitedPart {
            rows: Visited::new(model.layout.width),
            parents: Vec::new(),
        };

        Ok(Explored {
            parts: (0..PARTS).map(|_| new_shard()).collect(),
            first: BTreeMap::new(),
            levels: Vec::new(),
            model,
        })
    }

    /// Returns the current length of each shard.
    pub fn ends(&self) -> Vec<usize> {
        self.parts.iter().map(|shard| shard.rows.len()).collect()
    }

    /// The number of levels. The states of a level are equally far from the start.
    pub fn n_levels(&self) -> usize {
        self.levels.len()
    }

    /// Returns the states at a distance from the start, always in the same order.
    pub fn level(&self, depth: usize) -> Vec<StateId> {
        let ends = self
            .levels
            .get(depth + 1)
            .cloned()
            .unwrap_or_else(|| self.ends());

        let mut states = Vec::new();
        for (shard, (from, end)) in self.levels[depth].iter().zip(ends).enumerate() {
            states.extend((*from..end).map(|index| id(shard, index)));
        }
        states
    }

    /// Computes a missing cache entry, and widens every row if necessary.
    pub fn fill(&mut self, miss: Miss) -> Result<(), RuntimeError> {
        if self.model.fill(miss)? {
            self.widen();
        }
        Ok(())
    }

    /// Adds the initial state that these moves lead to. Returns `None` if it is already there.
    pub fn begin(
        &mut self,
        world: &World,
        moves: Vec<Move>,
    ) -> Result<Option<StateId>, RuntimeError> {
        let width = self.model.layout.width;
        let (row, permutation) = self.model.representative(world)?;
        if self.model.layout.width > width {
            self.widen();
        }

        let hash = hash(&row);
        let shard = part_of(hash);
        let (index, is_new) = self.parts[shard].rows.insert_hashed(hash, &row);
        let state = id(shard, index);

        if is_new {
            self.parts[shard].parents.push(state);
            self.first.insert(state, (permutation, moves));
        }
        Ok(is_new.then_some(state))
    }

    fn widen(&mut self) {
        for shard in &mut self.parts {
            shard.rows.widen(self.model.layout.width);
        }
    }

    /// The row of a visited state.
    pub fn row(&self, state: StateId) -> &[u64] {
        row(&self.parts, state)
    }

    /// Returns the state from which `state` was first reached; for an initial state, itself.
    pub fn parent(&self, state: StateId) -> StateId {
        self.parts[state as usize % PARTS].parents[state as usize / PARTS]
    }

    /// The number of visited states.
    pub fn states(&self) -> u64 {
        self.parts.iter().map(|shard| shard.rows.len() as u64).sum()
    }

    /// The approximate size in bytes.
    pub fn bytes(&self) -> usize {
        let shard = |shard: &VisitedPart| shard.rows.bytes() + shard.parents.capacity() * 4;
        self.model.bytes() + self.parts.iter().map(shard).sum::<usize>()
    }
}

pub fn id(shard: usize, index: usize) -> StateId {
    u32::try_from(index * PARTS + shard).expect("a search stops before it has so many")
}

/// Returns the shard for a hash. It uses high bits, because the table inside a shard uses the low
/// 32.
#[inline]
pub fn part_of(hash: u64) -> usize {
    (hash >> 40) as usize % PARTS
}

/// Returns the row of a state. Borrows only the shards, unlike [`StateSpace::row`].
#[inline]
pub fn row(shards: &[VisitedPart], state: StateId) -> &[u64] {
    shards[state as usize % PARTS]
        .rows
        .row(state as usize / PARTS)
}
