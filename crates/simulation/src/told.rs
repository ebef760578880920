//! Turns the steps of a story into a run that a reader can follow: when each step happens, and how
//! long each message travels.
//!
//! While a story is told, actors act and messages arrive only where it says so. A message that the
//! story does not need yet stays in flight. Once the reader leaves the story, the run continues by
//! itself: see [`crate::timeline::Act::Leave`].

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
/// The time between an event and an action that waits for time, in milliseconds: the page shows the
/// end of the wait as a ring that runs down.
pub const WAIT_MS: u32 = 1_300;
/// The time between the start of a beat and its first step, in milliseconds: the sentence comes
/// first.
const LEAD_MS: u32 = 400;
/// The minimum time between the last step of a beat and its end, in milliseconds.
const TAIL_MS: u32 = 500;

impl StoryTimes {
    /// The clicks of the story before a reader leaves it at this time, in milliseconds.
    pub fn before(&self, leaves: u32) -> &[Click] {
        &self.clicks[..self.clicks.partition_point(|click| click.at <= leaves)]
    }
}

/// The times at which the last steps of a beat happen, if it lets the run go on for some time. All
/// others happen calmly, one after the other.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Pace {
    /// The time of each of these steps, in milliseconds since the first one could happen.
    pub times: Vec<u32>,
    /// How long the run goes on, in milliseconds.
    pub ms: u32,
}

/// A beat that is still to be told.
pub struct Untold<'b> {
    /// Its steps.
    pub steps: &'b [Step],
    /// How long it takes to read its sentence, in milliseconds.
    pub reading_ms: u32,
    /// The times of its last steps.
    pub pace: Option<&'b Pace>,
}

/// Turns a run that begins in `opening` into a story.
///
/// # Errors
///
/// If a step cannot happen.
pub fn tell<'b>(
    rules: Rules<'_>,
    opening: &World,
    beats: impl IntoIterator<Item = Untold<'b>>,
) -> Computed<StoryTimes> {
    let mut teller = Teller {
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
        teller.beat(&beat)?;
    }

    Ok(teller.told)
}

/// Whether a message will be lost when it arrives: its receiver has crashed or cannot be reached.
pub fn is_doomed(rules: Rules<'_>, world: &World, envelope: &Envelope) -> bool {
    let Envelope { from, to, .. } = envelope;
    !world.actors[*to].alive || world.cut_off(rules, *from, *to).is_some()
}

/// Whether a message arrives by itself.
pub fn will_arrive(rules: Rules<'_>, world: &World, envelope: &Envelope) -> bool {
    !envelope.is_held && !is_doomed(rules, world, envelope)
}

struct Teller<'a> {
    rules: Rules<'a>,
    world: World,
    told: StoryTimes,
    /// When each message was sent.
    left: BTreeMap<EnvelopeId, u32>,
    /// When this beat begins.
    begins: u32,
    /// When the last step happened, not counting messages that got lost.
    last: u32,
    /// When an actor last crashed or was cut off.
    cut: u32,
    /// The actor that has just received a message, and may handle it immediately.
    handles: Option<ActorId>,
}

impl Teller<'_> {
    /// Plays the steps of the next beat, and finds out when it ends.
    fn beat(&mut self, beat: &Untold<'_>) -> Computed<()> {
        let Untold { steps, pace, .. } = *beat;
        let mut end = self.begins + beat.reading_ms;
        let calm = steps.len() - pace.map_or(0, |pace| pace.times.len());

        for step in &steps[..calm] {
            let at = match step {
                Step::Deliver(id) => self.arrival(*id),
                _ => self.act(*step),
            };
            self.take(*step, at)?;
            end = end.max(at + TAIL_MS);
        }

        if let Some(pace) = pace {
            end = end.max(self.at_their_times(&steps[calm..], pace)?);
        }

        // Messages in flight must have come far enough to be read.
        for flying in &self.world.flying {
            let left = self.left.get(&flying.id).copied().unwrap_or(0);
            end = end.max(left + TRAVEL_MS / 2);
        }

        self.told.ends.push(end);
        self.begins = end;
        Ok(())
    }

    /// Lets a step happen at this time.
    fn take(&mut self, step: Step, at: u32) -> Computed<()> {
        let happened = self
            .world
            .apply(self.rules, step)?
            .ok_or_else(|| RuntimeError {
                message: "a step of a story that cannot happen".to_string(),
                range: 0..0,
            })?;

        if !happened.lost {
            self.last = at;
        }
        self.handles = matches!(step, Step::Deliver(_)).then_some(happened.actor);
        self.left.extend(happened.sent.iter().map(|id| (*id, at)));
        Ok(())
    }

    /// Lets steps happen at their own times, and returns when this ends.
    fn at_their_times(&mut self, steps: &[Step], pace: &Pace) -> Computed<u32> {
        let begins = self.last.max(self.begins);
        let mut last = begins;

        for (step, time) in steps.iter().zip(&pace.times) {
            // A story lets messages arrive before anybody acts, so each step has its own time.
            let at = (begins + time).max(last + 1);
            last = at;

            if let Step::Deliver(id) = step {
                self.arrives(*id, at);
            } else {
                let act = self.act_of(*step);
                self.told.clicks.extend(act.map(|act| Click { at, act }));
            }
            self.take(*step, at)?;
        }
        Ok((begins + pace.ms).max(last))
    }

    /// Lets a message travel until this time.
    fn arrives(&mut self, id: EnvelopeId, at: u32) {
        let left = self.left.get(&id).copied().unwrap_or(0);
        if let Some(envelope) = self.world.message(id) {
            let channel = (envelope.from, envelope.to, envelope.nth);
            self.told.latencies.insert(channel, at - left);
        }
    }

    /// When a message arrives.
    fn arrival(&mut self, id: EnvelopeId) -> u32 {
        let Some(envelope) = self.world.message(id) else {
            return self.last;
        };

        let left = self.left.get(&id).copied().unwrap_or(0);
        let soonest = (left + TRAVEL_MS).max(self.begins + TRAVEL_MS / 2);

        let at = if is_doomed(self.rules, &self.world, envelope) {
            soonest.max(self.cut + ARRIVAL_MS)
        } else {
            soonest.max(self.last + ARRIVAL_MS)
        };

        self.arrives(id, at);
        at
    }

    /// When an actor acts or a fault happens.
    fn act(&mut self, step: Step) -> u32 {
        let is_at_once = matches!(step, Step::Act(actor) if self.handles == Some(actor));
        let at = if is_at_once {
            self.last
        } else if self.is_after_a_wait(step) {
            self.last.max(self.begins) + WAIT_MS
        } else {
            (self.last + ACTION_MS).max(self.begins + LEAD_MS)
        };

        if let Step::Actor(Fault::Kill | Fault::Isolate | Fault::Split, _) = step {
            self.cut = at;
        }

        let act = self.act_of(step);
        self.told.clicks.extend(act.map(|act| Click { at, act }));
        at
    }

    fn is_after_a_wait(&self, step: Step) -> bool {
        let Step::Do(actor, choice) = step else {
            return false;
        };
        let rule = &self.rules.role(actor).rules[choice.rule];
        matches!(rule.trigger, Trigger::Action { after: Some(_), .. })
    }

    /// The click that makes a step happen.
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
