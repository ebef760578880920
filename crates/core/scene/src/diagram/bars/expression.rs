//! Turns the conditions and texts of `bars` into expressions about one actor, and evaluates them.
//!
//! Authors write them as in a rule: `phase = waiting`. They are compiled as claims, so that they
//! can also read the registers of other actors.

use diagnostic::reader::Reader;
use diagnostic::{Diagnostic, Span};
use protocol::ast::Operator;
use protocol::program::{Condition, Expr, Program, RoleId};
use protocol::value::{ActorId, Value};
use protocol::{compile_conditions, format, visit};
use serde_json::json;
use simulation::claims::Observation;
use simulation::world::{Rules, World};
use table::toml_reader::Spanned;

/// The name that stands for `self` in the claims.
const SELF: &str = "actor_of_the_bar";

/// An expression whose first local is an actor.
#[derive(Clone, Debug)]
pub(crate) struct ActorExpr {
    compiled: Condition,
}

impl ActorExpr {
    /// Returns its value for an actor, which is `none` if it cannot be computed.
    pub fn evaluate(&self, rules: Rules<'_>, world: &World, actor: ActorId) -> Value {
        let observation = Observation::from_world(world, &self.compiled);
        let mut context = observation.to_eval_context(rules);
        context.bind_local(0, Value::Actor(actor));
        context.eval(&self.compiled.body).unwrap_or(Value::None)
    }

    pub fn to_wire(&self) -> serde_json::Value {
        json!(self.compiled.body)
    }
}

/// A text with expressions in braces. It is filled in as late as possible, because scenes are
/// translated after their stories have been recorded.
#[derive(Clone, Debug, Default)]
pub(crate) struct BarText {
    text: String,
    /// Each expression, as written with its braces, and compiled.
    holes: Vec<(String, ActorExpr)>,
}

impl BarText {
    /// Returns the text of each expression.
    pub fn evaluate(&self, rules: Rules<'_>, world: &World, actor: ActorId) -> Vec<String> {
        let mut texts = Vec::new();
        for (_, expr) in &self.holes {
            texts.push(match expr.evaluate(rules, world, actor) {
                Value::None => "–".to_string(),
                value => format::format_value(rules.program, rules.cluster, &value),
            });
        }
        texts
    }

    /// Fills in the results of [`BarText::evaluate`].
    pub fn fill_in(&self, values: &[String]) -> String {
        let mut text = self.text.clone();
        for ((hole, _), value) in self.holes.iter().zip(values) {
            text = text.replace(hole, value);
        }
        text
    }

    pub fn translate(&mut self, translate_text: &dyn Fn(&str) -> String) {
        let own_words = self.fill_in(&vec![String::new(); self.holes.len()]);
        if own_words.contains(char::is_alphabetic) {
            self.text = translate_text(&self.text);
        }
    }

    pub fn to_wire(&self) -> serde_json::Value {
        let holes = self.holes.iter().map(|(hole, expr)| (hole, expr.to_wire()));
        json!([self.text, holes.collect::<Vec<_>>()])
    }
}

/// Compiles expressions about the actors of one role. Errors go to `reader`.
pub(crate) struct BarCompiler<'a> {
    pub program: &'a Program,
    pub role: RoleId,
    pub reader: &'a Reader,
}

impl BarCompiler<'_> {
    pub fn condition(&self, text: &Spanned<String>) -> Option<ActorExpr> {
        let body = format!("({})", self.qualify_registers(&text.value));
        let compiled = self.compile_body(&body, &text.span)?;
        Some(ActorExpr { compiled })
    }

    pub fn value(&self, text: &str, span: &Span) -> Option<ActorExpr> {
        // Only conditions can be compiled, and a value of any type can be compared with itself.
        let value = self.qualify_registers(text);
        let condition = self.compile_body(&format!("({value}) = ({value})"), span)?;
        let Expr::Binary(Operator::Equal, body, _) = condition.body else {
            return self.report_malformed(span);
        };
        let compiled = Condition {
            body: *body,
            ..condition
        };
        Some(ActorExpr { compiled })
    }

    /// Compiles a text. One that is left out is empty.
    pub fn template(&self, text: Option<&Spanned<String>>) -> Option<BarText> {
        let Some(Spanned { value: text, span }) = text else {
            return Some(BarText::default());
        };

        // An expression may have braces of its own, so only the outermost ones delimit a hole.
        let mut holes = Vec::new();
        let mut depth = 0_usize;
        let mut start = 0;
        for (index, character) in text.char_indices() {
            match (character, depth) {
                ('{', 0) => {
                    start = index;
                    depth = 1;
                }
                ('{', _) => depth += 1,
                ('}', 1) => {
                    let expr = self.value(&text[start + 1..index], span)?;
                    holes.push((text[start..=index].to_string(), expr));
                    depth = 0;
                }
                ('}', _) => depth = depth.saturating_sub(1),
                _ => {}
            }
        }

        if depth > 0 {
            let help = "add `}` after the value: `\"sees {balance}\"`";
            let message = "a `{` in this text is never closed";
            return self.reader.error(span, message, help).into_none();
        }
        let text = text.clone();
        Some(BarText { text, holes })
    }

    fn compile_body(&self, body: &str, span: &Span) -> Option<Condition> {
        let plural = &self.program.roles[self.role].plural;
        let claim = format!("all {SELF} in {plural}: {body}");
        let mut claims = match compile_conditions(self.program, &[(&claim, span.clone())]) {
            Ok(claims) => claims,
            Err(errors) => {
                // The others are mostly the same error, in the second copy of a value.
                let error = errors.into_iter().next()?;
                self.reader.report(self.adapt_error(&error, span));
                return None;
            }
        };

        let condition = claims.pop()?.condition;
        let Expr::Each(_, 0, _, _, body) = condition.body else {
            return self.report_malformed(span);
        };

        let mut reads_messages = false;
        visit::walk_expressions(&body, &mut |expr| {
            reads_messages |= matches!(expr, Expr::UnderWay(_));
        });
        if reads_messages {
            let message = "bars cannot depend on messages that are `under way`";
            let help = "use a register, or `effect = \"ROLE gets MESSAGE\"`";
            return self.reader.error(span, message, help).into_none();
        }
        Some(Condition {
            body: *body,
            depth: 0,
            range: condition.range,
        })
    }

    /// Makes an error in a generated claim speak of what the author has written.
    fn adapt_error(&self, error: &Diagnostic, span: &Span) -> Diagnostic {
        let role = &self.program.roles[self.role];
        let names: Vec<String> = role
            .registers
            .iter()
            .map(|register| format!("`{}`", register.name))
            .collect();
        let help = if names.is_empty() {
            format!(
                "`{}` has no registers; set `role` to a different role",
                role.name
            )
        } else {
            format!("the registers of `{}` are {}", role.name, names.join(", "))
        };

        let message = error.message.replace(&format!("{SELF}."), "");
        Diagnostic::error(span.clone(), message.replace(SELF, "self")).help(help)
    }

    fn report_malformed<T>(&self, span: &Span) -> Option<T> {
        let message = "this is not a single expression";
        let help = "check its parentheses";
        self.reader.error(span, message, help).into_none()
    }

    /// Writes the actor in front of each of its registers, as a claim must.
    fn qualify_registers(&self, text: &str) -> String {
        let mut qualified = String::new();
        let mut end = 0;
        for (start, name) in free_names(text) {
            qualified.push_str(&text[end..start]);
            end = start + name.len();
            if name == "self" {
                qualified.push_str(SELF);
            } else if has_register(self.program, self.role, name) {
                qualified.extend([SELF, ".", name]);
            } else {
                qualified.push_str(name);
            }
        }
        qualified + &text[end..]
    }
}

/// Counts the names in a text that are registers of a role.
pub(crate) fn count_registers(program: &Program, role: RoleId, text: &str) -> usize {
    free_names(text)
        .filter(|(_, name)| has_register(program, role, name))
        .count()
}

fn has_register(program: &Program, role: RoleId, name: &str) -> bool {
    let registers = &program.roles[role].registers;
    registers.iter().any(|register| register.name == name)
}

/// Returns the names in a text with their offsets, except those of fields and functions.
fn free_names(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let is_separator = |sign: char| !sign.is_alphanumeric() && sign != '_';
    let mut end = 0;
    text.split_inclusive(is_separator).filter_map(move |part| {
        let start = end;
        end += part.len();
        let is_free = !text[..start].ends_with('.') && !part.ends_with('(');
        is_free.then(|| (start, part.trim_end_matches(is_separator)))
    })
}
