//! A language server: turns what somebody types in an editor into diagnostics and responses.
//!
//! Responses come from this thread, and diagnostics from another one ([`check`]), so nobody waits
//! for a build or a search.

mod capabilities;
mod check;
mod handlers;
mod lines;
mod open_files;
mod to_lsp;
mod types;

use crate::cli::arguments::Options;
use crate::cli::edit::lsp::capabilities::{
    can_watch_files, server_capabilities, watch_files_request,
};
use crate::cli::edit::lsp::check::DiagnosticsThread;
use crate::cli::edit::lsp::handlers::ServerSnapshot;
use crate::cli::edit::lsp::open_files::OpenFiles;
use crate::cli::failure::Failure;
use lsp_server::{Connection, Message, Request};
use serde_json::json;

/// Serves an editor on standard input and output until it shuts the server down.
pub fn serve(options: &Options) -> Result<(), Failure> {
    let (client, _) = Connection::stdio();
    let Ok((id, params)) = client.initialize_start() else {
        return Ok(());
    };
    let result = json!({ "capabilities": server_capabilities(&params) });
    if client.initialize_finish(id, result).is_err() {
        return Ok(());
    }

    // Editors only report what changes on the disk, such as a table that a spreadsheet saves, if
    // the server asks for it.
    let editor_watches_files = can_watch_files(&params);
    if editor_watches_files {
        let _ = client.sender.send(watch_files_request().into());
    }

    let (mut files, sender) = (OpenFiles::default(), client.sender.clone());
    let checker = DiagnosticsThread::start(options, editor_watches_files, move |message| {
        drop(sender.send(message));
    });

    for message in &client.receiver {
        match message {
            Message::Request(request) => {
                if client.handle_shutdown(&request).unwrap_or(true) {
                    break;
                }
                let (options, files) = (options.clone(), files.clone());
                send_response(&client, ServerSnapshot { options, files }, request);
            }
            Message::Notification(notification) => {
                for deck in files.apply_notification(notification) {
                    checker.schedule_check(&deck, &files);
                }
            }
            Message::Response(_) => {}
        }
    }
    Ok(())
}

fn send_response(client: &Connection, snapshot: ServerSnapshot, request: Request) {
    // A rename reads the whole deck several times, while its user goes on typing.
    let is_slow = request.method == "textDocument/rename";
    let sender = client.sender.clone();
    let reply = move || drop(sender.send(snapshot.respond(request).into()));

    if is_slow {
        std::thread::spawn(reply);
    } else {
        reply();
    }
}
