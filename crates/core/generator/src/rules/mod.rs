//! Writes the rules of a protocol as HTML: one rule beside the picture ([`view`]), or the
//! [`algorithm`] as a figure.

pub(crate) mod algorithm;
mod columns;
mod heading;
mod paragraphs;
pub(crate) mod view;
