//! Turns the copies of a large image in several pages, such as a background, into links to one.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// What comes before the URL of an image.
const HREF: &str = "xlink:href=\"";
/// A link is this, followed by the index of its image.
const LINK_PREFIX: &str = "#image=";
/// The length of the shortest `data:` URL that is worth a file.
const URL_BYTES_MIN: usize = 20_000;
/// The most images that get a file. A deck has room for 1,000 files, and each page is one.
const SHARED_MAX: usize = 200;

/// The large images of the pages so far.
#[derive(Default)]
pub struct SharedImages {
    /// The index of each image by its `data:` URL.
    indices: BTreeMap<String, usize>,
    /// For each, the number of pages that show it.
    page_counts: Vec<usize>,
}

impl SharedImages {
    /// Returns the drawing of the next page with a link in place of each large image.
    pub fn link_images(&mut self, drawing: &str) -> String {
        let mut on_page = BTreeSet::new();
        let linked = replace_urls(drawing, |url| {
            if url.len() < URL_BYTES_MIN {
                return None;
            }
            let next = self.indices.len();
            let index = *self.indices.entry(url.to_string()).or_insert(next);
            on_page.insert(index);
            Some(format!("{LINK_PREFIX}{index}"))
        });
        self.page_counts.resize(self.indices.len(), 0);
        for index in on_page {
            self.page_counts[index] += 1;
        }
        linked
    }

    /// Returns the size of all images, each counted once.
    pub fn count_bytes(&self) -> usize {
        self.indices.keys().map(String::len).sum()
    }

    /// Puts back the images that only one page shows. Returns the others, to which `pages` link.
    pub fn embed_unshared_images(self, pages: &mut [String]) -> Vec<String> {
        let mut urls = vec![String::new(); self.indices.len()];
        for (url, index) in self.indices {
            urls[index] = url;
        }
        let saving = |index: usize| urls[index].len() as u64 * (self.page_counts[index] as u64 - 1);
        let mut shared: Vec<usize> = (0..urls.len()).filter(|it| saving(*it) > 0).collect();
        shared.sort_by_key(|index| Reverse(saving(*index)));
        shared.truncate(SHARED_MAX);

        for page in pages {
            *page = replace_urls(page, |link| {
                let index: usize = link.strip_prefix(LINK_PREFIX)?.parse().ok()?;
                match shared.iter().position(|other| *other == index) {
                    Some(position) => Some(format!("{LINK_PREFIX}{position}")),
                    None => urls.get(index).cloned(),
                }
            });
        }
        shared.iter().map(|index| urls[*index].clone()).collect()
    }
}

/// Replaces each URL for which `replace` returns another.
fn replace_urls(svg: &str, mut replace: impl FnMut(&str) -> Option<String>) -> String {
    let mut parts = svg.split(HREF);
    let mut output = parts.next().unwrap_or_default().to_string();
    for part in parts {
        let (url, rest) = part.split_at(part.find('"').unwrap_or(part.len()));
        output.extend([HREF, replace(url).as_deref().unwrap_or(url), rest]);
    }
    output
}
