//! Turns TOML text into its sections, its strings, and the syntax around a word, for editors.
//!
//! The text is often invalid while somebody types, so nothing here fails or reports errors. It uses
//! the lexer and the parser beneath the `toml` crate, because a parsed document no longer says
//! where a table ends.

use std::ops::Range;
use toml_parser::lexer::{Token, TokenKind};
use toml_parser::parser::{Event, EventKind, RecursionGuard, parse_document};
use toml_parser::{Raw, Source};

/// The maximum nesting of arrays and inline tables, as in the `toml` crate. The parser is
/// recursive.
const DEPTH_MAX: u32 = 80;

/// Consecutive lines that define one subtable, such as `[scene.intro]` and `[[scene.intro.story]]`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Section {
    /// The key of the subtable, without quotes or escapes.
    pub name: String,
    /// The first occurrence of that key, with its quotes.
    pub name_range: Range<usize>,
    /// The whole lines, up to the next section.
    pub range: Range<usize>,
}

/// The role of a word in the syntax, as far as its own line shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WordContext {
    /// It is inside a string.
    InString,
    /// It is a key, and `=` follows.
    Key,
    /// It follows `=` or `[`.
    Value,
    /// It follows a comma, so it is an element of an array or a key of an inline table.
    AfterComma,
    /// Anywhere else, only a new key can begin.
    NewKey,
}

/// A table header or a key-value pair.
struct Statement {
    /// The offset of its first token.
    start: usize,
    /// Its keys from the root on, each with its range.
    path: Vec<(String, Range<usize>)>,
}

/// Returns the sections of the subtables of the top-level table `parent`, in order.
///
/// A subtable that is continued after another one has several sections.
pub fn find_subtable_sections(text: &str, parent: &str) -> Vec<Section> {
    let source = Source::new(text);
    let tokens = source.lex().into_vec();
    let chunks = split_at_subtable_headers(source, &tokens, parent).into_iter();

    let mut sections: Vec<Section> = Vec::new();
    let mut is_open = false;
    for Statement { start, path } in chunks.flat_map(|chunk| parse_statements(source, chunk)) {
        // Other tables are most likely misspelt headers, and stay with the section above them.
        if path.first().is_none_or(|(key, _)| key != parent) {
            continue;
        }
        let subtable = path.into_iter().nth(1);
        let line_start = text[..start].rfind('\n').map_or(0, |newline| newline + 1);

        if let Some(last) = sections.last_mut().filter(|_| is_open) {
            if subtable
                .as_ref()
                .is_some_and(|(name, _)| *name == last.name)
            {
                continue;
            }
            last.range.end = line_start;
        }

        // The header of the parent itself belongs to none of its subtables.
        is_open = subtable.is_some();
        sections.extend(subtable.map(|(name, name_range)| Section {
            name,
            name_range,
            range: line_start..text.len(),
        }));
    }
    sections
}

/// Returns the contents of all quoted strings, outside comments.
pub fn decode_all_toml_strings(text: &str) -> Vec<String> {
    let source = Source::new(text);
    let strings = source.lex().filter(is_string);
    strings
        .map(|token| decode_string(source.get(token)))
        .collect()
}

/// Returns the role of the word at this range, which may be empty.
pub fn word_context(text: &str, word: &Range<usize>) -> WordContext {
    // With a placeholder for the word, exactly one token covers it, even if it is empty or at the
    // end of a string without a closing quote.
    let text = format!("{}x{}", &text[..word.start], &text[word.end..]);
    let tokens = Source::new(&text).lex();
    let mut tokens = tokens.filter(|token| token.kind() != TokenKind::Whitespace);

    let mut previous = None;
    for token in tokens.by_ref() {
        if token.span().end() <= word.start {
            previous = Some(token.kind());
        } else if is_string(&token) {
            return WordContext::InString;
        } else {
            break;
        }
    }

    match (previous, tokens.next().map(|token| token.kind())) {
        (_, Some(TokenKind::Equals)) => WordContext::Key,
        (Some(TokenKind::Equals | TokenKind::LeftSquareBracket), _) => WordContext::Value,
        (Some(TokenKind::Comma), _) => WordContext::AfterComma,
        _ => WordContext::NewKey,
    }
}

/// Splits tokens before each line that begins like `[parent.` or `[[parent.`.
///
/// The parser would let an unclosed array or inline table run to the end of the file. No value can
/// begin like that, so this confines the damage to one section and changes nothing in a valid text.
fn split_at_subtable_headers<'t>(
    source: Source<'_>,
    tokens: &'t [Token],
    parent: &str,
) -> Vec<&'t [Token]> {
    let mut chunks = Vec::new();
    let (mut chunk_start, mut line_start) = (0, 0);
    for line in tokens.split_inclusive(|token| token.kind() == TokenKind::Newline) {
        if is_subtable_header(source, line, parent) {
            chunks.push(&tokens[chunk_start..line_start]);
            chunk_start = line_start;
        }
        line_start += line.len();
    }
    chunks.push(&tokens[chunk_start..]);
    chunks
}

fn is_subtable_header(source: Source<'_>, line: &[Token], parent: &str) -> bool {
    let is_bracket = |token: &&Token| token.kind() == TokenKind::LeftSquareBracket;
    let mut tokens = line
        .iter()
        .filter(|token| token.kind() != TokenKind::Whitespace);
    if !tokens.next().is_some_and(|token| is_bracket(&token)) {
        return false;
    }

    let mut tokens = tokens.skip_while(is_bracket);
    let (Some(key), Some(dot)) = (tokens.next(), tokens.next()) else {
        return false;
    };
    dot.kind() == TokenKind::Dot && decode_string(source.get(key)) == parent
}

/// Parses the headers and the key-value pairs outside inline tables.
fn parse_statements(source: Source<'_>, tokens: &[Token]) -> Vec<Statement> {
    let mut events: Vec<Event> = Vec::new();
    let mut receiver = RecursionGuard::new(&mut events, DEPTH_MAX);
    parse_document(tokens, &mut receiver, &mut ());

    let mut depth = 0_usize;
    let lines = events.split(|event| {
        match event.kind() {
            EventKind::ArrayOpen | EventKind::InlineTableOpen => depth += 1,
            EventKind::ArrayClose | EventKind::InlineTableClose => depth = depth.saturating_sub(1),
            _ => {}
        }
        // A line break inside a value does not end its statement.
        event.kind() == EventKind::Newline && depth == 0
    });

    let mut table = Vec::new();
    let mut statements = Vec::new();
    for line in lines {
        let mut events = line.iter();
        let Some(first) = events.find(|event| event.kind() != EventKind::Whitespace) else {
            continue;
        };
        let keys = line
            .iter()
            .take_while(|event| event.kind() != EventKind::KeyValSep)
            .filter(|event| event.kind() == EventKind::SimpleKey)
            .map(|key| {
                let range = key.span().start()..key.span().end();
                (decode_string(source.get(key)), range)
            });

        let path = match first.kind() {
            EventKind::StdTableOpen | EventKind::ArrayTableOpen => {
                table = keys.collect();
                table.clone()
            }
            EventKind::SimpleKey => table.iter().cloned().chain(keys).collect(),
            _ => continue,
        };
        let start = first.span().start();
        statements.push(Statement { start, path });
    }
    statements
}

fn is_string(token: &Token) -> bool {
    token.kind().encoding().is_some()
}

/// Decodes a key or a string, as far as it is valid.
fn decode_string(raw: Option<Raw<'_>>) -> String {
    let mut decoded = String::new();
    if let Some(raw) = raw {
        // This decodes all four kinds of strings, too. It only objects to those of several lines.
        raw.decode_key(&mut decoded, &mut ());
    }
    decoded
}

#[cfg(test)]
mod tests {
    use super::{WordContext, decode_all_toml_strings, find_subtable_sections, word_context};

    /// Joins the lines of sections, and checks that they are found again with these names.
    fn assert_sections(before: &str, expected: &[(&str, &str)]) {
        let lines = expected.iter().map(|(_, lines)| *lines);
        let text: String = [before].into_iter().chain(lines).collect();
        let sections = find_subtable_sections(&text, "scene");
        let found: Vec<(&str, &str)> = sections
            .iter()
            .map(|section| (section.name.as_str(), &text[section.range.clone()]))
            .collect();
        assert_eq!(found, expected);
    }

    #[test]
    fn headers_are_found_however_they_are_spelt() {
        assert_sections(
            "# [scene.comment]\n",
            &[
                ("a b", "[\"scene\".\"a b\"]\nseed = 1\n\n"),
                (
                    "x",
                    "  [ scene.x ]\n[[scene.x.story]]\n[[scene . 'x'.story]]\n",
                ),
                ("a.b", "[scene.\"a\\u002Eb\"]\n"),
                ("x", "[[scene.x.story]]\nsay = \"Again.\""),
            ],
        );
    }

    #[test]
    fn a_header_in_a_string_is_text() {
        let lines = "[scene.a]\nsay = \"\"\"\n[scene.b]\n\"\"\"\nc = '''\n[scene.c]'''\n";
        assert_sections("", &[("a", lines), ("d", "[scene.d]\n")]);
    }

    #[test]
    fn a_subtable_needs_no_header() {
        assert_sections("", &[("a", "scene.a.x = 1\nscene.a.y = 2\n")]);
        assert_sections(
            "[scene]\n",
            &[("a", "a = {\n  x = [\n1],\n}\n"), ("b", "b.x = 1\n")],
        );
    }

    #[test]
    fn an_error_stays_in_its_section() {
        for broken in ["x = [\"a", "x = [{ y = ", "x = \"a", "x", "[sc", "]]}", "="] {
            let lines = format!("[scene.a]\n{broken}\n");
            assert_sections("", &[("a", &lines), ("b", "[scene.b\nx = 1\n")]);
        }
        let deep = format!("[scene.a]\nx = {}\n", "[".repeat(100_000));
        assert_sections("", &[("a", &deep), ("b", "[scene.b]")]);
    }

    #[test]
    fn strings_are_decoded() {
        let text = "a = 'x' # \"comment\"\nb = [\"y\\n\", \"\"\"\nz\"\"\"]";
        assert_eq!(decode_all_toml_strings(text), ["x", "y\n", "z"]);
    }

    /// `|` is the cursor.
    #[test]
    fn the_syntax_around_a_word_is_known() {
        for (text, expected) in [
            ("a = \"b \\\" |\"", WordContext::InString),
            ("a = '|", WordContext::InString),
            ("a = \"\"\"\n| = 1\"\"\"", WordContext::InString),
            ("a = '\"'\n| = 1", WordContext::Key),
            ("a = |", WordContext::Value),
            ("a = [|]", WordContext::Value),
            ("a = ['\"', |", WordContext::AfterComma),
            ("a = { |", WordContext::NewKey),
            ("a = 1\n|\n", WordContext::NewKey),
        ] {
            let offset = text.find('|').expect("there is a cursor");
            let found = word_context(&text.replace('|', ""), &(offset..offset));
            assert_eq!(found, expected, "{text}");
        }
    }
}
