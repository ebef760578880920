//! The runs that the player replays: stories, the solutions of dares, and their clicks.

use crate::page::player::wire::json::json_array;
use protocol::program::{Expr, MessageId};
use protocol::value::ActorId;
use scene::run::DareSolution;
use serde::{Serialize, Serializer};
use simulation::timeline::{Click, ClickAction, StorySchedule};
use story::{Story, Until};
use ts_rs::TS;

json_array! {
    /// The clicks and latencies that reproduce a run, and its division into sentences.
    struct WireStory<'a> {
        clicks: Vec<WireClick>,
        latencies: Vec<WireLatency>,
        beats: Vec<WireBeat<'a>>,
        has_authored_sentences: bool,
    }
    optional {
        liveness_verdict: WireLivenessVerdict<'a>,
    }
}

json_array! {
    /// How long the nth message from one actor to another travels.
    struct WireLatency {
        from: ActorId as "number",
        to: ActorId as "number",
        nth: u32,
        ms: u32,
    }
}

json_array! {
    /// One sentence of a story: when it ends, whom it is about, and what holds at its end.
    struct WireBeat<'a> {
        end_ms: u32,
        look: &'a [ActorId] as "number[]",
        until: Vec<WireUntil<'a>>,
    }
}

json_array! {
    /// The verdict on a story that shows that something need not happen, and the event and the
    /// beat from which on everything repeats.
    struct WireLivenessVerdict<'a> {
        text: &'a str,
        last_event: usize,
        time_ms: u32,
        loop_event: Option<usize>,
        /// Counted from 1.
        loop_beat: Option<usize>,
    }
}

json_array! {
    /// A shortest run that does what readers are dared to do, if the search has found one.
    struct WireDare {
        solution: Option<Vec<WireClick>>,
        n_states: u64,
        is_complete: bool,
    }
}

/// A click: its time, its kind or the name of a fault, and its arguments.
#[derive(TS)]
#[ts(type = "[at: number, what: string, ...about: number[]]")]
pub struct WireClick {
    pub(crate) time_ms: u32,
    pub(crate) action: ClickAction,
}

/// A condition that holds when a beat ends. `more` is the sender of the message, or the parameter
/// of the action.
#[derive(TS)]
#[ts(type = r#"[what: "gets" | "does" | "holds", who: any, about: any, more?: any]"#)]
pub(crate) enum WireUntil<'a> {
    Gets(&'a [ActorId], MessageId, Option<ActorId>),
    Does(&'a [ActorId], &'a str, &'a str),
    Holds(&'a Expr, bool),
}

impl<'a> WireStory<'a> {
    pub(super) fn new(story: &'a Story) -> WireStory<'a> {
        let mut wire = WireStory::from_schedule(&story.schedule);
        for (wire_beat, beat) in wire.beats.iter_mut().zip(&story.beats) {
            wire_beat.look = &beat.look;
            wire_beat.until = beat.until.iter().filter_map(WireUntil::new).collect();
        }
        wire.has_authored_sentences = story.has_authored_sentences();
        if let Some(verdict) = &story.liveness_verdict {
            wire.liveness_verdict = Some(WireLivenessVerdict {
                text: &verdict.text,
                last_event: verdict.event_index,
                time_ms: story.events()[verdict.event_index].time_ms,
                loop_event: verdict.repeats_from,
                loop_beat: verdict
                    .repeats_from
                    .and_then(|event| find_beat_number(story, event)),
            });
        }
        wire
    }

    /// Returns a story whose beats have nothing but their times.
    pub(super) fn from_schedule(schedule: &StorySchedule) -> WireStory<'a> {
        let latencies = schedule
            .latencies
            .iter()
            .map(|(&(from, to, nth), &ms)| WireLatency { from, to, nth, ms });
        let beats = schedule.beat_ends_ms.iter().map(|&end_ms| WireBeat {
            end_ms,
            look: &[],
            until: Vec::new(),
        });
        WireStory {
            clicks: WireClick::list(&schedule.clicks),
            latencies: latencies.collect(),
            beats: beats.collect(),
            has_authored_sentences: false,
            liveness_verdict: None,
        }
    }
}

impl WireDare {
    pub(super) fn new(dare: &DareSolution) -> WireDare {
        WireDare {
            solution: dare.run.as_deref().map(WireClick::list),
            n_states: dare.states,
            is_complete: dare.complete,
        }
    }

    pub(super) fn clicks(&self) -> &[WireClick] {
        self.solution.as_deref().unwrap_or_default()
    }
}

impl WireClick {
    /// Converts the clicks of a run.
    pub fn list(clicks: &[Click]) -> Vec<WireClick> {
        clicks
            .iter()
            .map(|&Click { time_ms, action }| WireClick { time_ms, action })
            .collect()
    }
}

impl Serialize for WireClick {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let at = self.time_ms;
        match self.action {
            ClickAction::Act(actor) => (at, "act", actor).serialize(serializer),
            // A parameter index of 0 is left out, as in links.
            ClickAction::Do(actor, choice) => match choice.parameter_index {
                0 => (at, "do", actor, choice.rule).serialize(serializer),
                index => (at, "do", actor, choice.rule, index).serialize(serializer),
            },
            ClickAction::ActorFault(fault, actor) => {
                (at, fault.info().name, actor).serialize(serializer)
            }
            ClickAction::MessageFault(fault, from, to, nth) => {
                (at, fault.info().name, from, to, nth).serialize(serializer)
            }
            ClickAction::Deliver(from, to, nth) => {
                (at, "deliver", from, to, nth).serialize(serializer)
            }
            ClickAction::LeaveStory(story) => (at, "leave", story).serialize(serializer),
        }
    }
}

impl<'a> WireUntil<'a> {
    /// Returns `None` if the beat ends by itself.
    fn new(until: &'a Until) -> Option<WireUntil<'a>> {
        match until {
            Until::Gets(actors, message, from) => Some(Self::Gets(actors, message.name, *from)),
            Until::Does(actors, action, parameter) => Some(Self::Does(actors, action, parameter)),
            Until::Holds(claim, wanted) => Some(Self::Holds(&claim.condition.body, *wanted)),
            Until::Rest | Until::Never(_) | Until::Time(_) => None,
        }
    }
}

impl Serialize for WireUntil<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match *self {
            Self::Gets(actors, message, from) => {
                ("gets", actors, message, from).serialize(serializer)
            }
            Self::Does(actors, action, "") => ("does", actors, action).serialize(serializer),
            Self::Does(actors, action, parameter) => {
                ("does", actors, action, parameter).serialize(serializer)
            }
            Self::Holds(condition, wanted) => ("holds", condition, wanted).serialize(serializer),
        }
    }
}

/// Returns the number of the beat that contains an event, counted from 1.
fn find_beat_number(story: &Story, event_index: usize) -> Option<usize> {
    let mut n_events = 0;
    for beat_index in 0..story.beats.len() {
        n_events += story.events_of_beat(beat_index).len();
        if event_index < n_events {
            return Some(beat_index + 1);
        }
    }
    None
}
