//! Turns the rules of a protocol into pseudocode that an audience can read: one rule beside the
//! picture, or the algorithm as a figure.
//!
//! `code` cleans up one line, and `group` the rules for one message or action. `trace` finds out
//! which of their lines an event has run. [`view`] and [`algorithm`] write HTML.

pub mod algorithm;
mod code;
mod group;
mod trace;
pub mod view;
