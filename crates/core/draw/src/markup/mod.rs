//! Serializes a picture, and adds presentation attributes for its classes. They keep it readable on
//! hosts whose security policy blocks the CSS of the page, and in programs such as PowerPoint,
//! which do not support CSS variables. Where the CSS applies, it overrides all of them.

mod cascade;
mod rules;

use crate::markup::cascade::CascadedStyle;
use crate::markup::rules::SvgAttribute;
use crate::style::look::RoleLooks;
use quick_xml::escape::escape;
use std::fmt::Write;
use svg::node::{Attributes, Node};

/// The capacity to reserve for the few attributes that the classes of an element add.
const FALLBACKS_CAPACITY: usize = 4;

/// Serializes a picture, without line breaks around text, which some browser engines render as
/// spaces.
pub(crate) fn serialize_svg_with_fallbacks(picture: &dyn Node, looks: &RoleLooks) -> String {
    let mut writer = SvgWriter {
        looks,
        output: String::new(),
    };
    writer.write_node(picture, &CascadedStyle::ROOT);
    writer.output
}

/// Serializes a part of a picture that a script inserts. Wherever that runs, the CSS applies, too.
pub(crate) fn serialize_for_script(part: &dyn Node) -> String {
    let Some(attributes) = part.get_attributes() else {
        return part.to_string();
    };
    let tag_name = part.get_name();
    let mut output = String::new();
    open_start_tag(&mut output, tag_name, list_attributes(attributes));

    let children = children_of(part);
    if children.is_empty() {
        return output + "/>";
    }
    output.push('>');
    for child in children {
        output.push_str(&serialize_for_script(child.as_ref()));
    }
    output + "</" + tag_name + ">"
}

/// Writes a tree of elements with their fallback attributes.
struct SvgWriter<'a> {
    looks: &'a RoleLooks,
    output: String,
}

impl SvgWriter<'_> {
    /// Writes an element or a text node.
    fn write_node(&mut self, node: &dyn Node, parent: &CascadedStyle<'_>) {
        let Some(own_attributes) = node.get_attributes() else {
            return write!(self.output, "{node}").expect("writing to memory cannot fail");
        };
        let tag_name = node.get_name();
        let mut attributes = list_attributes(own_attributes);
        let classes = list_classes(&attributes);

        let mut style = parent.for_child(&classes, own_attributes, self.looks);
        // The contents of a hidden element need no fallback attributes.
        if !parent.is_hidden {
            style.apply_rules(tag_name, parent, self.looks, &mut attributes);
            style.is_hidden = attributes.contains(&("display", "none"));
        }

        open_start_tag(&mut self.output, tag_name, attributes);
        self.write_children_and_close(node, &style);
    }

    /// Finishes the start tag of an element, and writes its children and its end tag.
    fn write_children_and_close(&mut self, element: &dyn Node, style: &CascadedStyle<'_>) {
        let name = element.get_name();
        let children = children_of(element);
        if children.is_empty() {
            return self.output.push_str("/>");
        }

        self.output.push('>');
        let mut is_on_own_line = false;
        for child in children {
            // A blob is an element that has already been turned into markup.
            let is_element = child.get_attributes().is_some() || child.get_name() == "blob";
            is_on_own_line = (is_element && name != "text") || name == "style";
            if is_on_own_line {
                self.output.push('\n');
            }
            self.write_node(child.as_ref(), style);
        }
        if is_on_own_line {
            self.output.push('\n');
        }
        self.output.extend(["</", name, ">"]);
    }
}

fn children_of(element: &dyn Node) -> &[Box<dyn Node>] {
    element.get_children().map_or(&[], Vec::as_slice)
}

fn list_attributes(attributes: &Attributes) -> Vec<SvgAttribute<'_>> {
    let mut list = Vec::with_capacity(attributes.len() + FALLBACKS_CAPACITY);
    for (name, value) in attributes {
        list.push((name.as_str(), &**value));
    }
    list
}

fn list_classes<'a>(attributes: &[SvgAttribute<'a>]) -> Vec<&'a str> {
    match attributes.iter().find(|(name, _)| *name == "class") {
        Some((_, classes)) => classes.split_ascii_whitespace().collect(),
        None => Vec::new(),
    }
}

/// Writes a start tag without its closing bracket.
fn open_start_tag(output: &mut String, tag_name: &str, mut attributes: Vec<SvgAttribute<'_>>) {
    // The `svg` crate keeps attributes in a hash map, so they are sorted for stable output.
    attributes.sort_unstable_by_key(|(name, _)| *name);

    output.extend(["<", tag_name]);
    for (name, value) in attributes {
        output.extend([" ", name, "=\"", &escape(value), "\""]);
    }
}

#[cfg(test)]
mod tests {
    use super::serialize_svg_with_fallbacks;
    use crate::style::look::RoleLooks;
    use svg::node::element::{Group, Rectangle, Text};

    #[test]
    fn a_picture_has_the_light_colours_of_its_theme() {
        let theme =
            ":root { --surface: light-dark(#fff, #000); --client: #1f5fbf; --muted: grey; }";
        let looks = RoleLooks::default().with_theme_colours(theme, "");
        for (class, stroke) in [
            ("client", "#1f5fbf"),
            ("client dead", "grey"),
            ("server", ""),
        ] {
            let panel = Rectangle::new().set("class", "panel");
            let initial = Text::new("C").set("class", "initial");
            let figure = Group::new().set("class", class).add(panel).add(initial);
            let svg = serialize_svg_with_fallbacks(&figure, &looks);
            assert!(svg.contains("class=\"panel\" fill=\"#fff\""), "{svg}");
            assert_eq!(
                svg.contains("stroke-dasharray"),
                class.ends_with("dead"),
                "{svg}"
            );
            assert_eq!(
                svg.contains(&format!("stroke=\"{stroke}\"")),
                !stroke.is_empty(),
                "{svg}"
            );
            // This theme has no colour for text on an accent.
            assert!(svg.contains("class=\"initial\" dy=\"8\">"), "{svg}");
        }
    }
}
