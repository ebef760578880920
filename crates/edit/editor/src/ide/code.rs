//! Turns the requests of the code editor in a page into responses, for a text that is not saved
//! yet.
//!
//! The editor is `web/editor/code.js`. Offsets on the wire count UTF-16 units from the start of the
//! text, as JavaScript does.

use crate::ide::TextEdit;
use crate::ide::complete::{Completion, completions_at};
use crate::ide::diagnostics::{EditorDiagnostic, group_by_file};
use crate::ide::highlight::highlight_protocol;
use crate::slice::decode_text_file;
use crate::transaction::Transaction;
use diagnostic::{Diagnostics, Severity, Source};
use generator::site::{self, Inputs};
use protocol::highlight::Highlight;
use serde::{Deserialize, Serialize};
use std::mem;
use std::ops::{ControlFlow, Range};
use std::sync::Arc;
use verify::SearchMode;

/// A request from the code editor.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct CodeRequest {
    /// The name of the file in the deck.
    pub file: String,
    /// Its text in the editor.
    pub text: String,
    /// The information that the editor needs.
    pub query: CodeQuery,
}

/// The information that the code editor can request.
#[derive(Clone, Copy, Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum CodeQuery {
    /// The coloured ranges.
    Highlights,
    /// The completions at this offset.
    Completions(usize),
    /// The errors and warnings in the file.
    Diagnostics,
}

/// The response to the query of the same name.
#[derive(Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum CodeResponse {
    /// The coloured ranges, in order.
    Highlights(Vec<CodeHighlight>),
    /// Everything that fits at the offset.
    Completions(Vec<CodeCompletion>),
    /// The errors and warnings in the file.
    Diagnostics(Vec<CodeDiagnostic>),
}

/// A coloured range.
#[derive(Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct CodeHighlight {
    /// Its start.
    pub from: usize,
    /// Its end.
    pub to: usize,
    /// The CSS class that colours it.
    pub class: &'static str,
}

/// Something that can be written at the cursor.
#[derive(Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct CodeCompletion {
    /// Its entry in the list.
    pub label: String,
    /// Its kind, such as `register`; may be empty.
    pub detail: &'static str,
    /// The change that writes it.
    pub change: CodeChange,
}

/// An error or a warning.
#[derive(Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct CodeDiagnostic {
    /// The start of the text to underline.
    pub from: usize,
    /// Its end.
    pub to: usize,
    /// Whether it stops the build.
    pub severity: CodeSeverity,
    /// The message with its help.
    pub message: String,
    /// Alternative changes, each of which fixes it.
    pub fixes: Vec<CodeChange>,
}

/// Whether a diagnostic stops the build.
#[derive(Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum CodeSeverity {
    /// It does.
    Error,
    /// It does not.
    Warning,
}

/// A change of the text, in the form that CodeMirror applies.
#[derive(Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct CodeChange {
    /// The start of the text to replace.
    pub from: usize,
    /// Its end.
    pub to: usize,
    /// The replacement.
    pub insert: String,
}

/// Answers a request as if the deck had the text from the editor. `deck` is unchanged afterwards:
/// these requests come with every keystroke, so the text is swapped in rather than the deck copied.
pub fn answer_code_editor_request(deck: &mut Inputs, request: &CodeRequest) -> CodeResponse {
    let searches = mem::replace(&mut deck.searches, SearchMode::CachedOnly);
    let mut transaction = Transaction::new(deck);
    transaction.overwrite_file(&request.file, Some(request.text.clone().into_bytes()));
    let response = answer_query(transaction.inputs(), &request.file, request.query);
    drop(transaction);
    deck.searches = searches;
    response
}

fn answer_query(deck: &Inputs, file: &str, query: CodeQuery) -> CodeResponse {
    let source = decode_text_file(deck, file).expect("the file has just been inserted");
    let offsets = Utf16Offsets::new(&source.text);

    match query {
        CodeQuery::Highlights => {
            CodeResponse::Highlights(compute_code_highlights(&source, &offsets))
        }
        CodeQuery::Completions(offset) => {
            let completions =
                completions_at(deck, file, offsets.to_byte_offset(offset)).into_iter();
            let completions =
                completions.map(|completion| to_code_completion(completion, &offsets));
            CodeResponse::Completions(completions.collect())
        }
        CodeQuery::Diagnostics => {
            let mut diagnostics = Diagnostics::new();
            site::load_content(deck, &mut |_| ControlFlow::Continue(()), &mut diagnostics);
            diagnostics.retain(|diagnostic| diagnostic.place.source.path == source.path);

            let mut files =
                group_by_file(&diagnostics, |found| to_code_diagnostic(found, &offsets));
            CodeResponse::Diagnostics(files.remove(&source.path).unwrap_or_default())
        }
    }
}

fn compute_code_highlights(source: &Arc<Source>, offsets: &Utf16Offsets) -> Vec<CodeHighlight> {
    let highlights = highlight_protocol(source)
        .into_iter()
        .map(|(range, colour)| {
            let (from, to) = offsets.to_utf16_range(&range);
            let class = match colour {
                Highlight::Keyword => "keyword",
                Highlight::Text => "string",
                Highlight::Label => "label",
                Highlight::Role => "type",
                Highlight::Comment => "comment",
            };
            CodeHighlight { from, to, class }
        });
    highlights.collect()
}

fn to_code_completion(completion: Completion, offsets: &Utf16Offsets) -> CodeCompletion {
    CodeCompletion {
        label: completion.label,
        detail: completion.kind,
        change: to_code_change(completion.edit, offsets),
    }
}

fn to_code_diagnostic(diagnostic: EditorDiagnostic, offsets: &Utf16Offsets) -> CodeDiagnostic {
    let (from, to) = offsets.to_utf16_range(&diagnostic.span.range);
    let fixes = diagnostic.fixes.into_iter();
    CodeDiagnostic {
        from,
        to,
        severity: match diagnostic.severity {
            Severity::Error => CodeSeverity::Error,
            Severity::Warning => CodeSeverity::Warning,
        },
        message: diagnostic.message,
        fixes: fixes.map(|fix| to_code_change(fix, offsets)).collect(),
    }
}

fn to_code_change(edit: TextEdit, offsets: &Utf16Offsets) -> CodeChange {
    let (span, insert) = edit;
    let (from, to) = offsets.to_utf16_range(&span.range);
    CodeChange { from, to, insert }
}

/// Converts between offsets in bytes and in UTF-16 units.
struct Utf16Offsets {
    /// For each byte of a text and for its end, the number of UTF-16 units before that character.
    by_byte: Vec<usize>,
}

impl Utf16Offsets {
    fn new(text: &str) -> Utf16Offsets {
        let mut offsets = Vec::with_capacity(text.len() + 1);
        let mut units = 0;
        for letter in text.chars() {
            offsets.resize(offsets.len() + letter.len_utf8(), units);
            units += letter.len_utf16();
        }
        offsets.push(units);
        Utf16Offsets { by_byte: offsets }
    }

    /// Converts a range of bytes. An offset beyond the text is its end.
    fn to_utf16_range(&self, bytes: &Range<usize>) -> (usize, usize) {
        let convert = |byte: usize| self.by_byte[byte.min(self.by_byte.len() - 1)];
        (convert(bytes.start), convert(bytes.end))
    }

    /// Converts an offset to the first character boundary at or after it, or to the end of the
    /// text.
    fn to_byte_offset(&self, utf16_offset: usize) -> usize {
        let byte = self.by_byte.partition_point(|units| *units < utf16_offset);
        byte.min(self.by_byte.len() - 1)
    }
}
