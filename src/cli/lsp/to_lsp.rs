//! Turns the results of [`crate::workspace::ide`] into the types of the Language Server Protocol.

use crate::cli::lsp::lines::lsp_range;
use crate::cli::lsp::open_files::OpenFiles;
use crate::diagnostic::{Diagnostic, Severity, Source, Span};
use crate::protocol::highlight::Highlight;
use crate::workspace::ide::TextEdit;
use crate::workspace::ide::complete::Completion;
use crate::workspace::ide::diagnostics::{EditorDiagnostic, group_by_file};
use crate::workspace::ide::hover::Hover;
use gen_lsp_types::{self as lsp, Notification as _};
use line_index::LineIndex;
use lsp_server::Notification;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

/// The type of semantic token for each colour. A token names its type by the index in this list.
pub const TOKEN_TYPES: [(Highlight, lsp::SemanticTokenTypes); 5] = [
    (Highlight::Keyword, lsp::SemanticTokenTypes::Keyword),
    (Highlight::Text, lsp::SemanticTokenTypes::String),
    (Highlight::Label, lsp::SemanticTokenTypes::Decorator),
    (Highlight::Role, lsp::SemanticTokenTypes::Type),
    (Highlight::Comment, lsp::SemanticTokenTypes::Comment),
];

/// The `data` of a diagnostic. Editors send it back when they request code actions, so the server
/// does not have to remember or rebuild anything.
#[derive(Default, Deserialize, Serialize)]
struct DiagnosticData {
    fixes: Vec<lsp::TextEdit>,
}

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
    pub fn spans_to_locations(&mut self, spans: &[Span]) -> Vec<lsp::Location> {
        spans
            .iter()
            .map(|span| self.span_to_location(span))
            .collect()
    }

    /// Converts a completion.
    pub fn convert_completion(&mut self, completion: Completion) -> lsp::CompletionItem {
        use lsp::CompletionItemKind as Kind;
        // The kind only chooses an icon.
        let kind = match completion.kind {
            "keyword" => Kind::Keyword,
            "function" | "action" => Kind::Function,
            "register" | "field" => Kind::Field,
            "role" | "record" => Kind::Class,
            "message" => Kind::Event,
            "limit" | "word" => Kind::Constant,
            "name" => Kind::Variable,
            _ => Kind::Value,
        };
        lsp::CompletionItem {
            label: completion.label,
            kind: Some(kind),
            detail: Some(completion.kind.to_string()),
            text_edit: Some(self.convert_text_edit(completion.edit).into()),
            ..Default::default()
        }
    }

    /// Converts the description of a word.
    pub fn convert_hover(&mut self, hover: Hover) -> lsp::Hover {
        let contents = lsp::MarkupContent {
            kind: lsp::MarkupKind::Markdown,
            value: hover.markdown,
        };
        lsp::Hover {
            contents: contents.into(),
            range: Some(self.span_to_range(&hover.span)),
        }
    }

    /// Converts edits in any number of files.
    pub fn convert_workspace_edit(&mut self, edits: Vec<TextEdit>) -> lsp::WorkspaceEdit {
        let mut workspace_edit = lsp::WorkspaceEdit::default();
        let changes = workspace_edit.changes.insert(Default::default());
        for edit in edits {
            let uri = self.files.uri_for_path(&edit.0.source.path).into();
            changes
                .entry(uri)
                .or_default()
                .push(self.convert_text_edit(edit));
        }
        workspace_edit
    }

    fn span_to_location(&mut self, span: &Span) -> lsp::Location {
        lsp::Location {
            uri: self.files.uri_for_path(&span.source.path).into(),
            range: self.span_to_range(span),
        }
    }

    fn convert_text_edit(&mut self, (span, new_text): TextEdit) -> lsp::TextEdit {
        lsp::TextEdit {
            range: self.span_to_range(&span),
            new_text,
        }
    }

    fn convert_diagnostic(&mut self, diagnostic: EditorDiagnostic) -> lsp::Diagnostic {
        let severity = match diagnostic.severity {
            Severity::Error => lsp::DiagnosticSeverity::Error,
            Severity::Warning => lsp::DiagnosticSeverity::Warning,
        };

        let related = diagnostic.related.into_iter().map(|(span, message)| {
            let location = self.span_to_location(&span);
            lsp::DiagnosticRelatedInformation { location, message }
        });
        let related = related.collect();

        let fixes = diagnostic.fixes.into_iter();
        let fixes = fixes.map(|fix| self.convert_text_edit(fix)).collect();

        lsp::Diagnostic {
            range: self.span_to_range(&diagnostic.span),
            severity: Some(severity),
            source: Some("synod".to_string()),
            message: diagnostic.message.into(),
            related_information: Some(related),
            data: serde_json::to_value(DiagnosticData { fixes }).ok(),
            ..Default::default()
        }
    }
}

/// Converts diagnostics, and groups them by the URI of their file.
pub fn diagnostics_by_uri(
    diagnostics: &[Diagnostic],
    files: &OpenFiles,
) -> BTreeMap<String, Vec<lsp::Diagnostic>> {
    let mut converter = LspConverter::new(files);
    let by_path = group_by_file(diagnostics, |diagnostic| {
        converter.convert_diagnostic(diagnostic)
    });

    let mut by_uri: BTreeMap<String, Vec<lsp::Diagnostic>> = BTreeMap::new();
    for (path, in_file) in by_path {
        by_uri
            .entry(files.uri_for_path(&path))
            .or_default()
            .extend(in_file);
    }
    by_uri
}

/// Returns the notification that replaces all diagnostics of a file.
pub fn diagnostics_notification(uri: String, diagnostics: Vec<lsp::Diagnostic>) -> Notification {
    let params = lsp::PublishDiagnosticsParams {
        uri: uri.into(),
        version: None,
        diagnostics,
    };
    Notification::new(lsp::PublishDiagnosticsNotification::METHOD.into(), params)
}

/// Returns the quick fixes for a diagnostic that the editor has sent back.
pub fn quick_fixes_for_diagnostic(
    diagnostic: &lsp::Diagnostic,
    uri: &lsp::Uri,
) -> Vec<lsp::CodeAction> {
    // Editors also send the diagnostics of other servers, which have other data or none.
    let data = diagnostic.data.as_ref();
    let data = data.and_then(|data| DiagnosticData::deserialize(data).ok());
    let fixes = data.unwrap_or_default().fixes;
    let is_only_fix = fixes.len() == 1;

    let actions = fixes.into_iter().map(|fix| lsp::CodeAction {
        title: match fix.new_text.trim() {
            "" => "Remove it".to_string(),
            text => format!("Replace with `{text}`"),
        },
        kind: Some(lsp::CodeActionKind::QuickFix),
        diagnostics: Some(vec![diagnostic.clone()]),
        is_preferred: Some(is_only_fix),
        edit: Some(lsp::WorkspaceEdit {
            changes: Some([(uri.clone(), vec![fix])].into()),
            ..Default::default()
        }),
        ..Default::default()
    });
    actions.collect()
}

/// Converts the coloured ranges of a text, which are in order and each within one line.
pub fn encode_semantic_tokens(
    text: &str,
    highlights: &[(Range<usize>, Highlight)],
) -> Vec<lsp::SemanticToken> {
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
        tokens.push(lsp::SemanticToken {
            delta_line: start.line - previous.line,
            delta_start: start.character - previous.character,
            length: end.character - start.character,
            token_type: token_type.expect("every colour is listed") as u32,
            token_modifiers_bitset: 0,
        });
        previous = start;
    }
    tokens
}
