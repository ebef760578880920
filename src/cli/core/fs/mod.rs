//! Reads a deck from the disk and writes its pages, without touching the files of others.

pub(crate) mod course;
pub(crate) mod disk;
pub(crate) mod files;
pub(crate) mod image_files;
pub(crate) mod locate;
pub(crate) mod lock;
pub(crate) mod manifest;
pub(crate) mod missing_scenes;
pub(crate) mod named_images;
pub(crate) mod output;
pub(crate) mod sibling_tables;
pub(crate) mod studio;
pub(crate) mod temporary;
pub(crate) mod withdrawn;
