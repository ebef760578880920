//! Turns the trace of another tool into pages, once or whenever it changes.

use crate::cli::arguments::{DEFAULT_PORT, Options, WatchOptions};
use crate::cli::core::build::build_and_write_deck;
use crate::cli::core::terminal::paths::ShownPath;
use crate::cli::core::terminal::print::{open_in_browser, print_diagnostics, print_unless_quiet};
use crate::cli::edit::watch;
use crate::cli::failure::Failure;
use crate::cli::import::trace_deck::TraceDeck;
use diagnostic::{Diagnostics, format_count_with_noun};
use generator::site::BuildOptions;
use std::path::{Path, PathBuf};

/// Writes a deck that narrates the trace in `file`, and builds its pages. Keeps rebuilding it if
/// `should_watch`, and opens it in a browser if `should_open`.
pub fn build_deck_from_trace(
    options: &Options,
    file: &Path,
    folder: Option<PathBuf>,
    should_watch: bool,
    should_open: bool,
) -> Result<(), Failure> {
    let trace_deck = TraceDeck::new(options, file, folder);
    let options = trace_deck.options.clone();

    if should_watch {
        let watch_options = WatchOptions {
            open: should_open,
            port: DEFAULT_PORT,
            poll: false,
            notes: false,
        };
        return watch::watch_and_serve(&options, &watch_options, Some(trace_deck), &[]);
    }

    let mut diagnostics = Diagnostics::new();
    let deck = trace_deck.generate_and_write_deck(&mut diagnostics)?;
    print_diagnostics(&options, &diagnostics);
    let (n_states, narrated) = deck.ok_or(Failure::Content)?.state_counts;

    build_and_write_deck(&options, BuildOptions::default())?;
    let index = options.out.join("index.html");

    let states = format_count_with_noun(n_states, "state");
    let narrated = if narrated < n_states {
        format!("{narrated} of {states}")
    } else {
        states
    };

    let (page, settings) = (index.shown(), trace_deck.settings.shown());
    let text = format!(
        "{narrated} in {page}. To improve the slides, edit {settings} and run this command \
             again\n"
    );
    print_unless_quiet(&options, &text)?;

    if should_open {
        open_in_browser(&index);
    }
    Ok(())
}
