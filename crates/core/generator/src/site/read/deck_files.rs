//! Decides which files belong to a deck. The command line and the studio both follow these rules.
//!
//! A project is the folder that `synod new` creates: the deck is in `content/`, and its own
//! templates are in `templates/`. All paths are relative, with `/` between folders.

use crate::archive::Files;
use crate::site::TRANSLATIONS_DIR;
use crate::site::read::files::TABLE_EXTENSIONS;
use crate::site::{Inputs, TABLE_PATH_ENTRY, TRANSLATIONS_PATH_ENTRY, is_slide_table};
use markup::image;
use std::path::Path;

/// The folder of the deck in a project.
pub const CONTENT_FOLDER: &str = "content/";
/// The folder of the templates in a project.
pub const TEMPLATES_FOLDER: &str = "templates/";
/// The folder of the protocols in a deck.
pub const PROTOCOLS_FOLDER: &str = "protocols/";

/// The settings of a deck.
pub const SETTINGS_FILE: &str = "deck.toml";
/// The scenes of a deck.
pub const SCENES_FILE: &str = "scenes.toml";
/// The cached search results of a deck.
pub const SEARCH_CACHE_FILE: &str = ".checks";

/// The extensions of tables that we cannot read, and `txt`, which Excel and Notepad add to a name.
const UNREADABLE_TABLES: [&str; 9] = [
    "xls", "xlsb", "xltx", "fods", "ots", "numbers", "gsheet", "tab", "txt",
];
// The last two are only read to report a file whose name has gone wrong.
const TEMPLATE_EXTENSIONS: [&str; 6] = ["html", "css", "js", "toml", "htm", "scss"];

/// The role of a file in the folder of a deck.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FileKind {
    /// The settings, the table of slides or the scenes.
    Main,
    /// The [`SEARCH_CACHE_FILE`].
    SearchCache,
    /// A protocol.
    Protocol,
    /// A table of translations.
    Translation,
    /// An image that slides may show.
    Image,
    /// A file that was probably meant to be a table of the deck, such as `slides (1).csv`. A build
    /// only needs its name, for a hint.
    Misnamed,
    /// A TOML file, a table or a protocol in a place where no build reads it. It is still the
    /// author's work, so the studio keeps it in saved copies.
    Unused,
}

/// Returns the role of a path in the folder of a deck, or `None` if it is no part of the deck.
pub fn classify_file(path: &str) -> Option<FileKind> {
    let (folder, name) = split_folder_and_name(path);
    let depth = folder.matches('/').count();
    let is_protocol = has_extension(name, &["protocol"]);
    let is_table = has_extension(name, &TABLE_EXTENSIONS);

    Some(match folder {
        "" if name == SEARCH_CACHE_FILE => FileKind::SearchCache,
        _ if is_dotfile_or_node_modules(path) => return None,
        _ if depth <= image::DEPTH_MAX && has_extension(name, &image::EXTENSIONS) => {
            FileKind::Image
        }
        // Excel's lock files have the extension of their table.
        _ if is_table && name.starts_with("~$") => return None,
        "" if is_main_file(name) => FileKind::Main,
        PROTOCOLS_FOLDER if is_protocol => FileKind::Protocol,
        TRANSLATIONS_DIR if is_table => FileKind::Translation,
        "" | TRANSLATIONS_DIR if looks_like_table(name) => FileKind::Misnamed,
        "" if is_table || has_extension(name, &["toml", "txt"]) => FileKind::Unused,
        _ if is_table && folder.starts_with(TRANSLATIONS_DIR) => FileKind::Unused,
        _ if depth == 1 && is_protocol => FileKind::Unused,
        _ => return None,
    })
}

/// Splits a path after its last `/`.
pub fn split_folder_and_name(path: &str) -> (&str, &str) {
    let name_start = path.rfind('/').map_or(0, |slash| slash + 1);
    path.split_at(name_start)
}

/// Returns whether a file marks its folder as a deck: it is the settings or the table of slides.
pub fn marks_deck(name: &str) -> bool {
    name == SETTINGS_FILE || is_slide_table(name)
}

/// Returns whether a file of a deck is one of those with a fixed name.
pub fn is_main_file(name: &str) -> bool {
    marks_deck(name) || name == SCENES_FILE
}

/// Returns whether a file name suggests a table. The lock files of spreadsheet programs, which
/// begin with `.` or `~`, do not count.
pub fn looks_like_table(name: &str) -> bool {
    let is_table =
        has_extension(name, &TABLE_EXTENSIONS) || has_extension(name, &UNREADABLE_TABLES);
    (is_table || name.eq_ignore_ascii_case("slides")) && !name.starts_with(['.', '~'])
}

/// Returns the extension of the format in which a table is read, if it is one of ours.
pub fn table_format(path: &Path) -> Option<&'static str> {
    let extension = path.extension()?.to_str()?.to_lowercase();
    // Excel saves tab-separated tables as `.txt`.
    let is_tab_separated = ["txt", "tab"].contains(&&*extension);
    let known = TABLE_EXTENSIONS
        .into_iter()
        .find(|known| *known == extension);
    known.or(is_tab_separated.then_some("tsv"))
}

/// Returns the path of a protocol within its deck.
pub fn protocol_path(name: &str) -> String {
    format!("{PROTOCOLS_FOLDER}{name}.protocol")
}

/// Returns the name of the protocol at a path, if there is one.
pub fn protocol_name(path: &str) -> Option<&str> {
    path.strip_prefix(PROTOCOLS_FOLDER)?
        .strip_suffix(".protocol")
}

/// Returns whether a template is data that pages escape, so that it cannot add a script to them.
pub fn is_style_or_words(path: &str) -> bool {
    let is_words = path.starts_with("words/") && path.ends_with(".toml");
    is_template_path(path) && (is_words || path.ends_with(".css"))
}

/// Returns whether a build reads this path in the folder of templates.
pub fn is_template_path(path: &str) -> bool {
    !is_dotfile_or_node_modules(path) && has_extension(path, &TEMPLATE_EXTENSIONS)
}

/// Returns whether a path leads through a hidden file or folder, or through npm's packages. This
/// includes the `._NAME` files in an archive from a Mac.
pub fn is_dotfile_or_node_modules(path: &str) -> bool {
    let mut parts = path.split('/');
    parts.any(|part| part.starts_with('.') || part == "node_modules")
}

fn has_extension(path: &str, extensions: &[&str]) -> bool {
    let (_, extension) = path.rsplit_once('.').unwrap_or_default();
    let mut known = extensions.iter();
    known.any(|known| known.eq_ignore_ascii_case(extension))
}

/// Returns all files of a deck, by their paths in a project.
pub fn to_project_files(inputs: &Inputs) -> Files {
    let mut files = Files::new();
    for (prefix, folder) in [
        (CONTENT_FOLDER, &inputs.content),
        (TEMPLATES_FOLDER, &inputs.templates),
    ] {
        for (name, bytes) in &folder.files {
            files.insert(format!("{prefix}{name}"), bytes.clone());
        }
    }

    // The table now has its usual name, and a path on the author's machine is nobody's business.
    files.remove(&format!("{CONTENT_FOLDER}{TABLE_PATH_ENTRY}"));
    files.remove(&format!("{CONTENT_FOLDER}{TRANSLATIONS_PATH_ENTRY}"));

    if !inputs.checks.is_empty() {
        let path = format!("{CONTENT_FOLDER}{SEARCH_CACHE_FILE}");
        files.insert(path, inputs.checks.clone().into_bytes());
    }
    files
}

#[cfg(test)]
mod tests {
    use super::{FileKind, classify_file};

    #[test]
    fn a_file_is_classified_by_its_folder_and_name() {
        for (path, expected) in [
            ("slides.xlsx", Some(FileKind::Main)),
            (".checks", Some(FileKind::SearchCache)),
            ("protocols/a.PROTOCOL", Some(FileKind::Protocol)),
            ("translations/de.ods", Some(FileKind::Translation)),
            ("translations/de/a.png", Some(FileKind::Image)),
            ("1/2/3/4/5/6/7/8/a.png", Some(FileKind::Image)),
            ("1/2/3/4/5/6/7/8/9/a.png", None),
            ("slides (1).csv", Some(FileKind::Misnamed)),
            ("translations/de.xls", Some(FileKind::Misnamed)),
            ("old/a.protocol", Some(FileKind::Unused)),
            ("translations/old/de.tsv", Some(FileKind::Unused)),
            ("~old.tsv", Some(FileKind::Unused)),
            ("translations/old/~$de.xlsx", None),
            ("~$slides.xlsx", None),
            ("protocols/._a.protocol", None),
            ("node_modules/a.png", None),
            ("README.md", None),
        ] {
            assert_eq!(classify_file(path), expected, "{path}");
        }
    }
}
