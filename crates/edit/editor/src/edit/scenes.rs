//! Copies and removes whole scenes, with the protocols and the looks of their roles.

use crate::error::EditError;
use crate::parsed::ParsedDeck;
use crate::slice::{decode_text_file, scene_names_and_ranges};
use crate::transaction::Transaction;
use deck::columns::SlideColumn;
use deck::slides::RawSlide;
use diagnostic::Source;
use draw::style::look::{RoleLook, SHAPES};
use generator::site::Inputs;
use generator::site::read::deck_files::SCENES_FILE;
use generator::site::read::deck_files::{SETTINGS_FILE, protocol_path};
use patch::toml_patch::{TableCopy, edit_to_append_table_copy, read_value};
use patch::toml_value::KeyValue;
use scene::schema::SceneKey;
use std::collections::BTreeSet;
use std::ops::Range;
use std::str::FromStr;
use std::sync::Arc;
use table::toml_strings::{KeyedString, find_toml_strings};

/// Appends a copy of the scene `name` in `source` to `scenes.toml`, without the `omitted` keys.
/// Returns the name of the copy.
pub(super) fn append_scene_copy(
    transaction: &mut Transaction<'_>,
    source: &Source,
    name: &str,
    omitted: &[&str],
) -> Result<String, EditError> {
    transaction.add_file_if_missing(SCENES_FILE, Vec::new());
    let scenes = transaction.read_text(SCENES_FILE)?;
    let existing = scene_names_and_ranges(&scenes.text);
    let new_name = find_unused_name(name, |name| {
        existing.iter().any(|(other, _)| *other == name)
    });

    let table = TableCopy {
        source,
        parent: "scene",
        name,
        new_name: &new_name,
        // The slides that the original lists would have two scenes. And a copy is made for one
        // slide, so it goes when that does.
        omitted_keys: &[
            omitted,
            &[SceneKey::Slides.name(), SceneKey::Optional.name()],
        ]
        .concat(),
    };
    let edit = edit_to_append_table_copy(&scenes, &table)
        .ok_or_else(|| EditError::from_message(format!("the scene `{name}` cannot be copied")))?;
    transaction.edit_text(SCENES_FILE, &[edit])?;
    Ok(new_name)
}

/// Copies a lesson's scene and its protocol. Returns the name of the copy.
pub(super) fn import_scene(
    transaction: &mut Transaction<'_>,
    lesson: &Inputs,
    scene: &str,
) -> Result<String, EditError> {
    let scenes = decode_text_file(lesson, SCENES_FILE);
    let scenes = scenes.ok_or_else(|| EditError::from_message("this lesson has no pictures"))?;
    let copy = append_scene_copy(transaction, &scenes, scene, &[])?;

    let path = ["scene", scene, SceneKey::Protocol.name()];
    let mut strings = find_toml_strings(&scenes).into_iter();
    let Some(setting) = strings.find(|string| string.keys == path) else {
        return Ok(copy);
    };
    let protocol = setting.text.value;
    if let Some(bytes) = lesson.content.files.get(&protocol_path(&protocol)) {
        // A name counts as taken only if its file differs, so an identical protocol is reused.
        let files = &transaction.inputs().content.files;
        let name = find_unused_name(&protocol, |name| {
            let existing = files.get(&protocol_path(name));
            existing.is_some_and(|existing| existing != bytes)
        });
        transaction.add_file_if_missing(&protocol_path(&name), bytes.clone());
        transaction.set_scene_key(&copy, SceneKey::Protocol, &KeyValue::Text(name))?;
    }
    Ok(copy)
}

/// Takes a slide's scene away from it, and removes the scene unless it is optional or something
/// else needs it. Its protocol stays.
pub(super) fn release_scene(
    transaction: &mut Transaction<'_>,
    deck: &ParsedDeck,
    row: &RawSlide,
) -> Result<(), EditError> {
    remove_slide_from_scenes(transaction, deck, row)?;
    let Some(name) = find_scene_name(deck, row) else {
        return Ok(());
    };
    let Some(scenes) = decode_text_file(transaction.inputs(), SCENES_FILE) else {
        return Ok(());
    };

    let mut rows = deck.table.iter().flat_map(|table| &table.rows);
    let is_shared =
        rows.any(|other| other.row != row.row && find_scene_name(deck, other) == Some(name));
    // The other numbers in `slides` may belong to hidden rows.
    let mut parsed = deck.content.scenes.iter().map(|scene| &scene.parsed);
    let is_kept =
        parsed.any(|scene| scene.name == name && (scene.is_optional || scene.slides.len() > 1));
    let is_continued = !list_scenes_with_setting(&scenes, SceneKey::After, name).is_empty();
    if is_shared || is_kept || is_continued {
        return Ok(());
    }
    remove_scene(transaction, name)
}

/// Returns the names of the scenes that name a protocol.
pub(super) fn list_scenes_of_protocol(
    transaction: &Transaction<'_>,
    protocol: &str,
) -> Vec<String> {
    match decode_text_file(transaction.inputs(), SCENES_FILE) {
        Some(scenes) => list_scenes_with_setting(&scenes, SceneKey::Protocol, protocol),
        None => Vec::new(),
    }
}

/// Returns the names of the scenes in which `key` has this value.
fn list_scenes_with_setting(scenes: &Arc<Source>, key: SceneKey, value: &str) -> Vec<String> {
    let mut names = Vec::new();
    for KeyedString { keys, text } in find_toml_strings(scenes) {
        if let [_, scene, written_key] = &keys[..]
            && written_key == key.name()
            && text.value == value
        {
            names.push(scene.clone());
        }
    }
    names
}

/// Removes a scene with its comments.
pub(super) fn remove_scene(transaction: &mut Transaction<'_>, name: &str) -> Result<(), EditError> {
    let scenes = transaction.read_text(SCENES_FILE)?;
    let mut edits: Vec<_> = scene_names_and_ranges(&scenes.text)
        .into_iter()
        .filter(|(scene, _)| scene == name)
        .map(|(_, range)| (with_own_comments(&scenes.text, range), String::new()))
        .collect();
    edits.dedup_by(|(next, _), (previous, _)| next.start < previous.end);
    transaction.edit_text(SCENES_FILE, &edits)?;

    // This also reaches a section that overlapped another.
    transaction.set_key(SCENES_FILE, &["scene", name], &KeyValue::Nothing)
}

/// A section reaches from its header to the next one. Its own comments are those right above its
/// header, and not those below its last key.
fn with_own_comments(text: &str, section: Range<usize>) -> Range<usize> {
    let is_comment = |line: &&str| line.trim_start().starts_with('#');
    let is_blank = |line: &&str| line.trim().is_empty();
    let lines_above = |end: usize| text[..end].split_inclusive('\n').rev();

    let comments = lines_above(section.start).take_while(is_comment);
    let start = section.start - comments.map(str::len).sum::<usize>();
    let trailing = lines_above(section.end).take_while(|line| is_comment(line) || is_blank(line));
    let end = section.end - trailing.map(str::len).sum::<usize>();
    let gap = text[end..].split_inclusive('\n').take_while(is_blank);
    let end = end + gap.map(str::len).sum::<usize>();

    // The last section takes the empty line above it along.
    let is_last = end == text.len() && text[..start].ends_with("\n\n");
    if is_last { start - 1..end } else { start..end }
}

/// Takes the number of a slide out of the key `slides` of its scene. Otherwise the number would be
/// an error, or give the scene to the next slide that gets it.
fn remove_slide_from_scenes(
    transaction: &mut Transaction<'_>,
    deck: &ParsedDeck,
    row: &RawSlide,
) -> Result<(), EditError> {
    // A hidden row has no slide, but keeps its number.
    let number = match deck.find_slide_in_row(row) {
        Some(slide) => Some(slide.state),
        None => parse_slide_number(row),
    };

    for scene in &deck.content.scenes {
        let listed = &scene.parsed.slides;
        let Some(index) = listed.iter().position(|entry| Some(entry.value) == number) else {
            continue;
        };

        // The number goes together with the comma between it and a neighbour.
        let own = &listed[index].span.range;
        let removed = if let Some(next) = listed.get(index + 1) {
            own.start..next.span.range.start
        } else if let Some(previous) = listed[..index].last() {
            previous.span.range.end..own.end
        } else {
            let name = &scene.parsed.name;
            return transaction.set_scene_key(name, SceneKey::Slides, &KeyValue::Nothing);
        };
        return transaction.edit_text(SCENES_FILE, &[(removed, String::new())]);
    }
    Ok(())
}

/// Returns the number that is written in a row, by which the key `slides` refers to it.
pub(super) fn parse_slide_number<N: FromStr>(row: &RawSlide) -> Option<N> {
    [SlideColumn::State, SlideColumn::Page]
        .into_iter()
        .find_map(|column| row.non_empty_cell(column)?.parse().ok())
}

/// Finds the scene that a row names, or else the one whose key `slides` lists it.
pub(super) fn find_scene_name<'d>(deck: &'d ParsedDeck, row: &'d RawSlide) -> Option<&'d str> {
    let named = row.non_empty_cell(SlideColumn::Scene);
    named.or_else(|| deck.find_slide_in_row(row)?.scene.as_deref())
}

/// Writes down the look of each role that new roles have displaced, so that other slides stay as
/// they were. Forgets the looks of roles that have left the deck, which would be errors.
pub(super) fn keep_role_looks(
    transaction: &mut Transaction<'_>,
    before: &ParsedDeck,
) -> Result<(), EditError> {
    let after = transaction.with_patched_deck(|inputs| ParsedDeck::parse(inputs, None));
    let old_roles = list_roles_in_casts(before);
    let new_roles = list_roles_in_casts(&after);
    for role in old_roles.difference(&new_roles) {
        forget_role_look(transaction, role)?;
    }

    let kept_roles: Vec<&String> = old_roles.intersection(&new_roles).collect();
    let settings_in = |deck: &ParsedDeck, role: &str| {
        list_look_settings(
            deck.content.looks.look_of_role(role),
            is_service(&after, role),
        )
    };
    if kept_roles
        .iter()
        .all(|role| settings_in(before, role) == settings_in(&after, role))
    {
        return Ok(());
    }

    // Fixing only some would displace the others, except for services, which ignore settings.
    let written = transaction.read_text(SETTINGS_FILE)?;
    for role in kept_roles {
        let has_own_look = before.content.looks.look_of_role(role).class == role.as_str();
        let is_unchanged = settings_in(before, role) == settings_in(&after, role);
        if has_own_look || (is_unchanged && is_service(&after, role)) {
            continue;
        }
        for (key, value) in settings_in(before, role) {
            let path = ["role", role, key];
            if matches!(read_value(&written, &path), KeyValue::Nothing) {
                transaction.set_key(SETTINGS_FILE, &path, &KeyValue::Text(value.to_string()))?;
            }
        }
    }
    Ok(())
}

/// Lists the keys and values that give a role this look. A service gets no shape, because it shows
/// one only if its author has chosen it.
fn list_look_settings(look: RoleLook, is_service: bool) -> Vec<(&'static str, &'static str)> {
    // A primary is a server with another shape, and has no colour of its own.
    let colour = if look.class == "primary" {
        "server"
    } else {
        look.class
    };
    let mut settings = vec![("colour", colour)];
    if !is_service {
        let shape = SHAPES.iter().find(|(_, shape)| *shape == look.shape);
        settings.extend(shape.map(|(name, _)| ("shape", *name)));
    }
    settings
}

/// Whether a role appears in a picture of a system.
fn is_service(deck: &ParsedDeck, role: &str) -> bool {
    let mut scenes = deck.content.scenes.iter();
    scenes.any(|scene| scene.picture.shows_service(role))
}

fn list_roles_in_casts(deck: &ParsedDeck) -> BTreeSet<String> {
    deck.content
        .scenes
        .iter()
        .flat_map(|scene| scene.picture.cast().role_sizes())
        .map(|(role, _)| role.clone())
        .collect()
}

/// Removes the settings of a role if they only give its look. Names are an author's texts, and go
/// only if the author agrees.
fn forget_role_look(transaction: &mut Transaction<'_>, role: &str) -> Result<(), EditError> {
    let settings = transaction.read_text(SETTINGS_FILE)?;
    let path = ["role", role];
    if let KeyValue::Table { entries } = read_value(&settings, &path)
        && entries
            .iter()
            .all(|(key, _)| ["colour", "solid", "shape"].contains(&key.as_str()))
    {
        transaction.set_key(SETTINGS_FILE, &path, &KeyValue::Nothing)?;
    }
    Ok(())
}

/// Returns the first of `name`, `name-2`, `name-3`, … that is not taken.
pub(super) fn find_unused_name(name: &str, is_taken: impl Fn(&str) -> bool) -> String {
    let numbered = (2..).map(|number| format!("{name}-{number}"));
    let mut names = [name.to_string()].into_iter().chain(numbered);
    let unused = names.find(|name| !is_taken(name));
    unused.expect("there are enough numbers")
}
