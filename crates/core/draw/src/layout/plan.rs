//! Where the actors of a picture stand at one size. Neighbouring slides get the same plan, and then
//! put their own cards around these places.

use crate::geometry::{Point, Rect, Side, Size, point};
use crate::layout::figure::Form;
use crate::layout::index::PerLane;
use crate::layout::needs::Needs;
use crate::layout::scale::Scale;
use crate::number::{Percent, count_to_i32};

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

/// What each flaw of a plan costs. 40 is about as bad as a text of 20 units that is one smaller.
/// Space comes before size as long as the text is large, so some costs grow with each unit of the
/// font.
mod cost {
    /// Divided by the font size.
    pub(super) const SIZE: i32 = 15_000;
    /// For labels of two lines, per unit of the font above the smallest that a slide has.
    pub(super) const WRAPPED: i32 = 8;
    pub(super) const WRAPPED_FONT_BASE: i32 = 13;
    /// For names above their values: per unit of the font above a usual one, and per lane.
    pub(super) const NARROW: i32 = 16;
    pub(super) const NARROW_FONT_BASE: i32 = 18;
    /// Single actors have the height for it, and mind it only at a larger font.
    pub(super) const NARROW_SINGLES_FONT_BASE: i32 = 21;
    pub(super) const NARROW_LANE: i32 = 5;
    /// For each lane that has them beside the shape.
    pub(super) const COMPACT_LANE: i32 = 20;
    /// For each lane with several such pairs, which look like one long list.
    pub(super) const LIST_OF_PAIRS: i32 = 65;
    /// For each column of cards that have a list below the shape, unlike their neighbours.
    pub(super) const HIGH_CARDS: i32 = 110;
    /// For groups that look like a spreadsheet.
    pub(super) const DENSE_TABLES: i32 = 90;
}

/// Returns the cost of a font size, if a picture has to shrink from `width` to `shown_width`. That
/// counts twice, because the text is then hard to read in a room.
pub(super) fn cost_of_size(font_size: i32, width: i32, shown_width: i32) -> i32 {
    cost::SIZE * (2 * width - shown_width) / (font_size * shown_width)
}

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

    /// Returns what its forms and the lines of its labels cost.
    pub fn cost_of_arrangement(&self, needs: &Needs<'_>) -> i32 {
        let font_size = self.scale.font.value_size;
        let count = |forms: &[Form]| {
            count_to_i32(
                self.blocks
                    .iter()
                    .filter(|it| forms.contains(&it.form))
                    .count(),
            )
        };
        let n_narrow = count(&[Form::Compact, Form::Upright, Form::Stack]);
        let usual_font = if needs.has_only_singles() {
            cost::NARROW_SINGLES_FONT_BASE
        } else {
            cost::NARROW_FONT_BASE
        };
        let for_narrow = cost::NARROW * (font_size - usual_font).max(0);
        let for_wrapped = cost::WRAPPED * (font_size - cost::WRAPPED_FONT_BASE);

        let lanes = needs.lanes.iter().zip(self.blocks.iter());
        let for_lanes = lanes.map(|(lane, block)| match block.form {
            Form::Compact | Form::Upright if lane.n_values() > 1 => cost::LIST_OF_PAIRS,
            Form::Compact => cost::COMPACT_LANE,
            Form::Stacked if block.formation == Formation::Column && lane.n_actors > 1 => {
                i32::from(needs.picture().columns().is_none()) * cost::HIGH_CARDS
            }
            _ => 0,
        });

        n_narrow.min(1) * for_narrow
            + n_narrow * cost::NARROW_LANE
            + for_lanes.sum::<i32>()
            + i32::from(self.message_lines > 1) * for_wrapped
            + count(&[Form::DenseRow]).min(1) * cost::DENSE_TABLES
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
    /// Where its notes and the names of its bands stand.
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
