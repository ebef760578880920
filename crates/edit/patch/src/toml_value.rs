//! The value of a TOML key, as the editor reads and writes it.

use serde::{Deserialize, Serialize};
use toml_edit::{Array, InlineTable};

/// The value of a TOML key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged)]
pub enum KeyValue {
    /// `true` or `false`.
    Truth(bool),
    /// An integer.
    Number(i64),
    /// A string.
    Text(String),
    /// A list of strings.
    List(Vec<String>),
    /// A list of integers.
    Numbers(Vec<i64>),
    /// An inline table.
    Table {
        /// Its keys and values, in order.
        entries: Vec<(String, KeyValue)>,
    },
    /// A list of inline tables, each on its own line.
    Tables(Vec<Vec<(String, KeyValue)>>),
    /// Anything else, such as a fraction or a list of lists.
    Other {
        /// The value as it is written.
        toml: String,
    },
    /// No value: removes the key.
    Nothing,
}

impl KeyValue {
    pub(crate) fn to_toml(&self) -> Option<toml_edit::Value> {
        Some(match self {
            KeyValue::Truth(flag) => (*flag).into(),
            KeyValue::Number(number) => (*number).into(),
            KeyValue::Text(text) => text.as_str().into(),
            KeyValue::List(texts) => texts.iter().collect::<Array>().into(),
            KeyValue::Numbers(numbers) => numbers.iter().copied().collect::<Array>().into(),
            KeyValue::Table { entries } => to_inline_table(entries),
            KeyValue::Tables(tables) => {
                let mut list = Array::new();
                for table in tables {
                    list.push_formatted(to_inline_table(table).decorated("\n  ", ""));
                }
                list.set_trailing("\n");
                list.set_trailing_comma(true);
                list.into()
            }
            KeyValue::Other { toml } => toml.parse().ok()?,
            KeyValue::Nothing => return None,
        })
    }
}

fn to_inline_table(entries: &[(String, KeyValue)]) -> toml_edit::Value {
    let entries =
        (entries.iter()).filter_map(|(key, value)| Some((key.as_str(), value.to_toml()?)));
    entries.collect::<InlineTable>().into()
}
