//! Turns a lecture that was made with another program into the files of a deck.

pub mod markdown;
pub mod pdf;
