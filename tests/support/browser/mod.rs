//! Builds decks for browsers, and drives these over WebDriver.

#[cfg(feature = "tools")]
mod clock;
pub mod decks;
#[cfg(feature = "tools")]
pub mod editor;
#[cfg(feature = "tools")]
pub mod engine;
#[cfg(feature = "tools")]
mod programs;
