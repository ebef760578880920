//! Converts text that is pasted from other programs to Markdown: bullets from PowerPoint and Word,
//! formulas from Moodle and LaTeX, and the column syntax of other slide tools.
//!
//! Every replacement has the same length in bytes, so that errors point to the right place.

use crate::deck::filler::{LETTER, SPACE};
use crate::table::cells::NO_BREAK_SPACE;
use std::borrow::Cow;

/// The bullets of other programs. The last three are private-use characters, by which Office refers
/// to the fonts Symbol and Wingdings.
const BULLETS: &str = "•◦▪▫‣⁃●○■□➢·\u{f0b7}\u{f0a7}\u{f0d8}";
/// Dashes count as bullets only if several lines begin with one, because a single dash may also
/// introduce an attribution or an aside.
const DASHES: &str = "–—";
/// One of Word's bullets is the letter `o`, followed by a tab.
const WORD_LETTER_BULLET: &str = "o\t";

/// Marks the start of a column. A deck cannot contain this control character.
pub const COLUMN_MARKER: char = '\u{4}';

/// A line that has been converted to Markdown.
pub struct ConvertedLine<'a> {
    /// Its nesting depth in a list.
    pub depth: usize,
    /// The text, with the same length in bytes as the original.
    pub text: Cow<'a, str>,
    /// Whether it needs an empty line before and after it.
    pub is_own_paragraph: bool,
}
impl<'a> ConvertedLine<'a> {
    fn from_unchanged(text: &'a str) -> ConvertedLine<'a> {
        ConvertedLine {
            depth: 0,
            text: text.into(),
            is_own_paragraph: false,
        }
    }
}

/// Tracks, line by line, whether a text is inside a fenced code block.
#[derive(Default)]
pub struct CodeFenceTracker {
    /// The character and the length of the fence that is open.
    open: Option<(char, usize)>,
}

impl CodeFenceTracker {
    /// Advances past `line`, and returns whether it is code or a fence.
    pub fn scan_line_is_code(&mut self, line: &str) -> bool {
        let line = line.trim_start();
        let Some(fence_char) = line
            .chars()
            .next()
            .filter(|fence_char| matches!(fence_char, '`' | '~'))
        else {
            return self.open.is_some();
        };
        let rest = line.trim_start_matches(fence_char);
        let length = line.len() - rest.len();

        match self.open {
            // In CommonMark, a fence has at least three characters, and is closed only by one of
            // the same kind that is at least as long. A line like ```` ```a``` ```` is inline code.
            None if length < 3 || rest.contains(fence_char) => return false,
            None => self.open = Some((fence_char, length)),
            Some((open, min_length))
                if fence_char == open && length >= min_length && rest.trim().is_empty() =>
            {
                self.open = None;
            }
            Some(_) => {}
        }
        true
    }
}

/// Converts the bullets and column markers of a text, line by line.
pub fn convert_bullets_and_column_markers(text: &str) -> Vec<ConvertedLine<'_>> {
    let has_dashes = text
        .lines()
        .filter(|line| starts_with_bullet(line, DASHES))
        .count()
        > 1;
    let bullets = if has_dashes {
        [BULLETS, DASHES].concat()
    } else {
        BULLETS.to_string()
    };
    // Programs use a different bullet on each level, so the order in which the bullets first appear
    // gives their depth.
    let mut levels: Vec<char> = Vec::new();
    let mut fence = CodeFenceTracker::default();

    text.split_inclusive('\n')
        .map(|line| {
            if fence.scan_line_is_code(line) {
                return ConvertedLine::from_unchanged(line);
            }
            if let Some(text) = convert_column_marker(line) {
                return ConvertedLine {
                    depth: 0,
                    text: text.into(),
                    is_own_paragraph: true,
                };
            }

            let words = line.trim_start_matches([' ', '\t', NO_BREAK_SPACE]);
            if !starts_with_bullet(words, &bullets) && !words.starts_with(WORD_LETTER_BULLET) {
                return ConvertedLine::from_unchanged(line);
            }

            let bullet = words.chars().next().unwrap_or_default();
            let known = levels.iter().position(|level| *level == bullet);
            let depth = known.unwrap_or_else(|| {
                levels.push(bullet);
                levels.len() - 1
            });
            ConvertedLine {
                depth,
                text: to_markdown_list_item(line, words, bullet).into(),
                is_own_paragraph: false,
            }
        })
        .collect()
}

/// Returns whether a line begins with one of `bullets` and a space.
fn starts_with_bullet(line: &str, bullets: &str) -> bool {
    let mut letters = line.chars();
    letters
        .next()
        .is_some_and(|bullet| bullets.contains(bullet))
        && letters.next().is_some_and(char::is_whitespace)
}

/// Replaces the bullet of a line with `- `, and pads with fillers to keep its length. `trimmed` is
/// the line without indentation.
fn to_markdown_list_item(line: &str, trimmed: &str, bullet: char) -> String {
    let text = trimmed[bullet.len_utf8()..].trim_start_matches([' ', '\t', NO_BREAK_SPACE]);
    // The 2 is the length of `- `.
    let padding = line.len() - text.len() - 2;
    format!("- {}{text}", SPACE.to_string().repeat(padding))
}

/// Converts a column marker of Slidev (`::right::`) or Pandoc (`::: {.column}`). Any other `:::`
/// line becomes blank. Returns `None` for ordinary lines.
fn convert_column_marker(line: &str) -> Option<String> {
    let mark = line.trim();
    let is_slidev = matches!(mark, "::left::" | "::right::");
    if !is_slidev && !mark.starts_with(":::") {
        return None;
    }

    // Pandoc's `columns` is only the wrapper around the blocks of the class `column`.
    let begins = is_slidev || mark.contains("column") && !mark.contains("columns");
    let sign = if begins { COLUMN_MARKER } else { ' ' };
    let end = if line.ends_with('\n') { "\n" } else { "" };
    Some(sign.to_string().repeat(line.len() - end.len()) + end)
}

/// Replaces `\(…\)` and `\[…\]` around formulas with Markdown's dollar signs. Around anything else,
/// they are just escaped brackets.
pub fn convert_latex_delimiters(text: &str) -> Cow<'_, str> {
    let mut output = String::new();
    let mut done = 0;
    while let Some(found) = text[done..].find(r"\") {
        let start = done + found;
        // After an odd number of backticks, we are inside inline code.
        let is_code = text[..start].matches('`').count() % 2 == 1;
        let formula = leading_latex_to_dollar_math(&text[start..]).filter(|_| !is_code);
        let (replacement, length) = formula.unwrap_or_else(|| (r"\".to_string(), 1));

        output.push_str(&text[done..start]);
        output.push_str(&replacement);
        done = start + length;
    }

    if done == 0 {
        return text.into();
    }
    output.push_str(&text[done..]);
    output.into()
}

/// Converts the formula at the start of `text` to dollar signs, and returns it with its length.
fn leading_latex_to_dollar_math(text: &str) -> Option<(String, usize)> {
    let (end, dollars) = match text.get(..2)? {
        r"\(" => (r"\)", "$"),
        r"\[" => (r"\]", "$$"),
        _ => return None,
    };

    let inner = text[2..].split_once(end)?.0;
    // One or two letters may be variables. Three or more count as a word.
    let has_words = inner
        .split(|c: char| !c.is_ascii_alphabetic())
        .any(|word| word.len() > 2);

    // Words without any LaTeX syntax are prose in brackets, such as `\(see below\)`.
    if inner.trim().is_empty() || has_words && !inner.contains(['\\', '^', '_']) {
        return None;
    }

    // Markdown needs the dollar signs directly around the formula, so the padding goes outside.
    // Each original delimiter has two bytes.
    let fill = |length: usize| LETTER.to_string().repeat(length + 2 - dollars.len());
    let before = inner.len() - inner.trim_start().len();
    let after = inner.len() - inner.trim_end().len();
    let converted = format!(
        "{}{dollars}{}{dollars}{}",
        fill(before),
        inner.trim(),
        fill(after)
    );
    // The original also has two delimiters of two bytes each.
    Some((converted, inner.len() + 4))
}

#[cfg(test)]
mod tests {
    use super::{convert_bullets_and_column_markers, convert_latex_delimiters};
    use crate::deck::filler::strip_filler_chars;

    #[test]
    fn conversion_preserves_offsets() {
        for text in [
            "•\tone\no\ttwo\n▪\tthree",
            "– one\n– two",
            "a\n::right::\nb",
            "::: {.column}\na\n:::",
        ] {
            let made: String = convert_bullets_and_column_markers(text)
                .iter()
                .map(|line| line.text.as_ref())
                .collect();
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
            assert_eq!(
                strip_filler_chars(&convert_latex_delimiters(text)),
                expected
            );
            assert_eq!(convert_latex_delimiters(text).len(), text.len());
        }
    }
}
