//! Compiles a protocol from pseudocode into a [`Program`], and evaluates the program's rules.
//!
//! The same text has to be read by students, played on a slide and searched by the model checker.
//! So protocols are written in a small language of their own, which `docs/language.md` describes. A
//! protocol declares *roles*. Each *actor* of a role has its own *registers*, or state variables,
//! and changes them by *rules*. *Claims* say what must be true of every run, or of some run.
//!
//! # Example
//!
//! This is part of a simplified Paxos:
//!
//! ```text
//! role acceptor
//!     promised = 0
//!
//!     on prepare(serial) from proposer
//!         when serial > promised
//!         promised = serial
//!         send promise(serial) to proposer
//!
//! never decreases acceptor.promised
//! ```
//!
//! [`compile`] takes it through three stages:
//!
//! 1. [`outline`] splits the lines into tokens, and nests them by their indentation.
//! 2. [`parse`] builds a syntax tree, in which `promised` is still a name.
//! 3. [`analysis`] resolves names and checks types. In the resulting program, `promised` is
//!    register 0 of its role, and `serial` is local variable 0 of the rule.
//!
//! Given the registers `[0]` and the message `prepare(3)`, an [`evaluate::RuleEvaluator`] then
//! returns an [`evaluate::Effect`]: the registers `[3]`, and `promise(3)` for the sender. Given the
//! registers `[5]`, the guard after `when` is false, and there is no effect.
//!
//! # What always holds
//!
//! - Any text gives either a program or diagnostics that point into the text, and never a panic.
//! - Evaluating a rule changes nothing, and depends on neither time nor chance. That is why the
//!   model checker can cache effects, and why a run can be replayed.
//!
//! [`program`] defines the compiled form. This package knows nothing of networks, time or pictures:
//! the package `simulation` applies effects and delivers messages.

pub mod ablation;
pub mod analysis;
pub mod ast;
pub mod builtin;
pub mod claim;
pub mod cluster;
mod conditions;
pub mod eval_expr;
pub mod evaluate;
pub mod foreign_syntax;
pub mod format;
pub mod highlight;
pub mod lexer;
pub mod order;
pub mod outline;
pub mod parse;
pub mod phrases;
pub mod program;
pub mod sole_actors;
pub mod step_sentence;
pub mod value;
pub mod visit;

use crate::analysis::uses::NameUse;
use crate::conditions::ExtendedProtocol;
use crate::lexer::{SpannedToken, Token};
use crate::program::{Claim, Program};
use diagnostic::{Diagnostic, Diagnostics, Source, Span};
use std::ops::Range;
use std::sync::Arc;

/// The maximum size of a protocol in bytes.
const BYTES_MAX: usize = 100_000;

/// Parses and checks a protocol.
///
/// # Errors
///
/// All syntax errors or, if there are none, all other errors.
pub fn compile(source: &Arc<Source>) -> Result<Program, Diagnostics> {
    if source.text.len() > BYTES_MAX {
        let message = format!("this protocol is too large ({} bytes)", source.text.len());
        let help = format!("the maximum is {BYTES_MAX} bytes");
        return Err(vec![
            Diagnostic::error(source.span(0..0), message).help(help),
        ]);
    }

    // After a syntax error, nothing else is checked: the broken line may declare a name.
    let tree = Arc::new(parse::parse_protocol(source)?);
    let program = analysis::check_protocol(source, &tree)?;

    // A protocol may use the name of a role for its only actor. Whether there is only one depends
    // on the cast, so this is checked for each cast that the protocol asks to have searched.
    for search in &program.searches {
        let ambiguous = sole_actors::find_ambiguous_uses(&program, &search.cast);
        if !ambiguous.is_empty() {
            return Err(ambiguous);
        }
    }
    Ok(program)
}

/// Resolves the names in a protocol, in source order. Editors call this while an author is typing,
/// so lines with syntax errors are skipped.
pub fn resolve_names(source: &Arc<Source>) -> Vec<NameUse> {
    if source.text.len() > BYTES_MAX {
        return Vec::new();
    }
    let (tree, _errors) = parse::parse_with_recovery(source);
    analysis::collect_name_uses(source, &Arc::new(tree))
}

/// Returns the string literals of a protocol, each with its range between the quotes.
pub fn string_literals(source: &Source) -> Vec<(Range<usize>, String)> {
    let mut texts = Vec::new();
    let mut start = 0;

    for line in source.text.split('\n') {
        for SpannedToken { token, range } in lexer::tokenize(source, start..start + line.len()) {
            if let Token::Text(text) = token {
                let between_quotes = range.start + 1..range.end - 1;
                texts.push((between_quotes, text));
            }
        }

        start += line.len() + 1;
    }
    texts
}

/// Makes a text fit for a string literal. The language has no escapes, so quotes and line breaks
/// are replaced.
pub fn sanitize_literal(text: &str) -> String {
    text.replace('"', "”").replace('\n', " ")
}

/// Returns the source with the content of each string literal replaced by the result of `replace`.
pub fn map_string_literals(source: &Source, replace: impl Fn(&str) -> String) -> Arc<Source> {
    let mut text = String::new();
    let mut offset = 0;

    for (range, literal) in string_literals(source) {
        text.push_str(&source.text[offset..range.start]);
        text.push_str(&replace(&literal));
        offset = range.end;
    }

    text.push_str(&source.text[offset..]);
    Source::new(source.path.as_str(), text)
}

/// Compiles conditions from another file, such as the `until` of a story, against this protocol.
/// Returns one claim for each, in the same order.
///
/// # Errors
///
/// All errors in the conditions, with spans in their own file.
pub fn compile_conditions(
    program: &Program,
    conditions: &[(&str, Span)],
) -> Result<Vec<Claim>, Diagnostics> {
    if conditions.is_empty() {
        return Ok(Vec::new());
    }

    ExtendedProtocol::new(program, conditions).compile()
}
