//! Splits pages into their own text and the strings that they share, so that a document with all
//! pages contains each script, style and image once.

use crate::page::documents::shared_images::find_data_urls;
use memchr::memmem::Finder;
use rustc_hash::FxHashMap;
use serde_json::Value;
use std::cmp::Reverse;

/// A table of the strings that pages may share.
pub(crate) struct SharedStrings<'t> {
    /// Scripts and styles.
    code: Vec<Finder<'t>>,
    /// The shared strings found so far, in order of first use.
    used: Vec<&'t str>,
    /// The index of each string in `used`.
    indices: FxHashMap<&'t str, usize>,
    /// The cached result for each chunk so far. The large chunks are on many pages.
    split_chunks: FxHashMap<&'t str, Vec<Value>>,
}

impl<'t> SharedStrings<'t> {
    /// Creates a table of the scripts and styles in `code`. Images join it as they are found.
    pub fn new(code: impl Iterator<Item = &'t str>) -> SharedStrings<'t> {
        let code = code.filter(|text| !text.is_empty());
        SharedStrings {
            code: code.map(Finder::new).collect(),
            used: Vec::new(),
            indices: FxHashMap::default(),
            split_chunks: FxHashMap::default(),
        }
    }

    /// Splits a page into a JSON array of literal strings and of indices into
    /// [`SharedStrings::used_strings`].
    pub fn encode_page_with_references(&mut self, chunks: impl Iterator<Item = &'t str>) -> Value {
        let mut output = Vec::new();
        for chunk in chunks {
            if !self.split_chunks.contains_key(chunk) {
                let parts = self.encode_chunk_with_references(chunk);
                self.split_chunks.insert(chunk, parts);
            }
            output.extend_from_slice(&self.split_chunks[chunk]);
        }
        output.into()
    }

    /// Returns the shared strings of the pages that have been split.
    pub fn used_strings(&self) -> &[&'t str] {
        &self.used
    }

    fn encode_chunk_with_references(&mut self, text: &'t str) -> Vec<Value> {
        let mut parts: Vec<Value> = Vec::new();
        let mut end = 0;

        for (offset, shared) in self.find_occurrences(text) {
            // A short style can occur inside a longer one that has already matched.
            if offset < end {
                continue;
            }

            let index = *self.indices.entry(shared).or_insert_with(|| {
                self.used.push(shared);
                self.used.len() - 1
            });
            parts.extend([text[end..offset].into(), index.into()]);
            end = offset + shared.len();
        }

        parts.push(text[end..].into());
        parts.retain(|part| part != "");
        parts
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
            assert_eq!(
                shared.encode_page_with_references([page].into_iter()),
                expected
            );
        }
        assert_eq!(shared.used_strings(), ["style", "long script", image]);
    }
}
