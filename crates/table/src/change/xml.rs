//! Edits of an XML text that leave everything else as it is.

use roxmltree::Node;
use std::ops::Range;

/// Other texts for some ranges, which do not overlap.
pub type Edits = Vec<(Range<usize>, String)>;

/// A range of an XML text after some edits.
pub fn edited(xml: &str, range: Range<usize>, mut edits: Edits) -> String {
    edits.sort_by_key(|(range, _)| range.start);

    let mut text = String::new();
    let mut next = range.start;
    for (range, new) in edits {
        text.push_str(&xml[next..range.start]);
        text.push_str(&new);
        next = range.end;
    }
    text + &xml[next..range.end]
}

/// A text as it stands between tags and in attributes.
pub fn escaped(text: &str) -> String {
    text.replace('&', "&amp;")
        .replace('<', "&lt;")
        .replace('>', "&gt;")
        .replace('"', "&quot;")
}

/// The same for the text of a cell, in which Excel takes `_x0041_` for the letter `A`.
pub fn escaped_cell(text: &str) -> String {
    let is_escape = |rest: &[u8]| match rest {
        [b'_', b'x', digits @ .., b'_'] => digits.iter().all(u8::is_ascii_hexdigit),
        _ => false,
    };
    let mut written = String::with_capacity(text.len());
    for (at, letter) in text.char_indices() {
        if text.as_bytes().get(at..at + 7).is_some_and(is_escape) {
            written.push_str("_x005F");
        }
        written.push(letter);
    }
    escaped(&written)
}

/// Removes an attribute; nothing if the element does not have it.
pub fn without_attribute(node: Node<'_, '_>, name: &str) -> Option<(Range<usize>, String)> {
    Some((node.attribute_node(name)?.range(), String::new()))
}

/// Another value for an attribute; nothing if the element does not have it.
pub fn attribute(node: Node<'_, '_>, name: &str, value: &str) -> Option<(Range<usize>, String)> {
    let attribute = node.attribute_node(name)?;
    let value = escaped(value).replace('\'', "&apos;");
    Some((attribute.range_value(), value))
}

/// The elements with this name directly in another one, whatever their namespace is called.
pub fn children<'a, 'i>(
    node: Node<'a, 'i>,
    name: &'static str,
) -> impl Iterator<Item = Node<'a, 'i>> {
    let children = node.children();
    children.filter(move |child| child.tag_name().name() == name)
}

/// Removes elements, and those that would have nothing left in them: Excel rejects an empty list,
/// unless it is one of notes.
pub fn without(elements: &[Node<'_, '_>]) -> Edits {
    let mut ranges = Vec::new();
    for element in elements {
        let parent = element.parent_element();
        let emptied = parent.filter(|parent| {
            let is_needed = parent.tag_name().name() == "commentList";
            let mut inside = parent.children().filter(Node::is_element);
            !is_needed && inside.all(|child| elements.contains(&child))
        });
        ranges.push(emptied.unwrap_or(*element).range());
    }

    ranges.sort_by_key(|range| range.start);
    ranges.dedup();
    ranges
        .into_iter()
        .map(|range| (range, String::new()))
        .collect()
}
