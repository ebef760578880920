//! Decides which part a slide plays in its deck, such as the cover, and what heading it gets.

use crate::page::context::HeadingContext;
use crate::page::renderer::PageRenderer;
use crate::page::slide::controls::describe_message_faults;
use crate::page::slide::text;
use crate::page::slide::text::caption_and_standalone_images;
use crate::page::slide::text_box::{caption_stays, find_instruction};
use deck::slides::Slide;
use markup::code::highlight::escape_html;
use scene::Scene;
use std::borrow::Cow;

impl PageRenderer<'_> {
    pub(crate) fn build_heading_context(
        &self,
        index: usize,
        scene: Option<&Scene>,
    ) -> HeadingContext<'_> {
        let slide = &self.deck.slides[index];
        let has_no_title = slide.heading_text().is_empty() && slide.question.text.is_empty();
        let is_pdf_page =
            text::find_backdrop(slide, scene).is_some_and(|backdrop| backdrop.overlay.is_some());
        let section = slide.section();
        HeadingContext {
            section: &section.text,
            section_html: &section.html,
            heading: self.heading_text(slide),
            untitled: (has_no_title && !self.is_cover(index)) || is_pdf_page,
            heading_html: self.heading_html(slide),
            question: &slide.question.text,
            question_html: &slide.question.html,
        }
    }

    /// Returns the heading of a slide as plain text, or the deck's title if it has none.
    pub(crate) fn heading_text<'s>(&'s self, slide: &'s Slide) -> &'s str {
        if slide.heading_text().is_empty() {
            &self.deck_context.title
        } else {
            slide.heading_text()
        }
    }

    pub(crate) fn window_title(&self, slide: &Slide) -> String {
        // The title of a window must not give the answer away.
        let question = slide.question.text.as_str();
        let name = if question.is_empty() {
            slide.heading_text()
        } else {
            question
        };

        match name {
            "" => self.deck_context.title.clone(),
            title => {
                format!(
                    "{title} · {} / {} · {}",
                    slide.number, self.deck_context.last, self.deck_context.title
                )
            }
        }
    }

    pub(crate) fn is_cover(&self, index: usize) -> bool {
        self.deck.is_cover(index)
    }

    /// Whether a slide opens the deck or a part of it with a title of its own, and little else.
    pub(crate) fn is_opening(&self, index: usize, scene: Option<&Scene>) -> bool {
        let slide = &self.deck.slides[index];
        scene.is_none()
            && !self.is_cover(index)
            && slide.caption.images.figures.is_empty()
            && !self.build_heading_context(index, scene).untitled
            && text::is_section_opener(index, slide)
    }

    /// Whether a slide opens the deck with nothing but words, under the deck's title or its own.
    pub(crate) fn is_text_cover(&self, index: usize, scene: Option<&Scene>) -> bool {
        let slide = &self.deck.slides[index];
        let has_images = || matches!(caption_and_standalone_images(slide, scene), (_, Some(_)));
        index == 0
            && scene.is_none()
            && (self.is_cover(index) || self.is_opening(index, scene))
            && !has_images()
    }

    /// Whether the slide at `index` says how far the reader has come: the first and the last do.
    pub(super) fn shows_progress(&self, index: usize) -> bool {
        self.is_cover(index) || index + 1 == self.deck.slides.len()
    }

    /// Whether a slide says what can be clicked. Each one on which messages can be clicked does. If
    /// the caption has no instruction of its own, so does each whose caption leaves the place of
    /// the sentence empty, and the first one with rings.
    pub(super) fn shows_hint(&self, index: usize) -> bool {
        let play_at = |index: usize| {
            let scene = self.scenes[index].filter(|scene| scene.parsed.exercise().is_none());
            scene
                .and_then(Scene::play)
                .filter(|_| !self.is_cover(index))
        };
        let has_rings = |index| play_at(index).is_some_and(|play| !play.is_scripted());
        let (slide, scene) = (&self.deck.slides[index], self.scenes[index]);
        let Some((play, scene)) = play_at(index).zip(scene) else {
            return false;
        };
        if describe_message_faults(play).is_some() {
            return true;
        }
        let is_place_empty =
            caption_stays(self.deck, slide, scene) || slide.caption.html.is_empty();
        let is_first = || has_rings(index) && !(0..index).any(has_rings);
        find_instruction(slide, Some(scene)).is_none() && (is_place_empty || is_first())
    }

    /// Like [`PageRenderer::heading_text`], as HTML.
    fn heading_html<'s>(&'s self, slide: &'s Slide) -> Cow<'s, str> {
        match slide.heading_text() {
            "" => escape_html(&self.deck_context.title).into(),
            _ => slide.heading().html.as_str().into(),
        }
    }
}
