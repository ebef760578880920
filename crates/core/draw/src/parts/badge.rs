//! Turns an actor into its badge: the shape of its role, with an initial or a short name in it.

use crate::layout::card::{ActorCard, FontMetrics, SHAPE_RADIUS_PERCENT};
use crate::layout::card_name;
use crate::number::{Percent, format_two_decimals_max};
use crate::style::look::RoleLook;
use markup::measure;
use protocol::format;
use scene::Picture;
use scene::cast::{Actor, RoleIndex};
use scene::diagram::DiagramKind;
use scene::picture::describe;
use svg::node::element::{Circle, Group, Text};

/// The radius at which badges are drawn, before they are scaled to fit their cards.
const BADGE_RADIUS: i32 = 30;
/// The radius of the role's shape in it.
const SHAPE_RADIUS: i32 = SHAPE_RADIUS_PERCENT.of(BADGE_RADIUS);
/// The width to which a long name is scaled down: 80 % of the diameter.
const NAME_WIDTH_MAX: i32 = Percent(80).of(2 * BADGE_RADIUS);
/// The most letters in a name that needs no abbreviation.
const NAME_CHARS_MAX: usize = 3;
/// The smallest shape that has room for such a name.
const NAME_RADIUS_MIN: i32 = 23;
/// The limits of the font size of an initial, before the badge is scaled.
const FONT_SIZE_MIN: i32 = 21;
const FONT_SIZE_MAX: i32 = 26;

/// The text in an actor's shape.
pub(crate) struct BadgeInitial {
    pub text: String,
    /// Whether it comes from a name that the author gave the actor.
    is_named: bool,
}

/// Draws the shape of the role with its initial and the actor's number.
pub(crate) fn draw_badge(
    picture: &Picture,
    actor: Actor,
    look: RoleLook,
    card: &ActorCard,
    font: FontMetrics,
) -> Group {
    let font_size = initial_font_size(card, font);
    let scale = format_two_decimals_max(badge_scale_percent(card).to_factor());
    let shape = Group::new().set("class", "shape");
    let shape = if picture.has_shape(actor.role) {
        shape.add(look.shape.draw(SHAPE_RADIUS))
    } else {
        // Players measure the shape to place a menu beside it.
        let circle = Circle::new().set("r", SHAPE_RADIUS);
        shape.add(circle.set("fill", "none").set("stroke", "none"))
    };

    let translation = card.badge.to_svg_translate();
    let badge = Group::new()
        .set("class", "badge")
        .set("font-size", font_size)
        .set("transform", format!("{translation} scale({scale})"))
        .add(shape);
    if card.name.is_some() {
        return badge;
    }
    badge.add(draw_initial(
        initial_of(picture, actor, card),
        look,
        font_size,
    ))
}

fn draw_initial(initial: BadgeInitial, look: RoleLook, font_size: i32) -> Text {
    let shift = look.shape.initial_offset_y(BADGE_RADIUS);
    let width = measure::bold_text_width(&initial.text, font_size).max(1);
    let fit_percent = Percent::ratio(NAME_WIDTH_MAX, width);
    let mut text = Text::new(initial.text)
        .set("class", "initial")
        .set("y", shift)
        .set("dy", ".35em");

    // Only the names that an author gives are fitted; numbered initials keep their size.
    if initial.is_named && fit_percent < Percent::FULL {
        let scale = format_two_decimals_max(fit_percent.to_factor());
        text = text.set("transform", format!("scale({scale})"));
    }
    text
}

/// Returns the scale of the badge of a card, in percent.
pub(crate) fn badge_scale_percent(card: &ActorCard) -> Percent {
    Percent::ratio(card.radius, BADGE_RADIUS)
}

/// Returns the font size of the initial, before the badge is scaled. In a small shape it takes more
/// of the room, so that it is as legible as a tag.
pub(crate) fn initial_font_size(card: &ActorCard, font: FontMetrics) -> i32 {
    let legible = (font.tag_font_size() * BADGE_RADIUS + card.radius - 1) / card.radius;
    legible.clamp(FONT_SIZE_MIN, FONT_SIZE_MAX)
}

/// Returns the text in an actor's shape.
pub(crate) fn initial_of(picture: &Picture, actor: Actor, card: &ActorCard) -> BadgeInitial {
    if let Some(text) = custom_name(picture, actor, card) {
        return BadgeInitial {
            text,
            is_named: true,
        };
    }

    let n_actors = picture.cast().role_size(actor.role);
    let mut text = abbreviate_role(picture, actor.role);
    if n_actors > 1 {
        text.push_str(&actor.number.to_string());
    }
    BadgeInitial {
        text,
        is_named: false,
    }
}

/// Returns the name that the author gave an actor, or its abbreviation.
fn custom_name(picture: &Picture, actor: Actor, card: &ActorCard) -> Option<String> {
    if card.name.is_some() {
        return Some(card_name::full_name(picture, actor));
    }
    if let Some(name) = picture.still().names.get(&actor) {
        return Some(name.clone());
    }
    let role = picture.cast().role_name(actor);
    let n_actors = picture.cast().role_size(actor.role);
    let names = picture.cast().display_names().get(role)?;

    // Short names need no abbreviation, which readers would have to look up.
    let has_room = card.is_shape && card.radius >= NAME_RADIUS_MIN;
    let mut in_cast = names.names.iter().take(usize::from(n_actors));
    if has_room
        && in_cast.all(|name| name.chars().count() <= NAME_CHARS_MAX)
        && let Some(name) = names.actor_name(actor.number)
    {
        return Some(name.to_string());
    }
    format::abbreviate_custom_name(names, actor.number)
}

/// Returns the initial of a role. If an actor of another role would get the same text, a letter
/// follows in which their names differ.
fn abbreviate_role(picture: &Picture, index: RoleIndex) -> String {
    let role = picture.cast().name_of_role(index);
    let n_actors = picture.cast().role_size(index);
    let name = describe::role_display_name(picture, role, 1);
    let mut initial = format::uppercase_initial(&name);

    // Above lanes, the names of the roles tell them apart.
    let diagram = picture.diagram();
    let has_bars = diagram.is_some_and(|diagram| matches!(*diagram.kind, DiagramKind::Bars(_)));
    if picture.sequence_diagram().is_none() && !has_bars {
        return initial;
    }

    let mut similar_names = Vec::new();
    for (other_index, other_role) in picture.cast().named_roles() {
        let n_others = picture.cast().role_size(other_index);
        let is_only_one_numbered = (n_actors > 1) != (n_others > 1);
        if other_index == index || is_only_one_numbered {
            continue;
        }
        let other_name = describe::role_display_name(picture, other_role, 1);
        if format::uppercase_initial(&other_name) == initial {
            similar_names.push(other_name);
        }
    }

    if !similar_names.is_empty() {
        initial.extend(find_distinct_letter(&name, &similar_names));
    }
    initial
}

/// Finds the first letter after the initial that none of the other names has in that position.
fn find_distinct_letter(name: &str, others: &[String]) -> Option<char> {
    for (position, letter) in name.chars().enumerate().skip(1) {
        let has_same_letter = |other: &String| other.chars().nth(position) == Some(letter);
        if letter.is_alphanumeric() && !others.iter().any(has_same_letter) {
            return Some(letter);
        }
    }
    None
}
