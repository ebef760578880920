//! Turns several decks into what they share: a front page, a search, and links from one to the next.

pub mod front_page;
pub mod search;
pub mod series;
