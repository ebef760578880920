//! Turns values into texts that are short enough to stand beside a line of a rule.

use crate::play::Play;
use protocol::format;
use protocol::value::{ActorId, Value, actors_in_set};

/// The number of characters after which a value is cut off.
const VALUE_LENGTH_MAX: usize = 18;

/// Returns a value in its shortest form: `A2`, `{A1, A3}`, `[1:x, 2:y]`.
pub fn abbreviate(play: &Play, value: &Value) -> String {
    let text = write_value(play, value);
    match text.char_indices().nth(VALUE_LENGTH_MAX) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text,
    }
}

fn write_value(play: &Play, value: &Value) -> String {
    let is_actor = |item: &Value| matches!(item, Value::Actor(_));
    match value {
        Value::Actor(actor) => name_of_actor(play, *actor),
        Value::Set(set) => {
            let members: Vec<Value> = actors_in_set(*set).map(Value::Actor).collect();
            format!("{{{}}}", join_values(play, &members, ", "))
        }
        // The player cannot tell such a list from a set.
        Value::List(items) if !items.is_empty() && items.iter().all(is_actor) => {
            format!("{{{}}}", join_values(play, items, ", "))
        }
        Value::List(items) | Value::Table(_, items) => {
            format!("[{}]", join_values(play, items, ", "))
        }
        Value::Record(fields) => join_values(play, fields, ":"),
        _ => format::format_value(play.program(), play.cluster(), value),
    }
}

fn join_values(play: &Play, values: &[Value], separator: &str) -> String {
    let texts: Vec<String> = values
        .iter()
        .map(|value| write_value(play, value))
        .collect();
    texts.join(separator)
}

fn name_of_actor(play: &Play, actor: ActorId) -> String {
    let role = play.rules().role(actor);
    let cluster = play.cluster();
    if let Some(called) = &role.called
        && let Some(name) = called.actor_name(cluster.number_in_role(actor))
    {
        return name.to_string();
    }

    // The only actor of a role has no number, and its letter alone would say little.
    if cluster.actors_of_role(cluster.role_of(actor)).count() == 1 {
        return role.display_name().to_string();
    }
    format::actor_abbreviation(play.program(), cluster, actor)
}
