//! Draws the panels behind actors, and marks those that a sentence is about.

use crate::geometry::{Rect, Size};
use crate::layout::Layout;
use crate::number::Percent;
use crate::parts::figure;
use scene::cast::Actor;
use svg::node::element::{Group, Rectangle};

/// The radius of the disc that lifts a shape, in percent of the shape's radius.
const DISC_PERCENT: Percent = Percent(130);

/// Draws the quiet panels behind actors, if there are any.
pub(crate) fn draw_panels(layout: &Layout) -> Option<Group> {
    let panels = layout.shapes().panels();
    if panels.is_empty() {
        return None;
    }

    let radius = figure::corner_radius(layout.font());
    let mut group = Group::new();
    for panel in panels {
        let has_diagram = layout
            .diagram_area()
            .is_some_and(|area| panel.contains(area));
        let class = if has_diagram {
            "ground of-diagram"
        } else {
            "ground"
        };
        group = group.add(figure::draw_rounded_rect(class, *panel, radius));
    }
    Some(group)
}

/// Draws the panel that lifts the row of an actor off the page, if it has one.
pub(crate) fn draw_lift(layout: &Layout, actor: Actor) -> Option<Rectangle> {
    let shapes = layout.shapes();
    let row = shapes.row(actor)?;
    let card = layout.card(actor);

    // Around a shape alone, a rectangle would look like a second shape.
    if !card.has_border && !shapes.panels().contains(&row) {
        let radius = DISC_PERCENT.of(card.radius);
        let disc = Rect::from_centre(layout.shape_centre(actor), Size::square(2 * radius));
        return Some(figure::draw_rounded_rect("lift disc", disc, radius));
    }

    let radius = figure::corner_radius(layout.font());
    Some(figure::draw_rounded_rect("lift", row.grown(1), radius + 1))
}
