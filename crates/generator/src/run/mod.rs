//! Turns a parsed scene and the results of searches into runs, with their sentences, verdicts and
//! answers.

pub mod dare;
pub mod endings;
pub mod guess;
pub mod homework;
pub mod link;
pub(crate) mod narration;
pub mod random_runs;
pub(crate) mod script;
pub mod search_results;
pub(crate) mod setup;
pub mod variants;
pub mod verdict;
