//! Reads what classes and styles say about an element: whether it is a column, a box or hidden.
//!
//! `sheet` and `selector` parse style sheets, and `cascade` writes their declarations into the
//! `style` of each element. After that, one element is enough to answer any of these questions.

mod boxes;
mod cascade;
mod colour;
mod columns;
mod length;
mod selector;
mod sheet;
mod typography;
mod visibility;

pub use boxes::box_kind;
pub use cascade::{BACKGROUND, apply_styles};
pub use colour::Colour;
pub use columns::{column_width, grid_columns, is_column};
pub use length::{Dimension, Length, size};
pub use sheet::{StyleSheet, find_imports};
pub use typography::{find_lost_styles, is_footnote, is_struck, text_styles};
pub use visibility::{is_hidden, is_step};
