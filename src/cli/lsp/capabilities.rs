//! Describes what the language server can do, and what it needs from an editor.

use crate::cli::lsp::to_lsp::TOKEN_TYPES;
use gen_lsp_types::{self as lsp, Notification as _, Request as _};
use lsp_server::Request;
use serde::Deserialize;
use serde_json::Value;

/// The files that a deck may consist of.
const DECK_FILES_GLOB: &str =
    "**/*.{protocol,toml,tsv,csv,xlsx,xlsm,ods,html,css,js,avif,gif,jpeg,jpg,png,svg,webp}";

/// Returns the features of the server. Each request among them has a handler in `handlers.rs`.
pub fn server_capabilities() -> lsp::ServerCapabilities {
    let sync = lsp::TextDocumentSyncOptions {
        open_close: Some(true),
        change: Some(lsp::TextDocumentSyncKind::Incremental),
        save: Some(true.into()),
        ..Default::default()
    };
    let completion = lsp::CompletionOptions {
        // These begin a field, a label, and a string in TOML.
        trigger_characters: Some([".", "@", "\""].map(String::from).into()),
        ..Default::default()
    };
    let rename = lsp::RenameOptions {
        prepare_provider: Some(true),
        ..Default::default()
    };
    let code_actions = lsp::CodeActionOptions {
        code_action_kinds: Some(vec![lsp::CodeActionKind::QuickFix]),
        ..Default::default()
    };
    let semantic_tokens = lsp::SemanticTokensOptions {
        legend: lsp::SemanticTokensLegend {
            token_types: TOKEN_TYPES.map(|(_, name)| String::from(name)).into(),
            token_modifiers: Vec::new(),
        },
        full: Some(true.into()),
        ..Default::default()
    };

    lsp::ServerCapabilities {
        text_document_sync: Some(sync.into()),
        completion_provider: Some(completion),
        hover_provider: Some(true.into()),
        definition_provider: Some(true.into()),
        references_provider: Some(true.into()),
        document_highlight_provider: Some(true.into()),
        rename_provider: Some(rename.into()),
        code_action_provider: Some(code_actions.into()),
        semantic_tokens_provider: Some(semantic_tokens.into()),
        ..Default::default()
    }
}

/// Returns whether the editor can be asked to report changes on the disk.
pub fn can_watch_files(initialize_params: &Value) -> bool {
    // Deserializing all of `InitializeParams` would add seconds to every compilation, and fail on
    // any capability that an editor gets wrong.
    let watching = &initialize_params["capabilities"]["workspace"]["didChangeWatchedFiles"];
    lsp::DidChangeWatchedFilesClientCapabilities::deserialize(watching)
        .is_ok_and(|watching| watching.dynamic_registration == Some(true))
}

/// Returns the request that makes an editor report changes of the files of a deck.
pub fn watch_files_request() -> Request {
    let options = lsp::DidChangeWatchedFilesRegistrationOptions {
        watchers: vec![lsp::FileSystemWatcher {
            glob_pattern: lsp::GlobPattern::Pattern(DECK_FILES_GLOB.to_string()),
            kind: None,
        }],
    };
    let params = lsp::RegistrationParams {
        registrations: vec![lsp::Registration {
            id: "files".to_string(),
            method: lsp::DidChangeWatchedFilesNotification::METHOD.into(),
            register_options: serde_json::to_value(options).ok(),
        }],
    };

    let id = "changes on the disk".to_string().into();
    Request::new(id, lsp::RegistrationRequest::METHOD.into(), params)
}
