//! Turns a protocol into the ranges that editors colour.

use diagnostic::Source;
use protocol::highlight::{Highlight, highlight_line};
use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::Arc;

/// Returns the coloured ranges of a protocol, in order. None of them spans several lines.
pub fn highlight_protocol(source: &Arc<Source>) -> Vec<(Range<usize>, Highlight)> {
    let names = protocol::resolve_names(source);
    let roles: BTreeSet<&str> = names
        .iter()
        .filter(|name| name.kind == "role")
        .map(|name| &source.text[name.range.clone()])
        .collect();

    let mut highlights = Vec::new();
    let mut start = 0;
    for line in source.text.split('\n') {
        let range = start..start + line.len();
        start = range.end + 1;
        highlights.extend(highlight_line(source, range, |word| roles.contains(word)));
    }
    highlights
}
