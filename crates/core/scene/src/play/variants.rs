//! Derives plays from a play: for a reader's choices, for homework, for exercises and for searches.
//!
//! A page cannot run the model checker. So if readers may strike out a line or change a number, the
//! build prepares a *variant* of the play for each choice, and searches it in advance. A variant
//! has a label, by which links refer to it.

use crate::play::homework::{Version, renumber_claim};
use crate::play::{AdjustableNumber, Opening, Play};
use simulation::world::World;

impl Play {
    /// The label of this variant: that of the switched line, or `N` followed by the chosen numbers.
    /// It is `None` for the scene as it is written.
    pub fn variant_label(&self) -> Option<&str> {
        self.variant_label.as_deref()
    }

    /// Marks this play as the variant of `original` that has this label.
    pub(crate) fn become_variant_of(&mut self, original: &Play, label: String) {
        assert!(self.variant_label.is_none(), "this is already a variant");
        assert_eq!(self.protocol(), original.protocol());
        self.variant_label = Some(label);
        // A story adds the faults that undo its own. A variant has no story, but offers the same.
        self.interaction.faults = original.faults();
    }

    /// Lets readers switch the line of each of these `variants`, and the `restorable` lines.
    pub(crate) fn offer_switches(&mut self, variants: &[Play], restorable: Vec<String>) {
        let label_of = |variant: &Play| variant.variant_label.clone().expect("it is a variant");
        self.switches
            .offer(variants.iter().map(label_of).collect(), restorable);
    }

    /// Lets readers change these numbers.
    pub(crate) fn offer_numbers(&mut self, numbers: Vec<AdjustableNumber>) {
        assert!(self.numbers.is_empty(), "numbers are offered only once");
        self.numbers = numbers;
    }

    /// Returns the task of the students who get this version of the homework.
    pub fn with_version(&self, version: &Version) -> Play {
        let mut play = self.with_opening(version.opening.clone());
        if let Some(query) = self.search.query() {
            let goal = &self.program().claims[query.claim];
            let goal = renumber_claim(goal, &self.cluster, &version.permutation);
            play.switches.replace_claim(query.claim, goal);
        }
        play
    }

    /// Returns a play that opens on a state which was generated for an exercise. The clicks of its
    /// opening do not lead there, so it can be drawn, but a page cannot replay it.
    pub(crate) fn posed_at(&self, world: &World) -> Play {
        let dead = self.opening.dead().to_vec();
        let clicks = self.opening.clicks().to_vec();
        self.with_opening(Opening::new(dead, clicks, world.clone()))
    }

    /// Returns the play without the optional rules that it has enabled, or `None` if there are
    /// none. A protocol makes a rule optional with a limit of 0, which a scene may raise.
    pub fn without_optional_rules(&self) -> Option<Play> {
        let mut cluster = self.cluster.clone();
        for (limit, (_, default)) in cluster.limits.iter_mut().zip(&self.program().limits) {
            if *default == 0 {
                *limit = 0;
            }
        }
        if cluster.limits == self.cluster.limits {
            return None;
        }
        Some(Play {
            cluster,
            ..self.clone()
        })
    }

    fn with_opening(&self, opening: Opening) -> Play {
        let play = Play {
            opening,
            ..self.clone()
        };
        play.assert_invariants();
        play
    }
}
