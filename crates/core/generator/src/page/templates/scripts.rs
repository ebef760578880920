//! Prepares the scripts of pages. They are bundles that `npm run bundle` makes from the modules in
//! `web/`. A deck can override them with files of the same names.
//!
//! Each script is prefixed with the translations that it uses: `words.undo` is `"Undo"`. The script
//! that runs before the first paint and that of the printable document need none, and the replayer
//! reads its own from an element of the page.

use crate::page::chunks::as_str_or_empty;
use crate::page::embed;
use crate::page::templates::built_in::{self, TemplateFiles};
use diagnostic::{Diagnostic, Diagnostics, Source};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use tera::Value;
use words::Words;

/// Sequences that close a script early or hide its end tag, even inside a string, each with a safe
/// equivalent.
const UNSAFE_SEQUENCES: [(&str, &str); 2] = [("</script", "<\\/script"), ("<!--", "\\x3c!--")];

/// The scripts that use translations, apart from those that are added to another one.
const LOCALIZED_SCRIPTS: [&str; 7] = [
    "reader",
    "text",
    "player",
    "player/core",
    "exercise",
    "present",
    "search",
];

/// The scripts by name: `reader` is `bundles/reader.js`. Each is prepared when the first page uses
/// it.
#[derive(Debug)]
pub(crate) struct Scripts {
    words: Arc<Words>,
    files: BTreeMap<String, LazyScript>,
    /// The scripts of pages, by the names of their bundles.
    joined: Mutex<BTreeMap<Vec<&'static str>, Value>>,
}

#[derive(Debug)]
struct LazyScript {
    file: Arc<Source>,
    /// The code to inline, once a page has used it.
    prepared: OnceLock<Value>,
}

impl LazyScript {
    fn new(file: &Arc<Source>) -> LazyScript {
        LazyScript {
            file: file.clone(),
            prepared: OnceLock::new(),
        }
    }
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
            scripts.insert(name.to_string(), LazyScript::new(file));
        }

        for (name, file) in built_in::player_bundles() {
            scripts.insert(name.to_string(), LazyScript::new(file));
        }

        Scripts {
            words: words.clone(),
            files: scripts,
            joined: Mutex::default(),
        }
    }

    /// Returns the script with this name, ready to be inlined. It has no white space around it,
    /// because a host that trims that would change the hash in the page's policy.
    pub fn get(&self, name: &str) -> Value {
        let LazyScript { file, prepared } = &self.files[name];
        let script = prepared.get_or_init(|| prepend_translations(name, file, &self.words));
        script.clone()
    }

    /// Whether the deck has a script of its own with this name.
    pub fn is_custom(&self, name: &str) -> bool {
        let script = self.files.get(name);
        script.is_some_and(|script| !built_in::is_built_in_template(&script.file))
    }

    /// Whether the deck has any script of its own.
    pub fn has_custom(&self) -> bool {
        self.files.keys().any(|name| self.is_custom(name))
    }

    /// Concatenates scripts once, so that all pages with these share one string.
    pub fn join(&self, names: Vec<&'static str>) -> Value {
        let mut cache = self.joined.lock().unwrap_or_else(PoisonError::into_inner);
        let script = cache.entry(names).or_insert_with_key(|names| {
            let parts: Vec<Value> = names.iter().map(|name| self.get(name)).collect();
            // A deck's own script may end in a comment.
            let parts: Vec<&str> = parts.iter().map(as_str_or_empty).collect();
            Value::safe_string(&parts.join("\n"))
        });
        script.clone()
    }

    /// Returns the translations that these scripts use, as JSON.
    pub fn translations_for(&self, names: &[&str]) -> String {
        let texts = names
            .iter()
            .map(|name| self.files[*name].file.text.as_str());
        used_translations(&Vec::from_iter(texts).join("\n"), &self.words)
    }

    /// Returns all scripts that pages have used so far.
    pub fn used_scripts(&self) -> impl Iterator<Item = &str> {
        let scripts = self.files.values();
        scripts.filter_map(|script| script.prepared.get()?.as_str())
    }
}

/// Returns a script after the statement that defines its translations, if it uses any.
fn prepend_translations(name: &str, file: &Source, words: &Words) -> Value {
    let code = file.text.trim();
    let json = || used_translations(&file.text, words);
    let prefix = if LOCALIZED_SCRIPTS.contains(&name) {
        format!("globalThis.words={};", json())
    } else if name.starts_with("player/") {
        format!("Object.assign(words,{});", json())
    } else if name == "progress" {
        // It may stand alone, or follow a deck's own script that lacks its last semicolon.
        format!(";Object.assign(globalThis.words??={{}},{});", json())
    } else {
        return Value::safe_string(code);
    };
    Value::safe_string(&(prefix + code))
}

/// Returns the translations whose keys occur in a script, as JSON.
fn used_translations(script: &str, words: &Words) -> String {
    embed::to_script_safe_json(&words.to_json_for_script(script))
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
    use crate::page::templates::built_in;
    use diagnostic::Source;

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
        let player = built_in::player_bundles()
            .iter()
            .map(|(_, source)| source.clone());
        for source in built_in::template_files().into_values().chain(player) {
            if source.path.ends_with(".js") {
                report_script_closing_sequences(&source, &mut diagnostics);
            }
        }
        assert_eq!(diagnostics, []);
    }
}
