//! An exercise as its page carries it, for `web/exercise/`.

use crate::page::player::wire::json::to_fields;
use crate::page::player::wire::json::{Fields, json_array};
use crate::page::player::wire::scene::{SceneMode, WireScene};
use crate::page::player::wire::story::WireStory;
use draw::stage::for_player::PictureData;
use scene::Scene;
use scene::exercise::variant::Variant;
use serde::Serialize;
use ts_rs::TS;

/// The scene of an exercise, with the runs and the picture of each variant.
#[derive(Serialize, TS)]
#[serde(rename_all = "camelCase")]
pub struct WireExercise<'a> {
    #[serde(flatten)]
    #[ts(skip)]
    scene: WireScene<'a>,
    variants: Vec<WireVariant<'a>>,
    /// The places in each variant's picture, or the index of an earlier variant with the same.
    #[ts(type = "(PictureData | number | null)[]")]
    variant_pictures: Vec<VariantPicture>,
}

#[derive(PartialEq, Serialize)]
#[serde(untagged)]
enum VariantPicture {
    Own(Option<Fields>),
    SameAs(usize),
}

json_array! {
    /// The settings of a variant's diagram, and the runs that explain its answers.
    struct WireVariant<'a> {
        diagram: Option<serde_json::Value> as "any",
        runs: Vec<WireExampleRun<'a>>,
    }
}

json_array! {
    /// A run to watch.
    struct WireExampleRun<'a> {
        story: WireStory<'a>,
        sentences: &'a [String],
    }
}

impl<'a> WireExercise<'a> {
    /// Returns an exercise without variants.
    pub(crate) fn new(scene: &'a Scene) -> Option<WireExercise<'a>> {
        let mut scene = WireScene::new(scene, SceneMode::Playing)?;
        // The search has ignored the claims, so its runs must not stop at them.
        let claims = &mut scene.run.claims;
        claims.states.clear();
        claims.steps.clear();
        claims.judges.clear();

        Some(WireExercise {
            scene,
            variants: Vec::new(),
            variant_pictures: Vec::new(),
        })
    }

    /// Adds a variant, with the scene that shows it and the places in the picture of that.
    pub(crate) fn add_variant(
        &mut self,
        variant: &'a Variant,
        shown: &Scene,
        places: Option<&PictureData>,
    ) {
        let runs = variant.runs.iter().map(|run| WireExampleRun {
            story: WireStory::from_schedule(&run.schedule),
            sentences: &run.sentences,
        });
        let diagram = shown.picture.diagram();
        self.variants.push(WireVariant {
            diagram: diagram.map(|diagram| diagram.to_wire()),
            runs: runs.collect(),
        });

        // Most variants have the same layout, and one without runs needs none.
        let places = if variant.runs.is_empty() {
            None
        } else {
            places
        };
        let own = VariantPicture::Own(places.map(to_fields));
        let earlier = self.variant_pictures.iter().position(|other| *other == own);
        self.variant_pictures
            .push(earlier.map_or(own, VariantPicture::SameAs));
    }
}
