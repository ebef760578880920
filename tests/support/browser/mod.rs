//! Builds decks for browsers, and drives these over WebDriver.

mod clock;
pub mod decks;
pub mod editor;
pub mod engine;
mod programs;
