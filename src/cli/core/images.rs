//! Scales down the photos of a built deck before its files are written, and warns about the files
//! that are still too large.

use crate::cli::arguments::Options;
use crate::cli::core::fs::disk;
use crate::cli::core::fs::manifest::read_deck_manifest;
use crate::cli::core::terminal::paths::ShownPath;
use crate::cli::core::terminal::print::{print_note, print_warning};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use generator::site::Site;
use markup::image::Image;
use std::cell::LazyCell;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::num::NonZero;
use std::path::Path;
use std::sync::Arc;
use std::thread;

/// The most photos that are scaled at once. Large ones also wait for each other's memory.
const THREADS_MAX: usize = 4;
/// The size of a file above which Cloudflare Pages, GitHub's uploads and most mail servers refuse.
pub const FILE_BYTES_MAX: usize = 25 << 20;
/// How many images a warning names.
const NAMED_IMAGES_MAX: usize = 3;
/// Shrinking images is no remedy if they have less than this part of a file's size.
const IMAGE_SHARE_DIVISOR: usize = 5;

/// Returns the photos that the files of a site show, and that are scaled down for them.
pub fn list_photos(site: &Site) -> Vec<Arc<Image>> {
    let files = site.all_files();
    let images = files.values().flat_map(|file| file.large_images());
    let photos = images.filter(|image| image.is_scaled());
    let by_path: BTreeMap<&str, &Arc<Image>> = photos.map(|it| (it.path.as_str(), it)).collect();
    by_path.into_values().cloned().collect()
}

fn list_unscaled_photos(site: &Site) -> Vec<Arc<Image>> {
    let mut photos = list_photos(site);
    photos.retain(|photo| photo.awaits_scaling());
    photos
}

/// Gives the photos of a site the results that an earlier build has left in the output folder.
pub fn reuse_scaled_photos(options: &Options, site: &Site) {
    let manifest = LazyCell::new(|| read_deck_manifest(&options.out));
    for photo in list_unscaled_photos(site) {
        let path = photo.file_path();
        if let Ok(Some(bytes)) = disk::read_non_symlink_file(&options.out.join(&path))
            && manifest.has_file_with_contents(&path, &bytes)
        {
            photo.reuse_scaled_file(bytes);
        }
    }
}

/// Scales down the other photos of a site, and says so. Its files would do that by themselves, but
/// silently, and one at a time.
pub fn scale_down_photos(options: &Options, site: &Site) {
    let new_photos = list_unscaled_photos(site);
    if new_photos.is_empty() {
        return;
    }

    let n_cores = thread::available_parallelism().map_or(1, NonZero::get);
    for photos in new_photos.chunks(n_cores.min(THREADS_MAX)) {
        thread::scope(|scope| {
            for photo in photos {
                let note = format!("scaling down a copy of `{}`", photo.path);
                print_note(options, &note);
                scope.spawn(|| photo.bytes());
            }
        });
    }
}

/// Warns if a file that has been made from `site` is too large to publish.
pub fn warn_if_too_large(options: &Options, site: &Site, path: &Path, file: &[u8]) {
    if file.len() > FILE_BYTES_MAX {
        print_warning(options, &describe_large_file(site, path, file));
    }
}

/// Says that a file which has been made from `site` is too large, and which images take its room.
pub fn describe_large_file(site: &Site, path: &Path, file: &[u8]) -> String {
    let sites = [site].into_iter().chain(site.translations.values());
    let mut images: Vec<&Image> = sites.flat_map(|it| &it.images).map(|it| &**it).collect();
    images.sort_by_key(|image| (Reverse(image.bytes().len()), &image.path));
    images.dedup_by_key(|image| &image.path);
    // Any other file is compressed, and has the whole deck.
    let is_page = path.extension().is_some_and(|it| it == "html");
    images.retain(|image| !is_page || is_embedded_in(image, file));

    let describe = |it: &&Image| format!("`{}` ({})", it.path, format_size(it.bytes().len()));
    let largest = Vec::from_iter(images.iter().take(NAMED_IMAGES_MAX).map(describe)).join(", ");
    let n_image_bytes: usize = images.iter().map(|image| image.bytes().len()).sum();
    let remedy = match images.len() {
        0 => "split the deck".to_string(),
        _ if n_image_bytes < file.len() / IMAGE_SHARE_DIVISOR => {
            format!("split the deck, because its images are small: the largest are {largest}")
        }
        1..=NAMED_IMAGES_MAX => format!("shrink {largest}"),
        n_images => format!("shrink its {n_images} images, of which the largest are {largest}"),
    };
    let (path, size) = (path.shown(), format_size(file.len()));
    let limit = FILE_BYTES_MAX >> 20;
    format!("`{path}` has {size}, but some hosts and mail servers take only {limit} MiB; {remedy}")
}

/// Looks for a sample from the middle of an image, where Base64 begins a group of three bytes.
fn is_embedded_in(image: &Image, page: &[u8]) -> bool {
    let groups = image.bytes().as_chunks::<3>().0;
    let second_half = &groups[groups.len() / 2..];
    let sample = second_half[..second_half.len().min(1_000)].as_flattened();
    memchr::memmem::find(page, BASE64_STANDARD.encode(sample).as_bytes()).is_some()
}

fn format_size(n_bytes: usize) -> String {
    format!("{:.1} MiB", n_bytes as f64 / f64::from(1 << 20))
}

#[cfg(test)]
mod tests {
    use super::{Image, Path, Site, describe_large_file};

    #[test]
    fn a_small_image_is_not_blamed_for_a_large_archive() {
        let drawing = b"<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 4 3'/>";
        let files = [("a.svg".to_string(), drawing.to_vec())].into();
        let site = Site {
            images: Vec::from_iter(Image::load("a.svg", &files).ok()),
            ..Site::default()
        };
        let warning = describe_large_file(&site, Path::new("a.zip"), &[0; 10_000]);
        assert!(warning.contains("split the deck, because"), "{warning}");
    }
}
