//! Turns one line of a protocol into tokens with their ranges.

use crate::foreign_syntax;
use diagnostic::help::Help;
use diagnostic::reader::Reader;
use diagnostic::{Diagnostic, Source};
use std::ops::Range;

/// A token of the language.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Token {
    /// `acceptor`, `when`: lower-case letters, digits and `_`. Keywords are names, too.
    Name(String),
    /// `1500`.
    Number(i32),
    /// A text in double quotes, without the quotes.
    Text(String),
    /// `@adopt`, without the `@`.
    Label(String),
    /// An operator or a bracket.
    Symbol(&'static str),
    /// Anything else. [`report_lex_errors`] reports it, so the parser does not report it again.
    Mistaken(Mistaken),
}

/// The reason why something is not a token.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mistaken {
    message: String,
    help: Help,
    /// Whether it is syntax from another language, which is reported once however often it occurs.
    is_habit: bool,
}

/// A token and its range in the source.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lexeme {
    /// The token.
    pub token: Token,
    /// Its range in the source, in bytes.
    pub range: Range<usize>,
}

/// The longer ones come first, so that `<=` is not read as `<`.
const SYMBOLS: [&str; 19] = [
    "!=", "<=", ">=", "=", "<", ">", "+", "-", "*", "/", "(", ")", "{", "}", "[", "]", ",", ":",
    ".",
];

/// Tokenizes `range`, a line or a part of one, up to a comment.
pub fn tokens(source: &Source, range: Range<usize>) -> Vec<Lexeme> {
    let mut all: Vec<Lexeme> = Vec::new();
    let mut at = range.start;

    while at < range.end {
        let rest = &source.text[at..range.end];
        let first = rest.chars().next().expect("the rest is not empty");

        if first == '#' {
            break;
        }
        if first == ' ' {
            at += 1;
            continue;
        }

        let (length, token) = token(rest, first, all.last().map(|lexeme| &lexeme.token));
        all.push(Lexeme {
            token,
            range: at..at + length,
        });
        at += length;
    }
    all
}

/// Reports the invalid tokens of a whole source or a part of it.
pub fn tell(reader: &Reader, all: &[Lexeme]) {
    let mut told: Vec<(&Mistaken, Range<usize>, usize)> = Vec::new();
    for lexeme in all {
        let Token::Mistaken(mistaken) = &lexeme.token else {
            continue;
        };

        let same = told
            .iter_mut()
            .find(|(other, ..)| mistaken.is_habit && *other == mistaken);
        match same {
            Some((.., more)) => *more += 1,
            None => told.push((mistaken, lexeme.range.clone(), 0)),
        }
    }

    for (mistaken, range, more) in told {
        let label = if more == 0 {
            String::new()
        } else {
            format!("and {more} more in this file")
        };

        let Mistaken { message, help, .. } = mistaken.clone();
        let mistake = Diagnostic::mistake(reader.place(range), message);
        reader.report(mistake.label(label).help(help));
    }
}

/// Returns the length in bytes of the token at the beginning of `rest`, and that token.
fn token(rest: &str, first: char, before: Option<&Token>) -> (usize, Token) {
    // The previous name is used in suggestions: `n += 1` becomes `n = n + …`.
    let name_before = match before {
        Some(Token::Name(name)) => name,
        _ => "x",
    };

    if let Some(foreign) = foreign_syntax::sign(rest, name_before, before.is_none()) {
        return (foreign.length, habit(foreign.sign, foreign.help));
    }

    match first {
        '0'..='9' => number(rest),
        '"' => text(rest),
        '@' => label(rest),
        _ if is_letter(first) => name(rest, name_before == "role"),
        _ => match SYMBOLS.iter().find(|symbol| rest.starts_with(**symbol)) {
            Some(symbol) => (symbol.len(), Token::Symbol(symbol)),
            None => {
                let sign = &rest[..first.len_utf8()];
                (sign.len(), habit(sign, "the language has no such sign"))
            }
        },
    }
}

fn habit(written: &str, help: impl Into<Help>) -> Token {
    let message = format!(
        "`{}` does not exist here",
        // Control characters are escaped to make them visible, but `escape_debug` would also put a
        // backslash before an apostrophe.
        written
            .chars()
            .map(|letter| match letter {
                '\'' => "'".to_string(),
                other => other.escape_debug().to_string(),
            })
            .collect::<String>()
    );

    Token::Mistaken(Mistaken {
        message,
        help: help.into(),
        is_habit: true,
    })
}

fn mistaken(message: impl Into<String>, help: impl Into<Help>) -> Token {
    Token::Mistaken(Mistaken {
        message: message.into(),
        help: help.into(),
        is_habit: false,
    })
}

fn is_letter(letter: char) -> bool {
    letter.is_alphanumeric() || letter == '_'
}

/// Returns the letters, digits and `_` at the beginning of `rest`.
fn letters(rest: &str) -> &str {
    let end = rest.find(|letter| !is_letter(letter));
    &rest[..end.unwrap_or(rest.len())]
}

/// Lexes a name. `is_role` says that it follows the word `role`, which changes the help.
fn name(rest: &str, is_role: bool) -> (usize, Token) {
    let written = letters(rest);
    let is_small = |letter| matches!(letter, 'a'..='z' | '0'..='9' | '_');

    if written.starts_with(|first: char| first.is_ascii_lowercase())
        && written.chars().all(is_small)
    {
        return (written.len(), Token::Name(written.to_string()));
    }

    let meant = foreign_syntax::name(written);
    let help = if meant.chars().all(is_small) && !meant.is_empty() {
        Help::from(format!(
            "names are small letters, digits and `_`: `{meant}`"
        ))
        .instead(written, meant)
    } else if is_role {
        format!(
            "use the letters a to z, and in deck.toml give the role the name that readers see: \
             `name = \"{written}\"`"
        )
        .into()
    } else {
        "names are the letters a to z, digits and `_`".into()
    };

    (written.len(), habit(written, help))
}

fn number(rest: &str) -> (usize, Token) {
    // Letters after the digits are included, so that `5s` gets one helpful error.
    let written = letters(rest);
    let unit = written.trim_start_matches(|digit: char| digit.is_ascii_digit());

    let token = match (written.parse().ok(), foreign_syntax::milliseconds(unit)) {
        (Some(number), _) => Token::Number(number),

        (None, _) if unit.is_empty() => mistaken(
            format!("`{written}` is not a number that fits"),
            format!("whole numbers go up to {}", i32::MAX),
        ),

        (None, Some(scale)) => {
            let digits = &written[..written.len() - unit.len()];
            let meant = digits
                .parse()
                .ok()
                .and_then(|number: i32| number.checked_mul(scale));

            let help = "durations are milliseconds, without a unit";
            habit(
                written,
                match meant {
                    Some(meant) => {
                        Help::from(format!("{help}: `{meant}`")).instead(written, meant.to_string())
                    }
                    None => help.into(),
                },
            )
        }

        (None, None) => mistaken(
            format!("`{written}` is neither a number nor a name"),
            "numbers are digits, and names begin with a letter",
        ),
    };

    (written.len(), token)
}

fn text(rest: &str) -> (usize, Token) {
    match rest[1..].find('"') {
        Some(end) => (end + 2, Token::Text(rest[1..=end].to_string())),
        None => {
            let help = "put the text in double quotes, on one line";
            (
                rest.trim_end().len(),
                mistaken("this text has no closing quote", help),
            )
        }
    }
}

fn label(rest: &str) -> (usize, Token) {
    let end = rest[1..].find(|letter| !(is_letter(letter) || letter == '-'));
    let written = &rest[1..end.map_or(rest.len(), |end| end + 1)];
    let is_small = |letter| matches!(letter, 'a'..='z' | '0'..='9' | '-');

    let token = if written.is_empty() {
        mistaken(
            "this label has no name",
            "write a name after the `@`, like `@adopt`",
        )
    } else if written.chars().all(is_small) {
        Token::Label(written.to_string())
    } else {
        let meant = foreign_syntax::name(written).replace('_', "-");
        let help = if meant.chars().all(is_small) {
            let help = "labels consist of lower-case letters, digits and `-`";
            Help::from(format!("{help}: `@{meant}`")).instead(written, meant)
        } else {
            "labels consist of the letters a to z, digits and `-`".into()
        };
        habit(&rest[..=written.len()], help)
    };

    (1 + written.len(), token)
}
