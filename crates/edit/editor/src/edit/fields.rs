//! Lists the text fields of a page: the texts that it can show, and where each one is stored.
//!
//! A page does not know where its texts come from. The editor finds the field that was clicked by
//! comparing rendered texts. So templates and published pages need no markers.

use crate::error::EditError;
use crate::parsed::ParsedDeck;
use crate::slice::decode_text_file;
use deck::columns::SlideColumn;
use deck::slides::Slide;
use deck::{Deck, Group};
use diagnostic::{Span, has_errors};
use generator::site::Inputs;
use generator::site::read::deck_files::SETTINGS_FILE;
use markup::code::highlight::escape_html;
use markup::markdown;
use protocol::program::Program;
use scene::Scene;
use scene::parse::picture_keys::{split_register_name_and_value, split_sender_receiver_label};
use scene::picture::describe;
use scene::schema::SceneKey;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::fmt;
use table::toml_strings::{KeyedString, find_toml_strings};
use table::translation::Translation;

/// A text that readers or the speaker see, and that the author can change.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TextField {
    /// Where it is stored.
    pub location: TextLocation,
    /// The part of the editor that lists it.
    #[cfg_attr(test, ts(as = "crate::script_types::Group"))]
    pub group: Group,
    /// Its label in that list.
    pub label: String,
    /// The text as the author types it.
    pub source: String,
    /// The pieces of HTML in which pages show it. A part in braces stands for any value.
    pub rendered: Vec<String>,
    /// If it is the sentence of a beat, the number of that beat, from 1.
    pub beat: Option<usize>,
}

/// The place where a text is stored. Offsets count the bytes of the decoded text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "in", rename_all = "lowercase")]
#[allow(missing_docs, reason = "the names of the fields say it")]
pub enum TextLocation {
    /// A cell of the table of slides. Rows count from 0, without the header.
    Cell {
        file: String,
        row: usize,
        #[cfg_attr(test, ts(type = "string"))]
        column: SlideColumn,
    },
    /// A string in a TOML file or in a protocol, and the number of other fields with its text.
    String {
        file: String,
        offset: usize,
        #[serde(default)]
        twins: usize,
    },
    /// The declaration of a name in a protocol. Changing it renames its uses in all files.
    Identifier { file: String, offset: usize },
    /// The display name of a role.
    Role { role: String },
    /// The display name of an actor.
    Actor { role: String, number: u8 },
    /// The translation of a text.
    Translation { language: String, original: String },
}

/// Describes the location to the author.
impl fmt::Display for TextLocation {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        use TextLocation::{Actor, Cell, Identifier, Role, String, Translation};
        match self {
            Cell { file, column, .. } => write!(out, "{file}, column {}", column.name()),
            String { file, .. } | Identifier { file, .. } => out.write_str(file),
            Role { role } | Actor { role, .. } => write!(out, "deck.toml, role.{role}"),
            Translation { language, .. } => write!(out, "the translation into {language}"),
        }
    }
}

impl TextField {
    /// Creates a field whose text has no markup.
    fn from_plain_text(location: TextLocation, group: Group, label: &str, text: &str) -> TextField {
        TextField {
            location,
            group,
            label: label.to_string(),
            source: text.to_string(),
            rendered: vec![escape_html(text)],
            beat: None,
        }
    }
}

impl TextLocation {
    /// Returns its column, if it is a cell.
    pub fn column(&self) -> Option<SlideColumn> {
        match self {
            TextLocation::Cell { column, .. } => Some(*column),
            _ => None,
        }
    }

    fn twins(&self) -> Option<usize> {
        match self {
            TextLocation::String { twins, .. } => Some(*twins),
            _ => None,
        }
    }

    /// Returns whether both are at the same place, whatever the other fields contain.
    fn is_same_place(&self, other: &TextLocation) -> bool {
        match (self, other) {
            (
                TextLocation::String { file, offset, .. },
                TextLocation::String {
                    file: other_file,
                    offset: other_offset,
                    ..
                },
            ) => (file, offset) == (other_file, other_offset),
            _ => self == other,
        }
    }

    fn from_string_span(inputs: &Inputs, span: &Span) -> TextLocation {
        TextLocation::String {
            file: inputs.content.file_at(&span.source.path).to_string(),
            offset: span.range.start,
            twins: 0,
        }
    }
}

/// Lists the fields of the page with this file name, those of its slide first. If `deck` is a
/// translation, the fields are their translations.
///
/// # Errors
///
/// If the deck has errors. Its texts could then not be matched with those on the page, which shows
/// an earlier version. The sentences of a story are still listed, because they have their own tab.
pub fn list_editable_fields(
    inputs: &Inputs,
    deck: &ParsedDeck,
    page: &str,
) -> Result<Vec<TextField>, EditError> {
    let mut fields = Vec::new();
    if let Some(slide) = deck.find_slide(page) {
        let columns = SlideColumn::text_columns().into_iter();
        fields.extend(columns.filter_map(|column| text_field_for_cell(deck, slide, column)));

        if let Some(scene) = deck.find_scene(slide) {
            fields.extend(scene_text_fields(inputs, scene));
            fields.extend(role_and_actor_name_fields(scene));
            let programs = scene.play().into_iter().map(|play| play.switches().full());
            fields.extend(programs.flat_map(|program| protocol_text_fields(inputs, program)));
        }
    }
    if let Some(valid) = &deck.content.deck
        && !has_errors(&deck.diagnostics)
    {
        fields.extend(deck_settings_text_fields(inputs, valid));
    } else {
        fields.retain(|field| field.beat.is_some());
        if fields.is_empty() {
            return Err(EditError::from_message("Fix the errors in the deck first"));
        }
    }

    count_twins(&mut fields);

    // A translation is stored under its original text, so an empty text cannot have one.
    fields.retain(|field| deck.translation.is_none() || !field.source.trim().is_empty());
    let finish = |field| translate_and_expand_br_tags(field, deck.translation.as_ref());
    Ok(fields.into_iter().map(finish).collect())
}

/// Tells each string how many other strings have the same text.
fn count_twins(fields: &mut [TextField]) {
    let mut counts: BTreeMap<String, usize> = BTreeMap::new();
    for field in fields
        .iter()
        .filter(|field| field.location.twins().is_some())
    {
        *counts.entry(field.source.clone()).or_default() += 1;
    }
    for field in fields {
        if let TextLocation::String { twins, .. } = &mut field.location {
            *twins = counts[&field.source] - 1;
        }
    }
}

/// Finds the field in one text column of the slide on a page.
pub fn find_cell_field(deck: &ParsedDeck, page: &str, column: SlideColumn) -> Option<TextField> {
    let field = text_field_for_cell(deck, deck.find_slide(page)?, column)?;
    Some(translate_and_expand_br_tags(field, None))
}

/// Finds the field that was at `location` and had the text `before`, although other edits may have
/// moved it or changed its text since.
pub fn find_possibly_moved_field<'f>(
    fields: &'f [TextField],
    location: &TextLocation,
    before: &str,
) -> Option<&'f TextField> {
    // If one of several equal strings has gone, nothing tells whether it was this one.
    let is_equal_string =
        |field: &&TextField| field.source == before && field.location.twins().is_some();
    let n_equal = fields.iter().filter(is_equal_string).count();
    if location
        .twins()
        .is_some_and(|twins| twins > 0 && n_equal <= twins)
    {
        return None;
    }

    let in_place = fields
        .iter()
        .find(|field| field.location.is_same_place(location));
    if in_place.is_some_and(|field| field.source == before) {
        return in_place;
    }

    // An empty text identifies nothing, and neither does one that occurs twice.
    if before.is_empty() {
        return in_place;
    }
    let mut same_text = fields
        .iter()
        .filter(|field| field.source == before)
        .filter(|field| field.location.column() == location.column());
    match (same_text.next(), same_text.next()) {
        (Some(moved), None) => Some(moved),
        _ => in_place,
    }
}

/// Returns the field even if the cell is empty or the column is missing, so that it can be filled.
fn text_field_for_cell(deck: &ParsedDeck, slide: &Slide, column: SlideColumn) -> Option<TextField> {
    let row = deck.find_row(slide)?;
    let spec = column.spec();
    Some(TextField {
        location: TextLocation::Cell {
            file: deck.table.as_ref()?.file.clone(),
            row: row.row,
            column,
        },
        group: spec.group,
        label: spec.label.to_string(),
        source: row.cells.get(spec.name).cloned().unwrap_or_default(),
        rendered: vec![slide.text(column)?.html.clone()],
        beat: None,
    })
}

/// Lists the strings of a scene that the schema marks as texts for readers.
fn scene_text_fields(inputs: &Inputs, scene: &Scene) -> Vec<TextField> {
    let html_by_offset: BTreeMap<usize, String> = scene
        .list_texts_with_html()
        .into_iter()
        .map(|(source, html)| (source.span.range.start, html))
        .collect();

    find_toml_strings(&scene.parsed.span.source)
        .into_iter()
        .filter_map(|string| scene_text_field(inputs, scene, string, &html_by_offset))
        .collect()
}

/// Returns the field for a string of `scenes.toml`, if it is a text of this scene.
fn scene_text_field(
    inputs: &Inputs,
    scene: &Scene,
    string: KeyedString,
    html_by_offset: &BTreeMap<usize, String>,
) -> Option<TextField> {
    let KeyedString { keys, text } = string;
    let keys: Vec<&str> = keys.iter().map(String::as_str).collect();
    let ["scene", name, key, path @ ..] = keys.as_slice() else {
        return None;
    };
    if *name != scene.parsed.name {
        return None;
    }

    let key = SceneKey::from_name(key)?;
    let beat_index = match (key, path) {
        (SceneKey::Story, [index, ..]) => index.parse::<usize>().ok(),
        _ => None,
    };
    Some(TextField {
        location: TextLocation::from_string_span(inputs, &text.span),
        group: key.spec().group,
        label: key.editor_label_for_path(path)?,
        rendered: match html_by_offset.get(&text.span.range.start) {
            Some(html) => vec![html.clone()],
            None => scene_string_to_html_pieces(key, path, &text.value),
        },
        source: text.value,
        beat: beat_index.map(|index| index + 1),
    })
}

/// Returns the pieces in which a picture shows a string without Markdown.
fn scene_string_to_html_pieces(key: SceneKey, path: &[&str], text: &str) -> Vec<String> {
    let pieces = match (key, path) {
        (SceneKey::Messages, _) => {
            split_sender_receiver_label(text).map(|[_, _, label]| vec![label])
        }
        // In a list, the string has the name of the register as well. In a table, the key has.
        (SceneKey::Registers, [_, index]) if index.parse::<usize>().is_ok() => {
            split_register_name_and_value(text).map(|(name, value)| vec![name.trim(), value.trim()])
        }
        _ => None,
    };
    let pieces = pieces.unwrap_or_else(|| vec![text]);
    pieces.into_iter().map(escape_html).collect()
}

/// Lists the display names of the roles and actors in a scene.
fn role_and_actor_name_fields(scene: &Scene) -> Vec<TextField> {
    let cast = scene.picture.cast();
    let roles = cast.role_sizes().iter().map(|(role, count)| {
        let location = TextLocation::Role { role: role.clone() };
        let name = cast
            .display_names()
            .get(role)
            .map_or(role, |names| &names.one);
        let label = format!("name of a {role}");
        let shown = describe::role_display_name(&scene.picture, role, *count);
        TextField {
            rendered: vec![escape_html(&shown)],
            ..TextField::from_plain_text(location, Group::Picture, &label, name)
        }
    });

    let actors = cast.actors().map(|actor| {
        let location = TextLocation::Actor {
            role: cast.role_name(actor).to_string(),
            number: actor.number,
        };
        let label = format!("name of {}", cast.actor_name(actor));
        TextField {
            // The editor finds the badge of an actor by its location.
            rendered: Vec::new(),
            ..TextField::from_plain_text(
                location,
                Group::Picture,
                &label,
                &cast.display_name(actor),
            )
        }
    });
    roles.chain(actors).collect()
}

/// Lists the strings of a protocol, and the names of its registers and values.
fn protocol_text_fields(inputs: &Inputs, program: &Program) -> Vec<TextField> {
    // The source of a translated program has other strings, so the file is read again.
    let file = inputs.content.file_at(&program.source.path);
    let Some(source) = decode_text_file(inputs, file) else {
        return Vec::new();
    };

    let strings = protocol::string_literals(&source)
        .into_iter()
        .map(|(range, text)| {
            let location = TextLocation::from_string_span(inputs, &source.span(range));
            TextField::from_plain_text(location, Group::Protocol, "protocol", &text)
        });

    let names = protocol::resolve_names(&source).into_iter();
    let declarations = names.filter(|name| name.range == name.declared);
    let identifiers = declarations.filter_map(|name| {
        let label = match name.kind {
            "register" => "register",
            "word" => "value",
            _ => return None,
        };
        let location = TextLocation::Identifier {
            file: file.to_string(),
            offset: name.range.start,
        };
        let text = source.text[name.range].replace('_', " ");
        let field = TextField::from_plain_text(location, Group::Protocol, label, &text);
        Some(field)
    });
    strings.chain(identifiers).collect()
}

/// Lists the texts of `deck.toml`, except the names of roles.
fn deck_settings_text_fields(inputs: &Inputs, deck: &Deck) -> Vec<TextField> {
    let Some(source) = decode_text_file(inputs, SETTINGS_FILE) else {
        return Vec::new();
    };

    let mut fields = Vec::new();
    for KeyedString { keys, text } in find_toml_strings(&source) {
        let (label, html) = match keys[0].as_str() {
            "title" => ("title of the deck", escape_html(&text.value)),
            "description" => ("what the deck is about", escape_html(&text.value)),
            "author" => ("author", escape_html(&text.value)),
            "footer" => ("line on every slide", deck.footer.html.clone()),
            _ => continue,
        };
        let location = TextLocation::from_string_span(inputs, &text.span);
        fields.push(TextField {
            rendered: vec![html],
            ..TextField::from_plain_text(location, Group::Deck, label, &text.value)
        });
    }
    fields
}

/// Redirects a field to its translation, if there is one, and turns `<br>` into line breaks.
fn translate_and_expand_br_tags(
    mut field: TextField,
    translation: Option<&Translation>,
) -> TextField {
    let is_block = field
        .location
        .column()
        .is_some_and(SlideColumn::is_block_text);
    if let Some(translation) = translation {
        let original = field.source;
        field.source = translation
            .lookup_without_recording(&original)
            .unwrap_or_default()
            .to_string();
        field.rendered.push(escape_html(&field.source));
        field.label = format!("{}: {original}", field.label);
        field.location = TextLocation::Translation {
            language: translation.language.clone(),
            original,
        };
    }
    // Authors edit lines. If they added one to a text with `<br>`, the others would merge.
    if is_block {
        field.source = markdown::br_tags_to_newlines(&field.source);
    }
    field
}
