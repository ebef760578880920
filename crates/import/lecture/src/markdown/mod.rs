//! Turns a Markdown deck of another program into a deck that builds.
//!
//! The package `importer` converts the texts. This module gives it Synod's checks of images and
//! formulas, builds the result, and shows as plain text whatever still has an error.

mod assets;
mod repair;
mod report;
mod serialize;

use crate::markdown::assets::Assets;
use diagnostic::Source;
use generator::site::Inputs;
pub use markdown_reader::host::MARP_SETTINGS;
use markdown_reader::host::{TEXT_BYTES_MAX, is_too_long};
use std::collections::BTreeMap;

/// The start of a ZIP archive, such as a PowerPoint file.
const ZIP_SIGNATURE: &[u8] = b"PK\x03\x04";
/// A file still counts as text with this many unreadable characters.
const UNREADABLE_CHARS_ALLOWED: usize = 20;
/// It may have one more for every so many bytes.
const BYTES_PER_UNREADABLE_CHAR: usize = 10;

/// A deck that has been imported.
pub struct ImportedDeck {
    /// The files of its folder `content`.
    pub files: BTreeMap<String, Vec<u8>>,
    /// What has been imported, and what could not be carried over, for the terminal.
    pub report: String,
}

/// Imports the deck in the file `name`. `read_file` and `list_sheets` are those of
/// [`markdown_reader::host::Host`], and take a path relative to the folder of that file.
///
/// # Errors
///
/// If the file is no deck. The message follows its name.
pub fn import_markdown(
    name: &str,
    bytes: &[u8],
    read_file: &dyn Fn(&str) -> Option<Vec<u8>>,
    list_sheets: &dyn Fn(&str) -> Vec<String>,
) -> Result<ImportedDeck, String> {
    if is_too_long(bytes) {
        let limit = TEXT_BYTES_MAX >> 20;
        return Err(format!(
            "has more than {limit} MB of text; split it, or export it as PDF"
        ));
    }

    let source = Source::from_bytes(name, bytes, &mut Vec::new());
    if is_binary(bytes, &source.text) {
        return Err(
            "is neither Markdown nor a PDF; export the slides as PDF, and import that".into(),
        );
    }

    let mut assets = Assets::new(read_file, list_sheets);
    let mut deck = markdown_reader::convert_deck(name, &source.text, &mut assets)?;
    if deck.slides.iter().all(|slide| slide.is_hidden) {
        return Err("has no visible slides; import the Markdown file that contains them".into());
    }

    if source.text.contains(char::REPLACEMENT_CHARACTER) {
        deck.losses
            .push("some characters cannot be read; save the file as UTF-8".to_string());
    }
    deck.losses.append(&mut assets.losses);
    if !assets.definitions.is_empty() {
        let macros = assets.definitions.join("\n");
        deck.settings.push(("macros", macros));
    }

    let n_images = assets.images.len();
    let mut inputs = Inputs::default();
    inputs.content.files = assets.images;
    inputs.extras.notes = true;
    repair::build_and_repair(&mut deck, &mut inputs)?;

    Ok(ImportedDeck {
        files: inputs.content.files,
        report: report::write_report(&deck, n_images),
    })
}

/// Whether a file is something other than text. `decoded` is the attempt to read it as text.
fn is_binary(bytes: &[u8], decoded: &str) -> bool {
    let unreadable_max = UNREADABLE_CHARS_ALLOWED + bytes.len() / BYTES_PER_UNREADABLE_CHAR;
    bytes.starts_with(ZIP_SIGNATURE)
        || decoded.matches(char::REPLACEMENT_CHARACTER).count() > unreadable_max
}
