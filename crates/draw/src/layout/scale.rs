//! The sizes at which actors are drawn. A picture that does not fit takes the next smaller one, and
//! never gives up its padding.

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

/// For a few actors.
pub(crate) const HUGE: Scale = Scale {
    font: FontMetrics {
        value_size: 33,
        row_height: 48,
    },
    radius: 48,
    padding_x: 20,
    padding_y: 14,
    card_gap: 20,
};

/// For up to three actors in a lane.
pub(crate) const LARGE: Scale = Scale {
    font: FontMetrics {
        value_size: 27,
        row_height: 40,
    },
    radius: 37,
    padding_x: 16,
    padding_y: 9,
    card_gap: 14,
};

/// For a dozen actors.
pub(crate) const MEDIUM: Scale = Scale {
    font: FontMetrics {
        value_size: 22,
        row_height: 27,
    },
    radius: 26,
    padding_x: 9,
    padding_y: 6,
    card_gap: 12,
};

/// For very large casts, and beside long captions and panels.
pub(crate) const SMALL: Scale = Scale {
    font: FontMetrics {
        value_size: 17,
        row_height: 21,
    },
    radius: 20,
    padding_x: 8,
    padding_y: 5,
    card_gap: 8,
};

/// For a phone that is short of width only.
pub(crate) const NARROW: Scale = Scale {
    font: FontMetrics {
        value_size: 14,
        row_height: 24,
    },
    radius: 21,
    padding_x: 4,
    padding_y: 7,
    card_gap: 5,
};

/// Only for phones and paper, which are read from close up.
pub(crate) const TINY: Scale = Scale {
    font: FontMetrics {
        value_size: 14,
        row_height: 18,
    },
    radius: 15,
    padding_x: 4,
    padding_y: 4,
    card_gap: 5,
};

impl Scale {
    /// Returns whether no scale has a smaller font.
    pub(crate) fn is_tiny(self) -> bool {
        self.font.value_size <= TINY.font.value_size
    }

    /// Converts a length in percent of the font size of values to units.
    pub(crate) fn em(self, percent: Percent) -> i32 {
        self.font.percent_of_value_size(percent)
    }
}
