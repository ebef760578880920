//! Turns what people paste from other programs into the Markdown that they meant: points from
//! PowerPoint and Word, formulas from Moodle and LaTeX, and columns as other programs for slides
//! write them.
//!
//! Every character keeps its position, so that mistakes are found where they were written.

use crate::deck::filler::{LETTER, SPACE};
use crate::table::cells::NO_BREAK_SPACE;
use std::borrow::Cow;

/// The signs with which other programs begin a point.
const SIGNS: &str = "•◦▪▫‣⁃●○■□➢·\u{f0b7}\u{f0a7}\u{f0d8}";
/// Signs that only begin a point if there are several, because a single one also stands before a
/// name or a thought.
const DASHES: &str = "–—";
/// The third sign of Word is a letter, with a tab after it.
const WORD: &str = "o\t";

/// Begins a column. No text contains this character.
pub const COLUMN: char = '\u{4}';

/// A line as Markdown.
pub struct Line<'a> {
    /// By how many points it is inside others.
    pub depth: usize,
    /// The text, of the same length.
    pub text: Cow<'a, str>,
    /// Whether it stands for itself, with an empty line before and after it.
    pub is_apart: bool,
}
impl<'a> Line<'a> {
    fn as_written(text: &'a str) -> Line<'a> {
        Line {
            depth: 0,
            text: text.into(),
            is_apart: false,
        }
    }
}

/// Follows a text line by line to tell which lines are fenced code.
#[derive(Default)]
pub struct CodeFence {
    /// The character and the length of the fence that is open.
    open: Option<(char, usize)>,
}

impl CodeFence {
    /// Whether the next line is code, or a fence around it.
    pub fn contains(&mut self, line: &str) -> bool {
        let line = line.trim_start();
        let Some(sign) = line.chars().next().filter(|sign| matches!(sign, '`' | '~')) else {
            return self.open.is_some();
        };
        let rest = line.trim_start_matches(sign);
        let length = line.len() - rest.len();

        match self.open {
            None if length < 3 || rest.contains(sign) => return false,
            None => self.open = Some((sign, length)),
            Some((open, least)) if sign == open && length >= least && rest.trim().is_empty() => {
                self.open = None;
            }
            Some(_) => {}
        }
        true
    }
}

/// The lines of a text as Markdown.
pub fn lines(text: &str) -> Vec<Line<'_>> {
    let has_dashes = text.lines().filter(|line| is_point(line, DASHES)).count() > 1;
    let signs = if has_dashes {
        [SIGNS, DASHES].concat()
    } else {
        SIGNS.to_string()
    };
    // Each program has a sign of its own for the points inside a point.
    let mut levels: Vec<char> = Vec::new();
    let mut fence = CodeFence::default();

    text.split_inclusive('\n')
        .map(|line| {
            if fence.contains(line) {
                return Line::as_written(line);
            }
            if let Some(text) = column(line) {
                return Line {
                    depth: 0,
                    text: text.into(),
                    is_apart: true,
                };
            }

            let words = line.trim_start_matches([' ', '\t', NO_BREAK_SPACE]);
            if !is_point(words, &signs) && !words.starts_with(WORD) {
                return Line::as_written(line);
            }

            let sign = words.chars().next().unwrap_or_default();
            let known = levels.iter().position(|level| *level == sign);
            let depth = known.unwrap_or_else(|| {
                levels.push(sign);
                levels.len() - 1
            });
            Line {
                depth,
                text: point(line, words, sign).into(),
                is_apart: false,
            }
        })
        .collect()
}

/// Whether a line begins with one of these signs and a space.
fn is_point(line: &str, signs: &str) -> bool {
    let mut letters = line.chars();
    letters.next().is_some_and(|sign| signs.contains(sign))
        && letters.next().is_some_and(char::is_whitespace)
}

/// The same point with the sign that Markdown knows.
fn point(line: &str, words: &str, sign: char) -> String {
    let text = words[sign.len_utf8()..].trim_start_matches([' ', '\t', NO_BREAK_SPACE]);
    let fill = line.len() - text.len() - 2;
    format!("- {}{text}", SPACE.to_string().repeat(fill))
}

/// A line that only separates columns, in the ways of Slidev (`::right::`) and Pandoc
/// (`::: {.column}`). What only surrounds the columns becomes an empty line.
fn column(line: &str) -> Option<String> {
    let mark = line.trim();
    let is_slidev = matches!(mark, "::left::" | "::right::");
    if !is_slidev && !mark.starts_with(":::") {
        return None;
    }

    let begins = is_slidev || mark.contains("column") && !mark.contains("columns");
    let sign = if begins { COLUMN } else { ' ' };
    let end = if line.ends_with('\n') { "\n" } else { "" };
    Some(sign.to_string().repeat(line.len() - end.len()) + end)
}

/// Replaces `\(…\)` and `\[…\]` around formulas by the dollar signs of Markdown. Elsewhere, they
/// are brackets that have no other meaning.
pub fn with_formulas(text: &str) -> Cow<'_, str> {
    let mut made = String::new();
    let mut done = 0;
    while let Some(found) = text[done..].find(r"\") {
        let start = done + found;
        let is_code = text[..start].matches('`').count() % 2 == 1;
        let formula = formula(&text[start..]).filter(|_| !is_code);
        let (written, length) = formula.unwrap_or_else(|| (r"\".to_string(), 1));

        made.push_str(&text[done..start]);
        made.push_str(&written);
        done = start + length;
    }

    if done == 0 {
        return text.into();
    }
    made.push_str(&text[done..]);
    made.into()
}

/// The formula at the beginning of a text, with dollar signs, and its length.
fn formula(text: &str) -> Option<(String, usize)> {
    let (end, sign) = match text.get(..2)? {
        r"\(" => (r"\)", "$"),
        r"\[" => (r"\]", "$$"),
        _ => return None,
    };

    let inner = text[2..].split_once(end)?.0;
    let has_words = inner
        .split(|c: char| !c.is_ascii_alphabetic())
        .any(|word| word.len() > 2);

    if inner.trim().is_empty() || has_words && !inner.contains(['\\', '^', '_']) {
        return None;
    }

    // Markdown wants the sign directly before and after the formula.
    let fill = |length: usize| LETTER.to_string().repeat(length + 2 - sign.len());
    let before = inner.len() - inner.trim_start().len();
    let after = inner.len() - inner.trim_end().len();
    let written = format!(
        "{}{sign}{}{sign}{}",
        fill(before),
        inner.trim(),
        fill(after)
    );
    Some((written, inner.len() + 4))
}

#[cfg(test)]
mod tests {
    use super::{lines, with_formulas};
    use crate::deck::filler::clean;

    #[test]
    fn nothing_changes_its_position() {
        for text in [
            "•\tone\no\ttwo\n▪\tthree",
            "– one\n– two",
            "a\n::right::\nb",
            "::: {.column}\na\n:::",
        ] {
            let made: String = lines(text).iter().map(|line| line.text.as_ref()).collect();
            assert_eq!(made.len(), text.len(), "{text}");
        }
    }

    #[test]
    fn brackets_become_dollar_signs_only_around_formulas() {
        for (text, expected) in [
            (r"\(f + 1\)", "$f + 1$"),
            (r"\( f \) of \[ \frac{1}{2} \]", r"$f$ of $$\frac{1}{2}$$"),
            (r"\(see below\)", r"\(see below\)"),
            (r"`\(a\)` \\ \(", r"`\(a\)` \\ \("),
        ] {
            assert_eq!(clean(&with_formulas(text)), expected);
            assert_eq!(with_formulas(text).len(), text.len());
        }
    }
}
