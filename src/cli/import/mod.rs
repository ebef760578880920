//! The commands that turn other people's files into a deck.

pub(crate) mod lecture;
pub(crate) mod pdf_reader;
pub(crate) mod trace;
pub(crate) mod trace_deck;
