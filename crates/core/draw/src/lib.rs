//! Turns the moments of a scene into SVG.
//!
//! A scene says which actors there are, what they hold and what they send, but has no coordinates.
//! This package finds a legible place for all of that on a slide, on a phone and on paper. It has
//! no browser to ask, so it measures texts with the known widths of our typeface.
//!
//! # Example
//!
//! In the Paxos scene `prepare`, the first sentence ends with a message on its way:
//!
//! ```text
//!   x = -177                           x = 275
//! +----------+                      +----------+
//! | proposer |----[ prepare 1 ]---->| acceptor |   y = -73
//! +----------+ -61              151 +----------+
//! ```
//!
//! 1. The scene's [`storyboard`] replays the story, and keeps the moment after each sentence.
//! 2. [`layout`] places the actors and the wire between them, once for the whole run.
//! 3. [`frame`] places what this moment adds, the arrow and its label, in the room that is left.
//! 4. [`stage`] paints the actors and all frames into the SVG of a slide. `still` paints frames
//!    for paper and exports, and [`animation`] as a picture that moves by itself.
//!
//! Read the modules in that order. The painters share the single [`parts`] of a picture, and
//! [`diagram`] has grids, rings, bars, charts and sequence diagrams.
//!
//! # Rust places, and the script paints
//!
//! A page carries a finished frame for each sentence of its story, in each of three layouts. The
//! runs that readers start by clicking are not known ahead, so the page also gets free slots for
//! labels, tallies and queues, from [`stage::for_player`]. The script fills these and moves the
//! messages. It only places bands, old values and the walls of partitions itself, and the
//! diagrams, which grow with the run.
//!
//! # What always holds
//!
//! - Drawing only reads a scene, and cannot fail. A picture that is too large is scaled down.
//! - Actors keep their places during a run.
//! - Lengths are integers in SVG user units, so a scene gives the same bytes on every machine.
//!   [`number`] has the rules for rounding percentages and for formatting the few fractions.
//! - Texts are escaped in one place, when `markup` serializes a picture.

pub mod animation;
pub mod diagram;
pub mod frame;
pub mod geometry;
pub mod layout;
mod markup;
pub mod number;
pub mod parts;
pub mod stage;
mod still;
pub mod storyboard;
pub mod style;

use crate::style::look::RoleLooks;
use svg::node::element::Element;

/// Serializes an SVG element for inlining in HTML, where it needs no XML namespace.
fn to_inline_svg(mut svg: Element, looks: &RoleLooks) -> String {
    svg.get_attributes_mut().remove("xmlns");
    markup::serialize_svg_with_fallbacks(&svg, looks)
}
