//! Turns an author's story into a run in which each sentence comes true, and runs into sentences.
//!
//! A slide that explains a protocol can easily say something that the protocol does not do. So
//! authors write no animations. They write a *story*, a list of sentences with what must happen
//! during each, and the build finds a real run that matches. One such sentence is a *beat*:
//!
//! ```toml
//! { say = "The acceptor promises.", do = "acceptor 1", until = "rest" }
//! ```
//!
//! Here, `do` clicks the acceptor, which handles the `prepare` that is waiting for it and replies.
//! `until = "rest"` lets the run go on until no message is in flight, so the beat has a second
//! step, in which the promise reaches the proposer.
//!
//! Every story that builds is a run of its protocol. If a change to the protocol leaves the
//! acceptor with nothing to do, the build fails at this beat. A beat can also list the register
//! values that it expects, and [`changes`] compares them with the run.
//!
//! # Where to read on
//!
//! - From a story to a run: `parse.rs` and [`clicks`] resolve names, [`solve`] finds the steps, and
//!   [`errors`] explains why there are none.
//! - From a run to words: [`sentences`] narrates events, and [`beats`] divides a run without a
//!   story, such as a counterexample, into beats.
//! - From a run to a story: [`record`] writes `do` and `until` for a run that somebody has played.

pub mod beats;
pub mod changes;
pub mod clicks;
pub mod errors;
mod parse;
pub mod playback;
pub mod record;
mod search;
pub mod sentences;
pub mod solve;

pub use crate::parse::{format_seconds, parse_intervention};

use crate::clicks::RawClick;
use diagnostic::Span;
use protocol::evaluate::Message;
use protocol::format;
use protocol::program::{Claim, ClaimId, MessageId};
use protocol::value::ActorId;
use simulation::story_timing::RealTiming;
use simulation::timeline::{Event, StorySchedule, Timeline};
use simulation::world::{Envelope, Rules, Step, World};
use table::toml_reader::Spanned;

/// A beat as the scene file has it, before its names are resolved.
#[derive(Clone, Debug)]
pub struct RawBeat {
    /// The sentence, in Markdown.
    pub say: Spanned<String>,
    /// The interventions from outside: the key `do`.
    pub does: Vec<Spanned<String>>,
    /// The conditions to wait for.
    pub until: Vec<Spanned<String>>,
    /// The highlighted actors.
    pub look: Vec<Spanned<String>>,
    /// The targets and the texts of its callouts.
    pub callouts: Vec<(Spanned<String>, Spanned<String>)>,
    /// The messages that are drawn at its end, if the author chooses them.
    pub arrows: Option<Vec<Spanned<String>>>,
    /// Where `preview = true` stands, if the slide opens on the picture at its end.
    pub preview: Option<Span>,
    /// Where `ask = true` stands, if the slide asks its question at its end.
    pub ask: Option<Span>,
    /// The registers that must change during it, with their new values.
    pub changes: Vec<Spanned<String>>,
    /// The time for reading it, if that is not to depend on its words.
    pub reading_time: Option<Spanned<String>>,
}

/// A run that is divided into beats.
#[derive(Clone, Debug)]
pub struct Story {
    /// The sentences, with what happens during them.
    pub beats: Vec<Beat>,
    /// The timing of its beats and steps.
    pub schedule: StorySchedule,
    /// The same run, played to its end.
    pub run: Timeline,
    /// The verdict on that run, if there is one: the page stops there, and a reader may let the run
    /// continue.
    pub verdict: Option<RunVerdict>,
    /// The verdict if the run shows that an `eventually` claim can fail. Unlike `verdict`, it is
    /// not about a single state.
    pub liveness_verdict: Option<RunVerdict>,
}

/// A beat of a run.
#[derive(Clone, Debug, Default)]
pub struct Beat {
    /// The author's sentence in Markdown. Without one, the beat uses the protocol's sentences for
    /// its events.
    pub say: Option<Spanned<String>>,
    /// The sentence without markup.
    pub text: String,
    /// If the sentence is generated: the summaries of its events, which set its pace.
    pub summary: Option<String>,
    /// The time for reading it in milliseconds, if its author has fixed that.
    pub fixed_reading_ms: Option<u32>,
    /// The highlighted actors.
    pub look: Vec<ActorId>,
    /// The conditions that have come true at its end.
    pub until: Vec<Until>,
    /// The timing of its last steps, if it runs for a fixed duration.
    pub real_timing: Option<RealTiming>,
    /// Whether the run repeats for ever from this beat on.
    pub starts_loop: bool,
}

impl Beat {
    /// Returns the time that it lasts at least, in milliseconds. Saved links count in the time of
    /// the story, so they only survive a new wording if this stays the same.
    pub fn reading_ms(&self) -> u32 {
        let text = self.summary.as_ref().unwrap_or(&self.text);
        self.fixed_reading_ms
            .unwrap_or_else(|| reading_time_ms(text))
    }
}

/// The beats of a story, each with its steps.
pub type Beats = Vec<(Beat, Vec<Step>)>;

/// Something that is done to a run from outside: an item of `do`.
#[derive(Clone, Debug)]
pub enum Intervention {
    /// A click. Its time only counts if the beat has a fixed duration.
    Click(RawClick),
    /// Delivers a matching message to each of these actors, from this sender if one is named.
    Deliver(Vec<ActorId>, MessagePattern, Option<ActorId>),
}

/// Selects messages in flight: `acceptor > learner 1: vote`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageFilter {
    /// The sender is one of these.
    pub from: Vec<ActorId>,
    /// The receiver is one of these.
    pub to: Vec<ActorId>,
    /// The name and the arguments, if they matter.
    pub pattern: Option<MessagePattern>,
}

impl MessageFilter {
    /// Creates the filter for `TO gets PATTERN`, which may name the sender.
    pub fn for_delivery(
        rules: Rules<'_>,
        to: ActorId,
        pattern: &MessagePattern,
        from: Option<ActorId>,
    ) -> MessageFilter {
        MessageFilter {
            from: from.map_or_else(|| rules.cluster.actors().collect(), |from| vec![from]),
            to: vec![to],
            pattern: Some(pattern.clone()),
        }
    }

    /// Returns whether it selects this message between these actors.
    pub fn matches(&self, rules: Rules<'_>, from: ActorId, to: ActorId, message: &Message) -> bool {
        self.from.contains(&from)
            && self.to.contains(&to)
            && (self.pattern.as_ref()).is_none_or(|pattern| pattern.matches(rules, message))
    }

    /// Finds the oldest message in flight that it selects.
    pub fn find_oldest<'w>(&self, rules: Rules<'_>, world: &'w World) -> Option<&'w Envelope> {
        let mut flying = world.flying.iter();
        flying.find(|it| self.matches(rules, it.from, it.to, &it.message))
    }
}

/// Selects messages by name and leading arguments: `accept`, or `accept 2, x`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessagePattern {
    /// Its name.
    pub name: MessageId,
    /// The leading arguments as written. If empty, any arguments match.
    pub arguments: String,
}

impl MessagePattern {
    /// Returns whether `message` matches this pattern.
    pub fn matches(&self, rules: Rules<'_>, message: &Message) -> bool {
        // Only whole arguments match: `2` selects `2, x`, but not `21`.
        let starts_with_arguments = |values: &str| {
            let rest = values.strip_prefix(&self.arguments);
            rest.is_some_and(|rest| rest.is_empty() || rest.starts_with(", "))
        };
        self.name == message.name
            && (self.arguments.is_empty()
                || starts_with_arguments(&format_message_arguments(rules, message)))
    }
}

/// Formats the arguments of a message as authors write them: `2, x`.
fn format_message_arguments(rules: Rules<'_>, message: &Message) -> String {
    message
        .carries
        .iter()
        .map(|value| format::format_parameter(rules.program, rules.cluster, value))
        .collect::<Vec<String>>()
        .join(", ")
}

/// A condition that a sentence waits for.
#[derive(Clone, Debug)]
pub enum Until {
    /// Each of these actors has handled this message, from this sender if one is named.
    Gets(Vec<ActorId>, MessagePattern, Option<ActorId>),
    /// Each of these actors has performed the named action, with this parameter unless it is empty.
    Does(Vec<ActorId>, String, String),
    /// The claim's condition has this truth value.
    Holds(Box<Claim>, bool),
    /// No message that will arrive is in flight.
    Rest,
    /// The run can go on forever without fulfilling this `eventually` claim.
    Never(ClaimId),
    /// This time has passed, in milliseconds.
    Time(u32),
}

/// The verdict on a run: a broken claim, or a goal that was reached.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RunVerdict {
    /// The index of the event that leads to it.
    pub event_index: usize,
    /// The time at which it is shown, in milliseconds: that of the event or, if nothing happens
    /// during the last sentence of a story, the end of that sentence.
    pub time_ms: u32,
    /// The text that is shown: `✕ Learner 1 has learnt request 1, and learner 2 request 2.`
    pub text: String,
    /// Whether a goal was reached; otherwise a claim is broken.
    pub is_goal: bool,
    /// The index of the event from which the same steps repeat forever.
    pub repeats_from: Option<usize>,
}

impl Story {
    /// Returns all events of the run.
    pub fn events(&self) -> &[Event] {
        &self.run.events
    }

    /// Returns whether the sentences are the author's rather than the protocol's.
    pub fn has_authored_sentences(&self) -> bool {
        self.beats.iter().any(|beat| beat.say.is_some())
    }

    /// Returns the events of a beat. An event at the very end of a beat belongs to it.
    pub fn events_of_beat(&self, beat_index: usize) -> &[Event] {
        let n_events_until = |end: u32| {
            self.run
                .events
                .partition_point(|event| event.time_ms <= end)
        };
        let ends = &self.schedule.beat_ends_ms;
        let start = beat_index
            .checked_sub(1)
            .map_or(0, |last| n_events_until(ends[last]));
        &self.run.events[start..n_events_until(ends[beat_index])]
    }

    /// Returns the verdict on the run, if it falls within this beat.
    pub fn verdict_in_beat(&self, beat_index: usize) -> Option<&RunVerdict> {
        let beat_at = |time_ms: u32| {
            self.schedule
                .beat_ends_ms
                .partition_point(|end| *end < time_ms)
        };
        let verdict = self.verdict.as_ref();
        verdict.filter(|verdict| beat_at(verdict.time_ms) == beat_index)
    }
}

/// Estimates the time to read a text, in milliseconds: a moment to find it, and about four words
/// per second.
pub fn reading_time_ms(text: &str) -> u32 {
    let words = text.split_whitespace().count().min(1_000);
    700 + 260 * words as u32
}
