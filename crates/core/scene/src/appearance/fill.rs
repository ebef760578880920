//! The colours that show values, and the register that decides the colour of an actor.

/// One of the theme's colours for values, or one of its shades for counters.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[allow(missing_docs, reason = "the names say it")]
pub enum Fill {
    Yellow,
    Blue,
    Green,
    Pink,
    Orange,
    Purple,
    Red,
    Teal,
    Grey,
    Shade1,
    Shade2,
    Shade3,
    Shade4,
    Shade5,
}

impl Fill {
    /// All automatic colours. Earlier ones are easier to tell apart, and are used first.
    pub const ALL: [Fill; 6] = [
        Fill::Yellow,
        Fill::Blue,
        Fill::Green,
        Fill::Pink,
        Fill::Orange,
        Fill::Purple,
    ];

    /// All shades, from light to dark.
    pub const SHADES: [Fill; 5] = [
        Fill::Shade1,
        Fill::Shade2,
        Fill::Shade3,
        Fill::Shade4,
        Fill::Shade5,
    ];

    /// Lists the colours that authors can choose. No value gets the last three by itself.
    pub fn choices() -> impl Iterator<Item = Fill> {
        Fill::ALL
            .into_iter()
            .chain([Fill::Red, Fill::Teal, Fill::Grey])
    }

    /// Returns its name in `deck.toml`, in themes, and in the attribute `data-fill`.
    pub fn name(self) -> &'static str {
        match self {
            Fill::Yellow => "yellow",
            Fill::Blue => "blue",
            Fill::Green => "green",
            Fill::Pink => "pink",
            Fill::Orange => "orange",
            Fill::Purple => "purple",
            Fill::Red => "red",
            Fill::Teal => "teal",
            Fill::Grey => "grey",
            Fill::Shade1 => "shade-1",
            Fill::Shade2 => "shade-2",
            Fill::Shade3 => "shade-3",
            Fill::Shade4 => "shade-4",
            Fill::Shade5 => "shade-5",
        }
    }
}

/// The register whose value fills the actors of a role.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FillSource {
    /// Its index in [`Picture::registers`].
    pub index: usize,
    /// Whether equal values get equal colours. Otherwise only words have a colour.
    pub is_by_equality: bool,
}
