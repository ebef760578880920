//! A variant of an exercise: its question, and for each part of it the answer, the reason and a run
//! to watch. `scene::run::variants` builds them.

use protocol::program::RegisterId;
use protocol::value::{ActorId, Value};
use simulation::timeline::StorySchedule;
use simulation::world::{Step, World};

/// One instance of an exercise.
#[derive(Clone, Debug)]
pub struct Variant {
    /// The given state.
    pub world: World,
    /// The steps that lead to it from the opening of the scene.
    pub setup: Vec<Step>,
    /// The question, as HTML.
    pub ask: String,
    /// The things to decide or to fill in.
    pub parts: Vec<Part>,
    /// The runs that explain them.
    pub runs: Vec<ExampleRun>,
}

impl Variant {
    /// Returns whether the answer to `other` is right here, too.
    pub fn has_answer_of(&self, other: &Variant) -> bool {
        let own_solutions = self.parts.iter().map(|part| &part.solution);
        let other_solutions = other.parts.iter().map(|part| &part.solution);
        own_solutions.eq(other_solutions)
    }
}

/// An option or a blank.
#[derive(Clone, Debug)]
pub struct Part {
    /// The member that it is about.
    pub member: Option<Value>,
    /// Its name, as HTML. Empty if it is the only one and needs none.
    pub label: String,
    /// The right answer.
    pub solution: Solution,
    /// The reason for it, as HTML, if there is one.
    pub reason: String,
    /// The index of its run.
    pub run: Option<usize>,
}

/// The right answer to a part.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Solution {
    /// Yes or no.
    Possible(bool),
    /// A value.
    Value {
        /// The value as the picture would show it.
        text: String,
        /// Its place in the picture, if it has one.
        blank: Option<Blank>,
    },
}

/// A register whose value the picture hides.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Blank {
    /// Its actor.
    pub actor: ActorId,
    /// The register.
    pub register: RegisterId,
    /// On time lines, the index of the step that gives it this value.
    pub step: Option<usize>,
}

/// A run to watch.
#[derive(Clone, Debug)]
pub struct ExampleRun {
    /// Its timing. The first beat leads to where it begins, and is not shown.
    pub schedule: StorySchedule,
    /// The sentences of the other beats.
    pub sentences: Vec<String>,
    /// The state in which it ends.
    pub end: World,
}
