//! Turns pages into pictures, PDF files and PowerPoint files, with a browser on this machine.

pub(crate) mod browser;
pub(crate) mod exam;
pub(crate) mod pdf;
pub(crate) mod picture;
pub(crate) mod pixels;
pub(crate) mod previews;
pub(crate) mod screen;
pub(crate) mod screenshot;
