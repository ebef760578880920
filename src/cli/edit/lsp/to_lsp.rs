//! Turns the results of [`editor::ide`] into the JSON of the Language Server Protocol.

use crate::cli::edit::lsp::lines::lsp_range;
use crate::cli::edit::lsp::open_files::OpenFiles;
use crate::cli::edit::lsp::types as lsp;
use diagnostic::{Diagnostic, Severity, Source, Span};
use editor::ide::TextEdit;
use editor::ide::complete::Completion;
use editor::ide::diagnostics::{EditorDiagnostic, group_by_file};
use line_index::LineIndex;
use lsp_server::Notification;
use protocol::highlight::Highlight;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

/// The type of semantic token for each colour. A token names its type by the index in this list.
pub const TOKEN_TYPES: [(Highlight, &str); 5] = [
    (Highlight::Keyword, "keyword"),
    (Highlight::Text, "string"),
    (Highlight::Label, "decorator"),
    (Highlight::Role, "type"),
    (Highlight::Comment, "comment"),
];

/// Converts results that contain spans, and indexes the lines of each source only once.
pub struct LspConverter<'a> {
    files: &'a OpenFiles,
    indexes: Vec<(Arc<Source>, LineIndex)>,
}

impl LspConverter<'_> {
    /// Returns a converter that spells the URIs of open files as the editor does.
    pub fn new(files: &OpenFiles) -> LspConverter<'_> {
        LspConverter {
            files,
            indexes: Vec::new(),
        }
    }

    /// Converts a span. A spreadsheet has no lines, so all its spans are at its start.
    pub fn span_to_range(&mut self, span: &Span) -> lsp::Range {
        if !span.source.cells.is_empty() {
            return lsp::Range::default();
        }

        let mut sources = self.indexes.iter().map(|(source, _)| source);
        let cached = sources.position(|source| Arc::ptr_eq(source, &span.source));
        let slot = cached.unwrap_or_else(|| {
            let index = LineIndex::new(&span.source.text);
            self.indexes.push((span.source.clone(), index));
            self.indexes.len() - 1
        });
        lsp_range(&self.indexes[slot].1, &span.range)
    }

    /// Converts spans together with the URIs of their files.
    pub fn spans_to_locations(&mut self, spans: &[Span]) -> Value {
        spans
            .iter()
            .map(|span| self.span_to_location(span))
            .collect()
    }

    /// Converts a completion.
    pub fn convert_completion(&mut self, completion: &Completion) -> Value {
        // The protocol's `CompletionItemKind` only chooses an icon.
        let kind = match completion.kind {
            "keyword" => 14,
            "function" | "action" => 3,
            "register" | "field" => 5,
            "role" | "record" => 7, // class
            "message" => 23,        // event
            "limit" | "word" => 21, // constant
            "name" => 6,            // variable
            _ => 12,                // value
        };
        json!({
            "label": completion.label,
            "kind": kind,
            "detail": completion.kind,
            "textEdit": self.convert_text_edit(&completion.edit),
        })
    }

    /// Converts edits in any number of files.
    pub fn convert_workspace_edit(&mut self, edits: &[TextEdit]) -> Value {
        let mut changes: BTreeMap<String, Vec<Value>> = BTreeMap::new();
        for edit in edits {
            let uri = self.files.uri_for_path(&edit.0.source.path);
            changes
                .entry(uri)
                .or_default()
                .push(self.convert_text_edit(edit));
        }
        json!({ "changes": changes })
    }

    fn span_to_location(&mut self, span: &Span) -> Value {
        let uri = self.files.uri_for_path(&span.source.path);
        json!({ "uri": uri, "range": self.span_to_range(span) })
    }

    fn convert_text_edit(&mut self, (span, text): &TextEdit) -> Value {
        json!({ "range": self.span_to_range(span), "newText": text })
    }

    fn convert_diagnostic(&mut self, diagnostic: &EditorDiagnostic) -> Value {
        let severity = match diagnostic.severity {
            Severity::Error => 1,
            Severity::Warning => 2,
        };
        let related = diagnostic.related.iter().map(|(span, message)| {
            let location = self.span_to_location(span);
            json!({ "location": location, "message": message })
        });
        let related: Value = related.collect();
        let fixes = diagnostic.fixes.iter();
        let fixes: Value = fixes.map(|fix| self.convert_text_edit(fix)).collect();

        json!({
            "range": self.span_to_range(&diagnostic.span),
            "severity": severity,
            "source": "synod",
            "message": diagnostic.message,
            "relatedInformation": related,
            // Editors send this back when they request code actions, so the server does not have to
            // remember or rebuild anything.
            "data": { "fixes": fixes },
        })
    }
}

/// Converts diagnostics, and groups them by the URI of their file.
pub fn diagnostics_by_uri(
    diagnostics: &[Diagnostic],
    files: &OpenFiles,
) -> BTreeMap<String, Vec<Value>> {
    let mut converter = LspConverter::new(files);
    let by_path = group_by_file(diagnostics, |diagnostic| {
        converter.convert_diagnostic(&diagnostic)
    });

    let mut by_uri: BTreeMap<String, Vec<Value>> = BTreeMap::new();
    for (path, in_file) in by_path {
        by_uri
            .entry(files.uri_for_path(&path))
            .or_default()
            .extend(in_file);
    }
    by_uri
}

/// Returns the notification that replaces all diagnostics of a file.
pub fn diagnostics_notification(uri: &str, diagnostics: &[Value]) -> Notification {
    let params = json!({ "uri": uri, "diagnostics": diagnostics });
    Notification::new("textDocument/publishDiagnostics".into(), params)
}

/// Returns the quick fixes for a diagnostic that the editor has sent back.
pub fn quick_fixes_for_diagnostic(diagnostic: &Value, uri: &str) -> Vec<Value> {
    // Editors also send the diagnostics of other servers, which have other data or none.
    let Some(fixes) = diagnostic["data"]["fixes"].as_array() else {
        return Vec::new();
    };
    let actions = fixes.iter().filter_map(|fix| {
        let title = match fix["newText"].as_str()?.trim() {
            "" => "Remove it".to_string(),
            text => format!("Replace with `{text}`"),
        };
        Some(json!({
            "title": title,
            "kind": "quickfix",
            "diagnostics": [diagnostic],
            "isPreferred": fixes.len() == 1,
            "edit": { "changes": { uri: [fix] } },
        }))
    });
    actions.collect()
}

/// Converts the coloured ranges of a text, which are in order and each within one line.
pub fn encode_semantic_tokens(text: &str, highlights: &[(Range<usize>, Highlight)]) -> Vec<u32> {
    let index = LineIndex::new(text);
    let mut previous = lsp::Position::default();
    let mut tokens = Vec::new();

    for (range, colour) in highlights {
        let lsp::Range { start, end } = lsp_range(&index, range);
        let token_type = TOKEN_TYPES.iter().position(|(known, _)| known == colour);

        // A token counts from the start of the previous one, or else from the start of its line.
        if start.line != previous.line {
            previous.character = 0;
        }
        tokens.extend([
            start.line - previous.line,
            start.character - previous.character,
            end.character - start.character,
            token_type.expect("every colour is listed") as u32,
            0, // no modifiers
        ]);
        previous = start;
    }
    tokens
}
