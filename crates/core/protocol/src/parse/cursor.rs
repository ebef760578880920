//! A cursor over the tokens of one line, with the primitives of the parser.

use crate::ast::{Ident, Label};
use crate::foreign_syntax;
use crate::lexer::{SpannedToken, Token};
use crate::outline::OutlineNode;
use diagnostic::help::Help;
use diagnostic::reader::{ErrorReported, ReadResult, Reader};
use std::ops::Range;

/// A position in the tokens of a line. A syntax error is reported once, and the rest of the line is
/// skipped.
pub struct Cursor<'a> {
    /// The source of the protocol, and its diagnostics.
    pub reader: &'a Reader,
    tokens: &'a [SpannedToken],
    index: usize,
    end: usize,
}

impl<'a> Cursor<'a> {
    /// Creates a cursor at the first token of a line that ends at the byte offset `end`.
    pub fn new(reader: &'a Reader, line_tokens: &'a [SpannedToken], end: usize) -> Cursor<'a> {
        Cursor {
            reader,
            tokens: line_tokens,
            index: 0,
            end,
        }
    }

    /// Returns the next token without consuming it.
    pub fn peek(&self) -> Option<&'a Token> {
        self.tokens.get(self.index).map(|lexeme| &lexeme.token)
    }

    /// Consumes the next token.
    pub fn next_token(&mut self) -> Option<&'a SpannedToken> {
        let lexeme = self.tokens.get(self.index)?;
        self.index += 1;
        Some(lexeme)
    }

    /// Returns the range of the next token, or an empty range at the end of the line.
    pub fn next_range(&self) -> Range<usize> {
        let next = self.tokens.get(self.index);
        next.map_or(self.end..self.end, |lexeme| lexeme.range.clone())
    }

    /// Returns the range of the previous token.
    pub fn previous_range(&self) -> Range<usize> {
        let last = self.tokens[..self.index].last();
        last.map_or(self.next_range(), |lexeme| lexeme.range.clone())
    }

    /// Returns the range from `start` to the end of the previous token.
    pub fn range_since(&self, start: usize) -> Range<usize> {
        start..self.previous_range().end.max(start)
    }

    /// Reports an error in a range, with help on how to correct it.
    pub fn report_error(
        &self,
        range: Range<usize>,
        message: impl Into<String>,
        help: impl Into<Help>,
    ) -> ErrorReported {
        let span = self.reader.span(range);
        self.reader.error(&span, message, help)
    }

    /// Returns whether the next token is this word.
    pub fn is_at_word(&self, word: &str) -> bool {
        matches!(self.peek(), Some(Token::Name(name)) if name == word)
    }

    /// Returns whether the next token is this symbol.
    pub fn is_at_symbol(&self, symbol: &str) -> bool {
        matches!(self.peek(), Some(Token::Symbol(next)) if *next == symbol)
    }

    /// Consumes the word if it is next, and returns whether it was.
    pub fn eat_word(&mut self, word: &str) -> bool {
        let is_next = self.is_at_word(word);
        self.index += usize::from(is_next);
        is_next
    }

    /// Consumes the symbol if it is next, and returns whether it was.
    pub fn eat_symbol(&mut self, symbol: &str) -> bool {
        let is_next = self.is_at_symbol(symbol);
        self.index += usize::from(is_next);
        is_next
    }

    /// Consumes this word or symbol and parses what follows it. Returns `None` if it is not next.
    pub fn parse_if_prefixed<T>(
        &mut self,
        prefix: &str,
        parse: impl FnOnce(&mut Self) -> ReadResult<T>,
    ) -> ReadResult<Option<T>> {
        if self.eat_word(prefix) || self.eat_symbol(prefix) {
            parse(self).map(Some)
        } else {
            Ok(None)
        }
    }

    /// Consumes a label if one is next, and the word `off` after it.
    pub fn eat_label(&mut self) -> Option<Label> {
        let Some(Token::Label(name)) = self.peek() else {
            return None;
        };
        let name = Ident {
            text: name.clone(),
            range: self.next_range(),
        };

        self.index += 1;
        Some(Label {
            name,
            is_off: self.eat_word("off"),
        })
    }

    /// Consumes a name, which must be next. `description` describes it in the error.
    pub fn expect_name(&mut self, description: &str) -> ReadResult<Ident> {
        let Some(Token::Name(text)) = self.peek() else {
            return Err(self.report_expected(description));
        };
        let range = self.next_range();
        self.index += 1;
        Ok(Ident {
            text: text.clone(),
            range,
        })
    }

    /// Consumes an integer, which must be next and may be negative.
    pub fn expect_number(&mut self, description: &str) -> ReadResult<i32> {
        let is_negative = self.eat_symbol("-");
        let Some(Token::Number(number)) = self.peek() else {
            return Err(self.report_expected(description));
        };
        self.index += 1;
        Ok(if is_negative { -number } else { *number })
    }

    /// Consumes the symbol, which must be next.
    pub fn expect_symbol(&mut self, symbol: &str) -> ReadResult<()> {
        if self.eat_symbol(symbol) {
            Ok(())
        } else {
            Err(self.report_expected(&format!("`{symbol}`")))
        }
    }

    /// Consumes the word, which must be next.
    pub fn expect_word(&mut self, word: &str) -> ReadResult<()> {
        if self.eat_word(word) {
            Ok(())
        } else {
            Err(self.report_expected(&format!("`{word}`")))
        }
    }

    /// Parses items separated by commas, up to and including the symbol `close`.
    pub fn parse_comma_separated<T>(
        &mut self,
        close: &str,
        mut parse_item: impl FnMut(&mut Self) -> ReadResult<T>,
    ) -> ReadResult<Vec<T>> {
        let mut items = Vec::new();
        while !self.eat_symbol(close) {
            if !items.is_empty() {
                self.expect_symbol(",")?;
            }
            items.push(parse_item(self)?);
        }
        Ok(items)
    }

    /// Reports that something else was expected here. An invalid token has been reported already.
    pub fn report_expected(&self, description: &str) -> ErrorReported {
        let range = self.next_range();
        let Some(next) = self.peek() else {
            let message = format!("expected {description}, found the end of the line");
            return self.report_error(range, message, DEFAULT_HELP);
        };
        if let Token::Invalid(_) = next {
            return ErrorReported;
        }

        let found = &self.reader.source.text[range.clone()];
        let message = format!("expected {description}, found `{found}`");
        let previous = self.tokens[..self.index].last().map(|lexeme| &lexeme.token);
        let is_last = self.index + 1 == self.tokens.len();
        let help = help_for_unexpected_token(previous, next, is_last);
        self.report_error(range, message, help.unwrap_or(DEFAULT_HELP.to_string()))
    }

    /// Reports a line that begins with the unknown word `word`.
    pub fn report_unknown_first_word(
        &self,
        word: &Ident,
        message: String,
        help: Help,
    ) -> ErrorReported {
        let next = match self.peek() {
            Some(Token::Invalid(_)) => return ErrorReported,
            Some(Token::Name(next)) => Some(next.as_str()),
            _ => None,
        };

        let (message, help) = match foreign_syntax::help_for_keyword(&word.text, next) {
            Some(help) => (format!("`{}` is not valid here", word.text), help.into()),
            None => (message, help),
        };

        self.report_error(word.range.clone(), message, help)
    }

    /// Reports any tokens that are left.
    pub fn expect_end_of_line(&self) {
        if self.peek().is_some() {
            self.report_expected("the end of the line");
        }
    }
}

/// The help for errors about which nothing better is known.
const DEFAULT_HELP: &str = "run `synod help language` for the language reference";

/// Returns help if the unexpected token `found` looks like syntax from another language.
/// `ends_line` says whether it is the last token of its line.
fn help_for_unexpected_token(
    previous: Option<&Token>,
    found: &Token,
    ends_line: bool,
) -> Option<String> {
    match (previous, found) {
        (Some(Token::Symbol("=")), Token::Text(_)) => Some(
            "a value is a number or a bare word, as in `address = old or new`; to show another \
             text, write `old = { name = \"192.0.2.1\" }` under `[value]` in deck.toml"
                .to_string(),
        ),
        (_, Token::Name(word)) if matches!(word.as_str(), "then" | "do" | "begin") => {
            Some(foreign_syntax::INDENTATION_HELP.to_string())
        }
        (Some(Token::Name(_)), Token::Name(word)) if word == "not" => {
            Some("`not` comes before the whole condition: `not (x in list)`".to_string())
        }
        (_, Token::Symbol(":")) if ends_line => Some(foreign_syntax::INDENTATION_HELP.to_string()),
        (Some(Token::Number(number)), Token::Name(unit)) => {
            let number = number.checked_mul(foreign_syntax::millis_per_unit(unit)?)?;
            Some(format!("durations are in milliseconds: write `{number}`"))
        }
        _ => None,
    }
}

/// Parses names separated by commas, up to the closing bracket. The opening one has been consumed.
pub fn parse_name_list(line: &mut Cursor<'_>, description: &str) -> ReadResult<Vec<Ident>> {
    line.parse_comma_separated(")", |line| line.expect_name(description))
}

/// Returns a cursor at the beginning of a line.
pub fn line_cursor<'a>(reader: &'a Reader, node: &'a OutlineNode) -> Cursor<'a> {
    Cursor::new(reader, &node.tokens, node.range.end)
}

/// Reports lines that are indented below a line that cannot have any.
pub fn report_if_has_indented_lines(reader: &Reader, node: &OutlineNode) {
    if let Some(child) = node.children.first() {
        let span = reader.span(child.range.clone());
        let message = "unexpected indentation";
        reader.error(
            &span,
            message,
            "align it with the line above, which does not start a block",
        );
    }
}
