//! Timed runs: messages travel and actors wait for as long as they do on a page.
//!
//! In an exhaustive search and in a random walk, an action that waits `after` some milliseconds may
//! happen at any moment. A protocol that depends on durations (a lease that its holder gives up
//! before the server takes it back) breaks there, although it does not break on a clock. Timed runs
//! use the simulator in [`simulation::timeline`]: actors act by themselves, each run has a seed for
//! its latencies and timers, and random clicks do what a reader may do: start a manual action, lose
//! a message, crash and restart an actor, isolate an actor for a while and heal it. This is
//! testing, not proof: a claim that no run violates may still be false.
//!
//! A counterexample consists of a seed and some clicks. It is minimized by removing clicks and
//! moving them earlier, as long as the claim is still violated.

use crate::compiled::{CompiledExpr, Word, WordState, encode_value_as_word};
use crate::finding::{Counterexample, Finding, Unit, Violation};
use crate::spec::{OnProgress, ResourceLimits, SearchSpec};
use crate::threads;
use protocol::claim::ClaimKind;
use protocol::evaluate::EvalResult;
use protocol::program::{Claim, ClaimId};
use protocol::value::ActorId;
use simulation::claims;
use simulation::fault::Fault;
use simulation::rng::SeededRng;
use simulation::settle::Drive;
use simulation::timeline::{
    Click, ClickAction, EVENTS_MAX, Event, RunConfig, Timeline, Until, play_run,
};
use simulation::timing::Timing;
use simulation::world::{Rules, World};
use std::collections::BTreeSet;

/// The length of a run, in milliseconds.
const RUN_MS: u32 = 60_000;
/// The number of events after which a run stops, well before the simulator would report an error.
const RUN_EVENTS_MAX: usize = EVENTS_MAX / 2;
/// The longest pause between two random actions or faults, in milliseconds.
const PAUSE_MS_MAX: u32 = 1_500;
/// Out of this many rolls, one each is a crash (0), a restart (1), a loss (2), an isolation or
/// partition (3), and the end of one (4). The others are actions.
const FAULT_ODDS: u32 = 12;
/// The maximum number of runs between two progress reports.
const PROGRESS_INTERVAL: u32 = 256;
/// How much later a violation may occur once a click is removed, because other messages then get
/// other latencies.
const REPLAY_SLACK_MS: u32 = 10_000;
/// How many shorter pauses are tried before each click of a counterexample.
const PAUSE_CANDIDATES: u32 = 64;

/// Plays `runs` timed runs, or fewer if one finds a violation.
pub fn search(
    spec: &SearchSpec<'_>,
    seed: u32,
    runs: u32,
    limits: ResourceLimits,
    progress: &mut OnProgress<'_>,
) -> Finding {
    let threads = u32::try_from(limits.threads.max(1)).expect("a machine has fewer");
    let chunk_size = spec.states_per_progress_report(PROGRESS_INTERVAL as usize);
    let chunk_size = u32::try_from(chunk_size).unwrap_or(PROGRESS_INTERVAL);

    let mut finding = Finding {
        unit: Unit::Runs,
        ..Finding::default()
    };

    let mut first = 0;
    let mut failure: Option<(u32, Counterexample)> = None;
    while first < runs && failure.is_none() {
        let end = runs.min(first.saturating_add(chunk_size));
        let found: Vec<_> = threads::scope(|scope| {
            let mut handles = Vec::new();
            for thread in 0..threads {
                let share = (first + thread..end).step_by(threads as usize);
                handles.push(scope.spawn(move || play_timed_runs(spec, seed, share)));
            }

            handles
                .into_iter()
                .map(|handle| handle.join().expect("a run cannot panic"))
                .collect()
        });

        // Report the failing run with the lowest index, which does not depend on the number of
        // threads.
        for (found, failed) in found {
            finding.merge(found);
            if let Some(failed) = failed
                && failure
                    .as_ref()
                    .is_none_or(|earliest| failed.0 < earliest.0)
            {
                failure = Some(failed);
            }
        }

        first = end;
        if progress(finding.states, finding.transitions).is_break() {
            break;
        }
    }

    finding.complete = failure.is_none() && first == runs;
    finding.counterexample = failure.map(|(_, failure)| failure);
    finding
}

/// Plays one thread's share of the runs. Stops at the first counterexample, and returns it with the
/// index of its run.
fn play_timed_runs(
    spec: &SearchSpec<'_>,
    seed: u32,
    run_indices: impl Iterator<Item = u32>,
) -> (Finding, Option<(u32, Counterexample)>) {
    let mut finding = Finding::default();
    let checker = EventChecker::new(spec);
    for run_index in run_indices {
        let mut run = TimedRun::new(&checker, seed, run_index);
        let violation = run.play_to_end().err();

        finding.states += 1;
        finding.transitions += run.n_checked as u64;
        let depth = u32::try_from(run.n_checked).expect("runs are short");
        finding.depth = finding.depth.max(depth);
        // A timed run consists of clicks, not moves, so a goal is recorded without a witness.
        for goal in &run.goals {
            finding.goals.insert(*goal, Vec::new());
        }

        if let Some(violation) = violation {
            return (
                finding,
                Some((run_index, run.into_minimal_counterexample(violation))),
            );
        }

        // A run that is cut off could have continued and ended differently.
        if run.is_over
            && let Some(outcome) = claims::format_world_outcome(spec.rules, &run.world)
        {
            *finding.outcomes.entry(outcome).or_default() += 1;
        }
    }
    (finding, None)
}

/// A run, and how far it has been checked.
struct TimedRun<'a> {
    spec: &'a SearchSpec<'a>,
    checker: &'a EventChecker<'a>,
    rng: SeededRng,
    timing: Timing,
    clicks: Vec<Click>,
    /// The world after the last event that was checked.
    world: World,
    n_checked: usize,
    events: Vec<Event>,
    goals: BTreeSet<ClaimId>,
    /// Whether nothing more can happen.
    is_over: bool,
}

impl<'a> TimedRun<'a> {
    fn new(checker: &'a EventChecker<'a>, seed: u32, run_index: u32) -> TimedRun<'a> {
        let spec = checker.spec;
        // The last word of the key separates timed runs from other uses of the same seed.
        let mut rng = SeededRng::new([seed, run_index, 0, 4]);
        TimedRun {
            spec,
            checker,
            timing: Timing::from_seed(rng.next_below(u32::MAX)),
            rng,
            clicks: Vec::new(),
            world: spec.start.clone(),
            n_checked: 0,
            events: Vec::new(),
            goals: BTreeSet::new(),
            is_over: false,
        }
    }

    /// Plays to the end, or to the first violation.
    fn play_to_end(&mut self) -> Result<(), Violation> {
        let timing = self.timing.clone();
        let config = timed_run_config(self.spec, &timing);
        self.checker
            .check_claims_and_record_goals(&self.world, &mut self.goals)?;

        let mut timeline = Timeline::start(config)?;
        let mut time_ms = 0;
        loop {
            // Pauses last at least 1 ms, which `shorten_pauses_between_clicks` relies on.
            time_ms += 1 + self.rng.next_below(PAUSE_MS_MAX);
            let played = timeline.advance(config, Until::Time(time_ms));
            // A violation among the events before a runtime error comes first.
            self.check_new_events(&timeline.events)?;
            played?;

            let action = self.pick_random_action_or_fault(config, &timeline)?;
            self.is_over = action.is_none() && timeline.is_at_rest();
            if self.is_over || time_ms > RUN_MS || timeline.events.len() > RUN_EVENTS_MAX {
                return Ok(());
            }

            let Some(action) = action else { continue };
            self.clicks.push(Click { time_ms, action });
            timeline.apply_click(config, action)?;
            self.check_new_events(&timeline.events)?;
        }
    }

    /// Picks the next action or fault at random.
    fn pick_random_action_or_fault(
        &mut self,
        config: RunConfig<'_>,
        timeline: &Timeline,
    ) -> EvalResult<Option<ClickAction>> {
        let mut actions = Vec::new();
        for actor in self.spec.rules.cluster.actors() {
            actions.extend(timeline.click_options(config, actor)?);
        }

        // If nothing else can happen, actors that are down either restart now or stay down.
        let roll = self.rng.next_below(FAULT_ODDS);
        let wants_restart =
            roll == 1 || (actions.is_empty() && timeline.is_at_rest() && roll.is_multiple_of(2));

        let faults = self.faults_for_random_roll(roll, wants_restart, &timeline.world);
        let candidates = if faults.is_empty() { actions } else { faults };
        let count = u32::try_from(candidates.len()).expect("a run has few of them");
        Ok((count > 0).then(|| candidates[self.rng.next_below(count) as usize]))
    }

    /// Returns the faults that can happen now, of the kind that `roll` selects: see [`FAULT_ODDS`].
    fn faults_for_random_roll(
        &self,
        roll: u32,
        wants_restart: bool,
        world: &World,
    ) -> Vec<ClickAction> {
        let SearchSpec { rules, faults, .. } = self.spec;
        let actors: Vec<ActorId> = rules.cluster.actors().collect();
        let service = actors
            .iter()
            .filter(|target| !World::is_outside_service(*rules, **target));
        let mut actions = Vec::new();

        if roll == 0 && faults.crashes {
            let up = service
                .clone()
                .filter(|target| world.actors[**target].alive);
            actions.extend(up.map(|target| ClickAction::ActorFault(Fault::Kill, *target)));
        }
        if wants_restart && faults.restarts {
            let down = actors.iter().filter(|target| !world.actors[**target].alive);
            actions.extend(down.map(|target| ClickAction::ActorFault(Fault::Restart, *target)));
        }
        if roll == 2 && faults.losses {
            let flying = world.flying.iter();
            actions.extend(flying.map(|target| {
                ClickAction::MessageFault(Fault::Drop, target.from, target.to, target.nth)
            }));
        }

        let network: &[Fault] = match roll {
            3 if faults.isolates => &[Fault::Isolate, Fault::Split],
            4 if faults.isolates => &[Fault::Heal],
            _ => &[],
        };

        // Healing needs an actor that is cut off; isolating or splitting needs one that is not.
        for actor in
            service.filter(|target| world.actors[**target].is_disconnected() == (roll == 4))
        {
            actions.extend(
                network
                    .iter()
                    .map(|fault| ClickAction::ActorFault(*fault, *actor)),
            );
        }
        actions
    }

    /// Checks the events since the last call.
    fn check_new_events(&mut self, events: &[Event]) -> Result<(), Violation> {
        let new = &events[self.n_checked..];
        let violation = self
            .checker
            .apply_and_check_events(new, &mut self.world, &mut self.goals);
        // Keep no events after the violation, so that the counterexample ends with it.
        let count = violation.as_ref().map_or(new.len(), |(index, _)| index + 1);
        self.events.extend_from_slice(&new[..count]);
        self.n_checked += count;
        violation.map_or(Ok(()), |(_, violation)| Err(violation))
    }

    /// Turns the run into a counterexample, without the clicks and pauses that the violation does
    /// not need.
    fn into_minimal_counterexample(self, violation: Violation) -> Counterexample {
        let mut best = timed_counterexample(violation, self.events);
        let end = best.events.last().map_or(0, |event| event.time_ms).max(1);
        let until = self
            .clicks
            .last()
            .map_or(end, |click| end.max(click.time_ms))
            + REPLAY_SLACK_MS;
        let replay = Replayer {
            checker: self.checker,
            timing: &self.timing,
            end_ms: until,
        };

        let mut clicks = self.clicks;
        let mut index = 0;
        while index < clicks.len() {
            let mut fewer = clicks.clone();
            fewer.remove(index);
            match replay.reproduce_violation(&fewer, &best.violation) {
                // Clicks that were needed only for the removed one can go now, so start again.
                Some(broken) => (clicks, best, index) = (fewer, broken, 0),
                None => index += 1,
            }
        }
        replay.shorten_pauses_between_clicks(clicks, best)
    }
}

/// Checks the events of timed runs against the claims, which are compiled where possible.
struct EventChecker<'a> {
    spec: &'a SearchSpec<'a>,
    compiled: Vec<Option<CompiledExpr>>,
    /// Whether a claim asks what is in flight.
    observes_messages: bool,
    /// Whether there is a step invariant about a computed value.
    has_computed_step_invariants: bool,
}

impl<'a> EventChecker<'a> {
    fn new(spec: &'a SearchSpec<'a>) -> EventChecker<'a> {
        let Rules { program, cluster } = spec.rules;
        let compile = |claim: &Claim| CompiledExpr::compile(&claim.condition.body, cluster);
        EventChecker {
            spec,
            compiled: program.claims.iter().map(compile).collect(),
            observes_messages: program.queried_in_flight_message_mask() != 0,
            has_computed_step_invariants: program
                .claims
                .iter()
                .any(Claim::is_never_claim_on_expression),
        }
    }

    /// Applies events one by one, and returns the first violation with the index of its event.
    fn apply_and_check_events(
        &self,
        events: &[Event],
        world: &mut World,
        goals: &mut BTreeSet<ClaimId>,
    ) -> Option<(usize, Violation)> {
        events.iter().enumerate().find_map(|(index, event)| {
            Some((
                index,
                self.apply_and_check_event(event, world, goals).err()?,
            ))
        })
    }

    /// Applies an event, and checks both the step and the state after it.
    fn apply_and_check_event(
        &self,
        event: &Event,
        world: &mut World,
        goals: &mut BTreeSet<ClaimId>,
    ) -> Result<(), Violation> {
        let rules = self.spec.rules;
        let actor = event.outcome.actor;
        let before = world.actors[actor].clone();
        // Copying the whole world is only worth it for step invariants that may read any actor.
        let world_before = self.has_computed_step_invariants.then(|| world.clone());
        world.apply(rules, event.step)?;

        let after = &world.actors[actor];
        let is_same = (&before.registers, before.alive) == (&after.registers, after.alive);
        // Claims see nothing new, so they are as true as before.
        if is_same && !self.observes_messages {
            return Ok(());
        }

        // Choosing an initial value is no change: the run could have started with that value.
        if event.outcome.initialized_register(rules).is_none() {
            let role = rules.cluster.role_of(actor);

            let mut claims = rules.program.claims_with_ids();
            let violated = claims.find(|(_, claim)| {
                claims::violates_register_invariant(
                    claim,
                    role,
                    &before.registers,
                    &after.registers,
                )
            });
            if let Some((violated, _)) = violated {
                return Err(Violation::Claim(violated));
            }

            if let Some(before) = world_before {
                self.check_computed_step_invariants(&before, world)?;
            }
        }
        self.check_claims_and_record_goals(world, goals)
    }

    /// Checks a step against the step invariants about computed values.
    fn check_computed_step_invariants(
        &self,
        before: &World,
        after: &World,
    ) -> Result<(), Violation> {
        let rules = self.spec.rules;
        let claims = rules.program.claims_with_ids();
        for (id, claim) in claims.filter(|(_, candidate)| candidate.is_never_claim_on_expression())
        {
            if !claims::step_invariant_holds(rules, claim, before, after)? {
                return Err(Violation::Claim(id));
            }
        }
        Ok(())
    }

    /// Checks a state, and records the goals that hold there.
    fn check_claims_and_record_goals(
        &self,
        world: &World,
        goals: &mut BTreeSet<ClaimId>,
    ) -> Result<(), Violation> {
        let Rules { program, cluster } = self.spec.rules;
        let mut words: Vec<Vec<Word>> = Vec::new();
        let mut alive = 0;
        for (index, actor) in world.actors.iter().enumerate() {
            words.push(actor.registers.iter().map(encode_value_as_word).collect());
            alive |= u64::from(actor.alive) << index;
        }

        let registers: Vec<&[Word]> = words.iter().map(Vec::as_slice).collect();
        let state = WordState {
            cluster,
            registers: &registers,
            alive,
        };

        for (id, claim) in program.claims_with_ids() {
            let is_goal = claim.kind == ClaimKind::Goal;
            // A goal has to be reached only once in a run.
            if !claim.is_invariant() && (!is_goal || goals.contains(&id)) {
                continue;
            }

            // The compiled form is faster. Where it has no answer, the interpreter decides. The
            // array holds the values of quantified variables.
            let compiled = self.compiled[id.0].as_ref();
            let holds = match compiled.and_then(|expr| state.eval(expr, &mut [0; 8])) {
                Some(word) => word == 1,
                None => claims::condition_holds_in_world(self.spec.rules, &claim.condition, world)?,
            };

            match (holds, is_goal) {
                (false, false) => return Err(Violation::Claim(id)),
                (true, true) => drop(goals.insert(id)),
                _ => {}
            }
        }
        Ok(())
    }
}

/// Replays a run with the same timing but other clicks.
struct Replayer<'a> {
    checker: &'a EventChecker<'a>,
    timing: &'a Timing,
    end_ms: u32,
}

impl Replayer<'_> {
    /// Plays some clicks, and returns the run if it ends in the same violation.
    fn reproduce_violation(
        &self,
        clicks: &[Click],
        violation: &Violation,
    ) -> Option<Counterexample> {
        let spec = self.checker.spec;
        // A run that ends in a runtime error has no events to show; the longer one is kept.
        let timeline = play_run(
            timed_run_config(spec, self.timing),
            clicks,
            Until::Time(self.end_ms),
        )
        .ok()?;

        let mut world = spec.start.clone();
        let mut goals = BTreeSet::new();
        let (index, found) =
            self.checker
                .apply_and_check_events(&timeline.events, &mut world, &mut goals)?;
        let events = timeline.events[..=index].to_vec();
        (found == *violation).then(|| timed_counterexample(found, events))
    }

    /// Shortens the pause before each click in turn, if fewer events then lead to the same
    /// violation. Whatever repeats by itself until somebody clicks is of no interest.
    fn shorten_pauses_between_clicks(
        &self,
        mut clicks: Vec<Click>,
        mut best: Counterexample,
    ) -> Counterexample {
        for index in 0..clicks.len() {
            let before = index
                .checked_sub(1)
                .map_or(0, |before| clicks[before].time_ms);
            let pause = clicks[index].time_ms - before;
            // The shifts are evenly spaced, and the largest leaves a pause of 1 ms, so that the
            // clicks keep their order.
            let shorter = (1..=PAUSE_CANDIDATES).map(|part| (pause - 1) * part / PAUSE_CANDIDATES);

            let found = shorter.filter_map(|shift_ms| {
                let mut earlier = clicks.clone();
                // Later clicks move along, so that only this pause changes.
                earlier[index..]
                    .iter_mut()
                    .for_each(|click| click.time_ms -= shift_ms);
                Some((
                    self.reproduce_violation(&earlier, &best.violation)?,
                    earlier,
                ))
            });

            let shortest = found.min_by_key(|(found, _)| found.events.len());
            if let Some((found, earlier)) = shortest
                && found.events.len() < best.events.len()
            {
                (clicks, best) = (earlier, found);
            }
        }
        best
    }
}

fn timed_counterexample(violation: Violation, events: Vec<Event>) -> Counterexample {
    Counterexample {
        events,
        ..Counterexample::new(violation, Vec::new())
    }
}

fn timed_run_config<'s>(spec: &'s SearchSpec<'_>, timing: &'s Timing) -> RunConfig<'s> {
    RunConfig {
        rules: spec.rules,
        drive: Drive::Auto,
        opening: &spec.start,
        timing,
        has_timers: true,
        story: None,
        randomizes_initial_values: true,
    }
}
