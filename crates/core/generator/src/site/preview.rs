//! Renders single slides of a deck, so that an author sees a change before the whole build is done.
//!
//! Most changes are to the table of slides, while most of the time for parsing a deck goes into its
//! scenes. So these are only parsed again if another file has changed. Errors are not reported
//! here: the whole build follows, and reports them.

use crate::page::chunks::Contents;
use crate::page::player::wire::scene::SceneMode;
use crate::page::slide_keys::list_slide_keys;
use crate::page::templates::Templates;
use crate::page::templates::built_in::TemplateFiles;
use crate::site::content::Content;
use crate::site::inputs::{Inputs, Progress};
use crate::site::parse::DeckParser;
use crate::site::read::DeckReader;
use crate::site::read::files::differ_only_in_slides;
use crate::site::read::templates::merge_with_built_in_templates;
use crate::site::scene_cache::SceneCache;
use crate::site::slideshow::Slideshow;
use crate::site::translations::other_language_links;
use diagnostic::{Diagnostics, has_errors};
use std::collections::BTreeMap;
use std::ops::ControlFlow;
use std::sync::Arc;
use table::translation::Translation;

/// Some slides of a deck, rendered ahead of the whole build.
pub struct Preview {
    /// The files from which they were rendered.
    pub inputs: Arc<Inputs>,
    /// The pages, by path.
    pub pages: BTreeMap<String, PreviewPage>,
    /// The keys of all slides in the language of those pages.
    pub slide_keys: Vec<String>,
}

/// The page of a slide.
pub struct PreviewPage {
    /// As readers get it.
    pub contents: Contents,
    /// With the simulator, if that is baked.
    pub simulated: Option<Contents>,
}

/// The parsed deck, which is reused from one change to the next.
#[derive(Default)]
pub struct PreviewCache {
    deck: Option<PreviewDeck>,
}

/// A deck without errors, in one language.
struct PreviewDeck {
    inputs: Arc<Inputs>,
    translation: Option<Translation>,
    /// The language of the original, even if this is a translation.
    deck_language: String,
    files: TemplateFiles,
    content: Content,
    templates: Templates,
}

impl PreviewCache {
    /// Renders those slides at `paths` that are in the same language as the first. Returns none if
    /// the deck has errors.
    pub fn render_slides(
        &mut self,
        inputs: &Arc<Inputs>,
        paths: &[String],
        scene_cache: &mut SceneCache,
    ) -> BTreeMap<String, PreviewPage> {
        scene_cache.set_inputs(inputs);
        let language = paths.first().and_then(|path| language_of_page(path));
        self.deck = match self.deck.take() {
            Some(parsed) if parsed.differs_only_in_slides(inputs, language) => {
                parsed.reparse_slides(inputs)
            }
            _ => PreviewDeck::parse(inputs, language),
        };

        let slides = self
            .deck
            .as_mut()
            .and_then(|parsed| parsed.render_slides(paths, SceneMode::Playing, scene_cache));
        slides.unwrap_or_default()
    }

    /// Returns the keys of all slides of the deck that was rendered last.
    pub fn list_slide_keys(&self) -> Vec<String> {
        let deck = self.deck.as_ref().and_then(|it| it.content.deck.as_ref());
        deck.map_or(Vec::new(), |deck| list_slide_keys(&deck.slides))
    }
}

/// Renders the slide at `path` for an author who records a story on it. Returns `None` if there is
/// no such slide, or if the deck has errors.
pub fn render_slide_for_story_recording(inputs: &Arc<Inputs>, path: &str) -> Option<Contents> {
    let mut parsed = PreviewDeck::parse(inputs, language_of_page(path))?;
    let (paths, scene_cache) = ([path.to_string()], SceneCache::default());
    let mut slides = parsed.render_slides(&paths, SceneMode::Recording, &scene_cache)?;
    let page = slides.remove(path)?;
    Some(page.simulated.unwrap_or(page.contents))
}

impl PreviewDeck {
    /// Parses a whole deck, translated into `language` if given. Returns `None` if it has errors.
    fn parse(inputs: &Arc<Inputs>, language: Option<&str>) -> Option<PreviewDeck> {
        let reader = DeckReader::new(inputs);
        let mut diagnostics = Diagnostics::new();
        let translation = match language {
            Some(tag) => Some(reader.translation(tag, &mut diagnostics)?),
            None => None,
        };

        let files = merge_with_built_in_templates(&inputs.templates, &mut diagnostics);
        // Without the translation, the settings have the language of the original.
        let settings = reader.settings(&files, None, &mut diagnostics)?;
        let on_progress = &mut |_: Progress<'_>| ControlFlow::Continue(());
        let content = Content::load(
            &reader,
            translation.as_ref(),
            &files,
            on_progress,
            &mut diagnostics,
        );
        let templates = Templates::new(&files, &settings.theme, &content.words, &mut diagnostics)
            .for_deck(&content.looks, &content.images);

        (!has_errors(&diagnostics)).then(|| PreviewDeck {
            inputs: Arc::clone(inputs),
            translation,
            deck_language: settings.language,
            files,
            content,
            templates,
        })
    }

    /// Returns whether `inputs` only need their table of slides to be parsed again.
    fn differs_only_in_slides(&self, inputs: &Inputs, language: Option<&str>) -> bool {
        self.language() == language && differ_only_in_slides(&self.inputs, inputs)
    }

    /// Replaces the slides with those of `inputs`. Returns `None` if they have errors.
    fn reparse_slides(mut self, inputs: &Arc<Inputs>) -> Option<PreviewDeck> {
        let reader = DeckReader::new(inputs);
        let mut diagnostics = Diagnostics::new();
        // A translation records every lookup, so reusing ours would make it grow with every change.
        let translation = self
            .language()
            .and_then(|tag| reader.translation(tag, &mut diagnostics));
        let sources = reader.read(translation.as_ref(), &self.files, &mut diagnostics);
        let deck = DeckParser::new(sources).reparse_slides(
            &self.content.scenes,
            &self.content.looks,
            &self.content.images,
            &mut diagnostics,
        );

        self.content.deck = deck;
        self.inputs = Arc::clone(inputs);
        (!has_errors(&diagnostics)).then_some(self)
    }

    fn render_slides(
        &mut self,
        paths: &[String],
        mode: SceneMode,
        scene_cache: &SceneCache,
    ) -> Option<BTreeMap<String, PreviewPage>> {
        let slideshow = Slideshow::new(&mut self.content)?;
        let deck = slideshow.deck;
        let translation = self.translation.as_ref();
        let languages =
            other_language_links(&self.inputs, translation, &self.deck_language, &self.files);
        let series = self.inputs.series.as_ref();
        let scene_cache = scene_cache.for_content(slideshow.content);
        let mut pages = slideshow
            .renderer(&self.templates, series, languages)
            .with_scene_mode(mode);
        pages.earlier_parts = Some(&scene_cache);

        let mut rendered = BTreeMap::new();
        for path in paths {
            let (language, name) = split_language_prefix(path);
            if language == translation.map(|translation| translation.language.as_str())
                && let Some(index) = deck.slides.iter().position(|slide| slide.page == name)
                && let Some(page) = pages.render_slide(index, &mut Diagnostics::new())
            {
                let simulated = pages
                    .baked_slide(index)
                    .and_then(|_| pages.render_simulated_slide(index, &mut Diagnostics::new()));
                let page = PreviewPage {
                    contents: page.html,
                    simulated: simulated.map(|page| page.html),
                };
                rendered.insert(path.clone(), page);
            }
        }
        Some(rendered)
    }

    /// Returns the language of the translation, or `None` for the original.
    fn language(&self) -> Option<&str> {
        self.translation
            .as_ref()
            .map(|translation| translation.language.as_str())
    }
}

/// Returns the language of the page at `path`, if it is translated.
fn language_of_page(path: &str) -> Option<&str> {
    let (language, _) = split_language_prefix(path);
    language
}

/// Splits the path of a page into its language, if it is translated, and its file name.
fn split_language_prefix(path: &str) -> (Option<&str>, &str) {
    match path.split_once('/') {
        Some((language, name)) => (Some(language), name),
        None => (None, path),
    }
}
