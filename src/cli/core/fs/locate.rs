//! Turns the paths on the command line into the place of a deck: its folder, and its table of
//! slides if that is named.

use crate::cli::arguments::Options;
use crate::cli::core::fs::disk;
use crate::cli::core::fs::sibling_tables::find_own_translations;
use crate::cli::core::terminal::paths::ShownPath;
use crate::cli::failure::Failure;
use generator::site::TRANSLATIONS_DIR;
use generator::site::course::COURSE_FILE;
use generator::site::read::deck_files::SCENES_FILE;
use generator::site::read::deck_files::{
    PROTOCOLS_FOLDER, SETTINGS_FILE, looks_like_table, table_format,
};
use generator::site::{SLIDE_TABLES, is_slide_table};
use std::path::{Path, PathBuf};

/// The folder of a deck, unless the user names another.
pub const DEFAULT_FOLDER: &str = "content";

/// Returns the options for the deck that a command is about. `table` is its argument, and
/// `has_content` says whether the user has set `--content`.
pub fn locate_deck(options: &Options, table: Option<PathBuf>, has_content: bool) -> Options {
    match table {
        Some(table) if has_content => Options {
            table: Some(table),
            ..options_for_deck(options, &options.content)
        },
        Some(path) => options_for_deck(options, &path),
        None => {
            let table = find_table_in_current_folder().filter(|_| !has_content);
            Options {
                is_table_implied: table.is_some(),
                ..options_for_deck(options, table.as_ref().unwrap_or(&options.content))
            }
        }
    }
}

/// Returns the options for the deck at `path`. That is a table, a deck's folder, or a project from
/// `synod new`, with the deck in `content` and perhaps templates beside it.
pub fn options_for_deck(options: &Options, path: &Path) -> Options {
    let mut options = Options {
        content: path.to_path_buf(),
        table: None,
        is_table_implied: false,
        own_translations: None,
        ..options.clone()
    };

    let inner = path.join(DEFAULT_FOLDER);
    if path.is_file() || !path.exists() && looks_like_table(&file_name(path)) {
        options.content = disk::parent_folder(path).to_path_buf();
        options.table = Some(path.to_path_buf());
        options.own_translations = find_own_translations(path);
    } else if !path.join(SETTINGS_FILE).is_file() && is_deck_folder(&inner) {
        let templates = Some(path.join("templates")).filter(|templates| templates.is_dir());
        options.templates = options.templates.or(templates);
        options.content = inner;
    }
    options
}

/// Returns whether a folder has the settings of a deck, or its table of slides.
pub fn is_deck_folder(folder: &Path) -> bool {
    let mut names = SLIDE_TABLES.into_iter().chain([SETTINGS_FILE]);
    names.any(|name| folder.join(name).is_file())
}

/// Returns whether the current folder is the one that a command would use from one level up.
pub fn is_inside_default_folder() -> bool {
    std::env::current_dir().is_ok_and(|folder| folder.ends_with(DEFAULT_FOLDER))
}

/// Returns `slides.tsv` or its like, if the current folder has no other deck. Inside a project's
/// `content`, the pages would be written to the wrong place.
fn find_table_in_current_folder() -> Option<PathBuf> {
    let has_other = [DEFAULT_FOLDER, COURSE_FILE].map(|it| Path::new(it).exists());
    let table = SLIDE_TABLES
        .map(PathBuf::from)
        .into_iter()
        .find(|it| it.is_file());
    table.filter(|_| !is_inside_default_folder() && !has_other.contains(&true))
}

/// Returns the name that a table has among the files of its deck, or fails with a remedy.
pub fn table_entry_name(path: &Path) -> Result<String, Failure> {
    if let Some(format) = table_format(path).or(path.extension().is_none().then_some("tsv")) {
        return Ok(format!("slides.{format}"));
    }
    let remedy = if looks_like_table(&file_name(path)) {
        "open it in your spreadsheet program, and save it as an Excel workbook (.xlsx)"
    } else {
        "name a TSV, CSV, Excel or ODS file; to convert a PDF or Markdown, use `synod import`"
    };
    let path = path.shown();
    Err(Failure::Usage(format!(
        "cannot read `{path}` as a table; {remedy}"
    )))
}

/// Returns the path on the disk of a file of the deck.
pub fn path_on_disk(options: &Options, name: &str) -> PathBuf {
    if let Some(folder) = &options.own_translations
        && let Some(translation) = name.strip_prefix(TRANSLATIONS_DIR)
    {
        return options.content.join(folder).join(translation);
    }
    let table = options.table.clone().filter(|_| is_slide_table(name));
    table.unwrap_or_else(|| options.content.join(name))
}

/// Returns the files and folders from which a deck is read, except for the images of a named table.
pub fn input_paths(options: &Options) -> Vec<PathBuf> {
    let mut paths = vec![options.deck_path().to_path_buf()];
    if options.table.is_some() {
        let others = [
            SETTINGS_FILE,
            SCENES_FILE,
            PROTOCOLS_FOLDER,
            TRANSLATIONS_DIR,
        ];
        paths.extend(others.map(|name| options.content.join(name)));
    }
    if options.is_table_implied {
        paths.extend(SLIDE_TABLES.map(|name| options.content.join(name)));
    }
    paths.extend(uses_templates(options).then(|| options.templates_folder().to_path_buf()));
    paths
}

/// Returns whether a deck is built with the folder of templates. Near a table without settings, a
/// folder of that name belongs to something else.
pub fn uses_templates(options: &Options) -> bool {
    let has_settings = || options.content.join(SETTINGS_FILE).is_file();
    options.table.is_none() || options.templates.is_some() || has_settings()
}

fn file_name(path: &Path) -> String {
    let name = path.file_name().unwrap_or_default();
    name.to_string_lossy().into_owned()
}
