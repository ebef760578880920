//! Lays out the actors of a table, whose values have their names only once, as headings.

use crate::geometry::{Rect, Size, point};
use crate::layout::card::RegisterSlot;
use crate::layout::figure::{BORDER_GAP, Builder, Parts, ValueBlock, shift_slots};
use crate::layout::scale::Scale;
use crate::number::{Percent, count_to_i32};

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
    /// Whether values have room before them for those that they have replaced.
    has_old_values: bool,
}

impl Builder<'_> {
    /// Puts the shape and its values in a row, with a heading above each value.
    pub(super) fn table_row(self, name_width: i32) -> Parts {
        let scale = self.scale;
        let half_height = self.extent() + BORDER_GAP.max(scale.padding_y / 3);
        let half_width = self.inset().width;

        let shape = Rect::from_corners(
            point(-half_width, -half_height),
            point(self.text_start() + self.tag_room(), half_height),
        );
        let start = RowStart {
            value_left: shape.right(),
            heading_left: shape.left() + name_width + scale.em(HEADING_GAP),
            heading_gap: scale.em(HEADING_GAP),
            has_old_values: true,
        };
        // The row of a grid has an empty place for its tab, which then hardly needs to rise.
        let tab = self.tag_size();
        let in_row = point(
            self.text_start() + tab.width / 2,
            tab.height / 3 - half_height,
        );
        Parts {
            tag: self.contents.is_continued.then_some(in_row),
            ..self.add_columns(shape, start)
        }
    }

    /// Returns the width that the tab takes in the row of a grid, with the gap after it.
    fn tag_room(self) -> i32 {
        let width = self.tag_size().width;
        i32::from(self.contents.is_continued && width > 0) * (width + self.scale.padding_x / 2)
    }

    /// Returns a narrower row, without room for old values.
    pub(super) fn dense_row(self) -> Parts {
        let scale = self.scale;
        let inset = self.inset();
        let half_height = self.extent() + BORDER_GAP;
        let shape = Rect::from_corners(
            point(-inset.width, -half_height),
            point(inset.width, half_height),
        );
        let start = RowStart {
            value_left: self.extent() + BORDER_GAP + scale.padding_x / 4,
            heading_left: shape.left(),
            heading_gap: scale.em(DENSE_HEADING_GAP),
            has_old_values: false,
        };
        self.add_columns(shape, start)
    }

    /// Extends a row by its values. Each stands below the middle of its heading, as far left as
    /// both the previous value and the previous heading allow.
    fn add_columns(self, mut border: Rect, mut next: RowStart) -> Parts {
        let scale = self.scale;
        let heading_y = border.top() - scale.font.heading_height() / 2;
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
            headings,
            ..Parts::new(border, slots)
        }
    }

    /// Returns a row whose only value has its name beside it. A heading would read as one phrase
    /// with the role's name.
    pub(super) fn single_value_row(self) -> Parts {
        let row = self.table_row(0);
        let texts = self.names_beside_values();
        let left = self.text_start();
        let right = left + texts.size.width + self.scale.padding_x;
        Parts::new(
            Rect::from_corners(
                point(row.border.left(), row.border.top()),
                point(right, row.border.bottom()),
            ),
            shift_slots(texts.slots, point(left, -texts.size.height / 2)),
        )
    }

    /// Centres the values one below the other, without their names.
    fn values_without_names(self) -> ValueBlock {
        let values = &self.contents.values;
        let widest = values.iter().map(|widths| widths.value).max();
        let width = self.scale.em(widest.unwrap_or_default());
        let row_height = self.scale.font.row_height;
        let slots = (0..count_to_i32(values.len())).map(|index| RegisterSlot {
            name: None,
            value: point(width / 2, index * row_height + row_height / 2),
            text_end: None,
        });
        ValueBlock {
            size: Size::new(width, count_to_i32(values.len()) * row_height),
            slots: slots.collect(),
        }
    }

    /// Puts the only value below the shape, with a heading above the card.
    pub(super) fn stack(self) -> Parts {
        let mut parts = self.below_shape(self.values_without_names());
        let centre = point(0, parts.border.top() - self.scale.font.heading_height() / 2);
        let names = self.contents.values.iter().map(|it| self.name_size(it));
        parts.headings = names.map(|name| Rect::from_centre(centre, name)).collect();
        parts
    }

    /// Puts the values below the shape, with a heading to the left of each.
    pub(super) fn table_column(self) -> Parts {
        let scale = self.scale;
        let values = &self.contents.values;
        let mut parts = self.below_shape(self.values_without_names());
        for (slot, widths) in parts.slots.iter().zip(values) {
            let name = self.name_size(widths);
            let x = parts.border.left() - scale.card_gap - name.width / 2;
            let heading = Rect::from_centre(point(x, slot.value.y), name);
            parts.headings.push(heading);
        }
        parts
    }
}
