//! Turns a part of a protocol's source into pseudocode as a textbook prints it: `≥` for `>=`, `←`
//! for an assignment, and spaces in names.

use crate::deck::code::highlight::escape_html;
use crate::diagnostic::Source;
use crate::protocol::lexer::{Token, tokenize};
use std::ops::Range;

/// A space at which a line does not wrap.
const FIXED_SPACE: &str = "\u{a0}";
/// The maximum number of characters that fit on any line.
const UNBROKEN_LENGTH_MAX: usize = 40;
/// The words that are bold within a line.
const CONNECTIVES: [&str; 8] = ["all", "and", "else", "if", "implies", "not", "or", "some"];
/// The operators that are words.
const OPERATOR_WORDS: [&str; 5] = ["by", "from", "in", "mod", "to"];

/// A line of pseudocode, or a part of one.
#[derive(Clone, Debug, Default)]
pub struct Code(Vec<CodePiece>);

#[derive(Clone, Debug)]
enum CodePiece {
    Keyword(String),
    Text(String),
    /// The name of the sender, which gives way to the actor when the rule runs.
    Sender(String),
}

/// The names that a rule is printed with.
#[derive(Clone, Copy)]
pub struct Spelling<'a> {
    pub source: &'a Source,
    /// Pairs of a name in the source and the one to print.
    pub renamed: &'a [(&'a str, &'a str)],
    /// The printed name of the sender.
    pub sender: Option<&'a str>,
}

impl Code {
    pub fn keyword(mut self, word: &str) -> Code {
        self.0.push(CodePiece::Keyword(word.to_string()));
        self
    }

    pub fn text(mut self, text: &str) -> Code {
        self.0.push(CodePiece::Text(text.to_string()));
        self
    }

    /// Appends the source at `range`.
    pub fn source(mut self, spelling: Spelling<'_>, range: Range<usize>) -> Code {
        let tokens = tokenize(spelling.source, range);
        let has_connective = tokens.iter().any(|it| is_one_of(&it.token, &CONNECTIVES));
        let mut n_open_brackets = 0;
        let mut last_wrap = tokens.first().map_or(0, |it| it.range.start);
        for (index, it) in tokens.iter().enumerate() {
            let previous = index.checked_sub(1).map(|before| &tokens[before]);
            if let Some(previous) = previous.filter(|before| before.range.end < it.range.start) {
                // A line wraps at the loosest operators that it has, unless they are far apart.
                let is_long = it.range.start - last_wrap > UNBROKEN_LENGTH_MAX / 2;
                let is_loose = n_open_brackets == 0 && !has_connective;
                let wraps = matches!(previous.token, Token::Symbol("," | ":"))
                    || is_one_of(&it.token, &CONNECTIVES)
                    || (is_loose || is_long) && is_operator(&it.token);
                if wraps {
                    last_wrap = it.range.start;
                }
                self = self.text(if wraps { " " } else { FIXED_SPACE });
            }

            match it.token {
                Token::Symbol("(" | "[" | "{") => n_open_brackets += 1,
                Token::Symbol(")" | "]" | "}") => n_open_brackets -= 1,
                _ => {}
            }

            let is_field = previous.is_some_and(|it| it.token == Token::Symbol("."));
            self.0.push(match &it.token {
                Token::Name(name) if is_field => CodePiece::Text(with_spaces(name)),
                Token::Name(name) => spelling.piece_for_name(name),
                Token::Symbol(symbol) => CodePiece::Text(printed_symbol(symbol).to_string()),
                _ => CodePiece::Text(spelling.source.text[it.range.clone()].to_string()),
            });
        }
        self
    }

    /// Keeps a short part on one line.
    pub fn unbroken(mut self) -> Code {
        let is_short = self.to_plain().chars().count() <= UNBROKEN_LENGTH_MAX;
        for piece in &mut self.0 {
            if let (CodePiece::Text(text), true) = (piece, is_short) {
                *text = text.replace(' ', FIXED_SPACE);
            }
        }
        self
    }

    /// Joins two parts with a space.
    pub fn join(self, other: &Code) -> Code {
        let mut joined = self.text(" ");
        joined.0.extend_from_slice(&other.0);
        joined
    }

    /// Returns it without markup.
    pub fn to_plain(&self) -> String {
        let texts = self.0.iter().map(|piece| match piece {
            CodePiece::Keyword(text) | CodePiece::Text(text) | CodePiece::Sender(text) => {
                text.as_str()
            }
        });
        texts.collect()
    }

    /// Returns it as HTML, with the actor `sender` in place of its name if one is given.
    pub fn to_html(&self, sender: Option<&str>) -> String {
        let pieces = self.0.iter().map(|piece| match piece {
            CodePiece::Keyword(word) => format!("<b>{}</b>", escape_html(word)),
            CodePiece::Text(text) => escape_html(text),
            CodePiece::Sender(name) => {
                format!("<var>{}</var>", escape_html(sender.unwrap_or(name)))
            }
        });
        pieces.collect()
    }
}

impl Spelling<'_> {
    fn piece_for_name(self, name: &str) -> CodePiece {
        let renamed = self.renamed.iter().find(|(old, _)| *old == name);
        let name = renamed.map_or(name, |(_, new)| new);
        if self.sender == Some(name) {
            CodePiece::Sender(with_spaces(name))
        } else if CONNECTIVES.contains(&name) {
            CodePiece::Keyword(name.to_string())
        } else {
            CodePiece::Text(with_spaces(name))
        }
    }
}

/// Returns a name as readers see it.
pub fn with_spaces(name: &str) -> String {
    name.replace('_', FIXED_SPACE)
}

fn is_one_of(token: &Token, words: &[&str]) -> bool {
    matches!(token, Token::Name(name) if words.contains(&name.as_str()))
}

fn is_operator(token: &Token) -> bool {
    is_one_of(token, &OPERATOR_WORDS)
        || matches!(token, Token::Symbol(symbol) if !["(", "[", "{"].contains(symbol))
}

fn printed_symbol(symbol: &str) -> &str {
    match symbol {
        ">=" => "≥",
        "<=" => "≤",
        "!=" => "≠",
        "*" => "×",
        "-" => "−",
        _ => symbol,
    }
}
