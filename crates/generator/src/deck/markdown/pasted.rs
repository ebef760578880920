//! Converts text that is pasted from other programs to Markdown: bullets from PowerPoint and Word,
//! formulas from Moodle and LaTeX, and tables that autocorrection has changed.
//!
//! Every replacement has the same length in bytes, so that errors point to the right place.

use crate::deck::markdown::filler::{LETTER, SPACE};
use crate::deck::markdown::markers::{self, MarkerLines};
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

/// The environments that are formulas in LaTeX without any dollar signs.
const FORMULA_ENVIRONMENTS: [&str; 5] = ["align", "alignat", "equation", "gather", "multline"];

/// A line that has been converted to Markdown.
pub struct ConvertedLine<'a> {
    /// Its nesting depth in a list.
    pub depth: usize,
    /// The text, with the same length in bytes as the original.
    pub text: Cow<'a, str>,
    /// What has to be inserted before and after it.
    pub around: (&'static str, &'static str),
    /// Whether it belongs to a block of code, which must stay as it is.
    pub is_code: bool,
}

impl<'a> ConvertedLine<'a> {
    fn new(text: impl Into<Cow<'a, str>>) -> ConvertedLine<'a> {
        ConvertedLine {
            depth: 0,
            text: text.into(),
            around: ("", ""),
            is_code: false,
        }
    }

    fn unchanged(text: &'a str, is_code: bool) -> ConvertedLine<'a> {
        ConvertedLine {
            is_code,
            ..ConvertedLine::new(text)
        }
    }

    fn from_own_paragraph(text: String) -> ConvertedLine<'a> {
        ConvertedLine {
            around: ("\n", "\n"),
            ..ConvertedLine::new(text)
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

/// Tracks, line by line, whether a text is inside code that is indented by four spaces.
#[derive(Default)]
struct IndentedCodeTracker {
    /// Whether an indented line would continue a paragraph.
    is_in_paragraph: bool,
    /// Whether it would belong to an item of a list.
    is_in_list: bool,
}

impl IndentedCodeTracker {
    fn scan_line_is_code(&mut self, line: &str) -> bool {
        let first_word = line.split_whitespace().next();
        let is_code = line.starts_with("    ") && !self.is_in_paragraph && !self.is_in_list;
        self.is_in_paragraph = first_word.is_some() && !is_code;
        if let Some(word) = first_word.filter(|_| !line.starts_with("  ")) {
            let sign = word.trim_start_matches(|it: char| it.is_ascii_digit());
            self.is_in_list = matches!(sign, "-" | "*" | "+" | "." | ")") && word != ".";
        }
        is_code
    }
}

/// Converts a text line by line.
pub fn convert_lines(text: &str) -> Vec<ConvertedLine<'_>> {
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
    let (mut marker_lines, mut formulas) = (MarkerLines::default(), FormulaTracker::default());
    let mut indented = IndentedCodeTracker::default();
    let mut end = 0;

    split_lines(text)
        .map(|line| {
            let above = &text[..end];
            end += line.len();
            if fence.scan_line_is_code(line) {
                return ConvertedLine::unchanged(line, true);
            }
            let is_code = indented.scan_line_is_code(line);
            if !is_code && let Some(formula) = formulas.convert_line(line, &text[end..]) {
                return formula;
            }
            if let Some(text) = marker_lines.convert_column_marker(line) {
                return ConvertedLine::from_own_paragraph(text);
            }
            if !is_code
                && !formulas.is_between_dollars(&text[end..])
                && let Some(converted) = convert_marker(line, above, &text[end..])
            {
                return converted;
            }

            let words = line.trim_start_matches([' ', '\t', NO_BREAK_SPACE]);
            if !starts_with_bullet(words, &bullets) && !words.starts_with(WORD_LETTER_BULLET) {
                return ConvertedLine::unchanged(line, is_code);
            }

            let bullet = words.chars().next().unwrap_or_default();
            let known = levels.iter().position(|level| *level == bullet);
            let depth = known.unwrap_or_else(|| {
                levels.push(bullet);
                levels.len() - 1
            });
            ConvertedLine {
                depth,
                ..ConvertedLine::new(to_markdown_list_item(line, words, bullet))
            }
        })
        .collect()
}

/// Splits a text after each line, and between a formula's environment and the words after it.
fn split_lines(text: &str) -> impl Iterator<Item = &str> {
    text.split_inclusive('\n').flat_map(|line| {
        let is_formula = |name: &str| FORMULA_ENVIRONMENTS.contains(&name.trim_end_matches('*'));
        let ends = (line.split("\\end{").skip(1)).filter_map(|rest| rest.split_once('}'));
        let after = ends.last().filter(|(name, after)| {
            is_formula(name) && !after.trim().is_empty() && !line.contains("$$")
        });
        let (formula, words) = line.split_at(line.len() - after.map_or(0, |(_, it)| it.len()));
        [formula, words].into_iter().filter(|it| !it.is_empty())
    })
}

/// Converts a pause, the start of a box, or the second line of a table.
fn convert_marker<'l>(line: &'l str, above: &str, below: &str) -> Option<ConvertedLine<'l>> {
    // As the last line, three dots mean that there is more to say.
    match markers::convert_pause(line).filter(|_| !below.trim().is_empty()) {
        Some(text) if line.starts_with([' ', '>']) => Some(ConvertedLine::new(text)),
        Some(text) => Some(ConvertedLine::from_own_paragraph(text)),
        None => markers::convert_box_start(line)
            .or_else(|| repair_table_rule(line, above))
            .map(ConvertedLine::new),
    }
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

/// Restores the second line of a table, in which autocorrection has turned `--` into a dash. A dash
/// has as many bytes as three hyphens.
fn repair_table_rule(line: &str, above: &str) -> Option<String> {
    let is_rule = line.trim_end().chars().all(|sign| "|-–—: ".contains(sign));
    // In a row of cells that only hold a dash, there is no hyphen beside it.
    let is_corrected = ["–-", "-–", "—-", "-—", "|—|", "|–|", "——"]
        .iter()
        .any(|it| line.contains(it));
    let is_second = || {
        above
            .lines()
            .rev()
            .take(2)
            .filter(|it| it.contains('|'))
            .count()
            == 1
    };
    (is_rule && is_corrected && line.contains('|') && is_second())
        .then(|| line.replace(['–', '—'], "---"))
}

/// Tracks, line by line, whether a text is inside a formula of several lines.
#[derive(Default)]
struct FormulaTracker {
    /// Whether the lines so far have opened one with `$$`.
    has_open_dollars: bool,
    /// What ends the environment that is open.
    environment_end: Option<String>,
}

impl FormulaTracker {
    fn is_between_dollars(&self, below: &str) -> bool {
        self.has_open_dollars && below.contains("$$")
    }

    /// Puts `$$` around an environment such as `align`, and returns its lines as one.
    fn convert_line<'l>(&mut self, line: &'l str, below: &str) -> Option<ConvertedLine<'l>> {
        self.has_open_dollars ^= line.matches("$$").count() % 2 == 1;
        let mut before = "";
        if self.environment_end.is_none() && !self.has_open_dollars {
            let name = line
                .trim_start()
                .strip_prefix("\\begin{")?
                .split('}')
                .next()?;
            let end = format!("\\end{{{name}}}");
            let is_formula = FORMULA_ENVIRONMENTS.contains(&name.trim_end_matches('*'));
            let is_closed = line.contains(&end) || below.contains(&end);
            self.environment_end = (is_formula && is_closed && !line.contains("$$")).then_some(end);
            before = "$$";
        }

        let is_last = line.contains(self.environment_end.as_ref()?);
        self.environment_end.take_if(|_| is_last);
        // A comment would hide the rest of the formula once that is a single line.
        let mut signs = line.match_indices('%').map(|(offset, _)| offset);
        let comment = signs.find(|offset| !is_last && !line[..*offset].ends_with('\\'));
        let (code, comment) = line.split_at(comment.unwrap_or(line.len()));
        Some(ConvertedLine {
            around: (before, if is_last { "$$\n" } else { "" }),
            // A line that begins with `+` or `-` would otherwise begin a list.
            ..ConvertedLine::new(code.replace('\n', " ") + &" ".repeat(comment.len()))
        })
    }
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
    use super::{convert_latex_delimiters, convert_lines};
    use crate::deck::markdown::filler::strip_filler_chars;

    #[test]
    fn conversion_preserves_offsets() {
        for text in [
            "•\tone\no\ttwo\n▪\tthree",
            "– one\n– two",
            "a\n::right::\nb",
            "::: {.column}\na\n:::",
            "::left 60%::\na\n::bottom::\n. . .\n> [!TIP] b\n> \\pause\n|—-|",
            "\\begin{align}\n- a\n\\end{align}",
        ] {
            let made: String = convert_lines(text)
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
