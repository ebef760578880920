//! Turns the images in a folder into entries among the files of a deck. Photos are
//! [`deferred`], so one that no slide shows is never read, and cannot fail a build.

use crate::cli::core::fs::disk;
use crate::cli::failure::Failure;
use markup::image::deferred::{self, DeferredFile};
use markup::image::{self, pdf_page};
use std::fs::{self, Metadata};
use std::hash::{BuildHasher, RandomState};
use std::path::Path;
use std::sync::LazyLock;

/// The maximum size of a JPEG, in bytes. The largest cameras write about half of that.
const JPEG_BYTES_MAX: u64 = 128 << 20;

/// Makes the entries for the images of one deck.
#[derive(Default)]
pub struct ImageReader {
    /// The size of the drawings that it has read.
    n_bytes: u64,
}

impl ImageReader {
    /// Returns the entry for the image at `path`, or `None` if there is none.
    pub fn make_entry(&mut self, path: &Path) -> Option<Vec<u8>> {
        let metadata = fs::metadata(path).ok().filter(|it| !it.is_dir())?;
        let name = path.file_name()?.to_string_lossy().to_lowercase();
        let bytes_max = match name.rsplit('.').next() {
            Some("jpg" | "jpeg") => JPEG_BYTES_MAX,
            _ => image::FILE_BYTES_MAX as u64,
        };
        // A diagram is a text, which only has the extension of an image.
        if name.ends_with(".mmd") {
            return disk::read_file_with_limit(path, bytes_max).ok()?;
        }

        // Importing a PDF again compares and replaces the files of its pages.
        let is_drawing = name.ends_with(".svg") || name.starts_with(pdf_page::IMAGE_PREFIX);
        if is_drawing
            && self.n_bytes + metadata.len() <= image::TOTAL_BYTES_MAX as u64
            && let Ok(Some(bytes)) = disk::read_file_with_limit(path, bytes_max)
        {
            self.n_bytes += bytes.len() as u64;
            return Some(bytes);
        }
        Some(defer(path, &metadata, bytes_max))
    }
}

fn defer(path: &Path, metadata: &Metadata, bytes_max: u64) -> Vec<u8> {
    static SECRET: LazyLock<RandomState> = LazyLock::new(RandomState::new);
    let version = (metadata.len(), metadata.modified().ok(), identify(metadata));
    let id = SECRET.hash_one((path, version));

    let path = path.to_path_buf();
    let read = Box::new(move || {
        let bytes = disk::read_file_with_limit(&path, bytes_max).map_err(Failure::into_message)?;
        bytes.ok_or_else(|| "it has just been removed".to_string())
    });
    let size = metadata.len();
    deferred::register(id, DeferredFile { size, read })
}

/// Returns what changes even if a program keeps the size and the date of a file.
#[cfg(unix)]
fn identify(metadata: &Metadata) -> (u64, i64, i64) {
    use std::os::unix::fs::MetadataExt;
    (metadata.ino(), metadata.ctime(), metadata.ctime_nsec())
}

#[cfg(not(unix))]
fn identify(metadata: &Metadata) -> Option<std::time::SystemTime> {
    metadata.created().ok()
}
