//! Turns the word under the pointer into a short description.

use crate::diagnostic::Place;
use crate::site::Inputs;
use crate::table::toml_syntax::{WordContext, word_context};
use crate::workspace::ide::hover_docs::lookup_docs;
use crate::workspace::ide::is_protocol;
use crate::workspace::ide::symbols::{Thing, things};
use crate::workspace::ide::syntax::{EnclosingBlocks, is_in_comment, line_at, word_at};
use crate::workspace::slice::text;

/// The description of a word.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hover {
    /// The word.
    pub span: Place,
    /// Its description.
    pub markdown: String,
}

/// Describes the symbol at an offset, or else quotes the manual about the word there.
pub fn hover(deck: &Inputs, file: &str, at: usize) -> Option<Hover> {
    let source = text(deck, file)?;
    let range = word_at(&source.text, at);
    if is_protocol(file) && is_in_comment(&source, at) {
        return None;
    }

    let is_key = file.ends_with(".toml") && word_context(&source.text, &range) == WordContext::Key;
    let manual = lookup_docs(file, &source.text[range.clone()]);
    let thing = things(deck, file, at).into_iter().next();

    // Keys of tables are described in the manual, even if something has the same name.
    let markdown = match (thing, manual) {
        (_, Some(manual)) if is_key => manual,
        (Some(thing), _) => explained(&thing),
        (None, manual) => manual?,
    };

    Some(Hover {
        span: source.place(range),
        markdown,
    })
}

/// What something is, with the line that declares it.
fn explained(Thing { source, asked, .. }: &Thing) -> String {
    let line = source.text[line_at(&source.text, asked.declared.start)].trim();
    let role = EnclosingBlocks::find(source, asked.declared.start).role;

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
