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
pub fn kind(wrong: &Violation) -> String {
    match wrong {
        Violation::Claim(claim) => format!("claim {}", claim.0),
        Violation::Error(_) => "fault".to_string(),
    }
}

/// Visits every world breadth first. Gives up after `worlds_max` worlds.
pub fn explore(question: &Question<'_>, most: usize) -> Explored {
    let mut found = Explored::default();
    let mut seen = BTreeSet::new();
    let Ok(mut level) = beginnings(question) else {
        found.complete = true;
        found.wrong = Some((0, BTreeSet::from(["fault".to_string()])));
        return found;
    };
    level.retain(|start| seen.insert((key(question, start), 0)));
    let judge = |start| judged(question, start, &mut found.goals);
    let mut wrong: BTreeSet<String> = level.iter().flat_map(judge).collect();
    // Pair each world with the number of clicks that led to it, which stays 0 if clicks are
    // unbounded.
    let mut level: Vec<(World, u16)> = level.into_iter().map(|start| (start, 0)).collect();
    let mut depth = 0;
    while !level.is_empty() && wrong.is_empty() {
        depth += 1;
        let mut next = Vec::new();
        for (world, clicks) in &level {
            if seen.len() > most {
                return found;
            }
            let mut ways = ways(question, world);
            ways.retain(|way| {
                way.as_ref()
                    .map_or(true, |way| is_within(question, (world, *clicks), way))
            });
            if is_at_rest(question, (world, *clicks), &ways) {
                found
                    .outcomes
                    .extend(claims::outcome_in(question.rules, world));
            }
            for way in ways {
                let Ok(passed) = way else {
                    wrong.insert("fault".to_string());
                    continue;
                };
                wrong.extend(in_passing(question, world, &passed));
                let counts = passed.is_click && question.within.clicks.is_some();
                let clicks = clicks + u16::from(counts);
                let Some(last) = passed.worlds.last() else {
                    continue;
                };
                if seen.insert((key(question, last), clicks)) {
                    wrong.extend(judged(question, last, &mut found.goals));
                    if seen.len() % SOME == 0 {
                        found.some.push(last.clone());
                    }
                    next.push((last.clone(), clicks));
                }
            }
        }
        found.worlds = seen.len();
        level = next;
    }
    found.complete = true;
    found.wrong = (!wrong.is_empty()).then_some((depth, wrong));
    found
}

/// Whether a transition respects the search bounds: there are not too many clicks, and no channel
/// grows beyond its limit.
fn is_within(question: &Question<'_>, (world, clicks): (&World, u16), way: &Passed) -> bool {
    let may_click = question.within.clicks.is_none_or(|most| clicks < most);
    let Some(most) = question.within.per_channel else {
        return may_click || !way.is_click;
    };
    let held = |world: &World| {
        let mut held: BTreeMap<_, usize> = BTreeMap::new();
        let waits = world.actors.iter().flat_map(|actor| &actor.inbox);
        let waits = waits.filter(|_| !question.rules.program.keeps_order());
        // If messages can be duplicated, identical ones count once.
        let mut seen = Vec::new();
        for it in world.flying.iter().chain(waits) {
            let is_again = question.faults.duplicates && seen.iter().any(|other| same(other, it));
            *held.entry(it.channel(question.rules)).or_default() += usize::from(!is_again);
            seen.push(it.clone());
        }
        held
    };
    let (before, after) = (held(world), way.worlds.last().map(held).unwrap_or_default());
    let is_full = |(channel, count): (&_, &usize)| {
        *count > usize::from(most).max(before.get(channel).copied().unwrap_or(0))
    };
    (may_click || !way.is_click) && !after.iter().any(is_full)
}

/// Returns one initial world for each combination of initial values.
fn beginnings(question: &Question<'_>) -> Result<Vec<World>, RuntimeError> {
    let (rules, start) = (question.rules, &question.start);
    let mut all = vec![start.clone()];
    for actor in rules.cluster.actors() {
        let at = usize::from(actor.0);
        for (register, rule) in start.actors[at].beginnings(rules, actor) {
            let count = start.acting(rules, actor).parameters(rule)?.len();
            for mut world in std::mem::take(&mut all) {
                world.actors[at].settle_on(register);
                for nth in 0..count {
                    let mut world = world.clone();
                    let chosen = start.acting(rules, actor).parameters(rule)?[nth][0].clone();
                    world.actors[at].registers[register] = chosen;
                    all.push(world);
                }
            }
        }
        if !start.actors[at].open.is_empty() {
            for world in &mut all {
                *world = take(question, world, &[], actor)?
                    .last()
                    .unwrap_or(world.clone());
            }
        }
    }
    Ok(all
        .into_iter()
        .map(|world| once_each(question, world))
        .collect())
}

/// Returns all possible next steps, each followed until the actor comes to rest.
pub fn ways(question: &Question<'_>, world: &World) -> Vec<Result<Passed, RuntimeError>> {
    let mut all = Vec::new();
    for (nth, envelope) in world.flying.iter().enumerate() {
        let is_same = |other: &Envelope| same(other, envelope);
        let keeps_order = question.rules.program.keeps_order();
        if !keeps_order && world.flying[..nth].iter().any(is_same) {
            continue;
        }
        let (id, to) = (envelope.id, envelope.to);
        let is_counted = question.rules.program.asked_of_messages() != 0
            || question.within.per_channel.is_some();
        if keeps_order {
            let channel = envelope.channel(question.rules);
            let before = world.flying[..nth].iter();
            let before = before.filter(|it| it.channel(question.rules) == channel);
            let lost = before.map(|it| Step::Message(Fault::Drop, it.id));
            let steps: Vec<Step> = lost.chain([Step::Deliver(id)]).collect();
            if steps.len() == 1 || (question.faults.losses && !is_counted) {
                all.push(take(question, world, &steps, to));
            }
            if question.faults.losses {
                all.push(take(question, world, &[Step::Message(Fault::Drop, id)], to));
            }
            continue;
        }
        all.push(take(question, world, &[Step::Deliver(id)], to));
        // A duplicate behind an identical waiting message would be handled like one that arrives
        // later, so we leave it out.
        let waits = world.actors[usize::from(to.0)].inbox.iter().any(is_same);
        if question.faults.duplicates && !waits {
            all.push(take(
                question,
                world,
                &[Step::Message(Fault::Duplicate, id), Step::Deliver(id)],
                to,
            ));
        }
        if question.faults.losses {
            all.push(take(question, world, &[Step::Message(Fault::Drop, id)], to));
        }
    }
    for actor in question.rules.cluster.actors() {
        for step in of_actor(question, world, actor) {
            all.push(step.and_then(|step| take(question, world, &[step], actor)));
        }
    }
    all
}

/// Returns the actions and faults that are possible for an actor.
fn of_actor(
    question: &Question<'_>,
    world: &World,
    actor: ActorId,
) -> Vec<Result<Step, RuntimeError>> {
    let (rules, state) = (question.rules, &world.actors[usize::from(actor.0)]);
    if !state.alive {
        return Vec::from_iter(
            question
                .faults
                .restarts
                .then_some(Ok(Step::Actor(Fault::Restart, actor))),
        );
    }
    let mut all = Vec::new();
    match can_handle(question, world, actor) {
        Err(fault) => all.push(Err(fault)),
        Ok(can) => all.extend(can.then_some(Ok(Step::Act(actor)))),
    }
    match world.acting(rules, actor).enabled() {
        Err(fault) => all.push(Err(fault)),
        Ok(enabled) => all.extend(
            enabled
                .into_iter()
                .filter(|it| question.drive == Drive::Step || !at_once(question, actor, it.rule))
                .map(|choice| Ok(Step::Do(actor, choice))),
        ),
    }
    if question.faults.crashes && !World::is_outside(rules, actor) {
        all.push(Ok(Step::Actor(Fault::Kill, actor)));
    }
    all
}

/// Whether an actor can handle a waiting message.
fn can_handle(
    question: &Question<'_>,
    world: &World,
    actor: ActorId,
) -> Result<bool, RuntimeError> {
    let acting = world.acting(question.rules, actor);
    for envelope in &world.actors[usize::from(actor.0)].inbox {
        if acting.receive(&envelope.message, envelope.from)?.is_some() {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Whether a rule is an action that needs neither a click nor a timer.
fn at_once(question: &Question<'_>, actor: ActorId, rule: usize) -> bool {
    let role = &question.rules.program.roles[question.rules.cluster.role(actor)];
    matches!(
        role.rules[rule].trigger,
        Trigger::Action {
            by_hand: false,
            after: None,
            ..
        }
    )
}

/// Takes some steps, and then lets the actor continue if actors act by themselves.
pub fn take(
    question: &Question<'_>,
    world: &World,
    steps: &[Step],
    actor: ActorId,
) -> Result<Passed, RuntimeError> {
    let mut passed = Passed {
        worlds: Vec::new(),
        does_something: false,
        is_click: false,
    };
    let mut now = world.clone();
    for step in steps {
        passed.step(question, &mut now, *step)?;
    }
    go_on(question, &mut passed, &mut now, actor)?;
    // When readers deliver some kinds of messages, all others arrive at once, in sending order.
    let is_at_once = |flying: &&Envelope| question.drive.is_at_once(flying.message.name);
    let mut arrived = 0;
    while let Some(next) = now.flying.iter().find(is_at_once) {
        let (id, to) = (next.id, next.to);
        arrived += 1;
        if arrived > ACTS_MAX {
            return Err(RuntimeError {
                message: "it never rests".to_string(),
                range: 0..1,
            });
        }
        passed.step(question, &mut now, Step::Deliver(id))?;
        go_on(question, &mut passed, &mut now, to)?;
    }
    if let Some(last) = passed.worlds.last_mut() {
        *last = once_each(question, now);
    }
    Ok(passed)
}

/// Lets an actor continue until it can do nothing more by itself.
fn go_on(
    question: &Question<'_>,
    passed: &mut Passed,
    now: &mut World,
    actor: ActorId,
) -> Result<(), RuntimeError> {
    let mut acts = 0;
    while let Some(step) = next_at_once(question, now, actor)? {
        acts += 1;
        if acts > ACTS_MAX {
            return Err(RuntimeError {
                message: "it never rests".to_string(),
                range: 0..1,
            });
        }
        passed.step(question, now, step)?;
    }
    Ok(())
}

impl Passed {
    fn step(
        &mut self,
        question: &Question<'_>,
        now: &mut World,
        step: Step,
    ) -> Result<(), RuntimeError> {
        let before = now.actors.clone();
        let happened = now.apply(question.rules, step)?;
        let sends = |happened: &Happened| !happened.sent.is_empty() && happened.rule.is_some();
        self.is_click |= happened.as_ref().is_some_and(|it| {
            let role = &question.rules.program.roles[question.rules.cluster.role(it.actor)];
            it.rule.is_some_and(|rule| role.rules[rule].is_by_hand())
        });
        self.does_something |= happened.as_ref().is_some_and(sends)
            || before
                .iter()
                .zip(&now.actors)
                .any(|(a, b)| a.registers != b.registers);
        self.worlds.push(now.clone());
        Ok(())
    }

    /// Returns the final world, or `None` if there was no step.
    pub fn last(self) -> Option<World> {
        self.worlds.into_iter().last()
    }
}

/// Returns the step that an actor takes immediately, if actors act by themselves.
fn next_at_once(
    question: &Question<'_>,
    world: &World,
    actor: ActorId,
) -> Result<Option<Step>, RuntimeError> {
    let state = &world.actors[usize::from(actor.0)];
    if question.drive == Drive::Step || !state.alive {
        return Ok(None);
    }
    if can_handle(question, world, actor)? {
        return Ok(Some(Step::Act(actor)));
    }
    let enabled = world.acting(question.rules, actor).enabled()?;
    let first = enabled
        .into_iter()
        .find(|choice| at_once(question, actor, choice.rule));
    Ok(first.map(|choice| Step::Do(actor, choice)))
}

/// Keeps only one copy of identical messages in flight if messages may arrive any number of times
/// or never.
fn once_each(question: &Question<'_>, mut world: World) -> World {
    let again = |world: &World| {
        let flying = &world.flying;
        let is_again = |at: &usize| flying[..*at].iter().any(|other| same(other, &flying[*at]));
        (0..flying.len()).find(is_again).map(|at| flying[at].id)
    };
    while let Some(id) =
        again(&world).filter(|_| question.faults.duplicates && question.faults.losses)
    {
        world
            .apply(question.rules, Step::Message(Fault::Drop, id))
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
    question: &Question<'_>,
    (world, clicks): (&World, u16),
    ways: &[Result<Passed, RuntimeError>],
) -> bool {
    let mut actors = question.rules.cluster.actors();
    let waits = actors.any(|actor| can_handle(question, world, actor) != Ok(false));
    if !world.flying.is_empty() || waits || ways.iter().any(Result::is_err) {
        return false;
    }
    question.rules.cluster.actors().all(|actor| {
        of_actor(question, world, actor)
            .into_iter()
            .all(|step| match step {
                Ok(step @ Step::Do(..)) => {
                    take(question, world, &[step], actor).is_ok_and(|passed| {
                        !passed.does_something || !is_within(question, (world, clicks), &passed)
                    })
                }
                _ => true,
            })
    })
}

/// Returns the labels of the violations in a world, and adds the goals that hold there to `goals`.
pub fn judged(
    question: &Question<'_>,
    world: &World,
    goals: &mut BTreeSet<ClaimId>,
) -> BTreeSet<String> {
    let mut wrong = BTreeSet::new();
    for (id, claim) in question.rules.program.numbered_claims() {
        let holds = match claim.kind {
            ClaimKind::Invariant | ClaimKind::Goal => {
                claims::holds_in(question.rules, &claim.condition, world)
            }
            ClaimKind::Never(_) => claims::keeps_in(question.rules, claim, world, world),
            _ => continue,
        };
        match (holds, &claim.kind) {
            (Err(_), _) => drop(wrong.insert("fault".to_string())),
            (Ok(false), _) if claim.is_invariant() => {
                wrong.insert(kind(&Violation::Claim(id)));
            }
            (Ok(true), ClaimKind::Goal) => drop(goals.insert(id)),
            _ => {}
        }
    }
    wrong
}

/// Returns the labels of the violations within a transition: those of step invariants, and those in
/// intermediate worlds.
pub fn in_passing(question: &Question<'_>, from: &World, passed: &Passed) -> BTreeSet<String> {
    let mut wrong = BTreeSet::new();
    let mut before = from;
    for (nth, after) in passed.worlds.iter().enumerate() {
        for (id, never) in question.rules.program.numbered_claims() {
            match claims::keeps_in(question.rules, never, before, after) {
                Ok(keeps) => wrong.extend((!keeps).then(|| kind(&Violation::Claim(id)))),
                Err(_) => drop(wrong.insert("fault".to_string())),
            }
        }
        if nth + 1 < passed.worlds.len() {
            wrong.extend(judged(question, after, &mut BTreeSet::new()));
        }
        before = after;
    }
    wrong
}

/// Whether messages ever wait in an inbox before they are handled.
pub fn queues(question: &Question<'_>) -> bool {
    let program = question.rules.program;
    let waits = question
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

fn key(question: &Question<'_>, world: &World) -> Key {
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
    match question.rules.program.keeps_order() {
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
pub fn is_stuck_somewhere(question: &Question<'_>, most: usize) -> Option<bool> {
    let (_, possible) = question
        .rules
        .program
        .claims_of(&ClaimKind::Possible)
        .next()?;
    let holds = |it: &Condition, world: &World| claims::holds_in(question.rules, it, world).ok();
    let goal = |world: &World| holds(&possible.condition, world);
    let faults = Faults {
        crashes: false,
        restarts: question.faults.restarts,
        duplicates: false,
        losses: false,
        isolates: false,
    };
    let faultless = Question {
        faults,
        ..question.clone()
    };
    let mut is_stuck = false;
    let starts = beginnings(question).ok()?;
    for world in reached(question, starts, most, &|_| Some(false))?.1 {
        // If nothing depends on who is alive, no actor is down for longer than a moment.
        if question.crash_is_restart() && world.actors.iter().any(|actor| !actor.alive) {
            continue;
        }
        if let Some(when) = &possible.when
            && !holds(when, &world)?
        {
            continue;
        }
        let mut quiet = world;
        if !question.rules.program.loses_nothing {
            quiet
                .flying
                .retain(|it| question.rules.program.crash == Some(it.message.name));
            quiet
                .actors
                .iter_mut()
                .for_each(|actor| actor.inbox.clear());
        }
        is_stuck |= !reached(&faultless, vec![quiet], most, &goal)?.0;
    }
    Some(is_stuck)
}

/// Whether a world that satisfies `is_goal` can be reached. Also returns the worlds seen on the
/// way.
fn reached(
    question: &Question<'_>,
    mut all: Vec<World>,
    most: usize,
    is_goal: &dyn Fn(&World) -> Option<bool>,
) -> Option<(bool, Vec<World>)> {
    let mut seen: BTreeSet<Key> = all.iter().map(|start| key(question, start)).collect();
    let mut nth = 0;
    while nth < all.len() {
        if is_goal(&all[nth])? {
            return Some((true, all));
        }
        for way in ways(question, &all[nth].clone()) {
            if let Some(last) = way.ok()?.last()
                && seen.insert(key(question, &last))
            {
                all.push(last);
            }
        }
        nth += 1;
        if all.len() > most {
            return None;
        }
    }
    Some((false, all))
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
    pub fn of(question: &Question<'_>, most: usize) -> Option<Future> {
        let mut future = Future::default();
        for world in beginnings(question).ok()? {
            let count = future.worlds.len();
            if *future.numbers.entry(key(question, &world)).or_insert(count) == count {
                future.worlds.push(world);
            }
        }
        future.beginnings = future.worlds.len();
        while future.ways.len() < future.worlds.len() {
            let world = future.worlds[future.ways.len()].clone();
            let mut ways = Vec::new();
            for (step, actor, is_fault, duty) in steps(question, &world)? {
                let next = take(question, &world, &[step], actor).ok()?.last()?;
                let count = future.worlds.len();
                let number = *future.numbers.entry(key(question, &next)).or_insert(count);
                if number == count {
                    future.worlds.push(next);
                }
                ways.push((number, !is_fault, duty));
            }
            future.ways.push(ways);
            if future.worlds.len() > most {
                return None;
            }
        }
        Some(future)
    }

    /// Whether a fair run can stay forever in worlds where the goal is missing, after a world that
    /// triggers the claim. This computes the greatest set of such worlds in which each obligation
    /// can still be fulfilled, or is disabled somewhere (Emerson and Lei, 1986).
    pub fn may_miss(&self, is_missing: &[bool], is_asked: &[bool]) -> bool {
        let mut stays = is_missing.to_vec();
        let duties: BTreeSet<&Duty> = self
            .ways
            .iter()
            .flatten()
            .filter_map(|(_, _, duty)| duty.as_ref())
            .collect();
        loop {
            let before = stays.clone();
            for duty in &duties {
                let does = |way: &&Way| way.2.as_ref() == Some(duty);
                let is_done = |at: usize| {
                    let mut ways = self.ways[at].iter().filter(does).peekable();
                    ways.peek().is_none() || ways.any(|(to, ..)| stays[*to])
                };
                let ends = (0..stays.len())
                    .filter(|at| stays[*at] && is_done(*at))
                    .collect();
                stays = self.leads_to(ends, &stays, false);
            }
            if stays == before {
                break;
            }
        }
        let ends = (0..stays.len()).filter(|at| stays[*at]).collect();
        let leads = self.leads_to(ends, is_missing, true);
        leads
            .iter()
            .zip(is_asked)
            .any(|(leads, is_asked)| *leads && *is_asked)
    }

    /// Returns for each world whether one of `targets` can be reached from it through `allowed`
    /// worlds.
    fn leads_to(&self, ends: Vec<usize>, among: &[bool], with_faults: bool) -> Vec<bool> {
        let mut leads = vec![false; among.len()];
        ends.into_iter().for_each(|end| leads[end] = true);
        loop {
            let mut is_more = false;
            for at in (0..among.len()).rev().filter(|at| among[*at]) {
                let goes = |(to, may_repeat, _): &Way| leads[*to] && (*may_repeat || with_faults);
                if !leads[at] && self.ways[at].iter().any(goes) {
                    (leads[at], is_more) = (true, true);
                }
            }
            if !is_more {
                return leads;
            }
        }
    }

    /// Evaluates a condition in each world. Returns `None` if that causes an error.
    pub fn holds(&self, question: &Question<'_>, condition: &Condition) -> Option<Vec<bool>> {
        let holds = |world| claims::holds_in(question.rules, condition, world).ok();
        self.worlds.iter().map(holds).collect()
    }

    /// Whether the moves from `loop_start` on form a fair loop.
    pub fn is_loop(&self, question: &Question<'_>, moves: &[Move], from: usize) -> bool {
        let number = |world: &World| self.numbers.get(&key(question, world)).copied();
        let mut world = question.start.clone();
        let mut loop_of = Vec::new();
        for (nth, one) in moves.iter().enumerate() {
            loop_of.extend((nth >= from).then(|| number(&world)));
            if moves::steps(question.rules, &mut world, one, question.drive).is_err() {
                return false;
            }
        }
        loop_of.push(number(&world));
        let Some(all) = loop_of.into_iter().collect::<Option<Vec<usize>>>() else {
            return false;
        };
        let waiting = |at: usize| -> usize {
            self.worlds[at]
                .actors
                .iter()
                .map(|actor| actor.inbox.len())
                .sum()
        };
        // A search does not distinguish a message in flight from one that has arrived and waits, and
        // it ignores steps that change nothing.
        let duties = |at: usize| {
            let changes = move |to: usize| to != at && waiting(to) <= waiting(at);
            let ways = self.ways[at].iter().filter(move |(to, ..)| changes(*to));
            ways.filter_map(|(_, _, duty)| duty.as_ref())
        };
        let mut owed: BTreeSet<&Duty> = duties(all[0]).collect();
        for pair in all.windows(2) {
            let done = self.ways[pair[0]].iter().filter(|(to, ..)| *to == pair[1]);
            let done: Vec<&Duty> = done.filter_map(|(_, _, duty)| duty.as_ref()).collect();
            owed.retain(|duty| !done.contains(duty) && duties(pair[1]).any(|it| it == *duty));
        }
        all.first() == all.last() && owed.is_empty()
    }
}

/// A step that can happen next, its actor, whether it is a fault, and its obligation.
type Labelled = (Step, ActorId, bool, Option<Duty>);

/// Returns the steps that can happen next, or `None` if a rule causes an error.
fn steps(question: &Question<'_>, world: &World) -> Option<Vec<Labelled>> {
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
        let channel = message.channel(question.rules.program, *from, *to);
        let is_first = !channels.contains(&channel);
        channels.push(channel);
        let losses = question.faults.losses;
        // Fairness does not force a message that may be lost to arrive, unless a claim observes it.
        let is_asked = question.rules.program.asked_of_messages() >> message.name.0 & 1 == 1;
        let duty = (!losses || is_asked).then(|| format!("{from:?} {to:?} {message:?}"));
        if is_first || !question.rules.program.keeps_order() {
            all.push((Step::Deliver(*id), *to, false, duty.clone()));
        }
        if losses {
            all.push((Step::Message(Fault::Drop, *id), *to, false, duty));
        }
    }
    for actor in question.rules.cluster.actors() {
        for step in of_actor(question, world, actor) {
            let step = step.ok()?;
            let (is_fault, duty) = match step {
                Step::Do(_, choice) => {
                    let role = &question.rules.program.roles[question.rules.cluster.role(actor)];
                    let is_by_hand = role.rules[choice.rule].is_by_hand();
                    (
                        false,
                        (!is_by_hand).then(|| format!("{actor:?} does {}", choice.rule)),
                    )
                }
                Step::Act(_) => (false, Some(format!("{actor:?} handles"))),
                _ => (true, None),
            };
            all.push((step, actor, is_fault, duty));
        }
    }
    Some(all)
}
