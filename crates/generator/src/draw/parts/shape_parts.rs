//! Draws the parts that only shapes have: marks, the labels behind values, and their headers.

use crate::draw::geometry::{Point, Rect, Size};
use crate::draw::layout::Layout;
use crate::draw::layout::card::ActorCard;
use crate::draw::layout::value_size::{CHIP_HEIGHT, value_width_percent};
use crate::draw::number::format_percent_as_em;
use crate::scene::cast::Actor;
use crate::scene::picture::palette::{Fill, Mark};
use crate::scene::{DisplayRegister, Picture};
use svg::node::element::{Circle, Group, Path, Rectangle, Text};

/// Returns the square around the ring of a shape, which is a circle.
pub fn ring_rect(card: &ActorCard) -> Rect {
    let side = card.radius * 232 / 100;
    let size = Size {
        width: side,
        height: side,
    };
    Rect::from_centre(card.badge, size)
}

/// Sets the attribute by which the style sheet colours an element.
pub fn with_fill(group: Group, fill: Option<Fill>) -> Group {
    match fill {
        Some(fill) => group.set("data-fill", fill.name()),
        None => group,
    }
}

/// Returns the mark that an actor has in this picture.
pub fn mark_of_actor(picture: &Picture, actor: Actor) -> Option<Mark> {
    picture.palette.mark_of(picture.registers.get(&actor)?)
}

/// A tag says more than a crown, and both would crowd the rows.
fn may_have_crown(picture: &Picture, actor: Actor) -> bool {
    let is_unnamed = |word: &String| !(picture.hidden_words).contains(&(actor.role, word.clone()));
    (picture.palette.marks.iter()).any(|(word, it)| *it == Mark::Crown && is_unnamed(word))
}

/// Returns whether an actor has a crown in this picture.
pub fn has_crown(picture: &Picture, actor: Actor) -> bool {
    may_have_crown(picture, actor) && mark_of_actor(picture, actor) == Some(Mark::Crown)
}

/// Adds a crown and the cross of a crash to a badge, whose radius is 30. A picture that plays needs
/// both even while they are hidden.
pub fn add_marks(mut badge: Group, picture: &Picture, actor: Actor) -> Group {
    let plays = picture.plays();
    let with_display = |group: Group, is_shown: bool| match is_shown {
        true => group,
        false => group.set("display", "none"),
    };

    let is_crowned = mark_of_actor(picture, actor) == Some(Mark::Crown);
    if (is_crowned || plays) && may_have_crown(picture, actor) {
        let crown = Path::new().set("d", "M-10-29l-2-11 6.5 4.5 5.5-7 5.5 7 6.5-4.5-2 11z");
        badge = badge.add(with_display(
            Group::new().set("class", "crown").add(crown),
            is_crowned,
        ));
    }

    let is_dead = picture.dead.contains(&actor);
    if is_dead || plays {
        let cross = Group::new()
            .set("class", "crashed")
            .set("transform", "translate(23 -21)")
            .add(Circle::new().set("r", 10))
            .add(Path::new().set("d", "M-4-4l8 8m0-8l-8 8"));
        badge = badge.add(with_display(cross, is_dead));
    }
    badge
}

/// Draws the label behind the text of a value. It is invisible unless the value has a colour.
pub fn draw_chip(register: &DisplayRegister) -> Rectangle {
    let width = value_width_percent(register);
    Rectangle::new()
        .set("class", "chip")
        .set("x", format_percent_as_em(-width / 2))
        .set("y", format_percent_as_em(-CHIP_HEIGHT / 2))
        .set("width", format_percent_as_em(width))
        .set("height", format_percent_as_em(CHIP_HEIGHT))
        .set("rx", format_percent_as_em(28))
}

/// Draws the headers of all roles. Those that this layout does not use are hidden, because
/// another one may need them.
pub fn draw_headers(picture: &Picture, layout: &Layout) -> Option<Group> {
    let shapes = layout.shapes.as_ref()?;
    let mut group = Group::new()
        .set("class", "headers")
        .set("aria-hidden", "true");
    let mut is_empty = true;
    for (key, label) in header_labels(picture) {
        let text = Text::new(label).set("dy", ".35em");
        let position = shapes.headers.get(&key).map(|rect| rect.centre());
        group = group.add(place_or_hide(text, position));
        is_empty = false;
    }
    (!is_empty).then_some(group)
}

/// Returns the position of each element that [`draw_headers`] draws, or `None` if it is hidden.
pub fn header_positions(picture: &Picture, layout: &Layout) -> Vec<Option<Point>> {
    let Some(shapes) = &layout.shapes else {
        return Vec::new();
    };
    let keys = header_labels(picture).into_iter().map(|(key, _)| key);
    keys.map(|key| Some(shapes.headers.get(&key)?.centre()))
        .collect()
}

/// Lists the labels of the visible registers, by role and position.
pub fn header_labels(picture: &Picture) -> Vec<((usize, usize), &str)> {
    let mut labels = Vec::new();
    let continued = picture.diagram.as_ref().and_then(|it| it.continued_role());
    // A single actor has its labels in front of its values.
    let may_have_headers =
        |role: &usize| picture.cast.roles[*role].1 > 1 || continued == Some(*role);
    for role in (0..picture.cast.roles.len()).filter(may_have_headers) {
        let actors = picture.cast.actors_of_role(role);
        let fullest = actors.max_by_key(|actor| picture.visible_registers(*actor).count());
        let registers = fullest
            .into_iter()
            .flat_map(|it| picture.visible_registers(it));
        let named = registers
            .enumerate()
            .filter(|(_, (_, it))| !it.name.is_empty());
        labels.extend(named.map(|(slot, (_, it))| ((role, slot), it.name.as_str())));
    }
    labels
}

/// Moves a text to its position. One without a position is hidden but kept, because the style of
/// another layout may show it.
pub fn place_or_hide(text: Text, position: Option<Point>) -> Text {
    match position {
        Some(position) => text.set("transform", position.to_svg_translate()),
        None => text.set("display", "none"),
    }
}
