//! Tests that decks, links and programs from earlier versions keep working.

pub mod kept_decks;
pub mod library;
