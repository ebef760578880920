//! Turns the files of `templates/style/` into the CSS of pages. A page contains only the style
//! sheets that it uses.

use crate::diagnostic::Source;
use crate::page::built_in::{self, TemplateFiles};
use crate::page::css_fallbacks;
use crate::page::deprecations;
use crate::scene::Scene;
use crate::scene::diagram::Diagram;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

/// The style sheets that every page uses. `theme` stands for the deck's theme.
const COMMON_STYLES: [&str; 6] = ["font", "theme", "page", "roles", "panels", "print"];

/// The style sheets by name: `slide` is `style/slide.css`. Each is prepared on first use.
pub struct Styles(BTreeMap<String, (Arc<Source>, OnceLock<String>)>);

impl Styles {
    /// Collects the style sheets among `files`, with the file at the path `theme` as the theme.
    pub fn new(files: &TemplateFiles, theme_path: &str) -> Styles {
        // Otherwise the built-in rules would come later and override those of the custom file.
        let is_unsplit = deprecations::has_legacy_monolithic_slide_css(files);
        let mut styles = BTreeMap::new();
        for (path, file) in files {
            let name = path.strip_prefix("style/");
            let Some(name) = name.and_then(|name| name.strip_suffix(".css")) else {
                continue;
            };
            if !is_unsplit || !deprecations::SPLIT_OFF_STYLES.contains(&name) {
                styles.insert(name.to_string(), (file.clone(), OnceLock::new()));
            }
        }

        if let Some(theme_path) = files.get(theme_path) {
            styles.insert("theme".to_string(), (theme_path.clone(), OnceLock::new()));
        }
        Styles(styles)
    }

    /// Returns the style sheet with this name, ready to be inlined; empty if there is none.
    pub fn get(&self, name: &str) -> &str {
        let Some((file, style)) = self.0.get(name) else {
            return "";
        };
        style.get_or_init(|| {
            if built_in::is_built_in_template(file) {
                minified_css_with_fallbacks(file)
            } else {
                escape_for_style_element(&css_fallbacks::add_css_fallbacks(
                    &strip_comments_and_indentation(&file.text),
                ))
            }
        })
    }

    /// Returns all style sheets that pages have used so far.
    pub fn used_stylesheets(&self) -> impl Iterator<Item = &str> {
        self.0
            .values()
            .filter_map(|(_, style)| Some(style.get()?.as_str()))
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
        .filter_map(|scene| scene.diagram.as_ref());
    diagrams.map(Diagram::name).collect()
}

/// Minifies a built-in style sheet and adds fallbacks. The result is cached for the whole process,
/// because it is the same for every deck of a site and for every rebuild.
fn minified_css_with_fallbacks(file: &Source) -> String {
    static KNOWN: Mutex<BTreeMap<String, String>> = Mutex::new(BTreeMap::new());

    let mut cache = KNOWN.lock().unwrap_or_else(PoisonError::into_inner);
    let prepared = || {
        css_fallbacks::add_css_fallbacks(&minify_css_whitespace(&strip_comments_and_indentation(
            &file.text,
        )))
    };
    cache
        .entry(file.path.clone())
        .or_insert_with(prepared)
        .clone()
}

/// Removes indentation, and comments that start a line. A `/*` later in a line may be in a string.
fn strip_comments_and_indentation(css: &str) -> String {
    // Every line, even the first, gets a line break before it, so one pattern finds all comments
    // that start a line.
    let lines: String = css.lines().flat_map(|line| ["\n", line.trim()]).collect();

    let mut parts = lines.split("\n/*");
    let first = parts.next().unwrap_or_default();
    let after = parts.map(|part| part.split_once("*/").map_or("", |(_, after)| after));
    [first].into_iter().chain(after).collect()
}

/// Escapes CSS so that it cannot close its element, either alone or together with the style sheet
/// after it. A browser closes the element at the first `</style`, even inside a string. This step
/// comes last, because fallbacks join text that was apart.
fn escape_for_style_element(style: &str) -> String {
    style.trim_end_matches('<').replace("</", "<\\/")
}

/// Insignificant whitespace, each with its replacement.
const WHITESPACE_REPLACEMENTS: [(&str, &str); 9] = [
    ("\n", ""),
    (" {", "{"),
    ("{ ", "{"),
    (" }", "}"),
    (";}", "}"),
    ("; ", ";"),
    (": ", ":"),
    (", ", ","),
    (" > ", ">"),
];

/// Removes insignificant whitespace from built-in CSS. Its strings contain no `"`, so every second
/// part between quotes is a string, which is left alone.
fn minify_css_whitespace(style: &str) -> String {
    let mut parts: Vec<String> = style.split('"').map(String::from).collect();
    for part in parts.iter_mut().step_by(2) {
        for (long, short) in WHITESPACE_REPLACEMENTS {
            *part = part.replace(long, short);
        }
    }
    parts.join("\"")
}

#[cfg(test)]
mod tests {
    use super::{Styles, minify_css_whitespace, strip_comments_and_indentation};
    use crate::diagnostic::Source;
    use crate::page::built_in;

    #[test]
    fn a_style_keeps_its_meaning() {
        for (css, expected) in [
            ("a { b: c }\n  d { e: f }", "\na { b: c }\nd { e: f }"),
            (
                "/* one\n  two */ a { b: \"/* three */\" }\n/* four",
                "a { b: \"/* three */\" }",
            ),
        ] {
            assert_eq!(
                strip_comments_and_indentation(css).trim_start_matches(' '),
                expected
            );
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
    fn spaces_stay_where_they_separate_something() {
        let style =
            "\na, b > c :d { e: f g; h: \" > { \" / \"\"; }\n@media (i: j) and (k) { l { m: n } }";
        let expected = "a,b>c :d{e:f g;h:\" > { \" / \"\"}@media (i:j) and (k){l{m:n}}";
        assert_eq!(minify_css_whitespace(style), expected);
    }

    #[test]
    fn an_unsplit_slide_css_replaces_the_split_off_styles() {
        let mut files = built_in::template_files();
        assert!(Styles::new(&files, "").get("cover").contains(".lead"));

        let own = Source::new("templates/style/slide.css", ".lead { color: red }");
        files.insert("style/slide.css".to_string(), own);
        assert_eq!(Styles::new(&files, "").get("cover"), "");
    }
}
