//! Finds the image that a text names among the files of a deck, and prepares it for pages.

pub mod deferred;
pub(crate) mod options;
pub mod pdf_page;
mod prepared;
pub mod raster_image;
mod strip;
mod svg_image;

pub use prepared::{IMAGES_FOLDER, Image, ImageSet, PLACEHOLDER_PREFIX, is_published_image_name};
pub use strip::{strip_embedded_images, strip_metadata};
pub use svg_image::list_linked_images;

use diagnostic::help::Help;
use diagnostic::suggest;
use percent_encoding::percent_decode_str;
use std::collections::BTreeMap;

/// The file extensions of images that all browsers show, and of Mermaid's diagrams.
pub const EXTENSIONS: [&str; 8] = ["avif", "gif", "jpeg", "jpg", "mmd", "png", "svg", "webp"];

/// The maximum size of an image file, in bytes. A JPEG on the disk may be larger.
pub const FILE_BYTES_MAX: usize = 16 << 20;
/// The maximum size of the images that are among the files of a deck, and not [`deferred`].
pub const TOTAL_BYTES_MAX: usize = 64 << 20;
/// The maximum size of all images that the slides of a deck show, in bytes.
pub const SHOWN_BYTES_MAX: u64 = 1 << 30;
/// The maximum number of folders between the folder of a deck and an image.
pub const DEPTH_MAX: usize = 8;

/// Returns the path for the name of an image, which authors may write as in a URL or as on Windows.
pub fn path_in_deck(name: &str) -> String {
    let path = raster_image::normalize_to_nfc(&name.replace("%20", " ")).replace('\\', "/");
    path.trim_start_matches("./").to_string()
}

/// Returns the form in which two paths are equal if they look the same, or are the same as URLs.
/// macOS has a narrow space in the name of each screenshot.
pub fn comparable_path(path: &str) -> String {
    let decoded = percent_decode_str(path).decode_utf8_lossy();
    path_in_deck(&decoded).replace(char::is_whitespace, " ")
}

/// Whether a path begins at the root of a disk, of a home folder, or with `file:`.
fn is_full_path(path: &str) -> bool {
    let has_drive = path.get(1..3) == Some(":/");
    let has_root = path.starts_with('/') || path.starts_with("~/") || path.starts_with("file:");
    has_drive || (has_root && !path.starts_with("//"))
}

/// Returns the paths in a deck that a name may stand for, the best first. A deck must build the
/// same wherever its folder is, so a full path stands for each of its ends.
pub fn possible_paths(name: &str) -> Vec<String> {
    let path = path_in_deck(name);
    if !is_full_path(&path) {
        return vec![path];
    }
    let slashes = path.rmatch_indices('/').take(DEPTH_MAX + 1);
    let mut ends: Vec<String> = slashes
        .map(|(slash, _)| path[slash + 1..].to_string())
        .collect();
    ends.reverse();
    ends
}

/// Returns the path of the image that a text calls `name`, if the deck has it.
pub fn look_up_image<'f>(name: &str, files: &'f BTreeMap<String, Vec<u8>>) -> Option<&'f String> {
    let found = possible_paths(name).into_iter().find_map(|path| {
        let exact = files.get_key_value(&path).map(|(known, _)| known);
        let wanted = comparable_path(&path);
        exact.or_else(|| files.keys().find(|known| comparable_path(known) == wanted))
    });
    found.filter(|path| has_image_extension(path) && path.matches('/').count() <= DEPTH_MAX)
}

/// Like [`look_up_image`], but fails with a message and a hint.
pub fn find_image_file<'f>(
    name: &str,
    files: &'f BTreeMap<String, Vec<u8>>,
) -> Result<&'f String, (String, Help)> {
    if let Some(path) = look_up_image(name, files) {
        return Ok(path);
    }

    let path = &path_in_deck(name);
    let error = |message: &str, help: &str| Err((format!("`{name}` {message}"), help.into()));

    if path.contains("//") || path.starts_with("data:") {
        let help = "save the image next to the table of slides, and use its file name instead";
        return error(
            "is a URL, but slides can only use image files in the deck",
            help,
        );
    }
    // A colon belongs to a drive letter or to a scheme such as `file:`.
    if path.starts_with('/') || path.contains(':') || path.split('/').any(|part| part == "..") {
        let help = "copy the image into the deck's folder, next to the table of slides";
        return error("is outside the deck's folder", help);
    }
    if !has_image_extension(path) {
        let help = "save it as PNG, JPEG or SVG";
        return error("is not in a supported image format", help);
    }
    let depth = path.matches('/').count();
    if depth > DEPTH_MAX {
        let message = format!("is more than {DEPTH_MAX} folders deep");
        return error(&message, "move it closer to the table of slides");
    }

    let names = files.keys().map(String::as_str);
    let mut hint = suggest::unknown_name_help(path, names.filter(|name| has_image_extension(name)));
    // Other images may be in the folder without having been read.
    if hint.instead.as_ref().is_none_or(|fix| fix.meant.is_none()) {
        hint.text = "write its whole file name, and save it next to the table of slides".into();
    }
    Err((format!("cannot find the image `{name}`"), hint))
}

/// Returns whether a file has the extension of an image that browsers can show.
pub fn has_image_extension(path: &str) -> bool {
    let extension = path.rsplit('.').next().unwrap_or_default().to_lowercase();
    EXTENSIONS.contains(&extension.as_str())
}
