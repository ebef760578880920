//! Reads style sheets together with those that they import, and records those that cannot be read.
//!
//! Such a sheet may hide a solution, so it is an error, unless it is known to hide nothing.

use crate::css::find_imports;
use crate::dom::is_one_of;
use crate::host::{ANCESTORS, Host, folder_of, read_text};
use crate::text::{after_last, up_to};
use percent_encoding::percent_decode_str;
use std::collections::BTreeSet;

/// The maximum number of style sheets that one imports, directly or not.
const IMPORTS_MAX: usize = 20;
/// The themes that come with Marp.
pub const MARP_THEMES: &str = "default gaia uncover";
/// The themes that come with reveal.js, and the sheets of its folder `print`.
const REVEAL_THEMES: &str = "beige black black-contrast blood dracula league moon night serif \
    simple sky solarized white white-contrast paper pdf";
/// The sheets of reveal.js, of its highlighter, and that which R generates for xaringan.
const PROGRAM_SHEETS: &str = "reveal reset monokai zenburn xaringan-themer";
/// The folders in which the programs keep their own files, and those of their libraries.
const PROGRAM_FOLDERS: &str = "plugin remark-css highlight highlight.js highlightjs prism prismjs";
/// The words in the address of a sheet of fonts, icons or formulas.
const FONT_WORDS: &str = "font fonts fontawesome fontsource fontshare webfont webfonts typekit \
    rsms icons academicons katex mathjax";

/// Stands in for Bootstrap, which the tables from R and Python load from the web.
const BOOTSTRAP_RULES: &str = ".d-none, .d-sm-none, .d-md-none, .d-lg-none, .d-xl-none, \
    .invisible, .hidden, .hide, .visually-hidden, .sr-only, .text-hide, .collapse, .modal \
    { display: none } \
    .collapse.show, .collapse.in { display: block }";

/// Reads the style sheets of a deck.
pub struct SheetReader<'r> {
    pub host: &'r dyn Host,
    /// Gets the names of those that cannot be read.
    pub unread: &'r mut BTreeSet<String>,
}

impl SheetReader<'_> {
    /// Returns the CSS at an address, after all that it imports.
    pub fn read(&mut self, url: &str) -> String {
        self.read_import(url, "", &mut BTreeSet::new())
    }

    /// Returns CSS that is written in the deck, after all that it imports.
    pub fn expand(&mut self, css: &str) -> String {
        self.prepend_imports(css, "", &mut BTreeSet::new())
    }

    /// `seen` has the texts that have been read, which ends a cycle however its paths are spelt.
    fn read_import(&mut self, url: &str, folder: &str, seen: &mut BTreeSet<String>) -> String {
        let mut paths = list_candidates(url, folder).into_iter();
        let found =
            paths.find_map(|path| Some((read_text(self.host, &path, &["css", "scss"])?, path)));
        match found {
            Some((css, _)) if seen.contains(&css) => return String::new(),
            Some((css, path)) if seen.len() <= IMPORTS_MAX => {
                seen.insert(css.clone());
                return self.prepend_imports(&css, folder_of(&path), seen);
            }
            Some(_) => self
                .unread
                .insert(format!("`{url}` (one sheet can import {IMPORTS_MAX})")),
            None if url.ends_with("/bootstrap.min.css") => return BOOTSTRAP_RULES.to_string(),
            None if hides_nothing(url) => return String::new(),
            None => self.unread.insert(format!("`{url}`")),
        };
        String::new()
    }

    fn prepend_imports(&mut self, css: &str, folder: &str, seen: &mut BTreeSet<String>) -> String {
        let mut all = String::new();
        for url in find_imports(css) {
            all += &self.read_import(&url, folder, seen);
        }
        format!("{all}\n{css}\n")
    }
}

/// Returns the paths for which an address in a file in `folder` may stand.
fn list_candidates(url: &str, folder: &str) -> Vec<String> {
    if url.starts_with("//") {
        return Vec::new();
    }
    let path = percent_decode_str(up_to(url, &['?', '#'])).decode_utf8_lossy();

    // A leading slash stands for the root of the project.
    let paths = match path.strip_prefix('/') {
        Some(rest) => ANCESTORS.map(|root| format!("{root}{rest}")).to_vec(),
        None => vec![format!("{folder}{path}")],
    };

    if path.ends_with(".css") {
        return paths;
    }

    // SCSS leaves out the extension, and the underscore of a partial.
    let mut candidates = Vec::new();
    for path in paths {
        let partial = format!("{}_{}", folder_of(&path), after_last(&path, '/'));
        for ending in ["", ".scss", ".css", "/_index.scss"] {
            candidates.extend([format!("{path}{ending}"), format!("{partial}{ending}")]);
        }
    }
    candidates
}

/// Whether an address is that of fonts, or of a sheet that comes with a program. Those are often on
/// the web, or not checked in.
fn hides_nothing(url: &str) -> bool {
    let path = up_to(url, &['?', '#']).to_lowercase();
    let name = after_last(&path, '/').trim_end_matches(".css");
    let name = name.trim_end_matches(".min");
    let has_folder = |names| {
        let mut folders = folder_of(&path).split('/');
        folders.any(|folder| is_one_of(up_to(folder, &['@']), names))
    };
    let mut words = path.split(|ch: char| !ch.is_alphanumeric());

    is_one_of(&path, MARP_THEMES)
        || path.starts_with("sass:")
        || is_one_of(name, PROGRAM_SHEETS)
        || (is_one_of(name, REVEAL_THEMES) && has_folder("theme print"))
        || has_folder(PROGRAM_FOLDERS)
        || words.any(|word| is_one_of(word, FONT_WORDS))
}
