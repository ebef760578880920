//! The parts of an editor's messages that the server reads.
//!
//! A library with all types of the protocol takes as long to compile as the whole command line. The
//! tests use one to check what the server sends.

use serde::{Deserialize, Serialize};

/// A line and a column in UTF-16 units, both from 0.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
pub struct Position {
    pub line: u32,
    pub character: u32,
}

#[derive(Clone, Copy, Debug, Default, Deserialize, Serialize)]
pub struct Range {
    pub start: Position,
    pub end: Position,
}

/// A change of an open file. Without a range, it replaces the whole text.
#[derive(Deserialize)]
pub struct TextChange {
    pub range: Option<Range>,
    pub text: String,
}
