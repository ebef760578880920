//! Turns protocols and scenes into verdicts by running the model checker on them.
//!
//! A violated claim is an error, reported once, with its counterexample; so is a goal that no run
//! reaches. All other results are cached by content, so the next build gets them for free.
//!
//! Work is ordered so that errors surface early: cached results; then each exhaustive search for
//! about a second; then some random walks in each cast; then scenes; and then the remaining
//! searches in full. A protocol that violates a claim is not searched any further, because its
//! author has something to fix first.

use crate::diagnostic::Diagnostics;
use crate::protocol::ablation;
use crate::protocol::program::ClaimId;
use crate::protocol::tree::Runs;
use crate::scene::Scene;
use crate::scene::answer::Answer;
use crate::scene::findings::SceneFindings;
use crate::scene::play::Protocols;
use crate::verify::cache::ResultCache;
use crate::verify::protocols::Job;
use crate::verify::session::{OnNews, Session, Verdict};
use std::collections::BTreeSet;

pub mod cache;
mod costs;
mod kept;
pub mod outside;
mod protocols;
mod scenes;
pub mod session;
pub mod unsearched;
mod violations;

/// The state limit for the first, short pass of each exhaustive search.
const SMALL: usize = 60_000;

/// Whether a build runs the searches that have no cached result.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Searches {
    /// Run them, so that nothing is published without a verdict.
    #[default]
    Now,
    /// Use cached results only. The other searches count as postponed.
    Later,
}

/// The results of all searches of a deck.
#[derive(Debug, Default)]
pub struct Verified {
    /// The result of each search.
    pub verdicts: Vec<Verdict>,
    /// The results for each scene, in the order of the scenes.
    pub findings: Vec<SceneFindings>,
    /// The number of postponed searches.
    pub unsearched: usize,
}

/// Searches all protocols and scenes. Violations go to `diagnostics`, and other results to `cache`,
/// from which entries that this deck no longer needs are removed.
pub fn verify(
    protocols: &Protocols,
    scenes: &[Scene],
    cache: &mut ResultCache,
    mode: Searches,
    on_event: &mut OnNews<'_>,
    diagnostics: &mut Diagnostics,
) -> Verified {
    // Entries are copied back as they are used, which evicts the stale ones.
    let old_cache = std::mem::take(cache);
    let mut session = Session {
        known: old_cache,
        kept: cache,
        news: on_event,
        diagnostics,
        verdicts: Vec::new(),
        broken: BTreeSet::new(),
        is_over: mode == Searches::Later,
        unsearched: 0,
    };

    let programs: Vec<_> = protocols
        .iter()
        .filter_map(|(name, program)| {
            let program = program.as_ref()?;
            Some((name, ablation::own(program)))
        })
        .collect();

    let mut jobs: Vec<Job<'_>> = Vec::new();
    for (name, program) in &programs {
        jobs.extend(session.jobs(name, program));
    }
    jobs.iter_mut().for_each(|job| session.recall(job));
    for job in jobs.iter_mut().filter(|job| job.search.runs == Runs::Every) {
        session.search(job, SMALL);
    }
    jobs.iter_mut().for_each(|job| session.probe(job));

    let findings = scenes
        .iter()
        .map(|scene| of_scene(&mut session, scene))
        .collect();
    jobs.iter_mut()
        .for_each(|job| session.search(job, usize::MAX));
    session.unreached(&jobs);

    let unsearched = session.unsearched + jobs.iter().filter(|job| job.facts.is_none()).count();
    Verified {
        verdicts: session.verdicts,
        findings,
        unsearched,
    }
}

/// Searches a scene, its variants, and the claims on which its quiz answers depend.
fn of_scene(session: &mut Session<'_, '_>, scene: &Scene) -> SceneFindings {
    let Some(play) = &scene.play else {
        return SceneFindings::default();
    };
    let own = session.scene(&scene.name, play);

    let mut switches = Vec::new();

    for variant in &play.switches {
        let suffix = variant.changed.as_ref().map_or(String::new(), |label| {
            let is_added = variant.with.contains(label);
            format!("{} {label}", if is_added { "with" } else { "without" })
        });
        switches.push(session.scene(&format!("{} {suffix}", scene.name), variant));
    }

    let number_variants = play
        .turned
        .iter()
        .map(|scene| session.scene(&scene.name, scene.play.as_ref()?))
        .collect();

    let quiz_claims: BTreeSet<ClaimId> = play
        .answers
        .iter()
        .filter_map(Answer::asks_search)
        .collect();
    let answers = quiz_claims.into_iter().filter_map(|claim| {
        let result = session.answer(&scene.name, play, claim)?;
        Some((claim, result))
    });
    SceneFindings {
        own,
        switches,
        turned: number_variants,
        answers: answers.collect(),
    }
}
