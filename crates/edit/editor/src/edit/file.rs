//! Saves a text file, and keeps the scenes in step when a protocol gets other roles.

use crate::edit::animation::default_count;
use crate::edit::scenes::{keep_role_looks, list_scenes_of_protocol};
use crate::edit::services::rename_service;
use crate::edit::{Edit, EditOutcome, check_unchanged};
use crate::error::EditError;
use crate::ide::rename::rename_symbol_at;
use crate::merge::merge_file_texts;
use crate::parsed::ParsedDeck;
use crate::slice::decode_text_file;
use crate::transaction::Transaction;
use generator::site::read::deck_files::SCENES_FILE;
use generator::site::read::deck_files::{SETTINGS_FILE, protocol_name};
use patch::toml_patch::{minimal_edit, read_value};
use patch::toml_value::KeyValue;
use scene::schema::SceneKey;
use serde::Deserialize;

/// A request to change a text file, such as a protocol.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SaveFileRequest {
    /// Its path within the deck.
    pub file: String,
    /// Its text when typing began, by which conflicts are detected.
    pub before: String,
    /// The new text.
    pub text: String,
}

/// A request to rename a role in its protocol, and wherever the deck names it.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RenameRoleRequest {
    /// The path of the protocol within the deck, or `scenes.toml` for a role that has none.
    pub file: String,
    /// The name of the role.
    pub role: String,
    /// Its new name.
    pub name: String,
}

impl Edit for SaveFileRequest {
    fn apply(
        &self,
        transaction: &mut Transaction<'_>,
        deck: &ParsedDeck,
    ) -> Result<EditOutcome, EditError> {
        let current = transaction.read_text(&self.file)?.text.clone();
        check_unchanged(current.clone(), &self.before, &self.text, |texts| {
            merge_file_texts(&self.file, texts)
        })?;
        let old_roles = list_roles(transaction, &self.file);
        // The editor sends line feeds only. Replacing just the difference keeps the other endings.
        transaction.edit_text(&self.file, &[minimal_edit(&current, &self.text)])?;

        if let Some(name) = protocol_name(&self.file)
            && let Some(old) = old_roles
            && let Some(new) = list_roles(transaction, &self.file)
            && !role_names(&old).eq(role_names(&new))
        {
            fit_casts(transaction, name, &old, &new)?;
            keep_role_looks(transaction, deck)?;
        }
        Ok(EditOutcome::new(&self.file))
    }
}

/// A role of a protocol.
struct Role {
    name: String,
    /// Its number of actors in the protocol's smallest search.
    n_searched: Option<u8>,
}

/// Returns the roles of a file, if it is a protocol without errors.
fn list_roles(transaction: &Transaction<'_>, file: &str) -> Option<Vec<Role>> {
    protocol_name(file)?;
    let program = protocol::compile(&transaction.read_text(file).ok()?).ok()?;
    let casts = program.searches.iter().map(|search| &search.cast);
    let smallest_cast =
        casts.min_by_key(|cast| cast.iter().copied().map(usize::from).sum::<usize>());
    let roles = program.roles.iter().enumerate().map(|(index, role)| Role {
        name: role.name.clone(),
        n_searched: smallest_cast
            .map(|cast| cast[index])
            .filter(|count| *count > 0),
    });
    Some(roles.collect())
}

fn role_names(roles: &[Role]) -> impl Iterator<Item = &str> {
    roles.iter().map(|role| role.name.as_str())
}

fn has_role(roles: &[Role], name: &str) -> bool {
    roles.iter().any(|role| role.name == name)
}

/// Updates the casts of all scenes that play a protocol whose roles have changed.
fn fit_casts(
    transaction: &mut Transaction<'_>,
    protocol: &str,
    old: &[Role],
    new: &[Role],
) -> Result<(), EditError> {
    let Some(source) = decode_text_file(transaction.inputs(), SCENES_FILE) else {
        return Ok(());
    };
    for scene in list_scenes_of_protocol(transaction, protocol) {
        let path = ["scene", &scene, SceneKey::Cast.name()];
        let KeyValue::Table { mut entries } = read_value(&source, &path) else {
            continue;
        };
        fit_cast(&mut entries, old, new);
        transaction.set_key(SCENES_FILE, &path, &KeyValue::Table { entries })?;
    }
    Ok(())
}

/// Adds the new roles to a cast, and removes those that are gone. A new role gets as many actors as
/// it has in a search. One that has only been renamed keeps its number.
fn fit_cast(cast: &mut Vec<(String, KeyValue)>, old: &[Role], new: &[Role]) {
    for (index, role) in new.iter().enumerate() {
        if has_role(old, &role.name) {
            continue;
        }
        let n_actors = role.n_searched.unwrap_or(default_count(new.len()));
        let new_count = KeyValue::Number(n_actors.into());

        // A role at the position of one that is gone takes over its entry.
        if let Some(replaced) = old.get(index)
            && !has_role(new, &replaced.name)
            && let Some((name, count)) = cast.iter_mut().find(|(name, _)| *name == replaced.name)
        {
            name.clone_from(&role.name);
            let is_renamed = role.n_searched.is_none() || role.n_searched == replaced.n_searched;
            if !is_renamed {
                *count = new_count;
            }
        } else {
            cast.push((role.name.clone(), new_count));
        }
    }
    cast.retain(|(name, _)| has_role(new, name));
}

impl Edit for RenameRoleRequest {
    fn apply(
        &self,
        transaction: &mut Transaction<'_>,
        deck: &ParsedDeck,
    ) -> Result<EditOutcome, EditError> {
        if self.file == SCENES_FILE {
            rename_service(transaction, deck, &self.role, self.name.trim())?;
            return Ok(EditOutcome::new(&self.file));
        }
        let source = transaction.read_text(&self.file)?;
        let mut names = protocol::resolve_names(&source).into_iter();
        let role =
            names.find(|name| name.kind == "role" && source.text[name.range.clone()] == self.role);
        let role = role.ok_or_else(|| EditError::from_message("the protocol has no such role"))?;

        let typed = self.name.trim().to_lowercase();
        let name: String = typed.chars().filter(char::is_ascii_alphanumeric).collect();
        let edits = rename_symbol_at(transaction.inputs(), &self.file, role.range.start, &name);
        transaction.edit_spans(edits.map_err(EditError::from_message)?)?;
        // The language has no spaces or accents in the name of a role, but readers can see them.
        if name != typed {
            let shown = KeyValue::Text(self.name.trim().to_string());
            transaction.set_key(SETTINGS_FILE, &["role", &name, "name"], &shown)?;
        }
        Ok(EditOutcome::new(&self.file))
    }
}
