//! Turns one moment of a run into a [`Frame`], in which every arrow and text has its place.
//!
//! A layout fixes where the actors stand, but messages and explanations change with each sentence
//! of a story, and must not cover the actors or each other. Take the second sentence of the Paxos
//! scene `prepare`. A message is on its way, and the author has attached a *callout*, a short
//! remark, to the acceptor:
//!
//! ```text
//! +----------+                    +----------+
//! | proposer |---[ prepare 1 ]--->| acceptor |
//! +----------+                    +----------+
//!                                 no vote yet
//! ```
//!
//! [`Frame::place`] first records the actors and their texts as [`Occupied`]. It then adds the
//! arrow, tries positions along it for the label, and records the best. Last, it looks for a free
//! spot near the acceptor for the callout. The frame has two layers, `Messages` and `Callouts`.
//!
//! The search is greedy: each part avoids those before it, and the parts with the least choice go
//! first. Actors never move to make room. A callout that fits nowhere is not dropped, but becomes a
//! note below the picture. `tests/pictures/frames.rs` checks that none is lost, and that by the
//! frame's own record, no text lies under another text, a shape or a line. That leaves out moving
//! messages, so `tests/browser/covered.js` also measures what a browser has drawn.
//!
//! [`placer`] holds a frame while it is built, and the private modules add one kind of part each.
//! They list the spots that their words could take, and `plate` chooses among those. `slots` finds
//! places for the reader's own runs, whose moments are not known ahead.

mod actors;
mod bands;
mod blame;
mod callouts;
mod diagram;
mod labels;
mod messages;
mod notes;
pub mod occupied;
mod outline;
pub mod placer;
mod plate;
mod ports;
mod queues;
mod reason;
mod replaced;
pub(crate) mod slots;
mod targets;
pub(super) mod wall;
pub mod wires;

use crate::frame::occupied::Occupied;
use crate::frame::placer::{Layer, Placer};
use crate::layout::bounds::room_for_frames;
use crate::parts::drawing::Drawing;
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

impl Frame {
    /// Finds a place for everything that `moment` adds to the actors of `drawing`.
    pub fn place(drawing: Drawing<'_>, moment: Moment<'_>) -> Frame {
        let mut placer = Placer::new(drawing, moment, room_for_frames(drawing.layout()));

        // Lines and marks come first, because the actors that they belong to decide where they go.
        // The wall shows a partition, targets are what callouts point at, bands join the members of
        // a set, and blame marks the values that violate a claim.
        placer.place_diagram();
        let wall = placer.place_wall();
        let wires = placer.place_wires();
        let targets = placer.mark_targets();
        placer.place_bands();
        placer.place_blame();

        // The label of a message has to stay near its arrow. The reason for a refusal needs a place
        // of its own only if no label has shown it.
        let is_reason_shown = placer.place_messages(&wires);
        placer.place_reason(is_reason_shown);

        // The other texts have more places to choose from, so they take the room that is left.
        placer.place_callouts(targets);
        placer.label_halos();
        placer.label_wall(&wall);
        placer.place_replaced_values();

        // Only now is it known which texts have found no room, and go below the picture.
        placer.place_notes();
        Frame {
            layers: placer.layers,
            occupied: placer.occupied,
        }
    }
}
