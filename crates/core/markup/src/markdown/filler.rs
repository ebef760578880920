//! Filler characters, which are inserted to steer the Markdown parser and removed afterwards. They
//! are control characters, which a deck cannot contain.

use std::borrow::Cow;

/// The parser treats this as a letter: it is neither whitespace nor punctuation.
pub(crate) const LETTER: char = '\u{2}';
/// The parser treats this form feed as whitespace, but not as indentation.
pub(crate) const SPACE: char = '\u{c}';

/// Looks like a letter from the left, and like a space from the right.
pub(crate) const LETTER_THEN_SPACE: &str = "\u{2}\u{c}";
/// Looks like a space from the left, and like a letter from the right.
pub(crate) const SPACE_THEN_LETTER: &str = "\u{c}\u{2}";

/// What is inserted around a part of a cell to steer the parser.
#[derive(Default)]
pub(crate) struct Insertions {
    pub before: &'static str,
    pub after: &'static str,
}

/// Removes all filler characters.
pub(crate) fn strip_filler_chars(text: &str) -> Cow<'_, str> {
    if text.contains([LETTER, SPACE]) {
        Cow::Owned(text.replace([LETTER, SPACE], ""))
    } else {
        Cow::Borrowed(text)
    }
}
