//! The helpers that the tests of several subjects and the benchmarks share.

#![allow(missing_docs, reason = "only tests use this package")]
#![allow(
    clippy::too_many_lines,
    reason = "a helper may be a long list of cases"
)]

pub mod binary;
pub mod browser;
pub mod command;
pub mod deck;
pub mod files;
pub mod mixed_talk;
pub mod pdf_files;
pub mod reference_runs;
pub mod studio_build;
pub mod suite;
pub mod watch_process;
mod watch_requests;
