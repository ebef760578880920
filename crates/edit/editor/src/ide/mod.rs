//! Turns a position in a file of a deck into what code editors show there: completions, hover
//! texts, references, renames, highlights and quick fixes.
//!
//! There is no second description of the files here. The completions in a table are what a build
//! would suggest instead of an unknown word ([`complete`]), and a new name belongs wherever a build
//! misses the old one ([`rename`]).
//!
//! Positions are byte offsets, and nothing here knows the Language Server Protocol:
//! `cli::edit::lsp` converts the results for editors, and [`code`] for the editor in a page. That
//! keeps the protocol's many types out of the studio's WebAssembly.

pub mod code;
pub mod complete;
pub mod diagnostics;
pub mod highlight;
pub mod hover;
pub mod hover_docs;
pub mod language_page;
mod queries;
pub mod rename;
pub mod symbols;
mod syntax;
mod values;

use diagnostic::Span;

/// A span, and the text that replaces it.
pub type TextEdit = (Span, String);

/// Returns whether the file with this name is a protocol.
pub fn is_protocol(file: &str) -> bool {
    file.ends_with(".protocol")
}
