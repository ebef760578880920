//! Turns the words and pictures of a deck into self-contained HTML pages.

pub mod built_in;
pub mod contents;
pub mod context;
pub mod embed;
pub mod fit;
pub mod former;
pub mod front;
pub mod links;
pub mod listing;
pub mod older;
mod order;
pub mod overview;
pub mod paper;
pub mod parts;
pub mod picture;
pub mod policy;
pub mod preview;
pub mod scripts;
pub mod series;
mod shared;
pub mod slide;
pub mod styles;
pub mod talk;
pub mod templates;
pub mod wire;

/// The media query for windows that are upright, narrow or low, where the roles of a picture are
/// arranged in rows. `style/slide.css` has the same limits. A browser from 2021 understands no `or`
/// and no `not` in a query, so there are none.
pub const UPRIGHT: &str = "(max-aspect-ratio: 19/20), (max-width: 39.99rem), (max-height: 30rem)";
/// The media query for windows that are neither upright nor wide.
pub const SQUARE: &str =
    "(min-aspect-ratio: 19/20) and (min-width: 40rem) and (min-height: 30.01rem)";
/// The media query for wide windows.
pub const WIDE: &str = "(min-aspect-ratio: 29/20) and (min-height: 30.01rem)";
/// The media query for low windows, where the text is beside the picture.
pub const LOW: &str = "(max-height: 30rem) and (min-aspect-ratio: 4/3)";
/// The media query for windows in which the Explore panel is beside the picture.
pub const ROOMY: &str = "(min-aspect-ratio: 5/4) and (min-width: 48rem) and (min-height: 30.01rem)";
