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

    let changed = match printed(&text) {
        Cow::Owned(changed) => Some(changed),
        Cow::Borrowed(_) => None,
    };
    Source::new(path, changed.unwrap_or(text))
}

/// Locates the states in the output of TLC or Quint, in a JSON trace, or in a sequence of TLA+
/// records.
pub fn read(source: &Arc<Source>) -> Result<Written, Box<Diagnostic>> {
    let mut written = find(source).map_err(|unexpected| mistake(source, unexpected))?;
    written.inherit();
    if written.states.is_empty() {
        return Err(no_trace(source));
    }

    written.drop_incomplete();
    written.miss_states();
    Ok(written)
}

/// Parses a trace in whichever format it has. The result has no states if there is none.
fn find(source: &Arc<Source>) -> Result<Written, Unexpected> {
    let text = &source.text;
    if quint::is_header(text.lines()) {
        return quint::read(source);
    }

    // TLC's output goes before the other formats, because its values may look like them.
    let written = tlc::read(source);
    if !written.states.is_empty() {
        return Ok(written);
    }

    if let Some(at) = records::start(text) {
        records::read(source, at)
    } else if let Some(at) = json::start(text) {
        json::read(source, at)
    } else {
        Ok(written)
    }
}

/// Returns the error for a file without any state.
fn no_trace(source: &Arc<Source>) -> Box<Diagnostic> {
    let text = &source.text;
    let at = ["No error has been found", "[ok] No violation found"]
        .iter()
        .find_map(|words| text.find(words).map(|at| at..at + words.len()));

    let help = match at {
        Some(_) => "the tool has found no mistake, so there is nothing to tell",
        None => {
            "save what TLC or `quint run` prints, or a trace in JSON: from TLC with `-dumpTrace \
             json`, from Quint with `--out-itf`, and from Apalache the file that ends with \
             `.itf.json`"
        }
    };

    let place = source.place(at.unwrap_or(0..0));
    Box::new(Diagnostic::mistake(place, format!("`{}` contains no trace", source.path)).help(help))
}
