//! Describes what the language server can do, and what it needs from an editor.

use crate::cli::edit::lsp::to_lsp::TOKEN_TYPES;
use lsp_server::Request;
use serde_json::{Value, json};

/// The files that a deck may consist of.
const DECK_FILES_GLOB: &str =
    "**/*.{protocol,toml,tsv,csv,xlsx,xlsm,ods,html,css,js,avif,gif,jpeg,jpg,png,svg,webp}";

/// Returns the features of the server. Each request among them has a handler in `handlers.rs`.
pub fn server_capabilities(initialize_params: &Value) -> Value {
    const INCREMENTAL: u8 = 2;
    let legend = json!({ "tokenTypes": TOKEN_TYPES.map(|(_, name)| name), "tokenModifiers": [] });
    let rename = &initialize_params["capabilities"]["textDocument"]["rename"];
    // The protocol forbids options for a client that does not ask for them.
    let rename = match rename["prepareSupport"] == true {
        true => json!({ "prepareProvider": true }),
        false => json!(true),
    };
    json!({
        "textDocumentSync": { "openClose": true, "change": INCREMENTAL, "save": true },
        // These begin a field, a label, and a string in TOML.
        "completionProvider": { "triggerCharacters": [".", "@", "\""] },
        "hoverProvider": true,
        "definitionProvider": true,
        "referencesProvider": true,
        "documentHighlightProvider": true,
        "renameProvider": rename,
        "codeActionProvider": { "codeActionKinds": ["quickfix"] },
        "semanticTokensProvider": { "legend": legend, "full": true },
    })
}

/// Returns whether the editor can be asked to report changes on the disk.
pub fn can_watch_files(initialize_params: &Value) -> bool {
    let watching = &initialize_params["capabilities"]["workspace"]["didChangeWatchedFiles"];
    watching["dynamicRegistration"] == true
}

/// Returns the request that makes an editor report changes of the files of a deck.
pub fn watch_files_request() -> Request {
    let params = json!({ "registrations": [{
        "id": "files",
        "method": "workspace/didChangeWatchedFiles",
        "registerOptions": { "watchers": [{ "globPattern": DECK_FILES_GLOB }] },
    }] });
    let id = "changes on the disk".to_string().into();
    Request::new(id, "client/registerCapability".into(), params)
}
