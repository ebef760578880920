//! The viewports that pictures are laid out for: one for each kind of window, and one for paper.

use crate::draw::geometry::Size;

/// The smallest font size on a screen, in pixels. If a picture would have to get smaller, the page
/// scrolls instead.
pub const LEGIBLE_FONT_PX: i32 = 12;

/// The space for a picture: its size, the direction in which roles are placed, and the options that
/// the layout tries.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Viewport {
    /// The width in units. A picture is scaled to its space and keeps these proportions.
    pub width: i32,
    /// The height in units.
    pub height: i32,
    /// Whether roles are arranged in rows rather than columns.
    pub is_tall: bool,
    /// The heights to try, in percent of `height`, with their costs (see [`crate::draw::layout`]).
    /// On most screens, a taller picture is scaled down and has smaller text, or the slide scrolls.
    pub heights: &'static [(i32, i32)],
    /// The fonts to try, largest first: the font size of values, the row height in percent of it,
    /// and the cost.
    pub fonts: &'static [(i32, i32, i32)],
    /// The height in pixels that is visible without scrolling, if taller pictures scroll.
    pub visible_height: Option<i32>,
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
    width: 1184,
    height: 440,
    is_tall: false,
    heights: &[(100, 0)],
    fonts: &[
        (44, 170, 0),
        (40, 170, 5),
        (37, 170, 10),
        (34, 170, 15),
        (32, 165, 20),
        (30, 160, 25),
        (28, 155, 31),
        (26, 150, 38),
        (24, 145, 45),
        (22, 140, 53),
        (20, 135, 62),
        (18, 130, 85),
        (16, 125, 120),
        (14, 120, 200),
        (11, 120, 400),
    ],
    visible_height: None,
};

/// A slide with a panel open beside the picture, and windows that are neither wide nor portrait.
pub const BESIDE_PANEL: Viewport = Viewport {
    width: 726,
    height: 440,
    is_tall: false,
    heights: &[(100, 0)],
    fonts: &[
        (36, 160, 0),
        (33, 160, 6),
        (30, 155, 13),
        (27, 150, 21),
        (25, 150, 28),
        (23, 145, 36),
        (21, 140, 45),
        (19, 135, 55),
        (17, 130, 66),
        (16, 125, 74),
        (15, 125, 84),
        (14, 120, 100),
        (13, 120, 120),
        (10, 120, 400),
    ],
    visible_height: None,
};

/// A portrait window. On a phone, a unit is about a pixel.
pub const TALL: Viewport = Viewport {
    width: 353,
    height: 370,
    is_tall: true,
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
    fonts: &[
        (28, 150, 0),
        (25, 150, 8),
        (23, 145, 15),
        (21, 140, 23),
        (19, 140, 32),
        (17, 130, 42),
        (16, 125, 48),
        (15, 125, 54),
        (14, 120, 110),
        // On a small phone, these are smaller than 12 pixels.
        (13, 120, 150),
        (11, 120, 400),
    ],
    visible_height: Some(440),
};

/// A quarter of a sheet of paper of 1280 by 900 pixels, where a unit is a pixel.
pub const PRINT_FRAME: Viewport = Viewport {
    width: 585,
    height: 320,
    is_tall: false,
    heights: &[(100, 0)],
    fonts: &[
        (18, 150, 0),
        (17, 145, 9),
        (16, 140, 18),
        (15, 135, 27),
        (14, 130, 36),
        (13, 125, 40),
        (12, 120, 52),
        (10, 120, 400),
    ],
    visible_height: None,
};
