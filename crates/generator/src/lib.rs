//! Turns slide texts, scenes and protocols in pseudocode into self-contained HTML slides.
//!
//! **This library is internal.** Other programs use the package `synod-lib`, which says what is
//! stable. `docs/architecture.md` has a map of the modules; [`site::build`] is the place to start.
//!
//! It does no input or output, the same inputs give the same bytes, and invalid input becomes a
//! [`diagnostic::Diagnostic`], never a panic.

pub mod archive;
pub mod assemble;
pub mod authoring;
pub mod deck;
pub mod draw;
mod measure;
pub mod moment;
pub mod page;
mod pseudocode;
pub mod rules;
pub mod scene;
pub mod site;
pub mod verify;

pub use {checker, diagnostic, protocol, simulation, story, table, words};
