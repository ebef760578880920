//! The room that a picture takes, and the room that its frames may use.

use crate::geometry::{Rect, Size, point};
use crate::layout::Layout;
use crate::number::Percent;

/// The margin around the contents of a picture, in percent of the font size.
const CONTENT_MARGIN: Percent = Percent(40);
/// Half the height of a role's name, in the same unit.
const NAME_HALF_HEIGHT: Percent = Percent(60);

/// Returns the area in which the texts of frames may stand.
pub(crate) fn room_for_frames(layout: &Layout) -> Rect {
    Rect::from_centre(point(0, 0), layout.size())
}

/// Returns the bounding box of a picture, with a small margin.
pub(crate) fn content_bounds(layout: &Layout) -> Rect {
    used_bounds(layout).grown(layout.font().percent_of_value_size(CONTENT_MARGIN))
}

/// Returns the bounding box of everything in a picture.
pub(crate) fn used_bounds(layout: &Layout) -> Rect {
    let areas = list_used_areas(layout).into_iter();
    let bounds = areas.reduce(Rect::union).expect("a cast has an actor");
    let mut top = bounds.top();
    let mut bottom = bounds.bottom();

    // A single role has no name.
    if layout.name_positions().len() > 1 {
        let half_height = layout.font().percent_of_value_size(NAME_HALF_HEIGHT);
        for name in layout.name_positions() {
            top = top.min(name.y - half_height);
            bottom = bottom.max(name.y + half_height);
        }
    }

    Rect::from_corners(point(bounds.left(), top), point(bounds.right(), bottom))
}

/// Lists the areas of the actors, the wires, the box around roles, the diagram and the panels.
fn list_used_areas(layout: &Layout) -> Vec<Rect> {
    let square_around = |centre| Rect::from_centre(centre, Size::square(layout.font().value_size));

    let mut areas: Vec<Rect> = layout.actor_rects().collect();
    for connection in layout.connections() {
        areas.extend(connection.corners.iter().copied().map(square_around));
    }
    if let Some(cluster) = layout.cluster() {
        let title = square_around(point(cluster.x, cluster.top()));
        areas.extend([cluster, title]);
    }
    areas.extend(layout.diagram_area());
    areas.extend(layout.shapes().used_areas());
    areas.extend(layout.shapes().panels());
    areas
}
