//! Turns the table `bars` of a scene into operations or a schedule.

use crate::cast::Cast;
use crate::diagram::bars::expression::{ActorExpr, BarCompiler, count_registers};
use crate::diagram::bars::intervals::{BandTexts, Operation, Schedule, Trigger};
use crate::play::Play;
use crate::schema::diagram_keys::RawBars;
use diagnostic::reader::Reader;
use diagnostic::{Span, suggest};
use protocol::program::{Program, RoleId};
use protocol::value::Value;
use table::toml_reader::Spanned;

const FORMS_HELP: &str = "write `while = \"phase = waiting\"` to draw the operations of a run, or \
                          `from = \"begins\", to = \"ends\"` to draw times stored in registers";

impl RawBars {
    /// Whether the times come from the run, and not from registers.
    pub(super) fn is_from_run(&self) -> bool {
        !self.conditions.is_empty()
    }

    /// Returns the role that has the operations: the author's, or else the first one of those whose
    /// registers the keys name most.
    pub(super) fn find_role(&self, cast: &Cast, play: &Play, reader: &Reader) -> Option<RoleId> {
        if let Some(name) = &self.role {
            return find_role_in_cast(&name.value, &name.span, cast, play.program(), reader);
        }

        let texts = self.conditions.iter().chain(&self.from).chain(&self.to);
        let roles = cast
            .role_names()
            .filter_map(|name| play.program().find_role(name));
        // `max_by_key` returns the last of equals, so the roles are reversed.
        roles.rev().max_by_key(|role| -> usize {
            let count =
                |text: &Spanned<String>| count_registers(play.program(), *role, &text.value);
            texts.clone().map(count).sum()
        })
    }

    /// Compiles one kind of operation for each condition in `while`.
    pub(super) fn operations(&self, cast: &Cast, compiler: &BarCompiler) -> Option<Vec<Operation>> {
        let reader = compiler.reader;
        let others = [&self.from, &self.to, &self.order, &self.before, &self.after];
        if let Some(text) = others.into_iter().flatten().next() {
            let message =
                "this key is for times stored in registers, so it cannot be combined with `while`";
            return reader.error(&text.span, message, FORMS_HELP).into_none();
        }

        let count = self.conditions.len();
        let lists = [&self.label, &self.result, &self.effect];
        if let Some(list) = lists
            .iter()
            .find(|list| list.len() > 1 && list.len() != count)
        {
            let message = format!(
                "this list has {} entries, but `while` has {count}",
                list.len()
            );
            let help =
                "write one entry for all operations, or one for each; use `\"\"` to skip one";
            return reader.error(&list[0].span, message, help).into_none();
        }

        let mut operations = Vec::new();
        for (index, condition) in self.conditions.iter().enumerate() {
            operations.push(Operation {
                condition: compiler.condition(condition)?,
                label: compiler.template(text_for_operation(&self.label, index))?,
                result: compiler.template(text_for_operation(&self.result, index))?,
                effect: match text_for_operation(&self.effect, index) {
                    Some(text) => Some(parse_trigger(text, cast, compiler)?),
                    None => None,
                },
            });
        }
        Some(operations)
    }

    /// Compiles the keys for operations whose times are in registers.
    pub(super) fn schedule(&self, play: &Play, compiler: &BarCompiler) -> Option<Schedule> {
        let reader = compiler.reader;
        let (Some(from), Some(to)) = (&self.from, &self.to) else {
            let message = "these bars need either `while`, or both `from` and `to`";
            return reader.error(&self.span, message, FORMS_HELP).into_none();
        };
        let mut others = self
            .result
            .iter()
            .chain(&self.effect)
            .chain(self.label.get(1));
        if let Some(text) = others.next() {
            let message = "this is only allowed for bars with `while`";
            let help = "with `from` and `to`, write a single `label`, and use `order` to show \
                        when operations take effect";
            return reader.error(&text.span, message, help).into_none();
        }

        let band = match (&self.before, &self.after, &self.order) {
            (None, None, _) => None,
            (Some(before), Some(after), Some(_)) => Some(BandTexts {
                before: compiler.template(Some(before))?,
                after: compiler.template(Some(after))?,
            }),
            (Some(text), ..) | (_, Some(text), _) => {
                let message = "a band needs `order`, `before` and `after`";
                let help = "write `order = \"place\", before = \"100\", after = \"{balance}\"`";
                return reader.error(&text.span, message, help).into_none();
            }
        };

        let number = |text| compile_number(text, play, compiler);
        Some(Schedule {
            from: number(from)?,
            to: number(to)?,
            label: compiler.template(self.label.first())?,
            order: match &self.order {
                Some(text) => Some(number(text)?),
                None => None,
            },
            band,
        })
    }
}

/// Returns an operation's entry in a list that has one for each, or one for all. An empty entry
/// counts as none.
fn text_for_operation(list: &[Spanned<String>], index: usize) -> Option<&Spanned<String>> {
    let text = list.get(index).or(list.first());
    text.filter(|text| !text.value.trim().is_empty())
}

/// Compiles an expression that is a number or `none` for every actor when the scene opens.
fn compile_number(
    text: &Spanned<String>,
    play: &Play,
    compiler: &BarCompiler,
) -> Option<ActorExpr> {
    let expr = compiler.value(&text.value, &text.span)?;
    let actors = play.cluster().actors_of_role(compiler.role);
    let mut values = actors.map(|actor| expr.evaluate(play.rules(), play.opening().world(), actor));
    if values.any(|value| !matches!(value, Value::Number(_) | Value::None)) {
        let message = format!("`{}` is not a number", text.value);
        let help = "name a register that holds a number or `none`";
        return compiler.reader.error(&text.span, message, help).into_none();
    }
    Some(expr)
}

/// Parses `ROLE gets MESSAGE`, or else a condition.
fn parse_trigger(text: &Spanned<String>, cast: &Cast, compiler: &BarCompiler) -> Option<Trigger> {
    let BarCompiler {
        program, reader, ..
    } = *compiler;
    let words: Vec<&str> = text.value.split_whitespace().collect();
    let [role, "gets", name] = words[..] else {
        if words.contains(&"gets") {
            let help = "name a role and a message, without numbers: `server gets request`";
            let message = "expected `ROLE gets MESSAGE` or a condition";
            return reader.error(&text.span, message, help).into_none();
        }
        return compiler.condition(text).map(Trigger::Condition);
    };

    let role = find_role_in_cast(role, &text.span, cast, program, reader)?;
    let Some(message) = program.messages.iter().position(|known| known == name) else {
        let message = format!("the protocol has no message `{name}`");
        let help = suggest::unknown_name_help(name, program.messages.iter().map(String::as_str));
        return reader.error(&text.span, message, help).into_none();
    };
    Some(Trigger::Message(role, message))
}

fn find_role_in_cast(
    name: &str,
    span: &Span,
    cast: &Cast,
    program: &Program,
    reader: &Reader,
) -> Option<RoleId> {
    let role = cast.role_index(name).and(program.find_role(name));
    if role.is_none() {
        let message = format!("this scene has no role `{name}`");
        let names = cast.role_names();
        reader.error(span, message, suggest::unknown_name_help(name, names));
    }
    role
}
