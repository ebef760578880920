//! The states that a breadth-first search has visited, level by level, and the predecessor of each.

use crate::model::Model;
use crate::question::Question;
use crate::transitions::Miss;
use crate::visited::{Visited, hash};
use protocol::evaluate::RuntimeError;
use simulation::moves::Move;
use simulation::world::World;
use std::collections::BTreeMap;

/// The number of parts of the set of visited states: each part fits a CPU cache, and one thread
/// fills it.
pub const PARTS: usize = 64;

/// A visited state: its position in its part, times the number of parts, plus the part.
pub type StateId = u32;

/// All visited states.
pub struct Explored<'a> {
    /// The transitions between states.
    pub model: Model<'a>,
    /// The states, in parts that different threads may write.
    pub parts: Vec<VisitedPart>,
    /// The states in which runs begin, each with the permutation that sorts their actors, and with
    /// the moves that choose their first values.
    pub first: BTreeMap<StateId, (usize, Vec<Move>)>,
    /// For each level, where it begins in each part.
    pub levels: Vec<Vec<usize>>,
}

/// A part of the set of visited states.
pub struct VisitedPart {
    /// The states.
    pub rows: Visited,
    /// For each state, the one that it was first found from; for those in which runs begin, itself.
    pub parents: Vec<StateId>,
}

impl<'a> Explored<'a> {
    /// No states visited yet.
    ///
    /// # Errors
    ///
    /// If a rule causes a runtime error at the start.
    pub fn new(question: &'a Question<'a>) -> Result<Explored<'a>, RuntimeError> {
        let model = Model::new(question)?;
        let part = || VisitedPart {
            rows: Visited::new(model.layout.width),
            parents: Vec::new(),
        };

        Ok(Explored {
            parts: (0..PARTS).map(|_| part()).collect(),
            first: BTreeMap::new(),
            levels: Vec::new(),
            model,
        })
    }

    /// The current length of each part.
    pub fn ends(&self) -> Vec<usize> {
        self.parts.iter().map(|part| part.rows.len()).collect()
    }

    /// The number of levels. The states of a level are equally far from the start.
    pub fn n_levels(&self) -> usize {
        self.levels.len()
    }

    /// The states of a level, always in the same order.
    pub fn level(&self, nth: usize) -> Vec<StateId> {
        let ends = self
            .levels
            .get(nth + 1)
            .cloned()
            .unwrap_or_else(|| self.ends());

        let mut states = Vec::new();
        for (part, (from, end)) in self.levels[nth].iter().zip(ends).enumerate() {
            states.extend((*from..end).map(|at| id(part, at)));
        }
        states
    }

    /// Works out what was missing, and widens every row if necessary.
    pub fn fill(&mut self, miss: Miss) -> Result<(), RuntimeError> {
        if self.model.fill(miss)? {
            self.widen();
        }
        Ok(())
    }

    /// Adds a state in which runs begin after these moves. Returns `None` if it is there already.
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
        let part = part_of(hash);
        let (at, is_new) = self.parts[part].rows.insert_hashed(hash, &row);
        let state = id(part, at);

        if is_new {
            self.parts[part].parents.push(state);
            self.first.insert(state, (permutation, moves));
        }
        Ok(is_new.then_some(state))
    }

    fn widen(&mut self) {
        for part in &mut self.parts {
            part.rows.widen(self.model.layout.width);
        }
    }

    /// The row of a visited state.
    pub fn row(&self, state: StateId) -> &[u64] {
        row(&self.parts, state)
    }

    /// The state that `state` was first found from; for a state in which runs begin, itself.
    pub fn parent(&self, state: StateId) -> StateId {
        self.parts[state as usize % PARTS].parents[state as usize / PARTS]
    }

    /// The number of visited states.
    pub fn states(&self) -> u64 {
        self.parts.iter().map(|part| part.rows.len() as u64).sum()
    }

    /// The approximate size in bytes.
    pub fn bytes(&self) -> usize {
        let part = |part: &VisitedPart| part.rows.bytes() + part.parents.capacity() * 4;
        self.model.bytes() + self.parts.iter().map(part).sum::<usize>()
    }
}

pub fn id(part: usize, nth: usize) -> StateId {
    u32::try_from(nth * PARTS + part).expect("a search stops before it has so many")
}

/// The part that a state belongs to, from bits of the hash that the table inside a part does not
/// use.
#[inline]
pub fn part_of(hash: u64) -> usize {
    (hash >> 40) as usize % PARTS
}

#[inline]
pub fn row(parts: &[VisitedPart], state: StateId) -> &[u64] {
    parts[state as usize % PARTS]
        .rows
        .row(state as usize / PARTS)
}
