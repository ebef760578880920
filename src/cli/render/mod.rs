//! Turns pages into pictures and PDF files, with a browser that is installed on this machine.

pub(crate) mod browser;
pub(crate) mod pdf;
pub(crate) mod picture;
pub(crate) mod pixels;
pub(crate) mod previews;
