//! Turns a dare with the key `homework` into a version for each student, and proves for each
//! version that it can be done.

pub mod grade;
pub mod hand_in;
mod renumber;
pub mod replay;
pub mod task;
mod wrappers;

pub use crate::scene::homework::renumber::describe_moves_without_numbers;

use crate::checker::result::SearchResult;
use crate::diagnostic::reader::Reader;
use crate::diagnostic::{Diagnostic, Diagnostics, format_count_with_noun};
use crate::protocol::claim::ClaimKind;
use crate::protocol::program::{Claim, Expr};
use crate::protocol::visit;
use crate::scene::homework::replay::Outcome;
use crate::scene::homework::task::Homework;
use crate::scene::play::Play;
use crate::scene::schema::{RawScene, SceneKey};
use crate::simulation::claims::condition_holds_in_world;
use crate::simulation::fault::Fault;
use crate::simulation::timeline::ClickAction;
use crate::table::toml_reader::Spanned;

/// The keys that let readers change the task, give its answer away, or belong to certain actors
/// in a way that cannot be renumbered.
const CONFLICTING_KEYS: [SceneKey; 10] = {
    use SceneKey::*;
    [
        Switches, Numbers, Seeds, Never, Endings, Reveal, Buttons, Says, Callouts, Lit,
    ]
};

const RECORDING_HELP: &str =
    "solve the task on its slide, choose “Hand in”, and paste the link: `solution = \"LINK\"`";

/// Reports the keys that homework needs and lacks, and those that it cannot have.
pub(crate) fn check_keys(raw: &RawScene, filled_keys: &[Spanned<String>], reader: &Reader) {
    for filled in filled_keys {
        let (message, help) = match SceneKey::from_name(&filled.value) {
            Some(SceneKey::Homework) if raw.homework && raw.dare.is_none() => (
                "this homework has no goal".to_string(),
                "add a claim or a condition to reach: `dare = \"server(1).term = 2\"`",
            ),
            Some(SceneKey::Solution) if !raw.homework => (
                "only homework has a `solution`".to_string(),
                "add `homework = true`, or remove `solution`",
            ),
            Some(key) if raw.homework && CONFLICTING_KEYS.contains(&key) => (
                format!("homework cannot have `{}`", filled.value),
                "remove it, or move the homework to its own scene",
            ),
            _ => continue,
        };
        reader.error(&filled.span, message, help);
    }
}

/// Whether a goal reads a register that is not durable, and never asks who is up.
fn reads_memory_of_crashed_actors(play: &Play, goal: &Claim) -> bool {
    let (mut reads_memory, mut asks) = (false, false);
    visit::walk_expressions(&goal.condition.body, &mut |expr| {
        asks |= expr.queries_alive_status();
        if let Expr::RegisterOf(_, role, register) = expr {
            let role = &play.program.roles[*role];
            reads_memory |= !role.outside && !role.registers[*register].durable;
        }
    });
    goal.kind == ClaimKind::Goal && reads_memory && !asks
}

impl Play {
    /// Makes the dare homework. If the author has recorded a solution, it is replayed.
    pub(crate) fn set_homework(&mut self, task: &str, raw: &RawScene, reader: &Reader) {
        let Some(find) = self.find.as_ref().filter(|it| it.is_dare) else {
            return;
        };
        let claim = &self.program.claims[find.claim];
        let holds = condition_holds_in_world(self.rules(), &claim.condition, &self.opening);
        let is_goal = claim.kind == ClaimKind::Goal;
        if (is_goal || claim.is_invariant()) && holds == Ok(is_goal) {
            let message = "this homework is already done when the slide opens";
            reader.error(&find.span, message, "shorten `start`, or change the goal");
            return;
        }

        if self.faults.contains(Fault::Kill) && reads_memory_of_crashed_actors(self, claim) {
            let message = "students can reach this goal with an actor that has crashed";
            let help = "an actor keeps its values until it restarts; add `and alive(ACTOR)`";
            reader.warning(&find.span, message, help);
        }

        self.homework = Some(Homework {
            task: task.to_string(),
            needs_search: raw.solution.is_none(),
            versions: renumber::build_versions(self),
        });
        let Some(Spanned { value, span }) = &raw.solution else {
            return;
        };
        if value.trim().is_empty() {
            let message = "nothing proves yet that this homework can be done";
            reader.warning(span, message, RECORDING_HELP);
        } else if let Err(message) = self.prove_with_link(value) {
            let help = format!("write `solution = \"\"` and build; then {RECORDING_HELP}");
            reader.error(span, message, help);
        }
    }

    /// Uses the run that a search has found as the solution. It is an error if that does not work.
    pub(crate) fn prove_with_search(
        &mut self,
        moves: &[ClickAction],
        result: &SearchResult,
        diagnostics: &mut Diagnostics,
    ) {
        let (Err(_), Some(find)) = (self.keep_solvable_versions(0, moves), &self.find) else {
            return;
        };
        let states = format_count_with_noun(result.states, "state");
        let record = format!("write `solution = \"\"` and build; then {RECORDING_HELP}");
        let (message, help) = match (result.run.is_empty(), result.complete) {
            (true, true) => (
                format!("this homework cannot be done: its goal holds in none of the {states}"),
                "try the parts of the goal one by one, or allow more with `faults`".to_string(),
            ),
            (true, false) => (
                format!("this homework may be impossible: the search gave up after {states}"),
                record,
            ),
            (false, _) => (
                "the run that the search found cannot be clicked".to_string(),
                record,
            ),
        };
        diagnostics.push(Diagnostic::error(find.span.clone(), message).help(help));
    }

    /// The fingerprint in the link does not count, so a solution survives every change to the
    /// rules after which it still works.
    fn prove_with_link(&mut self, text: &str) -> Result<(), String> {
        let link = hand_in::find_links(text).swap_remove(0);
        let link = link.map_err(|damage| format!("this is not a solution: {damage}"))?;
        let n_versions = self.homework.as_ref().map_or(0, |it| it.versions.len());
        let own = hand_in::version_index(&link.student, n_versions);
        // The author may have played the scene as it is written, in place of their own version.
        let result = self.keep_solvable_versions(own, &link.moves);
        let result = result.or_else(|it| self.keep_solvable_versions(0, &link.moves).or(Err(it)));
        result.map_err(|outcome| match outcome {
            Outcome::Impossible(index) => {
                format!("move {} of this solution is not possible", index + 1)
            }
            _ => format!(
                "this solution has not reached the goal after its {}",
                format_count_with_noun(link.moves.len(), "move")
            ),
        })
    }

    /// Replays a solution of one version in all others. Messages that arrive at once do so in the
    /// order of the actors' numbers, so it may fail in some. These are replaced by the version for
    /// which it was made; removing them would give all other students another version, too.
    fn keep_solvable_versions(
        &mut self,
        solved_index: usize,
        moves: &[ClickAction],
    ) -> Result<(), Outcome> {
        let Some(homework) = &self.homework else {
            return Ok(());
        };
        let solved = &homework.versions[solved_index];
        let solved_play = self.with_version(solved);
        match replay::replay(&solved_play, moves) {
            Outcome::Reached(_) => {}
            outcome => return Err(outcome),
        }

        let is_solvable = |play: &Play, permutation: &[u8]| {
            let from_solved = renumber::between(&solved.permutation, permutation);
            let configs = [solved_play.run_config(0), play.run_config(0)];
            renumber::translate_moves(configs, &from_solved, moves).is_some_and(|(moves, _)| {
                matches!(replay::replay(play, &moves), Outcome::Reached(_))
            })
        };
        let versions = homework.versions.iter().map(|version| {
            match is_solvable(&self.with_version(version), &version.permutation) {
                true => version.clone(),
                false => solved.clone(),
            }
        });
        self.homework = Some(Homework {
            versions: versions.collect(),
            ..homework.clone()
        });
        Ok(())
    }
}
