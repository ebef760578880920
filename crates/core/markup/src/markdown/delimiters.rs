//! Chooses the fillers around asterisks and dollar signs, which decide whether the parser takes
//! them for the delimiters of emphasis and formulas.

use crate::markdown::filler::{Insertions, LETTER, LETTER_THEN_SPACE, SPACE_THEN_LETTER};
use std::ops::Range;

/// From here on, Unicode has the scripts of East Asia.
pub(crate) const EAST_ASIAN_START: char = '\u{2E80}';
/// What may stand between two shell variables, but would not end a formula.
const SHELL_SEPARATORS: &str = "/:;,.=+-&|@~<>(\"";

/// Goes through the delimiters of one text. It scans each word only once, at its first dollar sign.
#[derive(Default)]
pub(crate) struct DelimiterScanner {
    /// The end of the last word that has been scanned.
    word_end: usize,
    /// Whether the dollar signs of that word begin shell variables.
    has_shell_variables: bool,
}

impl DelimiterScanner {
    /// Returns the fillers for a run of delimiters. Runs must come in order.
    pub fn fillers_around(&mut self, text: &str, run: Range<usize>) -> Insertions {
        let is_dollar = text[run.start..].starts_with('$');
        if is_dollar && run.start >= self.word_end {
            let word = find_word_around(text, run.start);
            self.word_end = word.end;
            self.has_shell_variables = has_shell_variables(&text[word]);
        }

        let before = text[..run.start].chars().next_back();
        let after = text[run.end..].chars().next();
        if before == Some('\\') {
            return Insertions::default();
        }
        if !is_dollar {
            return fillers_around_asterisks(before, after);
        }

        if self.has_shell_variables {
            Insertions {
                before: LETTER_THEN_SPACE,
                after: SPACE_THEN_LETTER,
            }
        } else if run.len() == 1 {
            fillers_around_dollar(before, after)
        } else {
            Insertions::default()
        }
    }
}

/// Whether a run is like `$$$` or `($$)`. No filler would keep `$$` from beginning a formula.
pub(crate) fn is_price_class(text: &str, run: Range<usize>) -> bool {
    let is_enclosed = text[..run.start].ends_with('(') && text[run.end..].starts_with(')');
    let is_escaped = text[..run.start].ends_with('\\');
    text[run.start..].starts_with('$') && !is_escaped && (run.len() > 2 || is_enclosed)
}

/// Finds the next run of asterisks or dollar signs at or after `offset`. A run such as
/// `**` or `$$` is one delimiter, so no filler may go inside it.
pub(crate) fn find_delimiter_run(text: &str, offset: usize) -> Option<Range<usize>> {
    let start = offset + text[offset..].find(['*', '$'])?;
    let sign = &text[start..=start];
    let rest = text[start..].trim_start_matches(sign);
    Some(start..text.len() - rest.len())
}

/// Returns the fillers to insert before and after asterisks. Between an East Asian letter and
/// punctuation, the punctuation has to count as a letter too.
fn fillers_around_asterisks(before: Option<char>, after: Option<char>) -> Insertions {
    let mut fillers = Insertions::default();
    if before.is_some_and(is_east_asian_letter) && after.is_some_and(is_punctuation) {
        fillers.after = LETTER_THEN_SPACE;
    } else if before.is_some_and(is_punctuation) && after.is_some_and(is_east_asian_letter) {
        fillers.before = SPACE_THEN_LETTER;
    }
    fillers
}

/// Returns whether a letter belongs to a script without spaces between words.
fn is_east_asian_letter(letter: char) -> bool {
    letter >= EAST_ASIAN_START && letter.is_alphanumeric()
}

fn is_punctuation(letter: char) -> bool {
    !letter.is_alphanumeric() && !letter.is_whitespace()
}

/// Returns the fillers to insert before and after a dollar sign: before a digit or after `(`, it
/// must not end a formula. After a letter or a digit, or before punctuation, it must not begin one.
fn fillers_around_dollar(before: Option<char>, after: Option<char>) -> Insertions {
    let cannot_close = after.is_some_and(|after| after.is_ascii_digit()) || before == Some('(');
    // One that stands for `\(` follows a filler, and must not end a formula either.
    let is_opening = before == Some(LETTER);
    let cannot_open = before.is_some_and(|before| before.is_ascii_alphanumeric())
        || (!is_opening && after.is_some_and(|after| "),;/\"'”’".contains(after)));
    Insertions {
        before: if cannot_close || is_opening {
            LETTER_THEN_SPACE
        } else {
            ""
        },
        after: if cannot_open { SPACE_THEN_LETTER } else { "" },
    }
}

fn find_word_around(text: &str, offset: usize) -> Range<usize> {
    let is_in_word = |letter: char| !letter.is_whitespace();
    let before_word = text[..offset].trim_end_matches(is_in_word);
    let after_word = text[offset..].trim_start_matches(is_in_word);
    before_word.len()..text.len() - after_word.len()
}

/// Whether the dollar signs of a word begin shell variables, as in `$HOME/$USER`: there are
/// several, each is followed by a name, and all but the first come after a separator.
fn has_shell_variables(word: &str) -> bool {
    let starts_name = |sign: char| sign.is_ascii_alphabetic() || "_{(".contains(sign);
    let mut parts = word.split('$');
    let mut before = parts.next().unwrap_or_default();
    let mut n_variables = 0;

    for part in parts {
        let follows_separator = before.ends_with(|sign| SHELL_SEPARATORS.contains(sign));
        if !part.starts_with(starts_name) || (n_variables > 0 && !follows_separator) {
            return false;
        }

        n_variables += 1;
        before = part;
    }
    n_variables > 1
}
