//! Compiles the source of a protocol into a program, and evaluates the program's rules.
//!
//! The language is described in `docs/language.md`. [`outline`] tokenizes the lines and
//! groups them by indentation, [`compile`] builds the AST, [`analysis`] resolves names, checks
//! types and lowers the AST to a [`Program`], and [`evaluate`] runs its rules. This package knows
//! nothing about worlds, time or pictures.

pub mod ablation;
pub mod analysis;
pub mod ast;
pub mod builtin;
pub mod claim;
pub mod cluster;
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
    let program = analysis::check_protocol(source, &Arc::new(parse::parse_protocol(source)?))?;
    for search in &program.searches {
        let ambiguous = sole_actors::find_ambiguous_uses(&program, &search.cast);
        if !ambiguous.is_empty() {
            return Err(ambiguous);
        }
    }
    Ok(program)
}

/// Resolves the names in a protocol, in source order. Lines with syntax errors are skipped.
pub fn resolve_names(source: &Arc<Source>) -> Vec<NameUse> {
    if source.text.len() > BYTES_MAX {
        return Vec::new();
    }
    analysis::collect_name_uses(source, &Arc::new(parse::parse_with_recovery(source).0))
}

/// Returns the string literals of a protocol, each with its range between the quotes.
pub fn string_literals(source: &Source) -> Vec<(Range<usize>, String)> {
    let mut texts = Vec::new();
    let mut start = 0;

    for line in source.text.split('\n') {
        for SpannedToken { token, range } in lexer::tokenize(source, start..start + line.len()) {
            if let Token::Text(text) = token {
                texts.push((range.start + 1..range.end - 1, text));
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

/// Compiles conditions from another file against this protocol. Each becomes a claim.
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

    // Their names can be resolved only together with the protocol, so each is appended to its
    // source as a goal.
    let mut text = format!("{}\n", program.source.text);
    let mut starts = Vec::new();
    for (index, (condition, _)) in conditions.iter().enumerate() {
        text.push_str(&format!(
            "goal {}{index}\n    ",
            unused_claim_prefix(program)
        ));
        starts.push(text.len());
        text.push_str(&condition.replace('\n', " "));
        text.push('\n');
    }

    let source = Source::new(program.source.path.as_str(), text);
    let tree = parse::parse_appended(
        &source,
        program.source.text.len() + 1,
        (*program.ast).clone(),
    );
    let extended = tree.and_then(|tree| analysis::check_protocol(&source, &Arc::new(tree)));
    let errors = match extended {
        Ok(mut extended) => {
            let ambiguous = sole_actors::find_ambiguous_uses(&extended, &program.scene_cast);
            if ambiguous.is_empty() {
                return Ok(extended
                    .claims
                    .split_off(extended.claims.len() - conditions.len()));
            }
            ambiguous
        }
        Err(errors) => errors,
    };

    let mut condition_errors = Vec::new();
    for mut error in errors {
        let range = error.place.range.clone();
        if range.start < program.source.text.len() {
            continue;
        }

        // Move the span from the extended source back to the condition that it came from.
        let index = starts
            .iter()
            .rposition(|start| *start <= range.start)
            .unwrap_or(0);
        let (text, span) = &conditions[index];

        // A single name may also be that of a claim.
        if let Some(suggestion) = error.help.as_mut().and_then(|it| it.instead.as_mut())
            && suggestion.of == text.trim()
        {
            let claims = program.claims.iter().map(|claim| claim.name.clone());
            suggestion.known.extend(claims);
        }

        // An error in the `goal` line of the first condition lies before its start.
        let [start, end] = [range.start, range.end].map(|it| it.saturating_sub(starts[index]));
        condition_errors.push(Diagnostic {
            place: span_within_condition(text, span, start..end),
            also: Vec::new(),
            ..error
        });
    }

    Err(condition_errors)
}

/// Returns a prefix that the name of no claim begins with.
fn unused_claim_prefix(program: &Program) -> String {
    let mut name = "told".to_string();
    let is_used = |name: &str| program.claims.iter().any(|it| it.name.starts_with(name));
    while is_used(&name) {
        name.push('_');
    }
    name.push('_');
    name
}

/// Returns the span of a part of a condition if its file contains the condition literally, and
/// otherwise the span of the whole condition.
fn span_within_condition(condition: &str, span: &Span, part: Range<usize>) -> Span {
    let source_text = &span.source.text[span.range.clone()];
    match source_text
        .find(condition)
        .filter(|_| part.end <= condition.len())
    {
        Some(offset) => {
            let start = span.range.start + offset;
            span.source.span(start + part.start..start + part.end)
        }
        None => span.clone(),
    }
}
