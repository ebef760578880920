//! Tests the protocol language, in Rust and in the player.

pub mod builtins;
pub mod choices;
pub mod crash_detection;
pub mod equivocation;
pub mod fuzz_protocols;
pub mod highlighting;
pub mod initial_values;
pub mod messages_in_flight;
pub mod parity;
pub mod protocol_errors;
