//! Parses tables (TSV, CSV, Markdown, spreadsheets) and TOML files into values with source spans.
//!
//! An error must point at the cell that an author has typed, which deserializing would not give us.
//!
//! ```text
//! title;subtitle
//! Quorums;"Any two overlap; that is enough."
//! ```
//!
//! Here, [`tsv::parse`] detects the separator from the header, and returns one row with two cells,
//! each of which knows its place in the file.
//!
//! This package knows formats, but not what values mean. Callers such as the package `deck`
//! describe their columns with a [`schema::Schema`].
//!
//! For tables, start with [`tsv`]; [`sheet`] prepares spreadsheets for it. For TOML, start with
//! [`toml_reader`]. The package `patch` writes edits back.

mod ambiguous_quotes;
pub mod anki;
pub mod apostrophe;
pub mod cells;
pub mod change;
pub mod header;
mod merge_leftovers;
pub mod rows;
pub mod schema;
pub mod sheet;
pub mod toml_reader;
pub mod toml_strings;
pub mod translation;
pub mod tsv;
pub mod unreadable_cells;
