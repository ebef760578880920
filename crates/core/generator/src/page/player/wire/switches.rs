//! The variants of a scene to which readers can switch: with a line changed, or with other numbers.

use crate::page::player::wire::json::{Fields, json_array, to_fields, to_non_empty_fields};
use crate::page::player::wire::picture::WirePicture;
use crate::page::player::wire::run::WireRun;
use crate::page::player::wire::story::{WireClick, WireDare, WireStory};
use scene::Scene;
use scene::run::Run;
use serde::Serialize;

json_array! {
    /// A line that readers may strike out, with the run that then violates a claim; or the numbers
    /// that they may choose, with everything in the scene that is then different.
    struct WireSwitch<'a> {
        label: &'a str,
        /// What a search has found in this variant.
        summary: String,
    }
    optional {
        judges_only_states: bool,
        story: Option<WireStory<'a>>,
        dare: Option<WireDare>,
        changes: SceneChanges<'a> as "Partial<WireScene>",
    }
}

/// A scene with other numbers. A page only gets the fields that differ from the original.
#[derive(Serialize)]
#[serde(transparent)]
pub(crate) struct SceneChanges<'a> {
    different_fields: Fields,
    #[serde(skip)]
    run: WireRun<'a>,
}

/// Lists the lines that readers may strike out or insert, then those that they may restore, and
/// then the numbers that they may choose.
pub(crate) fn list_switches<'a>(
    scene: &'a Scene,
    run: &'a Run,
    original: &WireRun<'_>,
) -> Vec<WireSwitch<'a>> {
    let mut switches: Vec<_> = run.switch_variants.iter().map(WireSwitch::new).collect();
    for label in run.play.switches().restorable() {
        switches.push(WireSwitch {
            label,
            summary: String::new(),
            judges_only_states: None,
            story: None,
            dare: None,
            changes: None,
        });
    }
    if !scene.number_variants.is_empty() {
        let original = to_fields(original);
        let variants = scene.number_variants.iter();
        switches.extend(variants.filter_map(|variant| WireSwitch::for_numbers(variant, &original)));
    }
    switches
}

impl<'a> WireSwitch<'a> {
    fn new(variant: &'a Run) -> WireSwitch<'a> {
        let Run { play, findings, .. } = variant;
        let has_verdict = play.story().verdict.is_some();
        WireSwitch {
            label: play.variant_label().unwrap_or_default(),
            summary: findings.summary.clone(),
            judges_only_states: Some(!play.judges_steps()),
            story: Some(has_verdict.then(|| WireStory::new(play.story()))),
            dare: findings.dare.as_ref().map(|dare| Some(WireDare::new(dare))),
            changes: None,
        }
    }

    fn for_numbers(scene: &'a Scene, original: &Fields) -> Option<WireSwitch<'a>> {
        let variant = scene.run.as_ref()?;
        let mut run = WireRun::new(variant);
        // The run that a search has found is only played on request, so a variant has no story.
        run.told = None;

        // A field that has become empty is a difference, too.
        let mut different_fields = to_fields(&run);
        different_fields.retain(|name, value| name == "told" || original.get(name) != Some(value));
        different_fields.extend(to_non_empty_fields(&WirePicture::new(scene, &variant.play)));

        Some(WireSwitch {
            summary: variant.findings.summary_sentence(),
            dare: Some(variant.findings.dare.as_ref().map(WireDare::new)),
            changes: Some(SceneChanges {
                different_fields,
                run,
            }),
            ..WireSwitch::new(variant)
        })
    }

    pub fn list_clicks(&self) -> Vec<&WireClick> {
        let mut clicks = Vec::new();
        if let Some(Some(story)) = &self.story {
            clicks.extend(&story.clicks);
        }
        if let Some(Some(dare)) = &self.dare {
            clicks.extend(dare.clicks());
        }
        if let Some(changes) = &self.changes {
            clicks.extend(changes.run.list_clicks());
        }
        clicks
    }
}
