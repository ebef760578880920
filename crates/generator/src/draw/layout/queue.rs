//! Measures the slots in which the messages of a game wait at their receivers.

use crate::draw::geometry::{Rect, Size};
use crate::draw::layout::card::FontMetrics;
use crate::measure;
use crate::scene::Picture;

/// The gap between two slots, and between them and their actor.
pub const GAP: i32 = 4;
/// The largest font size in a slot.
const FONT_MAX: i32 = 22;
/// The room for the sender and the margins, the widest label, and the height of a slot, in percent
/// of that font size.
const SENDER_WIDTH: i32 = 290;
const LABEL_WIDTH_MAX: i32 = 950;
const HEIGHT: i32 = 160;

/// Returns the font size in a slot.
pub fn font_size(font: FontMetrics) -> i32 {
    font.label_font_size().min(FONT_MAX)
}

/// Returns the size that the slots of a role should have. It has no width if nothing waits there.
pub fn slot_size(picture: &Picture, role: usize, font: FontMetrics) -> Size {
    let label = picture.traffic.queued_labels.get(&role);
    let width = |it: &String| SENDER_WIDTH + measure::bold_text_width(it, 100).min(LABEL_WIDTH_MAX);
    let size = Size {
        width: label.map_or(0, width),
        height: HEIGHT,
    };
    size.scaled(font_size(font))
}

/// Divides an area into slots, from the middle outwards, so that the first is beside its actor.
pub fn divide(area: Rect, count: i32) -> Vec<Rect> {
    let pitch = area.height / count;
    let slot = |index| Rect {
        y: area.top() + index * pitch + pitch / 2,
        height: pitch - GAP,
        ..area
    };
    let mut indices: Vec<i32> = (0..count).collect();
    indices.sort_by_key(|it| (2 * it + 1 - count).abs());
    indices.into_iter().map(slot).collect()
}
