//! Turns an actor into its figure: a badge with its initial, its registers, and a speech bubble.

use crate::draw::geometry::{Point, Rect, point};
use crate::draw::layout::card::{self, ActorCard, FontMetrics};
use crate::draw::layout::value_size::{CHIP_HEIGHT, is_short_number};
use crate::draw::number::{format_percent_as_em, format_two_decimals_max};
use crate::draw::parts::{shape_parts, state_tag};
use crate::draw::style::look::{self, RoleLook};
use crate::measure;
use crate::moment::describe;
use crate::protocol::format::{self, replace_none_with_dash};
use crate::scene::cast::Actor;
use crate::scene::diagram::DiagramKind;
use crate::scene::picture::palette::Fill;
use crate::scene::{DisplayRegister, Picture, ValueForm};
use svg::node::element::{Circle, Group, Line, Rectangle, Text};

/// The radius at which badges are drawn, before they are scaled to fit their cards.
const BADGE_RADIUS: i32 = 30;
/// The smallest shape that has room for a name of three letters.
const NAME_RADIUS_MIN: i32 = 23;
/// The distance between an actor and the ring around it.
pub const RING_GAP: i32 = 5;

/// Draws the figure of an actor, centred on (0, 0).
pub fn draw_actor(
    picture: &Picture,
    actor: Actor,
    look: RoleLook,
    card: &ActorCard,
    font: FontMetrics,
) -> Group {
    let mut group = draw_actor_without_registers(picture, actor, look, card, font);
    for (slot, (index, register)) in picture.visible_registers(actor).enumerate() {
        let mut value = draw_register_value(picture, actor, (slot, index), card);
        if picture.still.changed.contains(&(actor, index)) {
            value = Group::new().set("class", "changed").add(value);
        }
        group = group
            .add(draw_register_name(register, slot, card))
            .add(value);
    }

    match picture.bubbles.get(&actor) {
        Some(says) => group.add(draw_speech_bubble(says, card, font)),
        None => group,
    }
}

/// Returns whether a shape has the colour of its role. Without any values to show, or with a colour
/// of its own, an empty shape would say less.
pub fn is_solid(picture: &Picture, look: RoleLook, actor: Actor) -> bool {
    let is_left_empty = picture.chosen_fills.get(&actor.role) == Some(&None);
    look.is_individual || !picture.palette.styles_actors() && !is_left_empty
}

/// Draws the figure without registers and speech bubble.
pub fn draw_actor_without_registers(
    picture: &Picture,
    actor: Actor,
    look: RoleLook,
    card: &ActorCard,
    font: FontMetrics,
) -> Group {
    let is_lit = picture.highlighted.contains(&actor);
    let classes: Vec<&str> = [
        (look.class, true),
        ("figure", card.is_shape),
        ("solid", card.is_shape && is_solid(picture, look, actor)),
        ("dead", picture.dead.contains(&actor)),
        ("isolated", picture.isolated.contains(&actor)),
        (
            "offstage",
            picture.options.hidden_roles.contains(&actor.role),
        ),
        ("lit", is_lit),
        ("dim", !picture.highlighted.is_empty() && !is_lit),
    ]
    .into_iter()
    .filter(|(_, applies)| *applies)
    .map(|(class, _)| class)
    .collect();

    let group = Group::new().set("class", classes.join(" "));
    let mut group = shape_parts::with_fill(group, picture.palette.fill_of_actor(picture, actor));
    if let Some(mark) = shape_parts::mark_of_actor(picture, actor) {
        group = group.set("data-mark", mark.name());
    }

    if card.is_shape {
        // Without a border it is invisible, but still takes clicks.
        let class = if card.has_border {
            "area boxed"
        } else {
            "area"
        };
        group = group.add(draw_rounded_rect(
            class,
            card::outline_rect(card, 0),
            corner_radius(font),
        ));
    }

    // A picture that plays needs the ring even while it is hidden, because the player may show it.
    if picture.plays() || picture.isolated.contains(&actor) {
        group = group.add(draw_ring("ring", card, RING_GAP, font));
    }

    let badge = draw_badge(picture, actor, look, card, font);
    if card.is_shape {
        let group = group.add(shape_parts::add_marks(badge, picture, actor));
        let tags = state_tag::draw_tags(picture, actor, card, font);
        return tags.into_iter().fold(group, Group::add);
    }
    if picture.visible_registers(actor).next().is_some() {
        group = group.add(draw_ring("panel", card, 0, font));
    }
    group.add(badge)
}

/// Draws the name of the register in this slot of the card.
pub fn draw_register_name(register: &DisplayRegister, slot: usize, card: &ActorCard) -> Text {
    let label = Text::new(register.name.as_str()).set("class", format!("label n{slot}"));
    // `dy=".35em"` centres text vertically on its position, here and elsewhere.
    shape_parts::place_or_hide(label.set("dy", ".35em"), card.slots[slot].name)
}

/// Adds the attributes by which tests, scripts and screen readers identify the actor.
pub fn add_data_and_aria_attributes(figure: Group, picture: &Picture, actor: Actor) -> Group {
    let is_alive = !picture.dead.contains(&actor);
    figure
        .set("data-actor", picture.cast.actor_name(actor))
        .set("data-role", picture.cast.role_name(actor))
        .set("data-alive", is_alive.to_string())
        .set("role", "img")
        .set("aria-label", describe::actor_alt_text(picture, actor))
}

/// Returns the radius of the corners of cards and panels.
pub fn corner_radius(font: FontMetrics) -> i32 {
    font.percent_of_value_size(62).min(14)
}

/// Returns the scale of the badge of a card, in percent.
pub fn badge_scale_percent(card: &ActorCard) -> i32 {
    card.radius * 100 / BADGE_RADIUS
}

/// Returns the font size of the initial, before the badge is scaled. In a small shape it takes more
/// of the room, so that it is as legible as a tag.
pub fn initial_font_size(card: &ActorCard, font: FontMetrics) -> i32 {
    let legible = (font.tag_font_size() * BADGE_RADIUS + card.radius - 1) / card.radius;
    legible.clamp(21, 26)
}

/// Returns the rectangle and the corner radius of a ring at the distance `outset` from a card.
/// Around a bare badge, and around a shape, it is a circle.
pub fn ring_geometry(card: &ActorCard, outset: i32, font: FontMetrics) -> (Rect, i32) {
    let area = if card.is_shape {
        shape_parts::ring_rect(card)
    } else {
        card::outline_rect(card, outset)
    };
    if card.is_shape || card.slots.is_empty() {
        (area, area.height / 2)
    } else {
        (area, font.percent_of_value_size(50))
    }
}

/// Draws a ring at the distance `outset` from a card.
pub fn draw_ring(class: &str, card: &ActorCard, outset: i32, font: FontMetrics) -> Rectangle {
    let (area, corner_radius) = ring_geometry(card, outset, font);
    draw_rounded_rect(class, area, corner_radius)
}

/// Draws a rectangle with rounded corners.
pub fn draw_rounded_rect(class: &str, area: Rect, corner_radius: i32) -> Rectangle {
    Rectangle::new()
        .set("class", class)
        .set("x", area.left())
        .set("y", area.top())
        .set("width", area.width)
        .set("height", area.height)
        .set("rx", corner_radius)
}

/// Returns the text in an actor's shape, and whether that is a name from its author.
pub fn initial_of(picture: &Picture, actor: Actor, card: &ActorCard) -> (String, bool) {
    let (role, n_actors) = &picture.cast.roles[actor.role];
    let custom_names = picture.cast.display_names.get(role);
    let mut initial = abbreviate_role(picture, actor.role);
    if *n_actors > 1 {
        initial.push_str(&actor.number.to_string());
    }

    let name = (picture.still.names.get(&actor).cloned()).or_else(|| {
        // Short names need no abbreviation, which readers would have to look up.
        let names = custom_names?;
        let is_large = card.is_shape && card.radius >= NAME_RADIUS_MIN;
        let mut in_cast = names.names.iter().take(usize::from(*n_actors));
        let are_short = is_large && in_cast.all(|it| it.chars().count() <= 3);
        let whole = names.actor_name(actor.number).filter(|_| are_short);
        whole
            .map(str::to_string)
            .or_else(|| format::abbreviate_custom_name(names, actor.number))
    });
    let is_named = name.is_some();
    (name.unwrap_or(initial), is_named)
}

/// Returns the initial of a role. If an actor of another role would get the same text, a letter
/// follows in which their names differ.
fn abbreviate_role(picture: &Picture, index: usize) -> String {
    let roles = &picture.cast.roles;
    let name_of = |index: usize| describe::role_display_name(picture, &roles[index].0, 1);
    let has_numbers = |index: usize| roles[index].1 > 1;
    let name = name_of(index);
    let mut initial = format::uppercase_initial(&name);

    // Above lanes, the names of the roles tell them apart.
    let has_bars = picture
        .diagram
        .iter()
        .any(|diagram| matches!(*diagram.kind, DiagramKind::Bars(_)));
    if picture.sequence_diagram.is_none() && !has_bars {
        return initial;
    }
    let others = (0..roles.len())
        .filter(|other| *other != index && has_numbers(*other) == has_numbers(index));
    let rivals: Vec<String> = others
        .map(name_of)
        .filter(|other| format::uppercase_initial(other) == initial)
        .collect();
    let mut letters = name
        .chars()
        .enumerate()
        .skip(1)
        .filter(|(_, letter)| letter.is_alphanumeric() && !rivals.is_empty());
    let telling = letters.find(|(nth, letter)| {
        rivals
            .iter()
            .all(|rival| rival.chars().nth(*nth) != Some(*letter))
    });
    initial.extend(telling.map(|(_, letter)| letter));
    initial
}

/// Draws the shape of the role with its initial and the actor's number.
fn draw_badge(
    picture: &Picture,
    actor: Actor,
    look: RoleLook,
    card: &ActorCard,
    font: FontMetrics,
) -> Group {
    let (initial, is_named) = initial_of(picture, actor, card);
    let shift = look::initial_letter_offset_y(look, BADGE_RADIUS);
    // A long name is scaled down to 80 % of the badge's diameter.
    let font_size = initial_font_size(card, font);
    let width = measure::bold_text_width(&initial, font_size).max(1);
    let fit_percent = 100 * (BADGE_RADIUS * 16 / 10) / width;
    let mut text = Text::new(initial)
        .set("class", "initial")
        .set("y", shift)
        .set("dy", ".35em");

    // Only the names that an author gives are fitted; numbered initials keep their size.
    if is_named && fit_percent < 100 {
        let scale = format_two_decimals_max(f64::from(fit_percent) / 100.0);
        text = text.set("transform", format!("scale({scale})"));
    }

    let scale = format_two_decimals_max(f64::from(badge_scale_percent(card)) / 100.0);
    let shape = Group::new()
        .set("class", "shape")
        .add(look::draw_role_shape(look, BADGE_RADIUS * 9 / 10));
    let translation = card.badge.to_svg_translate();
    Group::new()
        .set("class", "badge")
        .set("font-size", font_size)
        .set("transform", format!("{translation} scale({scale})"))
        .add(shape)
        .add(text)
}

/// Draws the value of an actor's register. `slot` is its position on the card, and `index` that
/// among all registers.
pub fn draw_register_value(
    picture: &Picture,
    actor: Actor,
    (slot, index): (usize, usize),
    card: &ActorCard,
) -> Group {
    let register = &picture.registers[&actor][index];
    // Cells and dots are drawn leftwards from their right edge. Beside a shape, they are centred.
    let right = i32::from(card.is_shape) * card::max_value_width_percent(register) / 2;
    let mut group = Group::new();

    let (class, group) = match &register.form {
        ValueForm::Text(_) => {
            let text = replace_none_with_dash(&register.value);
            let class = match (text == "–", card.is_shape && is_short_number(register)) {
                (true, true) => "number nothing ",
                (true, false) => "nothing ",
                (false, true) => "number ",
                (false, false) => "",
            };
            if card.is_shape {
                let fill = picture.palette.fill_of_register(picture, actor, index);
                group = shape_parts::with_fill(group, fill).add(shape_parts::draw_chip(register));
            }
            (class, group.add(Text::new(text).set("dy", ".35em")))
        }
        ValueForm::Cells { items, widest, .. } => {
            // A cell abbreviates the name of an actor, whose colour needs the whole name.
            let names: Vec<&str> = register.value.split(", ").collect();
            let fill = |index: usize| match names.len() == items.len() {
                true => picture.palette.fill_of_text(names[index]),
                false => picture.palette.fill_of_text(&items[index]),
            };
            let items = (items.iter().enumerate()).map(|(index, it)| (it.as_str(), fill(index)));
            let count = card::visible_list_cell_count(&register.form);
            let width = card::list_cell_width_percent(widest);
            (
                "cells ",
                draw_list_cells(&items.collect::<Vec<_>>(), width, count, right),
            )
        }
        ValueForm::Dots {
            members,
            shows_majority,
        } => (
            "dots ",
            draw_membership_dots(members, *shows_majority, right),
        ),
    };

    group
        .set("transform", card.slots[slot].value.to_svg_translate())
        .set("class", format!("value {class}v{slot}"))
        .set("data-register", register.register.as_str())
        .set("data-value", register.raw.as_str())
}

fn count_to_i32(number: usize) -> i32 {
    i32::try_from(number).expect("a scene limits what it shows")
}

/// Draws the last entries of a list, one per cell, and empty cells for entries to come. If some are
/// hidden, an overflow marker in front says how many. `cell_width` and the position of the `right`
/// edge are in percent of the font size.
fn draw_list_cells(
    items: &[(&str, Option<Fill>)],
    cell_width: i32,
    n_cells: usize,
    right: i32,
) -> Group {
    let mut group = Group::new();
    let overflows = items.len() > n_cells;

    // If there is only one cell, the marker stands beside it.
    let marker_cells = usize::from(overflows && n_cells > 1);
    let hidden = (items.len() + marker_cells).saturating_sub(n_cells);

    for index in 0..n_cells {
        let left = right + (count_to_i32(index) - count_to_i32(n_cells)) * cell_width;
        // In percent of the font size: a cell is inset by 6 on each side, which separates it from
        // its neighbours, and is centred on the line of text.
        let mut cell = Rectangle::new()
            .set("x", format_percent_as_em(left + 6))
            .set("y", format_percent_as_em(-CHIP_HEIGHT / 2))
            .set("width", format_percent_as_em(cell_width - 12))
            .set("height", format_percent_as_em(CHIP_HEIGHT))
            .set("rx", format_percent_as_em(30));

        // The marker takes the place of the first cell, which stays in the markup but is hidden.
        let item = if index < marker_cells {
            cell = cell.set("visibility", "hidden");
            None
        } else {
            items.get(hidden + index - marker_cells)
        };
        if item.is_some() {
            cell = cell.set("class", "filled");
        }

        if let Some((_, Some(fill))) = item {
            cell = cell.set("data-fill", fill.name());
        }

        let text = Text::new(item.map_or("", |(text, _)| text))
            .set("x", format_percent_as_em(left + cell_width / 2))
            .set("dy", ".35em");
        group = group.add(cell).add(text);
    }

    // The marker is centred in the first cell, or in its own space to the left of a single cell.
    let x = if n_cells > 1 {
        cell_width / 2 - count_to_i32(n_cells) * cell_width
    } else {
        -cell_width - card::OVERFLOW_MARKER_WIDTH / 2
    };
    let marker = if overflows {
        format!("+{hidden}…")
    } else {
        String::new()
    };
    // The marker is set at 0.75em, so its own `em` is smaller by that factor.
    let marker = Text::new(marker)
        .set("class", "more")
        .set("x", format_percent_as_em((right + x) * 4 / 3))
        .set("dy", ".35em");
    group.add(marker)
}

/// Draws one dot for each actor that can be in a set, and fills those that are. If the protocol
/// asks for a majority, a line under the dots shows that there is one.
fn draw_membership_dots(members: &[bool], shows_majority: bool, right: i32) -> Group {
    let mut group = Group::new();
    let n_members = members.len();
    // Each dot is centred in a slot of 0.95em, to the left of `right`.
    let x = |index: usize| right + (count_to_i32(index) - count_to_i32(n_members)) * 95 + 48;

    for (index, is_member) in members.iter().enumerate() {
        let mut dot = Circle::new()
            .set("cx", format_percent_as_em(x(index)))
            .set("r", format_percent_as_em(34));
        if *is_member {
            dot = dot.set("class", "filled");
        }
        group = group.add(dot);
    }

    // The line reaches the outer edges of the first and last dot, whose radius is 0.34em, and runs
    // 0.55em below their centres.
    if shows_majority && n_members > 0 {
        let is_majority = members.iter().filter(|is_member| **is_member).count() > n_members / 2;
        let line = Line::new()
            .set("x1", format_percent_as_em(x(0) - 34))
            .set("x2", format_percent_as_em(x(n_members - 1) + 34))
            .set("y1", format_percent_as_em(55))
            .set("y2", format_percent_as_em(55))
            .set("visibility", if is_majority { "visible" } else { "hidden" });
        group = group.add(line);
    }
    group
}

/// Draws the speech bubble of an actor. All lengths are relative to the font size because each
/// layout of a picture has its own.
fn draw_speech_bubble(message: &str, card: &ActorCard, font: FontMetrics) -> Group {
    let width = card::speech_bubble_width_percent(message);
    let position = bubble_position(message, card, font);

    let panel = Rectangle::new()
        .set("x", format_percent_as_em(-width / 2))
        .set("width", format_percent_as_em(width))
        .set("height", format_percent_as_em(145))
        .set("rx", format_percent_as_em(50));

    // The style sheet turns this square onto its corner.
    let tail = Rectangle::new()
        .set("class", "tail")
        .set("x", format_percent_as_em(-30))
        .set("y", format_percent_as_em(110))
        .set("width", format_percent_as_em(60))
        .set("height", format_percent_as_em(60));

    // This is the middle of the panel.
    let text = Text::new(message)
        .set("y", format_percent_as_em(72))
        .set("dy", ".35em");
    Group::new()
        .set("class", "bubble")
        .set("transform", position.to_svg_translate())
        .add(tail)
        .add(panel)
        .add(text)
}

/// Returns the middle of the top edge of a speech bubble, in the space that the card reserves for
/// it.
pub fn bubble_position(text: &str, card: &ActorCard, font: FontMetrics) -> Point {
    let half = font.percent_of_value_size(card::speech_bubble_width_percent(text)) / 2;
    let leeway = i32::from(card.is_shape) * (card.width / 2 - half).max(0);
    point(card.badge.x.clamp(-leeway, leeway), -card.height / 2)
}

#[cfg(test)]
mod tests {
    use super::{draw_list_cells, draw_membership_dots};

    #[test]
    fn a_list_says_how_many_entries_it_hides() {
        let items = ["deposit", "withdraw", "pay"].map(|item| (item, None));
        for (count, shown, hidden) in [(3, 3, ""), (2, 1, "+2…"), (1, 1, "+2…")] {
            let drawn = draw_list_cells(&items, 300, count, 0).to_string();
            let is_shown = |(item, _): &&(&str, _)| drawn.contains(item);
            assert_eq!(items.iter().filter(is_shown).count(), shown, "{drawn}");
            assert!(drawn.contains("pay") && drawn.contains(hidden), "{drawn}");
            assert_eq!(drawn.contains('…'), !hidden.is_empty(), "{drawn}");
        }
    }

    #[test]
    fn each_member_of_a_set_has_its_own_dot() {
        let drawn = |members: &[bool]| draw_membership_dots(members, true, 0).to_string();
        assert_ne!(drawn(&[false, true, true]), drawn(&[true, true, false]));
        // The line under the dots says that these are a majority.
        assert!(drawn(&[false, true, true]).contains("\"visible\""));
        assert!(drawn(&[false, true, false]).contains("\"hidden\""));
    }
}
