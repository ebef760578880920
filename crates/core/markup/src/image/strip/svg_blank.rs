//! Turns the tree of an SVG into the texts and images that leave no trace where they stand: they
//! lie beside its canvas, as notes in Inkscape often do, or they have no colour.
//!
//! Removing a visible one would damage the picture, so in doubt an element stays. One walk from the
//! root passes down its [`Coordinates`] and the [`Bounds`] of its styles. Where either is unknown,
//! it is unknown for everything below.

use super::svg_bounds::Bounds;
use super::svg_geometry::Coordinates;
use super::svg_styles::{Sheets, Style, plain_attribute};
use super::svg_text::{TextElement, TextPart};
use roxmltree::{Node, NodeId};
use rustc_hash::FxHashSet;

/// The most attributes of an image that is read again for each `use` of it, and the most bytes in
/// each but its URL. These keep the time linear.
const COPIED_ATTRIBUTES_MAX: usize = 20;
const COPIED_VALUE_BYTES_MAX: usize = 200;

/// What is known about the nodes of an SVG.
pub(super) struct Drawing<'d, 'a, 'i> {
    pub sheets: &'d Sheets,
    pub style: &'d dyn Fn(Node<'a, 'i>) -> Style,
    /// Returns the node that the `href` of another refers to.
    pub linked_node: &'d dyn Fn(Node<'a, 'i>) -> Option<Node<'a, 'i>>,
}

/// Finds the blank `text` and `image` elements, and each blank `use` of an image.
pub(super) fn find_blank_graphics<'a, 'i>(
    root: Node<'a, 'i>,
    canvas: Option<Coordinates>,
    drawing: &Drawing<'_, 'a, 'i>,
) -> FxHashSet<NodeId> {
    let mut blank = FxHashSet::default();
    let has_candidates = root
        .descendants()
        .any(|node| matches!(node.tag_name().name(), "text" | "image"));
    let Some(bounds) = drawing
        .find_bounds(root, &Bounds::INITIAL)
        .filter(|_| has_candidates)
    else {
        return blank;
    };

    let mut groups = vec![(root, bounds, canvas)];
    while let Some((group, outer, coordinates)) = groups.pop() {
        for child in group.children() {
            let coordinates = || coordinates?.within(child);
            let is_blank = match child.tag_name().name() {
                "g" | "a" | "switch" | "svg" => {
                    let bounds = drawing.find_bounds(child, &outer);
                    groups.extend(bounds.map(|bounds| (child, bounds, coordinates())));
                    continue;
                }
                "text" => drawing.is_text_blank(child, &outer, coordinates()),
                "image" => drawing.is_image_off_canvas(child, &outer, coordinates()),
                "use" => drawing.is_copy_off_canvas(child, &outer, coordinates),
                _ => continue,
            };
            if is_blank == Some(true) {
                blank.insert(child.id());
            }
        }
    }
    blank
}

impl<'a, 'i> Drawing<'_, 'a, 'i> {
    fn find_bounds(&self, element: Node<'a, 'i>, outer: &Bounds) -> Option<Bounds> {
        if (self.style)(element).is_animated {
            return None;
        }
        outer.of_child(element, self.sheets)
    }

    fn is_image_off_canvas(
        &self,
        image: Node<'a, 'i>,
        outer: &Bounds,
        coordinates: Option<Coordinates>,
    ) -> Option<bool> {
        let coordinates = coordinates?;
        let is_off_canvas = coordinates.is_off_canvas(coordinates.find_image_area(image)?);
        let ratio = plain_attribute(image, "preserveAspectRatio").unwrap_or_default();
        Some(
            is_off_canvas
                && !(self.find_bounds(image, outer)?.overflows && ratio.contains("slice")),
        )
    }

    /// Cairo and LibreOffice draw an image by a `use` of its definition.
    fn is_copy_off_canvas(
        &self,
        copy: Node<'a, 'i>,
        outer: &Bounds,
        coordinates: impl FnOnce() -> Option<Coordinates>,
    ) -> Option<bool> {
        let image = (self.linked_node)(copy).filter(|node| is_plain_image(*node))?;
        let bounds = self.find_bounds(copy, outer)?;
        self.is_image_off_canvas(image, &bounds, coordinates()?.within(image))
    }

    fn is_text_blank(
        &self,
        text: Node<'a, 'i>,
        outer: &Bounds,
        coordinates: Option<Coordinates>,
    ) -> Option<bool> {
        let text = self.read_text(text, outer)?;
        if !text.paints() {
            return Some(true);
        }
        let coordinates = coordinates?;
        Some(coordinates.is_off_canvas(text.find_largest_area(coordinates.viewport)?))
    }

    /// Reads a `text`, or an element within one.
    fn read_text(&self, element: Node<'a, 'i>, outer: &Bounds) -> Option<TextElement<'a, 'i>> {
        let bounds = self.find_bounds(element, outer)?;
        let mut parts = Vec::new();
        for child in element.children() {
            if child.is_text() {
                parts.extend(child.text().map(TextPart::Characters));
            } else if matches!(child.tag_name().name(), "tspan" | "textPath" | "a")
                && (self.style)(child).hides("display") != Some(true)
            {
                parts.push(TextPart::Element(self.read_text(child, &bounds)?));
            }
        }
        Some(TextElement {
            node: element,
            bounds,
            is_transparent: (self.style)(element).hides("opacity") == Some(true),
            parts,
        })
    }
}

fn is_plain_image(node: Node<'_, '_>) -> bool {
    node.has_tag_name("image")
        && node.attributes().len() <= COPIED_ATTRIBUTES_MAX
        && node.attributes().all(|attribute| {
            attribute.name() == "href" || attribute.value().len() <= COPIED_VALUE_BYTES_MAX
        })
}
