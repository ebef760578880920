//! Tells the author of a table that was written for the Paxos deck how to get its pictures.

use crate::cli::arguments::Options;
use crate::cli::fs::files::read_deck_without_images;
use crate::cli::fs::locate::DEFAULT_FOLDER;
use crate::cli::terminal::print::shell_quote;
use deck::columns::SlideColumn;
use deck::slides::RawSlide;
use generator::site::is_slide_table;
use std::path::Path;
use workspace::parsed::SlideTable;
use workspace::slice::SCENES_FILE;
use workspace::starter::PAXOS_LESSON;

/// The classes by which captions name the roles of Paxos. A client or a server is in any talk.
const PAXOS_ROLES: [&str; 3] = ["proposer", "acceptor", "learner"];
/// The commands that take a table.
const TABLE_COMMANDS: [&str; 6] = ["build", "watch", "check", "zip", "pdf", "pptx"];
/// A larger table is not one lesson, and parsing it once more would slow down its build.
const TABLE_BYTES_MAX: usize = 100_000;

/// Returns a hint if a table has no scenes, but seems to be written for those of the deck in the
/// current folder, or for those of the built-in lesson.
pub fn missing_scenes_hint(options: &Options, command: &str) -> Option<String> {
    if !TABLE_COMMANDS.contains(&command) || has_scenes(&options.content) {
        return None;
    }
    let content = read_deck_without_images(options).ok()?.content;
    let mut tables = content
        .files
        .iter()
        .filter(|(name, _)| is_slide_table(name));
    if tables.any(|(_, bytes)| bytes.len() > TABLE_BYTES_MAX) {
        return None;
    }
    let SlideTable { file, rows } = SlideTable::parse(&content)?;
    let has_column = |column| rows.iter().any(|row| row.non_empty_cell(column).is_some());

    let table = options
        .table
        .clone()
        .unwrap_or_else(|| options.content.join(file));
    let table = table.to_string_lossy();
    let build = format!("synod {command} {} --content", shell_quote(&table));

    let is_beside_deck = options.table.is_some() && has_scenes(Path::new(DEFAULT_FOLDER));
    let picks_scenes = [SlideColumn::State, SlideColumn::Page, SlideColumn::Scene];
    let remedy = if is_beside_deck && picks_scenes.into_iter().any(has_column) {
        format!("`{DEFAULT_FOLDER}`, run `{build} {DEFAULT_FOLDER}`")
    } else if has_column(SlideColumn::State) && rows.iter().any(names_paxos_role) {
        format!("the Paxos deck, run {}", commands_for_paxos(&build))
    } else {
        return None;
    };
    Some(format!(
        "the folder of `{table}` has no scenes, so its slides have only text; to add the pictures \
         of {remedy}"
    ))
}

fn has_scenes(folder: &Path) -> bool {
    folder.join(SCENES_FILE).is_file()
}

fn names_paxos_role(row: &RawSlide) -> bool {
    row.caption_classes()
        .any(|class| PAXOS_ROLES.contains(&class.as_str()))
}

/// Returns the commands that copy the lesson into a free folder, unless there is a copy already,
/// and then `build` with it.
fn commands_for_paxos(build: &str) -> String {
    let is_copy = |folder: &str| {
        Path::new(folder)
            .join("content/protocols/paxos.protocol")
            .is_file()
    };
    let numbered = (2..).map(|number| format!("{PAXOS_LESSON}-{number}"));
    let mut names = [PAXOS_LESSON.to_string()].into_iter().chain(numbered);
    let folder = names.find(|name| is_copy(name) || !Path::new(name).exists());
    let folder = folder.expect("there are enough numbers");

    if is_copy(&folder) {
        format!("`{build} {folder}`")
    } else {
        format!("`synod new {folder} --lesson {PAXOS_LESSON}` and then `{build} {folder}`")
    }
}
