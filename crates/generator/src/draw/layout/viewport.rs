//! The viewports that pictures are laid out for: one for each kind of window, and one for paper.

use crate::draw::geometry::Size;
use crate::draw::layout::scale::{HUGE, LARGE, MEDIUM, NARROW, SMALL, Scale, TINY};

/// The smallest font size on a screen, in pixels. If a picture would have to get smaller, the page
/// scrolls instead.
pub const LEGIBLE_FONT_PX: i32 = 12;

/// The space for a picture, and the sizes at which it may be drawn there.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Viewport {
    /// The width in units. A picture is scaled to its space and keeps these proportions.
    pub width: i32,
    /// The height in units.
    pub height: i32,
    /// The part of the height that each row of answers or other controls takes away.
    pub control_row_height: i32,
    /// Whether roles are arranged in bands rather than lanes.
    pub is_tall: bool,
    /// The sizes that actors try, largest first.
    pub scales: &'static [Scale],
    /// The heights that diagrams try, in percent of `height`, with their costs. A cost of 1 is
    /// about as bad as text that is 1 % smaller.
    pub heights: &'static [(i32, i32)],
    /// The font sizes that diagrams try, largest first, with their costs.
    pub fonts: &'static [(i32, i32)],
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
    scales: &[HUGE, LARGE, MEDIUM, SMALL],
    heights: &[(100, 0)],
    fonts: &[(33, 13), (27, 35), (22, 53), (17, 95), (14, 200), (11, 400)],
};

/// A slide with a panel open beside the picture, a cover, and windows that are neither wide nor
/// portrait.
pub const BESIDE_PANEL: Viewport = Viewport {
    width: 720,
    height: 500,
    control_row_height: 66,
    is_tall: false,
    scales: &[LARGE, MEDIUM, SMALL],
    heights: &[(100, 0)],
    fonts: &[
        (26, 24),
        (22, 40),
        (19, 55),
        (17, 66),
        (15, 84),
        (14, 100),
        (13, 120),
        (10, 400),
    ],
};

/// A portrait window. On a phone, a unit is about a pixel.
pub const TALL: Viewport = Viewport {
    width: 362,
    height: 400,
    control_row_height: 35,
    is_tall: true,
    scales: &[MEDIUM, SMALL, NARROW, TINY],
    heights: &[
        (100, 0),
        (110, 5),
        (118, 10),
        (125, 15),
        (135, 23),
        (145, 31),
        (156, 39),
        (168, 46),
        (181, 54),
        (195, 61),
        (230, 77),
        (280, 97),
    ],
    // On a small phone, the last two are smaller than 12 pixels.
    fonts: &[
        (21, 23),
        (19, 32),
        (17, 42),
        (16, 48),
        (15, 54),
        (14, 110),
        (13, 150),
        (11, 400),
    ],
};

/// A quarter of a sheet of paper of 1280 by 900 pixels, where a unit is a pixel.
pub const PRINT_FRAME: Viewport = Viewport {
    width: 585,
    height: 320,
    control_row_height: 0,
    is_tall: false,
    scales: &[SMALL, TINY],
    heights: &[(100, 0)],
    fonts: &[
        (18, 0),
        (16, 18),
        (15, 27),
        (14, 36),
        (13, 40),
        (12, 52),
        (10, 400),
    ],
};
