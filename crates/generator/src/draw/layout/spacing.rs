//! The degrees to which a layout can be squeezed before its letters have to get smaller.

/// How much room the parts of a picture get, from the most to the least.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Spacing {
    /// Columns spread across the picture, which needs no room for routes between lanes.
    Spread,
    /// Columns are far apart, with room for tags and replaced numbers between them.
    Roomy,
    /// Tags are below their shapes.
    Normal,
    /// Long messages have two lines.
    Wrapped,
    /// Gaps need no room for the longest message, and a role may take any form that fits.
    Tight,
}

impl Spacing {
    /// Returns the least distance between two values in a row, and that between their headers,
    /// which must not read as one phrase. Both are in percent of the font size.
    pub fn column_gaps(self) -> [i32; 2] {
        match self {
            Spacing::Spread => [290, 290],
            Spacing::Roomy => [130, 130],
            Spacing::Normal | Spacing::Wrapped => [60, 85],
            Spacing::Tight => [40, 55],
        }
    }
}
