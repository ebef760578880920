//! Turns a scene into the data from which `web/player/` plays it: a [`scene::WireScene`].
//!
//! `web/shared/api.d.ts` is generated from the types in this folder.
//!
//! Expressions and statements reach the page as data, which the player evaluates, and not as
//! JavaScript. So no text in a protocol can make a page do anything that the player does not know,
//! and Rust does not have to write a second language.

mod claims;
pub mod exercise;
pub mod json;
mod picture;
pub(super) mod run;
pub mod scene;
pub mod story;
mod switches;
