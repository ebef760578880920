//! Turns a request of the Language Server Protocol into its response.

use crate::cli::arguments::Options;
use crate::cli::edit::lsp::lines::byte_offset;
use crate::cli::edit::lsp::open_files::{DeckFile, OpenFiles};
use crate::cli::edit::lsp::to_lsp::{
    LspConverter, encode_semantic_tokens, quick_fixes_for_diagnostic,
};
use crate::cli::edit::lsp::types::Position;
use editor::Workspace;
use editor::ide::highlight::highlight_protocol;
use editor::ide::is_protocol;
use editor::slice::decode_text_file;
use line_index::LineIndex;
use lsp_server::{ErrorCode, Request, Response};
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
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
struct Cursor<'a> {
    converter: LspConverter<'a>,
    workspace: Workspace,
    file: String,
    offset: usize,
}

impl ServerSnapshot {
    /// Answers a request. One about a file that belongs to no deck has the result `null`.
    pub fn respond(&self, Request { id, method, params }: Request) -> Response {
        // Whatever goes wrong with one request, the next one may succeed.
        let result = catch_unwind(AssertUnwindSafe(|| {
            self.dispatch_lsp_request(&method, &params)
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

    fn dispatch_lsp_request(&self, method: &str, params: &Value) -> Result<Value, RequestError> {
        let uri = || parse_param::<String>(&params["textDocument"], "uri");
        let cursor = || Ok(self.load_cursor(&uri()?, parse_param(params, "position")?));
        let result = match method {
            "textDocument/completion" => cursor()?.map(Cursor::completions),
            "textDocument/hover" => cursor()?.and_then(Cursor::hover),
            "textDocument/definition" => cursor()?.map(Cursor::definitions),
            "textDocument/references" => {
                let with_definitions = params["context"]["includeDeclaration"] != false;
                cursor()?.map(|it| it.references(with_definitions))
            }
            "textDocument/documentHighlight" => cursor()?.map(Cursor::highlights),
            "textDocument/prepareRename" => cursor()?.and_then(Cursor::prepare_rename),
            "textDocument/rename" => {
                let name: String = parse_param(params, "newName")?;
                cursor()?.map(|it| it.rename(&name)).transpose()?
            }
            "textDocument/codeAction" => {
                let diagnostics: Vec<Value> = parse_param(&params["context"], "diagnostics")?;
                let uri = uri()?;
                let fixes = |diagnostic| quick_fixes_for_diagnostic(diagnostic, &uri);
                Some(diagnostics.iter().flat_map(fixes).collect())
            }
            "textDocument/semanticTokens/full" => self.semantic_tokens(&uri()?),
            _ => {
                let message = format!("`{method}` is not supported");
                return Err((ErrorCode::MethodNotFound, message));
            }
        };
        Ok(result.into())
    }

    fn semantic_tokens(&self, uri: &str) -> Option<Value> {
        let (workspace, file) = self.load_workspace_for_file(uri)?;
        let protocol = decode_text_file(workspace.inputs(), &file).filter(|_| is_protocol(&file));
        let tokens = protocol
            .map(|source| encode_semantic_tokens(&source.text, &highlight_protocol(&source)));
        Some(json!({ "data": tokens.unwrap_or_default() }))
    }

    fn load_cursor(&self, uri: &str, position: Position) -> Option<Cursor<'_>> {
        let (workspace, file) = self.load_workspace_for_file(uri)?;
        let offset = decode_text_file(workspace.inputs(), &file).map_or(0, |source| {
            byte_offset(&source.text, &LineIndex::new(&source.text), position)
        });
        Some(Cursor {
            converter: LspConverter::new(&self.files),
            workspace,
            file,
            offset,
        })
    }

    /// Returns a workspace with the deck that a file belongs to, and the name of the file in it. It
    /// is not the one of the checks, which may be busy with a build and lags behind the typing.
    fn load_workspace_for_file(&self, uri: &str) -> Option<(Workspace, String)> {
        let file = DeckFile::from_uri(uri)?;
        let mut workspace = Workspace::default();
        workspace.set_inputs(self.files.read_deck_texts(&self.options, &file.deck).ok()?);
        Some((workspace, file.name))
    }
}

impl Cursor<'_> {
    fn completions(mut self) -> Value {
        let completions = self.workspace.completions_at(&self.file, self.offset);
        completions
            .iter()
            .map(|it| self.converter.convert_completion(it))
            .collect()
    }

    fn hover(mut self) -> Option<Value> {
        let hover = self.workspace.hover_at(&self.file, self.offset)?;
        Some(json!({
            "contents": { "kind": "markdown", "value": hover.markdown },
            "range": self.converter.span_to_range(&hover.span),
        }))
    }

    fn definitions(mut self) -> Value {
        let spans = self.workspace.find_definitions(&self.file, self.offset);
        self.converter.spans_to_locations(&spans)
    }

    fn references(mut self, with_definitions: bool) -> Value {
        let mut spans = self.workspace.find_references(&self.file, self.offset);
        if !with_definitions {
            let definitions = self.workspace.find_definitions(&self.file, self.offset);
            spans.retain(|it| !definitions.contains(it));
        }
        self.converter.spans_to_locations(&spans)
    }

    fn highlights(mut self) -> Value {
        // References are always in a protocol, and a highlight cannot be in another file.
        if !is_protocol(&self.file) {
            return json!([]);
        }
        let spans = self.workspace.find_references(&self.file, self.offset);
        let highlight = |span| json!({ "range": self.converter.span_to_range(span) });
        spans.iter().map(highlight).collect()
    }

    fn prepare_rename(mut self) -> Option<Value> {
        let target = self.workspace.rename_target(&self.file, self.offset)?;
        let range = self.converter.span_to_range(&target.span);
        Some(json!({ "range": range, "placeholder": target.name }))
    }

    fn rename(mut self, name: &str) -> Result<Value, RequestError> {
        let edits = self
            .workspace
            .edits_for_rename(&self.file, self.offset, name);
        let edits = edits.map_err(|message| (ErrorCode::RequestFailed, message))?;
        Ok(self.converter.convert_workspace_edit(&edits))
    }
}

fn parse_param<P: DeserializeOwned>(params: &Value, name: &str) -> Result<P, RequestError> {
    let invalid = |message| (ErrorCode::InvalidParams, message);
    let param = params.get(name);
    let param = param.ok_or_else(|| invalid(format!("missing field `{name}`")))?;
    P::deserialize(param).map_err(|error| invalid(error.to_string()))
}
