//! Turns the requests of the slide editor into changes of the files of a deck.

pub mod change;
pub mod claims;
pub(crate) mod model_check;
pub mod picture;
pub mod question;
pub mod shortest_path;
pub mod slides;
pub mod story;
pub mod suggest;
pub mod texts;
