//! The first stage of a build: finds the files of a deck, and turns their bytes into texts.

pub mod files;
pub mod templates;

use crate::page::templates::built_in::TemplateFiles;
use crate::page::templates::{built_in, list_theme_names};
use crate::site::inputs::{Folder, Inputs, TRANSLATIONS_DIR};
use crate::site::read::files::{load_optional_file, load_table};
use deck::settings;
use deck::settings::Settings;
use deck::slides::slide_table::JoinedTable;
use diagnostic::{Diagnostic, Diagnostics, Source};
use std::sync::Arc;
use table::translation::Translation;
use words::Words;

/// What has to be known about a deck before its protocols, scenes and slides can be parsed.
pub(super) struct DeckSources<'a> {
    pub inputs: &'a Inputs,
    pub translation: Option<&'a Translation>,
    pub template_files: &'a TemplateFiles,
    /// `None` if `deck.toml` is invalid.
    pub settings: Option<Settings>,
    pub language: String,
    /// The built-in texts in that language.
    pub words: Words,
    /// The table of slides as text, also if it is a spreadsheet. `None` if it cannot be read.
    pub table: Option<Arc<Source>>,
}

pub(super) fn read_sources<'a>(
    inputs: &'a Inputs,
    translation: Option<&'a Translation>,
    template_files: &'a TemplateFiles,
    diagnostics: &mut Diagnostics,
) -> DeckSources<'a> {
    // The settings come first, because their language decides the built-in words and how
    // spreadsheet cells are formatted.
    let settings = load_settings(&inputs.content, template_files, translation, diagnostics);
    let language = match &settings {
        Some(settings) => settings.language.clone(),
        None => words::DEFAULT_LANGUAGE.to_string(),
    };
    let words = built_in::load_words_for_language(&language, template_files, diagnostics);
    let table = load_table(&inputs.content, "slides", &language, diagnostics);

    DeckSources {
        inputs,
        translation,
        template_files,
        settings,
        language,
        words,
        table,
    }
}

/// Returns the title of a deck. Returns `None` if there is no deck, or if `deck.toml` is invalid,
/// which a build reports.
pub fn parse_deck_title(inputs: &Inputs) -> Option<String> {
    let ignored = &mut Diagnostics::new();
    let source = load_optional_file(&inputs.content, "deck.toml", ignored);
    let mut settings = settings::parse_deck_settings(&source, &[], &[], ignored)?;
    fill_in_title(&mut settings, &inputs.content, ignored);
    Some(settings.title).filter(|title| !title.is_empty())
}

/// Parses only the table of slides, and ignores its errors.
pub fn parse_slide_table(content: &Folder) -> Option<JoinedTable> {
    let ignored = &mut Diagnostics::new();
    let source = load_table(content, "slides", words::DEFAULT_LANGUAGE, ignored)?;
    Some(JoinedTable::parse(&source, &content.files, ignored))
}

/// Parses the translation into `language`. Reports an error if there is none.
pub fn load_translation(
    content: &Folder,
    language: &str,
    diagnostics: &mut Diagnostics,
) -> Option<Translation> {
    let name = format!("{TRANSLATIONS_DIR}{language}");
    let table = load_table(content, &name, language, diagnostics)?;
    let mut translation = Translation::parse(language, &table, diagnostics);

    let ignored = &mut Vec::new();
    if let Some(slides) = load_table(content, "slides", language, ignored) {
        JoinedTable::parse(&slides, &content.files, ignored)
            .carry_over_translations(&mut translation, &content.files);
    }
    Some(translation)
}

/// Parses `deck.toml`, which is optional, and applies `translation` if there is one.
pub(super) fn load_settings(
    content: &Folder,
    files: &TemplateFiles,
    translation: Option<&Translation>,
    diagnostics: &mut Diagnostics,
) -> Option<Settings> {
    let source = load_optional_file(content, "deck.toml", diagnostics);
    let themes = list_theme_names(files);
    let languages = words::available_languages(files.keys());
    let mut settings = settings::parse_deck_settings(&source, &themes, &languages, diagnostics)?;
    fill_in_title(&mut settings, content, diagnostics);

    let Some(translation) = translation else {
        return Some(settings);
    };

    if settings.language == translation.language {
        let message = format!("the deck is already written in `{}`", settings.language);
        let help = "set the language that your slides are written in, like `language = \"de\"`, \
                    or translate them into a different language";
        diagnostics.push(Diagnostic::error(source.span(0..0), message).help(help));
    }

    settings.translate(translation);
    Some(settings)
}

/// Takes the title from the table of slides, unless the settings have one.
fn fill_in_title(settings: &mut Settings, content: &Folder, diagnostics: &mut Diagnostics) {
    // The errors in the table are reported when its slides are parsed.
    if settings.title.trim().is_empty()
        && let Some(table) = load_table(content, "slides", &settings.language, &mut Vec::new())
    {
        settings.title = deck::title::derive_title(&table, &content.files, diagnostics);
    }
}
