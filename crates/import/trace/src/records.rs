//! Locates the states in a TLA+ sequence of records, as the Toolbox copies it and as TLC writes it
//! in trace exploration modules.

use crate::parse::{ParseError, ValueParser};
use crate::raw::{NameInterner, RawState, RawTrace, TraceVerdict};
use diagnostic::Source;
use std::sync::Arc;

/// The field in which the Toolbox keeps the number of a state and its action.
const ACTION_FIELD: &str = "_TEAction";

/// Returns the offset of the first `<<` that opens a sequence of records.
pub fn find_record_sequence(text: &str) -> Option<usize> {
    let mut candidates = text.match_indices("<<").map(|(offset, _)| offset);
    candidates.find(|offset| {
        let mut parser = ValueParser::new(text, *offset + 2);
        parser.consume_if_next("(");
        parser.consume_if_next("[") && parser.parse_name().is_ok() && parser.consume_if_next("|->")
    })
}

/// Parses the sequence that begins at `offset`.
pub fn parse_record_sequence(source: &Arc<Source>, offset: usize) -> Result<RawTrace, ParseError> {
    let mut parser = ValueParser::new(&source.text, offset);
    let mut names = NameInterner::default();
    let mut trace = RawTrace::new(source);
    // Only counterexamples can be copied.
    trace.verdict = TraceVerdict::Violation(None);

    parser.expect("<<")?;
    let result = parser.parse_comma_separated(">>", |parser| {
        let state = parse_state_record(parser, &mut names, trace.states.len() + 1)?;
        trace.states.push(state);
        Ok(())
    });
    trace.finish_tolerating_truncation(result)
}

/// Parses one record, which may be in parentheses, as a state.
fn parse_state_record(
    parser: &mut ValueParser<'_>,
    names: &mut NameInterner,
    number: usize,
) -> Result<RawState, ParseError> {
    let mut state = RawState {
        number,
        ..RawState::default()
    };

    let is_in_parentheses = parser.consume_if_next("(");
    parser.expect("[")?;

    parser.parse_comma_separated("]", |parser| {
        let name = parser.parse_name()?;
        parser.expect("|->")?;

        if name == ACTION_FIELD {
            let action = parser.parse_value()?;
            let name = action.lookup_key("name").map(|name| name.to_flat_string());
            state.action = name.filter(|name| name != "Initial predicate");
        } else {
            state
                .variables
                .push((names.intern(&name), parser.skip_value()?));
        }
        Ok(())
    })?;

    if is_in_parentheses {
        parser.expect(")")?;
    }
    Ok(state)
}
