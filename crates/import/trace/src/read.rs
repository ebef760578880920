//! Detects the format of a trace, and locates its states.

use crate::cleanup::strip_log_and_paste_artifacts;
use crate::parse::ParseError;
use crate::raw::{RawTrace, parse_error_diagnostic};
use crate::{json, quint, records, tlc};
use diagnostic::{Diagnostic, Diagnostics, Source};
use std::borrow::Cow;
use std::sync::Arc;

/// Decodes a trace file, and removes what logs and mail have added to it. A text that needs neither
/// is not copied, because traces can be large.
pub fn decode_trace_file(path: &str, bytes: Vec<u8>) -> Arc<Source> {
    let text = match String::from_utf8(bytes) {
        Ok(text) => text,
        // PowerShell writes UTF-16. Other invalid bytes do no harm here, so their errors are
        // dropped.
        Err(error) => {
            let source = Source::from_bytes(path, error.as_bytes(), &mut Diagnostics::new());
            source.text.clone()
        }
    };

    let cleaned = match strip_log_and_paste_artifacts(&text) {
        Cow::Owned(cleaned) => Some(cleaned),
        Cow::Borrowed(_) => None,
    };
    Source::new(path, cleaned.unwrap_or(text))
}

/// Locates the states in the output of TLC or Quint, in a JSON trace, or in a sequence of TLA+
/// records.
pub fn parse_trace(source: &Arc<Source>) -> Result<RawTrace, Box<Diagnostic>> {
    let mut trace = parse_trace_in_any_format(source)
        .map_err(|unexpected| parse_error_diagnostic(source, unexpected))?;
    trace.fill_omitted_variables();
    if trace.states.is_empty() {
        return Err(no_trace_error(source));
    }

    trace.drop_truncated_last_state();
    trace.report_missing_states();
    Ok(trace)
}

/// Parses a trace in whichever format it has. The result has no states if there is none.
fn parse_trace_in_any_format(source: &Arc<Source>) -> Result<RawTrace, ParseError> {
    let text = &source.text;
    if quint::has_state_header(text.lines()) {
        return quint::parse_quint_output(source);
    }

    // TLC's output goes before the other formats, because its values may look like them.
    let trace = tlc::parse_tlc_output(source);
    if !trace.states.is_empty() {
        return Ok(trace);
    }

    if let Some(offset) = records::find_record_sequence(text) {
        records::parse_record_sequence(source, offset)
    } else if let Some(offset) = json::find_json_start(text) {
        json::parse_json_trace(source, offset)
    } else {
        Ok(trace)
    }
}

/// Returns the error for a file without any state.
fn no_trace_error(source: &Arc<Source>) -> Box<Diagnostic> {
    let text = &source.text;
    let success_range = ["No error has been found", "[ok] No violation found"]
        .iter()
        .find_map(|phrase| {
            text.find(phrase)
                .map(|success_range| success_range..success_range + phrase.len())
        });

    let help = match success_range {
        Some(_) => "the model checker found no error, so there is no counterexample to show",
        None => {
            "save the output of TLC or `quint run`, or a JSON trace: use `-dumpTrace json` with \
             TLC, `--out-itf` with Quint, or Apalache's `.itf.json` file"
        }
    };

    let span = source.span(success_range.unwrap_or(0..0));
    Box::new(Diagnostic::error(span, format!("`{}` contains no trace", source.path)).help(help))
}
