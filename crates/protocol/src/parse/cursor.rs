//! A cursor over the tokens of one line, with the primitives of the parser.

use crate::foreign_syntax;
use crate::outline::Node;
use crate::token::{Lexeme, Token};
use crate::tree::{Label, Named};
use diagnostic::help::Help;
use diagnostic::reader::{Read, Reader, Unreadable};
use std::ops::Range;

/// A position in the tokens of a line. A syntax error is reported once, and the rest of the line is
/// skipped.
pub struct Cursor<'a> {
    /// The source of the protocol, and its diagnostics.
    pub reader: &'a Reader,
    lexemes: &'a [Lexeme],
    at: usize,
    end: usize,
}

impl<'a> Cursor<'a> {
    /// Creates a cursor at the first token of a line that ends at the byte offset `end`.
    pub fn new(reader: &'a Reader, lexemes: &'a [Lexeme], end: usize) -> Cursor<'a> {
        Cursor {
            reader,
            lexemes,
            at: 0,
            end,
        }
    }

    /// Returns the next token without consuming it.
    pub fn peek(&self) -> Option<&'a Token> {
        self.lexemes.get(self.at).map(|lexeme| &lexeme.token)
    }

    /// Consumes the next token.
    pub fn next(&mut self) -> Option<&'a Lexeme> {
        let lexeme = self.lexemes.get(self.at)?;
        self.at += 1;
        Some(lexeme)
    }

    /// Returns the range of the next token, or an empty range at the end of the line.
    pub fn here(&self) -> Range<usize> {
        let next = self.lexemes.get(self.at);
        next.map_or(self.end..self.end, |lexeme| lexeme.range.clone())
    }

    /// Returns the range of the previous token.
    pub fn before(&self) -> Range<usize> {
        let last = self.lexemes[..self.at].last();
        last.map_or(self.here(), |lexeme| lexeme.range.clone())
    }

    /// Returns the range from `start` to the end of the previous token.
    pub fn since(&self, start: usize) -> Range<usize> {
        start..self.before().end.max(start)
    }

    /// Reports an error in a range, with help on how to correct it.
    pub fn mistake(
        &self,
        range: Range<usize>,
        message: impl Into<String>,
        help: impl Into<Help>,
    ) -> Unreadable {
        let span = self.reader.place(range);
        self.reader.mistake(&span, message, help)
    }

    /// Returns whether the next token is this word.
    pub fn at_word(&self, word: &str) -> bool {
        matches!(self.peek(), Some(Token::Name(name)) if name == word)
    }

    /// Returns whether the next token is this symbol.
    pub fn at_symbol(&self, symbol: &str) -> bool {
        matches!(self.peek(), Some(Token::Symbol(next)) if *next == symbol)
    }

    /// Consumes the word if it is next, and returns whether it was.
    pub fn word(&mut self, word: &str) -> bool {
        let is_next = self.at_word(word);
        self.at += usize::from(is_next);
        is_next
    }

    /// Consumes the symbol if it is next, and returns whether it was.
    pub fn symbol(&mut self, symbol: &str) -> bool {
        let is_next = self.at_symbol(symbol);
        self.at += usize::from(is_next);
        is_next
    }

    /// Consumes this word or symbol and parses what follows it. Returns `None` if it is not next.
    pub fn after<T>(
        &mut self,
        prefix: &str,
        parse: impl FnOnce(&mut Self) -> Read<T>,
    ) -> Read<Option<T>> {
        if self.word(prefix) || self.symbol(prefix) {
            parse(self).map(Some)
        } else {
            Ok(None)
        }
    }

    /// Consumes a label if one is next, and the word `off` after it.
    pub fn label(&mut self) -> Option<Label> {
        let Some(Token::Label(name)) = self.peek() else {
            return None;
        };
        let name = Named {
            text: name.clone(),
            range: self.here(),
        };

        self.at += 1;
        Some(Label {
            name,
            is_off: self.word("off"),
        })
    }

    /// Consumes a name, which must be next. `description` describes it in the error.
    pub fn name(&mut self, description: &str) -> Read<Named> {
        let Some(Token::Name(text)) = self.peek() else {
            return Err(self.expected(description));
        };
        let range = self.here();
        self.at += 1;
        Ok(Named {
            text: text.clone(),
            range,
        })
    }

    /// Consumes an integer, which must be next and may be negative.
    pub fn number(&mut self, description: &str) -> Read<i32> {
        let is_negative = self.symbol("-");
        let Some(Token::Number(number)) = self.peek() else {
            return Err(self.expected(description));
        };
        self.at += 1;
        Ok(if is_negative { -number } else { *number })
    }

    /// Consumes the symbol, which must be next.
    pub fn must(&mut self, symbol: &str) -> Read<()> {
        if self.symbol(symbol) {
            Ok(())
        } else {
            Err(self.expected(&format!("`{symbol}`")))
        }
    }

    /// Consumes the word, which must be next.
    pub fn must_word(&mut self, word: &str) -> Read<()> {
        if self.word(word) {
            Ok(())
        } else {
            Err(self.expected(&format!("`{word}`")))
        }
    }

    /// Parses items separated by commas, up to and including the symbol `close`.
    pub fn list<T>(
        &mut self,
        close: &str,
        mut parse_item: impl FnMut(&mut Self) -> Read<T>,
    ) -> Read<Vec<T>> {
        let mut items = Vec::new();
        while !self.symbol(close) {
            if !items.is_empty() {
                self.must(",")?;
            }
            items.push(parse_item(self)?);
        }
        Ok(items)
    }

    /// Reports that something else was expected here. An invalid token has been reported already.
    pub fn expected(&self, description: &str) -> Unreadable {
        let range = self.here();
        let Some(next) = self.peek() else {
            let message = format!("expected {description}, but the line ends");
            return self.mistake(range, message, REFERENCE);
        };
        if let Token::Mistaken(_) = next {
            return Unreadable;
        }

        let found = &self.reader.source.text[range.clone()];
        let message = format!("expected {description}, not `{found}`");
        let previous = self.lexemes[..self.at].last().map(|lexeme| &lexeme.token);
        let is_last = self.at + 1 == self.lexemes.len();
        let help = habit_behind(previous, next, is_last);
        self.mistake(range, message, help.unwrap_or(REFERENCE.to_string()))
    }

    /// Reports a line that begins with the unknown word `word`.
    pub fn unknown_line(&self, word: &Named, message: String, help: Help) -> Unreadable {
        let next = match self.peek() {
            Some(Token::Mistaken(_)) => return Unreadable,
            Some(Token::Name(next)) => Some(next.as_str()),
            _ => None,
        };

        let (message, help) = match foreign_syntax::beginning(&word.text, next) {
            Some(help) => (format!("`{}` does not exist here", word.text), help.into()),
            None => (message, help),
        };

        self.mistake(word.range.clone(), message, help)
    }

    /// Reports any tokens that are left.
    pub fn finish(&self) {
        if self.peek().is_some() {
            self.expected("the end of the line");
        }
    }
}

/// The help for errors about which nothing better is known.
const REFERENCE: &str = "`synod help language` prints the language reference";

/// Returns help if the unexpected token `found` looks like syntax from another language.
/// `ends_line` says whether it is the last token of its line.
fn habit_behind(previous: Option<&Token>, found: &Token, ends_line: bool) -> Option<String> {
    match (previous, found) {
        (_, Token::Name(word)) if matches!(word.as_str(), "then" | "do" | "begin") => {
            Some(foreign_syntax::INDENT.to_string())
        }
        (_, Token::Symbol(":")) if ends_line => Some(foreign_syntax::INDENT.to_string()),
        (Some(Token::Number(number)), Token::Name(unit)) => {
            let number = number.checked_mul(foreign_syntax::milliseconds(unit)?)?;
            Some(format!("times are in milliseconds: write `{number}`"))
        }
        _ => None,
    }
}

/// Parses names separated by commas, up to the closing bracket. The opening one has been consumed.
pub fn names(line: &mut Cursor<'_>, description: &str) -> Read<Vec<Named>> {
    line.list(")", |line| line.name(description))
}

/// Returns a cursor at the beginning of a line.
pub fn line<'a>(reader: &'a Reader, node: &'a Node) -> Cursor<'a> {
    Cursor::new(reader, &node.lexemes, node.range.end)
}

/// Reports lines that are indented below a line that cannot have any.
pub fn childless(reader: &Reader, node: &Node) {
    if let Some(child) = node.children.first() {
        let span = reader.place(child.range.clone());
        let message = "the line above cannot have indented lines below it";
        reader.mistake(&span, message, "indent it like the line above");
    }
}
