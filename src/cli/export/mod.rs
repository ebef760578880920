//! The commands that write other programs' files. A browser on this machine draws the pictures,
//! PDF files and PowerPoint files.

pub(crate) mod browser;
pub(crate) mod checksum;
pub(crate) mod exam;
pub(crate) mod grade;
pub(crate) mod pdf;
pub(crate) mod picture;
pub(crate) mod pixels;
pub(crate) mod previews;
pub(crate) mod rasterize;
pub(crate) mod screen;
pub(crate) mod screenshot;
pub(crate) mod source_archive;
pub(crate) mod tla;
