//! A naive explorer that enumerates every reachable world, as an oracle for the checker.
//!
//! It uses no reductions. Actors have identities, messages wait in inboxes in the order of their
//! arrival and get lost one by one, and a crash and a restart are two steps. If channels keep
//! messages in order, the first message of each channel arrives, or a later one if all those before
//! it are lost at the same moment (unless a claim asks what is under way). It only ignores
//! differences that cannot matter: the identifiers of messages, and how many have been sent.

use checker::finding::Violation;
use checker::spec::{Faults, SearchSpec};
use protocol::claim::ClaimKind;
use protocol::evaluate::{Message, Registers, RuntimeError};
use protocol::program::{ClaimId, Condition, Trigger};
use protocol::value::ActorId;
use simulation::claims;
use simulation::fault::Fault;
use simulation::moves::{self, Move};
use simulation::settle::{ACTS_MAX, Drive};
use simulation::world::{Envelope, Step, StepOutcome, World};
use std::collections::{BTreeMap, BTreeSet};

/// The result of an exploration.
#[derive(Debug, Default)]
pub struct Exploration {
    /// The number of different worlds that were seen.
    pub worlds: usize,
    /// Whether all worlds were seen, or all up to the first level with a violation.
    pub complete: bool,
    /// The violations with the fewest steps: the number of steps, and the kinds of violations.
    pub first_violations: Option<(usize, BTreeSet<String>)>,
    /// The goals that hold in some world.
    pub goals: BTreeSet<ClaimId>,
    /// The outcomes of the runs that end.
    pub outcomes: BTreeSet<String>,
    /// A sample of the worlds.
    pub sample: Vec<World>,
}

/// One in this many worlds goes into the sample.
const SAMPLE_INTERVAL: usize = 5;

/// The identity of a world: each actor's liveness, registers and inbox, and the messages in flight.
type WorldKey = (
    Vec<(bool, Registers, Vec<(ActorId, Message)>)>,
    Vec<(ActorId, ActorId, Message)>,
);

/// A step together with the automatic steps that follow it at the same moment.
pub struct Transition {
    /// The world after each step.
    worlds: Vec<World>,
    /// Whether any step changes a register or sends a message.
    has_effect: bool,
    /// Whether any step runs an action `by hand`.
    is_click: bool,
}

/// Returns a label by which violations can be compared. All runtime errors get the same one.
pub fn violation_label(violation: &Violation) -> String {
    match violation {
        Violation::Claim(claim) => format!("claim {}", claim.0),
        Violation::Error(_) => "fault".to_string(),
    }
}

/// Visits every world breadth first. Gives up after `worlds_max` worlds.
pub fn explore_all_worlds(spec: &SearchSpec<'_>, worlds_max: usize) -> Exploration {
    let mut exploration = Exploration::default();
    let mut seen = BTreeSet::new();
    let Ok(mut level) = initial_worlds(spec) else {
        exploration.complete = true;
        exploration.first_violations = Some((0, BTreeSet::from(["fault".to_string()])));
        return exploration;
    };
    level.retain(|start| seen.insert((world_key(spec, start), 0)));
    let judge = |start| check_claims_in_world(spec, start, &mut exploration.goals);
    let mut violations: BTreeSet<String> = level.iter().flat_map(judge).collect();
    // Pair each world with the number of clicks that led to it, which stays 0 if clicks are
    // unbounded.
    let mut level: Vec<(World, u16)> = level.into_iter().map(|start| (start, 0)).collect();
    let mut depth = 0;
    while !level.is_empty() && violations.is_empty() {
        depth += 1;
        let mut next = Vec::new();
        for (world, clicks) in &level {
            if seen.len() > worlds_max {
                return exploration;
            }
            let mut ways = next_transitions(spec, world);
            ways.retain(|successor| {
                successor.as_ref().map_or(true, |successor| {
                    is_within_bounds(spec, (world, *clicks), successor)
                })
            });
            if is_at_rest(spec, (world, *clicks), &ways) {
                exploration
                    .outcomes
                    .extend(claims::format_world_outcome(spec.rules, world));
            }
            for successor in ways {
                let Ok(transition) = successor else {
                    violations.insert("fault".to_string());
                    continue;
                };
                violations.extend(intermediate_violations(spec, world, &transition));
                let counts = transition.is_click && spec.within.clicks.is_some();
                let clicks = clicks + u16::from(counts);
                let Some(last) = transition.worlds.last() else {
                    continue;
                };
                if seen.insert((world_key(spec, last), clicks)) {
                    violations.extend(check_claims_in_world(spec, last, &mut exploration.goals));
                    if seen.len() % SAMPLE_INTERVAL == 0 {
                        exploration.sample.push(last.clone());
                    }
                    next.push((last.clone(), clicks));
                }
            }
        }
        exploration.worlds = seen.len();
        level = next;
    }
    exploration.complete = true;
    exploration.first_violations = (!violations.is_empty()).then_some((depth, violations));
    exploration
}

/// Whether a transition respects the search bounds: there are not too many clicks, and no channel
/// grows beyond its limit.
fn is_within_bounds(
    spec: &SearchSpec<'_>,
    (world, clicks): (&World, u16),
    transition: &Transition,
) -> bool {
    let may_click = spec.within.clicks.is_none_or(|limit| clicks < limit);
    let Some(limit) = spec.within.per_channel else {
        return may_click || !transition.is_click;
    };
    let channel_sizes = |world: &World| {
        let mut channel_sizes: BTreeMap<_, usize> = BTreeMap::new();
        let queued = world.actors.iter().flat_map(|actor| &actor.inbox);
        let queued = queued.filter(|_| !spec.rules.program.has_fifo_channels());
        // If messages can be duplicated, identical ones count once.
        let mut seen = Vec::new();
        for it in world.flying.iter().chain(queued) {
            let is_duplicate =
                spec.faults.duplicates && seen.iter().any(|other| is_same_message(other, it));
            *channel_sizes.entry(it.channel(spec.rules)).or_default() += usize::from(!is_duplicate);
            seen.push(it.clone());
        }
        channel_sizes
    };
    let (before, after) = (
        channel_sizes(world),
        transition
            .worlds
            .last()
            .map(channel_sizes)
            .unwrap_or_default(),
    );
    let is_full = |(channel, count): (&_, &usize)| {
        *count > usize::from(limit).max(before.get(channel).copied().unwrap_or(0))
    };
    (may_click || !transition.is_click) && !after.iter().any(is_full)
}

/// Returns one initial world for each combination of initial values.
fn initial_worlds(spec: &SearchSpec<'_>) -> Result<Vec<World>, RuntimeError> {
    let (rules, start) = (spec.rules, &spec.start);
    let mut all = vec![start.clone()];
    for actor in rules.cluster.actors() {
        let actor_index = usize::from(actor.0);
        for (register, rule) in start.actors[actor_index].undecided_initial_values(rules, actor) {
            let count = start
                .rule_evaluator(rules, actor)
                .possible_action_arguments(rule)?
                .len();
            for mut world in std::mem::take(&mut all) {
                world.actors[actor_index].finalize_initial_value(register);
                for option in 0..count {
                    let mut world = world.clone();
                    let chosen = start
                        .rule_evaluator(rules, actor)
                        .possible_action_arguments(rule)?[option][0]
                        .clone();
                    world.actors[actor_index].registers[register] = chosen;
                    all.push(world);
                }
            }
        }
        if !start.actors[actor_index].open.is_empty() {
            for world in &mut all {
                *world = apply_and_settle(spec, world, &[], actor)?
                    .into_last_world()
                    .unwrap_or(world.clone());
            }
        }
    }
    Ok(all
        .into_iter()
        .map(|world| dedup_messages_in_flight(spec, world))
        .collect())
}

/// Returns all possible next steps, each followed until the actor comes to rest.
pub fn next_transitions(
    spec: &SearchSpec<'_>,
    world: &World,
) -> Vec<Result<Transition, RuntimeError>> {
    let mut all = Vec::new();
    for (index, envelope) in world.flying.iter().enumerate() {
        let is_same = |other: &Envelope| is_same_message(other, envelope);
        let keeps_order = spec.rules.program.has_fifo_channels();
        if !keeps_order && world.flying[..index].iter().any(is_same) {
            continue;
        }
        let (id, to) = (envelope.id, envelope.to);
        let is_counted = spec.rules.program.queried_in_flight_message_mask() != 0
            || spec.within.per_channel.is_some();
        if keeps_order {
            let channel = envelope.channel(spec.rules);
            let before = world.flying[..index].iter();
            let before = before.filter(|it| it.channel(spec.rules) == channel);
            let lost = before.map(|it| Step::MessageFault(Fault::Drop, it.id));
            let steps: Vec<Step> = lost.chain([Step::Deliver(id)]).collect();
            if steps.len() == 1 || (spec.faults.losses && !is_counted) {
                all.push(apply_and_settle(spec, world, &steps, to));
            }
            if spec.faults.losses {
                all.push(apply_and_settle(
                    spec,
                    world,
                    &[Step::MessageFault(Fault::Drop, id)],
                    to,
                ));
            }
            continue;
        }
        all.push(apply_and_settle(spec, world, &[Step::Deliver(id)], to));
        // A duplicate behind an identical waiting message would be handled like one that arrives
        // later, so we leave it out.
        let is_queued = world.actors[usize::from(to.0)].inbox.iter().any(is_same);
        if spec.faults.duplicates && !is_queued {
            all.push(apply_and_settle(
                spec,
                world,
                &[Step::MessageFault(Fault::Duplicate, id), Step::Deliver(id)],
                to,
            ));
        }
        if spec.faults.losses {
            all.push(apply_and_settle(
                spec,
                world,
                &[Step::MessageFault(Fault::Drop, id)],
                to,
            ));
        }
    }
    for actor in spec.rules.cluster.actors() {
        for step in enabled_actor_steps(spec, world, actor) {
            all.push(step.and_then(|step| apply_and_settle(spec, world, &[step], actor)));
        }
    }
    all
}

/// Returns the actions and faults that are possible for an actor.
fn enabled_actor_steps(
    spec: &SearchSpec<'_>,
    world: &World,
    actor: ActorId,
) -> Vec<Result<Step, RuntimeError>> {
    let (rules, state) = (spec.rules, &world.actors[usize::from(actor.0)]);
    if !state.alive {
        return Vec::from_iter(
            spec.faults
                .restarts
                .then_some(Ok(Step::ActorFault(Fault::Restart, actor))),
        );
    }
    let mut all = Vec::new();
    match can_handle_queued_message(spec, world, actor) {
        Err(error) => all.push(Err(error)),
        Ok(can) => all.extend(can.then_some(Ok(Step::Act(actor)))),
    }
    match world.rule_evaluator(rules, actor).enabled_actions() {
        Err(error) => all.push(Err(error)),
        Ok(enabled) => all.extend(
            enabled
                .into_iter()
                .filter(|it| {
                    spec.drive == Drive::Step || !is_immediate_action(spec, actor, it.rule)
                })
                .map(|choice| Ok(Step::Do(actor, choice))),
        ),
    }
    if spec.faults.crashes && !World::is_outside_service(rules, actor) {
        all.push(Ok(Step::ActorFault(Fault::Kill, actor)));
    }
    all
}

/// Whether an actor can handle a waiting message.
fn can_handle_queued_message(
    spec: &SearchSpec<'_>,
    world: &World,
    actor: ActorId,
) -> Result<bool, RuntimeError> {
    let acting = world.rule_evaluator(spec.rules, actor);
    for envelope in &world.actors[usize::from(actor.0)].inbox {
        if acting
            .receive_message(&envelope.message, envelope.from)?
            .is_some()
        {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Whether a rule is an action that needs neither a click nor a timer.
fn is_immediate_action(spec: &SearchSpec<'_>, actor: ActorId, rule_index: usize) -> bool {
    let role = &spec.rules.program.roles[spec.rules.cluster.role_of(actor)];
    matches!(
        role.rules[rule_index].trigger,
        Trigger::Action {
            by_hand: false,
            after: None,
            ..
        }
    )
}

/// Takes some steps, and then lets the actor continue if actors act by themselves.
pub fn apply_and_settle(
    spec: &SearchSpec<'_>,
    world: &World,
    steps: &[Step],
    actor: ActorId,
) -> Result<Transition, RuntimeError> {
    let mut transition = Transition {
        worlds: Vec::new(),
        has_effect: false,
        is_click: false,
    };
    let mut current = world.clone();
    for step in steps {
        transition.apply_step(spec, &mut current, *step)?;
    }
    settle_actor(spec, &mut transition, &mut current, actor)?;
    // When readers deliver some kinds of messages, all others arrive at once, in sending order.
    let is_at_once = |flying: &&Envelope| spec.drive.delivers_instantly(flying.message.name);
    let mut arrived = 0;
    while let Some(next) = current.flying.iter().find(is_at_once) {
        let (id, to) = (next.id, next.to);
        arrived += 1;
        if arrived > ACTS_MAX {
            return Err(RuntimeError {
                message: "it never rests".to_string(),
                range: 0..1,
            });
        }
        transition.apply_step(spec, &mut current, Step::Deliver(id))?;
        settle_actor(spec, &mut transition, &mut current, to)?;
    }
    if let Some(last) = transition.worlds.last_mut() {
        *last = dedup_messages_in_flight(spec, current);
    }
    Ok(transition)
}

/// Lets an actor continue until it can do nothing more by itself.
fn settle_actor(
    spec: &SearchSpec<'_>,
    transition: &mut Transition,
    world: &mut World,
    actor: ActorId,
) -> Result<(), RuntimeError> {
    let mut acts = 0;
    while let Some(step) = next_immediate_step(spec, world, actor)? {
        acts += 1;
        if acts > ACTS_MAX {
            return Err(RuntimeError {
                message: "it never rests".to_string(),
                range: 0..1,
            });
        }
        transition.apply_step(spec, world, step)?;
    }
    Ok(())
}

impl Transition {
    fn apply_step(
        &mut self,
        spec: &SearchSpec<'_>,
        world: &mut World,
        step: Step,
    ) -> Result<(), RuntimeError> {
        let before = world.actors.clone();
        let outcome = world.apply(spec.rules, step)?;
        let sends = |outcome: &StepOutcome| !outcome.sent.is_empty() && outcome.rule.is_some();
        self.is_click |= outcome.as_ref().is_some_and(|it| {
            let role = &spec.rules.program.roles[spec.rules.cluster.role_of(it.actor)];
            it.rule
                .is_some_and(|rule| role.rules[rule].is_click_action())
        });
        self.has_effect |= outcome.as_ref().is_some_and(sends)
            || before
                .iter()
                .zip(&world.actors)
                .any(|(a, b)| a.registers != b.registers);
        self.worlds.push(world.clone());
        Ok(())
    }

    /// Returns the final world, or `None` if there was no step.
    pub fn into_last_world(self) -> Option<World> {
        self.worlds.into_iter().last()
    }
}

/// Returns the step that an actor takes immediately, if actors act by themselves.
fn next_immediate_step(
    spec: &SearchSpec<'_>,
    world: &World,
    actor: ActorId,
) -> Result<Option<Step>, RuntimeError> {
    let state = &world.actors[usize::from(actor.0)];
    if spec.drive == Drive::Step || !state.alive {
        return Ok(None);
    }
    if can_handle_queued_message(spec, world, actor)? {
        return Ok(Some(Step::Act(actor)));
    }
    let enabled = world.rule_evaluator(spec.rules, actor).enabled_actions()?;
    let first = enabled
        .into_iter()
        .find(|choice| is_immediate_action(spec, actor, choice.rule));
    Ok(first.map(|choice| Step::Do(actor, choice)))
}

/// Keeps only one copy of identical messages in flight if messages may arrive any number of times
/// or never.
fn dedup_messages_in_flight(spec: &SearchSpec<'_>, mut world: World) -> World {
    let find_duplicate = |world: &World| {
        let flying = &world.flying;
        let is_duplicate = |index: &usize| {
            flying[..*index]
                .iter()
                .any(|other| is_same_message(other, &flying[*index]))
        };
        (0..flying.len())
            .find(is_duplicate)
            .map(|index| flying[index].id)
    };
    while let Some(id) =
        find_duplicate(&world).filter(|_| spec.faults.duplicates && spec.faults.losses)
    {
        world
            .apply(spec.rules, Step::MessageFault(Fault::Drop, id))
            .expect("a loss asks for nothing");
    }
    world
}

fn is_same_message(a: &Envelope, b: &Envelope) -> bool {
    (a.from, a.to, &a.message) == (b.from, b.to, &b.message)
}

/// Whether a run can end here: no action has an effect, and no message is in flight or can be
/// handled.
fn is_at_rest(
    spec: &SearchSpec<'_>,
    (world, clicks): (&World, u16),
    transitions: &[Result<Transition, RuntimeError>],
) -> bool {
    let mut actors = spec.rules.cluster.actors();
    let waits = actors.any(|actor| can_handle_queued_message(spec, world, actor) != Ok(false));
    if !world.flying.is_empty() || waits || transitions.iter().any(Result::is_err) {
        return false;
    }
    spec.rules.cluster.actors().all(|actor| {
        enabled_actor_steps(spec, world, actor)
            .into_iter()
            .all(|step| match step {
                Ok(step @ Step::Do(..)) => {
                    apply_and_settle(spec, world, &[step], actor).is_ok_and(|transition| {
                        !transition.has_effect
                            || !is_within_bounds(spec, (world, clicks), &transition)
                    })
                }
                _ => true,
            })
    })
}

/// Returns the labels of the violations in a world, and adds the goals that hold there to `goals`.
pub fn check_claims_in_world(
    spec: &SearchSpec<'_>,
    world: &World,
    goals: &mut BTreeSet<ClaimId>,
) -> BTreeSet<String> {
    let mut violations = BTreeSet::new();
    for (id, claim) in spec.rules.program.claims_with_ids() {
        let holds = match claim.kind {
            ClaimKind::Invariant | ClaimKind::Goal => {
                claims::condition_holds_in_world(spec.rules, &claim.condition, world)
            }
            ClaimKind::Never(_) => claims::step_invariant_holds(spec.rules, claim, world, world),
            _ => continue,
        };
        match (holds, &claim.kind) {
            (Err(_), _) => drop(violations.insert("fault".to_string())),
            (Ok(false), _) if claim.is_invariant() => {
                violations.insert(violation_label(&Violation::Claim(id)));
            }
            (Ok(true), ClaimKind::Goal) => drop(goals.insert(id)),
            _ => {}
        }
    }
    violations
}

/// Returns the labels of the violations within a transition: those of step invariants, and those in
/// intermediate worlds.
pub fn intermediate_violations(
    spec: &SearchSpec<'_>,
    start: &World,
    transition: &Transition,
) -> BTreeSet<String> {
    let mut violations = BTreeSet::new();
    let mut before = start;
    for (index, after) in transition.worlds.iter().enumerate() {
        for (id, never) in spec.rules.program.claims_with_ids() {
            match claims::step_invariant_holds(spec.rules, never, before, after) {
                Ok(keeps) => {
                    violations.extend((!keeps).then(|| violation_label(&Violation::Claim(id))));
                }
                Err(_) => drop(violations.insert("fault".to_string())),
            }
        }
        if index + 1 < transition.worlds.len() {
            violations.extend(check_claims_in_world(spec, after, &mut BTreeSet::new()));
        }
        before = after;
    }
    violations
}

/// Whether messages ever wait in an inbox before they are handled.
pub fn has_queued_messages(spec: &SearchSpec<'_>) -> bool {
    let program = spec.rules.program;
    let waits = spec
        .start
        .actors
        .iter()
        .any(|actor| !actor.inbox.is_empty());
    waits
        || program
            .roles
            .iter()
            .any(|role| role.rules.iter().any(|rule| rule.is_queued()))
}

fn world_key(spec: &SearchSpec<'_>, world: &World) -> WorldKey {
    let actors = world.actors.iter().map(|actor| {
        let inbox = actor
            .inbox
            .iter()
            .map(|it| (it.from, it.message.clone()))
            .collect();
        (actor.alive, actor.registers.clone(), inbox)
    });
    let flying = world
        .flying
        .iter()
        .map(|it| (it.from, it.to, it.message.clone()));
    let mut flying: Vec<_> = flying.collect();
    // The sort is stable, so ordered channels keep their order.
    match spec.rules.program.has_fifo_channels() {
        true => flying.sort_by_key(|(from, to, _)| (*from, *to)),
        false => flying.sort(),
    }
    (actors.collect(), flying)
}

/// Whether the first `possible` claim is violated: its condition holds in some world, but no run
/// without faults leads from there to its goal once the messages in flight are lost. If channels
/// lose nothing, those messages still arrive.
///
/// Returns `None` if there are more than `worlds_max` worlds, or if a runtime error occurs.
pub fn is_possible_claim_violated(spec: &SearchSpec<'_>, worlds_max: usize) -> Option<bool> {
    let (_, possible) = spec
        .rules
        .program
        .claims_of_kind(&ClaimKind::Possible)
        .next()?;
    let holds = |it: &Condition, world: &World| {
        claims::condition_holds_in_world(spec.rules, it, world).ok()
    };
    let goal = |world: &World| holds(&possible.condition, world);
    let faults = Faults {
        crashes: false,
        restarts: spec.faults.restarts,
        duplicates: false,
        losses: false,
        isolates: false,
    };
    let faultless = SearchSpec {
        faults,
        ..spec.clone()
    };
    let mut is_stuck = false;
    let starts = initial_worlds(spec).ok()?;
    for world in search_for_goal(spec, starts, worlds_max, &|_| Some(false))?.1 {
        // If nothing depends on who is alive, no actor is down for longer than a moment.
        if spec.merges_crash_and_restart() && world.actors.iter().any(|actor| !actor.alive) {
            continue;
        }
        if let Some(when) = &possible.when
            && !holds(when, &world)?
        {
            continue;
        }
        let mut quiet = world;
        if !spec.rules.program.loses_nothing {
            quiet
                .flying
                .retain(|it| spec.rules.program.crash == Some(it.message.name));
            quiet
                .actors
                .iter_mut()
                .for_each(|actor| actor.inbox.clear());
        }
        is_stuck |= !search_for_goal(&faultless, vec![quiet], worlds_max, &goal)?.0;
    }
    Some(is_stuck)
}

/// Whether a world that satisfies `is_goal` can be reached. Also returns the worlds seen on the
/// way.
fn search_for_goal(
    spec: &SearchSpec<'_>,
    mut worlds: Vec<World>,
    worlds_max: usize,
    is_goal: &dyn Fn(&World) -> Option<bool>,
) -> Option<(bool, Vec<World>)> {
    let mut seen: BTreeSet<WorldKey> = worlds.iter().map(|start| world_key(spec, start)).collect();
    let mut index = 0;
    while index < worlds.len() {
        if is_goal(&worlds[index])? {
            return Some((true, worlds));
        }
        for transition in next_transitions(spec, &worlds[index].clone()) {
            if let Some(last) = transition.ok()?.into_last_world()
                && seen.insert(world_key(spec, &last))
            {
                worlds.push(last);
            }
        }
        index += 1;
        if worlds.len() > worlds_max {
            return None;
        }
    }
    Some((false, worlds))
}

/// Identifies a step that a fair run must not postpone forever.
type Obligation = String;

/// An edge of the graph: the index of its target, whether it is not a fault, and the obligation
/// that it fulfils.
type Edge = (usize, bool, Option<Obligation>);

/// The graph of all reachable worlds.
#[derive(Default)]
pub struct WorldGraph {
    /// The number of initial worlds. They come first.
    pub n_initial: usize,
    worlds: Vec<World>,
    indices: BTreeMap<WorldKey, usize>,
    edges: Vec<Vec<Edge>>,
}

impl WorldGraph {
    /// Visits every world. Returns `None` if there are more than `worlds_max`, or if a rule causes
    /// an error.
    pub fn build(spec: &SearchSpec<'_>, worlds_max: usize) -> Option<WorldGraph> {
        let mut graph = WorldGraph::default();
        for world in initial_worlds(spec).ok()? {
            let count = graph.worlds.len();
            if *graph
                .indices
                .entry(world_key(spec, &world))
                .or_insert(count)
                == count
            {
                graph.worlds.push(world);
            }
        }
        graph.n_initial = graph.worlds.len();
        while graph.edges.len() < graph.worlds.len() {
            let world = graph.worlds[graph.edges.len()].clone();
            let mut edges = Vec::new();
            for (step, actor, is_fault, obligation) in labelled_steps(spec, &world)? {
                let next = apply_and_settle(spec, &world, &[step], actor)
                    .ok()?
                    .into_last_world()?;
                let count = graph.worlds.len();
                let index = *graph.indices.entry(world_key(spec, &next)).or_insert(count);
                if index == count {
                    graph.worlds.push(next);
                }
                edges.push((index, !is_fault, obligation));
            }
            graph.edges.push(edges);
            if graph.worlds.len() > worlds_max {
                return None;
            }
        }
        Some(graph)
    }

    /// Whether a fair run can stay forever in worlds where the goal is missing, after a world that
    /// triggers the claim. This computes the greatest set of such worlds in which each obligation
    /// can still be fulfilled, or is disabled somewhere (Emerson and Lei, 1986).
    pub fn can_miss_goal_forever(&self, is_missing: &[bool], is_triggered: &[bool]) -> bool {
        let mut stays = is_missing.to_vec();
        let obligations: BTreeSet<&Obligation> = self
            .edges
            .iter()
            .flatten()
            .filter_map(|(_, _, obligation)| obligation.as_ref())
            .collect();
        loop {
            let before = stays.clone();
            for obligation in &obligations {
                let fulfils = |edge: &&Edge| edge.2.as_ref() == Some(obligation);
                let is_done = |index: usize| {
                    let mut edges = self.edges[index].iter().filter(fulfils).peekable();
                    edges.peek().is_none() || edges.any(|(to, ..)| stays[*to])
                };
                let ends = (0..stays.len())
                    .filter(|index| stays[*index] && is_done(*index))
                    .collect();
                stays = self.worlds_that_reach(ends, &stays, false);
            }
            if stays == before {
                break;
            }
        }
        let ends = (0..stays.len()).filter(|index| stays[*index]).collect();
        let leads = self.worlds_that_reach(ends, is_missing, true);
        leads
            .iter()
            .zip(is_triggered)
            .any(|(leads, is_triggered)| *leads && *is_triggered)
    }

    /// Returns for each world whether one of `targets` can be reached from it through `allowed`
    /// worlds.
    fn worlds_that_reach(
        &self,
        targets: Vec<usize>,
        allowed: &[bool],
        with_faults: bool,
    ) -> Vec<bool> {
        let mut leads = vec![false; allowed.len()];
        targets.into_iter().for_each(|end| leads[end] = true);
        loop {
            let mut changed = false;
            for index in (0..allowed.len()).rev().filter(|index| allowed[*index]) {
                let goes = |(to, may_repeat, _): &Edge| leads[*to] && (*may_repeat || with_faults);
                if !leads[index] && self.edges[index].iter().any(goes) {
                    (leads[index], changed) = (true, true);
                }
            }
            if !changed {
                return leads;
            }
        }
    }

    /// Evaluates a condition in each world. Returns `None` if that causes an error.
    pub fn evaluate_in_each_world(
        &self,
        spec: &SearchSpec<'_>,
        condition: &Condition,
    ) -> Option<Vec<bool>> {
        let holds = |world| claims::condition_holds_in_world(spec.rules, condition, world).ok();
        self.worlds.iter().map(holds).collect()
    }

    /// Whether the moves from `loop_start` on form a fair loop.
    pub fn is_fair_loop(&self, spec: &SearchSpec<'_>, moves: &[Move], loop_start: usize) -> bool {
        let number = |world: &World| self.indices.get(&world_key(spec, world)).copied();
        let mut world = spec.start.clone();
        let mut loop_worlds = Vec::new();
        for (move_index, next_move) in moves.iter().enumerate() {
            loop_worlds.extend((move_index >= loop_start).then(|| number(&world)));
            if moves::apply_move(spec.rules, &mut world, next_move, spec.drive).is_err() {
                return false;
            }
        }
        loop_worlds.push(number(&world));
        let Some(all) = loop_worlds.into_iter().collect::<Option<Vec<usize>>>() else {
            return false;
        };
        let waiting = |index: usize| -> usize {
            self.worlds[index]
                .actors
                .iter()
                .map(|actor| actor.inbox.len())
                .sum()
        };
        // A search does not distinguish a message in flight from one that has arrived and waits,
        // and it ignores steps that change nothing.
        let obligations = |index: usize| {
            let changes = move |to: usize| to != index && waiting(to) <= waiting(index);
            let edges = self.edges[index]
                .iter()
                .filter(move |(to, ..)| changes(*to));
            edges.filter_map(|(_, _, obligation)| obligation.as_ref())
        };
        let mut owed: BTreeSet<&Obligation> = obligations(all[0]).collect();
        for pair in all.windows(2) {
            let done = self.edges[pair[0]].iter().filter(|(to, ..)| *to == pair[1]);
            let done: Vec<&Obligation> = done
                .filter_map(|(_, _, obligation)| obligation.as_ref())
                .collect();
            owed.retain(|obligation| {
                !done.contains(obligation) && obligations(pair[1]).any(|it| it == *obligation)
            });
        }
        all.first() == all.last() && owed.is_empty()
    }
}

/// A step that can happen next, its actor, whether it is a fault, and its obligation.
type LabelledStep = (Step, ActorId, bool, Option<Obligation>);

/// Returns the steps that can happen next, or `None` if a rule causes an error.
fn labelled_steps(spec: &SearchSpec<'_>, world: &World) -> Option<Vec<LabelledStep>> {
    let mut all = Vec::new();
    let mut channels = Vec::new();
    for Envelope {
        id,
        from,
        to,
        message,
        ..
    } in &world.flying
    {
        let channel = message.channel(spec.rules.program, *from, *to);
        let is_first = !channels.contains(&channel);
        channels.push(channel);
        let losses = spec.faults.losses;
        // Fairness does not force a message that may be lost to arrive, unless a claim observes it.
        let is_observed =
            spec.rules.program.queried_in_flight_message_mask() >> message.name.0 & 1 == 1;
        let obligation = (!losses || is_observed).then(|| format!("{from:?} {to:?} {message:?}"));
        if is_first || !spec.rules.program.has_fifo_channels() {
            all.push((Step::Deliver(*id), *to, false, obligation.clone()));
        }
        if losses {
            all.push((Step::MessageFault(Fault::Drop, *id), *to, false, obligation));
        }
    }
    for actor in spec.rules.cluster.actors() {
        for step in enabled_actor_steps(spec, world, actor) {
            let step = step.ok()?;
            let (is_fault, obligation) = match step {
                Step::Do(_, choice) => {
                    let role = &spec.rules.program.roles[spec.rules.cluster.role_of(actor)];
                    let is_by_hand = role.rules[choice.rule].is_click_action();
                    (
                        false,
                        (!is_by_hand).then(|| format!("{actor:?} does {}", choice.rule)),
                    )
                }
                Step::Act(_) => (false, Some(format!("{actor:?} handles"))),
                _ => (true, None),
            };
            all.push((step, actor, is_fault, obligation));
        }
    }
    Some(all)
}
