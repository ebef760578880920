//! Evaluates invariants and goals in a state, with a cache keyed by the values that they read.
//!
//! A claim reads a few registers of a few roles. Claims that read the same registers form a group.
//! The part of a local state that a group reads is its *projection*. If a step leaves the actor's
//! projection unchanged, nothing changes for that group, and most other steps lead to a combination
//! of projections that was evaluated before. Each group has only a small direct-mapped cache,
//! because a table that outgrows the CPU cache is slower than evaluating the claims again.

use crate::compiled::{CompiledExpr, Word, WordState};
use crate::finding::Violation;
use crate::read_sets::{GROUP_BITS, ReadGroup, ReadSet};
use crate::row::RowLayout;
use crate::transitions::{LocalId, TransitionTable, to_actor_id};
use hashbrown::HashTable;
use protocol::claim::ClaimKind;
use protocol::eval_expr::InFlightMessage;
use protocol::evaluate::{EvalResult, Message};
use protocol::program::{Claim, ClaimId, Condition, RoleId};
use protocol::value::{ACTORS_MAX, ActorId, Value};
use protocol::visit;
use rustc_hash::FxHasher;
use simulation::claims::{self, Observation};
use std::hash::{Hash, Hasher};

/// The number of slots in the cache of a group.
pub const CACHE_SLOTS: usize = 1 << 13;
/// The maximum number of actors in a cache key, at 16 of its 128 bits each. With more, every state
/// is evaluated afresh.
pub const KEY_ACTORS_MAX: usize = 8;
/// Marks an empty slot. No key has this value, because projections are numbered below 65,535.
const EMPTY: u128 = u128::MAX;

/// The result of evaluating claims in a state.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ClaimResults {
    /// The violation, if there is one.
    pub violation: Option<Violation>,
    /// The goals that hold.
    pub goals: Vec<ClaimId>,
}

/// Checks states against invariants and goals, and caches the results.
pub struct StateChecker {
    groups: Vec<GroupChecker>,
}

/// A group of claims, with the cache of its results.
struct GroupChecker {
    group: ReadGroup,
    claims: Vec<CompiledCondition>,
    /// The actors that the group reads, and their roles.
    actors: Vec<(usize, RoleId)>,
    /// The ranges of `actors` that are interchangeable, each as its start and end.
    symmetric_ranges: Vec<(usize, usize)>,
    /// For each role, the projection of each local state.
    projections: Vec<Projections>,
    /// A direct-mapped cache from combinations of projections to indices into `distinct_results`.
    slots: Vec<(u128, u32)>,
    distinct_results: Vec<ClaimResults>,
    /// A reusable buffer for the evaluation in progress.
    buffer: ClaimResults,
}

/// Numbers the distinct projections of the local states of a role.
#[derive(Default)]
pub struct Projections {
    /// For each local state, the id of its projection. Ids start at 1; 0 means not computed yet.
    id_by_local: Vec<u32>,
    /// For each projection, one local state that has it, and its id.
    representatives: HashTable<(LocalId, u32)>,
}

impl StateChecker {
    /// Creates a checker with empty caches.
    pub fn new(table: &TransitionTable<'_>) -> StateChecker {
        let groups = table
            .claim_inputs()
            .groups()
            .iter()
            .map(|group| GroupChecker::new(group, table));
        StateChecker {
            groups: groups.collect(),
        }
    }

    /// Evaluates the groups in the mask `affected_groups` in a state, and calls `on_results` for
    /// each one that has a violation or a goal.
    #[inline]
    pub fn check_state(
        &mut self,
        affected_groups: u64,
        table: &TransitionTable<'_>,
        layout: RowLayout,
        row: &[u64],
        on_results: &mut dyn FnMut(&ClaimResults),
    ) {
        let mut rest = affected_groups;
        while rest != 0 {
            let bit = rest.trailing_zeros() as usize;
            // A caller that wants all groups sets all bits, however few groups there are.
            if bit >= self.groups.len() {
                break;
            }
            // Clears the lowest set bit, which was this group.
            rest &= rest - 1;

            // The last bit stands for all other groups.
            let end = if bit == GROUP_BITS - 1 {
                usize::MAX
            } else {
                bit + 1
            };
            let last = end.min(self.groups.len());
            for group in &mut self.groups[bit..last] {
                let results = group.cached_claim_results(table, layout, row);
                if *results != ClaimResults::default() {
                    on_results(results);
                }
            }
        }
    }
}

impl GroupChecker {
    fn new(group: &ReadGroup, table: &TransitionTable<'_>) -> GroupChecker {
        let program = table.program();
        let compile = |id: &ClaimId| CompiledCondition::new(&program.claims[*id].condition, table);

        let actors = table.actors_in_read_set(&group.reads);
        // Keys cover only local states, so claims about messages cannot be cached.
        let has_keys = actors.len() <= KEY_ACTORS_MAX && !group.reads.messages;

        GroupChecker {
            claims: group.claims.iter().map(compile).collect(),
            projections: program
                .roles
                .iter()
                .map(|_| Projections::default())
                .collect(),
            slots: vec![(EMPTY, 0); if has_keys { CACHE_SLOTS } else { 0 }],
            distinct_results: vec![ClaimResults::default()],
            buffer: ClaimResults::default(),
            group: group.clone(),
            symmetric_ranges: interchangeable_actor_ranges(table, &actors),
            actors,
        }
    }

    #[inline]
    fn cached_claim_results(
        &mut self,
        table: &TransitionTable<'_>,
        layout: RowLayout,
        row: &[u64],
    ) -> &ClaimResults {
        if self.slots.is_empty() {
            let number = self.evaluate_claims_and_intern(table, layout, row);
            return &self.distinct_results[number as usize];
        }

        let mut ids = [0u16; KEY_ACTORS_MAX];
        for (index, (actor, role)) in self.actors.iter().enumerate() {
            let local = layout.local_state_id(row, *actor);
            let projections = &mut self.projections[usize::from(role.0)];
            let id = match projections.id_by_local.get(local.index()) {
                Some(id) if *id != 0 => *id,
                _ => {
                    let (id, mentions_actors) =
                        projections.intern_projection(&self.group.reads, *role, local, table);
                    // A projection that mentions actors changes when they are permuted, so sorting
                    // the key would no longer be sound.
                    if mentions_actors {
                        self.symmetric_ranges.clear();
                    }
                    id
                }
            };
            // Ids start at 1. Counting from 0 keeps them below 65,535, so that no key equals
            // `EMPTY`.
            ids[index] = (id - 1) as u16;
        }

        // It makes no difference which of several interchangeable actors has which projection.
        for (first, end) in &self.symmetric_ranges {
            ids[*first..*end].sort_unstable();
        }

        let key = ids.iter().fold(0, |key, id| key << 16 | u128::from(*id));
        let slot = cache_slot_for_key(key);
        // A collision simply evicts the other key.
        if self.slots[slot].0 != key {
            self.slots[slot] = (key, self.evaluate_claims_and_intern(table, layout, row));
        }
        &self.distinct_results[self.slots[slot].1 as usize]
    }

    /// Evaluates the claims in a state, interns the results, and returns their index.
    fn evaluate_claims_and_intern(
        &mut self,
        table: &TransitionTable<'_>,
        layout: RowLayout,
        row: &[u64],
    ) -> u32 {
        let mut words = [[].as_slice(); ACTORS_MAX];
        let view = build_word_state(table, layout, row, &mut words);

        let results = &mut self.buffer;
        results.violation = None;
        results.goals.clear();

        for (id, compiled) in self.group.claims.iter().zip(&self.claims) {
            let Claim {
                kind, condition, ..
            } = &table.program().claims[*id];

            match (
                compiled.holds_in_word_state(condition, &view, table, layout, row),
                kind,
            ) {
                (Err(error), _) if results.violation.is_none() => {
                    results.violation = Some(Violation::Error(error));
                }
                (Ok(false), ClaimKind::Invariant) if results.violation.is_none() => {
                    results.violation = Some(Violation::Claim(*id));
                }
                (Ok(true), ClaimKind::Goal) => results.goals.push(*id),
                _ => {}
            }
        }

        // Few results are distinct, so a linear search is enough.
        let known = self
            .distinct_results
            .iter()
            .position(|known| known == results);
        let number = known.unwrap_or_else(|| {
            self.distinct_results.push(results.clone());
            self.distinct_results.len() - 1
        });
        u32::try_from(number).expect("few verdicts differ")
    }
}

/// A condition, compiled to integers where possible.
pub struct CompiledCondition {
    compiled: Option<CompiledExpr>,
    /// A bit mask of the messages that it observes in flight.
    observed_messages: u64,
}

impl CompiledCondition {
    /// Compiles a condition. If that is impossible, it will be interpreted instead.
    pub fn new(condition: &Condition, table: &TransitionTable<'_>) -> CompiledCondition {
        CompiledCondition {
            compiled: CompiledExpr::compile(&condition.body, table.rules().cluster),
            observed_messages: visit::queried_in_flight_message_mask(&condition.body),
        }
    }

    /// Whether the condition holds in a state.
    ///
    /// # Errors
    ///
    /// Fails if evaluating it causes a runtime error.
    pub fn holds_in_row(
        &self,
        condition: &Condition,
        table: &TransitionTable<'_>,
        layout: RowLayout,
        row: &[u64],
    ) -> EvalResult<bool> {
        let mut words = [[].as_slice(); ACTORS_MAX];
        let view = build_word_state(table, layout, row, &mut words);
        self.holds_in_word_state(condition, &view, table, layout, row)
    }

    fn holds_in_word_state(
        &self,
        condition: &Condition,
        state: &WordState<'_>,
        table: &TransitionTable<'_>,
        layout: RowLayout,
        row: &[u64],
    ) -> EvalResult<bool> {
        // The compiled form is faster. Where it has no answer, the interpreter decides. The array
        // holds the values of quantified variables.
        let compiled = self.compiled.as_ref();
        if let Some(word) = compiled.and_then(|expr| state.eval(expr, &mut [0; 8])) {
            return Ok(word == 1);
        }

        let seen = observation_from_row(self.observed_messages, table, layout, row);
        claims::condition_holds(table.rules(), condition, &seen)
    }
}

/// Returns what claims can observe in a row. Only the messages in the mask `observed_messages` are
/// included.
pub fn observation_from_row<'t>(
    observed_messages: u64,
    table: &'t TransitionTable<'_>,
    layout: RowLayout,
    row: &[u64],
) -> Observation<'t> {
    let mut registers = Vec::new();
    let mut alive = 0;
    for actor in 0..table.n_actors() {
        let state = table.state_of(actor, layout.local_state_id(row, actor));
        registers.push(&state.registers[..]);
        alive |= u64::from(state.alive) << actor;
    }

    Observation {
        registers,
        alive,
        in_flight: observed_messages_in_flight(observed_messages, table, layout, row),
    }
}

/// Returns the messages in flight or in an inbox whose names are in the mask `observed_messages`.
fn observed_messages_in_flight(
    observed_messages: u64,
    table: &TransitionTable<'_>,
    layout: RowLayout,
    row: &[u64],
) -> Vec<InFlightMessage> {
    let mut messages = Vec::new();
    if observed_messages == 0 {
        return messages;
    }

    let mut add = |from: ActorId, to: ActorId, message: &Message| {
        let is_observed = observed_messages >> message.name.0 & 1 == 1;
        messages.extend(is_observed.then(|| message.to_in_flight(from, to)));
    };

    for sent in layout
        .messages_in_flight(row)
        .map(|number| &table.messages()[number])
    {
        add(sent.from, sent.to, &sent.message);
    }

    for actor in 0..table.n_actors() {
        let local = layout.local_state_id(row, actor);
        for (from, message) in &table.state_of(actor, local).inbox {
            add(*from, to_actor_id(actor), message);
        }
    }
    messages
}

/// Returns a state with its registers as integers, using `words` as storage.
fn build_word_state<'w, 't: 'w>(
    table: &'t TransitionTable<'_>,
    layout: RowLayout,
    row: &[u64],
    words: &'w mut [&'t [Word]; ACTORS_MAX],
) -> WordState<'w> {
    let mut alive = 0;
    for (actor, words) in words.iter_mut().enumerate().take(table.n_actors()) {
        let states = table.local_states(table.role(actor));
        let local = layout.local_state_id(row, actor);
        *words = states.register_words(local);
        alive |= u64::from(states[local].alive) << actor;
    }

    WordState {
        cluster: table.rules().cluster,
        registers: &words[..table.n_actors()],
        alive,
    }
}

/// Returns the cache slot for a combination of projections.
#[inline]
pub fn cache_slot_for_key(key: u128) -> usize {
    // Fibonacci hashing: multiply by 2⁶⁴ divided by the golden ratio, and keep the top bits.
    let mixed = (key as u64 ^ (key >> 64) as u64).wrapping_mul(0x9E37_79B9_7F4A_7C15);
    (mixed >> (64 - CACHE_SLOTS.trailing_zeros())) as usize
}

impl Projections {
    /// Returns the id of a local state's projection. Ids start at 1.
    pub fn projection_id(
        &mut self,
        reads: &ReadSet,
        role: RoleId,
        local: LocalId,
        table: &TransitionTable<'_>,
    ) -> u32 {
        match self.id_by_local.get(local.index()) {
            Some(id) if *id != 0 => *id,
            _ => self.intern_projection(reads, role, local, table).0,
        }
    }

    /// Interns the projection of a local state. Returns its id, and whether it mentions actors.
    #[cold]
    fn intern_projection(
        &mut self,
        reads: &ReadSet,
        role: RoleId,
        local: LocalId,
        table: &TransitionTable<'_>,
    ) -> (u32, bool) {
        let locals = table.local_states(role);
        let project = |local: LocalId| {
            let registers = &locals[local].registers;
            reads.registers[&role]
                .iter()
                .map(|register| &registers[*register])
        };
        let hash = |(local, _): &(LocalId, u32)| {
            let mut hasher = FxHasher::default();
            project(*local).for_each(|value| value.hash(&mut hasher));
            hasher.finish()
        };
        let is_same = |(other, _): &(LocalId, u32)| {
            !reads.sees_difference_between(role, &locals[*other], &locals[local])
        };
        let names_actors = project(local).any(may_contain_actors);

        let next =
            u32::try_from(self.representatives.len() + 1).expect("there are fewer local states");
        let new = (local, next);
        let number = self
            .representatives
            .entry(hash(&new), is_same, hash)
            .or_insert(new)
            .get()
            .1;

        self.id_by_local
            .resize(self.id_by_local.len().max(local.index() + 1), 0);
        self.id_by_local[local.index()] = number;
        (number, names_actors)
    }
}

/// Returns the ranges of a group's actors that are interchangeable, as positions in the group.
fn interchangeable_actor_ranges(
    table: &TransitionTable<'_>,
    actors_with_roles: &[(usize, RoleId)],
) -> Vec<(usize, usize)> {
    let class = |(actor, _): &(usize, RoleId)| table.symmetry_classes().class_of(*actor);
    let chunks = actors_with_roles.chunk_by(|a, b| class(a) == class(b));
    let ends = chunks.scan(0, |end, chunk| {
        let first = *end;
        *end += chunk.len();
        Some((class(&chunk[0]), (first, *end)))
    });
    ends.filter(|(class, _)| class.is_some())
        .map(|(_, ends)| ends)
        .collect()
}

/// Whether a value is an actor or may contain one.
pub fn may_contain_actors(value: &Value) -> bool {
    match value {
        Value::Actor(_) | Value::Set(_) => true,
        Value::List(entries) | Value::Record(entries) => entries.iter().any(may_contain_actors),
        // A table is indexed by actors.
        Value::Table(..) => true,
        _ => false,
    }
}
