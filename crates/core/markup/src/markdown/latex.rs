//! Converts formulas as they are written in LaTeX and Moodle to Markdown's dollar signs.
//!
//! Every replacement has the same length in bytes, so that errors point to the right place.

use crate::formula::decode_entities;
use crate::markdown::filler::{Insertions, LETTER};
use std::borrow::Cow;
use std::cell::OnceCell;
use std::collections::BTreeSet;

/// The environments that are formulas in LaTeX without any dollar signs.
const FORMULA_ENVIRONMENTS: [&str; 5] = ["align", "alignat", "equation", "gather", "multline"];
/// The length of `\(`, `\)`, `\[` and `\]`.
const DELIMITER_BYTES: usize = 2;
/// So many letters in a row count as a word. Fewer may be variables.
const WORD_LETTERS_MIN: usize = 3;
/// The functions that are often written without their backslash.
const FUNCTIONS: [&str; 6] = ["cos", "exp", "log", "mod", "sin", "tan"];

/// Tracks, line by line, whether a text is inside a formula of several lines.
#[derive(Default)]
pub(crate) struct FormulaTracker {
    /// Whether the lines so far have opened one with `$$`.
    has_open_dollars: bool,
    /// What ends the environment that is open.
    environment_end: Option<String>,
    /// The ends that the rest of the text lacks, so that each is only looked for once.
    missing_ends: BTreeSet<String>,
    /// How far the last `$$` is from the end of the text, in bytes.
    last_dollars_distance: OnceCell<Option<usize>>,
}

impl FormulaTracker {
    /// Whether a formula has been opened with `$$`, and is closed in the text `below`.
    pub fn is_between_dollars(&self, below: &str) -> bool {
        if !self.has_open_dollars {
            return false;
        }
        let distance = self
            .last_dollars_distance
            .get_or_init(|| Some(below.len() - below.rfind("$$")?));
        distance.is_some_and(|distance| distance <= below.len())
    }

    /// Advances past `line`. If it is part of an environment such as `align`, returns it without
    /// its line break, and the `$$` to insert if it is the first or the last.
    pub fn convert_line(&mut self, line: &str, below: &str) -> Option<(String, Insertions)> {
        if line.matches("$$").count() % 2 == 1 {
            self.has_open_dollars = !self.has_open_dollars;
        }

        let mut dollars = Insertions::default();
        if self.environment_end.is_none() && !self.has_open_dollars {
            let end = find_environment_end(line)?;
            if self.missing_ends.contains(&end) || !(line.contains(&end) || below.contains(&end)) {
                self.missing_ends.insert(end);
                return None;
            }
            self.environment_end = Some(end);
            dollars.before = "$$";
        }

        let is_last = line.contains(self.environment_end.as_ref()?);
        if is_last {
            self.environment_end = None;
            dollars.after = "$$\n";
        }

        // The lines are joined, or one that begins with `+` or `-` would begin a list. A comment
        // would then hide the rest of the formula, so it becomes spaces.
        let code = if is_last { line } else { strip_comment(line) };
        let padding = " ".repeat(line.len() - code.len());
        Some((code.replace('\n', " ") + &padding, dollars))
    }
}

/// Returns the offset at which a line goes on with words after the end of a formula's environment.
pub(crate) fn find_words_after_environment(line: &str) -> Option<usize> {
    let (name, words) = line
        .split("\\end{")
        .skip(1)
        .filter_map(|rest| rest.split_once('}'))
        .last()?;
    if !is_formula_environment(name) || words.trim().is_empty() || line.contains("$$") {
        return None;
    }
    Some(line.len() - words.len())
}

/// Replaces `\(…\)` and `\[…\]` around formulas with Markdown's dollar signs. Around anything else,
/// they are just escaped brackets.
pub(crate) fn convert_latex_delimiters(text: &str) -> Cow<'_, str> {
    if !text.contains('\\') {
        return text.into();
    }
    // Without these, every unclosed formula would be searched to the end of the text.
    let last_inline_end = text.rfind(r"\)");
    let last_block_end = text.rfind(r"\]");

    let mut output = String::new();
    let mut done = 0;
    let mut n_backticks = 0;
    while let Some(found) = text[done..].find('\\') {
        let start = done + found;
        let (before, rest) = text.split_at(start);
        output.push_str(&before[done..]);

        // After an odd number of backticks, we are inside inline code.
        n_backticks += before[done..].matches('`').count();
        let is_code = n_backticks % 2 == 1;
        let last_end = if rest.starts_with(r"\(") {
            last_inline_end
        } else {
            last_block_end
        };
        let is_closed = last_end.is_some_and(|end| end > start);
        if !is_code
            && is_closed
            && let Some(formula) = convert_leading_formula(before, rest)
        {
            n_backticks += formula.matches('`').count();
            output.push_str(&formula);
            done = start + formula.len();
        } else {
            output.push('\\');
            done = start + 1;
        }
    }

    output.push_str(&text[done..]);
    output.into()
}

/// Returns the formula at the start of `text` between dollar signs, padded to its original length.
fn convert_leading_formula(before: &str, text: &str) -> Option<String> {
    let (opening, rest) = text.split_at_checked(DELIMITER_BYTES)?;
    let (closing, dollars) = match opening {
        r"\(" => (r"\)", "$"),
        r"\[" => (r"\]", "$$"),
        _ => return None,
    };

    let (inner, _) = rest.split_once(closing)?;
    let formula = inner.trim();
    let decoded = decode_entities(formula);
    // Markdown often has escaped square brackets, as in `list\[end + 1\]`, but seldom round ones.
    let may_have_words =
        opening == r"\(" || (decoded.contains('=') && !before.ends_with(char::is_alphanumeric));
    let is_formula = !is_prose(&decoded) || (may_have_words && is_calculation(&decoded));
    if decoded.trim().is_empty() || !is_formula {
        return None;
    }

    // Markdown needs the dollar signs directly around the formula, so the padding goes outside.
    let spare_bytes = DELIMITER_BYTES - dollars.len();
    let padding = |space_bytes: usize| LETTER.to_string().repeat(space_bytes + spare_bytes);
    let before = padding(inner.len() - inner.trim_start().len());
    let after = padding(inner.len() - inner.trim_end().len());
    Some(format!("{before}{dollars}{formula}{dollars}{after}"))
}

/// Whether a text has words without any LaTeX syntax, as in `\(see below\)`.
fn is_prose(text: &str) -> bool {
    let has_words = text
        .split(|letter: char| !letter.is_ascii_alphabetic())
        .any(|word| word.len() >= WORD_LETTERS_MIN);
    has_words && !text.contains(['\\', '^', '_'])
}

/// Whether the words of a text are products or functions, as in `pV = nRT` and `O(n log n)`.
fn is_calculation(text: &str) -> bool {
    let is_allowed = |sign: char| sign.is_ascii_alphanumeric() || " =<>+-*/().,|!'".contains(sign);
    if !text.chars().all(is_allowed)
        || !text.contains(['=', '<', '>', '+', '('])
        || text.contains("</")
    {
        return false;
    }

    // In `for n = 1`, no sign separates a word from its neighbour.
    let terms = text.split(|sign: char| !sign.is_ascii_alphanumeric() && sign != ' ');
    let has_phrase = terms
        .filter(|term| term.trim().contains(' '))
        .flat_map(str::split_whitespace)
        .any(|word| is_prose(word) && !FUNCTIONS.contains(&word));
    // Longer words need a spaced `=`, unlike those of `Ctrl+C` and `key=value`.
    let has_long_word = text
        .split(|letter: char| !letter.is_ascii_alphabetic())
        .any(|word| word.len() > WORD_LETTERS_MIN);
    !has_phrase && (!has_long_word || text.contains(" = "))
}

/// If a line begins a formula's environment that needs dollar signs, returns its `\end{…}`.
fn find_environment_end(line: &str) -> Option<String> {
    let rest = line.trim_start().strip_prefix("\\begin{")?;
    let name = rest.split('}').next()?;
    if !is_formula_environment(name) || line.contains("$$") {
        return None;
    }
    Some(format!("\\end{{{name}}}"))
}

fn is_formula_environment(name: &str) -> bool {
    FORMULA_ENVIRONMENTS.contains(&name.trim_end_matches('*'))
}

/// Returns a line up to its first `%` that is not escaped.
fn strip_comment(line: &str) -> &str {
    line.match_indices('%')
        .map(|(offset, _)| &line[..offset])
        .find(|before| !before.ends_with('\\'))
        .unwrap_or(line)
}

#[cfg(test)]
mod tests {
    use super::convert_latex_delimiters;
    use crate::markdown::filler::strip_filler_chars;

    #[test]
    fn unclosed_formulas_take_linear_time() {
        // In quadratic time, this would take hours.
        let text = r"\(\[".repeat(250_000);
        assert!(convert_latex_delimiters(&text) == text);
    }

    #[test]
    fn brackets_become_dollar_signs_only_around_formulas() {
        for (text, expected) in [
            (r"\(f + 1\)", "$f + 1$"),
            (r"\( f \) of \[ \frac{1}{2} \]", r"$f$ of $$\frac{1}{2}$$"),
            (r"\(pV = nRT\) \[E=mgh\]", "$pV = nRT$ $$E=mgh$$"),
            (r"\(O(n log n)\) \(a&nbsp;b\)", "$O(n log n)$ $a&nbsp;b$"),
            (r"\(for n = 1\) \(Ctrl+C\)", r"\(for n = 1\) \(Ctrl+C\)"),
            (r"a\[end + 1\] \[key=value\]", r"a\[end + 1\] \[key=value\]"),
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
