//! Synod as a library. [`site::build`] turns the files of a deck into pages.

pub use synod_slides::*;
