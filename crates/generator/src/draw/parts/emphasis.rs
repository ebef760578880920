//! Draws the panels behind actors, and marks those that a sentence is about.

use crate::draw::geometry::{Rect, Size};
use crate::draw::layout::Layout;
use crate::draw::parts::figure;
use crate::draw::style::look::RoleLooks;
use crate::scene::Picture;
use crate::scene::cast::Actor;
use svg::node::element::{Group, Rectangle};

/// Draws the quiet panels behind actors, if there are any.
pub(crate) fn draw_panels(layout: &Layout) -> Option<Group> {
    let panels = &layout.shapes.as_ref()?.panels;
    let radius = figure::corner_radius(layout.font);
    let rects = panels.iter().map(|panel| {
        let has_diagram = layout.diagram_area.is_some_and(|it| panel.contains(it));
        let class = if has_diagram {
            "ground of-diagram"
        } else {
            "ground"
        };
        figure::draw_rounded_rect(class, *panel, radius)
    });
    (!panels.is_empty()).then(|| rects.fold(Group::new(), Group::add))
}

/// Draws the panel that lifts the row of an actor off the page, if it has one.
pub(crate) fn draw_lift(layout: &Layout, actor: Actor) -> Option<Rectangle> {
    let shapes = layout.shapes.as_ref()?;
    let row = *shapes.rows.get(&actor)?;
    let (card, centre) = (layout.card(actor), layout.shape_centre(actor));
    // Around a shape alone, a rectangle would look like a second shape.
    if !card.has_border && !shapes.panels.contains(&row) {
        let radius = card.radius * 13 / 10;
        let disc = Rect::from_centre(centre, Size::square(2 * radius));
        return Some(figure::draw_rounded_rect("lift disc", disc, radius));
    }
    let radius = figure::corner_radius(layout.font);
    Some(figure::draw_rounded_rect("lift", row.grown(1), radius + 1))
}

/// Marks an actor that a sentence is about: it lifts its row, or else puts a halo around its shape
/// or a border on its card.
pub(crate) fn draw_highlight(
    picture: &Picture,
    looks: &RoleLooks,
    layout: &Layout,
    actor: Actor,
) -> Group {
    // If all rows of a lane were lifted, none would stand out.
    let mut lane = picture.cast.actors_of_role(actor.role);
    let is_whole_lane =
        picture.cast.roles[actor.role].1 > 1 && lane.all(|it| picture.highlighted.contains(&it));
    if is_whole_lane || picture.options.hidden_roles.contains(&actor.role) {
        return Group::new();
    }
    if let Some(lift) = draw_lift(layout, actor) {
        return Group::new().add(lift);
    }
    let card = layout.card(actor);
    let class = if card.is_shape { "halo" } else { "look" };
    let centre = layout.actor_rects[&actor].centre();
    Group::new()
        .set("class", looks.look_of_actor(&picture.cast, actor).class)
        .set("transform", centre.to_svg_translate())
        .add(figure::draw_ring(class, card, 0, layout.font))
}
