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
    Invalid(LexError),
}

/// The reason why something is not a token.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LexError {
    message: String,
    help: Help,
    /// Whether it is syntax from another language, which is reported once however often it occurs.
    is_foreign_syntax: bool,
}

/// A token and its range in the source.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SpannedToken {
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
pub fn tokenize(source: &Source, range: Range<usize>) -> Vec<SpannedToken> {
    let mut result: Vec<SpannedToken> = Vec::new();
    let mut offset = range.start;

    while offset < range.end {
        let rest = &source.text[offset..range.end];
        let first = rest.chars().next().expect("the rest is not empty");

        if first == '#' {
            break;
        }
        if first == ' ' {
            offset += 1;
            continue;
        }

        let (length, token) = lex_token(rest, first, result.last().map(|lexeme| &lexeme.token));
        result.push(SpannedToken {
            token,
            range: offset..offset + length,
        });
        offset += length;
    }
    result
}

/// Reports the invalid tokens of a whole source or a part of it.
pub fn report_lex_errors(reader: &Reader, lexemes: &[SpannedToken]) {
    let mut errors: Vec<(&LexError, Range<usize>, usize)> = Vec::new();
    for lexeme in lexemes {
        let Token::Invalid(lex_error) = &lexeme.token else {
            continue;
        };

        let same = errors
            .iter_mut()
            .find(|(other, ..)| lex_error.is_foreign_syntax && *other == lex_error);
        match same {
            Some((.., repeats)) => *repeats += 1,
            None => errors.push((lex_error, lexeme.range.clone(), 0)),
        }
    }

    for (lex_error, range, repeats) in errors {
        let label = if repeats == 0 {
            String::new()
        } else {
            format!("and {repeats} more in this file")
        };

        let LexError { message, help, .. } = lex_error.clone();
        let error = Diagnostic::error(reader.span(range), message);
        reader.report(error.label(label).help(help));
    }
}

/// Returns the length in bytes of the token at the beginning of `rest`, and that token.
fn lex_token(rest: &str, first: char, previous: Option<&Token>) -> (usize, Token) {
    // The previous name is used in suggestions: `n += 1` becomes `n = n + …`.
    let name_before = match previous {
        Some(Token::Name(name)) => name,
        _ => "x",
    };

    // This comes first, because foreign symbols such as `+=` begin with one of ours.
    if let Some(foreign) =
        foreign_syntax::detect_foreign_symbol(rest, name_before, previous.is_none())
    {
        return (
            foreign.length,
            foreign_syntax_error(foreign.symbol, foreign.help),
        );
    }

    match first {
        '0'..='9' => lex_number(rest),
        '"' => lex_string(rest),
        '@' => lex_label(rest),
        _ if is_name_char(first) => lex_name(rest, name_before == "role"),
        _ => match SYMBOLS.iter().find(|symbol| rest.starts_with(**symbol)) {
            Some(symbol) => (symbol.len(), Token::Symbol(symbol)),
            None => {
                let sign = &rest[..first.len_utf8()];
                (
                    sign.len(),
                    foreign_syntax_error(
                        sign,
                        "remove this character; it is not part of the protocol language",
                    ),
                )
            }
        },
    }
}

fn foreign_syntax_error(source_text: &str, help: impl Into<Help>) -> Token {
    let message = format!(
        "`{}` is not valid here",
        // Control characters are escaped to make them visible, but `escape_debug` would also put a
        // backslash before an apostrophe.
        source_text
            .chars()
            .map(|letter| match letter {
                '\'' => "'".to_string(),
                other => other.escape_debug().to_string(),
            })
            .collect::<String>()
    );

    Token::Invalid(LexError {
        message,
        help: help.into(),
        is_foreign_syntax: true,
    })
}

fn invalid_token(message: impl Into<String>, help: impl Into<Help>) -> Token {
    Token::Invalid(LexError {
        message: message.into(),
        help: help.into(),
        is_foreign_syntax: false,
    })
}

fn is_name_char(letter: char) -> bool {
    letter.is_alphanumeric() || letter == '_'
}

/// Returns the letters, digits and `_` at the beginning of `rest`.
fn leading_word(rest: &str) -> &str {
    let end = rest.find(|letter| !is_name_char(letter));
    &rest[..end.unwrap_or(rest.len())]
}

/// Lexes a name. After the word `role`, the help for an invalid one also explains display names.
fn lex_name(rest: &str, follows_role_keyword: bool) -> (usize, Token) {
    let word = leading_word(rest);
    let is_allowed = |letter| matches!(letter, 'a'..='z' | '0'..='9' | '_');

    if word.starts_with(|first: char| first.is_ascii_lowercase()) && word.chars().all(is_allowed) {
        return (word.len(), Token::Name(word.to_string()));
    }

    let suggestion = foreign_syntax::to_snake_case(word);
    let help = if suggestion.chars().all(is_allowed) && !suggestion.is_empty() {
        let is_capitalized = word.starts_with(char::is_uppercase);
        let display = if is_capitalized {
            "; deck.toml can give a role or a value another `name` for readers"
        } else {
            ""
        };
        Help::from(format!(
            "names consist of lower-case letters, digits and `_`: `{suggestion}`{display}"
        ))
        .with_replacement(word, suggestion)
    } else if follows_role_keyword {
        format!(
            "use the letters a to z here, and set the role's display name in deck.toml: `name = \
             \"{word}\"`"
        )
        .into()
    } else {
        "names consist of the letters a to z, digits and `_`".into()
    };

    (word.len(), foreign_syntax_error(word, help))
}

fn lex_number(rest: &str) -> (usize, Token) {
    // Letters after the digits are included, so that `5s` gets one helpful error.
    let word = leading_word(rest);
    let unit = word.trim_start_matches(|digit: char| digit.is_ascii_digit());

    let token = match (word.parse().ok(), foreign_syntax::millis_per_unit(unit)) {
        (Some(number), _) => Token::Number(number),

        (None, _) if unit.is_empty() => invalid_token(
            format!("the number `{word}` is too large"),
            format!("the maximum is {}", i32::MAX),
        ),

        (None, Some(scale)) => {
            let digits = &word[..word.len() - unit.len()];
            let millis = digits
                .parse()
                .ok()
                .and_then(|number: i32| number.checked_mul(scale));

            let help = "write durations in milliseconds, without a unit";
            foreign_syntax_error(
                word,
                match millis {
                    Some(millis) => Help::from(format!("{help}: `{millis}`"))
                        .with_replacement(word, millis.to_string()),
                    None => help.into(),
                },
            )
        }

        (None, None) => invalid_token(
            format!("`{word}` is neither a number nor a name"),
            "numbers contain only digits, and names start with a letter",
        ),
    };

    (word.len(), token)
}

fn lex_string(rest: &str) -> (usize, Token) {
    // Texts have no escape sequences, so the next quote ends this one. The length includes both.
    match rest[1..].find('"') {
        Some(end) => (end + 2, Token::Text(rest[1..=end].to_string())),
        None => {
            let help = "add the closing `\"`; a string must fit on one line";
            (
                rest.trim_end().len(),
                invalid_token("this string has no closing quote", help),
            )
        }
    }
}

fn lex_label(rest: &str) -> (usize, Token) {
    // Take more than a label allows, so that `@myLabel` gets one error with a suggestion.
    let end = rest[1..].find(|letter| !(is_name_char(letter) || letter == '-'));
    let word = &rest[1..end.map_or(rest.len(), |end| end + 1)];
    let is_allowed = |letter| matches!(letter, 'a'..='z' | '0'..='9' | '-');

    let token = if word.is_empty() {
        invalid_token(
            "this label has no name",
            "write a name after the `@`, like `@adopt`",
        )
    } else if word.chars().all(is_allowed) {
        Token::Label(word.to_string())
    } else {
        let suggestion = foreign_syntax::to_snake_case(word).replace('_', "-");
        let help = if suggestion.chars().all(is_allowed) {
            let help = "labels consist of lower-case letters, digits and `-`";
            Help::from(format!("{help}: `@{suggestion}`")).with_replacement(word, suggestion)
        } else {
            "labels consist of the letters a to z, digits and `-`".into()
        };
        foreign_syntax_error(&rest[..=word.len()], help)
    };

    (1 + word.len(), token)
}
