//! The stages of a build up to drawing, and their result: a deck whose scenes have run.

use crate::page::templates::built_in::TemplateFiles;
use crate::site::check::{CheckResults, SearchScope, check_claims};
use crate::site::inputs::{Folder, Inputs, Progress, ProgressCallback};
use crate::site::parse::{DeckParser, ParsedContent};
use crate::site::read::DeckReader;
use crate::site::read::templates::merge_with_built_in_templates;
use deck::Deck;
use diagnostic::{Diagnostic, Diagnostics, Source, has_errors, suggest};
use draw::style::look::RoleLooks;
use markup::image::ImageSet;
use scene::Scene;
use scene::assemble::{Assembler, ChosenColours};
use scene::run::Run;
use scene::run::search_results::SceneSearchResults;
use std::ops::ControlFlow;
use std::sync::Arc;
use table::translation::Translation;
use verify::cache::ResultCache;
use verify::claims::ClaimVerdict;
use verify::session::Verdict;
use verify::{Budget, SearchMode, outside};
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
    /// The images in its texts.
    pub images: ImageSet,
    /// The scenes.
    pub scenes: Vec<Scene>,
    /// The results of searches.
    pub verdicts: Vec<Verdict>,
    /// Those that belong to each scene, in the order of the scenes. Empty after an earlier error.
    pub scene_results: Vec<SceneSearchResults>,
    /// The verdict of each claim.
    pub claims: Vec<ClaimVerdict>,
    /// The number of searches that were postponed.
    pub n_postponed: usize,
    /// The search results to save for the next build.
    pub search_cache: ResultCache,
}

/// Gives each scene its run and its opening picture.
fn run_scenes(
    parsed: ParsedContent,
    checked: CheckResults,
    inputs: &Inputs,
    diagnostics: &mut Diagnostics,
) -> Content {
    let assembler = Assembler::new(
        parsed.scenes,
        parsed.scene_texts,
        &checked.verification.findings,
        diagnostics,
    );
    let colours = ChosenColours {
        settings: &parsed.value_settings,
        warns_if_unused: parsed.is_complete,
    };
    let scenes = assembler.finish(colours, diagnostics);
    if inputs.extras.advice && !has_errors(diagnostics) {
        outside::warn_about_crashing_clients(&parsed.protocols, &scenes, diagnostics);
    }
    if inputs.extras.advice || inputs.searches == SearchMode::Strict {
        diagnostics.extend(checked.verification.unchecked_claims);
    }

    Content {
        deck: parsed.deck,
        looks: parsed.looks,
        words: parsed.words,
        images: parsed.images,
        scenes,
        verdicts: checked.verification.verdicts,
        scene_results: checked.verification.findings,
        claims: checked.verification.claims,
        n_postponed: checked.verification.n_postponed,
        search_cache: checked.cache,
    }
}

impl Content {
    /// Reads, parses, checks and runs a deck. Each of these stages adds its errors and warnings to
    /// `diagnostics`, and passes on whatever is valid, so that one build reports all errors.
    pub fn load(
        reader: &DeckReader<'_>,
        translation: Option<&Translation>,
        template_files: &TemplateFiles,
        on_progress: &mut ProgressCallback<'_>,
        diagnostics: &mut Diagnostics,
    ) -> Content {
        let budget = reader.inputs().searches.into();
        Content::load_within(
            reader,
            translation,
            template_files,
            budget,
            SearchScope::AllScenes,
            on_progress,
            diagnostics,
        )
    }

    /// Like [`Content::load`], but searches only what `budget` and `scope` allow.
    pub(super) fn load_within(
        reader: &DeckReader<'_>,
        translation: Option<&Translation>,
        template_files: &TemplateFiles,
        budget: Budget,
        scope: SearchScope,
        on_progress: &mut ProgressCallback<'_>,
        diagnostics: &mut Diagnostics,
    ) -> Content {
        // Read the settings and the table, whichever format that has.
        let inputs = reader.inputs();
        let sources = reader.read(translation, template_files, diagnostics);

        // Parse the protocols, the scenes that play them, and the rows that show those.
        let parsed = DeckParser::new(sources).parse(diagnostics);

        // Check every claim with the model checker, unless its result is cached.
        let checked = check_claims(inputs, &parsed, budget, scope, on_progress, diagnostics);

        // Run each scene, with what the searches have found.
        run_scenes(parsed, checked, inputs, diagnostics)
    }
}

/// Parses a deck and searches its protocols, without rendering pages. Adds errors and warnings to
/// `diagnostics`.
pub fn load_content(
    inputs: &Inputs,
    on_progress: &mut ProgressCallback<'_>,
    diagnostics: &mut Diagnostics,
) -> Content {
    load_content_within(inputs, inputs.searches.into(), on_progress, diagnostics)
}

/// Like [`load_content`], but searches only as much as `budget` allows.
pub fn load_content_within(
    inputs: &Inputs,
    budget: Budget,
    on_progress: &mut ProgressCallback<'_>,
    diagnostics: &mut Diagnostics,
) -> Content {
    let files = merge_with_built_in_templates(&inputs.templates, diagnostics);
    let reader = DeckReader::new(inputs);
    let scope = SearchScope::AllScenes;
    Content::load_within(
        &reader,
        None,
        &files,
        budget,
        scope,
        on_progress,
        diagnostics,
    )
}

/// Parses and checks a deck in one language, and returns it with its templates. Returns `None` if
/// that translation cannot be loaded.
pub fn load_for_export(
    inputs: &Inputs,
    language: Option<&str>,
    diagnostics: &mut Diagnostics,
) -> Option<(Content, TemplateFiles)> {
    let reader = DeckReader::new(inputs);
    let translation = match language {
        Some(tag) => Some(reader.translation(tag, diagnostics)?),
        None => None,
    };
    let translation = translation.as_ref();
    let files = merge_with_built_in_templates(&inputs.templates, diagnostics);
    let on_progress = &mut |_: Progress<'_>| ControlFlow::Continue(());
    let content = Content::load(&reader, translation, &files, on_progress, diagnostics);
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
