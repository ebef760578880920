//! Turns protocols and scenes into verdicts by running the model checker on them.
//!
//! A slide that plays lets readers try runs that its author has never seen. If one of them broke a
//! claim of the protocol, the slide would teach something false. The [`checker`] can rule that out,
//! but it knows nothing about slides, and a search can take minutes. This package decides what to
//! search and for how long, explains violations to the author, and remembers the results.
//!
//! # Example
//!
//! The scene `prepare` of `content/scenes.toml` runs `paxos.protocol`, which has these lines:
//!
//! ```text
//! invariant agreement
//! search every order of 1 client, 2 proposers, 2 acceptors, 2 learners, tries 2
//! ```
//!
//! [`verify`] runs one search for each such `search` line, from the initial state of that cast. It
//! runs another for the scene, with one actor of each role, from the state in which the slide
//! opens. None breaks a claim, so each yields a [`Verdict`] and an entry for `content/.checks`.
//! If the author then rewords a sentence of the story, the next build searches nothing. If they
//! add an acceptor to the scene, it searches only that scene.
//!
//! # What always holds
//!
//! - A violated claim is an error with a counterexample, unless a scene is meant to show it. A goal
//!   that no run reaches is an error, too.
//! - A protocol that violates a claim is searched no further, so the error is reported once.
//! - Cheap work comes first, so that errors surface early. The order is: cached results, a short
//!   pass of each exhaustive search, some random walks, the scenes, and the remaining searches.
//! - A search that is skipped or cancelled counts as postponed, and is not cached.
//!
//! # Where to read on
//!
//! Start with [`verify`]. `protocols.rs` and `scenes/` run the two kinds of search, `violations.rs`
//! turns a counterexample into an error, and `cache.rs` defines `.checks`. `exercise/` generates
//! and solves exercises, and `authoring/` turns recorded runs into stories.

pub mod authoring;
pub mod cache;
mod costs;
mod counterexample_scene;
pub mod coverage;
pub mod exercise;
pub mod outside;
mod protocols;
mod scenes;
mod search_id;
pub mod session;
mod violations;

use crate::cache::ResultCache;
use crate::protocols::SearchJob;
use crate::session::{SearchCallback, Session, Verdict};
use diagnostic::Diagnostics;
use protocol::ablation;
use protocol::ast::Runs;
use scene::ParsedScene;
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

/// How much a build may search. Each scene also has limits of its own.
#[derive(Clone, Copy, Debug)]
pub struct Budget {
    /// Whether anything is searched.
    pub mode: SearchMode,
    /// The most states for a `search` line of a protocol. One that needs more is postponed.
    pub protocol_states_max: usize,
    /// The same for its random or timed runs.
    pub protocol_runs_max: u32,
}

impl From<SearchMode> for Budget {
    /// Returns the budget in which protocols get all that they ask for.
    fn from(mode: SearchMode) -> Budget {
        Budget {
            mode,
            protocol_states_max: usize::MAX,
            protocol_runs_max: u32::MAX,
        }
    }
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
    budget: Budget,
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
        budget,
        verdicts: Vec::new(),
        failed_protocols: BTreeSet::new(),
        is_stopped: budget.mode == SearchMode::CachedOnly,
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
    for job in &mut jobs {
        session.load_cached_result(job);
    }
    for job in jobs.iter_mut().filter(|job| job.search.runs == Runs::Every) {
        session.run_search_if_pending(job, FIRST_PASS_STATES_MAX);
    }
    for job in &mut jobs {
        session.probe_with_random_walks(job);
    }

    let findings = scenes
        .iter()
        .map(|scene| session.verify_scene(scene))
        .collect();
    for job in &mut jobs {
        session.run_search_if_pending(job, usize::MAX);
    }
    session.report_unreached_goals(&jobs);
    session.warn_about_erased_evidence(&jobs);

    let unsearched = session.n_postponed + jobs.iter().filter(|job| job.result.is_none()).count();
    Verification {
        verdicts: session.verdicts,
        findings,
        n_postponed: unsearched,
    }
}
