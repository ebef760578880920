//! Places peers around an ellipse, so that each has a straight wire to every other.
//!
//! For each form of card in turn, the ellipse grows in steps until all wires have room.

use crate::geometry::{Rect, Side, Size, point, points_on_ellipse, polyline};
use crate::layout::figure::Form;
use crate::layout::index::LaneIndex;
use crate::layout::needs::Needs;
use crate::layout::plan::{Block, Formation};
use crate::layout::scale::Scale;
use crate::number::Percent;

/// The step by which a circle grows until its wires are long enough.
const STEP: usize = 16;
/// The radius of the circle on which [`points_on_ellipse`] places its points.
const UNIT: i32 = 1000;
/// Four points of that circle.
const DIAMOND: [(i32, i32); 4] = [(0, -UNIT), (UNIT, 0), (0, UNIT), (-UNIT, 0)];
/// The most actors whose messages all have labels.
const FEW_ACTORS_MAX: usize = 4;
/// The fewest actors that stand at half the usual distance.
const MANY_ACTORS_MIN: usize = 6;

// These lengths are in percent of the font size.
/// The least distance between two actors.
const GAP_MIN: Percent = Percent(220);
/// The same among few actors.
const GAP_MIN_AMONG_FEW: Percent = Percent(330);
/// What a level arrow needs besides its label.
const ARROW_ROOM: Percent = Percent(100);

// These proportions of the ellipse are in percent of its other axis.
/// The least height on a phone.
const TALL_HEIGHT_MIN: Percent = Percent(50);
/// The height that is tried first there.
const TALL_HEIGHT_PREFERRED: Percent = Percent(120);
/// The greatest height there, at which the page may scroll.
const TALL_HEIGHT_MAX: Percent = Percent(200);
/// The width that is tried first in a wide picture.
const WIDE_WIDTH_PREFERRED: Percent = Percent(220);
/// The greatest width there.
const WIDE_WIDTH_MAX: Percent = Percent(270);
/// The greatest height there.
const WIDE_HEIGHT_MAX: Percent = Percent(125);

/// The most of its room that a wide ellipse takes unless it has to, in percent.
const WIDE_SHARE_PREFERRED: Percent = Percent(86);

/// Returns the circle of a lane, centred on the origin. It fills the height of `room`, or its width
/// on a phone, and grows in the other direction as far as it has to.
pub(super) fn place(
    needs: &Needs<'_>,
    index: LaneIndex,
    scale: Scale,
    room: Size,
) -> Option<Block> {
    let lane = &needs.lanes[index];
    // In a wide picture, the sides of a diamond are longer than the short ones of a rectangle.
    let directions = match lane.n_actors {
        4 if !needs.is_tall && lane.n_values() == 0 => DIAMOND.to_vec(),
        count => points_on_ellipse(count),
    };
    let label = needs.peer_label_size(index, scale.font, 2);

    for form in [Form::Wide, Form::Compact, Form::Stacked, Form::Upright] {
        let cell = lane.cell(form, scale);
        // The tab of the topmost card may use the margin of a wide picture.
        let tab_rise = lane.tab_rise(form, scale);
        let for_tab = if needs.is_tall {
            tab_rise
        } else {
            2 * (tab_rise - scale.card_gap).max(0)
        };
        let largest = Size {
            width: (room.width - cell.width) / 2,
            height: (room.height - cell.height - for_tab) / 2,
        };
        if largest.width <= 0 {
            continue;
        }

        let candidates = if needs.is_tall {
            list_tall_radii(largest, scale)
        } else {
            list_wide_radii(largest, cell)
        };
        for radii in candidates {
            let anchors = directions.iter().map(|(x, y)| {
                point(x * radii.width / UNIT, y * radii.height / UNIT) - cell.centre()
            });
            let block = Block {
                formation: Formation::Circle,
                form,
                anchors: anchors.collect(),
                cell,
                card_size: Size::ZERO,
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

/// Lists the radii to try on a phone: the `largest` width, and ever greater heights.
fn list_tall_radii(largest: Size, scale: Scale) -> Vec<Size> {
    let width = largest.width;
    let height_min = TALL_HEIGHT_MIN.of(width);
    let preferred_height = TALL_HEIGHT_PREFERRED.of(width);
    let first_height = largest.height.clamp(height_min, preferred_height);
    // At the smallest size, the page scrolls if it has to.
    let last_height = if scale.is_tiny() {
        TALL_HEIGHT_MAX.of(width)
    } else {
        largest.height
    };

    let heights = (first_height..=last_height).step_by(STEP);
    heights.map(|height| Size { width, height }).collect()
}

/// Lists the radii to try in a wide picture: up to the `largest` height, and ever greater widths.
fn list_wide_radii(largest: Size, cell: Rect) -> Vec<Size> {
    let height = largest.height.max(0);
    // The wider the cells are, the flatter the ellipse may be.
    let preferred_width = WIDE_WIDTH_PREFERRED.of(height) + cell.width * 2 / 5;
    let width_max = WIDE_WIDTH_MAX.of(height) + cell.width / 2;
    let last_width = width_max.min(largest.width);
    let first_width = preferred_width
        .min(WIDE_SHARE_PREFERRED.of(largest.width))
        .min(last_width);

    (first_width..=last_width)
        .step_by(STEP)
        .map(|width| Size {
            width,
            height: height.min(WIDE_HEIGHT_MAX.of(width)),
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
        ..=FEW_ACTORS_MAX => scale.em(GAP_MIN_AMONG_FEW),
        MANY_ACTORS_MIN.. => scale.em(GAP_MIN) / 2,
        _ => scale.em(GAP_MIN),
    };

    for (index, &one) in cells.iter().enumerate() {
        for &other in &cells[..index] {
            let has_level_label = one.y == other.y && cells.len() <= FEW_ACTORS_MAX;
            let needed_gap = if has_level_label {
                gap_min.max(label.width + scale.em(ARROW_ROOM))
            } else {
                gap_min
            };
            if one.gap_to(other) < needed_gap || crosses_third_cell(one, other, &cells, scale) {
                return false;
            }
        }
    }
    true
}

/// Returns whether the wire between two cells crosses a third. It may graze the edge of one.
fn crosses_third_cell(one: Rect, other: Rect, cells: &[Rect], scale: Scale) -> bool {
    let wire = [one.centre(), other.centre()];
    let grazing_depth = scale.radius / 3;
    let crossed = cells
        .iter()
        .filter(|cell| polyline::crosses(&wire, cell.grown(-grazing_depth)));
    crossed.count() > 2
}
