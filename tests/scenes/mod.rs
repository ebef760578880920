//! Tests what a scene can tell and ask: stories, guesses, dares, exercises and homework.

pub mod baking;
mod buttons;
mod class_lists;
pub mod dares;
pub mod exercises;
pub mod first_animations;
pub mod found_runs;
pub mod guesses;
pub mod homework;
pub mod listed_messages;
mod optional;
mod other_stories;
pub mod recorded;
pub mod rewording;
mod runs;
mod services;
mod split_slides;
pub mod stories;
pub mod story_changes;
