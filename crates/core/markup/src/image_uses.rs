//! Lists the images that a text shows, without loading any.

use crate::markdown::html_to_markdown::convert_html_in_blocks;
use crate::markdown::{PreparedMarkdown, markers};
use pulldown_cmark::{Event, Parser, Tag};

/// Returns the names of the images in a Markdown text.
pub fn list_image_names(text: &str) -> Vec<String> {
    let text = convert_html_in_blocks(text);
    if !text.contains("![") {
        return Vec::new();
    }
    let markdown = PreparedMarkdown::from_cell(&text);
    let names = Parser::new(&markdown.text).filter_map(|event| match event {
        Event::Start(Tag::Image { dest_url, .. }) => {
            Some(markers::restore_source(&dest_url).into_owned())
        }
        _ => None,
    });
    names.collect()
}
