//! Renames, copies and deletes protocols, together with what their scenes say about them.

use crate::edit::scenes::{
    find_scene_name, find_unused_name, keep_role_looks, list_scenes_of_protocol, remove_scene,
};
use crate::edit::slide_table::change_slides;
use crate::edit::{Edit, EditOutcome};
use crate::error::EditError;
use crate::parsed::ParsedDeck;
use crate::transaction::Transaction;
use deck::columns::SlideColumn;
use generator::site::read::deck_files::protocol_path;
use patch::toml_value::KeyValue;
use scene::schema::SceneKey;
use serde::Deserialize;
use table::change::Change;

/// The maximum number of characters in the name of a protocol.
const NAME_LENGTH_MAX: usize = 60;

/// A request to give a protocol another name. Its scenes keep theirs, and so do their pages.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RenameProtocolRequest {
    /// Its name.
    pub protocol: String,
    /// Its new name, as the author has typed it.
    pub name: String,
}

/// A request to delete a protocol and its scenes. Their slides keep their texts.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct DeleteProtocolRequest {
    /// Its name.
    pub protocol: String,
}

/// A request to give a scene a copy of its protocol, so that it keeps its run when the original is
/// repaired.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct CopyProtocolRequest {
    /// The name of the protocol.
    pub protocol: String,
    /// The name of the scene.
    pub scene: String,
}

impl Edit for CopyProtocolRequest {
    fn apply(
        &self,
        transaction: &mut Transaction<'_>,
        _: &ParsedDeck,
    ) -> Result<EditOutcome, EditError> {
        let source = transaction.read_text(&protocol_path(&self.protocol))?;
        let searches = protocol::compile(&source).map(|program| program.searches);
        let mut text = source.text.clone();
        // They would report the very run that the scene shows.
        for search in searches.unwrap_or_default().iter().rev() {
            let start = text[..search.span.range.start]
                .rfind('\n')
                .map_or(0, |end| end + 1);
            text.insert_str(start, "# ");
        }
        let bytes = text.into_bytes();

        // Several scenes can share one copy.
        let files = &transaction.inputs().content.files;
        let name = find_unused_name(&format!("{}-before", self.protocol), |name| {
            let existing = files.get(&protocol_path(name));
            existing.is_some_and(|existing| *existing != bytes)
        });
        let file = protocol_path(&name);
        transaction.add_file_if_missing(&file, bytes);
        transaction.set_scene_key(&self.scene, SceneKey::Protocol, &KeyValue::Text(name))?;
        Ok(EditOutcome::new(file))
    }
}

impl Edit for RenameProtocolRequest {
    fn apply(
        &self,
        transaction: &mut Transaction<'_>,
        _: &ParsedDeck,
    ) -> Result<EditOutcome, EditError> {
        let name = parse_protocol_name(&self.name)?;
        let old = protocol_path(&self.protocol);
        let new = protocol_path(&name);
        if old == new {
            return Ok(EditOutcome::new(new));
        }
        // Some file systems ignore case.
        let mut files = transaction.inputs().content.files.keys();
        if files.any(|path| path.eq_ignore_ascii_case(&new)) {
            return Err(EditError::from_message(format!(
                "there is already a protocol `{name}`"
            )));
        }

        let bytes = remove_file(transaction, &old)?;
        transaction.add_file_if_missing(&new, bytes);
        for scene in list_scenes_of_protocol(transaction, &self.protocol) {
            transaction.set_scene_key(&scene, SceneKey::Protocol, &KeyValue::Text(name.clone()))?;
        }
        Ok(EditOutcome::new(new))
    }
}

impl Edit for DeleteProtocolRequest {
    fn apply(
        &self,
        transaction: &mut Transaction<'_>,
        deck: &ParsedDeck,
    ) -> Result<EditOutcome, EditError> {
        let file = protocol_path(&self.protocol);
        remove_file(transaction, &file)?;

        for scene in list_scenes_of_protocol(transaction, &self.protocol) {
            remove_scene(transaction, &scene)?;
            let Some(table) = &deck.table else { continue };
            let rows = table
                .rows
                .iter()
                .filter(|row| find_scene_name(deck, row) == Some(&scene));
            for row in rows.filter(|row| row.non_empty_cell(SlideColumn::Scene).is_some()) {
                let change = Change::SetCell {
                    row: row.row,
                    column: SlideColumn::Scene.name().to_string(),
                    text: String::new(),
                };
                change_slides(transaction, &table.file, &change)?;
            }
        }
        keep_role_looks(transaction, deck)?;
        Ok(EditOutcome::new(file))
    }
}

/// Turns what an author has typed into a name such as `two-phase-commit`.
fn parse_protocol_name(typed: &str) -> Result<String, EditError> {
    let words: Vec<&str> = typed
        .split(|letter: char| !letter.is_ascii_alphanumeric())
        .filter(|word| !word.is_empty())
        .collect();
    let name = words.join("-").to_lowercase();

    let begins_with_letter = name.starts_with(|letter: char| letter.is_ascii_alphabetic());
    if !begins_with_letter || name.len() > NAME_LENGTH_MAX {
        return Err(EditError::from_message(format!(
            "the name of a protocol begins with a letter from a to z, and has up to \
             {NAME_LENGTH_MAX} characters"
        )));
    }
    Ok(name)
}

/// Removes a file, and returns its bytes.
fn remove_file(transaction: &mut Transaction<'_>, file: &str) -> Result<Vec<u8>, EditError> {
    let bytes = transaction.inputs().content.files.get(file).cloned();
    let bytes = bytes.ok_or_else(|| EditError::from_message("there is no such protocol"))?;
    transaction.replace_file(file, None);
    Ok(bytes)
}
