//! Adjusts the slides and scenes of a deck to its cover, which is a first slide without a title.
//!
//! A cover plays by itself, so its scene may hide a role that readers would otherwise have to
//! click. Such a scene must keep working when the author moves its row or types a title into it.

use deck::Deck;
use diagnostic::{Diagnostic, Diagnostics};
use scene::ParsedScene;

/// Returns a scene with its hidden roles if readers must click them. Only a cover does that for
/// them, and its row may have been moved.
pub(super) fn with_roles_that_readers_click(
    scene: ParsedScene,
    deck: Option<&Deck>,
    diagnostics: &mut Diagnostics,
) -> ParsedScene {
    let (Some(deck), Some(span)) = (deck, scene.options.hidden_clicks.first()) else {
        return scene;
    };
    let has_cover = deck.slides[0].title.text.is_empty();
    let mut slides = deck.slides.iter().skip(usize::from(has_cover));
    let Some(slide) = slides.find(|slide| slide.scene.as_ref() == Some(&scene.name)) else {
        return scene;
    };
    let message = "readers must click a role that this picture hides, so all are drawn";
    let help = "only a cover makes that click itself; on other slides, remove the role from \
                `hide`, or let it act in a `story` or in `start`";
    let warning = Diagnostic::warning(slide.span.clone(), message).help(help);
    diagnostics.push(warning.with_related_span(span.clone(), "hidden here"));
    scene.with_all_roles()
}

/// Makes the title of slide 0 that of the deck if its picture only works on a cover. That cell is
/// where authors look for the title.
pub(super) fn keep_cover_with_typed_title(deck: &mut Deck, scenes: &[&ParsedScene]) {
    let first = &mut deck.slides[0];
    let scene = scenes
        .iter()
        .find(|scene| first.scene.as_ref() == Some(&scene.name));
    let is_for_cover = scene.is_some_and(|scene| !scene.options.hidden_clicks.is_empty());
    if first.state == 0 && is_for_cover && !first.title.text.is_empty() {
        deck.settings.title = std::mem::take(&mut first.title).text;
    }
}
