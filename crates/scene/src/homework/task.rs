//! Homework: a dare whose solution no page contains, and which each student gets with the actors
//! numbered differently. `scene::homework` builds it and grades the links that students hand in.

use crate::play::Opening;

/// The parts of a scene that make its dare homework.
#[derive(Clone, Debug)]
pub struct Homework {
    /// The name of the scene, by which links and `synod grade` refer to the task.
    pub task: String,
    /// Whether the author has left it to a search to prove that the task can be done.
    pub needs_search: bool,
    /// The versions from which a student's ID picks one. The first is the scene as it is written.
    pub versions: Vec<Version>,
}

/// The start of a task after a renumbering of its actors.
#[derive(Clone, Debug)]
pub struct Version {
    /// For each actor of the scene as it is written, the ID of the actor that takes its part.
    pub permutation: Vec<u8>,
    /// The state in which the slide opens.
    pub opening: Opening,
}
