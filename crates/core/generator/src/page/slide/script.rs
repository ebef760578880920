//! Chooses the smallest script that can show a slide, and serializes its scene for that.

use crate::page::context::BakedContext;
use crate::page::embed;
use crate::page::player::parts;
use crate::page::player::wire::json::to_non_empty_fields;
use crate::page::player::wire::scene::WireScene;
use crate::page::renderer::PageRenderer;
use crate::page::slide::text;
use draw::stage::for_player::PictureData;
use scene::Scene;
use std::collections::BTreeMap;
use tera::Value;

/// What plays the scene of one slide.
pub(super) struct Player {
    /// The names of its scripts.
    pub bundles: Vec<&'static str>,
    /// The scene or its film, safe inside a `<script>` element.
    pub json: String,
    /// What else the page needs if it only replays.
    pub baked: Option<BakedContext>,
}

impl PageRenderer<'_> {
    /// Returns the player for the slide at `index`, if its scene plays. `pictures` has the data of
    /// each cast.
    pub(super) fn prepare_player(
        &self,
        index: usize,
        scene: &Scene,
        pictures: BTreeMap<String, PictureData>,
    ) -> Option<Player> {
        let mut wire = WireScene::new(scene, self.scene_mode)?;
        wire.pictures = Some(pictures);
        let fields = to_non_empty_fields(&wire);

        let bundles = if self.templates.scripts.is_custom("player") {
            vec!["player"]
        } else {
            let slide = &self.deck.slides[index];
            let has_lists = parts::has_list_nodes(&fields);
            parts::select_bundles(slide, scene, &wire, has_lists, self.is_cover(index))
        };
        Some(Player {
            bundles,
            json: embed::to_script_safe_json(&fields),
            baked: None,
        })
    }

    /// Joins the scripts that the slide at `index` needs, with the `bundles` that play its scene.
    pub(super) fn select_script(
        &self,
        index: usize,
        bundles: &[&'static str],
        is_baked: bool,
    ) -> Value {
        let scene = self.scenes[index];
        let diagram = scene.and_then(|scene| Some(scene.picture.diagram()?.name()));
        let has_figure = scene.is_some_and(|scene| scene.parsed.algorithm().is_some());

        let mut names = Vec::from_iter(diagram);
        if !bundles.is_empty() {
            names.extend(bundles);
        } else if text::has_only_text(&self.deck.slides[index]) && !has_figure {
            names.push(self.script_for_text());
        } else {
            names.push("reader");
        }
        // The replayer has a part for that.
        if self.shows_progress(index) && !is_baked {
            names.push("progress");
        }
        self.templates.scripts.join(names)
    }
}
