//! Turns parsed scenes and the results of their searches into scenes with runs and pictures.

use crate::exercise::variant::Variant;
use crate::picture::colours::{WordStyles, build_palette, choose_word_styles};
use crate::picture::space::ReservedSpace;
use crate::picture::space::reserve_space;
use crate::picture::still::{reserve_space_per_series, series_start_index};
use crate::run::Run;
use crate::run::search_results::{SceneSearchResults, build_runs, build_variant_run};
use crate::texts::SceneTexts;
use crate::{ParsedScene, Picture, Scene};
use deck::settings::ValueSetting;
use diagnostic::Diagnostics;

/// Assembles the scenes of a deck, all at once, because they share colours and the places of right
/// answers. `results` may be empty, if nothing was searched. A setting for a value that no scene
/// shows is only reported if `has_all_scenes`.
pub fn assemble_scenes(
    scenes: Vec<ParsedScene>,
    texts: Vec<SceneTexts>,
    results: &[SceneSearchResults],
    settings: &[ValueSetting],
    has_all_scenes: bool,
    diagnostics: &mut Diagnostics,
) -> Vec<Scene> {
    let runs = build_runs(&scenes, texts, results, diagnostics);

    // A scene with a run has a space of its own. Still pictures share that of their series.
    let series_spaces = reserve_space_per_series(&scenes);
    let mut own_spaces = Vec::new();
    for (scene, run) in scenes.iter().zip(&runs) {
        own_spaces.push(run.as_ref().map(|run| reserve_space(run, &scene.cast)));
    }
    let mut spaces = Vec::new();
    for (index, scene) in scenes.iter().enumerate() {
        spaces.push(match &own_spaces[index] {
            Some(space) => space,
            None => &series_spaces[&series_start_index(index, scene)],
        });
    }

    let styles_by_scene =
        choose_word_styles(&scenes, &spaces, settings, has_all_scenes, diagnostics);

    let mut assembled = Vec::with_capacity(scenes.len());
    for (index, (parsed, run)) in scenes.into_iter().zip(runs).enumerate() {
        let space = spaces[index];
        let styles = &styles_by_scene[index];
        assembled.push(Scene {
            number_variants: assemble_number_variants(&parsed, results.get(index), space, styles),
            ..assemble_scene(parsed, run, space, styles)
        });
    }
    assembled
}

fn assemble_scene(
    parsed: ParsedScene,
    run: Option<Run>,
    space: &ReservedSpace,
    styles: &WordStyles,
) -> Scene {
    let palette = build_palette(&parsed, space, styles);
    let play = run.as_ref().map(|run| &run.play);
    Scene {
        picture: Picture::opening(&parsed, play, space, palette),
        parsed: parsed.into(),
        run,
        number_variants: Vec::new(),
    }
}

/// A variant is shown in the picture of the first one with its cast, or in that of the scene, so it
/// gets the same space and with it the same colours.
fn assemble_number_variants(
    scene: &ParsedScene,
    results: Option<&SceneSearchResults>,
    space: &ReservedSpace,
    styles: &WordStyles,
) -> Vec<Scene> {
    let results = results.map_or(&[][..], |results| &results.number_variants);
    let variants = &scene.number_variants;
    let mut runs = Vec::new();
    for (index, variant) in variants.iter().enumerate() {
        let play = variant.play.as_ref();
        runs.push(play.map(|play| build_variant_run(play, results, index)));
    }

    let mut spaces_by_cast = Vec::new();
    for index in scene.variant_indices_with_new_cast() {
        if let Some(run) = &runs[index] {
            let cast = &variants[index].cast;
            spaces_by_cast.push((cast, reserve_space(run, cast)));
        }
    }

    let mut assembled = Vec::with_capacity(variants.len());
    for (variant, run) in variants.iter().zip(runs) {
        let space = spaces_by_cast
            .iter()
            .find(|(cast, _)| **cast == variant.cast)
            .map_or(space, |(_, space_of_cast)| space_of_cast);
        assembled.push(assemble_scene(variant.clone(), run, space, styles));
    }
    assembled
}

impl Scene {
    /// Returns the same exercise with other variants, in the same colours.
    pub fn with_exercise_variants(&self, variants: Vec<Variant>) -> Option<Scene> {
        let run = Run {
            exercise_variants: variants,
            ..self.run.clone()?
        };
        let space = reserve_space(&run, &self.parsed.cast);
        let palette = self.picture.palette().clone();
        Some(Scene {
            picture: Picture::opening(&self.parsed, Some(&run.play), &space, palette),
            parsed: self.parsed.clone(),
            run: Some(run),
            number_variants: Vec::new(),
        })
    }

    /// Returns it without its story and its guess. It then plays only when it is clicked.
    pub fn without_story(mut self) -> Scene {
        let Some(run) = &mut self.run else {
            return self;
        };
        let can_be_clicked = self.parsed.exercise.is_none() && !run.play.is_scripted();
        if !can_be_clicked {
            return self;
        }

        let had_story = !run.play.story().beats.is_empty();
        // The protocol may have a runtime error that the story avoids. Its search reports that.
        let Ok(play) = run.play.without_story() else {
            return self;
        };
        run.play = play;
        run.texts.sentences.clear();
        run.answers.clear();

        self.picture.forget_sentences();

        // The story has made the clicks of the hidden roles.
        if had_story {
            self.picture.reveal_hidden_roles();
            for variant in &mut self.number_variants {
                variant.picture.reveal_hidden_roles();
            }
        }
        self
    }
}
