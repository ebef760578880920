//! A text that is being parsed, and the reports about it, which point to its place in the file.

use crate::caption::context::CaptionContext;
use crate::markdown::PreparedMarkdown;
use diagnostic::help::Help;
use diagnostic::{Diagnostic, Diagnostics, Severity, Span};
use std::ops::Range;
use table::tsv::Cell;

/// The purpose of a text, which decides what it may contain.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum TextKind {
    /// The main text of a slide.
    SlideText,
    Caption,
    /// A title, or another single line.
    Line,
    /// Notes for the speaker.
    Notes,
}

/// A text with its surroundings. All ranges refer to `text`.
pub(crate) struct Input<'a> {
    /// The text of `markdown`.
    pub text: &'a str,
    pub markdown: &'a PreparedMarkdown,
    pub cell: &'a Cell<'a>,
    /// The cell before its HTML was converted to Markdown.
    pub typed: &'a Cell<'a>,
    pub kind: TextKind,
    pub context: &'a CaptionContext<'a>,
    pub diagnostics: &'a mut Diagnostics,
}

impl Input<'_> {
    /// Returns whether the text is lenient: invalid markup is shown literally, with a warning
    /// instead of an error. That applies to titles and notes, which authors often type as plain
    /// text.
    pub fn tolerates_invalid_markup(&self) -> bool {
        matches!(self.kind, TextKind::Line | TextKind::Notes)
    }

    /// Whether the cell had HTML that has been converted.
    pub fn is_converted(&self) -> bool {
        self.typed.text.trim() != self.cell.text.trim()
    }

    pub fn report_warning(
        &mut self,
        range: Range<usize>,
        message: impl Into<String>,
        help: impl Into<Help>,
    ) {
        self.report(Severity::Warning, range, message, help);
    }

    /// Reports an error, or only a warning if the text is lenient.
    pub fn report_error(
        &mut self,
        range: Range<usize>,
        message: impl Into<String>,
        help: impl Into<Help>,
    ) {
        if self.tolerates_invalid_markup() {
            self.report(Severity::Warning, range, message, help);
        } else {
            self.report(Severity::Error, range, message, help);
        }
    }

    /// Reports with this severity, even if the text is lenient.
    pub fn report(
        &mut self,
        severity: Severity,
        range: Range<usize>,
        message: impl Into<String>,
        help: impl Into<Help>,
    ) {
        let error = Diagnostic::error(self.source_span(range), message).help(help);
        self.diagnostics.push(Diagnostic { severity, ..error });
    }

    /// Converts a range of the prepared Markdown to a span in the source file.
    fn source_span(&self, range: Range<usize>) -> Span {
        let range =
            self.markdown.to_cell_offset(range.start)..self.markdown.to_cell_offset(range.end);
        if !self.is_converted() {
            return self.cell.subspan(range);
        }
        find_as_typed(self.typed.text, self.cell.text, range).map_or_else(
            || self.typed.span.clone(),
            |found| self.typed.subspan(found),
        )
    }
}

/// Finds a part of a converted text in what was typed: all of it, or else its link target, or else
/// its longest word. The conversion keeps the order, so repetitions are told apart by counting.
fn find_as_typed(typed: &str, converted: &str, range: Range<usize>) -> Option<Range<usize>> {
    let part = converted.get(range.clone())?;
    let target = part
        .rsplit_once("](<")
        .and_then(|(_, rest)| rest.strip_suffix(">)"));
    let word = part
        .split(|sign: char| !sign.is_alphanumeric())
        .max_by_key(|word| word.len());
    let pieces = [Some(part), Some(part.trim()), target, word]
        .into_iter()
        .flatten();

    pieces.filter(|piece| !piece.is_empty()).find_map(|piece| {
        let n_earlier = converted[..range.start + part.find(piece)?]
            .matches(piece)
            .count();
        let (start, _) = typed.match_indices(piece).nth(n_earlier)?;
        Some(start..start + piece.len())
    })
}
