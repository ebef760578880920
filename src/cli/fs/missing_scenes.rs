//! Tells the author of a table that was written for the Paxos deck how to get its pictures.

use crate::cli::arguments::Options;
use crate::cli::fs::locate::DEFAULT_FOLDER;
use crate::cli::terminal::print::{print_warning, shell_quote};
use deck::columns::SlideColumn;
use deck::slides::{RawSlide, list_raw_slides};
use generator::site::DeckReader;
use generator::site::read::files::find_table_file;
use std::path::Path;
use workspace::slice::SCENES_FILE;
use workspace::starter::{LESSONS_FOLDER, PLAIN_PAXOS_LESSON};

/// The classes by which captions name the roles of Paxos. A client or a server is in any talk.
const PAXOS_ROLES: [&str; 3] = ["proposer", "acceptor", "learner"];
/// A larger table is not one lesson, and looking through its rows would slow down its build.
const TABLE_BYTES_MAX: usize = 100_000;

/// Warns if a table has no scenes, but seems to be written for those of the deck in the current
/// folder, or for the plain pictures of Paxos.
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
    let build = format!("synod {command} {} --content", shell_quote(&table));

    let is_beside_deck = options.table.is_some() && has_scenes(Path::new(DEFAULT_FOLDER));
    let picks_scenes = [SlideColumn::State, SlideColumn::Page, SlideColumn::Scene];

    let mut remedies = Vec::new();
    if has_column(SlideColumn::State) && rows.iter().any(names_paxos_role) {
        let commands = commands_for_plain_paxos(&build);
        remedies.push(format!("to add plain pictures of Paxos, run {commands}"));
    }
    if is_beside_deck && picks_scenes.into_iter().any(has_column) {
        remedies.push(format!(
            "to add the pictures of `{DEFAULT_FOLDER}`, run `{build} {DEFAULT_FOLDER}`"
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

/// Returns the commands that copy the lesson into a free folder, unless it is here already, and
/// then `build` with it.
fn commands_for_plain_paxos(build: &str) -> String {
    let in_repository = format!("{LESSONS_FOLDER}{PLAIN_PAXOS_LESSON}");
    if has_scenes(Path::new(&in_repository)) {
        return format!("`{build} {in_repository}`");
    }

    let is_copy = |folder: &str| {
        Path::new(folder)
            .join("content/protocols/paxos.protocol")
            .is_file()
    };
    let numbered = (2..).map(|number| format!("{PLAIN_PAXOS_LESSON}-{number}"));
    let mut names = [PLAIN_PAXOS_LESSON.to_string()].into_iter().chain(numbered);
    let folder = names.find(|name| is_copy(name) || !Path::new(name).exists());
    let folder = folder.expect("there are enough numbers");

    if is_copy(&folder) {
        format!("`{build} {folder}`")
    } else {
        format!("`synod new {folder} --lesson {PLAIN_PAXOS_LESSON}` and then `{build} {folder}`")
    }
}
