//! Builds a deck again and again while somebody edits it, with its searches in the background, so
//! that pages do not have to wait for a verdict on their protocol.
//!
//! What is said in the end is always what a fresh build of the same files says. All that is
//! remembered from one build to the next are the results of searches, which are stored by what was
//! searched.

use crate::diagnostic::{Diagnostic, Diagnostics, Source};
use crate::site::{self, Inputs, Progress, Site};
use crate::verify::Searches;
use crate::verify::cache::ResultCache;
use std::ops::ControlFlow;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

/// What a build has made, and what it has to say.
#[derive(Default)]
pub struct Built {
    /// What it was made from.
    pub inputs: Inputs,
    /// The site, unless there are mistakes.
    pub site: Option<Site>,
    /// Mistakes and warnings.
    pub diagnostics: Diagnostics,
    /// The number of searches that were left for later. If there are any, there may be more to say.
    pub unsearched: usize,
    /// The results of all searches, even if there are mistakes.
    results: ResultCache,
}

impl Built {
    /// Builds a deck. Stops searching when `stops` is set.
    fn of(inputs: Inputs, stops: &AtomicBool) -> Built {
        let (mut results, mut unsearched) = (ResultCache::default(), 0);
        let mut on_progress = |progress: Progress<'_>| {
            if let Progress::Searched { found, left } = progress {
                results.facts.extend(found.facts.clone());
                // Every language of the deck needs the same searches.
                unsearched = left.max(unsearched);
            }
            if stops.load(Ordering::Relaxed) {
                ControlFlow::Break(())
            } else {
                ControlFlow::Continue(())
            }
        };

        let mut diagnostics = Diagnostics::new();
        let site = site::build(&inputs, &mut on_progress, &mut diagnostics);
        Built {
            inputs,
            site,
            diagnostics,
            unsearched,
            results,
        }
    }

    /// The same after a panic, which has already been printed. Nobody should wait for a verdict
    /// that never comes.
    fn stopped(inputs: Inputs) -> Built {
        let path = format!("{}/scenes.toml", inputs.content.name);
        let place = Source::new(path, "").place(0..0);
        Built {
            inputs,
            diagnostics: vec![Diagnostic::mistake(
                place,
                "the search stopped unexpectedly",
            )],
            ..Built::default()
        }
    }
}

/// A complete build on its own thread. It stops when this value is dropped.
struct BackgroundBuild {
    inputs: Inputs,
    stops: Arc<AtomicBool>,
}

impl BackgroundBuild {
    /// Starts a build with all searches, and calls `on_end` when it is done.
    fn begin(inputs: &Inputs, on_end: impl FnOnce(Built) + Send + 'static) -> BackgroundBuild {
        let stops = Arc::new(AtomicBool::new(false));
        let background = BackgroundBuild {
            inputs: inputs.clone(),
            stops: Arc::clone(&stops),
        };

        let inputs = Inputs {
            searches: Searches::Now,
            ..inputs.clone()
        };
        std::thread::spawn(move || {
            let building = AssertUnwindSafe(|| Built::of(inputs.clone(), &stops));
            let built = catch_unwind(building).unwrap_or_else(|_| Built::stopped(inputs));
            if !stops.load(Ordering::Relaxed) {
                on_end(built);
            }
        });
        background
    }
}

impl Drop for BackgroundBuild {
    fn drop(&mut self) {
        self.stops.store(true, Ordering::Relaxed);
    }
}

/// The builds of a deck that somebody is editing.
#[derive(Default)]
pub struct Rebuilding {
    /// The results of searches since the last build without mistakes.
    results: ResultCache,
    /// The complete build that is running, if any.
    background: Option<BackgroundBuild>,
    /// The complete build that has just finished.
    finished: Option<Built>,
}

impl Rebuilding {
    /// Builds a deck without waiting for searches. If any are left, a complete build begins in the
    /// background, and `on_end` gets it for [`Rebuilding::end`]. After that, the same call returns
    /// it.
    pub fn build(&mut self, inputs: Inputs, on_end: impl FnOnce(Built) + Send + 'static) -> Built {
        let finished = self.finished.take();
        if let Some(finished) = finished.filter(|it| is_same(&it.inputs, &inputs)) {
            return finished;
        }

        let built = Built::of(self.without_waiting(inputs), &AtomicBool::new(false));

        // Other captions need no other searches, so those that are running may go on.
        let is_running = self
            .background
            .as_ref()
            .is_some_and(|running| is_searched_alike(&running.inputs, &built.inputs));
        if built.unsearched == 0 {
            self.background = None;
        } else if !is_running {
            self.background = Some(BackgroundBuild::begin(&built.inputs, on_end));
        }
        built
    }

    /// A deck with the results of all searches so far, whose other searches are left for later.
    pub fn without_waiting(&self, mut inputs: Inputs) -> Inputs {
        inputs.searches = Searches::Later;
        if !self.results.facts.is_empty() {
            let mut known = ResultCache::read(&inputs.checks);
            known.facts.extend(self.results.facts.clone());
            inputs.checks = known.write();
        }
        inputs
    }

    /// Takes a complete build from the background.
    pub fn end(&mut self, built: Built) {
        if built.site.is_some() {
            self.results = ResultCache::default();
        }
        self.results.facts.extend(built.results.facts.clone());

        let is_last = |running: &BackgroundBuild| is_same(&running.inputs, &built.inputs);
        if self.background.as_ref().is_some_and(is_last) {
            self.background = None;
        }
        self.finished = Some(built);
    }
}

/// Whether two decks are the same, apart from the results of earlier searches.
fn is_same(one: &Inputs, other: &Inputs) -> bool {
    (&one.content, &one.templates, one.extras) == (&other.content, &other.templates, other.extras)
}

/// Whether both decks need the same searches, because their protocols and scenes are the same.
fn is_searched_alike(one: &Inputs, other: &Inputs) -> bool {
    one.searched().eq(other.searched())
}
