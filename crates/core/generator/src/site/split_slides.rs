//! Finds the slides that go on from the picture of the slide before, instead of rewinding it.
//!
//! Authors split a long slide by copying its row, so both halves name one scene. If readers can
//! only follow its story, playing that again would give them nothing, so the second half shows how
//! it has ended. Any other scene may be repeated on purpose, as in "Now crash a server yourself".
//! That one starts again. The column `rewind` overrules both.

use deck::Deck;
use deck::slides::Slide;
use diagnostic::{Diagnostic, Diagnostics};
use scene::Scene;

/// A slide whose scene has told its story on the slide before.
struct Repeat<'a> {
    index: usize,
    slide: &'a Slide,
    previous: &'a Slide,
    scene: &'a Scene,
}

/// Lists the indices of the slides that show how the story of the slide before has ended.
pub(super) fn find_continuing_slides(deck: &Deck, scenes: &[Scene]) -> Vec<usize> {
    list_repeats(deck, scenes)
        .filter(|repeat| !repeat.rewinds())
        .map(|repeat| repeat.index)
        .collect()
}

/// Warns about each slide that rewinds a picture although its row does not ask for that.
pub(super) fn warn_about_rewinding(deck: &Deck, scenes: &[Scene], diagnostics: &mut Diagnostics) {
    for repeat in list_repeats(deck, scenes) {
        if repeat.slide.rewinds.is_none() && repeat.rewinds() {
            let message = "this slide has the scene of the slide before it, and starts it again";
            let help = "to show the picture as the story has left it, write 0 in a column \
                        `rewind`; to let readers play it again, write 1";
            diagnostics.push(Diagnostic::warning(repeat.slide.span.clone(), message).help(help));
        }
    }
}

fn list_repeats<'a>(deck: &'a Deck, scenes: &'a [Scene]) -> impl Iterator<Item = Repeat<'a>> {
    let pairs = deck.slides.array_windows().zip(1..);
    pairs.filter_map(move |([previous, slide], index)| {
        // A cover only shows a moment of its scene, and tells no story.
        if slide.scene != previous.scene || deck.is_cover(index - 1) {
            return None;
        }
        let name = slide.scene.as_ref()?;
        let scene = scenes.iter().find(|scene| scene.parsed.name == *name)?;
        scene.play_with_ending().map(|_| Repeat {
            index,
            slide,
            previous,
            scene,
        })
    })
}

impl Repeat<'_> {
    fn rewinds(&self) -> bool {
        let may_be_meant = || self.scene.lets_readers_choose() || self.asks_new_question();
        self.slide.rewinds.unwrap_or_else(may_be_meant)
    }

    /// Whether the story has to play, because it answers a question that was not asked before.
    fn asks_new_question(&self) -> bool {
        let question = &self.slide.question.text;
        let has_answers = |slide| !self.scene.answers_on(slide).is_empty();
        (!question.is_empty() && *question != self.previous.question.text)
            || (has_answers(self.slide) && !has_answers(self.previous))
    }
}
