//! Tests decks that are made from PDF files, from Markdown and from traces.

pub mod markdown;
pub mod pdf;
mod pdf_images;
pub mod traces;
