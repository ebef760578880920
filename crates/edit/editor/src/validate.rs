//! Decides whether a transaction may be committed, and turns new errors into problems.
//!
//! Errors that the deck had before do not count. Otherwise a deck with two errors could not be
//! repaired one edit at a time.

use crate::edit::EditOutcome;
use crate::edit::model_check::model_check_scene;
use crate::error::{EditError, Problem, SlideLink};
use crate::parsed::ParsedDeck;
use crate::problems;
use crate::transaction::Transaction;
use deck::slides::Slide;
use diagnostic::report::RENDERED_MAX;
use diagnostic::{Diagnostic, Diagnostics, Severity, Span, has_errors};
use generator::site::Inputs;
use generator::site::read::deck_files::SCENES_FILE;
use generator::site::read::files::translation_languages;
use scene::Scene;
use simulation::world::World;
use verify::SearchMode;

/// Parses the patched deck and checks it. `page` is the file name of the page being edited.
///
/// # Errors
///
/// If the deck has new errors, or does not do what `outcome` expects.
pub fn validate_transaction(
    transaction: &mut Transaction<'_>,
    before: &ParsedDeck,
    outcome: &EditOutcome,
    page: &str,
) -> Result<ParsedDeck, EditError> {
    let language = before.language.as_deref();
    let after = transaction.with_patched_deck(|inputs| ParsedDeck::parse(inputs, language));
    let mut errors = select_new_errors(&after.diagnostics, &before.diagnostics);
    // An edit on a translated page changes only the table of that language.
    if errors.is_empty() && language.is_none() {
        errors = find_new_errors_in_translations(transaction);
    }

    // Searches are slow, so they run only for a deck that has passed the other checks.
    if errors.is_empty() {
        if let Some(expected) = &outcome.expected_opening {
            check_slide_opening_state(&after, page, expected)?;
        }
        if let Some(scene) = &outcome.scene_to_search {
            errors = find_new_errors(transaction, |inputs| {
                model_check_scene(inputs, scene, SearchMode::Run.into()).diagnostics
            });
        }
    }
    if errors.is_empty() {
        return Ok(after);
    }

    let locator = ErrorLocator {
        inputs: transaction.inputs(),
        before,
        after: &after,
        page,
    };
    let problems = errors
        .iter()
        .take(RENDERED_MAX)
        .map(|error| locator.describe_error(error));
    Err(EditError::Rejected {
        problems: problems.collect(),
    })
}

/// Checks that an undo or a redo adds no errors in any language.
///
/// # Errors
///
/// The new errors.
pub fn validate_reverted_deck(transaction: &mut Transaction<'_>) -> Result<(), EditError> {
    let before = transaction.with_original_deck(|inputs| ParsedDeck::parse(inputs, None));
    validate_transaction(transaction, &before, &EditOutcome::new(""), "").map(drop)
}

/// Returns the errors in `after` that `before` does not have. They are compared by their messages,
/// because an edit shifts the spans behind it.
fn select_new_errors(after: &[Diagnostic], before: &[Diagnostic]) -> Diagnostics {
    // A broken link is a warning in a title and an error in a text, with the same message.
    let is_error = |diagnostic: &&Diagnostic| diagnostic.severity == Severity::Error;
    let known: Vec<&String> = before
        .iter()
        .filter(is_error)
        .map(|error| &error.message)
        .collect();
    let errors = after.iter().filter(is_error);
    errors
        .filter(|error| !known.contains(&&error.message))
        .cloned()
        .collect()
}

/// A translation can link to a slide that the edit removes, or name a value that it renames.
fn find_new_errors_in_translations(transaction: &mut Transaction<'_>) -> Diagnostics {
    let languages = translation_languages(&transaction.inputs().content);
    let languages: Vec<String> = languages.into_iter().map(String::from).collect();

    let mut errors = Diagnostics::new();
    for language in &languages {
        errors.extend(find_new_errors(transaction, |inputs| {
            ParsedDeck::parse(inputs, Some(language)).diagnostics
        }));
    }
    errors
}

/// Returns the errors that `check` finds in the patched deck, but not in the original.
fn find_new_errors(
    transaction: &mut Transaction<'_>,
    check: impl Fn(&mut Inputs) -> Diagnostics,
) -> Diagnostics {
    let after = transaction.with_patched_deck(&check);
    if !has_errors(&after) {
        return Diagnostics::new();
    }
    // The original is checked only now, because most edits cause no error to compare.
    select_new_errors(&after, &transaction.with_original_deck(&check))
}

/// Checks that all actors are in the `expected` state when the slide opens. They are not if
/// messages were still in flight then, because `start` delivers all of them.
fn check_slide_opening_state(
    deck: &ParsedDeck,
    page: &str,
    expected: &World,
) -> Result<(), EditError> {
    let is_expected = deck.find_playing_scene(page).is_ok_and(|(_, play)| {
        let [actual, expected] = [play.opening().world(), expected].map(|world| {
            world
                .actors
                .iter()
                .map(|actor| (actor.alive, &actor.registers))
        });
        actual.eq(expected)
    });
    if is_expected {
        return Ok(());
    }
    Err(EditError::from_message(
        "A slide can only start once every message has arrived. Keep playing until nothing moves",
    ))
}

/// Finds the file and the slide of errors in a patched deck.
struct ErrorLocator<'a> {
    inputs: &'a Inputs,
    before: &'a ParsedDeck,
    after: &'a ParsedDeck,
    /// The page being edited.
    page: &'a str,
}

impl ErrorLocator<'_> {
    fn describe_error(&self, error: &Diagnostic) -> Problem {
        let problem = problems::describe(&self.inputs.content, error);
        let slide = self
            .find_affected_slide(&problem, &error.place)
            .map(|slide| SlideLink {
                page: slide.page.clone(),
                name: slide.heading_text().to_string(),
            });
        Problem { slide, ..problem }
    }

    fn find_affected_slide(&self, problem: &Problem, span: &Span) -> Option<&Slide> {
        if let Some(index) = problem.row {
            let rows = &self.after.table.as_ref()?.rows;
            let row = rows.iter().find(|row| row.row == index)?;
            return self.after.find_slide_in_row(row);
        }
        if problem.file.as_deref() == Some(SCENES_FILE) {
            let name = problem.setting.get(1)?;
            return self.find_slide_by_scene(|scene| scene.parsed.name == *name);
        }
        self.find_slide_by_scene(|scene| {
            let play = scene.play();
            play.is_some_and(|play| play.switches().full().source.path == span.source.path)
        })
    }

    /// Prefers the page being edited among the slides whose scenes match. Looks at the deck before
    /// the edit, because an error can remove a scene or its protocol from the one after it.
    fn find_slide_by_scene(&self, is_match: impl Fn(&Scene) -> bool) -> Option<&Slide> {
        let deck = self.before;
        let mut slides = deck.find_slide(self.page).into_iter().chain(deck.slides());
        slides.find(|slide| deck.find_scene(slide).is_some_and(&is_match))
    }
}
