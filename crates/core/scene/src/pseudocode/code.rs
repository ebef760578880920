//! Turns a part of a protocol's source into pseudocode as a textbook prints it: `≥` for `>=`, `←`
//! for an assignment, and spaces in names.

use diagnostic::Source;
use markup::code::highlight::escape_html;
use protocol::lexer::{Token, tokenize};
use std::ops::Range;

/// A space at which a line does not wrap.
pub const FIXED_SPACE: &str = "\u{a0}";
/// The maximum number of characters that fit on any line.
const UNBROKEN_LENGTH_MAX: usize = 40;
/// The number of bytes of source after which a line may wrap at any operator.
const WRAP_DISTANCE_MAX: usize = UNBROKEN_LENGTH_MAX / 2;
/// The words that are bold within a line.
const CONNECTIVES: [&str; 8] = ["all", "and", "else", "if", "implies", "not", "or", "some"];
/// The operators that are words.
const OPERATOR_WORDS: [&str; 5] = ["by", "from", "in", "mod", "to"];

/// A line of pseudocode, or a part of one.
#[derive(Clone, Debug, Default)]
pub struct Code {
    pieces: Vec<CodePiece>,
}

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
    /// The protocol's source, from which the names are read.
    pub source: &'a Source,
    /// The names that are printed differently from the source.
    pub renamings: &'a [Renaming<'a>],
    /// The printed name of the sender.
    pub sender: Option<&'a str>,
}

/// A name in the source, and the one to print in its place.
pub struct Renaming<'a> {
    /// The name in the source.
    pub old: &'a str,
    /// The name to print.
    pub new: &'a str,
}

impl Code {
    /// Appends a bold word.
    pub fn keyword(mut self, word: &str) -> Code {
        self.pieces.push(CodePiece::Keyword(word.to_string()));
        self
    }

    /// Appends plain text.
    pub fn text(mut self, text: &str) -> Code {
        self.pieces.push(CodePiece::Text(text.to_string()));
        self
    }

    /// Appends the source at `range`. It may wrap at the loosest operators that it has, and at
    /// others only if those are far apart.
    pub fn source(mut self, spelling: Spelling<'_>, range: Range<usize>) -> Code {
        let tokens = tokenize(spelling.source, range);
        let has_connective = tokens
            .iter()
            .any(|spanned| is_one_of(&spanned.token, &CONNECTIVES));

        let mut n_open_brackets = 0;
        let mut last_wrap = tokens.first().map_or(0, |first| first.range.start);
        for (index, current) in tokens.iter().enumerate() {
            let previous = tokens[..index].last();

            // There is a space wherever the source has one.
            if let Some(previous) = previous
                && previous.range.end < current.range.start
            {
                let is_far = current.range.start - last_wrap > WRAP_DISTANCE_MAX;
                let is_loosest = n_open_brackets == 0 && !has_connective;
                let wraps = matches!(previous.token, Token::Symbol("," | ":"))
                    || is_one_of(&current.token, &CONNECTIVES)
                    || ((is_loosest || is_far) && is_operator(&current.token));
                if wraps {
                    last_wrap = current.range.start;
                }
                self = self.text(if wraps { " " } else { FIXED_SPACE });
            }

            match current.token {
                Token::Symbol("(" | "[" | "{") => n_open_brackets += 1,
                Token::Symbol(")" | "]" | "}") => n_open_brackets -= 1,
                _ => {}
            }

            let is_field = previous.is_some_and(|previous| previous.token == Token::Symbol("."));
            self.pieces.push(match &current.token {
                Token::Name(name) if is_field => CodePiece::Text(with_spaces(name)),
                Token::Name(name) => spelling.piece_for_name(name),
                Token::Symbol(symbol) => CodePiece::Text(printed_symbol(symbol).to_string()),
                _ => CodePiece::Text(spelling.source.text[current.range.clone()].to_string()),
            });
        }
        self
    }

    /// Keeps a short part on one line.
    pub fn unbroken(mut self) -> Code {
        if self.to_plain().chars().count() > UNBROKEN_LENGTH_MAX {
            return self;
        }

        for piece in &mut self.pieces {
            if let CodePiece::Text(text) = piece {
                *text = text.replace(' ', FIXED_SPACE);
            }
        }
        self
    }

    /// Joins two parts with a space.
    pub fn join(self, other: &Code) -> Code {
        let mut joined = self.text(" ");
        joined.pieces.extend_from_slice(&other.pieces);
        joined
    }

    /// Returns it without markup.
    pub fn to_plain(&self) -> String {
        let texts = self.pieces.iter().map(|piece| match piece {
            CodePiece::Keyword(text) | CodePiece::Text(text) | CodePiece::Sender(text) => {
                text.as_str()
            }
        });
        texts.collect()
    }

    /// Returns it as HTML, with the actor `sender` in place of its name if one is given.
    pub fn to_html(&self, sender: Option<&str>) -> String {
        let pieces = self.pieces.iter().map(|piece| match piece {
            CodePiece::Keyword(word) => format!("<b>{}</b>", escape_html(word)),
            CodePiece::Text(text) => escape_html(text),
            CodePiece::Sender(name) => {
                format!("<var>{}</var>", escape_html(sender.unwrap_or(name)))
            }
        });
        pieces.collect()
    }
}

impl<'a> Spelling<'a> {
    /// Returns a spelling that keeps all names of the source.
    pub fn verbatim(source: &'a Source) -> Spelling<'a> {
        Spelling {
            source,
            renamings: &[],
            sender: None,
        }
    }

    fn piece_for_name(self, name: &str) -> CodePiece {
        let name = rename(self.renamings, name);
        if self.sender == Some(name) {
            CodePiece::Sender(with_spaces(name))
        } else if CONNECTIVES.contains(&name) {
            CodePiece::Keyword(name.to_string())
        } else {
            CodePiece::Text(with_spaces(name))
        }
    }
}

/// Returns the name to print for one in the source.
pub(crate) fn rename<'a>(renamings: &[Renaming<'a>], name: &'a str) -> &'a str {
    let renaming = renamings.iter().find(|renaming| renaming.old == name);
    renaming.map_or(name, |renaming| renaming.new)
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
