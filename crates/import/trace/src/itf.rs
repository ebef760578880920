//! Decodes values of the Informal Trace Format (ITF), which are records with special fields. See
//! <https://apalache-mc.org/docs/adr/015adr-trace.html>.

use crate::parse::{make_sorted_set, make_tagged_value};
use crate::svg_text;
use crate::value::Value;

/// The value that Apalache and Quint write for a variant without a payload.
const UNIT: &str = "U_OF_UNIT";

/// Decodes the ITF encodings in a value, at any depth. Other values pass through, except that SVG
/// strings are reduced to their text.
pub fn decode_itf_value(value: Value) -> Value {
    let decode_all = |items: Vec<Value>| items.into_iter().map(decode_itf_value).collect();
    match value {
        Value::Atom(text) => Value::Atom(
            svg_text::extract_svg_text(&text).unwrap_or_else(|| strip_type_suffix(text)),
        ),
        Value::Set(items) => make_sorted_set(decode_all(items)),
        Value::List(items) => Value::List(decode_all(items)),
        Value::Map(pairs) => {
            let pairs = pairs.into_iter();
            Value::Map(
                pairs
                    .map(|(key, value)| (decode_itf_value(key), decode_itf_value(value)))
                    .collect(),
            )
        }
        Value::Tagged(tag, value) => Value::Tagged(tag, Box::new(decode_itf_value(*value))),
        Value::Record(fields) => decode_itf_record(fields),
    }
}

/// Removes the type that Apalache appends to a name: `c1_OF_PERSON` becomes `c1`.
fn strip_type_suffix(name: String) -> String {
    match name.rsplit_once("_OF_") {
        Some((short, type_name))
            if name != UNIT && !short.is_empty() && is_type_name(type_name) =>
        {
            short.to_string()
        }
        _ => name,
    }
}

/// Returns whether `name` has the form of an uninterpreted type, such as `PERSON`.
fn is_type_name(name: &str) -> bool {
    name.starts_with(|first: char| first.is_ascii_uppercase())
        && name
            .chars()
            .all(|letter| matches!(letter, 'A'..='Z' | '0'..='9' | '_'))
}

/// Decodes a record, whose field names may mark it as a number, tuple, set, map or variant.
fn decode_itf_record(mut fields: Vec<(String, Value)>) -> Value {
    let names: Vec<&str> = fields.iter().map(|(name, _)| name.as_str()).collect();

    match names[..] {
        ["#bigint" | "#unserializable"] => fields.remove(0).1,
        ["#tup"] => decode_itf_value(fields.remove(0).1),
        ["#set"] => match decode_itf_value(fields.remove(0).1) {
            Value::List(items) => make_sorted_set(items),
            other => other,
        },
        ["#map"] => decode_itf_map(fields.remove(0).1),
        ["tag", "value"] => {
            // The later field goes first, so that removing it does not shift the other.
            let value = decode_itf_value(fields.remove(1).1);
            let tag = fields.remove(0).1.to_flat_string();
            let is_unit = value.as_atom() == Some(UNIT) || value == Value::List(Vec::new());
            if is_unit {
                Value::Atom(tag)
            } else {
                make_tagged_value(tag, value)
            }
        }
        _ => {
            let fields = fields.into_iter();
            Value::Record(
                fields
                    .map(|(name, value)| (name, decode_itf_value(value)))
                    .collect(),
            )
        }
    }
}

/// Decodes a `#map`, which is a list of key-value pairs.
fn decode_itf_map(pairs: Value) -> Value {
    let Value::List(pairs) = pairs else {
        return decode_itf_value(pairs);
    };

    let pairs = pairs.into_iter().filter_map(|pair| match pair {
        Value::List(mut pair) if pair.len() == 2 => {
            let value = pair.remove(1);
            Some((decode_itf_value(pair.remove(0)), decode_itf_value(value)))
        }
        _ => None,
    });
    Value::Map(pairs.collect())
}

#[cfg(test)]
mod tests {
    use super::decode_itf_value;
    use crate::parse::parse_single_value;

    #[test]
    fn special_fields_become_values() {
        for (text, expected) in [
            (r##"{"#bigint": "12"}"##, "12"),
            (r##"{"#set": [2, {"#bigint": "1"}]}"##, "{1, 2}"),
            (
                r##"{"#map": [["a", {"#tup": [1, true]}]]}"##,
                "[a ↦ ⟨1, true⟩]",
            ),
            (r##"{"tag": "None", "value": {"#tup": []}}"##, "None"),
            (r#"{"tag": "Up", "value": "U_OF_UNIT"}"#, "Up"),
            (
                r##"{"#set": ["m1_OF_PERSON", "c1_OF_PERSON"]}"##,
                "{c1, m1}",
            ),
            (r#""END_OF_file""#, "END_OF_file"),
            (r#"{"tag": "Some", "value": 3}"#, "3"),
            (
                r#"{"tag": "Vote", "value": {"hash": 41}}"#,
                "Vote([hash: 41])",
            ),
        ] {
            assert_eq!(
                decode_itf_value(parse_single_value(text).expect("it can be read"))
                    .to_math_notation(),
                expected,
                "{text}"
            );
        }
    }
}
