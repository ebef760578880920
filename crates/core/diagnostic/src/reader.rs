//! Pairs a source with the diagnostics found in it, so that a parser can report one in a line.

use crate::help::Help;
use crate::{Diagnostic, Diagnostics, Source, Span, is_diagnostic_limit_reached};
use std::cell::RefCell;
use std::ops::Range;
use std::sync::Arc;

/// A source that is being parsed, and a sink for its diagnostics.
///
/// Reporting only needs `&self`, so nested parsers and closures can share one reader.
pub struct Reader {
    /// The source that is being parsed.
    pub source: Arc<Source>,
    diagnostics: RefCell<Diagnostics>,
}

/// Marks a failure whose diagnostic has already been reported.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ErrorReported;

/// The result of a parser that reports its errors to a [`Reader`].
pub type ReadResult<T> = Result<T, ErrorReported>;

impl ErrorReported {
    /// Returns `None`, so that a function that returns an [`Option`] can report and fail at once.
    pub fn into_none<T>(self) -> Option<T> {
        None
    }
}

/// Calls `parse` with a reader for `source`, and appends what it reports to `diagnostics`.
pub fn with_reader<T>(
    source: &Arc<Source>,
    diagnostics: &mut Diagnostics,
    parse: impl FnOnce(&Reader) -> T,
) -> T {
    let reader = Reader::new(source);
    let result = parse(&reader);
    diagnostics.extend(reader.into_diagnostics());
    result
}

impl Reader {
    /// Creates a reader with no diagnostics.
    pub fn new(source: &Arc<Source>) -> Reader {
        Reader {
            source: source.clone(),
            diagnostics: RefCell::default(),
        }
    }

    /// Reports an error with a help text.
    pub fn error(
        &self,
        span: &Span,
        message: impl Into<String>,
        help: impl Into<Help>,
    ) -> ErrorReported {
        self.report(Diagnostic::error(span.clone(), message).help(help))
    }

    /// Reports a warning with a help text.
    pub fn warning(&self, span: &Span, message: impl Into<String>, help: impl Into<Help>) {
        self.report(Diagnostic::warning(span.clone(), message).help(help));
    }

    /// Reports a diagnostic that the caller has built, for example one with labels.
    pub fn report(&self, diagnostic: Diagnostic) -> ErrorReported {
        self.report_all([diagnostic])
    }

    /// Reports several diagnostics.
    pub fn report_all(&self, diagnostics: impl IntoIterator<Item = Diagnostic>) -> ErrorReported {
        self.diagnostics.borrow_mut().extend(diagnostics);
        ErrorReported
    }

    /// Returns whether there are so many diagnostics that parsing should stop.
    pub fn has_too_many_diagnostics(&self) -> bool {
        is_diagnostic_limit_reached(&self.diagnostics.borrow())
    }

    /// Returns the span of a byte range in the source.
    pub fn span(&self, range: Range<usize>) -> Span {
        self.source.span(range)
    }

    /// Returns all errors and warnings that were reported.
    pub fn into_diagnostics(self) -> Diagnostics {
        self.diagnostics.into_inner()
    }
}
