//! The sizes at which actors are drawn. A picture that does not fit takes the next smaller one, and
//! never gives up its padding. One that has room to spare keeps its font, and its cards grow.

use crate::layout::card::FontMetrics;
use crate::number::Percent;

/// The measures of cards at one size, in units.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Scale {
    /// The size of their texts.
    pub font: FontMetrics,
    /// The radius of their shapes.
    pub radius: i32,
    /// The padding at their sides.
    pub padding_x: i32,
    /// The padding at their top and bottom.
    pub padding_y: i32,
    /// The least distance between two of them.
    pub card_gap: i32,
}

/// The least radius at which a shape is 44 pixels wide on a laptop.
const FINGER_RADIUS: i32 = 24;

/// For a few actors.
pub(crate) const HUGE: Scale = Scale {
    font: FontMetrics {
        value_size: 30,
        row_height: 44,
    },
    radius: 41,
    padding_x: 18,
    padding_y: 14,
    card_gap: 16,
};

/// For up to three actors in a lane.
pub(crate) const LARGE: Scale = Scale {
    font: FontMetrics {
        value_size: 25,
        row_height: 36,
    },
    radius: 31,
    padding_x: 14,
    padding_y: 11,
    card_gap: 13,
};

/// The steps between those above and below. Without them, one unit too many would cost a fifth of
/// the size.
pub(crate) const BELOW_LARGE: Scale = LARGE.part_way(MEDIUM, 23);
pub(crate) const BELOW_MEDIUM: Scale = Scale {
    radius: FINGER_RADIUS,
    ..MEDIUM.part_way(SMALL, 19)
};
pub(crate) const ABOVE_SMALL: Scale = Scale {
    radius: FINGER_RADIUS,
    ..MEDIUM.part_way(SMALL, 18)
};

/// For a dozen actors.
pub(crate) const MEDIUM: Scale = Scale {
    font: FontMetrics {
        value_size: 21,
        row_height: 30,
    },
    radius: 25,
    padding_x: 12,
    padding_y: 8,
    card_gap: 10,
};

/// For very large casts, and beside long captions and panels.
pub(crate) const SMALL: Scale = Scale {
    font: FontMetrics {
        value_size: 17,
        row_height: 24,
    },
    radius: 21,
    padding_x: 8,
    padding_y: 6,
    card_gap: 7,
};

/// Only for phones and paper, which are read from close up.
pub(crate) const TINY: Scale = Scale {
    font: FontMetrics {
        value_size: 14,
        row_height: 19,
    },
    radius: 15,
    padding_x: 4,
    padding_y: 4,
    card_gap: 5,
};

/// A way in which cards use spare room.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Growth {
    Shapes,
    Height,
    Width,
}

impl Scale {
    /// Returns the scale with a font size between its own and that of a `smaller` one.
    const fn part_way(self, smaller: Scale, value_size: i32) -> Scale {
        const fn mix(large: i32, small: i32, [part, whole]: [i32; 2]) -> i32 {
            small + (large - small) * part / whole
        }
        let least = smaller.font.value_size;
        let share = [value_size - least, self.font.value_size - least];
        Scale {
            font: FontMetrics {
                value_size,
                row_height: mix(self.font.row_height, smaller.font.row_height, share),
            },
            radius: mix(self.radius, smaller.radius, share),
            padding_x: mix(self.padding_x, smaller.padding_x, share),
            padding_y: mix(self.padding_y, smaller.padding_y, share),
            card_gap: mix(self.card_gap, smaller.card_gap, share),
        }
    }

    /// Returns the same font with cards that are one step larger.
    pub(crate) fn grown(mut self, growth: Growth) -> Scale {
        match growth {
            Growth::Shapes => self.radius += self.em(Percent(12)),
            Growth::Height => {
                self.padding_y += self.em(Percent(10));
                self.font.row_height += self.em(Percent(5));
                self.card_gap += self.em(Percent(6));
            }
            Growth::Width => self.padding_x += self.em(Percent(12)),
        }
        self
    }

    /// Returns the extra gap between the name of a role and its first card.
    pub(crate) fn name_gap(self) -> i32 {
        self.padding_y / 2
    }

    /// Returns whether no scale has a smaller font.
    pub(crate) fn is_tiny(self) -> bool {
        self.font.value_size <= TINY.font.value_size
    }

    /// Converts a length in percent of the font size of values to units.
    pub(crate) fn em(self, percent: Percent) -> i32 {
        self.font.percent_of_value_size(percent)
    }
}
