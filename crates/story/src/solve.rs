//! Finds a run in which each sentence of a story comes true.
//!
//! Of all runs that continue from the end of the previous beat, this module finds the *calmest*
//! one, which has the fewest exceptions to three rules: messages arrive in the order in which they
//! were sent; no actor acts while a message is in flight; no wait times out. (Counting exceptions
//! to a default order is known as delay-bounded scheduling: Emmi, Qadeer and Rakamarić, 2011.) Ties
//! are broken by position, so the same story always gives the same run.

use crate::clicks::{self, RawClickAction};
use crate::errors::{self, AwaitedCondition, SearchFailure};
use crate::parse::{self, ParsedBeat};
use crate::{Beat, Beats, Intervention, MessagePattern, RawBeat, Until};
use diagnostic::reader::{ReadResult, Reader};
use protocol::evaluate::{EvalResult, Message, RuntimeError};
use protocol::program::{ClaimId, Trigger};
use protocol::value::{ActorId, Value};
use simulation::claims::condition_holds_in_world;
use simulation::lasso;
use simulation::settle::{ACTS_MAX, Drive};
use simulation::story_timing::{RealTiming, will_arrive, will_be_lost_on_arrival};
use simulation::timeline::{self, ClickAction, Event, RunConfig, Timeline, hash_world};
use simulation::world::{
    Activity, Envelope, Rules, Step, StepOutcome, World, is_queued_on_arrival,
};
use std::collections::{BTreeMap, BTreeSet, HashSet};
use words::Words;

/// The maximum number of states that the search for one condition may visit.
const STATES_MAX: usize = 30_000;
/// The same limit for a draft of the recorder. A beat that somebody played by hand needs few.
const DRAFT_STATES_MAX: usize = 100;
/// The maximum number of exceptions to the rules of a calm run.
const COST_MAX: usize = 40;
/// The cost of delivering a message that is held back. It is high, so that this is a last resort.
const HELD_COST: usize = 10;
/// How many earlier conditions are tried as the cause when one cannot be reached.
const AWAITED_CONDITIONS_MAX: usize = 4;

/// An `eventually` claim that a story refutes, and the steps before the loop. If the run simply
/// stops, these are all its steps.
pub type LivenessViolation = (ClaimId, Vec<Step>);

/// Finds the run of a story. Returns its beats and the `eventually` claim that it refutes, if any,
/// or `None` after reporting errors to `reader`.
///
/// Unless `run_continues` after the story, the last beat also delivers the remaining messages.
pub fn find_run_for_story(
    story: &[RawBeat],
    config: RunConfig<'_>,
    run_continues: bool,
    words: &Words,
    reader: &Reader,
) -> Option<(Beats, Option<LivenessViolation>)> {
    let parsed_beats = parse::parse_story(story, config.rules, reader)?;
    let mut solver = Solver::new(config);

    let mut beats = Beats::new();
    for (beat_number, (raw, parsed)) in (1..).zip(story.iter().zip(parsed_beats)) {
        let parsed = parsed?;
        let before = solver.steps.len();
        let is_last = beat_number == story.len() && !run_continues;
        let beat_reader = Reader::new(&reader.source);
        if solver
            .play_beat(beat_number, raw, &parsed, is_last, &beat_reader)
            .is_err()
        {
            let earlier = beats.iter().map(|(_, steps)| &steps[..]);
            let run = errors::describe_run(words, config, earlier.chain([&solver.steps[before..]]));
            let failures = beat_reader.into_diagnostics().into_iter();
            return reader
                .report_all(failures.map(|error| errors::with_run(error, &run)))
                .into_none();
        }

        // Keep explicit deliveries as conditions too: if a line of the protocol is left out, the
        // message may no longer exist.
        let deliveries = parsed
            .does
            .into_iter()
            .filter_map(|intervention| match intervention {
                Intervention::Deliver(who, message, from) => Some(Until::Gets(who, message, from)),
                Intervention::Click(_) => None,
            });
        let beat = Beat {
            say: Some(raw.say.clone()),
            text: strip_markup(&raw.say.value),
            summary: None,
            look: parsed.look,
            until: deliveries.chain(parsed.until).collect(),
            real_timing: solver.real_timing.take(),
        };
        beats.push((beat, solver.steps[before..].to_vec()));
    }
    Some((beats, solver.liveness_violation))
}

/// Something that an actor did in the current beat.
#[derive(Clone, Debug, PartialEq, Eq)]
struct ActorStep {
    actor: ActorId,
    /// The message that it handled, and its sender.
    received: Option<(Message, ActorId)>,
    /// The rule that ran.
    rule: Option<usize>,
    /// Its parameter, if it has one.
    parameter: Option<Value>,
}

/// Returns whether all messages that can arrive have arrived.
fn have_all_messages_arrived(rules: Rules<'_>, world: &World) -> bool {
    let mut flying = world.flying.iter();
    !flying.any(|flying| will_arrive(rules, world, flying))
}

/// Plays the beats of a story in order.
#[derive(Clone)]
pub(super) struct Solver<'a> {
    config: RunConfig<'a>,
    rules: Rules<'a>,
    drive: Drive,
    opening: &'a World,
    pub(super) world: World,
    /// All steps so far.
    pub(super) steps: Vec<Step>,
    /// The messages handled and rules run in the current beat.
    actor_steps: Vec<ActorStep>,
    pub(super) liveness_violation: Option<LivenessViolation>,
    /// The conditions that have been waited for so far.
    awaited_conditions: Vec<AwaitedCondition>,
    /// The timing of this beat's last steps, if it runs for a fixed duration.
    real_timing: Option<RealTiming>,
    /// The timeline at the end of the last beat with a duration, so that the next one can resume
    /// it.
    timed_run: Option<Timeline>,
    /// Whether this only tries a draft of the recorder. Searches then give up early, and failures
    /// are not traced to earlier beats.
    pub(super) is_draft: bool,
    /// The number of steps played so far, including those in searches. The recorder budgets by it.
    pub(super) n_steps_played: usize,
}

/// A state that a search has reached. Node 0 is the root, which has no step.
struct SearchNode {
    world: World,
    step: Option<Step>,
    actor_step: Option<ActorStep>,
    parent: usize,
}

impl<'a> Solver<'a> {
    /// Creates a solver in the opening state of a run.
    pub(super) fn new(config: RunConfig<'a>) -> Solver<'a> {
        Solver {
            config,
            rules: config.rules,
            drive: config.drive,
            opening: config.opening,
            world: config.opening.clone(),
            steps: Vec::new(),
            actor_steps: Vec::new(),
            liveness_violation: None,
            awaited_conditions: Vec::new(),
            real_timing: None,
            timed_run: None,
            is_draft: false,
            n_steps_played: 0,
        }
    }

    /// Plays one beat. `beat_number` is 1-based, and only used in messages.
    pub(super) fn play_beat(
        &mut self,
        beat_number: usize,
        raw: &RawBeat,
        ParsedBeat { does, until, .. }: &ParsedBeat,
        is_last: bool,
        reader: &Reader,
    ) -> ReadResult<()> {
        let rules = self.rules;
        let span = &raw.say.span;
        let report = |error: RuntimeError| {
            reader.report(errors::runtime_error_diagnostic(
                rules.program,
                &error,
                span,
            ))
        };

        self.actor_steps.clear();
        // What is still pending from before happens first, so that interventions find actors idle.
        self.real_timing = None;
        self.take_immediate_steps().map_err(report)?;

        // If actors act by themselves, clicks can be placed at times within the beat's duration.
        let is_click = |intervention: &Intervention| matches!(intervention, Intervention::Click(_));
        let clicks_are_timed = self.drive == Drive::Auto && does.iter().all(is_click);
        let ineffective = match until[..] {
            [Until::Time(ms)] if clicks_are_timed => self.play_for_duration(does, ms),
            _ => self.apply_interventions(does),
        };
        if let Some(ineffective) = ineffective.map_err(report)? {
            let (intervention, raw) = (&does[ineffective], &raw.does[ineffective]);
            let diagnostic = errors::ineffective_intervention_error(
                rules,
                &self.world,
                intervention,
                beat_number,
                raw,
            );
            return Err(reader.report(diagnostic));
        }
        // Real timing means that the duration, which is the only condition, has just been played.
        let until = if self.real_timing.is_some() {
            &[]
        } else {
            &until[..]
        };

        for (until, raw) in until.iter().zip(&raw.until) {
            let before = self.world.clone();
            if let Err(failure) = self.play_until(until) {
                let diagnostic = match self.find_wait_that_went_too_far(&failure, until) {
                    Some(earlier) => errors::earlier_beat_too_far_error(beat_number, raw, earlier),
                    None => failure.into_diagnostic(rules, &self.world, beat_number, raw),
                };
                return Err(reader.report(diagnostic));
            }

            // Remember the state before this wait, in case a later condition turns out to be
            // unreachable because of it.
            if !self.is_draft {
                self.awaited_conditions.push(AwaitedCondition {
                    beat_number,
                    raw: raw.clone(),
                    until: until.clone(),
                    before,
                });
            }
        }

        // A beat with a duration ends on time, and leaves its messages in flight.
        if self.real_timing.is_none() {
            // A run that refutes an `eventually` claim has to end where its loop closes.
            if is_last && self.liveness_violation.is_none() {
                let arrived = self.deliver_remaining_messages();
                arrived.map_err(|failure| {
                    reader.report(failure.into_diagnostic(
                        rules,
                        &self.world,
                        beat_number,
                        &raw.say,
                    ))
                })?;
            }
            self.drop_undeliverable_messages().map_err(report)?;
        }

        // Later steps of this beat may have undone an earlier condition.
        for (until, raw) in until.iter().zip(&raw.until) {
            if let Until::Holds(claim, expected) = until
                && condition_holds_in_world(rules, &claim.condition, &self.world) != Ok(*expected)
            {
                return Err(reader.report(errors::condition_no_longer_holds_error(
                    beat_number,
                    raw,
                    *expected,
                )));
            }
        }
        Ok(())
    }

    /// Applies the interventions in order. Stops at the first that has no effect, and returns its
    /// index.
    fn apply_interventions(&mut self, interventions: &[Intervention]) -> EvalResult<Option<usize>> {
        for (index, intervention) in interventions.iter().enumerate() {
            if !self.apply_intervention(intervention)? {
                return Ok(Some(index));
            }
        }
        Ok(None)
    }

    /// Applies an intervention, and returns whether it had an effect.
    fn apply_intervention(&mut self, intervention: &Intervention) -> EvalResult<bool> {
        let step = match intervention {
            Intervention::Deliver(who, message, from) => {
                // Every named receiver must get its message, whereas a fault below need only affect
                // one actor.
                let mut changed = true;
                for to in who {
                    changed &= self.deliver_matching_message(*to, message, *from)?;
                }
                return Ok(changed);
            }
            Intervention::Click(click) => match click.action {
                RawClickAction::Do(actor, rule, ref parameter) => {
                    let choice = clicks::find_action_choice_by_parameter(
                        self.rules,
                        &self.world,
                        actor,
                        rule,
                        parameter,
                    );
                    choice.map(|choice| Step::Do(actor, choice))
                }
                RawClickAction::Act(ClickAction::Act(actor)) => {
                    let next = self.world.next_activity(self.rules, actor, |_| true)?;
                    next.map(|next| next.to_step(actor))
                }
                RawClickAction::Act(ClickAction::ActorFault(fault, actor)) => {
                    Some(Step::ActorFault(fault, actor))
                }
                RawClickAction::Act(
                    ClickAction::Do(..)
                    | ClickAction::MessageFault(..)
                    | ClickAction::Deliver(..)
                    | ClickAction::LeaveStory(_),
                ) => None,
                // In a story, time only passes through `until`.
                RawClickAction::Wait(_) => None,
                RawClickAction::FaultOnOldestMessage(fault, from, to) => {
                    let oldest = self
                        .world
                        .flying
                        .iter()
                        .find(|envelope| envelope.from == from && envelope.to == to);
                    oldest.map(|envelope| Step::MessageFault(fault, envelope.id))
                }
                RawClickAction::FaultOnActors(fault, ref who) => {
                    let mut changed = false;
                    for actor in
                        clicks::named_or_all_affected_actors(fault, who, self.rules, &self.world)
                    {
                        changed |= self.take_step(Step::ActorFault(fault, actor))?;
                    }
                    return Ok(changed);
                }
            },
        };

        let Some(step) = step else { return Ok(false) };
        let has_effect = self.take_step(step)?;
        self.take_immediate_steps()?;
        Ok(has_effect)
    }

    /// Delivers the oldest matching message and lets `to` handle it. Returns `false` if there is
    /// none.
    fn deliver_matching_message(
        &mut self,
        to: ActorId,
        pattern: &MessagePattern,
        from: Option<ActorId>,
    ) -> EvalResult<bool> {
        let oldest = self.world.flying.iter().find(|envelope| {
            let is_from = from.is_none_or(|from| envelope.from == from);
            envelope.to == to && is_from && pattern.matches(self.rules, &envelope.message)
        });
        let Some(id) = oldest.map(|envelope| envelope.id) else {
            return Ok(false);
        };

        let delivered = self.take_step(Step::Deliver(id))?;
        // The delivery may only have queued the message. The filter rules out all actions, so that
        // nothing but handling happens here.
        if let Some(Activity::Handle) = self.world.next_activity(self.rules, to, |_| false)? {
            self.take_step(Step::Act(to))?;
        }

        self.take_immediate_steps()?;
        Ok(delivered)
    }

    /// Takes all immediate steps, unless actors wait for clicks.
    fn take_immediate_steps(&mut self) -> EvalResult<()> {
        if self.drive == Drive::Step {
            return Ok(());
        }
        for _ in 0..ACTS_MAX {
            let Some(step) = next_immediate_step(self.rules, self.drive, &self.world)? else {
                break;
            };
            self.take_step(step)?;
        }
        Ok(())
    }

    /// Takes a step. Returns `false` if it is impossible.
    fn take_step(&mut self, step: Step) -> EvalResult<bool> {
        let Some((world, actor_step)) = successor_state(self.rules, &self.world, step)? else {
            return Ok(false);
        };
        self.world = world;
        self.steps.push(step);
        self.actor_steps.extend(actor_step);
        self.n_steps_played += 1;
        Ok(true)
    }

    /// Looks for the cause of an unreachable condition: the latest earlier wait before which it was
    /// still reachable.
    fn find_wait_that_went_too_far(
        &self,
        failure: &SearchFailure,
        until: &Until,
    ) -> Option<&AwaitedCondition> {
        // Only an exhausted search suggests that it is too late. `never` is judged on the whole
        // run, which a solver that starts midway does not have.
        let may_be_late =
            matches!(failure, SearchFailure::Exhausted(_)) && !matches!(until, Until::Never(_));
        let earlier = self
            .awaited_conditions
            .iter()
            .rev()
            .take(AWAITED_CONDITIONS_MAX);
        earlier.filter(|_| may_be_late).find(|wait| {
            let mut solver = Solver::new(self.config);
            solver.world = wait.before.clone();
            solver.play_until(until).is_ok()
        })
    }

    /// Finds the calmest run to a condition, and plays it.
    fn play_until(&mut self, until: &Until) -> Result<(), SearchFailure> {
        let (rules, drive) = (self.rules, self.drive);
        match until {
            Until::Gets(who, ..) | Until::Does(who, ..) => {
                // Whatever has already happened in this beat counts.
                let mut remaining: Vec<ActorId> = who.clone();
                remaining.retain(|who| {
                    !self
                        .actor_steps
                        .iter()
                        .any(|actor_step| step_satisfies_condition(rules, until, *who, actor_step))
                });

                // Search for one actor at a time, in whichever order is calmest.
                while !remaining.is_empty() {
                    let satisfies = |actor_step: &ActorStep, who: &ActorId| {
                        step_satisfies_condition(rules, until, *who, actor_step)
                    };

                    self.play_cheapest_path_to_goal(|nodes, index| {
                        let actor_step = nodes[index].actor_step.as_ref();
                        Ok(actor_step.is_some_and(|actor_step| {
                            remaining.iter().any(|who| satisfies(actor_step, who))
                        }))
                    })?;

                    remaining.retain(|who| {
                        !self
                            .actor_steps
                            .last()
                            .is_some_and(|actor_step| satisfies(actor_step, who))
                    });
                }
                Ok(())
            }
            Until::Holds(claim, expected) => {
                let condition = &claim.condition;
                self.play_cheapest_path_to_goal(|tree, index| {
                    Ok(
                        condition_holds_in_world(rules, condition, &tree[index].world)
                            == Ok(*expected),
                    )
                })
            }
            Until::Rest => self.play_cheapest_path_to_goal(|nodes, index| {
                let world = &nodes[index].world;
                Ok(have_all_messages_arrived(rules, world)
                    && next_immediate_step(rules, drive, world)?.is_none())
            }),
            Until::Never(claim) => self.play_until_liveness_violation(*claim),
            Until::Time(ms) => Ok(self.play_for_duration(&[], *ms).map(drop)?),
        }
    }

    /// Runs the simulation for `duration_ms`, as if a reader were watching: actors act by
    /// themselves, and many messages travel at once. Clicks come at their times. Returns the index
    /// of the first click that has no effect.
    fn play_for_duration(
        &mut self,
        clicks: &[Intervention],
        duration_ms: u32,
    ) -> EvalResult<Option<usize>> {
        // This is set even for `0 s`, because having a timing keeps the end of the story from
        // delivering the remaining messages.
        self.real_timing = Some(RealTiming::default());
        if duration_ms == 0 && clicks.is_empty() {
            return Ok(None);
        }

        let opening = self.world.clone();
        let config = RunConfig {
            drive: Drive::Auto,
            opening: &opening,
            ..self.config
        };

        // If nothing has happened since the last beat with a duration, resume its timeline, so that
        // messages in flight keep their arrival times.
        let before = self.timed_run.take().filter(|run| run.world == self.world);
        let first = before.as_ref().map_or(0, |run| run.events.len());
        let mut run = match before {
            Some(run) => run,
            None => Timeline::start(config)?,
        };
        let start_ms = run.now_ms;

        for (index, intervention) in clicks.iter().enumerate() {
            let Intervention::Click(click) = intervention else {
                continue;
            };
            run.advance(
                config,
                timeline::Until::Time(start_ms + click.time_ms.unwrap_or(0)),
            )?;

            let mut does_something = false;
            for act in clicks::resolve_click(&click.action, self.rules, &run) {
                does_something |= run.apply_click(config, act)?;
            }
            if !does_something {
                return Ok(Some(index));
            }
        }

        run.advance(config, timeline::Until::Time(start_ms + duration_ms))?;
        self.append_timed_events(&run.events[first..], start_ms, duration_ms);
        self.world = run.world.clone();
        self.timed_run = Some(run);
        Ok(None)
    }

    /// Records the events of a timed run that began at `start_ms`.
    fn append_timed_events(&mut self, events: &[Event], start_ms: u32, duration_ms: u32) {
        self.real_timing = Some(RealTiming {
            offsets_ms: events
                .iter()
                .map(|event| event.time_ms - start_ms)
                .collect(),
            duration_ms,
        });
        self.n_steps_played += events.len();
        self.steps.extend(events.iter().map(|event| event.step));

        let rules = self.rules;
        let done = events
            .iter()
            .filter_map(|event| actor_step_from_outcome(rules, event.step, &event.outcome));
        self.actor_steps.extend(done);
    }

    /// Finds the calmest run that can go on forever without fulfilling an `eventually` claim.
    fn play_until_liveness_violation(&mut self, claim: ClaimId) -> Result<(), SearchFailure> {
        let (rules, opening) = (self.rules, self.opening);
        let earlier = self.steps.clone();
        let definition = &rules.program.claims[claim];
        let loop_start =
            |steps: &[Step]| lasso::find_violating_loop_start(definition, rules, opening, steps);

        self.play_cheapest_path_to_goal(|nodes, index| {
            // The loop may begin in an earlier beat, so the run is examined from its opening.
            let steps = [&earlier[..], &path_to_node(nodes, index)].concat();
            Ok(loop_start(&steps)?.is_some())
        })?;
        let loop_start = loop_start(&self.steps)?.expect("the search has found it");

        self.liveness_violation = Some((claim, self.steps[..loop_start].to_vec()));
        Ok(())
    }

    /// Ends a story: plays until no message is in flight and no actor acts by itself. If actors
    /// need clicks, delivered messages may stay queued.
    fn deliver_remaining_messages(&mut self) -> Result<(), SearchFailure> {
        let (rules, drive) = (self.rules, self.drive);
        self.play_cheapest_path_to_goal(|nodes, index| {
            let world = &nodes[index].world;
            let acts = drive.is_automatic() && next_immediate_step(rules, drive, world)?.is_some();
            Ok(have_all_messages_arrived(rules, world) && !acts)
        })
    }

    /// Finds the calmest run to a node for which `is_goal` holds, and advances to that node.
    ///
    /// This is Dijkstra's algorithm with a bucket queue. The cost of a path is its number of
    /// exceptions, and each bucket is first in, first out, which makes ties deterministic.
    fn play_cheapest_path_to_goal(
        &mut self,
        is_goal: impl Fn(&[SearchNode], usize) -> EvalResult<bool>,
    ) -> Result<(), SearchFailure> {
        let keeps_order = self.rules.program.has_fifo_channels();
        let first = SearchNode {
            world: self.world.clone(),
            step: None,
            actor_step: None,
            parent: 0,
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

        // A bucket grows while it is processed, hence an index instead of an iterator.
        while let Some((cost, mut bucket)) = buckets.pop_first() {
            let mut next = 0;

            while let Some(&index) = bucket.get(next) {
                next += 1;
                // Test before deduplicating: a goal may depend on the step that led to a state, and
                // not only on the state.
                if is_goal(&nodes, index)? {
                    self.advance_to_node(nodes, index);
                    return Ok(());
                }

                if !seen.insert(hash_world(&nodes[index].world, keeps_order)) {
                    continue;
                }
                if seen.len() > states_max {
                    return Err(SearchFailure::TooManyStates(states_max));
                }

                for (step, step_cost) in
                    enabled_steps_with_costs(self.rules, self.drive, &nodes[index].world)?
                {
                    self.n_steps_played += 1;
                    let Some((world, actor_step)) =
                        successor_state(self.rules, &nodes[index].world, step)?
                    else {
                        continue;
                    };
                    nodes.push(SearchNode {
                        world,
                        step: Some(step),
                        actor_step,
                        parent: index,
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
        Err(SearchFailure::Exhausted(seen.len()))
    }

    /// Appends the path to `nodes[index]` to the run, and continues from that state.
    fn advance_to_node(&mut self, mut nodes: Vec<SearchNode>, mut index: usize) {
        self.steps.extend(path_to_node(&nodes, index));
        self.world = nodes[index].world.clone();

        let mut done = Vec::new();
        while index > 0 {
            done.extend(nodes[index].actor_step.take());
            index = nodes[index].parent;
        }
        self.actor_steps.extend(done.into_iter().rev());
    }

    /// Lets the messages that cannot arrive get lost before the beat ends. Delivering such a
    /// message drops it.
    fn drop_undeliverable_messages(&mut self) -> EvalResult<()> {
        let flying = self.world.flying.iter();
        let doomed: Vec<Step> = flying
            .filter(|flying| will_be_lost_on_arrival(self.rules, &self.world, flying))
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
fn path_to_node(nodes: &[SearchNode], mut index: usize) -> Vec<Step> {
    let mut path = Vec::new();
    while let Some(step) = nodes[index].step {
        path.push(step);
        index = nodes[index].parent;
    }
    path.reverse();
    path
}

/// Applies a step to a copy of `world`. Returns the new state and what an actor did, or `None` if
/// the step is impossible.
fn successor_state(
    rules: Rules<'_>,
    world: &World,
    step: Step,
) -> EvalResult<Option<(World, Option<ActorStep>)>> {
    let mut world = world.clone();
    let happened = world.apply(rules, step)?;
    Ok(happened.map(|happened| {
        let did = actor_step_from_outcome(rules, step, &happened);
        (world, did)
    }))
}

/// Returns what an actor did in a step, or `None` if it neither handled a message nor ran a rule.
fn actor_step_from_outcome(
    rules: Rules<'_>,
    step: Step,
    outcome: &StepOutcome,
) -> Option<ActorStep> {
    let StepOutcome {
        actor,
        rule,
        argument: chosen,
        envelope,
        lost,
        ..
    } = outcome;
    if let Step::MessageFault(..) = step {
        return None;
    }

    let message = envelope.as_ref().map(|envelope| &envelope.message);
    let is_only_queued = matches!(step, Step::Deliver(_))
        && message.is_some_and(|message| is_queued_on_arrival(rules, *actor, message));

    let received = envelope
        .as_ref()
        .map(|envelope| (envelope.message.clone(), envelope.from));

    // A message that is lost or only queued does not satisfy `gets`; it has to be handled.
    if *lost || is_only_queued || received.is_none() && rule.is_none() {
        return None;
    }
    Some(ActorStep {
        actor: *actor,
        received,
        rule: *rule,
        parameter: chosen.clone(),
    })
}

/// Returns whether `actor_step` is what `until` expects of `actor`.
fn step_satisfies_condition(
    rules: Rules<'_>,
    until: &Until,
    actor: ActorId,
    actor_step: &ActorStep,
) -> bool {
    if actor_step.actor != actor {
        return false;
    }
    match (until, &actor_step.received, actor_step.rule) {
        (Until::Gets(_, message, from), Some((received, sender)), _) => {
            message.matches(rules, received) && from.is_none_or(|from| from == *sender)
        }
        (Until::Does(_, action, parameter), None, Some(rule)) => {
            let rule = &rules.program.roles[rules.cluster.role_of(actor_step.actor)].rules[rule];
            let parameter_matches = actor_step
                .parameter
                .as_ref()
                .is_some_and(|value| clicks::parameter_matches_text(rules, value, parameter));
            rule.action_name() == Some(action) && (parameter.is_empty() || parameter_matches)
        }
        _ => false,
    }
}

/// Returns the step that takes priority over all others, if any: a delivered message is handled at
/// once, and automatic actions run as soon as their guards hold.
fn next_immediate_step(rules: Rules<'_>, drive: Drive, world: &World) -> EvalResult<Option<Step>> {
    for actor in rules.cluster.actors() {
        let next = world.next_activity(rules, actor, |trigger| {
            drive.is_automatic() && !needs_message_timeout_or_click(trigger)
        })?;
        if let Some(next) = next {
            return Ok(Some(next.to_step(actor)));
        }
    }

    // If readers deliver certain messages by hand, all others arrive at once.
    let next = world
        .flying
        .iter()
        .find(|flying| drive.delivers_instantly(flying.message.name));
    Ok(next.map(|flying| Step::Deliver(flying.id)))
}

/// Returns whether a trigger needs a message, a timeout or a click.
fn needs_message_timeout_or_click(trigger: &Trigger) -> bool {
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
fn enabled_steps_with_costs(
    rules: Rules<'_>,
    drive: Drive,
    world: &World,
) -> EvalResult<Vec<(Step, usize)>> {
    // An immediate step has no alternative, which also keeps the search small.
    if let Some(step) = next_immediate_step(rules, drive, world)? {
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
        if is_first || !rules.program.has_fifo_channels() {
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

        for choice in world.rule_evaluator(rules, actor).enabled_actions()? {
            let role = &rules.program.roles[rules.cluster.role_of(actor)];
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
fn strip_markup(text: &str) -> String {
    let mut plain = String::new();
    let mut is_tag = false;

    for ch in text.replace("<br>", " ").chars() {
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
