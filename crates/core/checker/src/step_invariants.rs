//! Checks step invariants about values that are computed from several registers. Results are cached
//! by the combination of registers that a value reads.
//!
//! A step invariant about a single register can be checked on the step of one actor, whatever the
//! others do (`transitions/`). A computed value is evaluated before and after a step, for each
//! binding of the invariant's quantified variables, with the names that actors have before the
//! step: what is checked is the step itself, not the canonical form of the state that it leads to.
//! As in `properties.rs`, the cache key is made of *projections*, the values that are read. But
//! here it matters which actor has which projection, because the invariant is checked for each of
//! them.

use crate::finding::Violation;
use crate::properties::{
    CACHE_SLOTS, KEY_ACTORS_MAX, Projections, cache_slot_for_key, observation_from_row,
};
use crate::read_sets::{ReadSet, computed_value_step_invariants};
use crate::row::RowLayout;
use crate::transitions::TransitionTable;
use protocol::evaluate::EvalResult;
use protocol::program::{ClaimId, RoleId};
use protocol::value::Value;
use rustc_hash::FxHashMap;
use simulation::claims::{evaluate_per_binding, is_change_allowed};

/// Marks an empty slot. No key has this value, because projections are numbered below 65,535.
const EMPTY: u128 = u128::MAX;
/// The size of the cached values, in bytes, at which the cache is cleared.
const BYTES_MAX: usize = 1 << 24;

/// Checks steps against all step invariants about computed values.
pub struct StepInvariantChecker {
    invariants: Vec<CachedStepInvariant>,
}

/// One step invariant, with the cache of its values.
struct CachedStepInvariant {
    claim: ClaimId,
    reads: ReadSet,
    /// The actors that the value depends on, and their roles.
    actors: Vec<(usize, RoleId)>,
    /// For each role, the projections of its local states.
    projections: Vec<Projections>,
    /// A direct-mapped cache from combinations of projections to indices into `values`.
    slots: Vec<(u128, u32)>,
    value_numbers: FxHashMap<BindingValues, u32>,
    values: Vec<BindingValues>,
    /// The approximate size of these values in bytes.
    bytes: usize,
}

/// The value for each binding of a step invariant's quantified variables, or the runtime error.
type BindingValues = EvalResult<Vec<Value>>;

impl StepInvariantChecker {
    /// Creates a checker with empty caches.
    pub fn new(table: &TransitionTable<'_>) -> StepInvariantChecker {
        let program = table.program();
        let mut invariants = Vec::new();
        for (claim, reads) in computed_value_step_invariants(program) {
            let actors = table.actors_in_read_set(&reads);
            invariants.push(CachedStepInvariant {
                claim,
                slots: vec![
                    (EMPTY, 0);
                    if actors.len() <= KEY_ACTORS_MAX {
                        CACHE_SLOTS
                    } else {
                        0
                    }
                ],
                actors,
                projections: program
                    .roles
                    .iter()
                    .map(|_| Projections::default())
                    .collect(),
                reads,
                value_numbers: FxHashMap::default(),
                values: Vec::new(),
                bytes: 0,
            });
        }
        StepInvariantChecker { invariants }
    }

    /// Checks an initial state, in which evaluating a value may already cause a runtime error.
    pub fn check_initial_state(
        &mut self,
        table: &TransitionTable<'_>,
        layout: RowLayout,
        row: &[u64],
    ) -> Option<Violation> {
        // A step that changes nothing violates nothing, so only errors are found.
        self.check_step(table, layout, row, row)
    }

    /// Returns the first violation by a step from one state to another.
    pub fn check_step(
        &mut self,
        table: &TransitionTable<'_>,
        layout: RowLayout,
        before: &[u64],
        after: &[u64],
    ) -> Option<Violation> {
        self.invariants.iter_mut().find_map(|invariant| {
            // Clearing between the two lookups would invalidate the first index.
            if invariant.bytes > BYTES_MAX {
                invariant.clear_cache();
            }

            let before = invariant.lookup_or_evaluate_values(table, layout, before);
            let after = invariant.lookup_or_evaluate_values(table, layout, after);
            invariant.check_value_change(table, before, after)
        })
    }
}

impl CachedStepInvariant {
    fn clear_cache(&mut self) {
        self.slots.fill((EMPTY, 0));
        self.value_numbers.clear();
        self.values.clear();
        self.bytes = 0;
    }

    /// Returns the index of the invariant's values in a state, from the cache if possible.
    fn lookup_or_evaluate_values(
        &mut self,
        table: &TransitionTable<'_>,
        layout: RowLayout,
        row: &[u64],
    ) -> u32 {
        // With more than `KEY_ACTORS_MAX` actors there is no cache.
        if self.slots.is_empty() {
            return self.evaluate_and_intern_values(table, layout, row);
        }

        let mut key = 0;
        for (actor, role) in &self.actors {
            let local = layout.local_state_id(row, *actor);
            let projection = self.projections[usize::from(role.0)].projection_id(
                &self.reads,
                *role,
                local,
                table,
            );
            // Each actor gets 16 bits. Ids start at 1; counting from 0 keeps them below 65,535, so
            // that no key equals `EMPTY`.
            key = key << 16 | u128::from((projection - 1) as u16);
        }

        let slot = cache_slot_for_key(key);
        if self.slots[slot].0 != key {
            self.slots[slot] = (key, self.evaluate_and_intern_values(table, layout, row));
        }
        self.slots[slot].1
    }

    /// Evaluates the invariant in a state, interns its values, and returns their index.
    fn evaluate_and_intern_values(
        &mut self,
        table: &TransitionTable<'_>,
        layout: RowLayout,
        row: &[u64],
    ) -> u32 {
        let seen = observation_from_row(0, table, layout, row);
        let claim = &table.program().claims[self.claim];
        let bindings = evaluate_per_binding(table.rules(), &claim.condition, &seen);
        let computed: BindingValues = bindings.into_iter().map(|(_, value)| value).collect();

        let next = u32::try_from(self.values.len()).expect("they are forgotten before");
        let number = *self.value_numbers.entry(computed.clone()).or_insert(next);
        if number == next {
            let values: usize = computed.iter().flatten().map(Value::size_in_bytes).sum();
            // The values are stored twice: in `values`, and as a key of `value_numbers`.
            self.bytes += 2 * (size_of::<BindingValues>() + values);
            self.values.push(computed);
        }
        number
    }

    fn check_value_change(
        &self,
        table: &TransitionTable<'_>,
        before: u32,
        after: u32,
    ) -> Option<Violation> {
        let [before, after] =
            [before, after].map(|values_index| &self.values[values_index as usize]);
        match (before, after) {
            (Ok(before), Ok(after)) => {
                let never = table.program().claims[self.claim].forbidden_change()?;
                let mut pairs = before.iter().zip(after);
                let is_broken =
                    pairs.any(|(before, after)| !is_change_allowed(never, before, after));
                is_broken.then_some(Violation::Claim(self.claim))
            }
            (Err(error), _) | (_, Err(error)) => Some(Violation::Error(error.clone())),
        }
    }
}
