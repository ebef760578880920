//! Turns the tables of `scenes.toml` into [`Scene`]s: what happens on a slide, and what it shows.
//!
//! An author names a protocol and a cast, and writes a few sentences. They do not say which message
//! is in flight when, or what each actor holds at that moment. This package works that out by
//! running the protocol, so a picture cannot contradict the rules that it illustrates. It decides
//! what there is to see; the package `draw` decides where that goes on the page.
//!
//! # Example
//!
//! This is slide 15 of the Paxos deck, shortened from `content/scenes.toml`:
//!
//! ```toml
//! [scene.prepare]
//! protocol = "paxos"
//! cast     = { client = 1, proposer = 1, acceptor = 1, learner = 1 }
//! start    = ["client 1"]
//! story    = [{ say = "The proposer has asked the acceptor to prepare …", do = "proposer 1" }]
//! ```
//!
//! 1. [`parse`] resolves these keys into a [`ParsedScene`]. Its [`Play`](play::Play) has Paxos with
//!    four actors, the state after the click on the client, and a run that fits the sentence.
//! 2. The package `verify` searches everything else that readers could do from that state.
//! 3. [`assemble`] joins the play and the results of that search into a [`Run`](run::Run). Here the
//!    story stays as it is, but in a scene with `find`, the search supplies its ending.
//! 4. It also builds the opening [`Picture`]: the four actors with their values and colours. Later
//!    moments are derived from it. After the sentence, `prepare 1` is on its way to the
//!    acceptor.
//!
//! A [`Scene`] holds the parsed scene, the run and the picture. Its [`SceneKind`] says what else it
//! has. A scene with neither a protocol nor a story is a *still picture*, without a play or a run.
//!
//! # What always holds
//!
//! - Every story has been played by the simulator before it is drawn.
//! - An invalid scene becomes a diagnostic with a position in the source, and never a panic.
//! - The same input gives the same scenes, because all randomness comes from seeds.
//!
//! # Where to read on
//!
//! [`schema`] lists the keys. Then follow the steps above through [`parse`], [`play`], [`assemble`]
//! and [`picture`]. The folders `diagram`, `exercise`, `homework` and `pseudocode` are one feature
//! each, and can be read on their own.
//!
//! Imports point one way. [`play`] and [`appearance`] are at the bottom, and diagrams and exercises
//! build on them. A [`ParsedScene`] holds all of these. [`parse`] makes one, and [`run`] and
//! [`picture`] read it, without knowing the parser.

pub mod algorithm;
pub mod answer;
pub mod appearance;
pub mod assemble;
pub mod cast;
pub mod channels;
pub mod controls;
pub mod depiction;
pub mod diagram;
mod display;
pub mod exercise;
pub mod homework;
pub mod labels;
pub mod parse;
mod parsed;
pub mod picture;
pub mod play;
pub mod pseudocode;
pub mod roster;
pub mod run;
mod scene;
pub mod schema;
pub mod texts;

pub use crate::display::{ClusterBox, DisplayRegister, DotMeaning, ValueForm, View};
pub use crate::parsed::{ExerciseScene, ParsedScene, PlayingScene, SceneKind};
pub use crate::picture::Picture;
pub use crate::scene::Scene;
