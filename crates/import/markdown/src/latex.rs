//! Rewrites a formula of MathJax or KaTeX, so that it means the same in Synod.

use crate::css::Colour;
use crate::source::{Dialect, SourceDeck};
use crate::text::{bracketed, contains_any, delimited, starts_with_any};

/// The environments that Synod numbers, and their counterparts that number only rows with `\tag`.
const NUMBERED: [(&str, &str); 4] = [
    ("align", "align*"),
    ("equation", "equation*"),
    ("gather", "gather*"),
    ("multline", "gather*"),
];
/// The prefixes of arrows such as `\leftarrow`, which are not the delimiters `\left` and `\right`.
const ARROWS: [&str; 6] = [
    "\\lefta", "\\leftr", "\\lefth", "\\righta", "\\rightl", "\\righth",
];

/// Removes the comments of a formula, and writes colours and numbering as LaTeX does.
pub fn adapt(latex: &str, deck: &SourceDeck) -> String {
    let lines: Vec<&str> = latex.lines().map(remove_comment).collect();
    let mut latex = lines.join(" ");
    if !deck.numbers_equations {
        latex = remove_numbering(latex);
    }

    match deck.dialect {
        Dialect::Marp | Dialect::Slidev => latex,
        Dialect::Quarto | Dialect::Remark | Dialect::Reveal => adapt_mathjax_colours(&latex),
    }
}

/// Whether a text has the definition of a macro.
pub fn defines_macros(text: &str) -> bool {
    let commands = ["\\newcommand", "\\def", "\\DeclareMath"];
    contains_any(text, &commands)
}

/// Replaces the parts that cannot be seen with a gap, if there are any.
pub fn remove_invisible(latex: &str, background: Option<Colour>) -> Option<String> {
    let mut output = String::new();
    let mut rest = latex;
    let mut has_changed = false;
    while let Some(start) = rest.find('\\') {
        output += &rest[..start];
        rest = &rest[start..];
        if let Some(after) = skip_phantom(rest).or_else(|| skip_invisible(rest, background)) {
            output += "{\\quad}";
            rest = after;
            has_changed = true;
        } else {
            output.push('\\');
            rest = &rest[1..];
        }
    }
    has_changed.then(|| output + rest)
}

fn remove_numbering(mut latex: String) -> String {
    for (numbered, plain) in NUMBERED {
        for command in ["\\begin", "\\end"] {
            latex = latex.replace(
                &format!("{command}{{{numbered}}}"),
                &format!("{command}{{{plain}}}"),
            );
        }
    }
    latex
}

/// In MathJax 2, `\color` colours only the group after it, as `\textcolor` does in LaTeX.
fn adapt_mathjax_colours(latex: &str) -> String {
    let mut parts = latex.split("\\color");
    let mut output = parts.next().unwrap_or_default().to_string();
    for part in parts {
        let has_group =
            split_group(part).is_some_and(|(_, rest)| rest.trim_start().starts_with('{'));
        output += if has_group { "\\textcolor" } else { "\\color" };
        output += part;
    }
    output
}

/// If a text begins with a phantom that may be an answer, returns what follows it. Signs and zeros
/// only align their neighbours.
fn skip_phantom(text: &str) -> Option<&str> {
    let argument = text.strip_prefix("\\phantom");
    let (content, rest) = split_group(argument.or_else(|| text.strip_prefix("\\hphantom"))?)?;
    let has_meaning = content.contains(|ch: char| ch.is_alphanumeric() && ch != '0');
    has_meaning.then_some(rest)
}

/// If a text begins with a command for an invisible colour, returns what follows its effect.
fn skip_invisible(text: &str, background: Option<Colour>) -> Option<&str> {
    let after_switch = text.strip_prefix("\\color");
    let arguments = after_switch.or_else(|| text.strip_prefix("\\textcolor"))?;
    let (colour, rest) = split_group(arguments)?;
    if !Colour::parse(colour)?.is_invisible_on(background) {
        return None;
    }

    if after_switch.is_some() {
        return Some(skip_colour_scope(rest));
    }
    Some(split_group(rest).map_or("", |(_, after)| after))
}

/// Skips what `\color` affects: up to the end of its group, cell or row, or the next `\color`.
fn skip_colour_scope(text: &str) -> &str {
    let mut depth = 0;
    let mut is_escaped = false;
    for (offset, ch) in text.char_indices() {
        let rest = &text[offset..];
        if !is_escaped && !starts_with_any(rest, &ARROWS) {
            if starts_with_any(rest, &["{", "\\begin", "\\left"]) {
                depth += 1;
            } else if starts_with_any(rest, &["}", "\\end", "\\right"]) {
                depth -= 1;
            }
            if depth < 0 || (depth == 0 && starts_with_any(rest, &["&", "\\\\", "\\color"])) {
                return rest;
            }
        }
        is_escaped = ch == '\\' && !is_escaped;
    }
    ""
}

/// Splits a text into the content of the braces with which it begins, and the rest.
fn split_group(text: &str) -> Option<(&str, &str)> {
    let text = text.trim_start();
    bracketed(text, '{', '}').map(|(inner, length)| (inner, &text[length..]))
}

/// Removes the comment of a line. A percent sign in backticks is part of code that knitr runs.
fn remove_comment(line: &str) -> &str {
    let mut skip_until = 0;
    for (offset, ch) in line.char_indices() {
        if offset < skip_until {
            continue;
        }
        match ch {
            '%' => return &line[..offset],
            '\\' => skip_until = offset + 2,
            '`' => {
                if let Some((_, length)) = delimited(&line[offset..], "`", "`") {
                    skip_until = offset + length;
                }
            }
            _ => {}
        }
    }
    line
}
