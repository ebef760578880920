//! Shows the progress of long commands: one changing line on a terminal, or a new line every few
//! seconds elsewhere, and the verdict of each search as soon as it is known.

use crate::cli::arguments::Options;
use crate::cli::table;
use crate::cli::{Failure, complain, draw, say};
use crate::diagnostic::shown::shown_on_one_line;
use crate::diagnostic::{counted, grouped};
use crate::site::Progress;
use crate::verify::session::{News, Verdict};
use std::collections::BTreeMap;
use std::io::IsTerminal;
use std::ops::ControlFlow;
use std::time::{Duration, Instant};

/// How long a command runs before any progress is shown.
const SILENCE: Duration = Duration::from_millis(500);
/// The minimum time between two updates.
const PAUSE: Duration = Duration::from_millis(100);
/// The same where there is no terminal, so that each update is a line of its own.
const LONG_PAUSE: Duration = Duration::from_secs(5);
/// The assumed width of a terminal that does not report one, in characters.
const COLUMNS: usize = 80;

/// Which verdicts of searches are shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdicts {
    /// All, as the result of the command.
    Result,
    /// Only those of searches that were not cached, once the command has run for a while.
    New,
}

/// The progress of a running command.
pub struct ProgressLine<'a> {
    options: &'a Options,
    verdicts: Verdicts,
    is_terminal: bool,
    started: Instant,
    shown_at: Option<Instant>,
    /// The current search, and when it started or resumed.
    search: Option<(String, Instant)>,
    /// The time that each search has taken before that.
    took: BTreeMap<String, Duration>,
    /// The subject of the last verdict, whose heading has been printed.
    subject: String,
    /// The first failure to write the output.
    failure: Result<(), Failure>,
}

impl<'a> ProgressLine<'a> {
    /// Starts showing progress.
    pub fn begin(options: &'a Options, verdicts: Verdicts) -> ProgressLine<'a> {
        ProgressLine {
            options,
            verdicts,
            is_terminal: std::io::stderr().is_terminal(),
            started: Instant::now(),
            shown_at: None,
            search: None,
            took: BTreeMap::new(),
            subject: String::new(),
            failure: Ok(()),
        }
    }

    /// Shows the current progress. Returns `Break` if the output can no longer be written, because
    /// then there is no point in continuing.
    pub fn show(&mut self, progress: Progress<'_>) -> ControlFlow<()> {
        match progress {
            Progress::Searches(News::Verdict(verdict)) => {
                self.turn_to(None);
                self.show_verdict(verdict);
            }
            Progress::Searches(News::Search { of, .. }) => {
                self.turn_to(Some(of));
                self.show_state(progress);
            }
            Progress::Searched { .. } => self.turn_to(None),
            Progress::Pages { .. } => self.show_state(progress),
        }

        if self.failure.is_ok() {
            ControlFlow::Continue(())
        } else {
            ControlFlow::Break(())
        }
    }

    /// Clears the progress line. Fails if some output could not be written.
    pub fn end(mut self) -> Result<(), Failure> {
        self.clear();
        self.failure
    }

    /// Stops the clock of the previous search and starts that of the next one.
    fn turn_to(&mut self, search: Option<&str>) {
        let current = self.search.as_ref().map(|(name, _)| name.as_str());
        if current == search {
            return;
        }

        if let Some((name, since)) = self.search.take() {
            *self.took.entry(name).or_default() += since.elapsed();
        }
        self.search = search.map(|name| (name.to_string(), Instant::now()));
    }

    fn show_verdict(&mut self, verdict: &Verdict) {
        let Verdict {
            subject,
            searched,
            kept,
            ..
        } = verdict;
        let elapsed = self.took.get(&format!("{subject}: {searched}")).copied();

        match self.verdicts {
            Verdicts::Result => {
                self.clear();
                let is_new = std::mem::replace(&mut self.subject, subject.clone()) != *subject;
                let text = table::verdict(verdict, elapsed, is_new);
                if self.failure.is_ok() {
                    self.failure = say(self.options, &text);
                }
            }
            Verdicts::New if *kept || self.options.quiet => {}
            // In a file or a pipe, the output must not depend on how fast the machine is.
            Verdicts::New if self.is_terminal && self.started.elapsed() > SILENCE => {
                self.clear();
                complain(&table::verdict_in_short(verdict, elapsed));
            }
            Verdicts::New => {}
        }
    }

    fn show_state(&mut self, progress: Progress<'_>) {
        let (delay, interval) = if self.is_terminal {
            (SILENCE, PAUSE)
        } else {
            (LONG_PAUSE, LONG_PAUSE)
        };
        let is_due = self
            .shown_at
            .is_none_or(|updated| updated.elapsed() > interval);
        if self.options.quiet || !is_due || self.started.elapsed() < delay {
            return;
        }

        self.shown_at = Some(Instant::now());
        let words = in_words(progress);
        let line = shown_on_one_line(&words);

        if !self.is_terminal {
            complain(&format!("{line}\n"));
            return;
        }

        // A line that wraps cannot be erased: `\r` returns to the start of its last row, and
        // `ESC [K` clears only that.
        let line: String = line
            .chars()
            .take(terminal_width().saturating_sub(1))
            .collect();
        draw(&format!("\r\x1b[K{line}"));
    }

    /// Clears the progress line.
    fn clear(&mut self) {
        if self.is_terminal && self.shown_at.take().is_some() {
            draw("\r\x1b[K");
        }
    }
}

fn in_words(progress: Progress<'_>) -> String {
    match progress {
        Progress::Pages { pages, of } => {
            format!("{} of {} pages", grouped(pages as u64), grouped(of as u64))
        }
        Progress::Searches(News::Search {
            of,
            states,
            transitions,
        }) => {
            format!(
                "{}, {}, {of}",
                counted(states, "state"),
                counted(transitions, "transition")
            )
        }
        Progress::Searches(News::Verdict(verdict)) => verdict.subject.clone(),
        Progress::Searched { .. } => String::new(),
    }
}

/// Returns the width of the terminal, in characters.
#[cfg(unix)]
fn terminal_width() -> usize {
    let size = rustix::termios::tcgetwinsize(std::io::stderr());
    size.map_or(COLUMNS, |size| usize::from(size.ws_col))
        .max(20)
}

/// Returns the width of the terminal, in characters.
#[cfg(not(unix))]
fn terminal_width() -> usize {
    COLUMNS
}
