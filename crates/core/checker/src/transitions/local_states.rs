//! Numbers the local states of one role, so that a search can store each in sixteen bits.

use crate::compiled::{Word, encode_value_as_word};
use crate::interchangeable::SymmetryClasses;
use crate::local_state::LocalState;
use hashbrown::HashTable;
use protocol::evaluate::{EvalResult, RuntimeError};
use protocol::value::Value;
use rustc_hash::FxBuildHasher;
use std::hash::BuildHasher;
use std::ops::Index;

/// The maximum number of local states of one role: more do not fit into sixteen bits.
pub const LOCALS_MAX: usize = 65_535;
/// A safety margin: more local states than a single random walk adds.
const LOCALS_MARGIN: usize = 4_096;

/// Identifies a local state among those of one role.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct LocalId(pub u16);

impl LocalId {
    /// The position of this state in a list with an entry for each local state.
    #[inline]
    pub fn index(self) -> usize {
        usize::from(self.0)
    }
}

/// The local states that the actors of one role have been seen in.
///
/// **Invariant:** equal states have the same id, and each collection has one entry for each id.
#[derive(Clone, Default)]
pub struct LocalStates {
    states: Vec<LocalState>,
    /// Finds the id of a state. Unlike a `HashMap`, it does not store the state a second time.
    ids: HashTable<LocalId>,
    register_words: Vec<Vec<Word>>,
    symmetric_hashes: Vec<u64>,
    bytes: usize,
}

impl LocalStates {
    /// Returns the id of a state, and adds the state if it is new. Fails if no id is left.
    pub(super) fn intern(
        &mut self,
        state: &LocalState,
        classes: &SymmetryClasses,
    ) -> EvalResult<LocalId> {
        let hash = FxBuildHasher.hash_one(state);
        if let Some(id) = self.ids.find(hash, |id| self[*id] == *state) {
            return Ok(*id);
        }
        if self.states.len() >= LOCALS_MAX {
            return Err(RuntimeError {
                message: format!("more than {LOCALS_MAX} local states of one role"),
                range: 0..0,
            });
        }

        let id = LocalId(u16::try_from(self.states.len()).expect("LOCALS_MAX fits into 16 bits"));
        let words = state.registers.iter().map(encode_value_as_word);
        self.register_words.push(words.collect());
        self.symmetric_hashes
            .push(classes.symmetric_local_hash(state));
        self.states.push(state.clone());
        let rehash = |id: &LocalId| FxBuildHasher.hash_one(&self.states[id.index()]);
        self.ids.insert_unique(hash, id, rehash);
        assert_eq!(self.ids.len(), self.states.len(), "each state has one id");

        self.bytes += estimate_bytes(state);
        Ok(id)
    }

    /// Iterates over the states in the order of their ids.
    pub fn iter(&self) -> impl Iterator<Item = &LocalState> {
        self.states.iter()
    }

    /// The registers of a state as integers, which is the form that compiled claims read.
    #[inline]
    pub fn register_words(&self, id: LocalId) -> &[Word] {
        &self.register_words[id.index()]
    }

    /// A hash of a state that does not change when interchangeable actors are permuted.
    #[inline]
    pub fn symmetric_hash(&self, id: LocalId) -> u64 {
        self.symmetric_hashes[id.index()]
    }

    /// Whether another random walk might run out of ids.
    pub(super) fn is_nearly_full(&self) -> bool {
        self.states.len() > LOCALS_MAX - LOCALS_MARGIN
    }

    /// The approximate size in bytes.
    pub(super) fn memory_bytes(&self) -> usize {
        self.bytes
    }
}

impl Index<LocalId> for LocalStates {
    type Output = LocalState;

    #[inline]
    fn index(&self, id: LocalId) -> &LocalState {
        &self.states[id.index()]
    }
}

/// Estimates the memory that a stored state takes, including its words and its hash.
fn estimate_bytes(state: &LocalState) -> usize {
    let queued = state.inbox.iter();
    let inbox: usize = queued.map(|(_, message)| message.size_in_bytes()).sum();
    let registers: usize = state.registers.iter().map(Value::size_in_bytes).sum();
    2 * size_of::<LocalState>() + registers + inbox
}
