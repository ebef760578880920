//! Reads Excel and OpenDocument spreadsheets, and writes changes to table files.
//!
//! This is separate from `synod-table` because most decks need none of it. The `release` profile
//! compiles it without optimisation, which shortens the first build.

pub mod change;
mod displayed_cell;
mod excel;
mod open_document;
mod package;
pub mod sheet;
