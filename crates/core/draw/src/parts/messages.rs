//! Draws the parts of a message: its wire, its token and its label.

use crate::geometry::polyline::{self, point_at};
use crate::geometry::{ORIGIN, Point, Rect, Size, point};
use crate::layout::card::FontMetrics;
use crate::layout::message::{self, PILL_LINE_PERCENT, PILL_PADDING_PERCENT};
use crate::number::{Percent, format_two_decimals_max};
use crate::parts::figure;
use crate::parts::shape_parts::with_fill;
use crate::style::look::RoleLooks;
use markup::measure;
use scene::Picture;
use scene::appearance::flight::{Flight, FlightStatus, Weight};
use svg::node::element::{Group, Path, Text, Title};

/// The length of an arrowhead and half its width, in percent of the font size of messages.
pub(crate) const ARROWHEAD_LENGTH_PERCENT: Percent = Percent(80);
const ARROWHEAD_HALF_WIDTH_PERCENT: Percent = Percent(40);
/// How far before the tip the shaft of an arrow ends, so that its end is inside the arrowhead.
const SHAFT_INSET: i32 = 8;
/// The shortest shaft, in percent of its wire.
const SHAFT_PERCENT_MIN: i32 = 50;
/// The radius of the corners of a pill, in percent of the font size: half its height with one line.
const PILL_CORNER_PERCENT: Percent = Percent(PILL_LINE_PERCENT.0 / 2 + PILL_PADDING_PERCENT.0);
/// The side of the square that a token takes, in percent of the font size.
const TOKEN_PERCENT: Percent = Percent(80);
/// The font size for which tokens are drawn, before they are scaled.
const TOKEN_FONT: i32 = 22;
// The outlines of tokens. None has a point, which would look like one more arrowhead.
/// A dot on an arrow.
const BEAD: &str = "M-5 0a5 5 0 1 0 0-.1z";
/// A dot that flies to the right by itself, and has a tail.
const COMET: &str = "M-5 0a5 5 0 1 0 0-.1zh-9";
const CROSS: &str = "M-6-6 6 6M6-6-6 6";
const ENVELOPE: &str = "M-13-9h26v18h-26zm26 0L0 2-13-9";

/// The ways to draw a message without a label.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum TokenForm {
    Bead,
    /// It has no arrow, and so shows its direction itself.
    Comet,
    /// It is lost.
    Cross,
    /// It waits at its receiver.
    Envelope,
}

/// Gives a pill or a trail the colours of its message.
pub(crate) fn with_style(
    mut group: Group,
    picture: &Picture,
    looks: &RoleLooks,
    flight: &Flight,
) -> Group {
    let own_classes = group.get_attributes_mut()["class"].to_string();
    let classes = list_classes(picture, looks, flight, &own_classes);
    with_fill(group.set("class", classes), flight.fill)
}

/// Returns the classes that colour a message, together with those of the part that shows it.
pub fn list_classes(
    picture: &Picture,
    looks: &RoleLooks,
    flight: &Flight,
    own_classes: &str,
) -> String {
    let look = looks.look_of_actor(picture.cast(), flight.from);
    let mut classes = format!("{} {own_classes}", look.class);
    if figure::is_solid(picture, look, flight.from) {
        classes += " of-solid";
    }
    if flight.is_refusal {
        classes += " refusal";
    }
    if flight.weight != Weight::Main {
        classes += " recedes";
    }
    classes
}

/// Draws the wire of a message: solid up to a percentage of its length, and dashed from there. It
/// has gaps for the `texts` that it has to pass.
pub(crate) fn draw_trail(
    wire: &[Point],
    percent: i32,
    flight: &Flight,
    texts: &[Rect],
    font_size: i32,
) -> Group {
    let path = |class, percent| draw_wire_up_to(wire, percent, texts).set("class", class);
    let mut group = Group::new()
        .set("class", "trail")
        .set("data-course", flight.status.name());
    if flight.weight == Weight::Aside {
        return group.add(path("wire", 100));
    }

    let shaft = percent_before_end(wire, SHAFT_INSET).max(SHAFT_PERCENT_MIN);
    // The head has an outline, which keeps it apart from other heads, but must not cut its shaft.
    if flight.status != FlightStatus::Lost {
        group = group.add(draw_arrowhead(wire, font_size));
    }
    if flight.status.is_on_its_way() {
        group = group.add(path("ahead", shaft));
    }
    group.add(path("behind", percent.min(shaft)))
}

/// Draws only the way that a message has come, on the arrow of another that is ahead of it.
pub(crate) fn draw_trail_behind(
    wire: &[Point],
    percent: i32,
    flight: &Flight,
    texts: &[Rect],
) -> Group {
    Group::new()
        .set("class", "trail")
        .set("data-course", flight.status.name())
        .add(draw_wire_up_to(wire, percent, texts).set("class", "behind"))
}

/// Returns the size of a token.
pub(crate) fn token_size(font_size: i32) -> Size {
    Size::square(TOKEN_PERCENT.of(font_size))
}

/// Draws a message without a label, as a cross if it is lost, with a tail if it has to show a
/// direction, and else as a bead.
pub(crate) fn draw_token(flight: &Flight, direction: Option<Point>, font_size: i32) -> Group {
    let (form, direction) = match direction {
        _ if flight.status == FlightStatus::Lost => (TokenForm::Cross, point(1, 0)),
        Some(direction) => (TokenForm::Comet, direction),
        None => (TokenForm::Bead, point(1, 0)),
    };
    let group = Group::new().set("class", "token").set("data-message", "");
    let body = draw_token_body(form, direction, font_size);
    group.add(Title::new(flight.label.as_str())).add(body)
}

/// Draws the outline of a token that faces in a direction.
pub(crate) fn draw_token_body(form: TokenForm, direction: Point, font_size: i32) -> Path {
    let outline = match form {
        TokenForm::Bead => BEAD,
        TokenForm::Comet => COMET,
        TokenForm::Cross => CROSS,
        TokenForm::Envelope => ENVELOPE,
    };
    Path::new()
        .set("class", "body")
        .set("d", outline)
        .set("transform", token_transform(direction, font_size))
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
        let mut size = message::measure_message_pill(self.text, self.font, self.n_lines);
        if let Some(reason) = self.reason {
            let font_size = self.font.tag_font_size();
            let width = measure::bold_text_width(reason, font_size) + font_size;
            size.width = size.width.max(width);
            size.height += line_height(font_size);
        }
        size
    }

    pub fn draw(self, centre: Point, scale_percent: Percent) -> Group {
        let mut transform = centre.to_svg_translate();
        if scale_percent != Percent::FULL {
            let scale = format_two_decimals_max(scale_percent.to_factor());
            transform += &format!(" scale({scale})");
        }

        let font_size = self.font.message_font_size();
        let area = Rect::from_centre(ORIGIN, self.size());
        let corner_radius = PILL_CORNER_PERCENT.of(font_size);
        let mut group = Group::new()
            .set("class", "pill")
            .set("data-message", "")
            .set("transform", transform)
            .add(figure::draw_rounded_rect("capsule", area, corner_radius));

        let mut top = area.top() + PILL_PADDING_PERCENT.of(font_size);
        for line in message::wrap_message_text(self.text, self.n_lines) {
            group = group.add(draw_pill_line(&line, top, font_size));
            top += line_height(font_size);
        }
        if let Some(reason) = self.reason {
            let font_size = self.font.tag_font_size();
            let why = Group::new().set("class", "why").set("font-size", font_size);
            group = group.add(why.add(draw_pill_line(reason, top, font_size)));
        }
        group
    }
}

fn line_height(font_size: i32) -> i32 {
    PILL_LINE_PERCENT.of(font_size)
}

fn draw_pill_line(text: &str, top: i32, font_size: i32) -> Text {
    let middle = top + line_height(font_size) / 2;
    Text::new(text).set("y", middle).set("dy", ".35em")
}

fn draw_wire_up_to(wire: &[Point], percent: i32, texts: &[Rect]) -> Path {
    let pieces = polyline::interrupt(polyline::truncate(wire, percent), texts);
    let data = pieces.iter().map(|piece| polyline::path_data(piece));
    Path::new().set("d", data.collect::<String>())
}

/// Draws the arrowhead at the end of a line.
fn draw_arrowhead(line: &[Point], font_size: i32) -> Path {
    let length = ARROWHEAD_LENGTH_PERCENT.of(font_size);
    let half_width = ARROWHEAD_HALF_WIDTH_PERCENT.of(font_size);

    // It takes its direction from the whole part of the line that it covers. On a very long
    // line, that is less than one percent.
    let tip = line[line.len() - 1];
    let behind = point_at(line, percent_before_end(line, length).clamp(0, 99));
    let base = tip.towards(behind, length);
    let across = (tip - behind).turned_left();
    let left = base.towards(base + across, half_width);
    let right = base.towards(base - across, half_width);

    let corners = [tip, left, right].map(|Point { x, y }| format!("{x} {y}"));
    Path::new()
        .set("class", "head")
        .set("d", format!("M{}z", corners.join("L")))
}

/// Returns the percentage of a line that is this far from its end.
fn percent_before_end(line: &[Point], distance: i32) -> i32 {
    100 - 100 * distance / polyline::length(line).max(1)
}

/// Returns the SVG `transform` that turns a token in a direction and scales it to a font size.
fn token_transform(direction: Point, font_size: i32) -> String {
    // Unlike an angle, these ratios are the same on every system.
    let length = f64::from(ORIGIN.distance_to(direction).max(1) * TOKEN_FONT);
    let ratio = |part: i32| format_two_decimals_max(f64::from(part * font_size) / length);
    let cos = ratio(direction.x);
    let sin = ratio(direction.y);
    let minus_sin = ratio(-direction.y);
    format!("matrix({cos} {sin} {minus_sin} {cos} 0 0)")
}

#[cfg(test)]
mod tests {
    use super::draw_arrowhead;
    use crate::geometry::point;

    #[test]
    fn a_very_long_arrow_has_the_same_head() {
        let head = |length: i32| draw_arrowhead(&[point(-length, 0), point(0, 0)], 17).to_string();
        assert_eq!(head(3000), head(300));
    }
}
