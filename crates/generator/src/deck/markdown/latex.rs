//! Converts formulas as they are written in LaTeX and Moodle to Markdown's dollar signs.
//!
//! Every replacement has the same length in bytes, so that errors point to the right place.

use crate::deck::markdown::filler::{Insertions, LETTER};
use std::borrow::Cow;

/// The environments that are formulas in LaTeX without any dollar signs.
const FORMULA_ENVIRONMENTS: [&str; 5] = ["align", "alignat", "equation", "gather", "multline"];
/// The length of `\(`, `\)`, `\[` and `\]`.
const DELIMITER_BYTES: usize = 2;
/// So many letters in a row count as a word. Fewer may be variables.
const WORD_LETTERS_MIN: usize = 3;

/// Tracks, line by line, whether a text is inside a formula of several lines.
#[derive(Default)]
pub struct FormulaTracker {
    /// Whether the lines so far have opened one with `$$`.
    has_open_dollars: bool,
    /// What ends the environment that is open.
    environment_end: Option<String>,
}

impl FormulaTracker {
    /// Whether a formula has been opened with `$$`, and is closed in the text `below`.
    pub fn is_between_dollars(&self, below: &str) -> bool {
        self.has_open_dollars && below.contains("$$")
    }

    /// Advances past `line`. If it is part of an environment such as `align`, returns it without
    /// its line break, and the `$$` to insert if it is the first or the last.
    pub fn convert_line(&mut self, line: &str, below: &str) -> Option<(String, Insertions)> {
        if line.matches("$$").count() % 2 == 1 {
            self.has_open_dollars = !self.has_open_dollars;
        }

        let mut dollars = Insertions::default();
        if self.environment_end.is_none() && !self.has_open_dollars {
            self.environment_end = Some(find_environment_end(line, below)?);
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
pub fn find_words_after_environment(line: &str) -> Option<usize> {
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
pub fn convert_latex_delimiters(text: &str) -> Cow<'_, str> {
    let mut output = String::new();
    let mut done = 0;
    while let Some(found) = text[done..].find('\\') {
        let start = done + found;
        output.push_str(&text[done..start]);

        // After an odd number of backticks, we are inside inline code.
        let is_code = text[..start].matches('`').count() % 2 == 1;
        if !is_code && let Some(formula) = convert_leading_formula(&text[start..]) {
            output.push_str(&formula);
            done = start + formula.len();
        } else {
            output.push('\\');
            done = start + 1;
        }
    }

    if done == 0 {
        return text.into();
    }
    output.push_str(&text[done..]);
    output.into()
}

/// Returns the formula at the start of `text` between dollar signs, padded to its original length.
fn convert_leading_formula(text: &str) -> Option<String> {
    let (opening, rest) = text.split_at_checked(DELIMITER_BYTES)?;
    let (closing, dollars) = match opening {
        r"\(" => (r"\)", "$"),
        r"\[" => (r"\]", "$$"),
        _ => return None,
    };

    let (inner, _) = rest.split_once(closing)?;
    let formula = inner.trim();
    if formula.is_empty() || is_prose(formula) {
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

/// If a line begins a formula's environment that needs dollar signs, returns its `\end{…}`.
fn find_environment_end(line: &str, below: &str) -> Option<String> {
    let rest = line.trim_start().strip_prefix("\\begin{")?;
    let name = rest.split('}').next()?;
    if !is_formula_environment(name) || line.contains("$$") {
        return None;
    }

    let end = format!("\\end{{{name}}}");
    let is_closed = line.contains(&end) || below.contains(&end);
    is_closed.then_some(end)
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
    use crate::deck::markdown::filler::strip_filler_chars;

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
