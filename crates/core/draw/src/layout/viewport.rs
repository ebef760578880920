//! The viewports that pictures are laid out for: one for each kind of window, and one for paper.

use crate::geometry::Size;
use crate::layout::scale::{
    ABOVE_SMALL, BELOW_LARGE, BELOW_MEDIUM, HUGE, LARGE, MEDIUM, SMALL, Scale, TINY,
};
use crate::number::Percent;

/// The smallest font size on a screen, in pixels. If a picture would have to get smaller, the page
/// scrolls instead.
pub(crate) const LEGIBLE_FONT_PX: i32 = 12;

/// The space for a picture, and the sizes at which it may be drawn there.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Viewport {
    /// The width in units. A picture is scaled to its space and keeps these proportions.
    pub width: i32,
    /// The height in units.
    pub height: i32,
    /// The part of the height that each row of answers or other controls takes away.
    pub control_row_height: i32,
    /// Whether roles are arranged in rows rather than lanes.
    pub is_tall: bool,
    /// The sizes that actors try, largest first.
    pub scales: &'static [Scale],
    /// The heights that diagrams try, in percent of `height`, with their costs. A cost of 1 is
    /// about as bad as text that is 1 % smaller.
    pub heights: &'static [HeightChoice],
    /// The font sizes that diagrams try, largest first, with their costs.
    pub fonts: &'static [FontChoice],
}

/// A height that a diagram may take. Of those that fit, the cheapest wins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HeightChoice {
    /// The height, in percent of that of the viewport.
    pub percent: Percent,
    /// How much worse it is than the best.
    pub cost: i32,
}

/// A font size that a diagram may use. Its cost is added to that of the height.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FontChoice {
    /// The size of values.
    pub size: i32,
    /// How much worse it is than the best.
    pub cost: i32,
}

const fn height(percent: i32, cost: i32) -> HeightChoice {
    HeightChoice {
        percent: Percent(percent),
        cost,
    }
}

const fn font(size: i32, cost: i32) -> FontChoice {
    FontChoice { size, cost }
}

impl Viewport {
    /// Its size.
    pub fn size(&self) -> Size {
        Size {
            width: self.width,
            height: self.height,
        }
    }
}

/// A slide of 1280 by 720 pixels, where a unit is a pixel.
pub const WIDE: Viewport = Viewport {
    width: 1152,
    height: 456,
    control_row_height: 60,
    is_tall: false,
    scales: &[
        HUGE,
        LARGE,
        BELOW_LARGE,
        MEDIUM,
        BELOW_MEDIUM,
        ABOVE_SMALL,
        SMALL,
    ],
    heights: &[height(100, 0)],
    fonts: &[
        font(30, 13),
        font(25, 35),
        font(21, 53),
        font(17, 95),
        font(14, 200),
        font(11, 400),
    ],
};

/// A slide with a panel open beside the picture, a cover, and windows that are neither wide nor
/// portrait.
pub const BESIDE_PANEL: Viewport = Viewport {
    width: 720,
    height: 500,
    control_row_height: 66,
    is_tall: false,
    scales: &[LARGE, MEDIUM, SMALL],
    heights: &[height(100, 0)],
    fonts: &[
        font(26, 24),
        font(22, 40),
        font(19, 55),
        font(17, 66),
        font(15, 84),
        font(14, 100),
        font(13, 120),
        font(10, 400),
    ],
};

/// A portrait window. On a phone, a unit is about a pixel.
pub const TALL: Viewport = Viewport {
    width: 362,
    height: 400,
    control_row_height: 35,
    is_tall: true,
    scales: &[MEDIUM, SMALL, TINY],
    heights: &[
        height(100, 0),
        height(110, 5),
        height(118, 10),
        height(125, 15),
        height(135, 23),
        height(145, 31),
        height(156, 39),
        height(168, 46),
        height(181, 54),
        height(195, 61),
        height(230, 77),
        height(280, 97),
    ],
    // On a small phone, the last two are smaller than 12 pixels.
    fonts: &[
        font(21, 23),
        font(19, 32),
        font(17, 42),
        font(16, 48),
        font(15, 54),
        font(14, 110),
        font(13, 150),
        font(11, 400),
    ],
};

/// A quarter of a sheet of paper of 1280 by 900 pixels, where a unit is a pixel.
pub const PRINT_FRAME: Viewport = Viewport {
    width: 585,
    height: 320,
    control_row_height: 0,
    is_tall: false,
    scales: &[SMALL, TINY],
    heights: &[height(100, 0)],
    fonts: &[
        font(18, 0),
        font(16, 18),
        font(15, 27),
        font(14, 36),
        font(13, 40),
        font(12, 52),
        font(10, 400),
    ],
};
