//! The first stage of a build: reads the settings, the table of slides and the translations from
//! the bytes of a deck's files.
//!
//! These depend on each other. The settings name the language, which decides how the numbers and
//! dates in a spreadsheet are written. But settings without a title take it from the table, and a
//! translation needs the table to match its entries with the captions. Unpacking and parsing a
//! large workbook is slow, so a [`DeckReader`] does it on first use, and shares the result.
//!
//! For example, take an English deck with `slides.xlsx`, `translations/de.tsv` and no `deck.toml`.
//! The workbook is parsed in English to find the title, and the English slides use the same table.
//! It is parsed in German to load the translation, and the German slides use that one. A
//! `slides.tsv` reads the same in every language, so it would be parsed only once.
//!
//! The order of the diagnostics does not depend on who asks for the table first, because they are
//! stored with it. Those about the file are reported by `DeckReader::read`, and those about its
//! rows by the next stage, `site::parse`. [`files`] finds and decodes the files.

pub mod deck_files;
pub mod files;
pub mod templates;

use crate::page::course::series::Series;
use crate::page::templates::built_in::TemplateFiles;
use crate::page::templates::{built_in, list_theme_names};
use crate::site::inputs::{Folder, Inputs, TRANSLATIONS_DIR};
use crate::site::read::files::{
    find_table_file, has_spreadsheet_extension, load_optional_file, load_table,
};
use deck::columns::uses::SlideSchema;
use deck::settings;
use deck::settings::Settings;
use deck::slides::slide_table::JoinedTable;
use diagnostic::{Diagnostic, Diagnostics};
use scene::picture::colours::is_value_style;
use std::borrow::Cow;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;
use table::translation::{self, Translation};
use words::Words;

/// The name of the table of slides, without the extension of its format.
const SLIDES: &str = "slides";

/// The result of this stage: what must be known about a deck in one language before its protocols,
/// scenes and slides can be parsed.
pub(super) struct DeckSources<'a> {
    pub inputs: &'a Inputs,
    /// `None` for the language in which the deck is written.
    pub translation: Option<&'a Translation>,
    pub template_files: &'a TemplateFiles,
    /// `None` if `deck.toml` is invalid.
    pub settings: Option<Settings>,
    /// The language of the pages, such as `en`.
    pub language: String,
    /// The built-in texts in that language.
    pub words: Arc<Words>,
    /// The table of slides. `None` if its file is missing or cannot be decoded.
    pub table: Option<Rc<JoinedTable>>,
}

/// Reads the files of one deck, and parses its table of slides at most once per language.
///
/// No method changes the files, so a parsed table never becomes stale. After an edit, callers
/// create a new reader.
#[derive(Clone)]
pub struct DeckReader<'a> {
    inputs: Cow<'a, Inputs>,
    /// The tables that have been asked for, by the language in which their cells are formatted.
    tables: RefCell<BTreeMap<String, LoadedTable>>,
}

impl<'a> DeckReader<'a> {
    /// Creates a reader that borrows its inputs. Nothing is parsed yet.
    pub fn new(inputs: &'a Inputs) -> Self {
        DeckReader {
            inputs: Cow::Borrowed(inputs),
            tables: RefCell::default(),
        }
    }

    /// Creates a reader that owns its inputs, so that it can be kept for a later build.
    pub fn from_owned(inputs: Inputs) -> Self {
        DeckReader {
            inputs: Cow::Owned(inputs),
            tables: RefCell::default(),
        }
    }

    /// Returns the files and options of the deck.
    pub fn inputs(&self) -> &Inputs {
        &self.inputs
    }

    /// Returns a reader for the same files and tables, with newer results of the model checker.
    pub(crate) fn with_checks(&self, checks: String) -> Self {
        let mut reader = self.clone();
        reader.inputs.to_mut().checks = checks;
        reader
    }

    /// Gives the deck its place in a course, which is only known once all titles have been read.
    pub fn place_in_series(&mut self, series: Series) {
        self.inputs.to_mut().series = Some(series);
    }

    /// Runs this stage for the original deck, or for one of its translations.
    pub(super) fn read<'r>(
        &'r self,
        translation: Option<&'r Translation>,
        template_files: &'r TemplateFiles,
        diagnostics: &mut Diagnostics,
    ) -> DeckSources<'r> {
        // The settings come first, because their language decides the built-in words and how
        // spreadsheet cells are formatted.
        let settings = self.settings(template_files, translation, diagnostics);
        let language = match &settings {
            Some(settings) => settings.language.clone(),
            None => words::DEFAULT_LANGUAGE.to_string(),
        };
        let words = built_in::load_words_for_language(&language, template_files, diagnostics);
        let loaded = self.load_table_once(&language);
        diagnostics.extend(loaded.file_diagnostics);

        DeckSources {
            inputs: &self.inputs,
            translation,
            template_files,
            settings,
            language,
            words: Arc::new(words),
            table: loaded.table,
        }
    }

    /// Returns the table of slides with its cells formatted for `language`, or `None` if it cannot
    /// be read. Its errors are left for a build to report.
    pub fn table(&self, language: &str) -> Option<Rc<JoinedTable>> {
        self.load_table_once(language).table
    }

    /// Returns the table that a build of the original deck reads, whichever language that is in.
    pub fn original_table(&self) -> Option<Rc<JoinedTable>> {
        match self.unchecked_settings() {
            Some(settings) => self.table(&settings.language),
            None => self.table(words::DEFAULT_LANGUAGE),
        }
    }

    /// Returns the title of the deck. Returns `None` if there is no deck, or if `deck.toml` is
    /// invalid, which a build reports.
    pub fn title(&self) -> Option<String> {
        let mut settings = self.unchecked_settings()?;
        self.fill_in_title(&mut settings, &mut Diagnostics::new());
        Some(settings.title).filter(|title| !title.is_empty())
    }

    /// Parses the translation into `language`. Reports an error if there is none.
    pub fn translation(
        &self,
        language: &str,
        diagnostics: &mut Diagnostics,
    ) -> Option<Translation> {
        let content = &self.inputs.content;
        let name = format!("{TRANSLATIONS_DIR}{language}");
        let source = load_table(content, &name, translation::COLUMNS, language, diagnostics)?;
        Some(Translation::parse(language, &source, diagnostics))
    }

    /// Parses `deck.toml`, which is optional, and applies `translation` if there is one.
    pub(super) fn settings(
        &self,
        files: &TemplateFiles,
        translation: Option<&Translation>,
        diagnostics: &mut Diagnostics,
    ) -> Option<Settings> {
        let source = load_optional_file(&self.inputs.content, "deck.toml", diagnostics);
        let themes = list_theme_names(files);
        let languages = words::available_languages(files.keys());
        let mut settings = settings::parse_deck_settings(
            &source,
            &themes,
            &languages,
            is_value_style,
            diagnostics,
        )?;
        self.fill_in_title(&mut settings, diagnostics);

        let Some(translation) = translation else {
            return Some(settings);
        };

        if settings.language == translation.language {
            let message = format!("the deck is already written in `{}`", settings.language);
            let help = "set the language that your slides are written in, like \
                        `language = \"de\"`, or translate them into a different language";
            diagnostics.push(Diagnostic::error(source.span(0..0), message).help(help));
        }

        settings.translate(translation);
        Some(settings)
    }

    /// Parses `deck.toml` and ignores its errors, so the templates are not needed.
    fn unchecked_settings(&self) -> Option<Settings> {
        let ignored = &mut Diagnostics::new();
        let source = load_optional_file(&self.inputs.content, "deck.toml", ignored);
        settings::parse_deck_settings(&source, &[], &[], is_value_style, ignored)
    }

    /// Takes the title from the table of slides, unless the settings have one.
    fn fill_in_title(&self, settings: &mut Settings, diagnostics: &mut Diagnostics) {
        if settings.title.trim().is_empty()
            && let Some(table) = self.table(&settings.language)
        {
            settings.title = deck::title::derive_title(&table, diagnostics);
        }
    }

    /// Returns the table for `language`, and loads it if this is its first use.
    fn load_table_once(&self, language: &str) -> LoadedTable {
        let content = &self.inputs.content;
        // Only a spreadsheet has cells to format, so all languages share the table of a text file.
        let language = match find_table_file(content, SLIDES) {
            Some(file) if has_spreadsheet_extension(&file) => language,
            _ => words::DEFAULT_LANGUAGE,
        };
        self.tables
            .borrow_mut()
            .entry(language.to_string())
            .or_insert_with(|| LoadedTable::load(content, language))
            .clone()
    }
}

/// The outcome of decoding and parsing the table of slides. A failure is remembered too.
#[derive(Clone)]
struct LoadedTable {
    table: Option<Rc<JoinedTable>>,
    /// The errors and warnings from finding and decoding the file.
    file_diagnostics: Diagnostics,
}

impl LoadedTable {
    fn load(content: &Folder, language: &str) -> LoadedTable {
        let mut file_diagnostics = Diagnostics::new();
        let schema = SlideSchema::for_deck(&content.files);
        let source = load_table(content, SLIDES, &schema, language, &mut file_diagnostics);
        let table = source.map(|source| Rc::new(JoinedTable::parse(&source, &content.files)));
        LoadedTable {
            table,
            file_diagnostics,
        }
    }
}

/// Parses only the table of slides, and ignores its errors. This is for files that are not being
/// built, such as those in the middle of an edit.
pub fn parse_slide_table(content: &Folder) -> Option<Rc<JoinedTable>> {
    LoadedTable::load(content, words::DEFAULT_LANGUAGE).table
}
