//! Turns the sentences of an author into a run in which each of them comes true, and the events of
//! runs into sentences.
//!
//! A beat is one sentence and what happens during it: what is done from outside (`do`), and what
//! then happens by itself (`until`). [`read`] finds out what these mean, and [`solve`] looks for a
//! run. If there is none, [`mistakes`] says why, at the sentence: so if a change of the protocol
//! makes a sentence false, the build fails.
//!
//! A run that nobody has written, such as one that a search has found, gets its beats from
//! [`beats`].

pub mod beats;
pub mod clicks;
pub mod mistakes;
pub mod perform;
mod read;
pub mod record;
pub mod sentences;
pub mod solve;

use crate::clicks::WrittenClick;
use protocol::evaluate::Message;
use protocol::program::{Claim, ClaimId, MessageId};
use protocol::show;
use protocol::value::ActorId;
use simulation::timeline::{Event, StoryTimes, Timeline};
use simulation::told::Pace;
use simulation::world::{Rules, Step};
use table::keyed::Placed;

/// A beat as written.
#[derive(Clone, Debug)]
pub struct WrittenBeat {
    /// The sentence, in Markdown.
    pub say: Placed<String>,
    /// What is done from outside.
    pub does: Vec<Placed<String>>,
    /// What then happens by itself.
    pub until: Vec<Placed<String>>,
    /// The highlighted actors.
    pub look: Vec<Placed<String>>,
}

/// A run in beats.
#[derive(Clone, Debug)]
pub struct Story {
    /// The sentences, with what happens during them.
    pub beats: Vec<Beat>,
    /// The times of everything in it.
    pub times: StoryTimes,
    /// The same run, played to its end.
    pub run: Timeline,
    /// The verdict on that run, if there is one: the page stops there, and a reader may let the run
    /// continue.
    pub verdict: Option<RunVerdict>,
    /// The same, if the run shows that something need not happen: that verdict is not about a
    /// single world.
    pub endless: Option<RunVerdict>,
}

/// A beat of a run.
#[derive(Clone, Debug, Default)]
pub struct Beat {
    /// The author's sentence in Markdown, and its place. If there is none, the beat has the
    /// protocol's sentence for what happens first.
    pub say: Option<Placed<String>>,
    /// The sentence as sanitized HTML.
    pub html: String,
    /// The sentence without markup.
    pub text: String,
    /// The highlighted actors.
    pub look: Vec<ActorId>,
    /// The conditions that have come true at its end.
    pub until: Vec<Until>,
    /// The times of its last steps, if it lets the run go on for some time.
    pub pace: Option<Pace>,
}

/// The beats of a story, each with its steps.
pub type Beats = Vec<(Beat, Vec<Step>)>;

/// Something that is done from outside.
#[derive(Clone, Debug)]
pub enum Intervention {
    /// A click, at its time if the sentence takes some.
    Click(WrittenClick),
    /// Exactly this message arrives at each of these actors, from this sender if one is named.
    Gets(Vec<ActorId>, WrittenMessage, Option<ActorId>),
}

/// A message as a story names it: `accept`, or `accept 2, x` if there are several with this name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WrittenMessage {
    /// Its name.
    pub name: MessageId,
    /// The first values that it carries, as written; empty if they do not matter.
    pub carries: String,
}

impl WrittenMessage {
    /// Whether it means this message.
    pub fn is(&self, rules: Rules<'_>, message: &Message) -> bool {
        let is_so = |values: &str| {
            let rest = values.strip_prefix(&self.carries);
            rest.is_some_and(|rest| rest.is_empty() || rest.starts_with(", "))
        };
        self.name == message.name && (self.carries.is_empty() || is_so(&carried(rules, message)))
    }
}

/// The values of a message as authors write them: `2, x`.
fn carried(rules: Rules<'_>, message: &Message) -> String {
    message
        .carries
        .iter()
        .map(|value| show::parameter(rules.program, rules.cluster, value))
        .collect::<Vec<String>>()
        .join(", ")
}

/// A condition that a sentence waits for.
#[derive(Clone, Debug)]
pub enum Until {
    /// Each of these actors has handled this message, from this sender if one is named.
    Gets(Vec<ActorId>, WrittenMessage, Option<ActorId>),
    /// Each of these actors has done the action with this name, with the parameter that is written
    /// like this if one is given.
    Does(Vec<ActorId>, String, String),
    /// The claim holds, or does not.
    Holds(Box<Claim>, bool),
    /// No message that will arrive is in flight.
    Rest,
    /// The run can go on for ever without what must eventually happen.
    Never(ClaimId),
    /// This time has passed, in milliseconds.
    Time(u32),
}

/// The verdict on a run: a broken claim, or a goal that was reached.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RunVerdict {
    /// The position of the event that leads to it.
    pub event: usize,
    /// The time at which it is shown, in milliseconds: that of the event or, if nothing happens
    /// during the last sentence of a story, the end of that sentence.
    pub at: u32,
    /// `✕ Learner 1 has learnt request 1, and learner 2 request 2.`
    pub words: String,
    /// Whether a goal was reached; otherwise a claim is broken.
    pub is_goal: bool,
    /// The position of the event from which on the same steps repeat for ever.
    pub repeats_from: Option<usize>,
}

impl Story {
    /// Everything that happens in it.
    pub fn events(&self) -> &[Event] {
        &self.run.events
    }

    /// Whether the author has written the sentences, and not the protocol.
    pub fn is_said(&self) -> bool {
        self.beats.iter().any(|beat| beat.say.is_some())
    }

    /// The events of the `nth` beat.
    pub fn events_of(&self, nth: usize) -> &[Event] {
        let before = |end: u32| self.run.events.partition_point(|event| event.at <= end);
        let ends = &self.times.ends;
        let start = nth.checked_sub(1).map_or(0, |last| before(ends[last]));
        &self.run.events[start..before(ends[nth])]
    }

    /// The verdict on the run, if it falls into the `nth` beat.
    pub fn comes_to(&self, nth: usize) -> Option<&RunVerdict> {
        let beat = |at: u32| self.times.ends.partition_point(|end| *end < at);
        let verdict = self.verdict.as_ref();
        verdict.filter(|verdict| beat(verdict.at) == nth)
    }
}

/// How long a text takes to read, in milliseconds: a moment to find it, and about four words per
/// second.
pub fn reading_ms(text: &str) -> u32 {
    let words = text.split_whitespace().count().min(1_000);
    700 + 260 * words as u32
}
