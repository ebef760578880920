//! Finds the notes that a text has as HTML, such as `<aside class="notes">`, before it is parsed.

use crate::dom::Element;
use crate::text::{self, html_tag};
use std::ops::Range;

/// The places of some elements in a text.
pub struct ElementRanges {
    ranges: Vec<Range<usize>>,
}

impl ElementRanges {
    /// Finds the notes. Those that are never closed do not count: they end with their slide.
    pub fn find_notes(text: &str) -> ElementRanges {
        ElementRanges::find(text, &["aside", "div"], Element::is_notes)
    }

    /// Finds the closed elements outside code that have one of these names and pass `test`.
    pub fn find(text: &str, names: &[&str], test: fn(&Element) -> bool) -> ElementRanges {
        // For each name, a stack of the open elements, with the start of those that pass the test.
        let mut stacks: Vec<Vec<Option<usize>>> = vec![Vec::new(); names.len()];
        let mut ranges = Vec::new();
        text::rewrite(text, |before, rest| {
            if let Some((_, length)) = text::comment(rest) {
                return Some((length, String::new()));
            }
            let (tag_name, length) = html_tag(rest)?;
            let index = names
                .iter()
                .position(|name| name.eq_ignore_ascii_case(tag_name))?;

            let offset = before.len();
            if rest.starts_with("</") {
                let start = stacks[index].pop().flatten()?;
                ranges.push(start..offset + length);
            } else {
                let passes = test(&Element::parse_tag(&rest[..length]));
                stacks[index].push(passes.then_some(offset));
            }
            None
        });
        ElementRanges { ranges }
    }

    /// Whether an offset is inside one of the elements, after its first character.
    pub fn contains(&self, offset: usize) -> bool {
        self.ranges
            .iter()
            .any(|range| range.start < offset && offset < range.end)
    }
}
