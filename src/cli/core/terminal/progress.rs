//! Shows the progress of long commands: one changing line on a terminal, or a new line every few
//! seconds elsewhere, and the verdict of each search as soon as it is known.

use crate::cli::arguments::Options;
use crate::cli::core::terminal::print::{
    eprint_escaped, eprint_styled, print_note, print_unless_quiet,
};
use crate::cli::core::terminal::verdict_report;
use crate::cli::failure::Failure;
use diagnostic::escape::escape_single_line;
use diagnostic::{format_count_with_noun, format_thousands};
use generator::site::Progress;
use std::collections::BTreeMap;
use std::io::IsTerminal;
use std::ops::ControlFlow;
use std::time::{Duration, Instant};
use verify::session::{SearchEvent, Verdict};

/// How long a command runs before any progress is shown.
const INITIAL_DELAY: Duration = Duration::from_millis(500);
/// The minimum time between two updates.
const UPDATE_INTERVAL: Duration = Duration::from_millis(100);
/// The same where there is no terminal, so that each update is a line of its own.
const LOG_INTERVAL: Duration = Duration::from_secs(5);
/// The assumed width of a terminal that does not report one, in characters.
const DEFAULT_WIDTH: usize = 80;

/// Which verdicts of searches are shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VerdictFilter {
    /// All, as the result of the command.
    All,
    /// Only those of searches that were not cached, once the command has run for a while.
    Uncached,
}

/// The progress of a running command.
pub struct ProgressLine<'a> {
    options: &'a Options,
    verdicts: VerdictFilter,
    is_terminal: bool,
    started: Instant,
    last_update: Option<Instant>,
    /// The current search, and when it started or resumed.
    search: Option<(String, Instant)>,
    /// The time that each search has taken before that.
    search_durations: BTreeMap<String, Duration>,
    /// The subject of the last verdict, whose heading has been printed.
    last_subject: String,
    has_suggested_watch: bool,
    /// The first failure to write the output.
    write_result: Result<(), Failure>,
}

impl<'a> ProgressLine<'a> {
    /// Starts showing progress.
    pub fn new(options: &'a Options, verdicts: VerdictFilter) -> ProgressLine<'a> {
        ProgressLine {
            options,
            verdicts,
            is_terminal: std::io::stderr().is_terminal(),
            started: Instant::now(),
            last_update: None,
            search: None,
            search_durations: BTreeMap::new(),
            last_subject: String::new(),
            has_suggested_watch: false,
            write_result: Ok(()),
        }
    }

    /// Shows the current progress. Returns `Break` if the output can no longer be written, because
    /// then there is no point in continuing.
    pub fn update(&mut self, progress: Progress<'_>) -> ControlFlow<()> {
        match progress {
            Progress::Searches(SearchEvent::Verdict(verdict)) => {
                self.switch_search_timer(None);
                self.print_verdict(verdict);
            }
            Progress::Searches(SearchEvent::Search { of, .. }) => {
                self.switch_search_timer(Some(of));
                self.suggest_watch_if_slow();
                self.print_status_if_due(progress);
            }
            Progress::Searched { .. } => self.switch_search_timer(None),
            Progress::Pages { .. } => self.print_status_if_due(progress),
        }

        if self.write_result.is_ok() {
            ControlFlow::Continue(())
        } else {
            ControlFlow::Break(())
        }
    }

    /// Clears the progress line. Fails if some output could not be written.
    pub fn finish(mut self) -> Result<(), Failure> {
        self.clear();
        self.write_result
    }

    fn suggest_watch_if_slow(&mut self) {
        let waits_for_slides = self.verdicts == VerdictFilter::Uncached;
        if waits_for_slides && !self.has_suggested_watch && self.started.elapsed() > LOG_INTERVAL {
            self.has_suggested_watch = true;
            self.clear();
            let note = "the searches take a while; `synod watch` shows the slides in the meantime";
            print_note(self.options, note);
        }
    }

    /// Stops the clock of the previous search and starts that of the next one.
    fn switch_search_timer(&mut self, search: Option<&str>) {
        let current = self.search.as_ref().map(|(name, _)| name.as_str());
        if current == search {
            return;
        }

        if let Some((name, since)) = self.search.take() {
            *self.search_durations.entry(name).or_default() += since.elapsed();
        }
        self.search = search.map(|name| (name.to_string(), Instant::now()));
    }

    fn print_verdict(&mut self, verdict: &Verdict) {
        let Verdict { subject, kept, .. } = verdict;
        let elapsed = self.search_durations.get(&verdict.title()).copied();

        match self.verdicts {
            VerdictFilter::All => {
                self.clear();
                let is_new = std::mem::replace(&mut self.last_subject, subject.clone()) != *subject;
                let text = verdict_report::format_verdict(verdict, elapsed, is_new);
                if self.write_result.is_ok() {
                    self.write_result = print_unless_quiet(self.options, &text);
                }
            }
            VerdictFilter::Uncached if *kept || self.options.quiet => {}
            // In a file or a pipe, the output must not depend on how fast the machine is.
            VerdictFilter::Uncached
                if self.is_terminal && self.started.elapsed() > INITIAL_DELAY =>
            {
                self.clear();
                eprint_escaped(&verdict_report::format_verdict_line(verdict, elapsed));
            }
            VerdictFilter::Uncached => {}
        }
    }

    fn print_status_if_due(&mut self, progress: Progress<'_>) {
        let (delay, interval) = if self.is_terminal {
            (INITIAL_DELAY, UPDATE_INTERVAL)
        } else {
            (LOG_INTERVAL, LOG_INTERVAL)
        };
        let is_due = self
            .last_update
            .is_none_or(|updated| updated.elapsed() > interval);
        if self.options.quiet || !is_due || self.started.elapsed() < delay {
            return;
        }

        self.last_update = Some(Instant::now());
        let words = describe_progress(progress);
        let line = escape_single_line(&words);

        if !self.is_terminal {
            eprint_escaped(&format!("{line}\n"));
            return;
        }

        // A line that wraps cannot be erased: `\r` returns to the start of its last row, and
        // `ESC [K` clears only that.
        let line: String = line
            .chars()
            .take(terminal_width().saturating_sub(1))
            .collect();
        eprint_styled(&format!("\r\x1b[K{line}"));
    }

    /// Clears the progress line.
    fn clear(&mut self) {
        if self.is_terminal && self.last_update.take().is_some() {
            eprint_styled("\r\x1b[K");
        }
    }
}

fn describe_progress(progress: Progress<'_>) -> String {
    match progress {
        Progress::Pages { pages, of } => {
            format!(
                "{} of {} pages",
                format_thousands(pages as u64),
                format_thousands(of as u64)
            )
        }
        Progress::Searches(SearchEvent::Search {
            of,
            states,
            transitions,
        }) => {
            format!(
                "{}, {}, {of}",
                format_count_with_noun(states, "state"),
                format_count_with_noun(transitions, "transition")
            )
        }
        Progress::Searches(SearchEvent::Verdict(verdict)) => verdict.subject.clone(),
        Progress::Searched { .. } => String::new(),
    }
}

/// Returns the width of the terminal, in characters.
#[cfg(unix)]
fn terminal_width() -> usize {
    let size = rustix::termios::tcgetwinsize(std::io::stderr());
    // Some terminals report a width of 0, which would leave nothing of the line.
    size.map_or(DEFAULT_WIDTH, |size| usize::from(size.ws_col))
        .max(20)
}

/// Returns the width of the terminal, in characters.
#[cfg(not(unix))]
fn terminal_width() -> usize {
    DEFAULT_WIDTH
}
