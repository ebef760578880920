//! Schedules the steps of a story at a pace that a reader can follow: when each step happens, and
//! how long each message travels.
//!
//! During a story, actors act and messages arrive only when the story says so. A message that the
//! story does not need yet stays in flight. Once the reader leaves the story, the run continues by
//! itself: see [`crate::timeline::ClickAction::LeaveStory`].

use crate::fault::Fault;
use crate::timeline::{Click, ClickAction, StorySchedule, TRAVEL_MS};
use crate::world::{Envelope, EnvelopeId, Rules, Step, World};
use protocol::evaluate::{EvalResult, RuntimeError};
use protocol::program::Trigger;
use protocol::value::ActorId;
use std::collections::BTreeMap;

/// The time between two arrivals, in milliseconds.
const ARRIVAL_GAP_MS: u32 = 200;
/// The time between an event and an actor's next action, in milliseconds.
const ACTION_GAP_MS: u32 = 450;
/// The time between an event and a timed action, in milliseconds. It is longer because the page
/// shows the timer as a ring that runs down.
pub const TIMED_ACTION_GAP_MS: u32 = 1_300;
/// The time between the start of a beat and its first step, in milliseconds, so that the sentence
/// appears first.
const LEAD_MS: u32 = 400;
/// The minimum time between the last step of a beat and its end, in milliseconds.
const TAIL_MS: u32 = 500;

impl StorySchedule {
    /// Returns the story's clicks up to and including the time at which the reader leaves it.
    pub fn clicks_until(&self, leave_ms: u32) -> &[Click] {
        &self.clicks[..self
            .clicks
            .partition_point(|click| click.time_ms <= leave_ms)]
    }
}

/// The real timing of the last steps of a beat that lets the run go on for some time. All other
/// steps are spaced out at reading pace.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RealTiming {
    /// The time of each of these steps, in milliseconds since the first one could happen.
    pub offsets_ms: Vec<u32>,
    /// The duration of this part of the run, in milliseconds.
    pub duration_ms: u32,
}

/// A beat whose steps have no times yet.
pub struct UnscheduledBeat<'b> {
    /// Its steps.
    pub steps: &'b [Step],
    /// How long it takes to read its sentence, in milliseconds.
    pub reading_ms: u32,
    /// The real timing of its last steps, if they have one.
    pub real_timing: Option<&'b RealTiming>,
}

/// Schedules the beats of a story that starts in `opening`.
///
/// # Errors
///
/// Fails if a step is impossible.
pub fn schedule_story<'b>(
    rules: Rules<'_>,
    opening: &World,
    beats: impl IntoIterator<Item = UnscheduledBeat<'b>>,
) -> EvalResult<StorySchedule> {
    let mut scheduler = Scheduler {
        rules,
        world: opening.clone(),
        schedule: StorySchedule::default(),
        sent_ms: BTreeMap::new(),
        beat_start_ms: 0,
        last_step_ms: 0,
        last_fault_ms: 0,
        last_receiver: None,
    };

    for beat in beats {
        scheduler.schedule_beat(&beat)?;
    }

    Ok(scheduler.schedule)
}

/// Whether a message will be lost when it arrives: its receiver has crashed or cannot be reached.
pub fn will_be_lost_on_arrival(rules: Rules<'_>, world: &World, envelope: &Envelope) -> bool {
    let Envelope { from, to, .. } = envelope;
    !world.actors[*to].alive
        || world
            .find_disconnected_endpoint(rules, *from, *to)
            .is_some()
}

/// Whether a message will reach its receiver without anybody's help.
pub fn will_arrive(rules: Rules<'_>, world: &World, envelope: &Envelope) -> bool {
    !envelope.is_held && !will_be_lost_on_arrival(rules, world, envelope)
}

/// Replays the steps of a story and assigns a time to each.
struct Scheduler<'a> {
    rules: Rules<'a>,
    world: World,
    schedule: StorySchedule,
    /// When each message was sent.
    sent_ms: BTreeMap<EnvelopeId, u32>,
    /// When the current beat starts.
    beat_start_ms: u32,
    /// When the last step happened, not counting messages that got lost.
    last_step_ms: u32,
    /// When an actor last crashed or was cut off.
    last_fault_ms: u32,
    /// The actor that has just received a message, and may handle it immediately.
    last_receiver: Option<ActorId>,
}

impl Scheduler<'_> {
    /// Schedules the steps of the next beat, and records when it ends.
    fn schedule_beat(&mut self, beat: &UnscheduledBeat<'_>) -> EvalResult<()> {
        let UnscheduledBeat {
            steps, real_timing, ..
        } = *beat;
        // A beat lasts until its sentence has been read and its steps have been seen, whichever is
        // later.
        let mut end = self.beat_start_ms + beat.reading_ms;
        let n_spaced =
            steps.len() - real_timing.map_or(0, |real_timing| real_timing.offsets_ms.len());

        for step in &steps[..n_spaced] {
            let time_ms = match step {
                Step::Deliver(id) => self.schedule_arrival(*id),
                _ => self.schedule_action_or_fault(*step),
            };
            self.apply_step_at(*step, time_ms)?;
            end = end.max(time_ms + TAIL_MS);
        }

        if let Some(real_timing) = real_timing {
            end = end.max(self.schedule_real_time_steps(&steps[n_spaced..], real_timing)?);
        }

        // Messages in flight must have travelled far enough for their labels to be read.
        for flying in &self.world.flying {
            let sent_ms = self.sent_ms.get(&flying.id).copied().unwrap_or(0);
            end = end.max(sent_ms + TRAVEL_MS / 2);
        }

        self.schedule.beat_ends_ms.push(end);
        self.beat_start_ms = end;
        Ok(())
    }

    /// Applies a step at the given time.
    fn apply_step_at(&mut self, step: Step, time_ms: u32) -> EvalResult<()> {
        let outcome = self
            .world
            .apply(self.rules, step)?
            .ok_or_else(|| RuntimeError {
                message: "a step of a story that cannot happen".to_string(),
                range: 0..0,
            })?;

        // Later steps need not wait for a message that gets lost.
        if !outcome.lost {
            self.last_step_ms = time_ms;
        }
        self.last_receiver = matches!(step, Step::Deliver(_)).then_some(outcome.actor);
        self.sent_ms
            .extend(outcome.sent.iter().map(|id| (*id, time_ms)));
        Ok(())
    }

    /// Schedules steps at their real times, and returns the time at which that period ends.
    fn schedule_real_time_steps(
        &mut self,
        steps: &[Step],
        real_timing: &RealTiming,
    ) -> EvalResult<u32> {
        let start_ms = self.last_step_ms.max(self.beat_start_ms);
        let mut last_ms = start_ms;

        for (step, offset_ms) in steps.iter().zip(&real_timing.offsets_ms) {
            // At equal times, playback delivers messages before it applies clicks. Distinct times
            // preserve the order of the steps.
            let time_ms = (start_ms + offset_ms).max(last_ms + 1);
            last_ms = time_ms;

            if let Step::Deliver(id) = step {
                self.record_latency_for_arrival(*id, time_ms);
            } else {
                let act = self.click_for_step(*step);
                self.schedule.clicks.extend(act.map(|act| Click {
                    time_ms,
                    action: act,
                }));
            }
            self.apply_step_at(*step, time_ms)?;
        }
        Ok((start_ms + real_timing.duration_ms).max(last_ms))
    }

    /// Records the latency that makes a message arrive at the given time.
    fn record_latency_for_arrival(&mut self, id: EnvelopeId, time_ms: u32) {
        // Messages that were in flight when the scene opened count as sent at time 0.
        let sent_ms = self.sent_ms.get(&id).copied().unwrap_or(0);
        if let Some(envelope) = self.world.find_in_flight(id) {
            let key = (envelope.from, envelope.to, envelope.nth);
            self.schedule.latencies.insert(key, time_ms - sent_ms);
        }
    }

    /// Schedules the arrival of a message, and returns its time.
    fn schedule_arrival(&mut self, id: EnvelopeId) -> u32 {
        let Some(envelope) = self.world.find_in_flight(id) else {
            return self.last_step_ms;
        };

        let sent_ms = self.sent_ms.get(&id).copied().unwrap_or(0);
        // A message from an earlier beat is drawn waiting half-way, and has the other half to go.
        let soonest = (sent_ms + TRAVEL_MS).max(self.beat_start_ms + TRAVEL_MS / 2);

        // A lost message does not queue behind other arrivals. It only has to come after the fault
        // that dooms it.
        let time_ms = if will_be_lost_on_arrival(self.rules, &self.world, envelope) {
            soonest.max(self.last_fault_ms + ARRIVAL_GAP_MS)
        } else {
            soonest.max(self.last_step_ms + ARRIVAL_GAP_MS)
        };

        self.record_latency_for_arrival(id, time_ms);
        time_ms
    }

    /// Schedules an action or a fault, and returns its time.
    fn schedule_action_or_fault(&mut self, step: Step) -> u32 {
        // Arriving and being handled look like one event, so there is no gap between them.
        let handles_last_arrival =
            matches!(step, Step::Act(actor) if self.last_receiver == Some(actor));
        let time_ms = if handles_last_arrival {
            self.last_step_ms
        } else if self.is_timed_action(step) {
            self.last_step_ms.max(self.beat_start_ms) + TIMED_ACTION_GAP_MS
        } else {
            (self.last_step_ms + ACTION_GAP_MS).max(self.beat_start_ms + LEAD_MS)
        };

        if let Step::ActorFault(Fault::Kill | Fault::Isolate | Fault::Split, _) = step {
            self.last_fault_ms = time_ms;
        }

        let act = self.click_for_step(step);
        self.schedule.clicks.extend(act.map(|act| Click {
            time_ms,
            action: act,
        }));
        time_ms
    }

    fn is_timed_action(&self, step: Step) -> bool {
        let Step::Do(actor, choice) = step else {
            return false;
        };
        let rule = &self.rules.role(actor).rules[choice.rule];
        matches!(rule.trigger, Trigger::Action { after: Some(_), .. })
    }

    /// Returns the click that causes a step. Deliveries need none: their latency times them.
    fn click_for_step(&self, step: Step) -> Option<ClickAction> {
        Some(match step {
            Step::Deliver(_) => return None,
            Step::MessageFault(fault, id) => {
                // Clicks identify a message by its channel and sequence number, not by its id.
                let Envelope { from, to, nth, .. } = self.world.find_in_flight(id)?;
                ClickAction::MessageFault(fault, *from, *to, *nth)
            }
            Step::Act(actor) => ClickAction::Act(actor),
            Step::Do(actor, choice) => ClickAction::Do(actor, choice),
            Step::ActorFault(fault, actor) => ClickAction::ActorFault(fault, actor),
        })
    }
}
