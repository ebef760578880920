//! Turns a sequence diagram in Mermaid's syntax into a figure: [`parse`] reads it, `layout` places
//! its lifelines, `draw` makes a strip of SVG for each row, and [`to_html`] joins these.
//!
//! This package knows nothing of scenes or decks. `templates/style/mermaid.css` has the colours.
//! The libraries that read Mermaid are large, and do not say on which line a statement is.

pub mod diagram;
mod draw;
mod html;
mod layout;
mod parse;
mod statements;
mod text;

pub use diagram::ParseError;
pub use html::to_html;
pub use parse::parse;
pub use text::Measure;

#[cfg(test)]
mod tests;
