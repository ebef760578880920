//! Parses the files of the workspace once per version, for all queries and edits.

use crate::error::EditError;
use deck::slides::slide_table::JoinedTable;
use deck::slides::{self, RawSlide, Slide};
use diagnostic::Diagnostics;
use generator::site::content::Content;
use generator::site::read::files::find_table_file;
use generator::site::read::templates::merge_with_built_in_templates;
use generator::site::read::{DeckReader, parse_slide_table};
use generator::site::{Folder, Inputs};
use scene::Scene;
use scene::play::Play;
use std::mem;
use std::ops::ControlFlow;
use table::translation::Translation;
use verify::SearchMode;

/// One version of a deck in one language. Searches contribute only their cached results.
pub struct ParsedDeck {
    /// The language of the translation that was asked for. `None` for the deck's own.
    pub language: Option<String>,
    /// That translation, if its table exists.
    pub translation: Option<Translation>,
    /// The slides and scenes.
    pub content: Content,
    /// The table of slides, if the deck has one.
    pub table: Option<SlideTable>,
    /// The errors and warnings.
    pub diagnostics: Diagnostics,
}

/// The table of slides as its author sees it.
pub struct SlideTable {
    /// The path of its file within the deck.
    pub file: String,
    /// Its rows in the order of the slides, including hidden ones.
    pub rows: Vec<RawSlide>,
}

/// The parsed forms of the current files, one for each language that has been requested.
#[derive(Default)]
pub struct ParseCache {
    decks: Vec<ParsedDeck>,
}

impl ParseCache {
    /// Returns the deck in `language`, and parses `inputs` if it is not cached.
    pub fn get_or_parse(&mut self, inputs: &mut Inputs, language: Option<&str>) -> &ParsedDeck {
        let is_wanted = |deck: &ParsedDeck| deck.language.as_deref() == language;
        let index = self.decks.iter().position(is_wanted).unwrap_or_else(|| {
            self.decks.push(ParsedDeck::parse(inputs, language));
            self.decks.len() - 1
        });
        &self.decks[index]
    }

    /// Forgets everything, because the files have changed.
    pub fn clear(&mut self) {
        self.decks.clear();
    }

    /// Replaces everything with a deck that was parsed from the new files.
    pub fn reset_to(&mut self, deck: ParsedDeck) {
        self.decks = vec![deck];
    }
}

impl ParsedDeck {
    /// Parses a deck without searching and without hints, which only a build reports.
    ///
    /// `inputs` is unchanged afterwards. It is mutable because the options of a build are part of
    /// it, and a copy with other options would copy every image.
    pub fn parse(inputs: &mut Inputs, language: Option<&str>) -> ParsedDeck {
        let searches = mem::replace(&mut inputs.searches, SearchMode::CachedOnly);
        let extras = mem::take(&mut inputs.extras);

        let reader = DeckReader::new(inputs);
        let mut diagnostics = Diagnostics::new();
        let translation =
            language.and_then(|language| reader.translation(language, &mut diagnostics));
        // No edit changes a template, so their errors must not block one.
        let templates = merge_with_built_in_templates(&inputs.templates, &mut Diagnostics::new());
        let content = Content::load(
            &reader,
            translation.as_ref(),
            &templates,
            &mut |_| ControlFlow::Continue(()),
            &mut diagnostics,
        );

        // Rows are matched with slides by their spans, so both must come from the same text.
        let table_language = match &content.deck {
            Some(deck) => &deck.settings.language,
            None => words::DEFAULT_LANGUAGE,
        };
        let table = reader
            .table(table_language)
            .and_then(|table| SlideTable::new(&inputs.content, &table));

        inputs.searches = searches;
        inputs.extras = extras;
        ParsedDeck {
            language: language.map(str::to_string),
            translation,
            content,
            table,
            diagnostics,
        }
    }

    /// Returns the slides that readers see, in order.
    pub fn slides(&self) -> &[Slide] {
        self.content.deck.as_ref().map_or(&[], |deck| &deck.slides)
    }

    /// Finds the slide on a page, given by its file name.
    pub fn find_slide(&self, page: &str) -> Option<&Slide> {
        self.slides().iter().find(|slide| slide.page == page)
    }

    /// Finds the row of the table that defines a slide.
    pub fn find_row(&self, slide: &Slide) -> Option<&RawSlide> {
        let rows = &self.table.as_ref()?.rows;
        rows.iter().find(|row| row.span.range == slide.span.range)
    }

    /// Returns the table, and the row at a position among all its slides.
    ///
    /// # Errors
    ///
    /// If there is no such row.
    pub fn row_at(&self, index: usize) -> Result<(&SlideTable, &RawSlide), EditError> {
        let found = self
            .table
            .as_ref()
            .and_then(|table| Some((table, table.rows.get(index)?)));
        found.ok_or_else(|| EditError::from_message("this slide is no longer in the deck"))
    }

    /// Finds the slide that a row defines. A hidden row has none.
    pub fn find_slide_in_row(&self, row: &RawSlide) -> Option<&Slide> {
        let mut slides = self.slides().iter();
        slides.find(|slide| slide.span.range == row.span.range)
    }

    /// Finds the scene that a slide shows.
    pub fn find_scene(&self, slide: &Slide) -> Option<&Scene> {
        let name = slide.scene.as_ref()?;
        self.content
            .scenes
            .iter()
            .find(|scene| scene.parsed.name == *name)
    }

    /// Finds the scene on a page, together with what it plays.
    ///
    /// # Errors
    ///
    /// If the page has no scene with a protocol.
    pub fn find_playing_scene(&self, page: &str) -> Result<(&Scene, &Play), EditError> {
        let scene = self
            .find_slide(page)
            .and_then(|slide| self.find_scene(slide));
        let playing = scene.and_then(|scene| Some((scene, scene.play()?)));
        playing.ok_or_else(|| EditError::from_message("This slide has no scene with a protocol"))
    }
}

impl SlideTable {
    /// Parses only the table of slides of a deck.
    pub fn parse(files: &Folder) -> Option<SlideTable> {
        let table = parse_slide_table(files)?;
        SlideTable::new(files, &table)
    }

    fn new(files: &Folder, table: &JoinedTable) -> Option<SlideTable> {
        Some(SlideTable {
            file: find_table_file(files, "slides")?,
            rows: slides::list_raw_slides(table),
        })
    }
}

/// Returns the path of a page without the folder of its language.
pub fn page_file_name(path: &str) -> &str {
    let (_language, name) = split_page_path(path);
    name
}

/// Splits the path of a page into the language of its folder, if any, and its file name.
pub fn split_page_path(path: &str) -> (Option<&str>, &str) {
    match path.split_once('/') {
        Some((language, page)) => (Some(language), page),
        None => (None, path),
    }
}
