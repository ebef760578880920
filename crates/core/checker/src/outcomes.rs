//! Counts the outcomes of the states in which a run may end.

use crate::interchangeable::permute_value;
use crate::model::Model;
use crate::properties::may_contain_actors;
use crate::row::RowLayout;
use crate::transitions::{LocalId, TransitionTable};
use protocol::value::Value;
use rustc_hash::FxHashMap;
use simulation::claims;
use std::collections::{BTreeMap, BTreeSet};

/// Counts final states by the local states of the actors that hold the outcome register. Turning
/// these into text is slow, so it happens only once, at the end.
pub struct OutcomeCounter {
    actors: Vec<usize>,
    key: Vec<LocalId>,
    counts: FxHashMap<Vec<LocalId>, u64>,
}

impl OutcomeCounter {
    /// Creates an empty counter.
    pub fn new(table: &TransitionTable<'_>) -> OutcomeCounter {
        let outcome_role = table.program().outcome.map(|(role, _)| role);
        let actors = 0..table.n_actors();
        OutcomeCounter {
            actors: actors
                .filter(|actor| Some(table.role(*actor)) == outcome_role)
                .collect(),
            key: Vec::new(),
            counts: FxHashMap::default(),
        }
    }

    /// Counts a state in which a run may end.
    #[inline]
    pub fn count_final_state(&mut self, layout: RowLayout, row: &[u64]) {
        self.key.clear();
        self.key.extend(
            self.actors
                .iter()
                .map(|actor| layout.local_state_id(row, *actor)),
        );
        // Unlike `entry`, this clones the key only when it is new.
        match self.counts.get_mut(&self.key) {
            Some(count) => *count += 1,
            None => drop(self.counts.insert(self.key.clone(), 1)),
        }
    }

    /// Adds the counts to `outcomes`, by the text of each outcome. An outcome that names an actor
    /// counts for all actors that are interchangeable with it.
    pub fn add_counts_to(&self, model: &Model<'_>, outcomes: &mut BTreeMap<String, u64>) {
        let Some((role, register)) = model.table.program().outcome else {
            return;
        };

        for (key, count) in &self.counts {
            let value =
                |local: &LocalId| &model.table.local_states(role)[*local].registers[register];
            let values: Vec<&Value> = key.iter().map(value).collect();
            let has_names = values.iter().any(|value| may_contain_actors(value));
            // The first permutation is the identity.
            let n_permutations = if has_names { usize::MAX } else { 1 };

            // Several permutations may give the same text, which must count only once.
            let mut texts = BTreeSet::new();
            for permutation in model.permutations().take(n_permutations) {
                let images: Vec<Value> = values
                    .iter()
                    .map(|value| permute_value(value, permutation))
                    .collect();
                texts.insert(claims::format_outcome(model.table.rules(), images.iter()));
            }
            for text in texts {
                *outcomes.entry(text).or_default() += count;
            }
        }
    }
}
