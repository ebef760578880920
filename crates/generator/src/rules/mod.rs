//! Writes the rules of a protocol as HTML: one rule beside the picture ([`view`]), or the
//! [`algorithm`] as a figure.

pub mod algorithm;
mod columns;
mod heading;
mod paragraphs;
pub mod view;
