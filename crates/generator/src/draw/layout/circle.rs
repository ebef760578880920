//! Places peers around an ellipse, so that each has a straight wire to every other.

use crate::draw::geometry::{Rect, Side, Size, point, points_on_ellipse, polyline};
use crate::draw::layout::figure::Form;
use crate::draw::layout::needs::Needs;
use crate::draw::layout::plan::{Block, Formation};
use crate::draw::layout::scale::Scale;

/// The step by which a circle grows until its wires are long enough.
const STEP: usize = 16;
/// Four points of a circle, like those of [`points_on_ellipse`].
const DIAMOND: [(i32, i32); 4] = [(0, -1000), (1000, 0), (0, 1000), (-1000, 0)];
/// The least distance between two actors, in percent of the font size.
const GAP_MIN: i32 = 220;
/// The same between three or four, whose messages all have labels.
const GAP_MIN_AMONG_FEW: i32 = 330;

/// Returns the circle of a lane, centred on the origin. It fills the height of `room`, or its width
/// on a phone, and grows in the other direction as far as it has to.
pub(super) fn place(needs: &Needs<'_>, index: usize, scale: Scale, room: Size) -> Option<Block> {
    let lane = &needs.lanes[index];
    // In a wide picture, the sides of a diamond are longer than the short ones of a rectangle.
    let directions = match lane.n_actors {
        4 if !needs.is_tall && lane.n_values() == 0 => DIAMOND.to_vec(),
        count => points_on_ellipse(count),
    };
    let label = needs.label_size((index, index), scale.font, 2);

    for form in [Form::Wide, Form::Compact, Form::Stacked, Form::Upright] {
        let cell = lane.cell(form, scale);
        let largest = Size {
            width: (room.width - cell.width) / 2,
            height: (room.height - cell.height) / 2,
        };
        for radii in list_radii(largest, cell, scale, needs.is_tall) {
            let anchors = directions.iter().map(|(x, y)| {
                point(x * radii.width / 1000, y * radii.height / 1000).minus(cell.centre())
            });
            let block = Block {
                formation: Formation::Circle,
                form,
                anchors: anchors.collect(),
                cell,
                arc_side: Side::Left,
                arc_room: 0,
                note_side: Side::Right,
            };
            if has_room_for_wires(&block, label, scale) {
                return Some(block);
            }
        }
    }
    None
}

/// Lists the radii to try, from the most pleasing to the `largest`.
fn list_radii(largest: Size, cell: Rect, scale: Scale, is_tall: bool) -> Vec<Size> {
    let Size { width, height } = largest;
    if width <= 0 {
        return Vec::new();
    }
    if is_tall {
        // At the smallest size, the page scrolls if it has to.
        let highest = if scale.is_tiny() { 2 * width } else { height };
        let heights = (height.clamp(width / 2, width * 6 / 5)..=highest).step_by(STEP);
        return heights.map(|height| Size { width, height }).collect();
    }
    let height = height.max(0);
    let flattest = width.min(height * 5 / 2 + cell.width / 2);
    let widths = (flattest.min(height * 2 + cell.width / 4)..=flattest).step_by(STEP);
    widths
        .map(|width| Size {
            width,
            height: height.min(width * 5 / 4),
        })
        .collect()
}

/// Returns whether a message can be seen between any two actors, and passes no third one.
fn has_room_for_wires(block: &Block, label: Size, scale: Scale) -> bool {
    let cells: Vec<Rect> = block
        .anchors
        .iter()
        .map(|anchor| block.cell.shifted(*anchor))
        .collect();
    let gap_min = match cells.len() {
        ..=4 => scale.em(GAP_MIN_AMONG_FEW),
        5 => scale.em(GAP_MIN),
        _ => scale.em(GAP_MIN) / 2,
    };

    for (index, one) in cells.iter().enumerate() {
        for other in &cells[..index] {
            let is_level = one.y == other.y && cells.len() <= 4;
            let for_label = if is_level {
                label.width + scale.em(100)
            } else {
                0
            };
            let wire = [one.centre(), other.centre()];
            let n_touched = cells
                .iter()
                .filter(|cell| polyline::crosses(&wire, cell.grown(-scale.radius / 3)))
                .count();
            if one.gap_to(*other) < gap_min.max(for_label) || n_touched > 2 {
                return false;
            }
        }
    }
    true
}
