//! The third stage of a build: runs the model checker on the protocols and scenes of a deck.

use crate::site::inputs::{Inputs, Progress, ProgressCallback};
use crate::site::parse::ParsedContent;
use diagnostic::{Diagnostic, Diagnostics, Source, has_errors};
use verify::cache::ResultCache;
use verify::session::SearchEvent;
use verify::{Budget, Verification};

/// The results of all searches of a deck.
pub(super) struct CheckResults {
    pub verification: Verification,
    /// The results to save for the next build.
    pub cache: ResultCache,
}

/// Runs the searches whose results are not cached. They are slow, so any earlier error skips them.
pub(super) fn check_claims(
    inputs: &Inputs,
    parsed: &ParsedContent,
    budget: Budget,
    on_progress: &mut ProgressCallback<'_>,
    diagnostics: &mut Diagnostics,
) -> CheckResults {
    let mut cache = load_search_cache(inputs, diagnostics);
    let verification = if has_errors(diagnostics) {
        Verification::default()
    } else {
        verify::verify(
            &parsed.protocols,
            &parsed.scenes,
            &mut cache,
            budget,
            &mut |event: SearchEvent<'_>| on_progress(Progress::Searches(event)),
            diagnostics,
        )
    };

    // The searches are over, so there is nothing left for the callback to cancel.
    let _ = on_progress(Progress::Searched {
        found: &cache,
        left: verification.n_postponed,
    });
    CheckResults {
        verification,
        cache,
    }
}

/// Parses the search cache. Warns if it has entries, but none is readable.
fn load_search_cache(inputs: &Inputs, diagnostics: &mut Diagnostics) -> ResultCache {
    if ResultCache::has_only_unparsable_entries(&inputs.checks) {
        let path = format!("{}/.checks", inputs.content.name);
        let file = Source::new(path, "");
        let message = "the cached search results cannot be read";
        let help = "they may be from another version of Synod; the next build reruns the searches \
                    and replaces this file, so you do not need to do anything";
        diagnostics.push(Diagnostic::warning(file.span(0..0), message).help(help));
    }

    ResultCache::read(&inputs.checks)
}
