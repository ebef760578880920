//! Homework: a dare whose solution no page contains, and which each student gets with the actors
//! numbered differently. `scene::homework` builds it and grades the links that students hand in.

use crate::play::Opening;
use protocol::cluster::Cluster;
use protocol::program::{Claim, Expr, TextPart};
use protocol::value::{ActorId, Value};
use protocol::visit;

/// The parts of a scene that make its dare homework.
#[derive(Clone, Debug)]
pub struct Homework {
    /// The name of the scene, by which links and `synod grade` refer to the task.
    pub task: String,
    /// Whether the author has left it to a search to prove that the task can be done.
    pub needs_search: bool,
    /// Whether a solution has been replayed.
    pub is_solved: bool,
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

/// Returns the claim with other numbers for the actors that its condition and its text name.
pub(super) fn renumber_claim(claim: &Claim, cluster: &Cluster, permutation: &[u8]) -> Claim {
    let mut claim = claim.clone();
    for part in &mut claim.say {
        if let TextPart::Value(expr) = part {
            renumber_actors(expr, cluster, permutation);
        }
    }
    renumber_actors(&mut claim.condition.body, cluster, permutation);
    claim
}

/// Returns the actor that takes the part of `actor`.
pub(crate) fn image(permutation: &[u8], actor: ActorId) -> ActorId {
    ActorId(permutation[usize::from(actor.0)])
}

/// Renumbers each `server(2)` in an expression. `web/player/games/homework.js` does the same.
fn renumber_actors(expr: &mut Expr, cluster: &Cluster, permutation: &[u8]) {
    if let Expr::Actor(role, number) = expr
        && let Expr::Value(Value::Number(number)) = &mut **number
        && let Some(actor) = cluster.find_actor(*role, *number)
    {
        *number = cluster.number_in_role(image(permutation, actor)).into();
    }
    for child in visit::child_expressions_mut(expr) {
        renumber_actors(child, cluster, permutation);
    }
}
