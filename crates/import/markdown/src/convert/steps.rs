//! Finds content that Synod would show later than the original does.
//!
//! In other programs, a step is one element, and what follows it is there from the start. A pause
//! in Synod holds back everything below it.

use crate::convert::image_label::is_background;
use crate::convert::paragraph::is_block;
use crate::css;
use crate::dom::{Element, Node, is_one_of};

/// Whether something that is no step follows a step. `is_incremental` makes steps of all lists.
pub fn has_delayed_content(slide: &Element, is_incremental: bool) -> bool {
    find_delayed(slide, is_incremental, &mut false)
}

/// Searches in reading order. `follows_step` tells whether there was a step since the last pause.
fn find_delayed(parent: &Element, is_incremental: bool, follows_step: &mut bool) -> bool {
    parent.children.iter().any(|node| match node {
        Node::Text(_) => *follows_step && !node.is_blank(),
        Node::Element(element) => is_delayed(element, is_incremental, follows_step),
    })
}

fn is_delayed(element: &Element, is_incremental: bool, follows_step: &mut bool) -> bool {
    let is_incremental = (is_incremental || element.has_class("incremental"))
        && !element.has_class("nonincremental");

    if element.name == "x-pause" {
        *follows_step = false;
        return false;
    }
    if element.name == "v-clicks" || (is_incremental && is_one_of(&element.name, "ul ol")) {
        *follows_step = true;
        return false;
    }
    if css::is_step(element) {
        // A step within a line makes no pause.
        *follows_step |= element.name == "v-click" || is_block(element);
        return false;
    }

    if element.is_image() || element.name == "x-math" {
        return *follows_step && !is_background(element);
    }
    let appears_with_step = element.has("v-after") || element.name == "v-after";
    if appears_with_step || css::is_footnote(element) {
        return false;
    }
    find_delayed(element, is_incremental, follows_step)
}
