//! Formats values as text for pictures and sentences.

use crate::cluster::Cluster;
use crate::frame::Frame;
use crate::program::{Program, RegisterId, RoleId, TextPart};
use crate::value::{ActorId, Value, members};

/// Returns the name of an actor for readers: `acceptor 2`, `Käufer 2` or `Alice`.
pub fn actor(program: &Program, cluster: &Cluster, actor: ActorId) -> String {
    if let Some(name) = own_name(program, cluster, actor) {
        return name.to_string();
    }

    let role = program.roles[cluster.role(actor)].one();
    if has_number(program, cluster, actor) {
        format!("{role} {}", cluster.number(actor))
    } else {
        role.to_string()
    }
}

/// Returns the short name of an actor in a diagram: `A2`, `K2` or `A`.
pub fn initial(program: &Program, cluster: &Cluster, actor: ActorId) -> String {
    if let Some(name) = own_name(program, cluster, actor) {
        return first_letter(name);
    }

    let initial = first_letter(program.roles[cluster.role(actor)].one());
    if has_number(program, cluster, actor) {
        format!("{initial}{}", cluster.number(actor))
    } else {
        initial
    }
}

/// Returns the name that a deck gives to this actor alone.
fn own_name<'p>(program: &'p Program, cluster: &Cluster, actor: ActorId) -> Option<&'p str> {
    let names = program.roles[cluster.role(actor)].called.as_ref()?;
    names.of(cluster.number(actor))
}

/// Returns whether the name of an actor includes its number. If the deck gives a name to its role,
/// as in `Alice`, and the role has no other actor, the name is enough.
fn has_number(program: &Program, cluster: &Cluster, actor: ActorId) -> bool {
    let role = cluster.role(actor);
    program.roles[role].called.is_none() || cluster.of(role).count() > 1
}

/// Returns the first letter of a name in upper case.
pub fn first_letter(name: &str) -> String {
    name.chars().take(1).flat_map(char::to_uppercase).collect()
}

/// Returns the name of an actor as authors write it: `buyer 2`.
pub fn written(program: &Program, cluster: &Cluster, actor: ActorId) -> String {
    let role = &program.roles[cluster.role(actor)].name;
    format!("{role} {}", cluster.number(actor))
}

/// Formats a value for readers, in the language of the deck.
pub fn value(program: &Program, cluster: &Cluster, value: &Value) -> String {
    let translated = &program.translated_words;
    let words = if translated.is_empty() {
        &program.words
    } else {
        translated
    };
    value_in(words, program, cluster, value)
}

/// Formats a value for readers, in the language of the protocol.
pub fn untranslated(program: &Program, cluster: &Cluster, value: &Value) -> String {
    value_in(&program.words, program, cluster, value)
}

fn value_in(words: &[String], program: &Program, cluster: &Cluster, value: &Value) -> String {
    match value {
        Value::None => "none".to_string(),
        Value::Number(number @ 0..) => number.to_string(),
        Value::Number(number) => minus(&number.to_string()),
        Value::Word(word) => words[usize::from(*word)].replace('_', " "),
        Value::Actor(who) => actor(program, cluster, *who),
        // Not "nobody": actors may stand for things as well as people.
        Value::Set(0) => "none".to_string(),

        Value::Set(set) => {
            let names: Vec<String> = members(*set)
                .map(|member| actor(program, cluster, member))
                .collect();
            names.join(", ")
        }

        Value::List(list) if list.is_empty() => "empty".to_string(),
        Value::List(values) | Value::Table(_, values) => each(values, ", ", |value| {
            value_in(words, program, cluster, value)
        }),

        Value::Record(values) => each(values, ":", |value| {
            value_in(words, program, cluster, value)
        }),
        Value::Truth(truth) => if *truth { "yes" } else { "no" }.to_string(),
    }
}

/// Formats the parameter of an action as authors write it. A table of values for the receivers is
/// written entry by entry: `general 2: attack, general 3: retreat`.
pub fn parameter(program: &Program, cluster: &Cluster, value: &Value) -> String {
    match value {
        Value::Actor(actor) => written(program, cluster, *actor),
        Value::Word(word) => program.words[usize::from(*word)].clone(),
        Value::Table(first, entries) => {
            let entries = (first.0..)
                .map(ActorId)
                .zip(entries)
                .filter(|(_, value)| **value != Value::None);

            entries
                .map(|(actor, value)| {
                    let value = self::parameter(program, cluster, value);
                    format!("{}: {value}", written(program, cluster, actor))
                })
                .collect::<Vec<String>>()
                .join(", ")
        }
        _ => untranslated(program, cluster, value),
    }
}

/// Formats a value for a sentence. Actors of one role share its name, `acceptors 1 and 3`, and in a
/// list a dash stands for `none`.
fn spoken(program: &Program, cluster: &Cluster, value: &Value) -> String {
    let dashed = |value: &Value| match value {
        Value::None => "–".to_string(),
        _ => self::value(program, cluster, value),
    };

    match value {
        Value::Set(set) if *set != 0 => {
            actors(program, cluster, &members(*set).collect::<Vec<_>>())
        }
        Value::List(values) if !values.is_empty() => {
            let maybe_actors = values.iter().map(|value| match value {
                Value::Actor(actor) => Some(*actor),
                _ => None,
            });
            match maybe_actors.collect::<Option<Vec<ActorId>>>() {
                Some(values) => actors(program, cluster, &values),
                None => each(values, ", ", dashed),
            }
        }
        Value::Table(_, values) => each(values, ", ", dashed),
        _ => self::value(program, cluster, value),
    }
}

/// Lists actors role by role: `proposer 1 and acceptors 1 and 3`.
fn actors(program: &Program, cluster: &Cluster, actor_ids: &[ActorId]) -> String {
    let roles = program
        .role_ids()
        .filter_map(|role| of_role(program, cluster, actor_ids, role))
        .collect();
    joined(program, roles)
}

/// Lists those of the actors that have this role, if any: `acceptors 1 and 3`.
fn of_role(
    program: &Program,
    cluster: &Cluster,
    actor_ids: &[ActorId],
    role: RoleId,
) -> Option<String> {
    let mut actor_ids = actor_ids.iter().filter(|it| cluster.role(**it) == role);
    let first = *actor_ids.next()?;

    let mut numbers = vec![cluster.number(first).to_string()];
    numbers.extend(actor_ids.map(|it| cluster.number(*it).to_string()));
    if numbers.len() == 1 {
        return Some(actor(program, cluster, first));
    }

    let plural = program.roles[role].many();
    Some(format!("{plural} {}", joined(program, numbers)))
}

/// Joins items as in a sentence: `1`, `1 and 2`, `1, 2 and 3`.
fn joined(program: &Program, mut items: Vec<String>) -> String {
    let last = items.pop().unwrap_or_default();
    if items.is_empty() {
        last
    } else {
        program
            .and
            .replace("{first}", &items.join(", "))
            .replace("{last}", &last)
    }
}

fn each(values: &[Value], separator: &str, format_one: impl Fn(&Value) -> String) -> String {
    values
        .iter()
        .map(format_one)
        .collect::<Vec<String>>()
        .join(separator)
}

/// Replaces a hyphen by a minus sign, which is visible from the back of a room.
pub fn minus(number: &str) -> String {
    number.replace('-', "−")
}

/// Formats a value for tests and scripts: `none`, a number, or the numbers of actors, separated by
/// commas.
pub fn raw(program: &Program, cluster: &Cluster, value: &Value) -> String {
    match value {
        Value::Number(number) => number.to_string(),
        Value::Word(word) => program.words[usize::from(*word)].clone(),
        Value::Actor(who) => cluster.number(*who).to_string(),
        Value::Set(set) => {
            let numbers: Vec<String> = members(*set)
                .map(|member| cluster.number(member).to_string())
                .collect();
            numbers.join(",")
        }

        Value::List(values) | Value::Table(_, values) => {
            each(values, ",", |value| raw(program, cluster, value))
        }
        Value::Record(values) => each(values, ":", |value| raw(program, cluster, value)),
        _ => self::value(program, cluster, value),
    }
}

/// Replaces each `none` in a comma-separated text by a dash, as the picture shows it.
/// `web/player/simulation/evaluate.js` does the same.
pub fn with_dashes(text: &str) -> String {
    if !text.contains("none") {
        return text.to_string();
    }

    text.split(", ")
        .map(|part| if part == "none" { "–" } else { part })
        .collect::<Vec<_>>()
        .join(", ")
}

/// Formats a register of an actor for the picture. Returns `None` if the picture does not show it.
pub fn register(
    program: &Program,
    cluster: &Cluster,
    me: ActorId,
    registers: &[Value],
    register_id: RegisterId,
) -> Option<String> {
    let template = program.roles[cluster.role(me)].registers[register_id]
        .shown
        .as_ref()?;

    if template.value.is_empty() {
        return Some(value(program, cluster, &registers[register_id]));
    }

    let mut frame = Frame {
        me: Some(me),
        registers,
        ..Frame::new(program, cluster)
    };

    // If a part of it cannot be computed, the rest would say little: `–` rather than `–/3`.
    let text = text(program, cluster, &template.value, &mut frame);
    Some(text.unwrap_or_else(|_| value(program, cluster, &Value::None)))
}

/// Describes what a rule without a sentence has changed in the picture: `lamp 1: light 3.` The text
/// is empty if it has changed nothing there.
pub fn changes(
    program: &Program,
    cluster: &Cluster,
    me: ActorId,
    before: &[Value],
    after: &[Value],
) -> String {
    let shown = |registers, id| register(program, cluster, me, registers, id);
    let registers = &program.roles[cluster.role(me)].registers;

    let mut changed = Vec::new();
    for (id, register) in (0..).map(RegisterId).zip(registers) {
        let now = shown(after, id);
        if let (Some(name), Some(text)) = (register.in_picture(), &now)
            && now != shown(before, id)
        {
            changed.push(format!("{name} {}", with_dashes(text)));
        }
    }

    if changed.is_empty() {
        return String::new();
    }

    // Lists and sets already contain commas.
    let has_commas = changed.iter().any(|one| one.contains(','));
    let separator = if has_commas { "; " } else { ", " };

    format!(
        "{}: {}.",
        actor(program, cluster, me),
        changed.join(separator)
    )
}

/// The text in a picture for a value that cannot be computed.
pub const MISSING: &str = "—";

/// Fills in the values of a text, with [`MISSING`] for each that cannot be evaluated.
pub fn text_so_far(
    program: &Program,
    cluster: &Cluster,
    parts: &[TextPart],
    context: &mut Frame<'_>,
) -> String {
    let render_part = |part| {
        let text = text(program, cluster, std::slice::from_ref(part), context);
        text.unwrap_or_else(|_| MISSING.to_string())
    };
    parts.iter().map(render_part).collect()
}

/// Fills in the values of a text.
pub fn text(
    program: &Program,
    cluster: &Cluster,
    parts: &[TextPart],
    context: &mut Frame<'_>,
) -> Result<String, String> {
    let mut text = String::new();

    for part in parts {
        match part {
            TextPart::Words(words) => text.push_str(words),
            TextPart::Value(expr) => {
                text.push_str(&spoken(program, cluster, &context.value(expr)?))
            }
        }
    }
    Ok(text)
}
