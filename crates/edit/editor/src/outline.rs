//! Lists all slides of a deck with their cells: what the editor needs to show any of them at once.
//!
//! It is read from the table, so it also has hidden slides, and works while the deck has errors.

use crate::offer::Offer;
use crate::parsed::ParsedDeck;
use crate::slice::decode_text_file;
use crate::slide_tracker::SlideId;
use deck::columns::{CellType, SlideColumn};
use deck::slides::RawSlide;
use generator::site::Inputs;
use generator::site::read::deck_files::SCENES_FILE;
use generator::site::read::deck_files::{SETTINGS_FILE, protocol_name};
use generator::site::read::files::translation_languages;
use markup::markdown;
use scene::schema::SceneKey;
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use table::toml_strings::{KeyedString, find_toml_strings};
use table::translation::Translation;

/// The slides and settings of a deck.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Outline {
    /// All slides in their order, including hidden ones.
    pub slides: Vec<OutlineSlide>,
    /// The texts at the top of `deck.toml`, such as `title`.
    pub settings: BTreeMap<String, String>,
    /// Whether slides have the stories and guesses of their scenes.
    pub has_stories: bool,
    /// The names of the deck's protocols.
    pub protocols: Vec<String>,
    /// The scenes that no slide has, each with the first sentence of its story, if any.
    pub unused_scenes: Vec<(String, String)>,
    /// The languages into which it is translated.
    pub languages: Vec<String>,
    /// The columns that are on or off, with their labels and their values in an empty cell.
    pub flags: Vec<(&'static str, &'static str, bool)>,
    /// Whether the deck has errors, so that the pages are those of an earlier version.
    pub has_errors: bool,
    /// What undo and redo would do.
    pub history: HistoryStatus,
    /// The edits that other programs have overwritten, with one entry for each file.
    pub overwritten: Vec<Offer>,
}

/// Describes the edits that undo and redo would affect next.
#[derive(Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct HistoryStatus {
    /// The label of the edit that can be undone.
    pub undo: Option<String>,
    /// The label of the edit that can be redone.
    pub redo: Option<String>,
}

/// A row of the table of slides.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct OutlineSlide {
    /// It stays the same when the slide is moved or edited.
    pub id: SlideId,
    /// Its row in the table, from 0.
    pub row: usize,
    /// The name by which a request to move it recognizes the row.
    pub name: String,
    /// The file name of its page. A hidden slide has none.
    pub page: Option<String>,
    /// The number in its footer. A hidden slide has none.
    pub number: Option<u32>,
    /// Whether readers do not see it.
    pub hidden: bool,
    /// The cells that are not empty, by column. In a translation, texts are translated.
    pub cells: BTreeMap<&'static str, String>,
    /// The name of its scene.
    pub scene: Option<String>,
    /// The name of the protocol that the scene plays.
    pub protocol: Option<String>,
}

/// Lists the slides of `deck`. `ids` has one identifier for each row of its table.
pub fn build_outline(
    inputs: &Inputs,
    deck: &ParsedDeck,
    ids: Vec<SlideId>,
    history: HistoryStatus,
    overwritten: Vec<Offer>,
) -> Outline {
    let parsed = deck.content.deck.as_ref();
    let files = inputs.content.files.keys();
    let protocols = files.filter_map(|path| protocol_name(path));
    let languages = translation_languages(&inputs.content);
    let slides = list_slides(inputs, deck, ids);
    Outline {
        unused_scenes: list_unused_scenes(deck, &slides),
        slides,
        settings: read_settings(inputs, deck.translation.as_ref()),
        has_stories: parsed.is_none_or(|deck| deck.settings.has_stories),
        protocols: protocols.map(String::from).collect(),
        languages: languages.into_iter().map(String::from).collect(),
        flags: list_flag_columns(),
        has_errors: diagnostic::has_errors(&deck.diagnostics),
        history,
        overwritten,
    }
}

/// Returns a cell as its author edits it: translated, and with line breaks instead of `<br>`.
pub fn cell_text(row: &RawSlide, column: SlideColumn, translation: Option<&Translation>) -> String {
    let cell = row.cells.get(column.name()).map_or("", String::as_str);
    let text = if column.text_format().is_some() {
        translate(cell, translation)
    } else {
        cell.to_string()
    };
    if column.is_block_text() {
        markdown::br_tags_to_newlines(&text)
    } else {
        text
    }
}

/// A text without a translation is shown as it is, as on the translated page.
pub fn translate(text: &str, translation: Option<&Translation>) -> String {
    let translated = translation.and_then(|table| table.lookup_without_recording(text));
    translated.unwrap_or(text).to_string()
}

fn list_slides(inputs: &Inputs, deck: &ParsedDeck, ids: Vec<SlideId>) -> Vec<OutlineSlide> {
    let protocols_by_scene = read_protocols_by_scene(inputs);
    // A slide begins at the same offset as its row.
    let slides_by_offset: BTreeMap<usize, _> = deck
        .slides()
        .iter()
        .map(|slide| (slide.span.range.start, slide))
        .collect();

    let mut slides = Vec::with_capacity(ids.len());
    let rows = deck.table.iter().flat_map(|table| &table.rows);
    for (row, id) in rows.zip(ids) {
        let slide = slides_by_offset.get(&row.span.range.start);
        let named_scene = row.non_empty_cell(SlideColumn::Scene);
        let scene = named_scene.or_else(|| slide?.scene.as_deref());
        slides.push(OutlineSlide {
            id,
            row: row.row,
            name: row.name().to_string(),
            page: slide.map(|slide| slide.page.clone()),
            number: slide.map(|slide| slide.number),
            hidden: row.is_hidden,
            cells: non_empty_cells(row, deck.translation.as_ref()),
            scene: scene.map(String::from),
            protocol: scene.and_then(|scene| protocols_by_scene.get(scene).cloned()),
        });
    }
    slides
}

fn list_unused_scenes(deck: &ParsedDeck, slides: &[OutlineSlide]) -> Vec<(String, String)> {
    let used: BTreeSet<&String> = slides.iter().flat_map(|slide| &slide.scene).collect();
    let scenes = deck.content.scenes.iter().map(|scene| &scene.parsed);
    let unused = scenes.filter(|scene| !used.contains(&scene.name));
    let described = unused.map(|scene| {
        let first = scene.play().and_then(|play| play.story().beats.first());
        let sentence = first.map(|beat| beat.text.clone());
        (scene.name.clone(), sentence.unwrap_or_default())
    });
    described.collect()
}

fn non_empty_cells(
    row: &RawSlide,
    translation: Option<&Translation>,
) -> BTreeMap<&'static str, String> {
    SlideColumn::ALL
        .iter()
        .map(|column| (column.name(), cell_text(row, *column, translation)))
        .filter(|(_, text)| !text.is_empty())
        .collect()
}

fn read_protocols_by_scene(inputs: &Inputs) -> BTreeMap<String, String> {
    let mut protocols = BTreeMap::new();
    for KeyedString { keys, text } in read_toml_strings(inputs, SCENES_FILE) {
        if let [_, scene, key] = &keys[..]
            && key == SceneKey::Protocol.name()
        {
            protocols.insert(scene.clone(), text.value);
        }
    }
    protocols
}

/// Returns the texts of `deck.toml` that are outside any table.
fn read_settings(inputs: &Inputs, translation: Option<&Translation>) -> BTreeMap<String, String> {
    let mut settings = BTreeMap::new();
    for KeyedString { keys, text } in read_toml_strings(inputs, SETTINGS_FILE) {
        if let [key] = &keys[..] {
            settings.insert(key.clone(), translate(&text.value, translation));
        }
    }
    settings
}

fn read_toml_strings(inputs: &Inputs, file: &str) -> Vec<KeyedString> {
    match decode_text_file(inputs, file) {
        Some(source) => find_toml_strings(&source),
        None => Vec::new(),
    }
}

/// Returns the value of [`Outline::flags`].
fn list_flag_columns() -> Vec<(&'static str, &'static str, bool)> {
    SlideColumn::ALL
        .iter()
        .filter(|column| column.spec().cell_type == CellType::Flag)
        // Hiding is an action of its own, because a spreadsheet can also hide a row.
        .filter(|column| **column != SlideColumn::Hidden)
        // What an empty cell means there depends on the slide before.
        .filter(|column| **column != SlideColumn::Rewind)
        .map(|column| {
            let is_on_by_default = *column != SlideColumn::OneByOne;
            (column.name(), column.spec().label, is_on_by_default)
        })
        .collect()
}
