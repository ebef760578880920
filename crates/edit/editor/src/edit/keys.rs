//! Sets and removes keys of `scenes.toml` and `deck.toml`.

use crate::edit::{Edit, EditOutcome};
use crate::error::EditError;
use crate::parsed::ParsedDeck;
use crate::transaction::Transaction;
use diagnostic::Source;
use generator::site::read::deck_files::SCENES_FILE;
use generator::site::read::deck_files::SETTINGS_FILE;
use patch::toml_patch::read_value;
use patch::toml_value::KeyValue;
use serde::Deserialize;
use serde_json::json;
use std::sync::Arc;
use table::toml_strings::find_toml_strings;

/// A request to set or remove several keys together.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SetKeysRequest {
    /// Each path with its new value; `null` removes the key. A path that begins with `scene` is in
    /// `scenes.toml`, and any other in `deck.toml`.
    #[cfg_attr(test, ts(type = "Array<[Array<string>, unknown]>"))]
    pub keys: Vec<(Vec<String>, KeyValue)>,
    /// The value of the first key when typing began, as JSON, by which conflicts are detected.
    #[cfg_attr(test, ts(optional))]
    pub before: Option<String>,
}

impl Edit for SetKeysRequest {
    fn apply(
        &self,
        transaction: &mut Transaction<'_>,
        _: &ParsedDeck,
    ) -> Result<EditOutcome, EditError> {
        if let Some(before) = &self.before
            && let Some((path, value)) = self.keys.first()
        {
            let (file, path) = locate(path)?;
            let current = read_value(&*transaction.read_text(file)?, &path);
            let [current, value] = [&current, value].map(|value| json!(value).to_string());
            // A request is repeated if its response got lost, and then finds its own value.
            if current != *before && current != value {
                return Err(EditError::from_other_value(current));
            }
        }
        for (path, value) in &self.keys {
            set_key(transaction, path, value)?;
        }
        let paths: Vec<String> = self.keys.iter().map(|(path, _)| path.join(".")).collect();
        Ok(EditOutcome::new(paths.join(", ")))
    }
}

/// Sets a key in the file that its path leads to.
///
/// # Errors
///
/// If the path is empty, or leads through something that is not a table.
pub fn set_key(
    transaction: &mut Transaction<'_>,
    path: &[String],
    value: &KeyValue,
) -> Result<(), EditError> {
    let (file, path) = locate(path)?;
    transaction.set_key(file, &path, value)
}

/// Returns the strings in the list at `path` in a TOML file.
pub(super) fn read_string_list(source: &Arc<Source>, path: &[&str]) -> Vec<String> {
    let mut strings = Vec::new();
    for string in find_toml_strings(source) {
        if let Some((_position, list_path)) = string.keys.split_last()
            && list_path == path
        {
            strings.push(string.text.value);
        }
    }
    strings
}

fn locate(path: &[String]) -> Result<(&'static str, Vec<&str>), EditError> {
    let path: Vec<&str> = path.iter().map(String::as_str).collect();
    match path.first() {
        None => Err(EditError::from_message("a key needs a name")),
        Some(&"scene") => Ok((SCENES_FILE, path)),
        Some(_) => Ok((SETTINGS_FILE, path)),
    }
}
