//! Random walks: many seeded runs through the states of a cast that is too large for a full search.
//!
//! Random latencies would hardly ever produce the orders that break a protocol; here, anything that
//! can happen may happen next. Each walk has its own random number generator, so that walks do not
//! depend on the number of threads. If several walks find a violation, the first of them is
//! reported.

use crate::counterexample;
use crate::finding::{Counterexample, Finding, Unit, Violation};
use crate::model::{Edge, Model};
use crate::outcomes::OutcomeCounter;
use crate::properties::{ClaimResults, StateChecker};
use crate::spec::{Faults, OnProgress, ResourceLimits, SearchSpec};
use crate::step_invariants::StepInvariantChecker;
use crate::threads;
use crate::transitions::{
    CacheMiss, Checkpoint, DEFERRED, FlightId, NO_EFFECT, TransitionId, TransitionTable,
};
use protocol::evaluate::{EvalResult, RuntimeError};
use protocol::program::ClaimId;
use simulation::initial_states::InitialStates;
use simulation::moves::Move;
use simulation::rng::SeededRng;
use std::borrow::Cow;
use std::collections::BTreeMap;

/// The maximum number of steps in a walk.
const STEPS_MAX: usize = 600;
/// The maximum number of walks between two progress reports.
const PROGRESS_INTERVAL: usize = 4_096;
/// Out of this many draws, one is a crash or restart (0), one is a loss (1), and one duplicates a
/// message (2).
const FAULT_ODDS: u32 = 40;
/// How likely a message is to arrive next, compared with others. Each message draws one of these
/// weights when it is sent, so that some are overtaken by many others.
const MESSAGE_WEIGHTS: [u32; 4] = [1, 8, 64, 64];
/// The weights for timed actions. Each walk draws one, so walks differ in how early timeouts fire.
const TIMED_ACTION_WEIGHTS: [u32; 4] = [1, 1, 2, 8];
/// The weight of all other actions, and of the messages that are in flight at the start.
const DEFAULT_WEIGHT: u32 = 64;

/// Takes `walks` random walks, or fewer if one finds a violation.
pub fn search(
    spec: &SearchSpec<'_>,
    seed: u32,
    walks: u32,
    limits: ResourceLimits,
    progress: &mut OnProgress<'_>,
) -> Finding {
    let threads = u32::try_from(limits.threads.max(1)).expect("a machine has fewer");
    let mut walkers = Vec::new();
    for _ in 0..threads {
        match Walker::new(spec, seed, limits.bytes_max / threads as usize) {
            Ok(walker) => walkers.push(walker),
            Err(error) => return Counterexample::from(error).into(),
        }
    }

    // The interval is given in states. Convert it to walks, as if each had the maximum length.
    let chunk_size = spec
        .states_per_progress_report(PROGRESS_INTERVAL * STEPS_MAX)
        .div_ceil(STEPS_MAX);
    let chunk_size = u32::try_from(chunk_size).unwrap_or(u32::MAX);
    let mut first = 0;
    let mut failure = None;

    while first < walks && failure.is_none() {
        let end = walks.min(first.saturating_add(chunk_size));
        threads::scope(|scope| {
            for (thread, walker) in (0..).zip(&mut walkers) {
                let walks = (first + thread..end).step_by(threads as usize);
                scope.spawn(move || walker.run_walks(walks));
            }
        });

        // Each thread stops at its own first failure, so the earliest of those is the earliest of
        // all.
        let found = walkers
            .iter_mut()
            .filter_map(|walker| walker.failure.take());
        failure = found.min_by_key(|failed| failed.0);
        first = end;

        let steps = walkers.iter().map(|walker| walker.finding.transitions);
        if progress(u64::from(first), steps.sum()).is_break() {
            break;
        }
    }

    let mut finding = Finding {
        unit: Unit::Walks,
        ..Finding::default()
    };

    // Keep the earliest walk to each goal, which does not depend on the number of threads.
    let mut goals = BTreeMap::<ClaimId, (u32, Vec<Move>)>::new();
    for walker in &mut walkers {
        walker.move_outcomes_to_finding();
        finding.merge(std::mem::take(&mut walker.finding));
        for (goal, found) in std::mem::take(&mut walker.goals) {
            if goals.get(&goal).is_none_or(|earliest| found.0 < earliest.0) {
                goals.insert(goal, found);
            }
        }
    }

    // A random run is full of irrelevant moves, so shorten those that will be shown.
    finding.complete = failure.is_none() && first == walks;
    finding.counterexample = failure.map(|(_, violation, moves)| {
        let moves = counterexample::minimize_run(spec, moves, &|spec, fewer| {
            counterexample::reproduces_violation(spec, &violation, fewer)
        });
        Counterexample::new(violation, moves)
    });

    for (goal, (_, moves)) in goals {
        let moves = counterexample::minimize_run(spec, moves, &|spec, fewer| {
            counterexample::claim_holds_after(spec, goal, fewer) == Some(true)
        });
        finding.goals.insert(goal, moves);
    }

    finding
}

/// The state of one thread that takes walks.
struct Walker<'a> {
    model: Model<'a>,
    initial_states: InitialStates,
    state_checker: StateChecker,
    step_checker: StepInvariantChecker,
    outcomes: OutcomeCounter,
    seed: u32,
    bytes_max: usize,
    finding: Finding,
    /// For each goal, the index of the first walk that reached it, and its moves.
    goals: BTreeMap<ClaimId, (u32, Vec<Move>)>,
    /// The index of the walk that found a violation, the violation, and the moves to it.
    failure: Option<(u32, Violation, Vec<Move>)>,
}

/// A message in flight. Where channels keep order, messages are listed in the order in which they
/// were sent, and a lost one has weight 0 until one behind it arrives (unless a claim asks what is
/// in flight: then it is removed at once).
#[derive(Clone, Copy)]
struct WeightedMessage {
    message: FlightId,
    weight: u32,
}

/// The details of an arrival that an [`Edge`] does not record in a walk: whether a copy stays in
/// flight, and how many messages ahead of it are lost.
#[derive(Clone, Copy, Default)]
struct ArrivalDetails {
    keeps_copy: bool,
    n_ahead: usize,
}

/// The current state of a walk.
struct RandomWalk {
    rng: SeededRng,
    /// The local states only. The messages are in `flying`, because they need weights.
    row: Vec<u64>,
    flying: Vec<WeightedMessage>,
    /// The total weight of all messages in flight.
    message_weight: u32,
    /// For each actor, the total weight of its actions.
    action_weights: Vec<u32>,
    timed_action_weight: u32,
    /// The moves that chose the initial values.
    initial_moves: Vec<Move>,
    history: Vec<(Edge, ArrivalDetails)>,
}

impl<'a> Walker<'a> {
    fn new(spec: &'a SearchSpec<'a>, seed: u32, bytes_max: usize) -> EvalResult<Walker<'a>> {
        let model = Model::new(spec)?;
        Ok(Walker {
            initial_states: InitialStates::from_world(spec.rules, &spec.start)?,
            state_checker: StateChecker::new(&model.table),
            step_checker: StepInvariantChecker::new(&model.table),
            outcomes: OutcomeCounter::new(&model.table),
            model,
            seed,
            bytes_max,
            finding: Finding::default(),
            goals: BTreeMap::new(),
            failure: None,
        })
    }

    /// Discards all interned states and caches, before their numbers run out or they take too much
    /// memory.
    fn reset_caches(&mut self) -> EvalResult<()> {
        // Outcomes are counted by the numbers of local states, which are about to become invalid.
        self.move_outcomes_to_finding();
        let fresh = Walker::new(self.model.spec, self.seed, self.bytes_max)?;
        (self.model, self.state_checker, self.outcomes) =
            (fresh.model, fresh.state_checker, fresh.outcomes);
        self.step_checker = fresh.step_checker;
        Ok(())
    }

    fn move_outcomes_to_finding(&mut self) {
        self.outcomes
            .add_counts_to(&self.model, &mut self.finding.outcomes);
        self.outcomes = OutcomeCounter::new(&self.model.table);
    }

    fn run_walks(&mut self, walk_indices: impl Iterator<Item = u32>) {
        for walk_index in walk_indices {
            if self.are_caches_full() {
                self.reset_caches()
                    .expect("the start could be numbered before");
            }

            let mut walk = match self.start_walk(walk_index) {
                Ok(walk) => walk,
                Err((error, moves)) => {
                    self.failure = Some((walk_index, Violation::Error(error), moves));
                    return;
                }
            };

            if let Err(violation) = self.run_walk(walk_index, &mut walk) {
                self.failure = Some((walk_index, violation, self.walk_to_moves(&walk)));
                return;
            }
        }
    }

    /// Whether to reset the caches before the next walk. A quarter of the memory is left for that
    /// walk.
    fn are_caches_full(&self) -> bool {
        self.model.table.is_near_local_state_limit()
            || self.model.memory_bytes() > self.bytes_max / 4 * 3
    }

    /// Starts a walk in a random initial state. On an error, also returns the moves that lead to
    /// it.
    fn start_walk(&mut self, walk_index: u32) -> Result<RandomWalk, (RuntimeError, Vec<Move>)> {
        // The last word of the key separates walks from other uses of the same seed.
        let mut rng = SeededRng::new([self.seed, walk_index, 0, 3]);
        let mut initial_moves = Vec::new();
        let mut start = self.model.start.clone();
        if !self.initial_states.is_deterministic() {
            let spec = self.model.spec;
            let first = &spec.start;
            let pick = |n_values| rng.next_below(len_to_u32(n_values)) as usize;
            let initial_states = &self.initial_states;
            let (moves, world) = initial_states.build_state(spec.rules, spec.drive, first, pick);

            match world.and_then(|world| self.model.encode_world(&world)) {
                Ok((row, _)) => start = row,
                Err(error) => return Err((error, moves)),
            }
            initial_moves = moves;
        }

        let Model { layout, table, .. } = &self.model;
        let mut flying: Vec<WeightedMessage> = layout
            .messages_in_flight(&start)
            .map(|message| WeightedMessage {
                message,
                weight: DEFAULT_WEIGHT,
            })
            .collect();
        // A row lists messages by number, but a walk needs them in the order of their channel.
        // There, `copy` is a message's position.
        if self.model.spec.has_fifo_channels() {
            flying.sort_by_key(|flying| table.messages()[flying.message].copy);
        }

        Ok(RandomWalk {
            timed_action_weight: TIMED_ACTION_WEIGHTS[rng.next_below(4) as usize],
            rng,
            // Only the local states: the messages are in `flying`.
            row: start[..layout.local_words].to_vec(),
            message_weight: flying.iter().map(|flying| flying.weight).sum(),
            flying,
            action_weights: vec![0; table.n_actors()],
            initial_moves,
            history: Vec::new(),
        })
    }

    fn run_walk(&mut self, walk_index: u32, walk: &mut RandomWalk) -> Result<(), Violation> {
        // `!0` selects all groups of claims, because none has been checked in this walk yet.
        self.check_claims_and_record_goals(walk_index, !0, walk)?;
        let Model { table, layout, .. } = &self.model;
        if let Some(violation) = self
            .step_checker
            .check_initial_state(table, *layout, &walk.row)
        {
            return Err(violation);
        }

        let mut is_at_rest = false;
        for actor in 0..self.model.table.n_actors() {
            self.update_action_weight(actor, walk)?;
        }

        for _ in 0..STEPS_MAX {
            if self.model.memory_bytes() > self.bytes_max {
                break;
            }

            let Some((edge, arrival)) = self.pick_next_step(walk)? else {
                is_at_rest = true;
                break;
            };

            let (actor, id) = self.model.actor_and_transition(edge);
            let records_every_arrival =
                self.model.has_tracked_messages || self.model.spec.has_fifo_channels();
            let is_arrival = matches!(edge, Edge::Receive(..) | Edge::Lose(_));
            // `pick_next_step` has already checked the capacity for arrivals. A draw that is
            // skipped still counts towards `STEPS_MAX`, so a blocked walk ends too.
            let has_room = is_arrival || self.respects_channel_capacity(id, None, walk);
            if id == DEFERRED || (id == NO_EFFECT && !records_every_arrival) || !has_room {
                continue;
            }

            walk.history.push((edge, arrival));
            self.finding.transitions += 1;
            if id == NO_EFFECT {
                // No register has changed, but a message is gone, and claims may ask about that.
                self.check_claims_and_record_goals(
                    walk_index,
                    self.model.table.claim_inputs().message_groups(),
                    walk,
                )?;
            } else {
                self.apply_transition(walk_index, actor, id, walk)?;
            }
        }

        self.finding.states += 1;
        let depth = u32::try_from(walk.history.len()).expect("walks are short");
        self.finding.depth = self.finding.depth.max(depth);
        // A walk that is cut off could have continued and ended differently.
        if is_at_rest {
            self.outcomes
                .count_final_state(self.model.layout, &walk.row);
        }
        Ok(())
    }

    /// Applies a transition: changes the actor's local state, sends messages, and checks the
    /// claims.
    fn apply_transition(
        &mut self,
        walk_index: u32,
        actor: usize,
        id: TransitionId,
        walk: &mut RandomWalk,
    ) -> Result<(), Violation> {
        // Messages go first, so that the checks of intermediate states can leave out the last ones
        // as not sent yet.
        let transition = self.model.table.transition(id);
        for message in &transition.sends {
            let weight = MESSAGE_WEIGHTS[walk.rng.next_below(4) as usize];
            walk.message_weight += weight;
            walk.flying.push(WeightedMessage {
                message: *message,
                weight,
            });
        }

        if let Some(violated) = transition.violated_claim {
            return Err(Violation::Claim(violated));
        }

        // Step invariants must hold across each rule of the transition, not just from end to end.
        if transition.affects_step_invariants {
            let table = &self.model.table;
            let layout = self.model.layout;
            let mut before = walk.row.clone();
            let mut after = walk.row.clone();
            for Checkpoint { local, .. } in transition.checkpoints() {
                layout.set_local_state_id(&mut after, actor, local);
                if let Some(violated) = self.step_checker.check_step(table, layout, &before, &after)
                {
                    return Err(violated);
                }
                layout.set_local_state_id(&mut before, actor, local);
            }
        }

        let local = transition.local;
        let is_click = transition.is_click;
        let affected_groups =
            transition.affected_groups | self.model.table.claim_inputs().message_groups();

        // Intermediate states can violate invariants, but the goals found there are ignored.
        if !transition.intermediates.is_empty() {
            let sends = transition.sends.len();
            for point in transition.intermediates.clone() {
                self.model
                    .layout
                    .set_local_state_id(&mut walk.row, actor, point.local);
                self.check_claims_and_find_new_goals(!0, walk, sends - point.n_sent)?;
            }
        }

        self.model
            .layout
            .set_local_state_id(&mut walk.row, actor, local);
        self.update_action_weight(actor, walk)?;
        self.reweigh_actors_reading_others(walk)?;

        // The bound on clicks may now block the manual actions of all actors.
        if is_click && self.model.spec.within.clicks.is_some() {
            let n_actors = walk.action_weights.len();
            self.model.layout.add_clicks(&mut walk.row, n_actors, 1);
            for actor in 0..n_actors {
                self.update_action_weight(actor, walk)?;
            }
        }

        if affected_groups == 0 {
            return Ok(());
        }
        self.check_claims_and_record_goals(walk_index, affected_groups, walk)
    }

    /// Checks a state, and records the goals that hold there.
    fn check_claims_and_record_goals(
        &mut self,
        walk_index: u32,
        affected_groups: u64,
        walk: &RandomWalk,
    ) -> Result<(), Violation> {
        for goal in self.check_claims_and_find_new_goals(affected_groups, walk, 0)? {
            let moves = self.walk_to_moves(walk);
            self.goals.insert(goal, (walk_index, moves));
        }
        Ok(())
    }

    /// Checks a state, and returns the goals that hold there for the first time. The last
    /// `n_unsent` messages in flight count as not sent yet, for an intermediate state.
    fn check_claims_and_find_new_goals(
        &mut self,
        affected_groups: u64,
        walk: &RandomWalk,
        n_unsent: usize,
    ) -> Result<Vec<ClaimId>, Violation> {
        // Building the message bits is only worth it if a claim to be checked reads them.
        let row = match affected_groups & self.model.table.claim_inputs().message_groups() {
            0 => Cow::Borrowed(&walk.row),
            _ => Cow::Owned(self.row_with_messages_in_flight(walk, n_unsent)?),
        };

        let mut violation = None;
        let mut reached = Vec::new();
        let mut record = |results: &ClaimResults| {
            violation = violation.take().or_else(|| results.violation.clone());
            let goals = results.goals.iter();
            reached.extend(goals.filter(|goal| !self.goals.contains_key(goal)));
        };
        let Model { table, layout, .. } = &self.model;
        let checker = &mut self.state_checker;
        checker.check_state(affected_groups, table, *layout, &row, &mut record);

        violation.map_or(Ok(reached), Err)
    }

    /// Returns the full row of the current state, without the last `n_unsent` messages in flight.
    fn row_with_messages_in_flight(
        &mut self,
        walk: &RandomWalk,
        n_unsent: usize,
    ) -> Result<Vec<u64>, Violation> {
        let flying = &walk.flying[..walk.flying.len() - n_unsent];
        // `send_messages` expects first copies, and assigns the positions itself.
        let messages = self.model.table.messages();
        let first_copy = |flying: &WeightedMessage| messages.first_copy(flying.message);
        let flying: Vec<FlightId> = flying.iter().map(first_copy).collect();

        loop {
            let mut row = walk.row.clone();
            row.resize(self.model.layout.width, 0);
            match self.model.send_messages(&mut row, &flying) {
                Ok(()) => return Ok(row),
                Err(miss) => self.model.resolve_miss(miss)?,
            };
        }
    }

    /// Recomputes the total weight of an actor's actions.
    fn update_action_weight(
        &mut self,
        actor: usize,
        walk: &mut RandomWalk,
    ) -> Result<(), Violation> {
        let local = self.model.layout.local_state_id(&walk.row, actor);
        let counts =
            self.lookup_or_compute(|table| table.lookup_action_counts_by_kind(actor, local))?;
        let may_click = self.model.is_below_click_bound(&walk.row);
        let clicks = if may_click { counts.manual } else { 0 };
        walk.action_weights[actor] =
            (clicks + counts.immediate) * DEFAULT_WEIGHT + counts.timed * walk.timed_action_weight;

        if self.model.table.reads_other_actors(actor) {
            let layout = self.model.layout;
            let local = |other| layout.local_state_id(&walk.row, other);
            self.lookup_or_compute(|table| {
                table
                    .lookup_actions_reading_others(actor, local)
                    .map(|_| ())
            })?;
            let table = &self.model.table;
            let timed_weight = walk.timed_action_weight;

            let observing = self
                .actions_reading_other_actors(actor, walk)
                .iter()
                .filter(|id| may_click || !table.transition(**id).is_click);
            let weights: u32 = observing
                .map(|id| action_sampling_weight(table, *id, timed_weight))
                .sum();
            walk.action_weights[actor] += weights;
        }
        Ok(())
    }

    /// Returns an actor's actions that read other actors. They must be cached already.
    fn actions_reading_other_actors(&self, actor: usize, walk: &RandomWalk) -> &[TransitionId] {
        let Model { table, layout, .. } = &self.model;
        let actions = table
            .lookup_actions_reading_others(actor, |other| layout.local_state_id(&walk.row, other));
        actions.expect("they were weighed")
    }

    /// Recomputes the weights of all actors that read other actors, after one actor has changed.
    fn reweigh_actors_reading_others(&mut self, walk: &mut RandomWalk) -> Result<(), Violation> {
        for actor in 0..self.model.table.n_actors() {
            if self.model.table.reads_other_actors(actor) {
                self.update_action_weight(actor, walk)?;
            }
        }
        Ok(())
    }

    /// Picks the next step at random, with the details of its arrival. `None` if the walk ends.
    fn pick_next_step(
        &mut self,
        walk: &mut RandomWalk,
    ) -> Result<Option<(Edge, ArrivalDetails)>, Violation> {
        let Faults {
            crashes,
            duplicates,
            losses,
            ..
        } = self.model.spec.faults;
        let keeps_order = self.model.spec.has_fifo_channels();
        // One roll decides on all kinds of faults (see `FAULT_ODDS`). If its fault is not possible,
        // an ordinary step is picked instead.
        let fault_roll = walk.rng.next_below(FAULT_ODDS);

        if fault_roll == 0 && crashes {
            let actor = walk.rng.next_below(len_to_u32(walk.action_weights.len())) as usize;
            if let Some(edge) = self.crash_or_restart_edge(actor, walk)? {
                return Ok(Some((edge, ArrivalDetails::default())));
            }
        }

        if fault_roll == 1 && losses && !walk.flying.is_empty() {
            let lost = walk.rng.next_below(len_to_u32(walk.flying.len())) as usize;
            if self.model.has_tracked_messages {
                return Ok(Some(self.lose_message(lost, walk)));
            }
            // Unless messages are tracked, a loss is not a step, so go on to pick one.
            walk.message_weight -= if keeps_order {
                std::mem::take(&mut walk.flying[lost].weight)
            } else {
                walk.flying.swap_remove(lost).weight
            };
        }

        let total = walk.message_weight + walk.action_weights.iter().sum::<u32>();
        if total == 0 {
            return Ok(self
                .maybe_restart_when_idle(walk)?
                .map(|edge| (edge, ArrivalDetails::default())));
        }

        // Each message, and after them each action, owns a part of `0..total` as long as its
        // weight.
        let mut drawn = walk.rng.next_below(total);
        if drawn < walk.message_weight {
            let mut index = 0;
            while drawn >= walk.flying[index].weight {
                drawn -= walk.flying[index].weight;
                index += 1;
            }
            if keeps_order {
                return self.deliver_channel_head(index, walk).map(Some);
            }

            let WeightedMessage { message, weight } = walk.flying[index];
            let keeps_copy = duplicates && fault_roll == 2;
            let receiver = self.model.table.messages().receiver(message);
            let local = self.model.layout.local_state_id(&walk.row, receiver);

            let mut id =
                self.lookup_or_compute(|table| table.lookup_receive_transition(local, message))?;
            // A message whose replies do not fit stays in flight, as if its receiver were not
            // ready.
            if !self.respects_channel_capacity(id, (!keeps_copy).then_some(index), walk) {
                id = DEFERRED;
            }
            if !keeps_copy && id != DEFERRED {
                walk.flying.swap_remove(index);
                walk.message_weight -= weight;
            }
            let arrival = ArrivalDetails {
                keeps_copy,
                n_ahead: 0,
            };
            return Ok(Some((Edge::Receive(message, id), arrival)));
        }

        drawn -= walk.message_weight;
        Ok(Some((
            self.action_at_cumulative_weight(drawn, walk),
            ArrivalDetails::default(),
        )))
    }

    /// Loses the message at `index`, as a step of its own.
    fn lose_message(&self, index: usize, walk: &mut RandomWalk) -> (Edge, ArrivalDetails) {
        let table = &self.model.table;
        let WeightedMessage { message, weight } = walk.flying.remove(index);
        walk.message_weight -= weight;

        let n_ahead = if self.model.spec.has_fifo_channels() {
            let channel = table.messages().channel(message);
            walk.flying[..index]
                .iter()
                .filter(|other| table.messages().channel(other.message) == channel)
                .count()
        } else {
            0
        };
        (
            Edge::Lose(message),
            ArrivalDetails {
                keeps_copy: false,
                n_ahead,
            },
        )
    }

    /// Delivers the first message that is not lost on the channel of the one at `drawn_index`.
    fn deliver_channel_head(
        &mut self,
        drawn_index: usize,
        walk: &mut RandomWalk,
    ) -> Result<(Edge, ArrivalDetails), Violation> {
        let table = &self.model.table;
        let channel = table.messages().channel(walk.flying[drawn_index].message);
        let is_on_channel =
            |flying: &WeightedMessage| table.messages().channel(flying.message) == channel;
        let on_channel = walk.flying.iter().copied().filter(is_on_channel);
        // Weight 0 marks a lost message. The drawn one has a weight, so the count stops at or
        // before it.
        let n_ahead = on_channel
            .clone()
            .take_while(|flying| flying.weight == 0)
            .count();
        let WeightedMessage { message, weight } = on_channel
            .clone()
            .nth(n_ahead)
            .expect("one of them was drawn");

        let local = self
            .model
            .layout
            .local_state_id(&walk.row, table.messages().receiver(message));
        let id = self.lookup_or_compute(|table| table.lookup_receive_transition(local, message))?;

        let table = &self.model.table;
        let is_on_channel =
            |flying: &WeightedMessage| table.messages().channel(flying.message) == channel;
        if !self.respects_channel_capacity(id, walk.flying.iter().position(is_on_channel), walk) {
            return Ok((Edge::Receive(message, DEFERRED), ArrivalDetails::default()));
        }

        // The lost messages ahead of it leave the channel too. Their weights were subtracted when
        // they got lost.
        let mut n_to_remove = n_ahead + 1;
        walk.flying.retain(|flying| {
            let is_removed = n_to_remove > 0 && is_on_channel(flying);
            n_to_remove -= usize::from(is_removed);
            !is_removed
        });
        walk.message_weight -= weight;
        Ok((
            Edge::Receive(message, id),
            ArrivalDetails {
                keeps_copy: false,
                n_ahead,
            },
        ))
    }

    /// Whether a transition, which consumes the message at `consumed_index`, overfills no channel.
    fn respects_channel_capacity(
        &self,
        id: TransitionId,
        consumed_index: Option<usize>,
        walk: &RandomWalk,
    ) -> bool {
        let Some(capacity) = self.model.spec.within.per_channel else {
            return true;
        };
        let table = &self.model.table;
        let mut occupied = Vec::new();
        for (index, flying) in walk.flying.iter().enumerate() {
            if Some(index) != consumed_index {
                occupied.push(table.messages().channel(flying.message));
            }
        }

        let sends = &table.transition(id).sends;
        let channels: Vec<usize> = sends
            .iter()
            .map(|sent| table.messages().channel(*sent))
            .collect();
        occupied.extend(&channels);
        // Only the channels that this step sends on count; others may be overfull from the start.
        let count = |channel: &usize| occupied.iter().filter(|used| *used == channel).count();
        channels
            .iter()
            .all(|used| count(used) <= usize::from(capacity))
    }

    /// Returns the action that a random number below the total weight of all actions selects.
    fn action_at_cumulative_weight(&self, mut drawn: u32, walk: &RandomWalk) -> Edge {
        let table = &self.model.table;
        for (actor, candidates) in walk.action_weights.iter().enumerate() {
            if drawn >= *candidates {
                drawn -= candidates;
                continue;
            }

            let local = self.model.layout.local_state_id(&walk.row, actor);
            let may_click = self.model.is_below_click_bound(&walk.row);
            let actions = table
                .lookup_actions(actor, local)
                .expect("they were weighed");
            let observing = if table.reads_other_actors(actor) {
                self.actions_reading_other_actors(actor, walk)
            } else {
                &[]
            };

            let candidates = actions.iter().chain(observing);
            for id in candidates.filter(|id| may_click || !table.transition(**id).is_click) {
                let weight = action_sampling_weight(table, *id, walk.timed_action_weight);
                if drawn < weight {
                    return Edge::Act(actor, *id);
                }
                drawn -= weight;
            }
        }
        unreachable!("the weights add up")
    }

    /// Crashes an actor that is up, or restarts one that is down.
    fn crash_or_restart_edge(
        &mut self,
        actor: usize,
        walk: &RandomWalk,
    ) -> Result<Option<Edge>, Violation> {
        let local = self.model.layout.local_state_id(&walk.row, actor);
        let table = &self.model.table;
        if table.state_of(actor, local).alive {
            let id = self.lookup_or_compute(|table| table.lookup_crash_transition(actor, local))?;
            return Ok((id != NO_EFFECT).then_some(Edge::Crash(actor, id)));
        }

        if !self.model.spec.faults.restarts {
            return Ok(None);
        }

        let id = self.lookup_or_compute(|table| table.lookup_restart_transition(actor, local))?;
        Ok((id != NO_EFFECT).then_some(Edge::Restart(actor, id)))
    }

    /// Called when nothing else can happen. If restarts are allowed, restarts a crashed actor half
    /// of the time; otherwise the walk ends, and the actor stays down.
    fn maybe_restart_when_idle(
        &mut self,
        walk: &mut RandomWalk,
    ) -> Result<Option<Edge>, Violation> {
        if !self.model.spec.faults.restarts {
            return Ok(None);
        }
        let table = &self.model.table;
        let down: Vec<usize> = (0..walk.action_weights.len())
            .filter(|actor| {
                let local = self.model.layout.local_state_id(&walk.row, *actor);
                !table.state_of(*actor, local).alive
            })
            .collect();
        if down.is_empty() || walk.rng.next_below(2) == 0 {
            return Ok(None);
        }

        let actor = down[walk.rng.next_below(len_to_u32(down.len())) as usize];
        self.crash_or_restart_edge(actor, walk)
    }

    /// Runs a lookup, resolving its cache misses until it succeeds.
    #[inline]
    fn lookup_or_compute<T>(
        &mut self,
        lookup: impl Fn(&TransitionTable<'_>) -> Result<T, CacheMiss>,
    ) -> EvalResult<T> {
        loop {
            match lookup(&self.model.table) {
                Ok(value) => return Ok(value),
                Err(miss) => self.model.table.resolve_miss(miss)?,
            }
        }
    }

    fn walk_to_moves(&self, walk: &RandomWalk) -> Vec<Move> {
        let mut moves = walk.initial_moves.clone();
        for (edge, arrival) in &walk.history {
            let mut mv = self.model.edge_to_move(*edge);
            if let Move::Receive { keeps_copy, .. } = &mut mv {
                *keeps_copy = arrival.keeps_copy;
            }
            if let Move::Receive { n_ahead, .. } | Move::Lose { n_ahead, .. } = &mut mv {
                *n_ahead = arrival.n_ahead;
            }
            moves.push(mv);
        }
        moves
    }
}

fn action_sampling_weight(table: &TransitionTable<'_>, id: TransitionId, timed_weight: u32) -> u32 {
    if table.transition(id).is_timed {
        timed_weight
    } else {
        DEFAULT_WEIGHT
    }
}

fn len_to_u32(len: usize) -> u32 {
    u32::try_from(len).expect("a walk has fewer")
}
