//! Parses definitions of LaTeX macros, and expands them in formulas.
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
/// Common commands that the library lacks: the name, the number of arguments, and the replacement.
const BUILT_IN: [(&str, usize, &str); 7] = [
    // The library has no box, so `formula.rs` makes one of the strike with this sign.
    ("boxed", 1, "\\cancel{\\text{\u{25ad}}{#1}}"),
    ("ensuremath", 1, "{#1}"),
    ("fbox", 1, "\\boxed{\\text{#1}}"),
    ("hbox", 1, "\\text{#1}"),
    ("mbox", 1, "\\text{#1}"),
    ("textcolor", 2, "{\\color{#1}#2}"),
    ("xspace", 0, ""),
];
/// The maximum number of expansions in a formula. Only a macro that uses itself needs more.
const EXPANSIONS_MAX: usize = 500;
/// The maximum length of a formula while it is expanded, in bytes.
const EXPANDED_BYTES_MAX: usize = 10_000;

/// Macros by their name, without the backslash.
#[derive(Clone, Debug, Default)]
pub struct Macros(BTreeMap<String, Macro>);

#[derive(Clone, Debug)]
struct Macro {
    n_arguments: usize,
    /// The default of the first argument, if that is optional.
    default: Option<String>,
    body: String,
}

impl Macros {
    /// Parses a text of definitions and comments. Also returns the lines that are neither.
    pub fn parse(text: &str) -> (Macros, Vec<Range<usize>>) {
        let (mut macros, mut invalid) = (Macros::default(), Vec::new());
        let mut rest = text.trim_start();
        while !rest.is_empty() {
            let after = macros.read_definition(rest).unwrap_or_else(|| {
                let line = rest.lines().next().unwrap_or_default();
                let start = text.len() - rest.len();
                invalid.extend((!line.starts_with('%')).then_some(start..start + line.len()));
                &rest[line.len()..]
            });
            rest = after.trim_start();
        }
        (macros, invalid)
    }

    /// Removes the definitions from a formula. Returns the rest of it, and them.
    pub fn split_off_definitions(latex: &str) -> (String, Vec<&str>) {
        let (mut formula, mut definitions) = (String::new(), Vec::new());
        let mut rest = latex;
        while let Some(start) = rest.find('\\') {
            let (before, command) = rest.split_at(start);
            formula.push_str(before);
            let after = Macros::default().read_definition(command);
            rest = after.unwrap_or(&command[1..]);
            match after {
                Some(after) => definitions.push(&command[..command.len() - after.len()]),
                None => formula.push('\\'),
            }
        }
        (formula + rest, definitions)
    }

    /// Expands these macros, the built-in ones, and those that the formula itself defines.
    pub fn expand<'f>(&self, latex: &'f str) -> Result<Cow<'f, str>, String> {
        let mut local = Macros::default();
        let mut text = Cow::Borrowed(latex);
        let (mut done, mut n_expansions) = (0, 0);

        while let Some(found) = text[done..].find('\\') {
            let start = done + found;
            if let Some(after) = local.read_definition(&text[start..]) {
                text = [&text[..start], after].concat().into();
                continue;
            }
            let (name, after) = read_command(&text[start..]).unwrap_or_default();
            let known = local.0.get(name).or_else(|| self.0.get(name)).cloned();
            let Some(definition) = known.or_else(|| find_built_in(name)) else {
                done = start + 1 + name.len();
                continue;
            };

            n_expansions += 1;
            if n_expansions > EXPANSIONS_MAX || text.len() > EXPANDED_BYTES_MAX {
                return Err(format!("the macro `\\{name}` seems to be recursive"));
            }
            let (body, after) = (definition.apply(after))
                .ok_or_else(|| format!("`\\{name}` is missing an argument"))?;
            // The space keeps a command at the end of the body apart from a letter after it.
            let gap = if after.starts_with(char::is_alphabetic) {
                " "
            } else {
                ""
            };
            text = [&text[..start], &body, gap, after].concat().into();
            done = start;
        }
        Ok(text)
    }

    /// Adds the definition with which `text` begins, and returns what follows it.
    fn read_definition<'t>(&mut self, text: &'t str) -> Option<&'t str> {
        let (definer, rest) = read_command(text).filter(|(name, _)| DEFINERS.contains(name))?;
        let star = if rest.starts_with('*') { "*" } else { "" };
        let (name, mut rest) = read_argument(&rest[star.len()..])?;
        let name = read_command(name.trim())?.0;

        let (mut n_arguments, mut default) = (0, None);
        if let Some((count, after)) = read_optional_argument(rest) {
            n_arguments = count.trim().parse().ok().filter(|count| *count <= 9)?;
            let optional = read_optional_argument(after);
            default = optional.map(|(default, _)| default.to_string());
            rest = optional.map_or(after, |(_, after)| after);
        }
        // `\def` lists its parameters: `#1#2`.
        while let Some(after) = rest.strip_prefix(&format!("#{}", n_arguments + 1)) {
            (n_arguments, rest) = (n_arguments + 1, after);
        }

        let (body, rest) = read_argument(rest)?;
        let body = match definer {
            "DeclareMathOperator" => format!("\\operatorname{star}{{{body}}}"),
            _ => body.to_string(),
        };
        self.0.insert(
            name.to_string(),
            Macro {
                n_arguments,
                default,
                body,
            },
        );
        Some(rest)
    }
}

impl Macro {
    /// Reads the arguments from `text`. Returns the body with them, and the rest of the text.
    fn apply<'t>(&self, mut text: &'t str) -> Option<(String, &'t str)> {
        let mut arguments = Vec::new();
        if let Some(default) = &self.default {
            let (argument, rest) = read_optional_argument(text).unwrap_or((default, text));
            arguments.push(argument);
            text = &text[text.len() - rest.len()..];
        }
        while arguments.len() < self.n_arguments {
            let (argument, rest) = read_argument(text)?;
            arguments.push(argument);
            text = rest;
        }

        let mut parts = self.body.split('#');
        let mut body = parts.next().unwrap_or_default().to_string();
        for part in parts {
            let number = part.get(..1).and_then(|digit| digit.parse::<usize>().ok());
            match number.and_then(|number| arguments.get(number.checked_sub(1)?)) {
                Some(argument) => body.extend([argument, &part[1..]]),
                None => body.extend(["#", part]),
            }
        }
        Some((body, text))
    }
}

fn find_built_in(name: &str) -> Option<Macro> {
    let (_, n_arguments, body) = BUILT_IN.into_iter().find(|(known, ..)| *known == name)?;
    Some(Macro {
        n_arguments,
        default: None,
        body: body.to_string(),
    })
}

/// Splits a text that begins with a backslash into the name of the command and the rest.
fn read_command(text: &str) -> Option<(&str, &str)> {
    let text = text.strip_prefix('\\')?;
    let n_letters = text.bytes().take_while(u8::is_ascii_alphabetic).count();
    Some(text.split_at(n_letters.max(text.chars().next()?.len_utf8())))
}

/// Splits a text into its first argument and the rest: a group, a command or a character.
fn read_argument(text: &str) -> Option<(&str, &str)> {
    let text = text.trim_start();
    if let Some((name, _)) = read_command(text) {
        return Some(text.split_at(1 + name.len()));
    }
    let Some(inner) = text.strip_prefix('{') else {
        return Some(text.split_at(text.chars().next()?.len_utf8()));
    };

    let (mut depth, mut is_escaped) = (1, false);
    let end = inner.bytes().position(|byte| {
        if !is_escaped {
            depth += i32::from(byte == b'{') - i32::from(byte == b'}');
        }
        is_escaped = !is_escaped && byte == b'\\';
        depth == 0
    })?;
    Some((&inner[..end], &inner[end + 1..]))
}

fn read_optional_argument(text: &str) -> Option<(&str, &str)> {
    text.trim_start().strip_prefix('[')?.split_once(']')
}

#[cfg(test)]
mod tests {
    use super::Macros;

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
