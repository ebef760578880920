//! Extracts the verdict from a trace of Apalache. Its files do not state it: the loop of a run and
//! the violated property are encoded in variables that Apalache adds to those of the model.

use crate::raw::{RawTrace, State, TraceEnd, TraceVerdict};
use crate::value::Value;

/// The variable that is true in the states of the loop.
const IN_LOOP_VARIABLE: &str = "__InLoop";
/// The prefix of the variables that hold a copy of the state in which the loop begins.
const SAVED_PREFIX: &str = "__saved_";
/// The suffix of the variable that is named after the violated property.
const PROPERTY_SUFFIX: &str = "_init";

/// Returns whether a file with this description is a counterexample from Apalache. The names of
/// files that only show a run begin with `example`.
pub fn is_apalache_counterexample(description: &str, path: &str) -> bool {
    let name = path.rsplit(['/', '\\']).next().unwrap_or(path);
    description.starts_with("Created by Apalache") && !name.starts_with("example")
}

/// Detects a loop and the property that it violates, and records both in `trace`. The last state of
/// such a trace equals the one in which the loop begins.
pub fn mark_apalache_loop(trace: &mut RawTrace) {
    let Some(last) = trace.states.len().checked_sub(1) else {
        return;
    };

    let names = trace.states[last].variables.iter().map(|(name, _)| name);
    let mut properties = names.filter_map(|name| name.strip_suffix(PROPERTY_SUFFIX));
    let property = properties.next_back().map(str::to_string);

    let Some(last_state) = trace.parse_state(last, None).ok() else {
        return;
    };
    if last_state
        .variable_value(IN_LOOP_VARIABLE)
        .and_then(Value::as_bool)
        != Some(true)
    {
        return;
    }

    let loop_start = (0..last).rev().find(|index| {
        let state = trace.parse_state(*index, None);
        state.is_ok_and(|state| matches_saved_loop_state(&state, &last_state))
    });

    if let Some(loop_start) = loop_start {
        trace.end = TraceEnd::Repeats(trace.states[loop_start].number);
        trace.verdict = TraceVerdict::Violation(property.clone());
    }

    // The variable of the property says nothing about the model.
    let added = property.map(|name| name + PROPERTY_SUFFIX);
    for state in &mut trace.states {
        let variables = &mut state.variables;
        variables.retain(|(name, _)| Some(&**name) != added.as_deref());
    }
}

/// Returns whether `state` has the values that are saved in `last_state`.
fn matches_saved_loop_state(state: &State, last_state: &State) -> bool {
    let mut saved = last_state.variables.iter().filter_map(|(name, value)| {
        let name = name.strip_prefix(SAVED_PREFIX)?;
        Some((name, value))
    });
    saved.all(|(name, value)| state.variable_value(name) == Some(&**value))
}
