//! Holds a text while it is read, and collects its mistakes, so that reporting one takes a line.

use crate::help::Help;
use crate::{Diagnostic, Diagnostics, Place, Source, is_enough};
use std::cell::RefCell;
use std::ops::Range;
use std::sync::Arc;

/// A text that is being read. Everything that reads it can report mistakes through it.
pub struct Reader {
    /// The text.
    pub source: Arc<Source>,
    diagnostics: RefCell<Diagnostics>,
}

/// Something that cannot be read, which has been reported already.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Unreadable;

/// What has been read.
pub type Read<T> = Result<T, Unreadable>;

impl Unreadable {
    /// The result of reading it, where that is an [`Option`].
    pub fn none<T>(self) -> Option<T> {
        None
    }
}

/// Passes a text to `read`, and adds what that reports to `diagnostics`.
pub fn read<T>(
    source: &Arc<Source>,
    diagnostics: &mut Diagnostics,
    read: impl FnOnce(&Reader) -> T,
) -> T {
    let reader = Reader::new(source);
    let result = read(&reader);
    diagnostics.extend(reader.into_diagnostics());
    result
}

impl Reader {
    /// A reader without any mistakes yet.
    pub fn new(source: &Arc<Source>) -> Reader {
        Reader {
            source: source.clone(),
            diagnostics: RefCell::default(),
        }
    }

    /// Reports a mistake, and how to correct it.
    pub fn mistake(
        &self,
        place: &Place,
        message: impl Into<String>,
        help: impl Into<Help>,
    ) -> Unreadable {
        self.report(Diagnostic::mistake(place.clone(), message).help(help))
    }

    /// Reports something that is worth a look, and what to do about it.
    pub fn warning(&self, place: &Place, message: impl Into<String>, help: impl Into<Help>) {
        self.report(Diagnostic::warning(place.clone(), message).help(help));
    }

    /// Reports a mistake or a warning that says more.
    pub fn report(&self, diagnostic: Diagnostic) -> Unreadable {
        self.report_all([diagnostic])
    }

    /// Reports everything that is wrong with a part of the text.
    pub fn report_all(&self, diagnostics: impl IntoIterator<Item = Diagnostic>) -> Unreadable {
        self.diagnostics.borrow_mut().extend(diagnostics);
        Unreadable
    }

    /// Whether there are so many mistakes that the rest need not be read.
    pub fn has_enough(&self) -> bool {
        is_enough(&self.diagnostics.borrow())
    }

    /// A range of the text as a place.
    pub fn place(&self, range: Range<usize>) -> Place {
        self.source.place(range)
    }

    /// All mistakes and warnings.
    pub fn into_diagnostics(self) -> Diagnostics {
        self.diagnostics.into_inner()
    }
}
