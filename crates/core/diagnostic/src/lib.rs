//! Errors and warnings about input files, with the places that they point at.
//!
//! Most authors are not programmers, and a deck consists of several files in several formats. So
//! every mistake should be reported in the same way: where it is, what is wrong, and how to fix it.
//!
//! For example, an author writes `protocl = "paxos"` in `scenes.toml`. That file is a [`Source`],
//! and the bytes of `protocl` are a [`Span`] in it. The parser reports a [`Diagnostic`] at this
//! span, and [`suggest`] finds `protocol` among the known keys for its help text.
//! [`report::render`] then quotes the line and underlines the word, as the Rust compiler would.
//!
//! # What always holds
//!
//! - A span shares ownership of its source, so a diagnostic can be shown without reading the file
//!   again, even if that has changed since.
//! - Diagnostics are values, and nothing is printed here. The terminal, the editor and the language
//!   server each present them in their own way.
//!
//! Parsers report to a [`reader::Reader`] and carry on, so that an author sees many errors at once.
//! Start there to write a parser, and see [`help`] for the fixes that an error can offer.

mod encoding;
pub mod escape;
pub mod help;
pub mod reader;
pub mod report;
pub mod suggest;

use crate::help::Help;
use std::borrow::Cow;
use std::fmt;
use std::ops::Range;
use std::sync::Arc;

/// The decoded text of an input file.
#[derive(Debug, PartialEq, Eq)]
pub struct Source {
    /// The path as the author typed it, for messages.
    pub path: String,
    /// The text, without a byte order mark. After [`Source::from_bytes`], line endings are `\n`.
    pub text: String,
    /// For a spreadsheet, its cells in row-major order. `text` then holds the text of each cell,
    /// followed by a line feed. Empty for a text file.
    pub cells: Vec<SheetCell>,
}

/// A piece of a new version of a text file; see [`Source::assemble`].
#[derive(Clone, Debug)]
pub enum Segment<'a> {
    /// A range of the old text, copied byte for byte.
    Original(Range<usize>),
    /// The old text from this offset to its end, copied byte for byte.
    OriginalFrom(usize),
    /// New text.
    New(&'a str),
}

/// A cell of a spreadsheet.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SheetCell {
    /// The offset of its text in [`Source::text`].
    pub start: usize,
    /// Its row, from 0.
    pub row: u32,
    /// Its column, from 0.
    pub column: u32,
    /// The stored number, if it has one: `0.5` for a cell that displays `50%`.
    pub number: Option<String>,
    /// An error to report if the cell is shown.
    pub note: Option<CellWarning>,
    /// Whether its row is hidden.
    pub is_row_hidden: bool,
    /// Whether its column is hidden.
    pub is_column_hidden: bool,
}

/// The reason why a slide cannot show a cell as the spreadsheet does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CellWarning {
    /// The problem, as in a [`Diagnostic`].
    pub message: String,
    /// How to fix it.
    pub help: String,
}

impl SheetCell {
    /// Returns the cell's address in A1 notation, such as `B7`.
    pub fn address(&self) -> String {
        let mut column = self.column + 1;

        // Column letters are base 26 without a zero digit (Z is followed by AA), hence the `- 1`.
        let mut letters = Vec::new();
        while column > 0 {
            letters.insert(0, char::from(b'A' + ((column - 1) % 26) as u8));
            column = (column - 1) / 26;
        }

        format!("{}{}", letters.iter().collect::<String>(), self.row + 1)
    }
}

/// A byte range in a source.
#[derive(Clone, PartialEq, Eq)]
pub struct Span {
    /// The text that the offsets refer to.
    pub source: Arc<Source>,
    /// Byte offsets, at character boundaries.
    pub range: Range<usize>,
}

/// Prints only its text, so that keys made from `Debug` text do not depend on the rest of the file.
impl fmt::Debug for Span {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.source.text.get(self.range.clone()).fmt(formatter)
    }
}

/// Whether a diagnostic stops the build.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Severity {
    /// Stops the build; no files are written.
    Error,
    /// Worth a look; the build continues.
    Warning,
}

/// An error or a warning about an input file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Diagnostic {
    /// Whether it stops the build.
    pub severity: Severity,
    /// The problem: lower case, no full stop, names in backticks.
    pub message: String,
    /// The primary span. A message about a whole file points at its start.
    pub place: Span,
    /// A short text next to the caret.
    pub label: String,
    /// Secondary spans, each with its own label.
    pub also: Vec<(Span, String)>,
    /// How to fix it.
    pub help: Option<Help>,
    /// A scene that reproduces the problem, as TOML for `scenes.toml`.
    pub scene: Option<String>,
    /// The name of a scene that could be shown instead of the one with the problem.
    pub other_scene: Option<String>,
    /// More lines of help, which are too many to show unless the author asks for them.
    pub detail: String,
}

/// A list of diagnostics, in no particular order.
pub type Diagnostics = Vec<Diagnostic>;

/// Parsers stop after this many diagnostics, because each takes far more memory than the input that
/// caused it.
const DIAGNOSTICS_MAX: usize = 10_000;
/// The maximum number of characters that a message quotes from a word.
const QUOTED_MAX: usize = 100;

/// Returns whether there are so many diagnostics that parsing should stop.
pub fn is_diagnostic_limit_reached(diagnostics: &[Diagnostic]) -> bool {
    diagnostics.len() >= DIAGNOSTICS_MAX
}

impl Source {
    /// Creates a source from text that is already decoded.
    pub fn new(path: impl Into<String>, text: impl Into<String>) -> Arc<Source> {
        Arc::new(Source {
            path: path.into(),
            text: text.into(),
            cells: Vec::new(),
        })
    }

    /// Decodes a UTF-8 or UTF-16 file and normalizes its line endings to `\n`.
    ///
    /// Invalid bytes become `U+FFFD` and are reported as a single error, as are control characters.
    pub fn from_bytes(path: &str, bytes: &[u8], diagnostics: &mut Diagnostics) -> Arc<Source> {
        let source = Source::decode(path, bytes, diagnostics);
        source.check_characters(diagnostics);
        source
    }

    /// Like [`Source::from_bytes`], but allows control characters.
    #[doc(hidden)]
    pub fn decode(path: &str, bytes: &[u8], diagnostics: &mut Diagnostics) -> Arc<Source> {
        let (text, is_valid) = encoding::decode(bytes);
        let text = encoding::normalize_line_endings(text);

        let source = Source::new(path, text);

        if !is_valid {
            let excel_hint = match path.rsplit('.').next() {
                Some("tsv") => ", or in Excel as “Unicode Text”",
                Some("csv") => ", in Excel as “CSV UTF-8”",
                _ => "",
            };

            let encoding_error = |span, _| {
                let message = format!("`{path}` is not UTF-8 text");
                let help = format!("save the file as UTF-8{excel_hint}");
                Diagnostic::error(span, message).help(help)
            };

            let is_replacement = |ch| ch == char::REPLACEMENT_CHARACTER;
            source.report_first_invalid_char(is_replacement, encoding_error, diagnostics);
        }
        source
    }

    /// Applies `edits` to a text file and returns its new bytes. The ranges refer to the text that
    /// [`Source::from_bytes`] returns; they must be sorted and must not overlap.
    ///
    /// Everything else keeps its bytes, including the encoding, the byte order mark and line
    /// endings. New text uses the file's first line ending. Returns `None` if the file cannot be
    /// decoded or a range is invalid.
    pub fn apply_edits(bytes: &[u8], edits: &[(Range<usize>, &str)]) -> Option<Vec<u8>> {
        let mut segments = Vec::new();
        let mut offset = 0;
        for (range, replacement) in edits {
            segments.extend([
                Segment::Original(offset..range.start),
                Segment::New(replacement),
            ]);
            offset = range.end;
        }
        segments.push(Segment::OriginalFrom(offset));

        Source::assemble(bytes, &segments)
    }

    /// Builds a new version of a text file from `segments`. Like [`Source::apply_edits`], but it
    /// can also reorder the old text.
    pub fn assemble(bytes: &[u8], segments: &[Segment<'_>]) -> Option<Vec<u8>> {
        encoding::assemble_file(bytes, segments)
    }

    /// Reports control characters.
    pub fn check_characters(self: &Arc<Self>, diagnostics: &mut Diagnostics) {
        self.report_first_invalid_char(
            is_forbidden_control_char,
            control_character_error,
            diagnostics,
        );
    }

    /// Reports the first character that matches `is_invalid`, with a count of the others.
    fn report_first_invalid_char(
        self: &Arc<Self>,
        is_invalid: impl Fn(char) -> bool,
        make_error: impl Fn(Span, char) -> Diagnostic,
        diagnostics: &mut Diagnostics,
    ) {
        let mut invalid = self.text.char_indices().filter(|(_, ch)| is_invalid(*ch));

        if let Some((offset, ch)) = invalid.next() {
            let label = match invalid.count() {
                0 => String::new(),
                more => format!("and {more} more in this file"),
            };

            let span = self.span(offset..offset + ch.len_utf8());
            diagnostics.push(make_error(span, ch).label(label));
        }
    }

    /// Returns the span of a byte range in this source.
    pub fn span(self: &Arc<Self>, range: Range<usize>) -> Span {
        Span {
            source: self.clone(),
            range,
        }
    }
}

impl Span {
    /// Returns the spreadsheet cell in which the span starts, or `None` in a text file.
    pub fn cell(&self) -> Option<&SheetCell> {
        let cells = &self.source.cells;
        // The cells are sorted by offset, so this is the last one that starts at or before the
        // span.
        let after = cells.partition_point(|cell| cell.start <= self.range.start);
        cells.get(after.checked_sub(1)?)
    }

    /// Returns the line and column of the start, both 1-based. Columns count characters.
    pub fn line_and_column(&self) -> (usize, usize) {
        let before = &self.source.text[..self.range.start];
        let line_start = before.rfind('\n').map_or(0, |newline| newline + 1);
        let line = before.bytes().filter(|byte| *byte == b'\n').count() + 1;
        (line, before[line_start..].chars().count() + 1)
    }
}

impl Diagnostic {
    /// Creates a diagnostic that stops the build.
    pub fn error(span: Span, message: impl Into<String>) -> Diagnostic {
        Diagnostic {
            severity: Severity::Error,
            message: message.into(),
            place: span,
            label: String::new(),
            also: Vec::new(),
            help: None,
            scene: None,
            other_scene: None,
            detail: String::new(),
        }
    }

    /// Returns a copy whose help goes on with the [`Diagnostic::detail`].
    pub fn in_detail(&self) -> Diagnostic {
        let mut copy = self.clone();
        if let Some(help) = &mut copy.help {
            help.text.push_str(&self.detail);
        }
        copy
    }

    /// Creates a diagnostic that does not stop the build.
    pub fn warning(span: Span, message: impl Into<String>) -> Diagnostic {
        Diagnostic {
            severity: Severity::Warning,
            ..Diagnostic::error(span, message)
        }
    }

    /// Adds a text next to the caret.
    pub fn label(mut self, label: impl Into<String>) -> Diagnostic {
        self.label = label.into();
        self
    }

    /// Adds a hint on how to fix the problem.
    pub fn help(mut self, help: impl Into<Help>) -> Diagnostic {
        self.help = Some(help.into());
        self
    }

    /// Adds a secondary span with its label.
    pub fn with_related_span(mut self, span: Span, label: impl Into<String>) -> Diagnostic {
        self.also.push((span, label.into()));
        self
    }
}

/// Returns whether `ch` is a control character other than a tab or a line ending.
pub fn is_forbidden_control_char(ch: char) -> bool {
    ch.is_control() && !matches!(ch, '\t' | '\n' | '\r')
}

/// Creates the error for a control character in a text.
pub fn control_character_error(span: Span, ch: char) -> Diagnostic {
    let code = u32::from(ch);
    let message = format!("this text contains a control character, U+{code:04X}");
    Diagnostic::error(span, message).help("remove it, or replace it with a space")
}

/// Returns whether any of these diagnostics stops the build.
pub fn has_errors(diagnostics: &[Diagnostic]) -> bool {
    diagnostics
        .iter()
        .any(|diagnostic| diagnostic.severity == Severity::Error)
}

/// Truncates a very long word, so that a message can quote it.
pub fn truncate_for_message(word: &str) -> Cow<'_, str> {
    match word.char_indices().nth(QUOTED_MAX) {
        Some((end, _)) => Cow::Owned(format!("{}…", &word[..end])),
        None => Cow::Borrowed(word),
    }
}

/// Prefixes `word` with its indefinite article: `a proposer`, `an acceptor`.
pub fn with_article(word: &str) -> String {
    let is_vowel = word.starts_with(['a', 'e', 'i', 'o', 'u']);
    let article = if is_vowel { "an" } else { "a" };
    format!("{article} {word}")
}

/// Formats a number with its noun in the singular or the plural: `1 slide`, `1,000 slides`.
pub fn format_count_with_noun(number: impl TryInto<u64>, noun: &str) -> String {
    let number = number.try_into().unwrap_or(u64::MAX);
    let suffix = if number == 1 { "" } else { "s" };
    format!("{} {noun}{suffix}", format_thousands(number))
}

/// Formats a number with commas as thousands separators.
pub fn format_thousands(number: u64) -> String {
    let digits = number.to_string();
    let mut text = String::new();

    for (index, digit) in digits.chars().enumerate() {
        if index > 0 && (digits.len() - index).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}

#[cfg(test)]
mod tests {
    use super::{SheetCell, format_count_with_noun, format_thousands};

    #[test]
    fn cells_have_the_names_of_a_spreadsheet() {
        for (row, column, expected) in [
            (0, 0, "A1"),
            (6, 1, "B7"),
            (9, 25, "Z10"),
            (0, 26, "AA1"),
            (0, 702, "AAA1"),
        ] {
            assert_eq!(
                SheetCell {
                    start: 0,
                    row,
                    column,
                    ..SheetCell::default()
                }
                .address(),
                expected
            );
        }
    }

    #[test]
    fn a_count_of_one_is_singular() {
        for (number, expected) in [(0, "0 slides"), (1, "1 slide"), (1_000, "1,000 slides")] {
            assert_eq!(format_count_with_noun(number, "slide"), expected);
        }
    }

    #[test]
    fn digits_are_grouped_in_threes() {
        for (number, expected) in [
            (0, "0"),
            (999, "999"),
            (1_000, "1,000"),
            (1_234_567, "1,234,567"),
        ] {
            assert_eq!(format_thousands(number), expected);
        }
    }
}
