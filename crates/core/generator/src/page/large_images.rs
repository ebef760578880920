//! Replaces the placeholders of large images in a finished page with `data:` URLs, or with links
//! to their files.
//!
//! This happens each time the bytes of the page are needed. So a site holds each image once,
//! however many pages show it, and a rebuild compares its pages without looking at any image.

use crate::page::embed::csp_hash;
use markup::image::{Image, ImageSet, PLACEHOLDER_PREFIX};
use memchr::memmem;
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

/// The part of a content security policy that is about images, without links and with them.
const IMAGE_SOURCES: [&str; 2] = [
    "; img-src data:; font-src",
    "; img-src data: 'self'; font-src",
];

/// The large images of one page.
#[derive(Clone, Debug)]
pub(super) struct LargeImages {
    by_id: BTreeMap<String, Arc<Image>>,
    /// If the page links to their files, the path from it to the folder of the deck.
    pub link_prefix: Option<&'static str>,
}

impl LargeImages {
    /// Finds those of `all` that the chunks of a page show. Returns `None` if there are none.
    pub fn find<'c>(chunks: impl Iterator<Item = &'c str>, all: &ImageSet) -> Option<LargeImages> {
        let ids = chunks.flat_map(find_placeholders).map(|(_, id)| id);
        let found = ids.filter_map(|id| Some((id.to_string(), all.find(id)?)));
        let by_id: BTreeMap<_, _> = found.collect();
        (!by_id.is_empty()).then_some(LargeImages {
            by_id,
            link_prefix: None,
        })
    }

    pub fn images(&self) -> impl Iterator<Item = &Arc<Image>> {
        self.by_id.values()
    }

    /// Returns the page with its images.
    pub fn insert_into(&self, page: &str) -> String {
        let mut page = page.to_string();
        if self.link_prefix.is_some() {
            page = page.replacen(IMAGE_SOURCES[0], IMAGE_SOURCES[1], 1);
        }
        // `deck.html` has its images in its style sheet, whose hash changes with them.
        if let Some(style) = find_style_with_placeholder(&page).map(String::from) {
            let complete = self.replace_placeholders(&style);
            page = page.replace(&csp_hash(&style), &csp_hash(&complete));
            if style.trim() != style {
                page = page.replace(&csp_hash(style.trim()), &csp_hash(complete.trim()));
            }
        }
        self.replace_placeholders(&page)
    }

    fn replace_placeholders(&self, text: &str) -> String {
        let mut output = String::new();
        let mut end = 0;
        for (range, id) in find_placeholders(text) {
            let Some(image) = self.by_id.get(id) else {
                continue;
            };
            output.push_str(&text[end..range.start]);
            match self.link_prefix {
                Some(prefix) => output.extend([prefix, &image.file_path()]),
                None => image.write_data_url(&mut output),
            }
            end = range.end;
        }
        output + &text[end..]
    }
}

impl PartialEq for LargeImages {
    /// An id stands for the bytes of its image.
    fn eq(&self, other: &LargeImages) -> bool {
        self.link_prefix == other.link_prefix && self.by_id.keys().eq(other.by_id.keys())
    }
}

/// Returns the range of each placeholder, and the id in it.
fn find_placeholders(text: &str) -> impl Iterator<Item = (Range<usize>, &str)> {
    memmem::find_iter(text.as_bytes(), PLACEHOLDER_PREFIX).map(|start| {
        let id_start = start + PLACEHOLDER_PREFIX.len();
        let digits = text[id_start..].bytes().take_while(u8::is_ascii_hexdigit);
        let end = id_start + digits.count();
        (start..end, &text[id_start..end])
    })
}

/// Returns the text of the `<style>` that has placeholders. Only one of a page can have any.
fn find_style_with_placeholder(page: &str) -> Option<&str> {
    let url = format!("url({PLACEHOLDER_PREFIX}");
    let first_url = memmem::find(page.as_bytes(), url.as_bytes())?;
    // CSS may contain the start tag, but never the end tag.
    let previous_end = page[..first_url].rfind("</style").unwrap_or(0);
    let (_, element) = page[previous_end..].split_once("<style")?;
    let (_, text) = element.split_once('>')?;
    text.split("</style").next()
}
