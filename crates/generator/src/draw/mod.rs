//! Turns a scene into SVG.
//!
//! Lengths are integers in SVG user units, so the same scene gives the same bytes on every machine.
//! `markup::serialize_svg_with_fallbacks` escapes all text in a picture, and
//! [`number::format_two_decimals_max`] formats the few fractions.

pub mod animation;
mod arrangement;
pub mod bounds;
mod bracket;
pub mod card;
pub mod connection;
pub mod css;
mod diagram;
mod emphasis;
pub mod figure;
pub mod for_player;
pub mod geometry;
mod headings;
pub mod layout;
pub mod look;
mod markup;
mod messages;
mod note;
pub mod number;
mod obstacle;
pub mod place;
mod polyline;
mod queue;
mod sequence_diagram;
mod shape_parts;
pub mod space_time_diagram;
pub mod stage;
mod stage_css;
mod state_tag;
pub mod still;
pub mod theme;
mod trajectories;
pub mod value_size;
pub mod viewport;
mod wiring;

use crate::draw::look::RoleLooks;
use svg::node::element::Element;

/// Serializes an SVG element for inlining in HTML, where it needs no XML namespace.
fn to_inline_svg(mut svg: Element, looks: &RoleLooks) -> String {
    svg.get_attributes_mut().remove("xmlns");
    markup::serialize_svg_with_fallbacks(&svg, looks)
}
