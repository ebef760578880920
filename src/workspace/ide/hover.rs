//! Turns the word under the pointer into a short description.

use crate::diagnostic::Place;
use crate::site::Inputs;
use crate::workspace::ide::hover_docs;
use crate::workspace::ide::position::word;
use crate::workspace::ide::symbols::{Thing, things};
use crate::workspace::slice::{block, text};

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
    let markdown = match (thing, manual) {
        (_, Some(manual)) if is_key && !is_in_protocol => manual,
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
