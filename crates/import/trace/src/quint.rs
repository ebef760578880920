//! Locates the states in the output of `quint run`.

use crate::parse::{ParseError, ValueParser};
use crate::raw::{
    NameInterner, RawState, RawTrace, TraceVerdict, VariableRanges, strip_module_prefix,
};
use diagnostic::Source;
use std::sync::Arc;

/// The text before the number of a state.
const STATE_HEADER_PREFIX: &str = "[State ";

/// Returns whether a state begins on one of these lines.
pub fn has_state_header<'l>(mut lines: impl Iterator<Item = &'l str>) -> bool {
    lines.any(|line| line.trim_start().starts_with(STATE_HEADER_PREFIX))
}

/// Parses Quint's output. If it has several traces, the last one counts.
pub fn parse_quint_output(source: &Arc<Source>) -> Result<RawTrace, ParseError> {
    let text = &source.text;
    let mut trace = RawTrace::new(source);
    trace.verdict = parse_verdict(text);

    let mut names = NameInterner::default();
    let mut offset = 0;
    while let Some(found) = text[offset..].find(STATE_HEADER_PREFIX) {
        let start = offset + found + STATE_HEADER_PREFIX.len();
        let number = text[start..].split(']').next().unwrap_or_default().parse();
        offset = start;
        // Something else in the text may look similar.
        let Ok(number) = number else { continue };

        let mut parser = ValueParser::new(text, start);
        let variables = match parse_state_variables(&mut parser, &mut names) {
            Ok(variables) => variables,
            Err(unexpected) => return trace.finish_tolerating_truncation(Err(unexpected)),
        };
        offset = parser.offset;

        // A number that is no larger than the last one begins another trace.
        let last = trace.states.last();
        if last.is_some_and(|last| last.number >= number) {
            trace.states.clear();
        }
        trace.states.push(RawState {
            number,
            action: None,
            variables,
        });
    }
    Ok(trace)
}

/// Parses the rest of `[State 1] { … }`, starting at the number.
fn parse_state_variables(
    parser: &mut ValueParser<'_>,
    names: &mut NameInterner,
) -> Result<VariableRanges, ParseError> {
    parser.parse_name()?;
    parser.expect("]")?;
    parser.expect("{")?;
    parse_field_ranges(parser, names)
}

/// Parses the verdict that Quint prints below the last state. Newer versions name the violated
/// invariant.
fn parse_verdict(text: &str) -> TraceVerdict {
    let mut markers = ["[violation]", "Invariant violated"].iter();
    if !markers.any(|markers| text.contains(markers)) {
        return TraceVerdict::NoViolation;
    }

    let mut names = text
        .lines()
        .filter_map(|line| line.trim().strip_prefix('❌'));
    TraceVerdict::Violation(names.next_back().map(|name| name.trim().to_string()))
}

/// Parses a record after its opening brace, and returns the range of each field's value without
/// parsing it.
pub fn parse_field_ranges(
    parser: &mut ValueParser<'_>,
    names: &mut NameInterner,
) -> Result<VariableRanges, ParseError> {
    let mut fields = Vec::new();
    parser.parse_comma_separated("}", |parser| {
        let name = parser.parse_name()?;
        parser.expect(":")?;
        fields.push((
            names.intern(strip_module_prefix(&name)),
            parser.skip_value()?,
        ));
        Ok(())
    })?;
    Ok(fields)
}
