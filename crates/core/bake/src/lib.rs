//! Turns a scene into a film: every run that readers can cause, ready to be replayed.
//!
//! A page that simulates needs the protocol, an evaluator, a scheduler and a narrator. Most slides
//! offer so few clicks that the build can try them all instead. Their pages then only need a small
//! script, `web/replay/`, which knows no protocol and composes no sentence.
//!
//! # Example
//!
//! On slide 5 of the Paxos deck, two clients can be clicked, and the gap between the clicks decides
//! whether the replicas agree. For one seed, the runs form this tree:
//!
//! ```text
//! opening ─┬─ the story                  played by the forward button
//!          ├─ 1a0 ─┬─ 1a0.502a1          client 1, and then client 2 after half a second
//!          │       ├─ 1a0.1002a1         or after a second
//!          │       ├─ …                  or shortly before an event
//!          │       └─ 1a0.5233a1         or once everything has arrived
//!          └─ 1a1 ─┬─ …
//! ```
//!
//! A reader who clicks client 2 after 0.8 seconds gets the next moment in the tree, `1a0.1002a1`.
//!
//! 1. [`tree`] finds these runs, or else the [`obstacle`] for which the scene keeps the simulator.
//!    It asks `clicks` what a click does, `moments` when to try it, and `races` whether it
//!    interrupts the story.
//! 2. [`narrator`] gives each of the reader's runs its sentences and its ending.
//! 3. [`shots`] cuts each run into shots, during which only messages move, and has the package
//!    `draw` paint them. The result is a [`film::Film`].
//!
//! # What always holds
//!
//! - A baked run is a seed and timed clicks like any other. Its link gives the simulator the same
//!   events, values and ending. Only the wording and the pace may differ.
//! - No baked run breaks a claim, and every one comes to rest.
//! - Whoever has a ring can be clicked: the tree has a run for that click. A click that comes
//!   before its ring is kept until its moment, if the simulator would accept it.

mod clicks;
pub mod film;
mod moments;
pub mod narrator;
pub mod obstacle;
mod races;
mod recording;
pub mod shots;
mod signs;
pub mod tree;
