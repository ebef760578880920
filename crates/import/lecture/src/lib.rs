//! Turns a lecture that was made with another program into the files of a deck.
//!
//! The packages `synod-markdown` and `synod-pdf` read those programs' files, and know no decks.
//! [`markdown`] writes their slides as a table, and repairs it until it builds. [`pdf`] makes a row
//! for each page, and on a later import keeps what the author has added to those rows.

pub mod markdown;
pub mod pdf;
