//! Turns the progress and the verdicts of searches into text for a terminal.

pub(crate) mod paths;
pub(crate) mod print;
pub(crate) mod progress;
pub(crate) mod verdict_report;
