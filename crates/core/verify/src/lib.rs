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
//! - With [`SearchMode::Strict`], so is a claim that no search checks, and a search that gives up.
//! - A protocol that violates a claim is searched no further, so the error is reported once.
//! - Cheap work comes first, so that errors surface early. The order is: cached results, a short
//!   pass of each exhaustive search, some random walks, the scenes, and the remaining searches.
//! - A search that is skipped or cancelled counts as postponed, and is not cached.
//!
//! # Where to read on
//!
//! Start with [`verify`]. `protocols.rs` and `scenes/` run the two kinds of search, `violations.rs`
//! turns a counterexample into an error, `claims.rs` gives each claim its verdict, and `cache.rs`
//! defines `.checks`. `exercise/` generates and solves exercises, and `authoring/` turns recorded
//! runs into stories.

pub mod authoring;
pub mod cache;
pub mod claims;
mod costs;
mod counterexample_scene;
pub mod exercise;
pub mod outside;
mod protocols;
mod scenes;
mod search_id;
pub mod session;
mod violations;

use crate::cache::ResultCache;
use crate::claims::{ClaimVerdict, Evidence, Outcome, unchecked_claim_warning};
use crate::protocols::SearchJob;
use crate::scenes::evidence::evidence_of_scene;
use crate::session::{SearchCallback, Session, Verdict};
use diagnostic::{Diagnostics, Severity};
use protocol::ablation;
use protocol::ast::Runs;
use protocol::claim::ClaimScope;
use protocol::program::Program;
use scene::ParsedScene;
use scene::play::Protocols;
use scene::run::search_results::SceneSearchResults;
use std::cmp::Reverse;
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
    /// Run them, and also fail if a claim remains unchecked, or if a `search every order` without
    /// `states` gives up.
    Strict,
}

impl SearchMode {
    /// Returns how serious it is that something has not been checked.
    fn severity_of_gaps(self) -> Severity {
        match self {
            SearchMode::Strict => Severity::Error,
            SearchMode::Run | SearchMode::CachedOnly => Severity::Warning,
        }
    }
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
    /// The verdict of each claim, by protocol.
    pub claims: Vec<ClaimVerdict>,
    /// A diagnostic for each claim that no search checks. A plain build does not report these.
    pub unchecked_claims: Diagnostics,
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
        false_claims: BTreeSet::new(),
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

    let mut verification = Verification {
        findings,
        n_postponed: session.n_postponed + jobs.iter().filter(|job| job.result.is_none()).count(),
        ..Verification::default()
    };
    for (name, program) in &programs {
        session.judge_claims(name, program, &jobs, scenes, &mut verification);
    }
    verification.verdicts = session.verdicts;
    verification
}

impl Session<'_, '_> {
    /// Adds the verdicts of a protocol's claims to `verification`, which has the scenes' findings.
    fn judge_claims(
        &mut self,
        name: &str,
        program: &Program,
        jobs: &[SearchJob<'_>],
        scenes: &[ParsedScene],
        verification: &mut Verification,
    ) {
        let has_failed = self.failed_protocols.contains(name);
        // Of equal verdicts the first counts: that of the largest `search` line, or a scene.
        let mut jobs: Vec<_> = jobs
            .iter()
            .filter(|job| job.protocol_name == name)
            .collect();
        jobs.sort_by_key(|job| Reverse(job.result.as_ref().map(|result| result.states)));

        for (id, claim) in program.claims_with_ids() {
            if claim.kind.evaluation_scope() == ClaimScope::Nothing {
                continue;
            }

            let mut evidence: Vec<Evidence> =
                jobs.iter().filter_map(|job| job.evidence(claim)).collect();
            for (scene, results) in scenes.iter().zip(&verification.findings) {
                if scene.protocol() == Some(name) {
                    evidence.extend(evidence_of_scene(scene, results, id));
                }
            }

            let mut verdict = ClaimVerdict::new(name, claim, &evidence);
            if self.false_claims.contains(&(name.to_string(), id)) {
                verdict.outcome = Outcome::False;
            } else if verdict.outcome == Outcome::Unchecked && !has_failed {
                let mut diagnostic = unchecked_claim_warning(program, id);
                diagnostic.severity = self.budget.mode.severity_of_gaps();
                verification.unchecked_claims.push(diagnostic);
            }

            let survives_restarts = |it: &Evidence| it.has_restarts && it.outcome.holds();
            if verdict.outcome.holds() && !has_failed && evidence.iter().any(survives_restarts) {
                let warning = violations::erased_evidence_warning(program, claim);
                self.diagnostics.extend(warning);
            }
            verification.claims.push(verdict);
        }
    }
}
