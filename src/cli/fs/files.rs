//! Reads the inputs of a deck from the disk. [`workspace::deck_files`] decides which files
//! belong to it.

use crate::cli::arguments::Options;
use crate::cli::failure::Failure;
use crate::cli::fs::disk::{self, io_failure};
use crate::cli::fs::locate::{self, DEFAULT_FOLDER};
use crate::cli::fs::named_images;
use crate::cli::fs::sibling_tables::list_tables;
use crate::cli::terminal::print::shell_quote;
use diagnostic::{Source, format_thousands, suggest};
use generator::deck::columns::SlideColumn;
use generator::deck::image;
use generator::deck::image::raster_image;
use generator::deck::settings::is_language_tag;
use generator::site::TRANSLATIONS_DIR;
use generator::site::course::COURSE_FILE;
use generator::site::read::files::TABLE_EXTENSIONS;
use generator::site::{
    BuildOptions, Folder, Inputs, SLIDE_TABLES, TABLE_PATH_ENTRY, TRANSLATIONS_PATH_ENTRY,
};
use generator::verify::SearchMode;
use std::collections::BTreeMap;
use std::io::{self, ErrorKind};
use std::path::{MAIN_SEPARATOR, Path};
use walkdir::{DirEntry, WalkDir};
use workspace::deck_files::{
    FileKind, PROTOCOLS_FOLDER, SEARCH_CACHE_FILE, SETTINGS_FILE, classify_file,
    is_dotfile_or_node_modules, is_main_file, is_template_path,
};
use workspace::parsed::SlideTable;
use workspace::slice::SCENES_FILE;

/// The maximum size of a table, `scenes.toml`, the search cache or an image, in bytes.
const LARGE_BYTES_MAX: u64 = 1 << 24;
/// The maximum size of other hand-written files, in bytes.
const TEXT_BYTES_MAX: u64 = 1 << 20;
/// The maximum number of files and folders inside a folder.
const ENTRIES_MAX: usize = 1_000;
/// The maximum total size of the files inside a folder, in bytes.
const BYTES_MAX: usize = image::TOTAL_BYTES_MAX;
/// The maximum number of files and folders that are visited in search of nested images.
const NESTED_ENTRIES_MAX: usize = 20_000;

/// The maximum depth of a template: eight folders and the file.
const TEMPLATE_DEPTH_MAX: usize = 9;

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
    if options.table.is_some() {
        named_images::add_mentioned_images(&options.content, &mut inputs.content.files, texts)?;
        return Ok(inputs);
    }

    // Images in the deck's folder and its direct subfolders have to be readable.
    let images = read_matching_files(&options.content, 2, &is_image, LARGE_BYTES_MAX)?;
    let nested = read_nested_images(&options.content, images.values().map(Vec::len).sum());

    inputs
        .content
        .files
        .extend(images.into_iter().chain(nested));
    Ok(inputs)
}

/// Reads the images that are two or more folders deep. `n_bytes` is the total size of the others.
/// Such folders may hold unrelated files, so whatever is too large or unreadable is skipped: it is
/// an error only if a slide shows it.
fn read_nested_images(folder: &Path, mut n_bytes: usize) -> BTreeMap<String, Vec<u8>> {
    let walk = WalkDir::new(folder)
        .follow_links(true)
        // The walk counts the file itself as one more level.
        .max_depth(image::DEPTH_MAX + 1);
    let entries = walk
        .sort_by_file_name()
        .into_iter()
        .filter_entry(is_root_or_not_hidden);
    let entries = entries.take(NESTED_ENTRIES_MAX).flatten();

    let read = |entry: DirEntry| {
        let name = relative_name(folder, entry.path()).ok();
        let name = name.filter(|name| is_image(name))?;
        let bytes_left = image::TOTAL_BYTES_MAX.saturating_sub(n_bytes);
        let max = bytes_left.min(image::FILE_BYTES_MAX) as u64;
        entry.metadata().ok().filter(|file| file.len() <= max)?;
        let bytes = disk::read_file_with_limit(entry.path(), max).ok()??;
        n_bytes += bytes.len();
        Some((name, bytes))
    };
    // `read_deck` has already read the first two levels.
    let nested = entries.filter(|entry| entry.depth() > 2);
    nested.filter_map(read).collect()
}

fn is_image(path: &str) -> bool {
    classify_file(path) == Some(FileKind::Image)
}

/// Reads a deck without its images.
pub fn read_deck_without_images(options: &Options) -> Result<Inputs, Failure> {
    let (content, templates) = (&options.content, options.templates_folder());

    let mut files = match &options.table {
        Some(table) => read_named_table(table)?,
        None => BTreeMap::new(),
    };
    if !disk::folder_exists(content)? {
        return Err(missing_folder_failure(content));
    }

    if !disk::folder_exists(templates)? && options.templates.is_some() {
        return Err(Failure::System(format!(
            "cannot find the folder `{}`; create it, or omit --templates",
            templates.display()
        )));
    }

    let tables = SLIDE_TABLES.into_iter().filter(|_| options.table.is_none());
    for name in tables.chain([SETTINGS_FILE, SCENES_FILE]) {
        let max = if name == SETTINGS_FILE {
            TEXT_BYTES_MAX
        } else {
            LARGE_BYTES_MAX
        };
        files.extend(
            disk::read_file_with_limit(&content.join(name), max)?
                .map(|bytes| (name.to_string(), bytes)),
        );
    }

    add_protocols_and_translations(options, &mut files)?;
    if options.table.is_none() {
        add_misnamed_tables(content, &mut files);
    }

    // Without these results, everything is searched again.
    let checks = disk::read_file_with_limit(&content.join(SEARCH_CACHE_FILE), LARGE_BYTES_MAX)?
        .unwrap_or_default();

    let template_files = match locate::uses_templates(options) {
        true => read_matching_files(
            templates,
            TEMPLATE_DEPTH_MAX,
            &is_template_path,
            TEXT_BYTES_MAX,
        )?,
        false => BTreeMap::new(),
    };
    Ok(Inputs {
        content: Folder {
            name: display_name(content),
            files,
        },
        templates: Folder {
            name: display_name(templates),
            files: template_files,
        },
        checks: String::from_utf8(checks).unwrap_or_default(),
        extras: BuildOptions::default(),
        searches: SearchMode::Run,
        series: None,
    })
}

fn add_protocols_and_translations(
    options: &Options,
    files: &mut BTreeMap<String, Vec<u8>>,
) -> Result<(), Failure> {
    for (folder, kind, max) in [
        (PROTOCOLS_FOLDER, FileKind::Protocol, TEXT_BYTES_MAX),
        (TRANSLATIONS_DIR, FileKind::Translation, LARGE_BYTES_MAX),
    ] {
        let is_wanted = |name: &str| {
            let is_related = options.table.is_none()
                || kind == FileKind::Protocol
                || name.split('.').next().is_some_and(is_short_language_tag);
            is_related && classify_file(&format!("{folder}{name}")) == Some(kind)
        };
        let own = options
            .own_translations
            .as_deref()
            .filter(|_| kind == FileKind::Translation);
        let path = options
            .content
            .join(own.unwrap_or(folder).trim_end_matches('/'));
        if options.table.is_none() || path.is_dir() {
            let texts = read_matching_files(&path, 1, &is_wanted, max)?.into_iter();
            files.extend(texts.map(|(name, text)| (format!("{folder}{name}"), text)));
        }
    }
    if let Some(folder) = &options.own_translations {
        files.insert(TRANSLATIONS_PATH_ENTRY.into(), folder.clone().into_bytes());
    }
    Ok(())
}

fn display_name(path: &Path) -> String {
    path.to_string_lossy().replace('\\', "/")
}

/// Tells a translation such as `pt-BR` from an unrelated table in a folder of the same name.
fn is_short_language_tag(stem: &str) -> bool {
    is_language_tag(stem) && stem.split('-').next().is_some_and(|it| it.len() <= 3)
}

/// Returns the entries of a deck's folder for a table that the user has named.
fn read_named_table(path: &Path) -> Result<BTreeMap<String, Vec<u8>>, Failure> {
    let (name, shown) = (locate::table_entry_name(path)?, display_name(path));
    let bytes = disk::read_file_with_limit(path, LARGE_BYTES_MAX)?.ok_or_else(|| {
        let others = list_tables(disk::parent_folder(path));
        let wanted = path.file_name().unwrap_or_default().to_string_lossy();
        let similar = suggest::closest_match(&wanted, others.iter().map(String::as_str));
        let remedy = similar.map_or("check the path".into(), |it| {
            format!("did you mean `{it}`?")
        });
        Failure::System(format!("cannot find the table `{shown}`; {remedy}"))
    })?;
    Ok([(name, bytes), (TABLE_PATH_ENTRY.into(), shown.into_bytes())].into())
}

fn missing_folder_failure(content: &Path) -> Failure {
    let tables = list_tables(Path::new("."));
    let table = tables.iter().find(|it| !it.ends_with(".txt"));
    let remedy = if locate::is_deck_folder(Path::new(".")) && content == Path::new(DEFAULT_FOLDER) {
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
    let content = content.display();
    Failure::System(format!("cannot find the folder `{content}`; {remedy}"))
}

/// Adds the names of files that were probably meant to be read, such as `slides (1).csv`. A build
/// needs them for a hint.
fn add_misnamed_tables(content: &Path, files: &mut BTreeMap<String, Vec<u8>>) {
    let slides = list_tables(content).into_iter();
    files.extend(
        slides
            .filter(|it| is_misnamed_table(content, it))
            .map(|it| (it, Vec::new())),
    );

    let translations = content.join(TRANSLATIONS_DIR);
    for name in list_tables(&translations) {
        let is_read = TABLE_EXTENSIONS.iter().any(|it| name.ends_with(it));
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

/// Returns a hint if a named table seems to be written for the scenes of the default deck, and has
/// none of its own.
pub fn missing_scenes_hint(options: &Options) -> Option<String> {
    let has_scenes = |folder: &Path| folder.join(SCENES_FILE).is_file();
    let table = options.table.as_ref()?.display();
    if has_scenes(&options.content) || !has_scenes(Path::new(DEFAULT_FOLDER)) {
        return None;
    }

    let rows = SlideTable::parse(&read_deck_without_images(options).ok()?.content)?.rows;
    let columns = [SlideColumn::State, SlideColumn::Page, SlideColumn::Scene];
    let mut cells = (rows.iter()).flat_map(|row| columns.map(|it| row.non_empty_cell(it)));
    cells.any(|cell| cell.is_some()).then(|| {
        let quoted = shell_quote(&table.to_string());
        format!(
            "the folder of `{table}` has no scenes, so its slides have only text; to add the \
             pictures of `{DEFAULT_FOLDER}`, run `synod build {quoted} --content {DEFAULT_FOLDER}`"
        )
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

/// Reads the files in a folder, down to `depth`, whose file names pass `is_wanted`. Fails if one
/// has more than `bytes_max` bytes. A missing folder counts as empty.
fn read_matching_files(
    folder: &Path,
    depth: usize,
    is_wanted: &dyn Fn(&str) -> bool,
    bytes_max: u64,
) -> Result<BTreeMap<String, Vec<u8>>, Failure> {
    let mut files = BTreeMap::new();
    if !disk::folder_exists(folder)? {
        return Ok(files);
    }

    let (mut n_entries, mut n_bytes) = (0, 0);
    let walk = WalkDir::new(folder)
        .follow_links(true)
        .min_depth(1)
        .max_depth(depth);
    for entry in walk
        .sort_by_file_name()
        .into_iter()
        .filter_entry(is_root_or_not_hidden)
    {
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
            path.display()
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
        path.display()
    ))
}
