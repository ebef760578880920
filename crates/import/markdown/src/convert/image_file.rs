//! Finds the file or the data behind the URL of an image, and copies it to the new deck.

use crate::dom::is_one_of;
use crate::host::{ANCESTORS, CopiedImage, Host, is_relative};
use crate::text::up_to;
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use percent_encoding::percent_decode_str;

const IMAGE_EXTENSIONS: &str = "avif gif jpeg jpg png svg webp";

/// Copies an image that a slide from a file in `folder` shows.
///
/// # Errors
///
/// If it cannot be found or shown. The message follows its name.
pub fn copy_image(url: &str, folder: &str, host: &mut dyn Host) -> Result<CopiedImage, String> {
    let file = if let Some(embedded) = decode_data_url(url) {
        embedded
    } else if url.contains("//") && !is_relative(url) {
        return Err("is not downloaded; save a copy in the deck".to_string());
    } else {
        read_image(url, folder, host)?
    };
    host.add_image(&file.path, file.bytes)
}

struct ImageFile {
    path: String,
    bytes: Vec<u8>,
}

fn decode_data_url(url: &str) -> Option<ImageFile> {
    let (format, data) = url.strip_prefix("data:image/")?.split_once(',')?;
    let bytes = if format.ends_with(";base64") {
        let data = data.replace(char::is_whitespace, "");
        BASE64_STANDARD.decode(data).unwrap_or_default()
    } else {
        percent_decode_str(data).collect()
    };
    let extension = up_to(format, &[';', '+']);
    Some(ImageFile {
        path: format!("embedded.{extension}"),
        bytes,
    })
}

fn read_image(url: &str, folder: &str, host: &dyn Host) -> Result<ImageFile, &'static str> {
    let path = percent_decode_str(up_to(url, &['?', '#']))
        .decode_utf8_lossy()
        .replace('\\', "/");
    let (stem, extension) = path
        .rsplit_once('.')
        .filter(|(_, extension)| !extension.contains('/'))
        .unwrap_or((&path, ""));
    if is_one_of(&extension.to_lowercase(), IMAGE_EXTENSIONS) {
        return find_file(&path, folder, host).ok_or("is missing, or too large to read");
    }

    // Quarto adds an extension, and a figure for LaTeX often has a twin for the web.
    let is_for_latex = is_one_of(extension, "eps pdf");
    let stem = if is_for_latex { stem } else { &path };
    let twins = IMAGE_EXTENSIONS
        .split(' ')
        .map(|extension| format!("{stem}.{extension}"));
    let mut candidates = std::iter::once(format!("{path}.png")).chain(twins);
    match candidates.find_map(|candidate| find_file(&candidate, folder, host)) {
        Some(file) => Ok(file),
        None if extension.is_empty() => Err("is missing"),
        None => Err("is in a format that browsers cannot display; save it as PNG or SVG"),
    }
}

/// Looks for a file in all the folders in which one of the programs would.
fn find_file(path: &str, slide_folder: &str, host: &dyn Host) -> Option<ImageFile> {
    // A leading slash stands for the root of the project, or for Slidev's folder `public`.
    let roots: &[&str] = if path.starts_with('/') {
        &ANCESTORS
    } else {
        &[""]
    };
    // Obsidian names an image without its folder.
    let folders = [slide_folder, "public/", "attachments/", "Attachments/"];

    for folder in folders.iter().chain(roots) {
        let path = format!("{folder}{}", path.trim_start_matches('/'));
        if is_relative(&path)
            && let Some(bytes) = host.read_file(&path)
        {
            return Some(ImageFile { path, bytes });
        }
    }
    None
}
