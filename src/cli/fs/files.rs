//! Reads the inputs of a deck from the disk. [`workspace::deck_files`] decides which files
//! belong to it.

use crate::cli::arguments::Options;
use crate::cli::failure::Failure;
use crate::cli::fs::disk::{self, io_failure};
use diagnostic::{Source, format_thousands};
use generator::deck::image;
use generator::deck::raster_image;
use generator::site::content::{TABLE_EXTENSIONS, TRANSLATIONS_DIR};
use generator::site::course::COURSE_FILE;
use generator::site::{BuildOptions, Folder, Inputs};
use generator::verify::SearchMode;
use std::collections::BTreeMap;
use std::fs;
use std::io::{self, ErrorKind};
use std::path::{MAIN_SEPARATOR, Path};
use walkdir::{DirEntry, WalkDir};
use workspace::deck_files::{
    FileKind, MAIN_FILES, PROTOCOLS_FOLDER, SEARCH_CACHE_FILE, SETTINGS_FILE, classify_file,
    is_dotfile_or_node_modules, is_template_path, looks_like_table,
};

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

/// Returns the options for the deck in `folder`. That may also be a project from `synod new`, with
/// the deck in `content` and perhaps templates beside it.
pub fn options_for_deck_or_project(options: &Options, folder: &Path) -> Options {
    let inner = folder.join("content");
    let is_deck = |folder: &Path| folder.join(SETTINGS_FILE).is_file();

    let mut options = Options {
        content: folder.to_path_buf(),
        ..options.clone()
    };

    if !is_deck(folder) && is_deck(&inner) {
        let templates = Some(folder.join("templates")).filter(|templates| templates.is_dir());
        options.templates = options.templates.or(templates);
        options.content = inner;
    }

    options
}

/// Reads a deck. The content folder must exist. The template folder must exist only if it was given
/// explicitly.
pub fn read_deck(options: &Options) -> Result<Inputs, Failure> {
    let mut inputs = read_deck_without_images(options)?;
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

    if !disk::folder_exists(content)? {
        let remedy = if Path::new(SETTINGS_FILE).is_file() {
            "you are inside the deck's content folder; go up one level with `cd ..`"
        } else if Path::new(COURSE_FILE).is_file() {
            "this is the folder of a course; run this command in the folder of one of its lessons"
        } else {
            "to create a deck, run `synod new DIR`"
        };
        let content = content.display();
        return Err(Failure::System(format!(
            "cannot find the folder `{content}`; {remedy}"
        )));
    }

    if !disk::folder_exists(templates)? && options.templates.is_some() {
        return Err(Failure::System(format!(
            "cannot find the folder `{}`; create it, or omit --templates",
            templates.display()
        )));
    }

    let mut files = BTreeMap::new();
    for name in MAIN_FILES {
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
    // A build only needs the names of these, for a hint.
    files.extend(
        list_misnamed_tables(content)
            .into_iter()
            .map(|name| (name, Vec::new())),
    );

    for (folder, kind, max) in [
        (PROTOCOLS_FOLDER, FileKind::Protocol, TEXT_BYTES_MAX),
        (TRANSLATIONS_DIR, FileKind::Translation, LARGE_BYTES_MAX),
    ] {
        let is_wanted = |name: &str| classify_file(&format!("{folder}{name}")) == Some(kind);
        let path = content.join(folder.trim_end_matches('/'));
        let texts = read_matching_files(&path, 1, &is_wanted, max)?.into_iter();
        files.extend(texts.map(|(name, text)| (format!("{folder}{name}"), text)));
    }

    let unread = list_misnamed_tables(&content.join(TRANSLATIONS_DIR)).into_iter();
    for name in unread.filter(|name| {
        !TABLE_EXTENSIONS
            .iter()
            .any(|extension| name.ends_with(extension))
    }) {
        files
            .entry(format!("{TRANSLATIONS_DIR}{name}"))
            .or_default();
    }

    // Without these results, everything is searched again.
    let checks = disk::read_file_with_limit(&content.join(SEARCH_CACHE_FILE), LARGE_BYTES_MAX)?
        .unwrap_or_default();

    let display_name = |path: &Path| path.to_string_lossy().replace('\\', "/");
    Ok(Inputs {
        content: Folder {
            name: display_name(content),
            files,
        },
        templates: Folder {
            name: display_name(templates),
            files: read_matching_files(
                templates,
                TEMPLATE_DEPTH_MAX,
                &is_template_path,
                TEXT_BYTES_MAX,
            )?,
        },
        checks: String::from_utf8(checks).unwrap_or_default(),
        extras: BuildOptions::default(),
        searches: SearchMode::Run,
        series: None,
    })
}

/// Returns the names of files that were probably meant to be read, such as `slides (1).csv`.
fn list_misnamed_tables(content: &Path) -> Vec<String> {
    let mut names: Vec<String> = fs::read_dir(content)
        .into_iter()
        .flatten()
        .flatten()
        .filter_map(|entry| entry.file_name().into_string().ok())
        .filter(|name| is_misnamed_table(content, name))
        .collect();
    names.sort();
    names
}

fn is_misnamed_table(folder: &Path, name: &str) -> bool {
    // Some systems do not distinguish `Slides.csv` from `slides.csv`.
    let lower = name.to_lowercase();
    let is_read = MAIN_FILES.contains(&lower.as_str()) && folder.join(&lower).exists();
    let is_slides_folder = lower == "slides" && !folder.join(name).is_file();
    looks_like_table(name) && !is_read && !is_slides_folder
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
