//! Pairs a source with the diagnostics found in it, so that a parser can report one in a line.

use crate::help::Help;
use crate::{Diagnostic, Diagnostics, Place, Source, is_enough};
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
pub struct Unreadable;

/// The result of a parser that reports its errors to a [`Reader`].
pub type Read<T> = Result<T, Unreadable>;

impl Unreadable {
    /// Returns `None`, so that a function that returns an [`Option`] can report and fail at once.
    pub fn none<T>(self) -> Option<T> {
        None
    }
}

/// Calls `parse` with a reader for `source`, and appends what it reports to `diagnostics`.
pub fn read<T>(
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
    pub fn mistake(
        &self,
        span: &Place,
        message: impl Into<String>,
        help: impl Into<Help>,
    ) -> Unreadable {
        self.report(Diagnostic::mistake(span.clone(), message).help(help))
    }

    /// Reports a warning with a help text.
    pub fn warning(&self, span: &Place, message: impl Into<String>, help: impl Into<Help>) {
        self.report(Diagnostic::warning(span.clone(), message).help(help));
    }

    /// Reports a diagnostic that the caller has built, for example one with labels.
    pub fn report(&self, diagnostic: Diagnostic) -> Unreadable {
        self.report_all([diagnostic])
    }

    /// Reports several diagnostics.
    pub fn report_all(&self, diagnostics: impl IntoIterator<Item = Diagnostic>) -> Unreadable {
        self.diagnostics.borrow_mut().extend(diagnostics);
        Unreadable
    }

    /// Returns whether there are so many diagnostics that parsing should stop.
    pub fn has_enough(&self) -> bool {
        is_enough(&self.diagnostics.borrow())
    }

    /// Returns the span of a byte range in the source.
    pub fn place(&self, range: Range<usize>) -> Place {
        self.source.place(range)
    }

    /// Returns all errors and warnings that were reported.
    pub fn into_diagnostics(self) -> Diagnostics {
        self.diagnostics.into_inner()
    }
}
