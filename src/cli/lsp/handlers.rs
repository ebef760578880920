//! Turns a request of the Language Server Protocol into its response.

use crate::cli::arguments::Options;
use crate::cli::lsp::lines::byte_offset;
use crate::cli::lsp::open_files::{DeckFile, OpenFiles};
use crate::cli::lsp::to_lsp::{LspConverter, encode_semantic_tokens, quick_fixes_for_diagnostic};
use crate::workspace::Workspace;
use crate::workspace::ide::highlight::highlight_protocol;
use crate::workspace::ide::is_protocol;
use crate::workspace::slice::decode_text_file;
use gen_lsp_types::{self as lsp, LspRequestMethod as Method};
use line_index::LineIndex;
use lsp_server::{ErrorCode, Request, Response};
use serde::de::DeserializeOwned;
use serde_json::Value;
use std::panic::{AssertUnwindSafe, catch_unwind};

/// The reason why a request has no result.
type RequestError = (ErrorCode, String);

/// The state of the server when a request arrived. It is cheap to make, and another thread can own
/// it.
pub struct ServerSnapshot {
    /// The options of the command.
    pub options: Options,
    /// The files in the editor.
    pub files: OpenFiles,
}

/// A position in a file of a deck, which has the texts from the editor.
struct Cursor {
    workspace: Workspace,
    file: String,
    offset: usize,
}

impl ServerSnapshot {
    /// Answers a request. One about a file that belongs to no deck has the result `null`.
    pub fn respond(&self, Request { id, method, params }: Request) -> Response {
        // Whatever goes wrong with one request, the next one may succeed.
        let result = catch_unwind(AssertUnwindSafe(|| {
            self.dispatch_lsp_request(&method, params)
        }));
        let result = result.unwrap_or_else(|_| {
            let message = "this question has no answer".to_string();
            Err((ErrorCode::InternalError, message))
        });

        match result {
            Ok(value) => Response::new_ok(id, value),
            Err((code, message)) => Response::new_err(id, code as i32, message),
        }
    }

    fn dispatch_lsp_request(&self, method: &str, params: Value) -> Result<Value, RequestError> {
        match Method::from(method) {
            Method::TextDocumentCompletion => {
                to_json(self.handle_completion(&parse_params(params)?))
            }
            Method::TextDocumentHover => to_json(self.handle_hover(&parse_params(params)?)),
            Method::TextDocumentDefinition => {
                to_json(self.handle_goto_definition(&parse_params(params)?))
            }
            Method::TextDocumentReferences => {
                to_json(self.handle_find_references(&parse_params(params)?))
            }
            Method::TextDocumentDocumentHighlight => {
                to_json(self.handle_document_highlight(&parse_params(params)?))
            }
            Method::TextDocumentPrepareRename => {
                to_json(self.handle_prepare_rename(&parse_params(params)?))
            }
            Method::TextDocumentRename => to_json(self.handle_rename(&parse_params(params)?)?),
            Method::TextDocumentCodeAction => to_json(quick_fixes(&parse_params(params)?)),
            Method::TextDocumentSemanticTokensFull => {
                to_json(self.handle_semantic_tokens(&parse_params(params)?))
            }
            _ => {
                let message = format!("`{method}` is not supported");
                Err((ErrorCode::MethodNotFound, message))
            }
        }
    }

    fn handle_completion(
        &self,
        params: &lsp::TextDocumentPositionParams,
    ) -> Option<Vec<lsp::CompletionItem>> {
        let Cursor {
            workspace,
            file,
            offset,
        } = self.load_workspace_at_position(params)?;
        let mut converter = LspConverter::new(&self.files);
        let completions = workspace.completions_at(&file, offset).into_iter();
        let items = completions.map(|completion| converter.convert_completion(completion));
        Some(items.collect())
    }

    fn handle_hover(&self, params: &lsp::TextDocumentPositionParams) -> Option<lsp::Hover> {
        let Cursor {
            workspace,
            file,
            offset,
        } = self.load_workspace_at_position(params)?;
        Some(LspConverter::new(&self.files).convert_hover(workspace.hover_at(&file, offset)?))
    }

    fn handle_goto_definition(
        &self,
        params: &lsp::TextDocumentPositionParams,
    ) -> Option<Vec<lsp::Location>> {
        let Cursor {
            workspace,
            file,
            offset,
        } = self.load_workspace_at_position(params)?;
        Some(
            LspConverter::new(&self.files)
                .spans_to_locations(&workspace.find_definitions(&file, offset)),
        )
    }

    fn handle_find_references(
        &self,
        params: &lsp::TextDocumentPositionParams,
    ) -> Option<Vec<lsp::Location>> {
        let Cursor {
            workspace,
            file,
            offset,
        } = self.load_workspace_at_position(params)?;
        Some(
            LspConverter::new(&self.files)
                .spans_to_locations(&workspace.find_references(&file, offset)),
        )
    }

    fn handle_document_highlight(
        &self,
        params: &lsp::TextDocumentPositionParams,
    ) -> Option<Vec<lsp::DocumentHighlight>> {
        let Cursor {
            workspace,
            file,
            offset,
        } = self.load_workspace_at_position(params)?;
        // References are always in a protocol, and a highlight cannot be in another file.
        if !is_protocol(&file) {
            return Some(Vec::new());
        }

        let mut converter = LspConverter::new(&self.files);
        let spans = workspace.find_references(&file, offset);
        let highlights = spans.iter().map(|span| lsp::DocumentHighlight {
            range: converter.span_to_range(span),
            kind: None,
        });
        Some(highlights.collect())
    }

    fn handle_prepare_rename(
        &self,
        params: &lsp::TextDocumentPositionParams,
    ) -> Option<lsp::PrepareRenamePlaceholder> {
        let Cursor {
            workspace,
            file,
            offset,
        } = self.load_workspace_at_position(params)?;
        let target = workspace.rename_target(&file, offset)?;
        Some(lsp::PrepareRenamePlaceholder {
            range: LspConverter::new(&self.files).span_to_range(&target.span),
            placeholder: target.name,
        })
    }

    fn handle_rename(
        &self,
        params: &lsp::RenameParams,
    ) -> Result<Option<lsp::WorkspaceEdit>, RequestError> {
        let position = &params.text_document_position_params;
        let Some(Cursor {
            workspace,
            file,
            offset,
        }) = self.load_workspace_at_position(position)
        else {
            return Ok(None);
        };
        let edits = workspace
            .edits_for_rename(&file, offset, &params.new_name)
            .map_err(|message| (ErrorCode::RequestFailed, message))?;
        Ok(Some(
            LspConverter::new(&self.files).convert_workspace_edit(edits),
        ))
    }

    fn handle_semantic_tokens(
        &self,
        params: &lsp::SemanticTokensParams,
    ) -> Option<lsp::SemanticTokens> {
        let (workspace, file) = self.load_workspace_for_file(&params.text_document.uri)?;
        let protocol = decode_text_file(workspace.inputs(), &file).filter(|_| is_protocol(&file));
        let tokens = protocol
            .map(|source| encode_semantic_tokens(&source.text, &highlight_protocol(&source)));
        Some(lsp::SemanticTokens {
            result_id: None,
            data: tokens.unwrap_or_default(),
        })
    }

    fn load_workspace_at_position(
        &self,
        params: &lsp::TextDocumentPositionParams,
    ) -> Option<Cursor> {
        let (workspace, file) = self.load_workspace_for_file(&params.text_document.uri)?;
        let offset = decode_text_file(workspace.inputs(), &file).map_or(0, |source| {
            byte_offset(&source.text, &LineIndex::new(&source.text), params.position)
        });
        Some(Cursor {
            workspace,
            file,
            offset,
        })
    }

    /// Returns a workspace with the deck that a file belongs to, and the name of the file in it. It
    /// is not the one of the checks, which may be busy with a build and lags behind the typing.
    fn load_workspace_for_file(&self, uri: &lsp::Uri) -> Option<(Workspace, String)> {
        let file = DeckFile::from_uri(uri.as_ref())?;
        let mut workspace = Workspace::default();
        workspace.set_inputs(self.files.read_deck_texts(&self.options, &file.deck).ok()?);
        Some((workspace, file.name))
    }
}

fn quick_fixes(params: &lsp::CodeActionParams) -> Vec<lsp::CodeAction> {
    let diagnostics = params.context.diagnostics.iter();
    diagnostics
        .flat_map(|diagnostic| quick_fixes_for_diagnostic(diagnostic, &params.text_document.uri))
        .collect()
}

fn parse_params<P: DeserializeOwned>(params: Value) -> Result<P, RequestError> {
    serde_json::from_value(params).map_err(|error| (ErrorCode::InvalidParams, error.to_string()))
}

fn to_json(result: impl serde::Serialize) -> Result<Value, RequestError> {
    serde_json::to_value(result).map_err(|error| (ErrorCode::InternalError, error.to_string()))
}
