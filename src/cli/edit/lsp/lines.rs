//! Turns byte offsets into positions of the Language Server Protocol, and back: a line and a
//! column, both counted from 0, and columns in UTF-16 units.

use crate::cli::edit::lsp::types as lsp;
use line_index::{LineIndex, TextSize, WideEncoding, WideLineCol};
use std::ops::Range;

/// Returns the byte offset of a position. Beyond the end of its line or of the text, it is that
/// end.
///
/// Only line feeds end lines here, so other line ends must have been replaced.
pub fn byte_offset(text: &str, index: &LineIndex, position: lsp::Position) -> usize {
    let Some(line) = index.line(position.line) else {
        return text.len();
    };
    let start = usize::from(line.start());
    let length = text[line].trim_end_matches('\n').len();

    let wide = WideLineCol {
        line: position.line,
        col: position.character,
    };
    let column = index.to_utf8(WideEncoding::Utf16, wide);
    let column = column.map_or(length, |column| length.min(column.col as usize));

    // A position between the halves of a surrogate pair is inside a character.
    text.floor_char_boundary(start + column)
}

/// Returns the bytes of a range. One that ends before it starts is empty.
pub fn byte_range(text: &str, range: lsp::Range) -> Range<usize> {
    let index = LineIndex::new(text);
    let start = byte_offset(text, &index, range.start);
    start..byte_offset(text, &index, range.end).max(start)
}

/// Returns the positions of a range of bytes, which must be at character boundaries.
pub fn lsp_range(index: &LineIndex, bytes: &Range<usize>) -> lsp::Range {
    lsp::Range {
        start: lsp_position(index, bytes.start),
        end: lsp_position(index, bytes.end),
    }
}

fn lsp_position(index: &LineIndex, offset: usize) -> lsp::Position {
    let offset = TextSize::try_from(offset).expect("an indexed text has less than 4 GiB");
    let wide = index.to_wide(WideEncoding::Utf16, index.line_col(offset));
    let wide = wide.expect("the offset is at a character boundary");
    lsp::Position {
        line: wide.line,
        character: wide.col,
    }
}

#[cfg(test)]
mod tests {
    use super::{byte_offset, lsp_position};
    use crate::cli::edit::lsp::types::Position;
    use diagnostic::Source;
    use line_index::LineIndex;

    #[test]
    fn positions_count_like_editors() {
        let source = Source::from_bytes("a", "é🙂x\r\n\tab\rc".as_bytes(), &mut Vec::new());
        let index = LineIndex::new(&source.text);
        for (line, character, offset, is_exact) in [
            (0, 0, 0, true),
            (0, 1, 2, true),
            (0, 2, 2, false),
            (0, 3, 6, true),
            (0, 4, 7, true),
            (0, 99, 7, false),
            (0, u32::MAX, 7, false),
            (1, 1, 9, true),
            (1, 3, 11, true),
            (2, 1, 13, true),
            (9, 9, 13, false),
        ] {
            let position = Position { line, character };
            let found = byte_offset(&source.text, &index, position);
            assert_eq!(found, offset, "{position:?}");
            assert_eq!(lsp_position(&index, offset) == position, is_exact);
        }
    }
}
