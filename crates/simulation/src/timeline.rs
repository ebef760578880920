//! Turns a seed and timed clicks into a run: a discrete-event simulation of what happens, and when.
//!
//! There is one event queue, ordered by time in whole milliseconds and then by sequence number.
//! Every run is played by this code, however far, so the state is a function of the run and the
//! time.

use crate::fault::Fault;
use crate::settle::{ARRIVALS_MAX, Drive, is_immediate, settle};
use crate::timing::Timing;
use crate::waits::{Wait, Waits};
use crate::world::{Envelope, EnvelopeId, Happened, Next, Rules, Step, World};
use protocol::evaluate::{Channel, Choice, Computed, RuntimeError};
use protocol::program::{Rule, Trigger};
use protocol::value::ActorId;
use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};

/// The maximum length of a run, in milliseconds.
pub const RUN_MS_MAX: u32 = 600_000;
/// The minimum latency of a message during a story, in milliseconds. The page draws a slower
/// message as waiting half-way.
pub const TRAVEL_MS: u32 = 1_100;
/// The maximum number of events in a run.
pub const EVENTS_MAX: usize = 5_000;
/// The maximum number of messages in a run.
pub const MESSAGES_MAX: usize = 50_000;

/// The schedule of a story. In each of its beats, a reader reads one sentence and sees it happen.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StoryTimes {
    /// The actions and faults, in order.
    pub clicks: Vec<Click>,
    /// Message latencies in milliseconds, by sender, receiver and sequence number. Other messages
    /// do not arrive during the story.
    pub latencies: BTreeMap<(ActorId, ActorId, u32), u32>,
    /// When each beat ends, in milliseconds.
    pub ends: Vec<u32>,
}

/// An input from a reader, with its time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Click {
    /// The time, in milliseconds.
    pub at: u32,
    /// The effect of the click.
    pub act: Act,
}

/// The effect of a click.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Act {
    /// The actor does the next thing that it can do.
    Act(ActorId),
    /// The actor performs this action of its role, even if another one would come first.
    Do(ActorId, Choice),
    /// A fault happens to the actor.
    Actor(Fault, ActorId),
    /// A fault happens to the message in flight with this sender, receiver and sequence number.
    Message(Fault, ActorId, ActorId, u32),
    /// The reader delivers the message with this sender, receiver and sequence number.
    Deliver(ActorId, ActorId, u32),
    /// The reader leaves the story: actors act by themselves again, and messages in flight arrive
    /// soon. A page may have two stories; the number says which.
    Leave(u8),
}

/// The settings that all runs of a scene share.
#[derive(Clone, Copy, Debug)]
pub struct Stage<'a> {
    /// The protocol and the cast.
    pub rules: Rules<'a>,
    /// Whether actors wait for clicks or act by themselves.
    pub drive: Drive,
    /// The world in which the scene opens.
    pub opening: &'a World,
    /// The source of latencies and timer durations.
    pub timing: &'a Timing,
    /// Whether timed actions can happen. They are disabled before a scene opens, so that readers
    /// get to see them.
    pub has_waits: bool,
    /// The story with which the run begins, until the reader leaves it.
    pub told: Option<&'a StoryTimes>,
    /// Whether registers with several possible initial values get a random one. In the first run of
    /// a scene, each gets the first value, as in the picture.
    pub is_varied: bool,
}

/// A step of a run, with its time and outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    /// The time, in milliseconds.
    pub at: u32,
    /// The step.
    pub step: Step,
    /// Its outcome.
    pub happened: Happened,
}

/// A run, played up to some time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Timeline {
    /// The time up to which it was played, in milliseconds.
    pub now: u32,
    /// The world at that time.
    pub world: World,
    /// The events so far, in order.
    pub events: Vec<Event>,
    /// When each message was sent and when it arrives, in milliseconds, by its id.
    pub flights: BTreeMap<EnvelopeId, (u32, u32)>,
    /// For each channel that keeps order, when the last message that was sent on it arrives.
    latest: BTreeMap<Channel, u32>,
    /// The indices of the clicks that had no effect.
    pub idle: Vec<usize>,
    queue: Queue,
    /// For each running timer, its key in the queue and the time at which it started.
    waits: Waits<((u32, u32), u32)>,
    /// When each state since the last click was first reached, by its hash.
    seen: BTreeMap<u64, u32>,
    /// If the run has returned to an earlier state and would repeat itself forever, the time of
    /// that earlier state in milliseconds.
    pub repeats_from: Option<u32>,
    /// Whether a story is playing. If so, actors do not act by themselves.
    is_told: bool,
}

/// Pending events, ordered by time in milliseconds and then by sequence number.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Queue {
    all: BTreeMap<(u32, u32), Due>,
    sequence: u32,
}

impl Queue {
    /// Adds an event, and returns its key.
    fn add(&mut self, time_ms: u32, event: Due) -> (u32, u32) {
        let key = (time_ms, self.sequence);
        self.sequence += 1;
        self.all.insert(key, event);
        key
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Due {
    Arrives(EnvelopeId),
    Waited(ActorId, usize),
}

/// The point up to which a run is played.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Until {
    /// Up to and including this time, in milliseconds.
    Time(u32),
    /// Until no message is in flight and no timer is running.
    Rest,
}

/// Plays a run.
///
/// # Errors
///
/// Fails if a rule causes a runtime error, or the run exceeds its limits.
pub fn play(config: Stage<'_>, clicks: &[Click], until: Until) -> Computed<Timeline> {
    let mut timeline = Timeline::open(config)?;
    timeline.play(config, clicks, until)?;
    Ok(timeline)
}

impl Timeline {
    /// Starts a run at time 0, before any click.
    pub fn open(config: Stage<'_>) -> Computed<Timeline> {
        let mut timeline = Timeline {
            now: 0,
            world: config.opening.clone(),
            events: Vec::new(),
            flights: BTreeMap::new(),
            latest: BTreeMap::new(),
            idle: Vec::new(),
            queue: Queue::default(),
            waits: Waits::none(),
            seen: BTreeMap::new(),
            repeats_from: None,
            is_told: config.told.is_some(),
        };

        // The world may open with messages in flight.
        for index in 0..config.opening.flying.len() {
            timeline.depart(config, index);
        }

        for actor in config.rules.cluster.actors() {
            timeline.begin(config, actor)?;
            timeline.settle(config, actor)?;
        }
        timeline.arrive(config)?;
        Ok(timeline)
    }

    /// Picks an actor's open initial values at random, if the run is configured that way.
    fn begin(&mut self, config: Stage<'_>, actor: ActorId) -> Computed<()> {
        if !config.is_varied || self.is_told {
            return Ok(());
        }

        let state = self.world.actors[actor].clone();
        for (_, rule) in state.beginnings(config.rules, actor) {
            let values = self.world.acting(config.rules, actor).parameters(rule)?;
            let count = values.len();
            let index = config.timing.chosen(actor, rule, 0, count);
            self.apply(config, Step::Do(actor, Choice { rule, nth: index }))?;
        }
        Ok(())
    }

    /// Plays the story's clicks and then the given ones on a run that has just started, and
    /// continues after the last. After an error, the timeline holds everything that happened before
    /// it.
    pub fn play(&mut self, config: Stage<'_>, clicks: &[Click], until: Until) -> Computed<()> {
        // The reader's first click cuts the story short.
        let leave_ms = clicks.first().map_or(RUN_MS_MAX, |click| click.at);
        let story = config
            .told
            .map_or(&[][..], |schedule| schedule.before(leave_ms));

        for (index, click) in story.iter().chain(clicks).enumerate() {
            if matches!(until, Until::Time(time) if click.at > time) {
                return self.run(config, until);
            }

            self.run(config, Until::Time(click.at))?;
            if !self.click(config, click.act)? && index >= story.len() {
                self.idle.push(index - story.len());
            }
        }

        self.run_out(config, until)
    }

    /// Processes pending events. Does not look for cycles, because a later click may break them.
    pub fn run(&mut self, config: Stage<'_>, until: Until) -> Computed<()> {
        self.go_on(config, until, false)
    }

    /// Processes pending events after the last click, and stops if the run returns to an earlier
    /// state.
    pub fn run_out(&mut self, config: Stage<'_>, until: Until) -> Computed<()> {
        self.seen.clear();
        self.go_on(config, until, true)
    }

    fn go_on(&mut self, config: Stage<'_>, until: Until, stops_at_cycle: bool) -> Computed<()> {
        self.repeats_from = None;

        while let Some((&(time_ms, sequence), &event)) = self.queue.all.first_key_value() {
            if stops_at_cycle {
                self.repeats_from = self.was_here_at(config);
            }

            let is_later = matches!(until, Until::Time(time) if time_ms > time);
            if is_later || self.repeats_from.is_some() {
                break;
            }
            self.check_length(time_ms)?;

            self.queue.all.remove(&(time_ms, sequence));
            self.now = time_ms;
            let step = match event {
                Due::Arrives(envelope) => Step::Deliver(envelope),
                Due::Waited(actor, rule) => {
                    let timer_index = self
                        .waits
                        .end(actor, rule)
                        .map_or(0, |(timer_index, _)| timer_index);
                    Step::Do(actor, self.by_chance(config, actor, rule, timer_index)?)
                }
            };
            self.happen(config, step)?;
        }

        if let Until::Time(time) = until {
            self.now = self.now.max(time);
        }
        Ok(())
    }

    /// Fails if continuing the run at this time would exceed one of its limits.
    fn check_length(&self, time_ms: u32) -> Computed<()> {
        let exceeded = if time_ms > RUN_MS_MAX {
            format!("{} s", RUN_MS_MAX / 1000)
        } else if self.events.len() > EVENTS_MAX {
            format!("{EVENTS_MAX} events")
        } else if self.flights.len() > MESSAGES_MAX {
            format!("{MESSAGES_MAX} messages")
        } else {
            return Ok(());
        };

        Err(RuntimeError {
            message: format!("the run still goes on after {exceeded}"),
            range: 0..0,
        })
    }

    /// Returns the earlier time since the last click at which the state was the same as now,
    /// provided that all running timers started and all messages in flight were sent after it. A
    /// rule depends only on its actor's registers and on the message, so from here on the run
    /// repeats itself, except for its timing.
    fn was_here_at(&mut self, config: Stage<'_>) -> Option<u32> {
        // Only runs with a running timer are checked for cycles.
        self.waits.all().next()?;

        let now = self.events.last().map_or(0, |event| event.at);
        let state_hash = hash_of(&self.world, config.rules.program.keeps_order());
        let first_ms = *self.seen.entry(state_hash).or_insert(now);

        let mut flying = self.world.flying.iter();
        let is_all_renewed = self
            .waits
            .all()
            .all(|(_, started_ms)| *started_ms > first_ms)
            && flying.all(|envelope| self.flights[&envelope.id].0 > first_ms);
        is_all_renewed.then_some(first_ms)
    }

    /// Whether no message is in flight and no timer is running.
    pub fn is_at_rest(&self) -> bool {
        self.queue.all.is_empty()
    }

    /// Applies a click. Returns `false` if it has no effect.
    pub fn click(&mut self, config: Stage<'_>, action: Act) -> Computed<bool> {
        let step = match action {
            Act::Actor(fault, actor) => Some(Step::Actor(fault, actor)),
            Act::Message(fault, from, to, sequence) => {
                let id = self.under_way(from, to, sequence);
                id.map(|id| Step::Message(fault, id))
            }
            Act::Deliver(from, to, sequence) => {
                let id = self.under_way(from, to, sequence);
                id.inspect(|id| self.stop(*id)).map(Step::Deliver)
            }
            Act::Do(actor, choice) => Some(Step::Do(actor, choice)),
            Act::Act(actor) => self.could(config, actor)?.map(|next| next.step_of(actor)),
            Act::Leave(_) => return self.leave(config),
        };

        match step {
            Some(step) => self.happen(config, step),
            None => Ok(false),
        }
    }

    /// Leaves the story. Messages in flight arrive soon, without a jump in the picture: one that
    /// the page has drawn half-way continues from there.
    fn leave(&mut self, config: Stage<'_>) -> Computed<bool> {
        if !std::mem::replace(&mut self.is_told, false) {
            return Ok(false);
        }

        // During a story the queue holds only arrivals, so clearing it loses no timers.
        self.queue.all.clear();
        self.latest.clear();
        if config.drive.is_network() {
            for (_, arrival_ms) in self.flights.values_mut() {
                *arrival_ms = RUN_MS_MAX;
            }
        } else {
            self.arrive_soon(config.rules);
        }

        for actor in config.rules.cluster.actors() {
            self.settle(config, actor)?;
        }
        self.arrive(config)?;
        Ok(true)
    }

    /// Reschedules the messages in flight to arrive soon, but not before a reader has seen them.
    fn arrive_soon(&mut self, rules: Rules<'_>) {
        for envelope in self.world.flying.iter().filter(|flying| !flying.is_held) {
            let (sent_ms, planned) = self.flights[&envelope.id];
            let soon = (sent_ms + TRAVEL_MS).max(self.now + TRAVEL_MS / 2);
            let mut arrival_ms = planned.min(soon);

            if rules.program.keeps_order() {
                let latest = self.latest.entry(envelope.channel(rules)).or_default();
                arrival_ms = arrival_ms.max(*latest);
                *latest = arrival_ms;
            }

            self.flights.insert(envelope.id, (sent_ms, arrival_ms));
            self.queue.add(arrival_ms, Due::Arrives(envelope.id));
        }
    }

    /// Finds the message with this sender, receiver and sequence number, if it is in flight.
    fn under_way(&self, from: ActorId, to: ActorId, sequence: u32) -> Option<EnvelopeId> {
        let is_match =
            |flying: &&Envelope| (flying.from, flying.to, flying.nth) == (from, to, sequence);
        self.world
            .flying
            .iter()
            .find(is_match)
            .map(|flying| flying.id)
    }

    /// Returns what an actor would do if it were clicked now. With [`Drive::Step`], a click can
    /// also start a timed action, once no message from or to the actor is in flight.
    pub fn could(&self, config: Stage<'_>, actor: ActorId) -> Computed<Option<Next>> {
        let concerns = |envelope: &Envelope| envelope.from == actor || envelope.to == actor;
        let inboxes = self.world.actors.iter().flat_map(|actor| &actor.inbox);
        let is_quiet = !self.world.flying.iter().chain(inboxes).any(concerns);

        self.world.next(config.rules, actor, |trigger| {
            starts_by_click(config.drive, trigger, is_quiet)
        })
    }

    /// Returns the options that a reader has when clicking an actor now.
    pub fn offers(&self, config: Stage<'_>, actor: ActorId) -> Computed<Vec<Act>> {
        let next = self.could(config, actor)?;
        let options = self.world.offers(config.rules, actor, next)?;
        let is_only = options.len() == 1;
        let role = config.rules.role(actor);

        Ok(options
            .into_iter()
            .map(|next| match next {
                Next::Action(choice) if !is_only || role.rules[choice.rule].begins().is_some() => {
                    Act::Do(actor, choice)
                }
                _ => Act::Act(actor),
            })
            .collect())
    }

    /// Returns the action that runs when a timer fires. If the action has a parameter, its argument
    /// is picked at random.
    fn by_chance(
        &self,
        config: Stage<'_>,
        actor: ActorId,
        rule: usize,
        timer_index: u32,
    ) -> Computed<Choice> {
        let role = config.rules.role(actor);
        if role.rules[rule].choices().is_none() {
            return Ok(Choice::only(rule));
        }

        let mut choices = self.world.acting(config.rules, actor).enabled()?;
        choices.retain(|choice| choice.rule == rule);

        let chosen = config
            .timing
            .chosen(actor, rule, timer_index, choices.len());
        Ok(choices.get(chosen).copied().unwrap_or(Choice::only(rule)))
    }

    /// Applies a step and its immediate consequences. Returns `false` if the step is impossible.
    fn happen(&mut self, config: Stage<'_>, step: Step) -> Computed<bool> {
        if !self.apply(config, step)? {
            return Ok(false);
        }

        if let Some(event) = self.events.last() {
            self.settle(config, event.happened.actor)?;
            self.arrive(config)?;
        }
        Ok(true)
    }

    /// With [`Drive::Network`], delivers the messages that do not wait for readers, in the order of
    /// sending.
    fn arrive(&mut self, config: Stage<'_>) -> Computed<()> {
        if self.is_told {
            return Ok(());
        }

        let is_instant = |flying: &&Envelope| config.drive.is_at_once(flying.message.name);
        for _ in 0..ARRIVALS_MAX {
            let Some(next) = self.world.flying.iter().find(is_instant) else {
                return Ok(());
            };

            let to = next.to;
            self.apply(config, Step::Deliver(next.id))?;
            self.settle(config, to)?;
        }

        let message = "messages never stop arriving: let some of them wait for readers";
        Err(RuntimeError {
            message: message.to_string(),
            range: 0..0,
        })
    }

    /// Applies one step, updates the queue and records the event. Returns `false` if the step is
    /// impossible.
    fn apply(&mut self, config: Stage<'_>, step: Step) -> Computed<bool> {
        let Some(outcome) = self.world.apply(config.rules, step)? else {
            return Ok(false);
        };

        match step {
            Step::Message(Fault::Drop, id) => self.stop(id),
            // During a story, the schedule already says when a held message arrives.
            Step::Message(Fault::Hold, id) if !self.is_told => self.stop(id),
            _ => {}
        }

        // An initial value that is chosen before the scene opens is final.
        if !config.has_waits
            && let Some(register) = outcome.begins(config.rules)
        {
            self.world.actors[outcome.actor].settle_on(register);
        }

        for rule in &outcome.resets {
            if let Some((_, (key, _))) = self.waits.end(outcome.actor, *rule) {
                self.queue.all.remove(&key);
            }
        }

        for id in &outcome.sent {
            // Messages in flight are stored in the order in which they were sent.
            let flying = &self.world.flying;
            let index = flying.binary_search_by_key(id, |envelope| envelope.id);
            self.depart(config, index.expect("what was sent is under way"));
        }

        self.events.push(Event {
            at: self.now,
            step,
            happened: outcome,
        });
        Ok(true)
    }

    /// Removes the arrival of a message from the queue.
    fn stop(&mut self, id: EnvelopeId) {
        self.queue.all.retain(|_, event| *event != Due::Arrives(id));
    }

    /// With an automatic drive, lets an actor act after a step until it can do nothing more, and
    /// then starts or cancels its timers. The timers of actors that read the registers of others
    /// are updated too. No other actor can have become enabled, because all other rules read only
    /// their own actor's registers. Before a scene opens, an actor with open initial values does
    /// nothing.
    fn settle(&mut self, config: Stage<'_>, actor: ActorId) -> Computed<()> {
        let is_open = !self.world.actors[actor].open.is_empty();
        if config.drive == Drive::Step || self.is_told || (is_open && !config.has_waits) {
            return Ok(());
        }

        settle(
            config.rules,
            actor,
            self,
            |timeline| timeline.world.next(config.rules, actor, is_immediate),
            |timeline, next| timeline.apply(config, next.step_of(actor)).map(drop),
        )?;

        // Settling has evaluated all its guards, so skipping this hides no error in them.
        if config.rules.role(actor).rules.iter().any(waits_for_time) {
            self.wait(config, actor)?;
        }

        for other in config.rules.cluster.actors() {
            if other != actor && config.rules.role(other).looks() {
                self.wait(config, other)?;
            }
        }
        Ok(())
    }

    fn wait(&mut self, config: Stage<'_>, actor: ActorId) -> Computed<()> {
        if !config.has_waits || config.drive.is_network() {
            return Ok(());
        }

        let now = self.now;
        let queue = &mut self.queue;
        let start_timer = |timer: Wait| {
            let (min_ms, max_ms) = timer.bounds;
            let duration_ms = config
                .timing
                .wait(actor, timer.rule, timer.nth, min_ms, max_ms);
            (
                queue.add(now + duration_ms, Due::Waited(actor, timer.rule)),
                now,
            )
        };
        let cancelled = self
            .waits
            .update(config.rules, &self.world, actor, start_timer)?;

        for (key, _) in cancelled {
            self.queue.all.remove(&key);
        }
        Ok(())
    }

    /// Records the flight of the message at `index` among those in flight, and schedules its
    /// arrival.
    fn depart(&mut self, config: Stage<'_>, index: usize) {
        let envelope = &self.world.flying[index];
        let arrival = self.arrival(config, envelope);
        let arrival_ms = arrival.unwrap_or(RUN_MS_MAX);
        self.flights.insert(envelope.id, (self.now, arrival_ms));

        if arrival.is_some() {
            self.queue.add(arrival_ms, Due::Arrives(envelope.id));
            if config.rules.program.keeps_order() {
                self.latest
                    .insert(envelope.channel(config.rules), arrival_ms);
            }
        }
    }

    /// Returns the arrival time of a message that is sent now, or `None` if it waits for the
    /// reader. Where channels keep order, it arrives after its predecessor even if that one gets
    /// lost, so a loss does not change when other messages arrive.
    fn arrival(&self, config: Stage<'_>, envelope: &Envelope) -> Option<u32> {
        let Envelope { from, to, nth, .. } = *envelope;
        let previous_ms = self.latest.get(&envelope.channel(config.rules));

        let arrival_ms = if let Some(story) = config.told.filter(|_| self.is_told) {
            // A story may have been written when channels did not keep order.
            let planned = self.now + story.latencies.get(&(from, to, nth))?;
            planned.max(previous_ms.copied().unwrap_or(0))
        } else if config.drive.is_network() {
            return None;
        } else {
            let latency =
                match previous_ms.and_then(|previous_ms| previous_ms.checked_sub(self.now)) {
                    Some(previous_ms) => config.timing.latency_behind(from, to, nth, previous_ms),
                    None => config.timing.latency(from, to, nth),
                };
            self.now + latency
        };

        Some(arrival_ms)
    }
}

/// Whether a rule is an action `after` some time.
fn waits_for_time(rule: &Rule) -> bool {
    matches!(rule.trigger, Trigger::Action { after: Some(_), .. })
}

/// Whether a click on an actor starts a rule with this trigger. An actor `is_quiet` if no message
/// from or to it is in flight.
fn starts_by_click(drive: Drive, trigger: &Trigger, is_quiet: bool) -> bool {
    match (drive, trigger) {
        (Drive::Step, Trigger::Action { after: Some(_), .. }) => is_quiet,
        (Drive::Step, _) => true,
        (Drive::Auto, Trigger::Action { by_hand, .. }) => *by_hand,
        // Time stands still, so a reader also ends what waits for it.
        (Drive::Network(_), Trigger::Action { by_hand, after, .. }) => *by_hand || after.is_some(),
        (Drive::Auto | Drive::Network(_), _) => false,
    }
}

/// Hashes the state of a world: the actors, their inboxes, and the messages in flight, whose order
/// counts only where channels keep order. Callers store only the hash, because a run may have
/// thousands of messages in flight at as many moments.
pub fn hash_of(world: &World, keeps_order: bool) -> u64 {
    let mut hasher = DefaultHasher::new();

    for actor in &world.actors {
        let inbox = &actor.inbox;
        (actor.alive, actor.network, &actor.registers, inbox.len()).hash(&mut hasher);
        for envelope in inbox {
            hash_of_message(envelope).hash(&mut hasher);
        }
    }

    let flying = world.flying.iter().map(hash_of_message);
    if keeps_order {
        flying.for_each(|message| message.hash(&mut hasher));
    } else {
        // A sum does not depend on the order and, unlike XOR, does not cancel duplicates.
        flying.fold(0, u64::wrapping_add).hash(&mut hasher);
    }

    hasher.finish()
}

fn hash_of_message(envelope: &Envelope) -> u64 {
    let mut hasher = DefaultHasher::new();
    (envelope.from, envelope.to, &envelope.message).hash(&mut hasher);
    hasher.finish()
}
