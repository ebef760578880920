//! A language server: an editor says what its user types, and gets mistakes and answers.
//!
//! Answers come from this thread, and mistakes from another one ([`check`]), so nobody waits for a
//! build or a search.

mod check;
mod open;

use crate::cli::Failure;
use crate::cli::arguments::Options;
use crate::cli::lsp::check::Checker;
use crate::cli::lsp::open::{DeckFile, OpenFiles};
use crate::workspace::ide::handlers::{OpenFile, RENAME, abilities, answer, watchers};
use lsp_server::{Connection, ErrorCode, Message, Request, Response};
use serde_json::Value;
use std::panic::{AssertUnwindSafe, catch_unwind};

/// Serves an editor on standard input and output until it says goodbye.
pub fn serve(options: &Options) -> Result<(), Failure> {
    let (client, _) = Connection::stdio();
    let Ok(params) = client.initialize(abilities()) else {
        return Ok(());
    };

    // Editors only report what changes on the disk, such as a table that a spreadsheet saves, if
    // the server asks for it.
    let reports = &params["capabilities"]["workspace"]["didChangeWatchedFiles"];
    let reports = reports["dynamicRegistration"] == true;
    if reports {
        let id = "changes on the disk".to_string().into();
        let request = Request::new(id, "client/registerCapability".to_string(), watchers());
        let _ = client.sender.send(request.into());
    }

    let (mut files, sender) = (OpenFiles::default(), client.sender.clone());
    let checker = Checker::start(options, reports, move |message| drop(sender.send(message)));

    for message in &client.receiver {
        match message {
            Message::Request(request) => {
                if client.handle_shutdown(&request).unwrap_or(true) {
                    break;
                }
                // While a name is sought everywhere, its user goes on typing.
                let is_slow = request.method == RENAME;
                let (options, files, sender) =
                    (options.clone(), files.clone(), client.sender.clone());

                let reply = move || {
                    let _ = sender.send(respond(&options, &files, request).into());
                };

                if is_slow {
                    drop(std::thread::spawn(reply));
                } else {
                    reply();
                }
            }
            Message::Notification(notification) => {
                for deck in files.follow(&notification.method, &notification.params) {
                    checker.check(&deck, &files);
                }
            }
            Message::Response(_) => {}
        }
    }
    Ok(())
}

fn respond(
    options: &Options,
    files: &OpenFiles,
    Request { id, method, params }: Request,
) -> Response {
    let file = params["textDocument"]["uri"]
        .as_str()
        .and_then(DeckFile::at);
    let deck = file
        .as_ref()
        .and_then(|file| files.deck(options, &file.deck).ok());
    let (Some(DeckFile { name, .. }), Some(deck)) = (file, deck) else {
        return Response::new_ok(id, Value::Null);
    };

    let uri = |path: &str| files.uri(path);
    let about = OpenFile {
        deck: &deck,
        file: &name,
        uri: &uri,
    };

    // Whatever goes wrong with one question, the next one may have an answer.
    let answered = catch_unwind(AssertUnwindSafe(|| answer(&method, &params, &about)));
    let failed =
        |code: ErrorCode, reason: String| Response::new_err(id.clone(), code as i32, reason);

    match answered {
        Ok(Some(Ok(value))) => Response::new_ok(id, value),
        Ok(Some(Err(reason))) => failed(ErrorCode::RequestFailed, reason),
        Ok(None) => failed(
            ErrorCode::MethodNotFound,
            format!("`{method}` is not supported"),
        ),
        Err(_) => failed(
            ErrorCode::InternalError,
            "this question has no answer".to_string(),
        ),
    }
}
