//! Measures the slots in which the messages of a game wait at their receivers.

use crate::geometry::{Rect, RelativeSize, Size};
use crate::layout::card::FontMetrics;
use crate::number::Percent;
use scene::Picture;
use scene::cast::RoleIndex;

/// The gap between two slots, and between them and their actor.
pub(crate) const GAP: i32 = 4;
/// The largest font size in a slot.
const FONT_MAX: i32 = 22;

// These lengths are in percent of the font size in a slot.
/// The room for the sender and the margins.
const SENDER_WIDTH: Percent = Percent(290);
/// The most room for a label.
const LABEL_WIDTH_MAX: Percent = Percent(950);
/// The height of a slot.
const HEIGHT: Percent = Percent(160);

/// Returns the font size in a slot.
pub(crate) fn font_size(font: FontMetrics) -> i32 {
    font.label_font_size().min(FONT_MAX)
}

/// Returns the size that the slots of a role should have. It has no width if nothing waits there.
pub(crate) fn slot_size(picture: &Picture, role: RoleIndex, font: FontMetrics) -> Size {
    let width = match picture.traffic().queued_labels.get(&role) {
        Some(label) => SENDER_WIDTH + Percent::bold_width(label).min(LABEL_WIDTH_MAX),
        None => Percent::ZERO,
    };
    let size = RelativeSize {
        width,
        height: HEIGHT,
    };
    size.at(font_size(font))
}

/// Divides an area into slots, from the middle outwards, so that the first is beside its actor.
pub(crate) fn divide(area: Rect, count: i32) -> Vec<Rect> {
    // The key is twice the distance from the middle, which keeps it an integer.
    let mut indices: Vec<i32> = (0..count).collect();
    indices.sort_by_key(|index| (2 * index + 1 - count).abs());

    let pitch = area.height / count;
    let slots = indices.into_iter().map(|index| Rect {
        y: area.top() + index * pitch + pitch / 2,
        height: pitch - GAP,
        ..area
    });
    slots.collect()
}
