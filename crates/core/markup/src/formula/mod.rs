//! Converts LaTeX formulas to MathML, which both browsers and screen readers understand.

pub mod macros;

use crate::formula::macros::Macros;
use cssparser::color::{parse_hash_color, parse_named_color};
use math_core::{LatexToMathML, MathDisplay};
use pulldown_cmark::{Event, Parser};
use std::ops::Range;

/// The maximum length of a formula, in bytes. It bounds the depth of the recursive parser.
const BYTES_MAX: usize = 1_000;
/// The maximum number of groups in braces around a part of a formula.
const DEPTH_MAX: usize = 50;

/// The entities of two letters that are decoded. Others, such as `&ac;`, may be cells of a matrix.
const SHORT_ENTITIES: [&str; 7] = ["lt", "gt", "le", "ge", "ne", "mu", "pi"];

/// What the macro `\boxed` begins with.
const BOX_AS_STRIKE: &str = "<menclose notation=\"updiagonalstrike\"><mrow><mtext>\u{25ad}</mtext>";
/// The start of a real box, which replaces that.
const BOX_START: &str = "<menclose notation=\"box\"><mrow>";

/// An error in a formula.
pub(crate) struct FormulaError {
    /// The range of the error in the formula.
    pub range: Range<usize>,
    /// The error message.
    pub message: String,
    /// What the author can do about it.
    pub help: &'static str,
}

/// Converts a formula to inline or block MathML.
pub(crate) fn latex_to_mathml(
    latex: &str,
    display: MathDisplay,
    macros: &Macros,
) -> Result<String, FormulaError> {
    let range = 0..latex.len();
    let error = |message, help| FormulaError {
        range: range.clone(),
        message,
        help,
    };
    let decoded = decode_entities(latex);
    let expanded = macros
        .expand(&decoded)
        .map_err(|message| error(message, "compare the macro's definition with its use here"))?;

    if expanded.len() > BYTES_MAX {
        let counted = if expanded == decoded {
            "this formula"
        } else {
            "with its macros expanded, this formula"
        };
        let message = format!("{counted} is longer than {BYTES_MAX} bytes");
        return Err(error(message, "split it into several formulas"));
    }
    if nesting_depth(&expanded) > DEPTH_MAX {
        let message = format!("this formula has more than {DEPTH_MAX} nested braces");
        return Err(error(message, "give its inner parts formulas of their own"));
    }

    let rewritten = rewrite_web_colours(&expanded);
    match convert(&rewritten, display) {
        // Positions in a rewritten formula mean nothing to its author.
        Err(error) if rewritten != latex => Err(FormulaError { range, ..error }),
        result => result,
    }
}

/// Decodes the entities in a formula or a link that has been stored as HTML, such as `a &lt; b`.
/// Both have ampersands of their own, so an entity counts only with its semicolon.
pub fn decode_entities(latex: &str) -> String {
    let mut parts = latex.split('&');
    let mut output = parts.next().unwrap_or_default().to_string();
    for part in parts {
        if let Some((name, rest)) = part.split_once(';')
            && let Some(text) = decode_entity(name)
        {
            output.extend([&text, rest]);
        } else {
            output.extend(["&", part]);
        }
    }
    output
}

fn decode_entity(name: &str) -> Option<String> {
    let is_name = name
        .bytes()
        .all(|byte| byte.is_ascii_alphanumeric() || byte == b'#');
    if !is_name || (name.len() <= 2 && !SHORT_ENTITIES.contains(&name)) {
        return None;
    }

    let entity = format!("&{name};");
    let mut decoded = String::new();
    for event in Parser::new(&entity) {
        if let Event::Text(text) = event {
            decoded += &text;
        }
    }
    Some(decoded.replace(|sign: char| sign.is_whitespace() || sign.is_control(), " "))
}

fn nesting_depth(latex: &str) -> usize {
    let mut depth = 0_usize;
    let mut deepest = 0;
    let mut bytes = latex.bytes();
    while let Some(byte) = bytes.next() {
        match byte {
            // `\{` is a literal brace.
            b'\\' => drop(bytes.next()),
            b'{' => depth += 1,
            b'}' => depth = depth.saturating_sub(1),
            _ => {}
        }
        deepest = deepest.max(depth);
    }
    deepest
}

/// Rewrites the colours of CSS, which MathJax and KaTeX accept, in the form of LaTeX.
fn rewrite_web_colours(latex: &str) -> String {
    let mut parts = latex.split("\\color");
    let mut output = parts.next().unwrap_or_default().to_string();
    for part in parts {
        output += "\\color";
        if let Some(after_brace) = part.trim_start().strip_prefix('{')
            && let Some((name, rest)) = after_brace.split_once('}')
            && let Some((red, green, blue)) = parse_web_colour(name.trim())
        {
            output += &format!("[RGB]{{{red},{green},{blue}}}{rest}");
        } else {
            output += part;
        }
    }
    output
}

/// Parses `#e64173`, or a name that LaTeX does not have.
fn parse_web_colour(name: &str) -> Option<(u8, u8, u8)> {
    if let Some(digits) = name.strip_prefix('#') {
        let (red, green, blue, alpha) = parse_hash_color(digits.as_bytes()).ok()?;
        return (alpha >= 1.0).then_some((red, green, blue));
    }

    let colour = parse_named_color(name).ok()?;
    let is_unknown = convert(&format!("\\color{{{name}}}x"), MathDisplay::Inline).is_err();
    is_unknown.then_some(colour)
}

fn convert(latex: &str, display: MathDisplay) -> Result<String, FormulaError> {
    let error = match LatexToMathML::default().convert_with_local_state(latex, display) {
        Ok(converted) => return Ok(converted.mathml.replace(BOX_AS_STRIKE, BOX_START)),
        Err(error) => error,
    };

    // Callers slice with this range, so use the library's only if it is valid.
    let mut range = error.0.clone();
    if latex.get(range.clone()).is_none() {
        range = 0..latex.len();
    }

    let message = normalize_latex_error_message(&error.error_message());
    let help = if message.starts_with("unknown command") {
        "check the spelling, or add `\\newcommand{\\name}{…}` to `macros` in deck.toml"
    } else {
        "formulas are written in LaTeX, like `$\\frac{n}{2}$`; for a dollar sign, write `\\$`"
    };
    Err(FormulaError {
        range,
        message,
        help,
    })
}

/// Converts a message of the library to our style: `Unknown command "\x".` becomes "unknown command
/// `\x`".
fn normalize_latex_error_message(message: &str) -> String {
    let message = message.trim_end_matches('.').replace('"', "`");
    let (first, rest) = message.split_at(message.chars().next().map_or(0, char::len_utf8));
    first.to_lowercase() + rest
}

/// Splits what follows a dollar sign into a formula and the rest. As in Markdown, a formula has no
/// space at either end, which tells it from two prices.
pub(crate) fn split_formula(text: &str) -> Option<(&str, &str)> {
    text.split_once('$')
        .filter(|(latex, _)| !latex.is_empty() && latex.trim() == *latex)
}

#[cfg(test)]
mod tests {
    use super::{BYTES_MAX, DEPTH_MAX, latex_to_mathml};
    use crate::formula::macros::Macros;
    use math_core::MathDisplay;

    fn error_for(latex: &str) -> Option<String> {
        let converted = latex_to_mathml(latex, MathDisplay::Inline, &Macros::default());
        converted.err().map(|error| error.message)
    }

    #[test]
    fn entities_are_decoded_once() {
        assert_eq!(error_for("a &lt;&nbsp;b &#62; c"), None);
        assert_eq!(
            super::decode_entities("1 &amp; 2 &amp;lt; &ac; &xyz; & b;"),
            "1 & 2 &lt; &ac; &xyz; & b;"
        );
    }

    #[test]
    fn length_counts_bytes_after_expansion() {
        let long = "é".repeat(BYTES_MAX / 2 + 1);
        let expected = "this formula is longer than 1000 bytes";
        assert_eq!(error_for(&long).as_deref(), Some(expected));
        let doubled = format!("\\def\\a{{{}}}\\a\\a", "x".repeat(BYTES_MAX / 2 + 1));
        let expected = format!("with its macros expanded, {expected}");
        assert_eq!(error_for(&doubled), Some(expected));
    }

    #[test]
    fn braces_nest_up_to_a_limit() {
        let nest = |depth| format!("{}x{}", "{".repeat(depth), "}".repeat(depth));
        assert_eq!(error_for(&nest(DEPTH_MAX)), None);
        assert_eq!(error_for(&"\\{".repeat(2 * DEPTH_MAX)), None);
        assert!(error_for(&nest(490)).is_some_and(|message| message.contains("nested braces")));
    }

    #[test]
    fn nesting_without_braces_fits_the_stack() {
        for command in [
            "\\hat", "\\sqrt", "\\frac1", "\\left(", "\\sqrt[", "\\not", "\\rm",
        ] {
            let latex = command.repeat(BYTES_MAX / command.len() - 1) + " x";
            assert!(error_for(&latex).is_none_or(|message| !message.contains("longer than")));
        }
    }
}
