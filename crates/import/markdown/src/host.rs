//! Declares what a conversion needs from its caller: files, and Synod's checks of images and
//! formulas.

use crate::yaml::Yaml;

/// The maximum size of the text in a file. A page may also contain the scripts of its program.
pub const TEXT_BYTES_MAX: usize = 4 << 20;
/// The folders in which the root of a project is looked for, the nearest first.
pub(crate) const ANCESTORS: [&str; 5] = ["", "../", "../../", "../../../", "../../../../"];
/// The files with the settings of Marp CLI. They are the only hidden ones that are read, and only
/// for the paths of themes.
pub const MARP_SETTINGS: [&str; 6] = [
    "package.json",
    ".marprc",
    ".marprc.json",
    ".marprc.yaml",
    ".marprc.yml",
    "marp.config.json",
];
/// The length from which a run of encoded characters counts as an embedded image.
const EMBEDDED_BYTES_MIN: usize = 1_000;

/// An image that is now in the new deck.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CopiedImage {
    /// Its path there.
    pub path: String,
    /// Its width in pixels.
    pub width: usize,
    /// Its height in pixels.
    pub height: usize,
}

/// The surroundings of a deck. Paths are relative to the folder of its file.
pub trait Host {
    /// Reads a file.
    fn read_file(&self, path: &str) -> Option<Vec<u8>>;

    /// Lists the CSS files in a folder and below it, in order. Its path is empty or ends with a
    /// slash, and begins each of theirs.
    fn list_sheets(&self, folder: &str) -> Vec<String>;

    /// Checks the size of all files that have been read.
    ///
    /// # Errors
    ///
    /// If it is beyond a limit. The message follows the name of the deck.
    fn check_limits(&self) -> Result<(), String>;

    /// Adds an image to the new deck, under a name like the last part of `path`.
    ///
    /// # Errors
    ///
    /// If Synod cannot show it. The message follows its name.
    fn add_image(&mut self, path: &str, bytes: Vec<u8>) -> Result<CopiedImage, String>;

    /// Moves the macros that a formula defines to the deck, and returns the rest of it.
    ///
    /// # Errors
    ///
    /// If Synod cannot show the rest.
    fn add_formula(&mut self, latex: &str, is_display: bool) -> Result<String, String>;
}

/// Reads a text file that a deck includes. A deck from a stranger must not be able to put private
/// files on its slides, so the path is relative, not hidden, and has one of these extensions.
/// Only the host can resolve `..` and links, so it has to refuse files outside the repository.
pub(crate) fn read_text(host: &dyn Host, path: &str, extensions: &[&str]) -> Option<String> {
    let (_, extension) = path.rsplit_once('.')?;
    let is_allowed_type = extensions.contains(&extension.to_lowercase().as_str());
    let is_hidden = |part: &str| part.starts_with('.') && part != "." && part != "..";
    if !is_relative(path) || path.split('/').any(is_hidden) || !is_allowed_type {
        return None;
    }

    let bytes = host.read_file(path).filter(|bytes| !is_too_long(bytes))?;
    Some(crate::text::normalize(&String::from_utf8_lossy(&bytes)))
}

/// Reads settings from a file whose path is `stem` and either extension of YAML.
pub(crate) fn read_yaml(host: &dyn Host, stem: &str) -> Option<Yaml> {
    let read = |extension| read_text(host, &format!("{stem}.{extension}"), &[extension]);
    let text = ["yml", "yaml"].into_iter().find_map(read)?;
    Some(Yaml::parse(&text))
}

/// Whether a file has more than [`TEXT_BYTES_MAX`], apart from the images that are embedded in it.
pub fn is_too_long(file: &[u8]) -> bool {
    file.len() > TEXT_BYTES_MAX && count_text_bytes(file) > TEXT_BYTES_MAX
}

/// Returns the size of a text without the data of its `data:` URLs, which follows a comma.
pub fn count_text_bytes(text: &[u8]) -> usize {
    let is_encoded =
        |byte: &&u8| byte.is_ascii_alphanumeric() || matches!(byte, b'+' | b'/' | b'%');
    let mut n_embedded = 0;
    for after_comma in text.split(|byte| *byte == b',').skip(1) {
        let length = after_comma.iter().take_while(is_encoded).count();
        if length >= EMBEDDED_BYTES_MIN {
            n_embedded += length;
        }
    }
    text.len() - n_embedded
}

/// Whether a path is relative on every system, and no URL.
pub(crate) fn is_relative(path: &str) -> bool {
    !path.starts_with('/') && !path.contains([':', '\\'])
}

/// Returns the folder of a path with its last slash, or nothing.
pub(crate) fn folder_of(path: &str) -> &str {
    path.rfind('/').map_or("", |end| &path[..=end])
}
