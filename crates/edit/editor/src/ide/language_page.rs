//! Turns the manual's page about the protocol language into the reference that the editor shows.

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};

/// The manual's page about the protocol language.
pub const LANGUAGE_PAGE: &str = embed!("docs/language.md");

/// Parses a page of the manual.
pub(super) fn parse_markdown(page: &str) -> Parser<'_> {
    Parser::new_ext(page, Options::ENABLE_TABLES)
}

/// Returns the reference of the protocol language for the editor, which has neither the manual's
/// other pages nor its pictures.
pub fn language_reference_html() -> String {
    let mut is_in_image = false;
    let events = language_reference()
        .into_iter()
        .filter(|event| match event {
            Event::Start(Tag::Image { .. }) | Event::End(TagEnd::Image) => {
                is_in_image = matches!(event, Event::Start(_));
                false
            }
            Event::Start(Tag::Link { .. }) | Event::End(TagEnd::Link) => false,
            _ => !is_in_image,
        });

    let mut html = String::new();
    pulldown_cmark::html::push_html(&mut html, events);
    html
}

/// Returns the reference of the protocol language, without the tutorial before it and the grammar.
pub(super) fn language_reference() -> Vec<Event<'static>> {
    let events: Vec<Event<'static>> = parse_markdown(LANGUAGE_PAGE).collect();
    let start = find_heading(&events, "Reference").unwrap_or(0);
    let end = find_heading(&events, "Grammar").unwrap_or(events.len());
    events[start..end].to_vec()
}

pub(super) fn find_heading(events: &[Event<'_>], title: &str) -> Option<usize> {
    events.windows(2).position(|pair| match pair {
        [Event::Start(Tag::Heading { .. }), Event::Text(text)] => &**text == title,
        _ => false,
    })
}

#[cfg(test)]
mod tests {
    use super::language_reference_html;

    #[test]
    fn the_reference_for_the_editor_has_no_links_or_pictures() {
        let html = language_reference_html();
        assert!(!html.contains("<a ") && !html.contains("<img"));
    }
}
