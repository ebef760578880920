//! A trace whose states have been located, but whose values are still ranges of the text. Most of a
//! long trace is never shown, so values are parsed on demand.

use crate::itf;
use crate::names::humanize_name;
use crate::parse::{self, ParseError};
use crate::value::Value;
use diagnostic::{Diagnostic, Source};
use std::borrow::Cow;
use std::cmp::Ordering;
use std::ops::Range;
use std::rc::Rc;
use std::sync::Arc;

/// A trace with unparsed values.
#[derive(Debug)]
pub struct RawTrace {
    /// The text.
    pub source: Arc<Source>,
    /// The states, in their order.
    pub states: Vec<RawState>,
    /// The way the trace continues after its last state.
    pub end: TraceEnd,
    /// The tool's verdict on the trace.
    pub verdict: TraceVerdict,
    /// Reports of states that are missing or incomplete.
    pub diagnostics: Vec<Diagnostic>,
}

/// The names of variables, each with the range of its value in the text.
pub type VariableRanges = Vec<(Rc<str>, Range<usize>)>;

/// A state with unparsed values.
#[derive(Clone, Debug, Default)]
pub struct RawState {
    /// The number that the tool gives to it.
    pub number: usize,
    /// The name of the action that led to it, if there is one.
    pub action: Option<String>,
    /// The variables with the ranges of their values.
    pub variables: VariableRanges,
}

/// The way a trace continues after its last state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TraceEnd {
    /// The trace does not say.
    Open,
    /// The last state repeats forever.
    Stutters,
    /// The states from the one with this number on repeat forever.
    Repeats(usize),
}

/// The tool's verdict on a trace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TraceVerdict {
    /// Nothing is wrong, or the tool does not say.
    NoViolation,
    /// A claim is violated. Holds its name, if the tool prints it.
    Violation(Option<String>),
    /// There is no next state.
    Deadlock,
}

/// A state with parsed values.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct State {
    /// The number that the tool gives to it.
    pub number: usize,
    /// The name of the action that led to it, if there is one.
    pub action: Option<String>,
    /// The variables, in the order in which the tool writes them.
    pub variables: Vec<(Rc<str>, Rc<Value>)>,
}

/// Converts a syntax error in a trace into a diagnostic.
pub fn parse_error_diagnostic(source: &Arc<Source>, error: ParseError) -> Box<Diagnostic> {
    let is_truncated = error.is_unexpected_eof(&source.text);
    let ParseError {
        range: at,
        expected,
    } = error;
    let is_token = expected.chars().all(|letter| letter.is_ascii_punctuation());
    let quote = if is_token { "`" } else { "" };
    let message = format!("cannot parse this trace: expected {quote}{expected}{quote}");
    let help = if is_truncated {
        "the file is truncated; generate it again with the model checker"
    } else {
        "use the model checker's output unmodified; if you did, please report a bug"
    };
    Box::new(Diagnostic::error(source.span(at), message).help(help))
}

impl RawTrace {
    /// Creates a trace without states.
    pub fn new(source: &Arc<Source>) -> RawTrace {
        RawTrace {
            source: source.clone(),
            states: Vec::new(),
            end: TraceEnd::Open,
            verdict: TraceVerdict::NoViolation,
            diagnostics: Vec::new(),
        }
    }

    /// Returns the trace, given the result of parsing it. A text that is truncated after at least
    /// one state causes a warning instead of an error.
    pub fn finish_tolerating_truncation(
        mut self,
        result: Result<(), ParseError>,
    ) -> Result<RawTrace, ParseError> {
        match result {
            Err(unexpected)
                if self.states.is_empty() || !unexpected.is_unexpected_eof(&self.source.text) =>
            {
                return Err(unexpected);
            }
            Err(unexpected) => self.mark_truncated(unexpected.range),
            Ok(()) => {}
        }
        Ok(self)
    }

    /// Warns that the text ends in the middle of a state, and resets the verdict, which the
    /// remaining states do not support.
    pub fn mark_truncated(&mut self, range: Range<usize>) {
        self.end = TraceEnd::Open;
        self.verdict = TraceVerdict::NoViolation;

        let message = "this trace ends in the middle of a state, which is skipped";
        let help = "to show how it ends, save the model checker's complete output";
        let warning = Diagnostic::warning(self.source.span(range), message);
        self.diagnostics.push(warning.help(help));
    }

    /// Drops the last state if the text ends before it does.
    pub fn drop_truncated_last_state(&mut self) {
        let last = self.states.len() - 1;
        let text = &self.source.text;
        let cut = self.states[last].variables.iter().find_map(|(_, range)| {
            let unexpected = parse::parse_value_in_range(text, range.clone()).err()?;
            unexpected
                .is_unexpected_eof(text)
                .then_some(unexpected.range)
        });
        // The only state is never dropped: parsing it reports the error instead.
        if let Some(error_range) = cut.filter(|_| last > 0) {
            self.states.pop();
            self.mark_truncated(error_range);
        }
    }

    /// Fills in the variables that a state omits because they have not changed. Drops the states
    /// before the first one with variables.
    pub fn fill_omitted_variables(&mut self) {
        let mut previous: VariableRanges = Vec::new();

        for state in &mut self.states {
            if state.variables.len() < previous.len() {
                let changed = std::mem::replace(&mut state.variables, previous);
                for (name, range) in changed {
                    match state.variables.iter_mut().find(|(known, _)| *known == name) {
                        Some(known) => known.1 = range,
                        None => state.variables.push((name, range)),
                    }
                }
            }

            previous = state.variables.clone();
        }
        self.states.retain(|state| !state.variables.is_empty());
    }

    /// Reports gaps in the numbers of the states. One between two states is an error, because a
    /// slide would credit a single action with the changes of several.
    pub fn report_missing_states(&mut self) {
        let first = &self.states[0];
        // Tools begin at 0 or 1, so only a larger first number is a gap.
        let before = (first.number > 1).then_some((0, first));
        let pairs = self
            .states
            .windows(2)
            .map(|pair| (pair[0].number, &pair[1]));

        for (before, state) in before.into_iter().chain(pairs) {
            let (from, to) = (before + 1, state.number - 1);
            let message = match to.cmp(&from) {
                Ordering::Less => continue,
                Ordering::Equal => format!("state {from} is missing"),
                Ordering::Greater if to == from + 1 => {
                    format!("states {from} and {to} are missing")
                }
                Ordering::Greater => format!("states {from} to {to} are missing"),
            };

            let span = self.source.span(state.variables[0].1.clone());
            let help = "some lines of the trace are missing; save the model checker's output again";
            let diagnostic = match state.number == first.number {
                true => Diagnostic::warning(span, message),
                false => Diagnostic::error(span, message),
            };
            self.diagnostics.push(diagnostic.help(help));
        }
    }

    /// Parses the state at `index`. `previous` is the parsed state before it, if available; values
    /// with the same text are shared with it instead of being parsed again.
    pub fn parse_state(
        &self,
        index: usize,
        previous: Option<&State>,
    ) -> Result<State, Box<Diagnostic>> {
        let raw = &self.states[index];
        let text = &self.source.text;
        let earlier = previous
            .and_then(|_| index.checked_sub(1))
            .map(|index| &self.states[index].variables);

        let mut variables = Vec::with_capacity(raw.variables.len());
        for (position, (name, range)) in raw.variables.iter().enumerate() {
            let known = earlier.and_then(|all| all.get(position)).zip(previous);
            let same = known.filter(|((other, other_range), previous)| {
                other == name
                    && text[other_range.clone()] == text[range.clone()]
                    && previous.variables.len() > position
            });

            let value = match same {
                Some((_, previous)) => previous.variables[position].1.clone(),
                None => {
                    let value = parse::parse_value_in_range(text, range.clone())
                        .map_err(|unexpected| parse_error_diagnostic(&self.source, unexpected))?;
                    Rc::new(itf::decode_itf_value(value))
                }
            };
            variables.push((name.clone(), value));
        }

        let mut state = State {
            number: raw.number,
            action: raw.action.clone(),
            variables,
        };

        state.infer_action_from_variables();
        Ok(state)
    }
}

/// The variables in which Quint records the name of the action, and its nondeterministic choices.
const ACTION_VARIABLES: [&str; 2] = ["mbt::actionTaken", "action_taken"];
const CHOICE_VARIABLES: [&str; 2] = ["mbt::nondetPicks", "nondet_picks"];

impl State {
    /// Sets the action from the variable in which Quint or the model records it, unless the tool
    /// has given a more specific name than `Next`.
    fn infer_action_from_variables(&mut self) {
        if self
            .action
            .as_deref()
            .is_some_and(|action| action != "Next")
        {
            return;
        }

        let action = self.variables.iter().rev().find_map(|(name, value)| {
            if !ACTION_VARIABLES.contains(&&**name) && !is_last_action_variable(name) {
                return None;
            }
            // The variable holds either the name itself, or a record with the field `name`.
            let named = value.lookup_key("name").unwrap_or(Cow::Borrowed(&**value));
            named.as_atom().map(str::to_string)
        });
        self.action = action.or(self.action.take());
    }

    /// Returns the value of a variable.
    pub fn variable_value(&self, name: &str) -> Option<&Value> {
        let (_, value) = self.variables.iter().find(|(known, _)| &**known == name)?;
        Some(value)
    }

    /// Returns the variables of the model, without those that tools add or that only name the
    /// action.
    pub fn model_variables(&self) -> impl Iterator<Item = &(Rc<str>, Rc<Value>)> {
        let own = self
            .variables
            .iter()
            .filter(|(name, _)| !is_added_by_quint(name) && !name.starts_with("__"));
        own.filter(|(name, _)| !is_last_action_variable(name))
    }
}

/// Returns whether Quint adds a variable of this name.
fn is_added_by_quint(name: &str) -> bool {
    ACTION_VARIABLES.contains(&name) || CHOICE_VARIABLES.contains(&name)
}

/// Returns whether the name suggests that a variable records the last action. Many models have one,
/// to make traces readable.
fn is_last_action_variable(name: &str) -> bool {
    matches!(
        &*humanize_name(name),
        "event" | "action" | "last event" | "last action" | "action taken"
    )
}

/// Removes the module from the name of a variable: `consensus::ch` becomes `ch`. Quint's own
/// variables keep theirs, by which they are recognized.
pub fn strip_module_prefix(name: &str) -> &str {
    if is_added_by_quint(name) {
        return name;
    }
    name.rsplit("::").next().unwrap_or(name)
}

/// Interns the names of variables, which repeat in every state.
#[derive(Default)]
pub struct NameInterner(Vec<Rc<str>>);

impl NameInterner {
    /// Returns the shared copy of `name`.
    pub fn intern(&mut self, name: &str) -> Rc<str> {
        if let Some(known) = self.0.iter().find(|known| &***known == name) {
            return known.clone();
        }
        self.0.push(name.into());
        self.0[self.0.len() - 1].clone()
    }
}
