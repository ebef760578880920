//! Finds the messages in a value: records with a field that names a sender.

use crate::names::replace_control_chars;
use crate::value::Value;

/// The usual names of the fields for the sender and the receiver.
const SENDER_FIELDS: [&str; 6] = ["from", "src", "source", "sender", "msource", "mfrom"];
const RECEIVER_FIELDS: [&str; 8] = [
    "to",
    "dst",
    "dest",
    "destination",
    "receiver",
    "recipient",
    "mdest",
    "mto",
];
/// The names of the field that says what kind of message it is.
const KIND_FIELDS: [&str; 5] = ["type", "mtype", "kind", "msg", "name"];
/// The maximum number of characters of a message in a sentence, and in a picture.
const TEXT_MAX: usize = 40;
const LABEL_MAX: usize = 16;

/// A message.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Message {
    /// The sender.
    pub from: String,
    /// The receivers; all others if there are none.
    pub to: Vec<String>,
    /// A short summary of its contents.
    pub text: String,
    /// Its complete value, which distinguishes messages with the same summary.
    pub full_value: String,
}

/// Returns the messages in a value: in a set or a sequence, in the domain of a bag, or in a queue
/// per receiver or per pair of actors.
pub fn find_messages(value: &Value, actors: &[String]) -> Vec<Message> {
    match value {
        Value::Set(items) | Value::List(items) => items
            .iter()
            .filter_map(|item| parse_message_record(item, actors, None))
            .collect(),
        Value::Map(pairs) => pairs
            .iter()
            .flat_map(|(key, value)| find_messages_in_map_entry(key, value, actors))
            .collect(),
        _ => Vec::new(),
    }
}

/// Returns the messages in one entry of a function: the key of a bag, or the queue of a receiver or
/// of a channel.
fn find_messages_in_map_entry(key: &Value, value: &Value, actors: &[String]) -> Vec<Message> {
    let is_actor = |value: &Value| {
        value
            .as_atom()
            .is_some_and(|name| contains_actor(actors, name))
    };
    let queue = value.as_elements().unwrap_or_default().iter();

    match key {
        // A bag maps each message to its number of copies, which may have dropped to 0.
        Value::Record(_) | Value::Tagged(..) if value.as_atom() != Some("0") => {
            parse_message_record(key, actors, None)
                .into_iter()
                .collect()
        }
        // A pair of actors is a channel. It names both ends, so its items can be of any shape.
        Value::List(ends) if ends.len() == 2 && ends.iter().all(is_actor) => queue
            .map(|item| Message {
                from: ends[0].to_flat_string(),
                to: vec![ends[1].to_flat_string()],
                text: truncate_message_text(&item.to_flat_string()),
                full_value: item.to_math_notation(),
            })
            .collect(),
        Value::Atom(to) if is_actor(key) => queue
            .filter_map(|item| parse_message_record(item, actors, Some(to)))
            .collect(),
        _ => Vec::new(),
    }
}

fn contains_actor(actors: &[String], name: &str) -> bool {
    actors.iter().any(|actor| actor == name)
}

/// Returns the value of the first field that has one of these names.
fn find_field_value<'v>(fields: &'v [(String, Value)], names: &[&str]) -> Option<&'v Value> {
    let (_, value) = fields
        .iter()
        .find(|(name, _)| names.contains(&name.as_str()))?;
    Some(value)
}

/// Interprets a record with a sender as a message. `to` is the receiver if the record names none.
fn parse_message_record(item: &Value, actors: &[String], to: Option<&str>) -> Option<Message> {
    let (tag, item) = match item {
        Value::Tagged(tag, inner) => (Some(tag.clone()), &**inner),
        item => (None, item),
    };
    let Value::Record(fields) = item else {
        return None;
    };

    let from = find_field_value(fields, &SENDER_FIELDS)?
        .as_atom()
        .filter(|name| contains_actor(actors, name))?;

    let receivers: Vec<String> = match find_field_value(fields, &RECEIVER_FIELDS) {
        Some(to) => {
            let all = to.as_elements().unwrap_or(std::slice::from_ref(to));
            all.iter().map(Value::to_flat_string).collect()
        }
        None => to.map(str::to_string).into_iter().collect(),
    };

    if !receivers.iter().all(|name| contains_actor(actors, name)) {
        return None;
    }

    // Readers can see that it is a message, so these words only waste space.
    let kind = tag.or_else(|| find_field_value(fields, &KIND_FIELDS).map(Value::to_flat_string));
    let kind = kind.map(|kind| kind.replace("Message", "").replace("Msg", ""));
    let is_known = |name: &str| {
        SENDER_FIELDS.contains(&name)
            || RECEIVER_FIELDS.contains(&name)
            || KIND_FIELDS.contains(&name)
    };
    let rest: Vec<String> = fields
        .iter()
        .filter(|(name, _)| !is_known(name))
        .map(|(_, value)| value.to_flat_string())
        .collect();
    let rest = rest.join(" ");

    let text = match kind {
        // The contents are added only if they fit into the label of a picture with the kind.
        Some(kind) if kind.len() + rest.len() < LABEL_MAX => format!("{kind} {rest}"),
        kind => kind.unwrap_or(rest),
    };

    Some(Message {
        from: from.to_string(),
        to: receivers,
        text: truncate_message_text(&text),
        full_value: item.to_math_notation(),
    })
}

impl Message {
    /// Returns the text, shortened for a picture.
    pub fn short_label(&self) -> String {
        truncate_with_ellipsis(LABEL_MAX, &self.text)
    }
}

fn truncate_message_text(text: &str) -> String {
    truncate_with_ellipsis(TEXT_MAX, text)
}

fn truncate_with_ellipsis(chars_max: usize, text: &str) -> String {
    let text = replace_control_chars(text);
    let text = text.trim();
    match text.char_indices().nth(chars_max) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None if text.is_empty() => "message".to_string(),
        None => text.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::find_messages;
    use crate::parse::parse_single_value;

    #[test]
    fn messages_are_found_wherever_models_keep_them() {
        let actors = ["p1", "p2"].map(str::to_string);
        for (text, expected) in [
            (
                "{[type |-> \"ask\", src |-> p1, dst |-> p2, n |-> 3]}",
                "p1 > p2: ask 3",
            ),
            (
                "([mtype |-> Vote, msource |-> p2, mdest |-> p1] :> 1)",
                "p2 > p1: Vote",
            ),
            ("([mtype |-> Vote, msource |-> p2, mdest |-> p1] :> 0)", ""),
            (
                "(<<p1, p2>> :> <<\"ack\">> @@ <<p2, p1>> :> <<>>)",
                "p1 > p2: ack",
            ),
            (
                "(p1 :> <<>> @@ p2 :> <<[from |-> p1, type |-> \"x\"]>>)",
                "p1 > p2: x",
            ),
            (
                "Set({ msg: Vote({ hash: 41 }), sender: \"p2\" })",
                "p2 > : Vote 41",
            ),
            ("(<<p1, p2>> :> TRUE)", ""),
            ("{[src |-> somebody, dst |-> p2]}", ""),
        ] {
            let messages =
                find_messages(&parse_single_value(text).expect("it can be read"), &actors);
            let said = messages
                .iter()
                .map(|it| format!("{} > {}: {}", it.from, it.to.join(" "), it.text));
            assert_eq!(said.collect::<Vec<_>>().join("; "), expected, "{text}");
        }
    }
}
