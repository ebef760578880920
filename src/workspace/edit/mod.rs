//! Turns the requests of the slide editor into changes of the files of a deck.

pub mod claims;
pub mod fields;
pub(crate) mod model_check;
pub mod picture;
pub mod question;
pub mod shortest_path;
pub mod slides;
pub mod story;
pub mod suggest;
pub mod text;
