//! The fourth stage of a build, and its result: a deck whose scenes have run, but have no pages.

use crate::page::templates::built_in::TemplateFiles;
use crate::site::check::{CheckResults, check_claims};
use crate::site::inputs::{BuildOptions, Folder, Inputs, Progress, ProgressCallback};
use crate::site::parse::{ParsedContent, parse_sources};
use crate::site::read::templates::merge_with_built_in_templates;
use crate::site::read::{load_translation, read_sources};
use deck::Deck;
use deck::caption::Caption;
use deck::slides::Slide;
use diagnostic::{Diagnostic, Diagnostics, Source, has_errors, suggest};
use draw::layout::neighbours::link_neighbours;
use draw::style::look::RoleLooks;
use scene::Scene;
use scene::assemble::assemble_scenes;
use scene::run::Run;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::ControlFlow;
use std::sync::Arc;
use table::translation::Translation;
use verify::cache::ResultCache;
use verify::session::Verdict;
use verify::{coverage, outside};
use words::Words;

/// A parsed deck with the results of its searches.
#[derive(Debug)]
pub struct Content {
    /// The settings and slides, if they could be parsed.
    pub deck: Option<Deck>,
    /// The looks of its roles.
    pub looks: RoleLooks,
    /// The built-in texts of its pages.
    pub words: Arc<Words>,
    /// The scenes.
    pub scenes: Vec<Scene>,
    /// The results of searches.
    pub verdicts: Vec<Verdict>,
    /// The number of searches that were postponed.
    pub n_postponed: usize,
    /// The search results to save for the next build.
    pub search_cache: ResultCache,
}

/// Gives each scene its run and its opening picture.
pub(super) fn run_scenes(
    parsed: ParsedContent,
    checked: CheckResults,
    options: BuildOptions,
    diagnostics: &mut Diagnostics,
) -> Content {
    let scenes = assemble_scenes(
        parsed.scenes,
        parsed.scene_texts,
        &checked.verification.findings,
        &parsed.value_settings,
        parsed.is_complete,
        diagnostics,
    );
    if options.advice && !has_errors(diagnostics) {
        coverage::warn_about_unchecked_claims(&parsed.protocols, &scenes, diagnostics);
        outside::warn_about_crashing_clients(&parsed.protocols, &scenes, diagnostics);
    }

    Content {
        deck: parsed.deck,
        looks: parsed.looks,
        words: parsed.words,
        scenes,
        verdicts: checked.verification.verdicts,
        n_postponed: checked.verification.n_postponed,
        search_cache: checked.cache,
    }
}

impl Content {
    /// Goes through the stages of [`crate::site::build`] that come before drawing.
    pub fn load(
        inputs: &Inputs,
        translation: Option<&Translation>,
        template_files: &TemplateFiles,
        on_progress: &mut ProgressCallback<'_>,
        diagnostics: &mut Diagnostics,
    ) -> Content {
        let sources = read_sources(inputs, translation, template_files, diagnostics);
        let parsed = parse_sources(sources, diagnostics);
        let checked = check_claims(inputs, &parsed, on_progress, diagnostics);
        run_scenes(parsed, checked, inputs.extras, diagnostics)
    }

    /// Removes the stories and guesses from the scenes if the deck turns them off. This is only for
    /// its slides: the stories are still checked, and can be edited and exported as pictures.
    pub(super) fn apply_story_setting(&mut self) {
        if let Some(deck) = &mut self.deck
            && !deck.settings.has_stories
        {
            self.scenes = self.scenes.drain(..).map(Scene::without_story).collect();
            remove_questions(deck, &self.scenes);
        }
    }

    /// Gives the pictures of consecutive slides one layout where they can share it, so that actors
    /// hold still when the slide turns.
    pub(super) fn share_layouts(&mut self) {
        let names = self.scenes.iter().map(|scene| &scene.parsed.name);
        let indices: BTreeMap<&String, usize> = names.zip(0..).collect();
        let slides = self.deck.iter().flat_map(|deck| &deck.slides);
        let order: Vec<_> = slides
            .map(|slide| indices.get(slide.scene.as_ref()?).copied())
            .collect();
        link_neighbours(&mut self.scenes, &order);
    }
}

/// Parses a deck and searches its protocols, without rendering pages. Adds errors and warnings to
/// `diagnostics`.
pub fn load_content(
    inputs: &Inputs,
    on_progress: &mut ProgressCallback<'_>,
    diagnostics: &mut Diagnostics,
) -> Content {
    let files = merge_with_built_in_templates(&inputs.templates, diagnostics);
    Content::load(inputs, None, &files, on_progress, diagnostics)
}

/// Parses and checks a deck in one language, and returns it with its templates. Returns `None` if
/// that translation cannot be loaded.
pub fn load_for_export(
    inputs: &Inputs,
    language: Option<&str>,
    diagnostics: &mut Diagnostics,
) -> Option<(Content, TemplateFiles)> {
    let translation = match language {
        Some(tag) => Some(load_translation(&inputs.content, tag, diagnostics)?),
        None => None,
    };
    let translation = translation.as_ref();
    let files = merge_with_built_in_templates(&inputs.templates, diagnostics);
    let on_progress = &mut |_: Progress<'_>| ControlFlow::Continue(());
    let content = Content::load(inputs, translation, &files, on_progress, diagnostics);
    Some((content, files))
}

/// Returns the scene `name` if it plays a protocol. Otherwise reports an error.
pub fn find_playable_scene<'a>(
    scenes: &'a [Scene],
    name: &str,
    content: &Folder,
    diagnostics: &mut Diagnostics,
) -> Option<(&'a Scene, &'a Run)> {
    let named = scenes.iter().find(|scene| scene.parsed.name == name);
    if let Some((scene, run)) = named.and_then(|scene| Some((scene, scene.run.as_ref()?))) {
        return Some((scene, run));
    }

    let play: Vec<&str> = scenes
        .iter()
        .filter(|scene| scene.run.is_some())
        .map(|scene| scene.parsed.name.as_str())
        .collect();

    diagnostics.push(match named {
        Some(scene) => {
            let message = format!("nothing happens in the scene `{name}`");
            let help = "give it a `protocol`, and a `story` or a `demo`";
            Diagnostic::error(scene.parsed.span.clone(), message).help(help)
        }
        None => {
            let path = format!("{}/scenes.toml", content.name);
            let source = Source::new(path, "");
            let message = format!("there is no scene `{name}` with a protocol");
            Diagnostic::error(source.span(0..0), message)
                .help(suggest::unknown_name_help(name, play))
        }
    });

    None
}

/// Returns the scene of each slide, in the order of the slides.
pub(super) fn scenes_by_slide<'a>(deck: &Deck, scenes: &'a [Scene]) -> Vec<Option<&'a Scene>> {
    let by_name: BTreeMap<&str, &Scene> = scenes
        .iter()
        .map(|scene| (scene.parsed.name.as_str(), scene))
        .collect();
    let scene = |slide: &Slide| by_name.get(slide.scene.as_deref()?).copied();
    deck.slides.iter().map(scene).collect()
}

/// Removes the questions that stand in for a headline until a story ends. Those of games and
/// exercises stay.
fn remove_questions(deck: &mut Deck, scenes: &[Scene]) {
    let mut story_scenes = BTreeSet::new();
    for scene in scenes {
        let Some(play) = scene.play() else { continue };
        let is_game = play.find.as_ref().is_some_and(|query| query.is_dare);
        if !is_game && scene.parsed.exercise.is_none() {
            story_scenes.insert(&scene.parsed.name);
        }
    }

    for slide in &mut deck.slides {
        let had_story = slide
            .scene
            .as_ref()
            .is_some_and(|name| story_scenes.contains(name));
        if had_story && !slide.heading_text().is_empty() {
            slide.question = Caption::default();
        }
    }
}
