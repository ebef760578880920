//! What a baked page carries: the JSON in its element `#film`. `web/replay/film.js` reads it, and
//! `web/shared/api.d.ts` is generated from these types.
//!
//! A run is a list of *shots*. During a shot nothing changes, except that messages move. A shot
//! names three things by their indices: the [`View`] of the actors, the [`Sighting`]s of messages,
//! and the [`Line`] below the picture. Runs have most of these in common, so the film has each only
//! once. A run also lists only what follows its last click, and takes the rest from its parent.
//!
//! A page and its replayer always come from the same build, so this format may change freely.

use draw::frame::placer::Layer;
use draw::geometry::Point;
use draw::stage::for_player::ActorSlots;
use draw::stage::poses::{PaintedPose, Slot};
use draw::stage::tokens::Token;
use serde::Serialize;
use std::collections::BTreeMap;
use ts_rs::TS;

/// All runs of a slide. Actors are given by their ids, and times are in milliseconds of a run.
#[derive(Debug, Serialize, TS)]
#[serde(rename_all = "camelCase")]
pub struct Film {
    /// The seeds of the messages' delays. A link begins with an index into these.
    pub seeds: Vec<u32>,
    /// The opening of each seed, then the story if there is one, and then the reader's runs.
    pub runs: Vec<FilmRun>,
    /// The actors.
    pub actors: Vec<FilmActor>,
    /// The looks that actors can have.
    pub poses: Vec<PaintedPose>,
    /// The states of the picture, apart from its messages.
    pub views: Vec<View>,
    /// All messages.
    pub messages: Vec<FilmMessage>,
    /// The ways in which they are shown.
    pub sightings: Vec<Sighting>,
    /// The lists of those that are visible together.
    pub traffic: Vec<Vec<usize>>,
    /// What the slide says.
    pub lines: Vec<Line>,
    /// For each actor, the notice after a click that does nothing. One without it can be clicked.
    pub notices: Vec<Vec<Option<String>>>,
    /// The places in each layout, by the class of its parts.
    pub layouts: BTreeMap<&'static str, FilmLayout>,
    /// The time of each moment in the story's diagram, and its y coordinate there.
    pub diagram_rows: Vec<(u32, i32)>,
    /// The beat at whose end the slide asks its question. It is 0 for the opening.
    pub ask: usize,
    /// Whether actors act by themselves, and not only when they are clicked.
    pub is_automatic: bool,
    /// How long a message takes to cross the picture.
    pub travel_ms: u32,
}

/// A run, from the moment at which it differs from its parent.
#[derive(Debug, Serialize, TS)]
#[serde(rename_all = "camelCase")]
pub struct FilmRun {
    /// Its seed and its clicks, as a link has them: `0/1a0.502a1`.
    pub link: String,
    /// The index of the run that it continues.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub parent: Option<usize>,
    /// The first time that it does not share with that run.
    pub start: u32,
    /// Its shots, in order.
    pub shots: Vec<Shot>,
    /// The stops of the forward button.
    pub steps: Vec<FilmStep>,
    /// When each message in these shots leaves and arrives, by its index.
    pub flights: BTreeMap<usize, (i64, i64)>,
    /// The clicks that lead to other runs, in order.
    pub exits: Vec<FilmExit>,
    /// The actor whose click it waits for, unless it has an ending.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub awaits: Option<u8>,
    /// Whether it has the same result as the story, and so answers the slide's question.
    #[serde(skip_serializing_if = "is_default")]
    #[ts(as = "Option<bool>", optional)]
    pub ends_like_story: bool,
}

/// A stretch of a run: its first millisecond; how many percent of its length it takes to play; the
/// indices of its view, its traffic and its line; and that of the line about its first event, for
/// the list of steps.
#[derive(Clone, Copy, Debug, Serialize, TS)]
pub struct Shot(
    pub u32,
    pub u32,
    pub usize,
    pub usize,
    pub usize,
    pub Option<usize>,
);

/// What one press of the forward button shows.
#[derive(Clone, Copy, Debug, Serialize, TS)]
pub struct FilmStep {
    /// The time from which it is the current step.
    pub start: u32,
    /// The time at which it rests.
    pub end: u32,
    /// Its number in the story, from 1.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub beat: Option<usize>,
}

/// A click that leads out of a run.
#[derive(Clone, Copy, Debug, Serialize, TS)]
pub struct FilmExit {
    /// The time at which it takes effect.
    pub at: u32,
    /// The actor that is clicked.
    pub actor: u8,
    /// The number of the story's next beats that do the same.
    #[serde(skip_serializing_if = "is_default")]
    #[ts(as = "Option<usize>", optional)]
    pub beats: usize,
    /// The index of the run that it leads to otherwise.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub run: Option<usize>,
}

/// An actor.
#[derive(Debug, Serialize, TS)]
pub struct FilmActor {
    /// Its name in the attributes of the picture.
    pub written: String,
    /// What its poses change.
    pub slots: Vec<Slot>,
}

/// The actors at one moment, and all that is drawn around them. Empty lists are left out.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, TS)]
#[serde(rename_all = "camelCase")]
#[ts(rename = "FilmView")]
pub struct View {
    /// The index of each actor's pose.
    pub poses: Vec<usize>,
    /// The index of its frame in each layout, unless it has none.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub frame: Option<usize>,
    /// The letters with which a link to this moment ends.
    pub check: String,
    /// Whether anything has happened.
    pub has_begun: bool,
    /// The number of messages in flight.
    pub n_flying: usize,
    /// Whom the reader can click.
    pub signs: ViewSigns,
    /// Whom the sentence is about.
    pub focus: Focus,
    /// The wires that a partition or an isolation blocks, as in their attribute `data-between`.
    #[serde(skip_serializing_if = "is_default")]
    #[ts(as = "Option<Vec<String>>", optional)]
    pub cut: Vec<String>,
    /// The wires that would confuse the arrows of its frame, likewise.
    #[serde(skip_serializing_if = "is_default")]
    #[ts(as = "Option<Vec<String>>", optional)]
    pub hidden: Vec<String>,
    /// The lists that are too long for their cells: an actor, its register, and all entries.
    #[serde(skip_serializing_if = "is_default")]
    #[ts(as = "Option<Vec<(u8, String, String)>>", optional)]
    pub lists: Vec<(u8, String, String)>,
    /// The timers that run down: an actor, and when its wait begins and ends.
    #[serde(skip_serializing_if = "is_default")]
    #[ts(as = "Option<Vec<(u8, i64, i64)>>", optional)]
    pub timers: Vec<(u8, i64, i64)>,
    /// The progress of sets that the figures do not show.
    #[serde(skip_serializing_if = "is_default")]
    #[ts(as = "Option<Vec<FilmTally>>", optional)]
    pub tallies: Vec<FilmTally>,
    /// The verdicts beside the picture: whether each holds, and its text.
    pub judged: Vec<(bool, String)>,
    /// The value that readers are asked to guess under *Explore*.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub reveal: Option<String>,
}

/// The rings and the ▶ of a view.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, TS)]
pub struct ViewSigns {
    /// The actors with a ring.
    pub ready: Vec<u8>,
    /// Those of them that the run does not wait for.
    pub optional: Vec<u8>,
    /// The one to click next, if the choice matters.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub lead: Option<u8>,
    /// The index of the notices for those that cannot be clicked.
    pub notices: usize,
}

/// The actors that stand out. `web/slide/draw/emphasis.js` outlines them, and fades the rest.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, TS)]
pub struct Focus {
    /// Those that the sentence points out.
    pub look: Vec<u8>,
    /// Those whose values have changed during a sentence of the story.
    pub changed: Vec<u8>,
    /// The others that take part.
    pub others: Vec<u8>,
    /// The values that the sentence names: an actor, and a position on its card.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<_>", optional)]
    pub named: Vec<(u8, usize)>,
}

/// How many members of a set an actor has collected.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, TS)]
pub struct FilmTally {
    /// The actor.
    pub actor: u8,
    /// The name of the set.
    pub label: String,
    /// Its size.
    pub count: usize,
    /// The size that it has to reach.
    pub needed: i32,
}

/// A message. It is the same in all runs that send it, so it stays in place when a run branches.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, TS)]
pub struct FilmMessage {
    /// Its sender.
    pub from: u8,
    /// Its receiver.
    pub to: u8,
    /// The number of earlier messages between the two.
    pub nth: u32,
    /// The name of its kind in the protocol.
    pub name: String,
    /// Its name for screen readers.
    pub spoken: String,
    /// The attributes that colour it.
    pub style: BTreeMap<&'static str, String>,
}

/// A message while it is visible.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, TS)]
pub struct Sighting {
    /// Its index.
    pub message: usize,
    /// What it is doing, as in its attribute `data-state`.
    pub state: &'static str,
    /// How it looks, by the class of each layout.
    pub tokens: BTreeMap<&'static str, Token>,
}

/// The places in one layout.
#[derive(Debug, Serialize, TS)]
#[serde(rename_all = "camelCase")]
pub struct FilmLayout {
    /// For each frame, the index of each of its layers among the parts of the picture.
    pub frames: Vec<BTreeMap<Layer, usize>>,
    /// The wires on which messages move.
    pub wires: Vec<Vec<Point>>,
    /// The places of each actor.
    pub actors: Vec<ActorSlots>,
    /// The font size of tallies.
    pub tag_letter: i32,
}

/// What the slide says, and what goes with that.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, TS)]
#[serde(rename_all = "camelCase")]
#[ts(rename = "FilmLine")]
pub struct Line {
    /// The index of its sentence in the template `#sentences`. An author's sentence is in the page
    /// already, and the opening has the caption.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub sentence: Option<usize>,
    /// Why the run does not go on.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub note: Option<String>,
    /// Whether it says what has come of the reader's run.
    #[serde(skip_serializing_if = "is_default")]
    #[ts(as = "Option<bool>", optional)]
    pub is_ending: bool,
    /// Whether the instruction in the caption still applies.
    #[serde(skip_serializing_if = "is_default")]
    #[ts(as = "Option<bool>", optional)]
    pub follows_caption: bool,
    /// The events to keep in view, each as its actor and the sender of its message, if it has one.
    pub events: Vec<Vec<u8>>,
    /// The rule that goes with it.
    pub rule: LineRule,
}

/// The rule that goes with a line.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, TS)]
#[serde(rename_all = "camelCase")]
pub struct LineRule {
    /// The index of its card in the template `#rules`.
    pub card: usize,
    /// Whether the event on that card is still to come.
    #[serde(skip_serializing_if = "is_default")]
    #[ts(as = "Option<bool>", optional)]
    pub is_pending: bool,
    /// The actor that runs the rule, followed by those that its messages come from and go to.
    pub actors: Vec<u8>,
    /// Its position among the rules in the source, once it has run.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub listed: Option<usize>,
}

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}
