//! Turns the keys of a scene into a picture and a play, and reports invalid ones.

mod emphasis_keys;
pub mod numbers;
pub mod options;
pub mod picture_keys;
pub(crate) mod resolve;
pub mod scenes;
pub mod switches;
mod view_keys;
