//! Turns the moments of a scene into SVG.
//!
//! [`layout`] positions the actors, once for a whole run. [`frame`] adds everything else that one
//! moment shows. [`stage`] paints both for a slide, [`still`] for paper, and [`animation`] for a
//! picture that moves by itself.
//!
//! Lengths are integers in SVG user units, so the same scene gives the same bytes on every machine.
//! `markup::serialize_svg_with_fallbacks` escapes all text in a picture, and
//! [`number::format_two_decimals_max`] formats the few fractions.

pub mod animation;
pub mod diagram;
pub mod frame;
pub mod geometry;
pub mod layout;
mod markup;
pub mod number;
pub mod parts;
pub mod stage;
pub mod still;
pub mod storyboard;
pub mod style;

use crate::style::look::RoleLooks;
use svg::node::element::Element;

/// Serializes an SVG element for inlining in HTML, where it needs no XML namespace.
fn to_inline_svg(mut svg: Element, looks: &RoleLooks) -> String {
    svg.get_attributes_mut().remove("xmlns");
    markup::serialize_svg_with_fallbacks(&svg, looks)
}
