//! Finds a run in which each sentence of a story comes true.
//!
//! Of all runs that continue from the end of the previous beat, this module finds the *calmest*
//! one, which has the fewest exceptions to three rules: messages arrive in the order in which they
//! were sent; no actor acts while a message is in flight; no wait times out. (Counting exceptions
//! to a default order is known as delay-bounded scheduling: Emmi, Qadeer and Rakamarić, 2011.) Ties
//! are broken by position, so the same story always gives the same run.

use crate::clicks::{self, WrittenAct};
use crate::mistakes::{self, Failure, Waited};
use crate::read::{self, Meaning};
use crate::{Beat, Beats, Intervention, Until, WrittenBeat, WrittenMessage};
use diagnostic::reader::{Read, Reader};
use protocol::evaluate::{Computed, Message, RuntimeError};
use protocol::program::{ClaimId, Trigger};
use protocol::value::{ActorId, Value};
use simulation::claims::holds_in;
use simulation::forever;
use simulation::settle::{ACTS_MAX, Drive};
use simulation::timeline::{self, Act, Event, Stage, Timeline, hash_of};
use simulation::told::{Pace, is_doomed, will_arrive};
use simulation::world::{Envelope, Happened, Next, Rules, Step, World, is_queued};
use std::collections::{BTreeMap, BTreeSet, HashSet};

/// The maximum number of states that the search for one condition may visit.
const STATES_MAX: usize = 30_000;
/// The same limit for a draft of the recorder. A beat that somebody played by hand needs few.
const DRAFT_STATES_MAX: usize = 100;
/// The maximum number of exceptions to the rules of a calm run.
const COST_MAX: usize = 40;
/// The cost of delivering a message that is held back. It is high, so that this is a last resort.
const HELD_COST: usize = 10;
/// How many earlier conditions are tried as the cause when one cannot be reached.
const EARLIER_MAX: usize = 4;

/// An `eventually` claim that a story refutes, and the steps before the loop. If the run simply
/// stops, these are all its steps.
pub type Missing = (ClaimId, Vec<Step>);

/// Finds the run of a story. Returns its beats and the `eventually` claim that it refutes, if any,
/// or `None` after reporting errors to `reader`.
///
/// Unless `run_continues` after the story, the last beat also delivers the remaining messages.
pub fn solve(
    story: &[WrittenBeat],
    config: Stage<'_>,
    run_continues: bool,
    reader: &Reader,
) -> Option<(Beats, Option<Missing>)> {
    let parsed_beats = read::read(story, config.rules, reader)?;
    let mut solver = Solver::new(config);

    let mut beats = Vec::new();
    for (beat_number, (raw, parsed)) in (1..).zip(story.iter().zip(parsed_beats)) {
        let parsed = parsed?;
        let before = solver.steps.len();
        let is_last = beat_number == story.len() && !run_continues;
        let played = solver.beat(beat_number, raw, &parsed, is_last, reader);
        played.ok()?;

        // Keep explicit deliveries as conditions too: if a line of the protocol is left out, the
        // message may no longer exist.
        let deliveries = parsed
            .does
            .into_iter()
            .filter_map(|intervention| match intervention {
                Intervention::Gets(who, message, from) => Some(Until::Gets(who, message, from)),
                Intervention::Click(_) => None,
            });
        let beat = Beat {
            say: Some(raw.say.clone()),
            html: String::new(),
            text: without_markup(&raw.say.value),
            look: parsed.look,
            until: deliveries.chain(parsed.until).collect(),
            pace: solver.pace.take(),
        };
        beats.push((beat, solver.steps[before..].to_vec()));
    }
    Some((beats, solver.missing))
}

/// Something that an actor did in the current beat.
#[derive(Clone, Debug, PartialEq, Eq)]
struct ActorStep {
    who: ActorId,
    /// The message that it handled, and its sender.
    got: Option<(Message, ActorId)>,
    /// The rule that ran.
    rule: Option<usize>,
    /// Its parameter, if it has one.
    chosen: Option<Value>,
}

/// Returns whether all messages that can arrive have arrived.
fn has_arrived(rules: Rules<'_>, world: &World) -> bool {
    let mut flying = world.flying.iter();
    !flying.any(|flying| will_arrive(rules, world, flying))
}

/// Plays the beats of a story in order.
#[derive(Clone)]
pub(super) struct Solver<'a> {
    stage: Stage<'a>,
    rules: Rules<'a>,
    drive: Drive,
    opening: &'a World,
    pub(super) world: World,
    /// All steps so far.
    pub(super) steps: Vec<Step>,
    /// The messages handled and rules run in the current beat.
    done: Vec<ActorStep>,
    pub(super) missing: Option<Missing>,
    /// The conditions that have been waited for so far.
    waited: Vec<Waited>,
    /// The timing of this beat's last steps, if it runs for a fixed duration.
    pace: Option<Pace>,
    /// The timeline at the end of the last beat with a duration, so that the next one can resume
    /// it.
    running: Option<Timeline>,
    /// Whether this only tries a draft of the recorder. Searches then give up early, and failures
    /// are not traced to earlier beats.
    pub(super) is_draft: bool,
    /// The number of steps played so far, including those in searches. The recorder budgets by it.
    pub(super) played: usize,
}

/// A state that a search has reached. Node 0 is the root, which has no step.
struct Node {
    world: World,
    step: Option<Step>,
    did: Option<ActorStep>,
    before: usize,
}

impl<'a> Solver<'a> {
    /// Creates a solver in the opening state of a run.
    pub(super) fn new(config: Stage<'a>) -> Solver<'a> {
        Solver {
            stage: config,
            rules: config.rules,
            drive: config.drive,
            opening: config.opening,
            world: config.opening.clone(),
            steps: Vec::new(),
            done: Vec::new(),
            missing: None,
            waited: Vec::new(),
            pace: None,
            running: None,
            is_draft: false,
            played: 0,
        }
    }

    /// Plays one beat. `beat_number` is 1-based, and only used in messages.
    pub(super) fn beat(
        &mut self,
        beat_number: usize,
        raw: &WrittenBeat,
        Meaning { does, until, .. }: &Meaning,
        is_last: bool,
        reader: &Reader,
    ) -> Read<()> {
        let rules = self.rules;
        let span = &raw.say.place;
        let report =
            |error: RuntimeError| reader.report(mistakes::fault(rules.program, &error, span));

        self.done.clear();
        self.pace = None;
        self.settle().map_err(report)?;

        // If actors act by themselves, clicks can be placed at times within the beat's duration.
        let is_click = |intervention: &Intervention| matches!(intervention, Intervention::Click(_));
        let clicks_are_timed = self.drive == Drive::Auto && does.iter().all(is_click);
        let ineffective = match until[..] {
            [Until::Time(ms)] if clicks_are_timed => self.go_on(does, ms),
            _ => self.do_all(does),
        };
        if let Some(ineffective) = ineffective.map_err(report)? {
            let (intervention, raw) = (&does[ineffective], &raw.does[ineffective]);
            let diagnostic =
                mistakes::does_nothing(rules, &self.world, intervention, beat_number, raw);
            return Err(reader.report(diagnostic));
        }
        // A pace means that the duration, which is the only condition, has just been played.
        let until = if self.pace.is_some() { &[] } else { &until[..] };

        for (until, raw) in until.iter().zip(&raw.until) {
            let before = self.world.clone();
            if let Err(failure) = self.wait_for(until) {
                let diagnostic = match self.too_early(&failure, until) {
                    Some(earlier) => mistakes::comes_too_late(beat_number, raw, earlier),
                    None => failure.explain(rules, &self.world, beat_number, raw),
                };
                return Err(reader.report(diagnostic));
            }

            if !self.is_draft {
                self.waited.push(Waited {
                    nth: beat_number,
                    written: raw.clone(),
                    until: until.clone(),
                    before,
                });
            }
        }

        // A beat with a duration ends on time, and leaves its messages in flight.
        if self.pace.is_none() {
            if is_last && self.missing.is_none() {
                let arrived = self.let_arrive();
                arrived.map_err(|failure| {
                    reader.report(failure.explain(rules, &self.world, beat_number, &raw.say))
                })?;
            }
            self.lose_doomed().map_err(report)?;
        }

        // Later steps of this beat may have undone an earlier condition.
        for (until, raw) in until.iter().zip(&raw.until) {
            if let Until::Holds(claim, expected) = until
                && holds_in(rules, &claim.condition, &self.world) != Ok(*expected)
            {
                return Err(reader.report(mistakes::holds_no_longer(beat_number, raw, *expected)));
            }
        }
        Ok(())
    }

    /// Applies the interventions in order. Stops at the first that has no effect, and returns its
    /// index.
    fn do_all(&mut self, interventions: &[Intervention]) -> Computed<Option<usize>> {
        for (index, intervention) in interventions.iter().enumerate() {
            if !self.does(intervention)? {
                return Ok(Some(index));
            }
        }
        Ok(None)
    }

    /// Applies an intervention, and returns whether it had an effect.
    fn does(&mut self, intervention: &Intervention) -> Computed<bool> {
        let step = match intervention {
            Intervention::Gets(who, message, from) => {
                let mut changed = true;
                for to in who {
                    changed &= self.receives(*to, message, *from)?;
                }
                return Ok(changed);
            }
            Intervention::Click(click) => match click.act {
                WrittenAct::Do(actor, rule, ref parameter) => {
                    let choice = clicks::choice(self.rules, &self.world, actor, rule, parameter);
                    choice.map(|choice| Step::Do(actor, choice))
                }
                WrittenAct::Act(Act::Act(actor)) => {
                    let next = self.world.next(self.rules, actor, |_| true)?;
                    next.map(|next| next.step_of(actor))
                }
                WrittenAct::Act(Act::Actor(fault, actor)) => Some(Step::Actor(fault, actor)),
                WrittenAct::Act(
                    Act::Do(..) | Act::Message(..) | Act::Deliver(..) | Act::Leave(_),
                ) => None,
                // In a story, time only passes through `until`.
                WrittenAct::Wait(_) => None,
                WrittenAct::Oldest(fault, from, to) => {
                    let oldest = self
                        .world
                        .flying
                        .iter()
                        .find(|envelope| envelope.from == from && envelope.to == to);
                    oldest.map(|envelope| Step::Message(fault, envelope.id))
                }
                WrittenAct::Each(fault, ref who) => {
                    let mut changed = false;
                    for actor in clicks::concerned(fault, who, self.rules, &self.world) {
                        changed |= self.take(Step::Actor(fault, actor))?;
                    }
                    return Ok(changed);
                }
            },
        };

        let Some(step) = step else { return Ok(false) };
        let has_effect = self.take(step)?;
        self.settle()?;
        Ok(has_effect)
    }

    /// Delivers the oldest matching message and lets `to` handle it. Returns `false` if there is
    /// none.
    fn receives(
        &mut self,
        to: ActorId,
        pattern: &WrittenMessage,
        from: Option<ActorId>,
    ) -> Computed<bool> {
        let oldest = self.world.flying.iter().find(|envelope| {
            let is_from = from.is_none_or(|from| envelope.from == from);
            envelope.to == to && is_from && pattern.is(self.rules, &envelope.message)
        });
        let Some(id) = oldest.map(|envelope| envelope.id) else {
            return Ok(false);
        };

        let delivered = self.take(Step::Deliver(id))?;
        if let Some(Next::Handle) = self.world.next(self.rules, to, |_| false)? {
            self.take(Step::Act(to))?;
        }

        self.settle()?;
        Ok(delivered)
    }

    /// Takes all immediate steps, unless actors wait for clicks.
    fn settle(&mut self) -> Computed<()> {
        if self.drive == Drive::Step {
            return Ok(());
        }
        for _ in 0..ACTS_MAX {
            let Some(step) = immediate(self.rules, self.drive, &self.world)? else {
                break;
            };
            self.take(step)?;
        }
        Ok(())
    }

    /// Takes a step. Returns `false` if it is impossible.
    fn take(&mut self, step: Step) -> Computed<bool> {
        let Some((world, actor_step)) = stepped(self.rules, &self.world, step)? else {
            return Ok(false);
        };
        self.world = world;
        self.steps.push(step);
        self.done.extend(actor_step);
        self.played += 1;
        Ok(true)
    }

    /// Looks for the cause of an unreachable condition: the latest earlier wait before which it was
    /// still reachable.
    fn too_early(&self, failure: &Failure, until: &Until) -> Option<&Waited> {
        let may_be_late = matches!(failure, Failure::Never(_)) && !matches!(until, Until::Never(_));
        let earlier = self.waited.iter().rev().take(EARLIER_MAX);
        earlier.filter(|_| may_be_late).find(|wait| {
            let mut solver = Solver::new(self.stage);
            solver.world = wait.before.clone();
            solver.wait_for(until).is_ok()
        })
    }

    /// Finds the calmest run to a condition, and plays it.
    fn wait_for(&mut self, until: &Until) -> Result<(), Failure> {
        let (rules, drive) = (self.rules, self.drive);
        match until {
            Until::Gets(who, ..) | Until::Does(who, ..) => {
                // Whatever has already happened in this beat counts.
                let mut remaining: Vec<ActorId> = who.clone();
                remaining.retain(|who| {
                    !self
                        .done
                        .iter()
                        .any(|actor_step| is_such(rules, until, *who, actor_step))
                });

                // Search for one actor at a time, in whichever order is calmest.
                while !remaining.is_empty() {
                    let satisfies = |actor_step: &ActorStep, who: &ActorId| {
                        is_such(rules, until, *who, actor_step)
                    };

                    self.search(|nodes, index| {
                        let actor_step = nodes[index].did.as_ref();
                        Ok(actor_step.is_some_and(|actor_step| {
                            remaining.iter().any(|who| satisfies(actor_step, who))
                        }))
                    })?;

                    remaining.retain(|who| {
                        !self
                            .done
                            .last()
                            .is_some_and(|actor_step| satisfies(actor_step, who))
                    });
                }
                Ok(())
            }
            Until::Holds(claim, expected) => {
                let condition = &claim.condition;
                self.search(|tree, index| {
                    Ok(holds_in(rules, condition, &tree[index].world) == Ok(*expected))
                })
            }
            Until::Rest => self.search(|nodes, index| {
                let world = &nodes[index].world;
                Ok(has_arrived(rules, world) && immediate(rules, drive, world)?.is_none())
            }),
            Until::Never(claim) => self.go_on_without(*claim),
            Until::Time(ms) => Ok(self.go_on(&[], *ms).map(drop)?),
        }
    }

    /// Runs the simulation for `duration_ms`, as if a reader were watching: actors act by
    /// themselves, and many messages travel at once. Clicks come at their times. Returns the index
    /// of the first click that has no effect.
    fn go_on(&mut self, clicks: &[Intervention], duration_ms: u32) -> Computed<Option<usize>> {
        self.pace = Some(Pace::default());
        if duration_ms == 0 && clicks.is_empty() {
            return Ok(None);
        }

        let opening = self.world.clone();
        let config = Stage {
            drive: Drive::Auto,
            opening: &opening,
            ..self.stage
        };

        // If nothing has happened since the last beat with a duration, resume its timeline, so that
        // messages in flight keep their arrival times.
        let before = self.running.take().filter(|run| run.world == self.world);
        let first = before.as_ref().map_or(0, |run| run.events.len());
        let mut run = match before {
            Some(run) => run,
            None => Timeline::open(config)?,
        };
        let start_ms = run.now;

        for (index, intervention) in clicks.iter().enumerate() {
            let Intervention::Click(click) = intervention else {
                continue;
            };
            run.run(
                config,
                timeline::Until::Time(start_ms + click.at.unwrap_or(0)),
            )?;

            let mut does_something = false;
            for act in clicks::resolve(&click.act, self.rules, &run) {
                does_something |= run.click(config, act)?;
            }
            if !does_something {
                return Ok(Some(index));
            }
        }

        run.run(config, timeline::Until::Time(start_ms + duration_ms))?;
        self.take_all(&run.events[first..], start_ms, duration_ms);
        self.world = run.world.clone();
        self.running = Some(run);
        Ok(None)
    }

    /// Records the events of a timed run that began at `start_ms`.
    fn take_all(&mut self, events: &[Event], start_ms: u32, duration_ms: u32) {
        self.pace = Some(Pace {
            times: events.iter().map(|event| event.at - start_ms).collect(),
            ms: duration_ms,
        });
        self.played += events.len();
        self.steps.extend(events.iter().map(|event| event.step));

        let rules = self.rules;
        let done = events
            .iter()
            .filter_map(|event| did(rules, event.step, &event.happened));
        self.done.extend(done);
    }

    /// Finds the calmest run that can go on forever without fulfilling an `eventually` claim.
    fn go_on_without(&mut self, claim: ClaimId) -> Result<(), Failure> {
        let (rules, opening) = (self.rules, self.opening);
        let earlier = self.steps.clone();
        let definition = &rules.program.claims[claim];
        let loop_start =
            |steps: &[Step]| forever::goes_on_without(definition, rules, opening, steps);

        self.search(|nodes, index| {
            let steps = [&earlier[..], &way(nodes, index)].concat();
            Ok(loop_start(&steps)?.is_some())
        })?;
        let loop_start = loop_start(&self.steps)?.expect("the search has found it");

        self.missing = Some((claim, self.steps[..loop_start].to_vec()));
        Ok(())
    }

    /// Ends a story: plays until no message is in flight and no actor acts by itself. If actors
    /// need clicks, delivered messages may stay queued.
    fn let_arrive(&mut self) -> Result<(), Failure> {
        let (rules, drive) = (self.rules, self.drive);
        self.search(|nodes, index| {
            let world = &nodes[index].world;
            let acts = drive.is_automatic() && immediate(rules, drive, world)?.is_some();
            Ok(has_arrived(rules, world) && !acts)
        })
    }

    /// Finds the calmest run to a node for which `is_goal` holds, and advances to that node.
    ///
    /// This is Dijkstra's algorithm with a bucket queue. The cost of a path is its number of
    /// exceptions, and each bucket is first in, first out, which makes ties deterministic.
    fn search(
        &mut self,
        is_goal: impl Fn(&[Node], usize) -> Computed<bool>,
    ) -> Result<(), Failure> {
        let keeps_order = self.rules.program.keeps_order();
        let first = Node {
            world: self.world.clone(),
            step: None,
            did: None,
            before: 0,
        };

        let states_max = if self.is_draft {
            DRAFT_STATES_MAX
        } else {
            STATES_MAX
        };

        // The unvisited nodes, by the cost of the path to them.
        let mut nodes = vec![first];
        let mut buckets: BTreeMap<usize, Vec<usize>> = [(0, vec![0])].into();
        let mut seen = HashSet::new();

        while let Some((cost, mut bucket)) = buckets.pop_first() {
            let mut next = 0;

            while let Some(&index) = bucket.get(next) {
                next += 1;
                // Test before deduplicating: a goal may depend on the step that led to a state, and
                // not only on the state.
                if is_goal(&nodes, index)? {
                    self.go(nodes, index);
                    return Ok(());
                }

                if !seen.insert(hash_of(&nodes[index].world, keeps_order)) {
                    continue;
                }
                if seen.len() > states_max {
                    return Err(Failure::TooMany(states_max));
                }

                for (step, step_cost) in moves(self.rules, self.drive, &nodes[index].world)? {
                    self.played += 1;
                    let Some((world, actor_step)) = stepped(self.rules, &nodes[index].world, step)?
                    else {
                        continue;
                    };
                    nodes.push(Node {
                        world,
                        step: Some(step),
                        did: actor_step,
                        before: index,
                    });

                    // A free step extends the current bucket; any other goes into a later one.
                    let node = nodes.len() - 1;
                    if step_cost == 0 {
                        bucket.push(node);
                    } else if cost + step_cost <= COST_MAX {
                        buckets.entry(cost + step_cost).or_default().push(node);
                    }
                }
            }
        }
        Err(Failure::Never(seen.len()))
    }

    /// Appends the path to `nodes[index]` to the run, and continues from that state.
    fn go(&mut self, mut nodes: Vec<Node>, mut index: usize) {
        self.steps.extend(way(&nodes, index));
        self.world = nodes[index].world.clone();

        let mut done = Vec::new();
        while index > 0 {
            done.extend(nodes[index].did.take());
            index = nodes[index].before;
        }
        self.done.extend(done.into_iter().rev());
    }

    /// Lets the messages that cannot arrive get lost before the beat ends. Delivering such a
    /// message drops it.
    fn lose_doomed(&mut self) -> Computed<()> {
        let flying = self.world.flying.iter();
        let doomed: Vec<Step> = flying
            .filter(|flying| is_doomed(self.rules, &self.world, flying))
            .map(|flying| Step::Deliver(flying.id))
            .collect();

        for step in doomed {
            self.world.apply(self.rules, step)?;
            self.steps.push(step);
        }
        Ok(())
    }
}

/// Returns the steps from the root to `nodes[index]`.
fn way(nodes: &[Node], mut index: usize) -> Vec<Step> {
    let mut path = Vec::new();
    while let Some(step) = nodes[index].step {
        path.push(step);
        index = nodes[index].before;
    }
    path.reverse();
    path
}

/// Applies a step to a copy of `world`. Returns the new state and what an actor did, or `None` if
/// the step is impossible.
fn stepped(
    rules: Rules<'_>,
    world: &World,
    step: Step,
) -> Computed<Option<(World, Option<ActorStep>)>> {
    let mut world = world.clone();
    let happened = world.apply(rules, step)?;
    Ok(happened.map(|happened| {
        let did = did(rules, step, &happened);
        (world, did)
    }))
}

/// Returns what an actor did in a step, or `None` if it neither handled a message nor ran a rule.
fn did(rules: Rules<'_>, step: Step, happened: &Happened) -> Option<ActorStep> {
    let Happened {
        actor,
        rule,
        chosen,
        envelope,
        lost,
        ..
    } = happened;
    if let Step::Message(..) = step {
        return None;
    }

    let message = envelope.as_ref().map(|envelope| &envelope.message);
    let is_only_queued = matches!(step, Step::Deliver(_))
        && message.is_some_and(|message| is_queued(rules, *actor, message));

    let received = envelope
        .as_ref()
        .map(|envelope| (envelope.message.clone(), envelope.from));

    if *lost || is_only_queued || received.is_none() && rule.is_none() {
        return None;
    }
    Some(ActorStep {
        who: *actor,
        got: received,
        rule: *rule,
        chosen: chosen.clone(),
    })
}

/// Returns whether `actor_step` is what `until` expects of `actor`.
fn is_such(rules: Rules<'_>, until: &Until, actor: ActorId, actor_step: &ActorStep) -> bool {
    if actor_step.who != actor {
        return false;
    }
    match (until, &actor_step.got, actor_step.rule) {
        (Until::Gets(_, message, from), Some((received, sender)), _) => {
            message.is(rules, received) && from.is_none_or(|from| from == *sender)
        }
        (Until::Does(_, action, parameter), None, Some(rule)) => {
            let rule = &rules.program.roles[rules.cluster.role(actor_step.who)].rules[rule];
            let parameter_matches = actor_step
                .chosen
                .as_ref()
                .is_some_and(|value| clicks::is_written(rules, value, parameter));
            rule.action() == Some(action) && (parameter.is_empty() || parameter_matches)
        }
        _ => false,
    }
}

/// Returns the step that takes priority over all others, if any: a delivered message is handled at
/// once, and automatic actions run as soon as their guards hold.
fn immediate(rules: Rules<'_>, drive: Drive, world: &World) -> Computed<Option<Step>> {
    for actor in rules.cluster.actors() {
        let next = world.next(rules, actor, |trigger| {
            drive.is_automatic() && !waits(trigger)
        })?;
        if let Some(next) = next {
            return Ok(Some(next.step_of(actor)));
        }
    }

    // If readers deliver certain messages by hand, all others arrive at once.
    let next = world
        .flying
        .iter()
        .find(|flying| drive.is_at_once(flying.message.name));
    Ok(next.map(|flying| Step::Deliver(flying.id)))
}

/// Returns whether a trigger needs a message, a timeout or a click.
fn waits(trigger: &Trigger) -> bool {
    !matches!(
        trigger,
        Trigger::Action {
            by_hand: false,
            after: None,
            ..
        }
    )
}

/// Returns the steps that can happen by themselves, each with its cost: the number of exceptions to
/// the rules of a calm run.
fn moves(rules: Rules<'_>, drive: Drive, world: &World) -> Computed<Vec<(Step, usize)>> {
    if let Some(step) = immediate(rules, drive, world)? {
        return Ok(vec![(step, 0)]);
    }

    let flying = world.flying.iter();
    let arriving: Vec<&Envelope> = flying
        .filter(|flying| will_arrive(rules, world, flying))
        .collect();

    // The oldest message is free, and any other costs one exception. If channels keep order, only
    // the first message of each can arrive.
    let mut moves = Vec::new();
    let mut channels = BTreeSet::new();
    for flying in &arriving {
        let is_first = channels.insert(flying.channel(rules));
        if is_first || !rules.program.keeps_order() {
            moves.push((Step::Deliver(flying.id), usize::from(!moves.is_empty())));
        }
    }

    let held = world.flying.iter().filter(|flying| flying.is_held);
    moves.extend(held.map(|held| (Step::Deliver(held.id), HELD_COST)));

    let is_network_idle = arriving.is_empty();
    for actor in rules.cluster.actors() {
        if !world.actors[actor].alive {
            continue;
        }

        // An actor does not time out while a message from it or to it is in flight.
        let is_busy = arriving
            .iter()
            .any(|flying| flying.from == actor || flying.to == actor);

        for choice in world.acting(rules, actor).enabled()? {
            let role = &rules.program.roles[rules.cluster.role(actor)];
            let trigger = &role.rules[choice.rule].trigger;
            // A timeout is one exception, and acting while messages are in flight is another.
            let cost = match trigger {
                Trigger::Action { by_hand: true, .. } => continue,
                Trigger::Action { after: Some(_), .. } if is_busy => continue,
                Trigger::Action { after: Some(_), .. } => 1 + usize::from(!is_network_idle),
                _ => usize::from(!is_network_idle),
            };
            moves.push((Step::Do(actor, choice), cost));
        }
    }
    Ok(moves)
}

/// Removes HTML tags, emphasis and code marks, for counting and comparing words.
fn without_markup(text: &str) -> String {
    let mut plain = String::new();
    let mut is_tag = false;

    for ch in text.chars() {
        match ch {
            '>' if is_tag => is_tag = false,
            '<' => is_tag = true,
            '*' | '`' => {}
            _ if is_tag => {}
            _ => plain.push(ch),
        }
    }
    plain
}
