//! Turns several decks into what they share: a front page, a search, and links between them.

pub mod front_page;
pub mod search;
pub mod series;
