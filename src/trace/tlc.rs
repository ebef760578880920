//! Locates the states in TLC's output. Also handles `-tool`, which the Toolbox and VS Code use, and
//! `-difftrace`, which omits unchanged variables.

use crate::diagnostic::Source;
use crate::trace::written::{End, Names, Verdict, Written, WrittenState};
use std::sync::Arc;

/// Parses TLC's output. If it has several traces, the last one counts.
pub fn read(source: &Arc<Source>) -> Written {
    let mut trace = Trace {
        written: Written::new(source),
        names: Names::default(),
        is_in_state: false,
        value: OpenValue::default(),
        end: 0,
    };

    let mut start = 0;
    for line in source.text.split_inclusive('\n') {
        let indentation = line.len() - line.trim_start().len();
        trace.line(line.trim(), start + indentation);
        start += line.len();
    }

    trace.drop_incomplete();
    trace.written
}

/// A line-by-line parser for TLC's output.
struct Trace {
    written: Written,
    names: Names,
    /// Whether the following variables belong to the last state.
    is_in_state: bool,
    /// The open brackets and strings of the last value.
    value: OpenValue,
    /// The offset at which the last line of a state ends.
    end: usize,
}

/// Tracks open brackets and strings, because a value may span any number of lines.
#[derive(Default)]
struct OpenValue {
    brackets: usize,
    is_in_text: bool,
}

impl OpenValue {
    fn read(&mut self, line: &str) {
        let mut previous = ' ';
        for letter in line.chars() {
            match letter {
                '"' if previous != '\\' => self.is_in_text = !self.is_in_text,
                _ if self.is_in_text => {}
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

    fn is_complete(&self) -> bool {
        self.brackets == 0 && !self.is_in_text
    }
}

/// The line that begins a state, or says how the trace ends.
enum Header<'l> {
    State(usize, Option<&'l str>),
    Stutters,
    BackTo(usize),
}

impl Trace {
    /// Parses a trimmed line that begins at `offset`. Unrecognized lines are ignored anywhere.
    fn line(&mut self, line: &str, offset: usize) {
        if let Some(header) = header(line) {
            self.begin(&header);
            self.end = offset + line.len();
        } else if line.starts_with("@!@!@") {
            self.is_in_state = false;
        } else if self.is_in_state && self.variable(line, offset) {
        } else if let Some(verdict) = verdict(line) {
            self.written.verdict = verdict;
            // In this case, the variables of a single state follow without a header.
            if line.ends_with("by the initial state:") {
                self.begin(&Header::State(1, None));
            }
        }
    }

    fn begin(&mut self, header: &Header<'_>) {
        let Written { states, end, .. } = &mut self.written;
        match *header {
            Header::State(number, action) => {
                // A number that is no larger than the last one begins another trace.
                if states.last().is_some_and(|last| last.number >= number) {
                    states.clear();
                    *end = End::Open;
                }
                states.push(WrittenState {
                    number,
                    action: action.map(str::to_string),
                    ..WrittenState::default()
                });
                self.is_in_state = true;
                self.value = OpenValue::default();
            }
            Header::Stutters => *end = End::Stutters,
            Header::BackTo(number) => *end = End::Repeats(number),
        }
    }

    /// Parses `/\ name = value`, or a continuation line of the previous value. A model with a
    /// single variable has no `/\`. Returns `false` if the line is neither.
    fn variable(&mut self, line: &str, offset: usize) -> bool {
        let Some(state) = self.written.states.last_mut() else {
            return false;
        };

        let end = offset + line.len();
        let is_first = state.variables.is_empty();
        if let Some((_, range)) = state.variables.last_mut()
            && (!self.value.is_complete() || range.start == range.end)
        {
            if range.start == range.end {
                range.start = offset;
            }
            range.end = end;
            self.end = end;
            self.value.read(line);
            return true;
        }

        let conjunct = line.strip_prefix("/\\").or(line.strip_prefix('∧'));
        let Some((name, value)) = conjunct.unwrap_or(line).split_once('=') else {
            return false;
        };
        let is_only_variable = is_first && !name.trim().contains(' ');
        if conjunct.is_none() && !is_only_variable {
            return false;
        }

        let value = value.trim_start();
        let name = self.names.get(name.trim());
        state.variables.push((name, end - value.len()..end));
        self.value = OpenValue::default();
        self.value.read(value);
        self.end = end;
        true
    }

    /// Drops states without variables, and the last state if the text ends before all its
    /// variables. A short state alone proves nothing, because `-difftrace` prints only what
    /// changes.
    fn drop_incomplete(&mut self) {
        let ends_in_state = self.end == self.written.source.text.trim_end().len();
        let [first, between @ .., last] = &self.written.states[..] else {
            return;
        };
        let n_variables = first.variables.len();
        let is_short = |state: &WrittenState| state.variables.len() < n_variables;
        let has_full_states = !between.is_empty() && !between.iter().any(is_short);
        if ends_in_state && is_short(last) && (has_full_states || last.variables.is_empty()) {
            self.written.states.pop();
            self.written.cut_off(self.end..self.end);
        }

        let states = &mut self.written.states;
        let is_partial = |state: &WrittenState| (1..n_variables).contains(&state.variables.len());
        if n_variables > 1 && !states.iter().any(is_partial) {
            states.retain(|state| !state.variables.is_empty());
        }
    }
}

/// Parses `State 2: <Request line 43, col 3 …>`. With `-tool`, the first word is missing.
fn header(line: &str) -> Option<Header<'_>> {
    if let Some(rest) = line.strip_prefix("Back to state ") {
        return number(rest).map(|(number, _)| Header::BackTo(number));
    }

    let named = line.strip_prefix("State ");
    let (number, rest) = number(named.unwrap_or(line))?;
    let rest = rest.strip_prefix(':')?.trim();

    match rest {
        "Stuttering" => Some(Header::Stutters),
        _ if rest.starts_with("Back to state") => Some(Header::BackTo(number)),
        _ if named.is_none() && !rest.starts_with('<') => None,
        _ => Some(Header::State(number, action(rest))),
    }
}

/// Splits a text into its leading number and the rest.
fn number(text: &str) -> Option<(usize, &str)> {
    let end = text.find(|letter: char| !letter.is_ascii_digit());
    let (number, rest) = text.split_at(end.unwrap_or(text.len()));
    Some((number.parse().ok()?, rest))
}

/// Returns the action name in `<Request line 43, col 3 to line 45, col 20 of module Allocator>`,
/// with its parameters if TLC prints them.
fn action(text: &str) -> Option<&str> {
    let name = text.strip_prefix('<')?.trim_end_matches('>');
    let name = name.split(" line ").next().unwrap_or(name).trim();
    (!["Initial predicate", "Action", ""].contains(&name)).then_some(name)
}

/// Parses the line in which TLC says what the following trace violates.
fn verdict(line: &str) -> Option<Verdict> {
    let line = line.strip_prefix("Error: ").unwrap_or(line);
    if line.starts_with("Deadlock reached") {
        return Some(Verdict::Deadlock);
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
        return Some(Verdict::Broken(is_name.then_some(name)));
    }
    let is_property = line.starts_with("Temporal properties ");
    is_property.then_some(Verdict::Broken(None))
}
