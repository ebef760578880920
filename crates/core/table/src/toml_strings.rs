//! Lists the strings of a TOML file, with their keys and positions.

use crate::toml_reader::Spanned;
use diagnostic::Source;
use std::sync::Arc;
use toml::de::{DeTable, DeValue};

/// A TOML string with its key path. An array index counts as a key.
#[derive(Clone, Debug)]
pub struct KeyedString {
    /// The key path, such as `scene`, `one`, `story`, `0`, `say`.
    pub keys: Vec<String>,
    /// The string.
    pub text: Spanned<String>,
}

/// Returns all strings of a file in source order, or none if it is not valid TOML.
pub fn find_toml_strings(source: &Arc<Source>) -> Vec<KeyedString> {
    let (table, errors) = DeTable::parse_recoverable(&source.text);
    let mut found = Vec::new();
    if errors.is_empty() {
        collect_table_strings(source, table.get_ref(), &mut Vec::new(), &mut found);
    }
    // A table's keys need not be adjacent in the file, so the tree's order is not the source's.
    found.sort_by_key(|string| string.text.span.range.start);
    found
}

fn collect_table_strings(
    source: &Arc<Source>,
    table: &DeTable<'_>,
    keys: &mut Vec<String>,
    found: &mut Vec<KeyedString>,
) {
    for (key, value) in table {
        keys.push(key.get_ref().to_string());
        collect_value_strings(source, value, keys, found);
        keys.pop();
    }
}

fn collect_value_strings(
    source: &Arc<Source>,
    value: &toml::Spanned<DeValue<'_>>,
    keys: &mut Vec<String>,
    found: &mut Vec<KeyedString>,
) {
    match value.get_ref() {
        DeValue::String(text) => found.push(KeyedString {
            keys: keys.clone(),
            text: Spanned {
                value: text.to_string(),
                span: source.span(value.span()),
            },
        }),
        DeValue::Array(items) => {
            for (index, item) in items.iter().enumerate() {
                keys.push(index.to_string());
                collect_value_strings(source, item, keys, found);
                keys.pop();
            }
        }
        DeValue::Table(table) => collect_table_strings(source, table, keys, found),
        _ => {}
    }
}
