//! Searches the protocols of a deck, and prints the verdict on each claim.

use crate::cli::arguments::Options;
use crate::cli::core::fs;
use crate::cli::core::terminal::print::{print_diagnostics, print_unless_quiet};
use crate::cli::core::terminal::progress::{ProgressLine, VerdictFilter};
use crate::cli::core::terminal::verdict_report::format_claim_verdicts;
use crate::cli::failure::Failure;
use diagnostic::{Diagnostics, has_errors};
use generator::site;
use verify::SearchMode;

/// Runs `synod verify`.
pub fn model_check_deck(options: &Options, ignore_cache: bool) -> Result<(), Failure> {
    let mut inputs = fs::files::read_deck(options)?;
    inputs.searches = SearchMode::Strict;
    let previous_cache = std::mem::take(&mut inputs.checks);
    // Without the earlier results, everything is searched again.
    if !ignore_cache {
        inputs.checks.clone_from(&previous_cache);
    }

    let mut diagnostics = Diagnostics::new();
    let mut progress = ProgressLine::new(options, VerdictFilter::All);
    let content = site::load_content(
        &inputs,
        &mut |event| progress.update(event),
        &mut diagnostics,
    );

    let verdicts = format_claim_verdicts(&content.claims);
    let printed = progress
        .finish()
        .and_then(|()| print_unless_quiet(options, &verdicts));
    print_diagnostics(options, &diagnostics);
    // The results are saved first, so that a failure to print does not waste the searches.
    fs::files::save_search_cache(
        &options.content,
        &previous_cache,
        &content.search_cache.write(),
    );
    printed?;
    if has_errors(&diagnostics) {
        Err(Failure::Content)
    } else {
        Ok(())
    }
}
