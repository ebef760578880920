//! Parses definitions of LaTeX macros, and expands them in formulas.
//!
//! Expansion is textual substitution from left to right: a macro and its arguments are replaced by
//! its body, which is then scanned again. Each `read_` function takes something from the start of a
//! text, and returns it with the text that follows.
//!
//! The library for formulas also has macros, but they cannot use each other or pass on a colour.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::ops::Range;

/// The commands that define a macro.
const DEFINERS: [&str; 5] = [
    "newcommand",
    "renewcommand",
    "providecommand",
    "def",
    "DeclareMathOperator",
];
/// The maximum number of arguments of a macro. Its body refers to each by a single digit.
const ARGUMENTS_MAX: usize = 9;
/// The maximum number of expansions in a formula. Only a macro that uses itself needs more.
const EXPANSIONS_MAX: usize = 500;
/// The maximum length of a formula while it is expanded, in bytes.
const EXPANDED_BYTES_MAX: usize = 10_000;

/// Macros by their name, without the backslash.
#[derive(Clone, Debug, Default)]
pub struct Macros {
    by_name: BTreeMap<String, Macro>,
}

#[derive(Clone, Debug)]
struct Macro {
    n_arguments: usize,
    /// The default of the first argument, if that is optional.
    default: Option<String>,
    body: String,
}

/// A parsed `\newcommand` or the like.
struct MacroDefinition<'t> {
    name: &'t str,
    value: Macro,
    /// The length of the whole definition in the source.
    n_bytes: usize,
}

impl Macros {
    /// Parses a text of definitions and comments. Also returns the lines that are neither.
    pub fn parse(text: &str) -> (Macros, Vec<Range<usize>>) {
        let mut macros = Macros::default();
        let mut invalid_lines = Vec::new();
        let mut unread = text.trim_start();

        while !unread.is_empty() {
            if let Some(definition) = parse_definition(unread) {
                unread = unread[definition.n_bytes..].trim_start();
                macros.define(definition);
                continue;
            }

            let line = unread.lines().next().unwrap_or_default();
            let is_comment = line.starts_with('%');
            if !is_comment {
                let line_start = text.len() - unread.len();
                invalid_lines.push(line_start..line_start + line.len());
            }
            unread = unread[line.len()..].trim_start();
        }
        (macros, invalid_lines)
    }

    /// Returns a formula without the definitions in it, and the source of each definition.
    pub fn split_off_definitions(latex: &str) -> (String, Vec<&str>) {
        let mut formula = String::new();
        let mut definitions = Vec::new();
        let mut unread = latex;

        while let Some((before_backslash, after_backslash)) = unread.split_once('\\') {
            append_tokens(&mut formula, before_backslash);

            let from_backslash = &unread[before_backslash.len()..];
            if let Some(definition) = parse_definition(from_backslash) {
                let (source, after_definition) = from_backslash.split_at(definition.n_bytes);
                definitions.push(source);
                unread = after_definition;
            } else {
                formula.push('\\');
                unread = after_backslash;
            }
        }
        append_tokens(&mut formula, unread);
        (formula, definitions)
    }

    /// Expands these macros, the built-in ones, and those that the formula itself defines.
    pub(crate) fn expand<'f>(&self, latex: &'f str) -> Result<Cow<'f, str>, String> {
        let mut local = Macros::default();
        let mut text = Cow::Borrowed(latex);
        let mut scan_start = 0;
        let mut n_expansions = 0;

        while let Some(offset) = text[scan_start..].find('\\') {
            let command_start = scan_start + offset;
            let (before_command, from_command) = text.split_at(command_start);

            // A definition is cut out, and applies to the rest of the formula.
            if let Some(definition) = parse_definition(from_command) {
                let after_definition = &from_command[definition.n_bytes..];
                local.define(definition);
                text = join_tokens(&[before_command, after_definition]).into();
                continue;
            }

            // Commands that are not macros are left to the library.
            let (name, after_name) = read_command(from_command).unwrap_or_default();
            let defined = local.by_name.get(name).or_else(|| self.by_name.get(name));
            let Some(called) = defined.cloned().or_else(|| find_built_in(name)) else {
                scan_start = command_start + command_len(name);
                continue;
            };

            n_expansions += 1;
            if n_expansions > EXPANSIONS_MAX || text.len() > EXPANDED_BYTES_MAX {
                return Err(format!("the macro `\\{name}` seems to be recursive"));
            }
            let Some((arguments, after_call)) = called.read_arguments(after_name) else {
                return Err(format!("`\\{name}` is missing an argument"));
            };

            let body = called.substitute(&arguments);
            text = join_tokens(&[before_command, &body, after_call]).into();
            // The body may use other macros, so it is scanned next.
            scan_start = command_start;
        }
        Ok(text)
    }

    fn define(&mut self, definition: MacroDefinition<'_>) {
        self.by_name
            .insert(definition.name.to_string(), definition.value);
    }
}

impl Macro {
    /// Reads the arguments of a call. Returns `None` if one is missing.
    fn read_arguments<'t>(&'t self, text: &'t str) -> Option<(Vec<&'t str>, &'t str)> {
        let mut arguments = Vec::new();
        let mut unread = text;

        if let Some(default) = &self.default {
            if let Some((argument, after_argument)) = read_optional_argument(unread) {
                arguments.push(argument);
                unread = after_argument;
            } else {
                arguments.push(default.as_str());
            }
        }

        while arguments.len() < self.n_arguments {
            let (argument, after_argument) = read_argument(unread)?;
            arguments.push(argument);
            unread = after_argument;
        }
        Some((arguments, unread))
    }

    /// Returns the body with the arguments in place of `#1`, `#2` and so on. Any other `#` stays.
    fn substitute(&self, arguments: &[&str]) -> String {
        let mut parts = self.body.split('#');
        let mut body = parts.next().unwrap_or_default().to_string();
        for after_hash in parts {
            if let Some((index, after_digit)) = read_parameter_index(after_hash)
                && let Some(&argument) = arguments.get(index)
            {
                append_tokens(&mut body, argument);
                append_tokens(&mut body, after_digit);
            } else {
                body.extend(["#", after_hash]);
            }
        }
        body
    }
}

fn join_tokens(parts: &[&str]) -> String {
    let mut latex = String::new();
    for part in parts {
        append_tokens(&mut latex, part);
    }
    latex
}

/// Appends `next` as TeX would: `\le` and `q` stay two tokens, and do not become `\leq`.
fn append_tokens(latex: &mut String, next: &str) {
    if next.starts_with(char::is_alphabetic) && ends_with_command_word(latex) {
        latex.push(' ');
    }
    latex.push_str(next);
}

fn ends_with_command_word(latex: &str) -> bool {
    let before_word = latex.trim_end_matches(|letter: char| letter.is_ascii_alphabetic());
    // Two backslashes are a line break.
    let backslashes = before_word.bytes().rev().take_while(|byte| *byte == b'\\');
    before_word.len() < latex.len() && backslashes.count() % 2 == 1
}

/// Looks up the common commands that the library lacks.
fn find_built_in(name: &str) -> Option<Macro> {
    let (n_arguments, body) = match name {
        // The library has no box, so the parent module turns a strike with this sign into one.
        "boxed" => (1, "\\cancel{\\text{\u{25ad}}{#1}}"),
        "ensuremath" => (1, "{#1}"),
        "fbox" => (1, "\\boxed{\\text{#1}}"),
        "hbox" | "mbox" => (1, "\\text{#1}"),
        "textcolor" => (2, "{\\color{#1}#2}"),
        "xspace" => (0, ""),
        _ => return None,
    };
    Some(Macro {
        n_arguments,
        default: None,
        body: body.to_string(),
    })
}

/// Parses the definition with which `text` begins, such as `\newcommand{\set}[2][x]{#1 : #2}`.
fn parse_definition(text: &str) -> Option<MacroDefinition<'_>> {
    let (definer, after_definer) = read_command(text)?;
    if !DEFINERS.contains(&definer) {
        return None;
    }
    let (star, after_star) = match after_definer.strip_prefix('*') {
        Some(after_star) => ("*", after_star),
        None => ("", after_definer),
    };
    let (command, mut unread) = read_argument(after_star)?;
    let (name, _) = read_command(command.trim())?;

    // `\newcommand` gives the number of arguments, and perhaps a default for the first: `[2][x]`.
    let mut n_arguments = 0;
    let mut default = None;
    if let Some((count, after_count)) = read_optional_argument(unread) {
        n_arguments = count.trim().parse().ok()?;
        if n_arguments > ARGUMENTS_MAX {
            return None;
        }
        unread = after_count;

        if let Some((value, after_default)) = read_optional_argument(unread) {
            default = Some(value.to_string());
            unread = after_default;
        }
    }

    // `\def` lists its parameters instead: `#1#2`.
    while let Some(after_parameter) = unread.strip_prefix(&format!("#{}", n_arguments + 1)) {
        n_arguments += 1;
        unread = after_parameter;
    }

    let (written_body, after_body) = read_argument(unread)?;
    let body = match definer {
        "DeclareMathOperator" => format!("\\operatorname{star}{{{written_body}}}"),
        _ => written_body.to_string(),
    };
    Some(MacroDefinition {
        name,
        value: Macro {
            n_arguments,
            default,
            body,
        },
        n_bytes: text.len() - after_body.len(),
    })
}

/// Reads a command, and returns its name: a word as in `\frac`, or one character as in `\{`.
fn read_command(text: &str) -> Option<(&str, &str)> {
    let after_backslash = text.strip_prefix('\\')?;
    let letters = after_backslash.bytes().take_while(u8::is_ascii_alphabetic);
    match letters.count() {
        0 => read_character(after_backslash),
        n_letters => Some(after_backslash.split_at(n_letters)),
    }
}

/// Returns the length of a command with its backslash, in bytes.
fn command_len(name: &str) -> usize {
    "\\".len() + name.len()
}

/// Reads an argument: a command, a group in braces, or a single character.
fn read_argument(text: &str) -> Option<(&str, &str)> {
    let text = text.trim_start();
    if let Some((name, _)) = read_command(text) {
        return Some(text.split_at(command_len(name)));
    }
    match text.strip_prefix('{') {
        Some(after_brace) => read_to_closing_brace(after_brace),
        None => read_character(text),
    }
}

/// Reads the content of a group that is already open, and skips the brace that closes it.
fn read_to_closing_brace(text: &str) -> Option<(&str, &str)> {
    let mut n_inner_groups = 0;
    let mut bytes = text.bytes().enumerate();
    while let Some((offset, byte)) = bytes.next() {
        match byte {
            // An escaped brace neither opens nor closes a group.
            b'\\' => {
                bytes.next();
            }
            b'{' => n_inner_groups += 1,
            b'}' if n_inner_groups > 0 => n_inner_groups -= 1,
            b'}' => {
                let content = &text[..offset];
                let after_brace = &text[offset + 1..];
                return Some((content, after_brace));
            }
            _ => {}
        }
    }
    None
}

/// Reads an argument in square brackets.
fn read_optional_argument(text: &str) -> Option<(&str, &str)> {
    text.trim_start().strip_prefix('[')?.split_once(']')
}

/// Reads the digit after a `#`. The parameter `#1` has the index 0.
fn read_parameter_index(text: &str) -> Option<(usize, &str)> {
    let (digit, after_digit) = read_character(text)?;
    let number: usize = digit.parse().ok()?;
    Some((number.checked_sub(1)?, after_digit))
}

fn read_character(text: &str) -> Option<(&str, &str)> {
    let first = text.chars().next()?;
    Some(text.split_at(first.len_utf8()))
}

#[cfg(test)]
mod tests {
    use super::Macros;

    #[test]
    fn a_command_never_joins_the_letter_after_it() {
        for (formula, expected) in [
            (r"\def\a#1{\le#1}\a q", r"\le q"),
            (r"\def\a#1{#1b}\a\alpha", r"\alpha b"),
            (r"\def\a#1#2{#1#2}\a\le q", r"\le q"),
            (r"\def\x{x}\cdot\x", r"\cdot x"),
            (r"\def\a#1{}\le\a{}q", r"\le q"),
            (r"\le\def\a{}q", r"\le q"),
            (r"\def\a#1{#1}\text{\a{node}s}", r"\text{nodes}"),
        ] {
            assert_eq!(Macros::default().expand(formula).as_deref(), Ok(expected));
        }
        assert_eq!(Macros::split_off_definitions(r"\le\def\a{}q").0, r"\le q");
    }

    #[test]
    fn macros_have_arguments_and_use_each_other() {
        let (macros, invalid) = Macros::parse(
            "% clocks\n\\newcommand{\\vc}{\\mathit{VC}}\n\\def\\at#1#2{\\vc_{#1}[#2]}\n\
             \\newcommand\\set[2][x]{\\{#1 : #2\\}} \\DeclareMathOperator*{\\argmax}{argmax}\n\
             \\newcommand{\\loop}{\\loop\\loop}\n\\usepackage{x}",
        );
        assert_eq!(invalid.len(), 1);
        for (formula, expected) in [
            (
                "\\at i{j+1} \\vcenter",
                Ok("\\mathit{VC}_{i}[j+1] \\vcenter"),
            ),
            (
                "\\set{a} \\set[y]\\vc",
                Ok("\\{x : a\\} \\{y : \\mathit{VC}\\}"),
            ),
            (
                "\\argmax_x \\\\vc \\",
                Ok("\\operatorname*{argmax}_x \\\\vc \\"),
            ),
            ("\\newcommand{\\vc}{V}\\mbox{\\vc}", Ok("\\text{V}")),
            ("\\at{i}", Err("`\\at` is missing an argument")),
            ("\\loop", Err("the macro `\\loop` seems to be recursive")),
        ] {
            let expanded = macros.expand(formula);
            assert_eq!(
                expanded.as_deref().map_err(String::as_str),
                expected,
                "{formula}"
            );
        }
    }
}
