//! Where the actors of a picture stand at one size. Neighbouring slides get the same plan, and then
//! put their own cards around these places.

use crate::geometry::{Point, Rect, Side, Size, point};
use crate::layout::figure::Form;
use crate::layout::index::PerLane;
use crate::layout::scale::Scale;
use crate::number::Percent;

/// The distance between two trunks, and from the cards to the first, in percent of the font size.
pub(super) const TRUNK_PITCH: Percent = Percent(42);

/// The margin at the edges of a picture, for the borders of cards, in units.
pub(super) const MARGIN: i32 = 1;

// These lengths are in percent of the font size.
/// The least room for the labels on the arcs between peers.
const ARC_LABEL_ROOM_MIN: Percent = Percent(150);
/// The most room for them. The longest label of all is rare, and can be set a little smaller.
const ARC_LABEL_ROOM_MAX: Percent = Percent(550);
/// The room for each arc that passes around a shorter one.
const NESTED_ARC_ROOM: Percent = Percent(60);
/// The room that is added once for all arcs of a lane.
const ARC_MARGIN: Percent = Percent(30);

/// The places of the actors and of the diagram at one scale.
pub(super) struct Plan {
    pub scale: Scale,
    /// The actors of each lane.
    pub blocks: PerLane<Block>,
    pub diagram_area: Option<Rect>,
    /// The size of the picture. On a phone, its height depends on the actors.
    pub size: Size,
    /// The number of lines that the longest label needs.
    pub message_lines: usize,
}

impl Plan {
    /// Returns the sums of the widths and of the heights of the lanes' cells.
    pub fn cells_size(&self) -> Size {
        let cells = || self.blocks.iter().map(|block| block.cell);
        Size {
            width: cells().map(|cell| cell.width).sum(),
            height: cells().map(|cell| cell.height).sum(),
        }
    }

    /// Returns whether another plan has the same forms, and as few lines in its labels.
    pub fn is_arranged_like(&self, other: &Plan) -> bool {
        let arrangement = |block: &Block| (block.formation, block.form, block.note_side);
        let mut blocks = self.blocks.iter().zip(other.blocks.iter());
        self.message_lines == other.message_lines
            && blocks.all(|(one, other)| arrangement(one) == arrangement(other))
    }
}

/// How the actors of a role are positioned.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Formation {
    Column,
    Row,
    Circle,
}

/// The actors of one role.
#[derive(Clone, Debug)]
pub(super) struct Block {
    pub formation: Formation,
    pub form: Form,
    /// The centre of each shape.
    pub anchors: Vec<Point>,
    /// The room that each actor has, relative to that.
    pub cell: Rect,
    /// The size to which smaller cards are stretched.
    pub card_size: Size,
    /// Where its peers reach each other in arcs.
    pub arc_side: Side,
    /// The room for these; 0 if their wires are straight.
    pub arc_room: i32,
    /// Where its notes and brackets stand.
    pub note_side: Side,
}

impl Block {
    /// Puts actors in a column or a row, whose middle is at the origin.
    pub fn line(formation: Formation, form: Form, cell: Rect, n_actors: i32, pitch: i32) -> Block {
        let is_row = formation == Formation::Row;
        let anchors = (0..n_actors).map(|index| {
            let offset = (2 * index + 1 - n_actors) * pitch / 2;
            let centre = if is_row {
                point(offset, 0)
            } else {
                point(0, offset)
            };
            centre - cell.centre()
        });
        Block {
            formation,
            form,
            anchors: anchors.collect(),
            cell,
            card_size: Size::ZERO,
            arc_side: if is_row { Side::Above } else { Side::Left },
            arc_room: 0,
            note_side: if is_row { Side::Below } else { Side::Right },
        }
    }

    /// Returns the bounding box of its cells.
    pub fn bounds(&self) -> Rect {
        let cells = self.anchors.iter().map(|anchor| self.cell.shifted(*anchor));
        cells.reduce(Rect::union).expect("a role has an actor")
    }

    /// Moves all its actors by a vector.
    pub fn shift(&mut self, by: Point) {
        for anchor in &mut self.anchors {
            *anchor += by;
        }
    }
}

/// Returns the room for the arcs between some peers, whose labels take `label_depth` of it.
pub(super) fn arc_room(n_actors: i32, label_depth: i32, scale: Scale) -> i32 {
    let for_labels = label_depth.clamp(scale.em(ARC_LABEL_ROOM_MIN), scale.em(ARC_LABEL_ROOM_MAX));
    let n_nested_arcs = n_actors - 2;
    for_labels + n_nested_arcs * scale.em(NESTED_ARC_ROOM) + scale.em(ARC_MARGIN)
}
