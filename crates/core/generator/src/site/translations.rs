//! Repeats a build for each translation of a deck, and finds the texts that a translation lacks.

use crate::page::context::OtherLanguage;
use crate::page::templates::built_in;
use crate::page::templates::built_in::TemplateFiles;
use crate::site::content::Content;
use crate::site::first_use::{FirstUse, FirstUseIndex};
use crate::site::inputs::{Inputs, Progress, TRANSLATIONS_DIR};
use crate::site::output::Site;
use crate::site::read::DeckReader;
use crate::site::read::files::{translation_languages, warn_about_ignored_translations};
use crate::site::read::templates::merge_with_built_in_templates;
use diagnostic::{Diagnostics, Severity, Source, has_errors};
use markup::image::IMAGES_FOLDER;
use std::ops::ControlFlow;
use table::translation::Translation;
use verify::cache::ResultCache;

/// The language in which a deck is being built.
#[derive(Clone, Copy)]
pub(super) enum Edition<'a> {
    Original,
    Translated {
        translation: &'a Translation,
        original_language: &'a str,
    },
}

impl<'a> Edition<'a> {
    pub fn translation(self) -> Option<&'a Translation> {
        match self {
            Edition::Original => None,
            Edition::Translated { translation, .. } => Some(translation),
        }
    }
}

/// Calls `build` for the original and then for each translation, and joins the results. Stops at
/// the first that fails.
pub(super) fn in_each_language(
    reader: &DeckReader<'_>,
    diagnostics: &mut Diagnostics,
    mut build: impl FnMut(&DeckReader<'_>, Edition<'_>, &mut Diagnostics) -> Option<Site>,
) -> Option<Site> {
    let inputs = reader.inputs();
    let mut site = build(reader, Edition::Original, diagnostics)?;
    warn_about_ignored_translations(&inputs.content, diagnostics);
    let languages = translation_languages(&inputs.content);
    if languages.is_empty() {
        return Some(site);
    }

    // Translations reuse the search results. They need their own only for a scene that starts with
    // a message in flight, because its label is in the key.
    let reader = reader.with_checks(join_search_results(&inputs.checks, &site.checks));
    let folder = format!("{}/{TRANSLATIONS_DIR}", inputs.content.name);

    for language in languages {
        let mut found = Diagnostics::new();
        let mut translated = None;
        if let Some(translation) = reader.translation(language, &mut found)
            && !has_errors(&found)
        {
            let edition = Edition::Translated {
                translation: &translation,
                original_language: &site.card.language,
            };
            translated = build(&reader, edition, &mut found);
            if inputs.extras.advice {
                translation.report_missing_and_unused(&mut found);
            }
        }

        // The warnings about the deck itself have been reported already.
        diagnostics.extend(found.into_iter().filter(|diagnostic| {
            diagnostic.severity == Severity::Error
                || diagnostic.place.source.path.starts_with(&folder)
        }));
        let mut translated = translated?;
        site.checks = join_search_results(&site.checks, &translated.checks);
        let is_image = |path: &String, _: &mut _| path.starts_with(IMAGES_FOLDER);
        site.files.extend(translated.files.extract_if(.., is_image));
        site.translations.insert(language.to_string(), translated);
    }
    Some(site)
}

/// Joins two texts in the format of `.checks`.
fn join_search_results(one: &str, other: &str) -> String {
    let mut cache = ResultCache::read(one);
    cache.facts.extend(ResultCache::read(other).facts);
    cache.write()
}

/// Returns links to the deck in each language except the one being built.
pub(super) fn other_language_links(
    inputs: &Inputs,
    translation: Option<&Translation>,
    original_language: &str,
    files: &TemplateFiles,
) -> Vec<OtherLanguage> {
    let to_root = if translation.is_some() { "../" } else { "" };
    let current = translation.map_or(original_language, |translation| &translation.language);

    let others = translation_languages(&inputs.content)
        .into_iter()
        .map(|tag| (tag, format!("{tag}/")));
    let all = [(original_language, String::new())]
        .into_iter()
        .chain(others)
        .filter(|(tag, _)| *tag != current);
    all.map(|(tag, folder)| OtherLanguage {
        tag: tag.to_string(),
        name: built_in::native_language_name(tag, files),
        folder: format!("{to_root}{folder}"),
    })
    .collect()
}

/// The texts that a translation lacks.
#[derive(Debug, Default)]
pub struct MissingTranslations {
    /// How many texts have no translation yet.
    pub n_texts: usize,
    /// The rows to add to the table, in the order of the slides. Each names the slide on which its
    /// text first appears.
    pub rows: String,
    /// The header row for a new table.
    pub header: String,
}

/// Finds the texts of a deck that have no translation into `language` yet. Adds errors to
/// `diagnostics`.
pub fn find_missing_translations(
    inputs: &Inputs,
    language: &str,
    diagnostics: &mut Diagnostics,
) -> MissingTranslations {
    let reader = DeckReader::new(inputs);
    let is_new = !translation_languages(&inputs.content).contains(language);
    let translation = if is_new {
        Some(Translation::empty(language, &Source::new("", "")))
    } else {
        reader.translation(language, diagnostics)
    };
    let Some(translation) = translation else {
        return MissingTranslations::default();
    };

    let files = merge_with_built_in_templates(&inputs.templates, diagnostics);
    let on_progress = &mut |_: Progress<'_>| ControlFlow::Continue(());
    // The translation records each text that it is asked for and does not have.
    let content = Content::load(
        &reader,
        Some(&translation),
        &files,
        on_progress,
        diagnostics,
    );

    let first_uses = FirstUseIndex::from_content(&content);
    let missing =
        translation.missing_translations(|entry| first_uses.lookup_first_use(entry.span.as_ref()));
    let new = missing.iter().filter(|entry| !entry.is_listed);
    let rows = new.map(
        |entry| match first_uses.lookup_first_use(entry.span.as_ref()) {
            FirstUse::OnSlide(slide, _) => {
                translation.format_untranslated_row(&entry.text, &slide.to_string())
            }
            _ => translation.format_untranslated_row(&entry.text, ""),
        },
    );

    MissingTranslations {
        n_texts: missing.len(),
        rows: rows.collect(),
        header: translation.header_line(),
    }
}
