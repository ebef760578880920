//! Turns places in a text into positions of the Language Server Protocol, and back: a line and a
//! column, both counted from 0, and columns in units of UTF-16.

use crate::diagnostic::{Place, Source};
use serde::Deserialize;
use serde_json::{Value, json};
use std::ops::Range;

/// A position in a text.
#[derive(Clone, Copy, Debug, Deserialize)]
pub struct Position {
    line: usize,
    character: usize,
}

/// A part of a text.
#[derive(Clone, Copy, Debug, Deserialize)]
pub struct Span {
    start: Position,
    end: Position,
}

impl Position {
    /// The offset in bytes. A position behind the end of its line, or of the text, is that end.
    pub fn offset(self, text: &str) -> usize {
        let start: usize = text
            .split_inclusive('\n')
            .take(self.line)
            .map(str::len)
            .sum();
        let line = text[start..].split('\n').next().unwrap_or_default();

        let mut offset = start;
        let mut units = 0;
        for letter in line.chars() {
            units += letter.len_utf16();
            if units > self.character {
                break;
            }
            offset += letter.len_utf8();
        }
        offset
    }
}

impl Span {
    /// The range in bytes.
    pub fn range(self, text: &str) -> Range<usize> {
        let start = self.start.offset(text);
        start..self.end.offset(text).max(start)
    }
}

/// A place as the protocol writes it. A spreadsheet has no lines, so it is its beginning.
pub fn span(place: &Place) -> Value {
    json!({
        "start": position(&place.source, place.range.start),
        "end": position(&place.source, place.range.end),
    })
}

fn position(source: &Source, at: usize) -> Value {
    let at = if source.cells.is_empty() { at } else { 0 };
    let before = &source.text[..at];
    let start = before.rfind('\n').map_or(0, |newline| newline + 1);
    let line = before.bytes().filter(|byte| *byte == b'\n').count();
    json!({ "line": line, "character": before[start..].encode_utf16().count() })
}

/// The word around an offset: letters, digits and `_`, and also `-` if `dashes` is set.
pub fn word(text: &str, at: usize, dashes: bool) -> Range<usize> {
    let is_other =
        |letter: char| !(letter.is_alphanumeric() || letter == '_' || dashes && letter == '-');

    let start = text[..at]
        .rfind(is_other)
        .map_or(0, |before| text.ceil_char_boundary(before + 1));
    let end = text[at..].find(is_other);
    start..end.map_or(text.len(), |length| at + length)
}

#[cfg(test)]
mod tests {
    use super::{Position, span, word};
    use crate::diagnostic::Source;

    #[test]
    fn positions_count_like_editors() {
        let source = Source::read("a", "é🙂x\r\n\tab".as_bytes(), &mut Vec::new());
        for (line, character, expected) in [
            (0, 0, 0),
            (0, 1, 2),
            (0, 3, 6),
            (0, 4, 7),
            (0, 99, 7),
            (1, 1, 9),
            (1, 3, 11),
            (9, 9, 11),
        ] {
            let at = Position { line, character }.offset(&source.text);
            assert_eq!(at, expected, "{line}:{character}");
            let back = &span(&source.place(at..at))["start"];
            if character < 9 {
                assert_eq!(
                    (&back["line"], &back["character"]),
                    (&line.into(), &character.into())
                );
            }
        }
        assert_eq!(word("say one-vote é", 6, true), 4..12);
        assert_eq!(word("say one-vote é", 6, false), 4..7);
        assert_eq!(word("é(a", 3, false), 3..4);
    }
}
