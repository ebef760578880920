//! Checks step invariants about a value of several registers. Each combination of the registers
//! that such a value reads is evaluated once.
//!
//! A step invariant about a single register can be checked on the step of one actor, whatever the
//! others do (`transitions.rs`). A value of several registers is evaluated before and after a step,
//! for each member that the invariant names, with the names that actors have before the step: what
//! is checked is the step itself, not the representative of the state that it leads to. As with
//! claims, results are remembered by *views*, the values that are read. But here it matters which
//! actor has which view, because the invariant is checked for each of them.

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

/// An empty slot: no view has this number, because there are fewer local states.
const EMPTY: u128 = u128::MAX;
/// How many bytes of values are remembered before all are forgotten.
const BYTES_MAX: usize = 1 << 24;

/// Checks steps, and remembers values.
pub struct Steps {
    all: Vec<WatchedValue>,
}

/// A value to which something never happens.
struct WatchedValue {
    claim: ClaimId,
    reads: Reads,
    /// The actors that the value depends on, and their roles.
    actors: Vec<(usize, usize)>,
    /// For each role, the views of its local states.
    views: Vec<Views>,
    /// Combinations of views and the numbers of their values, each in the slot that its hash
    /// selects.
    slots: Vec<(u128, u32)>,
    numbers: FxHashMap<Held, u32>,
    found: Vec<Held>,
    /// The approximate size of these values in bytes.
    bytes: usize,
}

/// The value for each member that the step invariant names, or why there is none.
type Held = Computed<Vec<Value>>;

impl Steps {
    /// Nothing judged yet.
    pub fn new(table: &Transitions<'_>) -> Steps {
        let program = table.program();
        let mut all = Vec::new();
        for (claim, reads) in followed(program) {
            let actors = table.actors_read(&reads);
            all.push(WatchedValue {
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
        Steps { all }
    }

    /// Checks the state that a search begins in: evaluating a value may cause a runtime error.
    pub fn at_start(
        &mut self,
        table: &Transitions<'_>,
        layout: Layout,
        row: &[u64],
    ) -> Option<Violation> {
        self.broken(table, layout, row, row)
    }

    /// The violation by a step from one state to another.
    pub fn broken(
        &mut self,
        table: &Transitions<'_>,
        layout: Layout,
        before: &[u64],
        after: &[u64],
    ) -> Option<Violation> {
        self.all.iter_mut().find_map(|followed| {
            if followed.bytes > BYTES_MAX {
                followed.forget();
            }

            let before = followed.held(table, layout, before);
            let after = followed.held(table, layout, after);
            followed.judge(table, before, after)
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

    /// The number of the values in a state.
    fn held(&mut self, table: &Transitions<'_>, layout: Layout, row: &[u64]) -> u32 {
        if self.slots.is_empty() {
            return self.evaluate(table, layout, row);
        }

        let mut key = 0;
        for (actor, role) in &self.actors {
            let local = layout.local(row, *actor);
            let view = self.views[*role].view(&self.reads, *role, local, table);
            key = key << 16 | u128::from((view - 1) as u16);
        }

        let slot = slot(key);
        if self.slots[slot].0 != key {
            self.slots[slot] = (key, self.evaluate(table, layout, row));
        }
        self.slots[slot].1
    }

    fn evaluate(&mut self, table: &Transitions<'_>, layout: Layout, row: &[u64]) -> u32 {
        let seen = seen(0, table, layout, row);
        let claim = &table.program().claims[self.claim];
        let all = values(table.rules, &claim.condition, &seen);
        let held: Held = all.into_iter().map(|(_, value)| value).collect();

        let next = u32::try_from(self.found.len()).expect("they are forgotten before");
        let number = *self.numbers.entry(held.clone()).or_insert(next);
        if number == next {
            let values: usize = held.iter().flatten().map(Value::bytes).sum();
            self.bytes += 2 * (size_of::<Held>() + values);
            self.found.push(held);
        }
        number
    }

    fn judge(&self, table: &Transitions<'_>, before: u32, after: u32) -> Option<Violation> {
        let [before, after] = [before, after].map(|number| &self.found[number as usize]);
        match (before, after) {
            (Ok(before), Ok(after)) => {
                let never = table.program().claims[self.claim].never()?;
                let mut all = before.iter().zip(after);
                let is_broken = all.any(|(before, after)| !keeps(never, before, after));
                is_broken.then_some(Violation::Claim(self.claim))
            }
            (Err(error), _) | (_, Err(error)) => Some(Violation::Error(error.clone())),
        }
    }
}
