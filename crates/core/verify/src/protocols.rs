//! Runs the searches that the `search` lines of protocols declare.

use crate::cache::cache_key;
use crate::claims::{Evidence, Outcome, is_testable};
use crate::search_id::{SearchId, Subject};
use crate::session::{
    BYTES_MAX, Origin, STATES_MAX, Session, default_resource_limits, describe_bounds,
};
use crate::{costs, counterexample_scene, violations};
use checker::finding::{Counterexample, Finding};
use checker::result::SearchResult;
use checker::spec::{Faults, ResourceLimits, SearchBounds, SearchMethod, SearchSpec};
use diagnostic::Diagnostic;
use protocol::ast::Runs;
use protocol::claim::ClaimKind;
use protocol::cluster::Cluster;
use protocol::program::{Claim, Program, Search};
use simulation::settle::Drive;
use simulation::world::{Rules, World};
use std::collections::{BTreeMap, BTreeSet};
use story::errors;

/// The memory limit in bytes for a search with an explicit `states` limit, which is meant to be
/// large.
const LARGE_SEARCH_BYTES_MAX: usize = 6 << 30;
/// The state limit once the state space is known to be infinite.
const UNBOUNDED_STATES_MAX: usize = 300_000;
/// The number of random walks in each cast before its full search.
const PROBE_WALKS: u32 = 2_000;
/// The state limit when looking for a shorter counterexample than that of a random walk.
const SHORTENING_STATES_MAX: usize = 300_000;

/// One `search` line of a protocol, and its result.
pub(super) struct SearchJob<'a> {
    pub protocol_name: &'a str,
    program: &'a Program,
    pub search: &'a Search,
    cluster: Cluster,
    id: SearchId<'a>,
    /// The cache key.
    key: String,
    /// The result, once the search has finished without a violation.
    pub result: Option<SearchResult>,
}

impl SearchJob<'_> {
    /// Returns what this search says about a claim, or `None` if it does not check it.
    pub fn evidence(&self, claim: &Claim) -> Option<Evidence> {
        let search = self.search;
        let is_evaluated = match claim.kind {
            ClaimKind::Possible => search.runs == Runs::Every,
            ClaimKind::Eventually => search.runs == Runs::Every && !search.duplicates,
            _ => true,
        };
        (is_evaluated && is_testable(claim, &self.cluster)).then(|| Evidence {
            outcome: Outcome::from_result(claim, self.result.as_ref()),
            searched: describe_cast_and_options(self.program, search),
            has_restarts: search.crashes,
        })
    }

    /// Returns the input for the checker, or `None` if the initial state causes a runtime error.
    fn search_spec(&self) -> Option<SearchSpec<'_>> {
        let rules = Rules {
            program: self.program,
            cluster: &self.cluster,
        };

        let Search {
            crashes,
            duplicates,
            partitions: isolates,
            runs,
            ..
        } = *self.search;
        // Where a loss makes a difference, the search has to ask for it explicitly.
        let losses = self.search.losses || self.program.why_duplicates_are_impossible().is_none();
        let is_timed = matches!(runs, Runs::Timed(_));
        Some(SearchSpec {
            rules,
            start: World::initial(rules).ok()?,
            drive: if is_timed { Drive::Auto } else { Drive::Step },
            faults: Faults {
                crashes,
                restarts: crashes && !self.program.is_crash_stop(),
                duplicates,
                losses,
                isolates,
            },
            within: SearchBounds {
                clicks: self.search.clicks,
                per_channel: self.search.per_channel,
            },
            possibles: true,
            reduced: true,
        })
    }
}

impl Session<'_, '_> {
    /// Creates a job for each search of a protocol. Reports and omits those that are too expensive
    /// or have no valid initial state.
    pub fn create_search_jobs<'a>(
        &mut self,
        protocol_name: &'a str,
        program: &'a Program,
    ) -> Vec<SearchJob<'a>> {
        let mut jobs = Vec::new();
        for search in &program.searches {
            let cluster = Cluster::new(&search.cast, search.limits.clone());
            if costs::report_expensive_claims_and_rules(
                program,
                &cluster,
                &search.span,
                self.diagnostics,
            ) {
                self.failed_protocols.insert(protocol_name.to_string());
                continue;
            }

            let rules = Rules {
                program,
                cluster: &cluster,
            };

            if let Err(fault) = World::initial(rules) {
                let error = errors::runtime_error_diagnostic(program, &fault, &search.span);
                self.diagnostics.push(error);
                self.failed_protocols.insert(protocol_name.to_string());
                continue;
            }

            let description = describe_search(program, search);
            let mut job = SearchJob {
                protocol_name,
                program,
                search,
                cluster,
                id: SearchId::new(Subject::Protocol(protocol_name), description),
                key: String::new(),
                result: None,
            };
            job.key = cache_key(&(job.search_spec(), search));
            jobs.push(job);
        }
        jobs
    }

    /// Completes a job from the cache, if its result is there.
    pub fn load_cached_result(&mut self, job: &mut SearchJob<'_>) {
        job.result = self.old_cache.facts.get(&job.key).cloned();
        if let Some(result) = &job.result {
            let result = result.clone();
            self.report_if_inconclusive(job, &result);
            self.record_verdict(&job.id, &job.key, result, Origin::Cache);
        }
    }

    /// Reports a search that has given up. A cached result gives the same diagnostics as a new one.
    fn report_if_inconclusive(&mut self, job: &SearchJob<'_>, result: &SearchResult) {
        let (program, search) = (job.program, job.search);
        let mut found = Vec::new();
        found.extend(violations::unbounded_search_warning(
            program,
            result,
            &search.span,
        ));
        found.extend(violations::incomplete_search_warning(
            program, result, search,
        ));

        // With `states`, the author has asked for a part of the runs, and the verdicts say which.
        if search.states.is_none() {
            if result.complete {
                found.extend(violations::undecided_claim_warnings(
                    program,
                    result,
                    &search.span,
                ));
            }
            for diagnostic in &mut found {
                diagnostic.severity = self.budget.mode.severity_of_gaps();
            }
        }
        self.diagnostics.extend(found);
    }

    /// Runs a job unless it has a result. If `states_max` or the budget of the build cuts it short,
    /// no result is recorded, so that a later call can run it in full.
    pub fn run_search_if_pending(&mut self, job: &mut SearchJob<'_>, states_max: usize) {
        let Some(spec) = self.spec_if_pending(job) else {
            return;
        };

        let Search { states, runs, .. } = *job.search;
        let states_max = states_max.min(self.budget.protocol_states_max);
        let runs_max = self.budget.protocol_runs_max;
        let own_states_max = states.map_or(STATES_MAX, |states| states as usize);
        // An explicit `states` limit is the author's decision: it gets more memory, and also
        // applies if the state space turns out to be infinite.
        let bytes = states.map_or(BYTES_MAX, |_| LARGE_SEARCH_BYTES_MAX);
        let endless = states.map_or(UNBOUNDED_STATES_MAX, |_| usize::MAX);

        let finding = match runs {
            Runs::Every => {
                let pass_limits = ResourceLimits {
                    bytes_max: bytes,
                    infinite_states_max: endless,
                    ..default_resource_limits(own_states_max.min(states_max))
                };
                let finding =
                    self.run_checker(&job.id, &spec, SearchMethod::Exhaustive, pass_limits);
                let full_limits = ResourceLimits {
                    bytes_max: bytes,
                    ..default_resource_limits(own_states_max)
                };
                self.check_liveness(job, &spec, full_limits, finding)
            }
            Runs::Orders(walks) => self.run_checker(
                &job.id,
                &spec,
                SearchMethod::RandomWalks(walks.min(runs_max)),
                default_resource_limits(STATES_MAX),
            ),
            Runs::Timed(runs) => self.run_checker(
                &job.id,
                &spec,
                SearchMethod::TimedRuns(runs.min(runs_max)),
                default_resource_limits(STATES_MAX),
            ),
        };

        let is_finished = match runs {
            Runs::Every => finding.complete || states_max >= own_states_max,
            Runs::Orders(n_runs) | Runs::Timed(n_runs) => n_runs <= runs_max,
        };
        if let Some(counterexample) = &finding.counterexample {
            // Only the exhaustive search is breadth-first, so only its run is known to be shortest.
            self.report_violation(job, &spec, counterexample, job.search.runs == Runs::Every);
        } else if !self.is_stopped && is_finished {
            let result = SearchResult::from_finding(&finding, job.program);
            self.report_if_inconclusive(job, &result);
            job.result = Some(self.record_verdict(&job.id, &job.key, result, Origin::Search));
        }
    }

    /// Checks the `eventually` claims and adds the result to `finding`. This needs the whole state
    /// space, so they remain undecided after an incomplete search.
    fn check_liveness(
        &mut self,
        job: &SearchJob<'_>,
        spec: &SearchSpec<'_>,
        limits: ResourceLimits,
        mut finding: Finding,
    ) -> Finding {
        let mut claims = job
            .program
            .claims_of_kind(&ClaimKind::Eventually)
            .peekable();
        if claims.peek().is_none() || job.search.duplicates || finding.counterexample.is_some() {
            return finding;
        }

        if !finding.complete {
            finding.undecided.extend(claims.map(|(claim, _)| claim));
            return finding;
        }

        // For liveness, messages arrive unless the search asks for `losses`.
        let faults = Faults {
            losses: job.search.losses,
            ..spec.faults
        };
        let spec = SearchSpec {
            faults,
            ..spec.clone()
        };

        let id = SearchId::new(job.id.subject, "liveness");
        let method = SearchMethod::Liveness {
            fair_losses: job.search.fair_losses,
        };

        let Finding {
            counterexample: broken,
            undecided,
            ..
        } = self.run_checker(&id, &spec, method, limits);
        finding.counterexample = broken;
        finding.undecided.extend(undecided);
        finding
    }

    /// Runs a few random walks, which are enough to find most errors. Timed searches are skipped:
    /// their protocols may rely on timing, and fail in arbitrary orders.
    pub fn probe_with_random_walks(&mut self, job: &mut SearchJob<'_>) {
        if matches!(job.search.runs, Runs::Timed(_)) {
            return;
        }
        let Some(spec) = self.spec_if_pending(job) else {
            return;
        };

        let finding = self.run_checker(
            &job.id,
            &spec,
            SearchMethod::RandomWalks(PROBE_WALKS),
            default_resource_limits(STATES_MAX),
        );
        if let Some(counterexample) = &finding.counterexample {
            self.report_violation(job, &spec, counterexample, false);
        }
    }

    /// Returns the spec of a job, unless the job is done, its protocol has failed, or searching has
    /// stopped.
    fn spec_if_pending<'j>(&self, job: &'j SearchJob<'_>) -> Option<SearchSpec<'j>> {
        let is_pending = !self.is_stopped
            && job.result.is_none()
            && !self.failed_protocols.contains(job.protocol_name);
        is_pending.then(|| job.search_spec()).flatten()
    }

    /// Reports a violation in a protocol, with the shortest counterexample that can be found
    /// quickly.
    fn report_violation(
        &mut self,
        job: &SearchJob<'_>,
        spec: &SearchSpec<'_>,
        broken: &Counterexample,
        is_shortest: bool,
    ) {
        self.record_violation(job.protocol_name, &broken.violation);

        // Random walks find long runs. A small breadth-first search may find the shortest one.
        let may_be_shorter = !is_shortest && !matches!(job.search.runs, Runs::Timed(_));
        let shorter = may_be_shorter
            .then(|| {
                let id = SearchId::new(job.id.subject, "looking for a shorter run");
                let finding = self.run_checker(
                    &id,
                    spec,
                    SearchMethod::Exhaustive,
                    default_resource_limits(SHORTENING_STATES_MAX),
                );
                finding.counterexample
            })
            .flatten();

        let is_shortest = is_shortest || shorter.is_some();
        let broken = shorter.as_ref().unwrap_or(broken);
        let mut error =
            violations::counterexample_error(spec, broken, &job.search.span, is_shortest);
        error.scene = counterexample_scene::counterexample_to_toml(spec, job.protocol_name, broken);
        self.diagnostics.push(error);
    }

    /// Reports goals that no search of their protocol reaches.
    pub fn report_unreached_goals(&mut self, jobs: &[SearchJob<'_>]) {
        let mut by_name: BTreeMap<&str, Vec<&SearchJob<'_>>> = BTreeMap::new();
        for job in jobs {
            by_name.entry(job.protocol_name).or_default().push(job);
        }

        for (name, jobs) in by_name {
            // A search without a result might still reach the goal.
            if self.failed_protocols.contains(name) || jobs.iter().any(|job| job.result.is_none()) {
                continue;
            }
            let results = jobs.iter().filter_map(|job| job.result.as_ref());
            let reached: BTreeSet<&String> = results.flat_map(|results| &results.goals).collect();

            let goals = jobs[0].program.claims_of_kind(&ClaimKind::Goal);
            for (id, goal) in goals.filter(|(_, goal)| !reached.contains(&goal.name)) {
                self.false_claims.insert((name.to_string(), id));
                let message = format!("no run reaches `{}`", goal.name);
                let help = "search a larger cast, or change the goal to something that can happen";
                let error = Diagnostic::error(goal.span.clone(), message);
                self.diagnostics.push(error.help(help));
            }
        }
    }
}

/// Describes a search for display: `every order of 1 client, 3 servers, crashes`.
fn describe_search(program: &Program, search: &Search) -> String {
    let runs = match search.runs {
        Runs::Every => "every order".to_string(),
        Runs::Orders(count) => format!("{count} orders"),
        Runs::Timed(count) => format!("{count} runs"),
    };
    format!("{runs} of {}", describe_cast_and_options(program, search))
}

/// Describes what a search runs: `1 client, 3 servers, crashes`.
fn describe_cast_and_options(program: &Program, search: &Search) -> String {
    let mut parts: Vec<String> = program
        .roles
        .iter()
        .zip(&search.cast)
        .map(|(role, count)| match count {
            1 => format!("1 {}", role.name),
            _ => format!("{count} {}", role.plural),
        })
        .collect();

    let limits = program.limits.iter().zip(&search.limits);
    parts.extend(limits.map(|((name, _), number)| format!("{name} {number}")));

    let is_fair = search.fair_losses;
    let losses = if is_fair { "fair losses" } else { "losses" };
    for (is_enabled, fault) in [
        (search.crashes, "crashes"),
        (search.duplicates, "duplicates"),
        (search.losses, losses),
    ] {
        if is_enabled {
            parts.push(fault.to_string());
        }
    }

    parts.extend(search.states.map(|states| format!("states {states}")));

    let bounds = SearchBounds {
        clicks: search.clicks,
        per_channel: search.per_channel,
    };
    parts.join(", ") + &describe_bounds(bounds)
}
