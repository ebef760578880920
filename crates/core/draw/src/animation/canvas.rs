//! The dimensions and the backdrop of an animated picture. Its height depends on its contents.

use svg::node::element::Rectangle;

/// The width of the picture, in units.
pub(super) const WIDTH: i32 = 600;
/// The margin at its edges, in units.
pub(super) const MARGIN: i32 = 14;
/// The radius of its corners, in units.
const CORNER_RADIUS: i32 = 10;
/// The size at which a unit is displayed, in percent of a pixel.
const ZOOM_PERCENT: u32 = 150;

/// Converts a length in units to the pixels at which it is displayed.
pub(super) fn to_pixels(length: i32) -> u32 {
    length.unsigned_abs() * ZOOM_PERCENT / 100
}

/// Draws the rectangle behind the whole picture.
pub(super) fn draw_backdrop(height: i32) -> Rectangle {
    Rectangle::new()
        .set("class", "back")
        .set("width", WIDTH)
        .set("height", height)
        .set("rx", CORNER_RADIUS)
}
