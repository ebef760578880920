//! Turns the steps of a story into a protocol.
//!
//! Its source has only numbered names, so no text of the author's can break it. Those texts are put
//! into the program after it is compiled. In the source, a role is `r0` with the plural `all0`, a
//! register is `v0`, and a value that is not a number is the word `w0`.

use crate::ParsedScene;
use crate::cast::{Actor, RoleIndex};
use crate::parse::picture_keys::{REGISTERS_MAX, report_too_many_registers};
use crate::parse::script::steps::{Action, Assignment, Route, Step};
use diagnostic::Source;
use diagnostic::reader::Reader;
use protocol::analysis::names::default_plural;
use protocol::program::{Instruction, Program, RegisterText, TextPart};
use std::collections::BTreeSet;

/// The value of a register that the story has not set yet.
const NO_VALUE: &str = "none";
/// How many words one line of the source declares.
const WORDS_PER_LINE: usize = 30;

/// Returns the name of the action that takes the step with this index.
pub(crate) fn action_name(step: usize) -> String {
    format!("step_{}", step + 1)
}

/// Returns the name of the message with this text.
pub(crate) fn message_name(steps: &[Step], label: &str) -> String {
    let first = steps
        .iter()
        .position(|step| matches!(&step.action, Action::Send(_, sent) if sent == label));
    format!("message_{}", first.unwrap_or_default() + 1)
}

/// Compiles the protocol of a story. Returns `None` after reporting that it is too large.
pub(crate) fn write_program(
    steps: &[Step],
    opening: &ParsedScene,
    translate: &dyn Fn(&str) -> String,
    reader: &Reader,
) -> Option<Program> {
    let writer = ProgramWriter::new(steps, opening);
    if writer
        .registers
        .iter()
        .any(|registers| registers.len() > REGISTERS_MAX)
    {
        report_too_many_registers(reader, &opening.span);
        return None;
    }

    let source: String = opening
        .cast
        .roles()
        .map(|role| writer.write_role(role))
        .collect();
    let Ok(mut program) = protocol::compile(&Source::new("", source)) else {
        let message = "this story has too many different messages and values";
        return reader
            .error(&opening.span, message, "split it across two slides")
            .into_none();
    };
    writer.insert_texts(&mut program, translate);
    Some(program)
}

struct ProgramWriter<'a> {
    steps: &'a [Step],
    opening: &'a ParsedScene,
    /// The registers of each role, in the order of their first mention.
    registers: Vec<Vec<StoryRegister<'a>>>,
    /// The values of the registers that hold more than numbers.
    words: Vec<&'a str>,
}

struct StoryRegister<'a> {
    name: &'a str,
    values: Vec<&'a str>,
}

impl StoryRegister<'_> {
    /// Whether all its values look the same as numbers, unlike `007`.
    fn holds_numbers(&self) -> bool {
        self.values.iter().all(|value| {
            let parsed = value.parse::<i16>();
            parsed.is_ok_and(|number| number.to_string() == *value)
        })
    }
}

impl<'a> ProgramWriter<'a> {
    fn new(steps: &'a [Step], opening: &'a ParsedScene) -> ProgramWriter<'a> {
        let mut writer = ProgramWriter {
            steps,
            opening,
            registers: opening.cast.roles().map(|_| Vec::new()).collect(),
            words: Vec::new(),
        };

        for (actor, registers) in &opening.appearance.registers {
            for register in registers {
                writer.add_value(*actor, &register.name, &register.raw);
            }
        }
        for step in steps {
            let Action::Set(actors, assignments) = &step.action else {
                continue;
            };
            for Assignment { name, value } in assignments {
                for actor in actors {
                    writer.add_value(*actor, name, value);
                }
            }
        }

        let with_words = writer
            .registers
            .iter()
            .flatten()
            .filter(|register| !register.holds_numbers());
        let mut seen = BTreeSet::new();
        let words = with_words.flat_map(|register| register.values.iter().copied());
        writer.words = words.filter(|word| seen.insert(*word)).collect();
        writer
    }

    fn add_value(&mut self, actor: Actor, name: &'a str, value: &'a str) {
        let index = self.find_register(actor.role, name).unwrap_or_else(|| {
            self.registers[actor.role].push(StoryRegister {
                name,
                values: Vec::new(),
            });
            self.registers[actor.role].len() - 1
        });
        if !value.is_empty() && value != NO_VALUE {
            self.registers[actor.role][index].values.push(value);
        }
    }

    fn find_register(&self, role: RoleIndex, name: &str) -> Option<usize> {
        self.registers[role]
            .iter()
            .position(|register| register.name == name)
    }

    fn write_value(&self, register: &StoryRegister<'_>, value: &str) -> String {
        if !register.values.contains(&value) {
            return NO_VALUE.to_string();
        }
        match self.words.iter().position(|word| *word == value) {
            Some(index) if !register.holds_numbers() => format!("w{index}"),
            _ => value.to_string(),
        }
    }

    fn write_role(&self, role: RoleIndex) -> String {
        let mut lines = Vec::new();
        for (index, register) in self.registers[role].iter().enumerate() {
            let initial = self.write_initial_value(role, register);
            lines.push(format!("v{index} = {initial} durable \"v\""));
        }
        lines.push("done = 0 durable".to_string());
        if role == RoleIndex::FIRST {
            lines.extend(self.write_word_declarations());
        }

        let mut received = BTreeSet::new();
        for (index, step) in self.steps.iter().enumerate() {
            lines.extend(self.write_action(role, index));
            if let Action::Send(route, label) = &step.action
                && route.to[0].role == role
                && received.insert(label)
            {
                lines.push(format!("on {}()", message_name(self.steps, label)));
            }
        }
        format!("role r{role}, all{role}\n    {}\n", lines.join("\n    "))
    }

    /// Returns unused registers that declare the words. Words must be declared by some register,
    /// and at least two at a time.
    fn write_word_declarations(&self) -> Vec<String> {
        let mut lines = Vec::new();
        for first in (0..self.words.len()).step_by(WORDS_PER_LINE) {
            let indices = first..self.words.len().min(first + WORDS_PER_LINE);
            let words: String = indices.map(|index| format!(" or w{index}")).collect();
            lines.push(format!("words{first} = unused{words}"));
        }
        lines
    }

    /// Returns an expression that gives each actor of a role its value in the opening picture.
    fn write_initial_value(&self, role: RoleIndex, register: &StoryRegister<'_>) -> String {
        let mut choices = String::new();
        for (actor, registers) in &self.opening.appearance.registers {
            if actor.role == role
                && let Some(shown) = registers.iter().find(|shown| shown.name == register.name)
            {
                let value = self.write_value(register, &shown.raw);
                choices += &format!("{value} if number(self) = {} else ", actor.number);
            }
        }
        choices + NO_VALUE
    }

    /// Returns the lines of the action for a step, if an actor of this role takes it.
    fn write_action(&self, role: RoleIndex, index: usize) -> Vec<String> {
        let (actors, statements) = match &self.steps[index].action {
            Action::Send(route, label) => {
                let message = message_name(self.steps, label);
                let receivers = write_receivers(route);
                let send = format!("send {message}() to {receivers} as \"m\"");
                (&route.from, vec![send])
            }
            Action::Set(actors, assignments) => (actors, self.write_assignments(role, assignments)),
            _ => return Vec::new(),
        };

        let own = actors.iter().filter(|actor| actor.role == role);
        let is_one_of: Vec<String> = own
            .map(|actor| format!("number(self) = {}", actor.number))
            .collect();
        if is_one_of.is_empty() {
            return Vec::new();
        }

        // Each action runs only once, so that the run has ended when the story has.
        let mut lines = vec![
            format!("action {} by hand", action_name(index)),
            format!("    when {}", is_one_of.join(" or ")),
            format!("    when done <= {index}"),
            format!("    done = {}", index + 1),
        ];
        for statement in statements {
            lines.push(format!("    {statement}"));
        }
        lines
    }

    fn write_assignments(&self, role: RoleIndex, assignments: &[Assignment]) -> Vec<String> {
        let mut statements = Vec::new();
        for Assignment { name, value } in assignments {
            if let Some(register) = self.find_register(role, name) {
                let value = self.write_value(&self.registers[role][register], value);
                statements.push(format!("v{register} = {value}"));
            }
        }
        statements
    }

    /// Replaces the numbered names that readers or other keys of the scene would see.
    fn insert_texts(&self, program: &mut Program, translate: &dyn Fn(&str) -> String) {
        program.generated = true;
        for word in &mut program.words {
            let index = word
                .strip_prefix('w')
                .and_then(|digits| digits.parse::<usize>().ok());
            *word = index.map_or(String::new(), |index| translate(self.words[index]));
        }

        for (index, role) in self.opening.cast.roles().zip(&mut program.roles) {
            let name = self.opening.cast.name_of_role(index);
            let registers = &self.registers[index];
            role.name = name.to_string();
            role.plural = default_plural(name);
            for (register, StoryRegister { name, .. }) in role.registers.iter_mut().zip(registers) {
                register.name = name.to_string();
                register.shown = Some(RegisterText {
                    name: translate(name),
                    value: Vec::new(),
                });
            }

            for statement in role.rules.iter_mut().flat_map(|rule| &mut rule.body) {
                if let Instruction::Send(message, _, _, texts) = &mut statement.does
                    && let [(_, text)] = &mut texts[..]
                {
                    let label = self.label_of(&program.messages[*message]);
                    *text = vec![TextPart::Words(translate(label))];
                }
            }
        }
    }

    fn label_of(&self, message: &str) -> &str {
        let label = self.steps.iter().find_map(|step| match &step.action {
            Action::Send(_, label) if message_name(self.steps, label) == message => Some(label),
            _ => None,
        });
        label.expect("each message is named after a step that sends it")
    }
}

/// Returns an expression for the receivers that [`Route::pairs`] gives each sender.
fn write_receivers(Route { from, to }: &Route) -> String {
    let Actor { role, number } = to[0];
    let is_own_role = from[0].role == role;
    match to.len() {
        1 if is_own_role && from.len() > 1 => format!("{{r{role}({number})}} - self"),
        1 => format!("r{role}({number})"),
        _ if is_own_role => "others".to_string(),
        _ => format!("all{role}"),
    }
}
