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

use crate::compiled::{Compiled, View, Word, word};
use crate::finding::{Counterexample, Finding, Unit, Violation};
use crate::question::{Bounds, OnProgress, Question};
use crate::threads;
use protocol::claim::ClaimKind;
use protocol::evaluate::Computed;
use protocol::program::{Claim, ClaimId};
use protocol::value::ActorId;
use simulation::chance::Stream;
use simulation::claims;
use simulation::fault::Fault;
use simulation::settle::Drive;
use simulation::timeline::{Act, Click, EVENTS_MAX, Event, Stage, Timeline, Until, play};
use simulation::timing::Timing;
use simulation::world::{Rules, World};
use std::collections::BTreeSet;

/// The length of a run, in milliseconds.
const RUN_MS: u32 = 60_000;
/// The number of events after which a run stops, well before the simulator would report an error.
const RUN_EVENTS: usize = EVENTS_MAX / 2;
/// The longest pause between two random actions or faults, in milliseconds.
const PAUSE_MS: u32 = 1_500;
/// Out of this many rolls, one each is a crash (0), a restart (1), a loss (2), an isolation or
/// partition (3), and the end of one (4). The others are actions.
const RARE: u32 = 12;
/// The maximum number of runs between two progress reports.
const ROUND: u32 = 256;
/// How much later a violation may occur once a click is removed, because other messages then get
/// other latencies.
const LATER_MS: u32 = 10_000;
/// How many shorter pauses are tried before each click of a counterexample.
const PAUSES: u32 = 64;

/// Plays `runs` timed runs, or fewer if one finds a violation.
pub fn search(
    spec: &Question<'_>,
    seed: u32,
    runs: u32,
    limits: Bounds,
    progress: &mut OnProgress<'_>,
) -> Finding {
    let threads = u32::try_from(limits.threads.max(1)).expect("a machine has fewer");
    let chunk_size = spec.states_between_news(ROUND as usize);
    let chunk_size = u32::try_from(chunk_size).unwrap_or(ROUND);

    let mut finding = Finding {
        counted: Unit::Runs,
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
                handles.push(scope.spawn(move || many(spec, seed, share)));
            }

            handles
                .into_iter()
                .map(|handle| handle.join().expect("a run cannot panic"))
                .collect()
        });

        for (found, failed) in found {
            finding.add(found);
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
    finding.broken = failure.map(|(_, failure)| failure);
    finding
}

/// Plays one thread's share of the runs. Stops at the first counterexample, and returns it with the
/// index of its run.
fn many(
    spec: &Question<'_>,
    seed: u32,
    run_indices: impl Iterator<Item = u32>,
) -> (Finding, Option<(u32, Counterexample)>) {
    let mut finding = Finding::default();
    let checker = TimedClaims::of(spec);
    for run_index in run_indices {
        let mut run = TimedRun::new(&checker, seed, run_index);
        let violation = run.play().err();

        finding.states += 1;
        finding.transitions += run.judged as u64;
        let depth = u32::try_from(run.judged).expect("runs are short");
        finding.depth = finding.depth.max(depth);
        for goal in &run.goals {
            finding.goals.insert(*goal, Vec::new());
        }

        if let Some(violation) = violation {
            return (finding, Some((run_index, run.shortened(violation))));
        }

        if run.is_over
            && let Some(outcome) = claims::outcome_in(spec.rules, &run.seen)
        {
            *finding.outcomes.entry(outcome).or_default() += 1;
        }
    }
    (finding, None)
}

/// A run, and how far it has been checked.
struct TimedRun<'a> {
    question: &'a Question<'a>,
    asked: &'a TimedClaims<'a>,
    chance: Stream,
    timing: Timing,
    clicks: Vec<Click>,
    /// The world after the last event that was checked.
    seen: World,
    judged: usize,
    events: Vec<Event>,
    goals: BTreeSet<ClaimId>,
    /// Whether nothing more can happen.
    is_over: bool,
}

impl<'a> TimedRun<'a> {
    fn new(checker: &'a TimedClaims<'a>, seed: u32, run_index: u32) -> TimedRun<'a> {
        let spec = checker.question;
        let mut rng = Stream::new([seed, run_index, 0, 4]);
        TimedRun {
            question: spec,
            asked: checker,
            timing: Timing::drawn(rng.below(u32::MAX)),
            chance: rng,
            clicks: Vec::new(),
            seen: spec.start.clone(),
            judged: 0,
            events: Vec::new(),
            goals: BTreeSet::new(),
            is_over: false,
        }
    }

    /// Plays to the end, or to the first violation.
    fn play(&mut self) -> Result<(), Violation> {
        let timing = self.timing.clone();
        let stage = stage(self.question, &timing);
        self.asked.state(&self.seen, &mut self.goals)?;

        let mut timeline = Timeline::open(stage)?;
        let mut time_ms = 0;
        loop {
            time_ms += 1 + self.chance.below(PAUSE_MS);
            let played = timeline.run(stage, Until::Time(time_ms));
            // A violation among the events before a runtime error comes first.
            self.judge(&timeline.events)?;
            played?;

            let action = self.choose(stage, &timeline)?;
            self.is_over = action.is_none() && timeline.is_at_rest();
            if self.is_over || time_ms > RUN_MS || timeline.events.len() > RUN_EVENTS {
                return Ok(());
            }

            let Some(action) = action else { continue };
            self.clicks.push(Click {
                at: time_ms,
                act: action,
            });
            timeline.click(stage, action)?;
            self.judge(&timeline.events)?;
        }
    }

    /// Picks the next action or fault at random.
    fn choose(&mut self, config: Stage<'_>, timeline: &Timeline) -> Computed<Option<Act>> {
        let mut actions = Vec::new();
        for actor in self.question.rules.cluster.actors() {
            actions.extend(timeline.offers(config, actor)?);
        }

        // If nothing else can happen, actors that are down either restart now or stay down.
        let roll = self.chance.below(RARE);
        let wants_restart =
            roll == 1 || (actions.is_empty() && timeline.is_at_rest() && roll.is_multiple_of(2));

        let faults = self.faults(roll, wants_restart, &timeline.world);
        let candidates = if faults.is_empty() { actions } else { faults };
        let count = u32::try_from(candidates.len()).expect("a run has few of them");
        Ok((count > 0).then(|| candidates[self.chance.below(count) as usize]))
    }

    /// Returns the faults that can happen now, of the kind that `roll` selects: see [`FAULT_ODDS`].
    fn faults(&self, roll: u32, wants_restart: bool, world: &World) -> Vec<Act> {
        let Question { rules, faults, .. } = self.question;
        let actors: Vec<ActorId> = rules.cluster.actors().collect();
        let service = actors
            .iter()
            .filter(|target| !World::is_outside(*rules, **target));
        let mut actions = Vec::new();

        if roll == 0 && faults.crashes {
            let up = service
                .clone()
                .filter(|target| world.actors[**target].alive);
            actions.extend(up.map(|target| Act::Actor(Fault::Kill, *target)));
        }
        if wants_restart && faults.restarts {
            let down = actors.iter().filter(|target| !world.actors[**target].alive);
            actions.extend(down.map(|target| Act::Actor(Fault::Restart, *target)));
        }
        if roll == 2 && faults.losses {
            let flying = world.flying.iter();
            actions.extend(
                flying.map(|target| Act::Message(Fault::Drop, target.from, target.to, target.nth)),
            );
        }

        let network: &[Fault] = match roll {
            3 if faults.isolates => &[Fault::Isolate, Fault::Split],
            4 if faults.isolates => &[Fault::Heal],
            _ => &[],
        };

        // Healing needs an actor that is cut off; isolating or splitting needs one that is not.
        for actor in service.filter(|target| world.actors[**target].is_cut_off() == (roll == 4)) {
            actions.extend(network.iter().map(|fault| Act::Actor(*fault, *actor)));
        }
        actions
    }

    /// Checks the events since the last call.
    fn judge(&mut self, events: &[Event]) -> Result<(), Violation> {
        let new = &events[self.judged..];
        let violation = self.asked.events(new, &mut self.seen, &mut self.goals);
        let count = violation.as_ref().map_or(new.len(), |(index, _)| index + 1);
        self.events.extend_from_slice(&new[..count]);
        self.judged += count;
        violation.map_or(Ok(()), |(_, violation)| Err(violation))
    }

    /// Turns the run into a counterexample, without the clicks and pauses that the violation does
    /// not need.
    fn shortened(self, violation: Violation) -> Counterexample {
        let mut best = broken(violation, self.events);
        let end = best.events.last().map_or(0, |event| event.at).max(1);
        let until = self.clicks.last().map_or(end, |click| end.max(click.at)) + LATER_MS;
        let replay = Replay {
            asked: self.asked,
            timing: &self.timing,
            until,
        };

        let mut clicks = self.clicks;
        let mut index = 0;
        while index < clicks.len() {
            let mut fewer = clicks.clone();
            fewer.remove(index);
            match replay.again(&fewer, &best.violation) {
                // Clicks that were needed only for the removed one can go now, so start again.
                Some(broken) => (clicks, best, index) = (fewer, broken, 0),
                None => index += 1,
            }
        }
        replay.sooner(clicks, best)
    }
}

/// Checks the events of timed runs against the claims, which are compiled where possible.
struct TimedClaims<'a> {
    question: &'a Question<'a>,
    compiled: Vec<Option<Compiled>>,
    /// Whether a claim asks what is in flight.
    counts: bool,
    /// Whether there is a step invariant about a computed value.
    follows: bool,
}

impl<'a> TimedClaims<'a> {
    fn of(spec: &'a Question<'a>) -> TimedClaims<'a> {
        let Rules { program, cluster } = spec.rules;
        let compile = |claim: &Claim| Compiled::of(&claim.condition.body, cluster);
        TimedClaims {
            question: spec,
            compiled: program.claims.iter().map(compile).collect(),
            counts: program.asked_of_messages() != 0,
            follows: program.claims.iter().any(Claim::is_followed),
        }
    }

    /// Applies events one by one, and returns the first violation with the index of its event.
    fn events(
        &self,
        events: &[Event],
        world: &mut World,
        goals: &mut BTreeSet<ClaimId>,
    ) -> Option<(usize, Violation)> {
        events
            .iter()
            .enumerate()
            .find_map(|(index, event)| Some((index, self.event(event, world, goals).err()?)))
    }

    /// Applies an event, and checks both the step and the state after it.
    fn event(
        &self,
        event: &Event,
        world: &mut World,
        goals: &mut BTreeSet<ClaimId>,
    ) -> Result<(), Violation> {
        let rules = self.question.rules;
        let actor = event.happened.actor;
        let before = world.actors[actor].clone();
        let world_before = self.follows.then(|| world.clone());
        world.apply(rules, event.step)?;

        let after = &world.actors[actor];
        let is_same = (&before.registers, before.alive) == (&after.registers, after.alive);
        if is_same && !self.counts {
            return Ok(());
        }

        if event.happened.begins(rules).is_none() {
            let role = rules.cluster.role(actor);

            let mut claims = rules.program.numbered_claims();
            let violated = claims.find(|(_, claim)| {
                claims::breaks(claim, role, &before.registers, &after.registers)
            });
            if let Some((violated, _)) = violated {
                return Err(Violation::Claim(violated));
            }

            if let Some(before) = world_before {
                self.followed(&before, world)?;
            }
        }
        self.state(world, goals)
    }

    /// Checks a step against the step invariants about computed values.
    fn followed(&self, before: &World, after: &World) -> Result<(), Violation> {
        let rules = self.question.rules;
        let claims = rules.program.numbered_claims();
        for (id, claim) in claims.filter(|(_, candidate)| candidate.is_followed()) {
            if !claims::keeps_in(rules, claim, before, after)? {
                return Err(Violation::Claim(id));
            }
        }
        Ok(())
    }

    /// Checks a state, and records the goals that hold there.
    fn state(&self, world: &World, goals: &mut BTreeSet<ClaimId>) -> Result<(), Violation> {
        let Rules { program, cluster } = self.question.rules;
        let mut words: Vec<Vec<Word>> = Vec::new();
        let mut alive = 0;
        for (index, actor) in world.actors.iter().enumerate() {
            words.push(actor.registers.iter().map(word).collect());
            alive |= u64::from(actor.alive) << index;
        }

        let registers: Vec<&[Word]> = words.iter().map(Vec::as_slice).collect();
        let state = View {
            cluster,
            everyone: &registers,
            alive,
        };

        for (id, claim) in program.numbered_claims() {
            let is_goal = claim.kind == ClaimKind::Goal;
            if !claim.is_invariant() && (!is_goal || goals.contains(&id)) {
                continue;
            }

            let compiled = self.compiled[id.0].as_ref();
            let holds = match compiled.and_then(|expr| state.value(expr, &mut [0; 8])) {
                Some(word) => word == 1,
                None => claims::holds_in(self.question.rules, &claim.condition, world)?,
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
struct Replay<'a> {
    asked: &'a TimedClaims<'a>,
    timing: &'a Timing,
    until: u32,
}

impl Replay<'_> {
    /// Plays some clicks, and returns the run if it ends in the same violation.
    fn again(&self, clicks: &[Click], violation: &Violation) -> Option<Counterexample> {
        let spec = self.asked.question;
        // A run that ends in a runtime error has no events to show; the longer one is kept.
        let timeline = play(stage(spec, self.timing), clicks, Until::Time(self.until)).ok()?;

        let mut world = spec.start.clone();
        let mut goals = BTreeSet::new();
        let (index, found) = self
            .asked
            .events(&timeline.events, &mut world, &mut goals)?;
        let events = timeline.events[..=index].to_vec();
        (found == *violation).then(|| broken(found, events))
    }

    /// Shortens the pause before each click in turn, if fewer events then lead to the same
    /// violation. Whatever repeats by itself until somebody clicks is of no interest.
    fn sooner(&self, mut clicks: Vec<Click>, mut best: Counterexample) -> Counterexample {
        for index in 0..clicks.len() {
            let before = index.checked_sub(1).map_or(0, |before| clicks[before].at);
            let pause = clicks[index].at - before;
            let shorter = (1..=PAUSES).map(|part| (pause - 1) * part / PAUSES);

            let found = shorter.filter_map(|shift_ms| {
                let mut earlier = clicks.clone();
                earlier[index..]
                    .iter_mut()
                    .for_each(|click| click.at -= shift_ms);
                Some((self.again(&earlier, &best.violation)?, earlier))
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

fn broken(violation: Violation, events: Vec<Event>) -> Counterexample {
    Counterexample {
        events,
        ..Counterexample::new(violation, Vec::new())
    }
}

fn stage<'s>(spec: &'s Question<'_>, timing: &'s Timing) -> Stage<'s> {
    Stage {
        rules: spec.rules,
        drive: Drive::Auto,
        opening: &spec.start,
        timing,
        has_waits: true,
        told: None,
        is_varied: true,
    }
}
