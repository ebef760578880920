//! Turns what an actor says into a speech bubble.
//!
//! Its lengths are in percent of the font size, because each layout of a picture has its own.

use crate::geometry::{Point, Rect, RelativeSize, Side, point};
use crate::layout::card::{self, ActorCard, FontMetrics};
use crate::number::{Percent, format_percent_as_em};
use svg::node::element::{Group, Rectangle, Text};

const HEIGHT: Percent = Percent(145);
const CORNER_RADIUS: Percent = Percent(50);
/// The side of the square that forms the tail.
const TAIL_SIDE: Percent = Percent(60);
/// The distance from the top of the bubble to that of the square.
const TAIL_TOP: Percent = Percent(110);

/// Draws the speech bubble of an actor.
pub(crate) fn draw_speech_bubble(message: &str, card: &ActorCard, font: FontMetrics) -> Group {
    let width = card::speech_bubble_width_percent(message);
    let position = bubble_position(message, card, font);

    let panel = Rectangle::new()
        .set("x", format_percent_as_em(-width / 2))
        .set("width", format_percent_as_em(width))
        .set("height", format_percent_as_em(HEIGHT))
        .set("rx", format_percent_as_em(CORNER_RADIUS));

    // The style sheet turns this square onto its corner.
    let tail = Rectangle::new()
        .set("class", "tail")
        .set("x", format_percent_as_em(-TAIL_SIDE / 2))
        .set("y", format_percent_as_em(TAIL_TOP))
        .set("width", format_percent_as_em(TAIL_SIDE))
        .set("height", format_percent_as_em(TAIL_SIDE));

    let text = Text::new(message)
        .set("y", format_percent_as_em(HEIGHT / 2))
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
pub(crate) fn bubble_position(text: &str, card: &ActorCard, font: FontMetrics) -> Point {
    let top = -card.height / 2;
    if !card.is_shape {
        return point(0, top);
    }

    // It moves towards the shape as far as it can without leaving the card.
    let width = font.percent_of_value_size(card::speech_bubble_width_percent(text));
    let leeway = (card.width / 2 - width / 2).max(0);
    point(card.badge.x.clamp(-leeway, leeway), top)
}

/// Returns the area of a speech bubble without its tail, relative to the centre of its card.
pub(crate) fn bubble_rect(text: &str, card: &ActorCard, font: FontMetrics) -> Rect {
    let size =
        RelativeSize::new(card::speech_bubble_width_percent(text), HEIGHT).at(font.value_size);
    let top = bubble_position(text, card, font);
    Rect::from_centre(top.moved(Side::Below, size.height / 2), size)
}
