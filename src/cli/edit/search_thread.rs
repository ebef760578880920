//! Runs the search job of a workspace on a thread, for `synod watch` and the language server.

use editor::rebuild::{JobId, SearchJob, SearchOutcome};
use generator::site::Progress;
use std::ops::ControlFlow;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};
use verify::session::SearchEvent;

/// How often progress is reported at most.
const PROGRESS_INTERVAL: Duration = Duration::from_millis(500);

/// Runs at most one search job at a time, and cancels it when dropped.
#[derive(Default)]
pub struct SearchThread {
    job: Option<JobId>,
    is_cancelled: Arc<AtomicBool>,
}

impl SearchThread {
    /// Makes `job` the one that is running, and cancels any other. Unless it is cancelled in turn,
    /// a job that this call starts passes its outcome to `on_finish`. Until then, `on_progress`
    /// now and then gets what it searches, and the number of states so far.
    pub fn switch_to_job(
        &mut self,
        job: Option<&SearchJob>,
        on_progress: impl Fn(&str, u64) + Send + 'static,
        on_finish: impl FnOnce(SearchOutcome) + Send + 'static,
    ) {
        let id = job.map(|job| job.id);
        if id == self.job {
            return;
        }
        *self = SearchThread {
            job: id,
            is_cancelled: Arc::default(),
        };

        let Some(job) = job.cloned() else { return };
        let is_cancelled = Arc::clone(&self.is_cancelled);
        std::thread::spawn(move || {
            let outcome = run_job(&job, &is_cancelled, &on_progress);
            if !is_cancelled.load(Ordering::Relaxed) {
                on_finish(outcome);
            }
        });
    }
}

impl Drop for SearchThread {
    fn drop(&mut self) {
        self.is_cancelled.store(true, Ordering::Relaxed);
    }
}

fn run_job(
    job: &SearchJob,
    is_cancelled: &AtomicBool,
    on_progress: &dyn Fn(&str, u64),
) -> SearchOutcome {
    let mut reported = Instant::now();
    let run = AssertUnwindSafe(|| {
        job.run(&mut |progress| {
            if let Progress::Searches(SearchEvent::Search { of, states, .. }) = progress
                && reported.elapsed() > PROGRESS_INTERVAL
            {
                reported = Instant::now();
                on_progress(of, states);
            }
            if is_cancelled.load(Ordering::Relaxed) {
                ControlFlow::Break(())
            } else {
                ControlFlow::Continue(())
            }
        })
    });
    // The panic hook has already printed the details.
    catch_unwind(run).unwrap_or_else(|_| job.panic_outcome())
}
