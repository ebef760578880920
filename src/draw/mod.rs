//! Turns a scene into SVG.
//!
//! Lengths are integers in SVG user units, so the same scene gives the same bytes on every machine.
//! [`serialize_svg::serialize_svg`] escapes all text in a picture, and [`number::format_number`] formats
//! the few fractions.

pub mod animation;
pub mod area;
mod arrangement;
pub mod card;
pub mod connection;
mod courses;
pub mod css;
pub mod figure;
mod history;
pub mod lanes;
pub mod layout;
pub mod look;
pub mod measure;
pub mod number;
mod rest;
pub mod room;
pub mod stage;
pub mod theme;
mod unstyled;

use crate::draw::look::RoleLooks;
use svg::node::element::Element;

/// Serializes an SVG element for inlining in HTML, where it needs no XML namespace.
fn to_inline_svg(mut svg: Element, looks: &RoleLooks) -> String {
    svg.get_attributes_mut().remove("xmlns");
    unstyled::serialize_svg(&svg, looks)
}
