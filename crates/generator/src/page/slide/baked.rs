//! Decides which slides replay baked runs, and turns their films into the parts of their pages.

use crate::page::context::BakedContext;
use crate::page::embed;
use crate::page::renderer::PageRenderer;
use crate::page::slide::script::Player;
use crate::rules::view::render_card;
use bake::film::{Film, View};
use bake::obstacle::Obstacle;
use bake::shots::{BakedSlide, RuleCard, film_slide};
use bake::tree::RunTree;
use draw::stage::SlidePicture;
use scene::Scene;
use std::fmt;

/// A scene that keeps the simulator, although its deck has the key `bake`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SimulatedScene {
    /// Its name.
    pub name: String,
    /// The reason.
    pub reason: SimulationReason,
}

/// Why a scene is not baked. It prints as the end of the sentence "… because …".
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SimulationReason {
    /// Those may expect the data of the simulator.
    OwnTemplates,
    /// The scene itself is the reason.
    Scene(Obstacle),
}

impl fmt::Display for SimulationReason {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            SimulationReason::OwnTemplates => {
                write!(f, "the deck has its own scripts or page templates")
            }
            SimulationReason::Scene(obstacle) => obstacle.fmt(f),
        }
    }
}

/// The runs of a slide, or why it has to simulate them.
pub(crate) type Baking = Result<RunTree, SimulationReason>;

impl PageRenderer<'_> {
    /// Returns `None` if the deck does not ask for baking, or the slide at `index` does not play.
    fn try_baking(&self, index: usize) -> Option<&Baking> {
        let scene = self.scenes[index].filter(|_| self.deck.settings.bakes_runs)?;
        scene.play()?;
        Some(self.bakings[index].get_or_init(|| {
            if self.templates.has_custom_code {
                return Err(SimulationReason::OwnTemplates);
            }
            RunTree::explore(scene, self.is_cover(index)).map_err(SimulationReason::Scene)
        }))
    }

    /// Returns the runs of the slide at `index`, if it is baked.
    pub(crate) fn baked_runs(&self, index: usize) -> Option<&RunTree> {
        self.try_baking(index)?.as_ref().ok()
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

    /// Films the runs of the slide at `index`, and returns its picture and what plays it.
    pub(super) fn bake_slide(&self, index: usize, runs: &RunTree) -> (SlidePicture, Player) {
        let storyboard = self.storyboards.of_slide(index).expect("it has runs");
        let scene = storyboard.scene();
        let run = scene.run.as_ref().expect("it has runs");
        let has_rule_view = !run.play.is_scripted() && !self.is_cover(index);
        let render_rule = |card: RuleCard<'_>| {
            let html = has_rule_view.then(|| render_card(run, scene.picture.palette(), card));
            html.unwrap_or_default()
        };

        let BakedSlide {
            picture,
            film,
            sentences,
            rule_cards,
        } = film_slide(storyboard, runs, self.caption_height(index), &render_rule);
        let bundles = self.select_replayer(index, scene, &film, has_rule_view);
        let player = Player {
            json: embed::to_script_safe_json(&film),
            baked: Some(BakedContext {
                words: self.templates.scripts.translations_for(&bundles),
                sentences,
                rule_cards,
            }),
            bundles,
        };
        (picture, player)
    }

    /// Returns the names of the scripts that replay the film of the slide at `index`: the core, and
    /// the parts in `web/replay/parts/` that it needs.
    fn select_replayer(
        &self,
        index: usize,
        scene: &Scene,
        film: &Film,
        has_rule_view: bool,
    ) -> Vec<&'static str> {
        let slide = &self.deck.slides[index];
        let has_answers = scene.play().is_some_and(|play| !play.answers().is_empty());
        let asks = has_answers || !slide.question.html.is_empty();
        let any_view = |has: fn(&View) -> bool| film.views.iter().any(has);
        let bundles = [
            ("replay/core", true),
            ("replay/cover", self.is_cover(index)),
            ("replay/guess", asks),
            ("replay/hint", self.shows_legend(index)),
            ("replay/lists", any_view(|view| !view.lists.is_empty())),
            ("replay/progress", self.shows_progress(index)),
            ("replay/rule", has_rule_view),
            ("replay/summary", index + 1 == self.deck.slides.len()),
            ("replay/tallies", any_view(|view| !view.tallies.is_empty())),
            ("replay/timers", any_view(|view| !view.timers.is_empty())),
        ];
        let used = bundles.into_iter().filter(|(_, is_used)| *is_used);
        used.map(|(name, _)| name).collect()
    }
}
