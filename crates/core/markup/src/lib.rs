//! Turns the texts that authors write into HTML: Markdown, pasted HTML, code, formulas and images.
//!
//! People type signs that only look like markup, and paste from web pages and office programs. This
//! package works out what they mean, and leaves out what their source hides, so that later stages
//! get a finished [`caption::Caption`].
//!
//! # Example
//!
//! ```text
//! That is **phase 1**. Click the <span class='proposer'>proposer</span>.
//! ```
//!
//! 1. [`markdown`] prepares the text: it converts pasted HTML, and protects signs that are text.
//! 2. [`caption`] parses it and writes HTML. `**phase 1**` becomes `<strong>phase 1</strong>`. The
//!    class `proposer` names a role, so that word gets the colour of proposers in the picture.
//!
//! # What always holds
//!
//! - Invalid input becomes a diagnostic with its position, never a panic.
//! - Nothing here knows rows or slides. Images come from the files that the caller passes in.
//!
//! Start with [`caption`], which calls on [`formula`], [`code`] and [`image`]. [`measure`] computes
//! the widths of texts for the packages that lay out pictures.

pub mod caption;
pub mod code;
pub mod css;
pub mod formula;
pub mod image;
pub mod image_uses;
pub mod links;
pub mod markdown;
pub mod measure;
pub mod value_names;

pub use crate::caption::sanitizer::{OWN_COLOUR_CLASSES, ROLES};

/// The Markdown that a text accepts. The variants are in reading order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum TextFormat {
    /// Inline markup only, as in a heading.
    Line,
    /// Paragraphs and lists. Images are taken out and become the picture of the slide.
    Caption,
    /// Paragraphs and lists. Images stay where they are.
    Block,
    /// Like `Block`, but invalid markup is kept as plain text.
    Notes,
}
