//! Lays out the actors of a table, whose values have their names only once, as headings.

use crate::geometry::{ORIGIN, Rect, point};
use crate::layout::card::RegisterSlot;
use crate::layout::contents::RoleContents;
use crate::layout::figure::{BORDER_GAP, Builder, Parts, TagPlace, shift_slots};
use crate::layout::scale::Scale;
use crate::layout::value_size::CHIP_HEIGHT;
use crate::number::Percent;

/// The radius of shapes in a row, in percent of the usual one. The text matters more there.
const ROW_RADIUS: Percent = Percent(76);
/// The distance between two headings, in percent of the font size. They must not read as one
/// phrase.
const HEADING_GAP: Percent = Percent(100);
/// The same in a dense table, whose headings have the role's name above them.
const DENSE_HEADING_GAP: Percent = Percent(85);

/// Returns the radius of the shape in a row of a table that is not dense.
pub(super) fn row_radius(scale: Scale) -> i32 {
    ROW_RADIUS.of(scale.radius).max(scale.font.value_size)
}

/// What is already in a row, and so where its next value and heading may begin.
struct RowStart {
    value_left: i32,
    heading_left: i32,
    heading_gap: i32,
    /// The extra gap below the headings. Those of a grid are level with its own.
    heading_rise: i32,
    /// Whether values have room before them for those that they have replaced.
    has_old_values: bool,
}

impl Builder<'_> {
    /// Puts the shape, its tag and its values in a row, with a heading above each value.
    pub(super) fn table_row(self, name_width: i32) -> Parts {
        let scale = self.scale;
        let half_height = self.extent() + BORDER_GAP.max(scale.padding_y / 3);
        let half_width = self.inset().width;

        let shape = Rect::from_corners(
            point(-half_width, -half_height),
            point(half_width + self.tag_room(), half_height),
        );
        let start = RowStart {
            value_left: shape.right(),
            heading_left: shape.left() + name_width + scale.em(HEADING_GAP),
            heading_gap: scale.em(HEADING_GAP),
            heading_rise: 0,
            has_old_values: true,
        };
        Parts {
            tag: TagPlace::Start(point(half_width, 0)),
            ..self.add_columns(shape, start)
        }
    }

    /// Returns the width that the tag takes in a row, with the gap after it.
    fn tag_room(self) -> i32 {
        match self.tag_size().width {
            0 => 0,
            width => width + self.scale.padding_x,
        }
    }

    /// Returns a narrower row, with the tag below the first values, and without room for old
    /// values.
    pub(super) fn dense_row(self) -> Parts {
        let scale = self.scale;
        let inset = self.inset();
        let value_left = self.extent() + BORDER_GAP + scale.padding_x / 4;
        let tag_top = scale.em(CHIP_HEIGHT) / 2;
        let tag = self.tag_below(point(
            value_left + BORDER_GAP + self.tag_size().width / 2,
            tag_top,
        ));

        let for_tag = self.with_margin(tag);
        let half_height = inset.height.max(for_tag.bottom());
        let shape = Rect::from_corners(
            point(-inset.width, -half_height),
            point(inset.width.max(for_tag.right()), half_height),
        );
        let start = RowStart {
            value_left,
            heading_left: shape.left(),
            heading_gap: scale.em(DENSE_HEADING_GAP),
            heading_rise: scale.name_gap() / 2,
            has_old_values: false,
        };
        Parts {
            tag: TagPlace::start_of(tag),
            ..self.add_columns(shape, start)
        }
    }

    /// Extends a row by its values. Each stands below the middle of its heading, as far left as
    /// both the previous value and the previous heading allow.
    fn add_columns(self, mut border: Rect, mut next: RowStart) -> Parts {
        let scale = self.scale;
        let heading_y = border.top() - scale.font.heading_height() / 2 - next.heading_rise;
        let (mut slots, mut headings) = (Vec::new(), Vec::new());
        for widths in &self.contents.values {
            let (name, half_value) = (self.name_size(widths), scale.em(widths.value) / 2);
            if next.has_old_values {
                next.value_left += (self.old_value_width(widths) - scale.padding_x).max(0);
            }
            let x = (next.heading_left + name.width / 2).max(next.value_left + half_value);
            slots.push(RegisterSlot {
                name: None,
                value: point(x, 0),
                text_end: None,
            });
            headings.push(Rect::from_centre(point(x, heading_y), name));

            next.value_left = x + half_value + scale.padding_x;
            next.heading_left = x + name.width / 2 + next.heading_gap;
            let right = next.value_left.max(x + name.width / 2).max(border.right());
            border = Rect::from_corners(
                point(border.left(), border.top()),
                point(right, border.bottom()),
            );
        }
        Parts {
            border,
            tag: TagPlace::Centre(ORIGIN),
            slots,
            headings,
        }
    }

    /// Returns a row whose only value has its name beside it. A heading would read as one phrase
    /// with the role's name.
    pub(super) fn single_value_row(self) -> Parts {
        let row = self.table_row(0);
        let texts = self.names_beside_values();
        let left = self.inset().width + self.tag_room();
        let right = left + texts.size.width + self.scale.padding_x;
        Parts {
            border: Rect::from_corners(
                point(row.border.left(), row.border.top()),
                point(right, row.border.bottom()),
            ),
            tag: row.tag,
            slots: shift_slots(texts.slots, point(left, -texts.size.height / 2)),
            headings: Vec::new(),
        }
    }

    /// Puts the values below the shape, with a heading to the left of each. Such cards have no free
    /// place, so the tag of a fault stands above them.
    pub(super) fn table_column(self) -> Parts {
        let scale = self.scale;
        let values = &self.contents.values;
        let mut texts = self.names_beside_values();
        let widest = values.iter().map(|widths| widths.value).max();
        texts.size.width = scale.em(widest.unwrap_or_default());
        for slot in &mut texts.slots {
            slot.name = None;
            slot.text_end = None;
            slot.value.x = texts.size.width / 2;
        }

        let mut parts = if self.contents.has_only_fault_tags {
            let contents = &RoleContents {
                tag_width: Percent::ZERO,
                ..self.contents.clone()
            };
            let mut parts = Builder { contents, scale }.below_shape(texts);
            let y = parts.border.top() - self.tag_size().height / 2 - BORDER_GAP / 2;
            parts.tag = TagPlace::Centre(point(0, y));
            parts
        } else {
            self.below_shape(texts)
        };

        for (slot, widths) in parts.slots.iter().zip(values) {
            let name = self.name_size(widths);
            let x = parts.border.left() - scale.card_gap - name.width / 2;
            let heading = Rect::from_centre(point(x, slot.value.y), name);
            parts.headings.push(heading);
        }
        parts
    }
}
