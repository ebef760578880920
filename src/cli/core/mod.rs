//! The commands that need more than a few lines, each in a file of its own.

pub(crate) mod build_site;
pub(crate) mod check;
pub(crate) mod export_tla;
pub(crate) mod grade;
pub(crate) mod import;
pub(crate) mod new_deck;
pub(crate) mod record_story;
mod source_archive;
pub(crate) mod tell;
pub(crate) mod theme;
pub(crate) mod trace;
pub(crate) mod trace_deck;
pub(crate) mod translate;
pub(crate) mod welcome;
pub(crate) mod zip;
