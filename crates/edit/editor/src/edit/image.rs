//! Adds a dropped or pasted image to the files of a deck, and finds it again for the editor.

use crate::edit::scenes::find_unused_name;
use crate::edit::{Edit, EditOutcome};
use crate::error::EditError;
use crate::parsed::ParsedDeck;
use crate::slice::decode_text_file;
use crate::transaction::Transaction;
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use generator::site::{Folder, Inputs};
use markup::caption::diagrams::render_whole_diagram;
use markup::image::raster_image::normalize_to_nfc;
use markup::image::{
    EXTENSIONS, FILE_BYTES_MAX, TOTAL_BYTES_MAX, find_image_file, has_image_extension,
};
use serde::Deserialize;

/// The unit in which messages give the limits for images.
pub(super) const BYTES_PER_MB: usize = 1 << 20;

/// A request to add an image to the deck. The response names its file, for a text to refer to.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct AddImageRequest {
    /// The name of the file on the author's machine.
    pub name: String,
    /// Its contents, in Base64.
    pub data: String,
}

impl Edit for AddImageRequest {
    fn apply(
        &self,
        transaction: &mut Transaction<'_>,
        _: &ParsedDeck,
    ) -> Result<EditOutcome, EditError> {
        let image = BASE64_STANDARD
            .decode(&self.data)
            .map_err(|_| EditError::from_message("the image could not be uploaded; try again"))?;

        let files = &transaction.inputs().content;
        let (stem, extension) = choose_image_stem_and_extension(files, &self.name, &image)
            .ok_or_else(|| EditError::from_message("this file type cannot be shown on a slide"))?;
        let file = format!("{stem}.{extension}");
        check_image_size(files, &file, image.len())?;
        transaction.add_file_if_missing(&file, image);
        Ok(EditOutcome::new(file))
    }
}

/// Returns an image of the deck as a data URL.
pub fn find_image_url(files: &Folder, name: &str) -> Option<String> {
    if !has_image_extension(name) {
        return None;
    }
    let bytes = files.files.get(&normalize_to_nfc(name))?;

    // Browsers recognize all other formats by their contents.
    let kind = if name.to_lowercase().ends_with(".svg") {
        "svg+xml"
    } else {
        "png"
    };
    Some(format!(
        "data:image/{kind};base64,{}",
        BASE64_STANDARD.encode(bytes)
    ))
}

/// Returns a Mermaid file of the deck as HTML.
pub fn render_diagram(inputs: &Inputs, name: &str) -> Option<String> {
    if !name.to_lowercase().ends_with(".mmd") {
        return None;
    }
    let path = find_image_file(name, &inputs.content.files).ok()?;
    Some(render_whole_diagram(&decode_text_file(inputs, path)?.text))
}

/// Applies the limits with which a build reads the folder. Validation does not see them, because
/// it starts from files in memory.
fn check_image_size(files: &Folder, name: &str, size: usize) -> Result<(), EditError> {
    let others = files
        .files
        .iter()
        .filter(|(other, _)| has_image_extension(other) && *other != name);
    let total = size + others.map(|(_, bytes)| bytes.len()).sum::<usize>();

    let message = if size > FILE_BYTES_MAX {
        let limit = FILE_BYTES_MAX / BYTES_PER_MB;
        format!("this image is larger than {limit} MB; scale it down first")
    } else if total > TOTAL_BYTES_MAX {
        let limit = TOTAL_BYTES_MAX / BYTES_PER_MB;
        format!(
            "a deck's images are limited to {limit} MB in total; scale some down, or remove some"
        )
    } else {
        return Ok(());
    };
    Err(EditError::from_message(message))
}

/// Returns a stem and an extension that need no escaping in Markdown or in a URL, and that no
/// other image has. Returns `None` if `name` is not that of an image.
fn choose_image_stem_and_extension(
    files: &Folder,
    name: &str,
    image: &[u8],
) -> Option<(String, &'static str)> {
    let name = normalize_to_nfc(name);
    let (stem, extension) = name.rsplit_once('.')?;
    let extension = *EXTENSIONS
        .iter()
        .find(|known| known.eq_ignore_ascii_case(extension))?;
    let words: Vec<&str> = stem
        .split(|letter: char| !letter.is_alphanumeric())
        .filter(|word| !word.is_empty())
        .collect();
    let stem = if words.is_empty() {
        "image".to_string()
    } else {
        words.join("-").to_lowercase()
    };

    let stem = find_unused_name(&stem, |stem| {
        is_name_taken(files, &format!("{stem}.{extension}"), image)
    });
    Some((stem, extension))
}

/// Returns whether another file has this name in any case, which some file systems ignore. The same
/// image on a second slide shares the file of the first.
fn is_name_taken(files: &Folder, file: &str, image: &[u8]) -> bool {
    files
        .files
        .iter()
        .filter(|(name, _)| name.to_lowercase() == file)
        .any(|(name, bytes)| name != file || bytes != image)
}
