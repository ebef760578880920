//! Draws the single parts of a picture, at the positions that a layout or a frame gives them.

pub mod badge;
pub mod bracket;
pub mod bubble;
pub mod card_name;
pub mod check_mark;
mod collections;
pub mod drawing;
pub mod emphasis;
pub mod figure;
pub mod headings;
pub mod messages;
mod note;
pub mod shape_parts;
pub mod state_tag;
pub mod wiring;
