//! Turns protocols and scenes into verdicts by running the model checker on them.
//!
//! A violated claim is an error, reported once, with its counterexample; so is a goal that no run
//! reaches. All other results are cached by content, so the next build gets them for free.
//!
//! Work is ordered so that errors surface early: cached results; then each exhaustive search for
//! about a second; then some random walks in each cast; then scenes; and then the remaining
//! searches in full. A protocol that violates a claim is not searched any further, because its
//! author has something to fix first.

pub mod authoring;
pub mod cache;
mod costs;
mod counterexample_scene;
pub mod coverage;
pub mod exercise;
pub mod outside;
mod protocols;
mod scenes;
pub mod session;
mod violations;

use crate::cache::ResultCache;
use crate::protocols::SearchJob;
use crate::session::{SearchCallback, Session, Verdict};
use diagnostic::Diagnostics;
use protocol::ablation;
use protocol::ast::Runs;
use protocol::program::ClaimId;
use scene::ParsedScene;
use scene::answer::Answer;
use scene::play::Protocols;
use scene::run::search_results::SceneSearchResults;
use std::collections::BTreeSet;

/// The state limit for the first, short pass of each exhaustive search.
const FIRST_PASS_STATES_MAX: usize = 60_000;

/// Whether a build runs the searches that have no cached result.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum SearchMode {
    /// Run them, so that nothing is published without a verdict.
    #[default]
    Run,
    /// Use cached results only. The other searches count as postponed.
    CachedOnly,
}

/// Earlier names, which other programs may use.
#[doc(hidden)]
#[allow(non_upper_case_globals, reason = "they were variants")]
impl SearchMode {
    pub const Now: SearchMode = SearchMode::Run;
    pub const Later: SearchMode = SearchMode::CachedOnly;
}

/// The results of all searches of a deck.
#[derive(Debug, Default)]
pub struct Verification {
    /// The result of each search.
    pub verdicts: Vec<Verdict>,
    /// The results for each scene, in the order of the scenes.
    pub findings: Vec<SceneSearchResults>,
    /// The number of postponed searches.
    pub n_postponed: usize,
}

/// Searches all protocols and scenes. Violations go to `diagnostics`, and other results to `cache`,
/// from which entries that this deck no longer needs are removed.
pub fn verify(
    protocols: &Protocols,
    scenes: &[ParsedScene],
    cache: &mut ResultCache,
    mode: SearchMode,
    on_event: &mut SearchCallback<'_>,
    diagnostics: &mut Diagnostics,
) -> Verification {
    // Entries are copied back as they are used, which evicts the stale ones.
    let old_cache = std::mem::take(cache);
    let mut session = Session {
        old_cache,
        cache,
        on_event,
        diagnostics,
        verdicts: Vec::new(),
        failed_protocols: BTreeSet::new(),
        is_stopped: mode == SearchMode::CachedOnly,
        n_postponed: 0,
    };

    let programs: Vec<_> = protocols
        .iter()
        .filter_map(|(name, program)| {
            let program = program.as_ref()?;
            Some((name, ablation::without_off_lines(program)))
        })
        .collect();

    let mut jobs: Vec<SearchJob<'_>> = Vec::new();
    for (name, program) in &programs {
        jobs.extend(session.create_search_jobs(name, program));
    }
    jobs.iter_mut()
        .for_each(|job| session.load_cached_result(job));
    for job in jobs.iter_mut().filter(|job| job.search.runs == Runs::Every) {
        session.run_search_if_pending(job, FIRST_PASS_STATES_MAX);
    }
    jobs.iter_mut()
        .for_each(|job| session.probe_with_random_walks(job));

    let findings = scenes
        .iter()
        .map(|scene| search_scene_and_variants(&mut session, scene))
        .collect();
    jobs.iter_mut()
        .for_each(|job| session.run_search_if_pending(job, usize::MAX));
    session.report_unreached_goals(&jobs);

    let unsearched = session.n_postponed + jobs.iter().filter(|job| job.result.is_none()).count();
    Verification {
        verdicts: session.verdicts,
        findings,
        n_postponed: unsearched,
    }
}

/// Searches a scene, its variants, and the claims on which its quiz answers depend.
fn search_scene_and_variants(
    session: &mut Session<'_, '_>,
    scene: &ParsedScene,
) -> SceneSearchResults {
    let Some(play) = scene.play.as_ref().filter(|play| !play.is_scripted()) else {
        return SceneSearchResults::default();
    };
    let own = match scene.exercise {
        Some(_) => session.verify_exercise(scene),
        // The author's solution has been replayed, usually because there is too much to search.
        None if play.homework().is_some_and(|it| !it.needs_search) => None,
        None => session.verify_scene(&scene.name, play),
    };

    let mut switches = Vec::new();

    for variant in &scene.switch_variants {
        let suffix = variant.variant_label().map_or(String::new(), |label| {
            let is_added = variant
                .switches()
                .added()
                .iter()
                .any(|added| added == label);
            format!("{} {label}", if is_added { "with" } else { "without" })
        });
        switches.push(session.verify_scene(&format!("{} {suffix}", scene.name), variant));
    }

    let number_variants = scene
        .number_variants
        .iter()
        .map(|scene| session.verify_scene(&scene.name, scene.play.as_ref()?))
        .collect();

    let quiz_claims: BTreeSet<ClaimId> = play
        .answers()
        .iter()
        .filter_map(Answer::claim_to_search)
        .collect();
    let answers = quiz_claims.into_iter().filter_map(|claim| {
        let result = session.verify_quiz_claim(&scene.name, play, claim)?;
        Some((claim, result))
    });
    SceneSearchResults {
        own,
        switches,
        number_variants,
        answers: answers.collect(),
    }
}
