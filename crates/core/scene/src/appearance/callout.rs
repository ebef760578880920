//! The callouts of a scene: a few words that point at actors, or at one of their values.

use crate::cast::Actor;
use std::sync::Arc;

/// A few words that point at something in the picture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Callout {
    /// The actors that it is about.
    pub actors: Vec<Actor>,
    /// The register that it points at in each of them, instead of their shapes.
    pub register: Option<String>,
    /// The entry of a list that it points at, counted from 1. `None` means the one that has just
    /// changed, or else the last.
    pub entry: Option<usize>,
    /// Its text.
    pub text: String,
}

/// The callouts of a scene: those of its opening picture, and then those of each beat.
#[derive(Clone, Debug, Default)]
pub struct Callouts {
    by_moment: Arc<Vec<Vec<Callout>>>,
}

impl Callouts {
    /// Takes those of each moment.
    pub(crate) fn new(by_moment: Vec<Vec<Callout>>) -> Callouts {
        Callouts {
            by_moment: Arc::new(by_moment),
        }
    }

    /// Returns those that are shown after this many beats.
    pub fn after(&self, n_beats: usize) -> &[Callout] {
        self.by_moment.get(n_beats).map_or(&[], Vec::as_slice)
    }

    /// Lists those of each moment, unless there are none at all.
    pub fn by_moment(&self) -> Option<&[Vec<Callout>]> {
        if self.by_moment.iter().all(Vec::is_empty) {
            return None;
        }
        Some(&self.by_moment)
    }

    /// Translates their texts.
    pub(crate) fn translate(&mut self, translate_text: &dyn Fn(&str) -> String) {
        for callout in Arc::make_mut(&mut self.by_moment).iter_mut().flatten() {
            callout.text = translate_text(&callout.text);
        }
    }
}
