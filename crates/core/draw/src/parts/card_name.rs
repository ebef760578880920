//! Draws the full name on the card of a service.

use crate::geometry::Rect;
use crate::layout::card_name::{LINE_HEIGHT, full_name, wrap};
use crate::number::{Percent, count_to_i32, format_percent_as_em};
use scene::Picture;
use scene::cast::Actor;
use svg::node::element::{Group, Text};

/// How far the baseline of a text is below its middle, in percent of its font size.
const BASELINE: Percent = Percent(35);

/// Draws the name of an actor in the middle of `area`. To players, it is the card's initial.
pub(crate) fn draw(picture: &Picture, actor: Actor, area: Rect) -> Group {
    let name = full_name(picture, actor);
    let lines = wrap(&name, picture.cast().role_size(actor.role));
    let mut offset = BASELINE - (count_to_i32(lines.len()) - 1) * LINE_HEIGHT / 2;
    let mut group = Group::new()
        .set("class", "initial full-name")
        .set("transform", area.centre().to_svg_translate());
    for line in lines {
        group = group.add(Text::new(line).set("dy", format_percent_as_em(offset)));
        offset = offset + LINE_HEIGHT;
    }
    group
}
