//! Parses tables (TSV, CSV, Markdown, spreadsheets) and TOML files into values with source spans,
//! and edits them in place.
//!
//! This crate knows the file formats, but not what the values mean.

mod ambiguous_quotes;
mod anki;
pub mod apostrophe;
pub mod cells;
pub mod change;
pub mod header;
mod legacy_text;
mod merge_leftovers;
pub mod patch;
pub mod rows;
pub mod schema;
pub mod sheet;
pub mod toml_patch;
pub mod toml_reader;
pub mod toml_syntax;
pub mod translation;
pub mod tsv;
