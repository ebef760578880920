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
pub struct Ahead(Option<Known>);

/// A deck that had no mistakes, ready for other slides.
struct Known {
    inputs: Inputs,
    translation: Option<Translation>,
    /// The language of the deck itself.
    own: String,
    files: TemplateFiles,
    content: Content,
    templates: Templates,
}

impl Ahead {
    /// The slides with these paths, as far as they are in the same language as the first one. None
    /// of them if there is a mistake.
    pub fn slides(&mut self, inputs: &Inputs, paths: &[String]) -> BTreeMap<String, Contents> {
        let language = paths.first().and_then(|path| split(path).0);
        self.0 = match self.0.take() {
            Some(known) if known.is_enough_for(inputs, language) => known.with_slides(inputs),
            _ => Known::of(inputs, language),
        };

        let slides = self.0.as_ref().and_then(|known| known.slides(paths));
        slides.unwrap_or_default()
    }
}

impl Known {
    /// Reads a whole deck.
    fn of(inputs: &Inputs, language: Option<&str>) -> Option<Known> {
        let mut found = Diagnostics::new();
        let translation = match language {
            Some(tag) => Some(content::translation(&inputs.content, tag, &mut found)?),
            None => None,
        };

        let files = content::template_files(&inputs.templates, &mut found);
        let own = content::settings(&inputs.content, &files, None, &mut found)?;
        let go_on = &mut |_: Progress<'_>| ControlFlow::Continue(());
        let content = content::read(inputs, translation.as_ref(), &files, go_on, &mut found);
        let templates = Templates::new(&files, &own.theme, &content.words, &mut found);

        (!any_mistake(&found)).then(|| Known {
            inputs: inputs.clone(),
            translation,
            own: own.language,
            files,
            content,
            templates,
        })
    }

    /// Whether only the table of slides is different in a deck.
    fn is_enough_for(&self, inputs: &Inputs, language: Option<&str>) -> bool {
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
    fn with_slides(mut self, inputs: &Inputs) -> Option<Known> {
        let mut found = Diagnostics::new();
        // A translation notes what it is asked for, so ours would grow with every change.
        let translation = self
            .language()
            .and_then(|tag| content::translation(&inputs.content, tag, &mut found));
        let deck = content::read_slides(
            inputs,
            translation.as_ref(),
            &self.files,
            &self.content,
            &mut found,
        );

        self.content.deck = deck;
        (!any_mistake(&found)).then_some(self)
    }

    fn slides(&self, paths: &[String]) -> Option<BTreeMap<String, Contents>> {
        let Content { deck, looks, .. } = &self.content;
        let deck = deck.as_ref()?;
        let scenes = by_slide(deck, &self.content.scenes);

        let translation = self.translation.as_ref();
        let languages = other_languages(&self.inputs, translation, &self.own, &self.files);
        let series = self.inputs.series.as_ref();
        let pages = Pages::new(deck, looks, &self.templates, series, languages);

        let made = paths.iter().filter_map(|path| {
            let (language, name) = split(path);
            let nth = deck.slides.iter().position(|slide| slide.page == name);
            let nth = nth.filter(|_| language == self.language())?;

            let page = pages.slide(nth, &scenes, &mut Diagnostics::new())?;
            Some((path.clone(), page.html))
        });
        Some(made.collect())
    }

    /// The language of its translation.
    fn language(&self) -> Option<&str> {
        self.translation.as_ref().map(|it| it.language.as_str())
    }
}

/// The language of a page, if it is translated, and its name.
fn split(path: &str) -> (Option<&str>, &str) {
    match path.split_once('/') {
        Some((language, name)) => (Some(language), name),
        None => (None, path),
    }
}
