//! Checks `possible` claims: from every state in which a claim's condition holds, a run without
//! further faults must reach the goal, even if all messages in flight get lost. Only crash
//! notifications are kept, because a failure detector does not depend on the network. (Where
//! channels lose nothing, [`eventually::check_possible_claims_on_graph`] checks the claims
//! instead.)
//!
//! In the terms of CTL: from every such state, once its messages are gone, the goal is reachable
//! (`EF goal`; `AG EF goal` is called resetability). This depends not on a state alone, but on the
//! states that follow it. So each state that a search has visited, whether that is all of them or
//! not, is the start of a depth-first search. It tries messages first and timeouts last, because
//! protocols make progress through messages; usually the first run that it tries reaches the goal.
//! It caches the states from which the goal was reached, because many starts lead to the same
//! states. If everything reachable has been visited without finding the goal, the goal is
//! impossible from there.
//!
//! An action that sends the same message again and again, as an actor that waits for an answer
//! does, leads to infinitely many states, one for each number of copies in flight. So each start is
//! first searched for runs in which a message is lost if an identical one is in flight: there are
//! few such states. If one of these runs reaches the goal, it is possible, because losses are
//! allowed. If none does, a second copy may be needed, and all runs are tried.
//!
//! Starts are searched in the order of their distance, so that the reported run is a shortest one.
//! An answer does not depend on what is cached, so it is the same for any number of threads. The
//! reductions described in the [crate documentation](crate) are valid here as well. They preserve
//! every goal that can be reached from the state that a search begins in, and here one begins in
//! each start. A permutation of interchangeable actors maps runs onto runs and changes no goal, so
//! a state leads to the goal if and only if its image does, whether or not the start is its own
//! image.

use crate::finding::{Counterexample, Violation};
use crate::model::{Edge, Model};
use crate::properties::CompiledCondition;
use crate::row::RowLayout;
use crate::spec::{Faults, OnProgress, ResourceLimits, SearchSpec};
use crate::state_space::{StateId, StateSpace};
use crate::symmetry::SortBuffers;
use crate::threads;
use crate::transitions::{CacheMiss, FlightId, TransitionTable};
use crate::visited::StateSet;
use crate::{counterexample, eventually};
use protocol::claim::ClaimKind;
use protocol::evaluate::{EvalResult, RuntimeError};
use protocol::program::{Claim, ClaimId, Condition};

/// How many starts are searched between two progress reports.
const PROGRESS_INTERVAL: usize = 4_096;
/// The number of cached states at which the cache is cleared, and the maximum number visited for
/// one start before it counts as undecided. If the main search has a low limit, one start may visit
/// only ten times that many.
const STATES_MAX: usize = 2_000_000;
/// The same limits in bytes.
const BYTES_MAX: usize = 1 << 28;

/// Whether the goal can be reached from a start.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Reachability {
    Reachable,
    Unreachable,
    Undecided,
    Error(RuntimeError),
}

/// Checks all `possible` claims in every state that a search has visited. Returns those that could
/// not be decided.
///
/// # Errors
///
/// Returns a shortest run to a state from which a goal has become unreachable.
pub fn check_possible_claims(
    space: &StateSpace<'_>,
    is_complete: bool,
    limits: ResourceLimits,
    progress: &mut OnProgress<'_>,
) -> Result<Vec<ClaimId>, Counterexample> {
    let original = space.model.spec;
    if original.rules.program.loses_nothing {
        // That check needs the whole graph. If the search did not finish, a limit of 0 skips it.
        let limits = ResourceLimits {
            states_max: if is_complete { usize::MAX } else { 0 },
            ..limits
        };
        return eventually::check_possible_claims_on_graph(original, limits, progress);
    }

    let spec = SearchSpec {
        faults: Faults {
            crashes: false,
            restarts: original.faults.restarts,
            duplicates: false,
            // The messages lost at the start are no longer in flight, and later losses cannot help
            // to reach the goal.
            losses: !original.has_fifo_channels(),
            isolates: false,
        },
        possibles: false,
        ..original.clone()
    };

    // One start may need more states than a small main search had: see `STATES_MAX`.
    let states_max = limits.states_max.saturating_mul(10).min(STATES_MAX);

    let mut undecided = Vec::new();
    for (id, claim) in spec.rules.program.claims_of_kind(&ClaimKind::Possible) {
        let finders: EvalResult<Vec<GoalFinder<'_>>> = (0..limits.threads.max(1))
            .map(|_| GoalFinder::new(&spec, claim, states_max))
            .collect();

        match find_first_state_missing_goal(space, &mut finders?, progress) {
            Some((_, Reachability::Undecided)) => undecided.push(id),
            Some((state, reachability)) => {
                let violation = match reachability {
                    Reachability::Error(error) => Violation::Error(error),
                    _ => Violation::Claim(id),
                };
                let moves = counterexample::moves_to_state(space, state);
                return Err(Counterexample::new(violation, moves));
            }
            None => {}
        }
    }
    Ok(undecided)
}

/// Returns the first state from which the goal is not known to be reachable, and why.
fn find_first_state_missing_goal(
    space: &StateSpace<'_>,
    finders: &mut [GoalFinder<'_>],
    progress: &mut OnProgress<'_>,
) -> Option<(StateId, Reachability)> {
    let layout = space.model.layout;
    let program = space.model.table.program();
    // Messages are dropped at the start, so states that differ only in them need one check. That
    // does not hold if crash notifications survive, or a condition observes messages.
    let messages_matter = program.crash.is_some() || program.queried_in_flight_message_mask() != 0;
    let width = if messages_matter {
        layout.width
    } else {
        layout.local_words
    };

    let mut seen = StateSet::new(width);
    let mut n_checked = 0;
    for level in 0..space.n_levels() {
        let starts: Vec<StateId> = space
            .states_at_depth(level)
            .into_iter()
            .filter(|state| seen.insert(&space.row(*state)[..width]).1)
            .collect();

        for chunk in starts.chunks(PROGRESS_INTERVAL) {
            let stuck = find_state_missing_goal_in_chunk(space, finders, chunk);
            if stuck.is_some() {
                return stuck;
            }

            n_checked += chunk.len() as u64;
            // If the check is stopped, the remaining starts are unknown, so the claim is undecided.
            if progress(n_checked, 0).is_break() {
                return Some((chunk[0], Reachability::Undecided));
            }
        }
    }
    None
}

/// Like [`find_first_state_missing_goal`], but for one chunk of states, which the threads share.
fn find_state_missing_goal_in_chunk(
    space: &StateSpace<'_>,
    finders: &mut [GoalFinder<'_>],
    states: &[StateId],
) -> Option<(StateId, Reachability)> {
    let threads = finders.len();
    let first = threads::scope(|scope| {
        let mut handles = Vec::new();
        for (thread, finder) in finders.iter_mut().enumerate() {
            let share = states.iter().enumerate().skip(thread).step_by(threads);
            handles.push(scope.spawn(move || finder.find_state_missing_goal(space, share)));
        }

        let found = handles
            .into_iter()
            .filter_map(|handle| handle.join().expect("it cannot panic"));
        found.min_by_key(|(index, _)| *index)
    });
    first.map(|(index, reachability)| (states[index], reachability))
}

/// One thread's search for runs that reach a goal.
struct GoalFinder<'a> {
    model: Model<'a>,
    claim: &'a Claim,
    /// The maximum number of states visited for one start.
    states_max: usize,
    when: Option<CompiledCondition>,
    goal: CompiledCondition,
    rows: StateSet,
    /// For each row, whether it is known to lead to the goal.
    reaches_goal: Vec<bool>,
    /// For each row, the generation in which it was last visited.
    last_visit: Vec<u32>,
    /// Counts the depth-first searches, so that `last_visit` never has to be cleared.
    generation: u32,
    scratch: SortBuffers,
}

/// A state on the current path, and its edges that have not been tried yet.
struct StackFrame {
    row: usize,
    untried: Vec<Edge>,
}

impl<'a> GoalFinder<'a> {
    fn new(
        spec: &'a SearchSpec<'a>,
        claim: &'a Claim,
        states_max: usize,
    ) -> EvalResult<GoalFinder<'a>> {
        let model = Model::new(spec)?;
        let when = claim.when.as_ref();
        Ok(GoalFinder {
            when: when.map(|when| CompiledCondition::new(when, &model.table)),
            goal: CompiledCondition::new(&claim.condition, &model.table),
            claim,
            states_max,
            rows: StateSet::new(model.layout.width),
            model,
            reaches_goal: Vec::new(),
            last_visit: Vec::new(),
            generation: 0,
            scratch: SortBuffers::default(),
        })
    }

    /// Returns the first of these states from which the goal is not known to be reachable.
    fn find_state_missing_goal<'s>(
        &mut self,
        space: &StateSpace<'_>,
        states: impl Iterator<Item = (usize, &'s StateId)>,
    ) -> Option<(usize, Reachability)> {
        for (index, state) in states {
            let reachability = self
                .goal_reachability_from(space, *state)
                .unwrap_or_else(Reachability::Error);
            if reachability != Reachability::Reachable {
                return Some((index, reachability));
            }
        }
        None
    }

    /// Decides whether the goal can be reached from a state. If the claim's condition does not hold
    /// there, that counts as reachable.
    fn goal_reachability_from(
        &mut self,
        space: &StateSpace<'_>,
        state: StateId,
    ) -> EvalResult<Reachability> {
        let Model { table, layout, .. } = &space.model;
        let row = space.row(state);
        let holds = |compiled: &CompiledCondition, condition: &Condition| {
            compiled.holds_in_row(condition, table, *layout, row)
        };

        if let (Some(compiled), Some(when)) = (&self.when, &self.claim.when)
            && !holds(compiled, when)?
        {
            return Ok(Reachability::Reachable);
        }

        if holds(&self.goal, &self.claim.condition)? {
            return Ok(Reachability::Reachable);
        }

        // The cache only saves time, so it can be cleared.
        if self.rows.len() > STATES_MAX || self.memory_bytes() > BYTES_MAX {
            *self = GoalFinder::new(self.model.spec, self.claim, self.states_max)?;
        }

        // Most goals can be reached without a second copy of any message.
        let first = self.import_state_dropping_messages(table, *layout, row)?;
        self.model.merges_identical_sends = true;
        let reachability = self.search_for_goal(first)?;
        if reachability == Reachability::Reachable {
            return Ok(reachability);
        }

        self.model.merges_identical_sends = false;
        self.search_for_goal(first)
    }

    /// Copies a state of the main search into this finder, without its messages except for crash
    /// notifications, and returns its index. The two have separate tables, so everything is
    /// interned again.
    fn import_state_dropping_messages(
        &mut self,
        table: &TransitionTable<'_>,
        layout: RowLayout,
        row: &[u64],
    ) -> EvalResult<usize> {
        // Start over after each cache miss, because it may widen the rows.
        loop {
            let mut start = vec![0; self.model.layout.width];
            for actor in 0..table.n_actors() {
                let role = table.role(actor);
                let mut local = table
                    .state_of(actor, layout.local_state_id(row, actor))
                    .clone();

                // Where channels keep order, queued messages count as in flight, and are lost too.
                // Elsewhere, an inbox holds only messages that were queued at the start.
                if self.model.spec.has_fifo_channels() {
                    local.inbox.clear();
                }

                let local = self.model.table.intern_local_state(role, &local)?;
                self.model
                    .layout
                    .set_local_state_id(&mut start, actor, local);
            }

            let notifications: Vec<FlightId> = layout
                .messages_in_flight(row)
                .map(|message| &table.messages()[message])
                .filter(|sent| table.program().crash == Some(sent.message.name))
                .map(|sent| self.model.table.intern_message(sent.clone()))
                .collect();

            let capacity = self.model.layout.message_capacity();
            if notifications
                .iter()
                .any(|message| message.index() >= capacity)
            {
                self.resolve_miss(CacheMiss::RowTooNarrow)?;
                continue;
            }
            for message in notifications {
                self.model.layout.add_message(&mut start, message);
            }

            match self.model.canonicalize(&mut start) {
                Ok(_) => return Ok(self.intern_row(&start)),
                Err(miss) => self.resolve_miss(miss)?,
            }
        }
    }

    /// Searches depth-first for a path from a row to the goal.
    fn search_for_goal(&mut self, start: usize) -> EvalResult<Reachability> {
        self.generation += 1;
        // The limits apply to what this search adds, not to what is cached from earlier starts.
        let states = self.rows.len();
        let bytes = self.memory_bytes();

        let mut stack: Vec<StackFrame> = Vec::new();
        let mut next = Some(start);
        loop {
            if let Some(row) = next.take() {
                let untried = self.edges_by_ascending_priority(row)?;
                stack.push(StackFrame { row, untried });
                if self.reaches_goal[row] || self.is_goal_state(row)? {
                    // Every state on the path leads to the goal too, which lets later searches stop
                    // early.
                    stack
                        .iter()
                        .for_each(|frame| self.reaches_goal[frame.row] = true);
                    return Ok(Reachability::Reachable);
                }
                self.last_visit[row] = self.generation;
            }

            let visited = self.rows.len() - states;
            if visited > self.states_max || self.memory_bytes().saturating_sub(bytes) > BYTES_MAX {
                return Ok(Reachability::Undecided);
            }

            let Some(frame) = stack.last_mut() else {
                return Ok(Reachability::Unreachable);
            };
            let Some(edge) = frame.untried.pop() else {
                stack.pop();
                continue;
            };

            let from = frame.row;
            let row = self.intern_successor(from, edge)?;
            next = (self.last_visit[row] != self.generation).then_some(row);
        }
    }

    /// Returns the approximate size of all caches.
    fn memory_bytes(&self) -> usize {
        self.model.memory_bytes() + self.rows.memory_bytes()
    }

    fn is_goal_state(&self, row_index: usize) -> EvalResult<bool> {
        let Model { table, layout, .. } = &self.model;
        self.goal.holds_in_row(
            &self.claim.condition,
            table,
            *layout,
            self.rows.row(row_index),
        )
    }

    /// Returns the edges from a row. The most promising come last, because they are popped first.
    fn edges_by_ascending_priority(&mut self, row_index: usize) -> EvalResult<Vec<Edge>> {
        let mut edges = Vec::new();
        while let Err(miss) = self
            .model
            .collect_edges(self.rows.row(row_index), &mut edges)
        {
            self.resolve_miss(miss)?;
        }

        edges.sort_by_key(|edge| match *edge {
            Edge::Restart(..) | Edge::Crash(..) | Edge::Lose(_) => 0,
            Edge::Act(_, id) if self.model.table.transition(id).is_timed => 1,
            Edge::Act(..) => 2,
            Edge::Receive(..) | Edge::ReceiveCopy(..) => 3,
        });
        Ok(edges)
    }

    fn intern_successor(&mut self, from: usize, edge: Edge) -> EvalResult<usize> {
        loop {
            let mut row = self.rows.row(from).to_vec();
            match self
                .model
                .apply_edge_and_canonicalize(&mut row, edge, &mut self.scratch)
            {
                Ok(_) => return Ok(self.intern_row(&row)),
                Err(miss) => self.resolve_miss(miss)?,
            }
        }
    }

    fn intern_row(&mut self, row: &[u64]) -> usize {
        let (index, is_new) = self.rows.insert(row);
        if is_new {
            self.reaches_goal.push(false);
            self.last_visit.push(0);
        }
        index
    }

    fn resolve_miss(&mut self, miss: CacheMiss) -> EvalResult<()> {
        if self.model.resolve_miss(miss)? {
            self.rows.widen_rows(self.model.layout.width);
        }
        Ok(())
    }
}
