//! Reads the inputs of a deck from the disk. [`generator::site::read::deck_files`] decides which
//! files belong to it.
//!
//! A deck is either a folder of its own, or a table that the user has named. A named table may lie
//! among unrelated files, so less is read from its folder.

use crate::cli::arguments::Options;
use crate::cli::core::fs::disk::{self, io_failure};
use crate::cli::core::fs::image_files::ImageReader;
use crate::cli::core::fs::locate::{self, DEFAULT_FOLDER};
use crate::cli::core::fs::named_images;
use crate::cli::core::fs::sibling_tables::list_tables;
use crate::cli::core::terminal::paths::ShownPath;
use crate::cli::core::terminal::print::shell_quote;
use crate::cli::failure::Failure;
use deck::settings::is_language_tag;
use diagnostic::{Source, format_thousands, suggest};
use generator::archive::Files;
use generator::site::TRANSLATIONS_DIR;
use generator::site::course::COURSE_FILE;
use generator::site::read::deck_files::SCENES_FILE;
use generator::site::read::deck_files::{
    FileKind, PROTOCOLS_FOLDER, SEARCH_CACHE_FILE, SETTINGS_FILE, classify_file,
    is_dotfile_or_node_modules, is_main_file, is_template_path,
};
use generator::site::read::files::TABLE_EXTENSIONS;
use generator::site::{
    BuildOptions, Folder, Inputs, SLIDE_TABLES, TABLE_PATH_ENTRY, TRANSLATIONS_PATH_ENTRY,
    is_slide_table,
};
use markup::image;
use markup::image::raster_image;
use std::io::{self, ErrorKind};
use std::path::{MAIN_SEPARATOR, Path, PathBuf};
use verify::SearchMode;
use walkdir::{DirEntry, WalkDir};

/// The maximum size of a table, `scenes.toml` or the search cache, in bytes.
const LARGE_BYTES_MAX: u64 = 1 << 24;
/// The maximum size of other hand-written files, in bytes.
const TEXT_BYTES_MAX: u64 = 1 << 20;
/// The maximum number of files and folders inside a folder.
const ENTRIES_MAX: usize = 1_000;
/// The maximum total size of the files inside a folder, in bytes.
const BYTES_MAX: usize = 64 << 20;
/// The maximum number of files and folders that are visited in search of images.
const VISITED_ENTRIES_MAX: usize = 20_000;

/// The maximum depth of a template: eight folders and the file.
const TEMPLATE_DEPTH_MAX: usize = 9;
/// The maximum length of the language in a short tag: `pt` in `pt-BR`.
const LANGUAGE_LETTERS_MAX: usize = 3;

/// Reads a deck. The content folder must exist. The template folder must exist only if it was given
/// explicitly.
pub fn read_deck(options: &Options) -> Result<Inputs, Failure> {
    read_deck_and_mentioned_images(options, &[])
}

/// Like [`read_deck`]. A named table only gets the images that its deck or `texts` mention.
pub fn read_deck_and_mentioned_images(
    options: &Options,
    texts: &[String],
) -> Result<Inputs, Failure> {
    let mut inputs = read_deck_without_images(options)?;
    let files = &mut inputs.content.files;
    if let Some(table) = &options.table {
        named_images::add_mentioned_images(&options.content, files, texts);
        let beside_table = disk::parent_folder(table);
        if beside_table != options.content {
            named_images::add_mentioned_images(beside_table, files, texts);
        }
    } else if !add_all_images(&options.content, files) {
        named_images::add_mentioned_images(&options.content, files, texts);
    }
    Ok(inputs)
}

/// Reads a deck without its images.
pub fn read_deck_without_images(options: &Options) -> Result<Inputs, Failure> {
    let mut files = match &options.table {
        Some(table) => read_deck_of_named_table(options, table)?,
        None => read_deck_folder(options)?,
    };
    if let Some(folder) = &options.own_translations {
        files.insert(TRANSLATIONS_PATH_ENTRY.into(), folder.clone().into_bytes());
    }

    // Without these results, everything is searched again.
    let cache_path = options.content.join(SEARCH_CACHE_FILE);
    let checks = disk::read_file_with_limit(&cache_path, LARGE_BYTES_MAX)?.unwrap_or_default();

    Ok(Inputs {
        content: Folder {
            name: display_name(&options.content),
            files,
        },
        templates: read_templates(options)?,
        checks: String::from_utf8(checks).unwrap_or_default(),
        extras: BuildOptions::default(),
        searches: SearchMode::Run,
        series: None,
    })
}

/// Returns whether the protocols and scenes of `deck` are the same as those on the disk.
pub fn protocols_and_scenes_match_disk(content: &Path, deck: &Inputs) -> bool {
    let mut files = deck.search_input_files();
    // Line endings make no difference.
    let text = |bytes: &[u8]| Source::from_bytes("", bytes, &mut Vec::new());
    files.all(|(name, bytes)| {
        match disk::read_file_with_limit(&content.join(name), LARGE_BYTES_MAX) {
            Ok(Some(saved)) => text(&saved) == text(bytes),
            _ => false,
        }
    })
}

/// Saves the search cache if it differs from `old_cache`. Errors are ignored: the only consequence
/// is that the next command searches again.
pub fn save_search_cache(deck_folder: &Path, old_cache: &str, new_cache: &str) {
    if new_cache != old_cache {
        let _ = disk::write_atomically(&deck_folder.join(SEARCH_CACHE_FILE), new_cache.as_bytes());
    }
}

/// Reads a deck that has a folder of its own, in which the table has one of the usual names.
fn read_deck_folder(options: &Options) -> Result<Files, Failure> {
    check_folders_exist(options)?;
    let content = &options.content;

    let mut files = Files::new();
    for name in SLIDE_TABLES {
        add_file_if_present(content, name, LARGE_BYTES_MAX, &mut files)?;
    }
    add_settings_and_scenes(content, &mut files)?;
    add_protocols(&subfolder(content, PROTOCOLS_FOLDER), &mut files)?;
    add_translations(&translations_folder(options), is_translation, &mut files)?;
    add_misnamed_tables(content, &mut files);
    Ok(files)
}

/// Reads a named table and the files that go with it. Anything else that happens to be called
/// `protocols` or `translations` is ignored.
fn read_deck_of_named_table(options: &Options, table: &Path) -> Result<Files, Failure> {
    let mut files = read_named_table(table)?;
    check_folders_exist(options)?;
    let content = &options.content;
    add_settings_and_scenes(content, &mut files)?;
    if options.is_table_implied {
        // Another table with a usual name could be meant as well, which a build reports.
        let is_usual = |name: &String| is_slide_table(&name.to_lowercase());
        let is_other =
            |name: &String| !same_file::is_same_file(content.join(name), table).unwrap_or(true);
        for name in list_tables(content) {
            if is_usual(&name) && is_other(&name) {
                files.entry(name).or_default();
            }
        }
    }

    let protocols = subfolder(content, PROTOCOLS_FOLDER);
    if protocols.is_dir() {
        add_protocols(&protocols, &mut files)?;
    }

    let translations = translations_folder(options);
    if translations.is_dir() {
        add_translations(&translations, is_translation_with_short_tag, &mut files)?;
    }
    Ok(files)
}

fn check_folders_exist(options: &Options) -> Result<(), Failure> {
    if !disk::folder_exists(&options.content)? {
        return Err(missing_folder_failure(&options.content));
    }

    let templates = options.templates_folder();
    if !disk::folder_exists(templates)? && options.templates.is_some() {
        return Err(Failure::System(format!(
            "cannot find the folder `{}`; create it, or omit --templates",
            templates.shown()
        )));
    }
    Ok(())
}

fn add_settings_and_scenes(content: &Path, files: &mut Files) -> Result<(), Failure> {
    add_file_if_present(content, SETTINGS_FILE, TEXT_BYTES_MAX, files)?;
    add_file_if_present(content, SCENES_FILE, LARGE_BYTES_MAX, files)
}

fn add_file_if_present(
    folder: &Path,
    name: &str,
    bytes_max: u64,
    files: &mut Files,
) -> Result<(), Failure> {
    if let Some(bytes) = disk::read_file_with_limit(&folder.join(name), bytes_max)? {
        files.insert(name.to_string(), bytes);
    }
    Ok(())
}

fn add_protocols(folder: &Path, files: &mut Files) -> Result<(), Failure> {
    for (name, bytes) in read_matching_files(folder, 1, &is_protocol, TEXT_BYTES_MAX)? {
        files.insert(format!("{PROTOCOLS_FOLDER}{name}"), bytes);
    }
    Ok(())
}

/// Adds translations under their usual paths, whatever `folder` is called on the disk.
fn add_translations(
    folder: &Path,
    is_wanted: fn(&str) -> bool,
    files: &mut Files,
) -> Result<(), Failure> {
    for (name, bytes) in read_matching_files(folder, 1, &is_wanted, LARGE_BYTES_MAX)? {
        files.insert(format!("{TRANSLATIONS_DIR}{name}"), bytes);
    }
    Ok(())
}

fn read_templates(options: &Options) -> Result<Folder, Failure> {
    let folder = options.templates_folder();
    let files = if locate::uses_templates(options) {
        read_matching_files(
            folder,
            TEMPLATE_DEPTH_MAX,
            &is_template_path,
            TEXT_BYTES_MAX,
        )?
    } else {
        Files::new()
    };
    Ok(Folder {
        name: display_name(folder),
        files,
    })
}

/// Adds the images in a folder and its subfolders. Returns `false` if it has too many files for
/// that. An image that is too large or unreadable is an error only if a slide shows it.
fn add_all_images(folder: &Path, files: &mut Files) -> bool {
    let mut entries = WalkDir::new(folder)
        .follow_links(true)
        // The walk counts the file itself as one more level.
        .max_depth(image::DEPTH_MAX + 1)
        .sort_by_file_name()
        .into_iter()
        .filter_entry(is_root_or_not_hidden);

    let mut reader = ImageReader::default();
    for entry in entries.by_ref().take(VISITED_ENTRIES_MAX).flatten() {
        if let Ok(name) = relative_name(folder, entry.path())
            && is_image(&name)
            && let Some(bytes) = reader.make_entry(entry.path())
        {
            files.insert(name, bytes);
        }
    }
    entries.next().is_none()
}

fn is_image(path: &str) -> bool {
    classify_file(path) == Some(FileKind::Image)
}

fn is_protocol(name: &str) -> bool {
    classify_file(&format!("{PROTOCOLS_FOLDER}{name}")) == Some(FileKind::Protocol)
}

fn is_translation(name: &str) -> bool {
    classify_file(&format!("{TRANSLATIONS_DIR}{name}")) == Some(FileKind::Translation)
}

/// Tells a translation such as `pt-BR.tsv` from an unrelated table in a folder of the same name.
fn is_translation_with_short_tag(name: &str) -> bool {
    let tag = name.split('.').next().unwrap_or_default();
    let language = tag.split('-').next().unwrap_or_default();
    is_language_tag(tag) && language.len() <= LANGUAGE_LETTERS_MAX && is_translation(name)
}

fn translations_folder(options: &Options) -> PathBuf {
    let own = options.own_translations.as_deref();
    subfolder(&options.content, own.unwrap_or(TRANSLATIONS_DIR))
}

fn subfolder(content: &Path, name: &str) -> PathBuf {
    content.join(name.trim_end_matches('/'))
}

fn display_name(path: &Path) -> String {
    path.to_string_lossy().replace('\\', "/")
}

/// Returns the entries of a deck's folder for a table that the user has named.
pub fn read_named_table(path: &Path) -> Result<Files, Failure> {
    let name = locate::table_entry_name(path)?;
    let Some(bytes) = disk::read_file_with_limit(path, LARGE_BYTES_MAX)? else {
        return Err(missing_table_failure(path));
    };
    Ok(Files::from([
        (name, bytes),
        (TABLE_PATH_ENTRY.into(), display_name(path).into_bytes()),
    ]))
}

fn missing_table_failure(path: &Path) -> Failure {
    let others = list_tables(disk::parent_folder(path));
    let wanted = path.file_name().unwrap_or_default().to_string_lossy();
    let remedy = match suggest::closest_match(&wanted, others.iter().map(String::as_str)) {
        Some(similar) => format!("did you mean `{similar}`?"),
        None => "check the path".to_string(),
    };
    let path = display_name(path);
    Failure::System(format!("cannot find the table `{path}`; {remedy}"))
}

fn missing_folder_failure(content: &Path) -> Failure {
    let tables = list_tables(Path::new("."));
    let table = tables.iter().find(|name| !name.ends_with(".txt"));
    let is_inside = locate::is_inside_default_folder() && locate::is_deck_folder(Path::new("."));
    let remedy = if is_inside && content == Path::new(DEFAULT_FOLDER) {
        "you are inside the deck's content folder; go up one level with `cd ..`".to_string()
    } else if Path::new(COURSE_FILE).is_file() {
        "this is the folder of a course; run this command in the folder of one of its lessons"
            .into()
    } else if let Some(table) = table {
        let table = shell_quote(table);
        format!("to use a table, name it, as in `synod build {table}` or with --content")
    } else {
        "to create a deck, run `synod new DIR`, or name a table with `--content FILE`".to_string()
    };
    let content = content.shown();
    Failure::System(format!("cannot find the folder `{content}`; {remedy}"))
}

/// Adds the names of files that were probably meant to be read, such as `slides (1).csv`. A build
/// needs them for a hint.
fn add_misnamed_tables(content: &Path, files: &mut Files) {
    for name in list_tables(content) {
        if is_misnamed_table(content, &name) {
            files.insert(name, Vec::new());
        }
    }

    let translations = content.join(TRANSLATIONS_DIR);
    for name in list_tables(&translations) {
        let is_read = TABLE_EXTENSIONS
            .iter()
            .any(|extension| name.ends_with(extension));
        if !is_read && is_misnamed_table(&translations, &name) {
            files
                .entry(format!("{TRANSLATIONS_DIR}{name}"))
                .or_default();
        }
    }
}

fn is_misnamed_table(folder: &Path, name: &str) -> bool {
    // Some systems do not distinguish `Slides.csv` from `slides.csv`.
    let lower = name.to_lowercase();
    let is_read = is_main_file(&lower) && folder.join(&lower).exists();
    let is_slides_folder = lower == "slides" && !folder.join(name).is_file();
    !is_read && !is_slides_folder
}

/// Reads the files in a folder, down to `depth`, whose file names pass `is_wanted`. Fails if one
/// has more than `bytes_max` bytes. A missing folder counts as empty.
fn read_matching_files(
    folder: &Path,
    depth: usize,
    is_wanted: &dyn Fn(&str) -> bool,
    bytes_max: u64,
) -> Result<Files, Failure> {
    let mut files = Files::new();
    if !disk::folder_exists(folder)? {
        return Ok(files);
    }

    let entries = WalkDir::new(folder)
        .follow_links(true)
        .min_depth(1)
        .max_depth(depth)
        .sort_by_file_name()
        .into_iter()
        .filter_entry(is_root_or_not_hidden);

    let mut n_entries = 0;
    let mut n_bytes = 0;
    for entry in entries {
        let entry = match entry {
            Ok(entry) => entry,
            // A link to an enclosing folder leads to nothing new.
            Err(error) if error.loop_ancestor().is_some() => continue,
            Err(error) => {
                let path = error.path().unwrap_or(folder).to_path_buf();
                match io::Error::from(error) {
                    // A dangling link.
                    error if error.kind() == ErrorKind::NotFound => continue,
                    error => return Err(io_failure("read", &path, &error)),
                }
            }
        };

        let path = entry.path();
        let is_folder = entry.file_type().is_dir();
        if !is_folder && !is_wanted(&entry.file_name().to_string_lossy()) {
            continue;
        }

        n_entries += 1;
        if !is_folder && let Some(bytes) = disk::read_file_with_limit(path, bytes_max)? {
            n_bytes += bytes.len();
            files.insert(relative_name(folder, path)?, bytes);
        }

        if n_entries > ENTRIES_MAX || n_bytes > BYTES_MAX {
            return Err(folder_too_large_failure(path));
        }
    }
    Ok(files)
}

/// Returns whether a walk should visit an entry. The folder that the user has named may be hidden.
fn is_root_or_not_hidden(entry: &DirEntry) -> bool {
    entry.depth() == 0 || !is_dotfile_or_node_modules(&entry.file_name().to_string_lossy())
}

/// Returns the path of a file relative to `folder`, as authors type it: with `/` between folders,
/// and in composed Unicode. If two files then have the same name, the one that was already composed
/// wins, because it sorts last.
fn relative_name(folder: &Path, path: &Path) -> Result<String, Failure> {
    let name = path.strip_prefix(folder).unwrap_or(path).to_str();
    // A lossy conversion could give two files the same name.
    let name = name.ok_or_else(|| {
        Failure::System(format!(
            "the name of `{}` is not valid UTF-8; rename it",
            path.shown()
        ))
    })?;

    Ok(raster_image::normalize_to_nfc(
        &name.replace(MAIN_SEPARATOR, "/"),
    ))
}

fn folder_too_large_failure(path: &Path) -> Failure {
    Failure::System(format!(
        "this folder is too large for a deck: it has more than {} files and folders, or more than \
         {} bytes (the limit was reached at `{}`); move unrelated files out of it",
        format_thousands(ENTRIES_MAX as u64),
        format_thousands(BYTES_MAX as u64),
        path.shown()
    ))
}
