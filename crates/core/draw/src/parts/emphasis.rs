//! Draws the panels behind actors, and the outlines of those that a sentence is about.

use crate::layout::Layout;
use crate::parts::figure;
use scene::cast::Actor;
use svg::node::element::{Group, Rectangle};

/// Draws the quiet panels behind actors, if there are any.
pub(crate) fn draw_panels(layout: &Layout) -> Option<Group> {
    let panels = layout.shapes().panels();
    if panels.is_empty() {
        return None;
    }

    let radius = figure::corner_radius(layout.font());
    let mut group = Group::new();
    for panel in panels {
        group = group.add(figure::draw_rounded_rect("ground", *panel, radius));
    }
    Some(group)
}

/// Draws the outline of an actor's card or row, if it has one. It lies behind that.
pub(crate) fn draw_outline(layout: &Layout, actor: Actor) -> Option<Rectangle> {
    if !layout.card(actor).has_border && layout.shapes().row(actor).is_none() {
        return None;
    }
    let radius = figure::corner_radius(layout.font());
    let area = layout.whole_rect(actor).grown(1);
    Some(figure::draw_rounded_rect("highlight", area, radius + 1))
}
