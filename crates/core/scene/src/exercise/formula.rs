//! Turns the conditions, values and texts of an exercise into expressions, and evaluates them for
//! one member in one state.

use diagnostic::reader::Reader;
use markup::code::highlight::escape_html;
use protocol::ast::Operator;
use protocol::program::{Condition, Expr, Program};
use protocol::value::Value;
use protocol::{compile_conditions, format};
use serde::{Serialize, Serializer};
use simulation::claims::Observation;
use simulation::world::{Rules, World};
use table::toml_reader::Spanned;

/// An expression about a state. If the exercise has members, local 0 is one of them.
#[derive(Clone, Debug)]
pub struct Formula(pub Condition);

/// A text with values in it.
#[derive(Clone, Debug)]
pub struct Template {
    /// The text, with `{1}`, `{2}` and so on for the values, which Markdown would garble.
    pub text: Spanned<String>,
    /// These values.
    pub values: Vec<Formula>,
}

/// Compiles formulas against a protocol.
#[derive(Clone, Copy)]
pub(crate) struct Compiler<'a> {
    pub program: &'a Program,
    /// The value of the key `for`, if formulas may use its name.
    pub members: Option<&'a str>,
    /// Errors go here, and the methods then return `None`.
    pub reader: &'a Reader,
}

impl Serialize for Formula {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Formula(condition) = self;
        condition.body.serialize(serializer)
    }
}

impl Formula {
    /// Returns its value.
    ///
    /// # Errors
    ///
    /// Says why it has none.
    pub fn evaluate(
        &self,
        rules: Rules<'_>,
        world: &World,
        member: Option<&Value>,
    ) -> Result<Value, String> {
        let Formula(condition) = self;
        let observation = Observation::from_world(world, condition);
        let mut context = observation.to_eval_context(rules);
        if let Some(member) = member {
            context.bind_local(0, member.clone());
        }
        context.eval(&condition.body)
    }

    /// Whether it can be computed, and is true.
    pub fn holds(&self, rules: Rules<'_>, world: &World, member: Option<&Value>) -> bool {
        self.evaluate(rules, world, member) == Ok(Value::Truth(true))
    }
}

impl Template {
    /// Puts the values into the rendered text. One that cannot be computed is a dash.
    pub(crate) fn fill(
        &self,
        rendered: &str,
        rules: Rules<'_>,
        world: &World,
        member: Option<&Value>,
    ) -> String {
        let mut html = String::new();
        let mut rest = rendered;
        while let Some((before, after)) = rest.split_once('{') {
            html.push_str(before);
            let Some((formula, after)) = self.split_placeholder(after) else {
                html.push('{');
                rest = after;
                continue;
            };

            let value = formula.evaluate(rules, world, member);
            let mut text = match &value {
                Ok(set @ Value::Set(_)) => {
                    format::format_for_sentence(rules.program, rules.cluster, set)
                }
                Ok(value) => format::format_value(rules.program, rules.cluster, value),
                Err(_) => "–".to_string(),
            };
            let begins_sentence = html.is_empty() || html.ends_with(". ");
            if begins_sentence && matches!(value, Ok(Value::Actor(_) | Value::Set(_))) {
                text = words::capitalize_sentences(&text);
            }
            html.push_str(&escape_html(&text));
            rest = after;
        }
        html + rest
    }

    /// Reads the `1}` that follows a `{`. Returns the value that it stands for, and the rest.
    fn split_placeholder<'t>(&self, text: &'t str) -> Option<(&Formula, &'t str)> {
        let (number, rest) = text.split_once('}')?;
        let index = number.parse::<usize>().ok()?.checked_sub(1)?;
        Some((self.values.get(index)?, rest))
    }
}

impl Compiler<'_> {
    /// Compiles the key `for` into the set or list of its members.
    pub fn compile_members(self, text: &Spanned<String>) -> Option<Formula> {
        let help = "write one variable and what it ranges over, like `for = \"s in servers\"`";
        let message = "expected `NAME in MEMBERS`";
        if text.value.split_whitespace().nth(1) != Some("in") {
            return self.reader.error(&text.span, message, help).into_none();
        }

        // The members are the domain of a quantifier, whose body does not matter.
        let condition = self.compile(&format!("some {}: 0 = 0", text.value), text)?;
        match &condition.body {
            Expr::Each(_, _, names, members, body)
                if names.len() == 1 && !matches!(**body, Expr::Each(..)) =>
            {
                let body = (**members).clone();
                Some(Formula(Condition { body, ..condition }))
            }
            _ => self.reader.error(&text.span, message, help).into_none(),
        }
    }

    /// Compiles a condition.
    pub fn compile_condition(self, text: &Spanned<String>) -> Option<Formula> {
        self.compile_for_member(&text.value, text).map(Formula)
    }

    /// Compiles a value, which is written in `source`.
    pub fn compile_value(self, value: &str, source: &Spanned<String>) -> Option<Formula> {
        // Only conditions can be compiled on their own.
        let condition = self.compile_for_member(&format!("({value}) = ({value})"), source)?;
        let Expr::Binary(Operator::Equal, value, _) = condition.body else {
            let help = "write one expression, like `server(1).term`";
            let error = self.reader.error(&source.span, "this is not a value", help);
            return error.into_none();
        };
        Some(Formula(Condition {
            body: *value,
            ..condition
        }))
    }

    /// Compiles a text with values in braces.
    pub fn compile_template(self, source: &Spanned<String>) -> Option<Template> {
        let mut text = String::new();
        let mut value = String::new();
        let mut values = Vec::new();

        // A value may have braces of its own, around a set.
        let mut depth = 0;
        for character in source.value.chars() {
            match (character, depth) {
                ('{', 0) => {}
                ('}', 1) => {
                    values.push(self.compile_value(&std::mem::take(&mut value), source));
                    text.push_str(&format!("{{{}}}", values.len()));
                }
                (_, 0) => text.push(character),
                _ => value.push(character),
            }
            match character {
                '{' => depth += 1,
                '}' if depth > 0 => depth -= 1,
                _ => {}
            }
        }
        if depth > 0 {
            let message = "a `{` in this text is never closed";
            let help = "write values like `{s.term}`";
            return self.reader.error(&source.span, message, help).into_none();
        }

        let span = source.span.clone();
        Some(Template {
            text: Spanned { value: text, span },
            values: values.into_iter().collect::<Option<_>>()?,
        })
    }

    fn compile_for_member(self, text: &str, source: &Spanned<String>) -> Option<Condition> {
        let Some(members) = self.members else {
            return self.compile(text, source);
        };
        let condition = self.compile(&format!("some {members}: ({text})"), source)?;
        let Expr::Each(.., body) = condition.body else {
            let help = "check its parentheses";
            let message = "this is not a single expression";
            return self.reader.error(&source.span, message, help).into_none();
        };
        Some(Condition {
            body: *body,
            ..condition
        })
    }

    fn compile(self, text: &str, source: &Spanned<String>) -> Option<Condition> {
        match compile_conditions(self.program, &[(text, source.span.clone())]) {
            Ok(mut claims) => Some(Condition {
                depth: 0,
                // Its own range lies beyond the end of the protocol.
                range: 0..0,
                ..claims.pop()?.condition
            }),
            Err(mut errors) => {
                // A value is compiled twice, and so has each of its errors twice.
                errors.truncate(1);
                self.reader.report_all(errors);
                None
            }
        }
    }
}
