//! Locates the states in TLC's output. Also handles `-tool`, which the Toolbox and VS Code use, and
//! `-difftrace`, which omits unchanged variables.

use crate::raw::{NameInterner, RawState, RawTrace, TraceEnd, TraceVerdict};
use diagnostic::Source;
use std::sync::Arc;

/// Parses TLC's output. If it has several traces, the last one counts.
pub fn parse_tlc_output(source: &Arc<Source>) -> RawTrace {
    let mut trace = TlcParser {
        trace: RawTrace::new(source),
        names: NameInterner::default(),
        is_in_state: false,
        nesting: BracketTracker::default(),
        state_end: 0,
    };

    let mut start = 0;
    for line in source.text.split_inclusive('\n') {
        let indentation = line.len() - line.trim_start().len();
        trace.parse_line(line.trim(), start + indentation);
        start += line.len();
    }

    trace.drop_incomplete_states();
    trace.trace
}

/// A line-by-line parser for TLC's output.
struct TlcParser {
    trace: RawTrace,
    names: NameInterner,
    /// Whether the following variables belong to the last state.
    is_in_state: bool,
    /// The open brackets and strings of the last value.
    nesting: BracketTracker,
    /// The offset at which the last line of a state ends.
    state_end: usize,
}

/// Tracks open brackets and strings, because a value may span any number of lines.
#[derive(Default)]
struct BracketTracker {
    brackets: usize,
    is_in_string: bool,
}

impl BracketTracker {
    fn scan_line(&mut self, line: &str) {
        let mut previous = ' ';
        for letter in line.chars() {
            match letter {
                '"' if previous != '\\' => self.is_in_string = !self.is_in_string,
                _ if self.is_in_string => {}
                '{' | '[' | '(' => self.brackets += 1,
                '}' | ']' | ')' => self.brackets = self.brackets.saturating_sub(1),
                '<' if previous == '<' => self.brackets += 1,
                '>' if previous == '>' => self.brackets = self.brackets.saturating_sub(1),
                _ => {}
            }
            // The second character of `<<`, `>>` or `\\` must not begin another pair.
            let is_used = letter == previous && matches!(letter, '<' | '>' | '\\');
            previous = if is_used { ' ' } else { letter };
        }
    }

    fn is_balanced(&self) -> bool {
        self.brackets == 0 && !self.is_in_string
    }
}

/// The line that begins a state, or says how the trace ends.
enum StateHeader<'l> {
    State(usize, Option<&'l str>),
    Stutters,
    BackTo(usize),
}

impl TlcParser {
    /// Parses a trimmed line that begins at `offset`. Unrecognized lines are ignored anywhere.
    fn parse_line(&mut self, line: &str, offset: usize) {
        if let Some(header) = parse_state_header(line) {
            self.apply_state_header(&header);
            self.state_end = offset + line.len();
        } else if line.starts_with("@!@!@") {
            // With `-tool`, such markers enclose each message, so this one ends the state.
            self.is_in_state = false;
        } else if self.is_in_state && self.try_parse_variable_line(line, offset) {
        } else if let Some(verdict) = parse_verdict(line) {
            self.trace.verdict = verdict;
            // In this case, the variables of a single state follow without a header.
            if line.ends_with("by the initial state:") {
                self.apply_state_header(&StateHeader::State(1, None));
            }
        }
    }

    fn apply_state_header(&mut self, header: &StateHeader<'_>) {
        let RawTrace { states, end, .. } = &mut self.trace;
        match *header {
            StateHeader::State(number, action) => {
                // A number that is no larger than the last one begins another trace.
                if states.last().is_some_and(|last| last.number >= number) {
                    states.clear();
                    *end = TraceEnd::Open;
                }
                states.push(RawState {
                    number,
                    action: action.map(str::to_string),
                    ..RawState::default()
                });
                self.is_in_state = true;
                self.nesting = BracketTracker::default();
            }
            StateHeader::Stutters => *end = TraceEnd::Stutters,
            StateHeader::BackTo(number) => *end = TraceEnd::Repeats(number),
        }
    }

    /// Parses `/\ name = value`, or a continuation line of the previous value. A model with a
    /// single variable has no `/\`. Returns `false` if the line is neither.
    fn try_parse_variable_line(&mut self, line: &str, offset: usize) -> bool {
        let Some(state) = self.trace.states.last_mut() else {
            return false;
        };

        let end = offset + line.len();
        let is_first = state.variables.is_empty();
        // A value goes on while a bracket or string is open, or if its line ended after the `=`.
        if let Some((_, range)) = state.variables.last_mut()
            && (!self.nesting.is_balanced() || range.start == range.end)
        {
            if range.start == range.end {
                range.start = offset;
            }
            range.end = end;
            self.state_end = end;
            self.nesting.scan_line(line);
            return true;
        }

        let conjunct = line.strip_prefix("/\\").or(line.strip_prefix('∧'));
        let Some((name, value)) = conjunct.unwrap_or(line).split_once('=') else {
            return false;
        };
        // Without `/\`, only a single word before the first `=` of a state is taken for a name.
        let is_only_variable = is_first && !name.trim().contains(' ');
        if conjunct.is_none() && !is_only_variable {
            return false;
        }

        let value = value.trim_start();
        let name = self.names.intern(name.trim());
        state.variables.push((name, end - value.len()..end));
        self.nesting = BracketTracker::default();
        self.nesting.scan_line(value);
        self.state_end = end;
        true
    }

    /// Drops states without variables, and the last state if the text ends before all its
    /// variables. A short state alone proves nothing, because `-difftrace` prints only what
    /// changes.
    fn drop_incomplete_states(&mut self) {
        let ends_in_state = self.state_end == self.trace.source.text.trim_end().len();
        let [first, between @ .., last] = &self.trace.states[..] else {
            return;
        };
        let n_variables = first.variables.len();
        let is_short = |state: &RawState| state.variables.len() < n_variables;
        // Complete states in between show that `-difftrace` is off.
        let has_full_states = !between.is_empty() && !between.iter().any(is_short);
        if ends_in_state && is_short(last) && (has_full_states || last.variables.is_empty()) {
            self.trace.states.pop();
            self.trace.mark_truncated(self.state_end..self.state_end);
        }

        // With `-difftrace`, an empty state is a step that changes nothing, so it has to stay.
        let states = &mut self.trace.states;
        let is_partial = |state: &RawState| (1..n_variables).contains(&state.variables.len());
        if n_variables > 1 && !states.iter().any(is_partial) {
            states.retain(|state| !state.variables.is_empty());
        }
    }
}

/// Parses `State 2: <Request line 43, col 3 …>`. With `-tool`, the first word is missing.
fn parse_state_header(line: &str) -> Option<StateHeader<'_>> {
    if let Some(rest) = line.strip_prefix("Back to state ") {
        return split_leading_number(rest).map(|(number, _)| StateHeader::BackTo(number));
    }

    let named = line.strip_prefix("State ");
    let (number, rest) = split_leading_number(named.unwrap_or(line))?;
    let rest = rest.strip_prefix(':')?.trim();

    match rest {
        "Stuttering" => Some(StateHeader::Stutters),
        _ if rest.starts_with("Back to state") => Some(StateHeader::BackTo(number)),
        // Any line may begin with `2:`. Without `State`, only an action in `<…>` makes a header.
        _ if named.is_none() && !rest.starts_with('<') => None,
        _ => Some(StateHeader::State(number, parse_action_name(rest))),
    }
}

/// Splits a text into its leading number and the rest.
fn split_leading_number(text: &str) -> Option<(usize, &str)> {
    let end = text.find(|letter: char| !letter.is_ascii_digit());
    let (number, rest) = text.split_at(end.unwrap_or(text.len()));
    Some((number.parse().ok()?, rest))
}

/// Returns the action name in `<Request line 43, col 3 to line 45, col 20 of module Allocator>`,
/// with its parameters if TLC prints them.
fn parse_action_name(text: &str) -> Option<&str> {
    let name = text.strip_prefix('<')?.trim_end_matches('>');
    let name = name.split(" line ").next().unwrap_or(name).trim();
    (!["Initial predicate", "Action", ""].contains(&name)).then_some(name)
}

/// Parses the line in which TLC says what the following trace violates.
fn parse_verdict(line: &str) -> Option<TraceVerdict> {
    let line = line.strip_prefix("Error: ").unwrap_or(line);
    if line.starts_with("Deadlock reached") {
        return Some(TraceVerdict::Deadlock);
    }

    let claims = [
        "Invariant ",
        "Action property ",
        "Temporal property ",
        "Property ",
    ];

    let rest = claims.iter().find_map(|kind| line.strip_prefix(kind));
    let ends = ["is violated", "was violated"];
    let named = rest.and_then(|rest| ends.iter().find_map(|end| rest.split_once(end)));
    // Apalache does not name a claim, and TLC identifies an unnamed one by its location in the
    // module.
    if let Some((name, _)) = named {
        let name = name.trim().to_string();
        let is_name = !name.is_empty() && !name.contains(' ');
        return Some(TraceVerdict::Violation(is_name.then_some(name)));
    }
    let is_property = line.starts_with("Temporal properties ");
    is_property.then_some(TraceVerdict::Violation(None))
}
