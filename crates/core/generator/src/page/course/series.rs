//! The position of a deck in a series of decks, and the URLs with which its pages link to the
//! others.

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

/// The position of a deck in a series.
#[derive(Clone, Debug, Default)]
pub struct Series {
    /// The number of decks before it.
    pub nth: usize,
    /// The folder and the title of the next one, if there is one.
    pub next: Option<(String, String)>,
    /// The URL that opens a copy of the deck in the studio once a page name is appended; empty if
    /// there is no studio.
    pub studio: String,
}

/// A deck of a site.
#[derive(Clone, Debug)]
pub struct SiteDeck {
    /// The name of its folder.
    pub folder: String,
    /// The tags of its translations, which name folders inside that.
    pub translations: Vec<String>,
}

/// Returns the URL by which a translation links to a page of another deck: in the same `language`,
/// if that deck has it.
pub(crate) fn url_from_translation(
    decks: &[SiteDeck],
    language: &str,
    folder: &str,
    page: &str,
) -> String {
    let deck = decks.iter().find(|deck| deck.folder == folder);
    let mut translations = deck.iter().flat_map(|deck| &deck.translations);
    let folder = encode_path_segment(folder);
    if translations.any(|tag| tag == language) {
        format!("../../{folder}/{language}/{page}")
    } else {
        format!("../../{folder}/{page}")
    }
}

/// The page that searches all decks, next to their folders.
pub const SITE_SEARCH_PAGE: &str = "search.html";
/// The folder of the studio, next to those of the decks.
pub const STUDIO_FOLDER: &str = "studio";
/// The archive with the source files of an editable deck, next to its pages.
pub const SOURCE_ARCHIVE: &str = "lesson.zip";

/// Returns the URL that opens a copy of the deck in `folder` in the studio. The caller appends a
/// page name.
pub fn url_to_copy_deck_in_studio(folder: &str) -> String {
    format!(
        "../{STUDIO_FOLDER}/index.html#copy=../{}/",
        encode_path_segment(folder)
    )
}

/// Everything except the unreserved characters of URLs.
const ESCAPED_IN_URL: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'-')
    .remove(b'_')
    .remove(b'.')
    .remove(b'~');

/// Percent-encodes the name of a folder for use in a URL.
pub(crate) fn encode_path_segment(name: &str) -> String {
    utf8_percent_encode(name, ESCAPED_IN_URL).to_string()
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_folder_may_have_any_name() {
        assert_eq!(super::encode_path_segment("two-phase_1.0"), "two-phase_1.0");
        assert_eq!(
            super::encode_path_segment("zwei Phasen: ä?"),
            "zwei%20Phasen%3A%20%C3%A4%3F"
        );
    }
}
