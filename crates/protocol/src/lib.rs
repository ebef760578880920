//! Turns pseudocode into a program, and a program's rules into the actions of an actor.
//!
//! The language is described in `LANGUAGE.md` in this package. A text goes through four steps:
//! [`outline`] finds lines and the lines indented below them, [`parse`] reads each line,
//! [`analysis`] resolves names and types, and [`evaluate`] runs the result. This module contains
//! nothing about worlds, time or pictures.

pub mod ablation;
pub mod analysis;
pub mod builtin;
pub mod claim;
pub mod cluster;
pub mod evaluate;
pub mod foreign_syntax;
pub mod frame;
pub mod order;
pub mod outline;
pub mod parse;
pub mod program;
pub mod show;
pub mod token;
pub mod tree;
pub mod value;
pub mod visit;
pub mod words;

use crate::analysis::uses::Use;
use crate::program::{Claim, Program};
use crate::token::{Lexeme, Token};
use diagnostic::{Diagnostic, Diagnostics, Place, Source};
use std::ops::Range;
use std::sync::Arc;

/// The reference of the language, for authors.
pub const LANGUAGE: &str = include_str!("../LANGUAGE.md");
/// The maximum size of a protocol in bytes.
const BYTES_MAX: usize = 100_000;

/// Reads a protocol.
///
/// # Errors
///
/// All mistakes in it.
pub fn read(source: &Arc<Source>) -> Result<Program, Diagnostics> {
    if source.text.len() > BYTES_MAX {
        let message = format!("this protocol has {} bytes", source.text.len());
        let help = format!("the maximum is {BYTES_MAX}");
        return Err(vec![
            Diagnostic::mistake(source.place(0..0), message).help(help),
        ]);
    }

    // If a line cannot be read, nothing else is checked: the line may declare a name.
    analysis::check(source, &Arc::new(parse::parse(source)?))
}

/// What the names in a protocol stand for, as far as it can be read, in the order of the text.
pub fn names(source: &Arc<Source>) -> Vec<Use> {
    if source.text.len() > BYTES_MAX {
        return Vec::new();
    }
    analysis::uses(source, &Arc::new(parse::readable(source).0))
}

/// The texts for readers in a protocol, each with its place between the quotation marks.
pub fn texts(source: &Source) -> Vec<(Range<usize>, String)> {
    let mut texts = Vec::new();
    let mut start = 0;

    for line in source.text.split('\n') {
        for Lexeme { token, range } in token::tokens(source, start..start + line.len()) {
            if let Token::Text(text) = token {
                texts.push((range.start + 1..range.end - 1, text));
            }
        }

        start += line.len() + 1;
    }
    texts
}

/// A text as a protocol can have it: on one line, and without straight quotation marks.
pub fn as_text(text: &str) -> String {
    text.replace('"', "”").replace('\n', " ")
}

/// The protocol with other texts for its readers: `other` says what to show instead of each one.
pub fn with_texts(source: &Source, other: impl Fn(&str) -> String) -> Arc<Source> {
    let mut text = String::new();
    let mut at = 0;

    for (range, written) in texts(source) {
        text.push_str(&source.text[at..range.start]);
        text.push_str(&other(&written));
        at = range.end;
    }

    text.push_str(&source.text[at..]);
    Source::new(source.path.as_str(), text)
}

/// Reads conditions from another file, in the language of this protocol: each becomes a claim.
///
/// # Errors
///
/// All mistakes in them, at their places.
pub fn conditions(
    program: &Program,
    conditions: &[(&str, Place)],
) -> Result<Vec<Claim>, Diagnostics> {
    if conditions.is_empty() {
        return Ok(Vec::new());
    }

    // Their names can be resolved only together with the protocol.
    let mut text = format!("{}\n", program.source.text);
    let mut starts = Vec::new();
    for (nth, (condition, _)) in conditions.iter().enumerate() {
        text.push_str(&format!("goal {}{nth}\n    ", unused_name(program)));
        starts.push(text.len());
        text.push_str(&condition.replace('\n', " "));
        text.push('\n');
    }

    let source = Source::new(program.source.path.as_str(), text);
    let tree = parse::parse_more(
        &source,
        program.source.text.len() + 1,
        (*program.tree).clone(),
    );
    let mistakes = match tree.and_then(|tree| analysis::check(&source, &Arc::new(tree))) {
        Ok(mut all) => return Ok(all.claims.split_off(all.claims.len() - conditions.len())),
        Err(mistakes) => mistakes,
    };

    let mut own = Vec::new();
    for mut mistake in mistakes {
        let range = mistake.place.range.clone();
        if range.start < program.source.text.len() {
            continue;
        }

        let nth = starts
            .iter()
            .rposition(|start| *start <= range.start)
            .unwrap_or(0);
        let (text, place) = &conditions[nth];

        // A single name may also be that of a claim.
        if let Some(instead) = mistake.help.as_mut().and_then(|it| it.instead.as_mut())
            && instead.of == text.trim()
        {
            let claims = program.claims.iter().map(|claim| claim.name.clone());
            instead.known.extend(claims);
        }

        own.push(Diagnostic {
            place: inside(
                text,
                place,
                range.start - starts[nth]..range.end - starts[nth],
            ),
            also: Vec::new(),
            ..mistake
        });
    }

    Err(own)
}

/// The beginning of a name that no claim of the protocol has.
fn unused_name(program: &Program) -> String {
    let mut name = "told".to_string();
    let is_used = |name: &str| program.claims.iter().any(|it| it.name.starts_with(name));
    while is_used(&name) {
        name.push('_');
    }
    name.push('_');
    name
}

/// The place of a part of a condition, if its file contains the condition literally; otherwise the
/// place of the whole condition.
fn inside(text: &str, place: &Place, part: Range<usize>) -> Place {
    let written = &place.source.text[place.range.clone()];
    match written.find(text).filter(|_| part.end <= text.len()) {
        Some(at) => {
            let start = place.range.start + at;
            place.source.place(start + part.start..start + part.end)
        }
        None => place.clone(),
    }
}
