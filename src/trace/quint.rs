//! Locates the states in the output of `quint run`.

use crate::diagnostic::Source;
use crate::trace::parse::{Parser, Unexpected};
use crate::trace::written::{Names, Places, Verdict, Written, WrittenState, short_name};
use std::sync::Arc;

/// The text before the number of a state.
const HEADER: &str = "[State ";

/// Returns whether a state begins on one of these lines.
pub fn is_header<'l>(mut lines: impl Iterator<Item = &'l str>) -> bool {
    lines.any(|line| line.trim_start().starts_with(HEADER))
}

/// Parses Quint's output. If it has several traces, the last one counts.
pub fn read(source: &Arc<Source>) -> Result<Written, Unexpected> {
    let text = &source.text;
    let mut trace = Written::new(source);
    trace.verdict = verdict(text);

    let mut names = Names::default();
    let mut offset = 0;
    while let Some(found) = text[offset..].find(HEADER) {
        let start = offset + found + HEADER.len();
        let number = text[start..].split(']').next().unwrap_or_default().parse();
        offset = start;
        // Something else in the text may look similar.
        let Ok(number) = number else { continue };

        let mut parser = Parser::new(text, start);
        let variables = match state(&mut parser, &mut names) {
            Ok(variables) => variables,
            Err(unexpected) => return trace.until(Err(unexpected)),
        };
        offset = parser.at;

        // A number that is no larger than the last one begins another trace.
        let last = trace.states.last();
        if last.is_some_and(|last| last.number >= number) {
            trace.states.clear();
        }
        trace.states.push(WrittenState {
            number,
            action: None,
            variables,
        });
    }
    Ok(trace)
}

/// Parses the rest of `[State 1] { … }`, starting at the number.
fn state(parser: &mut Parser<'_>, names: &mut Names) -> Result<Places, Unexpected> {
    parser.name()?;
    parser.expect("]")?;
    parser.expect("{")?;
    fields(parser, names)
}

/// Parses the verdict that Quint prints below the last state. Newer versions name the violated
/// invariant.
fn verdict(text: &str) -> Verdict {
    let mut markers = ["[violation]", "Invariant violated"].iter();
    if !markers.any(|markers| text.contains(markers)) {
        return Verdict::Fine;
    }

    let mut names = text
        .lines()
        .filter_map(|line| line.trim().strip_prefix('❌'));
    Verdict::Broken(names.next_back().map(|name| name.trim().to_string()))
}

/// Parses a record after its opening brace, and returns the range of each field's value without
/// parsing it.
pub fn fields(parser: &mut Parser<'_>, names: &mut Names) -> Result<Places, Unexpected> {
    let mut fields = Vec::new();
    parser.each("}", |parser| {
        let name = parser.name()?;
        parser.expect(":")?;
        fields.push((names.get(short_name(&name)), parser.skip()?));
        Ok(())
    })?;
    Ok(fields)
}
