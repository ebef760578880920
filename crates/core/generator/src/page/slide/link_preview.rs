//! Turns a slide into the link preview that chats and social networks show: a URL, a text and an
//! image.

use crate::page::context::LinkPreview;
use crate::page::renderer::PageRenderer;
use deck::slides::Slide;

/// The width of preview images, in pixels. The large networks recommend 1200 by 630.
pub const WIDTH: u32 = 1200;
/// The height of preview images, in pixels.
pub const HEIGHT: u32 = 630;
/// The maximum number of characters in the text.
const TEXT_CHARS_MAX: usize = 200;

/// Returns the file name of the preview image for the page with this file name.
pub fn preview_image_name(page_name: &str) -> String {
    page_name.trim_end_matches("html").to_string() + "png"
}

impl PageRenderer<'_> {
    /// Builds the link preview of a slide. `None` if the deck's URL is unknown, because previews
    /// need absolute URLs.
    pub(crate) fn build_link_preview(&self, slide: &Slide) -> Option<LinkPreview> {
        let base_url = &self.deck.settings.address;
        if base_url.is_empty() {
            return None;
        }

        let text = if slide.caption.text.is_empty() || slide.opacity <= 0.0 {
            &self.deck_context.description
        } else {
            &slide.caption.text
        };

        // The headline would give away the answer to the question.
        let question = slide.question.text.as_str();
        let title = if question.is_empty() {
            self.heading_text(slide)
        } else {
            question
        };

        Some(LinkPreview {
            address: base_url.clone() + &slide.page,
            title: title.to_string(),
            text: text.chars().take(TEXT_CHARS_MAX).collect(),
            picture: base_url.clone() + &preview_image_name(&slide.page),
            width: WIDTH,
            height: HEIGHT,
        })
    }
}
