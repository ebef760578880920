//! What the conversion of HTML to Markdown can lose, which depends on where the text is shown.

use std::collections::BTreeSet;

/// Where a text is shown.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Destination {
    /// On a slide, with paragraphs and lists.
    Blocks,
    /// In a title or another single line.
    Line,
    /// In the speaker's notes, from which nothing needs to be hidden.
    Notes,
}

/// What the Markdown lacks of an element.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Loss {
    Hidden,
    /// A style that may hide text, in words for the message.
    UnsafeStyle(String),
    Link,
    Numbering,
    /// Code that only its style marks as such.
    Code,
    /// Letters that a font turns into pictures.
    PictureFont,
    WordList,
    /// Everything, because it is nested too deeply.
    Nesting,
    /// The columns or rows that a cell covers.
    Merging,
}

/// Each loss with the index of its start tag. The parser may make several elements of one tag.
pub(super) type Losses = BTreeSet<(usize, Loss)>;
