//! Draws the single parts of a picture, at the positions that a layout or a frame gives them.

pub(crate) mod badge;
pub(crate) mod band;
pub(crate) mod bubble;
pub(crate) mod card_name;
pub(crate) mod check_mark;
mod collections;
pub mod drawing;
pub(crate) mod emphasis;
pub(crate) mod figure;
pub(crate) mod headings;
pub mod messages;
pub(crate) mod note;
pub(crate) mod shape_parts;
pub(crate) mod state_tag;
pub mod wiring;
