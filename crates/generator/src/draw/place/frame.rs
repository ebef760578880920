//! A frame, and the order in which its parts get their places.

use crate::draw::arrangement::Arrangement;
use crate::draw::geometry::Rect;
use crate::draw::look::RoleLooks;
use crate::draw::place::occupied::Occupied;
use crate::draw::place::placer::{Layer, Placer};
use crate::frame::moment::Moment;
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
pub fn place_frame(
    moment: Moment<'_>,
    looks: &RoleLooks,
    arrangement: &Arrangement,
    bounds: Rect,
) -> Frame {
    let mut placer = Placer::new(moment, looks, arrangement, bounds);
    // Whatever has the fewest places to choose from comes first.
    placer.place_diagram();
    placer.place_outlines();
    let wall = placer.place_wall();
    let wires = placer.place_wires();
    let targets = placer.mark_targets();
    placer.place_blame();
    let has_comparison = placer.place_messages(&wires);
    placer.place_reason(has_comparison);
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
