//! Turns several decks into what they share: a front page, a search, and links between them.

pub(crate) mod front_page;
mod search;
pub mod series;
