//! Turns parsed scenes and the results of their searches into scenes with runs and pictures.

use crate::deck::settings::ValueSetting;
use crate::diagnostic::Diagnostics;
use crate::moment::colouring::{WordStyles, build_palette, choose_word_styles};
use crate::moment::opening::build_opening_picture;
use crate::moment::space::reserve_space;
use crate::scene::exercise::variant::Variant;
use crate::scene::picture::callout::Callouts;
use crate::scene::picture::reserved_space::ReservedSpace;
use crate::scene::picture::still::{reserve_space_per_series, series_start_index};
use crate::scene::run::Run;
use crate::scene::run::search_results::{SceneSearchResults, build_runs, build_variant_run};
use crate::scene::texts::SceneTexts;
use crate::scene::{ParsedScene, Scene};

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

    let series = reserve_space_per_series(&scenes);
    let own_spaces: Vec<Option<ReservedSpace>> = (scenes.iter().zip(&runs))
        .map(|(scene, run)| Some(reserve_space(run.as_ref()?, &scene.cast)))
        .collect();
    let spaces: Vec<&ReservedSpace> = (scenes.iter().zip(&own_spaces).enumerate())
        .map(|(index, (scene, own))| match own {
            Some(space) => space,
            None => &series[&series_start_index(index, scene)],
        })
        .collect();
    let styles = choose_word_styles(&scenes, &spaces, settings, has_all_scenes, diagnostics);

    let assemble = |(index, (parsed, run))| Scene {
        number_variants: assemble_number_variants(
            &parsed,
            results.get(index),
            spaces[index],
            &styles[index],
        ),
        ..assemble_scene(parsed, run, spaces[index], &styles[index])
    };
    scenes
        .into_iter()
        .zip(runs)
        .enumerate()
        .map(assemble)
        .collect()
}

fn assemble_scene(
    parsed: ParsedScene,
    run: Option<Run>,
    space: &ReservedSpace,
    styles: &WordStyles,
) -> Scene {
    let palette = build_palette(&parsed, space, styles);
    let play = run.as_ref().map(|it| &it.play);
    Scene {
        picture: build_opening_picture(&parsed, play, space, palette.into()),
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
    let results = results.map_or(&[][..], |it| &it.number_variants);
    let variants = &scene.number_variants;
    let runs: Vec<Option<Run>> = (variants.iter().enumerate())
        .map(|(index, it)| Some(build_variant_run(it.play.as_ref()?, results, index)))
        .collect();
    let reserve = |index: usize| {
        let cast = &variants[index].cast;
        Some((cast, reserve_space(runs[index].as_ref()?, cast)))
    };
    let drawn = scene.variant_indices_with_new_cast().into_iter();
    let spaces: Vec<_> = drawn.filter_map(reserve).collect();

    let assemble = |(variant, run): (&ParsedScene, Option<Run>)| {
        let other = spaces.iter().find(|(cast, _)| **cast == variant.cast);
        assemble_scene(
            variant.clone(),
            run,
            other.map_or(space, |it| &it.1),
            styles,
        )
    };
    variants.iter().zip(runs).map(assemble).collect()
}

impl Scene {
    /// Returns the same exercise with other variants, in the same colours.
    pub(crate) fn with_exercise_variants(&self, variants: Vec<Variant>) -> Option<Scene> {
        let run = Run {
            exercise_variants: variants,
            ..self.run.clone()?
        };
        let space = reserve_space(&run, &self.parsed.cast);
        let palette = self.picture.palette.clone();
        Some(Scene {
            picture: build_opening_picture(&self.parsed, Some(&run.play), &space, palette),
            parsed: self.parsed.clone(),
            run: Some(run),
            number_variants: Vec::new(),
        })
    }

    /// Returns it without its story and its guess. It then plays only when it is clicked.
    pub(crate) fn without_story(mut self) -> Scene {
        let can_be_clicked =
            |run: &&mut Run| self.parsed.exercise.is_none() && !run.play.is_scripted();
        let Some(run) = self.run.as_mut().filter(can_be_clicked) else {
            return self;
        };
        let had_story = !run.play.story.beats.is_empty();
        // The protocol may have a runtime error that the story avoids. Its search reports that.
        let Ok(play) = run.play.with_story(Vec::new()) else {
            return self;
        };
        run.play = play;
        run.play.controls.is_guided = false;
        run.texts.sentences.clear();
        run.play.answers.clear();
        run.answers.clear();

        let options = &mut self.picture.options;
        options.callouts = Callouts::new(vec![options.callouts.after(0).to_vec()]);
        (options.arrows, options.preview, options.ask) = Default::default();
        // The story has made the clicks of the hidden roles.
        if had_story {
            options.hidden_roles.clear();
            for variant in &mut self.number_variants {
                variant.picture.options.hidden_roles.clear();
            }
        }
        self
    }
}
