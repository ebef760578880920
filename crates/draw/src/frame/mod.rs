//! Turns a moment and a layout into a frame, in which every shape, wire and text has its
//! place. Pages, handouts and exports all paint frames.
//!
//! Actors and diagrams come first, and everything else takes the room that is left, according to
//! one record of what is [`occupied`]. A text without room becomes a note below the picture.
//! [`slots`] has the places for runs that are not known ahead.

mod actors;
mod blame;
mod brackets;
mod callouts;
mod diagram;
mod labels;
mod messages;
mod notes;
pub mod occupied;
mod outline;
pub mod placer;
mod plate;
mod queues;
mod reason;
mod replaced;
pub mod slots;
mod targets;
pub(super) mod wall;
pub mod wires;

use crate::frame::occupied::Occupied;
use crate::frame::placer::{Layer, Placer};
use crate::geometry::Rect;
use crate::layout::Layout;
use crate::style::look::RoleLooks;
use scene::picture::frames::moment::Moment;
use std::collections::BTreeMap;
use svg::node::element::Group;

/// A moment with a place for everything.
pub struct Frame {
    /// Its shapes, wires and texts, apart from the actors, whose places never change.
    pub layers: BTreeMap<Layer, Group>,
    /// Where all of them are, the actors included.
    pub occupied: Occupied,
}

/// Places a moment. Everything but the notes stays inside `bounds`.
pub fn place_frame(moment: Moment<'_>, looks: &RoleLooks, layout: &Layout, bounds: Rect) -> Frame {
    let mut placer = Placer::new(moment, looks, layout, bounds);
    // Whatever has the fewest places to choose from comes first.
    placer.place_diagram();
    placer.place_outlines();
    let wall = placer.place_wall();
    let wires = placer.place_wires();
    let targets = placer.mark_targets();
    placer.place_blame();
    let is_reason_shown = placer.place_messages(&wires);
    placer.place_reason(is_reason_shown);
    placer.place_callouts(targets);
    placer.label_outlines();
    placer.label_wall(&wall);
    placer.place_replaced_values();
    placer.place_notes();
    Frame {
        layers: placer.layers,
        occupied: placer.occupied,
    }
}
