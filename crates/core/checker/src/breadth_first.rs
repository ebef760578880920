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
use crate::finding::{Counterexample, Finding, Violation};
use crate::growth::{self, Unbounded};
use crate::model::{Edge, Model, Successors};
use crate::outcomes::OutcomeCounter;
use crate::possible;
use crate::properties::{ClaimResults, StateChecker};
use crate::spec::{OnProgress, ResourceLimits, SearchSpec};
use crate::state_space::{SHARDS, StateId, StateSpace, shard_for_hash, state_row, to_state_id};
use crate::step_invariants::StepInvariantChecker;
use crate::successor_batch::{self, StepOrder, SuccessorBatch, SuccessorInfo};
use crate::threads;
use crate::transitions::NO_EFFECT;
use crate::unbounded;
use crate::visited::hash_row;
use protocol::evaluate::RuntimeError;
use protocol::program::ClaimId;
use simulation::initial_states::InitialStates;
use simulation::moves::Move;
use std::collections::BTreeMap;
use std::sync::Mutex;

/// The maximum number of states that are expanded before their successors are stored.
const BATCH_STATES_MAX: usize = 8_192;
/// The approximate memory limit for the successors of a batch, in bytes.
const BATCH_BYTES_MAX: usize = 64 << 20;
/// How many states the search visits before it first checks for an infinite state space.
const FIRST_UNBOUNDED_CHECK: usize = 16_000;
/// How many states each level counts for in that check, so that a deep, narrow search stops early.
const STATES_PER_LEVEL: usize = 64;
/// Threads take a batch in chunks of this many states, so that they finish at about the same time.
/// A smaller batch is expanded on a single thread.
const CHUNK_STATES: usize = 256;

/// Explores all reachable states, up to the limits.
pub fn search(
    spec: &SearchSpec<'_>,
    limits: ResourceLimits,
    on_progress: &mut OnProgress<'_>,
) -> Finding {
    match BreadthFirstSearch::new(spec, limits.threads.max(1)) {
        Ok(mut search) => search.run(limits, on_progress),
        Err(error) => Counterexample::from_error(error, Vec::new()).into(),
    }
}

/// A search in progress.
struct BreadthFirstSearch<'a> {
    space: StateSpace<'a>,
    workers: Vec<Worker>,
    goals: BTreeMap<ClaimId, StateId>,
    /// The cause of an infinite state space, once one is known.
    unbounded: Option<Unbounded>,
    /// The number of states at which to look for such a cause again.
    next_unbounded_check: usize,
}

/// The working memory and the results of one thread. The alignment keeps threads from writing to
/// the same cache line.
#[repr(align(128))]
struct Worker {
    successors: Successors,
    /// The successors that this thread has found in the current batch, for each shard.
    batches: Vec<SuccessorBatch>,
    state_checker: StateChecker,
    step_checker: StepInvariantChecker,
    transitions: u64,
    outcomes: OutcomeCounter,
    /// The states that caused a cache miss, by their position in the batch.
    deferred: Vec<u32>,
    /// The first violation by a step itself, or in an intermediate state of one.
    step_violation: Option<(StepOrder, Violation)>,
    findings: StateFindings,
}

/// The earliest violation and the earliest witness of each goal, among the states that a thread has
/// stored.
#[derive(Default)]
struct StateFindings {
    violation: Option<(StepOrder, Violation, StateId)>,
    goals: BTreeMap<ClaimId, (StepOrder, StateId)>,
}

impl StateFindings {
    /// Records the results for a state, unless the same ones occur earlier in the order of the
    /// search.
    fn record_if_earliest(&mut self, results: &ClaimResults, order: StepOrder, state: StateId) {
        if let Some(violation) = &results.violation
            && self
                .violation
                .as_ref()
                .is_none_or(|earliest| order < earliest.0)
        {
            self.violation = Some((order, violation.clone(), state));
        }

        for goal in &results.goals {
            let witness = self.goals.entry(*goal).or_insert((order, state));
            *witness = (order, state).min(*witness);
        }
    }
}

impl<'a> BreadthFirstSearch<'a> {
    fn new(
        spec: &'a SearchSpec<'a>,
        threads: usize,
    ) -> Result<BreadthFirstSearch<'a>, RuntimeError> {
        let space = StateSpace::new(spec)?;
        Ok(BreadthFirstSearch {
            workers: (0..threads).map(|_| Worker::new(&space.model)).collect(),
            goals: BTreeMap::new(),
            unbounded: None,
            next_unbounded_check: FIRST_UNBOUNDED_CHECK,
            space,
        })
    }

    fn run(&mut self, limits: ResourceLimits, on_progress: &mut OnProgress<'_>) -> Finding {
        let mut result = self.explore_levels(limits, on_progress);

        // `possible` claims depend on the successors of states, so they are checked afterwards.
        let mut undecided = Vec::new();
        if result.is_ok() && self.space.model.spec.possibles {
            match possible::check_possible_claims(
                &self.space,
                result == Ok(true),
                limits,
                on_progress,
            ) {
                Ok(unknown) => undecided = unknown,
                Err(counterexample_run) => result = Err(counterexample_run),
            }
        }

        let depth = self.space.level_starts.len() - 1;
        let state_bytes = self.space.shards.iter().map(|shard| shard.rows.row_bytes());
        let mut finding = Finding {
            complete: result == Ok(true),
            depth: u32::try_from(depth).expect("levels are counted in 32 bits"),
            states: self.space.n_states(),
            state_bytes: state_bytes.sum(),
            bytes: self.space.memory_bytes(),
            undecided,
            ..Finding::default()
        };

        for worker in &self.workers {
            finding.transitions += worker.transitions;
            let outcomes = &worker.outcomes;
            outcomes.add_counts_to(&self.space.model, &mut finding.outcomes);
        }
        for (goal, state) in std::mem::take(&mut self.goals) {
            let moves = counterexample::moves_to_state(&self.space, state);
            finding.goals.insert(goal, moves);
        }

        match result {
            Ok(true) => {}
            Ok(false) => {
                // The search was cut short, so collect what helps to explain why there are so many
                // states.
                finding.growth = Some(growth::count_distinct_values(&self.space.model.table));
                finding.unbounded = self.unbounded.take();
            }
            Err(counterexample_run) => finding.counterexample = Some(counterexample_run),
        }
        finding
    }

    /// Explores level by level, and returns whether every state was visited. A violation is
    /// returned as an error, with the moves that lead to it.
    fn explore_levels(
        &mut self,
        limits: ResourceLimits,
        on_progress: &mut OnProgress<'_>,
    ) -> Result<bool, Counterexample> {
        self.space.level_starts = vec![vec![0; SHARDS]];
        self.next_unbounded_check = FIRST_UNBOUNDED_CHECK.min(limits.infinite_states_max);
        if !self.add_initial_states(limits)? {
            return Ok(false);
        }

        loop {
            // Shards only grow, so their lengths now separate this level from the next.
            let level_end = self.space.shard_lengths();
            let level = self
                .space
                .states_at_depth(self.space.level_starts.len() - 1);
            for batch in level.chunks(self.batch_size()) {
                let has_room = self.space.n_states() <= limits.states_max as u64
                    && self.space.memory_bytes() <= limits.bytes_max;
                if !has_room || !self.expand_batch(batch, limits.bytes_max)? {
                    return Ok(false);
                }

                let transitions = self.workers.iter().map(|worker| worker.transitions).sum();
                let is_stopped = on_progress(self.space.n_states(), transitions).is_break();
                if is_stopped || self.should_abandon_infinite_search(limits) {
                    return Ok(false);
                }
            }

            // A level that adds no state is the last one.
            if self.space.shard_lengths() == level_end {
                return Ok(true);
            }
            self.space.level_starts.push(level_end);
        }
    }

    /// Whether to give up, because the state space is infinite and enough of it has been explored.
    fn should_abandon_infinite_search(&mut self, limits: ResourceLimits) -> bool {
        let work = self.space.n_states() as usize + STATES_PER_LEVEL * self.space.n_levels();
        if self.unbounded.is_none()
            && work > self.next_unbounded_check
            && limits.infinite_states_max < usize::MAX
        {
            // Doubling keeps the number of these checks logarithmic in the size of the search.
            self.next_unbounded_check = 2 * work;
            self.unbounded = unbounded::find_unbounded_growth(&self.space);
        }
        self.unbounded.is_some() && work > limits.infinite_states_max
    }

    /// Returns the number of states in a batch, limited by the memory for their successors and by
    /// how often progress is to be reported.
    fn batch_size(&self) -> usize {
        let transitions: u64 = self.workers.iter().map(|worker| worker.transitions).sum();
        let fan_out = transitions / self.space.n_states();
        let fan_out = usize::try_from(fan_out).unwrap_or(usize::MAX);

        // Eight bytes per word, for a generous estimate of the successors of one state.
        let bytes = self.space.model.layout.width * 8 * (2 * fan_out + 8);
        let states_max = (BATCH_BYTES_MAX / bytes).clamp(1, BATCH_STATES_MAX);
        self.space.model.spec.states_per_progress_report(states_max)
    }

    /// Stores and checks the initial states. Returns `false` if there are too many.
    fn add_initial_states(&mut self, limits: ResourceLimits) -> Result<bool, Counterexample> {
        let spec = self.space.model.spec;
        let rules = spec.rules;
        let start = &spec.start;
        let initial = InitialStates::from_world(rules, start)
            .map_err(|error| Counterexample::from_error(error, Vec::new()))?;

        let states = initial.iter(rules, spec.drive, start);
        for (tried, (moves, world)) in states.enumerate() {
            if tried > limits.states_max {
                return Ok(false);
            }

            let added = world.and_then(|world| self.space.add_initial_state(&world, moves.clone()));
            match added {
                Ok(Some(state)) => self.check_initial_state(state, moves)?,
                Ok(None) => {}
                Err(error) => return Err(Counterexample::from_error(error, moves)),
            }
        }
        Ok(true)
    }

    /// Checks an initial state, which these moves lead to.
    fn check_initial_state(
        &mut self,
        state: StateId,
        moves: Vec<Move>,
    ) -> Result<(), Counterexample> {
        let Model { table, layout, .. } = &self.space.model;
        let row = self.space.row(state);
        let worker = &mut self.workers[0];

        let mut first_violation = None;
        let mut record = |results: &ClaimResults| {
            first_violation = first_violation.take().or_else(|| results.violation.clone());
            for goal in &results.goals {
                self.goals.entry(*goal).or_insert(state);
            }
        };
        worker
            .state_checker
            .check_state(!0, table, *layout, row, &mut record);

        match first_violation
            .or_else(|| worker.step_checker.check_initial_state(table, *layout, row))
        {
            Some(violation) => Err(Counterexample::new(violation, moves)),
            None => Ok(()),
        }
    }

    /// Expands a batch and stores the successors. Returns `false` if the caches exceed `bytes_max`;
    /// part of the batch is then not expanded.
    fn expand_batch(
        &mut self,
        batch: &[StateId],
        bytes_max: usize,
    ) -> Result<bool, Counterexample> {
        let mut threads = self.workers.len();
        let mut size = CHUNK_STATES;
        if batch.len() <= CHUNK_STATES {
            threads = 1;
            size = batch.len();
        }

        // First, expand in parallel all states whose transitions are cached.
        let model = &self.space.model;
        let shards = &self.space.shards;
        let chunks = Mutex::new(batch.chunks(size).enumerate());
        run_workers_in_parallel(&mut self.workers[..threads], &|worker| {
            while let Some((chunk_index, states)) = take_next_job(&chunks) {
                for (position, state) in (chunk_index * size..).zip(states) {
                    let batch_position = u32::try_from(position).expect("a batch is small");
                    worker.expand_or_defer(model, state_row(shards, *state), batch_position);
                }
            }

            // Filtering can run in parallel. A single thread would only look up everything twice.
            if threads > 1 {
                for (successors, shard) in worker.batches.iter_mut().zip(shards) {
                    successors.remove_visited(&shard.rows);
                }
            }
        });
        self.store_successors(batch, threads)?;

        // Then expand the others on one thread. Sorting makes them intern in the same order,
        // whichever thread deferred them.
        let mut deferred = Vec::new();
        for worker in &mut self.workers {
            deferred.append(&mut worker.deferred);
        }
        deferred.sort_unstable();

        for position in deferred {
            if self.space.model.memory_bytes() > bytes_max {
                return Ok(false);
            }
            self.expand_deferred_state(batch, position)?;
            self.store_successors(batch, 1)?;
        }
        Ok(true)
    }

    /// Expands a deferred state on one thread, resolving its cache misses.
    fn expand_deferred_state(
        &mut self,
        batch: &[StateId],
        position: u32,
    ) -> Result<(), Counterexample> {
        let state = batch[position as usize];
        let worker = &mut self.workers[0];
        loop {
            let source = state_row(&self.space.shards, state);
            let Err(miss) = self
                .space
                .model
                .compute_successors(source, &mut worker.successors)
            else {
                worker.record_successors(&self.space.model, source, position);
                return Ok(());
            };

            if let Err(error) = self.space.resolve_miss(miss) {
                let moves = counterexample::moves_to_state(&self.space, state);
                return Err(Counterexample::from_error(error, moves));
            }
        }
    }

    /// Stores the successors that the first `threads` workers have found, each shard on one thread.
    fn store_successors(
        &mut self,
        batch: &[StateId],
        threads: usize,
    ) -> Result<(), Counterexample> {
        // Each thread reads the batches of all workers while it changes its own worker, so the
        // batches are moved out for now.
        let workers = &mut self.workers[..threads];
        let found: Vec<_> = workers
            .iter_mut()
            .map(|owner| std::mem::take(&mut owner.batches))
            .collect();

        let model = &self.space.model;
        let shards = Mutex::new(self.space.shards.iter_mut().enumerate());
        run_workers_in_parallel(workers, &|worker| {
            while let Some((shard_index, shard)) = take_next_job(&shards) {
                let found: Vec<&SuccessorBatch> =
                    found.iter().map(|found| &found[shard_index]).collect();
                successor_batch::merge_into_visited(
                    &found,
                    &mut shard.rows,
                    &mut |step, stored, row| {
                        shard.parents.push(batch[step.order.0 as usize]);
                        // If the step changes nothing that claims read, they are as true as in its
                        // source state.
                        if step.affected_groups != 0 {
                            worker.check_claims_in_new_state(
                                model,
                                to_state_id(shard_index, stored),
                                row,
                                step,
                            );
                        }
                    },
                );
            }
        });

        // Return the buffers, so that the next batch reuses their memory.
        for (worker, mut found) in workers.iter_mut().zip(found) {
            found.iter_mut().for_each(SuccessorBatch::clear);
            worker.batches = found;
        }
        self.merge_worker_findings(batch)
    }

    /// Records the goals that the threads reached, and returns the earliest violation as an error.
    fn merge_worker_findings(&mut self, batch: &[StateId]) -> Result<(), Counterexample> {
        let mut goals: BTreeMap<ClaimId, (StepOrder, StateId)> = BTreeMap::new();
        let mut in_steps = Vec::new();
        let mut in_states = Vec::new();
        for worker in &mut self.workers {
            let findings = std::mem::take(&mut worker.findings);
            in_steps.extend(worker.step_violation.take());
            in_states.extend(findings.violation);
            for (goal, witness) in findings.goals {
                let earliest = goals.entry(goal).or_insert(witness);
                *earliest = witness.min(*earliest);
            }
        }
        // A witness from an earlier batch stays, because its run is at least as short.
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
            let moves = counterexample::moves_through_edge(&self.space, state, order.1 as usize);
            return Err(Counterexample::new(violation, moves));
        }

        match in_state {
            Some((_, violation, state)) => {
                let moves = counterexample::moves_to_state(&self.space, state);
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
            batches: (0..SHARDS).map(|_| SuccessorBatch::default()).collect(),
            state_checker: StateChecker::new(&model.table),
            step_checker: StepInvariantChecker::new(&model.table),
            transitions: 0,
            outcomes: OutcomeCounter::new(&model.table),
            deferred: Vec::new(),
            step_violation: None,
            findings: StateFindings::default(),
        }
    }

    #[inline]
    fn expand_or_defer(&mut self, model: &Model<'_>, source: &[u64], position: u32) {
        match model.compute_successors(source, &mut self.successors) {
            Ok(()) => self.record_successors(model, source, position),
            Err(_) => self.deferred.push(position),
        }
    }

    /// Checks the steps from a state, and distributes its successors to the batches of their
    /// shards.
    #[inline]
    fn record_successors(&mut self, model: &Model<'_>, source: &[u64], position: u32) {
        let Successors { rows, edges, .. } = &self.successors;
        self.transitions += edges.len() as u64;
        if model.can_run_end_in_state(source, edges) {
            self.outcomes.count_final_state(model.layout, source);
        }

        let is_network = model.spec.drive.has_manual_delivery();
        for (edge_index, (row, edge)) in (0..).zip(rows.chunks_exact(model.layout.width).zip(edges))
        {
            let transition = model.table.transition(model.actor_and_transition(*edge).1);
            let order = (position, edge_index);

            // Most steps need no check of their own. A worker takes its states in order, so its
            // first violation is also its earliest.
            let needs_no_check = transition.violated_claim.is_none()
                && transition.intermediates.is_empty()
                && !transition.affects_step_invariants;
            if self.step_violation.is_none() && (is_network || !needs_no_check) {
                let check = if is_network {
                    find_violation_with_deliveries
                } else {
                    find_violation_in_transition
                };
                let violation = check(
                    model,
                    source,
                    *edge,
                    &mut self.state_checker,
                    &mut self.step_checker,
                );
                self.step_violation = violation.map(|violation| (order, violation));
            }

            // Instant deliveries may change any actor, so all groups of claims have to be checked.
            let affected = if is_network {
                !0
            } else {
                transition.affected_groups
            };
            let step = SuccessorInfo {
                hash: hash_row(row),
                order,
                affected_groups: affected | model.table.claim_inputs().message_groups(),
            };
            self.batches[shard_for_hash(step.hash)].push(step, row);
        }
    }

    /// Checks a newly stored state.
    #[inline]
    fn check_claims_in_new_state(
        &mut self,
        model: &Model<'_>,
        state: StateId,
        row: &[u64],
        step: &SuccessorInfo,
    ) {
        let mut record =
            |results: &ClaimResults| self.findings.record_if_earliest(results, step.order, state);
        let checker = &mut self.state_checker;
        checker.check_state(
            step.affected_groups,
            &model.table,
            model.layout,
            row,
            &mut record,
        );
    }
}

/// Returns a violation that happens during a transition: of a step invariant, or of an invariant in
/// an intermediate state.
#[cold]
fn find_violation_in_transition(
    model: &Model<'_>,
    source: &[u64],
    edge: Edge,
    state_checker: &mut StateChecker,
    step_checker: &mut StepInvariantChecker,
) -> Option<Violation> {
    let Model { table, layout, .. } = model;
    let (actor, id) = model.actor_and_transition(edge);
    let transition = table.transition(id);
    let mut violation = transition.violated_claim.map(Violation::Claim);

    let mut before = source.to_vec();
    let mut row = source.to_vec();
    model.consume_message(&mut row, edge);

    // Replay the transition rule by rule, with only the messages sent up to each point.
    let mut sent = 0;
    for (index, point) in transition.checkpoints().enumerate() {
        layout.set_local_state_id(&mut row, actor, point.local);
        model
            .send_messages(&mut row, &transition.sends[sent..point.n_sent])
            .expect("the whole step is known");
        sent = point.n_sent;

        if transition.affects_step_invariants {
            violation =
                violation.or_else(|| step_checker.check_step(table, *layout, &before, &row));
            layout.set_local_state_id(&mut before, actor, point.local);
        }

        // The state after the step is checked when it is stored.
        if index < transition.intermediates.len() {
            state_checker.check_state(!0, table, *layout, &row, &mut |results| {
                violation = violation.take().or_else(|| results.violation.clone());
            });
        }
    }
    violation
}

/// Like [`find_violation_in_transition`], but for `Drive::Network`, where a transition also
/// includes the instant deliveries that follow it.
fn find_violation_with_deliveries(
    model: &Model<'_>,
    source: &[u64],
    edge: Edge,
    state_checker: &mut StateChecker,
    step_checker: &mut StepInvariantChecker,
) -> Option<Violation> {
    let Model { table, layout, .. } = model;
    let (actor, id) = model.actor_and_transition(edge);
    // Nothing is sent, so no deliveries follow. The resulting state is checked when it is stored.
    if id == NO_EFFECT {
        return None;
    }

    let mut before = source.to_vec();
    let mut row = source.to_vec();
    model.consume_message(&mut row, edge);

    let mut violation = None;
    let mut check = |id, row: &[u64]| {
        let violated = table.transition(id).violated_claim.map(Violation::Claim);
        violation = violation.take().or(violated);
        violation = violation
            .take()
            .or_else(|| step_checker.check_step(table, *layout, &before, row));
        before.copy_from_slice(row);
        state_checker.check_state(!0, table, *layout, row, &mut |results| {
            violation = violation.take().or_else(|| results.violation.clone());
        });
    };

    // Check the actor's own rules first, then each delivery that they cause.
    let transition = table.transition(id);
    for point in transition.checkpoints() {
        layout.set_local_state_id(&mut row, actor, point.local);
        let sent = model.row_with_observable_sends(&row, &transition.sends[..point.n_sent]);
        check(id, &sent.expect("the whole step is known"));
    }
    model
        .send_and_deliver_instantly(&mut row, &transition.sends, &mut check)
        .expect("the whole step is known");
    violation
}

/// Runs `work` for each worker in parallel. The first one uses the calling thread.
fn run_workers_in_parallel(workers: &mut [Worker], work: &(dyn Fn(&mut Worker) + Sync)) {
    let (first, others) = workers.split_first_mut().expect("there is at least one");
    threads::scope(|scope| {
        for worker in others {
            scope.spawn(move || work(worker));
        }
        work(first);
    });
}

/// Takes the next item from a work queue that threads share.
fn take_next_job<T>(jobs: &Mutex<impl Iterator<Item = T>>) -> Option<T> {
    jobs.lock().expect("a worker cannot panic").next()
}
