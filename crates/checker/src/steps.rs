//! Checks step invariants about values that are computed from several registers. Results are cached
//! by the combination of registers that a value reads.
//!
//! A step invariant about a single register can be checked on the step of one actor, whatever the
//! others do (`transitions.rs`). A computed value is evaluated before and after a step, for each
//! binding of the invariant's quantified variables, with the names that actors have before the
//! step: what is checked is the step itself, not the canonical form of the state that it leads to.
//! As in `properties.rs`, the cache key is made of *projections*, the values that are read. But
//! here it matters which actor has which projection, because the invariant is checked for each of
//! them.

use crate::finding::Violation;
use crate::properties::{KEYED_MAX, SLOTS, Views, seen, slot};
use crate::reads::{Reads, followed};
use crate::row::Layout;
use crate::transitions::Transitions;
use protocol::evaluate::Computed;
use protocol::program::ClaimId;
use protocol::value::Value;
use rustc_hash::FxHashMap;
use simulation::claims::{keeps, values};

/// Marks an empty slot. No key has this value, because projections are numbered below 65,535.
const EMPTY: u128 = u128::MAX;
/// The size of the cached values, in bytes, at which the cache is cleared.
const BYTES_MAX: usize = 1 << 24;

/// Checks steps against all step invariants about computed values.
pub struct Steps {
    all: Vec<WatchedValue>,
}

/// One step invariant, with the cache of its values.
struct WatchedValue {
    claim: ClaimId,
    reads: Reads,
    /// The actors that the value depends on, and their roles.
    actors: Vec<(usize, usize)>,
    /// For each role, the projections of its local states.
    views: Vec<Views>,
    /// A direct-mapped cache from combinations of projections to indices into `values`.
    slots: Vec<(u128, u32)>,
    numbers: FxHashMap<Held, u32>,
    found: Vec<Held>,
    /// The approximate size of these values in bytes.
    bytes: usize,
}

/// The value for each binding of a step invariant's quantified variables, or the runtime error.
type Held = Computed<Vec<Value>>;

impl Steps {
    /// Creates a checker with empty caches.
    pub fn new(table: &Transitions<'_>) -> Steps {
        let program = table.program();
        let mut invariants = Vec::new();
        for (claim, reads) in followed(program) {
            let actors = table.actors_read(&reads);
            invariants.push(WatchedValue {
                claim,
                slots: vec![(EMPTY, 0); if actors.len() <= KEYED_MAX { SLOTS } else { 0 }],
                actors,
                views: program.roles.iter().map(|_| Views::default()).collect(),
                reads,
                numbers: FxHashMap::default(),
                found: Vec::new(),
                bytes: 0,
            });
        }
        Steps { all: invariants }
    }

    /// Checks an initial state, in which evaluating a value may already cause a runtime error.
    pub fn at_start(
        &mut self,
        table: &Transitions<'_>,
        layout: Layout,
        row: &[u64],
    ) -> Option<Violation> {
        self.broken(table, layout, row, row)
    }

    /// Returns the first violation by a step from one state to another.
    pub fn broken(
        &mut self,
        table: &Transitions<'_>,
        layout: Layout,
        before: &[u64],
        after: &[u64],
    ) -> Option<Violation> {
        self.all.iter_mut().find_map(|invariant| {
            // Clearing between the two lookups would invalidate the first index.
            if invariant.bytes > BYTES_MAX {
                invariant.forget();
            }

            let before = invariant.held(table, layout, before);
            let after = invariant.held(table, layout, after);
            invariant.judge(table, before, after)
        })
    }
}

impl WatchedValue {
    fn forget(&mut self) {
        self.slots.fill((EMPTY, 0));
        self.numbers.clear();
        self.found.clear();
        self.bytes = 0;
    }

    /// Returns the index of the invariant's values in a state, from the cache if possible.
    fn held(&mut self, table: &Transitions<'_>, layout: Layout, row: &[u64]) -> u32 {
        if self.slots.is_empty() {
            return self.evaluate(table, layout, row);
        }

        let mut key = 0;
        for (actor, role) in &self.actors {
            let local = layout.local(row, *actor);
            let projection = self.views[*role].view(&self.reads, *role, local, table);
            key = key << 16 | u128::from((projection - 1) as u16);
        }

        let slot = slot(key);
        if self.slots[slot].0 != key {
            self.slots[slot] = (key, self.evaluate(table, layout, row));
        }
        self.slots[slot].1
    }

    /// Evaluates the invariant in a state, interns its values, and returns their index.
    fn evaluate(&mut self, table: &Transitions<'_>, layout: Layout, row: &[u64]) -> u32 {
        let seen = seen(0, table, layout, row);
        let claim = &table.program().claims[self.claim];
        let bindings = values(table.rules, &claim.condition, &seen);
        let computed: Held = bindings.into_iter().map(|(_, value)| value).collect();

        let next = u32::try_from(self.found.len()).expect("they are forgotten before");
        let number = *self.numbers.entry(computed.clone()).or_insert(next);
        if number == next {
            let values: usize = computed.iter().flatten().map(Value::bytes).sum();
            self.bytes += 2 * (size_of::<Held>() + values);
            self.found.push(computed);
        }
        number
    }

    fn judge(&self, table: &Transitions<'_>, before: u32, after: u32) -> Option<Violation> {
        let [before, after] = [before, after].map(|number| &self.found[number as usize]);
        match (before, after) {
            (Ok(before), Ok(after)) => {
                let never = table.program().claims[self.claim].never()?;
                let mut pairs = before.iter().zip(after);
                let is_broken = pairs.any(|(before, after)| !keeps(never, before, after));
                is_broken.then_some(Violation::Claim(self.claim))
            }
            (Err(error), _) | (_, Err(error)) => Some(Violation::Error(error.clone())),
        }
    }
}
