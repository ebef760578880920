//! Turns the texts and pictures of a deck into self-contained HTML pages.

pub mod chunks;
pub mod context;
pub mod course;
pub mod csp;
pub mod documents;
pub mod embed;
mod hosts;
mod large_images;
mod order;
pub mod player;
pub(crate) mod renderer;
pub mod slide;
pub(crate) mod slide_keys;
pub mod slide_parts;
pub mod templates;

/// The media query for portrait, narrow or short windows, where the roles of a picture are laid out
/// in rows. `style/slide.css` has the same breakpoints. None of these queries uses `or` or `not`,
/// which browsers from 2021 do not support.
pub(crate) const MEDIA_PORTRAIT: &str =
    "(max-aspect-ratio: 19/20), (max-width: 39.99rem), (max-height: 30rem)";
/// The media query for windows that are not [`MEDIA_PORTRAIT`]. Its user adds an upper bound on the
/// aspect ratio to exclude [`MEDIA_WIDE`].
pub(crate) const MEDIA_SQUARE: &str =
    "(min-aspect-ratio: 19/20) and (min-width: 40rem) and (min-height: 30.01rem)";
/// The media query for wide windows, such as projectors and laptops.
pub const MEDIA_WIDE: &str = "(min-aspect-ratio: 29/20) and (min-height: 30.01rem)";
/// The media query for short landscape windows, where the text is beside the picture.
pub(crate) const MEDIA_SHORT: &str = "(max-height: 30rem) and (min-aspect-ratio: 4/3)";
/// The media query for a computer that is zoomed to about 200 %. A picture that fitted into such a
/// window would be no larger than before, so there it takes the whole width, and the page scrolls.
pub(crate) const MEDIA_ZOOMED: &str = "(pointer: fine) and (min-resolution: 1.75dppx) and \
    (max-height: 36rem) and (orientation: landscape)";
/// The media query for windows in which the Explore panel is beside the picture.
pub const MEDIA_SIDE_PANEL: &str =
    "(min-aspect-ratio: 5/4) and (min-width: 48rem) and (min-height: 30.01rem)";
