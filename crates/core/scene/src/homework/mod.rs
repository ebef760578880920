//! Turns a dare with the key `homework` into a version for each student, and replays the
//! links that students hand in.
//!
//! - Setting it: `renumber` makes the [`Version`]s. This file checks the keys, and proves for each
//!   version that it can be done. [`actor_names`] makes sure that its texts can follow.
//! - Handing it in: [`hand_in`] decodes a link, once `wrappers` has undone what mail did to it.
//!   [`replay`] makes its moves. The package `grade` does both for a whole class.

pub mod actor_names;
pub mod hand_in;
pub(crate) mod renumber;
pub mod replay;
mod wrappers;

pub use crate::homework::renumber::describe_moves_without_numbers;

use crate::homework::replay::Outcome;
use crate::play::Play;
use crate::play::homework::{Homework, Version};
use crate::schema::{RawScene, SceneKey};
use checker::result::SearchResult;
use diagnostic::reader::Reader;
use diagnostic::{Diagnostic, Diagnostics, format_count_with_noun};
use protocol::claim::ClaimKind;
use protocol::program::{Claim, Expr};
use protocol::visit;
use simulation::claims::condition_holds_in_world;
use simulation::fault::Fault;
use simulation::timeline::ClickAction;
use table::toml_reader::Spanned;

/// The keys that let readers change the task, give its answer away, or belong to certain actors
/// in a way that cannot be renumbered.
const CONFLICTING_KEYS: [SceneKey; 10] = {
    use SceneKey::*;
    [
        Switches, Numbers, Seeds, Never, Endings, Reveal, Buttons, Says, Callouts, Lit,
    ]
};

/// The index of the version that is the scene as it is written.
const AS_WRITTEN: usize = 0;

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

/// Makes the dare homework. If the author has recorded a solution, it is replayed.
pub(crate) fn set_homework(play: &mut Play, task: &str, raw: &RawScene, reader: &Reader) {
    let Some(find) = play.search().query().filter(|find| find.is_dare) else {
        return;
    };
    let claim = &play.program().claims[find.claim];
    let holds = condition_holds_in_world(play.rules(), &claim.condition, play.opening().world());
    let is_goal = claim.kind == ClaimKind::Goal;
    if (is_goal || claim.is_invariant()) && holds == Ok(is_goal) {
        let message = "this homework is already done when the slide opens";
        reader.error(&find.span, message, "shorten `start`, or change the goal");
        return;
    }

    if play.faults().contains(Fault::Kill) && reads_memory_of_crashed_actors(play, claim) {
        let message = "students can reach this goal with an actor that has crashed";
        let help = "an actor keeps its values until it restarts; add `and alive(ACTOR)`";
        reader.warning(&find.span, message, help);
    }

    play.assign_homework(Homework {
        task: task.to_string(),
        needs_search: raw.solution.is_none(),
        is_solved: false,
        versions: renumber::build_versions(play),
    });
    if let Some(error) = actor_names::check_goal_sentence(play) {
        reader.report(error);
    }
    let Some(Spanned { value, span }) = &raw.solution else {
        return;
    };
    if value.trim().is_empty() {
        let message = "nothing proves yet that this homework can be done";
        reader.warning(span, message, RECORDING_HELP);
    } else if let Err(message) = prove_with_link(play, value) {
        let help = format!("write `solution = \"\"` and build; then {RECORDING_HELP}");
        reader.error(span, message, help);
    }
}

/// Uses the run that a search has found as the solution. It is an error if that does not work.
pub(crate) fn prove_with_search(
    play: &mut Play,
    moves: &[ClickAction],
    result: &SearchResult,
    diagnostics: &mut Diagnostics,
) {
    if keep_solvable_versions(play, AS_WRITTEN, moves).is_ok() {
        return;
    }
    let Some(find) = play.search().query() else {
        return;
    };

    let states = format_count_with_noun(result.states, "state");
    let record = format!("write `solution = \"\"` and build; then {RECORDING_HELP}");
    let error = |message: &str| Diagnostic::error(find.span.clone(), message);
    let diagnostic = if !result.run.is_empty() {
        error("the run that the search found cannot be clicked").help(record)
    } else if result.complete {
        let message =
            format!("this homework cannot be done: its goal holds in none of the {states}");
        let help = "try the parts of the goal one by one, or allow more with `faults`";
        error(&message).help(help)
    } else {
        let message = format!("this homework may be impossible: the search gave up after {states}");
        error(&message).help(record)
    };
    diagnostics.push(diagnostic);
}

/// Uses the moves in a link as the solution, or says why they are none.
///
/// The fingerprint in the link does not count, so a solution survives every change to the
/// rules after which it still works.
fn prove_with_link(play: &mut Play, text: &str) -> Result<(), String> {
    let link = hand_in::find_links(text).swap_remove(0);
    let link = link.map_err(|damage| format!("this is not a solution: {damage}"))?;
    let n_versions = play
        .homework()
        .map_or(0, |homework| homework.versions.len());
    let own = hand_in::version_index(&link.student, n_versions);

    let Err(outcome) = keep_solvable_versions(play, own, &link.moves) else {
        return Ok(());
    };
    // The author may have played the scene as it is written, in place of their own version.
    if keep_solvable_versions(play, AS_WRITTEN, &link.moves).is_ok() {
        return Ok(());
    }

    Err(match outcome {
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
    play: &mut Play,
    solved_index: usize,
    moves: &[ClickAction],
) -> Result<(), Outcome> {
    let Some(homework) = play.homework() else {
        return Ok(());
    };
    let solved = &homework.versions[solved_index];
    let solved_play = play.with_version(solved);
    match replay::replay(&solved_play, moves) {
        Outcome::Reached(_) => {}
        outcome => return Err(outcome),
    }

    let mut versions: Vec<Version> = Vec::new();
    for version in &homework.versions {
        let permutation = renumber::between(&solved.permutation, &version.permutation);
        let play = play.with_version(version);
        if solution_carries_over(&solved_play, &play, &permutation, moves) {
            versions.push(version.clone());
        } else {
            versions.push(solved.clone());
        }
    }

    play.assign_homework(Homework {
        is_solved: true,
        versions,
        ..homework.clone()
    });
    Ok(())
}

/// Whether the moves that solve one version also solve another, after they are renumbered.
fn solution_carries_over(
    solved: &Play,
    other: &Play,
    permutation: &[u8],
    moves: &[ClickAction],
) -> bool {
    let translated = renumber::translate_moves(
        solved.run_config(0),
        other.run_config(0),
        permutation,
        moves,
    );
    translated.is_some_and(|run| matches!(replay::replay(other, &run.moves), Outcome::Reached(_)))
}

/// Whether a goal reads a register that is not durable, and never asks who is up.
fn reads_memory_of_crashed_actors(play: &Play, goal: &Claim) -> bool {
    let mut reads_memory = false;
    let mut asks_who_is_up = false;
    visit::walk_expressions(&goal.condition.body, &mut |expr| {
        asks_who_is_up |= expr.queries_alive_status();
        if let Expr::RegisterOf(_, role, register) = expr {
            let role = &play.program().roles[*role];
            reads_memory |= !role.outside && !role.registers[*register].durable;
        }
    });
    goal.kind == ClaimKind::Goal && reads_memory && !asks_who_is_up
}
