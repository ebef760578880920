//! Turns the questions of an editor about a deck into answers, with the readers and the mistakes of
//! a build.
//!
//! There is no second description of the files here. What fits at a place is what a build would
//! suggest instead of nonsense ([`ide::complete`]), and a new name belongs wherever a build misses
//! the old one ([`ide::rename`]). [`ide::handlers`] speaks the Language Server Protocol; `cli`
//! reads and writes it.

pub mod api;
pub mod edit;
pub mod ide;
pub mod live;
pub mod slice;
pub mod starter;
