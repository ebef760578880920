//! Edits XML as text, so that everything else keeps its bytes.

use quick_xml::escape::{escape, partial_escape};
use roxmltree::Node;
use std::ops::Range;

/// Byte ranges with their replacements. The ranges must not overlap.
pub type Edits = Vec<(Range<usize>, String)>;

/// Returns `xml[range]` with `edits` applied. Their offsets refer to the whole of `xml`.
pub fn apply_edits(xml: &str, range: Range<usize>, mut edits: Edits) -> String {
    edits.sort_by_key(|(range, _)| range.start);

    let mut text = String::new();
    let mut offset = range.start;
    for (range, replacement) in edits {
        text.push_str(&xml[offset..range.start]);
        text.push_str(&replacement);
        offset = range.end;
    }
    text + &xml[offset..range.end]
}

/// Escapes the text of a cell. Excel decodes `_x0041_` to `A`, so the underscore that starts such a
/// sequence is itself written as `_x005F_`.
pub fn escape_cell_text(text: &str) -> String {
    let is_escape = |rest: &[u8]| match rest {
        [b'_', b'x', digits @ .., b'_'] => digits.iter().all(u8::is_ascii_hexdigit),
        _ => false,
    };
    let mut encoded = String::with_capacity(text.len());
    for (offset, ch) in text.char_indices() {
        if text
            .as_bytes()
            .get(offset..offset + 7)
            .is_some_and(is_escape)
        {
            encoded.push_str("_x005F");
        }
        encoded.push(ch);
    }
    partial_escape(encoded).into_owned()
}

/// Returns the edit that removes an attribute, or `None` if the element lacks it.
pub fn edit_to_remove_attribute(node: Node<'_, '_>, name: &str) -> Option<(Range<usize>, String)> {
    Some((node.attribute_node(name)?.range(), String::new()))
}

/// Returns the edit that changes an attribute's value, or `None` if the element lacks it.
pub fn edit_to_replace_attribute(
    node: Node<'_, '_>,
    name: &str,
    value: &str,
) -> Option<(Range<usize>, String)> {
    let attribute = node.attribute_node(name)?;
    Some((attribute.range_value(), escape(value).into_owned()))
}

/// Returns the child elements with this name, ignoring namespaces.
pub fn children_named<'a, 'i>(
    node: Node<'a, 'i>,
    name: &'static str,
) -> impl Iterator<Item = Node<'a, 'i>> {
    let children = node.children();
    children.filter(move |child| child.tag_name().name() == name)
}

/// Returns the edits that remove `elements`, and any parent that would become empty. Excel rejects
/// empty list elements, except for `commentList`, which it requires.
pub fn edits_to_remove_elements(elements: &[Node<'_, '_>]) -> Edits {
    let mut ranges = Vec::new();
    for element in elements {
        let parent = element.parent_element();
        let emptied = parent.filter(|parent| {
            let is_needed = parent.tag_name().name() == "commentList";
            let mut siblings = parent.children().filter(Node::is_element);
            !is_needed && siblings.all(|child| elements.contains(&child))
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
