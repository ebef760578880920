//! Draws what a sentence has done: the rows that it is about, and the values that it has replaced.
//!
//! `web/player/draw/emphasis.js` does the same while a page plays.

use crate::draw::arrangement::Arrangement;
use crate::draw::figure;
use crate::draw::geometry::{Rect, Size, point};
use crate::draw::look::RoleLooks;
use crate::draw::message_placement::PlacementArea;
use crate::draw::state_tag;
use crate::draw::value_size::value_width_percent;
use crate::frame::key_frames::ReplacedValue;
use crate::measure;
use crate::scene::cast::Actor;
use crate::scene::{Scene, ValueForm};
use svg::node::element::{Group, Rectangle, Text};

/// Draws the quiet panels behind actors, if there are any.
pub(super) fn draw_panels(arrangement: &Arrangement) -> Option<Group> {
    let panels = &arrangement.shapes.as_ref()?.panels;
    let radius = arrangement.font.percent_of_value_size(62);
    let rects = panels.iter().map(|panel| {
        let has_diagram = arrangement
            .diagram_area
            .is_some_and(|it| panel.contains(it));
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
pub(super) fn draw_lift(arrangement: &Arrangement, actor: Actor) -> Option<Rectangle> {
    let row = *arrangement.shapes.as_ref()?.rows.get(&actor)?;
    let (card, centre) = (arrangement.card(actor), arrangement.shape_centre(actor));
    // Around a shape alone, a rectangle would look like a second shape.
    let is_short = arrangement.diagram_area.is_none() || row.width < 4 * card.radius;
    if card.slots.is_empty() && is_short {
        let radius = card.radius * 13 / 10;
        let disc = Rect::from_centre(centre, Size::square(2 * radius));
        return Some(figure::draw_rounded_rect("lift", disc, radius));
    }
    let radius = arrangement.font.percent_of_value_size(62);
    Some(figure::draw_rounded_rect("lift", row, radius))
}

/// Marks an actor that a sentence is about: it lifts its row, or else puts a halo around its shape
/// or a border on its card.
pub(super) fn draw_highlight(
    scene: &Scene,
    looks: &RoleLooks,
    arrangement: &Arrangement,
    actor: Actor,
) -> Group {
    // If all rows of a lane were lifted, none would stand out.
    let mut lane = scene.cast.actors_of_role(actor.role);
    let is_whole_lane =
        scene.cast.roles[actor.role].1 > 1 && lane.all(|it| scene.highlighted.contains(&it));
    if is_whole_lane || scene.options.hidden_roles.contains(&actor.role) {
        return Group::new();
    }
    if let Some(lift) = draw_lift(arrangement, actor) {
        return Group::new().add(lift);
    }
    let card = arrangement.card(actor);
    let class = if card.is_shape { "halo" } else { "look" };
    let centre = arrangement.actor_rects[&actor].centre();
    Group::new()
        .set("class", looks.look_of_actor(&scene.cast, actor).class)
        .set("transform", centre.to_svg_translate())
        .add(figure::draw_ring(class, card, 0, arrangement.font))
}

/// Writes each replaced value beside its successor, or else above it, if there is room.
pub(super) fn draw_replaced_values(
    scene: &Scene,
    replaced: &[ReplacedValue],
    space: &PlacementArea<'_>,
) -> Group {
    let arrangement = space.arrangement;
    let font = arrangement.font;
    let mut taken = space.names.clone();
    let mut values = Vec::new();
    for actor in scene.cast.actors() {
        let (card, centre) = (
            arrangement.card(actor),
            arrangement.actor_rects[&actor].centre(),
        );
        let shape = Size::square(card.radius * 2);
        taken.push(Rect::from_centre(arrangement.shape_centre(actor), shape));
        let tag_width = state_tag::reserved_width_percent(scene, actor.role);
        let tag = state_tag::tag_rect(tag_width, card.radius, font).size();
        let tag_centre = centre.plus(state_tag::tag_position(card, font));
        taken.extend((tag_width > 0).then(|| Rect::from_centre(tag_centre, tag)));
        for (slot, (index, register)) in card.slots.iter().zip(scene.visible_registers(actor)) {
            taken.extend(slot.name.map(|start| {
                let height = font.label_font_size();
                let width = measure::regular_text_width(&register.name, height);
                let middle = centre.plus(start).plus(point(width / 2, 0));
                Rect::from_centre(middle, Size { width, height })
            }));
            // A value without a colour may be much narrower than its place.
            let is_bare = matches!(register.form, ValueForm::Text(_))
                && scene
                    .palette
                    .fill_of_register(scene, actor, index)
                    .is_none();
            let place = value_width_percent(register);
            let text = measure::bold_text_width(&register.value, 120) + 30;
            let size = Size {
                width: font.percent_of_value_size(if is_bare { text.min(place) } else { place }),
                height: font.percent_of_value_size(136),
            };
            values.push((
                (actor, index),
                Rect::from_centre(centre.plus(slot.value), size),
            ));
        }
    }
    taken.extend(values.iter().map(|(_, rect)| *rect));

    let mut group = Group::new().set("class", "replaced");
    for ReplacedValue { actor, index, text } in replaced {
        let Some((_, value)) = values.iter().find(|(key, _)| *key == (*actor, *index)) else {
            continue;
        };
        let size = Size {
            width: measure::regular_text_width(text, font.value_size),
            height: font.value_size * 4 / 5,
        };
        // In front of another value, it would seem to be what that has replaced.
        let is_last = !(values.iter())
            .any(|((owner, _), it)| owner == actor && it.y == value.y && it.x > value.x);
        let places = [
            Some(point(value.left() - size.width / 2 - 8, value.y)),
            is_last.then_some(point(value.right() + size.width / 2 + 8, value.y)),
            Some(point(value.x, value.top() - size.height / 2 - 3)),
        ];
        let mut places = (places.into_iter().flatten()).map(|it| Rect::from_centre(it, size));
        let row = arrangement
            .shapes
            .as_ref()
            .and_then(|it| it.rows.get(actor));
        let row = row.unwrap_or(&arrangement.actor_rects[actor]);
        // It must not seem to be part of the name that heads its list.
        let titles = space.names.iter().filter(|it| row.contains(**it));
        let is_free = |it: &Rect| {
            !taken.iter().any(|other| it.overlaps(*other, 0))
                && titles.clone().all(|title| it.y > title.bottom())
        };
        if let Some(place) = places.find(|it| row.contains(*it) && is_free(it)) {
            taken.push(place);
            let text = Text::new(text.as_str()).set("dy", ".35em");
            group = group.add(text.set("x", place.x).set("y", place.y));
        }
    }
    group
}
