//! Random walks: many seeded runs through the states of a cast that is too large for a full search.
//!
//! Random latencies would hardly ever produce the orders that break a protocol; here, anything that
//! can happen may happen next. Each walk has its own random number generator, so that walks do not
//! depend on the number of threads. If several walks find a violation, the first of them is
//! reported.

use crate::counterexample;
use crate::ends::Ends;
use crate::finding::{Counterexample, Finding, Unit, Violation};
use crate::model::{Edge, Model};
use crate::properties::{Judgment, Properties};
use crate::question::{Bounds, Faults, OnProgress, Question};
use crate::steps::Steps;
use crate::threads;
use crate::transitions::{LATER, Miss, NOTHING, TransitionId, Transitions};
use protocol::evaluate::{Computed, RuntimeError};
use protocol::program::ClaimId;
use simulation::beginnings::Beginnings;
use simulation::chance::Stream;
use simulation::moves::Move;
use std::borrow::Cow;
use std::collections::BTreeMap;

/// The maximum number of steps in a walk.
const STEPS_MAX: usize = 600;
/// The maximum number of walks between two progress reports.
const ROUND: usize = 4_096;
/// Out of this many draws, one is a crash or restart (0), one is a loss (1), and one duplicates a
/// message (2).
const RARE: u32 = 40;
/// How likely a message is to arrive next, compared with others. Each message draws one of these
/// weights when it is sent, so that some are overtaken by many others.
const WEIGHTS: [u32; 4] = [1, 8, 64, 64];
/// The weights for timed actions. Each walk draws one, so walks differ in how early timeouts fire.
const PATIENCE: [u32; 4] = [1, 1, 2, 8];
/// The weight of all other actions, and of the messages that are in flight at the start.
const AT_ONCE: u32 = 64;

/// Takes `walks` random walks, or fewer if one finds a violation.
pub fn search(
    spec: &Question<'_>,
    seed: u32,
    walks: u32,
    limits: Bounds,
    progress: &mut OnProgress<'_>,
) -> Finding {
    let threads = u32::try_from(limits.threads.max(1)).expect("a machine has fewer");
    let mut walkers = Vec::new();
    for _ in 0..threads {
        match Walker::new(spec, seed, limits.bytes / threads as usize) {
            Ok(walker) => walkers.push(walker),
            Err(error) => return Counterexample::from(error).into(),
        }
    }

    let chunk_size = spec
        .states_between_news(ROUND * STEPS_MAX)
        .div_ceil(STEPS_MAX);
    let chunk_size = u32::try_from(chunk_size).unwrap_or(u32::MAX);
    let mut first = 0;
    let mut failure = None;

    while first < walks && failure.is_none() {
        let end = walks.min(first.saturating_add(chunk_size));
        threads::scope(|scope| {
            for (thread, walker) in (0..).zip(&mut walkers) {
                let walks = (first + thread..end).step_by(threads as usize);
                scope.spawn(move || walker.round(walks));
            }
        });

        let found = walkers.iter_mut().filter_map(|walker| walker.wrong.take());
        failure = found.min_by_key(|failed| failed.0);
        first = end;

        let steps = walkers.iter().map(|walker| walker.finding.transitions);
        if progress(u64::from(first), steps.sum()).is_break() {
            break;
        }
    }

    let mut finding = Finding {
        counted: Unit::Walks,
        ..Finding::default()
    };

    let mut goals = BTreeMap::<ClaimId, (u32, Vec<Move>)>::new();
    for walker in &mut walkers {
        walker.count_ends();
        finding.add(std::mem::take(&mut walker.finding));
        for (goal, found) in std::mem::take(&mut walker.goals) {
            if goals.get(&goal).is_none_or(|earliest| found.0 < earliest.0) {
                goals.insert(goal, found);
            }
        }
    }

    finding.complete = failure.is_none() && first == walks;
    finding.broken = failure.map(|(_, violation, moves)| {
        let moves = counterexample::shortened(spec, moves, &|spec, fewer| {
            counterexample::goes_wrong(spec, &violation, fewer)
        });
        Counterexample::new(violation, moves)
    });

    for (goal, (_, moves)) in goals {
        let moves = counterexample::shortened(spec, moves, &|spec, fewer| {
            counterexample::holds_after(spec, goal, fewer) == Some(true)
        });
        finding.goals.insert(goal, moves);
    }

    finding
}

/// The state of one thread that takes walks.
struct Walker<'a> {
    model: Model<'a>,
    beginnings: Beginnings,
    properties: Properties,
    steps: Steps,
    ends: Ends,
    seed: u32,
    bytes_max: usize,
    finding: Finding,
    /// For each goal, the index of the first walk that reached it, and its moves.
    goals: BTreeMap<ClaimId, (u32, Vec<Move>)>,
    /// The index of the walk that found a violation, the violation, and the moves to it.
    wrong: Option<(u32, Violation, Vec<Move>)>,
}

/// A message in flight. Where channels keep order, messages are listed in the order in which they
/// were sent, and a lost one has weight 0 until one behind it arrives (unless a claim asks what is
/// in flight: then it is removed at once).
#[derive(Clone, Copy)]
struct Flying {
    message: u32,
    weight: u32,
}

/// The details of an arrival that an [`Edge`] does not record in a walk: whether a copy stays in
/// flight, and how many messages ahead of it are lost.
#[derive(Clone, Copy, Default)]
struct Arrival {
    again: bool,
    past: usize,
}

/// The current state of a walk.
struct RandomWalk {
    chance: Stream,
    /// The local states only. The messages are in `flying`, because they need weights.
    row: Vec<u64>,
    flying: Vec<Flying>,
    /// The total weight of all messages in flight.
    flying_weight: u32,
    /// For each actor, the total weight of its actions.
    acts: Vec<u32>,
    patience: u32,
    /// The moves that chose the initial values.
    begun: Vec<Move>,
    taken: Vec<(Edge, Arrival)>,
}

impl<'a> Walker<'a> {
    fn new(spec: &'a Question<'a>, seed: u32, bytes_max: usize) -> Computed<Walker<'a>> {
        let model = Model::new(spec)?;
        Ok(Walker {
            beginnings: Beginnings::of(spec.rules, &spec.start)?,
            properties: Properties::new(&model.table),
            steps: Steps::new(&model.table),
            ends: Ends::of(&model.table),
            model,
            seed,
            bytes_max,
            finding: Finding::default(),
            goals: BTreeMap::new(),
            wrong: None,
        })
    }

    /// Discards all interned states and caches, before their numbers run out or they take too much
    /// memory.
    fn renew(&mut self) -> Computed<()> {
        self.count_ends();
        let fresh = Walker::new(self.model.question, self.seed, self.bytes_max)?;
        (self.model, self.properties, self.ends) = (fresh.model, fresh.properties, fresh.ends);
        self.steps = fresh.steps;
        Ok(())
    }

    fn count_ends(&mut self) {
        self.ends.add_to(&self.model, &mut self.finding.outcomes);
        self.ends = Ends::of(&self.model.table);
    }

    fn round(&mut self, walk_indices: impl Iterator<Item = u32>) {
        for walk_index in walk_indices {
            if self.is_full() {
                self.renew().expect("the start could be numbered before");
            }

            let mut walk = match self.start(walk_index) {
                Ok(walk) => walk,
                Err((error, moves)) => {
                    self.wrong = Some((walk_index, Violation::Error(error), moves));
                    return;
                }
            };

            if let Err(violation) = self.walk(walk_index, &mut walk) {
                self.wrong = Some((walk_index, violation, self.named(&walk)));
                return;
            }
        }
    }

    /// Whether to reset the caches before the next walk. A quarter of the memory is left for that
    /// walk.
    fn is_full(&self) -> bool {
        self.model.table.is_nearly_full() || self.model.bytes() > self.bytes_max / 4 * 3
    }

    /// Starts a walk in a random initial state. On an error, also returns the moves that lead to
    /// it.
    fn start(&mut self, walk_index: u32) -> Result<RandomWalk, (RuntimeError, Vec<Move>)> {
        let mut rng = Stream::new([self.seed, walk_index, 0, 3]);
        let mut initial_moves = Vec::new();
        let mut start = self.model.start.clone();
        if !self.beginnings.is_certain() {
            let spec = self.model.question;
            let first = &spec.start;
            let pick = |n_values| rng.below(count(n_values)) as usize;
            let initial_states = &self.beginnings;
            let (moves, world) = initial_states.one(spec.rules, spec.drive, first, pick);

            match world.and_then(|world| self.model.row_of(&world)) {
                Ok((row, _)) => start = row,
                Err(error) => return Err((error, moves)),
            }
            initial_moves = moves;
        }

        let Model { layout, table, .. } = &self.model;
        let mut flying: Vec<Flying> = layout
            .flying(&start)
            .map(|message| Flying {
                message,
                weight: AT_ONCE,
            })
            .collect();
        if self.model.question.keeps_order() {
            flying.sort_by_key(|flying| table.message(flying.message).copy);
        }

        Ok(RandomWalk {
            patience: PATIENCE[rng.below(4) as usize],
            chance: rng,
            row: start[..layout.locals].to_vec(),
            flying_weight: flying.iter().map(|flying| flying.weight).sum(),
            flying,
            acts: vec![0; table.actors()],
            begun: initial_moves,
            taken: Vec::new(),
        })
    }

    fn walk(&mut self, walk_index: u32, walk: &mut RandomWalk) -> Result<(), Violation> {
        self.reach(walk_index, !0, walk)?;
        let Model { table, layout, .. } = &self.model;
        if let Some(violation) = self.steps.at_start(table, *layout, &walk.row) {
            return Err(violation);
        }

        let mut is_at_rest = false;
        for actor in 0..self.model.table.actors() {
            self.weigh(actor, walk)?;
        }

        for _ in 0..STEPS_MAX {
            if self.model.bytes() > self.bytes_max {
                break;
            }

            let Some((edge, arrival)) = self.draw(walk)? else {
                is_at_rest = true;
                break;
            };

            let (actor, id) = self.model.of(edge);
            let records_every_arrival = self.model.counts || self.model.question.keeps_order();
            let is_arrival = matches!(edge, Edge::Receive(..) | Edge::Lose(_));
            let has_room = is_arrival || self.has_room(id, None, walk);
            if id == LATER || (id == NOTHING && !records_every_arrival) || !has_room {
                continue;
            }

            walk.taken.push((edge, arrival));
            self.finding.transitions += 1;
            if id == NOTHING {
                self.reach(walk_index, self.model.table.watching, walk)?;
            } else {
                self.take(walk_index, actor, id, walk)?;
            }
        }

        self.finding.states += 1;
        let depth = u32::try_from(walk.taken.len()).expect("walks are short");
        self.finding.depth = self.finding.depth.max(depth);
        // A walk that is cut off could have continued and ended differently.
        if is_at_rest {
            self.ends.note(self.model.layout, &walk.row);
        }
        Ok(())
    }

    /// Applies a transition: changes the actor's local state, sends messages, and checks the
    /// claims.
    fn take(
        &mut self,
        walk_index: u32,
        actor: usize,
        id: TransitionId,
        walk: &mut RandomWalk,
    ) -> Result<(), Violation> {
        let transition = self.model.table.transition(id);
        for message in &transition.sends {
            let weight = WEIGHTS[walk.chance.below(4) as usize];
            walk.flying_weight += weight;
            walk.flying.push(Flying {
                message: *message,
                weight,
            });
        }

        if let Some(violated) = transition.breaks {
            return Err(Violation::Claim(violated));
        }

        if transition.is_followed {
            let table = &self.model.table;
            let layout = self.model.layout;
            let mut before = walk.row.clone();
            let mut after = walk.row.clone();
            let intermediate = transition.between.iter().map(|(local, _)| *local);
            for local in intermediate.chain([transition.local]) {
                layout.set_local(&mut after, actor, local);
                if let Some(violated) = self.steps.broken(table, layout, &before, &after) {
                    return Err(violated);
                }
                layout.set_local(&mut before, actor, local);
            }
        }

        let local = transition.local;
        let is_click = transition.is_click;
        let affected_groups = transition.touched | self.model.table.watching;

        if !transition.between.is_empty() {
            let sends = transition.sends.len();
            for (intermediate, sent) in transition.between.clone() {
                self.model
                    .layout
                    .set_local(&mut walk.row, actor, intermediate);
                self.judge(!0, walk, sends - sent)?;
            }
        }

        self.model.layout.set_local(&mut walk.row, actor, local);
        self.weigh(actor, walk)?;
        self.weigh_lookers(walk)?;

        // The bound on clicks may now block the manual actions of all actors.
        if is_click && self.model.question.within.clicks.is_some() {
            let clicks_slot = walk.acts.len();
            let clicks = self.model.layout.local(&walk.row, clicks_slot) + 1;
            self.model
                .layout
                .set_local(&mut walk.row, clicks_slot, clicks);
            for actor in 0..clicks_slot {
                self.weigh(actor, walk)?;
            }
        }

        if affected_groups == 0 {
            return Ok(());
        }
        self.reach(walk_index, affected_groups, walk)
    }

    /// Checks a state, and records the goals that hold there.
    fn reach(
        &mut self,
        walk_index: u32,
        affected_groups: u64,
        walk: &RandomWalk,
    ) -> Result<(), Violation> {
        for goal in self.judge(affected_groups, walk, 0)? {
            let moves = self.named(walk);
            self.goals.insert(goal, (walk_index, moves));
        }
        Ok(())
    }

    /// Checks a state, and returns the goals that hold there for the first time. The last
    /// `n_unsent` messages in flight count as not sent yet, for an intermediate state.
    fn judge(
        &mut self,
        affected_groups: u64,
        walk: &RandomWalk,
        n_unsent: usize,
    ) -> Result<Vec<ClaimId>, Violation> {
        let row = match affected_groups & self.model.table.watching {
            0 => Cow::Borrowed(&walk.row),
            _ => Cow::Owned(self.with_messages(walk, n_unsent)?),
        };

        let mut violation = None;
        let mut reached = Vec::new();
        let mut record = |results: &Judgment| {
            violation = violation.take().or_else(|| results.violation.clone());
            let goals = results.goals.iter();
            reached.extend(goals.filter(|goal| !self.goals.contains_key(goal)));
        };
        let Model { table, layout, .. } = &self.model;
        let checker = &mut self.properties;
        checker.judge(affected_groups, table, *layout, &row, &mut record);

        violation.map_or(Ok(reached), Err)
    }

    /// Returns the full row of the current state, without the last `n_unsent` messages in flight.
    fn with_messages(&mut self, walk: &RandomWalk, n_unsent: usize) -> Result<Vec<u64>, Violation> {
        let flying = &walk.flying[..walk.flying.len() - n_unsent];
        let first_copy = |flying: &Flying| {
            let before = self.model.table.message(flying.message).copy;
            (0..before).fold(flying.message, |message, _| {
                self.model.table.nearer(message)
            })
        };
        let flying: Vec<u32> = flying.iter().map(first_copy).collect();

        loop {
            let mut row = walk.row.clone();
            row.resize(self.model.layout.width, 0);
            match self.model.send(&mut row, &flying) {
                Ok(()) => return Ok(row),
                Err(miss) => self.model.fill(miss)?,
            };
        }
    }

    /// Recomputes the total weight of an actor's actions.
    fn weigh(&mut self, actor: usize, walk: &mut RandomWalk) -> Result<(), Violation> {
        let local = self.model.layout.local(&walk.row, actor);
        let [clicks, immediate, timed] = self.known(|table| table.ready(actor, local))?;
        let may_click = self.model.may_click(&walk.row);
        let clicks = if may_click { clicks } else { 0 };
        walk.acts[actor] = (clicks + immediate) * AT_ONCE + timed * walk.patience;

        if self.model.table.looks(actor) {
            let layout = self.model.layout;
            let local = |other| layout.local(&walk.row, other);
            self.known(|table| table.looking(actor, local).map(|_| ()))?;
            let table = &self.model.table;
            let timed_weight = walk.patience;

            let observing = self
                .looking(actor, walk)
                .iter()
                .filter(|id| may_click || !table.transition(**id).is_click);
            let weights: u32 = observing.map(|id| weight(table, *id, timed_weight)).sum();
            walk.acts[actor] += weights;
        }
        Ok(())
    }

    /// Returns an actor's actions that read other actors. They must be cached already.
    fn looking(&self, actor: usize, walk: &RandomWalk) -> &[TransitionId] {
        let Model { table, layout, .. } = &self.model;
        let actions = table.looking(actor, |other| layout.local(&walk.row, other));
        actions.expect("they were weighed")
    }

    /// Recomputes the weights of all actors that read other actors, after one actor has changed.
    fn weigh_lookers(&mut self, walk: &mut RandomWalk) -> Result<(), Violation> {
        for actor in 0..self.model.table.actors() {
            if self.model.table.looks(actor) {
                self.weigh(actor, walk)?;
            }
        }
        Ok(())
    }

    /// Picks the next step at random, with the details of its arrival. `None` if the walk ends.
    fn draw(&mut self, walk: &mut RandomWalk) -> Result<Option<(Edge, Arrival)>, Violation> {
        let Faults {
            crashes,
            duplicates,
            losses,
            ..
        } = self.model.question.faults;
        let keeps_order = self.model.question.keeps_order();
        let fault_roll = walk.chance.below(RARE);

        if fault_roll == 0 && crashes {
            let actor = walk.chance.below(count(walk.acts.len())) as usize;
            if let Some(edge) = self.hit(actor, walk)? {
                return Ok(Some((edge, Arrival::default())));
            }
        }

        if fault_roll == 1 && losses && !walk.flying.is_empty() {
            let lost = walk.chance.below(count(walk.flying.len())) as usize;
            if self.model.counts {
                return Ok(Some(self.lose(lost, walk)));
            }
            // Unless messages are counted, a loss is not a step, so go on to pick one.
            walk.flying_weight -= if keeps_order {
                std::mem::take(&mut walk.flying[lost].weight)
            } else {
                walk.flying.swap_remove(lost).weight
            };
        }

        let total = walk.flying_weight + walk.acts.iter().sum::<u32>();
        if total == 0 {
            return Ok(self.last(walk)?.map(|edge| (edge, Arrival::default())));
        }

        let mut drawn = walk.chance.below(total);
        if drawn < walk.flying_weight {
            let mut index = 0;
            while drawn >= walk.flying[index].weight {
                drawn -= walk.flying[index].weight;
                index += 1;
            }
            if keeps_order {
                return self.arrive_in_order(index, walk).map(Some);
            }

            let Flying { message, weight } = walk.flying[index];
            let keeps_copy = duplicates && fault_roll == 2;
            let receiver = self.model.table.receiver(message);
            let local = self.model.layout.local(&walk.row, receiver);

            let mut id = self.known(|table| table.receive(local, message))?;
            if !self.has_room(id, (!keeps_copy).then_some(index), walk) {
                id = LATER;
            }
            if !keeps_copy && id != LATER {
                walk.flying.swap_remove(index);
                walk.flying_weight -= weight;
            }
            let arrival = Arrival {
                again: keeps_copy,
                past: 0,
            };
            return Ok(Some((Edge::Receive(message, id), arrival)));
        }

        drawn -= walk.flying_weight;
        Ok(Some((self.act(drawn, walk), Arrival::default())))
    }

    /// Loses the message at `index`, as a step of its own.
    fn lose(&self, index: usize, walk: &mut RandomWalk) -> (Edge, Arrival) {
        let table = &self.model.table;
        let Flying { message, weight } = walk.flying.remove(index);
        walk.flying_weight -= weight;

        let n_ahead = if self.model.question.keeps_order() {
            let channel = table.channel(message);
            walk.flying[..index]
                .iter()
                .filter(|other| table.channel(other.message) == channel)
                .count()
        } else {
            0
        };
        (
            Edge::Lose(message),
            Arrival {
                again: false,
                past: n_ahead,
            },
        )
    }

    /// Delivers the first message that is not lost on the channel of the one at `drawn_index`.
    fn arrive_in_order(
        &mut self,
        drawn_index: usize,
        walk: &mut RandomWalk,
    ) -> Result<(Edge, Arrival), Violation> {
        let table = &self.model.table;
        let channel = table.channel(walk.flying[drawn_index].message);
        let is_on_channel = |flying: &Flying| table.channel(flying.message) == channel;
        let on_channel = walk.flying.iter().copied().filter(is_on_channel);
        let n_ahead = on_channel
            .clone()
            .take_while(|flying| flying.weight == 0)
            .count();
        let Flying { message, weight } = on_channel
            .clone()
            .nth(n_ahead)
            .expect("one of them was drawn");

        let local = self.model.layout.local(&walk.row, table.receiver(message));
        let id = self.known(|table| table.receive(local, message))?;

        let table = &self.model.table;
        let is_on_channel = |flying: &Flying| table.channel(flying.message) == channel;
        if !self.has_room(id, walk.flying.iter().position(is_on_channel), walk) {
            return Ok((Edge::Receive(message, LATER), Arrival::default()));
        }

        let mut n_to_remove = n_ahead + 1;
        walk.flying.retain(|flying| {
            let is_removed = n_to_remove > 0 && is_on_channel(flying);
            n_to_remove -= usize::from(is_removed);
            !is_removed
        });
        walk.flying_weight -= weight;
        Ok((
            Edge::Receive(message, id),
            Arrival {
                again: false,
                past: n_ahead,
            },
        ))
    }

    /// Whether a transition, which consumes the message at `consumed_index`, overfills no channel.
    fn has_room(&self, id: TransitionId, consumed_index: Option<usize>, walk: &RandomWalk) -> bool {
        let Some(capacity) = self.model.question.within.per_channel else {
            return true;
        };
        let table = &self.model.table;
        let mut occupied = Vec::new();
        for (index, flying) in walk.flying.iter().enumerate() {
            if Some(index) != consumed_index {
                occupied.push(table.channel(flying.message));
            }
        }

        let sends = &table.transition(id).sends;
        let channels: Vec<usize> = sends.iter().map(|sent| table.channel(*sent)).collect();
        occupied.extend(&channels);
        let count = |channel: &usize| occupied.iter().filter(|used| *used == channel).count();
        channels
            .iter()
            .all(|used| count(used) <= usize::from(capacity))
    }

    /// Returns the action that a random number below the total weight of all actions selects.
    fn act(&self, mut drawn: u32, walk: &RandomWalk) -> Edge {
        let table = &self.model.table;
        for (actor, candidates) in walk.acts.iter().enumerate() {
            if drawn >= *candidates {
                drawn -= candidates;
                continue;
            }

            let local = self.model.layout.local(&walk.row, actor);
            let may_click = self.model.may_click(&walk.row);
            let actions = table.actions(actor, local).expect("they were weighed");
            let observing = if table.looks(actor) {
                self.looking(actor, walk)
            } else {
                &[]
            };

            let candidates = actions.iter().chain(observing);
            for id in candidates.filter(|id| may_click || !table.transition(**id).is_click) {
                let weight = weight(table, *id, walk.patience);
                if drawn < weight {
                    return Edge::Act(actor, *id);
                }
                drawn -= weight;
            }
        }
        unreachable!("the weights add up")
    }

    /// Crashes an actor that is up, or restarts one that is down.
    fn hit(&mut self, actor: usize, walk: &RandomWalk) -> Result<Option<Edge>, Violation> {
        let local = self.model.layout.local(&walk.row, actor);
        let table = &self.model.table;
        if table.is_alive(table.role(actor), local) {
            let id = self.known(|table| table.crash(actor, local))?;
            return Ok((id != NOTHING).then_some(Edge::Crash(actor, id)));
        }

        if !self.model.question.faults.restarts {
            return Ok(None);
        }

        let id = self.known(|table| table.restart(actor, local))?;
        Ok((id != NOTHING).then_some(Edge::Restart(actor, id)))
    }

    /// Called when nothing else can happen. If restarts are allowed, restarts a crashed actor half
    /// of the time; otherwise the walk ends, and the actor stays down.
    fn last(&mut self, walk: &mut RandomWalk) -> Result<Option<Edge>, Violation> {
        if !self.model.question.faults.restarts {
            return Ok(None);
        }
        let table = &self.model.table;
        let down: Vec<usize> = (0..walk.acts.len())
            .filter(|actor| {
                let local = self.model.layout.local(&walk.row, *actor);
                !table.is_alive(table.role(*actor), local)
            })
            .collect();
        if down.is_empty() || walk.chance.below(2) == 0 {
            return Ok(None);
        }

        let actor = down[walk.chance.below(count(down.len())) as usize];
        self.hit(actor, walk)
    }

    /// Runs a lookup, resolving its cache misses until it succeeds.
    #[inline]
    fn known<T>(&mut self, lookup: impl Fn(&Transitions<'_>) -> Result<T, Miss>) -> Computed<T> {
        loop {
            match lookup(&self.model.table) {
                Ok(value) => return Ok(value),
                Err(miss) => self.model.table.fill(miss)?,
            }
        }
    }

    fn named(&self, walk: &RandomWalk) -> Vec<Move> {
        let mut moves = walk.begun.clone();
        for (edge, arrival) in &walk.taken {
            let mut mv = self.model.named(*edge);
            if let Move::Receive {
                again: keeps_copy, ..
            } = &mut mv
            {
                *keeps_copy = arrival.again;
            }
            if let Move::Receive { past: n_ahead, .. } | Move::Lose { past: n_ahead, .. } = &mut mv
            {
                *n_ahead = arrival.past;
            }
            moves.push(mv);
        }
        moves
    }
}

fn weight(table: &Transitions<'_>, id: TransitionId, timed_weight: u32) -> u32 {
    if table.transition(id).is_timed {
        timed_weight
    } else {
        AT_ONCE
    }
}

fn count(len: usize) -> u32 {
    u32::try_from(len).expect("a walk has fewer")
}
