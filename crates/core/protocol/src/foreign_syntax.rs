//! Recognizes syntax from other languages, and suggests what to write instead.

use diagnostic::help::Help;

/// An operator or punctuation mark from another language.
pub struct ForeignSymbol<'a> {
    /// The symbol as it is quoted in the error.
    pub symbol: &'a str,
    /// The number of bytes to skip: the symbol, or a whole comment.
    pub length: usize,
    /// The suggested replacement.
    pub help: Help,
}

/// Foreign symbols, their replacements, and a help text unless it is just "write …". An empty
/// replacement removes the symbol. The first match wins, so longer symbols come first.
const FOREIGN_SYMBOLS: [(&str, &str, &str); 22] = [
    ("===", "=", ""),
    ("==", "=", ""),
    (":=", "=", ""),
    ("<>", "!=", ""),
    ("&&", "and", ""),
    ("||", "or", ""),
    ("%", "mod", ""),
    ("&", "and", ""),
    ("|", "or", ""),
    ("≥", ">=", ""),
    ("≤", "<=", ""),
    ("≠", "!=", ""),
    ("->", "implies", "for “if a, then b”, write `a implies b`"),
    (
        "=>",
        ">=",
        "write `>=`, or `a implies b` for “if a, then b”",
    ),
    ("//", "#", "comments start with `#`"),
    ("/*", "#", "comments start with `#` on every line"),
    ("*/", "", "comments start with `#` on every line"),
    (";", "", "remove it, and put each statement on its own line"),
    ("\t", " ", "separate words with spaces"),
    ("'", "\"", "put strings in double quotes, `\"`"),
    ("“", "\"", "put strings in double quotes, `\"`"),
    ("”", "\"", "put strings in double quotes, `\"`"),
];

/// Finds a foreign symbol at the beginning of `rest`, the rest of a line. `name` is the name before
/// it, for examples, and `starts_line` says whether nothing precedes it on its line.
pub fn detect_foreign_symbol<'a>(
    rest: &'a str,
    previous_name: &str,
    starts_line: bool,
) -> Option<ForeignSymbol<'a>> {
    // Most tokens are names and numbers.
    if rest.starts_with(|first: char| first.is_ascii_alphanumeric()) {
        return None;
    }

    let foreign = |length: usize, help: Help| {
        let sign = &rest[..length];
        let length = if matches!(sign, "//" | "/*") {
            rest.trim_end().len()
        } else {
            length
        };

        Some(ForeignSymbol {
            symbol: sign,
            length,
            help,
        })
    };

    if let Some((sign, replacement, help)) = FOREIGN_SYMBOLS
        .iter()
        .find(|(sign, ..)| rest.starts_with(sign))
    {
        let help = if help.is_empty() {
            format!("write `{replacement}`")
        } else {
            help.to_string()
        };
        return foreign(
            sign.len(),
            Help::from(help).with_replacement(sign, *replacement),
        );
    }

    for (sign, operator) in [("+=", "+"), ("-=", "-"), ("*=", "*"), ("/=", "/")] {
        if rest.starts_with(sign) {
            let help = Help::from(format!(
                "write `{previous_name} = {previous_name} {operator} …`"
            ));
            return foreign(
                2,
                help.with_replacement(sign, format!("= {previous_name} {operator}")),
            );
        }
    }

    let ends_line = |length: usize| is_blank_or_comment(&rest[length..]);
    for (sign, operator) in [("++", "+"), ("--", "-")] {
        // `a --1` is a valid subtraction, so `--` is foreign only at the end of a line.
        if rest.starts_with(sign) && (sign == "++" || ends_line(2)) {
            let help = Help::from(format!(
                "write `{previous_name} = {previous_name} {operator} 1`"
            ));
            return foreign(
                2,
                help.with_replacement(sign, format!(" = {previous_name} {operator} 1")),
            );
        }
    }

    if rest.starts_with('!') && !rest.starts_with("!=") {
        return foreign(1, Help::from("write `not`").with_replacement("!", "not "));
    }

    let opens = rest.starts_with('{') && ends_line(1);
    let closes = rest.starts_with('}') && starts_line;
    if opens || closes {
        // Both braces get the same text, so that they are reported as one error.
        return Some(ForeignSymbol {
            symbol: "{ }",
            length: 1,
            help: INDENTATION_HELP.into(),
        });
    }

    None
}

/// The help for a brace or a word that opens a block.
pub const INDENTATION_HELP: &str = "remove it: blocks are marked by indentation alone";

/// Returns whether the rest of a line is empty or a comment.
fn is_blank_or_comment(rest: &str) -> bool {
    let rest = rest.trim_start();
    rest.is_empty() || rest.starts_with('#')
}

/// Returns help for a line that begins with a keyword of another language, followed by `next_name`.
pub fn help_for_keyword(word: &str, next_name: Option<&str>) -> Option<String> {
    let help = match word {
        "elif" | "elsif" | "elseif" => "write `else if …`",
        "for" | "foreach" => "write `for x in servers`, with the body indented below it",
        "while" | "until" | "loop" | "repeat" => {
            "an `action` repeats as long as its guards (`when …`) hold; `for x in servers` loops \
             over a set, a list or numbers"
        }
        "let" | "var" | "const" | "int" | "bool" => {
            let name = next_name.unwrap_or("x");
            return Some(format!(
                "write `{name} = …`; registers are declared below their role, and constants at \
                 the top level: `limit {name} = 3`"
            ));
        }
        "return" | "break" | "continue" | "pass" => {
            "remove it: a rule always runs to its end; use `if` to run lines conditionally"
        }
        "def" | "fn" | "func" | "function" | "proc" | "procedure" => {
            "you cannot define functions; write a rule instead: `on message(…)` or `action name`"
        }
        "switch" | "match" | "case" => "write `if …`, `else if …`, `else`",
        "reply" | "respond" => {
            "name the sender with `on request() from sender`, and write `send answer() to sender`"
        }
        "print" | "echo" => "write `say \"…\"`",
        "assert" => "write an `invariant` at the top level, with the condition below it",
        _ => return None,
    };

    Some(help.to_string())
}

/// Returns help for a literal of another language, such as `true` or `null`.
pub fn help_for_literal(word: &str) -> Option<&'static str> {
    match word {
        "true" | "false" => {
            Some("there are no booleans; declare `voted = no or yes`, then write `voted = yes`")
        }
        "null" | "nil" | "undefined" | "nothing" => Some("write `none`"),
        _ => None,
    }
}

/// Returns the number of milliseconds in a unit of time.
pub fn millis_per_unit(unit: &str) -> Option<i32> {
    match unit {
        "ms" | "msec" | "millis" | "milliseconds" => Some(1),
        "s" | "sec" | "second" | "seconds" => Some(1_000),
        "min" | "minute" | "minutes" => Some(60_000),
        _ => None,
    }
}

/// Converts a name from the style of other languages: `myPhase` becomes `my_phase`.
pub fn to_snake_case(identifier: &str) -> String {
    let letters: Vec<char> = identifier.trim_start_matches('_').chars().collect();
    let mut name = String::new();

    // A capital begins a word, unless it stands within several: `HTTPPort` is `http_port`.
    for (index, letter) in letters.iter().enumerate() {
        let previous = index.checked_sub(1).map(|before| letters[before]);
        let begins_word = letter.is_ascii_uppercase()
            && (previous.is_some_and(|previous| {
                previous.is_ascii_lowercase() || previous.is_ascii_digit()
            }) || previous.is_some_and(|previous| previous.is_ascii_uppercase())
                && letters.get(index + 1).is_some_and(char::is_ascii_lowercase));

        if begins_word {
            name.push('_');
        }
        name.push(letter.to_ascii_lowercase());
    }
    name
}

#[cfg(test)]
mod tests {
    use super::to_snake_case;

    #[test]
    fn names_are_small_letters_with_lines_between_words() {
        for (written, expected) in [
            ("myPhase", "my_phase"),
            ("Client", "client"),
            ("MAX_TERM", "max_term"),
            ("HTTPServer2Log", "http_server2_log"),
            ("_x", "x"),
        ] {
            assert_eq!(to_snake_case(written), expected);
        }
    }
}
