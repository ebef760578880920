//! Runs programs: a world of actors, the one function that changes it, time and chance.
//!
//! Nothing here is about a particular protocol: its program defines what a world does. This module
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
