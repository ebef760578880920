//! Turns slides that are already laid out into a PowerPoint file (Office Open XML, ECMA-376).
//!
//! PowerPoint needs a position for every shape, whereas our pages leave their layout to CSS. So
//! `synod pptx` first lets a browser measure each slide (`web/screen/`), and this package only
//! translates the measurements.
//!
//! For example, the headline of the first slide arrives as a [`model::Shape`] with its text and its
//! box, in pixels on a slide of 1280 by 720. [`package::write`] turns it into an editable shape in
//! `ppt/slides/slide1.xml`, and packs that into a ZIP archive with the theme, masters and layouts
//! that PowerPoint expects.
//!
//! The same slides always give the same bytes. This package knows nothing of decks or scenes, and
//! measures no text. Read [`model`] for the input, [`package`] for the parts of the file, and
//! `shapes.rs` for the XML of one slide.

mod master;
pub mod model;
pub mod package;
mod shapes;
mod text;
mod xml;
