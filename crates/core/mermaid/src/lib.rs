//! Turns a sequence diagram in Mermaid's syntax into a figure that can appear step by step.
//!
//! Many lectures already have such diagrams. The libraries that read Mermaid are large, and do not
//! say on which line a statement is, so we parse and draw this one kind of diagram ourselves.
//!
//! ```text
//! sequenceDiagram
//!     Client->>Server: request
//!     Server-->>Client: reply
//! ```
//!
//! [`parse()`] turns this into a [`diagram::Diagram`] with two participants and two messages.
//! `layout` places the lifelines, and `draw` makes a horizontal strip of SVG for each row.
//! [`to_html`] stacks the strips and can mark each with its step, so that a page can show the
//! request before the reply. It also lists the steps in words, for screen readers.
//!
//! Only parsing can fail: every parsed diagram can be drawn. Nothing is simulated, and this package
//! knows nothing of scenes, decks or fonts. The caller measures texts ([`Measure`]), and
//! `templates/style/mermaid.css` has the colours. Start with [`diagram`] to see what is supported.

pub mod diagram;
mod draw;
mod html;
mod layout;
mod parse;
mod statements;
mod text;

pub use diagram::ParseError;
pub use html::to_html;
pub use parse::{is_sequence_diagram, parse};
pub use text::Measure;

#[cfg(test)]
mod tests;
