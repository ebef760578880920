//! The values in a trace, in one representation for all tools, and lookups of their parts.

use std::borrow::Cow;

/// A value. Sets are sorted, so equal values are equal however a tool has written them.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Value {
    /// A number, a boolean, a name or a string.
    Atom(String),
    /// A set.
    Set(Vec<Value>),
    /// A sequence or a tuple.
    List(Vec<Value>),
    /// A record: values with field names.
    Record(Vec<(String, Value)>),
    /// A function, as key-value pairs.
    Map(Vec<(Value, Value)>),
    /// A value with a tag: `Voted(41)`.
    Tagged(String, Box<Value>),
}

impl Value {
    /// Returns `TRUE` or `FALSE`.
    pub fn from_bool(value: bool) -> Value {
        Value::Atom(if value { "TRUE" } else { "FALSE" }.to_string())
    }

    /// Returns the text of an atom.
    pub fn as_atom(&self) -> Option<&str> {
        match self {
            Value::Atom(text) => Some(text),
            _ => None,
        }
    }

    /// Returns the value of a boolean, in the spelling of any tool.
    pub fn as_bool(&self) -> Option<bool> {
        match self.as_atom()? {
            "TRUE" | "true" => Some(true),
            "FALSE" | "false" => Some(false),
            _ => None,
        }
    }

    /// Returns the elements of a set or a sequence.
    pub fn as_elements(&self) -> Option<&[Value]> {
        match self {
            Value::Set(items) | Value::List(items) => Some(items),
            _ => None,
        }
    }

    /// Returns the domain of a function whose keys are atoms. Records and sequences count as
    /// functions, because TLC prints functions over strings as records, and those over 1 to n as
    /// sequences.
    pub fn domain(&self) -> Option<Vec<Cow<'_, str>>> {
        match self {
            Value::Record(fields) => Some(fields.iter().map(|(name, _)| name.into()).collect()),
            Value::List(items) => Some((1..=items.len()).map(|n| n.to_string().into()).collect()),
            Value::Map(pairs) => {
                let keys = pairs.iter().map(|(key, _)| key.as_atom());
                keys.map(|key| key.map(Cow::from)).collect()
            }
            _ => None,
        }
    }

    /// Returns whether this is a function with exactly this domain, in the same order.
    pub fn has_domain(&self, domain: &[String]) -> bool {
        let length = match self {
            Value::Record(fields) => fields.len(),
            Value::List(items) => items.len(),
            Value::Map(pairs) => pairs.len(),
            _ => return false,
        };
        length == domain.len() && self.domain().is_some_and(|own| own.iter().eq(domain))
    }

    /// Looks up a record field, a function key, a sequence position (from 1), or the payload of a
    /// tag. An atom counts as a tag without a payload, and gives `TRUE`.
    pub fn lookup_key(&self, key: &str) -> Option<Cow<'_, Value>> {
        let found = match self {
            Value::Record(fields) => fields
                .iter()
                .find(|(name, _)| name == key)
                .map(|(_, entry)| entry),
            Value::Map(pairs) => {
                let pair = pairs.iter().find(|(entry, _)| {
                    entry.as_atom() == Some(key) || entry.to_flat_string() == key
                });
                pair.map(|(_, value)| value)
            }
            Value::List(items) => {
                let index = key
                    .parse::<usize>()
                    .ok()
                    .and_then(|index| index.checked_sub(1));
                index.and_then(|index| items.get(index))
            }
            Value::Tagged(tag, value) if tag == key => Some(&**value),
            Value::Atom(text) if text == key => return Some(Cow::Owned(Value::from_bool(true))),
            Value::Tagged(_, value) => return value.lookup_key(key),
            _ => None,
        };
        found.map(Cow::Borrowed)
    }

    /// Returns the keys that [`Value::lookup_path`] can look up in the elements of a collection:
    /// field names, tags, and the names in sets.
    pub fn element_keys(&self) -> Vec<&str> {
        let is_set = matches!(self, Value::Set(_));
        let mut keys: Vec<&str> = Vec::new();

        for item in self.as_elements().unwrap_or_default() {
            let item_keys: Vec<&str> = match item {
                Value::Record(fields) => fields.iter().map(|(name, _)| name.as_str()).collect(),
                Value::Tagged(tag, _) => vec![tag.as_str()],
                Value::Atom(text) if is_set && text.starts_with(char::is_alphabetic) => {
                    vec![text.as_str()]
                }
                _ => item.element_keys(),
            };

            for key in item_keys {
                if !keys.contains(&key) {
                    keys.push(key);
                }
            }
        }
        keys
    }

    /// Returns the value at `path`. A key that a set or a sequence does not have is looked up in
    /// each of its elements, and the results are collected.
    pub fn lookup_path(&self, path: &[String]) -> Option<Value> {
        let Some((first, rest)) = path.split_first() else {
            return Some(self.clone());
        };
        if let Some(found) = self.lookup_key(first) {
            return found.lookup_path(rest);
        }

        let mut results = Vec::new();
        for item in self.as_elements()? {
            item.collect_at_path(path, &mut results);
        }

        if matches!(self, Value::Set(_)) {
            results.sort();
            results.dedup();
        }

        if results.len() == 1 {
            return results.pop();
        }
        Some(Value::List(results))
    }

    /// Appends the values at `path` to `matches`, descending into nested collections.
    fn collect_at_path(&self, path: &[String], matches: &mut Vec<Value>) {
        if let Some(found) = self.lookup_key(&path[0]) {
            matches.extend(found.lookup_path(&path[1..]));
            return;
        }
        for item in self.as_elements().unwrap_or_default() {
            item.collect_at_path(path, matches);
        }
    }

    /// Returns all atoms, separated by spaces: `c2 p3 1`.
    pub fn to_flat_string(&self) -> String {
        let join = |items: &mut dyn Iterator<Item = &Value>| {
            items
                .map(Value::to_flat_string)
                .collect::<Vec<_>>()
                .join(" ")
        };
        match self {
            Value::Atom(text) => text.clone(),
            Value::Set(items) | Value::List(items) => join(&mut items.iter()),
            Value::Record(fields) => join(&mut fields.iter().map(|(_, value)| value)),
            Value::Map(pairs) => join(&mut pairs.iter().flat_map(|(key, value)| [key, value])),
            Value::Tagged(tag, value) => format!("{tag} {}", value.to_flat_string()),
        }
    }

    /// Formats the whole value in mathematical notation: `{⟨p3, 1⟩}`.
    pub fn to_math_notation(&self) -> String {
        let (open, parts, close): (_, Vec<String>, _) = match self {
            Value::Atom(text) => return text.clone(),
            Value::Tagged(tag, value) => return format!("{tag}({})", value.to_math_notation()),
            Value::Set(items) => (
                '{',
                items.iter().map(Value::to_math_notation).collect(),
                '}',
            ),
            Value::List(items) => (
                '⟨',
                items.iter().map(Value::to_math_notation).collect(),
                '⟩',
            ),
            Value::Record(fields) => {
                let fields = fields
                    .iter()
                    .map(|(name, value)| format!("{name}: {}", value.to_math_notation()));
                ('[', fields.collect(), ']')
            }
            Value::Map(pairs) => {
                let pairs = pairs.iter().map(|(key, entry)| {
                    format!("{} ↦ {}", key.to_math_notation(), entry.to_math_notation())
                });
                ('[', pairs.collect(), ']')
            }
        };

        format!("{open}{}{close}", parts.join(", "))
    }
}

#[cfg(test)]
mod tests {
    use crate::parse::parse_single_value;

    #[test]
    fn a_path_leads_through_records_functions_and_sets() {
        let log = "<<[at |-> 1, by |-> {p1, p2}], [at |-> 3, by |-> {}]>>";
        for (text, path, expected) in [
            ("[a |-> [b |-> 7]]", "a.b", "7"),
            ("(p1 :> {3} @@ p2 :> {})", "p1", "{3}"),
            ("(<<p1, 2>> :> x)", "p1 2", "x"),
            (log, "at", "⟨1, 3⟩"),
            (log, "by", "⟨{p1, p2}, {}⟩"),
            (log, "2.at", "3"),
            ("[Set(Voted, VotedFor(41)), Set()]", "VotedFor", "41"),
            ("[Set(Voted, VotedFor(41)), Set()]", "Voted", "TRUE"),
            ("[Set(), Set()]", "VotedFor", "⟨⟩"),
        ] {
            let path: Vec<String> = path.split('.').map(str::to_string).collect();
            let found = parse_single_value(text)
                .expect("it can be read")
                .lookup_path(&path);
            assert_eq!(
                found.map(|value| value.to_math_notation()).as_deref(),
                Some(expected),
                "{text}"
            );
        }
    }
}
