//! Turns a parsed scene and the results of searches into runs, with their sentences, verdicts and
//! answers.
//!
//! - [`search_results`] builds each [`Run`]. For that, the [`Play`] turns steps into a story.
//! - [`conclusion`] says how a run has ended, in the protocol's words.
//! - `guess`, `dare` and [`variants`] give the answers to guesses, dares and exercises.
//! - [`endings`] and [`random_runs`] click at random, to find what else readers may see.

pub mod conclusion;
mod dare;
pub mod endings;
mod guess;
pub mod random_runs;
pub mod search_results;
pub mod variants;

use crate::algorithm::Algorithm;
use crate::exercise::variant::Variant;
use crate::play::Play;
use crate::texts::SceneTexts;
use simulation::timeline::Click;
use std::collections::BTreeMap;
use std::sync::Arc;
use table::toml_reader::Spanned;
use words::capitalize_sentences;

/// The run of a scene, or of one of its variants.
#[derive(Clone, Debug)]
pub struct Run {
    /// The protocol and the story, which includes what a search has found.
    pub play: Play,
    /// The other results of that search.
    pub findings: Findings,
    /// The author's texts.
    pub texts: SceneTexts,
    /// The answers of its guess, in the order in which readers see them.
    pub answers: Vec<JudgedAnswer>,
    /// The variants of its exercise. There are none if their search was postponed.
    pub exercise_variants: Vec<Variant>,
    /// A run for each line that readers may strike out or put in.
    pub switch_variants: Vec<Run>,
    /// The first figure of its protocol in the deck, which its page offers.
    pub algorithm: Option<Arc<Algorithm>>,
}

impl From<Play> for Run {
    /// Returns a run that consists of nothing but a story.
    fn from(play: Play) -> Run {
        Run {
            play,
            findings: Findings::default(),
            texts: SceneTexts::default(),
            answers: Vec::new(),
            exercise_variants: Vec::new(),
            switch_variants: Vec::new(),
            algorithm: None,
        }
    }
}

/// An answer as readers see it.
#[derive(Clone, Debug)]
pub struct JudgedAnswer {
    /// Its text in Markdown.
    pub say: Spanned<String>,
    /// The same as sanitized HTML.
    pub html: String,
    /// Whether it is right. `None` if that depends on a search that was postponed.
    pub is_right: Option<bool>,
}

/// The results of searching everything that readers can do. Empty if that was postponed.
#[derive(Clone, Debug, Default)]
pub struct Findings {
    /// How runs end, and how often.
    pub outcomes: BTreeMap<String, u64>,
    /// A run for some of these outcomes, encoded as in links.
    pub endings: BTreeMap<String, String>,
    /// The solution of the dare, if the scene has one.
    pub dare: Option<DareSolution>,
    /// In a variant: a phrase that names the broken claim, or says how much was searched without
    /// breaking one.
    pub summary: String,
    /// In a variant: whether no claim is broken.
    pub holds: bool,
}

impl Findings {
    /// Returns the summary as a sentence with a tick or a cross. Empty if the search was postponed.
    pub fn summary_sentence(&self) -> String {
        let sign = if self.holds { "✓" } else { "✕" };
        if self.summary.is_empty() {
            return String::new();
        }
        capitalize_sentences(&format!("{sign} {}.", self.summary))
    }
}

/// The result of the search for a shortest solution of a dare.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DareSolution {
    /// A shortest run, one click for each move. `None` if no run does it.
    pub run: Option<Vec<Click>>,
    /// The number of states that were tried.
    pub states: u64,
    /// Whether the search has tried all states.
    pub complete: bool,
}
