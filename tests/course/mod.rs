//! Tests the built-in lessons, and the site that they make.

mod arrows;
mod baked_runs;
pub mod exercise_answers;
pub mod lessons;
pub mod own_runs;
mod paxos;
mod rebuilds;
pub mod site;
pub mod slide_regressions;
