//! The SVG elements and attribute values that several diagrams use.

use crate::geometry::{Point, Rect};
use svg::Node;
use svg::node::element::{Rectangle, Text};

/// The `font-weight` of regular text.
pub(crate) const REGULAR: i32 = 400;
/// The `font-weight` of bold text.
pub(crate) const BOLD: i32 = 700;
/// The `dy` that puts the middle of a text where its baseline would be.
pub(crate) const DY_CENTRED: &str = ".35em";

/// Draws a text that is vertically centred on `anchor`.
pub(crate) fn text_at(text: &str, anchor: Point) -> Text {
    Text::new(text)
        .set("x", anchor.x)
        .set("y", anchor.y)
        .set("dy", DY_CENTRED)
}

/// Draws a rectangle without any style.
pub(crate) fn rectangle(area: Rect) -> Rectangle {
    Rectangle::new()
        .set("x", area.left())
        .set("y", area.top())
        .set("width", area.width)
        .set("height", area.height)
}

/// Makes a rectangle invisible, and marks it as an obstacle in the SVG.
pub(crate) fn invisible_obstacle(rectangle: Rectangle) -> Rectangle {
    rectangle.set("fill", "none").set("data-obstacle", "")
}

/// Hides an element unless `is_shown`. It stays in the SVG, so that the player can show it later.
pub(crate) fn shown_if<T: Node>(is_shown: bool, mut element: T) -> T {
    if !is_shown {
        element.assign("display", "none");
    }
    element
}

/// Formats a point for the data of a path.
pub(crate) fn coordinates(Point { x, y }: Point) -> String {
    format!("{x} {y}")
}

/// Returns the path data of a straight line.
pub(crate) fn segment_path_data(from: Point, to: Point) -> String {
    format!("M{} {}L{} {}", from.x, from.y, to.x, to.y)
}

/// Returns the path data of a diagonal cross that reaches `arm` units to each side.
pub(crate) fn cross_path_data(centre: Point, arm: i32) -> String {
    let left = centre.x - arm;
    let top = centre.y - arm;
    let side = 2 * arm;
    format!("M{left} {top}l{side} {side}m0 -{side}l-{side} {side}")
}

/// Joins numbers with spaces, for an attribute that the player reads.
pub(crate) fn join_numbers(numbers: &[impl ToString]) -> String {
    let texts: Vec<String> = numbers.iter().map(ToString::to_string).collect();
    texts.join(" ")
}
