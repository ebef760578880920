//! Turns stories and search results into the runs of a scene, with their verdicts and answers.

pub mod dare;
pub mod endings;
pub mod guess;
pub mod link;
pub(crate) mod narration;
pub mod search_results;
pub mod verdict;
