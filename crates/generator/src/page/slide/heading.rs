//! Decides which part a slide plays in its deck, such as the cover, and what heading it gets.

use crate::page::context::HeadingContext;
use crate::page::renderer::PageRenderer;
use crate::page::slide::controls::describe_message_faults;
use crate::page::slide::text;
use crate::page::slide::text::caption_and_standalone_images;
use deck::code::highlight::escape_html;
use deck::slides::Slide;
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
        // With a headline, the title names the section. Without one, the title is the heading, and
        // the empty headline stands for no section.
        let is_section = !slide.headline.text.is_empty();
        let section = if is_section {
            &slide.title
        } else {
            &slide.headline
        };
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

    /// Whether a slide shows a hint about its picture. Each one on which messages can be clicked
    /// says so, and the first of the others that plays explains the rings. The cover does not
    /// count, nor do stories without a protocol, in which nothing can be clicked.
    pub(super) fn shows_legend(&self, index: usize) -> bool {
        let has_message_hint = |index: usize| {
            let scene = self.scenes[index].filter(|scene| scene.parsed.exercise().is_none());
            let play = scene.and_then(Scene::play)?;
            let plays = !self.is_cover(index) && !play.is_scripted();
            plays.then(|| describe_message_faults(play).is_some())
        };
        let is_first = || (0..index).all(|earlier| has_message_hint(earlier) != Some(false));
        has_message_hint(index).is_some_and(|has_hint| has_hint || is_first())
    }

    /// Like [`PageRenderer::heading_text`], as HTML.
    fn heading_html<'s>(&'s self, slide: &'s Slide) -> Cow<'s, str> {
        match slide.heading_text() {
            "" => escape_html(&self.deck_context.title).into(),
            _ => slide.heading().html.as_str().into(),
        }
    }
}
