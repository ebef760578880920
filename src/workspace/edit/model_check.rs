//! Searches a scene and its protocol while an author waits.

use crate::diagnostic::{Diagnostics, Severity};
use crate::scene::Scene;
use crate::site::{self, Inputs, Progress};
use crate::verify::Searches;
use crate::verify::session::News;
use crate::workspace::edit::text::{Changed, Refusal, mistake};
use crate::workspace::slice::{SCENES, all_scenes, near, text};
use std::ops::ControlFlow;

/// The maximum number of states in one search. More take longer than an author wants to wait.
const STATES_MAX: u64 = 300_000;

/// A change of a deck, unless a search finds out at once that a scene or its protocol is then
/// wrong.
///
/// # Errors
///
/// What is wrong, if it was not before.
pub(super) fn proven(deck: &Inputs, name: &str, changed: Changed) -> Result<Changed, Refusal> {
    let mut after = deck.clone();
    after.content.files.extend(changed.files.clone());
    let (_, mut mistakes) = search(&after, name);
    mistakes.retain(|it| it.severity == Severity::Mistake);
    if !mistakes.is_empty() {
        let (_, known) = search(deck, name);
        mistakes.retain(|new| !known.iter().any(|it| it.message == new.message));
    }
    if mistakes.is_empty() {
        return Ok(changed);
    }
    Err(Refusal::Mistakes(mistakes.iter().map(mistake).collect()))
}

/// Searches a scene, and reads it with what has been found. Returns the mistakes, too.
pub(super) fn search(deck: &Inputs, name: &str) -> (Option<Scene>, Diagnostics) {
    let scenes = text(deck, SCENES).map_or(String::new(), |source| source.text.clone());
    let range = all_scenes(&scenes).into_iter().find(|(it, _)| *it == name);
    let mut near = near(deck, SCENES, range.map_or(0, |(_, range)| range.start));
    near.searches = Searches::Now;

    let mut mistakes = Diagnostics::new();
    let mut on_progress = |progress: Progress<'_>| match progress {
        Progress::Searches(News::Search { states, .. }) if states > STATES_MAX => {
            ControlFlow::Break(())
        }
        _ => ControlFlow::Continue(()),
    };
    let content = site::read_content(&near, &mut on_progress, &mut mistakes);
    let mut scenes = content.scenes.into_iter();
    (scenes.find(|scene| scene.name == name), mistakes)
}
