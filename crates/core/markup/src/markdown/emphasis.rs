//! Tells emphasis from signs that only happen to pair up, as in `2*10*3` or `count(*) + sum(*)`.
//!
//! Markdown takes almost any two asterisks for emphasis. People put them around words, so we only
//! accept a pair in the places where they do that, and otherwise show the signs. That never loses
//! any text. `web/editor/text/emphasis.js` has the same rule.

use crate::markdown::filler::{LETTER, SPACE};
use pulldown_cmark::{Event, Tag, TagEnd};
use std::ops::Range;

/// The delimiters of emphasis, which may be nested, and the fillers around them.
const PADDING: [char; 5] = ['*', '_', '~', LETTER, SPACE];
/// After Latin, Greek and Cyrillic come the scripts that join words, or endings, without spaces.
const JOINING_SCRIPTS_START: char = '\u{590}';
/// A shorter word before an asterisk is a variable, as in `*p = a*b`.
const WORD_LETTERS_MIN: usize = 3;
/// The length of a label such as `iii`.
const LABEL_BYTES_MAX: usize = 3;

/// If an event begins or ends emphasis that nobody has meant, returns its signs.
pub fn find_literal_signs<'t>(
    text: &'t str,
    event: &Event<'_>,
    range: Range<usize>,
) -> Option<&'t str> {
    let length = match event {
        Event::Start(Tag::Emphasis) | Event::End(TagEnd::Emphasis) => 1,
        Event::Start(Tag::Strong) | Event::End(TagEnd::Strong) => 2,
        Event::Start(Tag::Strikethrough) | Event::End(TagEnd::Strikethrough) => {
            1 + usize::from(text[range.start..].starts_with("~~"))
        }
        _ => return None,
    };
    let signs = &text[range.start..range.start + length];
    let sign = &signs[..1];
    let run_start = text[..range.start].trim_end_matches(sign).len();
    let run_end = text.len() - text[run_start..].trim_start_matches(sign).len();
    let pair = Pair {
        before: text[..range.start].trim_end_matches(PADDING),
        opening: &text[run_start..run_end],
        inner: text[range.clone()].trim_matches(PADDING),
        after: text[range.end..].trim_start_matches(PADDING),
    };
    (!pair.is_emphasis()).then_some(signs)
}

/// Two delimiters, with the texts around and between them.
struct Pair<'t> {
    before: &'t str,
    opening: &'t str,
    inner: &'t str,
    after: &'t str,
}

impl Pair<'_> {
    fn is_emphasis(&self) -> bool {
        if self.is_name_or_blank() || self.are_operands() || self.is_file_pattern() {
            return false;
        }
        let is_bold = matches!(self.opening.len(), 2 | 3);
        let is_in_word = |sign: char| sign.is_alphabetic() || " -".contains(sign);
        match (self.begins_word(), self.ends_word()) {
            (true, true) => true,
            // An ending may follow: `**C**onsistency`, `*state machine*s`.
            (true, false) => self.inner.rsplit_once(' ').is_none_or(|(_, last_word)| {
                self.after.starts_with(char::is_alphabetic)
                    && last_word.chars().count() >= WORD_LETTERS_MIN
                    && (is_bold || self.inner.chars().all(is_in_word))
            }),
            (false, true) => is_bold || self.is_variable(),
            (false, false) => is_bold && self.inner.chars().all(char::is_alphabetic),
        }
    }

    fn begins_word(&self) -> bool {
        let ends_operand = |sign: char| is_in_spaced_script(sign) || ")]\\".contains(sign);
        let is_attached = self.before.ends_with(ends_operand)
            || (self.before.ends_with('.') && !self.before.ends_with(".."))
            // In `*yes*/*no*`, the slash is between two words.
            || (self.before.strip_suffix('/')).is_some_and(|rest| !rest.ends_with(PADDING));
        !is_attached || self.inner.starts_with(is_in_joining_script)
    }

    fn ends_word(&self) -> bool {
        !self.after.starts_with(is_in_spaced_script) || self.inner.ends_with(is_in_joining_script)
    }

    /// Whether it is a letter that ends a product or a fraction, as in `3*f*+1` and `1/*n*`. If
    /// an operand follows, the asterisks multiply, and between two slashes they are a comment.
    fn is_variable(&self) -> bool {
        let ends_operand = |sign: char| sign.is_alphanumeric() || sign == ')';
        let follows_operand = match self.before.strip_suffix('/') {
            Some(numerator) => numerator.ends_with(ends_operand) && !self.after.starts_with('/'),
            None => self.before.ends_with(|sign: char| sign.is_ascii_digit()),
        };
        let next = self.after.strip_prefix('.').unwrap_or(self.after);
        self.opening == "*"
            && self.inner.parse().is_ok_and(char::is_alphabetic)
            && follows_operand
            && !next.starts_with(|sign| is_in_spaced_script(sign) || "([{√".contains(sign))
    }

    /// Whether it is a name such as `__init__`, a part of two, or blanks: `___ing and un___`.
    fn is_name_or_blank(&self) -> bool {
        let separates_words = |sign: char| sign.is_whitespace() || is_in_joining_script(sign);
        // Names are written like `__init__` or `__FILE__`, and words like `__Safety__`.
        let is_capitalized =
            self.inner.starts_with(char::is_uppercase) && self.inner.contains(char::is_lowercase);
        let has_words =
            self.inner.contains(separates_words) || (is_capitalized && !self.inner.contains('_'));
        self.opening.starts_with("___")
            || (self.opening == "_" && self.inner.contains('_') && !self.inner.contains("__"))
            || (self.opening == "__" && !has_words)
    }

    /// Whether a sign stands for something, in brackets, quotation marks or a list: `(*)`, `"*"`.
    fn are_operands(&self) -> bool {
        let is_enclosed = |left: &str, right: &str| {
            let marks = left.chars().next_back().zip(right.chars().next());
            matches!(
                marks,
                Some(
                    ('(' | '[' | '{' | '=', ')' | ']' | '}' | ',')
                        | ('"', '"')
                        | ('\'', '\'')
                        | ('“', '”')
                        | ('„', '“')
                )
            )
        };
        let is_listed = self.inner.len() > 1 && self.inner.starts_with([',', ')']);
        // Emphasis does not leave a call such as `f(*args)`, but may have a label such as `a)`.
        let is_in_arguments = |sign: char| sign.is_ascii_alphabetic() || "*_,".contains(sign);
        let first = self.inner.trim_start_matches(is_in_arguments);
        let rest = match first.strip_prefix(" *") {
            Some(second) => second.trim_start_matches(is_in_arguments),
            None => first,
        };
        let leaves_call = rest.starts_with(')') && self.inner.len() - rest.len() > LABEL_BYTES_MAX;
        is_listed
            || leaves_call
            || is_enclosed(self.before, self.inner)
            || is_enclosed(self.inner, self.after)
    }

    /// Whether it is like `*.rs or *.md*` or `**/build/**`, and not like `**.NET**`.
    fn is_file_pattern(&self) -> bool {
        let Some(rest) = self.inner.strip_prefix(['.', '/']) else {
            return false;
        };
        let extension = self.after.strip_prefix('.').unwrap_or_default();
        let has_spaces = rest.contains(' ');
        !rest.starts_with('.')
            && (!self.begins_word()
                || self.after.starts_with('/')
                || extension.starts_with(char::is_alphanumeric)
                || self.inner.ends_with('/')
                || (self.inner.ends_with('.') && !has_spaces)
                || (self.opening.len() == 1 && has_spaces))
    }
}

fn is_in_spaced_script(sign: char) -> bool {
    sign.is_alphanumeric() && sign < JOINING_SCRIPTS_START
}

fn is_in_joining_script(sign: char) -> bool {
    sign.is_alphabetic() && sign >= JOINING_SCRIPTS_START
}
