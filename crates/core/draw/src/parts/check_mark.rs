//! Turns the register of a served client into a check mark on its shape.
//!
//! The markup is that of any other register: a name, and then a value with a text. So every player
//! updates and describes it, and the editor can point at it. Only the texts are hidden.

use crate::geometry::{Point, point};
use scene::DisplayRegister;
use svg::node::element::{Circle, Group, Path, Text};

/// Shows the mark unless the player says that the value is empty. Few pictures have one, so this
/// is in no style sheet.
pub(crate) const CSS: &str = ".check-mark>g{opacity:1;fill:var(--learner);stroke:var(--surface)}\
                       .check-mark.nothing>g{opacity:0}";

/// The other corners of a badge belong to its menu, to the cross of a crash, and to ▶.
const CENTRE: Point = point(-22, 19);
const RADIUS: i32 = 11;
const PATH: &str = "M-5 0l3.5 4 6.5-8";

/// Adds the mark to a badge, whose radius is 30.
pub(crate) fn add_to_badge(badge: Group, register: &DisplayRegister) -> Group {
    let is_empty = register.value == "none";
    let sign = Group::new()
        .set("opacity", i32::from(!is_empty))
        .set("fill", "green")
        .set("stroke", "white")
        .set("stroke-width", 2)
        .add(Circle::new().set("r", RADIUS))
        .add(Path::new().set("d", PATH).set("stroke-linecap", "round"));

    let class = if is_empty {
        "value check-mark nothing"
    } else {
        "value check-mark"
    };
    let value = Group::new()
        .set("class", class)
        .set("transform", CENTRE.to_svg_translate())
        .set("data-register", register.register.as_str())
        .set("data-value", register.raw.as_str())
        .add(sign)
        .add(Text::new(register.value.as_str()).set("display", "none"));
    let name = Text::new(register.name.as_str())
        .set("class", "label")
        .set("display", "none");
    badge.add(name).add(value)
}
