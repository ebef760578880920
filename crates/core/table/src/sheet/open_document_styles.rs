//! Turns the name of a style in an OpenDocument spreadsheet into what it means for a cell's text.

use crate::sheet::displayed_cell::TextStyle;
use crate::sheet::excel_styles::children;
use crate::sheet::number_format::marks_sign;
use crate::sheet::open_document::attribute_by_local_name;
use roxmltree::{Document, Node};
use std::collections::BTreeMap;

/// How many parents of a style are followed. In a damaged file, they may form a cycle.
const PARENTS_MAX: usize = 10;

/// The styles of a file, by name.
pub struct Styles<'a, 'i>(BTreeMap<&'a str, Node<'a, 'i>>);

impl<'a, 'i> Styles<'a, 'i> {
    /// Collects the styles of these parts.
    pub fn new(documents: impl Iterator<Item = &'a Document<'i>>) -> Self {
        let parts = documents.flat_map(|document| document.root_element().children());
        let lists = parts.filter(|node| node.tag_name().name().ends_with("styles"));
        let styles = lists.flat_map(|list| list.children());
        let named = styles.filter_map(|it| Some((attribute_by_local_name(it, "name")?, it)));
        Styles(named.collect())
    }

    /// Returns a property that a style has or inherits.
    pub fn property(&self, style: Option<&str>, name: &str) -> Option<&'a str> {
        let first = self.0.get(style?).copied();
        let styles = std::iter::successors(first, |style| {
            let parent = attribute_by_local_name(*style, "parent-style-name")?;
            self.0.get(parent).copied()
        });
        let mut nodes = styles.take(PARENTS_MAX).flat_map(|it| it.descendants());
        nodes.find_map(|node| attribute_by_local_name(node, name))
    }

    /// Applies a style to that of the surrounding text.
    pub fn apply(&self, style: Option<&str>, mut text: TextStyle) -> TextStyle {
        if let Some(line) = self.property(style, "text-line-through-style") {
            text.is_struck = line != "none";
        }
        // It begins with the vertical offset.
        if let Some(position) = self.property(style, "text-position") {
            text.position_tag = match position.split(' ').next() {
                None | Some("0%" | "0") => None,
                Some(offset) if offset == "sub" || offset.starts_with('-') => Some("sub"),
                Some(_) => Some("sup"),
            };
        }
        text
    }

    /// Whether the number format of a cell's style has its own text for negative numbers. Such a
    /// format refers to another one for the positive numbers.
    pub fn marks_negative_numbers(&self, style: Option<&str>) -> bool {
        let literals = |format: Node<'_, '_>| -> String {
            children(format, "text")
                .filter_map(|it| it.text())
                .collect()
        };
        let find = || {
            let format = *self.0.get(self.property(style, "data-style-name")?)?;
            let map = children(format, "map").next()?;
            let positive = self
                .0
                .get(attribute_by_local_name(map, "apply-style-name")?)?;
            let condition = attribute_by_local_name(map, "condition")?;
            let is_by_sign = matches!(condition, "value()>0" | "value()>=0");
            Some(marks_sign(
                &literals(format),
                &literals(*positive),
                is_by_sign,
            ))
        };
        find() == Some(true)
    }
}
