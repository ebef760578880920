//! Keeps the translations of several tables in one folder apart.
//!
//! The first table that is translated gets `translations/de.tsv`, as every deck does, and any other
//! gets `translations/NAME/de.tsv`. Only its texts tell which table the first one is for.

use crate::cli::core::fs::disk;
use crate::cli::core::fs::named_images::list_cells;
use deck::columns::uses::SlideSchema;
use generator::site::TRANSLATIONS_DIR;
use generator::site::read::deck_files::{SETTINGS_FILE, looks_like_table, table_format};
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use table::schema::Schema;
use table::translation;

/// The folder may be *Downloads*, so only this many tables of this size are compared.
const COMPARED_TABLES_MAX: usize = 100;
const COMPARED_BYTES_MAX: u64 = 1 << 20;

/// Returns the names of the files in a folder that look like tables.
pub fn list_tables(folder: &Path) -> Vec<String> {
    let mut names: Vec<String> = fs::read_dir(folder)
        .into_iter()
        .flatten()
        .flatten()
        .filter_map(|entry| entry.file_name().into_string().ok())
        .filter(|name| looks_like_table(name))
        .collect();
    names.sort();
    names
}

/// Returns the other tables in the folder of a table.
fn list_sibling_tables(table: &Path) -> Vec<PathBuf> {
    let mut paths = table_paths(disk::parent_folder(table));
    paths.retain(|path| path.file_name() != table.file_name());
    paths
}

/// Returns the folder for the translations of a table, unless that is the usual one.
pub fn find_own_translations(table: &Path) -> Option<String> {
    let own = format!("{TRANSLATIONS_DIR}{}/", table.file_stem()?.to_str()?);
    let folder = disk::parent_folder(table);
    if folder.join(&own).is_dir() {
        return Some(own);
    }

    let translations = table_paths(&folder.join(TRANSLATIONS_DIR));
    let texts = translations
        .iter()
        .filter_map(|path| read_texts(path, translation::COLUMNS));
    let translated: BTreeSet<String> = texts.flatten().collect();
    if translated.is_empty() {
        return None;
    }

    let settings = disk::read_file_with_limit(&folder.join(SETTINGS_FILE), COMPARED_BYTES_MAX);
    let settings = settings.ok().flatten().unwrap_or_default();
    let schema = SlideSchema::for_deck(&[(SETTINGS_FILE.to_string(), settings)].into());
    let count_translated =
        |path: &Path| Some(read_texts(path, &schema)?.intersection(&translated).count());
    let siblings = list_sibling_tables(table);
    let most = siblings
        .iter()
        .filter_map(|path| count_translated(path))
        .max()?;
    // A backup matches better than a table that has been edited since, but not twice as well.
    (most > 0 && 2 * count_translated(table)? <= most).then_some(own)
}

fn table_paths(folder: &Path) -> Vec<PathBuf> {
    let paths = list_tables(folder)
        .into_iter()
        .map(|name| folder.join(name));
    paths
        .filter(|path| table_format(path).is_some())
        .take(COMPARED_TABLES_MAX)
        .collect()
}

/// Returns the cells of a table that have words.
fn read_texts(path: &Path, schema: &dyn Schema) -> Option<BTreeSet<String>> {
    let bytes = disk::read_file_with_limit(path, COMPARED_BYTES_MAX).ok()??;
    let cells = list_cells(&path.to_string_lossy(), &bytes, schema).into_iter();
    Some(
        cells
            .filter(|cell| cell.contains(char::is_alphabetic))
            .collect(),
    )
}
