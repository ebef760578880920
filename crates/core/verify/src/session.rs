//! The state shared by all searches of a build: the cache, progress events and verdicts.

use crate::Budget;
use crate::cache::ResultCache;
use crate::search_id::{SearchId, format_title};
use checker::finding::{Finding, Violation};
use checker::result::SearchResult;
use checker::spec::{ResourceLimits, SearchBounds, SearchMethod, SearchSpec};
use diagnostic::{Diagnostics, format_count_with_noun};
use protocol::program::ClaimId;
use std::collections::BTreeSet;
use std::ops::ControlFlow;

/// The maximum number of states in a search of a protocol.
pub(super) const STATES_MAX: usize = 120_000_000;
/// The memory limit of such a search, in bytes.
pub(super) const BYTES_MAX: usize = 900_000_000;
/// The memory limit of random walks, in bytes.
const WALK_BYTES_MAX: usize = 512 << 20;

/// A finished search and its result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// The protocol, or the scene and its protocol.
    pub subject: String,
    /// A description of the search.
    pub searched: String,
    /// The result.
    pub facts: SearchResult,
    /// Whether the result came from the cache.
    pub kept: bool,
}

impl Verdict {
    /// Returns the name under which [`SearchEvent::Search`] has reported its progress.
    pub fn title(&self) -> String {
        format_title(&self.subject, &self.searched)
    }
}

/// A progress event of the searches.
#[derive(Clone, Copy, Debug)]
pub enum SearchEvent<'a> {
    /// A search is running.
    Search {
        /// The name of the search, for display.
        of: &'a str,
        /// The number of states visited so far.
        states: u64,
        /// The number of transitions between them.
        transitions: u64,
    },
    /// A search has finished, or its result was found in the cache.
    Verdict(&'a Verdict),
}

/// A callback for search events. Returning `Break` cancels all remaining searches.
pub type SearchCallback<'a> = dyn FnMut(SearchEvent<'_>) -> ControlFlow<()> + 'a;

/// Where a result comes from.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Origin {
    Cache,
    Search,
}

/// The state of the searches of one build.
pub(super) struct Session<'a, 'n> {
    /// The results of earlier builds.
    pub old_cache: ResultCache,
    /// The results that this build has reused or computed.
    pub cache: &'a mut ResultCache,
    pub on_event: &'a mut SearchCallback<'n>,
    pub diagnostics: &'a mut Diagnostics,
    pub budget: Budget,
    pub verdicts: Vec<Verdict>,
    /// The names of the protocols that have an error, and so are not searched any further.
    pub failed_protocols: BTreeSet<String>,
    /// The claims for which an error has been reported, each with the name of its protocol.
    pub false_claims: BTreeSet<(String, ClaimId)>,
    /// Whether searching was cancelled or is disabled. Cached results are still used.
    pub is_stopped: bool,
    /// The number of postponed searches of scenes. Those of protocols are counted by their jobs.
    pub n_postponed: usize,
}

impl Session<'_, '_> {
    /// Runs the model checker, and reports its progress.
    pub fn run_checker(
        &mut self,
        id: &SearchId<'_>,
        spec: &SearchSpec<'_>,
        method: SearchMethod,
        limits: ResourceLimits,
    ) -> Finding {
        // A random walk needs little memory, but one runs on each thread.
        let bytes = match method {
            SearchMethod::RandomWalks(_) => WALK_BYTES_MAX,
            _ => limits.bytes_max,
        };
        let limits = ResourceLimits {
            bytes_max: bytes,
            ..limits
        };
        let title = id.title();
        checker::search(spec, method, limits, &mut |states, transitions| {
            let flow = (self.on_event)(SearchEvent::Search {
                of: &title,
                states,
                transitions,
            });
            self.is_stopped |= flow.is_break();
            flow
        })
    }

    /// Returns the result that an earlier build, or an earlier scene of this one, has stored.
    pub fn cached_result(&self, key: &str) -> Option<SearchResult> {
        let earlier = self.old_cache.facts.get(key);
        earlier.or_else(|| self.cache.facts.get(key)).cloned()
    }

    /// Notes that a violation has been reported, so that its protocol is searched no further.
    pub fn record_violation(&mut self, protocol: &str, violation: &Violation) {
        self.failed_protocols.insert(protocol.to_string());
        if let Violation::Claim(claim) = violation {
            self.false_claims.insert((protocol.to_string(), *claim));
        }
    }

    /// Leaves the search of a scene to a later build. It has no result, so this returns `None`.
    pub fn postpone(&mut self) -> Option<SearchResult> {
        self.n_postponed += 1;
        None
    }

    /// Caches the result of a search, adds it to the verdicts, reports it, and returns it.
    pub fn record_verdict(
        &mut self,
        id: &SearchId<'_>,
        key: &str,
        result: SearchResult,
        origin: Origin,
    ) -> SearchResult {
        self.cache.facts.insert(key.to_string(), result.clone());
        let verdict = Verdict {
            subject: id.subject.to_string(),
            searched: id.description.clone(),
            facts: result.clone(),
            kept: origin == Origin::Cache,
        };
        self.is_stopped |= (self.on_event)(SearchEvent::Verdict(&verdict)).is_break();
        self.verdicts.push(verdict);
        result
    }
}

/// Describes the bounds as a suffix: `, with at most 4 clicks`. It is empty if there are none.
pub(super) fn describe_bounds(bounds: SearchBounds) -> String {
    let clicks = bounds
        .clicks
        .map(|most| format_count_with_noun(most, "click"));
    let messages = bounds
        .per_channel
        .map(|most| format_count_with_noun(most, "message") + " per channel");

    let most: Vec<String> = clicks.into_iter().chain(messages).collect();
    if most.is_empty() {
        return String::new();
    }
    format!(", with at most {}", most.join(" and "))
}

/// Returns the default resource limits for a search of up to `states_max` states on all cores.
pub(super) fn default_resource_limits(states_max: usize) -> ResourceLimits {
    let threads = std::thread::available_parallelism().map_or(1, std::num::NonZero::get);
    ResourceLimits {
        states_max,
        bytes_max: BYTES_MAX,
        infinite_states_max: usize::MAX,
        threads,
    }
}
