//! Tests how a table becomes slides, in any format and language.

mod ambiguous;
pub mod cell_styles;
pub mod leftovers;
mod mixed_content;
pub mod other_columns;
pub mod own_table;
mod renumbering;
pub mod slides;
pub mod spreadsheets;
pub mod table_edits;
pub mod translations;
