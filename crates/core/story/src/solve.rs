//! Finds a run in which each sentence of a story comes true.
//!
//! An author should not have to list every delivery of every message. So a *beat*, which is one
//! sentence of a story, only says what is done to the system from outside (`do`) and what has
//! happened by its end (`until`). The solver fills in the steps between the two.
//!
//! # Example
//!
//! Take Paxos with three acceptors, and a proposer that already has a request:
//!
//! ```toml
//! { say = "Acceptor 2 promises.", do = "proposer 1", until = "acceptor 2 gets prepare" }
//! ```
//!
//! The solver first applies the click, so the proposer sends `prepare` to all three acceptors. Then
//! it searches for a step in which acceptor 2 handles that message. Delivering it at once would be
//! shortest, but it would overtake the message to acceptor 1, and the audience would wonder why.
//! The solver prefers the *calmest* run, the one with the fewest such surprises. So acceptor 1 gets
//! its message, then acceptor 2 does, and the third is still in flight for the next beat.
//!
//! # What always holds
//!
//! - Every step is taken by the simulation, so a story cannot show what the protocol does not do.
//! - The same story always gives the same run.
//! - A beat is never revised to suit a later one. If an earlier beat has made a condition
//!   unreachable, that is an error, which names the earlier beat if it can.
//! - Every search is bounded, so an impossible story ends in a diagnostic.
//!
//! Start with `Solver::play_beat`. `search.rs` defines how calm a run is and finds the calmest, and
//! [`errors`] explains failures to the author.

use crate::clicks::{self, RawClickAction};
use crate::errors::{self, AwaitedCondition, SearchFailure};
use crate::parse::{self, ParsedBeat};
use crate::search::{ActorStep, Path, Scheduler, Search};
use crate::{Beat, Beats, Intervention, MessageFilter, MessagePattern, RawBeat, Until};
use diagnostic::reader::{ReadResult, Reader};
use protocol::evaluate::{EvalResult, RuntimeError};
use protocol::program::ClaimId;
use protocol::value::ActorId;
use simulation::claims::condition_holds_in_world;
use simulation::lasso;
use simulation::settle::{ACTS_MAX, Drive};
use simulation::story_timing::{RealTiming, will_be_lost_on_arrival};
use simulation::timeline::{self, ClickAction, Event, RunConfig, Timeline};
use simulation::world::{Activity, Step, World};
use words::Words;

/// The maximum number of states that the search for one condition may visit.
const STATES_MAX: usize = 30_000;
/// The same limit while [`crate::record`] tries out drafts of a beat. It tries many, and a beat
/// that somebody has played by hand needs few states.
const DRAFT_STATES_MAX: usize = 100;
/// How many earlier conditions are tried as the cause when one cannot be reached.
const AWAITED_CONDITIONS_MAX: usize = 4;

/// An `eventually` claim that a story refutes, and the steps before the loop. If the run simply
/// stops, these are all its steps.
pub type LivenessViolation = (ClaimId, Vec<Step>);

/// Finds the run of a story. Returns its beats and the `eventually` claim that it refutes, if any,
/// or `None` after reporting errors to `reader`.
///
/// Unless `run_continues` after the story, the last beat also delivers the remaining messages. It
/// does not if it has a duration, or if the story refutes an `eventually` claim.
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
    for (number, (raw, parsed)) in (1..).zip(story.iter().zip(parsed_beats)) {
        let parsed = parsed?;
        let before = solver.steps.len();
        let to_play = BeatToPlay {
            number,
            raw,
            parsed: &parsed,
            ends_run: number == story.len() && !run_continues,
        };

        // Errors are collected separately, so that each can be shown with the run that led to it.
        let beat_reader = Reader::new(&reader.source);
        if solver.play_beat(&to_play, &beat_reader).is_err() {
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
            fixed_reading_ms: parsed.reading_ms,
            look: parsed.look,
            until: deliveries.chain(parsed.until).collect(),
            real_timing: solver.real_timing.take(),
            starts_loop: false,
        };
        beats.push((beat, solver.steps[before..].to_vec()));
    }
    Some((beats, solver.liveness_violation))
}

/// A beat, with its place in the story.
pub(super) struct BeatToPlay<'b> {
    /// Its number in diagnostics, counted from 1.
    pub number: usize,
    /// The beat as written, which diagnostics point at.
    pub raw: &'b RawBeat,
    /// The same items in the same order, with their names resolved.
    pub parsed: &'b ParsedBeat,
    /// Whether nothing follows it, so that the remaining messages must arrive.
    pub ends_run: bool,
}

/// Plays the beats of a story in order.
///
/// **Invariant:** steps are only ever appended, and they lead to `world` from the state in which
/// the solver began. That is the opening of the scene, except for the throwaway solvers with which
/// `find_wait_that_went_too_far` tries a condition from the middle of a run.
#[derive(Clone)]
pub(super) struct Solver<'a> {
    config: RunConfig<'a>,
    /// Whether this only tries out drafts. Searches then give up early, and failures are not traced
    /// to earlier beats.
    is_draft: bool,

    // The run so far.
    world: World,
    steps: Vec<Step>,
    liveness_violation: Option<LivenessViolation>,
    /// The conditions that have been waited for, each with the state before it.
    awaited_conditions: Vec<AwaitedCondition>,
    /// The timeline at the end of the last beat with a duration, which the next one may resume.
    timed_run: Option<Timeline>,
    n_steps_played: usize,

    // The current beat.
    /// The messages that were handled and the rules that ran.
    actor_steps: Vec<ActorStep>,
    /// The timing of the last steps, if the beat runs for a fixed duration.
    real_timing: Option<RealTiming>,
}

impl<'a> Solver<'a> {
    /// Creates a solver in the opening state of a run.
    fn new(config: RunConfig<'a>) -> Solver<'a> {
        Solver {
            config,
            is_draft: false,
            world: config.opening.clone(),
            steps: Vec::new(),
            liveness_violation: None,
            awaited_conditions: Vec::new(),
            timed_run: None,
            n_steps_played: 0,
            actor_steps: Vec::new(),
            real_timing: None,
        }
    }

    /// Creates a solver that fails quickly, for trying out many ways to write a beat.
    pub fn for_drafts(config: RunConfig<'a>) -> Solver<'a> {
        Solver {
            is_draft: true,
            ..Solver::new(config)
        }
    }

    /// The state that the run has reached.
    pub fn world(&self) -> &World {
        &self.world
    }

    /// Returns the steps that this solver has taken since it was cloned from `earlier`.
    pub fn steps_since(&self, earlier: &Solver<'_>) -> &[Step] {
        let added = self.steps.strip_prefix(earlier.steps.as_slice());
        added.expect("steps are only ever appended")
    }

    /// A rough measure of the work so far: the steps played, also those that searches discarded.
    pub fn n_steps_played(&self) -> usize {
        self.n_steps_played
    }

    /// Takes over the count of another solver, so that discarded clones use up a budget too.
    pub fn resume_counting_at(&mut self, n_steps_played: usize) {
        self.n_steps_played = n_steps_played;
    }

    /// Plays one beat: first what is done from outside, and then up to each condition in turn.
    pub fn play_beat(&mut self, beat: &BeatToPlay<'_>, reader: &Reader) -> ReadResult<()> {
        let rules = self.config.rules;
        let BeatToPlay {
            number,
            raw,
            parsed,
            ..
        } = *beat;
        let report = |error: RuntimeError| {
            let error = errors::runtime_error_diagnostic(rules.program, &error, &raw.say.span);
            reader.report(error)
        };

        if let Some(ineffective) = self.begin_beat(parsed).map_err(report)? {
            return Err(reader.report(errors::ineffective_intervention_error(
                rules,
                &self.world,
                &parsed.does[ineffective],
                number,
                &raw.does[ineffective],
            )));
        }
        if self.duration_of_timed_clicks(parsed).is_some() {
            // The clicks were spread over the beat's duration, which was its only condition.
            return Ok(());
        }

        self.reach_conditions(beat, reader)?;

        // A beat with a duration ends on time, and leaves its messages in flight.
        if self.real_timing.is_none() {
            // A run that refutes an `eventually` claim has to end where its loop closes.
            let must_settle = beat.ends_run && self.liveness_violation.is_none();
            if must_settle && let Err(failure) = self.deliver_remaining_messages() {
                let error = failure.into_diagnostic(rules, &self.world, number, &raw.say);
                return Err(reader.report(error));
            }
            self.drop_undeliverable_messages().map_err(report)?;
        }

        self.recheck_conditions(beat, reader)
    }

    /// Starts a beat and plays its `do`. Returns the index of the first item that has no effect.
    fn begin_beat(&mut self, beat: &ParsedBeat) -> EvalResult<Option<usize>> {
        self.actor_steps.clear();
        self.real_timing = None;
        // What is still pending from before happens first, so that interventions find actors idle.
        self.take_immediate_steps()?;

        match self.duration_of_timed_clicks(beat) {
            Some(ms) => self.play_for_duration(&beat.does, ms),
            None => self.apply_interventions(&beat.does),
        }
    }

    /// Returns the duration of a beat whose clicks are placed at times within it. That is possible
    /// if actors act by themselves, and the beat has nothing but clicks and a duration.
    fn duration_of_timed_clicks(&self, beat: &ParsedBeat) -> Option<u32> {
        let [Until::Time(ms)] = beat.until[..] else {
            return None;
        };
        let is_click = |intervention: &Intervention| matches!(intervention, Intervention::Click(_));
        (self.config.drive == Drive::Auto && beat.does.iter().all(is_click)).then_some(ms)
    }

    /// Plays up to each item of a beat's `until`, in the order in which they are written.
    fn reach_conditions(&mut self, beat: &BeatToPlay<'_>, reader: &Reader) -> ReadResult<()> {
        let rules = self.config.rules;
        for (until, raw) in beat.parsed.until.iter().zip(&beat.raw.until) {
            let before = self.world.clone();
            if let Err(failure) = self.play_until(until) {
                let error = match self.find_wait_that_went_too_far(&failure, until) {
                    Some(earlier) => errors::earlier_beat_too_far_error(beat.number, raw, earlier),
                    None => failure.into_diagnostic(rules, &self.world, beat.number, raw),
                };
                return Err(reader.report(error));
            }

            // Remember the state before this wait, in case a later condition turns out to be
            // unreachable because of it.
            if !self.is_draft {
                self.awaited_conditions.push(AwaitedCondition {
                    beat_number: beat.number,
                    raw: raw.clone(),
                    until: until.clone(),
                    before,
                });
            }
        }
        Ok(())
    }

    /// Checks that later steps of a beat have not undone an earlier condition. Otherwise, its
    /// sentence would stand beside a picture that contradicts it.
    fn recheck_conditions(&self, beat: &BeatToPlay<'_>, reader: &Reader) -> ReadResult<()> {
        let rules = self.config.rules;
        for (until, raw) in beat.parsed.until.iter().zip(&beat.raw.until) {
            if let Until::Holds(claim, expected) = until
                && condition_holds_in_world(rules, &claim.condition, &self.world) != Ok(*expected)
            {
                let error = errors::condition_no_longer_holds_error(beat.number, raw, *expected);
                return Err(reader.report(error));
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
        match intervention {
            Intervention::Deliver(who, message, from) => {
                // Every named receiver must get its message, whereas a fault need only affect one
                // actor.
                let mut changed = true;
                for to in who {
                    changed &= self.deliver_matching_message(*to, message, *from)?;
                }
                Ok(changed)
            }
            Intervention::Click(click) => self.apply_click(&click.action),
        }
    }

    /// Applies a click, and returns whether it had an effect.
    fn apply_click(&mut self, action: &RawClickAction) -> EvalResult<bool> {
        let rules = self.config.rules;
        let step = match *action {
            RawClickAction::Do {
                actor,
                rule,
                ref parameter,
            } => {
                let choice = clicks::find_action_choice_by_parameter(
                    rules,
                    &self.world,
                    actor,
                    rule,
                    parameter,
                );
                choice.map(|choice| Step::Do(actor, choice))
            }
            RawClickAction::Act(ClickAction::Act(actor)) => {
                let next = self.world.next_activity(rules, actor, |_| true)?;
                next.map(|next| next.to_step(actor))
            }
            RawClickAction::Act(ClickAction::ActorFault(fault, actor)) => {
                Some(Step::ActorFault(fault, actor))
            }
            // The parser never produces these, because they refer to the state of a run.
            RawClickAction::Act(
                ClickAction::Do(..)
                | ClickAction::MessageFault(..)
                | ClickAction::Deliver(..)
                | ClickAction::LeaveStory(_),
            ) => None,
            // In a story, time only passes through `until`.
            RawClickAction::Wait(_) => None,
            RawClickAction::FaultOnOldestMessage(fault, ref filter) => {
                let oldest = filter.find_oldest(rules, &self.world);
                oldest.map(|envelope| Step::MessageFault(fault, envelope.id))
            }
            RawClickAction::FaultOnActors(fault, ref who) => {
                let mut changed = false;
                for actor in clicks::named_or_all_affected_actors(fault, who, rules, &self.world) {
                    changed |= self.take_step(Step::ActorFault(fault, actor))?;
                }
                return Ok(changed);
            }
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
        let filter = MessageFilter::for_delivery(self.config.rules, to, pattern, from);
        let oldest = filter.find_oldest(self.config.rules, &self.world);
        let Some(id) = oldest.map(|envelope| envelope.id) else {
            return Ok(false);
        };

        let delivered = self.take_step(Step::Deliver(id))?;
        // The delivery may only have queued the message. The filter rules out all actions, so that
        // nothing but handling happens here.
        if let Some(Activity::Handle) =
            self.world.next_activity(self.config.rules, to, |_| false)?
        {
            self.take_step(Step::Act(to))?;
        }

        self.take_immediate_steps()?;
        Ok(delivered)
    }

    /// Takes all immediate steps, unless actors wait for clicks.
    fn take_immediate_steps(&mut self) -> EvalResult<()> {
        if self.config.drive == Drive::Step {
            return Ok(());
        }
        for _ in 0..ACTS_MAX {
            let Some(step) = self.scheduler().immediate_step(&self.world)? else {
                break;
            };
            self.take_step(step)?;
        }
        Ok(())
    }

    /// Takes a step. Returns `false` if it is impossible.
    fn take_step(&mut self, step: Step) -> EvalResult<bool> {
        let Some(next) = self.scheduler().successor(&self.world, step)? else {
            return Ok(false);
        };
        self.world = next.world;
        self.steps.push(step);
        self.actor_steps.extend(next.actor_step);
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
        if !matches!(failure, SearchFailure::Exhausted(_)) || matches!(until, Until::Never(_)) {
            return None;
        }

        let latest_first = self.awaited_conditions.iter().rev();
        // If an actor has crashed since a wait, that is more likely the cause.
        let list_alive = |world: &World| world.actors.iter().map(|it| it.alive).collect::<Vec<_>>();
        let has_same_actors =
            |wait: &&AwaitedCondition| list_alive(&wait.before) == list_alive(&self.world);
        latest_first
            .take(AWAITED_CONDITIONS_MAX)
            .filter(has_same_actors)
            .find(|wait| {
                let mut solver = Solver::new(self.config);
                solver.world = wait.before.clone();
                solver.play_until(until).is_ok()
            })
    }

    /// Finds the calmest run to a condition, and plays it.
    fn play_until(&mut self, until: &Until) -> Result<(), SearchFailure> {
        let (rules, scheduler) = (self.config.rules, self.scheduler());
        match until {
            Until::Gets(actors, ..) | Until::Does(actors, ..) => {
                self.play_until_each_has_acted(actors, until)
            }
            Until::Holds(claim, expected) => self.play_calmest_path(|path| {
                let holds = condition_holds_in_world(rules, &claim.condition, path.world());
                Ok(holds == Ok(*expected))
            }),
            Until::Rest => self.play_calmest_path(|path| {
                let world = path.world();
                Ok(scheduler.is_network_idle(world) && scheduler.immediate_step(world)?.is_none())
            }),
            Until::Never(claim) => self.play_until_liveness_violation(*claim),
            Until::Time(ms) => {
                self.play_for_duration(&[], *ms)?;
                Ok(())
            }
        }
    }

    /// Plays until each of these actors has handled the message or done the action of `until`.
    fn play_until_each_has_acted(
        &mut self,
        actors: &[ActorId],
        until: &Until,
    ) -> Result<(), SearchFailure> {
        let rules = self.config.rules;

        // Whatever has already happened in this beat counts.
        let mut remaining = actors.to_vec();
        for step in &self.actor_steps {
            remaining.retain(|actor| !step.satisfies(rules, until, *actor));
        }

        // One small search for whichever actor is next costs far less than one search for all.
        while !remaining.is_empty() {
            let is_awaited = |step: &ActorStep| {
                remaining
                    .iter()
                    .any(|actor| step.satisfies(rules, until, *actor))
            };
            self.play_calmest_path(|path| Ok(path.last_actor_step().is_some_and(is_awaited)))?;

            let n_before = remaining.len();
            let last = self.actor_steps.last().expect("the path ends with one");
            remaining.retain(|actor| !last.satisfies(rules, until, *actor));
            assert!(remaining.len() < n_before, "each search makes progress");
        }
        Ok(())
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
            for act in clicks::resolve_click(&click.action, self.config.rules, &run) {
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

        let rules = self.config.rules;
        let done = events
            .iter()
            .filter_map(|event| ActorStep::from_outcome(rules, event.step, &event.outcome));
        self.actor_steps.extend(done);
    }

    /// Finds the calmest run that can go on forever without fulfilling an `eventually` claim.
    fn play_until_liveness_violation(&mut self, claim: ClaimId) -> Result<(), SearchFailure> {
        let (rules, opening) = (self.config.rules, self.config.opening);
        let earlier = self.steps.clone();
        let definition = &rules.program.claims[claim];
        let loop_start =
            |steps: &[Step]| lasso::find_violating_loop_start(definition, rules, opening, steps);

        self.play_calmest_path(|path| {
            // The loop may begin in an earlier beat, so the run is examined from its opening.
            let steps = [&earlier[..], &path.steps()].concat();
            Ok(loop_start(&steps)?.is_some())
        })?;
        let loop_start = loop_start(&self.steps)?.expect("the search has found it");

        self.liveness_violation = Some((claim, self.steps[..loop_start].to_vec()));
        Ok(())
    }

    /// Ends a story: plays until no message is in flight and no actor acts by itself. If actors
    /// need clicks, delivered messages may stay queued.
    fn deliver_remaining_messages(&mut self) -> Result<(), SearchFailure> {
        let (drive, scheduler) = (self.config.drive, self.scheduler());
        self.play_calmest_path(|path| {
            let world = path.world();
            let acts = drive.is_automatic() && scheduler.immediate_step(world)?.is_some();
            Ok(scheduler.is_network_idle(world) && !acts)
        })
    }

    /// Finds the calmest path from the current state for which `is_goal` holds, and takes it.
    fn play_calmest_path(
        &mut self,
        is_goal: impl Fn(Path<'_>) -> EvalResult<bool>,
    ) -> Result<(), SearchFailure> {
        let states_max = if self.is_draft {
            DRAFT_STATES_MAX
        } else {
            STATES_MAX
        };
        let mut search = Search::new(self.scheduler(), self.world.clone(), states_max);
        let found = search.find(is_goal);
        // A search that fails has done work too.
        self.n_steps_played += search.n_steps_tried();

        let path = search.path_to(found?);
        self.world = path.world().clone();
        self.steps.extend(path.steps());
        self.actor_steps.extend(path.actor_steps());
        Ok(())
    }

    fn scheduler(&self) -> Scheduler<'a> {
        Scheduler::new(self.config.rules, self.config.drive)
    }

    /// Lets the messages that cannot arrive get lost before the beat ends. Delivering such a
    /// message drops it.
    fn drop_undeliverable_messages(&mut self) -> EvalResult<()> {
        let flying = self.world.flying.iter();
        let doomed: Vec<Step> = flying
            .filter(|flying| will_be_lost_on_arrival(self.config.rules, &self.world, flying))
            .map(|flying| Step::Deliver(flying.id))
            .collect();

        for step in doomed {
            self.world.apply(self.config.rules, step)?;
            self.steps.push(step);
        }
        Ok(())
    }
}

/// Approximates the plain text of a sentence, by removing HTML tags, asterisks and backticks.
///
/// This does not parse Markdown. Every `<` counts as the start of a tag, so `a < b wins` loses all
/// that follows the `a`.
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
