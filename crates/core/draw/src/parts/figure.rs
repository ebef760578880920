//! Turns an actor into its figure: a badge with its initial, its registers, and a speech bubble.

use crate::geometry::{Rect, point};
use crate::layout::card::{self, ActorCard, FontMetrics};
use crate::layout::state_tag;
use crate::layout::value_size::{bare_text_offset, value_width_percent};
use crate::number::Percent;
use crate::parts::badge::draw_badge;
use crate::parts::bubble::draw_speech_bubble;
use crate::parts::collections::{colour_entries, draw_list_cells, draw_membership_dots};
use crate::parts::state_tag::draw_tags;
use crate::parts::{card_name, check_mark, shape_parts};
use crate::style::look::RoleLook;
use protocol::format::replace_none_with_dash;
use scene::cast::Actor;
use scene::picture::describe;
use scene::{DisplayRegister, DotMeaning, Picture, ValueForm};
use svg::node::element::{Group, Rectangle, Text};

/// The radius of the corners of a ring around a card, in percent of the font size.
const RING_CORNER_PERCENT: Percent = Percent(50);
/// The radius of the corners of cards and panels, in percent of the font size.
const CARD_CORNER_PERCENT: Percent = Percent(80);
/// The limit of that radius, in units.
const CARD_CORNER_MAX: i32 = 18;

/// A rectangle with rounded corners around a card.
pub(crate) struct CardBorder {
    pub area: Rect,
    pub corner_radius: i32,
}

/// Draws the figure of an actor, centred on (0, 0). `marked` has the indices of the registers that
/// stand out in it.
pub(crate) fn draw_actor(
    picture: &Picture,
    actor: Actor,
    look: RoleLook,
    card: &ActorCard,
    font: FontMetrics,
    marked: &[usize],
) -> Group {
    let mut group = draw_actor_without_registers(picture, actor, look, card, font);
    for (slot, (index, register)) in picture.visible_registers(actor).enumerate() {
        let mut value = draw_register_value(picture, actor, slot, index, card, font);
        if marked.contains(&index) {
            value = shape_parts::mark_value(value, register, card.slots[slot], font);
        }
        if picture.still().changed.contains(&(actor, index)) {
            value = Group::new().set("class", "changed").add(value);
        }
        group = group
            .add(draw_register_name(register, slot, card))
            .add(value);
    }

    match picture.bubble(actor) {
        Some(text) => group.add(draw_speech_bubble(text, card, font)),
        None => group,
    }
}

/// Returns whether a shape has the colour of its role. Without any values to show, or with a colour
/// of its own, an empty shape would say less. Before a name, it would look like a checkbox.
pub(crate) fn is_solid(picture: &Picture, look: RoleLook, actor: Actor) -> bool {
    let is_left_empty = picture.is_left_unfilled(actor.role);
    look.is_solid
        || picture.shows_system()
        || (!picture.palette().styles_actors() && !is_left_empty)
}

/// Draws the figure without registers and speech bubble.
pub(crate) fn draw_actor_without_registers(
    picture: &Picture,
    actor: Actor,
    look: RoleLook,
    card: &ActorCard,
    font: FontMetrics,
) -> Group {
    let tags = draw_tags(picture, actor, card, font).filter(|_| card.is_shape);
    let classes = figure_classes(picture, actor, look, card, tags.is_some());
    let mut group = Group::new().set("class", classes);
    if !presents_role(picture, actor) {
        group = shape_parts::with_fill(group, picture.palette().fill_of_actor(picture, actor));
    }
    if let Some(mark) = state_tag::mark_of_actor(picture, actor) {
        group = group.set("data-mark", mark.name());
    }

    if card.is_shape {
        // Without a border it is invisible, but still takes clicks.
        let class = if card.has_border {
            "area boxed"
        } else {
            "area"
        };
        let area = card::outline_rect(card, 0);
        group = group.add(draw_rounded_rect(class, area, corner_radius(font)));
    }

    // A picture that plays needs the ring even while it is hidden, because the player may show it.
    if picture.plays() || picture.is_isolated(actor) {
        group = group.add(draw_ring("ring", card, card::RING_GAP, font));
    }

    let mut badge = draw_badge(picture, actor, look, card, font);
    if card.is_shape {
        if let Some(register) = picture.check_mark_register(actor) {
            badge = check_mark::add_to_badge(badge, register);
        }
        group = group.add(shape_parts::add_marks(badge, picture, actor));
        if let Some(area) = card.name {
            group = group.add(card_name::draw(picture, actor, area));
        }
        if let Some(tags) = tags {
            group = group.add(tags);
        }
        return group;
    }
    if picture.visible_registers(actor).next().is_some() {
        group = group.add(draw_ring("panel", card, 0, font));
    }
    group.add(badge)
}

/// Draws the name of the register in this slot of the card.
pub(crate) fn draw_register_name(
    register: &DisplayRegister,
    slot: usize,
    card: &ActorCard,
) -> Text {
    let label = Text::new(register.name.as_str()).set("class", format!("label n{slot}"));
    // `dy=".35em"` centres text vertically on its position, here and elsewhere.
    shape_parts::place_or_hide(label.set("dy", ".35em"), card.slots[slot].name)
}

/// Draws the value of an actor's register. `slot` is its position on the card, and `index` that
/// among all registers.
pub(crate) fn draw_register_value(
    picture: &Picture,
    actor: Actor,
    slot: usize,
    index: usize,
    card: &ActorCard,
    font: FontMetrics,
) -> Group {
    let register = &picture.registers(actor)[index];
    // Cells and dots are drawn leftwards from their right edge. Beside a shape, they are centred.
    let right = if card.is_shape {
        card::max_value_width_percent(register) / 2
    } else {
        Percent::ZERO
    };

    let mut classes = vec!["value"];
    let group = match &register.form {
        ValueForm::Text(_) => {
            let text = replace_none_with_dash(&register.value);
            if text == "–" {
                classes.push("nothing");
            }
            let text = register.placeholder().unwrap_or(text);

            let offset = bare_text_offset(&text, card.slots[slot], font);
            let mut text = Text::new(text).set("dy", ".35em");
            let mut group = Group::new();
            if let Some(name) = &register.none_name {
                group = group.set("data-none", name.as_str());
            }
            if card.is_shape {
                let fill = picture.palette().fill_of_register(picture, actor, index);
                let chip = shape_parts::draw_chip(value_width_percent(register));
                group = shape_parts::with_fill(group, fill).add(chip);
                if fill.is_none() && offset != 0 {
                    text = text.set("transform", point(offset, 0).to_svg_translate());
                }
            }
            group.add(text)
        }
        ValueForm::Cells { items, widest, .. } => {
            classes.push("cells");
            let entries = colour_entries(items, &register.value, picture.palette());
            let n_cells = card::visible_list_cell_count(&register.form);
            let cell_width = card::list_cell_width_percent(widest);
            draw_list_cells(&entries, cell_width, n_cells, right)
        }
        ValueForm::Dots { members, meaning } => {
            classes.push("dots");
            classes.extend((*meaning == DotMeaning::Tally).then_some("counts"));
            draw_membership_dots(members, *meaning == DotMeaning::Majority, right)
        }
    };

    group
        .set("transform", card.slots[slot].value.to_svg_translate())
        .set("class", format!("{} v{slot}", classes.join(" ")))
        .set("data-register", register.register.as_str())
        .set("data-value", register.raw.as_str())
}

/// Adds the attributes by which tests, scripts and screen readers identify the actor.
pub(crate) fn add_data_and_aria_attributes(
    figure: Group,
    picture: &Picture,
    actor: Actor,
) -> Group {
    let is_alive = !picture.is_dead(actor);
    figure
        .set("data-actor", picture.cast().actor_name(actor))
        .set("data-role", picture.cast().role_name(actor))
        .set("data-alive", is_alive.to_string())
        .set("role", "img")
        .set("aria-label", describe::actor_alt_text(picture, actor))
}

/// Returns the radius of the corners of cards and panels.
pub(crate) fn corner_radius(font: FontMetrics) -> i32 {
    font.percent_of_value_size(CARD_CORNER_PERCENT)
        .min(CARD_CORNER_MAX)
}

/// Returns the rectangle and the corner radius of a ring at the distance `outset` from a card.
/// Around a bare badge, and around a shape, it is a circle.
pub(crate) fn ring_geometry(card: &ActorCard, outset: i32, font: FontMetrics) -> CardBorder {
    let area = if card.is_shape {
        card::ring_rect(card)
    } else {
        card::outline_rect(card, outset)
    };
    let corner_radius = if card.name.is_some() {
        corner_radius(font) + (area.width - card.body_width) / 2
    } else if card.is_shape || card.slots.is_empty() {
        area.height / 2
    } else {
        font.percent_of_value_size(RING_CORNER_PERCENT)
    };
    CardBorder {
        area,
        corner_radius,
    }
}

/// Draws a ring at the distance `outset` from a card.
pub(crate) fn draw_ring(
    class: &str,
    card: &ActorCard,
    outset: i32,
    font: FontMetrics,
) -> Rectangle {
    let ring = ring_geometry(card, outset, font);
    draw_rounded_rect(class, ring.area, ring.corner_radius)
}

/// Draws a rectangle with rounded corners.
pub(crate) fn draw_rounded_rect(class: &str, area: Rect, corner_radius: i32) -> Rectangle {
    Rectangle::new()
        .set("class", class)
        .set("x", area.left())
        .set("y", area.top())
        .set("width", area.width)
        .set("height", area.height)
        .set("rx", corner_radius)
}

/// Returns whether a still picture highlights the whole role of an actor. Its shapes then keep the
/// colour that the role's name has in the caption, unless the author has chosen a `fill`.
fn presents_role(picture: &Picture, actor: Actor) -> bool {
    let mut peers = picture.cast().actors_of_role(actor.role);
    peers.all(|peer| picture.is_highlighted(peer))
        && picture.traffic().kinds.is_empty()
        && !picture.plays()
        && !picture.has_chosen_fill(actor.role)
}

fn figure_classes(
    picture: &Picture,
    actor: Actor,
    look: RoleLook,
    card: &ActorCard,
    has_tags: bool,
) -> String {
    let has_values = picture.visible_registers(actor).next().is_some();
    let is_hidden = picture.hides_role(actor.role);
    let is_lit = picture.is_highlighted(actor);
    let has_role_colour = is_solid(picture, look, actor) || presents_role(picture, actor);
    let optional_classes = [
        ("figure", card.is_shape),
        ("solid", card.is_shape && has_role_colour),
        ("dead", picture.is_dead(actor)),
        ("isolated", picture.is_isolated(actor)),
        ("offstage", is_hidden),
        ("lit", is_lit),
        ("dim", picture.is_dimmed(actor)),
        ("service", card.name.is_some()),
        ("has-tags", has_tags),
        ("has-panel", !card.is_shape && has_values),
    ];

    let mut classes = vec![look.class];
    for (class, applies) in optional_classes {
        if applies {
            classes.push(class);
        }
    }
    classes.join(" ")
}
