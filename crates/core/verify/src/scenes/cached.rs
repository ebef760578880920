//! Stores the result of a scene's search in the cache, and decides whether it can be used again.
//!
//! The key covers everything that the search depends on. A stored run ends up on a slide, so it is
//! also replayed before it is trusted.

use crate::cache::cache_key;
use crate::scenes::SceneProblem;
use crate::scenes::search::FIND_STATES_MAX;
use crate::session::default_resource_limits;
use checker::counterexample::{claim_holds_after, reproduces_violation};
use checker::finding::Violation;
use checker::result::SearchResult;
use checker::spec::{SearchMethod, SearchSpec};
use protocol::ablation::retain_claims;
use protocol::claim::ClaimKind;
use protocol::program::ClaimId;
use scene::run::endings;
use serde_json::{Value, json};
use simulation::moves::{self, Move};
use simulation::timeline::hash_world;
use simulation::world::Rules;
use std::ops::ControlFlow;

impl SceneProblem<'_> {
    /// Returns the cache key of a scene. The nesting and order of the tuples are part of the stored
    /// format; see [`crate::cache`].
    pub fn cache_key(self) -> String {
        let play = self.play;
        let seeds: Vec<u32> = play.timings().iter().map(|timing| timing.seed).collect();

        // Keys predate the single list of claims, so a claim is identified by its kind and its
        // index in the JSON list for that kind.
        let input = play.search().query().map(|find| {
            let index = play.program().claim_index_in_json(find.claim);
            match play.program().claims[find.claim].kind {
                ClaimKind::Never(_) => json!({ "step": index }),
                ClaimKind::Eventually => json!({ "eventually": index }),
                ClaimKind::Possible => json!({ "possible": index }),
                _ => Value::from(index),
            }
        });

        let search_input = (
            self.spec(play.program()),
            self.uses_timed_runs(),
            play.search().budget(),
        );
        // Only the runs stored for endings depend on seeds, so other scenes keep their key when
        // those change.
        let endings = play
            .search()
            .endings_heading()
            .map(|_| (seeds, play.opening().world(), play.faults()));
        let input = (
            search_input,
            (input, play.variant_label().is_some()),
            (play.switches().is_unmodified(), endings),
        );

        let expected_violations = self.claims_expected_to_fail();
        let names: Vec<&str> = expected_violations
            .iter()
            .map(|id| play.program().claims[*id].name.as_str())
            .collect();
        // An empty list is left out, not serialized as `[]`. Existing keys depend on that.
        if names.is_empty() {
            cache_key(&input)
        } else {
            cache_key(&(input, names))
        }
    }

    /// Encodes a run for the cache. The result is empty if there is no run.
    pub fn encode_run(self, run: Option<&[Move]>) -> Vec<u32> {
        let play = self.play;
        let Some(run) = run else { return Vec::new() };
        let rules = play.rules();
        let start = play.search_start_world();
        let run = moves::remove_unused_message_duplications(rules, &start, play.drive(), run);
        moves::encode_moves(rules, &start, play.drive(), &run).unwrap_or_default()
    }

    /// Replays the runs in a cached result, and returns whether they still show what they were
    /// cached for.
    pub fn is_solved_by(self, result: &SearchResult) -> bool {
        let is_run_valid = self.play.search().query().is_none_or(|find| {
            let program = self.program_to_search();
            let spec = self.spec(&program);

            let run = moves::decode_moves(spec.rules, &spec.start, spec.drive, &result.run);
            let Some(run) = run.filter(|run| !run.is_empty()) else {
                // Only a dare may have no run: then it cannot be won, or no win was found.
                return find.is_dare && result.run.is_empty();
            };
            match program.claims[find.claim].kind {
                ClaimKind::Goal => claim_holds_after(&spec, find.claim, &run) == Some(true),
                ClaimKind::Eventually => run_closes_loop(&spec, &run, result.repeats_from),
                ClaimKind::Possible => is_claim_unreachable_after_run(&spec, find.claim, &run),
                _ => reproduces_violation(&spec, &Violation::Claim(find.claim), &run),
            }
        });

        let mut endings = result.endings.iter();
        is_run_valid
            && endings.all(|(ending, run)| {
                endings::replay_to_outcome(self.play, run).as_ref() == Some(ending)
            })
    }
}

/// Returns whether a run ends in the state in which it was after `loop_start` moves.
fn run_closes_loop(spec: &SearchSpec<'_>, run: &[Move], loop_start: Option<usize>) -> bool {
    let Some((prefix, cycle)) = loop_start.and_then(|loop_start| run.split_at_checked(loop_start))
    else {
        return false;
    };
    let SearchSpec {
        rules,
        start,
        drive,
        ..
    } = spec;

    let mut world = start.clone();
    let mut hash_after = |moves: &[Move]| {
        let is_played = moves::replay_moves(*rules, &mut world, moves, *drive).is_ok();
        is_played.then(|| hash_world(&world, rules.program.has_fifo_channels()))
    };

    // Both calls advance the same world, so the second one plays the cycle after the prefix.
    let before = hash_after(prefix);
    before.is_some() && before == hash_after(cycle)
}

/// Returns whether a `possible` claim can no longer come true at the end of a run.
fn is_claim_unreachable_after_run(spec: &SearchSpec<'_>, claim: ClaimId, run: &[Move]) -> bool {
    let mut start = spec.start.clone();
    if moves::replay_moves(spec.rules, &mut start, run, spec.drive).is_err() {
        return false;
    }

    let program = retain_claims(spec.rules.program, |id, _| id == claim);

    let rules = Rules {
        program: &program,
        ..spec.rules
    };
    let spec = SearchSpec {
        rules,
        start,
        ..spec.clone()
    };

    let never_cancel = &mut |_, _| ControlFlow::Continue(());
    let finding = checker::search(
        &spec,
        SearchMethod::Exhaustive,
        default_resource_limits(FIND_STATES_MAX),
        never_cancel,
    );

    // An empty counterexample means that the state at the end of the run is itself the dead end.
    finding
        .counterexample
        .as_ref()
        .is_some_and(|counterexample| {
            counterexample.violation == Violation::Claim(claim) && counterexample.moves.is_empty()
        })
}
