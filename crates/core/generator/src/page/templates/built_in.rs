//! The built-in templates: everything in `templates/`, and the scripts of pages from
//! `web/bundles/`. A deck can replace each file with its own.

use diagnostic::{Diagnostics, Source};
use include_dir::{Dir, include_dir};
use scene::diagram::with_kinds;
use std::collections::BTreeMap;
use std::sync::{Arc, LazyLock};
use words::{self, Words};

/// Templates by their path in `templates/`, with `/` between folders.
pub type TemplateFiles = BTreeMap<String, Arc<Source>>;

/// The prefix of the paths of built-in templates in messages.
pub(crate) const PATH_PREFIX: &str = "(built-in) ";

static TEMPLATES: Dir<'static> = include_dir!("$CARGO_MANIFEST_DIR/$SYNOD_FILES/templates");
/// The style sheets of `templates/` as `npm run bundle` has minified and lowered them.
static LOWERED_STYLES: Dir<'static> =
    include_dir!("$CARGO_MANIFEST_DIR/$SYNOD_FILES/web/bundles/css");

macro_rules! embed_bundles {
    ($($name:expr),+) => {
        &[$((
            $name,
            include_str!(concat!(
                env!("CARGO_MANIFEST_DIR"), "/", env!("SYNOD_FILES"), "/web/bundles/", $name, ".js"
            )),
        )),+]
    };
}

/// The scripts that a deck can override, as `templates/bundles/NAME.js`. No deck may replace those
/// of the editor and the studio.
static SCRIPTS: &[(&str, &str)] = embed_bundles![
    "address", "exercise", "first", "paper", "player", "present", "progress", "read", "reader",
    "search", "text", "screen"
];

macro_rules! embed_diagrams {
    ($($kind:ident $name:ident $title:literal),+) => {
        embed_bundles![$(stringify!($name)),+]
    };
}
/// The scripts of diagrams, which a deck can override likewise.
static DIAGRAMS: &[(&str, &str)] = with_kinds!(embed_diagrams);

/// The style sheet with the colours of values, for themes that do not set them.
pub const DEFAULT_VALUE_COLOURS: &str = include_str!(concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/",
    env!("SYNOD_FILES"),
    "/templates/style/values.css"
));

/// The cores of the player and of the replayer, and their parts. They only fit each other, so a
/// deck can only replace all of them at once.
static PLAYER: &[(&str, &str)] = embed_bundles![
    "player/core",
    "player/buttons",
    "player/cover",
    "player/dare",
    "player/endings",
    "player/guess",
    "player/history",
    "player/homework",
    "player/lists",
    "player/numbers",
    "player/outlines",
    "player/preview",
    "player/queues",
    "player/switches",
    "player/tallies",
    "player/timers",
    "player/values",
    "player/wall",
    "replay/core",
    "replay/cover",
    "replay/guess",
    "replay/lists",
    "replay/progress",
    "replay/rule",
    "replay/summary",
    "replay/tallies",
    "replay/timers"
];

/// Returns those scripts with their names.
pub fn player_bundles() -> &'static [(&'static str, Arc<Source>)] {
    static SOURCES: LazyLock<Vec<(&str, Arc<Source>)>> = LazyLock::new(|| {
        let mut sources = Vec::new();
        for (name, text) in PLAYER {
            let (_, source) = script_source(name, text);
            sources.push((*name, source));
        }
        sources
    });
    &SOURCES
}

/// Returns the path of a script among the templates, and its source.
fn script_source(name: &str, text: &str) -> (String, Arc<Source>) {
    let path = format!("bundles/{name}.js");
    let source = built_in_source_with_lf(&path, text);
    (path, source)
}

/// Returns all built-in templates.
pub fn template_files() -> TemplateFiles {
    static SOURCES: LazyLock<TemplateFiles> = LazyLock::new(collect_embedded_templates);
    SOURCES.clone()
}

fn collect_embedded_templates() -> TemplateFiles {
    let scripts = SCRIPTS
        .iter()
        .chain(DIAGRAMS)
        .map(|(name, text)| script_source(name, text));
    let mut sources: TemplateFiles = scripts.collect();
    let mut folders = vec![&TEMPLATES];

    while let Some(folder) = folders.pop() {
        folders.extend(folder.dirs());
        for file in folder.files() {
            let path = file.path().to_string_lossy().replace('\\', "/");
            // A file manager may have left a file such as `.DS_Store` in the checkout.
            let Some(text) = file.contents_utf8().filter(|text| !text.contains('\0')) else {
                continue;
            };
            let source = built_in_source_with_lf(&path, text);
            sources.insert(path, source);
        }
    }

    sources
}

/// Creates the source of a built-in file. Its text has CRLF if the program was compiled from such a
/// checkout, and pages must not depend on that.
fn built_in_source_with_lf(path: &str, text: &str) -> Arc<Source> {
    // These files have no lone CR, and finding one character is much faster than finding two.
    let lines: Vec<&str> = text.split('\r').collect();
    Source::new(format!("{PATH_PREFIX}{path}"), lines.concat())
}

/// Returns a built-in style sheet in the form that the oldest supported browsers understand.
pub(crate) fn lowered_style(file: &Source) -> Option<&'static str> {
    let path = file.path.strip_prefix(PATH_PREFIX)?;
    LOWERED_STYLES.get_file(path)?.contents_utf8()
}

/// Returns whether a template belongs to the program and not to the deck.
pub(crate) fn is_built_in_template(file: &Source) -> bool {
    file.path.starts_with(PATH_PREFIX)
}

/// Returns the name of a language in that language, such as `Deutsch`, or its tag if we have no
/// words in it.
pub(crate) fn native_language_name(language: &str, files: &TemplateFiles) -> String {
    let name = |language| {
        let words = load_words_for_language(language, files, &mut Diagnostics::new());
        words.text("this_language").to_string()
    };
    // For an unknown language, the lookup falls back to English, and would call it "English".
    let is_english = words::best_language_match(language, &[words::DEFAULT_LANGUAGE]).is_some();
    let native_name = name(language);
    if is_english || native_name != name(words::DEFAULT_LANGUAGE) {
        native_name
    } else {
        language.to_string()
    }
}

/// Loads the words of `language`, or the English ones if there is no file for it. Adds problems
/// with them to `diagnostics`.
pub fn load_words_for_language(
    language: &str,
    files: &TemplateFiles,
    diagnostics: &mut Diagnostics,
) -> Words {
    let languages = words::available_languages(files.keys());
    let best_match =
        words::best_language_match(language, &languages).unwrap_or(words::DEFAULT_LANGUAGE);

    // A deck may bring its own English words. Which words must exist is still decided by the
    // built-in file.
    let english = &template_files()[&words::language_file_path(words::DEFAULT_LANGUAGE)];
    let source = files
        .get(&words::language_file_path(best_match))
        .unwrap_or(english);

    let words = Words::parse(best_match, source, english, diagnostics);
    // English words in a right-to-left page need bidirectional isolation.
    let is_foreign = words::is_right_to_left(language) && !words::is_right_to_left(best_match);
    if is_foreign {
        words.with_bidi_isolates()
    } else {
        words
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_checkout_with_crlf_has_the_same_templates() {
        assert_eq!(
            super::built_in_source_with_lf("a.css", "a {\r\n}\r\n").text,
            "a {\n}\n"
        );
    }
}
