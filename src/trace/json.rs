//! Locates the states in a JSON trace: ITF from Apalache and Quint, or TLC's own format.

use crate::diagnostic::Source;
use crate::trace::apalache;
use crate::trace::parse::{Parser, Unexpected};
use crate::trace::quint::fields;
use crate::trace::written::{End, Names, Verdict, Written, WrittenState};
use std::cmp::Ordering;
use std::collections::BTreeMap;
use std::sync::Arc;

/// Returns the offset at which a JSON trace begins. Other output may precede it.
pub fn start(text: &str) -> Option<usize> {
    if text.trim_start().starts_with(['{', '[']) {
        return Some(0);
    }
    text.find("\n{").map(|before| before + 1)
}

/// Parses the JSON trace that begins at `offset`.
pub fn read(source: &Arc<Source>, offset: usize) -> Result<Written, Unexpected> {
    let mut parser = Parser::new(&source.text, offset);
    let mut trace = Trace {
        written: Written::new(source),
        names: Names::default(),
        actions: BTreeMap::new(),
    };
    let result = if parser.takes("[") {
        trace.written.verdict = Verdict::Broken(None);
        trace.states(&mut parser, 1)
    } else {
        trace.parts(&mut parser)
    };

    let Trace {
        mut written,
        mut actions,
        ..
    } = trace;

    written.states.sort_by_key(|state| state.number);
    for state in &mut written.states {
        state.action = actions.remove(&state.number);
    }

    let mut written = written.until(result)?;
    apalache::read_loop(&mut written);
    Ok(written)
}

/// The part of a JSON trace that has been parsed so far.
struct Trace {
    written: Written,
    names: Names,
    /// The names of actions, by the number of the state to which they lead.
    actions: BTreeMap<usize, String>,
}

impl Trace {
    /// Parses the top-level object, or the counterexample nested in it.
    fn parts(&mut self, parser: &mut Parser<'_>) -> Result<(), Unexpected> {
        parser.expect("{")?;
        parser.each("}", |parser| {
            let name = parser.name()?;
            parser.expect(":")?;
            self.part(&name, parser)
        })
    }

    /// Parses the value of the field `name`. Unknown fields are skipped.
    fn part(&mut self, name: &str, parser: &mut Parser<'_>) -> Result<(), Unexpected> {
        match name {
            // ITF numbers states from 0, and TLC from 1.
            "states" if parser.takes("[") => self.states(parser, 0)?,
            // TLC writes `state` and `action`; newer versions nest them in `counterexample`.
            "counterexample" if parser.sees("{") => self.parts(parser)?,
            "state" if parser.takes("[") => self.states(parser, 1)?,
            "action" if parser.takes("[") => {
                self.written.verdict = Verdict::Broken(None);
                parser.each("]", |parser| self.action(parser))?;
            }
            "loop" => {
                let index = parser.value()?;
                let index = index.atom().and_then(|index| index.parse().ok());
                self.written.end = index.map_or(End::Open, End::Repeats);
            }
            "#meta" => {
                let meta = parser.value()?;
                let meta_field = |name: &str| {
                    meta.at(name)
                        .map_or(String::new(), |value| value.in_short())
                };

                let is_broken = meta_field("status") == "violation"
                    || apalache::is_counterexample(
                        &meta_field("description"),
                        &self.written.source.path,
                    );
                if is_broken {
                    self.written.verdict = Verdict::Broken(None);
                }
            }
            _ => {
                parser.skip()?;
            }
        }
        Ok(())
    }

    /// Parses a list of states after its opening bracket. They are numbered from `first_number`,
    /// unless each is a pair `[number, state]`.
    fn states(&mut self, parser: &mut Parser<'_>, first_number: usize) -> Result<(), Unexpected> {
        parser.each("]", |parser| {
            let is_numbered = parser.takes("[");
            let number = if is_numbered {
                number(parser)?
            } else {
                first_number + self.written.states.len()
            };

            parser.expect("{")?;
            let mut variables = fields(parser, &mut self.names)?;
            variables.retain(|(name, _)| &**name != "#meta");

            if is_numbered {
                parser.expect("]")?;
            }
            self.written.states.push(WrittenState {
                number,
                action: None,
                variables,
            });
            Ok(())
        })
    }

    /// Parses one of TLC's transitions, `[state, action, next state]`. One that does not lead
    /// forward tells how the trace ends.
    fn action(&mut self, parser: &mut Parser<'_>) -> Result<(), Unexpected> {
        parser.expect("[")?;
        let from = beside_state(parser)?;
        parser.expect(",")?;
        let name = parser.value()?.at("name").map(|name| name.in_short());
        parser.expect(",")?;
        let to = beside_state(parser)?;
        parser.expect("]")?;
        match to.cmp(&from) {
            Ordering::Greater => self.actions.extend(name.map(|name| (to, name))),
            Ordering::Equal => self.written.end = End::Stutters,
            Ordering::Less => self.written.end = End::Repeats(to),
        }
        Ok(())
    }
}

/// Skips a pair `[number, state]`, and returns the number.
fn beside_state(parser: &mut Parser<'_>) -> Result<usize, Unexpected> {
    parser.expect("[")?;
    let number = number(parser)?;
    parser.skip()?;
    parser.expect("]")?;
    Ok(number)
}

/// Parses the number of a state, and the comma after it.
fn number(parser: &mut Parser<'_>) -> Result<usize, Unexpected> {
    let value = parser.value()?;
    let number = value.atom().and_then(|number| number.parse().ok());
    let Some(number) = number else {
        return parser.unexpected("the number of a state");
    };
    parser.expect(",")?;
    Ok(number)
}
