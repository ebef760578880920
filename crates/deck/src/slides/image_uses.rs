//! Lists the images that texts show, and refuses a deck whose slides show too many. Each page
//! embeds its own, so a small deck can turn into gigabytes.

use crate::image::look_up_image;
use crate::markdown::html_to_markdown::convert_html_in_blocks;
use crate::markdown::{PreparedMarkdown, markers};
use diagnostic::Diagnostic;
use pulldown_cmark::{Event, Parser, Tag};
use std::collections::BTreeMap;
use table::tsv::Cell;

/// The maximum size of the images on all slides, in bytes. Every use of an image counts.
const USED_BYTES_MAX: u64 = 512 << 20;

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

/// Returns an error at the text with which the images exceed the limit. Loads none of them.
pub(crate) fn find_size_error<'t>(
    texts: impl Iterator<Item = Cell<'t>>,
    files: &BTreeMap<String, Vec<u8>>,
) -> Option<Diagnostic> {
    let mut n_bytes = 0;
    for cell in texts {
        for name in list_image_names(cell.text) {
            n_bytes += look_up_image(&name, files).map_or(0, |path| files[path].len() as u64);
        }

        if n_bytes > USED_BYTES_MAX {
            let message = format!(
                "the slides up to this one show more than {} MB of images",
                USED_BYTES_MAX >> 20
            );
            let help = "scale down the images that many slides show; each page has its own copy";
            return Some(Diagnostic::error(cell.span, message).help(help));
        }
    }
    None
}
