//! Puts an author's own table into a copy of a lesson, and binds each picture to its row by name.
//!
//! Afterwards, numbers only name pages, and no scene minds being unused. So rows can be inserted,
//! deleted, copied and renumbered without opening another file.

use crate::error::EditError;
use crate::parsed::ParsedDeck;
use crate::starter::Lesson;
use crate::transaction::Transaction;
use deck::columns::SlideColumn;
use deck::columns::uses::SlideSchema;
use deck::settings::Numbering;
use diagnostic::{Diagnostics, has_errors};
use generator::archive::Files;
use generator::site::read::deck_files::SETTINGS_FILE;
use generator::site::{Inputs, TABLE_PATH_ENTRY, is_slide_table};
use patch::toml_value::KeyValue;
use scene::schema::SceneKey;
use table::change::Change;

/// A lesson with an author's table in it.
pub struct AdoptedTable {
    /// The files of the deck.
    pub files: Files,
    /// The name of the table among them.
    pub file: String,
    /// The number of rows that have a scene.
    pub n_pictures: usize,
}

/// The reason why a table cannot be put into a lesson.
pub enum AdoptionError {
    /// The table has errors, or does not fit the scenes.
    Invalid(Diagnostics),
    /// A file cannot hold the change.
    Unwritable(EditError),
}

impl From<EditError> for AdoptionError {
    fn from(error: EditError) -> AdoptionError {
        AdoptionError::Unwritable(error)
    }
}

/// Replaces the table of `lesson` by the one among `own_files`, which may also have images.
///
/// # Errors
///
/// If a build would reject the table, or its scenes cannot be written into it.
pub fn adopt_table(lesson: &Lesson, own_files: Files) -> Result<AdoptedTable, AdoptionError> {
    let mut inputs = lesson.to_inputs();
    bind_scenes_to_numbers(&mut inputs)?;
    inputs.content.files.retain(|name, _| !is_slide_table(name));
    inputs.content.files.extend(own_files);

    let parsed = ParsedDeck::parse(&mut inputs, None);
    let is_valid = !has_errors(&parsed.diagnostics);
    let (Some(deck), Some(table), true) = (parsed.content.deck, parsed.table, is_valid) else {
        return Err(AdoptionError::Invalid(parsed.diagnostics));
    };

    let schema = SlideSchema::for_deck(&inputs.content.files);
    let mut transaction = Transaction::new(&mut inputs);
    let unnamed = table.rows.iter();
    for row in unnamed.filter(|row| row.non_empty_cell(SlideColumn::Scene).is_none()) {
        let Some(scene) = deck.scenes_by_row.get(&row.row) else {
            continue;
        };
        if table.file.ends_with(".ods") {
            let message = "Synod cannot write the names of scenes into an ODS file; save the \
                           table as an Excel workbook (.xlsx), and name that";
            return Err(EditError::from_message(message).into());
        }
        let change = Change::SetCell {
            row: row.row,
            column: SlideColumn::Scene.name().to_string(),
            text: scene.clone(),
        };
        transaction.change_table(&table.file, &schema, &change)?;
    }
    for scene in &parsed.content.scenes {
        let name = &scene.parsed.name;
        transaction.set_scene_key(name, SceneKey::Slides, &KeyValue::Nothing)?;
        transaction.set_scene_key(name, SceneKey::Optional, &KeyValue::Truth(true))?;
    }
    for key in Numbering::KEYS {
        transaction.set_key(SETTINGS_FILE, &[key], &KeyValue::Nothing)?;
    }

    let mut files = transaction.inputs().content.files.clone();
    files.remove(TABLE_PATH_ENTRY);
    Ok(AdoptedTable {
        files,
        file: table.file,
        n_pictures: deck.scenes_by_row.len(),
    })
}

/// Fills in what a lesson does not say about the numbers of its slides, from its own table.
fn bind_scenes_to_numbers(lesson: &mut Inputs) -> Result<(), EditError> {
    let parsed = ParsedDeck::parse(lesson, None);
    let deck = parsed
        .content
        .deck
        .as_ref()
        .expect("a lesson has no errors");
    if !deck.settings.numbering.titles.is_empty() {
        return Ok(());
    }

    let mut transaction = Transaction::new(lesson);
    let scenes = parsed.content.scenes.iter().map(|scene| &scene.parsed);
    if scenes.clone().all(|scene| scene.slides.is_empty()) {
        for scene in scenes {
            let slides = deck.slides.iter();
            let slides = slides.filter(|slide| slide.scene.as_ref() == Some(&scene.name));
            let states = KeyValue::Numbers(slides.map(|slide| slide.state.into()).collect());
            transaction.set_scene_key(&scene.name, SceneKey::Slides, &states)?;
        }
    }

    let last = deck
        .slides
        .iter()
        .map(|slide| slide.state)
        .max()
        .unwrap_or(0);
    let title_of = |state| {
        let slide = deck.slides.iter().find(|slide| slide.state == state)?;
        parsed.find_row(slide)?.non_empty_cell(SlideColumn::Title)
    };
    let titles = (0..=last).map(|state| title_of(state).unwrap_or("").to_string());
    let [last_key, titles_key, _] = Numbering::KEYS;
    transaction.set_key(SETTINGS_FILE, &[last_key], &KeyValue::Number(last.into()))?;
    transaction.set_key(
        SETTINGS_FILE,
        &[titles_key],
        &KeyValue::List(titles.collect()),
    )?;
    transaction.commit(&mut |_| Ok(())).map(drop)
}
