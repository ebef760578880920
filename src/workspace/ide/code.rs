//! Answers what a page asks while somebody types a protocol there: the same questions as those of
//! any other editor, about a text that is not saved yet.

use crate::diagnostic::Diagnostics;
use crate::site::{self, Inputs};
use crate::verify::Searches;
use crate::workspace::ide::diagnostics::by_file;
use crate::workspace::ide::handlers::{OpenFile, answer};
use serde::Deserialize;
use serde_json::{Value, json};
use std::ops::ControlFlow;

/// A question about a file.
#[derive(Debug, Deserialize)]
pub struct Asked {
    /// The file.
    pub file: String,
    /// Its text as it is on the page.
    pub text: String,
    /// The method of the Language Server Protocol; empty to ask for mistakes.
    pub method: String,
    /// Its parameters.
    pub params: Value,
}

/// Answers a question.
pub fn ask(deck: &Inputs, asked: &Asked) -> Value {
    let mut deck = Inputs {
        searches: Searches::Later,
        ..deck.clone()
    };
    let text = asked.text.clone().into_bytes();
    deck.content.files.insert(asked.file.clone(), text);
    let uri = |path: &str| path.to_string();

    if asked.method.is_empty() {
        let mut mistakes = Diagnostics::new();
        site::read_content(&deck, &mut |_| ControlFlow::Continue(()), &mut mistakes);
        let path = format!("{}/{}", deck.content.name, asked.file);
        return json!({ "mistakes": by_file(&mistakes, &uri).remove(&path) });
    }

    let about = OpenFile {
        deck: &deck,
        file: &asked.file,
        uri: &uri,
    };
    let answer = answer(&asked.method, &asked.params, &about);
    json!({ "answer": answer.and_then(Result::ok) })
}
