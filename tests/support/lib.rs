//! The helpers that the tests of several subjects and the benchmarks share. They are a package so
//! that they are compiled once for all of these.
//!
//! Use the cheapest helper that can see the failure. For example, a test of an error message passes
//! a slide table to [`deck::make_inputs`] and reads the diagnostics from [`deck::try_build`], all
//! in memory. [`command`] runs the real program in a temporary folder, and [`browser`] opens its
//! pages. Tests run in parallel, so none may change files that another one reads.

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
pub mod photos;
pub mod reference_runs;
pub mod studio_build;
pub mod suite;
pub mod watch_process;
mod watch_requests;
