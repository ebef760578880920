//! Parses tables (TSV, CSV, Markdown, Excel, OpenDocument) and TOML files into values with source
//! spans, and edits them in place.
//!
//! This crate knows the file formats, but not what the values mean.

mod ambiguous_quotes;
pub mod apostrophe;
pub mod cells;
pub mod change;
mod displayed_cell;
mod excel;
pub mod header;
mod open_document;
mod package;
pub mod sheet;
pub mod toml_patch;
pub mod toml_reader;
pub mod toml_syntax;
pub mod translation;
pub mod tsv;
