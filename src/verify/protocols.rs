//! Runs the searches that the `search` lines of protocols declare.

use crate::checker::finding::{Counterexample, Finding};
use crate::checker::question::{Bounds, Faults, Method, Question, Within};
use crate::checker::result::SearchResult;
use crate::diagnostic::Diagnostic;
use crate::protocol::claim::ClaimKind;
use crate::protocol::cluster::Cluster;
use crate::protocol::program::{Program, Search};
use crate::protocol::tree::Runs;
use crate::simulation::settle::Drive;
use crate::simulation::world::{Rules, World};
use crate::story::mistakes;
use crate::verify::cache::key;
use crate::verify::session::{BYTES_MAX, STATES_MAX, Session, at_most, bounds};
use crate::verify::{costs, kept, violations};
use std::collections::{BTreeMap, BTreeSet};

/// The memory limit in bytes for a search with an explicit `states` limit, which is meant to be
/// large.
const BYTES_MAX_ASKED: usize = 6 << 30;
/// The state limit once the state space is known to be infinite.
const ENDLESS: usize = 300_000;
/// The number of random walks in each cast before its full search.
const PROBES: u32 = 2_000;
/// The state limit when looking for a shorter counterexample than that of a random walk.
const SHORTER: usize = 300_000;

/// One `search` line of a protocol, and its result.
pub(super) struct Job<'a> {
    name: &'a str,
    program: &'a Program,
    pub search: &'a Search,
    cluster: Cluster,
    /// A description of the search.
    searched: String,
    /// The cache key.
    key: String,
    /// The result, once the search has finished without a violation.
    pub facts: Option<SearchResult>,
}

impl Job<'_> {
    /// Returns the input for the checker, or `None` if the initial state causes a runtime error.
    fn question(&self) -> Option<Question<'_>> {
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
        let losses = self.search.losses || self.program.arrives_once().is_none();
        let is_timed = matches!(runs, Runs::Timed(_));
        Some(Question {
            rules,
            start: World::first(rules).ok()?,
            drive: if is_timed { Drive::Auto } else { Drive::Step },
            faults: Faults {
                crashes,
                restarts: crashes && !self.program.stays_down(),
                duplicates,
                losses,
                isolates,
            },
            within: Within {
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
    pub fn jobs<'a>(&mut self, protocol_name: &'a str, program: &'a Program) -> Vec<Job<'a>> {
        let mut jobs = Vec::new();
        for search in &program.searches {
            let cluster = Cluster::new(&search.cast, search.limits.clone());
            if costs::are_too_large(program, &cluster, &search.place, self.diagnostics) {
                self.broken.insert(protocol_name.to_string());
                continue;
            }

            let rules = Rules {
                program,
                cluster: &cluster,
            };

            if let Err(fault) = World::first(rules) {
                let error = mistakes::fault(program, &fault, &search.place);
                self.diagnostics.push(error);
                self.broken.insert(protocol_name.to_string());
                continue;
            }

            let searched = searched(program, search);
            let mut job = Job {
                name: protocol_name,
                program,
                search,
                cluster,
                searched,
                key: String::new(),
                facts: None,
            };
            job.key = key(&(job.question(), search));
            jobs.push(job);
        }
        jobs
    }

    /// Completes a job from the cache, if its result is there.
    pub fn recall(&mut self, job: &mut Job<'_>) {
        job.facts = self.known.facts.get(&job.key).cloned();
        if let Some(result) = &job.facts {
            let result = result.clone();
            self.report_gaps(job, &result);
            self.conclude(job.name, &job.searched, &job.key, result, true);
        }
    }

    /// Warns about what a search left unchecked. A cached result gives the same warnings as a new
    /// one.
    fn report_gaps(&mut self, job: &Job<'_>, result: &SearchResult) {
        let (program, search) = (job.program, job.search);
        let warnings = &mut *self.diagnostics;
        warnings.extend(violations::never_ends(program, result, &search.place));
        warnings.extend(violations::incomplete(program, result, search));
        warnings.extend(violations::undecided(program, result, &search.place));
    }

    /// Runs a job unless it has a result. If `states_max` cuts it short of its own state limit, no
    /// result is recorded, so that a later call can run it in full.
    pub fn search(&mut self, job: &mut Job<'_>, states_max: usize) {
        let Some(spec) = self.open(job) else {
            return;
        };

        let Search { states, runs, .. } = *job.search;
        let own_states_max = states.map_or(STATES_MAX, |states| states as usize);
        let bytes = states.map_or(BYTES_MAX, |_| BYTES_MAX_ASKED);
        let endless = states.map_or(ENDLESS, |_| usize::MAX);
        let name = format!("{}: {}", job.name, job.searched);

        let finding = match runs {
            Runs::Every => {
                let pass_limits = Bounds {
                    bytes,
                    endless,
                    ..bounds(own_states_max.min(states_max))
                };
                let finding = self.ask(&name, &spec, Method::Every, pass_limits);
                let full_limits = Bounds {
                    bytes,
                    ..bounds(own_states_max)
                };
                self.eventually(job, &spec, full_limits, finding)
            }
            Runs::Orders(walks) => {
                self.ask(&name, &spec, Method::Orders(walks), bounds(STATES_MAX))
            }
            Runs::Timed(runs) => self.ask(&name, &spec, Method::Timed(runs), bounds(STATES_MAX)),
        };

        if let Some(counterexample) = &finding.broken {
            self.report(job, &spec, counterexample, job.search.runs == Runs::Every);
        } else if !self.is_over && (finding.complete || states_max >= own_states_max) {
            let result = SearchResult::of(&finding, job.program);
            self.report_gaps(job, &result);
            self.conclude(job.name, &job.searched, &job.key, result.clone(), false);
            job.facts = Some(result);
        }
    }

    /// Checks the `eventually` claims and adds the result to `finding`. This needs the whole state
    /// space, so they remain undecided after an incomplete search.
    fn eventually(
        &mut self,
        job: &Job<'_>,
        spec: &Question<'_>,
        limits: Bounds,
        mut finding: Finding,
    ) -> Finding {
        let mut claims = job.program.claims_of(&ClaimKind::Eventually).peekable();
        if claims.peek().is_none() || job.search.duplicates || finding.broken.is_some() {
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
        let spec = Question {
            faults,
            ..spec.clone()
        };

        let name = format!("{}: what must happen", job.name);
        let method = Method::Fair {
            fair_losses: job.search.fair_losses,
        };

        let Finding {
            broken, undecided, ..
        } = self.ask(&name, &spec, method, limits);
        finding.broken = broken;
        finding.undecided.extend(undecided);
        finding
    }

    /// Runs a few random walks, which are enough to find most errors. Timed searches are skipped:
    /// their protocols may rely on timing, and fail in arbitrary orders.
    pub fn probe(&mut self, job: &mut Job<'_>) {
        if matches!(job.search.runs, Runs::Timed(_)) {
            return;
        }
        let Some(spec) = self.open(job) else {
            return;
        };

        let name = format!("{}: {}", job.name, job.searched);
        let finding = self.ask(&name, &spec, Method::Orders(PROBES), bounds(STATES_MAX));
        if let Some(counterexample) = &finding.broken {
            self.report(job, &spec, counterexample, false);
        }
    }

    /// Returns the spec of a job, unless the job is done, its protocol has failed, or searching has
    /// stopped.
    fn open<'j>(&self, job: &'j Job<'_>) -> Option<Question<'j>> {
        let is_pending = !self.is_over && job.facts.is_none() && !self.broken.contains(job.name);
        is_pending.then(|| job.question()).flatten()
    }

    /// Reports a violation in a protocol, with the shortest counterexample that can be found
    /// quickly.
    fn report(
        &mut self,
        job: &Job<'_>,
        spec: &Question<'_>,
        broken: &Counterexample,
        is_shortest: bool,
    ) {
        self.broken.insert(job.name.to_string());

        // Random walks find long runs. A small breadth-first search may find the shortest one.
        let may_be_shorter = !is_shortest && !matches!(job.search.runs, Runs::Timed(_));
        let shorter = may_be_shorter
            .then(|| {
                let name = format!("{}: a shorter run", job.name);
                let finding = self.ask(&name, spec, Method::Every, bounds(SHORTER));
                finding.broken
            })
            .flatten();

        let is_shortest = is_shortest || shorter.is_some();
        let broken = shorter.as_ref().unwrap_or(broken);
        let mut error = violations::broken(spec, broken, &job.search.place, is_shortest);
        error.scene = kept::scene(spec, job.name, broken);
        self.diagnostics.push(error);
    }

    /// Reports goals that no search of their protocol reaches.
    pub fn unreached(&mut self, jobs: &[Job<'_>]) {
        let mut by_name: BTreeMap<&str, Vec<&Job<'_>>> = BTreeMap::new();
        for job in jobs {
            by_name.entry(job.name).or_default().push(job);
        }

        for (name, jobs) in by_name {
            // A search without a result might still reach the goal.
            if self.broken.contains(name) || jobs.iter().any(|job| job.facts.is_none()) {
                continue;
            }
            let results = jobs.iter().filter_map(|job| job.facts.as_ref());
            let reached: BTreeSet<&String> = results.flat_map(|results| &results.goals).collect();

            let goals = jobs[0]
                .program
                .claims
                .iter()
                .filter(|claim| claim.kind == ClaimKind::Goal);

            for goal in goals.filter(|goal| !reached.contains(&goal.name)) {
                let message = format!("no run reaches `{}`", goal.name);
                let help = "search a larger cast, or change the goal to something that can happen";
                let error = Diagnostic::mistake(goal.place.clone(), message);
                self.diagnostics.push(error.help(help));
            }
        }
    }
}

/// Describes a search for display: `every order of 1 client, 3 servers, crashes`.
fn searched(program: &Program, search: &Search) -> String {
    let runs = match search.runs {
        Runs::Every => "every order".to_string(),
        Runs::Orders(count) => format!("{count} orders"),
        Runs::Timed(count) => format!("{count} runs"),
    };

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

    let bounds = Within {
        clicks: search.clicks,
        per_channel: search.per_channel,
    };
    format!("{runs} of {}{}", parts.join(", "), at_most(bounds))
}
