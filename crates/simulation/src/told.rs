//! Schedules the steps of a story at a pace that a reader can follow: when each step happens, and
//! how long each message travels.
//!
//! During a story, actors act and messages arrive only when the story says so. A message that the
//! story does not need yet stays in flight. Once the reader leaves the story, the run continues by
//! itself: see [`crate::timeline::ClickAction::LeaveStory`].

use crate::fault::Fault;
use crate::timeline::{Act, Click, StoryTimes, TRAVEL_MS};
use crate::world::{Envelope, EnvelopeId, Rules, Step, World};
use protocol::evaluate::{Computed, RuntimeError};
use protocol::program::Trigger;
use protocol::value::ActorId;
use std::collections::BTreeMap;

/// The time between two arrivals, in milliseconds.
const ARRIVAL_MS: u32 = 200;
/// The time between an event and an actor's next action, in milliseconds.
const ACTION_MS: u32 = 450;
/// The time between an event and a timed action, in milliseconds. It is longer because the page
/// shows the timer as a ring that runs down.
pub const WAIT_MS: u32 = 1_300;
/// The time between the start of a beat and its first step, in milliseconds, so that the sentence
/// appears first.
const LEAD_MS: u32 = 400;
/// The minimum time between the last step of a beat and its end, in milliseconds.
const TAIL_MS: u32 = 500;

impl StoryTimes {
    /// Returns the story's clicks up to and including the time at which the reader leaves it.
    pub fn before(&self, leave_ms: u32) -> &[Click] {
        &self.clicks[..self.clicks.partition_point(|click| click.at <= leave_ms)]
    }
}

/// The real timing of the last steps of a beat that lets the run go on for some time. All other
/// steps are spaced out at reading pace.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Pace {
    /// The time of each of these steps, in milliseconds since the first one could happen.
    pub times: Vec<u32>,
    /// The duration of this part of the run, in milliseconds.
    pub ms: u32,
}

/// A beat whose steps have no times yet.
pub struct Untold<'b> {
    /// Its steps.
    pub steps: &'b [Step],
    /// How long it takes to read its sentence, in milliseconds.
    pub reading_ms: u32,
    /// The real timing of its last steps, if they have one.
    pub pace: Option<&'b Pace>,
}

/// Schedules the beats of a story that starts in `opening`.
///
/// # Errors
///
/// Fails if a step is impossible.
pub fn tell<'b>(
    rules: Rules<'_>,
    opening: &World,
    beats: impl IntoIterator<Item = Untold<'b>>,
) -> Computed<StoryTimes> {
    let mut scheduler = Teller {
        rules,
        world: opening.clone(),
        told: StoryTimes::default(),
        left: BTreeMap::new(),
        begins: 0,
        last: 0,
        cut: 0,
        handles: None,
    };

    for beat in beats {
        scheduler.beat(&beat)?;
    }

    Ok(scheduler.told)
}

/// Whether a message will be lost when it arrives: its receiver has crashed or cannot be reached.
pub fn is_doomed(rules: Rules<'_>, world: &World, envelope: &Envelope) -> bool {
    let Envelope { from, to, .. } = envelope;
    !world.actors[*to].alive || world.cut_off(rules, *from, *to).is_some()
}

/// Whether a message will reach its receiver without anybody's help.
pub fn will_arrive(rules: Rules<'_>, world: &World, envelope: &Envelope) -> bool {
    !envelope.is_held && !is_doomed(rules, world, envelope)
}

/// Replays the steps of a story and assigns a time to each.
struct Teller<'a> {
    rules: Rules<'a>,
    world: World,
    told: StoryTimes,
    /// When each message was sent.
    left: BTreeMap<EnvelopeId, u32>,
    /// When the current beat starts.
    begins: u32,
    /// When the last step happened, not counting messages that got lost.
    last: u32,
    /// When an actor last crashed or was cut off.
    cut: u32,
    /// The actor that has just received a message, and may handle it immediately.
    handles: Option<ActorId>,
}

impl Teller<'_> {
    /// Schedules the steps of the next beat, and records when it ends.
    fn beat(&mut self, beat: &Untold<'_>) -> Computed<()> {
        let Untold {
            steps,
            pace: real_timing,
            ..
        } = *beat;
        let mut end = self.begins + beat.reading_ms;
        let n_spaced = steps.len() - real_timing.map_or(0, |real_timing| real_timing.times.len());

        for step in &steps[..n_spaced] {
            let time_ms = match step {
                Step::Deliver(id) => self.arrival(*id),
                _ => self.act(*step),
            };
            self.take(*step, time_ms)?;
            end = end.max(time_ms + TAIL_MS);
        }

        if let Some(real_timing) = real_timing {
            end = end.max(self.at_their_times(&steps[n_spaced..], real_timing)?);
        }

        // Messages in flight must have travelled far enough for their labels to be read.
        for flying in &self.world.flying {
            let sent_ms = self.left.get(&flying.id).copied().unwrap_or(0);
            end = end.max(sent_ms + TRAVEL_MS / 2);
        }

        self.told.ends.push(end);
        self.begins = end;
        Ok(())
    }

    /// Applies a step at the given time.
    fn take(&mut self, step: Step, time_ms: u32) -> Computed<()> {
        let outcome = self
            .world
            .apply(self.rules, step)?
            .ok_or_else(|| RuntimeError {
                message: "a step of a story that cannot happen".to_string(),
                range: 0..0,
            })?;

        if !outcome.lost {
            self.last = time_ms;
        }
        self.handles = matches!(step, Step::Deliver(_)).then_some(outcome.actor);
        self.left
            .extend(outcome.sent.iter().map(|id| (*id, time_ms)));
        Ok(())
    }

    /// Schedules steps at their real times, and returns the time at which that period ends.
    fn at_their_times(&mut self, steps: &[Step], real_timing: &Pace) -> Computed<u32> {
        let start_ms = self.last.max(self.begins);
        let mut last_ms = start_ms;

        for (step, offset_ms) in steps.iter().zip(&real_timing.times) {
            // At equal times, playback delivers messages before it applies clicks. Distinct times
            // preserve the order of the steps.
            let time_ms = (start_ms + offset_ms).max(last_ms + 1);
            last_ms = time_ms;

            if let Step::Deliver(id) = step {
                self.arrives(*id, time_ms);
            } else {
                let act = self.act_of(*step);
                self.told
                    .clicks
                    .extend(act.map(|act| Click { at: time_ms, act }));
            }
            self.take(*step, time_ms)?;
        }
        Ok((start_ms + real_timing.ms).max(last_ms))
    }

    /// Records the latency that makes a message arrive at the given time.
    fn arrives(&mut self, id: EnvelopeId, time_ms: u32) {
        let sent_ms = self.left.get(&id).copied().unwrap_or(0);
        if let Some(envelope) = self.world.message(id) {
            let key = (envelope.from, envelope.to, envelope.nth);
            self.told.latencies.insert(key, time_ms - sent_ms);
        }
    }

    /// Schedules the arrival of a message, and returns its time.
    fn arrival(&mut self, id: EnvelopeId) -> u32 {
        let Some(envelope) = self.world.message(id) else {
            return self.last;
        };

        let sent_ms = self.left.get(&id).copied().unwrap_or(0);
        // A message from an earlier beat is drawn waiting half-way, and has the other half to go.
        let soonest = (sent_ms + TRAVEL_MS).max(self.begins + TRAVEL_MS / 2);

        // A lost message does not queue behind other arrivals. It only has to come after the fault
        // that dooms it.
        let time_ms = if is_doomed(self.rules, &self.world, envelope) {
            soonest.max(self.cut + ARRIVAL_MS)
        } else {
            soonest.max(self.last + ARRIVAL_MS)
        };

        self.arrives(id, time_ms);
        time_ms
    }

    /// Schedules an action or a fault, and returns its time.
    fn act(&mut self, step: Step) -> u32 {
        let handles_last_arrival = matches!(step, Step::Act(actor) if self.handles == Some(actor));
        let time_ms = if handles_last_arrival {
            self.last
        } else if self.is_after_a_wait(step) {
            self.last.max(self.begins) + WAIT_MS
        } else {
            (self.last + ACTION_MS).max(self.begins + LEAD_MS)
        };

        if let Step::Actor(Fault::Kill | Fault::Isolate | Fault::Split, _) = step {
            self.cut = time_ms;
        }

        let act = self.act_of(step);
        self.told
            .clicks
            .extend(act.map(|act| Click { at: time_ms, act }));
        time_ms
    }

    fn is_after_a_wait(&self, step: Step) -> bool {
        let Step::Do(actor, choice) = step else {
            return false;
        };
        let rule = &self.rules.role(actor).rules[choice.rule];
        matches!(rule.trigger, Trigger::Action { after: Some(_), .. })
    }

    /// Returns the click that causes a step. Deliveries need none: their latency times them.
    fn act_of(&self, step: Step) -> Option<Act> {
        Some(match step {
            Step::Deliver(_) => return None,
            Step::Message(fault, id) => {
                let Envelope { from, to, nth, .. } = self.world.message(id)?;
                Act::Message(fault, *from, *to, *nth)
            }
            Step::Act(actor) => Act::Act(actor),
            Step::Do(actor, choice) => Act::Do(actor, choice),
            Step::Actor(fault, actor) => Act::Actor(fault, actor),
        })
    }
}
