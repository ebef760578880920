//! Finds the word around an offset.

use std::ops::Range;

/// The word around an offset: letters, digits and `_`, and also `-` if `dashes` is set.
pub fn word(text: &str, at: usize, dashes: bool) -> Range<usize> {
    let is_other =
        |letter: char| !(letter.is_alphanumeric() || letter == '_' || dashes && letter == '-');

    let start = text[..at]
        .rfind(is_other)
        .map_or(0, |before| text.ceil_char_boundary(before + 1));
    let end = text[at..].find(is_other);
    start..end.map_or(text.len(), |length| at + length)
}

#[cfg(test)]
mod tests {
    use super::word;

    #[test]
    fn a_word_may_include_dashes() {
        assert_eq!(word("say one-vote é", 6, true), 4..12);
        assert_eq!(word("say one-vote é", 6, false), 4..7);
        assert_eq!(word("é(a", 3, false), 3..4);
    }
}
