//! Parallel breadth-first search through every state of a small cast. The first run that it finds
//! to any state is a shortest one.
//!
//! **The number of threads does not affect the result.** States are expanded in batches whose size
//! does not depend on the number of threads. While a batch is expanded, nothing new is interned: a
//! state that causes a cache miss is deferred, and the deferred states are expanded afterwards, one
//! by one, in order. The successors are added to the visited set shard by shard, each shard by one
//! thread, in the order of their source states. So every state gets the same id, and of all
//! violations at the least depth the same one is reported, whichever thread does the work.

use crate::counterexample;
use crate::ends::Ends;
use crate::explored::{Explored, PARTS, StateId, id, part_of, row};
use crate::finding::{Counterexample, Finding, Violation};
use crate::found::{self, Found, FoundStep, Order};
use crate::growth::{self, Unbounded};
use crate::model::{Edge, Model, Successors};
use crate::possible;
use crate::properties::{Judgment, Properties};
use crate::question::{Bounds, OnProgress, Question};
use crate::steps::Steps;
use crate::threads;
use crate::transitions::NOTHING;
use crate::unbounded;
use crate::visited::hash;
use protocol::evaluate::RuntimeError;
use protocol::program::ClaimId;
use simulation::beginnings::Beginnings;
use simulation::moves::Move;
use std::collections::BTreeMap;
use std::sync::Mutex;

/// The maximum number of states that are expanded before their successors are stored.
const BATCH: usize = 8_192;
/// The approximate memory limit for the successors of a batch, in bytes.
const BATCH_BYTES: usize = 64 << 20;
/// How many states the search visits before it first checks for an infinite state space.
const LOOKS_AT: usize = 16_000;
/// How many states each level counts for in that check, so that a deep, narrow search stops early.
const LEVEL: usize = 64;
/// Threads take a batch in chunks of this many states, so that they finish at about the same time.
/// A smaller batch is expanded on a single thread.
const CHUNK: usize = 256;

/// Explores all reachable states, up to the limits.
pub fn search(spec: &Question<'_>, limits: Bounds, progress: &mut OnProgress<'_>) -> Finding {
    match BreadthFirst::new(spec, limits.threads.max(1)) {
        Ok(mut search) => search.run(limits, progress),
        Err(error) => Counterexample::error(error, Vec::new()).into(),
    }
}

/// A search in progress.
struct BreadthFirst<'a> {
    explored: Explored<'a>,
    workers: Vec<Worker>,
    goals: BTreeMap<ClaimId, StateId>,
    /// The cause of an infinite state space, once one is known.
    unbounded: Option<Unbounded>,
    /// The number of states at which to look for such a cause again.
    looks_at: usize,
}

/// The working memory and the results of one thread. The alignment keeps threads from writing to
/// the same cache line.
#[repr(align(128))]
struct Worker {
    successors: Successors,
    /// The successors that this thread has found in the current batch, for each shard.
    found: Vec<Found>,
    properties: Properties,
    steps: Steps,
    transitions: u64,
    ends: Ends,
    /// The states that caused a cache miss, by their position in the batch.
    put_off: Vec<u32>,
    /// The first violation by a step itself, or in an intermediate state of one.
    wrong: Option<(Order, Violation)>,
    met: Met,
}

/// The earliest violation and the earliest witness of each goal, among the states that a thread has
/// stored.
#[derive(Default)]
struct Met {
    wrong: Option<(Order, Violation, StateId)>,
    goals: BTreeMap<ClaimId, (Order, StateId)>,
}

impl Met {
    /// Records the results for a state, unless the same ones occur earlier in the order of the
    /// search.
    fn add(&mut self, results: &Judgment, order: Order, state: StateId) {
        if let Some(violation) = &results.violation
            && self
                .wrong
                .as_ref()
                .is_none_or(|earliest| order < earliest.0)
        {
            self.wrong = Some((order, violation.clone(), state));
        }

        for goal in &results.goals {
            let witness = self.goals.entry(*goal).or_insert((order, state));
            *witness = (order, state).min(*witness);
        }
    }
}

impl<'a> BreadthFirst<'a> {
    fn new(spec: &'a Question<'a>, threads: usize) -> Result<BreadthFirst<'a>, RuntimeError> {
        let explored = Explored::new(spec)?;
        Ok(BreadthFirst {
            workers: (0..threads).map(|_| Worker::new(&explored.model)).collect(),
            goals: BTreeMap::new(),
            unbounded: None,
            looks_at: LOOKS_AT,
            explored,
        })
    }

    fn run(&mut self, limits: Bounds, progress: &mut OnProgress<'_>) -> Finding {
        let mut result = self.levels(limits, progress);

        let mut undecided = Vec::new();
        if result.is_ok() && self.explored.model.question.possibles {
            match possible::stay(&self.explored, result == Ok(true), limits, progress) {
                Ok(unknown) => undecided = unknown,
                Err(counterexample_run) => result = Err(counterexample_run),
            }
        }

        let depth = self.explored.levels.len() - 1;
        let state_bytes = self
            .explored
            .parts
            .iter()
            .map(|shard| shard.rows.row_bytes());
        let mut finding = Finding {
            complete: result == Ok(true),
            depth: u32::try_from(depth).expect("levels are counted in 32 bits"),
            states: self.explored.states(),
            state_bytes: state_bytes.sum(),
            bytes: self.explored.bytes(),
            undecided,
            ..Finding::default()
        };

        for worker in &self.workers {
            finding.transitions += worker.transitions;
            let outcomes = &worker.ends;
            outcomes.add_to(&self.explored.model, &mut finding.outcomes);
        }
        for (goal, state) in std::mem::take(&mut self.goals) {
            let moves = counterexample::moves_to(&self.explored, state);
            finding.goals.insert(goal, moves);
        }

        match result {
            Ok(true) => {}
            Ok(false) => {
                finding.growth = Some(growth::of(&self.explored.model.table));
                finding.unbounded = self.unbounded.take();
            }
            Err(counterexample_run) => finding.broken = Some(counterexample_run),
        }
        finding
    }

    /// Explores level by level, and returns whether every state was visited. A violation is
    /// returned as an error, with the moves that lead to it.
    fn levels(
        &mut self,
        limits: Bounds,
        progress: &mut OnProgress<'_>,
    ) -> Result<bool, Counterexample> {
        self.explored.levels = vec![vec![0; PARTS]];
        self.looks_at = LOOKS_AT.min(limits.endless);
        if !self.begin(limits)? {
            return Ok(false);
        }

        loop {
            let level_end = self.explored.ends();
            let level = self.explored.level(self.explored.levels.len() - 1);
            for batch in level.chunks(self.batch_size()) {
                let has_room = self.explored.states() <= limits.states as u64
                    && self.explored.bytes() <= limits.bytes;
                if !has_room || !self.batch(batch, limits.bytes)? {
                    return Ok(false);
                }

                let transitions = self.workers.iter().map(|worker| worker.transitions).sum();
                let is_stopped = progress(self.explored.states(), transitions).is_break();
                if is_stopped || self.is_vain(limits) {
                    return Ok(false);
                }
            }

            if self.explored.ends() == level_end {
                return Ok(true);
            }
            self.explored.levels.push(level_end);
        }
    }

    /// Whether to give up, because the state space is infinite and enough of it has been explored.
    fn is_vain(&mut self, limits: Bounds) -> bool {
        let work = self.explored.states() as usize + LEVEL * self.explored.n_levels();
        if self.unbounded.is_none() && work > self.looks_at && limits.endless < usize::MAX {
            // Doubling keeps the number of these checks logarithmic in the size of the search.
            self.looks_at = 2 * work;
            self.unbounded = unbounded::grows(&self.explored);
        }
        self.unbounded.is_some() && work > limits.endless
    }

    /// Returns the number of states in a batch, limited by the memory for their successors and by
    /// how often progress is to be reported.
    fn batch_size(&self) -> usize {
        let transitions: u64 = self.workers.iter().map(|worker| worker.transitions).sum();
        let fan_out = transitions / self.explored.states();
        let fan_out = usize::try_from(fan_out).unwrap_or(usize::MAX);

        // Eight bytes per word, for a generous estimate of the successors of one state.
        let bytes = self.explored.model.layout.width * 8 * (2 * fan_out + 8);
        let states_max = (BATCH_BYTES / bytes).clamp(1, BATCH);
        self.explored.model.question.states_between_news(states_max)
    }

    /// Stores and checks the initial states. Returns `false` if there are too many.
    fn begin(&mut self, limits: Bounds) -> Result<bool, Counterexample> {
        let spec = self.explored.model.question;
        let rules = spec.rules;
        let start = &spec.start;
        let initial = Beginnings::of(rules, start)
            .map_err(|error| Counterexample::error(error, Vec::new()))?;

        let states = initial.all(rules, spec.drive, start);
        for (tried, (moves, world)) in states.enumerate() {
            if tried > limits.states {
                return Ok(false);
            }

            let added = world.and_then(|world| self.explored.begin(&world, moves.clone()));
            match added {
                Ok(Some(state)) => self.judge_first(state, moves)?,
                Ok(None) => {}
                Err(error) => return Err(Counterexample::error(error, moves)),
            }
        }
        Ok(true)
    }

    /// Checks an initial state, which these moves lead to.
    fn judge_first(&mut self, state: StateId, moves: Vec<Move>) -> Result<(), Counterexample> {
        let Model { table, layout, .. } = &self.explored.model;
        let row = self.explored.row(state);
        let worker = &mut self.workers[0];

        let mut first_violation = None;
        let mut record = |results: &Judgment| {
            first_violation = first_violation.take().or_else(|| results.violation.clone());
            for goal in &results.goals {
                self.goals.entry(*goal).or_insert(state);
            }
        };
        worker
            .properties
            .judge(!0, table, *layout, row, &mut record);

        match first_violation.or_else(|| worker.steps.at_start(table, *layout, row)) {
            Some(violation) => Err(Counterexample::new(violation, moves)),
            None => Ok(()),
        }
    }

    /// Expands a batch and stores the successors. Returns `false` if the caches exceed `bytes_max`;
    /// part of the batch is then not expanded.
    fn batch(&mut self, batch: &[StateId], bytes_max: usize) -> Result<bool, Counterexample> {
        let mut threads = self.workers.len();
        let mut size = CHUNK;
        if batch.len() <= CHUNK {
            threads = 1;
            size = batch.len();
        }

        let model = &self.explored.model;
        let shards = &self.explored.parts;
        let chunks = Mutex::new(batch.chunks(size).enumerate());
        on_threads(&mut self.workers[..threads], &|worker| {
            while let Some((chunk_index, states)) = next(&chunks) {
                for (position, state) in (chunk_index * size..).zip(states) {
                    let batch_position = u32::try_from(position).expect("a batch is small");
                    worker.expand(model, row(shards, *state), batch_position);
                }
            }

            // Filtering can run in parallel. A single thread would only look up everything twice.
            if threads > 1 {
                for (successors, shard) in worker.found.iter_mut().zip(shards) {
                    successors.forget_known(&shard.rows);
                }
            }
        });
        self.put_away(batch, threads)?;

        let mut deferred = Vec::new();
        for worker in &mut self.workers {
            deferred.append(&mut worker.put_off);
        }
        deferred.sort_unstable();

        for position in deferred {
            if self.explored.model.bytes() > bytes_max {
                return Ok(false);
            }
            self.expand_alone(batch, position)?;
            self.put_away(batch, 1)?;
        }
        Ok(true)
    }

    /// Expands a deferred state on one thread, resolving its cache misses.
    fn expand_alone(&mut self, batch: &[StateId], position: u32) -> Result<(), Counterexample> {
        let state = batch[position as usize];
        let worker = &mut self.workers[0];
        loop {
            let source = row(&self.explored.parts, state);
            let Err(miss) = self.explored.model.expand(source, &mut worker.successors) else {
                worker.note(&self.explored.model, source, position);
                return Ok(());
            };

            if let Err(error) = self.explored.fill(miss) {
                let moves = counterexample::moves_to(&self.explored, state);
                return Err(Counterexample::error(error, moves));
            }
        }
    }

    /// Stores the successors that the first `threads` workers have found, each shard on one thread.
    fn put_away(&mut self, batch: &[StateId], threads: usize) -> Result<(), Counterexample> {
        let workers = &mut self.workers[..threads];
        let found: Vec<_> = workers
            .iter_mut()
            .map(|owner| std::mem::take(&mut owner.found))
            .collect();

        let model = &self.explored.model;
        let shards = Mutex::new(self.explored.parts.iter_mut().enumerate());
        on_threads(workers, &|worker| {
            while let Some((shard_index, shard)) = next(&shards) {
                let found: Vec<&Found> = found.iter().map(|found| &found[shard_index]).collect();
                found::store(&found, &mut shard.rows, &mut |step, stored, row| {
                    shard.parents.push(batch[step.order.0 as usize]);
                    if step.touched != 0 {
                        worker.judge(model, id(shard_index, stored), row, step);
                    }
                });
            }
        });

        // Return the buffers, so that the next batch reuses their memory.
        for (worker, mut found) in workers.iter_mut().zip(found) {
            found.iter_mut().for_each(Found::clear);
            worker.found = found;
        }
        self.sum_up(batch)
    }

    /// Records the goals that the threads reached, and returns the earliest violation as an error.
    fn sum_up(&mut self, batch: &[StateId]) -> Result<(), Counterexample> {
        let mut goals: BTreeMap<ClaimId, (Order, StateId)> = BTreeMap::new();
        let mut in_steps = Vec::new();
        let mut in_states = Vec::new();
        for worker in &mut self.workers {
            let findings = std::mem::take(&mut worker.met);
            in_steps.extend(worker.wrong.take());
            in_states.extend(findings.wrong);
            for (goal, witness) in findings.goals {
                let earliest = goals.entry(goal).or_insert(witness);
                *earliest = witness.min(*earliest);
            }
        }
        for (goal, (_, state)) in goals {
            self.goals.entry(goal).or_insert(state);
        }

        let in_step = in_steps.into_iter().min_by_key(|candidate| candidate.0);
        let in_state = in_states.into_iter().min_by_key(|candidate| candidate.0);
        // A step comes before the state that it leads to, so it wins a tie.
        if let Some((order, violation)) = in_step
            && in_state
                .as_ref()
                .is_none_or(|candidate| order <= candidate.0)
        {
            let state = batch[order.0 as usize];
            let moves = counterexample::moves_past(&self.explored, state, order.1 as usize);
            return Err(Counterexample::new(violation, moves));
        }

        match in_state {
            Some((_, violation, state)) => {
                let moves = counterexample::moves_to(&self.explored, state);
                Err(Counterexample::new(violation, moves))
            }
            None => Ok(()),
        }
    }
}

impl Worker {
    fn new(model: &Model<'_>) -> Worker {
        Worker {
            successors: Successors::default(),
            found: (0..PARTS).map(|_| Found::default()).collect(),
            properties: Properties::new(&model.table),
            steps: Steps::new(&model.table),
            transitions: 0,
            ends: Ends::of(&model.table),
            put_off: Vec::new(),
            wrong: None,
            met: Met::default(),
        }
    }

    #[inline]
    fn expand(&mut self, model: &Model<'_>, source: &[u64], position: u32) {
        match model.expand(source, &mut self.successors) {
            Ok(()) => self.note(model, source, position),
            Err(_) => self.put_off.push(position),
        }
    }

    /// Checks the steps from a state, and distributes its successors to the batches of their
    /// shards.
    #[inline]
    fn note(&mut self, model: &Model<'_>, source: &[u64], position: u32) {
        let Successors { rows, edges, .. } = &self.successors;
        self.transitions += edges.len() as u64;
        if model.may_end(source, edges) {
            self.ends.note(model.layout, source);
        }

        let is_network = model.question.drive.is_network();
        for (edge_index, (row, edge)) in (0..).zip(rows.chunks_exact(model.layout.width).zip(edges))
        {
            let transition = model.table.transition(model.of(*edge).1);
            let order = (position, edge_index);

            let needs_no_check = transition.breaks.is_none()
                && transition.between.is_empty()
                && !transition.is_followed;
            if self.wrong.is_none() && (is_network || !needs_no_check) {
                let check = if is_network { on_arrival } else { in_passing };
                let violation = check(model, source, *edge, &mut self.properties, &mut self.steps);
                self.wrong = violation.map(|violation| (order, violation));
            }

            // Instant deliveries may change any actor, so all groups of claims have to be checked.
            let affected = if is_network { !0 } else { transition.touched };
            let step = FoundStep {
                hash: hash(row),
                order,
                touched: affected | model.table.watching,
            };
            self.found[part_of(step.hash)].add(step, row);
        }
    }

    /// Checks a newly stored state.
    #[inline]
    fn judge(&mut self, model: &Model<'_>, state: StateId, row: &[u64], step: &FoundStep) {
        let mut record = |results: &Judgment| self.met.add(results, step.order, state);
        let checker = &mut self.properties;
        checker.judge(step.touched, &model.table, model.layout, row, &mut record);
    }
}

/// Returns a violation that happens during a transition: of a step invariant, or of an invariant in
/// an intermediate state.
#[cold]
fn in_passing(
    model: &Model<'_>,
    source: &[u64],
    edge: Edge,
    state_checker: &mut Properties,
    step_checker: &mut Steps,
) -> Option<Violation> {
    let Model { table, layout, .. } = model;
    let (actor, id) = model.of(edge);
    let transition = table.transition(id);
    let mut violation = transition.breaks.map(Violation::Claim);

    let mut before = source.to_vec();
    let mut row = source.to_vec();
    model.take(&mut row, edge);

    let mut sent = 0;
    let last = (transition.local, transition.sends.len());
    for (index, (local, sends)) in transition.between.iter().chain([&last]).enumerate() {
        layout.set_local(&mut row, actor, *local);
        model
            .send(&mut row, &transition.sends[sent..*sends])
            .expect("the whole step is known");
        sent = *sends;

        if transition.is_followed {
            violation = violation.or_else(|| step_checker.broken(table, *layout, &before, &row));
            layout.set_local(&mut before, actor, *local);
        }

        // The state after the step is checked when it is stored.
        if index < transition.between.len() {
            state_checker.judge(!0, table, *layout, &row, &mut |results| {
                violation = violation.take().or_else(|| results.violation.clone());
            });
        }
    }
    violation
}

/// Like [`check_within_transition`], but for `Drive::Network`, where a transition also includes the
/// instant deliveries that follow it.
fn on_arrival(
    model: &Model<'_>,
    source: &[u64],
    edge: Edge,
    state_checker: &mut Properties,
    step_checker: &mut Steps,
) -> Option<Violation> {
    let Model { table, layout, .. } = model;
    let (actor, id) = model.of(edge);
    if id == NOTHING {
        return None;
    }

    let mut before = source.to_vec();
    let mut row = source.to_vec();
    model.take(&mut row, edge);

    let mut violation = None;
    let mut check = |id, row: &[u64]| {
        let violated = table.transition(id).breaks.map(Violation::Claim);
        violation = violation.take().or(violated);
        violation = violation
            .take()
            .or_else(|| step_checker.broken(table, *layout, &before, row));
        before.copy_from_slice(row);
        state_checker.judge(!0, table, *layout, row, &mut |results| {
            violation = violation.take().or_else(|| results.violation.clone());
        });
    };

    let transition = table.transition(id);
    let last = (transition.local, transition.sends.len());
    for (local, sends) in transition.between.iter().chain([&last]) {
        layout.set_local(&mut row, actor, *local);
        let sent = model.with_sent(&row, &transition.sends[..*sends]);
        check(id, &sent.expect("the whole step is known"));
    }
    model
        .arrive(&mut row, &transition.sends, &mut check)
        .expect("the whole step is known");
    violation
}

/// Runs `work` for each worker in parallel. The first one uses the calling thread.
fn on_threads(workers: &mut [Worker], work: &(dyn Fn(&mut Worker) + Sync)) {
    let (first, others) = workers.split_first_mut().expect("there is at least one");
    threads::scope(|scope| {
        for worker in others {
            scope.spawn(move || work(worker));
        }
        work(first);
    });
}

/// Takes the next item from a work queue that threads share.
fn next<T>(jobs: &Mutex<impl Iterator<Item = T>>) -> Option<T> {
    jobs.lock().expect("a worker cannot panic").next()
}
