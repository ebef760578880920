//! Answers a request of the Language Server Protocol.

use crate::diagnostic::Place;
use crate::protocol;
use crate::protocol::words::{Colour, colours};
use crate::site::Inputs;
use crate::workspace::ide::complete::{Completion, complete};
use crate::workspace::ide::diagnostics;
use crate::workspace::ide::hover_docs;
use crate::workspace::ide::position::{Position, span, word};
use crate::workspace::ide::rename::rename;
use crate::workspace::ide::symbols::{Thing, definitions, places, things};
use crate::workspace::slice::{block, text};
use serde::Deserialize;
use serde_json::{Map, Value, json};
use std::collections::BTreeSet;

/// A file of a deck that a request is about.
pub struct OpenFile<'a> {
    /// The deck, with the texts as they are in the editor.
    pub deck: &'a Inputs,
    /// The name of the file in it.
    pub file: &'a str,
    /// Turns the path of a source into its address.
    pub uri: &'a dyn Fn(&str) -> String,
}

/// The request that may take longer than others, because it reads the whole deck several times.
pub const RENAME: &str = "textDocument/rename";
/// The types of semantic tokens, in the order of [`Colour`].
const TOKENS: [&str; 5] = ["keyword", "string", "decorator", "type", "comment"];

/// The files that a deck may consist of.
const FILES: &str =
    "**/*.{protocol,toml,tsv,csv,xlsx,xlsm,ods,html,css,js,avif,gif,jpeg,jpg,png,svg,webp}";

/// What the server can do.
pub fn abilities() -> Value {
    json!({
        "textDocumentSync": { "openClose": true, "change": 2, "save": true },
        "completionProvider": { "triggerCharacters": [".", "@", "\""] },
        "hoverProvider": true,
        "definitionProvider": true,
        "referencesProvider": true,
        "documentHighlightProvider": true,
        "renameProvider": { "prepareProvider": true },
        "codeActionProvider": { "codeActionKinds": ["quickfix"] },
        "semanticTokensProvider": {
            "legend": { "tokenTypes": TOKENS, "tokenModifiers": [] },
            "full": true,
        },
    })
}

/// Asks an editor to report changes of the files of a deck.
pub fn watchers() -> Value {
    json!({
        "registrations": [{
            "id": "files",
            "method": "workspace/didChangeWatchedFiles",
            "registerOptions": { "watchers": [{ "globPattern": FILES }] },
        }],
    })
}

/// Answers a request. `None` if the server does not know it.
///
/// # Errors
///
/// A reason for the user why it cannot be done.
pub fn answer(method: &str, params: &Value, about: &OpenFile<'_>) -> Option<Result<Value, String>> {
    let OpenFile { deck, file, uri } = about;
    let source = text(deck, file);
    let position = Position::deserialize(&params["position"]).ok();
    let at = position
        .zip(source.as_ref())
        .map_or(0, |(at, source)| at.offset(&source.text));

    Some(Ok(match method {
        "textDocument/completion" => complete(deck, file, at).iter().map(item).collect(),
        "textDocument/hover" => hover(about, at).unwrap_or_default(),
        "textDocument/definition" => locations(&definitions(deck, file, at), uri),
        "textDocument/references" => locations(&places(deck, file, at), uri),
        "textDocument/documentHighlight" if file.ends_with(".protocol") => places(deck, file, at)
            .into_iter()
            .map(|place| json!({ "range": span(&place) }))
            .collect(),
        "textDocument/documentHighlight" => json!([]),
        "textDocument/prepareRename" => renameable(about, at).unwrap_or_default(),
        RENAME => {
            let new = params["newName"].as_str().unwrap_or_default();
            return Some(rename(deck, file, at, new).map(|edits| changes(&edits, uri)));
        }
        "textDocument/codeAction" => {
            let uri = params["textDocument"]["uri"].as_str().unwrap_or_default();
            diagnostics::actions(&params["context"]["diagnostics"], uri).into()
        }
        "textDocument/semanticTokens/full" => json!({ "data": semantic_tokens(about) }),
        _ => return None,
    }))
}

fn locations(places: &[Place], uri: &dyn Fn(&str) -> String) -> Value {
    let location = |place: &Place| json!({ "uri": uri(&place.source.path), "range": span(place) });
    places.iter().map(location).collect()
}

/// The name at a place that can have another one.
fn renameable(OpenFile { deck, file, .. }: &OpenFile<'_>, at: usize) -> Option<Value> {
    let source = text(deck, file)?;
    let thing = things(deck, file, at).into_iter().next()?;

    // In other files, the name may be a part of what is written there, such as a plural.
    let range = if file.ends_with(".protocol") {
        thing.asked.range.clone()
    } else {
        word(&source.text, at, true)
    };
    Some(json!({ "range": span(&source.place(range)), "placeholder": thing.name() }))
}

fn item(one: &Completion) -> Value {
    // The numbers that the protocol gives to kinds of completions.
    let kind = match one.kind {
        "keyword" => 14,
        "function" | "action" => 3,
        "register" | "field" => 5,
        "role" | "record" => 7,
        "message" => 23,
        "limit" | "word" => 21,
        "name" => 6,
        _ => 12,
    };
    let edit = json!({ "range": span(&one.place), "newText": one.text });
    json!({ "label": one.label, "kind": kind, "detail": one.kind, "textEdit": edit })
}

fn changes(edits: &[(Place, String)], uri: &dyn Fn(&str) -> String) -> Value {
    let mut files = Map::new();
    for (place, text) in edits {
        let edit = json!({ "range": span(place), "newText": text });
        let edits = files
            .entry(uri(&place.source.path))
            .or_insert_with(|| json!([]));
        edits.as_array_mut().expect("it is a list").push(edit);
    }
    json!({ "changes": files })
}

/// What a name stands for, or what the manual says about a word.
fn hover(OpenFile { deck, file, .. }: &OpenFile<'_>, at: usize) -> Option<Value> {
    let source = text(deck, file)?;
    let range = word(&source.text, at, true);
    let line = source.text[..at]
        .rfind('\n')
        .map_or(0, |newline| newline + 1);
    let is_in_protocol = file.ends_with(".protocol");
    if is_in_protocol && source.text[line..at].contains('#') {
        return None;
    }

    let is_key = source.text[range.end..]
        .trim_start_matches(' ')
        .starts_with('=');

    let manual = hover_docs::meaning(file, &source.text[range.clone()]);
    let thing = things(deck, file, at).into_iter().next();

    // Keys of tables are described in the manual, even if something has the same name.
    let said = match (thing, manual) {
        (_, Some(manual)) if is_key && !is_in_protocol => manual,
        (Some(thing), _) => explained(&thing),
        (None, manual) => manual?,
    };

    let contents = json!({ "kind": "markdown", "value": said });
    Some(json!({ "contents": contents, "range": span(&source.place(range)) }))
}

/// What something is, with the line that declares it.
fn explained(Thing { source, asked, .. }: &Thing) -> String {
    let text = &source.text;
    let at = asked.declared.start;

    let start = text[..at].rfind('\n').map_or(0, |newline| newline + 1);
    let line = text[start..].lines().next().unwrap_or_default().trim();

    // The name belongs to a role if it stands in its block.
    let around = &text[block(text, at, 0)];
    let role = around
        .strip_prefix("role ")
        .and_then(|rest| rest.split([' ', ',', '\n']).next());

    let what = match (asked.kind, role) {
        ("name", _) => "A value".to_string(),
        ("register" | "action", Some(role)) => format!("A {} of `{role}`", asked.kind),
        (kind, _) => format!("A {kind}"),
    };

    let holds = asked.holds.map_or(String::new(), |holds| match asked.kind {
        "name" => format!(": {holds}"),
        _ => format!(" that holds {holds}"),
    });
    format!("```protocol\n{line}\n```\n{what}{holds}.")
}

/// The colours of a protocol, each relative to the one before it: lines, columns, length, type.
fn semantic_tokens(OpenFile { deck, file, .. }: &OpenFile<'_>) -> Vec<usize> {
    let Some(source) = text(deck, file).filter(|_| file.ends_with(".protocol")) else {
        return Vec::new();
    };
    let names = protocol::names(&source);
    let roles: BTreeSet<&str> = names
        .iter()
        .filter(|one| one.kind == "role")
        .map(|one| &source.text[one.range.clone()])
        .collect();

    let mut data = Vec::new();
    let mut start = 0;
    let mut lines = 0;
    for line in source.text.split_inclusive('\n') {
        let range = start..start + line.trim_end_matches('\n').len();
        let mut before = 0;
        for (part, colour) in colours(&source, range, |word| roles.contains(word)) {
            let column = source.text[start..part.start].encode_utf16().count();
            let length = source.text[part].encode_utf16().count();
            let kind = match colour {
                Colour::Keyword => 0,
                Colour::Text => 1,
                Colour::Label => 2,
                Colour::Role => 3,
                Colour::Comment => 4,
            };
            data.extend([lines, column - before, length, kind, 0]);
            (lines, before) = (0, column);
        }

        start += line.len();
        lines += 1;
    }
    data
}
