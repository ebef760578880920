//! Turns a deck into its outputs other than the page of a slide: the overview, handouts, the files
//! of a talk, exams and single pictures.

pub(crate) mod dedup;
pub(crate) mod exam;
pub mod links;
pub(crate) mod overview;
pub(crate) mod picture;
mod print;
mod reading;
pub(crate) mod repeated_elements;
pub(crate) mod screen;
pub(crate) mod shared_images;
pub mod talk;
