//! Formats values as text for pictures and sentences.

use crate::cluster::Cluster;
use crate::eval_expr::EvalContext;
use crate::program::{Program, RegisterId, RoleId, RoleName, TextPart};
use crate::value::{ActorId, Value, actors_in_set};

/// Returns the name of an actor for readers: `acceptor 2`, `Käufer 2`, `Alice`, or `primary` if
/// there is only one.
pub fn actor_display_name(program: &Program, cluster: &Cluster, actor: ActorId) -> String {
    if let Some(name) = custom_actor_name(program, cluster, actor) {
        return name.to_string();
    }

    let role = program.roles[cluster.role_of(actor)].display_name();
    if has_peers(cluster, actor) {
        format!("{role} {}", cluster.number_in_role(actor))
    } else {
        role.to_string()
    }
}

/// Returns the short name of an actor in a diagram: `A2`, `K2` or `A`.
pub fn actor_abbreviation(program: &Program, cluster: &Cluster, actor: ActorId) -> String {
    let names = program.roles[cluster.role_of(actor)].called.as_ref();
    let number = cluster.number_in_role(actor);
    if let Some(short) = names.and_then(|it| abbreviate_custom_name(it, number)) {
        return short;
    }

    let initial = uppercase_initial(program.roles[cluster.role_of(actor)].display_name());
    if names.is_none() || has_peers(cluster, actor) {
        format!("{initial}{number}")
    } else {
        initial
    }
}

/// Returns the short form of the name that a deck gives an actor. It differs from the others: `A`
/// for Ada, `SF` and `S` for San Francisco and Singapore. A code like `N21` or `FRA` stays whole.
pub fn abbreviate_custom_name(names: &RoleName, number: u8) -> Option<String> {
    let name = names.actor_name(number)?;
    if name.chars().count() <= 3 && is_code(name) {
        return Some(name.to_string());
    }
    let forms: [fn(&str) -> String; 4] = [
        uppercase_initial,
        |name| name.split(' ').take(2).map(uppercase_initial).collect(),
        |name| name.chars().take(2).collect(),
        |name| name.chars().take(3).collect(),
    ];
    let unique = forms.into_iter().find_map(|form| {
        let short = form(name);
        (names.names.iter().filter(|it| form(it) == short).count() == 1).then_some(short)
    });
    Some(unique.unwrap_or_else(|| format!("{}{number}", uppercase_initial(name))))
}

fn is_code(name: &str) -> bool {
    name.contains(|it: char| it.is_ascii_digit()) || name.chars().all(char::is_uppercase)
}

/// Returns the name that a deck gives to this actor alone.
fn custom_actor_name<'p>(
    program: &'p Program,
    cluster: &Cluster,
    actor: ActorId,
) -> Option<&'p str> {
    let names = program.roles[cluster.role_of(actor)].called.as_ref()?;
    names.actor_name(cluster.number_in_role(actor))
}

/// Returns whether the role of an actor has others, from which a number must tell it apart.
fn has_peers(cluster: &Cluster, actor: ActorId) -> bool {
    cluster.actors_of_role(cluster.role_of(actor)).count() > 1
}

/// Returns the first letter of a name in upper case.
pub fn uppercase_initial(name: &str) -> String {
    name.chars().take(1).flat_map(char::to_uppercase).collect()
}

/// Returns the name of an actor as authors write it: `buyer 2`.
pub fn actor_source_name(program: &Program, cluster: &Cluster, actor: ActorId) -> String {
    let role = &program.roles[cluster.role_of(actor)].name;
    format!("{role} {}", cluster.number_in_role(actor))
}

/// Formats a value for readers, in the language of the deck.
pub fn format_value(program: &Program, cluster: &Cluster, value: &Value) -> String {
    let translated = &program.translated_words;
    let words = if translated.is_empty() {
        &program.words
    } else {
        translated
    };
    format_value_with_vocabulary(
        words,
        &|actor| actor_display_name(program, cluster, actor),
        value,
    )
}

/// Formats a value for readers, in the language of the protocol. Cached outcomes are written like
/// this, so even the only actor of a role keeps its number, unless the deck names it.
pub fn format_untranslated(program: &Program, cluster: &Cluster, value: &Value) -> String {
    let name_of = |actor| match program.roles[cluster.role_of(actor)].called {
        Some(_) => actor_display_name(program, cluster, actor),
        None => actor_source_name(program, cluster, actor),
    };
    format_value_with_vocabulary(&program.words, &name_of, value)
}

fn format_value_with_vocabulary(
    words: &[String],
    name_of: &dyn Fn(ActorId) -> String,
    value: &Value,
) -> String {
    match value {
        Value::None => "none".to_string(),
        Value::Number(number @ 0..) => number.to_string(),
        Value::Number(number) => with_minus_sign(&number.to_string()),
        Value::Word(word) => words[usize::from(*word)].replace('_', " "),
        Value::Actor(who) => name_of(*who),
        // Not "nobody": actors may stand for things as well as people.
        Value::Set(0) => "none".to_string(),

        Value::Set(set) => {
            let names: Vec<String> = actors_in_set(*set).map(name_of).collect();
            names.join(", ")
        }

        Value::List(list) if list.is_empty() => "empty".to_string(),
        Value::List(values) | Value::Table(_, values) => join_values(values, ", ", |value| {
            format_value_with_vocabulary(words, name_of, value)
        }),

        Value::Record(values) => join_values(values, ":", |value| {
            format_value_with_vocabulary(words, name_of, value)
        }),
        Value::Truth(truth) => if *truth { "yes" } else { "no" }.to_string(),
    }
}

/// Formats the parameter of an action as authors write it. A table of values for the receivers is
/// written entry by entry: `general 2: attack, general 3: retreat`.
pub fn format_parameter(program: &Program, cluster: &Cluster, value: &Value) -> String {
    match value {
        Value::Actor(actor) => actor_source_name(program, cluster, *actor),
        Value::Word(word) => program.words[usize::from(*word)].clone(),
        Value::Table(first, entries) => {
            // A table stores only its first actor; the entries belong to consecutive ones.
            let entries = (first.0..)
                .map(ActorId)
                .zip(entries)
                .filter(|(_, value)| **value != Value::None);

            entries
                .map(|(actor, value)| {
                    let value = self::format_parameter(program, cluster, value);
                    format!("{}: {value}", actor_source_name(program, cluster, actor))
                })
                .collect::<Vec<String>>()
                .join(", ")
        }
        _ => format_untranslated(program, cluster, value),
    }
}

/// Formats a value for a sentence. Actors of one role share its name, `acceptors 1 and 3`, and in a
/// list a dash stands for `none`.
pub fn format_for_sentence(program: &Program, cluster: &Cluster, value: &Value) -> String {
    let dashed = |value: &Value| match value {
        Value::None => "–".to_string(),
        _ => self::format_value(program, cluster, value),
    };

    match value {
        Value::Set(set) if *set != 0 => {
            format_actor_list(program, cluster, &actors_in_set(*set).collect::<Vec<_>>())
        }
        Value::List(values) if !values.is_empty() => {
            let maybe_actors = values.iter().map(|value| match value {
                Value::Actor(actor) => Some(*actor),
                _ => None,
            });
            match maybe_actors.collect::<Option<Vec<ActorId>>>() {
                Some(values) => format_actor_list(program, cluster, &values),
                None => join_values(values, ", ", dashed),
            }
        }
        Value::Table(_, values) => join_values(values, ", ", dashed),
        _ => self::format_value(program, cluster, value),
    }
}

/// Lists actors role by role: `proposer 1 and acceptors 1 and 3`.
fn format_actor_list(program: &Program, cluster: &Cluster, actor_ids: &[ActorId]) -> String {
    let roles = program
        .role_ids()
        .filter_map(|role| format_actors_of_role(program, cluster, actor_ids, role))
        .collect();
    join_with_and(program, roles)
}

/// Lists those of the actors that have this role, if any: `acceptors 1 and 3`.
fn format_actors_of_role(
    program: &Program,
    cluster: &Cluster,
    actor_ids: &[ActorId],
    role: RoleId,
) -> Option<String> {
    let mut actor_ids = actor_ids.iter().filter(|it| cluster.role_of(**it) == role);
    let first = *actor_ids.next()?;

    let mut numbers = vec![cluster.number_in_role(first).to_string()];
    numbers.extend(actor_ids.map(|it| cluster.number_in_role(*it).to_string()));
    // A single actor may have a name of its own, and needs no plural.
    if numbers.len() == 1 {
        return Some(actor_display_name(program, cluster, first));
    }

    let plural = program.roles[role].display_plural();
    Some(format!("{plural} {}", join_with_and(program, numbers)))
}

/// Joins items as in a sentence: `1`, `1 and 2`, `1, 2 and 3`.
pub(crate) fn join_with_and(program: &Program, mut items: Vec<String>) -> String {
    let last = items.pop().unwrap_or_default();
    if items.is_empty() {
        last
    } else {
        program
            .and_template
            .replace("{first}", &items.join(", "))
            .replace("{last}", &last)
    }
}

fn join_values(values: &[Value], separator: &str, format_one: impl Fn(&Value) -> String) -> String {
    values
        .iter()
        .map(format_one)
        .collect::<Vec<String>>()
        .join(separator)
}

/// Replaces a hyphen by a minus sign, which is visible from the back of a room.
pub fn with_minus_sign(number: &str) -> String {
    number.replace('-', "−")
}

/// Formats a value for tests and scripts: `none`, a number, or the numbers of actors, separated by
/// commas.
pub fn format_machine_readable(program: &Program, cluster: &Cluster, value: &Value) -> String {
    match value {
        Value::Number(number) => number.to_string(),
        Value::Word(word) => program.words[usize::from(*word)].clone(),
        Value::Actor(who) => cluster.number_in_role(*who).to_string(),
        Value::Set(set) => {
            let numbers: Vec<String> = actors_in_set(*set)
                .map(|member| cluster.number_in_role(member).to_string())
                .collect();
            numbers.join(",")
        }

        Value::List(values) | Value::Table(_, values) => join_values(values, ",", |value| {
            format_machine_readable(program, cluster, value)
        }),
        Value::Record(values) => join_values(values, ":", |value| {
            format_machine_readable(program, cluster, value)
        }),
        _ => self::format_value(program, cluster, value),
    }
}

/// Replaces each `none` in a comma-separated text by a dash, as the picture shows it.
/// `web/player/simulation/evaluate.js` does the same.
pub fn replace_none_with_dash(text: &str) -> String {
    if !text.contains("none") {
        return text.to_string();
    }

    text.split(", ")
        .map(|part| if part == "none" { "–" } else { part })
        .collect::<Vec<_>>()
        .join(", ")
}

/// Formats a register of an actor for the picture. Returns `None` if the picture does not show it.
pub fn format_register(
    program: &Program,
    cluster: &Cluster,
    actor: ActorId,
    registers: &[Value],
    register_id: RegisterId,
) -> Option<String> {
    let template = program.roles[cluster.role_of(actor)].registers[register_id]
        .shown
        .as_ref()?;

    if template.value.is_empty() {
        return Some(format_value(program, cluster, &registers[register_id]));
    }

    let mut context = EvalContext {
        me: Some(actor),
        registers,
        ..EvalContext::new(program, cluster)
    };

    // If a part of it cannot be computed, the rest would say little: `–` rather than `–/3`.
    let text = interpolate(program, cluster, &template.value, &mut context);
    Some(text.unwrap_or_else(|_| format_value(program, cluster, &Value::None)))
}

/// Lists what a rule has changed in the picture: `lamp 1: light 3.` The text is empty if it has
/// changed nothing there.
pub fn summarize_changes(
    program: &Program,
    cluster: &Cluster,
    actor: ActorId,
    before: &[Value],
    after: &[Value],
) -> String {
    let shown = |registers, id| format_register(program, cluster, actor, registers, id);
    let registers = &program.roles[cluster.role_of(actor)].registers;

    let mut changed = Vec::new();
    for (id, register) in (0..).map(RegisterId).zip(registers) {
        let now = shown(after, id);
        if let (Some(name), Some(text)) = (register.picture_label(), &now)
            && now != shown(before, id)
        {
            changed.push(format!("{name} {}", replace_none_with_dash(text)));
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
        actor_display_name(program, cluster, actor),
        changed.join(separator)
    )
}

/// The text in a picture for a value that cannot be computed.
pub const MISSING: &str = "—";

/// Fills in the values of a text, with [`MISSING`] for each that cannot be evaluated.
pub fn interpolate_lossy(
    program: &Program,
    cluster: &Cluster,
    parts: &[TextPart],
    context: &mut EvalContext<'_>,
) -> String {
    let render_part = |part| {
        let text = interpolate(program, cluster, std::slice::from_ref(part), context);
        text.unwrap_or_else(|_| MISSING.to_string())
    };
    parts.iter().map(render_part).collect()
}

/// Fills in the values of a text.
pub fn interpolate(
    program: &Program,
    cluster: &Cluster,
    parts: &[TextPart],
    context: &mut EvalContext<'_>,
) -> Result<String, String> {
    let mut text = String::new();

    for part in parts {
        match part {
            TextPart::Words(words) => text.push_str(words),
            TextPart::Value(expr) => {
                text.push_str(&format_for_sentence(program, cluster, &context.eval(expr)?));
            }
        }
    }
    Ok(text)
}
