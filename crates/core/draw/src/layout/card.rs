//! The card of an actor, its font sizes, and the widths of the values on it. There is room for the
//! longest value that readers may see, so nothing moves during a run.

use crate::geometry::{Point, Rect, Size, point};
use crate::number::{Percent, count_to_i32};
use scene::{DisplayRegister, ValueForm};

/// The maximum number of cells of a list on a card. Of a longer list, the card shows the last
/// entries and how many are hidden.
pub(crate) const CELLS_MAX: usize = 4;
/// The width of the overflow marker (`+2…`), in percent of the font size. It replaces the first
/// cell, or stands beside it if there is only one.
pub(crate) const OVERFLOW_MARKER_WIDTH: Percent = Percent(190);

/// The distance between an actor and the ring around it.
pub(crate) const RING_GAP: i32 = 5;
/// The part of a badge's radius that its shape fills.
pub(crate) const SHAPE_RADIUS_PERCENT: Percent = Percent(90);
/// The diameter of the ring around a shape, in percent of the badge's radius.
const RING_DIAMETER_PERCENT: Percent = Percent(222);
/// The distance from the card of a service to its ring.
const NAMED_RING_GAP: i32 = 4;

// These lengths are in percent of the font size of values.
/// The maximum width of all cells of a list together.
const CELLS_WIDTH_MAX: Percent = Percent(1150);
/// The least width of a cell, which makes it about square.
const CELL_WIDTH_MIN: Percent = Percent(140);
/// The padding at each side of a cell.
const CELL_PADDING: Percent = Percent(26);
/// The distance at which the dots of a set are drawn.
pub(crate) const DOT_PITCH: Percent = Percent(95);
/// The padding at each side of a speech bubble.
const BUBBLE_PADDING: Percent = Percent(50);
/// The height for a speech bubble. With its tail it takes 175, which leaves 15 above the actor.
const BUBBLE_ROOM: Percent = Percent(190);
/// The height of a row, unless a scale sets its own.
const ROW_HEIGHT: Percent = Percent(140);

/// The font size of names grows by this percentage of that of values.
const LABEL_FONT_SLOPE: i32 = 68;
/// The size from which it grows, in hundredths of a unit.
const LABEL_FONT_BASE: i32 = 380;
/// Its upper limit, in percent of the font size of values.
const LABEL_FONT_MAX: i32 = 88;
/// How much larger messages are than names, and how much smaller tags are, in units.
const FONT_STEP: i32 = 2;
/// The smallest font size of tags, in units, unless names are even smaller.
const TAG_FONT_MIN: i32 = 15;
/// The height of a heading with its gap, in percent of the font size of names.
const HEADING_HEIGHT: Percent = Percent(155);

/// The font size and the row height of a card, in units.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FontMetrics {
    /// The font size of values.
    pub value_size: i32,
    /// The distance from one row of a card to the next.
    pub row_height: i32,
}

impl FontMetrics {
    /// Returns the metrics for a font size of values.
    pub(crate) fn for_size(value_size: i32) -> FontMetrics {
        FontMetrics {
            value_size,
            row_height: ROW_HEIGHT.of(value_size),
        }
    }

    /// Returns the font size of names: 24, 21, 18 and 15 at the four sizes of a slide. It shrinks
    /// more slowly than that of values. `stage.css` has the same formula.
    #[inline]
    pub(crate) fn label_font_size(self) -> i32 {
        // Adding a half rounds to the nearest unit.
        (self.label_font_hundredths() + 50) / 100
    }

    /// Returns the same as a browser has it, in hundredths of a unit.
    pub(crate) fn label_font_hundredths(self) -> i32 {
        let linear = LABEL_FONT_BASE + LABEL_FONT_SLOPE * self.value_size;
        linear.min(LABEL_FONT_MAX * self.value_size)
    }

    /// Returns the font size of messages.
    pub(crate) fn message_font_size(self) -> i32 {
        self.label_font_size() + FONT_STEP
    }

    /// Returns the font size of tags and of replaced values, which is the smallest.
    pub(crate) fn tag_font_size(self) -> i32 {
        let label = self.label_font_size();
        (label - FONT_STEP).max(label.min(TAG_FONT_MIN))
    }

    /// Returns the height of the row with names and headers, and of the gap below it.
    pub(crate) fn heading_height(self) -> i32 {
        self.percent_of_label_size(HEADING_HEIGHT)
    }

    /// Converts a length in percent of the label font size to units.
    pub(super) fn percent_of_label_size(self, percent: Percent) -> i32 {
        percent.of(self.label_font_size())
    }

    /// Converts a length in percent of the value font size to units.
    #[inline]
    pub(crate) fn percent_of_value_size(self, percent: Percent) -> i32 {
        percent.of(self.value_size)
    }
}

/// The layout of an actor, relative to the centre of its bounding box.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ActorCard {
    /// The full width, speech bubble included.
    pub width: i32,
    /// The width without the speech bubble.
    pub body_width: i32,
    /// The full height, speech bubble included.
    pub height: i32,
    /// The part of the height that is reserved at the top for the speech bubble.
    pub bubble_height: i32,
    /// The centre of the badge.
    pub badge: Point,
    /// The radius of the badge.
    pub radius: i32,
    /// The area of its full name, if it is the card of a service.
    pub name: Option<Rect>,
    /// The position of each register.
    pub slots: Vec<RegisterSlot>,
    /// The offset from the badge to the tags that name its state.
    pub tag_offset: Point,
    /// Whether it has a border and a tint. Rows of a grid, and some shapes without values, do not.
    pub has_border: bool,
    /// Whether the actor is a shape in the colour of its value, unlike with `picture = "cards"`.
    pub is_shape: bool,
}

/// The position of a register on its card.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RegisterSlot {
    /// Where its name begins. `None` if a header has the name.
    pub name: Option<Point>,
    /// Where its value ends on a card, or the middle of its value beside a shape.
    pub value: Point,
    /// How far to the right of that a value without a colour ends, unless it is centred.
    pub text_end: Option<i32>,
}

impl ActorCard {
    /// The full size.
    #[inline]
    pub(crate) fn size(&self) -> Size {
        Size {
            width: self.width,
            height: self.height,
        }
    }
}

/// Returns the maximum width of a register's value, in percent of the font size.
pub(crate) fn max_value_width_percent(register: &DisplayRegister) -> Percent {
    match &register.form {
        // Even an empty value gets the width of one digit.
        ValueForm::Text(widest) => Percent::bold_width(widest).max(Percent::bold_width("8")),
        ValueForm::Cells {
            widest, len_max, ..
        } => {
            let n_cells = visible_list_cell_count(&register.form);
            let cells_width = count_to_i32(n_cells) * list_cell_width_percent(widest);
            let is_marker_beside = n_cells == 1 && *len_max > 1;
            if is_marker_beside {
                cells_width + OVERFLOW_MARKER_WIDTH
            } else {
                cells_width
            }
        }
        ValueForm::Dots { members, .. } => count_to_i32(members.len()) * DOT_PITCH,
    }
}

/// Returns the width of a list cell with this text, padding included, in percent of the font size.
pub(crate) fn list_cell_width_percent(widest_text: &str) -> Percent {
    (Percent::bold_width(widest_text) + 2 * CELL_PADDING).max(CELL_WIDTH_MIN)
}

/// Returns how many cells of a list a card shows; 0 for other values.
pub(crate) fn visible_list_cell_count(form: &ValueForm) -> usize {
    let ValueForm::Cells {
        len_max, widest, ..
    } = form
    else {
        return 0;
    };
    // Wide entries get fewer cells, but even an empty list or a very wide entry gets one.
    let fit = usize::try_from(CELLS_WIDTH_MAX.0 / list_cell_width_percent(widest).0).unwrap_or(0);
    (*len_max).min(CELLS_MAX).min(fit).max(1)
}

/// Returns the width of a speech bubble, in percent of the value font size.
pub(crate) fn speech_bubble_width_percent(text: &str) -> Percent {
    Percent::regular_width(text) + 2 * BUBBLE_PADDING
}

/// Makes room above a card for a speech bubble whose width is in percent of the font size.
pub(crate) fn add_bubble_above(
    card: ActorCard,
    bubble_width: Percent,
    font: FontMetrics,
) -> ActorCard {
    if bubble_width == Percent::ZERO {
        return card;
    }
    // The speech bubble is at the top, so everything else moves down by half its height.
    let above = font.percent_of_value_size(BUBBLE_ROOM);
    let lower = |position: Point| point(position.x, position.y + above / 2);
    let slots = card.slots.iter().map(|slot| RegisterSlot {
        name: slot.name.map(lower),
        value: lower(slot.value),
        ..*slot
    });
    ActorCard {
        width: card.width.max(font.percent_of_value_size(bubble_width)),
        height: card.height + above,
        bubble_height: above,
        badge: lower(card.badge),
        name: card.name.map(|name| name.shifted(point(0, above / 2))),
        slots: slots.collect(),
        ..card
    }
}

/// Returns the card of an actor without registers, which is just a badge.
pub(crate) fn badge_only_card(radius: i32) -> ActorCard {
    let size = 2 * radius;
    ActorCard {
        width: size,
        body_width: size,
        height: size,
        bubble_height: 0,
        badge: point(0, 0),
        radius,
        name: None,
        slots: Vec::new(),
        tag_offset: point(0, 0),
        has_border: false,
        is_shape: false,
    }
}

/// Returns the rectangle of an actor without its speech bubble, grown by `outset` on each side.
pub(crate) fn outline_rect(card: &ActorCard, outset: i32) -> Rect {
    Rect {
        x: 0,
        y: card.bubble_height / 2,
        width: card.body_width + 2 * outset,
        height: card.height - card.bubble_height + 2 * outset,
    }
}

/// Returns the bounds of an actor's ring: a circle around its shape, or a frame around a service.
pub(crate) fn ring_rect(card: &ActorCard) -> Rect {
    if card.name.is_some() {
        return outline_rect(card, NAMED_RING_GAP);
    }
    let diameter = RING_DIAMETER_PERCENT.of(card.radius);
    Rect::from_centre(card.badge, Size::square(diameter))
}
