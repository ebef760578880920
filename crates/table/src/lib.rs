//! Turns the text of an input into values with their places: the cells of a table, the keys of a
//! settings file.
//!
//! Also writes changes into a table. This module knows the formats, but not what the values mean.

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
pub mod translation;
pub mod tsv;
