//! Parses tables (TSV, CSV, Markdown, spreadsheets) and TOML files into values with source spans,
//! and edits them in place.
//!
//! These files belong to their authors, who also open them in other programs. An error must point
//! at the cell that they typed, and an edit must not reformat the rest. Deserializing a file and
//! writing it out again would give us neither.
//!
//! ```text
//! title;subtitle
//! Quorums;"Any two overlap; that is enough."
//! ```
//!
//! Here, [`tsv::parse`] detects the separator from the header, and returns one row with two cells,
//! each of which knows its place in the file. If the editor changes the title, [`patch`] replaces
//! `Quorums`, and leaves the semicolons, quotes and line endings as they are.
//!
//! # What always holds
//!
//! - A patched table is parsed again, and is accepted only if it has exactly the expected content.
//! - This package knows formats, but not what values mean. Callers such as the package `deck`
//!   describe their columns with a [`schema::Schema`].
//!
//! For tables, start with [`tsv`]; [`sheet`] prepares spreadsheets for it. For TOML,
//! [`toml_reader`] reads and [`toml_patch`] edits.

mod ambiguous_quotes;
mod anki;
pub mod apostrophe;
pub mod cells;
pub mod change;
pub mod header;
mod merge_leftovers;
pub mod patch;
pub mod rows;
pub mod schema;
pub mod sheet;
pub mod toml_patch;
pub mod toml_reader;
pub mod toml_syntax;
mod toml_update;
pub mod toml_value;
pub mod translation;
pub mod tsv;
pub mod unreadable_cells;
