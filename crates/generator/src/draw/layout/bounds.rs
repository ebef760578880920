//! The room that a picture takes, and the room that its frames may use.

use crate::draw::geometry::{Rect, Size, point};
use crate::draw::layout::Layout;
use crate::draw::layout::viewport::WIDE;

/// How far texts may reach into the margins beside and below a picture as wide as a slide.
const OVERHANG: Size = Size {
    width: 44,
    height: 14,
};

/// Returns the area in which the texts of frames may stand.
pub fn room_for_frames(layout: &Layout) -> Rect {
    let picture = Rect::from_centre(point(0, 0), layout.size);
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
pub(crate) fn content_bounds(layout: &Layout) -> Rect {
    used_bounds(layout).grown(layout.font.percent_of_value_size(40))
}

/// Returns the bounding box of everything in a picture.
pub(crate) fn used_bounds(layout: &Layout) -> Rect {
    let font = layout.font;
    let size = Size {
        width: font.value_size,
        height: font.value_size,
    };

    let corners = layout
        .connections
        .iter()
        .flat_map(|connection| &connection.corners)
        .map(|corner| Rect::from_centre(*corner, size));

    let actors = layout.actor_rects.values().copied();
    let all = actors
        .chain(corners)
        .chain(layout.cluster)
        .chain((layout.cluster).map(|it| Rect::from_centre(point(it.x, it.top()), size)))
        .chain(layout.diagram_area)
        .chain(
            layout
                .shapes
                .iter()
                .flat_map(|it| it.used_areas.iter().chain(&it.panels).copied()),
        )
        .reduce(Rect::union)
        .expect("a cast has an actor");

    // A single role has no name.
    let mut top = all.top();
    let mut bottom = all.bottom();

    if layout.name_positions.len() > 1 {
        for name in &layout.name_positions {
            // A name is centred on its position, so 0.6em covers half a line.
            top = top.min(name.y - font.percent_of_value_size(60));
            bottom = bottom.max(name.y + font.percent_of_value_size(60));
        }
    }

    Rect::from_corners(point(all.left(), top), point(all.right(), bottom))
}
