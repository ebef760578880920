//! Checks `eventually` claims (liveness): the goal must be reached in every fair run or, if the
//! claim has a condition, after each state in which that holds.
//!
//! A run is **weakly fair** if nothing that stays enabled is postponed forever (Lamport, "The
//! temporal logic of actions", 1994). In particular, an action that does not wait for a click
//! happens if its guards stay true, and a message arrives. Each of these is a
//! [`FairnessObligation`]. Nobody has to click, and faults stop at some point. Where messages may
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

use crate::finding::{Counterexample, Endless, Finding, Violation};
use crate::local::InFlight;
use crate::model::{Edge, Model, Successors};
use crate::properties::seen;
use crate::question::{Bounds, Faults, OnProgress, Question};
use crate::visited::Visited;
use protocol::claim::ClaimKind;
use protocol::evaluate::Computed;
use protocol::program::{Claim, ClaimId, Condition, MessageId, Program};
use protocol::value::{ActorId, Value};
use protocol::visit::asked_of_messages;
use rustc_hash::{FxHashMap, FxHashSet};
use simulation::beginnings::Beginnings;
use simulation::claims::values;
use simulation::moves::Move;
use simulation::world::Rules;
use std::cmp::Reverse;
use std::collections::{BinaryHeap, VecDeque};

/// How many states are visited between two progress reports.
const ROUND: usize = 4_096;
/// How many steps are examined in search of a shorter counterexample, before the best one so far is
/// reported.
const LOOKED_MAX: usize = 20_000_000;
/// Stands for "none" in arrays of states, distances, components and obligations.
const NONE: u32 = u32::MAX;

/// A step that a fair run cannot postpone forever while it is enabled.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Duty {
    /// This message, or an identical one, arrives or gets lost.
    Arrival(u32),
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
    duty: u32,
}

/// The whole state graph, with its states in breadth-first order.
struct Graph<'a> {
    model: Model<'a>,
    rows: Visited,
    /// For each initial state, the moves that choose its initial values. These states come first.
    begun: Vec<Vec<Move>>,
    /// For each state, the one from which it was first reached; for an initial state, itself.
    parents: Vec<u32>,
    depths: Vec<u32>,
    steps: Vec<GraphStep>,
    /// For each state, the index of its first step in `steps`. An extra entry marks the end.
    first: Vec<usize>,
    duties: FxHashMap<Duty, u32>,
    fair_losses: bool,
    /// The obligations that must be met even if they are enabled only intermittently.
    strong: FxHashSet<u32>,
}

/// A claim for one binding of its quantified variables, evaluated in every state.
struct Member {
    of: Vec<Value>,
    /// For each state, whether the goal is false.
    missing: Vec<bool>,
    /// For each state, whether a counterexample may stay in it: where the goal is false or, if the
    /// goal must last, anywhere.
    open: Vec<bool>,
    /// For each state, whether the goal must hold there or later.
    asked: Vec<bool>,
}

/// A path through the graph: states, each with the index of the step taken from it.
type Way = Vec<(u32, usize)>;

/// Checks all `eventually` claims. They are undecided if there are too many states. Messages may
/// get lost if the specification allows losses; with `fair_losses`, some arrive in the end.
pub fn search(
    spec: &Question<'_>,
    fair_losses: bool,
    limits: Bounds,
    progress: &mut OnProgress<'_>,
) -> Finding {
    let mut states = 0;
    let mut transitions = 0;
    let mut record_progress = |visited: u64, steps: u64| {
        (states, transitions) = (visited, steps);
        progress(visited, steps)
    };

    let finding = match happen(spec, fair_losses, limits, &mut record_progress) {
        Ok(complete) => {
            let claims = spec.rules.program.claims_of(&ClaimKind::Eventually);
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
fn happen(
    spec: &Question<'_>,
    fair_losses: bool,
    limits: Bounds,
    progress: &mut OnProgress<'_>,
) -> Result<bool, Counterexample> {
    // A message that may get lost may as well stay in flight forever, unless resending it
    // guarantees an arrival. In all other cases, every arrival has to be a transition.
    let loses_nothing = !spec.faults.losses || fair_losses;
    let program = Program {
        loses_nothing,
        ..spec.rules.program.clone()
    };

    let spec = Question {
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

    let mut graph = Graph::new(&spec)?;
    graph.fair_losses = fair_losses;
    if !graph.explore(limits, progress)? {
        return Ok(false);
    }

    for (id, claim) in program.claims_of(&ClaimKind::Eventually) {
        for instance in graph.members(claim)? {
            let Some((moves, loop_start)) = graph.endless(&instance) else {
                continue;
            };

            let lasso = Some(Endless {
                members: instance.of,
                repeats_from: loop_start,
            });
            let counterexample = Counterexample::new(Violation::Claim(id), moves);
            return Err(Counterexample {
                endless: lasso,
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
pub fn stays_possible(
    spec: &Question<'_>,
    limits: Bounds,
    progress: &mut OnProgress<'_>,
) -> Result<Vec<ClaimId>, Counterexample> {
    let spec = Question {
        possibles: false,
        reduced: false,
        ..spec.clone()
    };

    let claims = || spec.rules.program.claims_of(&ClaimKind::Possible);
    let mut graph = Graph::new(&spec)?;
    if limits.states == 0 || !graph.explore(limits, progress)? {
        return Ok(claims().map(|(id, _)| id).collect());
    }

    for (id, claim) in claims() {
        let targets = graph
            .holds(&claim.condition)?
            .into_iter()
            .zip(0..)
            .map(|(holds, state)| holds || graph.lacks_clicks(state));
        let reaches_goal = graph.leading_to(targets.collect());

        let demanded = match &claim.when {
            Some(when) => Some(graph.holds(when)?),
            None => None,
        };
        let is_demanded = |state: usize| demanded.as_ref().is_none_or(|demanded| demanded[state]);

        if let Some(stuck) =
            (0..reaches_goal.len()).find(|state| !reaches_goal[*state] && is_demanded(*state))
        {
            let moves = graph.moves_to(number(stuck));
            return Err(Counterexample::new(Violation::Claim(id), moves));
        }
    }
    Ok(Vec::new())
}

impl<'a> Graph<'a> {
    fn new(spec: &'a Question<'a>) -> Computed<Graph<'a>> {
        let model = Model::new(spec)?;
        Ok(Graph {
            rows: Visited::new(model.layout.width),
            model,
            begun: Vec::new(),
            parents: Vec::new(),
            depths: Vec::new(),
            steps: Vec::new(),
            first: vec![0],
            duties: FxHashMap::default(),
            fair_losses: false,
            strong: FxHashSet::default(),
        })
    }

    /// Stores the initial states. Returns `false` if there are too many.
    fn begin(&mut self, limits: Bounds) -> Result<bool, Counterexample> {
        let spec = self.model.question;
        let initial = Beginnings::of(spec.rules, &spec.start)?;
        let states = initial.all(spec.rules, spec.drive, &spec.start);
        for (tried, (moves, world)) in states.enumerate() {
            if tried > limits.states {
                return Ok(false);
            }

            let (row, is_wider) = match world.and_then(|world| self.model.row_of(&world)) {
                Ok(row) => row,
                Err(error) => return Err(Counterexample::error(error, moves)),
            };
            if is_wider {
                self.rows.widen(self.model.layout.width);
            }

            let (state, is_new) = self.rows.insert(&row);
            if is_new {
                self.begun.push(moves);
                self.parents.push(number(state));
                self.depths.push(0);
            }
        }
        Ok(true)
    }

    /// Builds the graph breadth-first. Returns `false` if there are too many states.
    fn explore(
        &mut self,
        limits: Bounds,
        progress: &mut OnProgress<'_>,
    ) -> Result<bool, Counterexample> {
        if !self.begin(limits)? {
            return Ok(false);
        }

        let mut successors = Successors::default();
        let mut current = 0;

        while current < self.rows.len() {
            while let Err(miss) = self.model.expand(self.rows.row(current), &mut successors) {
                match self.model.fill(miss) {
                    Ok(true) => self.rows.widen(self.model.layout.width),
                    Ok(false) => {}
                    Err(error) => {
                        return Err(Counterexample::error(error, self.moves_to(number(current))));
                    }
                }
            }

            let rows = successors.rows.chunks_exact(self.model.layout.width);
            for (row, edge) in rows.zip(&successors.edges) {
                let (to, is_new) = self.rows.insert(row);
                if is_new {
                    self.parents.push(number(current));
                    self.depths.push(self.depths[current] + 1);
                }

                let obligation = match self.duty(*edge) {
                    Some(obligation) => self.number_of(obligation),
                    None => NONE,
                };
                self.steps.push(GraphStep {
                    to: number(to),
                    is_fault: matches!(edge, Edge::Crash(..) | Edge::Lose(_)),
                    may_repeat: !matches!(edge, Edge::Crash(..) | Edge::Restart(..)),
                    duty: obligation,
                });
            }

            self.first.push(self.steps.len());
            current += 1;

            if current.is_multiple_of(ROUND) {
                let is_stopped = progress(current as u64, self.steps.len() as u64).is_break();
                if is_stopped || self.rows.len() > limits.states || self.bytes() > limits.bytes {
                    return Ok(false);
                }
            }
        }

        let _ = progress(current as u64, self.steps.len() as u64);
        Ok(true)
    }
    /// Interns an obligation, and returns its id.
    fn number_of(&mut self, obligation: Duty) -> u32 {
        let next = number(self.duties.len());
        let number = *self.duties.entry(obligation).or_insert(next);
        if self.is_strong(obligation) {
            self.strong.insert(number);
        }
        number
    }

    /// The approximate size in bytes.
    fn bytes(&self) -> usize {
        let steps = self.steps.capacity() * size_of::<GraphStep>();
        // Each state has 16 bytes in `parents`, `depths` and `step_offsets`.
        self.model.bytes() + self.rows.bytes() + steps + self.rows.len() * 16
    }

    /// Returns the obligation that an edge meets, if any.
    fn duty(&self, edge: Edge) -> Option<Duty> {
        let table = &self.model.table;
        match edge {
            Edge::Receive(message, _) | Edge::Lose(message) if !self.model.is_counted(message) => {
                None
            }

            Edge::Lose(_) if self.fair_losses => None,
            Edge::Receive(message, _) if self.fair_losses => {
                let InFlight {
                    from, to, message, ..
                } = table.message(message);
                Some(Duty::Delivery(*from, *to, message.name))
            }

            Edge::Receive(mut message, _) | Edge::Lose(mut message) => {
                // A message's number changes as it moves up, so the first copy identifies the
                // obligation.
                while table.nearer(message) != message {
                    message = table.nearer(message);
                }
                Some(Duty::Arrival(message))
            }

            // Manual actions are not obligations, because readers may never click.
            Edge::Act(actor, id) if table.transition(id).handles => Some(Duty::Handling(actor)),
            Edge::Act(actor, id) => {
                let rule = *table.transition(id).rules.first()?;
                let rules = &table.program().roles[table.role(actor)].rules;
                let is_by_hand = rules[usize::from(rule)].is_by_hand();
                (!is_by_hand).then_some(Duty::Action(actor, rule))
            }
            Edge::ReceiveCopy(..) | Edge::Crash(..) | Edge::Restart(..) => None,
        }
    }

    /// Whether an obligation is an action that says `fairly`, or an arrival where losses are fair.
    fn is_strong(&self, obligation: Duty) -> bool {
        let Duty::Action(actor, rule) = obligation else {
            return matches!(obligation, Duty::Delivery(..));
        };
        let table = &self.model.table;
        table.program().roles[table.role(actor)].rules[usize::from(rule)].is_fair()
    }

    fn steps_of(&self, state: u32) -> &[GraphStep] {
        &self.steps[self.first[state as usize]..self.first[state as usize + 1]]
    }

    fn duties_of(&self, state: u32) -> impl Iterator<Item = u32> {
        self.steps_of(state)
            .iter()
            .map(|step| step.duty)
            .filter(|obligation| *obligation != NONE)
    }

    /// Returns, for each state, whether a condition holds for all bindings.
    fn holds(&self, condition: &Condition) -> Result<Vec<bool>, Counterexample> {
        let mut truths = Vec::new();
        for state in 0..number(self.rows.len()) {
            let values = self.values(condition, state)?;
            truths.push(values.iter().all(|(_, holds)| *holds));
        }
        Ok(truths)
    }

    /// Whether the bound on clicks blocks a manual action in a state. That action might lead to the
    /// goal, so the state must not be reported.
    fn lacks_clicks(&self, state: u32) -> bool {
        let Model { table, layout, .. } = &self.model;
        let row = self.rows.row(state as usize);
        let has_manual_action = |actor: usize| {
            let local = layout.local(row, actor);
            let actions = table.actions(actor, local).unwrap_or_default();
            actions.iter().any(|id| table.transition(*id).is_click)
        };
        !self.model.may_click(row) && (0..table.actors()).any(has_manual_action)
    }

    /// Extends a set of states by all that can reach it without crashes and losses.
    fn leading_to(&self, mut reaches_target: Vec<bool>) -> Vec<bool> {
        let mut predecessors: Vec<Vec<u32>> = vec![Vec::new(); reaches_target.len()];
        for state in 0..number(reaches_target.len()) {
            for step in self.steps_of(state).iter().filter(|step| !step.is_fault) {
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
    fn members(&self, claim: &Claim) -> Result<Vec<Member>, Counterexample> {
        let mut instances: Vec<Member> = Vec::new();

        for state in 0..number(self.rows.len()) {
            let goals = self.values(&claim.condition, state)?;
            let is_initial = (state as usize) < self.begun.len();
            let demanded = match &claim.when {
                Some(when) => Some(self.values(when, state)?),
                None => None,
            };

            for (index, (binding, holds)) in goals.into_iter().enumerate() {
                if state == 0 {
                    instances.push(Member {
                        of: binding,
                        missing: Vec::new(),
                        open: Vec::new(),
                        asked: Vec::new(),
                    });
                }

                instances[index].missing.push(!holds);
                instances[index].open.push(!holds || claim.lasts);
                let is_demanded = demanded
                    .as_ref()
                    .map_or(is_initial, |demanded| demanded[index].1);
                instances[index].asked.push(is_demanded);
            }
        }
        Ok(instances)
    }

    /// Returns whether a condition holds in a state, for each binding of its quantified variables.
    fn values(
        &self,
        condition: &Condition,
        state: u32,
    ) -> Result<Vec<(Vec<Value>, bool)>, Counterexample> {
        let table = &self.model.table;
        let row = self.rows.row(state as usize);
        let observed_messages = asked_of_messages(&condition.body);
        let seen = seen(observed_messages, table, self.model.layout, row);

        let mut truths = Vec::new();
        for (binding, value) in values(table.rules, condition, &seen) {
            let value =
                value.map_err(|error| Counterexample::error(error, self.moves_to(state)))?;
            truths.push((binding, value == Value::Truth(true)));
        }
        Ok(truths)
    }

    /// Finds a short fair run that, once the goal is demanded, stays in the states allowed by
    /// `may_stay`, and lacks the goal infinitely often. Returns its moves, and how many of them
    /// come before the loop.
    fn endless(&self, instance: &Member) -> Option<(Vec<Move>, usize)> {
        let pending = Waiting::of(self, &instance.open, &instance.asked);
        let components = self.lasting_components(&pending);
        let is_fair = self.fair(&components);

        let mut best: Option<(u32, Way)> = None;
        let mut n_examined = 0;
        // States come in order of distance, so once that alone reaches the length of the best
        // lasso, no later one can be shorter.
        for state in &pending.order {
            let distance = pending.distances[*state as usize];
            let length =
                |best: &(u32, Way)| pending.distances[best.0 as usize] as usize + best.1.len();
            let is_good_enough =
                |best| length(best) <= distance as usize || n_examined > LOOKED_MAX;
            if best.as_ref().is_some_and(is_good_enough) {
                break;
            }

            let component = components[*state as usize];
            let is_missing = instance.missing[*state as usize];
            if !is_missing || component == NONE || !is_fair[component as usize] {
                continue;
            }

            let cycle = self.round(*state, &components, &mut n_examined);
            let is_shorter = |best| distance as usize + cycle.len() < length(best);
            if best.as_ref().is_none_or(is_shorter) {
                best = Some((*state, cycle));
            }
        }

        let (state, cycle) = best?;

        let mut moves = pending.moves_to(self, state);
        let loop_start = moves.len();
        moves.extend(self.moves(&cycle));
        Some((moves, loop_start))
    }
    /// Returns the components that remain after removing the states which a strongly fair run
    /// cannot visit infinitely often.
    fn lasting_components(&self, pending: &Waiting) -> Vec<u32> {
        let mut excluded = vec![false; self.rows.len()];
        loop {
            let components = self.components(pending, &excluded);
            let unfair = self.denied(&components);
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
    fn denied(&self, components: &[u32]) -> Vec<u32> {
        if self.strong.is_empty() {
            return Vec::new();
        }
        let is_strong = |step: &&GraphStep| self.strong.contains(&step.duty);
        let strong_steps = |state: u32| self.steps_of(state).iter().filter(is_strong);
        let states = (0..).zip(components).filter(|(_, id)| **id != NONE);

        let mut met: FxHashSet<(u32, u32)> = FxHashSet::default();
        for (state, component) in states.clone() {
            let stays =
                strong_steps(state).filter(|step| components[step.to as usize] == *component);
            met.extend(stays.map(|step| (*component, step.duty)));
        }

        let is_unfair = |(state, component): &(u32, &u32)| {
            strong_steps(*state).any(|step| !met.contains(&(**component, step.duty)))
        };
        states.filter(is_unfair).map(|(state, _)| state).collect()
    }

    /// Returns the strongly connected component of each pending state, ignoring excluded states,
    /// crashes and restarts (Tarjan, "Depth-first search and linear graph algorithms", 1972). An
    /// explicit stack replaces recursion, because paths can be very long.
    fn components(&self, pending: &Waiting, excluded: &[bool]) -> Vec<u32> {
        let count = self.rows.len();
        let mut components = vec![NONE; count];
        let mut n_components = 0;
        let mut low_links = vec![NONE; count];
        let mut preorder = vec![NONE; count];
        let mut n_visited = 0;
        let mut stack: Vec<u32> = Vec::new();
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

                if let Some(step) = self.steps_of(*state).get(*next) {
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
    fn fair(&self, components: &[u32]) -> Vec<bool> {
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
                let steps = self.steps_of(*state).iter();
                for step in steps.filter(|step| step.duty != NONE) {
                    let tally = enabled.entry(step.duty).or_insert((0, NONE, false));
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
    fn round(&self, start: u32, components: &[u32], n_examined: &mut usize) -> Way {
        let mut cycle = Way::new();
        let mut current = start;
        // The obligations that were enabled in all states so far and not met, and the strong ones
        // that are enabled anywhere in the component.
        let mut unmet: Vec<u32> = self.duties_of(start).collect();
        let is_strong = |obligation: &u32| self.strong.contains(obligation);

        if !self.strong.is_empty() {
            let component = components[start as usize];
            let states = (0..)
                .zip(components)
                .filter(|(_, entry)| **entry == component);
            unmet.extend(
                states
                    .flat_map(|(state, _)| self.duties_of(state))
                    .filter(is_strong),
            );
            unmet.sort_unstable();
            unmet.dedup();
        }

        while !unmet.is_empty() || current != start {
            let makes_progress = |step: &GraphStep| {
                if unmet.is_empty() {
                    step.to == start
                } else {
                    let stays_due = |obligation: &u32| {
                        is_strong(obligation)
                            || self.duties_of(step.to).any(|entry| entry == *obligation)
                    };
                    unmet.contains(&step.duty) || !unmet.iter().all(stays_due)
                }
            };

            for (state, step_index) in self.nearest(current, components, n_examined, makes_progress)
            {
                let GraphStep {
                    to,
                    duty: obligation,
                    ..
                } = self.steps_of(state)[step_index];
                unmet.retain(|entry| {
                    *entry != obligation
                        && (is_strong(entry) || self.duties_of(to).any(|other| other == *entry))
                });
                cycle.push((state, step_index));
                current = to;
            }
        }
        cycle
    }

    /// Returns the shortest path inside a component that ends with a step for which `is_target`
    /// holds.
    fn nearest(
        &self,
        from: u32,
        components: &[u32],
        n_examined: &mut usize,
        is_target: impl Fn(&GraphStep) -> bool,
    ) -> Way {
        let mut parents: FxHashMap<u32, (u32, usize)> = FxHashMap::default();
        let mut queue = VecDeque::from([from]);

        while let Some(state) = queue.pop_front() {
            for (step_index, step) in self.steps_of(state).iter().enumerate() {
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
    fn moves_to(&self, state: u32) -> Vec<Move> {
        let states = path(state, &self.parents);
        let mut moves = self.begun[states[0] as usize].clone();
        moves.extend(self.moves(&self.through(&states)));
        moves
    }

    /// Returns the path that visits these states in order.
    fn through(&self, states: &[u32]) -> Way {
        let step = |pair: &[u32]| {
            let step_index = self
                .steps_of(pair[0])
                .iter()
                .position(|step| step.to == pair[1]);
            (
                pair[0],
                step_index.expect("there is a step from each to the next"),
            )
        };
        states.windows(2).map(step).collect()
    }

    fn moves(&self, graph_path: &Way) -> Vec<Move> {
        let mut edges = Vec::new();
        let mut to_move = |(state, step_index): &(u32, usize)| {
            let row = self.rows.row(*state as usize);
            let result = self.model.edges(row, &mut edges);
            result.expect("this state was expanded before");
            self.model.named(edges[*step_index])
        };

        graph_path.iter().map(&mut to_move).collect()
    }
}

/// The states in which a goal is pending, with a shortest run to each: one in which the goal was
/// demanded, and which has stayed in the states allowed by `may_stay` ever since.
struct Waiting {
    /// These states, in the order of their distance from the start.
    order: Vec<u32>,
    /// For each state, the length of the shortest such run; [`NONE`] if there is none.
    distances: Vec<u32>,
    /// For each state, its predecessor on that run; itself, if the goal was demanded there.
    before: Vec<u32>,
}

impl Waiting {
    /// Runs Dijkstra's algorithm from all states that demand the goal. Each of them starts at its
    /// own depth, so a plain breadth-first search would not do.
    fn of(graph: &Graph<'_>, may_stay: &[bool], demands_goal: &[bool]) -> Waiting {
        let count = may_stay.len();
        let mut pending = Waiting {
            order: Vec::new(),
            distances: vec![NONE; count],
            before: vec![NONE; count],
        };

        let mut heap = BinaryHeap::new();
        for state in (0..count).filter(|state| may_stay[*state] && demands_goal[*state]) {
            heap.push(Reverse((graph.depths[state], number(state), number(state))));
        }

        while let Some(Reverse((distance, state, parent))) = heap.pop() {
            let index = state as usize;
            if pending.distances[index] != NONE {
                continue;
            }

            pending.distances[index] = distance;
            pending.before[index] = parent;
            pending.order.push(state);

            for step in graph.steps_of(state) {
                let to = step.to as usize;
                if may_stay[to] && pending.distances[to] == NONE {
                    heap.push(Reverse((distance + 1, step.to, state)));
                }
            }
        }
        pending
    }

    /// Returns the moves of a shortest run that reaches a state with the goal pending.
    fn moves_to(&self, graph: &Graph<'_>, state: u32) -> Vec<Move> {
        let states = path(state, &self.before);
        let mut moves = graph.moves_to(states[0]);
        moves.extend(graph.moves(&graph.through(&states)));
        moves
    }
}

/// Follows parent links from a state to a root, which is its own parent. Returns the states from
/// the root on.
fn path(state: u32, parents: &[u32]) -> Vec<u32> {
    let mut states = vec![state];
    let mut current = state;
    while parents[current as usize] != current {
        current = parents[current as usize];
        states.push(current);
    }
    states.reverse();
    states
}

fn number(index: usize) -> u32 {
    u32::try_from(index).expect("a search stops before it has so many")
}
