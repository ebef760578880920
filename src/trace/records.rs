//! Locates the states in a TLA+ sequence of records, as the Toolbox copies it and as TLC writes it
//! in trace exploration modules.

use crate::diagnostic::Source;
use crate::trace::parse::{Parser, Unexpected};
use crate::trace::written::{Names, Verdict, Written, WrittenState};
use std::sync::Arc;

/// The field in which the Toolbox keeps the number of a state and its action.
const ACTION: &str = "_TEAction";

/// Returns the offset of the first `<<` that opens a sequence of records.
pub fn start(text: &str) -> Option<usize> {
    let mut candidates = text.match_indices("<<").map(|(offset, _)| offset);
    candidates.find(|offset| {
        let mut parser = Parser::new(text, *offset + 2);
        parser.takes("(");
        parser.takes("[") && parser.name().is_ok() && parser.takes("|->")
    })
}

/// Parses the sequence that begins at `offset`.
pub fn read(source: &Arc<Source>, offset: usize) -> Result<Written, Unexpected> {
    let mut parser = Parser::new(&source.text, offset);
    let mut names = Names::default();
    let mut trace = Written::new(source);
    // Only counterexamples can be copied.
    trace.verdict = Verdict::Broken(None);

    parser.expect("<<")?;
    let result = parser.each(">>", |parser| {
        let state = state(parser, &mut names, trace.states.len() + 1)?;
        trace.states.push(state);
        Ok(())
    });
    trace.until(result)
}

/// Parses one record, which may be in parentheses, as a state.
fn state(
    parser: &mut Parser<'_>,
    names: &mut Names,
    number: usize,
) -> Result<WrittenState, Unexpected> {
    let mut state = WrittenState {
        number,
        ..WrittenState::default()
    };

    let is_in_parentheses = parser.takes("(");
    parser.expect("[")?;

    parser.each("]", |parser| {
        let name = parser.name()?;
        parser.expect("|->")?;

        if name == ACTION {
            let action = parser.value()?;
            let name = action.at("name").map(|name| name.in_short());
            state.action = name.filter(|name| name != "Initial predicate");
        } else {
            state.variables.push((names.get(&name), parser.skip()?));
        }
        Ok(())
    })?;

    if is_in_parentheses {
        parser.expect(")")?;
    }
    Ok(state)
}
