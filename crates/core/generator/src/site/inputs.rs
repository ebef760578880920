//! The files and options that a build gets, and the progress that it reports.

use crate::page::course::series::Series;
use std::collections::BTreeMap;
use std::ops::ControlFlow;
use verify::SearchMode;
use verify::cache::ResultCache;
use verify::session::SearchEvent;

/// The folder with the texts in other languages.
pub const TRANSLATIONS_DIR: &str = "translations/";

/// The contents of a folder: files by their relative path, with `/` between folders.
#[derive(Clone, Debug, Default, Eq)]
pub struct Folder {
    /// The name of the folder in messages.
    pub name: String,
    /// The contents of its files.
    pub files: BTreeMap<String, Vec<u8>>,
}

impl PartialEq for Folder {
    /// Most edits change the length of a file, and then no image has to be read.
    fn eq(&self, other: &Folder) -> bool {
        let [these, those] = [self, other].map(|folder| folder.files.values().map(Vec::len));
        these.eq(those) && self.name == other.name && self.files == other.files
    }
}

/// The entry of a [`Folder`] that has the real path of its table of slides, if the author has named
/// one. The table itself is always entered as `slides` with the extension of its format.
pub const TABLE_PATH_ENTRY: &str = ".table-path";
/// The entry that has the real folder of its translations, if that is not the usual one.
pub const TRANSLATIONS_PATH_ENTRY: &str = ".translations-path";

#[doc(hidden)]
impl Folder {
    /// Returns the path that messages show for one of its files.
    pub fn display_path(&self, file: &str) -> String {
        if let Some(folder) = self.files.get(TRANSLATIONS_PATH_ENTRY)
            && let Some(name) = file.strip_prefix(TRANSLATIONS_DIR)
        {
            return format!("{}/{}{name}", self.name, String::from_utf8_lossy(folder));
        }
        match self.table_path() {
            Some(path) if is_slide_table(file) => path.into(),
            _ => format!("{}/{file}", self.name),
        }
    }

    /// Returns the name by which its author knows one of its files.
    pub fn display_name<'a>(&'a self, file: &'a str) -> &'a str {
        match self.table_path() {
            Some(path) if is_slide_table(file) => path.rsplit('/').next().unwrap_or(file),
            _ => file,
        }
    }

    /// Returns the file for which messages show this path.
    pub fn file_at<'p>(&self, path: &'p str) -> &'p str {
        let exists = |name: &&str| self.files.contains_key(*name);
        if self.table_path() == Some(path)
            && let Some(table) = SLIDE_TABLES.into_iter().find(exists)
        {
            return table;
        }

        path.strip_prefix(&self.name)
            .and_then(|rest| rest.strip_prefix('/'))
            .unwrap_or(path)
    }

    fn table_path(&self) -> Option<&str> {
        str::from_utf8(self.files.get(TABLE_PATH_ENTRY)?).ok()
    }
}

/// The names of the table of slides. A deck has one of them.
pub const SLIDE_TABLES: [&str; 5] = [
    "slides.tsv",
    "slides.csv",
    "slides.xlsx",
    "slides.xlsm",
    "slides.ods",
];

/// Returns whether a file of a deck has one of these names.
pub fn is_slide_table(file: &str) -> bool {
    SLIDE_TABLES.contains(&file)
}

/// Everything a deck is made from.
#[derive(Clone, Debug, Default)]
pub struct Inputs {
    /// `deck.toml`, `slides.tsv` or `slides.csv`, `scenes.toml`, `protocols/*.protocol`, images.
    pub content: Folder,
    /// The deck's own files that replace built-in templates.
    pub templates: Folder,
    /// The contents of `.checks`: the search cache, as serialized by
    /// [`verify::cache::ResultCache::write`].
    pub checks: String,
    /// The build options.
    pub extras: BuildOptions,
    /// Whether to run searches that have no cached result.
    pub searches: SearchMode,
    /// Its position among several decks, if it is built with others.
    pub series: Option<Series>,
}

impl Inputs {
    /// Returns the names and contents of the files that searches depend on.
    pub fn search_input_files(&self) -> impl Iterator<Item = (&String, &Vec<u8>)> {
        self.content
            .files
            .iter()
            .filter(|(name, _)| name.starts_with("protocols/") || *name == "scenes.toml")
    }
}

/// The optional parts of a build.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct BuildOptions {
    /// Whether to include speaker notes in the presenter window and the printout.
    pub notes: bool,
    /// Whether to build `deck.html`, which has all slides in one document.
    pub single: bool,
    /// Whether to warn about things that are valid but probably unintended.
    pub advice: bool,
}

/// The progress of a build.
#[derive(Clone, Copy, Debug)]
pub enum Progress<'a> {
    /// Some of the pages are finished.
    Pages {
        /// The number of finished pages.
        pages: usize,
        /// The total number of pages.
        of: usize,
    },
    /// A search has made progress or has finished.
    Searches(SearchEvent<'a>),
    /// All searches for one language of the deck have finished.
    Searched {
        /// The cacheable results, even if other searches have found errors.
        found: &'a ResultCache,
        /// The number of postponed searches.
        left: usize,
    },
}

/// A callback for the progress of a build. It can cancel the searches by returning `Break`.
pub type ProgressCallback<'a> = dyn FnMut(Progress<'_>) -> ControlFlow<()> + 'a;
