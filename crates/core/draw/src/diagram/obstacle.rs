//! What a diagram tells the frame about the room that it takes.

use crate::geometry::Rect;
use crate::geometry::polyline::Polyline;

/// A part of a diagram that messages and notes keep away from.
#[derive(Clone, Debug)]
pub(crate) enum Obstacle {
    /// A point or a pin, which would hide a text.
    Dot(Rect),
    /// A cell, a bar or an event, on which the diagram may write.
    Surface(Rect),
    /// A text without a background.
    Text(Rect, String),
    /// A text that interrupts the lines behind it.
    Label(Rect, String),
    /// An area that may be covered if there is no other room.
    Background(Rect),
    /// A cell without an entry. Words on it would look like one.
    EmptyCell(Rect),
    /// The dashed outline of a provisional entry.
    Dashes(Rect),
    /// An arrow.
    Line(Polyline),
    /// A line that may be covered if there is no other room.
    FaintLine(Polyline),
}
