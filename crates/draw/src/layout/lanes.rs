//! Arranges the roles of a picture one after the other, at the largest size that leaves the
//! messages their room.

use crate::geometry::{ORIGIN, Rect, Size};
use crate::layout::assemble::assemble;
use crate::layout::needs::{DiagramRequest, Needs, RoleBoxSpacing};
use crate::layout::plan::{MARGIN, Plan};
use crate::layout::scale::{HUGE, Scale};
use crate::layout::system;
use crate::layout::system::planner::Spacing;
use crate::layout::viewport::Viewport;
use crate::layout::{Layout, bands, columns};
use scene::Picture;

/// The radius of shapes in a picture without cards, in percent of the font size.
const BARE_RADIUS: i32 = 138;
/// The width of a checkbox with its gap, in units.
const CHECKBOX_ROOM: i32 = 52;
/// The height to which its neighbours may stretch a picture, in percent.
const SHARED_HEIGHT_MAX: i32 = 110;
/// The step by which a viewport grows until a picture fits, in percent.
const VIEWPORT_GROWTH: i32 = 4;

/// Arranges the actors of a picture, and leaves room for a diagram if there is one.
pub fn arrange(
    picture: &Picture,
    neighbours: &[Picture],
    viewport: Viewport,
    diagram: Option<DiagramRequest<'_>>,
) -> Layout {
    let mut pictures = vec![picture];
    pictures.extend(neighbours);
    let needs = Needs::measure(pictures, diagram, viewport.is_tall);
    let plan = find_plan(&needs, viewport);

    // Neighbours were chosen for a whole slide. Elsewhere, they must not make a picture overflow.
    if !neighbours.is_empty() && overflows(plan.size, viewport.size()) {
        let own_needs = Needs::measure(vec![picture], diagram, viewport.is_tall);
        let own_plan = find_plan(&own_needs, viewport);
        if overflows(plan.size, own_plan.size) {
            return assemble(&own_needs, &own_plan);
        }
    }
    assemble(&needs, &plan)
}

fn overflows(size: Size, limit: Size) -> bool {
    size.width > limit.width || size.height > limit.height * SHARED_HEIGHT_MAX / 100
}

/// Tries the scales from the largest to the smallest, and returns the first plan that fits.
fn find_plan(needs: &Needs<'_>, mut viewport: Viewport) -> Plan {
    let (&smallest, larger) = viewport
        .scales
        .split_last()
        .expect("a viewport has a scale");
    for &scale in larger {
        // Many huge cards would look like toys, and leave only stubs of their wires.
        if scale == HUGE && is_crowded(needs) {
            continue;
        }
        if let Some(plan) = try_scale(needs, scale, viewport)
            && plan.size.height <= viewport.height
        {
            return plan;
        }
    }

    loop {
        // A phone scrolls, so any height will do there.
        if let Some(plan) = try_scale(needs, smallest, viewport)
            && (viewport.is_tall || plan.size.height <= viewport.height)
        {
            return plan;
        }

        // Nothing fits, so the picture gets more units, and is scaled down.
        viewport.width += viewport.width * VIEWPORT_GROWTH / 100;
        viewport.height += viewport.height * VIEWPORT_GROWTH / 100;
    }
}

/// Returns whether a role of more than two actors stands beside another, or in a circle of cards.
fn is_crowded(needs: &Needs<'_>) -> bool {
    needs
        .lanes
        .iter()
        .filter(|lane| !lane.is_hidden && lane.n_actors > 2)
        .any(|lane| needs.visible_lanes().len() > 1 || (needs.is_circle() && lane.n_values() > 0))
}

/// Returns the plan at one scale, if there is one. It may be higher than the viewport.
fn try_scale(needs: &Needs<'_>, mut scale: Scale, viewport: Viewport) -> Option<Plan> {
    // Without any cards, the shapes have to carry the picture.
    if needs.lanes.iter().all(|lane| lane.n_values() == 0) && needs.diagram.is_none() {
        scale.radius = scale.radius.max(scale.em(BARE_RADIUS));
    }

    // The actors get the area that the margin and the box around them leave.
    let RoleBoxSpacing { padding, title } = needs.box_spacing(scale);
    let mut frame = Rect::from_centre(ORIGIN, viewport.size()).grown(-MARGIN);
    frame.y += (title.height - padding) / 2;
    frame.height -= title.height + padding;
    frame.width -= 2 * padding;
    // The checkboxes of an exercise stand beside its actors.
    if needs.picture().options().has_checkboxes && !viewport.is_tall {
        frame.width -= 2 * CHECKBOX_ROOM;
    }
    if title.width > frame.width {
        return None;
    }

    let mut plan = if let Some(columns) = needs.picture().columns() {
        let is_smallest = viewport
            .scales
            .last()
            .is_some_and(|last| last.font == scale.font);
        let least = if is_smallest {
            Spacing::Tight
        } else {
            Spacing::Comfortable
        };
        system::place(needs, columns, scale, frame, least)?
    } else if needs.is_in_bands() {
        bands::place(needs, scale, frame)?
    } else {
        columns::place(needs, scale, frame)?
    };
    plan.size = Size {
        width: viewport.width,
        height: viewport.height + plan.size.height - frame.height,
    };
    Some(plan)
}
