//! Checks `eventually` claims (liveness): the goal must be reached in every fair run or, if the
//! claim has a condition, after each state in which that holds.
//!
//! A run is **weakly fair** if nothing that stays enabled is postponed forever (Lamport, "The
//! temporal logic of actions", 1994). In particular, an action that does not wait for a click
//! happens if its guards stay true, and a message arrives. Each of these is a
//! `FairnessObligation`. Nobody has to click, and faults stop at some point. Where messages may
//! get lost, they may also stay in flight forever, which makes no difference; but if a claim asks
//! about a message, it does arrive or get lost.
//!
//! If a claim is violated, there is a fair run in which the goal is false forever. There are
//! finitely many states, so this run ends up in a strongly connected component of the graph of all
//! states without the goal. It is fair exactly if, for each obligation, the component has a step
//! that meets it, or a state in which it is disabled; then a run that goes through the whole
//! component infinitely often is fair, too (Emerson and Lei, "Modalities for model checking",
//! 1987). A run may also end. So a state without obligations counts as a component that a run stays
//! in.
//!
//! An action that says `fairly` must happen even if it is enabled only intermittently (strong
//! fairness). So a run can stay only in a component that has a step that performs it, or no state
//! in which it is enabled. Where losses are fair, the same is true of arrivals: of the messages
//! with one name from one actor to another, some arrive if they are in flight infinitely often.
//!
//! If the goal must hold forever from some point on (`eventually always`), it may be true in
//! between: the run ends up in any fair component with a state in which the goal is false.
//!
//! Where channels lose nothing, the same graph also decides `possible` claims.
//!
//! # Which reductions are sound
//!
//! None is used. **Interchangeable actors** are not: a run that goes from a state to its image
//! under a permutation is a loop among the representatives, but in it the actor that acts and the
//! one that waits may be different ones each time. So it may be fair although it looks unfair, and
//! the other way round (Emerson and Sistla, "Utilizing symmetry when model checking under fairness
//! assumptions", 1997). **A message that stays in flight** does not stand for one that is lost or
//! has no effect, because it would still have to arrive. So each arrival is a transition, as where
//! `channels lose nothing`. **A crash and the restart after it** are two transitions, because an
//! actor that stays down is not one that merely does not act: that one would have to, sooner or
//! later. **Dead messages** could be removed, but that they are dead depends on step invariants,
//! which this search does not check.

use crate::finding::{Counterexample, Finding, Lasso, Violation};
use crate::local_state::InFlight;
use crate::model::{Edge, Model, Successors};
use crate::properties::observation_from_row;
use crate::spec::{Faults, OnProgress, ResourceLimits, SearchSpec};
use crate::transitions::FlightId;
use crate::visited::StateSet;
use protocol::claim::ClaimKind;
use protocol::evaluate::EvalResult;
use protocol::program::{Claim, ClaimId, Condition, MessageId, Program};
use protocol::value::{ActorId, Value};
use protocol::visit::queried_in_flight_message_mask;
use rustc_hash::{FxHashMap, FxHashSet};
use simulation::claims::evaluate_per_binding;
use simulation::initial_states::InitialStates;
use simulation::moves::Move;
use simulation::world::Rules;
use std::cmp::Reverse;
use std::collections::{BinaryHeap, VecDeque};

/// How many states are visited between two progress reports.
const PROGRESS_INTERVAL: usize = 4_096;
/// How many steps are examined in search of a shorter counterexample, before the best one so far is
/// reported.
const LOOP_SEARCH_STEPS_MAX: usize = 20_000_000;
/// Stands for "none" in arrays of states, distances, components and obligations.
const NONE: u32 = u32::MAX;

/// A step that a fair run cannot postpone forever while it is enabled.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum FairnessObligation {
    /// This message, or an identical one, arrives or gets lost.
    Arrival(FlightId),
    /// Some message with this name arrives from one actor at another. Losses do not count.
    Delivery(ActorId, ActorId, MessageId),
    /// An actor performs this action, which does not wait for a click.
    Action(usize, u8),
    /// An actor handles a queued message.
    Handling(usize),
}

/// A step from one state to another.
struct GraphStep {
    to: u32,
    /// Whether it is a crash or a loss.
    is_fault: bool,
    /// Whether it can be part of a loop: crashes and restarts stop at some point.
    may_repeat: bool,
    /// The id of the obligation that it meets; [`NONE`] if the step may be postponed forever.
    obligation: u32,
}

/// The whole state graph, with its states in breadth-first order.
struct StateGraph<'a> {
    model: Model<'a>,
    rows: StateSet,
    /// For each initial state, the moves that choose its initial values. These states come first.
    initial_moves: Vec<Vec<Move>>,
    /// For each state, the one from which it was first reached; for an initial state, itself.
    parents: Vec<u32>,
    depths: Vec<u32>,
    steps: Vec<GraphStep>,
    /// For each state, the index of its first step in `steps`. An extra entry marks the end.
    step_offsets: Vec<usize>,
    obligation_ids: FxHashMap<FairnessObligation, u32>,
    fair_losses: bool,
    /// The obligations that must be met even if they are enabled only intermittently.
    strong_obligations: FxHashSet<u32>,
}

/// A claim for one binding of its quantified variables, evaluated in every state.
struct ClaimInstance {
    binding: Vec<Value>,
    /// For each state, whether the goal is false.
    lacks_goal: Vec<bool>,
    /// For each state, whether a counterexample may stay in it: where the goal is false or, if the
    /// goal must last, anywhere.
    may_stay: Vec<bool>,
    /// For each state, whether the goal must hold there or later.
    demands_goal: Vec<bool>,
}

/// A path through the graph: states, each with the index of the step taken from it.
type GraphPath = Vec<(u32, usize)>;

/// Checks all `eventually` claims. They are undecided if there are too many states. Messages may
/// get lost if the specification allows losses; with `fair_losses`, some arrive in the end.
pub fn search(
    spec: &SearchSpec<'_>,
    fair_losses: bool,
    limits: ResourceLimits,
    on_progress: &mut OnProgress<'_>,
) -> Finding {
    // The last progress report has the totals, however the search ends.
    let mut states = 0;
    let mut transitions = 0;
    let mut record_progress = |visited: u64, steps: u64| {
        (states, transitions) = (visited, steps);
        on_progress(visited, steps)
    };

    let finding = match check_eventually_claims(spec, fair_losses, limits, &mut record_progress) {
        Ok(complete) => {
            let claims = spec.rules.program.claims_of_kind(&ClaimKind::Eventually);
            let undecided = claims.map(|(id, _)| id).filter(|_| !complete).collect();
            Finding {
                complete,
                undecided,
                ..Finding::default()
            }
        }
        Err(counterexample) => counterexample.into(),
    };

    Finding {
        states,
        transitions,
        ..finding
    }
}

/// Checks all `eventually` claims. Returns `false` if there are too many states to decide them.
///
/// # Errors
///
/// Returns a lasso if a goal need not be reached: a run to a loop, and the loop.
fn check_eventually_claims(
    spec: &SearchSpec<'_>,
    fair_losses: bool,
    limits: ResourceLimits,
    progress: &mut OnProgress<'_>,
) -> Result<bool, Counterexample> {
    // A message that may get lost may as well stay in flight forever, unless resending it
    // guarantees an arrival. In all other cases, every arrival has to be a transition.
    let loses_nothing = !spec.faults.losses || fair_losses;
    let program = Program {
        loses_nothing,
        ..spec.rules.program.clone()
    };

    // No reduction is sound under fairness: see the top of this file.
    let spec = SearchSpec {
        rules: Rules {
            program: &program,
            cluster: spec.rules.cluster,
        },
        faults: Faults {
            duplicates: false,
            isolates: false,
            ..spec.faults
        },
        possibles: false,
        reduced: false,
        ..spec.clone()
    };

    let mut graph = StateGraph::new(&spec)?;
    graph.fair_losses = fair_losses;
    if !graph.explore_all_states(limits, progress)? {
        return Ok(false);
    }

    for (id, claim) in program.claims_of_kind(&ClaimKind::Eventually) {
        for instance in graph.evaluate_claim_per_binding(claim)? {
            let Some((moves, loop_start)) = graph.find_violating_lasso(&instance) else {
                continue;
            };

            let lasso = Some(Lasso {
                binding: instance.binding,
                loop_start,
            });
            let counterexample = Counterexample::new(Violation::Claim(id), moves);
            return Err(Counterexample {
                lasso,
                ..counterexample
            });
        }
    }
    Ok(true)
}

/// Checks all `possible` claims where channels lose nothing: from every state in which the
/// condition holds, steps other than crashes and losses must lead to the goal. Returns the claims
/// that could not be decided, because there are too many states.
///
/// # Errors
///
/// Returns a shortest run to a state from which a goal has become unreachable.
pub fn check_possible_claims_on_graph(
    spec: &SearchSpec<'_>,
    limits: ResourceLimits,
    progress: &mut OnProgress<'_>,
) -> Result<Vec<ClaimId>, Counterexample> {
    let spec = SearchSpec {
        possibles: false,
        reduced: false,
        ..spec.clone()
    };

    let claims = || spec.rules.program.claims_of_kind(&ClaimKind::Possible);
    let mut graph = StateGraph::new(&spec)?;
    if limits.states_max == 0 || !graph.explore_all_states(limits, progress)? {
        return Ok(claims().map(|(id, _)| id).collect());
    }

    // Search backwards from the goal. A state that this misses can no longer reach it.
    for (id, claim) in claims() {
        let targets = graph
            .evaluate_in_every_state(&claim.condition)?
            .into_iter()
            .zip(0..)
            .map(|(holds, state)| holds || graph.is_blocked_by_click_bound(state));
        let reaches_goal = graph.states_reaching_without_faults(targets.collect());

        let demanded = match &claim.when {
            Some(when) => Some(graph.evaluate_in_every_state(when)?),
            None => None,
        };
        let is_demanded = |state: usize| demanded.as_ref().is_none_or(|demanded| demanded[state]);

        // States are in breadth-first order, so the first match has a shortest run.
        if let Some(stuck) =
            (0..reaches_goal.len()).find(|state| !reaches_goal[*state] && is_demanded(*state))
        {
            let moves = graph.moves_to_state(index_to_u32(stuck));
            return Err(Counterexample::new(Violation::Claim(id), moves));
        }
    }
    Ok(Vec::new())
}

impl<'a> StateGraph<'a> {
    fn new(spec: &'a SearchSpec<'a>) -> EvalResult<StateGraph<'a>> {
        let model = Model::new(spec)?;
        Ok(StateGraph {
            rows: StateSet::new(model.layout.width),
            model,
            initial_moves: Vec::new(),
            parents: Vec::new(),
            depths: Vec::new(),
            steps: Vec::new(),
            step_offsets: vec![0],
            obligation_ids: FxHashMap::default(),
            fair_losses: false,
            strong_obligations: FxHashSet::default(),
        })
    }

    /// Stores the initial states. Returns `false` if there are too many.
    fn add_initial_states(&mut self, limits: ResourceLimits) -> Result<bool, Counterexample> {
        let spec = self.model.spec;
        let initial = InitialStates::from_world(spec.rules, &spec.start)?;
        let states = initial.iter(spec.rules, spec.drive, &spec.start);
        for (tried, (moves, world)) in states.enumerate() {
            if tried > limits.states_max {
                return Ok(false);
            }

            let (row, is_wider) = match world.and_then(|world| self.model.encode_world(&world)) {
                Ok(row) => row,
                Err(error) => return Err(Counterexample::from_error(error, moves)),
            };
            if is_wider {
                self.rows.widen_rows(self.model.layout.width);
            }

            let (state, is_new) = self.rows.insert(&row);
            if is_new {
                self.initial_moves.push(moves);
                // Being its own parent marks a state as the root of a path.
                self.parents.push(index_to_u32(state));
                self.depths.push(0);
            }
        }
        Ok(true)
    }

    /// Builds the graph breadth-first. Returns `false` if there are too many states.
    fn explore_all_states(
        &mut self,
        limits: ResourceLimits,
        progress: &mut OnProgress<'_>,
    ) -> Result<bool, Counterexample> {
        if !self.add_initial_states(limits)? {
            return Ok(false);
        }

        let mut successors = Successors::default();
        let mut current = 0;

        // States are numbered as they are found, so `rows` doubles as the queue.
        while current < self.rows.len() {
            while let Err(miss) = self
                .model
                .compute_successors(self.rows.row(current), &mut successors)
            {
                match self.model.resolve_miss(miss) {
                    Ok(true) => self.rows.widen_rows(self.model.layout.width),
                    Ok(false) => {}
                    Err(error) => {
                        return Err(Counterexample::from_error(
                            error,
                            self.moves_to_state(index_to_u32(current)),
                        ));
                    }
                }
            }

            let rows = successors.rows.chunks_exact(self.model.layout.width);
            for (row, edge) in rows.zip(&successors.edges) {
                let (to, is_new) = self.rows.insert(row);
                if is_new {
                    self.parents.push(index_to_u32(current));
                    self.depths.push(self.depths[current] + 1);
                }

                let obligation = match self.obligation_met_by(*edge) {
                    Some(obligation) => self.intern_obligation(obligation),
                    None => NONE,
                };
                self.steps.push(GraphStep {
                    to: index_to_u32(to),
                    is_fault: matches!(edge, Edge::Crash(..) | Edge::Lose(_)),
                    may_repeat: !matches!(edge, Edge::Crash(..) | Edge::Restart(..)),
                    obligation,
                });
            }

            self.step_offsets.push(self.steps.len());
            current += 1;

            if current.is_multiple_of(PROGRESS_INTERVAL) {
                let is_stopped = progress(current as u64, self.steps.len() as u64).is_break();
                if is_stopped
                    || self.rows.len() > limits.states_max
                    || self.memory_bytes() > limits.bytes_max
                {
                    return Ok(false);
                }
            }
        }

        // Report the final counts. The graph is complete, so a request to stop no longer matters.
        let _ = progress(current as u64, self.steps.len() as u64);
        Ok(true)
    }
    /// Interns an obligation, and returns its id.
    fn intern_obligation(&mut self, obligation: FairnessObligation) -> u32 {
        let next = index_to_u32(self.obligation_ids.len());
        let number = *self.obligation_ids.entry(obligation).or_insert(next);
        if self.is_strongly_fair(obligation) {
            self.strong_obligations.insert(number);
        }
        number
    }

    /// The approximate size in bytes.
    fn memory_bytes(&self) -> usize {
        let steps = self.steps.capacity() * size_of::<GraphStep>();
        // Each state has 16 bytes in `parents`, `depths` and `step_offsets`.
        self.model.memory_bytes() + self.rows.memory_bytes() + steps + self.rows.len() * 16
    }

    /// Returns the obligation that an edge meets, if any.
    fn obligation_met_by(&self, edge: Edge) -> Option<FairnessObligation> {
        let table = &self.model.table;
        match edge {
            // Such a message may stay in flight forever, which stands for its loss.
            Edge::Receive(message, _) | Edge::Lose(message)
                if !self.model.is_arrival_always_a_step(message) =>
            {
                None
            }

            // A fair channel cannot meet its obligation by losing everything.
            Edge::Lose(_) if self.fair_losses => None,
            Edge::Receive(message, _) if self.fair_losses => {
                let InFlight {
                    from, to, message, ..
                } = &table.messages()[message];
                Some(FairnessObligation::Delivery(*from, *to, message.name))
            }

            Edge::Receive(message, _) | Edge::Lose(message) => {
                // A message's number changes as it moves up, so the first copy identifies the
                // obligation.
                let first = table.messages().first_copy(message);
                Some(FairnessObligation::Arrival(first))
            }

            // Manual actions are not obligations, because readers may never click.
            Edge::Act(actor, id) if table.transition(id).handles_inbox => {
                Some(FairnessObligation::Handling(actor))
            }
            Edge::Act(actor, id) => {
                let rule = *table.transition(id).rules.first()?;
                let rules = &table.program().roles[table.role(actor)].rules;
                let is_by_hand = rules[usize::from(rule)].is_click_action();
                (!is_by_hand).then_some(FairnessObligation::Action(actor, rule))
            }
            Edge::ReceiveCopy(..) | Edge::Crash(..) | Edge::Restart(..) => None,
        }
    }

    /// Whether an obligation is an action that says `fairly`, or an arrival where losses are fair.
    fn is_strongly_fair(&self, obligation: FairnessObligation) -> bool {
        let FairnessObligation::Action(actor, rule) = obligation else {
            return matches!(obligation, FairnessObligation::Delivery(..));
        };
        let table = &self.model.table;
        table.program().roles[table.role(actor)].rules[usize::from(rule)].is_strongly_fair()
    }

    fn outgoing_steps(&self, state: u32) -> &[GraphStep] {
        &self.steps[self.step_offsets[state as usize]..self.step_offsets[state as usize + 1]]
    }

    fn enabled_obligations(&self, state: u32) -> impl Iterator<Item = u32> {
        self.outgoing_steps(state)
            .iter()
            .map(|step| step.obligation)
            .filter(|obligation| *obligation != NONE)
    }

    /// Returns, for each state, whether a condition holds for all bindings.
    fn evaluate_in_every_state(&self, condition: &Condition) -> Result<Vec<bool>, Counterexample> {
        let mut truths = Vec::new();
        for state in 0..index_to_u32(self.rows.len()) {
            let values = self.truth_per_binding(condition, state)?;
            truths.push(values.iter().all(|(_, holds)| *holds));
        }
        Ok(truths)
    }

    /// Whether the bound on clicks blocks a manual action in a state. That action might lead to the
    /// goal, so the state must not be reported.
    fn is_blocked_by_click_bound(&self, state: u32) -> bool {
        let Model { table, layout, .. } = &self.model;
        let row = self.rows.row(state as usize);
        let has_manual_action = |actor: usize| {
            let local = layout.local_state_id(row, actor);
            let actions = table.lookup_actions(actor, local).unwrap_or_default();
            actions.iter().any(|id| table.transition(*id).is_click)
        };
        !self.model.is_below_click_bound(row) && (0..table.n_actors()).any(has_manual_action)
    }

    /// Extends a set of states by all that can reach it without crashes and losses.
    fn states_reaching_without_faults(&self, mut reaches_target: Vec<bool>) -> Vec<bool> {
        let mut predecessors: Vec<Vec<u32>> = vec![Vec::new(); reaches_target.len()];
        for state in 0..index_to_u32(reaches_target.len()) {
            for step in self
                .outgoing_steps(state)
                .iter()
                .filter(|step| !step.is_fault)
            {
                predecessors[step.to as usize].push(state);
            }
        }

        let mut stack: Vec<usize> = (0..reaches_target.len())
            .filter(|state| reaches_target[*state])
            .collect();
        while let Some(state) = stack.pop() {
            for earlier in &predecessors[state] {
                if !std::mem::replace(&mut reaches_target[*earlier as usize], true) {
                    stack.push(*earlier as usize);
                }
            }
        }

        reaches_target
    }

    /// Evaluates a claim in every state, for each binding of its quantified variables.
    fn evaluate_claim_per_binding(
        &self,
        claim: &Claim,
    ) -> Result<Vec<ClaimInstance>, Counterexample> {
        let mut instances: Vec<ClaimInstance> = Vec::new();

        for state in 0..index_to_u32(self.rows.len()) {
            let goals = self.truth_per_binding(&claim.condition, state)?;
            let is_initial = (state as usize) < self.initial_moves.len();
            let demanded = match &claim.when {
                Some(when) => Some(self.truth_per_binding(when, state)?),
                None => None,
            };

            for (index, (binding, holds)) in goals.into_iter().enumerate() {
                // The instances are created once, and matched with later states by position.
                if state == 0 {
                    instances.push(ClaimInstance {
                        binding,
                        lacks_goal: Vec::new(),
                        may_stay: Vec::new(),
                        demands_goal: Vec::new(),
                    });
                }

                instances[index].lacks_goal.push(!holds);
                instances[index].may_stay.push(!holds || claim.lasts);
                // Without a condition, the goal is demanded once, at the start of a run.
                let is_demanded = demanded
                    .as_ref()
                    .map_or(is_initial, |demanded| demanded[index].1);
                instances[index].demands_goal.push(is_demanded);
            }
        }
        Ok(instances)
    }

    /// Returns whether a condition holds in a state, for each binding of its quantified variables.
    fn truth_per_binding(
        &self,
        condition: &Condition,
        state: u32,
    ) -> Result<Vec<(Vec<Value>, bool)>, Counterexample> {
        let table = &self.model.table;
        let row = self.rows.row(state as usize);
        let observed_messages = queried_in_flight_message_mask(&condition.body);
        let seen = observation_from_row(observed_messages, table, self.model.layout, row);

        let mut truths = Vec::new();
        for (binding, value) in evaluate_per_binding(table.rules(), condition, &seen) {
            let value = value
                .map_err(|error| Counterexample::from_error(error, self.moves_to_state(state)))?;
            truths.push((binding, value == Value::Truth(true)));
        }
        Ok(truths)
    }

    /// Finds a short fair run that, once the goal is demanded, stays in the states allowed by
    /// `may_stay`, and lacks the goal infinitely often. Returns its moves, and how many of them
    /// come before the loop.
    fn find_violating_lasso(&self, instance: &ClaimInstance) -> Option<(Vec<Move>, usize)> {
        let pending =
            GoalPendingStates::from_graph(self, &instance.may_stay, &instance.demands_goal);
        let components = self.strongly_fair_component_ids(&pending);
        let is_fair = self.weak_fairness_per_component(&components);

        let mut best: Option<(u32, GraphPath)> = None;
        let mut n_examined = 0;
        // States come in order of distance, so once that alone reaches the length of the best
        // lasso, no later one can be shorter.
        for state in &pending.order {
            let distance = pending.distances[*state as usize];
            let length = |best: &(u32, GraphPath)| {
                pending.distances[best.0 as usize] as usize + best.1.len()
            };
            let is_good_enough =
                |best| length(best) <= distance as usize || n_examined > LOOP_SEARCH_STEPS_MAX;
            if best.as_ref().is_some_and(is_good_enough) {
                break;
            }

            let component = components[*state as usize];
            let is_missing = instance.lacks_goal[*state as usize];
            if !is_missing || component == NONE || !is_fair[component as usize] {
                continue;
            }

            let cycle = self.build_fair_loop(*state, &components, &mut n_examined);
            let is_shorter = |best| distance as usize + cycle.len() < length(best);
            if best.as_ref().is_none_or(is_shorter) {
                best = Some((*state, cycle));
            }
        }

        let (state, cycle) = best?;

        let mut moves = pending.moves_to_state(self, state);
        let loop_start = moves.len();
        moves.extend(self.path_to_moves(&cycle));
        Some((moves, loop_start))
    }
    /// Returns the components that remain after removing the states which a strongly fair run
    /// cannot visit infinitely often.
    fn strongly_fair_component_ids(&self, pending: &GoalPendingStates) -> Vec<u32> {
        let mut excluded = vec![false; self.rows.len()];
        // Removing states removes steps, which may leave further obligations unmet. So repeat until
        // nothing changes.
        loop {
            let components = self.strongly_connected_component_ids(pending, &excluded);
            let unfair = self.strongly_unfair_states(&components);
            if unfair.is_empty() {
                return components;
            }
            for state in unfair {
                excluded[state as usize] = true;
            }
        }
    }

    /// Returns the states that a run in one of these components cannot visit infinitely often: a
    /// strong obligation is enabled there, and no step inside the component meets it. Without these
    /// states, the rest may fall apart into smaller components (Emerson and Lei, as above).
    fn strongly_unfair_states(&self, components: &[u32]) -> Vec<u32> {
        if self.strong_obligations.is_empty() {
            return Vec::new();
        }
        let is_strong = |step: &&GraphStep| self.strong_obligations.contains(&step.obligation);
        let strong_steps = |state: u32| self.outgoing_steps(state).iter().filter(is_strong);
        let states = (0..).zip(components).filter(|(_, id)| **id != NONE);

        let mut met: FxHashSet<(u32, u32)> = FxHashSet::default();
        for (state, component) in states.clone() {
            let stays =
                strong_steps(state).filter(|step| components[step.to as usize] == *component);
            met.extend(stays.map(|step| (*component, step.obligation)));
        }

        let is_unfair = |(state, component): &(u32, &u32)| {
            strong_steps(*state).any(|step| !met.contains(&(**component, step.obligation)))
        };
        states.filter(is_unfair).map(|(state, _)| state).collect()
    }

    /// Returns the strongly connected component of each pending state, ignoring excluded states,
    /// crashes and restarts (Tarjan, "Depth-first search and linear graph algorithms", 1972). An
    /// explicit stack replaces recursion, because paths can be very long.
    fn strongly_connected_component_ids(
        &self,
        pending: &GoalPendingStates,
        excluded: &[bool],
    ) -> Vec<u32> {
        let count = self.rows.len();
        let mut components = vec![NONE; count];
        let mut n_components = 0;
        let mut low_links = vec![NONE; count];
        let mut preorder = vec![NONE; count];
        let mut n_visited = 0;
        let mut stack: Vec<u32> = Vec::new();
        // The call stack of the recursive algorithm: each state with the index of its next step.
        let mut path: Vec<(u32, usize)> = Vec::new();

        for root in &pending.order {
            if preorder[*root as usize] != NONE || excluded[*root as usize] {
                continue;
            }

            path.push((*root, 0));
            while let Some((state, next)) = path.last_mut() {
                let current = *state as usize;
                if *next == 0 {
                    preorder[current] = n_visited;
                    low_links[current] = n_visited;
                    n_visited += 1;
                    stack.push(*state);
                }

                if let Some(step) = self.outgoing_steps(*state).get(*next) {
                    *next += 1;
                    let to = step.to as usize;
                    let is_inside = step.may_repeat && pending.distances[to] != NONE;
                    if !is_inside || excluded[to] {
                        continue;
                    }
                    if preorder[to] == NONE {
                        path.push((step.to, 0));
                    } else if components[to] == NONE {
                        // Visited but in no component yet, so it is still on the stack.
                        low_links[current] = low_links[current].min(preorder[to]);
                    }
                    continue;
                }

                // All steps from this state are done, so return to its parent.
                let low = low_links[current];
                path.pop();
                if let Some((parent, _)) = path.last() {
                    low_links[*parent as usize] = low_links[*parent as usize].min(low);
                }

                // No state below this one on the stack can be reached from here, so this is a
                // component.
                if low == preorder[current] {
                    let members = stack.iter().rposition(|entry| *entry as usize == current);
                    for member in stack.drain(members.expect("it is on the stack")..) {
                        components[member as usize] = n_components;
                    }
                    n_components += 1;
                }
            }
        }

        components
    }

    /// Returns, for each component, whether a weakly fair run can stay in it forever: each
    /// obligation is met inside it, or is disabled in one of its states.
    fn weak_fairness_per_component(&self, components: &[u32]) -> Vec<bool> {
        let mut members: Vec<Vec<u32>> = Vec::new();
        for (state, component) in (0..).zip(components) {
            if *component != NONE {
                let count = members.len().max(*component as usize + 1);
                members.resize(count, Vec::new());
                members[*component as usize].push(state);
            }
        }

        let is_fair = |members: &Vec<u32>| {
            // For each obligation: in how many states it is enabled, the last such state (so that
            // each counts once), and whether a step inside the component meets it.
            let mut enabled: FxHashMap<u32, (usize, u32, bool)> = FxHashMap::default();
            for state in members {
                let steps = self.outgoing_steps(*state).iter();
                for step in steps.filter(|step| step.obligation != NONE) {
                    let tally = enabled.entry(step.obligation).or_insert((0, NONE, false));
                    tally.0 += usize::from(tally.1 != *state);
                    tally.1 = *state;
                    tally.2 |= components[step.to as usize] == components[*state as usize];
                }
            }

            enabled
                .values()
                .all(|(count, _, is_met)| *is_met || *count < members.len())
        };
        members.iter().map(is_fair).collect()
    }

    /// Builds a short fair loop through `start`, which must be in a fair component. It greedily
    /// walks to the nearest step that meets or disables an unmet obligation, and finally back to
    /// `start`.
    fn build_fair_loop(&self, start: u32, components: &[u32], n_examined: &mut usize) -> GraphPath {
        let mut cycle = GraphPath::new();
        let mut current = start;
        // The obligations that were enabled in all states so far and not met, and the strong ones
        // that are enabled anywhere in the component.
        let mut unmet: Vec<u32> = self.enabled_obligations(start).collect();
        let is_strong = |obligation: &u32| self.strong_obligations.contains(obligation);

        if !self.strong_obligations.is_empty() {
            let component = components[start as usize];
            let states = (0..)
                .zip(components)
                .filter(|(_, entry)| **entry == component);
            unmet.extend(
                states
                    .flat_map(|(state, _)| self.enabled_obligations(state))
                    .filter(is_strong),
            );
            unmet.sort_unstable();
            unmet.dedup();
        }

        // If nothing is enabled at `start`, the loop stays empty: the run simply ends there.
        while !unmet.is_empty() || current != start {
            let makes_progress = |step: &GraphStep| {
                if unmet.is_empty() {
                    step.to == start
                } else {
                    let stays_due = |obligation: &u32| {
                        is_strong(obligation)
                            || self
                                .enabled_obligations(step.to)
                                .any(|entry| entry == *obligation)
                    };
                    unmet.contains(&step.obligation) || !unmet.iter().all(stays_due)
                }
            };

            for (state, step_index) in
                self.shortest_path_to_step(current, components, n_examined, makes_progress)
            {
                let GraphStep { to, obligation, .. } = self.outgoing_steps(state)[step_index];
                unmet.retain(|entry| {
                    *entry != obligation
                        && (is_strong(entry)
                            || self.enabled_obligations(to).any(|other| other == *entry))
                });
                cycle.push((state, step_index));
                current = to;
            }
        }
        cycle
    }

    /// Returns the shortest path inside a component that ends with a step for which `is_target`
    /// holds.
    fn shortest_path_to_step(
        &self,
        from: u32,
        components: &[u32],
        n_examined: &mut usize,
        is_target: impl Fn(&GraphStep) -> bool,
    ) -> GraphPath {
        let mut parents: FxHashMap<u32, (u32, usize)> = FxHashMap::default();
        let mut queue = VecDeque::from([from]);

        while let Some(state) = queue.pop_front() {
            for (step_index, step) in self.outgoing_steps(state).iter().enumerate() {
                *n_examined += 1;
                if !step.may_repeat || components[step.to as usize] != components[from as usize] {
                    continue;
                }

                if is_target(step) {
                    let mut found = vec![(state, step_index)];
                    while found[found.len() - 1].0 != from {
                        found.push(parents[&found[found.len() - 1].0]);
                    }
                    found.reverse();
                    return found;
                }

                if step.to != from && !parents.contains_key(&step.to) {
                    parents.insert(step.to, (state, step_index));
                    queue.push_back(step.to);
                }
            }
        }

        unreachable!("in a fair component, each duty is done somewhere, or is not possible")
    }

    /// Returns the moves of a shortest run to a state.
    fn moves_to_state(&self, state: u32) -> Vec<Move> {
        let states = path_from_root(state, &self.parents);
        let mut moves = self.initial_moves[states[0] as usize].clone();
        moves.extend(self.path_to_moves(&self.path_through_states(&states)));
        moves
    }

    /// Returns the path that visits these states in order.
    fn path_through_states(&self, states: &[u32]) -> GraphPath {
        let step = |pair: &[u32]| {
            let step_index = self
                .outgoing_steps(pair[0])
                .iter()
                .position(|step| step.to == pair[1]);
            (
                pair[0],
                step_index.expect("there is a step from each to the next"),
            )
        };
        states.windows(2).map(step).collect()
    }

    fn path_to_moves(&self, graph_path: &GraphPath) -> Vec<Move> {
        let mut edges = Vec::new();
        let mut to_move = |(state, step_index): &(u32, usize)| {
            let row = self.rows.row(*state as usize);
            // Steps do not store their edges. Computing them again yields the same order as when
            // the graph was built.
            let result = self.model.collect_edges(row, &mut edges);
            result.expect("this state was expanded before");
            self.model.edge_to_move(edges[*step_index])
        };

        graph_path.iter().map(&mut to_move).collect()
    }
}

/// The states in which a goal is pending, with a shortest run to each: one in which the goal was
/// demanded, and which has stayed in the states allowed by `may_stay` ever since.
struct GoalPendingStates {
    /// These states, in the order of their distance from the start.
    order: Vec<u32>,
    /// For each state, the length of the shortest such run; [`NONE`] if there is none.
    distances: Vec<u32>,
    /// For each state, its predecessor on that run; itself, if the goal was demanded there.
    parents: Vec<u32>,
}

impl GoalPendingStates {
    /// Runs Dijkstra's algorithm from all states that demand the goal. Each of them starts at its
    /// own depth, so a plain breadth-first search would not do.
    fn from_graph(
        graph: &StateGraph<'_>,
        may_stay: &[bool],
        demands_goal: &[bool],
    ) -> GoalPendingStates {
        let count = may_stay.len();
        let mut pending = GoalPendingStates {
            order: Vec::new(),
            distances: vec![NONE; count],
            parents: vec![NONE; count],
        };

        let mut heap = BinaryHeap::new();
        for state in (0..count).filter(|state| may_stay[*state] && demands_goal[*state]) {
            heap.push(Reverse((
                graph.depths[state],
                index_to_u32(state),
                index_to_u32(state),
            )));
        }

        while let Some(Reverse((distance, state, parent))) = heap.pop() {
            let index = state as usize;
            if pending.distances[index] != NONE {
                continue;
            }

            pending.distances[index] = distance;
            pending.parents[index] = parent;
            pending.order.push(state);

            for step in graph.outgoing_steps(state) {
                let to = step.to as usize;
                if may_stay[to] && pending.distances[to] == NONE {
                    heap.push(Reverse((distance + 1, step.to, state)));
                }
            }
        }
        pending
    }

    /// Returns the moves of a shortest run that reaches a state with the goal pending.
    fn moves_to_state(&self, graph: &StateGraph<'_>, state: u32) -> Vec<Move> {
        let states = path_from_root(state, &self.parents);
        let mut moves = graph.moves_to_state(states[0]);
        moves.extend(graph.path_to_moves(&graph.path_through_states(&states)));
        moves
    }
}

/// Follows parent links from a state to a root, which is its own parent. Returns the states from
/// the root on.
fn path_from_root(state: u32, parents: &[u32]) -> Vec<u32> {
    let mut states = vec![state];
    let mut current = state;
    while parents[current as usize] != current {
        current = parents[current as usize];
        states.push(current);
    }
    states.reverse();
    states
}

fn index_to_u32(index: usize) -> u32 {
    u32::try_from(index).expect("a search stops before it has so many")
}
