//! Reads the options of the cells of code that knitr and Quarto run.

use crate::text::bracketed;
use crate::yaml::Yaml;

/// The signs that begin a comment in the languages of cells.
const COMMENT_SIGNS: [&str; 6] = ["#", "//", "%%", "%", "--", "!"];

/// Splits a cell into its options, in knitr's form or in Quarto's, and its code.
pub fn split_cell_options(info: &str, code: &str) -> (Yaml, String) {
    let option_lines: Vec<&str> = code.lines().map_while(strip_option_comment).collect();
    let mut options = Yaml::parse(&option_lines.join("\n"));
    // knitr accepts its own form in such comments, too.
    if options.entries.is_empty() {
        options.entries = parse_arguments(&option_lines.join(","));
    }
    options.entries.extend(parse_arguments(info));

    let code_lines: Vec<&str> = code
        .lines()
        .skip(option_lines.len())
        .skip_while(|line| line.is_empty())
        .collect();
    (options, code_lines.join("\n"))
}

/// Returns the options that the R code of a deck sets for all cells. One that is ever switched off
/// stays off, because the call may be in a condition.
pub fn find_default_options(text: &str) -> Vec<(String, String)> {
    let mut options = Vec::new();
    for call in text.split("opts_chunk$set").skip(1) {
        if let Some((arguments, _)) = bracketed(call.trim_start(), '(', ')') {
            options.extend(parse_arguments(arguments));
        }
    }

    // The last value of an option is the one that counts.
    let (on, off): (Vec<_>, Vec<_>) = options
        .into_iter()
        .partition(|(_, value)| parse_flag(value) == Some(true));
    [on, off].concat()
}

/// Returns `None` for a value that only R can work out.
pub fn parse_flag(value: &str) -> Option<bool> {
    match value.to_lowercase().as_str() {
        "true" | "t" | "yes" | "fenced" => Some(true),
        "false" | "f" | "no" => Some(false),
        _ => None,
    }
}

/// Returns the option in a line such as `#| echo: false`.
fn strip_option_comment(line: &str) -> Option<&str> {
    let option = COMMENT_SIGNS
        .iter()
        .filter_map(|prefix| line.strip_prefix(prefix))
        .find_map(|comment| comment.trim_start().strip_prefix('|'))?;
    Some(option.strip_prefix(' ').unwrap_or(option))
}

/// Returns the keys and values in a text such as `r name, echo = FALSE`.
fn parse_arguments(text: &str) -> Vec<(String, String)> {
    // Spaces separate arguments, except around `=` and in a quoted value.
    let text = text.split('=').map(str::trim).collect::<Vec<_>>().join("=");
    let mut quote = None;
    let mut previous = ' ';
    let arguments = text.split(|ch: char| {
        match quote {
            None if previous == '=' && matches!(ch, '"' | '\'') => quote = Some(ch),
            Some(open) if open == ch && previous != '\\' => quote = None,
            _ => {}
        }
        previous = ch;
        quote.is_none() && matches!(ch, ',' | ' ' | '\n' | '}')
    });

    arguments
        .filter_map(|argument| argument.split_once('='))
        .map(|(key, value)| (key.into(), value.into()))
        .collect()
}
