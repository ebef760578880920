//! Draws the parts that only shapes have: marks, the labels behind values, and their headers.

use crate::geometry::{Point, Rect, point};
use crate::layout::Layout;
use crate::layout::card::{FontMetrics, RegisterSlot};
use crate::layout::shapes::HeaderId;
use crate::layout::state_tag::{has_timelines, mark_of_actor};
use crate::layout::value_size::{CHIP_HEIGHT, CHIP_PADDING, bare_text_offset};
use crate::number::{Percent, format_percent_as_em};
use protocol::format::replace_none_with_dash;
use scene::appearance::fill::Fill;
use scene::cast::Actor;
use scene::picture::colours::palette::Mark;
use scene::{DisplayRegister, Picture, ValueForm};
use svg::node::element::{Circle, Group, Path, Rectangle, Text};

/// The radius of the corners of the label behind a value, in percent of the font size.
const CHIP_CORNER_PERCENT: Percent = Percent(32);

// The marks on a badge whose radius is 30.
const CROWN_PATH: &str = "M-10-25l-2-9 6.5 4 5.5-5.5 5.5 5.5 6.5-4-2 9z";
const CROSS_PATH: &str = "M-4-4l8 8m0-8l-8 8";
const CROSS_CENTRE: Point = point(23, -21);
const CROSS_RADIUS: i32 = 10;

/// The name of a register, above its values in all actors of a role.
pub(crate) struct RegisterHeader<'a> {
    pub text: &'a str,
    /// Its bounding box, or `None` if the layout hides it.
    pub area: Option<Rect>,
}

/// Sets the attribute by which the style sheet colours an element.
pub(crate) fn with_fill(group: Group, fill: Option<Fill>) -> Group {
    match fill {
        Some(fill) => group.set("data-fill", fill.name()),
        None => group,
    }
}

/// Returns whether an actor has a crown in this picture.
pub(crate) fn has_crown(picture: &Picture, actor: Actor) -> bool {
    may_have_crown(picture, actor) && mark_of_actor(picture, actor) == Some(Mark::Crown)
}

/// Adds a crown and the cross of a crash to a badge, whose radius is 30. A picture that plays needs
/// both even while they are hidden. A tab says more than the cross, and takes its place.
pub(crate) fn add_marks(mut badge: Group, picture: &Picture, actor: Actor) -> Group {
    let plays = picture.plays();

    let is_crowned = mark_of_actor(picture, actor) == Some(Mark::Crown);
    if (is_crowned || plays) && may_have_crown(picture, actor) {
        badge = badge.add(show_if(draw_crown(), is_crowned));
    }

    let is_dead = picture.is_dead(actor);
    let has_tab = picture.may_fail(actor.role) && !has_timelines(picture);
    if (is_dead || plays) && !has_tab {
        let cross = Group::new()
            .set("class", "crashed")
            .set("transform", CROSS_CENTRE.to_svg_translate())
            .add(Circle::new().set("r", CROSS_RADIUS))
            .add(Path::new().set("d", CROSS_PATH));
        badge = badge.add(show_if(cross, is_dead));
    }
    badge
}

/// Draws the label behind the text of a value. It is invisible unless the value has a colour or a
/// mark.
pub(crate) fn draw_chip(width: Percent) -> Rectangle {
    Rectangle::new()
        .set("class", "chip")
        .set("x", format_percent_as_em(-width / 2))
        .set("y", format_percent_as_em(-CHIP_HEIGHT / 2))
        .set("width", format_percent_as_em(width))
        .set("height", format_percent_as_em(CHIP_HEIGHT))
        .set("rx", format_percent_as_em(CHIP_CORNER_PERCENT))
}

/// Marks a value that has been drawn. Without a colour, its label shrinks to its text, as `fit` in
/// `web/slide/draw/figure_parts.js` does for the players.
pub(crate) fn mark_value(
    mut value: Group,
    register: &DisplayRegister,
    slot: RegisterSlot,
    font: FontMetrics,
) -> Group {
    let text = replace_none_with_dash(&register.value);
    if !matches!(register.form, ValueForm::Text(_)) || text == "–" {
        return value;
    }

    let has_colour = value.get_attributes().contains_key("data-fill");
    if !has_colour && let [chip, _text] = &mut value.get_children_mut()[..] {
        let offset = point(bare_text_offset(&text, slot, font), 0);
        let narrow = draw_chip(Percent::bold_width(&text) + CHIP_PADDING);
        *chip = Box::new(narrow.set("transform", offset.to_svg_translate()));
    }
    let classes = format!("{} marked", value.get_attributes()["class"]);
    value.set("class", classes)
}

/// Draws the headers of all roles. Those that this layout does not use are hidden, because
/// another one may need them.
pub(crate) fn draw_headers(picture: &Picture, layout: &Layout) -> Option<Group> {
    let headers = list_headers(picture, layout);
    if headers.is_empty() {
        return None;
    }

    let mut group = Group::new()
        .set("class", "headers")
        .set("aria-hidden", "true");
    for header in headers {
        let text = Text::new(header.text).set("dy", ".35em");
        group = group.add(place_or_hide(text, header.area.map(Rect::centre)));
    }
    Some(group)
}

/// Lists the headers in the order in which [`draw_headers`] draws them. Cards have none.
pub(crate) fn list_headers<'a>(picture: &'a Picture, layout: &Layout) -> Vec<RegisterHeader<'a>> {
    if !layout.has_shapes() {
        return Vec::new();
    }
    let diagram = picture.diagram();
    let continued_role = diagram.and_then(|diagram| diagram.continued_role());

    let mut headers = Vec::new();
    for role in picture.cast().roles() {
        let n_actors = picture.cast().role_size(role);
        // A single actor has its labels in front of its values.
        if n_actors <= 1 && continued_role != Some(role) {
            continue;
        }
        let n_registers = |actor: &Actor| picture.visible_registers(*actor).count();
        let Some(fullest) = picture.cast().actors_of_role(role).max_by_key(n_registers) else {
            continue;
        };

        for (slot, (_, register)) in picture.visible_registers(fullest).enumerate() {
            if !register.name.is_empty() {
                headers.push(RegisterHeader {
                    text: &register.name,
                    area: layout.shapes().header(HeaderId { role, slot }),
                });
            }
        }
    }
    headers
}

/// Moves a text to its position. One without a position is hidden but kept, because the style of
/// another layout may show it.
pub(crate) fn place_or_hide(text: Text, position: Option<Point>) -> Text {
    match position {
        Some(position) => text.set("transform", position.to_svg_translate()),
        None => text.set("display", "none"),
    }
}

/// A tag says more than a crown, and both would crowd the rows.
fn may_have_crown(picture: &Picture, actor: Actor) -> bool {
    let has_tag = |word: &String| picture.hides_word(actor.role, word);
    let mut marks = picture.palette().marks.iter();
    marks.any(|(word, mark)| *mark == Mark::Crown && !has_tag(word))
}

fn draw_crown() -> Group {
    Group::new()
        .set("class", "crown")
        .add(Path::new().set("d", CROWN_PATH))
}

fn show_if(group: Group, is_shown: bool) -> Group {
    if is_shown {
        group
    } else {
        group.set("display", "none")
    }
}
