//! Turns the files of `templates/style/` into the CSS of pages. A page contains only the style
//! sheets that it uses.

use crate::page::templates::built_in::{self, TemplateFiles};
use crate::page::templates::css_fallbacks;
use diagnostic::Source;
use scene::Scene;
use scene::diagram::Diagram;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use tera::Value;

/// The style sheets that every page uses. `theme` stands for the deck's theme.
const COMMON_STYLES: [&str; 9] = [
    "font",
    "theme",
    "page",
    "roles",
    "colours",
    "own-colours",
    "panels",
    "print",
    "blocked",
];

/// The style sheets by name: `slide` is `style/slide.css`. Each is prepared on first use.
pub struct Styles {
    sheets: BTreeMap<String, LazyStyleSheet>,
}

struct LazyStyleSheet {
    file: Arc<Source>,
    /// The CSS to inline, once a page has used it.
    prepared: OnceLock<String>,
}

impl LazyStyleSheet {
    fn new(file: &Arc<Source>) -> LazyStyleSheet {
        LazyStyleSheet {
            file: file.clone(),
            prepared: OnceLock::new(),
        }
    }
}

impl Styles {
    /// Collects the style sheets among `files`, with the file at `theme_path` as the theme.
    pub fn new(files: &TemplateFiles, theme_path: &str) -> Styles {
        let mut styles = BTreeMap::new();
        for (path, file) in files {
            let name = path.strip_prefix("style/");
            if let Some(name) = name.and_then(|name| name.strip_suffix(".css")) {
                styles.insert(name.to_string(), LazyStyleSheet::new(file));
            }
        }

        if let Some(theme) = files.get(theme_path) {
            styles.insert("theme".to_string(), LazyStyleSheet::new(theme));
        }
        Styles { sheets: styles }
    }

    /// Adds the style sheet for the colours that `deck.toml` defines.
    pub(crate) fn set_own_colours(&mut self, css: &str) {
        let sheet = LazyStyleSheet::new(&Source::new("own-colours.css", css));
        self.sheets.insert("own-colours".to_string(), sheet);
    }

    /// Returns the style sheet with this name, ready to be inlined; empty if there is none.
    pub(crate) fn get(&self, name: &str) -> &str {
        let Some(LazyStyleSheet { file, prepared }) = self.sheets.get(name) else {
            return "";
        };
        prepared.get_or_init(|| prepare(file))
    }

    /// Returns all style sheets that pages have used so far.
    pub(crate) fn used_stylesheets(&self) -> impl Iterator<Item = &str> {
        self.sheets
            .values()
            .filter_map(|sheet| Some(sheet.prepared.get()?.as_str()))
            .filter(|css| !css.is_empty())
    }

    /// Concatenates the style sheets that every page uses, followed by those in `names`.
    pub fn concat_with_common(&self, names: &[&str]) -> String {
        let all = COMMON_STYLES.iter().chain(names);
        all.map(|name| self.get(name)).collect()
    }

    /// Completes the CSS of a page with `extra.css`, which has the last word.
    pub(crate) fn finish(&self, css: &str) -> Value {
        Value::safe_string(&[css, self.get("extra")].concat())
    }
}

/// Returns the names of the style sheets for the diagrams of these scenes.
pub fn diagram_styles<'s>(scenes: impl IntoIterator<Item = &'s Scene>) -> BTreeSet<&'static str> {
    let diagrams = scenes
        .into_iter()
        .filter_map(|scene| scene.picture.diagram());
    diagrams.map(Diagram::name).collect()
}

/// Returns the CSS of a file, ready to be inlined.
fn prepare(file: &Source) -> String {
    match built_in::lowered_style(file) {
        Some(lowered) => add_fallbacks_once(&file.path, lowered),
        None => escape_for_style_element(&css_fallbacks::add_css_fallbacks(
            &strip_comments_and_indentation(&file.text),
        )),
    }
}

/// Adds fallbacks to a built-in style sheet. The result is cached for the whole process, because it
/// is the same for every deck of a site and for every rebuild.
fn add_fallbacks_once(path: &str, style: &str) -> String {
    static KNOWN: Mutex<BTreeMap<String, String>> = Mutex::new(BTreeMap::new());

    let mut cache = KNOWN.lock().unwrap_or_else(PoisonError::into_inner);
    let prepared = || css_fallbacks::add_css_fallbacks(style.trim());
    cache
        .entry(path.to_string())
        .or_insert_with(prepared)
        .clone()
}

/// Removes indentation, blank lines, and comments that start a line. A `/*` later in a line may be
/// in a string.
pub(crate) fn strip_comments_and_indentation(css: &str) -> String {
    // Every line, even the first, gets a line break before it, so one pattern finds all comments
    // that start a line.
    let lines: String = css.lines().flat_map(|line| ["\n", line.trim()]).collect();

    let mut parts = lines.split("\n/*");
    let first = parts.next().unwrap_or_default();
    let after = parts.map(|part| part.split_once("*/").map_or("", |(_, after)| after));
    let rules: String = [first].into_iter().chain(after).collect();
    // A host may trim white space, which would change the hash in the page's policy.
    let lines = rules.lines().map(str::trim).filter(|line| !line.is_empty());
    lines.collect::<Vec<_>>().join("\n")
}

/// Escapes CSS so that it cannot close its element, either alone or together with the style sheet
/// after it. A browser closes the element at the first `</style`, even inside a string. This step
/// comes last, because fallbacks join text that was apart.
fn escape_for_style_element(style: &str) -> String {
    style.trim_end_matches('<').replace("</", "<\\/")
}

#[cfg(test)]
mod tests {
    use super::{Styles, strip_comments_and_indentation};
    use crate::page::templates::built_in;
    use diagnostic::Source;

    #[test]
    fn a_style_keeps_its_meaning() {
        for (css, expected) in [
            ("a { b: c }\n  d { e: f }", "a { b: c }\nd { e: f }"),
            (
                "/* one\n  two */ a { b: \"/* three */\" }\n/* four",
                "a { b: \"/* three */\" }",
            ),
        ] {
            assert_eq!(strip_comments_and_indentation(css), expected);
        }
    }

    #[test]
    fn no_style_can_end_its_element() {
        for (theme, page, expected) in [
            ("a { b: \"</style>\" }", "", "\"<\\/style>\""),
            ("a { color: light-dark(<, <)/style> }", "", "<\\/style>"),
            ("<", "/**//style>", "/style>"),
        ] {
            let mut files = built_in::template_files();
            for (path, text) in [("theme/own.css", theme), ("style/page.css", page)] {
                files.insert(path.to_string(), Source::new(path, text));
            }
            let style = Styles::new(&files, "theme/own.css").concat_with_common(&[]);
            assert!(style.contains(expected) && !style.contains("</"), "{theme}");
        }
    }
}
