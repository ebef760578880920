//! Evaluates invariants and goals in a state, with a cache keyed by the values that they read.
//!
//! A claim reads a few registers of a few roles. Claims that read the same registers form a group.
//! The part of a local state that a group reads is its *projection*. If a step leaves the actor's
//! projection unchanged, nothing changes for that group, and most other steps lead to a combination
//! of projections that was evaluated before. Each group has only a small direct-mapped cache,
//! because a table that outgrows the CPU cache is slower than evaluating the claims again.

use crate::compiled::{Compiled, View, Word};
use crate::finding::Violation;
use crate::reads::{BITS, Group, Reads};
use crate::row::Layout;
use crate::transitions::{Transitions, actor_id};
use hashbrown::HashTable;
use protocol::claim::ClaimKind;
use protocol::evaluate::{Computed, Message};
use protocol::frame::UnderWay;
use protocol::program::{Claim, ClaimId, Condition};
use protocol::value::{ACTORS_MAX, ActorId, Value};
use protocol::visit;
use rustc_hash::FxHasher;
use simulation::claims::{self, Observation};
use std::hash::{Hash, Hasher};

/// The number of slots in the cache of a group.
pub const SLOTS: usize = 1 << 13;
/// The maximum number of actors in a cache key, at 16 of its 128 bits each. With more, every state
/// is evaluated afresh.
pub const KEYED_MAX: usize = 8;
/// Marks an empty slot. No key has this value, because projections are numbered below 65,535.
const EMPTY: u128 = u128::MAX;

/// The result of evaluating claims in a state.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Judgment {
    /// The violation, if there is one.
    pub violation: Option<Violation>,
    /// The goals that hold.
    pub goals: Vec<ClaimId>,
}

/// Checks states against invariants and goals, and caches the results.
pub struct Properties {
    groups: Vec<ClaimGroup>,
}

/// A group of claims, with the cache of its results.
struct ClaimGroup {
    group: Group,
    claims: Vec<CompiledCondition>,
    /// The actors that the group reads, and their roles.
    actors: Vec<(usize, usize)>,
    /// The ranges of `actors` that are interchangeable, each as its start and end.
    blocks: Vec<(usize, usize)>,
    /// For each role, the projection of each local state.
    views: Vec<Views>,
    /// A direct-mapped cache from combinations of projections to indices into `distinct_results`.
    slots: Vec<(u128, u32)>,
    found: Vec<Judgment>,
    /// A reusable buffer for the evaluation in progress.
    verdict: Judgment,
}

/// Numbers the distinct projections of the local states of a role.
#[derive(Default)]
pub struct Views {
    /// For each local state, the id of its projection. Ids start at 1; 0 means not computed yet.
    of: Vec<u32>,
    /// For each projection, one local state that has it, and its id.
    first: HashTable<(u16, u32)>,
}

impl Properties {
    /// Creates a checker with empty caches.
    pub fn new(table: &Transitions<'_>) -> Properties {
        let groups = table
            .groups
            .iter()
            .map(|group| ClaimGroup::new(group, table));
        Properties {
            groups: groups.collect(),
        }
    }

    /// Evaluates the groups in the mask `affected_groups` in a state, and calls `on_results` for
    /// each one that has a violation or a goal.
    #[inline]
    pub fn judge(
        &mut self,
        affected_groups: u64,
        table: &Transitions<'_>,
        layout: Layout,
        row: &[u64],
        on_results: &mut dyn FnMut(&Judgment),
    ) {
        let mut rest = affected_groups;
        while rest != 0 {
            let bit = rest.trailing_zeros() as usize;
            rest &= rest - 1;

            // The last bit stands for all other groups.
            let end = if bit == BITS - 1 { usize::MAX } else { bit + 1 };
            let last = end.min(self.groups.len());
            for group in &mut self.groups[bit.min(last)..last] {
                let results = group.judge(table, layout, row);
                if *results != Judgment::default() {
                    on_results(results);
                }
            }
        }
    }
}

impl ClaimGroup {
    fn new(group: &Group, table: &Transitions<'_>) -> ClaimGroup {
        let program = table.program();
        let compile = |id: &ClaimId| CompiledCondition::of(&program.claims[*id].condition, table);

        let actors = table.actors_read(&group.reads);
        // Keys cover only local states, so claims about messages cannot be cached.
        let has_keys = actors.len() <= KEYED_MAX && !group.reads.messages;

        ClaimGroup {
            claims: group.claims.iter().map(compile).collect(),
            views: program.roles.iter().map(|_| Views::default()).collect(),
            slots: vec![(EMPTY, 0); if has_keys { SLOTS } else { 0 }],
            found: vec![Judgment::default()],
            verdict: Judgment::default(),
            group: group.clone(),
            blocks: blocks(table, &actors),
            actors,
        }
    }

    #[inline]
    fn judge(&mut self, table: &Transitions<'_>, layout: Layout, row: &[u64]) -> &Judgment {
        if self.slots.is_empty() {
            let number = self.evaluate(table, layout, row);
            return &self.found[number as usize];
        }

        let mut ids = [0u16; KEYED_MAX];
        for (index, (actor, role)) in self.actors.iter().enumerate() {
            let local = layout.local(row, *actor);
            let projections = &mut self.views[*role];
            let id = match projections.of.get(usize::from(local)) {
                Some(id) if *id != 0 => *id,
                _ => {
                    let (id, mentions_actors) =
                        projections.number(&self.group.reads, *role, local, table);
                    // A projection that mentions actors changes when they are permuted, so sorting
                    // the key would no longer be sound.
                    if mentions_actors {
                        self.blocks.clear();
                    }
                    id
                }
            };
            ids[index] = (id - 1) as u16;
        }

        // It makes no difference which of several interchangeable actors has which projection.
        for (first, end) in &self.blocks {
            ids[*first..*end].sort_unstable();
        }

        let key = ids.iter().fold(0, |key, id| key << 16 | u128::from(*id));
        let slot = slot(key);
        if self.slots[slot].0 != key {
            self.slots[slot] = (key, self.evaluate(table, layout, row));
        }
        &self.found[self.slots[slot].1 as usize]
    }

    /// Evaluates the claims in a state, interns the results, and returns their index.
    fn evaluate(&mut self, table: &Transitions<'_>, layout: Layout, row: &[u64]) -> u32 {
        let mut words = [[].as_slice(); ACTORS_MAX];
        let view = view(table, layout, row, &mut words);

        let results = &mut self.verdict;
        results.violation = None;
        results.goals.clear();

        for (id, compiled) in self.group.claims.iter().zip(&self.claims) {
            let Claim {
                kind, condition, ..
            } = &table.program().claims[*id];

            match (compiled.holds(condition, &view, table, layout, row), kind) {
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

        let known = self.found.iter().position(|known| known == results);
        let number = known.unwrap_or_else(|| {
            self.found.push(results.clone());
            self.found.len() - 1
        });
        u32::try_from(number).expect("few verdicts differ")
    }
}

/// A condition, compiled to integers where possible.
pub struct CompiledCondition {
    compiled: Option<Compiled>,
    /// A bit mask of the messages that it observes in flight.
    messages: u64,
}

impl CompiledCondition {
    /// Compiles a condition. If that is impossible, it will be interpreted instead.
    pub fn of(condition: &Condition, table: &Transitions<'_>) -> CompiledCondition {
        CompiledCondition {
            compiled: Compiled::of(&condition.body, table.rules.cluster),
            messages: visit::asked_of_messages(&condition.body),
        }
    }

    /// Whether the condition holds in a state.
    ///
    /// # Errors
    ///
    /// Fails if evaluating it causes a runtime error.
    pub fn holds_in(
        &self,
        condition: &Condition,
        table: &Transitions<'_>,
        layout: Layout,
        row: &[u64],
    ) -> Computed<bool> {
        let mut words = [[].as_slice(); ACTORS_MAX];
        let view = view(table, layout, row, &mut words);
        self.holds(condition, &view, table, layout, row)
    }

    fn holds(
        &self,
        condition: &Condition,
        state: &View<'_>,
        table: &Transitions<'_>,
        layout: Layout,
        row: &[u64],
    ) -> Computed<bool> {
        let compiled = self.compiled.as_ref();
        if let Some(word) = compiled.and_then(|expr| state.value(expr, &mut [0; 8])) {
            return Ok(word == 1);
        }

        let seen = seen(self.messages, table, layout, row);
        claims::holds(table.rules, condition, &seen)
    }
}

/// Returns what claims can observe in a row. Only the messages in the mask `observed_messages` are
/// included.
pub fn seen<'t>(
    observed_messages: u64,
    table: &'t Transitions<'_>,
    layout: Layout,
    row: &[u64],
) -> Observation<'t> {
    let mut registers = Vec::new();
    let mut alive = 0;
    for actor in 0..table.actors() {
        let role = table.role(actor);
        let local = layout.local(row, actor);
        registers.push(table.registers(role, local));
        alive |= u64::from(table.is_alive(role, local)) << actor;
    }

    Observation {
        everyone: registers,
        alive,
        under_way: under_way(observed_messages, table, layout, row),
    }
}

/// Returns the messages in flight or in an inbox whose names are in the mask `observed_messages`.
fn under_way(
    observed_messages: u64,
    table: &Transitions<'_>,
    layout: Layout,
    row: &[u64],
) -> Vec<UnderWay> {
    let mut messages = Vec::new();
    if observed_messages == 0 {
        return messages;
    }

    let mut add = |from: ActorId, to: ActorId, message: &Message| {
        let is_observed = observed_messages >> message.name.0 & 1 == 1;
        messages.extend(is_observed.then(|| message.under_way(from, to)));
    };

    for sent in layout.flying(row).map(|number| table.message(number)) {
        add(sent.from, sent.to, &sent.message);
    }

    for actor in 0..table.actors() {
        let local = usize::from(layout.local(row, actor));
        for (from, message) in &table.locals(table.role(actor))[local].waits {
            add(*from, actor_id(actor), message);
        }
    }
    messages
}

/// Returns a state with its registers as integers, using `words` as storage.
fn view<'w, 't: 'w>(
    table: &'t Transitions<'_>,
    layout: Layout,
    row: &[u64],
    words: &'w mut [&'t [Word]; ACTORS_MAX],
) -> View<'w> {
    let mut alive = 0;
    for (actor, words) in words.iter_mut().enumerate().take(table.actors()) {
        let role = table.role(actor);
        let local = layout.local(row, actor);
        *words = table.words(role, local);
        alive |= u64::from(table.is_alive(role, local)) << actor;
    }

    View {
        cluster: table.rules.cluster,
        everyone: &words[..table.actors()],
        alive,
    }
}

/// Returns the cache slot for a combination of projections.
#[inline]
pub fn slot(key: u128) -> usize {
    // Fibonacci hashing: multiply by 2⁶⁴ divided by the golden ratio, and keep the top bits.
    let mixed = (key as u64 ^ (key >> 64) as u64).wrapping_mul(0x9E37_79B9_7F4A_7C15);
    (mixed >> (64 - SLOTS.trailing_zeros())) as usize
}

impl Views {
    /// Returns the id of a local state's projection. Ids start at 1.
    pub fn view(&mut self, reads: &Reads, role: usize, local: u16, table: &Transitions<'_>) -> u32 {
        match self.of.get(usize::from(local)) {
            Some(id) if *id != 0 => *id,
            _ => self.number(reads, role, local, table).0,
        }
    }

    /// Interns the projection of a local state. Returns its id, and whether it mentions actors.
    #[cold]
    fn number(
        &mut self,
        reads: &Reads,
        role: usize,
        local: u16,
        table: &Transitions<'_>,
    ) -> (u32, bool) {
        let locals = table.locals(role);
        let project = |local: u16| {
            let registers = &locals[usize::from(local)].registers;
            reads.registers[&role]
                .iter()
                .map(|register| &registers[*register])
        };
        let hash = |(local, _): &(u16, u32)| {
            let mut hasher = FxHasher::default();
            project(*local).for_each(|value| value.hash(&mut hasher));
            hasher.finish()
        };
        let is_same = |(other, _): &(u16, u32)| {
            !reads.differ(
                role,
                &locals[usize::from(*other)],
                &locals[usize::from(local)],
            )
        };
        let names_actors = project(local).any(names_actors);

        let next = u32::try_from(self.first.len() + 1).expect("there are fewer local states");
        let new = (local, next);
        let number = self
            .first
            .entry(hash(&new), is_same, hash)
            .or_insert(new)
            .get()
            .1;

        self.of.resize(self.of.len().max(usize::from(local) + 1), 0);
        self.of[usize::from(local)] = number;
        (number, names_actors)
    }
}

/// Returns the ranges of a group's actors that are interchangeable, as positions in the group.
fn blocks(table: &Transitions<'_>, actors: &[(usize, usize)]) -> Vec<(usize, usize)> {
    let class = |(actor, _): &(usize, usize)| table.blocks.block(*actor);
    let chunks = actors.chunk_by(|a, b| class(a) == class(b));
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
pub fn names_actors(value: &Value) -> bool {
    match value {
        Value::Actor(_) | Value::Set(_) => true,
        Value::List(entries) | Value::Record(entries) => entries.iter().any(names_actors),
        // A table is indexed by actors.
        Value::Table(..) => true,
        _ => false,
    }
}
