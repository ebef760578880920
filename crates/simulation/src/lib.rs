//! Simulates a protocol: a world of actors, the one function that changes it, a clock and seeded
//! randomness.
//!
//! Nothing here is specific to one protocol: the program defines how a world behaves. This crate
//! plays one run at a time, for a reader; the model checker searches all runs.

pub mod beginnings;
pub mod chance;
pub mod claims;
pub mod fault;
pub mod forever;
pub mod limit;
pub mod moves;
pub mod settle;
pub mod timeline;
pub mod timing;
pub mod told;
mod waits;
pub mod world;
