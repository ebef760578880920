//! Parses tables (TSV, CSV, Markdown, Excel, OpenDocument) and TOML files into values with source
//! spans, and edits them in place.
//!
//! This crate knows the file formats, but not what the values mean.

pub mod apostrophe;
pub mod cells;
pub mod change;
mod excel;
pub mod header;
pub mod keyed;
mod open_document;
mod package;
mod quotation;
pub mod sheet;
mod shown;
pub mod strings;
pub mod toml_syntax;
pub mod translation;
pub mod tsv;
