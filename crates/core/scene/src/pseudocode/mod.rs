//! Reads the rules of a protocol as an audience does.
//!
//! [`code`] cleans up one line, `writer` one rule, and [`group`] the rules for one message or
//! action. `tracer` finds out which of their lines an event has run.

pub mod code;
pub mod group;
pub mod line;
pub mod printer;
pub(crate) mod relation;
pub mod trace;
pub mod tracer;
pub mod values;
mod writer;
