//! Renames a role that has no protocol, in all scenes that have it.
//!
//! In `"shop > bank: ask the bank"`, only what stands before the colon names actors. Labels and
//! sentences are prose, and stay as they are.

use crate::edit::scenes::keep_role_looks;
use crate::error::EditError;
use crate::parsed::ParsedDeck;
use crate::slice::decode_text_file;
use crate::transaction::Transaction;
use diagnostic::Source;
use generator::site::read::deck_files::SCENES_FILE;
use generator::site::read::deck_files::SETTINGS_FILE;
use patch::toml_patch::{Edit, find_toml_keys, format_key, quote_in_original_style, read_value};
use patch::toml_value::KeyValue;
use scene::ParsedScene;
use std::sync::Arc;
use table::toml_strings::{KeyedString, find_toml_strings};

/// The keys of a scene or a sentence whose tables have actors as their keys.
const TABLES_BY_ACTOR: [&str; 6] = ["callouts", "cast", "fill", "names", "registers", "says"];
/// The keys whose strings begin with actors.
const STRINGS_WITH_ACTORS: [&str; 12] = [
    "actors", "arrows", "channels", "dead", "do", "hide", "lit", "look", "messages", "numbered",
    "roles", "show",
];

/// More values of one actor fit on no card. What is left of its old name is then reported.
const ROUNDS_MAX: usize = 50;

pub(super) fn rename_service(
    transaction: &mut Transaction<'_>,
    deck: &ParsedDeck,
    old: &str,
    new: &str,
) -> Result<(), EditError> {
    let has_role = |scene: &ParsedScene, name| list_roles(scene).contains(&name);
    let all = deck.content.scenes.iter().map(|scene| &*scene.parsed);
    let (scenes, with_protocol): (Vec<_>, Vec<_>) = all
        .filter(|scene| has_role(scene, old))
        .partition(|scene| !scene.has_protocol());
    if scenes.iter().any(|scene| has_role(scene, new)) && new != old {
        let message = format!("a picture with `{old}` already has a role `{new}`");
        return Err(EditError::from_message(message));
    }

    // These signs end the part of a step that names actors.
    if new.is_empty() || new.contains([':', ',', '>']) || new.contains(" gets ") {
        let message =
            "the name of a role cannot be empty, or have `:`, `,`, `>` or the word `gets`";
        return Err(EditError::from_message(message));
    }

    // A dotted key, as in `bank.paid` and `bank.tries`, is only found where it occurs first.
    for _ in 0..ROUNDS_MAX {
        let edits = list_edits(&transaction.read_text(SCENES_FILE)?, &scenes, old, new);
        if edits.is_empty() {
            break;
        }
        transaction.edit_text(SCENES_FILE, &edits)?;
    }
    move_settings(transaction, old, new, !with_protocol.is_empty())?;
    keep_role_looks(transaction, deck)
}

/// Lists the edits for the places that still have the old name, in the order of the file.
fn list_edits(source: &Arc<Source>, scenes: &[&ParsedScene], old: &str, new: &str) -> Vec<Edit> {
    let rename = |KeyedString { keys, text }: &KeyedString| {
        let scene = scenes
            .iter()
            .find(|scene| keys.get(1) == Some(&scene.name))?;
        // The new name may contain the old one.
        let roles = [list_roles(scene), vec![new]].concat();
        Some(rename_in(&text.value, old, new, &roles)).filter(|renamed| *renamed != text.value)
    };
    let mut edits = Vec::new();
    for key in find_toml_keys(source) {
        if let [table, _] = path_in_scene(&key.keys)[..]
            && TABLES_BY_ACTOR.contains(&table)
        {
            edits.extend(rename(&key).map(|name| (key.text.span.range, format_key(&name))));
        }
    }
    for string in find_toml_strings(source) {
        if STRINGS_WITH_ACTORS.contains(path_in_scene(&string.keys).first().unwrap_or(&""))
            && let Some(text) = rename(&string)
        {
            let literal = quote_in_original_style(&text, &string.text.span);
            edits.push((string.text.span.range, literal));
        }
    }
    edits.sort_by_key(|(range, _)| range.start);
    edits
}

fn list_roles(scene: &ParsedScene) -> Vec<&str> {
    let roles = scene.cast.role_sizes().iter();
    roles.map(|(role, _)| role.as_str()).collect()
}

/// Shortens `scene.pay.story.2.callouts.bank` to `callouts.bank`, and `scene.pay.cluster.roles` to
/// `roles`.
fn path_in_scene(keys: &[String]) -> Vec<&str> {
    let n_outer = match keys.get(2).map(String::as_str) {
        Some("story") => 4,
        Some("cluster") => 3,
        _ => 2,
    };
    keys.iter().skip(n_outer).map(String::as_str).collect()
}

/// Renames a role in the part of a text that names actors. Of the `roles` at one place, the longest
/// counts, so that `box` is not found in `drop box`.
fn rename_in(text: &str, old: &str, new: &str, roles: &[&str]) -> String {
    let ends = [text.find(':'), text.find(" gets ")];
    let (mut rest, label) = text.split_at(ends.into_iter().flatten().min().unwrap_or(text.len()));
    let is_in_name = |sign: char| sign.is_alphanumeric() || sign == '_';

    let mut renamed = String::new();
    while let Some(next) = rest.chars().next() {
        let is_here = |role: &&&str| {
            let after = rest.strip_prefix(**role);
            after.is_some_and(|after| !after.starts_with(is_in_name))
                && !renamed.ends_with(is_in_name)
        };
        let role = roles.iter().filter(is_here).max_by_key(|role| role.len());
        let (word, after) = rest.split_at(role.map_or(next.len_utf8(), |role| role.len()));
        renamed += if role == Some(&old) { new } else { word };
        rest = after;
    }
    renamed + label
}

/// Gives the new name the colour, the shape and the display name of the old one.
fn move_settings(
    transaction: &mut Transaction<'_>,
    old: &str,
    new: &str,
    is_still_used: bool,
) -> Result<(), EditError> {
    let Some(settings) = decode_text_file(transaction.inputs(), SETTINGS_FILE) else {
        return Ok(());
    };
    let KeyValue::Table { mut entries } = read_value(&settings, &["role"]) else {
        return Ok(());
    };
    let Some(index) = entries.iter().position(|(role, _)| role == old) else {
        return Ok(());
    };

    let look = entries[index].1.clone();
    let has_look = entries.iter().any(|(role, _)| role == new);
    match (is_still_used || old == new, has_look) {
        (true, true) => {}
        (true, false) => entries.push((new.to_string(), look)),
        (false, true) => drop(entries.remove(index)),
        (false, false) => entries[index].0 = new.to_string(),
    }
    transaction.set_key(SETTINGS_FILE, &["role"], &KeyValue::Table { entries })
}
