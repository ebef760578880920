//! Splits pages into their own text and the strings that they share, so that a document with all
//! pages contains each script, style and image once.

use crate::page::documents::shared_images::find_data_urls;
use crate::page::hosts::BYTE_ORDER_MARK;
use memchr::memmem::Finder;
use rustc_hash::{FxHashMap, FxHashSet};
use serde::Serialize;
use std::cmp::Reverse;

/// Sharing fewer bytes is not worth an index.
const SHARED_LINES_BYTES_MIN: usize = 100;
/// Smaller chunks are rarely on another page, and quickly split again.
const REMEMBERED_BYTES_MIN: usize = 2_000;

/// A piece of a page, which the script reads as a string or a number.
#[derive(Clone, Copy, Serialize)]
#[serde(untagged)]
pub(crate) enum PagePart<'t> {
    Text(&'t str),
    /// An index into [`SharedStrings::used_strings`].
    Shared(usize),
}

/// A table of the strings that pages may share.
pub(crate) struct SharedStrings<'t> {
    /// Scripts and styles.
    code: Vec<Finder<'t>>,
    /// The shared strings found so far, in order of first use.
    used: Vec<&'t str>,
    /// The index of each string in `used`.
    indices: FxHashMap<&'t str, usize>,
    /// The lines of all pages so far.
    lines: FxHashSet<&'t str>,
    /// The result for each large chunk so far. Those are on many pages.
    split_chunks: FxHashMap<&'t str, Vec<PagePart<'t>>>,
}

impl<'t> SharedStrings<'t> {
    /// Creates a table of the scripts and styles in `code`. Images join it as they are found.
    pub fn new(code: impl Iterator<Item = &'t str>) -> SharedStrings<'t> {
        let code = code.filter(|text| !text.is_empty());
        SharedStrings {
            code: code.map(Finder::new).collect(),
            used: Vec::new(),
            indices: FxHashMap::default(),
            lines: FxHashSet::default(),
            split_chunks: FxHashMap::default(),
        }
    }

    /// Splits a page into its own texts and shared strings.
    pub fn split_page(&mut self, chunks: impl Iterator<Item = &'t str>) -> Vec<PagePart<'t>> {
        let mut parts = Vec::new();
        for chunk in chunks {
            // In a frame's source, the mark would be text, and so end the head of the page.
            let chunk = chunk.trim_start_matches(BYTE_ORDER_MARK);
            if let Some(known) = self.split_chunks.get(chunk) {
                parts.extend(known);
                continue;
            }
            let split = self.split_chunk(chunk);
            parts.extend(&split);
            if chunk.len() >= REMEMBERED_BYTES_MIN {
                self.split_chunks.insert(chunk, split);
            }
        }
        parts
    }

    /// Returns the shared strings of the pages that have been split.
    pub fn used_strings(&self) -> &[&'t str] {
        &self.used
    }

    fn split_chunk(&mut self, text: &'t str) -> Vec<PagePart<'t>> {
        let mut parts = Vec::new();
        let mut end = 0;

        for (offset, shared) in self.find_occurrences(text) {
            // A short style can occur inside a longer one that has already matched.
            if offset < end {
                continue;
            }

            self.split_lines(&text[end..offset], &mut parts);
            parts.push(self.share(shared));
            end = offset + shared.len();
        }

        self.split_lines(&text[end..], &mut parts);
        parts
    }

    /// Shares each long run of lines that have all occurred before, such as the menu of a slide.
    fn split_lines(&mut self, mut text: &'t str, parts: &mut Vec<PagePart<'t>>) {
        // The first `n_own` bytes of `text` are the page's own, and the next `n_known` are not.
        let (mut n_own, mut n_known) = (0, 0);
        for line in text.split_inclusive('\n').chain([""]) {
            // A shared string that begins like this is an image.
            let is_known =
                !line.is_empty() && !line.starts_with("data:") && !self.lines.insert(line);
            if is_known {
                n_known += line.len();
                continue;
            }
            if n_known >= SHARED_LINES_BYTES_MIN {
                let (own, rest) = text.split_at(n_own);
                parts.extend((n_own > 0).then_some(PagePart::Text(own)));
                parts.push(self.share(&rest[..n_known]));
                (text, n_own, n_known) = (&rest[n_known..], 0, 0);
            }
            n_own += std::mem::take(&mut n_known) + line.len();
        }
        parts.extend((!text.is_empty()).then_some(PagePart::Text(text)));
    }

    fn share(&mut self, text: &'t str) -> PagePart<'t> {
        PagePart::Shared(*self.indices.entry(text).or_insert_with(|| {
            self.used.push(text);
            self.used.len() - 1
        }))
    }

    /// Finds all shared strings in `text`, sorted by offset and then longest first.
    fn find_occurrences(&self, text: &'t str) -> Vec<(usize, &'t str)> {
        let images = find_data_urls(text).map(|url| (url.start, &text[url]));
        let mut found: Vec<(usize, &str)> = images.collect();

        for finder in &self.code {
            let offsets = finder.find_iter(text.as_bytes());
            found.extend(
                offsets.map(|offset| (offset, &text[offset..offset + finder.needle().len()])),
            );
        }

        found.sort_by_key(|(offset, shared)| (*offset, Reverse(shared.len())));
        found
    }
}

#[cfg(test)]
mod tests {
    use super::SharedStrings;
    use serde_json::json;

    #[test]
    fn lines_that_come_again_are_shared() {
        let menu = "<a>Overview</a>\n<a>Search</a>\n".repeat(4);
        let pages = ["A", "B", "C"].map(|title| format!("{title}\n{menu}{title}"));
        let mut shared = SharedStrings::new(std::iter::empty());
        let parts = pages
            .each_ref()
            .map(|page| shared.split_page([&**page].into_iter()));
        assert_eq!(json!(parts[1..]), json!([["B\n", 0, "B"], ["C\n", 0, "C"]]));
        assert_eq!(shared.used_strings(), [&menu]);
    }

    #[test]
    fn shared_strings_are_replaced_by_their_index() {
        let code = ["long script", "", "style", "long", "unused"];
        let image = "data:image/png;base64,AAAA";
        let mut shared = SharedStrings::new(code.into_iter());

        for (page, expected) in [
            ("<style></style>", json!(["<", 0, "></", 0, ">"])),
            ("no such thing", json!(["no such thing"])),
            ("long script", json!([1])),
            ("\"data:image/png;base64,AAAA\"", json!(["\"", 2, "\""])),
            ("long script", json!([1])),
        ] {
            assert_eq!(json!(shared.split_page([page].into_iter())), expected);
        }
        assert_eq!(shared.used_strings(), ["style", "long script", image]);
    }
}
