//! Turns a deck into its outputs other than the page of a slide: the overview, handouts, the files
//! of a talk, exams and single pictures.

pub(crate) mod dedup;
pub mod exam;
pub mod links;
pub mod overview;
pub mod picture;
pub mod print;
pub mod reading;
pub(crate) mod repeated_elements;
pub(crate) mod screen;
pub(crate) mod shared_images;
pub mod talk;
