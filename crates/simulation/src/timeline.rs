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
    fn add(&mut self, at: u32, due: Due) -> (u32, u32) {
        let key = (at, self.sequence);
        self.sequence += 1;
        self.all.insert(key, due);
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
pub fn play(stage: Stage<'_>, clicks: &[Click], until: Until) -> Computed<Timeline> {
    let mut timeline = Timeline::open(stage)?;
    timeline.play(stage, clicks, until)?;
    Ok(timeline)
}

impl Timeline {
    /// Starts a run at time 0, before any click.
    pub fn open(stage: Stage<'_>) -> Computed<Timeline> {
        let mut timeline = Timeline {
            now: 0,
            world: stage.opening.clone(),
            events: Vec::new(),
            flights: BTreeMap::new(),
            latest: BTreeMap::new(),
            idle: Vec::new(),
            queue: Queue::default(),
            waits: Waits::none(),
            seen: BTreeMap::new(),
            repeats_from: None,
            is_told: stage.told.is_some(),
        };

        // The world may open with messages in flight.
        for nth in 0..stage.opening.flying.len() {
            timeline.depart(stage, nth);
        }

        for actor in stage.rules.cluster.actors() {
            timeline.begin(stage, actor)?;
            timeline.settle(stage, actor)?;
        }
        timeline.arrive(stage)?;
        Ok(timeline)
    }

    /// Picks an actor's open initial values at random, if the run is configured that way.
    fn begin(&mut self, stage: Stage<'_>, actor: ActorId) -> Computed<()> {
        if !stage.is_varied || self.is_told {
            return Ok(());
        }

        let state = self.world.actors[actor].clone();
        for (_, rule) in state.beginnings(stage.rules, actor) {
            let values = self.world.acting(stage.rules, actor).parameters(rule)?;
            let count = values.len();
            let nth = stage.timing.chosen(actor, rule, 0, count);
            self.apply(stage, Step::Do(actor, Choice { rule, nth }))?;
        }
        Ok(())
    }

    /// Plays the story's clicks and then the given ones on a run that has just started, and
    /// continues after the last. After an error, the timeline holds everything that happened before
    /// it.
    pub fn play(&mut self, stage: Stage<'_>, clicks: &[Click], until: Until) -> Computed<()> {
        // The reader's first click cuts the story short.
        let leaves = clicks.first().map_or(RUN_MS_MAX, |click| click.at);
        let story = stage.told.map_or(&[][..], |told| told.before(leaves));

        for (nth, click) in story.iter().chain(clicks).enumerate() {
            if matches!(until, Until::Time(time) if click.at > time) {
                return self.run(stage, until);
            }

            self.run(stage, Until::Time(click.at))?;
            if !self.click(stage, click.act)? && nth >= story.len() {
                self.idle.push(nth - story.len());
            }
        }

        self.run_out(stage, until)
    }

    /// Processes pending events. Does not look for cycles, because a later click may break them.
    pub fn run(&mut self, stage: Stage<'_>, until: Until) -> Computed<()> {
        self.go_on(stage, until, false)
    }

    /// Processes pending events after the last click, and stops if the run returns to an earlier
    /// state.
    pub fn run_out(&mut self, stage: Stage<'_>, until: Until) -> Computed<()> {
        self.seen.clear();
        self.go_on(stage, until, true)
    }

    fn go_on(&mut self, stage: Stage<'_>, until: Until, is_last: bool) -> Computed<()> {
        self.repeats_from = None;

        while let Some((&(at, sequence), &due)) = self.queue.all.first_key_value() {
            if is_last {
                self.repeats_from = self.was_here_at(stage);
            }

            let is_later = matches!(until, Until::Time(time) if at > time);
            if is_later || self.repeats_from.is_some() {
                break;
            }
            self.check_length(at)?;

            self.queue.all.remove(&(at, sequence));
            self.now = at;
            let step = match due {
                Due::Arrives(envelope) => Step::Deliver(envelope),
                Due::Waited(actor, rule) => {
                    let nth = self.waits.end(actor, rule).map_or(0, |(nth, _)| nth);
                    Step::Do(actor, self.by_chance(stage, actor, rule, nth)?)
                }
            };
            self.happen(stage, step)?;
        }

        if let Until::Time(time) = until {
            self.now = self.now.max(time);
        }
        Ok(())
    }

    /// Fails if continuing the run at this time would exceed one of its limits.
    fn check_length(&self, at: u32) -> Computed<()> {
        let past = if at > RUN_MS_MAX {
            format!("{} s", RUN_MS_MAX / 1000)
        } else if self.events.len() > EVENTS_MAX {
            format!("{EVENTS_MAX} events")
        } else if self.flights.len() > MESSAGES_MAX {
            format!("{MESSAGES_MAX} messages")
        } else {
            return Ok(());
        };

        Err(RuntimeError {
            message: format!("the run still goes on after {past}"),
            range: 0..0,
        })
    }

    /// Returns the earlier time since the last click at which the state was the same as now,
    /// provided that all running timers started and all messages in flight were sent after it. A
    /// rule depends only on its actor's registers and on the message, so from here on the run
    /// repeats itself, except for its timing.
    fn was_here_at(&mut self, stage: Stage<'_>) -> Option<u32> {
        // Only runs with a running timer are checked for cycles.
        self.waits.all().next()?;

        let now = self.events.last().map_or(0, |event| event.at);
        let moment = hash_of(&self.world, stage.rules.program.keeps_order());
        let first = *self.seen.entry(moment).or_insert(now);

        let mut flying = self.world.flying.iter();
        let is_new = self.waits.all().all(|(_, begun)| *begun > first)
            && flying.all(|envelope| self.flights[&envelope.id].0 > first);
        is_new.then_some(first)
    }

    /// Whether no message is in flight and no timer is running.
    pub fn is_at_rest(&self) -> bool {
        self.queue.all.is_empty()
    }

    /// Applies a click. Returns `false` if it has no effect.
    pub fn click(&mut self, stage: Stage<'_>, act: Act) -> Computed<bool> {
        let step = match act {
            Act::Actor(fault, actor) => Some(Step::Actor(fault, actor)),
            Act::Message(fault, from, to, nth) => {
                let id = self.under_way(from, to, nth);
                id.map(|id| Step::Message(fault, id))
            }
            Act::Deliver(from, to, nth) => {
                let id = self.under_way(from, to, nth);
                id.inspect(|id| self.stop(*id)).map(Step::Deliver)
            }
            Act::Do(actor, choice) => Some(Step::Do(actor, choice)),
            Act::Act(actor) => self.could(stage, actor)?.map(|next| next.step_of(actor)),
            Act::Leave(_) => return self.leave(stage),
        };

        match step {
            Some(step) => self.happen(stage, step),
            None => Ok(false),
        }
    }

    /// Leaves the story. Messages in flight arrive soon, without a jump in the picture: one that
    /// the page has drawn half-way continues from there.
    fn leave(&mut self, stage: Stage<'_>) -> Computed<bool> {
        if !std::mem::replace(&mut self.is_told, false) {
            return Ok(false);
        }

        // During a story the queue holds only arrivals, so clearing it loses no timers.
        self.queue.all.clear();
        self.latest.clear();
        if stage.drive.is_network() {
            for (_, arrives) in self.flights.values_mut() {
                *arrives = RUN_MS_MAX;
            }
        } else {
            self.arrive_soon(stage.rules);
        }

        for actor in stage.rules.cluster.actors() {
            self.settle(stage, actor)?;
        }
        self.arrive(stage)?;
        Ok(true)
    }

    /// Reschedules the messages in flight to arrive soon, but not before a reader has seen them.
    fn arrive_soon(&mut self, rules: Rules<'_>) {
        for envelope in self.world.flying.iter().filter(|one| !one.is_held) {
            let (left, planned) = self.flights[&envelope.id];
            let soon = (left + TRAVEL_MS).max(self.now + TRAVEL_MS / 2);
            let mut arrives = planned.min(soon);

            if rules.program.keeps_order() {
                let latest = self.latest.entry(envelope.channel(rules)).or_default();
                arrives = arrives.max(*latest);
                *latest = arrives;
            }

            self.flights.insert(envelope.id, (left, arrives));
            self.queue.add(arrives, Due::Arrives(envelope.id));
        }
    }

    /// Finds the message with this sender, receiver and sequence number, if it is in flight.
    fn under_way(&self, from: ActorId, to: ActorId, nth: u32) -> Option<EnvelopeId> {
        let is_it = |flying: &&Envelope| (flying.from, flying.to, flying.nth) == (from, to, nth);
        self.world.flying.iter().find(is_it).map(|flying| flying.id)
    }

    /// Returns what an actor would do if it were clicked now. With [`Drive::Step`], a click can
    /// also start a timed action, once no message from or to the actor is in flight.
    pub fn could(&self, stage: Stage<'_>, actor: ActorId) -> Computed<Option<Next>> {
        let concerns = |envelope: &Envelope| envelope.from == actor || envelope.to == actor;
        let inboxes = self.world.actors.iter().flat_map(|actor| &actor.inbox);
        let is_quiet = !self.world.flying.iter().chain(inboxes).any(concerns);

        self.world.next(stage.rules, actor, |trigger| {
            starts_by_click(stage.drive, trigger, is_quiet)
        })
    }

    /// Returns the options that a reader has when clicking an actor now.
    pub fn offers(&self, stage: Stage<'_>, actor: ActorId) -> Computed<Vec<Act>> {
        let next = self.could(stage, actor)?;
        let all = self.world.offers(stage.rules, actor, next)?;
        let is_only = all.len() == 1;
        let role = stage.rules.role(actor);

        Ok(all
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
        stage: Stage<'_>,
        actor: ActorId,
        rule: usize,
        nth: u32,
    ) -> Computed<Choice> {
        let role = stage.rules.role(actor);
        if role.rules[rule].choices().is_none() {
            return Ok(Choice::only(rule));
        }

        let mut all = self.world.acting(stage.rules, actor).enabled()?;
        all.retain(|choice| choice.rule == rule);

        let chosen = stage.timing.chosen(actor, rule, nth, all.len());
        Ok(all.get(chosen).copied().unwrap_or(Choice::only(rule)))
    }

    /// Applies a step and its immediate consequences. Returns `false` if the step is impossible.
    fn happen(&mut self, stage: Stage<'_>, step: Step) -> Computed<bool> {
        if !self.apply(stage, step)? {
            return Ok(false);
        }

        if let Some(event) = self.events.last() {
            self.settle(stage, event.happened.actor)?;
            self.arrive(stage)?;
        }
        Ok(true)
    }

    /// With [`Drive::Network`], delivers the messages that do not wait for readers, in the order of
    /// sending.
    fn arrive(&mut self, stage: Stage<'_>) -> Computed<()> {
        if self.is_told {
            return Ok(());
        }

        let is_at_once = |flying: &&Envelope| stage.drive.is_at_once(flying.message.name);
        for _ in 0..ARRIVALS_MAX {
            let Some(next) = self.world.flying.iter().find(is_at_once) else {
                return Ok(());
            };

            let to = next.to;
            self.apply(stage, Step::Deliver(next.id))?;
            self.settle(stage, to)?;
        }

        let message = "messages never stop arriving: let some of them wait for readers";
        Err(RuntimeError {
            message: message.to_string(),
            range: 0..0,
        })
    }

    /// Applies one step, updates the queue and records the event. Returns `false` if the step is
    /// impossible.
    fn apply(&mut self, stage: Stage<'_>, step: Step) -> Computed<bool> {
        let Some(happened) = self.world.apply(stage.rules, step)? else {
            return Ok(false);
        };

        match step {
            Step::Message(Fault::Drop, id) => self.stop(id),
            // During a story, the schedule already says when a held message arrives.
            Step::Message(Fault::Hold, id) if !self.is_told => self.stop(id),
            _ => {}
        }

        // An initial value that is chosen before the scene opens is final.
        if !stage.has_waits
            && let Some(register) = happened.begins(stage.rules)
        {
            self.world.actors[happened.actor].settle_on(register);
        }

        for rule in &happened.resets {
            if let Some((_, (due, _))) = self.waits.end(happened.actor, *rule) {
                self.queue.all.remove(&due);
            }
        }

        for id in &happened.sent {
            // Messages in flight are stored in the order in which they were sent.
            let flying = &self.world.flying;
            let at = flying.binary_search_by_key(id, |envelope| envelope.id);
            self.depart(stage, at.expect("what was sent is under way"));
        }

        self.events.push(Event {
            at: self.now,
            step,
            happened,
        });
        Ok(true)
    }

    /// Removes the arrival of a message from the queue.
    fn stop(&mut self, id: EnvelopeId) {
        self.queue.all.retain(|_, due| *due != Due::Arrives(id));
    }

    /// With an automatic drive, lets an actor act after a step until it can do nothing more, and
    /// then starts or cancels its timers. The timers of actors that read the registers of others
    /// are updated too. No other actor can have become enabled, because all other rules read only
    /// their own actor's registers. Before a scene opens, an actor with open initial values does
    /// nothing.
    fn settle(&mut self, stage: Stage<'_>, actor: ActorId) -> Computed<()> {
        let is_open = !self.world.actors[actor].open.is_empty();
        if stage.drive == Drive::Step || self.is_told || (is_open && !stage.has_waits) {
            return Ok(());
        }

        settle(
            stage.rules,
            actor,
            self,
            |timeline| timeline.world.next(stage.rules, actor, is_immediate),
            |timeline, next| timeline.apply(stage, next.step_of(actor)).map(drop),
        )?;

        // Settling has evaluated all its guards, so skipping this hides no error in them.
        if stage.rules.role(actor).rules.iter().any(waits_for_time) {
            self.wait(stage, actor)?;
        }

        for other in stage.rules.cluster.actors() {
            if other != actor && stage.rules.role(other).looks() {
                self.wait(stage, other)?;
            }
        }
        Ok(())
    }

    fn wait(&mut self, stage: Stage<'_>, actor: ActorId) -> Computed<()> {
        if !stage.has_waits || stage.drive.is_network() {
            return Ok(());
        }

        let now = self.now;
        let queue = &mut self.queue;
        let begin = |wait: Wait| {
            let (least, most) = wait.bounds;
            let time = stage.timing.wait(actor, wait.rule, wait.nth, least, most);
            (queue.add(now + time, Due::Waited(actor, wait.rule)), now)
        };
        let ended = self.waits.update(stage.rules, &self.world, actor, begin)?;

        for (due, _) in ended {
            self.queue.all.remove(&due);
        }
        Ok(())
    }

    /// Records the flight of the message at `index` among those in flight, and schedules its
    /// arrival.
    fn depart(&mut self, stage: Stage<'_>, nth: usize) {
        let envelope = &self.world.flying[nth];
        let arrives = self.arrival(stage, envelope);
        let at = arrives.unwrap_or(RUN_MS_MAX);
        self.flights.insert(envelope.id, (self.now, at));

        if arrives.is_some() {
            self.queue.add(at, Due::Arrives(envelope.id));
            if stage.rules.program.keeps_order() {
                self.latest.insert(envelope.channel(stage.rules), at);
            }
        }
    }

    /// Returns the arrival time of a message that is sent now, or `None` if it waits for the
    /// reader. Where channels keep order, it arrives after its predecessor even if that one gets
    /// lost, so a loss does not change when other messages arrive.
    fn arrival(&self, stage: Stage<'_>, envelope: &Envelope) -> Option<u32> {
        let Envelope { from, to, nth, .. } = *envelope;
        let before = self.latest.get(&envelope.channel(stage.rules));

        let arrives = if let Some(told) = stage.told.filter(|_| self.is_told) {
            // A story may have been written when channels did not keep order.
            let planned = self.now + told.latencies.get(&(from, to, nth))?;
            planned.max(before.copied().unwrap_or(0))
        } else if stage.drive.is_network() {
            return None;
        } else {
            let latency = match before.and_then(|before| before.checked_sub(self.now)) {
                Some(before) => stage.timing.latency_behind(from, to, nth, before),
                None => stage.timing.latency(from, to, nth),
            };
            self.now + latency
        };

        Some(arrives)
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
    let mut all = DefaultHasher::new();

    for actor in &world.actors {
        let inbox = &actor.inbox;
        (actor.alive, actor.network, &actor.registers, inbox.len()).hash(&mut all);
        for envelope in inbox {
            hash_of_message(envelope).hash(&mut all);
        }
    }

    let flying = world.flying.iter().map(hash_of_message);
    if keeps_order {
        flying.for_each(|message| message.hash(&mut all));
    } else {
        // A sum does not depend on the order and, unlike XOR, does not cancel duplicates.
        flying.fold(0, u64::wrapping_add).hash(&mut all);
    }

    all.finish()
}

fn hash_of_message(envelope: &Envelope) -> u64 {
    let mut one = DefaultHasher::new();
    (envelope.from, envelope.to, &envelope.message).hash(&mut one);
    one.finish()
}
