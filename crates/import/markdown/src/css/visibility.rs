//! Tells whether the audience sees an element, and whether it appears later than its slide.

use crate::css::length::Length;
use crate::dom::{Element, is_one_of};
use crate::text::strip_around;

/// The opacity, or the font size in any unit, up to which text counts as hidden.
const NEARLY_ZERO: f64 = 0.05;
/// The radius of a blur from which text counts as unreadable.
const UNREADABLE_BLUR_PX: f64 = 3.0;

/// Whether the audience does not see an element.
pub fn is_hidden(element: &Element) -> bool {
    let is_switched_off = ["v-if", "v-show"]
        .map(|name| element.get(name).trim())
        .contains(&"false");
    if element.has("hidden") || element.has_class("hidden invisible d-none") || is_switched_off {
        return true;
    }

    // A step or an animation is transparent only at first.
    let is_animated = !matches!(element.style("animation"), "" | "none");
    let properties: &[&str] = if is_step(element) || is_animated {
        &["display"]
    } else {
        &["display", "visibility", "opacity", "font-size", "filter"]
    };
    properties
        .iter()
        .any(|property| hides(property, element.style(property)))
}

/// Whether an element appears at a step of its own.
pub fn is_step(element: &Element) -> bool {
    let is_directive = |name: &String| name.split('.').next() == Some("v-click");
    element.name == "v-click"
        || element.has_class("fragment")
        || element.attributes.keys().any(is_directive)
}

/// Whether a declaration makes an element invisible or unreadable.
pub fn hides(property: &str, value: &str) -> bool {
    match property {
        "display" => value == "none",
        "visibility" => is_one_of(value, "hidden collapse"),
        "opacity" | "font-size" => {
            let without_unit = value.trim_end_matches(char::is_alphabetic);
            let (digits, full) = match without_unit.strip_suffix('%') {
                Some(percent) => (percent, 100.0),
                None => (without_unit, 1.0),
            };
            digits
                .parse::<f64>()
                .is_ok_and(|number| number / full <= NEARLY_ZERO)
        }
        "filter" => {
            let radius = strip_around(value, "blur(", ")").and_then(Length::parse);
            matches!(radius, Some(Length::Pixels(pixels)) if pixels >= UNREADABLE_BLUR_PX)
        }
        _ => false,
    }
}
