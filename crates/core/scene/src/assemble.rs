//! Turns parsed scenes and the results of their searches into scenes with runs and pictures.
//!
//! Scenes cannot be finished one by one. The scenes `prepare` and `promise` are on consecutive
//! slides and show the same request, which should have the same colour on both. But to know which
//! values a scene shows, we need its run. So an [`Assembler`] goes over the deck in three passes:
//!
//! 1. It builds each scene's [`Run`], and reserves space for the values that appear in it. In
//!    `promise`, the acceptor gets room for `promised 1` before it has promised, so that nothing
//!    has to move when it does.
//! 2. It chooses the colours of words, from the values of all scenes together.
//! 3. It builds each scene's opening [`Picture`] with that space and those colours.
//!
//! Every parsed scene becomes one [`Scene`], in the same order, even if its search was postponed or
//! has failed. It has a run exactly if it has a play.

use crate::cast::Cast;
use crate::picture::colours::{WordStyles, build_palette, choose_word_styles};
use crate::picture::space::{ReservedSpace, reserve_space, reserve_space_per_series};
use crate::picture::wiring::architecture::{DeckWiring, share_wires};
use crate::run::Run;
use crate::run::search_results::{RunBuilder, SceneSearchResults, build_variant_run};
use crate::texts::SceneTexts;
use crate::{ParsedScene, Picture, Scene};
use diagnostic::Diagnostics;
use markup::value_names::ValueSetting;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The scenes of a deck after the first pass, when they have runs but no pictures.
pub struct Assembler {
    drafts: Vec<Draft>,
}

/// The colours that the author has chosen for values in `deck.toml`.
#[derive(Clone, Copy, Default)]
pub struct ChosenColours<'a> {
    /// The setting of each value.
    pub settings: &'a [ValueSetting],
    /// Whether to warn about values that no scene shows. That would mislead if an error has left
    /// out some scenes.
    pub warns_if_unused: bool,
}

impl Assembler {
    /// Builds the run of each scene. `texts` and `results` are in the order of `scenes`, but
    /// `results` is empty if nothing was searched.
    pub fn new(
        scenes: Vec<ParsedScene>,
        texts: Vec<SceneTexts>,
        results: &[SceneSearchResults],
        diagnostics: &mut Diagnostics,
    ) -> Assembler {
        assert_eq!(scenes.len(), texts.len(), "each scene needs its texts");
        let postponed = SceneSearchResults::default();
        let mut runs = RunBuilder::new(&scenes);

        // Still pictures that continue each other form a series, and share one space.
        let series_spaces: BTreeMap<_, _> = reserve_space_per_series(&scenes)
            .into_iter()
            .map(|(first_scene, space)| (first_scene, Rc::new(space)))
            .collect();

        let wirings = share_wires(&scenes);

        let mut drafts = Vec::with_capacity(scenes.len());
        let inputs = scenes.into_iter().zip(texts).zip(wirings);
        for (index, ((parsed, texts), wiring)) in inputs.enumerate() {
            let results = results.get(index).unwrap_or(&postponed);
            let run = runs.build(&parsed, texts, results, diagnostics);
            let space = match &run {
                Some(run) => Rc::new(reserve_space(run, &parsed.cast)),
                None => series_spaces[&parsed.series_start(index)].clone(),
            };
            let mut draft = Draft::new(parsed, run, space, wiring);
            draft.add_number_variants(results);
            drafts.push(draft);
        }
        Assembler { drafts }
    }

    /// Chooses the colours of the deck, and gives each scene its opening picture.
    pub fn finish(self, colours: ChosenColours<'_>, diagnostics: &mut Diagnostics) -> Vec<Scene> {
        let scenes: Vec<_> = self.drafts.iter().map(|draft| &draft.parsed).collect();
        let spaces: Vec<_> = self.drafts.iter().map(|draft| &*draft.space).collect();
        let wirings: Vec<_> = self.drafts.iter().map(|draft| &draft.wiring).collect();
        let styles = choose_word_styles(
            &scenes,
            &spaces,
            &wirings,
            colours.settings,
            colours.warns_if_unused,
            diagnostics,
        );
        assert_eq!(styles.len(), self.drafts.len());

        self.drafts
            .into_iter()
            .zip(&styles)
            .map(|(draft, styles)| draft.into_scene(styles))
            .collect()
    }
}

/// A scene, or one of its variants, that only lacks its colours and its picture.
struct Draft {
    parsed: ParsedScene,
    run: Option<Run>,
    /// The room for its values, which it shares with the pictures that have to look like it.
    space: Rc<ReservedSpace>,
    wiring: DeckWiring,
    number_variants: Vec<Draft>,
}

impl Draft {
    fn new(
        parsed: ParsedScene,
        run: Option<Run>,
        space: Rc<ReservedSpace>,
        wiring: DeckWiring,
    ) -> Draft {
        assert_eq!(run.is_some(), parsed.play().is_some(), "a play has a run");
        Draft {
            parsed,
            run,
            space,
            wiring,
            number_variants: Vec::new(),
        }
    }

    /// Adds a draft for each combination of the numbers that readers may choose.
    fn add_number_variants(&mut self, results: &SceneSearchResults) {
        for (index, variant) in self.parsed.number_variants().iter().enumerate() {
            let play = variant.play().expect("only plays have variants");
            let run = build_variant_run(play, &results.number_variants, index);

            // A page has one picture for each cast, so variants with the same cast need the same
            // space, and with it the same colours.
            let space = match self.find_with_cast(&variant.cast) {
                Some(earlier) => earlier.space.clone(),
                None => Rc::new(reserve_space(&run, &variant.cast)),
            };
            let draft = Draft::new(variant.clone(), Some(run), space, DeckWiring::default());
            self.number_variants.push(draft);
        }
    }

    /// Returns the scene itself if it has this cast, or else the first of its variants that does.
    fn find_with_cast(&self, cast: &Cast) -> Option<&Draft> {
        std::iter::once(self)
            .chain(&self.number_variants)
            .find(|draft| draft.parsed.cast == *cast)
    }

    fn into_scene(self, styles: &WordStyles) -> Scene {
        let palette = build_palette(&self.parsed, &self.space, styles);
        let play = self.run.as_ref().map(|run| &run.play);
        let variants = self.number_variants.into_iter();
        Scene {
            picture: Picture::opening(&self.parsed, play, &self.space, palette, self.wiring),
            parsed: self.parsed.into(),
            run: self.run,
            number_variants: variants.map(|draft| draft.into_scene(styles)).collect(),
            ending: None,
        }
    }
}
