//! Builds a deck or a course, and zips it. This is all that `synod` needs for those commands.
//!
//! Start with `build.rs`. `fs/` reads the inputs and writes `dist`, and `terminal/` prints.

pub(crate) mod build;
pub(crate) mod build_site;
pub(crate) mod export_file;
pub mod fs;
pub(crate) mod images;
pub mod terminal;
pub(crate) mod theme;
pub(crate) mod verify;
pub(crate) mod zip;
