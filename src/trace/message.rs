//! Finds the messages in a value: records with a field that names a sender.

use crate::trace::names::without_control;
use crate::trace::value::Value;

/// The usual names of the fields for the sender and the receiver.
const FROM: [&str; 6] = ["from", "src", "source", "sender", "msource", "mfrom"];
const TO: [&str; 8] = [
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
const KIND: [&str; 5] = ["type", "mtype", "kind", "msg", "name"];
/// The maximum number of characters of a message in a sentence, and in a picture.
const TEXT_MAX: usize = 40;
const DRAWN_MAX: usize = 16;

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
    pub whole: String,
}

/// Returns the messages in a value: in a set or a sequence, in the domain of a bag, or in a queue
/// per receiver or per pair of actors.
pub fn all(value: &Value, actors: &[String]) -> Vec<Message> {
    match value {
        Value::Set(items) | Value::List(items) => items
            .iter()
            .filter_map(|item| message(item, actors, None))
            .collect(),
        Value::Map(pairs) => pairs
            .iter()
            .flat_map(|(key, value)| in_function(key, value, actors))
            .collect(),
        _ => Vec::new(),
    }
}

/// Returns the messages in one entry of a function: the key of a bag, or the queue of a receiver or
/// of a channel.
fn in_function(key: &Value, value: &Value, actors: &[String]) -> Vec<Message> {
    let is_actor = |value: &Value| value.atom().is_some_and(|name| is_one(actors, name));
    let queue = value.items().unwrap_or_default().iter();

    match key {
        // A bag maps each message to its number of copies, which may have dropped to 0.
        Value::Record(_) | Value::Tagged(..) if value.atom() != Some("0") => {
            message(key, actors, None).into_iter().collect()
        }
        Value::List(ends) if ends.len() == 2 && ends.iter().all(is_actor) => queue
            .map(|item| Message {
                from: ends[0].in_short(),
                to: vec![ends[1].in_short()],
                text: shortened(&item.in_short()),
                whole: item.in_full(),
            })
            .collect(),
        Value::Atom(to) if is_actor(key) => queue
            .filter_map(|item| message(item, actors, Some(to)))
            .collect(),
        _ => Vec::new(),
    }
}

fn is_one(actors: &[String], name: &str) -> bool {
    actors.iter().any(|actor| actor == name)
}

/// Returns the value of the first field that has one of these names.
fn named<'v>(fields: &'v [(String, Value)], names: &[&str]) -> Option<&'v Value> {
    let (_, value) = fields
        .iter()
        .find(|(name, _)| names.contains(&name.as_str()))?;
    Some(value)
}

/// Interprets a record with a sender as a message. `to` is the receiver if the record names none.
fn message(item: &Value, actors: &[String], to: Option<&str>) -> Option<Message> {
    let (tag, item) = match item {
        Value::Tagged(tag, inner) => (Some(tag.clone()), &**inner),
        item => (None, item),
    };
    let Value::Record(fields) = item else {
        return None;
    };

    let from = named(fields, &FROM)?
        .atom()
        .filter(|name| is_one(actors, name))?;

    let receivers: Vec<String> = match named(fields, &TO) {
        Some(to) => {
            let all = to.items().unwrap_or(std::slice::from_ref(to));
            all.iter().map(Value::in_short).collect()
        }
        None => to.map(str::to_string).into_iter().collect(),
    };

    if !receivers.iter().all(|name| is_one(actors, name)) {
        return None;
    }

    // Readers can see that it is a message, so these words only waste space.
    let kind = tag.or_else(|| named(fields, &KIND).map(Value::in_short));
    let kind = kind.map(|kind| kind.replace("Message", "").replace("Msg", ""));
    let is_known = |name: &str| FROM.contains(&name) || TO.contains(&name) || KIND.contains(&name);
    let rest: Vec<String> = fields
        .iter()
        .filter(|(name, _)| !is_known(name))
        .map(|(_, value)| value.in_short())
        .collect();
    let rest = rest.join(" ");

    let text = match kind {
        Some(kind) if kind.len() + rest.len() < DRAWN_MAX => format!("{kind} {rest}"),
        kind => kind.unwrap_or(rest),
    };

    Some(Message {
        from: from.to_string(),
        to: receivers,
        text: shortened(&text),
        whole: item.in_full(),
    })
}

impl Message {
    /// Returns the text, shortened for a picture.
    pub fn drawn(&self) -> String {
        shortened_to(DRAWN_MAX, &self.text)
    }
}

fn shortened(text: &str) -> String {
    shortened_to(TEXT_MAX, text)
}

fn shortened_to(chars_max: usize, text: &str) -> String {
    let text = without_control(text);
    let text = text.trim();
    match text.char_indices().nth(chars_max) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None if text.is_empty() => "message".to_string(),
        None => text.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::all;
    use crate::trace::parse::value;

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
            let messages = all(&value(text).expect("it can be read"), &actors);
            let said = messages
                .iter()
                .map(|it| format!("{} > {}: {}", it.from, it.to.join(" "), it.text));
            assert_eq!(said.collect::<Vec<_>>().join("; "), expected, "{text}");
        }
    }
}
