//! A naive explorer that enumerates every reachable world, as an oracle for the checker.
//!
//! It uses no reductions. Actors have identities, messages wait in inboxes in the order of their
//! arrival and get lost one by one, and a crash and a restart are two steps. If channels keep
//! messages in order, the first message of each channel arrives, or a later one if all those before
//! it are lost at the same moment (unless a claim asks what is under way). It only ignores
//! differences that cannot matter: the identifiers of messages, and how many have been sent.

use std::collections::{BTreeMap, BTreeSet};
use synod::checker::finding::Violation;
use synod::checker::question::{Faults, Question};
use synod::protocol::claim::ClaimKind;
use synod::protocol::evaluate::{Message, Registers, RuntimeError};
use synod::protocol::program::{ClaimId, Condition, Trigger};
use synod::protocol::value::ActorId;
use synod::simulation::claims;
use synod::simulation::fault::Fault;
use synod::simulation::moves::{self, Move};
use synod::simulation::settle::{ACTS_MAX, Drive};
use synod::simulation::world::{Envelope, Happened, Step, World};

/// The result of an exploration.
#[derive(Debug, Default)]
pub struct Explored {
    /// The number of different worlds that were seen.
    pub worlds: usize,
    /// Whether all worlds were seen, or all up to the first level with a violation.
    pub complete: bool,
    /// The violations with the fewest steps: the number of steps, and the kinds of violations.
    pub wrong: Option<(usize, BTreeSet<String>)>,
    /// The goals that hold in some world.
    pub goals: BTreeSet<ClaimId>,
    /// The outcomes of the runs that end.
    pub outcomes: BTreeSet<String>,
    /// A sample of the worlds.
    pub some: Vec<World>,
}

/// One in this many worlds goes into the sample.
const SOME: usize = 5;

/// The identity of a world: each actor's liveness, registers and inbox, and the messages in flight.
type Key = (
    Vec<(bool, Registers, Vec<(ActorId, Message)>)>,
    Vec<(ActorId, ActorId, Message)>,
);

/// A step together with the automatic steps that follow it at the same moment.
pub struct Passed {
    /// The world after each step.
    worlds: Vec<World>,
    /// Whether any step changes a register or sends a message.
    does_something: bool,
    /// Whether any step runs an action `by hand`.
    is_click: bool,
}

/// Returns a label by which violations can be compared. All runtime errors get the same one.
pub fn kind(violation: &Violation) -> String {
    match violation {
        Violation::Claim(claim) => format!("claim {}", claim.0),
        Violation::Error(_) => "fault".to_string(),
    }
}

/// Visits every world breadth first. Gives up after `worlds_max` worlds.
pub fn explore(spec: &Question<'_>, worlds_max: usize) -> Explored {
    let mut exploration = Explored::default();
    let mut seen = BTreeSet::new();
    let Ok(mut level) = beginnings(spec) else {
        exploration.complete = true;
        exploration.wrong = Some((0, BTreeSet::from(["fault".to_string()])));
        return exploration;
    };
    level.retain(|start| seen.insert((key(spec, start), 0)));
    let judge = |start| judged(spec, start, &mut exploration.goals);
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
            let mut ways = ways(spec, world);
            ways.retain(|successor| {
                successor.as_ref().map_or(true, |successor| {
                    is_within(spec, (world, *clicks), successor)
                })
            });
            if is_at_rest(spec, (world, *clicks), &ways) {
                exploration
                    .outcomes
                    .extend(claims::outcome_in(spec.rules, world));
            }
            for successor in ways {
                let Ok(transition) = successor else {
                    violations.insert("fault".to_string());
                    continue;
                };
                violations.extend(in_passing(spec, world, &transition));
                let counts = transition.is_click && spec.within.clicks.is_some();
                let clicks = clicks + u16::from(counts);
                let Some(last) = transition.worlds.last() else {
                    continue;
                };
                if seen.insert((key(spec, last), clicks)) {
                    violations.extend(judged(spec, last, &mut exploration.goals));
                    if seen.len() % SOME == 0 {
                        exploration.some.push(last.clone());
                    }
                    next.push((last.clone(), clicks));
                }
            }
        }
        exploration.worlds = seen.len();
        level = next;
    }
    exploration.complete = true;
    exploration.wrong = (!violations.is_empty()).then_some((depth, violations));
    exploration
}

/// Whether a transition respects the search bounds: there are not too many clicks, and no channel
/// grows beyond its limit.
fn is_within(spec: &Question<'_>, (world, clicks): (&World, u16), transition: &Passed) -> bool {
    let may_click = spec.within.clicks.is_none_or(|limit| clicks < limit);
    let Some(limit) = spec.within.per_channel else {
        return may_click || !transition.is_click;
    };
    let channel_sizes = |world: &World| {
        let mut channel_sizes: BTreeMap<_, usize> = BTreeMap::new();
        let queued = world.actors.iter().flat_map(|actor| &actor.inbox);
        let queued = queued.filter(|_| !spec.rules.program.keeps_order());
        // If messages can be duplicated, identical ones count once.
        let mut seen = Vec::new();
        for it in world.flying.iter().chain(queued) {
            let is_duplicate = spec.faults.duplicates && seen.iter().any(|other| same(other, it));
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
fn beginnings(spec: &Question<'_>) -> Result<Vec<World>, RuntimeError> {
    let (rules, start) = (spec.rules, &spec.start);
    let mut all = vec![start.clone()];
    for actor in rules.cluster.actors() {
        let actor_index = usize::from(actor.0);
        for (register, rule) in start.actors[actor_index].beginnings(rules, actor) {
            let count = start.acting(rules, actor).parameters(rule)?.len();
            for mut world in std::mem::take(&mut all) {
                world.actors[actor_index].settle_on(register);
                for option in 0..count {
                    let mut world = world.clone();
                    let chosen = start.acting(rules, actor).parameters(rule)?[option][0].clone();
                    world.actors[actor_index].registers[register] = chosen;
                    all.push(world);
                }
            }
        }
        if !start.actors[actor_index].open.is_empty() {
            for world in &mut all {
                *world = take(spec, world, &[], actor)?
                    .last()
                    .unwrap_or(world.clone());
            }
        }
    }
    Ok(all
        .into_iter()
        .map(|world| once_each(spec, world))
        .collect())
}

/// Returns all possible next steps, each followed until the actor comes to rest.
pub fn ways(spec: &Question<'_>, world: &World) -> Vec<Result<Passed, RuntimeError>> {
    let mut all = Vec::new();
    for (index, envelope) in world.flying.iter().enumerate() {
        let is_same = |other: &Envelope| same(other, envelope);
        let keeps_order = spec.rules.program.keeps_order();
        if !keeps_order && world.flying[..index].iter().any(is_same) {
            continue;
        }
        let (id, to) = (envelope.id, envelope.to);
        let is_counted =
            spec.rules.program.asked_of_messages() != 0 || spec.within.per_channel.is_some();
        if keeps_order {
            let channel = envelope.channel(spec.rules);
            let before = world.flying[..index].iter();
            let before = before.filter(|it| it.channel(spec.rules) == channel);
            let lost = before.map(|it| Step::Message(Fault::Drop, it.id));
            let steps: Vec<Step> = lost.chain([Step::Deliver(id)]).collect();
            if steps.len() == 1 || (spec.faults.losses && !is_counted) {
                all.push(take(spec, world, &steps, to));
            }
            if spec.faults.losses {
                all.push(take(spec, world, &[Step::Message(Fault::Drop, id)], to));
            }
            continue;
        }
        all.push(take(spec, world, &[Step::Deliver(id)], to));
        // A duplicate behind an identical waiting message would be handled like one that arrives
        // later, so we leave it out.
        let is_queued = world.actors[usize::from(to.0)].inbox.iter().any(is_same);
        if spec.faults.duplicates && !is_queued {
            all.push(take(
                spec,
                world,
                &[Step::Message(Fault::Duplicate, id), Step::Deliver(id)],
                to,
            ));
        }
        if spec.faults.losses {
            all.push(take(spec, world, &[Step::Message(Fault::Drop, id)], to));
        }
    }
    for actor in spec.rules.cluster.actors() {
        for step in of_actor(spec, world, actor) {
            all.push(step.and_then(|step| take(spec, world, &[step], actor)));
        }
    }
    all
}

/// Returns the actions and faults that are possible for an actor.
fn of_actor(spec: &Question<'_>, world: &World, actor: ActorId) -> Vec<Result<Step, RuntimeError>> {
    let (rules, state) = (spec.rules, &world.actors[usize::from(actor.0)]);
    if !state.alive {
        return Vec::from_iter(
            spec.faults
                .restarts
                .then_some(Ok(Step::Actor(Fault::Restart, actor))),
        );
    }
    let mut all = Vec::new();
    match can_handle(spec, world, actor) {
        Err(error) => all.push(Err(error)),
        Ok(can) => all.extend(can.then_some(Ok(Step::Act(actor)))),
    }
    match world.acting(rules, actor).enabled() {
        Err(error) => all.push(Err(error)),
        Ok(enabled) => all.extend(
            enabled
                .into_iter()
                .filter(|it| spec.drive == Drive::Step || !at_once(spec, actor, it.rule))
                .map(|choice| Ok(Step::Do(actor, choice))),
        ),
    }
    if spec.faults.crashes && !World::is_outside(rules, actor) {
        all.push(Ok(Step::Actor(Fault::Kill, actor)));
    }
    all
}

/// Whether an actor can handle a waiting message.
fn can_handle(spec: &Question<'_>, world: &World, actor: ActorId) -> Result<bool, RuntimeError> {
    let acting = world.acting(spec.rules, actor);
    for envelope in &world.actors[usize::from(actor.0)].inbox {
        if acting.receive(&envelope.message, envelope.from)?.is_some() {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Whether a rule is an action that needs neither a click nor a timer.
fn at_once(spec: &Question<'_>, actor: ActorId, rule_index: usize) -> bool {
    let role = &spec.rules.program.roles[spec.rules.cluster.role(actor)];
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
pub fn take(
    spec: &Question<'_>,
    world: &World,
    steps: &[Step],
    actor: ActorId,
) -> Result<Passed, RuntimeError> {
    let mut transition = Passed {
        worlds: Vec::new(),
        does_something: false,
        is_click: false,
    };
    let mut current = world.clone();
    for step in steps {
        transition.step(spec, &mut current, *step)?;
    }
    go_on(spec, &mut transition, &mut current, actor)?;
    // When readers deliver some kinds of messages, all others arrive at once, in sending order.
    let is_at_once = |flying: &&Envelope| spec.drive.is_at_once(flying.message.name);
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
        transition.step(spec, &mut current, Step::Deliver(id))?;
        go_on(spec, &mut transition, &mut current, to)?;
    }
    if let Some(last) = transition.worlds.last_mut() {
        *last = once_each(spec, current);
    }
    Ok(transition)
}

/// Lets an actor continue until it can do nothing more by itself.
fn go_on(
    spec: &Question<'_>,
    transition: &mut Passed,
    world: &mut World,
    actor: ActorId,
) -> Result<(), RuntimeError> {
    let mut acts = 0;
    while let Some(step) = next_at_once(spec, world, actor)? {
        acts += 1;
        if acts > ACTS_MAX {
            return Err(RuntimeError {
                message: "it never rests".to_string(),
                range: 0..1,
            });
        }
        transition.step(spec, world, step)?;
    }
    Ok(())
}

impl Passed {
    fn step(
        &mut self,
        spec: &Question<'_>,
        world: &mut World,
        step: Step,
    ) -> Result<(), RuntimeError> {
        let before = world.actors.clone();
        let outcome = world.apply(spec.rules, step)?;
        let sends = |outcome: &Happened| !outcome.sent.is_empty() && outcome.rule.is_some();
        self.is_click |= outcome.as_ref().is_some_and(|it| {
            let role = &spec.rules.program.roles[spec.rules.cluster.role(it.actor)];
            it.rule.is_some_and(|rule| role.rules[rule].is_by_hand())
        });
        self.does_something |= outcome.as_ref().is_some_and(sends)
            || before
                .iter()
                .zip(&world.actors)
                .any(|(a, b)| a.registers != b.registers);
        self.worlds.push(world.clone());
        Ok(())
    }

    /// Returns the final world, or `None` if there was no step.
    pub fn last(self) -> Option<World> {
        self.worlds.into_iter().last()
    }
}

/// Returns the step that an actor takes immediately, if actors act by themselves.
fn next_at_once(
    spec: &Question<'_>,
    world: &World,
    actor: ActorId,
) -> Result<Option<Step>, RuntimeError> {
    let state = &world.actors[usize::from(actor.0)];
    if spec.drive == Drive::Step || !state.alive {
        return Ok(None);
    }
    if can_handle(spec, world, actor)? {
        return Ok(Some(Step::Act(actor)));
    }
    let enabled = world.acting(spec.rules, actor).enabled()?;
    let first = enabled
        .into_iter()
        .find(|choice| at_once(spec, actor, choice.rule));
    Ok(first.map(|choice| Step::Do(actor, choice)))
}

/// Keeps only one copy of identical messages in flight if messages may arrive any number of times
/// or never.
fn once_each(spec: &Question<'_>, mut world: World) -> World {
    let find_duplicate = |world: &World| {
        let flying = &world.flying;
        let is_duplicate = |index: &usize| {
            flying[..*index]
                .iter()
                .any(|other| same(other, &flying[*index]))
        };
        (0..flying.len())
            .find(is_duplicate)
            .map(|index| flying[index].id)
    };
    while let Some(id) =
        find_duplicate(&world).filter(|_| spec.faults.duplicates && spec.faults.losses)
    {
        world
            .apply(spec.rules, Step::Message(Fault::Drop, id))
            .expect("a loss asks for nothing");
    }
    world
}

fn same(a: &Envelope, b: &Envelope) -> bool {
    (a.from, a.to, &a.message) == (b.from, b.to, &b.message)
}

/// Whether a run can end here: no action has an effect, and no message is in flight or can be
/// handled.
fn is_at_rest(
    spec: &Question<'_>,
    (world, clicks): (&World, u16),
    transitions: &[Result<Passed, RuntimeError>],
) -> bool {
    let mut actors = spec.rules.cluster.actors();
    let waits = actors.any(|actor| can_handle(spec, world, actor) != Ok(false));
    if !world.flying.is_empty() || waits || transitions.iter().any(Result::is_err) {
        return false;
    }
    spec.rules.cluster.actors().all(|actor| {
        of_actor(spec, world, actor)
            .into_iter()
            .all(|step| match step {
                Ok(step @ Step::Do(..)) => {
                    take(spec, world, &[step], actor).is_ok_and(|transition| {
                        !transition.does_something || !is_within(spec, (world, clicks), &transition)
                    })
                }
                _ => true,
            })
    })
}

/// Returns the labels of the violations in a world, and adds the goals that hold there to `goals`.
pub fn judged(
    spec: &Question<'_>,
    world: &World,
    goals: &mut BTreeSet<ClaimId>,
) -> BTreeSet<String> {
    let mut violations = BTreeSet::new();
    for (id, claim) in spec.rules.program.numbered_claims() {
        let holds = match claim.kind {
            ClaimKind::Invariant | ClaimKind::Goal => {
                claims::holds_in(spec.rules, &claim.condition, world)
            }
            ClaimKind::Never(_) => claims::keeps_in(spec.rules, claim, world, world),
            _ => continue,
        };
        match (holds, &claim.kind) {
            (Err(_), _) => drop(violations.insert("fault".to_string())),
            (Ok(false), _) if claim.is_invariant() => {
                violations.insert(kind(&Violation::Claim(id)));
            }
            (Ok(true), ClaimKind::Goal) => drop(goals.insert(id)),
            _ => {}
        }
    }
    violations
}

/// Returns the labels of the violations within a transition: those of step invariants, and those in
/// intermediate worlds.
pub fn in_passing(spec: &Question<'_>, start: &World, transition: &Passed) -> BTreeSet<String> {
    let mut violations = BTreeSet::new();
    let mut before = start;
    for (index, after) in transition.worlds.iter().enumerate() {
        for (id, never) in spec.rules.program.numbered_claims() {
            match claims::keeps_in(spec.rules, never, before, after) {
                Ok(keeps) => violations.extend((!keeps).then(|| kind(&Violation::Claim(id)))),
                Err(_) => drop(violations.insert("fault".to_string())),
            }
        }
        if index + 1 < transition.worlds.len() {
            violations.extend(judged(spec, after, &mut BTreeSet::new()));
        }
        before = after;
    }
    violations
}

/// Whether messages ever wait in an inbox before they are handled.
pub fn queues(spec: &Question<'_>) -> bool {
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

fn key(spec: &Question<'_>, world: &World) -> Key {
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
    match spec.rules.program.keeps_order() {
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
pub fn is_stuck_somewhere(spec: &Question<'_>, worlds_max: usize) -> Option<bool> {
    let (_, possible) = spec.rules.program.claims_of(&ClaimKind::Possible).next()?;
    let holds = |it: &Condition, world: &World| claims::holds_in(spec.rules, it, world).ok();
    let goal = |world: &World| holds(&possible.condition, world);
    let faults = Faults {
        crashes: false,
        restarts: spec.faults.restarts,
        duplicates: false,
        losses: false,
        isolates: false,
    };
    let faultless = Question {
        faults,
        ..spec.clone()
    };
    let mut is_stuck = false;
    let starts = beginnings(spec).ok()?;
    for world in reached(spec, starts, worlds_max, &|_| Some(false))?.1 {
        // If nothing depends on who is alive, no actor is down for longer than a moment.
        if spec.crash_is_restart() && world.actors.iter().any(|actor| !actor.alive) {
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
        is_stuck |= !reached(&faultless, vec![quiet], worlds_max, &goal)?.0;
    }
    Some(is_stuck)
}

/// Whether a world that satisfies `is_goal` can be reached. Also returns the worlds seen on the
/// way.
fn reached(
    spec: &Question<'_>,
    mut worlds: Vec<World>,
    worlds_max: usize,
    is_goal: &dyn Fn(&World) -> Option<bool>,
) -> Option<(bool, Vec<World>)> {
    let mut seen: BTreeSet<Key> = worlds.iter().map(|start| key(spec, start)).collect();
    let mut index = 0;
    while index < worlds.len() {
        if is_goal(&worlds[index])? {
            return Some((true, worlds));
        }
        for transition in ways(spec, &worlds[index].clone()) {
            if let Some(last) = transition.ok()?.last()
                && seen.insert(key(spec, &last))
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
type Duty = String;

/// An edge of the graph: the index of its target, whether it is not a fault, and the obligation
/// that it fulfils.
type Way = (usize, bool, Option<Duty>);

/// The graph of all reachable worlds.
#[derive(Default)]
pub struct Future {
    /// The number of initial worlds. They come first.
    pub beginnings: usize,
    worlds: Vec<World>,
    numbers: BTreeMap<Key, usize>,
    ways: Vec<Vec<Way>>,
}

impl Future {
    /// Visits every world. Returns `None` if there are more than `worlds_max`, or if a rule causes
    /// an error.
    pub fn of(spec: &Question<'_>, worlds_max: usize) -> Option<Future> {
        let mut graph = Future::default();
        for world in beginnings(spec).ok()? {
            let count = graph.worlds.len();
            if *graph.numbers.entry(key(spec, &world)).or_insert(count) == count {
                graph.worlds.push(world);
            }
        }
        graph.beginnings = graph.worlds.len();
        while graph.ways.len() < graph.worlds.len() {
            let world = graph.worlds[graph.ways.len()].clone();
            let mut edges = Vec::new();
            for (step, actor, is_fault, obligation) in steps(spec, &world)? {
                let next = take(spec, &world, &[step], actor).ok()?.last()?;
                let count = graph.worlds.len();
                let index = *graph.numbers.entry(key(spec, &next)).or_insert(count);
                if index == count {
                    graph.worlds.push(next);
                }
                edges.push((index, !is_fault, obligation));
            }
            graph.ways.push(edges);
            if graph.worlds.len() > worlds_max {
                return None;
            }
        }
        Some(graph)
    }

    /// Whether a fair run can stay forever in worlds where the goal is missing, after a world that
    /// triggers the claim. This computes the greatest set of such worlds in which each obligation
    /// can still be fulfilled, or is disabled somewhere (Emerson and Lei, 1986).
    pub fn may_miss(&self, is_missing: &[bool], is_triggered: &[bool]) -> bool {
        let mut stays = is_missing.to_vec();
        let obligations: BTreeSet<&Duty> = self
            .ways
            .iter()
            .flatten()
            .filter_map(|(_, _, obligation)| obligation.as_ref())
            .collect();
        loop {
            let before = stays.clone();
            for obligation in &obligations {
                let fulfils = |edge: &&Way| edge.2.as_ref() == Some(obligation);
                let is_done = |index: usize| {
                    let mut edges = self.ways[index].iter().filter(fulfils).peekable();
                    edges.peek().is_none() || edges.any(|(to, ..)| stays[*to])
                };
                let ends = (0..stays.len())
                    .filter(|index| stays[*index] && is_done(*index))
                    .collect();
                stays = self.leads_to(ends, &stays, false);
            }
            if stays == before {
                break;
            }
        }
        let ends = (0..stays.len()).filter(|index| stays[*index]).collect();
        let leads = self.leads_to(ends, is_missing, true);
        leads
            .iter()
            .zip(is_triggered)
            .any(|(leads, is_triggered)| *leads && *is_triggered)
    }

    /// Returns for each world whether one of `targets` can be reached from it through `allowed`
    /// worlds.
    fn leads_to(&self, targets: Vec<usize>, allowed: &[bool], with_faults: bool) -> Vec<bool> {
        let mut leads = vec![false; allowed.len()];
        targets.into_iter().for_each(|end| leads[end] = true);
        loop {
            let mut changed = false;
            for index in (0..allowed.len()).rev().filter(|index| allowed[*index]) {
                let goes = |(to, may_repeat, _): &Way| leads[*to] && (*may_repeat || with_faults);
                if !leads[index] && self.ways[index].iter().any(goes) {
                    (leads[index], changed) = (true, true);
                }
            }
            if !changed {
                return leads;
            }
        }
    }

    /// Evaluates a condition in each world. Returns `None` if that causes an error.
    pub fn holds(&self, spec: &Question<'_>, condition: &Condition) -> Option<Vec<bool>> {
        let holds = |world| claims::holds_in(spec.rules, condition, world).ok();
        self.worlds.iter().map(holds).collect()
    }

    /// Whether the moves from `loop_start` on form a fair loop.
    pub fn is_loop(&self, spec: &Question<'_>, moves: &[Move], loop_start: usize) -> bool {
        let number = |world: &World| self.numbers.get(&key(spec, world)).copied();
        let mut world = spec.start.clone();
        let mut loop_worlds = Vec::new();
        for (move_index, next_move) in moves.iter().enumerate() {
            loop_worlds.extend((move_index >= loop_start).then(|| number(&world)));
            if moves::steps(spec.rules, &mut world, next_move, spec.drive).is_err() {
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
        // A search does not distinguish a message in flight from one that has arrived and waits, and
        // it ignores steps that change nothing.
        let obligations = |index: usize| {
            let changes = move |to: usize| to != index && waiting(to) <= waiting(index);
            let edges = self.ways[index].iter().filter(move |(to, ..)| changes(*to));
            edges.filter_map(|(_, _, obligation)| obligation.as_ref())
        };
        let mut owed: BTreeSet<&Duty> = obligations(all[0]).collect();
        for pair in all.windows(2) {
            let done = self.ways[pair[0]].iter().filter(|(to, ..)| *to == pair[1]);
            let done: Vec<&Duty> = done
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
type Labelled = (Step, ActorId, bool, Option<Duty>);

/// Returns the steps that can happen next, or `None` if a rule causes an error.
fn steps(spec: &Question<'_>, world: &World) -> Option<Vec<Labelled>> {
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
        let is_observed = spec.rules.program.asked_of_messages() >> message.name.0 & 1 == 1;
        let obligation = (!losses || is_observed).then(|| format!("{from:?} {to:?} {message:?}"));
        if is_first || !spec.rules.program.keeps_order() {
            all.push((Step::Deliver(*id), *to, false, obligation.clone()));
        }
        if losses {
            all.push((Step::Message(Fault::Drop, *id), *to, false, obligation));
        }
    }
    for actor in spec.rules.cluster.actors() {
        for step in of_actor(spec, world, actor) {
            let step = step.ok()?;
            let (is_fault, obligation) = match step {
                Step::Do(_, choice) => {
                    let role = &spec.rules.program.roles[spec.rules.cluster.role(actor)];
                    let is_by_hand = role.rules[choice.rule].is_by_hand();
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
