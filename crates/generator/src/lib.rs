//! Turns slide texts, scenes and protocols in pseudocode into self-contained HTML slides.
//!
//! **This library is internal.** Other programs use the package `synod-lib`, which says what is
//! stable. `docs/architecture.md` has a map of the modules; [`site::build`] is the place to start.
//!
//! It does no input or output, the same inputs give the same bytes, and invalid input becomes a
//! [`diagnostic::Diagnostic`], never a panic.

pub mod archive;
pub mod page;
pub mod rules;
pub mod site;
