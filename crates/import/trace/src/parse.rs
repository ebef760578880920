//! Parses the values in traces. The syntaxes of TLC, Quint and JSON are so similar that one parser
//! handles them all, with a range for every error. It can also skip a value without building it, so
//! that a long trace needs little memory.

use crate::value::Value;
use std::ops::Range;

/// The maximum nesting depth, which keeps the recursive parser from overflowing the stack.
const DEPTH_MAX: usize = 100;

/// How many entries of a long sequence are kept at least. Earlier ones are dropped: new entries are
/// at the end, and a picture has room for only a few.
const ENTRIES_MAX: usize = 1_000;

/// A syntax error.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParseError {
    /// The range of the unexpected token.
    pub range: Range<usize>,
    /// The expected token, or a description of it.
    pub expected: &'static str,
}

impl ParseError {
    /// Returns whether the error is caused by a truncated `text`.
    pub fn is_unexpected_eof(&self, text: &str) -> bool {
        let is_unterminated = || !text[self.range.end..].contains('"');
        self.range.start >= text.trim_end().len()
            || self.expected == EXPECTED_CLOSING_QUOTE && is_unterminated()
    }
}

/// The value of `expected` for an unterminated string.
const EXPECTED_CLOSING_QUOTE: &str = "a string that ends with `\"`";

type ParseResult<T> = Result<T, ParseError>;

/// A recursive-descent parser for values.
pub struct ValueParser<'a> {
    text: &'a str,
    /// The byte offset of the next character.
    pub offset: usize,
    depth: usize,
}

/// Parses a text that consists of a single value.
#[cfg(test)]
pub fn parse_single_value(text: &str) -> ParseResult<Value> {
    parse_value_in_range(text, 0..text.len())
}

/// Parses the value that fills `range` of `text`.
pub fn parse_value_in_range(text: &str, range: Range<usize>) -> ParseResult<Value> {
    let mut parser = ValueParser::new(&text[..range.end], range.start);
    let value = parser.parse_value()?;
    parser.skip_whitespace();
    if parser.remaining_text().is_empty() {
        Ok(value)
    } else {
        parser.fail_expecting("no further input")
    }
}

impl<'a> ValueParser<'a> {
    /// Creates a parser that starts at `offset`.
    pub fn new(text: &'a str, offset: usize) -> ValueParser<'a> {
        ValueParser {
            text,
            offset,
            depth: 0,
        }
    }

    fn remaining_text(&self) -> &'a str {
        &self.text[self.offset..]
    }

    fn skip_whitespace(&mut self) {
        self.offset = self.text.len() - self.remaining_text().trim_start().len();
    }

    /// Skips whitespace, and returns whether `token` is next.
    pub fn is_next_token(&mut self, token: &str) -> bool {
        self.skip_whitespace();
        self.remaining_text().starts_with(token)
    }

    /// Consumes `token` if it is next, and returns whether it was.
    pub fn consume_if_next(&mut self, token: &str) -> bool {
        let is_next = self.is_next_token(token);
        self.offset += if is_next { token.len() } else { 0 };
        is_next
    }

    /// Consumes `token`, or fails if something else is next.
    pub fn expect(&mut self, token: &'static str) -> ParseResult<()> {
        if self.consume_if_next(token) {
            Ok(())
        } else {
            self.fail_expecting(token)
        }
    }

    /// Returns an error that points to the next word or character.
    pub fn fail_expecting<T>(&mut self, expected: &'static str) -> ParseResult<T> {
        self.skip_whitespace();
        let rest = self.remaining_text();
        let word = rest.find(|letter| !is_name_char(letter));
        // A character that is no part of a name still gets a range that is not empty.
        let first = rest.chars().next().map_or(0, char::len_utf8);
        let length = first.max(word.unwrap_or(rest.len()));
        Err(ParseError {
            range: self.offset..self.offset + length,
            expected,
        })
    }

    /// Parses a value.
    pub fn parse_value(&mut self) -> ParseResult<Value> {
        self.skip_whitespace();
        if self.depth == DEPTH_MAX {
            return self.fail_expecting("a less deeply nested value");
        }

        self.depth += 1;
        let value = match self.remaining_text().as_bytes().first() {
            Some(b'"') => Value::Atom(self.parse_string()?),
            Some(b'{') => self.parse_set_or_record()?,
            Some(b'[') => self.parse_record_or_list()?,
            Some(b'(') => self.parse_function_or_tuple()?,
            _ if self.consume_if_next("<<") => self.parse_sequence(">>")?,
            _ => self.parse_atom_or_constructor()?,
        };
        self.depth -= 1;
        Ok(value)
    }

    /// Parses `{…}`: a set of TLC, or a record of Quint or JSON.
    fn parse_set_or_record(&mut self) -> ParseResult<Value> {
        self.expect("{")?;
        if self.is_field_next(":") {
            self.parse_record(":", "}")
        } else {
            self.parse_value_list("}").map(make_sorted_set)
        }
    }

    /// Parses `[…]`: a record of TLC, or a list.
    fn parse_record_or_list(&mut self) -> ParseResult<Value> {
        self.expect("[")?;
        if self.is_field_next("|->") {
            self.parse_record("|->", "]")
        } else {
            self.parse_sequence("]")
        }
    }

    /// Parses `(…)`: a function of TLC, or a tuple of Quint.
    fn parse_function_or_tuple(&mut self) -> ParseResult<Value> {
        self.expect("(")?;
        if self.consume_if_next(")") {
            return Ok(Value::List(Vec::new()));
        }

        let first = self.parse_value()?;
        if !self.consume_if_next(":>") {
            let mut items = vec![first];
            if self.consume_if_next(",") {
                items.extend(self.parse_value_list(")")?);
            } else {
                self.expect(")")?;
            }
            return Ok(Value::List(items));
        }

        let mut pairs = vec![(first, self.parse_value()?)];
        while self.consume_if_next("@@") {
            let key = self.parse_value()?;
            self.expect(":>")?;
            pairs.push((key, self.parse_value()?));
        }
        self.expect(")")?;
        Ok(Value::Map(pairs))
    }

    /// Parses the entries of a sequence up to `closing`, and keeps only the end of a long one.
    fn parse_sequence(&mut self, closing: &'static str) -> ParseResult<Value> {
        let mut items = Vec::new();
        self.parse_comma_separated(closing, |parser| {
            items.push(parser.parse_value()?);
            // Dropping entries in batches keeps the total cost linear.
            if items.len() > 2 * ENTRIES_MAX {
                items.drain(..ENTRIES_MAX);
            }
            Ok(())
        })?;
        Ok(Value::List(items))
    }

    fn parse_value_list(&mut self, closing: &'static str) -> ParseResult<Vec<Value>> {
        let mut items = Vec::new();
        self.parse_comma_separated(closing, |parser| {
            parser.parse_value().map(|item| items.push(item))
        })?;
        Ok(items)
    }

    fn parse_record(
        &mut self,
        separator: &'static str,
        closing: &'static str,
    ) -> ParseResult<Value> {
        let mut fields = Vec::new();
        self.parse_comma_separated(closing, |parser| {
            let name = parser.parse_name()?;
            parser.expect(separator)?;
            fields.push((name, parser.parse_value()?));
            Ok(())
        })?;
        Ok(Value::Record(fields))
    }

    /// Calls `parse_item` for each comma-separated item, and consumes `closing`. Allows a trailing
    /// comma.
    pub fn parse_comma_separated(
        &mut self,
        closing: &'static str,
        mut parse_item: impl FnMut(&mut Self) -> ParseResult<()>,
    ) -> ParseResult<()> {
        while !self.consume_if_next(closing) {
            parse_item(self)?;
            if !self.consume_if_next(",") {
                return self.expect(closing);
            }
        }
        Ok(())
    }

    /// Returns whether a field name and `separator` are next, without consuming them.
    fn is_field_next(&mut self, separator: &str) -> bool {
        let (offset, depth) = (self.offset, self.depth);
        // `a :>` begins a pair of a function, not a field.
        let is_field = self.parse_name().is_ok()
            && self.consume_if_next(separator)
            && !self.remaining_text().starts_with('>');
        (self.offset, self.depth) = (offset, depth);
        is_field
    }

    /// Parses a name, with or without quotes.
    pub fn parse_name(&mut self) -> ParseResult<String> {
        self.skip_whitespace();
        if self.remaining_text().starts_with('"') {
            return self.parse_string();
        }

        let mut length = 0;
        // `::` joins a module and a name, but a single `:` ends the name.
        loop {
            let rest = &self.remaining_text()[length..];
            let word = rest.find(|letter| !is_name_char(letter));
            length += word.unwrap_or(rest.len());

            if !self.remaining_text()[length..].starts_with("::") {
                break;
            }
            length += 2;
        }

        if length == 0 {
            return self.fail_expecting("a name");
        }

        let name = self.remaining_text()[..length].to_string();
        self.offset += length;
        Ok(name)
    }

    /// Parses a quoted string. Escape sequences are decoded as in JSON, which has the most of them;
    /// a string that is not valid JSON is taken as it is.
    fn parse_string(&mut self) -> ParseResult<String> {
        let start = self.offset;
        let Some(end) = find_string_end(self.text, start) else {
            return self.fail_expecting(EXPECTED_CLOSING_QUOTE);
        };

        self.offset = end;
        let inner = &self.text[start + 1..end - 1];
        if inner.contains('\\')
            && let Ok(decoded) = serde_json::from_str(&self.text[start..end])
        {
            return Ok(decoded);
        }
        Ok(inner.to_string())
    }

    /// Parses a number, a name, or one of Quint's constructors, such as `Set(1, 2)`.
    fn parse_atom_or_constructor(&mut self) -> ParseResult<Value> {
        let sign = if self.consume_if_next("-") { "-" } else { "" };
        let Ok(word) = self.parse_name() else {
            return self.fail_expecting("a value");
        };
        // Only a parenthesis directly after the name makes it a constructor.
        if !self.remaining_text().starts_with('(') {
            return Ok(Value::Atom(format!("{sign}{word}")));
        }

        self.offset += 1;

        if word == "Map" {
            let mut pairs = Vec::new();
            self.parse_comma_separated(")", |parser| {
                let key = parser.parse_value()?;
                parser.expect("->")?;
                pairs.push((key, parser.parse_value()?));
                Ok(())
            })?;
            return Ok(Value::Map(pairs));
        }

        let mut items = self.parse_value_list(")")?;
        Ok(match word.as_str() {
            "Set" => make_sorted_set(items),
            "List" | "Tup" => Value::List(items),
            _ if items.is_empty() => Value::Atom(word),
            _ if items.len() > 1 => make_tagged_value(word, Value::List(items)),
            _ => make_tagged_value(word, items.remove(0)),
        })
    }

    /// Skips a value by matching brackets, without validating it, and returns its range.
    pub fn skip_value(&mut self) -> ParseResult<Range<usize>> {
        self.skip_whitespace();
        let start = self.offset;
        let mut depth = 0;
        let bytes = self.text.as_bytes();

        while let Some(byte) = bytes.get(self.offset) {
            match byte {
                b'"' => match find_string_end(self.text, self.offset) {
                    // Stop on the closing quote, because the end of the loop advances by one.
                    Some(end) => self.offset = end - 1,
                    None => return self.fail_expecting(EXPECTED_CLOSING_QUOTE),
                },
                // Only doubled angle brackets enclose a sequence. A single `>` is part of `|->` or
                // `:>`.
                b'<' | b'>' if bytes.get(self.offset + 1) == Some(byte) => {
                    if *byte == b'>' && depth == 0 {
                        break;
                    }
                    depth = if *byte == b'<' { depth + 1 } else { depth - 1 };
                    self.offset += 1;
                }
                b'{' | b'[' | b'(' => depth += 1,
                // This belongs to the enclosing value, so it is left for the caller.
                b'}' | b']' | b')' | b',' if depth == 0 => break,
                b'}' | b']' | b')' => depth -= 1,
                _ => {}
            }
            self.offset += 1;
        }

        let end = start + self.text[start..self.offset].trim_end().len();
        if end == start || depth > 0 {
            self.fail_expecting("a value")
        } else {
            Ok(start..end)
        }
    }
}

/// Returns a tagged value. `Some` is unwrapped, because it tells readers nothing.
pub fn make_tagged_value(tag: String, value: Value) -> Value {
    if tag == "Some" {
        value
    } else {
        Value::Tagged(tag, Box::new(value))
    }
}

/// Returns the set of these elements, in canonical order.
pub fn make_sorted_set(mut items: Vec<Value>) -> Value {
    items.sort();
    Value::Set(items)
}

fn is_name_char(letter: char) -> bool {
    letter.is_alphanumeric() || matches!(letter, '_' | '.' | '!' | '#' | '$' | '\'')
}

/// Returns the offset after the quoted string that begins at `start`, or `None` if it is
/// unterminated.
fn find_string_end(text: &str, start: usize) -> Option<usize> {
    let mut is_escaped = false;
    let length = text.as_bytes()[start + 1..].iter().take_while(|byte| {
        let ends = **byte == b'"' && !is_escaped;
        // In `\\`, the second backslash is itself escaped, and escapes nothing.
        is_escaped = **byte == b'\\' && !is_escaped;
        !ends
    });

    let end = start + 1 + length.count();
    (end < text.len()).then_some(end + 1)
}

#[cfg(test)]
mod tests {
    use super::{ParseError, ValueParser, parse_single_value};

    #[test]
    fn values_of_all_tools_are_parsed() {
        for (text, expected) in [
            ("<<n2, NoNode>>", "⟨n2, NoNode⟩"),
            (
                "{ [ type |-> \"a, }\",\n  to |-> p1 ] }",
                "{[type: a, }, to: p1]}",
            ),
            (
                "( <<1, 2>> :> TRUE @@\n  <<2, 1>> :> -3 )",
                "[⟨1, 2⟩ ↦ TRUE, ⟨2, 1⟩ ↦ -3]",
            ),
            ("{c, a, b}", "{a, b, c}"),
            ("{(a :> 1)}", "{[a ↦ 1]}"),
            (
                "Map(\"v1\" -> Set(0, 1), \"v2\" -> Set())",
                "[v1 ↦ {0, 1}, v2 ↦ {}]",
            ),
            (
                "{ a::b: 1, msg: Vote({ hash: 41 }) }",
                "[a::b: 1, msg: Vote([hash: 41])]",
            ),
            ("(1, Some(\"x\"), None)", "⟨1, x, None⟩"),
            (
                "{\"a\": [1, {}], \"b\\u0021\": null}",
                "[a: ⟨1, {}⟩, b!: null]",
            ),
        ] {
            assert_eq!(
                parse_single_value(text)
                    .map(|value| value.to_math_notation())
                    .as_deref(),
                Ok(expected),
                "{text}"
            );
            let skipped = ValueParser::new(text, 0).skip_value();
            assert_eq!(skipped, Ok(0..text.len()), "{text}");
        }
    }

    #[test]
    fn errors_have_a_range() {
        for (text, at, expected) in [
            ("{1, 2", 5..5, "}"),
            ("[a |-> ]", 7..8, "a value"),
            ("(a :> 1 @@ b)", 12..13, ":>"),
            ("{\"a\": \"b}", 6..7, "a string that ends with `\"`"),
            ("{1} rest", 4..8, "no further input"),
        ] {
            assert_eq!(
                parse_single_value(text),
                Err(ParseError {
                    range: at,
                    expected
                }),
                "{text}"
            );
        }
        let deep = "{".repeat(100_000);
        assert!(parse_single_value(&deep).is_err());
    }
}
