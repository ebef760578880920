//! Simulates a protocol: a world of actors, the one function that changes it, a clock and seeded
//! randomness.
//!
//! Nothing here is specific to one protocol: the program defines how a world behaves. This crate
//! plays one run at a time, for a reader; the model checker searches all runs.

pub mod claims;
pub mod fault;
pub mod initial_states;
pub mod lasso;
pub mod limit;
pub mod moves;
pub mod rng;
pub mod settle;
pub mod story_timing;
pub mod timeline;
mod timers;
pub mod timing;
pub mod world;
