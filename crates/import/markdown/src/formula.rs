//! Finds formulas in Markdown, by the delimiters that MathJax and KaTeX accept.

use crate::dom::is_one_of;
use crate::text::{delimited, starts_with_any};

/// The opening and closing delimiters, apart from single dollar signs.
const DELIMITERS: [(&str, &str); 5] = [
    ("$$", "$$"),
    ("\\\\[", "\\\\]"),
    ("\\[", "\\]"),
    ("\\\\(", "\\\\)"),
    ("\\(", "\\)"),
];
/// The environments that are formulas even without delimiters.
const ENVIRONMENTS: &str = "align alignat aligned eqnarray equation gather multline";
/// The commands that make a formula of the rest of their line.
const DEFINITIONS: [&str; 4] = [
    "\\newcommand",
    "\\renewcommand",
    "\\DeclareMathOperator",
    "\\def\\",
];
/// The characters that tell a formula from prose where its delimiters leave a doubt.
const MATH_CHARS: [char; 4] = ['\\', '=', '^', '_'];
/// How far the end of a formula that begins with a backslash is looked for, in bytes. Otherwise,
/// unclosed ones would take quadratic time.
const SEARCHED_BYTES_MAX: usize = 20_000;

/// A formula in a text.
pub struct Formula<'t> {
    pub latex: &'t str,
    /// Its length in bytes, including its delimiters.
    pub length: usize,
    /// Whether it is shown on a line of its own.
    pub is_display: bool,
}

/// Returns the formula at the start of `rest`.
pub fn find_formula<'t>(before: &str, rest: &'t str) -> Option<Formula<'t>> {
    if !rest.starts_with(['$', '\\']) {
        return None;
    }

    let rest = if rest.starts_with('$') {
        rest
    } else {
        &rest[..rest.floor_char_boundary(SEARCHED_BYTES_MAX)]
    };
    for (open, close) in DELIMITERS {
        if let Some((latex, length)) = delimited(rest, open, close) {
            // `\[1\]` is a pair of escaped brackets.
            if open == "\\[" && !latex.contains(MATH_CHARS) {
                return None;
            }
            return Some(Formula {
                latex,
                length,
                is_display: !open.ends_with('('),
            });
        }
    }

    if let Some((name, _)) = delimited(rest, "\\begin{", "}") {
        let (_, length) = delimited(rest, "", &format!("\\end{{{name}}}"))?;
        let is_math = is_one_of(name.trim_end_matches('*'), ENVIRONMENTS);
        return is_math.then(|| without_delimiters(&rest[..length]));
    }
    if starts_with_any(rest, &DEFINITIONS) {
        return rest.lines().next().map(without_delimiters);
    }

    if before.ends_with('$') {
        return None;
    }
    find_between_dollars(rest)
}

fn without_delimiters(latex: &str) -> Formula<'_> {
    Formula {
        latex,
        length: latex.len(),
        is_display: true,
    }
}

/// Finds a formula such as `$x$` or `$ x = 1 $`, but not the prices in `$5 or $10`.
fn find_between_dollars(text: &str) -> Option<Formula<'_>> {
    let inner = text.strip_prefix('$')?;
    let (end, _) = inner
        .match_indices('$')
        .find(|(end, _)| !inner[..*end].ends_with('\\'))?;
    let latex = &inner[..end];
    let after = &inner[end + 1..];
    if latex.is_empty() || latex.contains("\n\n") || latex.contains(['`', '"']) {
        return None;
    }

    let is_tight = latex.trim() == latex && !after.starts_with(|ch: char| ch.is_ascii_digit());
    let is_padded = latex.starts_with(' ') && latex.ends_with(' ') && latex.contains(MATH_CHARS);
    (is_tight || is_padded).then_some(Formula {
        latex,
        length: text.len() - after.len(),
        is_display: false,
    })
}
