//! Turns a seed and timed clicks into a run: a discrete-event simulation of what happens, and when.
//!
//! There is one event queue, ordered by time in whole milliseconds and then by sequence number.
//! Every run is played by this code, however far, so the state is a function of the run and the
//! time.

use crate::fault::Fault;
use crate::settle::{ARRIVALS_MAX, Drive, is_immediate_trigger, run_until_idle};
use crate::timers::{Timer, Timers};
use crate::timing::Timing;
use crate::world::{Activity, Envelope, EnvelopeId, Rules, Step, StepOutcome, World};
use protocol::evaluate::{ActionChoice, Channel, EvalResult, RuntimeError};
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
/// The start of the error for a run that exceeds one of these limits.
pub const LONG_RUN_MESSAGE: &str = "the run still goes on after";

/// The schedule of a story. In each of its beats, a reader reads one sentence and sees it happen.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StorySchedule {
    /// The actions and faults, in order.
    pub clicks: Vec<Click>,
    /// Message latencies in milliseconds, by sender, receiver and sequence number. Other messages
    /// do not arrive during the story.
    pub latencies: BTreeMap<(ActorId, ActorId, u32), u32>,
    /// When each beat ends, in milliseconds.
    pub beat_ends_ms: Vec<u32>,
}

/// An input from a reader, with its time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Click {
    /// The time, in milliseconds.
    pub time_ms: u32,
    /// The effect of the click.
    pub action: ClickAction,
}

/// The effect of a click.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClickAction {
    /// The actor does the next thing that it can do.
    Act(ActorId),
    /// The actor performs this action of its role, even if another one would come first.
    Do(ActorId, ActionChoice),
    /// A fault happens to the actor.
    ActorFault(Fault, ActorId),
    /// A fault happens to the message in flight with this sender, receiver and sequence number.
    MessageFault(Fault, ActorId, ActorId, u32),
    /// The reader delivers the message with this sender, receiver and sequence number.
    Deliver(ActorId, ActorId, u32),
    /// The reader leaves the story: actors act by themselves again, and messages in flight arrive
    /// soon. A page may have two stories; the number says which.
    LeaveStory(u8),
}

/// The settings that all runs of a scene share.
#[derive(Clone, Copy, Debug)]
pub struct RunConfig<'a> {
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
    pub has_timers: bool,
    /// The story with which the run begins, until the reader leaves it.
    pub story: Option<&'a StorySchedule>,
    /// Whether registers with several possible initial values get a random one. In the first run of
    /// a scene, each gets the first value, as in the picture.
    pub randomizes_initial_values: bool,
}

/// A step of a run, with its time and outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    /// The time, in milliseconds.
    pub time_ms: u32,
    /// The step.
    pub step: Step,
    /// Its outcome.
    pub outcome: StepOutcome,
}

/// A run, played up to some time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Timeline {
    /// The time up to which it was played, in milliseconds.
    pub now_ms: u32,
    /// The world at that time.
    pub world: World,
    /// The events so far, in order.
    pub events: Vec<Event>,
    /// When each message was sent and when it arrives, in milliseconds, by its id.
    pub flights: BTreeMap<EnvelopeId, (u32, u32)>,
    /// For each channel that keeps order, when the last message that was sent on it arrives.
    last_arrival_ms: BTreeMap<Channel, u32>,
    /// The indices of the clicks that had no effect.
    pub ignored_clicks: Vec<usize>,
    queue: EventQueue,
    /// For each running timer, its key in the queue and the time at which it started.
    timers: Timers<((u32, u32), u32)>,
    /// When each state since the last click was first reached, by its hash.
    first_seen_ms: BTreeMap<u64, u32>,
    /// If the run has returned to an earlier state and would repeat itself forever, the time of
    /// that earlier state in milliseconds.
    pub cycle_start_ms: Option<u32>,
    /// Whether a story is playing. If so, actors do not act by themselves.
    is_in_story: bool,
}

/// An actor that waits for a timed action.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RunningTimer {
    /// The actor.
    pub actor: ActorId,
    /// When it began to wait, in milliseconds.
    pub start_ms: u32,
    /// When it acts, unless something cancels the timer.
    pub end_ms: u32,
}

/// Pending events, ordered by time in milliseconds and then by sequence number.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct EventQueue {
    entries: BTreeMap<(u32, u32), PendingEvent>,
    sequence: u32,
}

impl EventQueue {
    /// Adds an event, and returns its key.
    fn schedule(&mut self, time_ms: u32, event: PendingEvent) -> (u32, u32) {
        let key = (time_ms, self.sequence);
        self.sequence += 1;
        self.entries.insert(key, event);
        key
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum PendingEvent {
    Arrival(EnvelopeId),
    Timeout(ActorId, usize),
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
pub fn play_run(config: RunConfig<'_>, clicks: &[Click], until: Until) -> EvalResult<Timeline> {
    let mut timeline = Timeline::start(config)?;
    timeline.play_clicks(config, clicks, until)?;
    Ok(timeline)
}

impl Timeline {
    /// Starts a run at time 0, before any click.
    pub fn start(config: RunConfig<'_>) -> EvalResult<Timeline> {
        let mut timeline = Timeline {
            now_ms: 0,
            world: config.opening.clone(),
            events: Vec::new(),
            flights: BTreeMap::new(),
            last_arrival_ms: BTreeMap::new(),
            ignored_clicks: Vec::new(),
            queue: EventQueue::default(),
            timers: Timers::new(),
            first_seen_ms: BTreeMap::new(),
            cycle_start_ms: None,
            is_in_story: config.story.is_some(),
        };

        // The world may open with messages in flight.
        for index in 0..config.opening.flying.len() {
            timeline.schedule_message_arrival(config, index);
        }

        for actor in config.rules.cluster.actors() {
            timeline.randomize_initial_values(config, actor)?;
            timeline.run_actor_and_update_timers(config, actor)?;
        }
        timeline.deliver_instant_messages(config)?;
        Ok(timeline)
    }

    /// Picks an actor's open initial values at random, if the run is configured that way.
    fn randomize_initial_values(
        &mut self,
        config: RunConfig<'_>,
        actor: ActorId,
    ) -> EvalResult<()> {
        if !config.randomizes_initial_values || self.is_in_story {
            return Ok(());
        }

        let state = self.world.actors[actor].clone();
        for (_, rule) in state.undecided_initial_values(config.rules, actor) {
            let values = self
                .world
                .rule_evaluator(config.rules, actor)
                .possible_action_arguments(rule)?;
            let count = values.len();
            let index = config.timing.pick_argument_index(actor, rule, 0, count);
            self.apply_step(
                config,
                Step::Do(
                    actor,
                    ActionChoice {
                        rule,
                        parameter_index: index,
                    },
                ),
            )?;
        }
        Ok(())
    }

    /// Plays the story's clicks and then the given ones on a run that has just started, and
    /// continues after the last. After an error, the timeline holds everything that happened before
    /// it.
    pub fn play_clicks(
        &mut self,
        config: RunConfig<'_>,
        clicks: &[Click],
        until: Until,
    ) -> EvalResult<()> {
        // The reader's first click cuts the story short.
        let leave_ms = clicks.first().map_or(RUN_MS_MAX, |click| click.time_ms);
        let story = config
            .story
            .map_or(&[][..], |schedule| schedule.clicks_until(leave_ms));

        for (index, click) in story.iter().chain(clicks).enumerate() {
            // Clicks remain that could break a cycle, so do not look for one.
            if matches!(until, Until::Time(time) if click.time_ms > time) {
                return self.advance(config, until);
            }

            self.advance(config, Until::Time(click.time_ms))?;
            // Only the reader's clicks are reported, by their index in `clicks`.
            if !self.apply_click(config, click.action)? && index >= story.len() {
                self.ignored_clicks.push(index - story.len());
            }
        }

        self.advance_until_cycle(config, until)
    }

    /// Processes pending events. Does not look for cycles, because a later click may break them.
    pub fn advance(&mut self, config: RunConfig<'_>, until: Until) -> EvalResult<()> {
        self.process_events(config, until, false)
    }

    /// Processes pending events after the last click, and stops if the run returns to an earlier
    /// state.
    pub fn advance_until_cycle(&mut self, config: RunConfig<'_>, until: Until) -> EvalResult<()> {
        self.first_seen_ms.clear();
        self.process_events(config, until, true)
    }

    fn process_events(
        &mut self,
        config: RunConfig<'_>,
        until: Until,
        stops_at_cycle: bool,
    ) -> EvalResult<()> {
        self.cycle_start_ms = None;

        while let Some((&(time_ms, sequence), &event)) = self.queue.entries.first_key_value() {
            if stops_at_cycle {
                self.cycle_start_ms = self.detect_cycle_start_ms(config);
            }

            let is_later = matches!(until, Until::Time(time) if time_ms > time);
            if is_later || self.cycle_start_ms.is_some() {
                break;
            }
            self.check_run_limits(time_ms)?;

            self.queue.entries.remove(&(time_ms, sequence));
            self.now_ms = time_ms;
            let step = match event {
                PendingEvent::Arrival(envelope) => Step::Deliver(envelope),
                PendingEvent::Timeout(actor, rule) => {
                    let timer_index = self
                        .timers
                        .stop(actor, rule)
                        .map_or(0, |(timer_index, _)| timer_index);
                    Step::Do(
                        actor,
                        self.choose_timed_action_argument(config, actor, rule, timer_index)?,
                    )
                }
            };
            self.apply_step_and_run_until_idle(config, step)?;
        }

        // Time passes even if nothing happens, so that a click that follows gets the right time.
        if let Until::Time(time) = until {
            self.now_ms = self.now_ms.max(time);
        }
        Ok(())
    }

    /// Fails if continuing the run at this time would exceed one of its limits.
    fn check_run_limits(&self, time_ms: u32) -> EvalResult<()> {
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
            message: format!("{LONG_RUN_MESSAGE} {exceeded}"),
            range: 0..0,
        })
    }

    /// Returns the earlier time since the last click at which the state was the same as now,
    /// provided that all running timers started and all messages in flight were sent after it. A
    /// rule depends only on its actor's registers and on the message, so from here on the run
    /// repeats itself, except for its timing.
    fn detect_cycle_start_ms(&mut self, config: RunConfig<'_>) -> Option<u32> {
        // Only runs with a running timer are checked for cycles.
        self.timers.iter().next()?;

        // Use the time of the last event, when the state was reached. `now_ms` may be later,
        // depending on how far the run was played.
        let now = self.events.last().map_or(0, |event| event.time_ms);
        let state_hash = hash_world(&self.world, config.rules.program.has_fifo_channels());
        let first_ms = *self.first_seen_ms.entry(state_hash).or_insert(now);

        let mut flying = self.world.flying.iter();
        let is_all_renewed = self
            .timers
            .iter()
            .all(|(_, started_ms)| *started_ms > first_ms)
            && flying.all(|envelope| self.flights[&envelope.id].0 > first_ms);
        is_all_renewed.then_some(first_ms)
    }

    /// Whether no message is in flight and no timer is running.
    pub fn is_at_rest(&self) -> bool {
        self.queue.entries.is_empty()
    }

    /// Lists the timers that are running.
    pub fn running_timers(&self) -> Vec<RunningTimer> {
        let timers = self.timers.iter_with_actors();
        timers
            .map(|(actor, &((end_ms, _), start_ms))| RunningTimer {
                actor,
                start_ms,
                end_ms,
            })
            .collect()
    }

    /// Applies a click. Returns `false` if it has no effect.
    pub fn apply_click(&mut self, config: RunConfig<'_>, action: ClickAction) -> EvalResult<bool> {
        let step = match action {
            ClickAction::ActorFault(fault, actor) => Some(Step::ActorFault(fault, actor)),
            ClickAction::MessageFault(fault, from, to, sequence) => {
                let id = self.find_in_flight(from, to, sequence);
                id.map(|id| Step::MessageFault(fault, id))
            }
            ClickAction::Deliver(from, to, sequence) => {
                // The message arrives now, so it must not also arrive at its scheduled time.
                let id = self.find_in_flight(from, to, sequence);
                id.inspect(|id| self.cancel_arrival(*id)).map(Step::Deliver)
            }
            ClickAction::Do(actor, choice) => Some(Step::Do(actor, choice)),
            ClickAction::Act(actor) => self
                .activity_on_click(config, actor)?
                .map(|next| next.to_step(actor)),
            ClickAction::LeaveStory(_) => return self.leave_story(config),
        };

        match step {
            Some(step) => self.apply_step_and_run_until_idle(config, step),
            None => Ok(false),
        }
    }

    /// Leaves the story. Messages in flight arrive soon, without a jump in the picture: one that
    /// the page has drawn half-way continues from there.
    fn leave_story(&mut self, config: RunConfig<'_>) -> EvalResult<bool> {
        if !std::mem::replace(&mut self.is_in_story, false) {
            return Ok(false);
        }

        // During a story the queue holds only arrivals, so clearing it loses no timers.
        self.queue.entries.clear();
        self.last_arrival_ms.clear();
        if config.drive.has_manual_delivery() {
            // The messages now wait for the reader. `RUN_MS_MAX` stands for "no arrival planned".
            for (_, arrival_ms) in self.flights.values_mut() {
                *arrival_ms = RUN_MS_MAX;
            }
        } else {
            self.reschedule_arrivals_sooner(config.rules);
        }

        for actor in config.rules.cluster.actors() {
            self.run_actor_and_update_timers(config, actor)?;
        }
        self.deliver_instant_messages(config)?;
        Ok(true)
    }

    /// Reschedules the messages in flight to arrive soon, but not before a reader has seen them.
    fn reschedule_arrivals_sooner(&mut self, rules: Rules<'_>) {
        for envelope in self.world.flying.iter().filter(|flying| !flying.is_held) {
            let (sent_ms, planned) = self.flights[&envelope.id];
            // A message needs its full travel time, and one that waits half-way needs the other
            // half from now.
            let soon = (sent_ms + TRAVEL_MS).max(self.now_ms + TRAVEL_MS / 2);
            let mut arrival_ms = planned.min(soon);

            if rules.program.has_fifo_channels() {
                // An earlier arrival must not overtake the message ahead on the channel.
                let latest = self
                    .last_arrival_ms
                    .entry(envelope.channel(rules))
                    .or_default();
                arrival_ms = arrival_ms.max(*latest);
                *latest = arrival_ms;
            }

            self.flights.insert(envelope.id, (sent_ms, arrival_ms));
            self.queue
                .schedule(arrival_ms, PendingEvent::Arrival(envelope.id));
        }
    }

    /// Finds the message with this sender, receiver and sequence number, if it is in flight.
    fn find_in_flight(&self, from: ActorId, to: ActorId, sequence: u32) -> Option<EnvelopeId> {
        let is_match =
            |flying: &&Envelope| (flying.from, flying.to, flying.nth) == (from, to, sequence);
        self.world
            .flying
            .iter()
            .find(is_match)
            .map(|flying| flying.id)
    }

    /// Returns what an actor would do if it were clicked now.
    pub fn activity_on_click(
        &self,
        config: RunConfig<'_>,
        actor: ActorId,
    ) -> EvalResult<Option<Activity>> {
        activity_on_click(config, &self.world, actor)
    }

    /// Returns the options that a reader has when clicking an actor now.
    pub fn click_options(
        &self,
        config: RunConfig<'_>,
        actor: ActorId,
    ) -> EvalResult<Vec<ClickAction>> {
        let next = self.activity_on_click(config, actor)?;
        let options = self
            .world
            .activities_offered_to_reader(config.rules, actor, next)?;
        let is_only = options.len() == 1;
        let role = config.rules.role(actor);

        Ok(options
            .into_iter()
            .map(|next| match next {
                Activity::Action(choice)
                    if !is_only || role.rules[choice.rule].register_chosen_at_start().is_some() =>
                {
                    ClickAction::Do(actor, choice)
                }
                _ => ClickAction::Act(actor),
            })
            .collect())
    }

    /// Returns the action that runs when a timer fires. If the action has a parameter, its argument
    /// is picked at random.
    fn choose_timed_action_argument(
        &self,
        config: RunConfig<'_>,
        actor: ActorId,
        rule: usize,
        timer_index: u32,
    ) -> EvalResult<ActionChoice> {
        let role = config.rules.role(actor);
        if role.rules[rule].parameter_domain().is_none() {
            return Ok(ActionChoice::without_parameter(rule));
        }

        let mut choices = self
            .world
            .rule_evaluator(config.rules, actor)
            .enabled_actions()?;
        choices.retain(|choice| choice.rule == rule);

        let chosen = config
            .timing
            .pick_argument_index(actor, rule, timer_index, choices.len());
        Ok(choices
            .get(chosen)
            .copied()
            .unwrap_or(ActionChoice::without_parameter(rule)))
    }

    /// Applies a step and its immediate consequences. Returns `false` if the step is impossible.
    fn apply_step_and_run_until_idle(
        &mut self,
        config: RunConfig<'_>,
        step: Step,
    ) -> EvalResult<bool> {
        if !self.apply_step(config, step)? {
            return Ok(false);
        }

        if let Some(event) = self.events.last() {
            self.run_actor_and_update_timers(config, event.outcome.actor)?;
            self.deliver_instant_messages(config)?;
        }
        Ok(true)
    }

    /// With [`Drive::Network`], delivers the messages that do not wait for readers, in the order of
    /// sending.
    fn deliver_instant_messages(&mut self, config: RunConfig<'_>) -> EvalResult<()> {
        if self.is_in_story {
            return Ok(());
        }

        let is_instant = |flying: &&Envelope| config.drive.delivers_instantly(flying.message.name);
        for _ in 0..ARRIVALS_MAX {
            let Some(next) = self.world.flying.iter().find(is_instant) else {
                return Ok(());
            };

            let to = next.to;
            self.apply_step(config, Step::Deliver(next.id))?;
            self.run_actor_and_update_timers(config, to)?;
        }

        let message = "messages never stop arriving: let some of them wait for readers";
        Err(RuntimeError {
            message: message.to_string(),
            range: 0..0,
        })
    }

    /// Applies one step, updates the queue and records the event. Returns `false` if the step is
    /// impossible.
    fn apply_step(&mut self, config: RunConfig<'_>, step: Step) -> EvalResult<bool> {
        let Some(outcome) = self.world.apply(config.rules, step)? else {
            return Ok(false);
        };

        match step {
            Step::MessageFault(Fault::Drop, id) => self.cancel_arrival(id),
            // During a story, the schedule already says when a held message arrives.
            Step::MessageFault(Fault::Hold, id) if !self.is_in_story => self.cancel_arrival(id),
            _ => {}
        }

        // An initial value that is chosen before the scene opens is final.
        if !config.has_timers
            && let Some(register) = outcome.initialized_register(config.rules)
        {
            self.world.actors[outcome.actor].finalize_initial_value(register);
        }

        // A timer that is reset is only stopped here. `update_timers` starts it afresh if its
        // action is still enabled.
        for rule in &outcome.resets {
            if let Some((_, (key, _))) = self.timers.stop(outcome.actor, *rule) {
                self.queue.entries.remove(&key);
            }
        }

        for id in &outcome.sent {
            // Messages in flight are stored in the order in which they were sent.
            let flying = &self.world.flying;
            let index = flying.binary_search_by_key(id, |envelope| envelope.id);
            self.schedule_message_arrival(config, index.expect("what was sent is under way"));
        }

        self.events.push(Event {
            time_ms: self.now_ms,
            step,
            outcome,
        });
        Ok(true)
    }

    /// Removes the arrival of a message from the queue.
    fn cancel_arrival(&mut self, id: EnvelopeId) {
        self.queue
            .entries
            .retain(|_, event| *event != PendingEvent::Arrival(id));
    }

    /// With an automatic drive, lets an actor act after a step until it can do nothing more, and
    /// then starts or cancels its timers. The timers of actors that read the registers of others
    /// are updated too. No other actor can have become enabled, because all other rules read only
    /// their own actor's registers. Before a scene opens, an actor with open initial values does
    /// nothing.
    fn run_actor_and_update_timers(
        &mut self,
        config: RunConfig<'_>,
        actor: ActorId,
    ) -> EvalResult<()> {
        let is_open = !self.world.actors[actor].open.is_empty();
        if config.drive == Drive::Step || self.is_in_story || (is_open && !config.has_timers) {
            return Ok(());
        }

        run_until_idle(
            config.rules,
            actor,
            self,
            |timeline| {
                timeline
                    .world
                    .next_activity(config.rules, actor, is_immediate_trigger)
            },
            |timeline, next| timeline.apply_step(config, next.to_step(actor)).map(drop),
        )?;

        // Running until idle has evaluated all its guards, so skipping this hides no error in them.
        if config.rules.role(actor).rules.iter().any(is_timed_action) {
            self.update_timers(config, actor)?;
        }

        for other in config.rules.cluster.actors() {
            if other != actor && config.rules.role(other).reads_other_actors() {
                self.update_timers(config, other)?;
            }
        }
        Ok(())
    }

    fn update_timers(&mut self, config: RunConfig<'_>, actor: ActorId) -> EvalResult<()> {
        // With manual delivery, time stands still: a click triggers timed actions instead.
        if !config.has_timers || config.drive.has_manual_delivery() {
            return Ok(());
        }

        let now = self.now_ms;
        let queue = &mut self.queue;
        let start_timer = |timer: Timer| {
            let (min_ms, max_ms) = timer.range_ms;
            let duration_ms = config.timing.timer_duration_ms(
                actor,
                timer.rule,
                timer.occurrence,
                min_ms,
                max_ms,
            );
            (
                queue.schedule(now + duration_ms, PendingEvent::Timeout(actor, timer.rule)),
                now,
            )
        };
        let cancelled = self.timers.start_and_cancel_for_actor(
            config.rules,
            &self.world,
            actor,
            start_timer,
        )?;

        for (key, _) in cancelled {
            self.queue.entries.remove(&key);
        }
        Ok(())
    }

    /// Records the flight of the message at `index` among those in flight, and schedules its
    /// arrival.
    fn schedule_message_arrival(&mut self, config: RunConfig<'_>, flying_index: usize) {
        let envelope = &self.world.flying[flying_index];
        let arrival = self.arrival_time_ms(config, envelope);
        // A message without a planned arrival is recorded as in flight until the end of any run.
        let arrival_ms = arrival.unwrap_or(RUN_MS_MAX);
        self.flights.insert(envelope.id, (self.now_ms, arrival_ms));

        if arrival.is_some() {
            self.queue
                .schedule(arrival_ms, PendingEvent::Arrival(envelope.id));
            if config.rules.program.has_fifo_channels() {
                self.last_arrival_ms
                    .insert(envelope.channel(config.rules), arrival_ms);
            }
        }
    }

    /// Returns the arrival time of a message that is sent now, or `None` if it waits for the
    /// reader. Where channels keep order, it arrives after its predecessor even if that one gets
    /// lost, so a loss does not change when other messages arrive.
    fn arrival_time_ms(&self, config: RunConfig<'_>, envelope: &Envelope) -> Option<u32> {
        let Envelope { from, to, nth, .. } = *envelope;
        let previous_ms = self.last_arrival_ms.get(&envelope.channel(config.rules));

        let arrival_ms = if let Some(story) = config.story.filter(|_| self.is_in_story) {
            // A story may have been written when channels did not keep order.
            let planned = self.now_ms + story.latencies.get(&(from, to, nth))?;
            planned.max(previous_ms.copied().unwrap_or(0))
        } else if config.drive.has_manual_delivery() {
            return None;
        } else {
            // The subtraction fails if the previous message has arrived, and then it constrains
            // nothing.
            let latency =
                match previous_ms.and_then(|previous_ms| previous_ms.checked_sub(self.now_ms)) {
                    Some(previous_ms) => config.timing.fifo_latency_ms(from, to, nth, previous_ms),
                    None => config.timing.latency_ms(from, to, nth),
                };
            self.now_ms + latency
        };

        Some(arrival_ms)
    }
}

/// Returns what an actor would do if it were clicked in a world. With [`Drive::Step`], a click can
/// also start a timed action, once no message from or to the actor is in flight.
pub fn activity_on_click(
    config: RunConfig<'_>,
    world: &World,
    actor: ActorId,
) -> EvalResult<Option<Activity>> {
    let concerns = |envelope: &Envelope| envelope.from == actor || envelope.to == actor;
    let inboxes = world.actors.iter().flat_map(|actor| &actor.inbox);
    let is_quiet = !world.flying.iter().chain(inboxes).any(concerns);
    world.next_activity(config.rules, actor, |trigger| {
        is_triggered_by_click(config.drive, trigger, is_quiet)
    })
}

/// Whether a rule is an action `after` some time.
pub fn is_timed_action(rule: &Rule) -> bool {
    matches!(rule.trigger, Trigger::Action { after: Some(_), .. })
}

/// Whether a click on an actor starts a rule with this trigger. An actor `has_no_pending_messages`
/// if no message from or to it is in flight or queued.
pub fn is_triggered_by_click(
    drive: Drive,
    trigger: &Trigger,
    has_no_pending_messages: bool,
) -> bool {
    match (drive, trigger) {
        (Drive::Step, Trigger::Action { after: Some(_), .. }) => has_no_pending_messages,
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
pub fn hash_world(world: &World, has_fifo_channels: bool) -> u64 {
    let mut hasher = DefaultHasher::new();

    for actor in &world.actors {
        let inbox = &actor.inbox;
        // The length marks where one actor's inbox ends and the next actor begins.
        (actor.alive, actor.network, &actor.registers, inbox.len()).hash(&mut hasher);
        for envelope in inbox {
            hash_envelope(envelope).hash(&mut hasher);
        }
    }

    let flying = world.flying.iter().map(hash_envelope);
    if has_fifo_channels {
        flying.for_each(|message| message.hash(&mut hasher));
    } else {
        // A sum does not depend on the order and, unlike XOR, does not cancel duplicates.
        flying.fold(0, u64::wrapping_add).hash(&mut hasher);
    }

    hasher.finish()
}

fn hash_envelope(envelope: &Envelope) -> u64 {
    let mut hasher = DefaultHasher::new();
    (envelope.from, envelope.to, &envelope.message).hash(&mut hasher);
    hasher.finish()
}
