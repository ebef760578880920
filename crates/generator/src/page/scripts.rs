//! Prepares the scripts of pages. They are bundles that `npm run bundle` makes from the modules in
//! `web/`. A deck can override them with files of the same names.
//!
//! Each script is prefixed with the translations that it uses: `words.undo` is `"Undo"`. The script
//! that runs before the first paint and that of the printable document need none.

use crate::diagnostic::{Diagnostic, Diagnostics, Source};
use crate::page::built_in::{self, TemplateFiles};
use crate::page::chunks::as_str_or_empty;
use crate::page::embed;
use crate::words::Words;
use rustc_hash::FxHashSet;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use tera::Value;

/// Sequences that close a script early or hide its end tag, even inside a string, each with a safe
/// equivalent.
const UNSAFE_SEQUENCES: [(&str, &str); 2] = [("</script", "<\\/script"), ("<!--", "\\x3c!--")];

/// The scripts that use translations.
const LOCALIZED_SCRIPTS: [&str; 8] = [
    "reader", "text", "basic", "lists", "player", "game", "exercise", "present",
];

/// The scripts by name: `reader` is `bundles/reader.js`. Each is prepared when the first page uses
/// it.
#[derive(Debug)]
pub struct Scripts {
    words: Arc<Words>,
    files: BTreeMap<String, (Arc<Source>, OnceLock<Value>)>,
    /// The players that have been joined with a diagram, by the names of both.
    with_diagram: Mutex<BTreeMap<[&'static str; 2], Value>>,
}

impl Scripts {
    /// Collects the scripts among `files`, and adds errors in custom scripts to `diagnostics`.
    pub fn new(
        files: &TemplateFiles,
        words: &Arc<Words>,
        diagnostics: &mut Diagnostics,
    ) -> Scripts {
        let mut scripts = BTreeMap::new();
        for (path, file) in files {
            let name = path.strip_prefix("bundles/");
            let Some(name) = name.and_then(|name| name.strip_suffix(".js")) else {
                continue;
            };

            if !built_in::is_built_in_template(file) {
                report_script_closing_sequences(file, diagnostics);
            }
            scripts.insert(name.to_string(), (file.clone(), OnceLock::new()));
        }

        // A custom player or reader also replaces its other versions, so that it is on every page
        // of its kind.
        let custom = |path: &str| {
            files
                .get(path)
                .filter(|file| !built_in::is_built_in_template(file))
        };
        for (part, whole) in [
            ("basic", "player"),
            ("lists", "player"),
            ("game", "player"),
            ("text", "reader"),
        ] {
            let is_custom = custom(&format!("bundles/{part}.js")).is_some();
            if let Some(whole) = custom(&format!("bundles/{whole}.js")).filter(|_| !is_custom) {
                scripts.insert(part.to_string(), (whole.clone(), OnceLock::new()));
            }
        }

        Scripts {
            words: words.clone(),
            files: scripts,
            with_diagram: Mutex::default(),
        }
    }

    /// Returns the script with this name, ready to be inlined.
    pub fn get(&self, name: &str) -> Value {
        let (file, script) = &self.files[name];
        let script = script.get_or_init(|| {
            if LOCALIZED_SCRIPTS.contains(&name) {
                Value::safe_string(&prepend_used_translations(&file.text, &self.words))
            } else {
                Value::safe_string(&file.text)
            }
        });
        script.clone()
    }

    /// Returns a player, preceded by the script of a diagram if the page has one.
    pub fn get_with_diagram(&self, player: &'static str, diagram: Option<&'static str>) -> Value {
        let Some(diagram) = diagram else {
            return self.get(player);
        };
        let mut cache = self
            .with_diagram
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        let script = cache.entry([player, diagram]).or_insert_with(|| {
            let parts = [diagram, player].map(|name| self.get(name));
            Value::safe_string(&parts.each_ref().map(as_str_or_empty).concat())
        });
        script.clone()
    }
}

/// Prefixes a script with the translations whose keys occur in it.
fn prepend_used_translations(script: &str, words: &Words) -> String {
    let mut words = words.to_json();

    // Most identifiers in a minified script are shorter than any key, and need not be hashed.
    let shortest = words.keys().map(String::len).min().unwrap_or(0);
    let is_name_byte = |byte: &u8| byte.is_ascii_alphanumeric() || *byte == b'_';
    let names = script.as_bytes().split(|byte| !is_name_byte(byte));
    let mentioned: FxHashSet<&[u8]> = names.filter(|name| name.len() >= shortest).collect();

    words.retain(|name, _| mentioned.contains(name.as_bytes()));
    format!(
        "globalThis.words={};{script}",
        embed::to_script_safe_json(&words.into())
    )
}

/// Reports [`UNSAFE_SEQUENCES`] in a script.
fn report_script_closing_sequences(source: &Arc<Source>, diagnostics: &mut Diagnostics) {
    // Browsers match end tags in any case. Lowering only ASCII keeps the byte offsets.
    let text = source.text.to_ascii_lowercase();
    for (sequence, replacement) in UNSAFE_SEQUENCES {
        if let Some(offset) = text.find(sequence) {
            let span = source.span(offset..offset + sequence.len());
            let message = format!("browsers end a script at `{sequence}`, even inside a string");
            let error = Diagnostic::error(span, message);
            diagnostics.push(error.help(format!("write `{replacement}`")));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::report_script_closing_sequences;
    use crate::diagnostic::Source;
    use crate::page::built_in;

    #[test]
    fn an_unsafe_sequence_is_an_error_with_a_span() {
        for (text, positions) in [
            ("let a = '</script>';", vec![(1, 10)]),
            ("\n  a('</SCRIPT x <!-- <script>')", vec![(2, 6), (2, 17)]),
            ("let a = '<\\/script> \\x3c!-- <script>';", vec![]),
        ] {
            let source = Source::new("a", text);
            let mut diagnostics = Vec::new();
            report_script_closing_sequences(&source, &mut diagnostics);
            let diagnostics = diagnostics
                .iter()
                .map(|diagnostic| diagnostic.place.line_and_column());
            assert_eq!(diagnostics.collect::<Vec<_>>(), positions, "{text}");
        }
    }

    #[test]
    fn built_in_scripts_have_no_unsafe_sequences() {
        let mut diagnostics = Vec::new();
        for (_, source) in built_in::template_files() {
            if source.path.ends_with(".js") {
                report_script_closing_sequences(&source, &mut diagnostics);
            }
        }
        assert_eq!(diagnostics, []);
    }
}
