//! Lists all slides of a deck with their cells: what the editor needs to show any of them at once.
//!
//! It is read from the table, so it also has hidden slides, and works while the deck has errors.

use crate::deck_files::{SETTINGS_FILE, protocol_name};
use crate::history::HistoryStatus;
use crate::parsed::ParsedDeck;
use crate::slice::{SCENES_FILE, decode_text_file};
use crate::slide_tracker::SlideId;
use generator::deck::columns::{CellType, SlideColumn};
use generator::deck::markdown;
use generator::deck::slides::RawSlide;
use generator::scene::schema::SceneKey;
use generator::site::Inputs;
use generator::site::read::files::translation_languages;
use serde::Serialize;
use std::collections::BTreeMap;
use table::toml_patch::{KeyedString, find_toml_strings};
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
    /// The languages into which it is translated.
    pub languages: Vec<String>,
    /// The columns that are on or off, with their labels and their values in an empty cell.
    pub flags: Vec<(&'static str, &'static str, bool)>,
    /// What undo and redo would do.
    pub history: HistoryStatus,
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
) -> Outline {
    let strings = |file| decode_text_file(inputs, file).map(|it| find_toml_strings(&it));
    let scenes = strings(SCENES_FILE).unwrap_or_default();
    let protocols: BTreeMap<&str, &String> = (scenes.iter())
        .filter(|it| it.keys.len() == 3 && it.keys[2] == SceneKey::Protocol.name())
        .map(|it| (it.keys[1].as_str(), &it.text.value))
        .collect();
    let by_start: BTreeMap<usize, _> = (deck.slides().iter())
        .map(|slide| (slide.span.range.start, slide))
        .collect();
    let translation = deck.translation.as_ref();

    let rows = deck.table.iter().flat_map(|table| &table.rows);
    let slides = rows.zip(ids).map(|(row, id)| {
        let slide = by_start.get(&row.span.range.start);
        let named = row.non_empty_cell(SlideColumn::Scene);
        let scene = named.or_else(|| slide?.scene.as_deref());
        let cells = (SlideColumn::ALL.iter())
            .map(|column| (column.name(), cell_text(row, *column, translation)));
        OutlineSlide {
            id,
            row: row.row,
            name: row.name().to_string(),
            page: slide.map(|slide| slide.page.clone()),
            hidden: row.is_hidden,
            cells: cells.filter(|(_, text)| !text.is_empty()).collect(),
            scene: scene.map(String::from),
            protocol: scene.and_then(|it| protocols.get(it).copied().cloned()),
        }
    });

    let settings = strings(SETTINGS_FILE).unwrap_or_default().into_iter();
    let settings = settings.filter_map(|KeyedString { keys, text }| {
        let [key] = <[String; 1]>::try_from(keys).ok()?;
        Some((key, translate(&text.value, translation)))
    });
    // Hiding is an action of its own, because a spreadsheet can also hide a row.
    let flags = (SlideColumn::ALL.iter())
        .filter(|it| it.spec().cell_type == CellType::Flag && **it != SlideColumn::Hidden)
        .map(|it| (it.name(), it.spec().label, *it != SlideColumn::OneByOne));
    let files = inputs.content.files.keys();
    let languages = translation_languages(&inputs.content).into_iter();
    Outline {
        slides: slides.collect(),
        settings: settings.collect(),
        has_stories: (deck.content.deck.as_ref()).is_none_or(|it| it.settings.has_stories),
        protocols: files
            .filter_map(|it| protocol_name(it))
            .map(String::from)
            .collect(),
        languages: languages.map(String::from).collect(),
        flags: flags.collect(),
        history,
    }
}

/// Returns a cell as its author edits it: translated, and with line breaks instead of `<br>`.
pub fn cell_text(row: &RawSlide, column: SlideColumn, translation: Option<&Translation>) -> String {
    let cell = row.cells.get(column.name()).map_or("", String::as_str);
    let text = translate(cell, translation.filter(|_| column.text_format().is_some()));
    if column.is_block_text() {
        markdown::br_tags_to_newlines(&text)
    } else {
        text
    }
}

/// A text without a translation is shown as it is, as on the translated page.
pub fn translate(text: &str, translation: Option<&Translation>) -> String {
    let translated = translation.and_then(|it| it.lookup_without_recording(text));
    translated.unwrap_or(text).to_string()
}
