//! Detects the format of a trace, and locates its states.

use crate::diagnostic::{Diagnostic, Diagnostics, Source};
use crate::trace::parse::Unexpected;
use crate::trace::passed_on::printed;
use crate::trace::written::{Written, mistake};
use crate::trace::{json, quint, records, tlc};
use std::borrow::Cow;
use std::sync::Arc;

/// Decodes a trace file, and removes what logs and mail have added to it. A text that needs neither
/// is not copied, because traces can be large.
pub fn source(path: &str, bytes: Vec<u8>) -> Arc<Source> {
    let text = match String::from_utf8(bytes) {
        Ok(text) => text,
        // PowerShell writes UTF-16. Other invalid bytes do no harm here, so their errors are
        // dropped.
        Err(error) => {
            let source = Source::read(path, error.as_bytes(), &mut Diagnostics::new());
            source.text.clone()
        }
    };

    let cleaned = match printed(&text) {
        Cow::Owned(cleaned) => Some(cleaned),
        Cow::Borrowed(_) => None,
    };
    Source::new(path, cleaned.unwrap_or(text))
}

/// Locates the states in the output of TLC or Quint, in a JSON trace, or in a sequence of TLA+
/// records.
pub fn read(source: &Arc<Source>) -> Result<Written, Box<Diagnostic>> {
    let mut trace = find(source).map_err(|unexpected| mistake(source, unexpected))?;
    trace.inherit();
    if trace.states.is_empty() {
        return Err(no_trace(source));
    }

    trace.drop_incomplete();
    trace.miss_states();
    Ok(trace)
}

/// Parses a trace in whichever format it has. The result has no states if there is none.
fn find(source: &Arc<Source>) -> Result<Written, Unexpected> {
    let text = &source.text;
    if quint::is_header(text.lines()) {
        return quint::read(source);
    }

    // TLC's output goes before the other formats, because its values may look like them.
    let trace = tlc::read(source);
    if !trace.states.is_empty() {
        return Ok(trace);
    }

    if let Some(offset) = records::start(text) {
        records::read(source, offset)
    } else if let Some(offset) = json::start(text) {
        json::read(source, offset)
    } else {
        Ok(trace)
    }
}

/// Returns the error for a file without any state.
fn no_trace(source: &Arc<Source>) -> Box<Diagnostic> {
    let text = &source.text;
    let at = ["No error has been found", "[ok] No violation found"]
        .iter()
        .find_map(|phrase| text.find(phrase).map(|at| at..at + phrase.len()));

    let help = match at {
        Some(_) => "the tool has found no mistake, so there is nothing to tell",
        None => {
            "save what TLC or `quint run` prints, or a trace in JSON: from TLC with `-dumpTrace \
             json`, from Quint with `--out-itf`, and from Apalache the file that ends with \
             `.itf.json`"
        }
    };

    let span = source.place(at.unwrap_or(0..0));
    Box::new(Diagnostic::mistake(span, format!("`{}` contains no trace", source.path)).help(help))
}
