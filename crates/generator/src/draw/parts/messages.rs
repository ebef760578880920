//! Draws the parts of a message: its wire, its token and its label.

use crate::draw::geometry::polyline::{self, point_at};
use crate::draw::geometry::{ORIGIN, Point, Rect, Size, connection, point};
use crate::draw::layout::card::FontMetrics;
use crate::draw::number::format_two_decimals_max;
use crate::draw::parts::figure;
use crate::draw::parts::shape_parts::with_fill;
use crate::draw::style::look::RoleLooks;
use crate::measure;
use crate::scene::Picture;
use crate::scene::picture::flight::{Flight, FlightStatus, Weight};
use svg::node::element::{Group, Path, Text, Title};

/// The length of an arrowhead and half its width, in percent of the font size of messages.
const ARROWHEAD: (i32, i32) = (70, 36);
/// The font size for which tokens are drawn, before they are scaled.
const TOKEN_FONT: i32 = 22;
/// The outlines of tokens: a dart that flies to the right, and a cross for one that is lost.
const DART: &str = "M9 0-8-8-5 0-8 8z";
const CROSS: &str = "M-6-6 6 6M6-6-6 6";
/// On an arrow, a dart would look like a second head.
const BEAD: &str = "M-5 0a5 5 0 1 0 0-.1z";

/// Gives a pill or a trail the colours of its message.
pub(crate) fn with_style(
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
pub(crate) fn draw_trail(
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
    if flight.weight == Weight::Aside {
        return group
            .add(path("wire", 100))
            .set("data-course", flight.status.name());
    }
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
pub(crate) fn token_size(letter: i32) -> Size {
    Size::square(letter * 4 / 5)
}

/// Draws a message without a label, as a dart that points in a direction, unless an arrow does.
pub(crate) fn draw_token(flight: &Flight, direction: Option<Point>, letter: i32) -> Group {
    let (outline, direction) = match direction {
        _ if flight.status == FlightStatus::Lost => (CROSS, point(1, 0)),
        Some(direction) => (DART, direction),
        None => (BEAD, point(1, 0)),
    };
    // Unlike an angle, these ratios are the same on every system.
    let length = f64::from(ORIGIN.distance_to(direction).max(1) * TOKEN_FONT);
    let [cos, sin, minus_sin] = [direction.x, direction.y, -direction.y]
        .map(|part| format_two_decimals_max(f64::from(part * letter) / length));
    let body = Path::new().set("class", "body").set("d", outline).set(
        "transform",
        format!("matrix({cos} {sin} {minus_sin} {cos} 0 0)"),
    );
    let group = Group::new()
        .set("class", "token dart")
        .set("data-message", "");
    group.add(Title::new(flight.label.as_str())).add(body)
}

/// The words of a message, on a pill.
#[derive(Clone, Copy)]
pub(crate) struct Pill<'a> {
    pub text: &'a str,
    /// The most lines that these may take.
    pub n_lines: usize,
    /// Why it is refused. That is one more line, in smaller letters.
    pub reason: Option<&'a str>,
    pub font: FontMetrics,
}

impl Pill<'_> {
    pub fn size(self) -> Size {
        let mut size = connection::measure_message_pill(self.text, self.font, self.n_lines);
        if let Some(reason) = self.reason {
            let font_size = self.font.tag_font_size();
            size.width = size
                .width
                .max(measure::bold_text_width(reason, font_size) + font_size);
            size.height += font_size * 6 / 5;
        }
        size
    }

    pub fn draw(self, centre: Point, scale_percent: i32) -> Group {
        let (letter, area) = (
            self.font.message_font_size(),
            Rect::from_centre(ORIGIN, self.size()),
        );
        let mut transform = centre.to_svg_translate();
        if scale_percent != 100 {
            transform += &format!(
                " scale({})",
                format_two_decimals_max(f64::from(scale_percent) / 100.0)
            );
        }
        let mut group = Group::new()
            .set("class", "pill")
            .set("data-message", "")
            .set("transform", transform)
            .add(figure::draw_rounded_rect("capsule", area, letter * 4 / 5));

        // The padding and the line height match `measure_message_pill`.
        let mut top = area.top() + letter / 5;
        for line in connection::wrap_message_text(self.text, self.n_lines) {
            group = group.add(
                Text::new(line)
                    .set("y", top + letter * 3 / 5)
                    .set("dy", ".35em"),
            );
            top += letter * 6 / 5;
        }
        if let Some(reason) = self.reason {
            let font_size = self.font.tag_font_size();
            let text = Text::new(reason)
                .set("y", top + font_size * 3 / 5)
                .set("dy", ".35em");
            group = group.add(
                Group::new()
                    .set("class", "why")
                    .set("font-size", font_size)
                    .add(text),
            );
        }
        group
    }
}
