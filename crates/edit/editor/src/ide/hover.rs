//! Turns the word under the pointer into a short description.

use crate::ide::hover_docs::lookup_docs;
use crate::ide::is_protocol;
use crate::ide::symbols::{Symbol, symbols_at};
use crate::ide::syntax::{EnclosingBlocks, is_in_comment, line_at, word_at};
use crate::slice::decode_text_file;
use diagnostic::Span;
use generator::site::Inputs;
use patch::toml_syntax::{WordContext, word_context};

/// The description of a word.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hover {
    /// The word.
    pub span: Span,
    /// Its description.
    pub markdown: String,
}

/// Describes the symbol at an offset, or else quotes the manual about the word there.
pub fn hover_at(deck: &Inputs, file: &str, offset: usize) -> Option<Hover> {
    let source = decode_text_file(deck, file)?;
    let range = word_at(&source.text, offset);
    if is_protocol(file) && is_in_comment(&source, offset) {
        return None;
    }

    let is_key = file.ends_with(".toml") && word_context(&source.text, &range) == WordContext::Key;
    let docs = lookup_docs(file, &source.text[range.clone()]);
    let symbol = symbols_at(deck, file, offset).into_iter().next();

    // A key is described by the manual, even if a symbol has the same name.
    let markdown = match (symbol, docs) {
        (_, Some(docs)) if is_key => docs,
        (Some(symbol), _) => describe_symbol(&symbol),
        (None, docs) => docs?,
    };

    Some(Hover {
        span: source.span(range),
        markdown,
    })
}

/// Returns the line that declares a symbol, and a sentence about its kind and type, as Markdown.
fn describe_symbol(symbol: &Symbol) -> String {
    let source = &symbol.source;
    let occurrence = &symbol.occurrence;
    let line = source.text[line_at(&source.text, occurrence.declared.start)].trim();
    let role = EnclosingBlocks::find(source, occurrence.declared.start).role;

    let subject = match (occurrence.kind, role) {
        ("name", _) => "A value".to_string(),
        ("register" | "action", Some(role)) => format!("A {} of `{role}`", occurrence.kind),
        (kind, _) => format!("A {kind}"),
    };

    let holds = match occurrence.type_name {
        Some(type_name) if occurrence.kind == "name" => format!(": {type_name}"),
        Some(type_name) => format!(" that holds {type_name}"),
        None => String::new(),
    };
    format!("```protocol\n{line}\n```\n{subject}{holds}.")
}
