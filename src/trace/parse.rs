//! Parses the values in traces. The syntaxes of TLC, Quint and JSON are so similar that one parser
//! handles them all, with a range for every error. It can also skip a value without building it, so
//! that a long trace needs little memory.

use crate::trace::value::Value;
use std::ops::Range;

/// The maximum nesting depth, which keeps the recursive parser from overflowing the stack.
const DEPTH_MAX: usize = 100;

/// How many entries of a long sequence are kept at least. Earlier ones are dropped: new entries are
/// at the end, and a picture has room for only a few.
const ENTRIES_MAX: usize = 1_000;

/// A syntax error.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unexpected {
    /// The range of the unexpected token.
    pub at: Range<usize>,
    /// The expected token, or a description of it.
    pub expected: &'static str,
}

impl Unexpected {
    /// Returns whether the error is caused by a truncated `text`.
    pub fn is_end(&self, text: &str) -> bool {
        let is_unterminated = || !text[self.at.end..].contains('"');
        self.at.start >= text.trim_end().len() || self.expected == TEXT_END && is_unterminated()
    }
}

/// The value of `expected` for an unterminated string.
const TEXT_END: &str = "a text that ends with `\"`";

type Read<T> = Result<T, Unexpected>;

/// A recursive-descent parser for values.
pub struct Parser<'a> {
    text: &'a str,
    /// The byte offset of the next character.
    pub at: usize,
    depth: usize,
}

/// Parses a text that consists of a single value.
#[cfg(test)]
pub fn value(text: &str) -> Read<Value> {
    value_at(text, 0..text.len())
}

/// Parses the value that fills `range` of `text`.
pub fn value_at(text: &str, range: Range<usize>) -> Read<Value> {
    let mut parser = Parser::new(&text[..range.end], range.start);
    let value = parser.value()?;
    parser.space();
    if parser.rest().is_empty() {
        Ok(value)
    } else {
        parser.unexpected("nothing more")
    }
}

impl<'a> Parser<'a> {
    /// Creates a parser that starts at `offset`.
    pub fn new(text: &'a str, offset: usize) -> Parser<'a> {
        Parser {
            text,
            at: offset,
            depth: 0,
        }
    }

    fn rest(&self) -> &'a str {
        &self.text[self.at..]
    }

    fn space(&mut self) {
        self.at = self.text.len() - self.rest().trim_start().len();
    }

    /// Skips whitespace, and returns whether `token` is next.
    pub fn sees(&mut self, token: &str) -> bool {
        self.space();
        self.rest().starts_with(token)
    }

    /// Consumes `token` if it is next, and returns whether it was.
    pub fn takes(&mut self, token: &str) -> bool {
        let is_next = self.sees(token);
        self.at += if is_next { token.len() } else { 0 };
        is_next
    }

    /// Consumes `token`, or fails if something else is next.
    pub fn expect(&mut self, token: &'static str) -> Read<()> {
        if self.takes(token) {
            Ok(())
        } else {
            self.unexpected(token)
        }
    }

    /// Returns an error that points to the next word or character.
    pub fn unexpected<T>(&mut self, expected: &'static str) -> Read<T> {
        self.space();
        let rest = self.rest();
        let word = rest.find(|letter| !is_of_word(letter));
        let first = rest.chars().next().map_or(0, char::len_utf8);
        let length = first.max(word.unwrap_or(rest.len()));
        Err(Unexpected {
            at: self.at..self.at + length,
            expected,
        })
    }

    /// Parses a value.
    pub fn value(&mut self) -> Read<Value> {
        self.space();
        if self.depth == DEPTH_MAX {
            return self.unexpected("a value that is less deeply nested");
        }

        self.depth += 1;
        let value = match self.rest().as_bytes().first() {
            Some(b'"') => Value::Atom(self.string()?),
            Some(b'{') => self.braces()?,
            Some(b'[') => self.brackets()?,
            Some(b'(') => self.parentheses()?,
            _ if self.takes("<<") => self.sequence(">>")?,
            _ => self.word()?,
        };
        self.depth -= 1;
        Ok(value)
    }

    /// Parses `{…}`: a set of TLC, or a record of Quint or JSON.
    fn braces(&mut self) -> Read<Value> {
        self.expect("{")?;
        if self.sees_field(":") {
            self.record(":", "}")
        } else {
            self.list("}").map(set)
        }
    }

    /// Parses `[…]`: a record of TLC, or a list.
    fn brackets(&mut self) -> Read<Value> {
        self.expect("[")?;
        if self.sees_field("|->") {
            self.record("|->", "]")
        } else {
            self.sequence("]")
        }
    }

    /// Parses `(…)`: a function of TLC, or a tuple of Quint.
    fn parentheses(&mut self) -> Read<Value> {
        self.expect("(")?;
        if self.takes(")") {
            return Ok(Value::List(Vec::new()));
        }

        let first = self.value()?;
        if !self.takes(":>") {
            let mut items = vec![first];
            if self.takes(",") {
                items.extend(self.list(")")?);
            } else {
                self.expect(")")?;
            }
            return Ok(Value::List(items));
        }

        let mut pairs = vec![(first, self.value()?)];
        while self.takes("@@") {
            let key = self.value()?;
            self.expect(":>")?;
            pairs.push((key, self.value()?));
        }
        self.expect(")")?;
        Ok(Value::Map(pairs))
    }

    /// Parses the entries of a sequence up to `closing`, and keeps only the end of a long one.
    fn sequence(&mut self, closing: &'static str) -> Read<Value> {
        let mut items = Vec::new();
        self.each(closing, |parser| {
            items.push(parser.value()?);
            // Dropping entries in batches keeps the total cost linear.
            if items.len() > 2 * ENTRIES_MAX {
                items.drain(..ENTRIES_MAX);
            }
            Ok(())
        })?;
        Ok(Value::List(items))
    }

    fn list(&mut self, closing: &'static str) -> Read<Vec<Value>> {
        let mut items = Vec::new();
        self.each(closing, |parser| {
            parser.value().map(|item| items.push(item))
        })?;
        Ok(items)
    }

    fn record(&mut self, separator: &'static str, closing: &'static str) -> Read<Value> {
        let mut fields = Vec::new();
        self.each(closing, |parser| {
            let name = parser.name()?;
            parser.expect(separator)?;
            fields.push((name, parser.value()?));
            Ok(())
        })?;
        Ok(Value::Record(fields))
    }

    /// Calls `parse_item` for each comma-separated item, and consumes `closing`. Allows a trailing
    /// comma.
    pub fn each(
        &mut self,
        closing: &'static str,
        mut parse_item: impl FnMut(&mut Self) -> Read<()>,
    ) -> Read<()> {
        while !self.takes(closing) {
            parse_item(self)?;
            if !self.takes(",") {
                return self.expect(closing);
            }
        }
        Ok(())
    }

    /// Returns whether a field name and `separator` are next, without consuming them.
    fn sees_field(&mut self, separator: &str) -> bool {
        let (offset, depth) = (self.at, self.depth);
        // `a :>` begins a pair of a function, not a field.
        let is_field =
            self.name().is_ok() && self.takes(separator) && !self.rest().starts_with('>');
        (self.at, self.depth) = (offset, depth);
        is_field
    }

    /// Parses a name, with or without quotes.
    pub fn name(&mut self) -> Read<String> {
        self.space();
        if self.rest().starts_with('"') {
            return self.string();
        }

        let mut length = 0;
        // `::` joins a module and a name, but a single `:` ends the name.
        loop {
            let rest = &self.rest()[length..];
            let word = rest.find(|letter| !is_of_word(letter));
            length += word.unwrap_or(rest.len());

            if !self.rest()[length..].starts_with("::") {
                break;
            }
            length += 2;
        }

        if length == 0 {
            return self.unexpected("a name");
        }

        let name = self.rest()[..length].to_string();
        self.at += length;
        Ok(name)
    }

    /// Parses a quoted string. Escape sequences are decoded as in JSON, which has the most of them;
    /// a string that is not valid JSON is taken as it is.
    fn string(&mut self) -> Read<String> {
        let start = self.at;
        let Some(end) = string_end(self.text, start) else {
            return self.unexpected(TEXT_END);
        };

        self.at = end;
        let inner = &self.text[start + 1..end - 1];
        if inner.contains('\\')
            && let Ok(decoded) = serde_json::from_str(&self.text[start..end])
        {
            return Ok(decoded);
        }
        Ok(inner.to_string())
    }

    /// Parses a number, a name, or one of Quint's constructors, such as `Set(1, 2)`.
    fn word(&mut self) -> Read<Value> {
        let sign = if self.takes("-") { "-" } else { "" };
        let Ok(word) = self.name() else {
            return self.unexpected("a value");
        };
        if !self.rest().starts_with('(') {
            return Ok(Value::Atom(format!("{sign}{word}")));
        }

        self.at += 1;

        if word == "Map" {
            let mut pairs = Vec::new();
            self.each(")", |parser| {
                let key = parser.value()?;
                parser.expect("->")?;
                pairs.push((key, parser.value()?));
                Ok(())
            })?;
            return Ok(Value::Map(pairs));
        }

        let mut items = self.list(")")?;
        Ok(match word.as_str() {
            "Set" => set(items),
            "List" | "Tup" => Value::List(items),
            _ if items.is_empty() => Value::Atom(word),
            _ if items.len() > 1 => tagged(word, Value::List(items)),
            _ => tagged(word, items.remove(0)),
        })
    }

    /// Skips a value by matching brackets, without validating it, and returns its range.
    pub fn skip(&mut self) -> Read<Range<usize>> {
        self.space();
        let start = self.at;
        let mut depth = 0;
        let bytes = self.text.as_bytes();

        while let Some(byte) = bytes.get(self.at) {
            match byte {
                b'"' => match string_end(self.text, self.at) {
                    Some(end) => self.at = end - 1,
                    None => return self.unexpected(TEXT_END),
                },
                b'<' | b'>' if bytes.get(self.at + 1) == Some(byte) => {
                    if *byte == b'>' && depth == 0 {
                        break;
                    }
                    depth = if *byte == b'<' { depth + 1 } else { depth - 1 };
                    self.at += 1;
                }
                b'{' | b'[' | b'(' => depth += 1,
                b'}' | b']' | b')' | b',' if depth == 0 => break,
                b'}' | b']' | b')' => depth -= 1,
                _ => {}
            }
            self.at += 1;
        }

        let end = start + self.text[start..self.at].trim_end().len();
        if end == start || depth > 0 {
            self.unexpected("a value")
        } else {
            Ok(start..end)
        }
    }
}

/// Returns a tagged value. `Some` is unwrapped, because it tells readers nothing.
pub fn tagged(tag: String, value: Value) -> Value {
    if tag == "Some" {
        value
    } else {
        Value::Tagged(tag, Box::new(value))
    }
}

/// Returns the set of these elements, in canonical order.
pub fn set(mut items: Vec<Value>) -> Value {
    items.sort();
    Value::Set(items)
}

fn is_of_word(letter: char) -> bool {
    letter.is_alphanumeric() || matches!(letter, '_' | '.' | '!' | '#' | '$' | '\'')
}

/// Returns the offset after the quoted string that begins at `start`, or `None` if it is
/// unterminated.
fn string_end(text: &str, start: usize) -> Option<usize> {
    let mut is_escaped = false;
    let length = text.as_bytes()[start + 1..].iter().take_while(|byte| {
        let ends = **byte == b'"' && !is_escaped;
        is_escaped = **byte == b'\\' && !is_escaped;
        !ends
    });

    let end = start + 1 + length.count();
    (end < text.len()).then_some(end + 1)
}

#[cfg(test)]
mod tests {
    use super::{Parser, Unexpected, value};

    #[test]
    fn values_of_all_tools_are_read() {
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
                value(text).map(|value| value.in_full()).as_deref(),
                Ok(expected),
                "{text}"
            );
            let skipped = Parser::new(text, 0).skip();
            assert_eq!(skipped, Ok(0..text.len()), "{text}");
        }
    }

    #[test]
    fn a_mistake_has_a_place() {
        for (text, at, expected) in [
            ("{1, 2", 5..5, "}"),
            ("[a |-> ]", 7..8, "a value"),
            ("(a :> 1 @@ b)", 12..13, ":>"),
            ("{\"a\": \"b}", 6..7, "a text that ends with `\"`"),
            ("{1} rest", 4..8, "nothing more"),
        ] {
            assert_eq!(value(text), Err(Unexpected { at, expected }), "{text}");
        }
        let deep = "{".repeat(100_000);
        assert!(value(&deep).is_err());
    }
}
