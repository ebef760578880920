//! Turns the files of `templates/style/` into the CSS of pages. A page contains only the style
//! sheets that it uses.

use crate::page::templates::built_in::{self, TemplateFiles};
use crate::page::templates::{css_fallbacks, deprecations};
use diagnostic::Source;
use scene::Scene;
use scene::diagram::Diagram;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

/// The style sheets that every page uses. `theme` stands for the deck's theme.
const COMMON_STYLES: [&str; 8] = [
    "font", "theme", "page", "roles", "colours", "panels", "print", "blocked",
];

/// The style sheets by name: `slide` is `style/slide.css`. Each is prepared on first use.
pub struct Styles {
    sheets: BTreeMap<String, LazyStyleSheet>,
}

struct LazyStyleSheet {
    /// One file, or a deck's copy of an earlier version and then the built-in one.
    files: Vec<Arc<Source>>,
    /// The CSS to inline, once a page has used it.
    prepared: OnceLock<String>,
}

impl LazyStyleSheet {
    fn new(file: &Arc<Source>) -> LazyStyleSheet {
        LazyStyleSheet {
            files: vec![file.clone()],
            prepared: OnceLock::new(),
        }
    }
}

impl Styles {
    /// Collects the style sheets among `files`, with the file at `theme_path` as the theme.
    pub fn new(files: &TemplateFiles, theme_path: &str) -> Styles {
        // Otherwise the built-in rules would come later and override those of the custom file.
        let is_unsplit = deprecations::has_legacy_monolithic_slide_css(files);
        let mut styles = BTreeMap::new();
        for (path, file) in files {
            let name = path.strip_prefix("style/");
            let Some(name) = name.and_then(|name| name.strip_suffix(".css")) else {
                continue;
            };
            if is_unsplit && deprecations::SPLIT_OFF_STYLES.contains(&name) {
                continue;
            }

            let mut sheet = LazyStyleSheet::new(file);
            // Without its band, a long caption would cover the picture. The built-in layout sets no
            // colours, so the author's own still apply.
            if deprecations::lacks_text_band(name, file) {
                sheet.files.extend(built_in::template_files().remove(path));
            }
            styles.insert(name.to_string(), sheet);
        }

        if let Some(theme) = files.get(theme_path) {
            styles.insert("theme".to_string(), LazyStyleSheet::new(theme));
        }
        Styles { sheets: styles }
    }

    /// Returns the style sheet with this name, ready to be inlined; empty if there is none.
    pub(crate) fn get(&self, name: &str) -> &str {
        let Some(LazyStyleSheet { files, prepared }) = self.sheets.get(name) else {
            return "";
        };
        prepared.get_or_init(|| files.iter().map(|file| prepare(file)).collect())
    }

    /// Returns all style sheets that pages have used so far.
    pub(crate) fn used_stylesheets(&self) -> impl Iterator<Item = &str> {
        self.sheets
            .values()
            .filter_map(|sheet| Some(sheet.prepared.get()?.as_str()))
    }

    /// Concatenates the style sheets that every page uses, followed by those in `names`.
    pub fn concat_with_common(&self, names: &[&str]) -> String {
        let all = COMMON_STYLES.iter().chain(names);
        all.map(|name| self.get(name)).collect()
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

    #[test]
    fn an_unsplit_slide_css_replaces_the_split_off_styles() {
        let mut files = built_in::template_files();
        assert!(Styles::new(&files, "").get("cover").contains(".lead"));

        let own = Source::new("templates/style/slide.css", ".lead { color: red }");
        files.insert("style/slide.css".to_string(), own);
        assert_eq!(Styles::new(&files, "").get("cover"), "");
    }

    #[test]
    fn the_built_in_layout_follows_only_a_copy_without_a_band() {
        let mut files = built_in::template_files();
        let layout = Styles::new(&files, "").get("pictured").to_string();
        for (copy, rest) in [("a { color: red }", &*layout), ("a { --band: 1em }", "")] {
            let own = Source::new("templates/style/pictured.css", copy);
            files.insert("style/pictured.css".to_string(), own);
            let styles = Styles::new(&files, "");
            assert_eq!(styles.get("pictured"), format!("{copy}{rest}"));
        }
    }

    #[test]
    fn comments_do_not_decide_the_version_of_a_copy() {
        let mut files = built_in::template_files();
        let current = strip_comments_and_indentation(&files["style/slide.css"].text);
        let unsplit = ".controls, .lead, .prose, .judged, .beats { color: red }";
        for (copy, is_split) in [
            (format!("{current} .lead {{ color: red }}"), true),
            (format!("{current} /* {unsplit} */"), true),
            (format!("/* cover.css */ {unsplit}"), false),
        ] {
            let own = Source::new("templates/style/slide.css", copy);
            files.insert("style/slide.css".to_string(), own);
            assert_eq!(!Styles::new(&files, "").get("cover").is_empty(), is_split);
        }
    }
}
