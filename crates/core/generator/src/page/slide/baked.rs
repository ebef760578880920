//! Decides which slides replay baked runs, and turns their films into the parts of their pages.

use crate::page::context::BakedContext;
use crate::page::embed;
use crate::page::renderer::PageRenderer;
use crate::page::slide::script::Player;
use crate::page::slide_parts::{Baking, SimulationReason};
use crate::rules::view::render_card;
use bake::film::{Film, View};
use bake::shots::{BakedSlide, RuleCard, film_slide};
use bake::tree::RunTree;
use scene::Scene;

/// A scene that keeps the simulator, although its deck has the key `bake`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SimulatedScene {
    /// Its name.
    pub name: String,
    /// The reason.
    pub reason: SimulationReason,
}

impl PageRenderer<'_> {
    /// Returns `None` if the deck does not ask for baking, or the slide at `index` does not play.
    fn try_baking(&self, index: usize) -> Option<&Baking> {
        let scene = self.scenes[index].filter(|_| self.deck.settings.bakes_runs)?;
        scene.play()?;
        Some(self.bakings[index].get_or_init(|| {
            let options = (self.caption_height(index), self.is_cover(index));
            self.reuse_or_make(index, options, || self.bake_slide(index, scene))
        }))
    }

    /// Finds the runs of the slide at `index`, and films them.
    fn bake_slide(&self, index: usize, scene: &Scene) -> Baking {
        if self.templates.scripts.is_custom("player") {
            return Err(SimulationReason::OwnPlayer);
        }
        let runs =
            RunTree::explore(scene, self.is_cover(index)).map_err(SimulationReason::Scene)?;

        let storyboard = self.storyboards.of_slide(index).expect("it has a scene");
        let run = scene.run.as_ref().expect("it has runs");
        let has_rule_view = self.has_baked_rule_view(index, scene);
        let render_rule = |card: RuleCard<'_>| {
            let html = has_rule_view.then(|| render_card(run, scene.picture.palette(), card));
            html.unwrap_or_default()
        };
        let caption_height = self.caption_height(index);
        Ok(film_slide(storyboard, &runs, caption_height, &render_rule))
    }

    fn has_baked_rule_view(&self, index: usize, scene: &Scene) -> bool {
        scene.play().is_some_and(|play| !play.is_scripted()) && !self.is_cover(index)
    }

    /// Returns the picture and the film of the slide at `index`, if it is baked.
    pub(crate) fn baked_slide(&self, index: usize) -> Option<&BakedSlide> {
        self.try_baking(index)?.as_ref().ok()
    }

    /// Counts the slides that play. Returns `None` if the deck does not ask for baking.
    pub(crate) fn count_slides_to_bake(&self) -> Option<usize> {
        let tried = (0..self.scenes.len()).filter_map(|index| self.try_baking(index));
        self.deck.settings.bakes_runs.then(|| tried.count())
    }

    /// Lists the scenes that the key `bake` does not apply to, in the order of their first slides.
    pub(crate) fn list_simulated_scenes(&self) -> Vec<SimulatedScene> {
        let mut scenes = Vec::new();
        for (index, scene) in self.scenes.iter().enumerate() {
            if let Some(scene) = scene
                && let Some(Err(reason)) = self.try_baking(index)
            {
                let name = scene.parsed.name.clone();
                let entry = SimulatedScene {
                    name,
                    reason: *reason,
                };
                if !scenes.contains(&entry) {
                    scenes.push(entry);
                }
            }
        }
        scenes
    }

    /// Returns what plays the baked slide at `index`.
    pub(super) fn prepare_replayer(
        &self,
        index: usize,
        scene: &Scene,
        baked: &BakedSlide,
    ) -> Player {
        let bundles = self.select_replayer(index, scene, &baked.film);
        Player {
            json: embed::to_script_safe_json(&baked.film),
            baked: Some(BakedContext {
                words: self.templates.scripts.translations_for(&bundles),
                sentences: baked.sentences.clone(),
                rule_cards: baked.rule_cards.clone(),
            }),
            bundles,
        }
    }

    /// Returns the names of the scripts that replay the film of the slide at `index`: the core, and
    /// the parts in `web/replay/parts/` that it needs.
    fn select_replayer(&self, index: usize, scene: &Scene, film: &Film) -> Vec<&'static str> {
        let slide = &self.deck.slides[index];
        let has_answers = scene.play().is_some_and(|play| !play.answers().is_empty());
        let asks = has_answers || !slide.question.html.is_empty();
        let any_view = |has: fn(&View) -> bool| film.views.iter().any(has);
        let bundles = [
            ("replay/core", true),
            ("replay/cover", self.is_cover(index)),
            ("replay/guess", asks),
            ("replay/lists", any_view(|view| !view.lists.is_empty())),
            ("replay/progress", self.shows_progress(index)),
            ("replay/rule", self.has_baked_rule_view(index, scene)),
            ("replay/summary", index + 1 == self.deck.slides.len()),
            ("replay/tallies", any_view(|view| !view.tallies.is_empty())),
            ("replay/timers", any_view(|view| !view.timers.is_empty())),
        ];
        let used = bundles.into_iter().filter(|(_, is_used)| *is_used);
        used.map(|(name, _)| name).collect()
    }
}
