//! Detects punctuation that must not become typographic, because it is part of a command or of
//! code: `--open`, `i--`, `a --> b`, `./...`, `name="x"`.

use crate::markdown::delimiters::EAST_ASIAN_START;
use crate::markdown::filler::{LETTER, SPACE};
use std::ops::Range;

/// Tracks the quoted attribute values in one text.
#[derive(Default)]
pub(crate) struct PunctuationTracker {
    /// The straight quotation mark that is open.
    open_quote: Option<char>,
}

impl PunctuationTracker {
    /// Returns whether `range` of `text` is punctuation that must stay as it was typed. Call it in
    /// the order of the text, so that quotation marks pair up.
    pub fn must_stay_literal(&mut self, text: &str, range: Range<usize>) -> bool {
        let mark = &text[range.clone()];
        if !matches!(mark, "--" | "---" | "----" | "..." | "\"" | "'") {
            return false;
        }

        // Fillers are not the author's text, so they do not count as neighbours.
        let before = text[..range.start].trim_end_matches([LETTER, SPACE]);
        let after = text[range.end..].trim_start_matches([LETTER, SPACE]);

        match mark {
            "..." => before.ends_with('/') || after.starts_with('/'),
            "\"" => self.track_quote('"', before),
            "'" => self.track_quote('\'', before),
            "--" => {
                are_dashes_part_of_arrow(before, after)
                    || do_dashes_start_cli_flag(before, after)
                    || are_dashes_decrement_operator(before, after)
            }
            _ => are_dashes_part_of_arrow(before, after),
        }
    }

    /// Advances past a quotation mark, and returns whether it stays straight. A mark directly after
    /// `=` opens a value, and all marks stay straight until it closes.
    fn track_quote(&mut self, quote: char, before: &str) -> bool {
        if self.open_quote == Some(quote) {
            self.open_quote = None;
            return true;
        }
        if self.open_quote.is_none() && before.ends_with('=') {
            self.open_quote = Some(quote);
        }
        self.open_quote.is_some()
    }
}

/// Corrects what the parser has made of `range` of `text`, if that is a mark for inches or feet.
/// The parser takes every `"` outside a quotation for the start of one.
pub(crate) fn keep_unit_mark<'w>(text: &str, range: Range<usize>, parsed: &'w str) -> &'w str {
    let mark = &text[range.clone()];
    if !matches!(mark, "\"" | "'") {
        return parsed;
    }
    let before = text[..range.start].trim_end_matches([LETTER, SPACE, '*', '_', '$']);
    let after = text[range.end..].trim_start_matches([LETTER, SPACE]);
    let is_after_number = before.ends_with(char::is_numeric);

    if mark == "'" {
        let inches = after.strip_prefix(' ').unwrap_or(after);
        let rest = inches.trim_start_matches(|sign: char| sign.is_numeric() || sign == '.');
        let has_inches = inches.starts_with(char::is_numeric) && rest.starts_with('"');
        return if is_after_number && has_inches {
            "'"
        } else {
            parsed
        };
    }

    // Within a quotation, the parser takes the inches for its end, and its end for another start.
    let is_after_word = before.ends_with(|sign: char| {
        (sign.is_alphabetic() && sign < EAST_ASIAN_START) || ".!?".contains(sign)
    });
    let is_before_gap = after
        .chars()
        .next()
        .is_none_or(|sign| " \n.,;:!?)".contains(sign));
    match parsed {
        "“" if is_after_number => "\"",
        "“" if is_after_word && is_before_gap => "”",
        _ => parsed,
    }
}

fn are_dashes_part_of_arrow(before: &str, after: &str) -> bool {
    before.ends_with('<') || after.starts_with('>')
}

/// Returns whether `--` between these texts begins a command-line flag, also as in `-o/--open`.
fn do_dashes_start_cli_flag(before: &str, after: &str) -> bool {
    let before = before.trim_end_matches(['"', '\'', '“', '„', '‘', '«', '*', '_', LETTER, SPACE]);
    after.starts_with(|sign: char| sign.is_ascii_alphabetic()) && !before.ends_with(ends_word)
}

/// Whether a flag would need a space after this character. In Chinese and Japanese, it needs none.
fn ends_word(sign: char) -> bool {
    (sign.is_alphanumeric() && sign < EAST_ASIAN_START) || ".,!?%)]$`”’»".contains(sign)
}

fn are_dashes_decrement_operator(before: &str, after: &str) -> bool {
    let is_end = |sign: char| sign.is_whitespace() || ";,.)]".contains(sign);
    before.ends_with(|sign: char| sign.is_ascii_alphabetic() || sign == ']')
        && after.chars().next().is_none_or(is_end)
}
