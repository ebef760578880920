//! The third stage of a build: runs the model checker on the protocols and scenes of a deck.

use crate::site::inputs::{Inputs, Progress, ProgressCallback};
use crate::site::parse::ParsedContent;
use diagnostic::{Diagnostic, Diagnostics, Source, has_errors};
use scene::ParsedScene;
use scene::play::Protocols;
use std::ops::ControlFlow;
use verify::cache::ResultCache;
use verify::session::{SearchCallback, SearchEvent};
use verify::{Budget, SearchMode, Verification};

/// The results of all searches of a deck.
pub(super) struct CheckResults {
    pub verification: Verification,
    /// The results to save for the next build.
    pub cache: ResultCache,
}

/// The scenes that are searched.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum SearchScope {
    /// All, because the caller may ask about any of them.
    AllScenes,
    /// All but the optional ones that the deck does not use.
    NeededScenes,
}

/// Runs the searches whose results are not cached. They are slow, so any earlier error skips them.
pub(super) fn check_claims(
    inputs: &Inputs,
    parsed: &ParsedContent,
    budget: Budget,
    scope: SearchScope,
    on_progress: &mut ProgressCallback<'_>,
    diagnostics: &mut Diagnostics,
) -> CheckResults {
    let mut cache = load_search_cache(inputs, diagnostics);
    let verification = if has_errors(diagnostics) {
        Verification::default()
    } else {
        let on_event = &mut |event: SearchEvent<'_>| on_progress(Progress::Searches(event));
        verify_scope(parsed, scope, &mut cache, budget, on_event, diagnostics)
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

/// Searches the scenes in `scope`, and all protocols that are not just for the other scenes.
fn verify_scope(
    parsed: &ParsedContent,
    scope: SearchScope,
    cache: &mut ResultCache,
    budget: Budget,
    on_event: &mut SearchCallback<'_>,
    diagnostics: &mut Diagnostics,
) -> Verification {
    let is_skipped = |scene: &ParsedScene| {
        let is_unused = |deck: &deck::Deck| !deck.uses_scene(&scene.name);
        scope == SearchScope::NeededScenes
            && scene.is_optional
            && parsed.deck.as_ref().is_some_and(is_unused)
    };
    let (skipped, scenes): (Vec<_>, Vec<_>) = parsed.scenes.iter().cloned().partition(is_skipped);
    let (skipped_protocols, protocols): (Protocols, Protocols) =
        (parsed.protocols.clone().into_iter()).partition(|(name, _)| {
            let uses = |scene: &ParsedScene| scene.protocol() == Some(name);
            skipped.iter().any(uses) && !scenes.iter().any(uses)
        });

    // Looking results up keeps them in the cache, for the day when a slide needs them.
    let mut kept = cache.clone();
    verify::verify(
        &skipped_protocols,
        &skipped,
        &mut kept,
        SearchMode::CachedOnly.into(),
        &mut |_| ControlFlow::Continue(()),
        &mut Diagnostics::new(),
    );
    let mut found = verify::verify(&protocols, &scenes, cache, budget, on_event, diagnostics);
    cache.facts.extend(kept.facts);

    // A skipped scene gets no results even if they are cached, or pages would depend on the cache.
    for (index, scene) in parsed.scenes.iter().enumerate() {
        if is_skipped(scene) {
            found.findings.insert(index, Default::default());
        }
    }
    found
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
