//! Turns slide texts, scenes and protocols in pseudocode into self-contained HTML slides.
//!
//! Text comes in, becomes values, and goes out as text. The modules form layers, and each uses only
//! the layers below it:
//!
//! ```text
//! 9  cli           commands, reading and writing files, the watch server
//! 8  editor        what an editor asks about a deck -> answers
//! 7  site, archive a deck's inputs -> {path: bytes};  {path: bytes} -> the bytes of a ZIP archive
//! 6  page          fills the templates and gives each page its content security policy
//!    tla           a program -> a TLA+ module
//!    trace         a trace of another tool -> the files of a deck
//! 5  draw          scenes -> SVG
//!    verify        protocols and scenes -> verdicts, which it stores
//! 4  scene, deck   casts and the runs that they play; the texts of slides
//! 3  checker       the model checker: a question -> the states that can be reached, and runs
//!    story         sentences -> a run in which they come true; the events of a run -> sentences
//! 2  simulation    a run: its state, the one function that changes it, time, faults
//!    words         the built-in texts of pages, in the deck's language
//! 1  protocol      pseudocode -> a program, and what its rules do
//!    table         tables and TOML -> values with their places
//! 0  diagnostic    a message that points at a place in an input
//! ```
//!
//! Invariants:
//!
//! - only `cli` accesses files, the clock or the terminal;
//! - `simulation` and `checker` know nothing about any particular protocol, and `protocol` knows
//!   nothing about drawing;
//! - a module imports only from lower layers and its own folder;
//! - the same inputs give the same bytes;
//! - a mistake by an author becomes a [`diagnostic::Diagnostic`], never a panic.

pub mod archive;
#[cfg(not(target_family = "wasm"))]
pub mod cli;
pub mod deck;
pub mod draw;
pub mod page;
pub mod scene;
#[cfg(test)]
mod script_types;
pub mod site;
pub mod studio;
pub mod trace;
pub mod verify;
pub mod workspace;

// The lower layers are packages of their own, so that changes above them compile quickly.
pub use {checker, diagnostic, protocol, simulation, story, table, tla, words};
