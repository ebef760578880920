//! Compiles conditions that are written outside a protocol, such as in a scene.
//!
//! Their names can be resolved only together with the protocol. So we append each condition to a
//! copy of its source as a goal, and compile that:
//!
//! ```text
//! goal told_0
//!     some l in learners: l.request != none
//! ```
//!
//! Authors never see this text, so errors in it are moved back to where the condition was written.

use crate::program::{Claim, Program};
use crate::{analysis, parse, sole_actors};
use diagnostic::{Diagnostic, Diagnostics, Source, Span};
use std::ops::Range;
use std::sync::Arc;

/// The source of a protocol, followed by one goal for each condition.
///
/// **Invariant:** there is at least one condition, and they are in the order of their offsets.
pub struct ExtendedProtocol<'a> {
    program: &'a Program,
    source: Arc<Source>,
    conditions: Vec<AppendedCondition<'a>>,
}

struct AppendedCondition<'a> {
    text: &'a str,
    /// Where the author wrote it.
    origin: &'a Span,
    /// Where it begins in the extended source.
    offset: usize,
}

impl<'a> ExtendedProtocol<'a> {
    pub fn new(program: &'a Program, conditions: &'a [(&'a str, Span)]) -> Self {
        assert!(!conditions.is_empty(), "errors need a place to point at");
        let prefix = unused_claim_prefix(program);
        let mut source = format!("{}\n", program.source.text);
        let mut appended = Vec::new();
        for (index, (text, origin)) in conditions.iter().enumerate() {
            source.push_str(&format!("goal {prefix}{index}\n    "));
            appended.push(AppendedCondition {
                text,
                origin,
                offset: source.len(),
            });
            // A line break would end the condition. A space keeps all offsets as they are.
            source.push_str(&text.replace('\n', " "));
            source.push('\n');
        }
        ExtendedProtocol {
            program,
            source: Source::new(program.source.path.as_str(), source),
            conditions: appended,
        }
    }

    /// Returns a claim for each condition, or the errors in them.
    pub fn compile(&self) -> Result<Vec<Claim>, Diagnostics> {
        let protocol_end = self.program.source.text.len();
        self.compile_goals().map_err(|errors| {
            errors
                .into_iter()
                .filter(|error| error.place.range.start >= protocol_end)
                .map(|error| self.move_to_origin(error))
                .collect()
        })
    }

    fn compile_goals(&self) -> Result<Vec<Claim>, Diagnostics> {
        // The protocol has been parsed already, so parsing resumes at the first goal.
        let goals_start = self.program.source.text.len() + "\n".len();
        let tree = parse::parse_appended(&self.source, goals_start, (*self.program.ast).clone())?;
        let mut extended = analysis::check_protocol(&self.source, &Arc::new(tree))?;

        let ambiguous = sole_actors::find_ambiguous_uses(&extended, &self.program.scene_cast);
        if !ambiguous.is_empty() {
            return Err(ambiguous);
        }
        let first_goal = extended.claims.len() - self.conditions.len();
        Ok(extended.claims.split_off(first_goal))
    }

    /// Makes an error in the extended source point at the condition that it came from.
    fn move_to_origin(&self, mut error: Diagnostic) -> Diagnostic {
        let range = error.place.range.clone();
        // An error in the first `goal` line lies before all conditions.
        let condition = self
            .conditions
            .iter()
            .rfind(|condition| condition.offset <= range.start)
            .unwrap_or(&self.conditions[0]);

        // If the condition is a single unknown name, the author may have meant a claim.
        if let Some(suggestion) = error.help.as_mut().and_then(|help| help.instead.as_mut())
            && suggestion.of == condition.text.trim()
        {
            let claims = self.program.claims.iter().map(|claim| claim.name.clone());
            suggestion.known.extend(claims);
        }

        Diagnostic {
            place: condition.original_span(range),
            also: Vec::new(),
            ..error
        }
    }
}

impl AppendedCondition<'_> {
    /// Converts a range of the extended source to a span in the author's file. If that file does
    /// not contain the condition literally, perhaps because of escapes, returns the whole origin.
    fn original_span(&self, range: Range<usize>) -> Span {
        let start = range.start.saturating_sub(self.offset);
        let end = range.end.saturating_sub(self.offset);
        let written = &self.origin.source.text[self.origin.range.clone()];
        match written.find(self.text) {
            Some(position) if end <= self.text.len() => {
                let base = self.origin.range.start + position;
                self.origin.source.span(base + start..base + end)
            }
            _ => self.origin.clone(),
        }
    }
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
