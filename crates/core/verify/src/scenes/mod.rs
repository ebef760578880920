//! Searches everything that readers of a scene can do, and finds the runs that scenes ask for.
//!
//! A story shows one run, but readers may leave it and click in any order. The searches of the
//! protocol do not cover that, because a scene has its own cast, opening and faults, and may leave
//! out lines. So each scene gets a search of its own.
//!
//! # Example
//!
//! The scene `prepare` runs Paxos with one actor of each role, and opens after a click on the
//! client. Its search starts in that state and tries every move that a reader could make. No claim
//! breaks, so the result goes into the cache, and the next build does not search at all. Had a
//! claim broken, the build would have failed with the run that breaks it.
//!
//! Other scenes want something to go wrong. With `without = ["adopt"]` and `find = "agreement"`,
//! the run that breaks `agreement` is the result, and becomes the story of the slide.
//!
//! # What always holds
//!
//! A search ends in one of three ways: its result is cached and returned, an error is reported, or
//! it counts as postponed. The partial result of a cancelled search is never cached.
//!
//! This file decides which searches a scene needs. [`problem`] says what each one looks for,
//! [`search`] chooses its method, and [`cached`] decides whether an earlier result will do.
//! [`evidence`] tells what the results say about a claim.

mod cached;
pub(crate) mod evidence;
mod problem;
mod search;

pub(crate) use problem::faults_of_scene;

use crate::cache::cache_key;
use crate::costs;
use crate::scenes::problem::without_claims_that_may_mask;
use crate::scenes::search::SceneSearch;
use crate::search_id::{SearchId, Subject};
use crate::session::{Origin, Session, describe_bounds};
use checker::result::SearchResult;
use checker::spec::{SearchBounds, SearchSpec};
use protocol::program::ClaimId;
use scene::ParsedScene;
use scene::answer::Answer;
use scene::play::Play;
use scene::run::search_results::SceneSearchResults;
use std::collections::BTreeSet;

/// A play, seen as a problem for the model checker.
#[derive(Clone, Copy)]
struct SceneProblem<'a> {
    play: &'a Play,
}

impl Session<'_, '_> {
    /// Searches a scene, its variants, and the claims on which its quiz answers depend.
    pub(super) fn verify_scene(&mut self, scene: &ParsedScene) -> SceneSearchResults {
        let mut results = SceneSearchResults::default();
        // Readers cannot change what happens in a still picture, or in a story without a protocol.
        let Some(play) = scene.play().filter(|play| !play.is_scripted()) else {
            return results;
        };

        // Homework needs no search if its author has recorded a solution, which has been replayed.
        let needs_search = play.homework().is_none_or(|homework| homework.needs_search);
        if scene.exercise().is_some() {
            results.own = self.verify_exercise(scene);
        } else if needs_search {
            results.own = self.verify_play(&scene.name, play);
        }

        for variant in scene.switch_variants() {
            let name = switch_variant_name(&scene.name, variant);
            results.switches.push(self.verify_play(&name, variant));
        }
        for variant in scene.number_variants() {
            let play = variant.play();
            let result = play.and_then(|play| self.verify_play(&variant.name, play));
            results.number_variants.push(result);
        }

        // Several answers may depend on the same claim, which is searched only once.
        let claims: BTreeSet<ClaimId> = play
            .answers()
            .iter()
            .filter_map(Answer::claim_to_search)
            .collect();
        for claim in claims {
            if let Some(result) = self.verify_quiz_claim(&scene.name, play, claim) {
                results.answers.push((claim, result));
            }
        }
        results
    }

    /// Searches what readers can do in a scene or in one of its variants. Returns `None` after
    /// reporting an error or counting the search as postponed.
    fn verify_play(&mut self, name: &str, play: &Play) -> Option<SearchResult> {
        let is_too_slow_to_search = costs::report_expensive_claims_and_rules(
            play.program(),
            play.cluster(),
            play.span(),
            self.diagnostics,
        );
        let is_too_slow_for_page = costs::report_expensive_page_claims(play, self.diagnostics);
        if is_too_slow_to_search || is_too_slow_for_page {
            return None;
        }

        let problem = SceneProblem { play };
        let description = format!("what readers can do{}", describe_bounds(problem.bounds()));
        let id = SearchId::new(Subject::Scene(name, play), description);
        let key = problem.cache_key();
        if let Some(result) = self.cached_result(&key)
            && problem.is_solved_by(&result)
        {
            return Some(self.record_verdict(&id, &key, result, Origin::Cache));
        }

        // If a protocol violates a claim, so do its scenes, and that has already been reported.
        let is_known_to_fail =
            play.switches().is_unmodified() && self.failed_protocols.contains(play.protocol());
        if self.is_stopped || is_known_to_fail {
            return self.postpone();
        }

        let result = SceneSearch::new(self, &id, play).run()?;
        self.finish_search(&id, &key, result)
    }

    /// Searches all runs of a scene for a counterexample to a claim on which a quiz answer depends.
    /// Returns `None` after counting the search as postponed.
    fn verify_quiz_claim(
        &mut self,
        name: &str,
        play: &Play,
        claim: ClaimId,
    ) -> Option<SearchResult> {
        // The answer speaks of every run, so neither another claim nor a bound may end the search.
        let program = without_claims_that_may_mask(play.program(), claim);
        let spec = SearchSpec {
            within: SearchBounds::default(),
            ..SceneProblem { play }.spec(&program)
        };

        let claim_name = &play.program().claims[claim].name;
        let description = format!("whether `{claim_name}` always holds");
        let id = SearchId::new(Subject::Scene(name, play), description);
        // The tag is part of the stored key, so changing it makes decks repeat these searches.
        let key = cache_key(&("answer", &spec, play.search().budget().states));
        if let Some(result) = self.cached_result(&key) {
            return Some(self.record_verdict(&id, &key, result, Origin::Cache));
        }
        if self.is_stopped {
            return self.postpone();
        }

        let finding = SceneSearch::new(self, &id, play).search_with_large_budget(&spec);
        self.finish_search(&id, &key, SearchResult::from_finding(&finding, &program))
    }

    /// Records the result of a search, unless it is partial because the search was cancelled.
    fn finish_search(
        &mut self,
        id: &SearchId<'_>,
        key: &str,
        result: SearchResult,
    ) -> Option<SearchResult> {
        if self.is_stopped {
            return self.postpone();
        }
        Some(self.record_verdict(id, key, result, Origin::Search))
    }
}

/// Returns the name of a scene with a switched line, such as `prepare without adopt`.
fn switch_variant_name(scene_name: &str, variant: &Play) -> String {
    let label = variant.variant_label().expect("a variant has a label");
    let added = variant.switches().added();
    if added.iter().any(|added| added == label) {
        format!("{scene_name} with {label}")
    } else {
        format!("{scene_name} without {label}")
    }
}
