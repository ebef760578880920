//! Builds a deck after each change without waiting for the model checker: build now, search later.
//!
//! A rebuild uses cached search results only. If some are missing, there is a [`SearchJob`]: a
//! complete build that the host runs in the background, on a thread or in a second web worker. The
//! host keeps whatever it runs in step with [`Workspace::search_job`], passes the outcome to
//! [`Workspace::finish_search`], and rebuilds.
//!
//! **Invariant:** once no job is left, a rebuild reports what a fresh build of the same files
//! would. Search results are safe to reuse because they are keyed by what was searched.
//!
//! [`Workspace::search_job`]: super::Workspace::search_job
//! [`Workspace::finish_search`]: super::Workspace::finish_search

use crate::error::Problem;
use crate::problems;
use anstream::adapter::strip_str;
use diagnostic::{Diagnostic, Diagnostics, Severity, Source, report};
use generator::site::{self, Inputs, Progress, ProgressCallback, SceneCache, Site};
use serde::{Deserialize, Serialize};
use std::ops::ControlFlow;
use std::sync::Arc;
use verify::SearchMode;
use verify::cache::ResultCache;

/// The number of search results above which those of earlier versions of the deck are dropped. They
/// spare a search after an undo, but every rebuild has to serialize and parse them.
const RESULTS_MAX: usize = 200;

/// The result of building a deck.
#[derive(Debug, Default)]
pub struct Build {
    /// The files that were built, with all search results that were known.
    pub inputs: Arc<Inputs>,
    /// The site, unless there are errors.
    pub site: Option<Site>,
    /// Errors and warnings.
    pub diagnostics: Diagnostics,
    /// The number of searches that were skipped. They may still find errors.
    pub pending_searches: usize,
    /// The errors that the pending searches found when they last ran on the same protocols and
    /// scenes. They have to run again, because the cache does not store a broken claim.
    pub previous_errors: Option<ErrorReport>,
    /// The new text of `.checks`, if all searches are done and the host should save it.
    pub new_search_cache: Option<String>,
    /// Whether searches go on after this build.
    pub search: SearchStatus,
}

/// How far the searches are.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "is", rename_all = "snake_case")]
pub enum SearchStatus {
    /// None is left.
    #[default]
    Done,
    /// One is running.
    Running {
        /// The protocol or scene that is being searched; empty at first.
        subject: String,
        /// The number of states visited so far.
        states: u64,
    },
    /// The author has stopped them.
    Stopped,
}

impl Build {
    /// Builds a deck. Also returns its search results, which are valid even if it has errors.
    pub fn run(
        inputs: Arc<Inputs>,
        on_progress: &mut ProgressCallback<'_>,
    ) -> (Build, ResultCache) {
        Build::run_with_cache(inputs, &mut SceneCache::default(), on_progress)
    }

    fn run_with_cache(
        inputs: Arc<Inputs>,
        scene_cache: &mut SceneCache,
        on_progress: &mut ProgressCallback<'_>,
    ) -> (Build, ResultCache) {
        let mut results = ResultCache::default();
        let mut pending_searches = 0;
        let mut collect = |progress: Progress<'_>| {
            if let Progress::Searched { found, left } = progress {
                results.facts.extend(found.facts.clone());
                // This is reported once per language, and all of them need the same searches.
                pending_searches = left.max(pending_searches);
            }
            on_progress(progress)
        };

        let mut diagnostics = Diagnostics::new();
        let site = site::rebuild(&inputs, scene_cache, &mut collect, &mut diagnostics);
        let build = Build {
            inputs,
            site,
            diagnostics,
            pending_searches,
            ..Build::default()
        };
        (build, results)
    }

    /// Returns the errors for display on a page, if the build has failed.
    pub fn error_report(&self) -> Option<ErrorReport> {
        if self.site.is_some() {
            return None;
        }

        // A page has little room, and warnings could push the errors out of sight.
        let errors: Vec<_> = self
            .diagnostics
            .iter()
            .filter(|diagnostic| diagnostic.severity == Severity::Error)
            .cloned()
            .collect();
        Some(ErrorReport {
            scene: self
                .diagnostics
                .iter()
                .find_map(|diagnostic| diagnostic.scene.clone()),
            text: strip_str(&report::render(&errors)).to_string(),
            problems: problems::describe_all(&self.inputs.content, &self.diagnostics),
        })
    }
}

/// The errors of a build as text, for display on a page.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ErrorReport {
    /// The messages as a terminal shows them, but without colours.
    pub text: String,
    /// A scene that replays the first counterexample, as TOML for `scenes.toml`.
    pub scene: Option<String>,
    /// The same for the editor.
    pub problems: Vec<Problem>,
}

impl ErrorReport {
    /// Creates a report from a message for the terminal.
    pub fn from_message(message: &str) -> ErrorReport {
        let text = strip_str(message).to_string();
        let problem = Problem {
            message: text.trim().trim_start_matches("error: ").to_string(),
            ..Problem::default()
        };
        ErrorReport {
            text,
            scene: None,
            problems: vec![problem],
        }
    }
}

/// Identifies a search job within one workspace.
pub type JobId = u32;

/// A build with all its searches, which a host runs in the background.
#[derive(Clone, Debug)]
pub struct SearchJob {
    /// Changes whenever the host has to start over.
    pub id: JobId,
    /// The files to build, with all search results that were known.
    pub inputs: Arc<Inputs>,
}

impl SearchJob {
    /// Runs the job, which may take minutes. If `on_progress` cancels it, the outcome is incomplete
    /// and must be discarded.
    pub fn run(&self, on_progress: &mut ProgressCallback<'_>) -> SearchOutcome {
        let inputs = Inputs {
            searches: SearchMode::Run,
            ..Inputs::clone(&self.inputs)
        };
        let (build, results) = Build::run(Arc::new(inputs), on_progress);
        self.make_outcome(build, &results)
    }

    /// Returns the outcome to report if [`SearchJob::run`] has panicked, so that the author does
    /// not wait for a verdict that never comes.
    pub fn panic_outcome(&self) -> SearchOutcome {
        let path = format!("{}/scenes.toml", self.inputs.content.name);
        let span = Source::new(path, "").span(0..0);
        let build = Build {
            diagnostics: vec![Diagnostic::error(span, "the search stopped unexpectedly")],
            ..Build::default()
        };
        self.make_outcome(build, &ResultCache::default())
    }

    fn make_outcome(&self, build: Build, results: &ResultCache) -> SearchOutcome {
        SearchOutcome {
            job: self.id,
            results: results.write(),
            errors: build.error_report(),
            build: Some(Box::new(build)),
        }
    }
}

/// The result of a search job. It can be sent from one web worker to another.
#[derive(Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SearchOutcome {
    job: JobId,
    /// The search results, in the format of `.checks`.
    results: String,
    errors: Option<ErrorReport>,
    /// Within one process, the job's own build spares the workspace another one.
    #[serde(skip)]
    build: Option<Box<Build>>,
}

/// The state that is carried from one rebuild to the next.
#[derive(Default)]
pub(super) struct Rebuilder {
    /// The results of finished jobs. `.checks` only gets them once the deck has no errors.
    results: ResultCache,
    last_built: Option<Arc<Inputs>>,
    pub scene_cache: SceneCache,
    /// The job that the host should be running.
    job: Option<SearchJob>,
    n_jobs: JobId,
    /// The last job that has finished, with its outcome.
    finished: Option<(SearchJob, SearchOutcome)>,
    /// The job that the author has stopped. It stays stopped until it would search something else.
    stopped: Option<SearchJob>,
}

impl Rebuilder {
    /// Builds `inputs` without searching, and starts, keeps or cancels the search job.
    pub fn rebuild(&mut self, inputs: &Inputs) -> Build {
        let cached = self.with_cached_results(inputs);
        self.last_built = Some(cached.clone());

        let mut build = match self.take_finished_build(inputs) {
            Some(build) => Build {
                inputs: cached,
                ..build
            },
            None => {
                let on_progress = &mut |_: Progress<'_>| ControlFlow::Continue(());
                let (build, _results) =
                    Build::run_with_cache(cached, &mut self.scene_cache, on_progress);
                build
            }
        };
        self.start_or_cancel_search_job(&build);
        build.search = match (&self.job, &self.stopped) {
            (Some(_), _) => SearchStatus::Running {
                subject: String::new(),
                states: 0,
            },
            (None, Some(_)) if build.pending_searches > 0 => SearchStatus::Stopped,
            _ => SearchStatus::Done,
        };

        if build.pending_searches == 0 {
            let cache = build.site.as_ref().map(|site| &site.checks);
            build.new_search_cache = cache.filter(|cache| **cache != inputs.checks).cloned();
        } else if let Some((job, outcome)) = &self.finished
            && need_same_searches(&job.inputs, inputs)
        {
            build.previous_errors.clone_from(&outcome.errors);
        }
        build
    }

    /// Returns whether `inputs` differ from those of the last rebuild.
    pub fn needs_rebuild(&self, inputs: &Inputs) -> bool {
        let last_built = self.last_built.as_ref();
        last_built.is_none_or(|built| !is_same_deck(built, inputs))
    }

    pub fn search_job(&self) -> Option<&SearchJob> {
        self.job.as_ref()
    }

    /// Stops the job, or lets it begin again. Either takes effect with the next rebuild.
    pub fn set_searching(&mut self, is_on: bool) {
        let job = self.job.take();
        self.stopped = if is_on { None } else { job };
        self.last_built = None;
    }

    /// Stores the outcome of a job for the next rebuild.
    pub fn store_search_outcome(&mut self, outcome: SearchOutcome) {
        // A job can finish just as it is cancelled. Its results are still valid, but its errors are
        // about other files.
        let job = self.job.take_if(|job| job.id == outcome.job);

        // Only a job without errors has all the results that the current deck needs.
        let is_complete = job.is_some() && outcome.errors.is_none();
        if is_complete && self.results.facts.len() > RESULTS_MAX {
            self.results = ResultCache::default();
        }
        self.add_search_results(&outcome.results);

        if let Some(job) = job {
            self.finished = Some((job, outcome));
        }
    }

    /// Adds results in the format of `.checks`.
    pub fn add_search_results(&mut self, text: &str) {
        self.results.facts.extend(ResultCache::read(text).facts);
    }

    /// Returns a copy of `inputs` that has the results of all jobs, and skips other searches.
    pub fn with_cached_results(&self, inputs: &Inputs) -> Arc<Inputs> {
        let mut inputs = inputs.clone();
        inputs.searches = SearchMode::CachedOnly;
        if !self.results.facts.is_empty() {
            let mut cache = ResultCache::read(&inputs.checks);
            cache.facts.extend(self.results.facts.clone());
            inputs.checks = cache.write();
        }
        Arc::new(inputs)
    }

    /// Returns the build of the finished job, if it was made from `inputs`.
    fn take_finished_build(&mut self, inputs: &Inputs) -> Option<Build> {
        let finished = self.finished.as_mut();
        let (_, outcome) = finished.filter(|(job, _)| is_same_deck(&job.inputs, inputs))?;
        if outcome.errors.is_none() {
            return outcome.build.take().map(|build| *build);
        }

        // The errors stay for later rebuilds, which could not derive them from the cache.
        Some(Build {
            diagnostics: outcome.build.as_ref()?.diagnostics.clone(),
            ..Build::default()
        })
    }

    fn start_or_cancel_search_job(&mut self, build: &Build) {
        let inputs = &build.inputs;
        let finished = self.finished.as_ref();
        let is_finished = finished.is_some_and(|(job, _)| is_same_deck(&job.inputs, inputs));
        // Otherwise, an author who keeps editing captions would never get a verdict.
        let running = self.job.as_ref();
        let may_continue = running.is_some_and(|job| need_same_searches(&job.inputs, inputs));

        self.stopped
            .take_if(|job| !need_same_searches(&job.inputs, inputs));

        if build.pending_searches == 0 || is_finished || self.stopped.is_some() {
            self.job = None;
        } else if !may_continue {
            self.n_jobs += 1;
            self.job = Some(SearchJob {
                id: self.n_jobs,
                inputs: inputs.clone(),
            });
        }
    }
}

/// Returns whether two decks are equal, apart from their cached search results.
fn is_same_deck(left: &Inputs, right: &Inputs) -> bool {
    left.content == right.content
        && left.templates == right.templates
        && left.extras == right.extras
}

/// Returns whether two decks have the same protocols and scenes.
fn need_same_searches(left: &Inputs, right: &Inputs) -> bool {
    left.search_input_files().eq(right.search_input_files())
}

#[cfg(test)]
mod tests {
    use super::{Rebuilder, SearchOutcome};
    use crate::starter;
    use generator::site::Inputs;
    use std::ops::ControlFlow;

    const PROTOCOL: &str = "protocols/lock.protocol";
    const BROKEN_CLAIM: &str = "\ninvariant unused\n    all s in servers: s.holder = none\n";

    fn starter_deck() -> Inputs {
        let mut inputs = Inputs::default();
        inputs.content.files.extend(starter::new_deck_files(None));
        inputs
    }

    fn append(inputs: &mut Inputs, file: &str, text: &str) {
        let bytes = inputs.content.files.get_mut(file);
        bytes.expect("the deck has it").extend(text.bytes());
    }

    fn run_job(rebuilder: &Rebuilder) -> SearchOutcome {
        let job = rebuilder.search_job().expect("searches are pending");
        job.run(&mut |_| ControlFlow::Continue(()))
    }

    #[test]
    fn a_job_survives_other_edits_and_its_results_are_saved_once() {
        let mut rebuilder = Rebuilder::default();
        let mut inputs = starter_deck();
        let build = rebuilder.rebuild(&inputs);
        assert!(build.site.is_some() && build.pending_searches > 0);
        assert_eq!(build.new_search_cache, None);
        let outcome = run_job(&rebuilder);

        append(&mut inputs, "deck.toml", "# A comment\n");
        assert!(rebuilder.needs_rebuild(&inputs));
        rebuilder.rebuild(&inputs);
        assert_eq!(rebuilder.search_job().map(|job| job.id), Some(outcome.job));

        rebuilder.store_search_outcome(outcome);
        let cache = rebuilder.rebuild(&inputs).new_search_cache;
        inputs.checks = cache.expect("all searches are done");
        assert!(rebuilder.search_job().is_none() && !rebuilder.needs_rebuild(&inputs));
        assert_eq!(rebuilder.rebuild(&inputs).new_search_cache, None);
    }

    #[test]
    fn a_broken_claim_stays_reported_without_another_search() {
        let mut rebuilder = Rebuilder::default();
        let mut inputs = starter_deck();
        append(&mut inputs, PROTOCOL, BROKEN_CLAIM);
        rebuilder.rebuild(&inputs);
        rebuilder.store_search_outcome(run_job(&rebuilder));

        let errors = rebuilder.rebuild(&inputs).error_report();
        assert!(errors.as_ref().is_some_and(|report| report.scene.is_some()));
        assert_eq!(rebuilder.rebuild(&inputs).error_report(), errors);
        assert!(rebuilder.search_job().is_none());

        append(&mut inputs, "deck.toml", "# A comment\n");
        assert_eq!(rebuilder.rebuild(&inputs).previous_errors, errors);
        assert!(rebuilder.search_job().is_some());
    }

    #[test]
    fn the_errors_of_a_cancelled_job_are_dropped() {
        let mut rebuilder = Rebuilder::default();
        let mut broken = starter_deck();
        append(&mut broken, PROTOCOL, BROKEN_CLAIM);
        rebuilder.rebuild(&broken);
        let outcome = run_job(&rebuilder);

        rebuilder.rebuild(&starter_deck());
        rebuilder.store_search_outcome(outcome);
        let build = rebuilder.rebuild(&starter_deck());
        assert!(build.site.is_some() && build.previous_errors.is_none());
        assert!(rebuilder.search_job().is_some());
    }
}
