//! Turns the images that several pages of a PDF share into files beside those pages.

use crate::pdf::page_files::Files;
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use deck::slides::RawSlide;
use markup::image::pdf_page::{IMAGE_ID_DIGITS, IMAGE_PREFIX, image_file_name};
use std::collections::{BTreeMap, BTreeSet};

/// Replaces each link to `#image=N` with a link to the file of that image.
pub fn link_to_files(svgs: &[String], images: &[String]) -> Vec<String> {
    let names = images.iter().map(|url| image_file_name(url.as_bytes()));
    let names: Vec<String> = names.collect();
    let link = |svg: &String| {
        let mut parts = svg.split("xlink:href=\"#image=");
        let mut output = parts.next().unwrap_or_default().to_string();
        for part in parts {
            let (index, rest) = part.split_once('"').unwrap_or_default();
            let name = index.parse().ok().and_then(|index: usize| names.get(index));
            output.extend(["xlink:href=\"", name.map_or("", String::as_str), "\"", rest]);
        }
        output
    };
    svgs.iter().map(link).collect()
}

/// Returns the path and the contents of the file of each image.
pub fn write_images(folder: &str, images: &[String]) -> impl Iterator<Item = (String, Vec<u8>)> {
    images.iter().filter_map(move |url| {
        let bytes = BASE64_STANDARD.decode(url.split_once(',')?.1).ok()?;
        Some((
            format!("{folder}/{}", image_file_name(url.as_bytes())),
            bytes,
        ))
    })
}

/// Returns the paths of the images from earlier imports that nothing names after these `changes`.
pub fn list_unused_images(
    folder: &str,
    files: &Files,
    changes: &BTreeMap<String, Option<Vec<u8>>>,
    rows: &[&RawSlide],
) -> Vec<String> {
    let kept = files
        .iter()
        .filter(|(path, _)| !changes.contains_key(*path));
    let contents = kept
        .map(|(_, bytes)| bytes)
        .chain(changes.values().flatten());
    // The cells of a workbook are compressed in its file.
    let cells = rows.iter().flat_map(|row| row.cells.values());
    let texts = contents.filter_map(|bytes| str::from_utf8(bytes).ok());
    let used_ids: BTreeSet<&str> = (texts.chain(cells.map(String::as_str)))
        .flat_map(|text| text.split(IMAGE_PREFIX).skip(1).map(read_id))
        .collect();

    let start = format!("{folder}/{IMAGE_PREFIX}");
    let is_unused = |path: &&String| {
        let id = path.strip_prefix(&start).map(read_id);
        id.is_some_and(|id| id.len() == IMAGE_ID_DIGITS && !used_ids.contains(id))
    };
    files.keys().filter(is_unused).cloned().collect()
}

/// Returns the hexadecimal digits at the start of a text.
fn read_id(text: &str) -> &str {
    let mut words = text.split(|letter: char| !letter.is_ascii_hexdigit());
    words.next().unwrap_or_default()
}
