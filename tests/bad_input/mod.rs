//! Tests that input which is wrong, huge or random gets clear errors, and never a panic.

pub mod diagnostics;
pub mod extreme_inputs;
pub mod fuzz_decks;
