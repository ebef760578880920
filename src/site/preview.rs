//! Turns a deck that has just been changed into the few slides that its author is looking at, ahead
//! of the whole build.
//!
//! Most changes are to the table of slides, and most of the time for reading a deck goes into its
//! scenes. So these are read again only if something else has changed. Nothing is reported here:
//! the whole build follows, and has the last word.

use crate::diagnostic::{Diagnostics, any_mistake};
use crate::page::built_in::TemplateFiles;
use crate::page::contents::Contents;
use crate::page::slide::Pages;
use crate::page::templates::Templates;
use crate::site::content::{self, Content};
use crate::site::{Inputs, Progress, by_slide, other_languages};
use crate::table::translation::Translation;
use std::collections::BTreeMap;
use std::ops::ControlFlow;

/// What is remembered from one change to the next.
#[derive(Default)]
pub struct PreviewCache(Option<ParsedDeck>);

/// A deck that had no mistakes, ready for other slides.
struct ParsedDeck {
    inputs: Inputs,
    translation: Option<Translation>,
    /// The language of the deck itself.
    deck_language: String,
    files: TemplateFiles,
    content: Content,
    templates: Templates,
}

impl PreviewCache {
    /// The slides with these paths, as far as they are in the same language as the first one. None
    /// of them if there is a mistake.
    pub fn render_slides(
        &mut self,
        inputs: &Inputs,
        paths: &[String],
    ) -> BTreeMap<String, Contents> {
        let language = paths.first().and_then(|path| split_language(path).0);
        self.0 = match self.0.take() {
            Some(parsed) if parsed.differs_only_in_slides(inputs, language) => {
                parsed.reparse_slides(inputs)
            }
            _ => ParsedDeck::parse(inputs, language),
        };

        let slides = self
            .0
            .as_ref()
            .and_then(|parsed| parsed.render_slides(paths));
        slides.unwrap_or_default()
    }
}

impl ParsedDeck {
    /// Reads a whole deck.
    fn parse(inputs: &Inputs, language: Option<&str>) -> Option<ParsedDeck> {
        let mut diagnostics = Diagnostics::new();
        let translation = match language {
            Some(tag) => Some(content::translation(
                &inputs.content,
                tag,
                &mut diagnostics,
            )?),
            None => None,
        };

        let files = content::template_files(&inputs.templates, &mut diagnostics);
        let settings = content::settings(&inputs.content, &files, None, &mut diagnostics)?;
        let on_progress = &mut |_: Progress<'_>| ControlFlow::Continue(());
        let content = content::read(
            inputs,
            translation.as_ref(),
            &files,
            on_progress,
            &mut diagnostics,
        );
        let templates = Templates::new(&files, &settings.theme, &content.words, &mut diagnostics);

        (!any_mistake(&diagnostics)).then(|| ParsedDeck {
            inputs: inputs.clone(),
            translation,
            deck_language: settings.language,
            files,
            content,
            templates,
        })
    }

    /// Whether only the table of slides is different in a deck.
    fn differs_only_in_slides(&self, inputs: &Inputs, language: Option<&str>) -> bool {
        let table = content::table_file(&inputs.content, "slides");
        let [before, now] = [&self.inputs, inputs].map(|inputs| {
            let files = inputs.content.files.iter();
            files.filter(|(name, _)| Some(*name) != table.as_ref())
        });

        self.language() == language
            && before.eq(now)
            && self.inputs.templates == inputs.templates
            && self.inputs.checks == inputs.checks
    }

    /// The same with the slides of this deck.
    fn reparse_slides(mut self, inputs: &Inputs) -> Option<ParsedDeck> {
        let mut diagnostics = Diagnostics::new();
        // A translation notes what it is asked for, so ours would grow with every change.
        let translation = self
            .language()
            .and_then(|tag| content::translation(&inputs.content, tag, &mut diagnostics));
        let deck = content::read_slides(
            inputs,
            translation.as_ref(),
            &self.files,
            &self.content,
            &mut diagnostics,
        );

        self.content.deck = deck;
        (!any_mistake(&diagnostics)).then_some(self)
    }

    fn render_slides(&self, paths: &[String]) -> Option<BTreeMap<String, Contents>> {
        let Content { deck, looks, .. } = &self.content;
        let deck = deck.as_ref()?;
        let scenes = by_slide(deck, &self.content.scenes);

        let translation = self.translation.as_ref();
        let languages =
            other_languages(&self.inputs, translation, &self.deck_language, &self.files);
        let series = self.inputs.series.as_ref();
        let pages = Pages::new(deck, looks, &self.templates, series, languages);

        let rendered = paths.iter().filter_map(|path| {
            let (language, name) = split_language(path);
            let index = deck.slides.iter().position(|slide| slide.page == name);
            let index = index.filter(|_| language == self.language())?;

            let page = pages.slide(index, &scenes, &mut Diagnostics::new())?;
            Some((path.clone(), page.html))
        });
        Some(rendered.collect())
    }

    /// The language of its translation.
    fn language(&self) -> Option<&str> {
        self.translation
            .as_ref()
            .map(|translation| translation.language.as_str())
    }
}

/// The language of a page, if it is translated, and its name.
fn split_language(path: &str) -> (Option<&str>, &str) {
    match path.split_once('/') {
        Some((language, name)) => (Some(language), name),
        None => (None, path),
    }
}
