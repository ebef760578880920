//! Turns the roles and the theme of a deck into the colours and shapes of its pictures.

pub mod look;
mod own_colours;
mod shape;
pub mod theme;
