//! Searches one scene and its protocol while an author waits.

use crate::slice::{decode_text_file, reduce_deck_to_offset_context, scene_names_and_ranges};
use checker::result::SearchResult;
use diagnostic::Diagnostics;
use generator::site::read::deck_files::SCENES_FILE;
use generator::site::{self, Inputs, Progress};
use markup::image::has_image_extension;
use scene::Scene;
use std::collections::BTreeMap;
use std::ops::ControlFlow;
use verify::session::SearchEvent;
use verify::{Budget, SearchMode};

/// The maximum number of states in one search. More take longer than an author wants to wait; the
/// next build finishes the search in the background.
pub(super) const STATES_MAX: u64 = 100_000;

/// The budget for a question about one scene, in which the searches of its protocol are of no
/// interest and end almost at once.
pub(super) const SCENE_ONLY: Budget = Budget {
    mode: SearchMode::Run,
    protocol_states_max: 1_000,
    protocol_runs_max: 1,
};

/// A scene after its search.
pub struct CheckedScene {
    /// The scene with the results, unless it has errors.
    pub scene: Option<Scene>,
    /// The result for everything that its readers can do, unless the search has been stopped.
    pub result: Option<SearchResult>,
    /// Its errors and warnings.
    pub diagnostics: Diagnostics,
}

/// Searches a scene. `inputs` is unchanged afterwards; it only lends its images.
pub fn model_check_scene(inputs: &mut Inputs, name: &str, budget: Budget) -> CheckedScene {
    let scenes =
        decode_text_file(inputs, SCENES_FILE).map_or(String::new(), |source| source.text.clone());
    let range = scene_names_and_ranges(&scenes)
        .into_iter()
        .find(|(scene, _)| *scene == name);

    // The sentences of a story can show images, so the slice needs them. Moving is cheaper than
    // copying.
    let mut images = take_images(inputs);
    let mut slice = reduce_deck_to_offset_context(
        inputs,
        SCENES_FILE,
        range.map_or(0, |(_, range)| range.start),
    );
    slice.content.files.append(&mut images);

    let mut diagnostics = Diagnostics::new();
    let mut on_progress = |progress: Progress<'_>| match progress {
        Progress::Searches(SearchEvent::Search { states, .. }) if states > STATES_MAX => {
            ControlFlow::Break(())
        }
        _ => ControlFlow::Continue(()),
    };
    let content = site::load_content_within(&slice, budget, &mut on_progress, &mut diagnostics);
    inputs.content.files.append(&mut take_images(&mut slice));

    let mut results = content.scene_results.into_iter();
    let scenes = content.scenes.into_iter();
    let (scene, result) = scenes
        .map(|scene| (scene, results.next().and_then(|results| results.own)))
        .find(|(scene, _)| scene.parsed.name == name)
        .unzip();
    CheckedScene {
        scene,
        result: result.flatten(),
        diagnostics,
    }
}

fn take_images(inputs: &mut Inputs) -> BTreeMap<String, Vec<u8>> {
    let files = &mut inputs.content.files;
    files
        .extract_if(.., |name, _| has_image_extension(name))
        .collect()
}
