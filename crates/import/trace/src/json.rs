//! Locates the states in a JSON trace: ITF from Apalache and Quint, or TLC's own format.

use crate::apalache;
use crate::parse::{ParseError, ValueParser};
use crate::quint::parse_field_ranges;
use crate::raw::{NameInterner, RawState, RawTrace, TraceEnd, TraceVerdict};
use diagnostic::Source;
use std::cmp::Ordering;
use std::collections::BTreeMap;
use std::sync::Arc;

/// Returns the offset at which a JSON trace begins. Other output may precede it.
pub fn find_json_start(text: &str) -> Option<usize> {
    if text.trim_start().starts_with(['{', '[']) {
        return Some(0);
    }
    text.find("\n{").map(|before| before + 1)
}

/// Parses the JSON trace that begins at `offset`.
pub fn parse_json_trace(source: &Arc<Source>, offset: usize) -> Result<RawTrace, ParseError> {
    let mut parser = ValueParser::new(&source.text, offset);
    let mut trace = JsonTraceBuilder {
        trace: RawTrace::new(source),
        names: NameInterner::default(),
        actions: BTreeMap::new(),
    };
    // A bare list has no field for a verdict, and is taken to be a counterexample.
    let result = if parser.consume_if_next("[") {
        trace.trace.verdict = TraceVerdict::Violation(None);
        trace.parse_state_list(&mut parser, 1)
    } else {
        trace.parse_trace_object(&mut parser)
    };

    let JsonTraceBuilder {
        trace: mut written,
        mut actions,
        ..
    } = trace;

    // Numbered states and their actions may come in any order, so they are joined only now.
    written.states.sort_by_key(|state| state.number);
    for state in &mut written.states {
        state.action = actions.remove(&state.number);
    }

    let mut written = written.finish_tolerating_truncation(result)?;
    apalache::mark_apalache_loop(&mut written);
    Ok(written)
}

/// The part of a JSON trace that has been parsed so far.
struct JsonTraceBuilder {
    trace: RawTrace,
    names: NameInterner,
    /// The names of actions, by the number of the state to which they lead.
    actions: BTreeMap<usize, String>,
}

impl JsonTraceBuilder {
    /// Parses the top-level object, or the counterexample nested in it.
    fn parse_trace_object(&mut self, parser: &mut ValueParser<'_>) -> Result<(), ParseError> {
        parser.expect("{")?;
        parser.parse_comma_separated("}", |parser| {
            let name = parser.parse_name()?;
            parser.expect(":")?;
            self.parse_top_level_field(&name, parser)
        })
    }

    /// Parses the value of the field `name`. Unknown fields are skipped.
    fn parse_top_level_field(
        &mut self,
        name: &str,
        parser: &mut ValueParser<'_>,
    ) -> Result<(), ParseError> {
        match name {
            // ITF numbers states from 0, and TLC from 1.
            "states" if parser.consume_if_next("[") => self.parse_state_list(parser, 0)?,
            // TLC writes `state` and `action`; newer versions nest them in `counterexample`.
            "counterexample" if parser.is_next_token("{") => self.parse_trace_object(parser)?,
            "state" if parser.consume_if_next("[") => self.parse_state_list(parser, 1)?,
            "action" if parser.consume_if_next("[") => {
                self.trace.verdict = TraceVerdict::Violation(None);
                parser.parse_comma_separated("]", |parser| self.parse_transition(parser))?;
            }
            "loop" => {
                let index = parser.parse_value()?;
                let index = index.as_atom().and_then(|index| index.parse().ok());
                self.trace.end = index.map_or(TraceEnd::Open, TraceEnd::Repeats);
            }
            "#meta" => {
                let meta = parser.parse_value()?;
                let meta_field = |name: &str| {
                    meta.lookup_key(name)
                        .map_or(String::new(), |value| value.to_flat_string())
                };

                let is_broken = meta_field("status") == "violation"
                    || apalache::is_apalache_counterexample(
                        &meta_field("description"),
                        &self.trace.source.path,
                    );
                if is_broken {
                    self.trace.verdict = TraceVerdict::Violation(None);
                }
            }
            _ => {
                parser.skip_value()?;
            }
        }
        Ok(())
    }

    /// Parses a list of states after its opening bracket. They are numbered from `first_number`,
    /// unless each is a pair `[number, state]`.
    fn parse_state_list(
        &mut self,
        parser: &mut ValueParser<'_>,
        first_number: usize,
    ) -> Result<(), ParseError> {
        parser.parse_comma_separated("]", |parser| {
            let is_numbered = parser.consume_if_next("[");
            let number = if is_numbered {
                parse_state_number(parser)?
            } else {
                first_number + self.trace.states.len()
            };

            parser.expect("{")?;
            let mut variables = parse_field_ranges(parser, &mut self.names)?;
            // In ITF, a state has a field for metadata, which is no variable.
            variables.retain(|(name, _)| &**name != "#meta");

            if is_numbered {
                parser.expect("]")?;
            }
            self.trace.states.push(RawState {
                number,
                action: None,
                variables,
            });
            Ok(())
        })
    }

    /// Parses one of TLC's transitions, `[state, action, next state]`. One that does not lead
    /// forward tells how the trace ends.
    fn parse_transition(&mut self, parser: &mut ValueParser<'_>) -> Result<(), ParseError> {
        parser.expect("[")?;
        let from = skip_numbered_state(parser)?;
        parser.expect(",")?;
        let name = parser
            .parse_value()?
            .lookup_key("name")
            .map(|name| name.to_flat_string());
        parser.expect(",")?;
        let to = skip_numbered_state(parser)?;
        parser.expect("]")?;
        match to.cmp(&from) {
            Ordering::Greater => self.actions.extend(name.map(|name| (to, name))),
            Ordering::Equal => self.trace.end = TraceEnd::Stutters,
            Ordering::Less => self.trace.end = TraceEnd::Repeats(to),
        }
        Ok(())
    }
}

/// Skips a pair `[number, state]`, and returns the number.
fn skip_numbered_state(parser: &mut ValueParser<'_>) -> Result<usize, ParseError> {
    parser.expect("[")?;
    let number = parse_state_number(parser)?;
    parser.skip_value()?;
    parser.expect("]")?;
    Ok(number)
}

/// Parses the number of a state, and the comma after it.
fn parse_state_number(parser: &mut ValueParser<'_>) -> Result<usize, ParseError> {
    let value = parser.parse_value()?;
    let number = value.as_atom().and_then(|number| number.parse().ok());
    let Some(number) = number else {
        return parser.fail_expecting("the number of a state");
    };
    parser.expect(",")?;
    Ok(number)
}
