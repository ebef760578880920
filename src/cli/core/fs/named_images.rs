//! Finds only those images of a folder that the texts of a deck mention. A table may be in a folder
//! such as *Downloads*, whose other files can be huge, unreadable or private.

use crate::cli::core::fs::image_files::ImageReader;
use deck::columns::uses::SlideSchema;
use diagnostic::{Diagnostics, Source, suggest};
use generator::site::TRANSLATIONS_DIR;
use generator::site::is_slide_table;
use markup::image;
use markup::image::{deferred, raster_image};
use markup::image_uses::list_image_names;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use table::schema::Schema;
use table::toml_strings::find_toml_strings;
use table::{sheet, translation, tsv};

/// Adds the images in `folder` that `files` or `texts` mention to `files`. For a name that no image
/// has, it adds the most similar one, so that the error can suggest it.
pub fn add_mentioned_images(
    folder: &Path,
    files: &mut BTreeMap<String, Vec<u8>>,
    texts: &[String],
) {
    let mut names: Vec<String> = texts.iter().flat_map(|text| images_in_text(text)).collect();
    names.extend(files.keys().flat_map(|path| images_in_file(path, files)));
    let mut listings = Listings::default();
    let mut reader = ImageReader::default();

    while let Some(mention) = names.pop() {
        for wanted in image::possible_paths(&mention) {
            let found = listings.find_image(folder, &wanted);
            let Some((name, path)) = found.filter(|(name, _)| !files.contains_key(name)) else {
                continue;
            };
            let Some(bytes) = reader.make_entry(&path) else {
                continue;
            };
            files.insert(name.clone(), bytes);
            names.extend(images_in_file(&name, files));
        }
    }
}

/// Lists the images among `files` that a text shows, and those that these link to.
pub fn list_shown_images(files: &BTreeMap<String, Vec<u8>>) -> BTreeSet<String> {
    let mut names = list_images_in_texts(files);
    let mut shown = BTreeSet::new();
    while let Some(name) = names.pop() {
        if let Some(path) = image::look_up_image(&name, files)
            && shown.insert(path.clone())
        {
            names.extend(images_in_file(path, files));
        }
    }
    shown
}

/// Returns the names of the images that the texts among `files` show.
pub fn list_images_in_texts(files: &BTreeMap<String, Vec<u8>>) -> Vec<String> {
    let texts = files
        .keys()
        .filter(|path| !image::has_image_extension(path));
    texts.flat_map(|path| images_in_file(path, files)).collect()
}

/// Returns the names of the images that one of a deck's files mentions.
fn images_in_file(path: &str, files: &BTreeMap<String, Vec<u8>>) -> Vec<String> {
    let bytes = &files[path];
    let decode = || Source::from_bytes(path, bytes, &mut Diagnostics::new());
    let texts = if is_slide_table(path) {
        list_cells(path, bytes, &SlideSchema::for_deck(files))
    } else if path.starts_with(TRANSLATIONS_DIR) {
        list_cells(path, bytes, translation::COLUMNS)
    } else if path.ends_with(".toml") {
        let strings = find_toml_strings(&decode()).into_iter();
        strings.map(|string| string.text.value).collect()
    } else if path.ends_with(".protocol") {
        vec![decode().text.clone()]
    } else if path.to_lowercase().ends_with(".svg") {
        let drawing = deferred::read(bytes).unwrap_or_default();
        let source = Source::from_bytes(path, &drawing, &mut Diagnostics::new());
        return images_in_drawing(path, &source.text);
    } else {
        Vec::new()
    };
    texts.iter().flat_map(|text| images_in_text(text)).collect()
}

/// Returns the texts of all cells below the header of a table.
pub fn list_cells(path: &str, bytes: &[u8], schema: &dyn Schema) -> Vec<String> {
    let ignored = &mut Diagnostics::new();
    let source = if sheet::is_spreadsheet(path, bytes) {
        sheet::read_spreadsheet(path, bytes, words::DEFAULT_LANGUAGE, ignored)
    } else {
        Some(Source::from_bytes(path, bytes, ignored))
    };
    let Some(source) = source else {
        return Vec::new();
    };

    let table = tsv::parse(&source, schema, ignored);
    let cells = table
        .rows
        .iter()
        .flat_map(|row| table.raw_cells_of_row_at(row.start));
    cells
        .map(|cell| cell.text(&source.text).to_string())
        .collect()
}

/// A text is Markdown, or just the name of an image, as for a logo.
fn images_in_text(text: &str) -> Vec<String> {
    let mut names = list_image_names(text);
    if text.contains('.') && image::has_image_extension(text.trim()) {
        names.push(text.trim().to_string());
    }
    names
}

/// An SVG links to images from its own folder, in the values of attributes.
fn images_in_drawing(path: &str, svg: &str) -> Vec<String> {
    let folder = &path[..path.rfind('/').map_or(0, |slash| slash + 1)];
    let values = svg
        .split(['"', '\''])
        .filter(|value| image::has_image_extension(value));
    let links = values.map(|value| image::path_in_deck(&value.replace("&amp;", "&")));
    links
        .flat_map(|link| {
            [
                format!("{folder}{link}"),
                link.trim_start_matches("../").to_string(),
            ]
        })
        .collect()
}

/// The names in the folders that have been listed, each by its comparable form.
#[derive(Default)]
struct Listings(BTreeMap<PathBuf, BTreeMap<String, Vec<String>>>);

impl Listings {
    /// Returns the image that is most like `path`: its name in the deck, and its real path. Only
    /// listed names are followed, so no path leads out of `root`.
    fn find_image(&mut self, root: &Path, path: &str) -> Option<(String, PathBuf)> {
        let mut real = root.to_path_buf();
        let mut names = Vec::new();
        let n_parts = path.split('/').count();
        for part in path.split('/') {
            let listing = self
                .0
                .entry(real.clone())
                .or_insert_with(|| list_folder(&real));
            let is_file = names.len() + 1 == n_parts;
            let name = match listing.get(&image::comparable_path(part)) {
                Some(alike) => alike.iter().find(|name| *name == part).unwrap_or(&alike[0]),
                None if is_file => most_similar_image(part, listing.values().flatten())?,
                None => return None,
            };
            names.push(raster_image::normalize_to_nfc(name));
            real.push(name);
        }
        let name = names.join("/");
        image::has_image_extension(&name).then_some((name, real))
    }
}

fn list_folder(folder: &Path) -> BTreeMap<String, Vec<String>> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    let mut names: Vec<String> = entries
        .filter_map(|entry| entry.file_name().into_string().ok())
        .collect();
    names.sort();

    let mut listing: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for name in names.into_iter().filter(|name| !name.starts_with('.')) {
        listing
            .entry(image::comparable_path(&name))
            .or_default()
            .push(name);
    }
    listing
}

fn most_similar_image<'a>(
    wanted: &str,
    names: impl Iterator<Item = &'a String> + Clone,
) -> Option<&'a str> {
    let images = names
        .map(String::as_str)
        .filter(|name| image::has_image_extension(name));
    let letters = simplify_name(wanted);
    let with_same_letters = images.clone().find(|name| simplify_name(name) == letters);
    with_same_letters.or_else(|| suggest::closest_match(wanted, images))
}

/// Keeps only the letters and digits of a name, in lower case and without its extension.
fn simplify_name(name: &str) -> String {
    let stem = name.rsplit_once('.').map_or(name, |(stem, _)| stem);
    let stem = raster_image::normalize_to_nfc(stem).to_lowercase();
    stem.chars().filter(|it| it.is_alphanumeric()).collect()
}
