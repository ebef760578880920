//! The room that a picture takes, and the room that its frames may use.

use crate::draw::arrangement::Arrangement;
use crate::draw::geometry::{Rect, Size, point};
use crate::draw::viewport::WIDE;

/// How far texts may reach into the margins beside and below a picture as wide as a slide.
const OVERHANG: Size = Size {
    width: 44,
    height: 14,
};

/// Returns the area in which the texts of frames may stand.
pub fn room_for_frames(arrangement: &Arrangement) -> Rect {
    let picture = Rect::from_centre(point(0, 0), arrangement.size);
    if picture.width < WIDE.width {
        return picture;
    }
    Rect {
        y: OVERHANG.height / 2,
        width: picture.width + 2 * OVERHANG.width,
        height: picture.height + OVERHANG.height,
        ..picture
    }
}

/// Returns the bounding box of a picture, with a small margin.
pub(super) fn content_bounds(arrangement: &Arrangement) -> Rect {
    used_bounds(arrangement).grown(arrangement.font.percent_of_value_size(40))
}

/// Returns the bounding box of everything in a picture.
pub(super) fn used_bounds(arrangement: &Arrangement) -> Rect {
    let font = arrangement.font;
    let size = Size {
        width: font.value_size,
        height: font.value_size,
    };

    let corners = arrangement
        .connections
        .iter()
        .flat_map(|connection| &connection.corners)
        .map(|corner| Rect::from_centre(*corner, size));

    let actors = arrangement.actor_rects.values().copied();
    let all = actors
        .chain(corners)
        .chain(arrangement.cluster)
        .chain((arrangement.cluster).map(|it| Rect::from_centre(point(it.x, it.top()), size)))
        .chain(arrangement.diagram_area)
        .chain(
            arrangement
                .shapes
                .iter()
                .flat_map(|it| it.used_areas.iter().chain(&it.panels).copied()),
        )
        .reduce(Rect::union)
        .expect("a cast has an actor");

    // A single role has no name.
    let mut top = all.top();
    let mut bottom = all.bottom();

    if arrangement.name_positions.len() > 1 {
        for name in &arrangement.name_positions {
            // A name is centred on its position, so 0.6em covers half a line.
            top = top.min(name.y - font.percent_of_value_size(60));
            bottom = bottom.max(name.y + font.percent_of_value_size(60));
        }
    }

    Rect::from_corners(point(all.left(), top), point(all.right(), bottom))
}
