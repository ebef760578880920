//! Draws the parts of a message: its wire, its token and its label.

use crate::draw::connection;
use crate::draw::figure;
use crate::draw::geometry::{Point, Rect, Size, point};
use crate::draw::look::RoleLooks;
use crate::draw::number::format_two_decimals_max;
use crate::draw::polyline::{self, point_at};
use crate::draw::shape_parts::with_fill;
use crate::scene::Picture;
use crate::scene::picture::flight::{Flight, FlightStatus, Weight};
use crate::scene::picture::traffic::MessageKind;
use svg::node::element::{Group, Path, Rectangle, Text};

/// The length of an arrowhead and half its width, in percent of the font size of messages.
const ARROWHEAD: (i32, i32) = (80, 42);
/// The font size for which tokens are drawn, before they are scaled.
pub(super) const TOKEN_FONT: i32 = 22;
/// The outlines of tokens: a circle, a square, a diamond, a hexagon and a pentagon.
const TOKEN_SHAPES: [&str; 5] = [
    "M-15 0a15 15 0 1 0 0-.1z",
    "M-13-13h26v26h-26z",
    "M0-18l18 18-18 18-18-18z",
    "M-8-14h16l9 14-9 14h-16l-9-14z",
    "M0-17l16 12-6 19h-20l-6-19z",
];

/// Gives a pill or a trail the colours of its message.
pub(super) fn with_style(
    mut group: Group,
    picture: &Picture,
    looks: &RoleLooks,
    flight: &Flight,
) -> Group {
    let look = looks.look_of_actor(&picture.cast, flight.from);
    let sender = look.class;
    let own = &group.get_attributes_mut()["class"];
    let refusal = if flight.is_refusal { " refusal" } else { "" };
    let is_solid = figure::is_solid(picture, look, flight.from);
    let solid = if is_solid { " of-solid" } else { "" };
    let recedes = if flight.weight == Weight::Main {
        ""
    } else {
        " recedes"
    };
    let class = format!("{sender} {own}{solid}{refusal}{recedes}");
    with_fill(group.set("class", class), flight.fill)
}

/// Draws the wire of a message: solid up to a percentage of its length, and dashed from there. It
/// has gaps for the `texts` that it has to pass.
pub(super) fn draw_trail(
    wire: &[Point],
    percent: i32,
    flight: &Flight,
    texts: &[Rect],
    letter: i32,
) -> Group {
    let path = |class, percent| {
        let pieces = polyline::interrupt(polyline::truncate(wire, percent), texts);
        let data: String = pieces.iter().map(|it| polyline::path_data(it)).collect();
        Path::new().set("class", class).set("d", data)
    };
    // It ends inside its arrowhead.
    let shaft = (100 - 800 / polyline::length(wire).max(1)).max(50);
    let mut group = Group::new().set("class", "trail");
    if matches!(flight.status, FlightStatus::InFlight | FlightStatus::Held) {
        group = group.add(path("ahead", shaft));
    }
    group = group.add(path("behind", percent.min(shaft)));
    if flight.status != FlightStatus::Lost {
        group = group.add(draw_arrowhead(wire, letter));
    }
    group.set("data-course", flight.status.name())
}

/// Draws the arrowhead at the end of a line.
fn draw_arrowhead(line: &[Point], letter: i32) -> Path {
    let [length, half] = [ARROWHEAD.0, ARROWHEAD.1].map(|it| letter * it / 100);
    let percent = (100 - 100 * length / polyline::length(line).max(1)).max(0);
    let (tip, before) = (line[line.len() - 1], point_at(line, percent));
    let (base, direction) = (tip.towards(before, length), tip.minus(before));
    let [left, right] = [1, -1].map(|side| {
        let across = point(side * direction.y, -side * direction.x);
        base.towards(base.plus(across), half)
    });
    let corners = [tip, left, right].map(|it| format!("{} {}", it.x, it.y));
    let path = Path::new().set("class", "head");
    path.set("d", format!("M{}z", corners.join("L")))
}

/// Returns the size of a token.
pub(super) fn token_size(letter: i32) -> Size {
    Size::square(letter * 3 / 2)
}

/// Returns the outline of the tokens of a kind. A refusal is told by its colour and its cross.
pub(super) fn token_shape(picture: &Picture, kind: Option<&MessageKind>) -> &'static str {
    let kind = kind.filter(|it| !picture.options.refusals.contains(&it.id));
    TOKEN_SHAPES[kind.map_or(0, |it| it.shape % TOKEN_SHAPES.len())]
}

/// Draws a message without a label.
pub(super) fn draw_token(picture: &Picture, flight: &Flight, letter: i32) -> Group {
    let kind = (flight.origin).and_then(|it| picture.traffic.kind(it.name));
    let text = match flight.origin.and_then(|it| it.number) {
        _ if flight.is_refusal || flight.status == FlightStatus::Lost => "✕".to_string(),
        number => number.map_or(String::new(), |it| it.to_string()),
    };
    draw_token_of_kind(picture, kind, &text, letter).set("data-message", "")
}

/// Draws a token with a text of one or two characters.
pub(super) fn draw_token_of_kind(
    picture: &Picture,
    kind: Option<&MessageKind>,
    text: &str,
    letter: i32,
) -> Group {
    let scale = format_two_decimals_max(f64::from(letter) / f64::from(TOKEN_FONT));
    let body = Path::new().set("class", "body");
    let mut mark = Group::new()
        .set("class", "token-mark")
        .set("transform", format!("scale({scale})"))
        .add(body.set("d", token_shape(picture, kind)));
    if !text.is_empty() {
        mark = mark.add(Text::new(text).set("dy", ".35em"));
    }
    let is_reply = kind.is_some_and(|it| it.is_reply);
    let class = if is_reply { "token reply" } else { "token" };
    Group::new().set("class", class).add(mark)
}

/// Draws a message as a pill with its text inside. `area` has its size at `scale_percent`.
pub(super) fn draw_message_pill(
    label: &str,
    area: Rect,
    scale_percent: i32,
    n_lines: usize,
    letter: i32,
) -> Group {
    let panel = Rectangle::new()
        .set("x", -area.width / 2)
        .set("y", -area.height / 2)
        .set("width", area.width)
        .set("height", area.height)
        .set("rx", (letter * 85 / 100).min(area.height / 2));
    let mut group = Group::new()
        .set("class", "pill")
        .set("data-message", "")
        .set("transform", area.centre().to_svg_translate())
        .add(panel);

    let lines = connection::wrap_message_text(label, n_lines);
    // The line height must match `measure_message_pill`. The lines are centred on the origin.
    let step = letter * 6 / 5;
    let count = i32::try_from(lines.len()).expect("at most two");
    for (index, line) in (0..).zip(lines) {
        let y = (2 * index + 1 - count) * step / 2;
        let mut text = Text::new(line).set("y", y).set("dy", ".35em");
        if scale_percent != 100 {
            let scale = format_two_decimals_max(f64::from(scale_percent) / 100.0);
            text = text.set("transform", format!("scale({scale})"));
        }
        group = group.add(text);
    }
    group
}
