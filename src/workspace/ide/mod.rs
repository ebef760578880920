//! Answers the requests of code editors: completion, hover, references and renaming.

pub mod code;
pub(crate) mod complete;
pub mod diagnostics;
pub mod handlers;
pub(crate) mod hover_docs;
pub mod position;
pub(crate) mod rename;
pub(crate) mod symbols;
