//! Provides the built-in texts of pages in the deck's language: labels of controls, sentences about
//! a run, and texts for screen readers.
//!
//! Word order and plurals differ between languages, so code refers to each text by name, and
//! `templates/words/LANGUAGE.toml` has its wording. For example, `gets` is `"{who} gets
//! {message}."` in English and `"{who} bekommt {message}."` in German. With the German file, and
//! the arguments `Ada` and `ping`, [`Words::format_text`] returns "Ada bekommt ping."
//!
//! # What always holds
//!
//! The English file defines which texts exist and which placeholders each one has. An author's own
//! translation must keep working with the next version of Synod, so it may have texts that no
//! page uses. If a text is missing, or has placeholders that pages do not fill in, the English
//! one is used. Templates and scripts read the texts as `words`, and Rust looks them up by name.
//!
//! Start with [`Words::parse`], which checks a translation. [`Words::format_plural`] handles texts
//! that depend on a number.

use diagnostic::reader::{self, Reader};
use diagnostic::{Diagnostics, Source, Span, suggest};
use icu_locale::{LanguageIdentifier, LocaleExpander};
use icu_plurals::{PluralCategory, PluralRules};
use rustc_hash::FxHashSet;
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use table::toml_reader::{self, Spanned, TableReader};

/// The fallback if there are no texts in the deck's language.
pub const DEFAULT_LANGUAGE: &str = "en";
/// The ISO 15924 codes of the right-to-left scripts that are in use today.
const RIGHT_TO_LEFT_SCRIPTS: [&str; 12] = [
    "Adlm", "Arab", "Aran", "Hebr", "Mand", "Mend", "Nkoo", "Rohg", "Samr", "Syrc", "Thaa", "Yezi",
];
/// Unicode's directional isolates, which keep embedded text from reordering the text around it.
/// They open a left-to-right run (LRI), open a run of any direction (FSI), and close either (PDI).
const LEFT_TO_RIGHT_ISOLATE: &str = "\u{2066}";
const FIRST_STRONG_ISOLATE: &str = "\u{2068}";
const POP_DIRECTIONAL_ISOLATE: &str = "\u{2069}";
/// The name under which translated register values are stored. No language file may use it.
const REGISTER_VALUES_KEY: &str = "register_values";
/// The plural categories of the Unicode CLDR.
const PLURAL_FORMS: [&str; 6] = ["zero", "one", "two", "few", "many", "other"];

/// The interface texts of one language.
#[derive(Clone)]
pub struct Words {
    /// The language tag.
    pub language: String,
    /// The texts by name.
    texts: BTreeMap<String, Wording>,
}

impl std::fmt::Debug for Words {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_tuple("Words").field(&self.language).finish()
    }
}

/// A localized text, which may have `{placeholders}`.
#[derive(Clone, Debug, Serialize)]
#[serde(untagged)]
enum Wording {
    /// A single text.
    Plain(String),
    /// A text that depends on a number, with an entry for each of the language's [`PLURAL_FORMS`].
    Counted(BTreeMap<String, String>),
}

impl Wording {
    fn forms(&self) -> Vec<&str> {
        match self {
            Wording::Plain(text) => vec![text],
            Wording::Counted(forms) => forms.values().map(String::as_str).collect(),
        }
    }

    fn forms_mut(&mut self) -> Vec<&mut String> {
        match self {
            Wording::Plain(text) => vec![text],
            Wording::Counted(forms) => forms.values_mut().collect(),
        }
    }

    /// Returns the names of the placeholders in any of its forms.
    fn placeholders(&self) -> BTreeSet<&str> {
        let parts = self
            .forms()
            .into_iter()
            .flat_map(|text| text.split('{').skip(1));
        parts
            .filter_map(|part| Some(part.split_once('}')?.0))
            .collect()
    }
}

/// Returns the path of a language's file, relative to `templates/`.
pub fn language_file_path(language: &str) -> String {
    format!("words/{language}.toml")
}

/// Returns the language tags of the language files among `paths`: `de` for `words/de.toml`.
pub fn available_languages<'a>(paths: impl Iterator<Item = &'a String>) -> Vec<&'a str> {
    paths
        .filter_map(|path| path.strip_prefix("words/")?.strip_suffix(".toml"))
        .collect()
}

/// Picks the best match for `language` among `available`: for `pt-BR`, that tag or else `pt`.
pub fn best_language_match<'a>(language: &str, available: &[&'a str]) -> Option<&'a str> {
    let find_tag = |tag: &str| {
        available
            .iter()
            .find(|available| available.eq_ignore_ascii_case(tag))
    };
    find_tag(language)
        .or_else(|| find_tag(language.split('-').next()?))
        .copied()
}

/// Returns whether a language is written from right to left: `ar` and `az-Arab`, but not `az`.
pub fn is_right_to_left(language: &str) -> bool {
    // Drop extensions such as `-u-nu-latn`, which start with a single letter and do not affect the
    // script.
    let tag = language
        .split('-')
        .take_while(|part| part.len() > 1)
        .collect::<Vec<_>>()
        .join("-");
    let Ok(mut tag) = tag.parse::<LanguageIdentifier>() else {
        return false;
    };

    // This adds the usual script of the language, unless the tag names one.
    LocaleExpander::new_extended().maximize(&mut tag);
    let script = tag.script;
    script.is_some_and(|script| RIGHT_TO_LEFT_SCRIPTS.contains(&script.as_str()))
}

impl Words {
    /// Parses the texts of a language and checks them against `english`, which also fills any gaps.
    pub fn parse(
        language: &str,
        source: &Arc<Source>,
        english: &Arc<Source>,
        diagnostics: &mut Diagnostics,
    ) -> Words {
        let mut texts = parse_language_file(source, diagnostics);
        if source.text != english.text {
            let known = self::parse_language_file(english, &mut Diagnostics::new());
            reader::with_reader(source, diagnostics, |reader| {
                check_against_english(reader, &mut texts, &known);
            });
            for (name, text) in known {
                texts.entry(name).or_insert(text);
            }
        }

        let texts = texts.into_iter().map(|(name, (_, text))| (name, text));
        Words {
            language: language.to_string(),
            texts: texts.collect(),
        }
    }

    /// Adds translations of the words that registers hold, for a deck whose language differs from
    /// that of its protocols. Scripts find them as `words.register_values`.
    pub fn add_register_translations<'a>(
        &mut self,
        translations: impl Iterator<Item = (&'a String, &'a String)>,
    ) {
        for (value, translated) in translations {
            // These are not plural forms, but `Counted` serializes as the map that scripts expect.
            let entry = self
                .texts
                .entry(REGISTER_VALUES_KEY.to_string())
                .or_insert_with(|| Wording::Counted(BTreeMap::new()));
            if let Wording::Counted(entry) = entry {
                entry.insert(value.replace('_', " "), translated.clone());
            }
        }
    }

    /// Translates a word that a register holds, or returns it unchanged.
    pub fn translate_register_value<'a>(&'a self, value: &'a str) -> &'a str {
        let Some(Wording::Counted(values)) = self.texts.get(REGISTER_VALUES_KEY) else {
            return value;
        };
        values.get(value).map_or(value, String::as_str)
    }

    /// Wraps each text in directional isolates, for left-to-right texts on a right-to-left page.
    /// Their punctuation then stays on the correct side. Placeholders may have either direction.
    pub fn with_bidi_isolates(mut self) -> Words {
        for text in self.texts.values_mut().flat_map(Wording::forms_mut) {
            let marked = text
                .replace('{', &format!("{FIRST_STRONG_ISOLATE}{{"))
                .replace('}', &format!("}}{POP_DIRECTIONAL_ISOLATE}"));
            *text = format!("{LEFT_TO_RIGHT_ISOLATE}{marked}{POP_DIRECTIONAL_ISOLATE}");
        }
        self
    }

    /// Returns the text called `name`, without filling in placeholders.
    ///
    /// # Panics
    ///
    /// If there is no such text.
    pub fn text(&self, name: &str) -> &str {
        match self.texts.get(name) {
            Some(Wording::Plain(text)) => text,
            _ => panic!("there is no word `{name}`"),
        }
    }

    /// Returns the text called `name` with its placeholders filled in.
    ///
    /// # Panics
    ///
    /// If there is no such text.
    pub fn format_text(&self, name: &str, arguments: &[(&str, &str)]) -> String {
        fill_placeholders(self.text(name), arguments)
    }

    /// Joins items into a list in this language: `1 and 2`. Empty if there are none.
    ///
    /// # Panics
    ///
    /// If there is no text called `and`.
    pub fn join_with_and(&self, items: impl Iterator<Item = String>) -> String {
        let joined = items
            .reduce(|first, last| self.format_text("and", &[("first", &first), ("last", &last)]));
        joined.unwrap_or_default()
    }

    /// Returns the text called `name` in the plural form for `count`, with `formatted_count` in
    /// place of `{n}`.
    ///
    /// # Panics
    ///
    /// If there is no such text.
    pub fn format_plural(&self, name: &str, count: u64, formatted_count: &str) -> String {
        let Some(Wording::Counted(forms)) = self.texts.get(name) else {
            panic!("no word `{name}` is counted")
        };
        let rules = plural_rules(&self.language).or_else(|| plural_rules(DEFAULT_LANGUAGE));
        let form = match rules.expect("English has rules").category_for(count) {
            PluralCategory::Zero => "zero",
            PluralCategory::One => "one",
            PluralCategory::Two => "two",
            PluralCategory::Few => "few",
            PluralCategory::Many => "many",
            PluralCategory::Other => "other",
        };

        let text = forms.get(form).or_else(|| forms.get("other"));
        fill_placeholders(text.map_or("", String::as_str), &[("n", formatted_count)])
    }

    /// Returns all texts by name, plus `language`, for templates and scripts. A text that depends
    /// on a number is an object with one entry per plural form.
    pub fn to_json(&self) -> serde_json::Map<String, serde_json::Value> {
        let mut object = serde_json::Map::new();
        for (name, text) in &self.texts {
            let text = serde_json::to_value(text).expect("texts are JSON");
            object.insert(name.clone(), text);
        }
        object.insert("language".to_string(), self.language.as_str().into());
        object
    }

    /// Like [`Words::to_json`], but only with the words whose keys a script mentions.
    pub fn to_json_for_script(&self, script: &str) -> serde_json::Map<String, serde_json::Value> {
        let mut words = self.to_json();

        // Most names in a minified script are shorter than any key, and need not be hashed.
        let shortest = words.keys().map(String::len).min().unwrap_or(0);
        let is_name_byte = |byte: &u8| byte.is_ascii_alphanumeric() || *byte == b'_';
        let names = script.as_bytes().split(|byte| !is_name_byte(byte));
        let mentioned: FxHashSet<&[u8]> = names.filter(|name| name.len() >= shortest).collect();

        words.retain(|name, _| mentioned.contains(name.as_bytes()));
        words
    }
}

/// Returns the plural rules of a language. Returns `None` if it is unknown or has no plural,
/// because some of its texts may then be the English ones.
fn plural_rules(language: &str) -> Option<PluralRules> {
    let tag: LanguageIdentifier = language.split('-').next()?.parse().ok()?;
    let rules = PluralRules::try_new_cardinal(tag.into()).ok()?;
    (rules.categories().count() > 1).then_some(rules)
}

/// Fills in the placeholders of `template`. An unknown placeholder becomes empty, and braces inside
/// arguments are not expanded.
pub fn fill_placeholders(template: &str, arguments: &[(&str, &str)]) -> String {
    let mut out = String::with_capacity(template.len());
    let mut rest = template;
    while let Some((before, after)) = rest.split_once('{') {
        let Some((placeholder, after)) = after.split_once('}') else {
            break;
        };
        out.push_str(before);

        let argument = arguments.iter().find(|(name, _)| *name == placeholder);
        out.push_str(argument.map_or("", |(_, argument)| argument));
        rest = after;
    }
    out + rest
}

type SpannedWordings = BTreeMap<String, (Span, Wording)>;

/// Parses a language file into its texts and their spans.
fn parse_language_file(source: &Arc<Source>, diagnostics: &mut Diagnostics) -> SpannedWordings {
    toml_reader::parse(source, diagnostics, read_wordings).unwrap_or_default()
}

/// Reads the plain texts in `[words]` and the plural forms in `[counted]`.
fn read_wordings(mut keys: TableReader<'_>) -> SpannedWordings {
    let reader = keys.reader;
    let plain = keys
        .take_table("words")
        .map(TableReader::into_string_entries);
    let counted = keys
        .take_table("counted")
        .map(TableReader::into_table_entries);
    keys.report_unknown_keys();

    let mut texts = SpannedWordings::new();
    for (name, Spanned { value, span }) in plain.into_iter().flatten() {
        texts.insert(name.value, (span, Wording::Plain(value)));
    }
    for (name, forms) in counted.into_iter().flatten() {
        let forms = forms.into_string_entries();

        for (form, _) in &forms {
            if !PLURAL_FORMS.contains(&form.value.as_str()) {
                let message = format!("unknown plural form `{}`", form.value);
                let help = format!("the plural forms are {}", PLURAL_FORMS.join(", "));
                reader.error(&form.span, message, help);
            }
        }

        let forms = forms
            .into_iter()
            .map(|(form, text)| (form.value, text.value));
        let forms: BTreeMap<String, String> = forms.collect();

        if !forms.contains_key("other") {
            let message = format!("`{}` is missing the plural form `other`", name.value);
            let help = "add `other`; it is used for every number that no other form covers";
            reader.error(&name.span, message, help);
        }

        texts.insert(name.value, (name.span, Wording::Counted(forms)));
    }
    texts
}

/// Warns about texts that a language lacks, or whose placeholders differ from English. Removes
/// those that pages cannot use.
fn check_against_english(
    reader: &Reader,
    texts: &mut SpannedWordings,
    english_texts: &SpannedWordings,
) {
    let untranslated: Vec<&str> = texts_missing_from(english_texts, texts)
        .map(|(name, _)| name)
        .collect();
    if !untranslated.is_empty() {
        let message = format!(
            "not translated: {}",
            format_truncated_name_list(&untranslated)
        );
        let help = "pages fall back to the English text; copy these keys from words/en.toml and \
                    translate them";
        reader.warning(&reader.span(0..0), message, help);
    }

    // An unused text does no harm, unless it is the misspelling of one that is missing.
    let unused: Vec<(&str, Span)> = texts_missing_from(texts, english_texts).collect();
    if let Some((first, span)) = unused.first().filter(|_| !untranslated.is_empty()) {
        let names: Vec<&str> = unused.iter().map(|(name, _)| *name).collect();
        let help = match suggest::closest_match(first, english_texts.keys().map(String::as_str)) {
            Some(closest) => format!("did you mean `{closest}`? If not, remove it"),
            None => "remove the unused keys".to_string(),
        };
        reader.warning(
            span,
            format!("no page uses {}", format_truncated_name_list(&names)),
            help,
        );
    }

    texts.retain(|name, (span, text)| match english_texts.get(name) {
        Some((_, english)) => check_translation_is_usable(reader, name, span, text, english),
        None => true,
    });
}

/// Warns if a translation differs from the English text in kind or placeholders. Returns whether
/// pages can still use it.
fn check_translation_is_usable(
    reader: &Reader,
    name: &str,
    span: &Span,
    text: &Wording,
    english: &Wording,
) -> bool {
    if std::mem::discriminant(text) != std::mem::discriminant(english) {
        let message = format!("`{name}` is in the wrong table");
        let help = "move it between [words] and [counted] to match words/en.toml; until then, \
                    pages show the English text";
        reader.warning(span, message, help);
        return false;
    }

    let (actual, expected) = (text.placeholders(), english.placeholders());
    // Omitting a placeholder is harmless, but nothing would fill in an unknown one.
    let is_usable = actual.is_subset(&expected);

    if actual != expected {
        let consequence = if is_usable {
            ""
        } else {
            ", so pages show the English text"
        };
        let message = format!(
            "wrong placeholders in `{name}`: expected {}",
            format_placeholders(&expected)
        );
        let help = format!(
            "this translation uses {}{consequence}",
            format_placeholders(&actual)
        );
        reader.warning(span, message, help);
    }
    is_usable
}

/// Returns the names and spans of the `texts` that are not in `others`.
fn texts_missing_from<'a>(
    texts: &'a SpannedWordings,
    others: &SpannedWordings,
) -> impl Iterator<Item = (&'a str, Span)> {
    let texts = texts.iter().filter(|(name, _)| !others.contains_key(*name));
    texts.map(|(name, (span, _))| (name.as_str(), span.clone()))
}

/// Formats the first five names, and the number of the others.
fn format_truncated_name_list(names: &[&str]) -> String {
    let first = names
        .iter()
        .take(5)
        .map(|name| format!("`{name}`"))
        .collect::<Vec<_>>()
        .join(", ");
    match names.len().saturating_sub(5) {
        0 => first,
        more => format!("{first} and {more} more"),
    }
}

/// Formats placeholders for a message: `{from}, {to}`.
fn format_placeholders(placeholders: &BTreeSet<&str>) -> String {
    if placeholders.is_empty() {
        return "none".to_string();
    }
    placeholders
        .iter()
        .map(|name| format!("{{{name}}}"))
        .collect::<Vec<_>>()
        .join(", ")
}

/// Returns whether a name has a hyphen, a digit or a capital, like `checkout-api`, `s3` and
/// `iPhone`. Such a name is not capitalized.
pub fn has_fixed_spelling(name: &str) -> bool {
    name.contains(|it: char| it == '-' || it.is_ascii_digit() || it.is_uppercase())
}

/// Capitalizes each sentence, even after a symbol: `✕ Acceptor 1 refuses.` A name of one letter
/// stays as it is, as in `y crashes.`, and so does one with a [fixed spelling](has_fixed_spelling).
pub fn capitalize_sentences(sentences: &str) -> String {
    let mut out = String::with_capacity(sentences.len());
    let mut is_sentence_start = true;

    for (offset, character) in sentences.char_indices() {
        is_sentence_start |= character == ' ' && out.ends_with('.');
        if matches!(character, 'b'..='z') && sentences[offset + 1..].starts_with(' ') {
            is_sentence_start = false;
        }
        if is_sentence_start && character.is_alphanumeric() {
            let mut words =
                sentences[offset..].split(|it: char| !it.is_alphanumeric() && it != '-');
            if words.next().is_some_and(has_fixed_spelling) {
                out.push(character);
            } else {
                out.extend(character.to_uppercase());
            }
            is_sentence_start = false;
        } else {
            out.push(character);
        }
    }

    out
}

#[cfg(test)]
mod tests {
    use super::{fill_placeholders, is_right_to_left};

    #[test]
    fn an_unclosed_brace_stays_as_it_is() {
        assert_eq!(fill_placeholders("{n} a {b", &[("n", "1")]), "1 a {b");
    }

    #[test]
    fn the_script_of_a_language_decides_its_direction() {
        for language in [
            "ar",
            "ar-EG-u-nu-latn",
            "fa",
            "he",
            "ur",
            "yi",
            "dv",
            "ks-Arab",
            "az-Arab",
            "ary",
        ] {
            assert!(is_right_to_left(language), "{language}");
        }
        for language in ["en", "de-1996", "az", "ar-Latn", "ks-Deva", "ja", "x", ""] {
            assert!(!is_right_to_left(language), "{language}");
        }
    }
}
