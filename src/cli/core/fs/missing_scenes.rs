//! Tells the author of a table that was written for the Paxos deck how to get its pictures.

use crate::cli::arguments::Options;
use crate::cli::core::fs::locate::DEFAULT_FOLDER;
use crate::cli::core::terminal::print::{print_warning, shell_quote};
use deck::columns::SlideColumn;
use deck::slides::{RawSlide, list_raw_slides};
use editor::starter::PAXOS_LESSON;
use generator::site::DeckReader;
use generator::site::read::deck_files::SCENES_FILE;
use generator::site::read::files::find_table_file;
use std::path::Path;

/// The classes by which captions name the roles of Paxos. A client or a server is in any talk.
const PAXOS_ROLES: [&str; 3] = ["proposer", "acceptor", "learner"];
/// A larger table is not one lesson, and looking through its rows would slow down its build.
const TABLE_BYTES_MAX: usize = 100_000;

/// Warns if a table has no scenes, but seems to be written for those of the deck in the current
/// folder, or for the lesson about Paxos.
pub fn warn_about_missing_scenes(options: &Options, reader: &DeckReader<'_>) {
    if let Some(hint) = missing_scenes_hint(options, reader) {
        print_warning(options, &hint);
    }
}

fn missing_scenes_hint(options: &Options, reader: &DeckReader<'_>) -> Option<String> {
    let command = options.table_command?;
    let content = &reader.inputs().content;
    let file = find_table_file(content, "slides")?;
    if has_scenes(&options.content) || content.files[&file].len() > TABLE_BYTES_MAX {
        return None;
    }
    let table = reader.original_table()?;
    let rows = list_raw_slides(&table);
    let has_column = |column| rows.iter().any(|row| row.non_empty_cell(column).is_some());

    let table = options
        .table
        .clone()
        .unwrap_or_else(|| options.content.join(file));
    let table = table.to_string_lossy();
    let quoted = shell_quote(&table);

    let is_beside_deck = options.table.is_some() && has_scenes(Path::new(DEFAULT_FOLDER));
    let picks_scenes = [SlideColumn::State, SlideColumn::Page, SlideColumn::Scene];

    let mut remedies = Vec::new();
    if has_column(SlideColumn::State) && rows.iter().any(names_paxos_role) {
        remedies.push(format!(
            "to make a deck with pictures of Paxos in a new folder DIR, run \
             `synod new DIR --lesson {PAXOS_LESSON} --table {quoted}`"
        ));
    }
    if is_beside_deck && picks_scenes.into_iter().any(has_column) {
        remedies.push(format!(
            "to add the pictures of `{DEFAULT_FOLDER}`, run \
             `synod {command} {quoted} --content {DEFAULT_FOLDER}`"
        ));
    }
    if remedies.is_empty() {
        return None;
    }
    Some(format!(
        "the folder of `{table}` has no scenes, so its slides have only text; {}",
        remedies.join("; ")
    ))
}

fn has_scenes(folder: &Path) -> bool {
    folder.join(SCENES_FILE).is_file()
}

fn names_paxos_role(row: &RawSlide) -> bool {
    row.caption_classes()
        .any(|class| PAXOS_ROLES.contains(&class.as_str()))
}
