//! Searches one scene and its protocol while an author waits.

use crate::slice::{
    SCENES_FILE, decode_text_file, reduce_deck_to_offset_context, scene_names_and_ranges,
};
use diagnostic::Diagnostics;
use generator::deck::image::has_image_extension;
use generator::scene::Scene;
use generator::site::{self, Inputs, Progress};
use generator::verify::SearchMode;
use generator::verify::session::SearchEvent;
use std::collections::BTreeMap;
use std::ops::ControlFlow;

/// The maximum number of states in one search. More take longer than an author wants to wait; the
/// next build finishes the search in the background.
const STATES_MAX: u64 = 100_000;

/// Searches a scene. Returns it with the results, and the diagnostics. `inputs` is unchanged
/// afterwards; it only lends its images.
pub fn model_check_scene(inputs: &mut Inputs, name: &str) -> (Option<Scene>, Diagnostics) {
    let scenes =
        decode_text_file(inputs, SCENES_FILE).map_or(String::new(), |source| source.text.clone());
    let range = scene_names_and_ranges(&scenes)
        .into_iter()
        .find(|(it, _)| *it == name);

    // The sentences of a story can show images, so the slice needs them. Moving is cheaper than
    // copying.
    let mut images = take_images(inputs);
    let mut slice = reduce_deck_to_offset_context(
        inputs,
        SCENES_FILE,
        range.map_or(0, |(_, range)| range.start),
    );
    slice.content.files.append(&mut images);
    slice.searches = SearchMode::Run;

    let mut diagnostics = Diagnostics::new();
    let mut on_progress = |progress: Progress<'_>| match progress {
        Progress::Searches(SearchEvent::Search { states, .. }) if states > STATES_MAX => {
            ControlFlow::Break(())
        }
        _ => ControlFlow::Continue(()),
    };
    let content = site::load_content(&slice, &mut on_progress, &mut diagnostics);
    inputs.content.files.append(&mut take_images(&mut slice));

    let mut scenes = content.scenes.into_iter();
    (scenes.find(|scene| scene.name == name), diagnostics)
}

fn take_images(inputs: &mut Inputs) -> BTreeMap<String, Vec<u8>> {
    let files = &mut inputs.content.files;
    files
        .extract_if(.., |name, _| has_image_extension(name))
        .collect()
}
