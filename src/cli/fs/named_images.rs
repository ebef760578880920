//! Reads only those images of a folder that the texts of a deck mention. A table may be in a folder
//! such as *Downloads*, whose other files can be huge, unreadable or private.

use crate::cli::failure::Failure;
use crate::cli::fs::disk;
use diagnostic::{Diagnostics, Source};
use generator::deck::{image, raster_image};
use percent_encoding::percent_decode_str;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use table::sheet;

/// The maximum length of the path of an image in a text, in bytes.
const PATH_BYTES_MAX: usize = 300;

/// Adds the images in `folder` that `files` or `text` mention to `files`. Names are compared
/// loosely, so that the error for `Photo.JPG` can suggest `photo.jpg`.
pub fn add_mentioned_images(
    folder: &Path,
    files: &mut BTreeMap<String, Vec<u8>>,
    text: &str,
) -> Result<(), Failure> {
    let mut texts = vec![(String::new(), text.to_string())];
    texts.extend(
        files
            .iter()
            .map(|(path, bytes)| (String::new(), searchable_text(path, bytes))),
    );
    let mut listings = Listings::default();
    let mut n_bytes = 0;

    while let Some((base, text)) = texts.pop() {
        for mention in list_possible_paths(&text) {
            // An SVG links to images from its own folder.
            let paths = BTreeSet::from([format!("{base}{mention}"), mention]);
            for (name, path) in paths.iter().flat_map(|it| listings.find_images(folder, it)) {
                if files.contains_key(&name) {
                    continue;
                }
                let read = disk::read_file_with_limit(&path, image::FILE_BYTES_MAX as u64)?;
                let Some(bytes) = read else { continue };
                n_bytes += bytes.len();
                if n_bytes > image::TOTAL_BYTES_MAX {
                    return Err(too_many_images_failure(&path));
                }
                let base = name[..name.rfind('/').map_or(0, |slash| slash + 1)].to_string();
                texts.push((base, searchable_text(&name, &bytes)));
                files.insert(name, bytes);
            }
        }
    }
    Ok(())
}

/// Returns the text of a file in which it may mention images. An SVG is such a text, too.
pub fn searchable_text(path: &str, bytes: &[u8]) -> String {
    let ignored = &mut Diagnostics::new();
    let source = if sheet::EXTENSIONS.iter().any(|it| path.ends_with(it)) {
        sheet::read_spreadsheet(path, bytes, words::DEFAULT_LANGUAGE, ignored)
    } else if !image::has_image_extension(path) || path.ends_with(".svg") {
        Some(Source::from_bytes(path, bytes, ignored))
    } else {
        None
    };
    // Markdown and SVG may write a name as `my%20figure.png`.
    source.map_or(String::new(), |source| {
        raster_image::normalize_to_nfc(&percent_decode_str(&source.text).decode_utf8_lossy())
    })
}

/// Lists every part of a text that could be the path of an image. A name may have spaces and
/// brackets, so each possible start counts, whatever the syntax around it.
fn list_possible_paths(text: &str) -> BTreeSet<String> {
    let mut paths = BTreeSet::new();
    let mut previous_end = 0;
    for (dot, _) in text.match_indices('.') {
        let letters = text[dot + 1..]
            .bytes()
            .take_while(u8::is_ascii_alphanumeric);
        let end = dot + 1 + letters.count();
        // Windows makes names such as `photo.jpg.png`.
        if !image::has_image_extension(&text[dot..end]) || text[end..].starts_with('.') {
            continue;
        }
        let first = text.ceil_char_boundary(previous_end.max(end.saturating_sub(PATH_BYTES_MAX)));
        let delimiters = text[first.min(dot)..dot].match_indices(|it| "(<\"'=:\t\n ".contains(it));
        let starts = delimiters.map(|(offset, _)| first + offset + 1);
        paths.extend(starts.map(|start| image::path_in_deck(&text[start..end])));
        previous_end = end;
    }
    paths
}

/// The images of the folders that have been listed: by folder, and by their simplified names.
#[derive(Default)]
struct Listings(BTreeMap<String, BTreeMap<String, Vec<String>>>);

impl Listings {
    /// Returns the images that resemble `path`, each with its name in the deck and its real path.
    fn find_images(&mut self, root: &Path, path: &str) -> Vec<(String, PathBuf)> {
        let (folder, name) = path.split_at(path.rfind('/').map_or(0, |slash| slash + 1));
        let is_outside = folder.starts_with('/') || folder.contains(':');
        if is_outside || folder.split('/').any(|part| part.starts_with('.')) {
            return Vec::new();
        }

        let listing = self.0.entry(folder.to_string()).or_insert_with(|| {
            let mut images: BTreeMap<String, Vec<String>> = BTreeMap::new();
            let entries = fs::read_dir(root.join(folder))
                .into_iter()
                .flatten()
                .flatten();
            let names = entries.filter_map(|entry| entry.file_name().into_string().ok());
            for name in names.filter(|it| image::has_image_extension(it) && !it.starts_with('.')) {
                images.entry(simplify_name(&name)).or_default().push(name);
            }
            images
        });
        let similar = listing.get(&simplify_name(name)).into_iter().flatten();
        let mut similar: Vec<(String, &String)> = similar
            .map(|it| (raster_image::normalize_to_nfc(it), it))
            .collect();
        similar.sort();
        if similar.iter().any(|it| it.0 == name) {
            similar.retain(|it| it.0 == name);
        }
        let locate = |(name, real)| (format!("{folder}{name}"), root.join(folder).join(real));
        similar.into_iter().map(locate).collect()
    }
}

/// Keeps only the letters and digits of a name, in lower case and without its extension.
fn simplify_name(name: &str) -> String {
    let stem = name.rsplit_once('.').map_or(name, |(stem, _)| stem);
    let stem = raster_image::normalize_to_nfc(stem).to_lowercase();
    stem.chars().filter(|it| it.is_alphanumeric()).collect()
}

fn too_many_images_failure(last: &Path) -> Failure {
    Failure::System(format!(
        "the images of this deck have more than {} MB (the limit was reached at `{}`); scale some \
         of them down",
        image::TOTAL_BYTES_MAX >> 20,
        last.display()
    ))
}

#[cfg(test)]
mod tests {
    use super::list_possible_paths;

    #[test]
    fn a_path_is_found_in_any_syntax() {
        for (text, path) in [
            ("![A](a.png)", "a.png"),
            ("![A](<my photo (1).JPG> \"Title\")", "my photo (1).JPG"),
            ("![A](a.png)![B](.\\more\\b.svg){width=50%}", "more/b.svg"),
            ("[ref]: photo.jpg.png", "photo.jpg.png"),
            ("logo = 'größer.svg'", "größer.svg"),
        ] {
            assert!(list_possible_paths(text).contains(path), "{text}");
        }
        assert!(list_possible_paths("(a.pngx) 3.5 (b.txt)").is_empty());
    }
}
